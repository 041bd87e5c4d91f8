# Example alert rules for Prometheus. They assume one scrape job for each cluster, with its standby
# if it has one, and that the job's name begins with "veche".
# After a change, run: promtool test rules tests/system/alerts_test.yml
groups:
  - name: veche
    rules:
      - alert: VecheProcessDown
        expr: up{job=~"veche.*"} == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} does not answer. See whether it is running."

      - alert: VecheClusterNotReady
        expr: max by (job) (veche_cluster_ready) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "No process serves {{ $labels.job }} properly. See /readyz and the log."

      - alert: VecheProblem
        expr: max by (job, code) (veche_problem{code!="standby"}) == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} has the problem {{ $labels.code }}. /readyz says what to do."

      - alert: VecheUpdateErrors
        expr: sum by (job, channel) (increase(veche_update_errors_total[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "Updates of {{ $labels.job }} fail on {{ $labels.channel }}. See the log."

      - alert: VecheUpdatesSlow
        expr: >
          histogram_quantile(0.95,
            sum by (job, le) (rate(veche_update_duration_seconds_bucket[5m]))) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Updates of {{ $labels.job }} take over a second. Check the CPU and the disk."

      - alert: VecheWriterBlocked
        expr: avg_over_time(veche_transaction_oldest_age_seconds[2m]) > 2
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Transactions of {{ $labels.job }} do not finish. Check the database."

      # People who blocked the bot and addresses that no longer exist are not a fault.
      - alert: VecheChannelFailing
        expr: >
          sum by (job, channel) (
            increase(veche_delivery_failures_total{outcome!="recipient_gone"}[10m])) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} keeps failing to send by {{ $labels.channel }}. See the log."
