# Input for `promtool test rules`. In each case only the cluster or process "a" has a problem.
rule_files:
  - ../../deploy/alerts.yml

tests:
  - name: a process is down, another restarts
    interval: 1m
    input_series:
      - series: 'up{job="veche", instance="a"}'
        values: 0x5
      - series: 'up{job="veche", instance="b"}'
        values: 1 1 1 1 0 0
    alert_rule_test:
      - alertname: VecheProcessDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: {job: veche, instance: a, severity: critical}
            exp_annotations:
              summary: a does not answer. See whether it is running.

  - name: one ready process is enough
    interval: 1m
    input_series:
      - series: 'veche_cluster_ready{job="a"}'
        values: 0x5
      - series: 'veche_cluster_ready{job="b", instance="1"}'
        values: 0x5
      - series: 'veche_cluster_ready{job="b", instance="2"}'
        values: 1x5
    alert_rule_test:
      - alertname: VecheClusterNotReady
        eval_time: 5m
        exp_alerts:
          - exp_labels: {job: a, severity: critical}
            exp_annotations:
              summary: No process serves a properly. See /readyz and the log.

  - name: only new errors count
    interval: 1m
    input_series:
      - series: 'veche_update_errors_total{job="a", channel="web"}'
        values: 0 0 1 1
      - series: 'veche_update_errors_total{job="b", channel="web"}'
        values: 7x3
    alert_rule_test:
      - alertname: VecheUpdateErrors
        eval_time: 3m
        exp_alerts:
          - exp_labels: {job: a, channel: web, severity: warning}
            exp_annotations:
              summary: Updates of a fail on web. See the log.

  - name: half of the updates are slow
    interval: 1m
    input_series:
      - series: 'veche_update_duration_seconds_bucket{job="a", le="1.0"}'
        values: 0+5x20
      - series: 'veche_update_duration_seconds_bucket{job="a", le="5.0"}'
        values: 0+10x20
      - series: 'veche_update_duration_seconds_bucket{job="a", le="+Inf"}'
        values: 0+10x20
      - series: 'veche_update_duration_seconds_bucket{job="b", le="1.0"}'
        values: 0+10x20
      - series: 'veche_update_duration_seconds_bucket{job="b", le="5.0"}'
        values: 0+10x20
      - series: 'veche_update_duration_seconds_bucket{job="b", le="+Inf"}'
        values: 0+10x20
    alert_rule_test:
      - alertname: VecheUpdatesSlow
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: a, severity: warning}
            exp_annotations:
              summary: Updates of a take over a second. Check the CPU and the disk.

  - name: one long transaction is tolerated
    interval: 1m
    input_series:
      - series: 'veche_transaction_oldest_age_seconds{job="a"}'
        values: 3 9 5 1 7 8
      - series: 'veche_transaction_oldest_age_seconds{job="b"}'
        values: 0 0 0 0 9 0
    alert_rule_test:
      - alertname: VecheWriterBlocked
        eval_time: 5m
        exp_alerts:
          - exp_labels: {job: a, severity: critical}
            exp_annotations:
              summary: Transactions of a do not finish. Check the database.

  - name: lost recipients and one failure are tolerated
    interval: 1m
    input_series:
      - series: 'veche_delivery_failures_total{job="a", channel="email", outcome="unauthorised"}'
        values: 0+1x20
      - series: 'veche_delivery_failures_total{job="b", channel="email", outcome="recipient_gone"}'
        values: 0+1x20
      - series: 'veche_delivery_failures_total{job="b", channel="email", outcome="maybe_sent"}'
        values: 0x14 1x5
    alert_rule_test:
      - alertname: VecheChannelFailing
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: a, channel: email, severity: warning}
            exp_annotations:
              summary: a keeps failing to send by email. See the log.

  - name: a problem lasts, another passes
    interval: 1m
    input_series:
      - series: 'veche_problem{job="a", code="backup-overdue"}'
        values: 1x15
      - series: 'veche_problem{job="b", code="jobs-late"}'
        values: _x10 1x4
      - series: 'veche_problem{job="b", code="standby"}'
        values: 1x15
    alert_rule_test:
      - alertname: VecheProblem
        eval_time: 14m
        exp_alerts:
          - exp_labels: {job: a, code: backup-overdue, severity: warning}
            exp_annotations:
              summary: a has the problem backup-overdue. /readyz says what to do.
