# Taking a meeting through its agenda.

running-item = Item { $number } of { $total }. { $title }
running-speaker = Speaker
running-question = Question
running-motion = Motion
running-hint = No notes yet. What you write goes into this item of the minutes, until you vote or open another screen.
running-unanimous = Unanimous
running-vote = Put to the vote
running-next = Next item
running-previous = Previous item
running-note = Add a note
running-note-label = Note for the minutes
running-edit = Edit notes
running-other-motion = Another motion
running-which = Go to an item
running-ballot-first = A ballot on this item is open. Close it first.
running-moved-on = The meeting has moved to another item. Here is the current one.
running-noted = Item { $number } is noted.
running-note-added = Added to item { $number }: { $title }
running-undo = Undo note
running-undone = The note has been removed.
running-unanimous-sure = Adopted unanimously?
running-unanimous-effect = Every participant checked in ({ $count }) will be recorded as voting in favour. This cannot be undone.
running-unanimous-yes = Yes, unanimously
running-adopted = Item { $number }: { $count } in favour, { $verdict }.
running-no-quorum = There is no quorum for this decision. Its text is saved: check in those present and try again.
running-last-note = Last note: { $text }
running-use-note = Use the last note
running-left-open = Voting is still open
running-projector-earlier = <b>Result of item { $number }</b>
running-projector = Projector view
running-projector-speaker = Speaker: { $name }
running-projector-question = Question: { $text }
running-projector-motion = Motion: { $text }
running-projector-open = <b>Voting is open.</b> { $turnout }
running-projector-result = <b>Result: { $verdict }.</b>

question-item_note = <b>What should the minutes say?</b> For example: Smith proposed a later deadline.
form-name-item_note = note for the minutes
question-item_motion = <b>What is the motion?</b> Enter the text of the decision, up to 500 characters. Voting opens at once.
form-name-item_motion = decision at the meeting
question-item_unanimous = <b>What was decided unanimously?</b> Enter the text of the decision, up to 500 characters. Every participant checked in will be recorded as voting in favour. This cannot be undone.
running-unanimous-review = <b>Adopted unanimously?</b>
    { $text }
    { $effect }
form-send-item_unanimous = Yes, unanimously
form-name-item_unanimous = unanimous decision
