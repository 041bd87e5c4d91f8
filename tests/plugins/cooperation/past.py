"""Links and projects describe the cluster as it is today."""

CLOSED = {"link": None, "project": None}
