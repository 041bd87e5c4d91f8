"""The ways in and out: Telegram, the website and email.

A channel turns what arrives into an event for `bot.runtime`, and a rendered screen into its own
format. Protocols belong here; the rules of the cluster do not.
"""
