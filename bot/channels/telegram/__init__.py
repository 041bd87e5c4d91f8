"""Telegram: receiving updates, answering them, and sending the outbox's messages.

* Coming in: `updates` polls, or takes what `webhook` receives, and `decode` makes events of it,
  with `rich_messages` and `other_content` for what is neither a plain text nor a file.
* Going out: `replies` answers an update, `channel` serves the outbox, and `live_cards` keeps open
  cards current, taking turns with replies through `edit_locks`. After a reply, `command_menus`
  sets the chat's commands if they have changed.
* Making calls: `sender`, with `message_layout`, `local_links`, `fallbacks`, `attachments`,
  `chart_photos` and `upload_cache`. Below it are `client`, `request` and `connections`.
  `dropped_connections` notices a dead line, and `failures` says what an error means.
* `startup` checks the token and sets the webhook and the bot's profile.

python-telegram-bot is used only as the API client. Even if its `Updater` is made to wait for the
handlers, it acknowledges an update whose commit failed, handles a batch one by one, and handles
nothing while a malformed update waits. Our own loop acknowledges only after the commit, serves
different people concurrently, and parses each update by itself.

Only Telegram's own JSON refusal is final. Any other answer, such as a relay's HTML page with
status 403, counts as an outage and is retried: it closes no address, fails no message and does not
blame the token. `request` makes this distinction, and `connections` tells a call that was never
sent from one that may have arrived. It uses aiohttp, which takes far less processor time than the
library's own transport.

A message that Telegram refuses is sent again without the refused part: a link button, for example,
becomes a link in the text. If a reply passes in no form, the person gets an error code.

A stored file is sent by its Telegram id. If it has none or that is refused, one message uploads our
copy, as a plain document if need be, and the others wait for the new id. If that fails too, those
concerned are told. Only a chart is left out silently, since its numbers are in the text.
"""
