"""The `smoke-test` command, which tries the Bot API calls and the mail servers that the bot uses.

* `run` starts the test, and has its one step of email.
* `telegram_steps` has the steps in a chat, and `operator_updates` reads what the operator sends.
* `findings` has the result of a step, and makes it fit for a public report.
"""
