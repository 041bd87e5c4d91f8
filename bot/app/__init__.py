"""The assembled application: what starts, connects and looks after all the other parts.

`registry` lists the features, `composition` builds the channels and workers of one cluster,
`server` runs the process, and `admin` has the operator's tasks, such as checks and backups.
`verification` is the worker that compares results with the journal.
"""
