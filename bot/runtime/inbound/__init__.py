"""Handles what users send: each event in one transaction, with the reply after the commit.

A channel decodes an update, an HTTP request or an email into one of the `events` and gives it to
the `Dispatcher`. That opens a transaction, skips duplicates, identifies the person and throttles
them. The `Router` then authorises the event and calls a feature's handler. A `Refusal` rolls the
handler back and shows its message. Any other exception rolls back, is logged, and gives the user an
error code.

A typed text goes to the first of these that takes it:

1. `Feature.confidential_message_handlers`, for what must not be stored, such as a sign-in code.
2. The open form, unless the text is a reply to a notice.
3. The last screen that was shown in the chat, if it has a `TextInput`; again, unless it is a reply.
4. `Feature.message_handlers`. The inbox comes first, and takes replies. Others recognise a text by
   its form, such as an INN. What nobody has taken is offered to the inbox.

The modules:

* `events`, `reply`: what comes in, and what goes back to the channel.
* `dispatch`, `router`: the two steps described above.
* `form_input`, `form_post`: answers to a form, from a chat and from a web page.
* `message_edits`, `message_parts`: what an edited message changes.
* `free_messages`: what a reply is about, and long texts that came in parts.
* `masking`: removes secret codes from input before it can be stored.
* `throttling`, `quick_presses`, `quarantine`: guard against floods, double taps and crashes.
* `viewports`: the page of a list that each user is on.
"""
