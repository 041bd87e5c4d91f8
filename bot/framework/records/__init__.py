"""What all kinds of record share: Edit, Delete, History, files, recall and reminders.

A feature declares a `RecordType` for an announcement, a meeting or the like, and gets the behaviour
below without writing it. The tests in tests/scenarios/framework/records/ run over every such type.

**Editing** uses the form that created the record. Only changed answers are checked and saved, and a
field that somebody else has changed meanwhile is asked again. Recipients are told of a change to a
question marked `Tell.ALWAYS`, and of other changes only if the editor says so, which the review
asks. Corrections within ten minutes make one message, which also has the facts and the answer
buttons of the notice. Within two hours of the old or new start or deadline it goes at once.
An edit that tells nobody and warns of nothing is saved without a review. A move, which is an edit
of `Editing.move_key`, takes an optional reason. It is an entry of the history, from which the
correction, the road map's news and the groups' posts read it.
Added files wait for the correction; a file that is removed or replaced is recalled at once.

**Deleting** is possible while nobody has relied on the record. **Cancelling**, with a reason, is
offered once it has been sent or relied on. Once it `is_permanent`, neither is. Ids are never reused
and the history outlives the record, so its old buttons can say what happened to it.

**Recall.** After each change, `copies.update_copies` compares the outbox rows about the record with
what they should be now. It edits a chat message in place, deletes and resends one whose files
changed, and deletes those of a removed record. A message that is being sent at that moment is
marked as outdated, and is dealt with when its attempt ends. Emails cannot be recalled, so they link
to files instead of attaching them. A card that somebody opened in the chat is a direct reply, which
the outbox does not know and a recall cannot reach. For that reason stored files never go out as
direct replies. Whoever may have read a notice is told of its recall, under the title that they got.

**History** is the table `changes`, which staff can read, and the author while they may still edit
the record. Its values can be erased.
The journal, which cannot be erased, gets only ids, field names and hashes.

**A request** is a record that organisations must answer by a deadline, with one row in `responses`
for each of them. One job reminds them three working days before the deadline and on the last day.
After the deadline staff get a task, for 60 days. Use this instead of writing reminders in a
feature.

The modules:

* `declaration`, `filing`: `RecordType` and its parts.
* `models`: what is stored about any record.
* `access`: applies a type's policy to the shared buttons.
* `authorship`: who may change a comment or a report, and telling its author.
* `cards`: builds a record's card.
* `editing`, `history`, `copies`: the behaviour described above.
* `responses`, `awaited`, `reminders`, `response_tasks`: a request's answers, reminders and tasks.
* `progress_bars`, `call_list`, `copy_as_text`: how staff follow a notice up.
* `reviews`: the last screen of an edit and of a cancellation.
* `corrections`, `recalls`: word the messages about an edit and a recall.
* `reminder_text`, `answered`: repeat a notice under a first line, and with its reader's answer.
* `files`: serves stored and generated files to whoever may read their record.
* `callbacks`, `handlers`: the shared buttons, and their routes and jobs.
"""
