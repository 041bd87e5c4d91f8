"""Signing in, consent, and a person's own name and addresses.

`start` greets a newcomer, asks for consent and follows the link by which they came. `codes` issues
and checks the emailed code, which is the only proof of an email address. `services` opens sessions
and adds and removes addresses. If a proven address already belongs to another record, it joins the
two records into one person, unless one has succeeded the other: `claims` then gives staff a task.
`handlers` has the account page and takes typed codes.

The buttons of an email work without signing in, but only in a narrow way. Each is a link that is
signed for that button's subject (see `bot.channels.web.email_links`). It reaches only the routes
that declare `allows_email_link=True`, only for that subject, and never with the rights of staff, a
chair or a secretary. Any other button first emails a code, and is pressed after the sign-in.
"""
