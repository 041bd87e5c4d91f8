"""The production process, which serves one cluster or many.

From the outside in:

* `serve` starts and stops the process, and `cluster_set` holds its clusters.
* `routing` finds the cluster of an HTTP request by its host name.
* `supervisor` keeps one cluster running, and starts a new `instance` of it after a failure.
* `health` lists a cluster's problems for `/readyz`, and `alerts` tells the operator of them.
* `heartbeat` tells an outside monitor that the process or a cluster is ready.
* `owners` and `forwarding` let several processes share clusters in PostgreSQL.

Such processes are called workers. The worker whose writing connection holds a cluster's advisory
lock is its owner, and the others forward the cluster's requests to it. A worker that loses this
connection can no longer write. It discards its `App`, whose memory may be out of date, and
competes for the lock again.

Background workers look for the problems that take time to find, so `/readyz` never waits. Alerts
bypass the database and the outbox, because either may be what has failed.
"""
