# An agenda item and its notes.

record-name-agenda_item = Agenda item
form-name-agenda_item = agenda item
item-review = { $title }: add this item to the agenda?
item-review-late = No new message is sent. The agenda will mark the item as “added or changed after the notice”.
form-send-agenda_item = Add to the agenda
label-item_title = Subject
question-item_title = <b>What is the item about?</b>

    For example, “The work plan for the year”.
label-item_speaker = Speaker
question-item_speaker = <b>Who presents it?</b>
label-item_files = Files
question-item_files = <b>Papers for this item</b>
label-item_heard = Report
question-item_heard = <b>Who reported, and on what?</b>
label-item_spoke = Discussion
question-item_spoke = <b>Who spoke, and what did they say?</b>
label-item_remarks = Noted
question-item_remarks = <b>What else should the minutes say?</b>
item-decided-heading = Resolved without a vote
item-correction = Editorial correction to clause { $clause }
item-correction-unsigned = Editorial correction to clause { $clause }, not signed
label-item_decided = Resolved
question-item_decided = <b>What was resolved without a vote?</b>
    
    One resolution to a line, such as “To take note of the report”.
label-item_reached = Considered
question-item_reached = <b>The item was considered</b>
label-item_minutes = Duration
question-item_minutes = <b>How many minutes should the item take?</b>
item-bad-minutes = Give the number of minutes, from 1 to { $limit }.
item-too-many = An agenda has room for { $limit } items. Combine some of them.
item-was-voted-on = There was a vote on this item, so it was considered. If the ballot was a mistake, cancel it first.

item-now = Now on item { $number } of { $total }
item-position = Item { $number } of { $total }
item-speaker = Presented by { $name }
item-minutes = { $count } { $count ->
        [one] minute
       *[other] minutes
    }
item-late = Added or changed after the agenda was sent
item-not-considered = Not considered
item-is-current = Now
item-planned-at = At { $time }
item-has-ballot = with a vote
item-file = For item { $number }
item-has-quorum = Quorum reached
item-no-quorum = No quorum
item-turnout = Attendance
item-check-in = Check people in
item-voting-on = Voting is open: { $question }
item-ballots = Ballots
item-result-votes = Votes
item-no-ballots = This item has no ballots
item-no-actions = This item has no action items.
item-empty = There has been no vote on this item yet
item-empty-hint = Its motions and their results will appear here.
item-empty-past = There was no vote on this item
item-left-open = Still open under other items

item-new = Add an item
item-run = Run the meeting
item-current = Current item
item-next = Next item
item-previous = Previous item
item-go-here = Take up this item
item-add-vote = Add a vote
item-to-vote = Go to the vote
item-put = Put to the vote
item-actions = Action items
item-actions-open = Open them
item-draft-record-vote = Enter the votes: { $words }
item-draft-typed-vote = The votes are not entered yet: “{ $words }”
item-draft-not-voted = So far the resolution stands as adopted without a vote.
item-draft-correct-count = Correct the count: { $words }
item-draft-edit-action = Edit the action item: { $words }
item-actions-add = Give an action item
item-issue = Issue the minutes
item-show-minutes = Minutes
item-extract = Extract
item-moved-on = The meeting has already moved on. Here is the current item.
item-not-begun = The meeting has not begun. You can do this from an hour before the start.
item-minutes-issued = The minutes have been issued. Correct the item with “Edit”, then open the minutes and press “{ minutes-correct }”.

item-finish = Finish the meeting
item-finish-sure = Finish the meeting?
item-finish-effect = Members will no longer be able to check in or vote.
item-finish-open = Open ballots will be closed and counted.
item-finish-skipped = { $count ->
        [1] Item { $numbers } was not considered.
       *[other] Items { $numbers } were not considered.
    }
item-finish-yes = Yes, finish
item-finished = The meeting is finished.
item-not-running = This meeting is not in progress.

item-notes = Notes
item-notes-hint = Type what was said or decided.
item-notes-none = No notes yet.
item-note-field = Note for the minutes
item-note-save = Add the note
item-noted = Noted under item { $number }.
item-noted-as-remark = Noted under item { $number } as a remark.
item-note-if-decided = If it was decided, press “This is a decision”: otherwise the minutes will not list it as one.
item-note-is-decision = This is a decision
item-noted-as-decision = Noted under item { $number } as a decision.
item-note-undo = Undo the note
item-note-undone = The note is removed.
item-note-empty = There is nothing to note: type the text itself.
item-notes-full = A section has room for { $limit } characters. Under “Edit” you can shorten the notes, or add the text as a file.
item-notes-changed = The notes have changed since then. Correct them with “Edit”.
