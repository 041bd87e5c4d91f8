"""The production process, which serves one cluster.

From the outside in:

* `serve` starts and stops the process.
* `routing` separates the operator's endpoints from the cluster's pages and webhook.
* `supervisor` runs an `instance` of the cluster, and with PostgreSQL a new one after a failure.
* `health` lists the problems for `/readyz`, and `alerts` tells the operator of them.
* `heartbeat` tells an outside monitor that the process is ready.
* `lock_monitor` watches who holds the cluster's lock in PostgreSQL.

The process whose writing connection holds that lock is the owner. Any other is a standby: it
answers 503 and waits for the lock. An owner that loses this connection can no longer write. It
discards its `App`, whose memory may be out of date, and competes for the lock again.

Background workers look for the problems that take time to find, so `/readyz` never waits. Alerts
bypass the database and the outbox, because either may be what has failed.
"""
