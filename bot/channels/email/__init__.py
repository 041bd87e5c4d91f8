"""Email: notices go out by SMTP, and replies and bounces come in by IMAP.

Going out, `channel` takes a screen from the outbox, and `composer` builds the email for its
recipient: `links` signs the links of its buttons and files, `content` arranges its blocks, `frame`
adds the letterhead, greeting and signature, and `rendering` writes the subject, text and HTML.
`attachments` builds its calendar file, `mime` builds the message, and `smtp` sends it.
`refusals` says whose fault a failure is, and `outage` how long the server is then left alone.

Coming in, `poller` fetches unread emails through `imap`. `parser` reads each of them, with the
help of `decoding`, `body`, `html_text`, `calendar_replies` and `bounces`. `inbound` passes it to
the dispatcher like a chat message, after `reply_text` has removed the quotation of our own email.
`mailbox_progress` adds the new emails that a person has opened first.

Anybody can write to the mailbox, so an email is parsed in a child process with limited memory and
processor time. Its From header can be forged: the sender counts as verified only if our own mail
server says so.

A calendar file is the only attachment. Other files are linked, so that they can be recalled.
"""
