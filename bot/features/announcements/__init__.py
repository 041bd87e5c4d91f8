"""Announcements: texts with files that staff send to the participants.

This package is the model for a new type of record. Each of its modules imports only those that
stand before it in this list, which is also the order in which to read them:

* `models`: the record itself.
* `rules`: its subject, which is taken from the text unless staff type one.
* `callbacks`: the data of its buttons.
* `policies`: who may read and change it.
* `forms`: the questions that write it, and the conversion between their answers and the record.
* `views`: its notice, its row in the list and its buttons.
* `services`: saving, sending and removing it.
* `review`: what its author checks before it goes.
* `handlers`: the routes, and the `RecordType` that ties all of the above together.

Much of what users can do with an announcement has no code here. Given the `RecordType`,
`bot.framework.records` supplies Edit, Delete, History and the files, sends the notice, corrects and
recalls its copies, and reminds the organisations that have not confirmed reading it.

No service sends a message. An announcement has an empty audience until it is marked as sent, and
the framework delivers the notice to the audience of a record that was created or edited. Only the
job for a scheduled announcement asks for the delivery itself, since no user acts at that moment.
"""
