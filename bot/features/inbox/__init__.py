"""The organisers' inbox: whatever people send arrives here, and can be answered or filed.

Typed text first goes to the open form or picker, or to a screen that takes text. What is left
reaches the inbox in one of two ways.

A reply to a notice and an email are meant for the organisers, and `services.receive` takes them at
once. The item takes its subject from the `about=` of the notice.

Any other message that no feature recognises by its form, as a code or an INN is, gets the same
offer: send it, search for it, or open "My tasks". `services.hold` stores it as a held item, which
staff cannot see. Only its sender can send it, and it is deleted after a week.

Each message is an item of its own. Only what Telegram has cut up is put together again, and gets
one answer: the files of an album, and the parts of a long paste (`Request.first_part_at`).

Staff can file an item as its sender's answer to a request, such as an RSVP. It imports no feature
for that: `choices` finds the possible answers through `Responding.filing` of each record type.
`filing` applies one, and stores with the item what is needed to undo it.

`open_requests` tells a sender, and staff, which invitations, polls and ballots her words leave as
they were.

People also write confidential answers in a message. `confidential` keeps those out of emails.
"""
