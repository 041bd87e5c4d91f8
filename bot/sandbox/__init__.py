"""The product without a Telegram token: a fake Telegram, its chat page and the demo cluster.

`make run` starts it, and the tests use the same fake. Nothing that serves a real cluster may
import it.
"""
