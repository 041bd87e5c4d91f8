# Notes on agenda items.

course-which = <b>Which item do you want to correct?</b>
course-heard = Presented
course-spoke = Discussed
course-resolved = Resolved
course-wording = Wording of the decision
course-wording-several = Wording of decision { $number }
course-end-noted = Information noted
course-end-none = No resolution
course-ended = Item { $number } is recorded. The next one has no resolution either:
course-items = Another item
course-item = Open item
course-note = Add to minutes
course-note-which = <b>Which agenda item does this text belong to?</b>
course-noted = <b>Added to item { $number }, under “Discussion”.</b>
course-note-resolved = This is a decision
course-note-opinion = This is a dissenting opinion
course-whose-opinion = <b>Whose dissenting opinion is it?</b> These may have voted against.
course-no-such-item = There is no such item on the agenda. Choose another one.
course-full = Item { $number } already has too much text. Shorten it in the draft minutes and send your note again.
course-changed-meanwhile = This item has been changed since. Open it and correct the “Resolved” part.
wording-now = Current text (tap to copy):
    <code>{ $text }</code>
question-item_added = <b>Why is the meeting deciding this item?</b> It was not in the meeting notice, or was worded differently. A decision on such an item is void unless everyone takes part in the meeting (Civil Code, Art. 181.5). Enter the reason given by the chair: it will go into the minutes.
form-name-item_added = the reason for a decision
question-minutes_part = <b>How should it read?</b> Send the whole text: each line becomes a paragraph.
label-minutes_part = Text
form-name-minutes_part = item of the minutes
form-name-minutes_part_again = item of the minutes
