"""The demo cluster, in Russian and in English.

The demo is not a stored database. At its first start, `cluster.seed_cluster` sets the clock back by
some weeks and plays what the organisers and members did since, mostly by typing and pressing
buttons through a `ChatDriver` (`driver.py`). Its data are thus what the real handlers produce, and
its dates are always recent (`dates.py`). The script stops at the first step that the bot refuses.

`assembly.py`, `activities.py` and the plug-ins (see `scene.py`) each
play one part of that story. The texts and organisations are in the JSON files beside them.
`hints.py` has the things to try that the sandbox page offers to a visitor.
"""
