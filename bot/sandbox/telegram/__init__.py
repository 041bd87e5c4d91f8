"""A fake Telegram that lives in memory, for the sandbox and for the tests.

It refuses what the real one refuses, in the same words, so that the bot's mistakes show without a
token. What it does not imitate fails with status 501.

`FakeTelegram` (`fake.py`) is one object with two sides:

* Users act on it. `state.py` holds the data of `models.py`, `membership.py` adds accounts and
  chats, `user_actions.py` sends messages and presses buttons, and `user_views.py` shows the chats.
* The bot calls its Bot API. Each method is a function of an `ApiCall` in one of the `api_*.py`
  modules. `parse_mode.py`, `entities.py`, `links.py` and `reply_markup.py` check what it sends.

The bot reaches it over HTTP (`bot_api.py`) or without sockets (`in_process.py`), and gets updates
through `polling.py` or `webhook.py`. `faults.py` injects errors and applies rate limits, and
`persistence.py` saves the state between starts.
"""
