"""Summaries that draw on several features at once, and therefore stand above them.

* `overview`: the meetings, ballots, polls and decisions on the start page, which `home` lays out.
* `setup_checklist`: leads a new cluster to its first meeting.
"""
