"""Sends the messages that transactions have queued in the outbox.

* `outbox`: the worker, of which each channel has one.
* `channel`: what the worker needs from a channel, and the ways in which sending fails.
* `timing`: which messages wait for a working morning, and which arrive without a sound.
* `retry`: when a failed message is tried again, and when a channel counts as down.
* `rate_limit`: shares a channel's sending rate between direct replies and the outbox.
* `email_pace`: which attempts count against the mail provider's limit.

A message may wait for hours, so its `MessageKind.before_send` check runs just before it goes, and
keeps, drops or rewrites it.

Telegram comes first. If it refuses the address, or has failed for five minutes, the message goes by
email instead. Only a channel's own refusal is final: any other failure, such as a relay's HTML page
with the status 403, is an outage and is retried.

The SMTP client pauses itself while the server refuses all email (`bot.channels.email.outage`). Its
worker then claims nothing.

Sign-in codes and other messages to one exact address do not pass through here. They are sent by
`bot.runtime.workers.account_messages`.
"""
