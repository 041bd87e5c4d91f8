"""The organisers' inbox: whatever people send arrives here, and can be answered or filed.

Typed text first goes to the open form or picker, or to a screen that takes text. What is left
reaches the inbox in one of two ways.

Some messages are clearly meant for the organisers, and `services.receive` takes them at once: a
reply to a notice, an email, and whatever follows one of these or the organisers' answer within two
minutes. The item takes its subject from the `about=` of the notice.

Any other message goes to `Feature.message_handlers`, of which the search is the last, and is only
offered to the inbox. `services.hold` stores it as a held item, which staff cannot see. Only its
sender can send it, and it is deleted after a week. Two cases follow how people really write:

* Somebody sends a photo, and then replies to a notice with "here is the scan". The reply sends the
  held photo too.
* An organiser answers an item, and then types one more sentence. That is held for the same
  recipient, not for the organisers.

Staff can file an item as its sender's answer to a request, such as an RSVP. It imports no feature
for that: `choices` finds the possible answers through `Responding.filing` of each record type.
`filing` applies one, and stores with the item what is needed to undo it.

People also answer a request for figures in a message. `figures` keeps such words out of emails.
"""
