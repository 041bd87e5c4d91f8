# An agenda item, its notes, and voting in the hall.

record-name-agenda_item = Agenda item
form-name-agenda_item = agenda item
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
item-decided-heading = Resolved without a vote
label-item_decided = Resolved
question-item_decided = <b>What was resolved without a vote?</b>

    One resolution per line, such as “To note the report”. They enter the register of decisions when the minutes are signed.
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
item-motion = Move a motion
item-draft = Draft a motion
item-to-vote = Go to the vote
item-put = Put to the vote
item-other-ballot = Election, secret ballot…
item-actions = Action items
item-actions-open = Open them
item-actions-add = Give an action item
item-issue = Issue the minutes
item-show-minutes = Minutes
item-extract = Extract
item-moved-on = The meeting has already moved on. Here is the current item.
item-not-begun = The meeting has not begun. You can do this from an hour before the start.
item-minutes-issued = The minutes have been issued. Correct the item with “Edit”, then issue a new edition.

item-finish = Finish the meeting
item-finish-sure = Finish the meeting?
item-finish-effect = Members will no longer be able to check in or vote. You can still correct the notes, the attendance and the hands afterwards.
item-finish-open = Open ballots will be closed and counted.
item-finish-skipped = { $count ->
        [1] Item { $numbers } was not considered.
       *[other] Items { $numbers } were not considered.
    }
item-finish-yes = Yes, finish
item-finished = The meeting is finished.
item-not-running = This meeting is not in progress.

item-notes = Notes
item-notes-hint = Whatever you type here goes under “Discussion”. For the other sections, begin with “Report:” or “Resolved:”.
item-note-field = Note for the minutes
item-note-save = Add the note
item-noted = Noted under item { $number }.
item-note-undo = Undo the note
item-note-undone = The note is removed.
item-note-empty = There is nothing to note: type the text itself.
item-notes-full = A section has room for { $limit } characters. Shorten the notes with “Edit”, or attach the text as a file.
item-notes-changed = The notes have changed since then. Correct them with “Edit”.

form-name-motion = motion
question-motion = <b>What is the motion?</b>

    Write it as it should stand in the minutes: “To approve the work plan”.
form-name-amendment = amendment
question-amendment = <b>What is the amendment?</b>

    For example: “To replace 10,000 with 5,000”. It is voted on first, and then the motion. If it is accepted, put it into the motion with “Edit”.
hall-title = The item’s subject is “{ $title }”.
hall-is-prepared = Draft motion
hall-is-open = Put to the vote
hall-option = • { $option }
hall-use-title = Use the item’s subject
hall-prepared = The draft is saved. It can be put to the vote at the meeting.
hall-quorum = { $present } of { $eligible } { $present ->
        [one] is
       *[other] are
    } present: a quorum.
hall-no-quorum = <b>There is no quorum:</b> { $present ->
        [0] nobody is checked in
        [one] one is present
       *[other] { $present } are present
    }, and it takes { $needed }.
hall-turnout = { $voted ->
        [0] Nobody has voted yet.
        [one] { $voted } of { $present } has voted.
       *[other] { $voted } of { $present } have voted.
    }
hall-voted = Voted
hall-pressed-count = Voted themselves
hall-needed = of { $needed } needed
hall-on-paper = Hand out the papers, count them and enter the numbers.
hall-secret-too-late = The meeting is over, so nobody can cast a secret vote now. If the vote was on paper, choose that with “Edit”.
hall-hint = Tick the raised hands, and press “Close and count”.
hall-hint-hands = Tick who is against and who abstains, then enter the others with one press.
hall-hint-counted = Raised hands can be corrected until the minutes are signed.
hall-hint-open = Votes from phones come in by themselves. Tick any raised hands, and press “Close and count”.
hall-nobody-found = No such organisation votes in this ballot. Try another part of its name.
hall-column-name = Organisation
hall-column-vote = Vote
hall-no-vote = Not ticked
hall-all = All
hall-segment-for = For
hall-segment-against = Against
hall-segment-abstain = Abstained
hall-segment-absent = Absent
hall-absent-voters = Not in the hall
hall-enter-late = Enter a vote
hall-absent = Was not present
hall-pressed = Voted itself
hall-pressed-choice = <b>{ $choice }</b> · voted itself
hall-untick = Undo “{ $mark }”
hall-unanimously = Unanimously for
hall-vote = Send to phones
hall-sent = <b>The ballots have been sent.</b> Count the votes when everybody has voted.
hall-refresh = Refresh
hall-open = Open the vote
hall-mark-hands = Mark the raised hands
hall-how = <b>How do they vote?</b> Marks can be corrected until the minutes are signed.
hall-hands = { $against } against, { $abstaining } abstaining
hall-abstaining = Abstaining
hall-tick = Mark
hall-who-against = Who is against?
hall-who-abstain = Who abstains?
hall-who-for = Who is for? Leave no mark on those who did not vote.
hall-who-absent = Who was away for this vote?
hall-who-option = Who is for “{ $option }”?
hall-option-number = Option { $number }
hall-legend = <b>{ $label }:</b> { $option }
hall-mark-for = for
hall-mark-against = against
hall-mark-abstain = abstains
hall-mark-absent = away
hall-mark-pressed = voted itself
hall-amend = Amend
hall-others = { $count ->
        [1] The last one
       *[other] The other { $count }
    }: { $choice }
hall-others-for = { $count ->
        [1] The last one is
       *[other] The other { $count } are
    } for
hall-others-except = Some did not vote; others for
hall-close = Close and count
hall-close-sure = Not everybody present has voted. A secret vote cannot be added after the count.
hall-close-question = Close the ballot?
hall-close-fails-sure = Fewer organisations have voted than the quorum of { $quorum }. <b>If you close it now, the ballot fails</b>, and everybody will have to vote again.
hall-next-round = Next round
hall-to-item = To the item
hall-to-ballot = See the result
hall-has-pressed = This organisation has voted itself, and its vote stands.
hall-attendance-changed = The attendance has changed, so no votes were entered. Check the list and press again.

paper-enter = Enter the count
paper-correct = Correct the count
form-name-paper_count = the count of ballot papers
form-send-paper_count = Save the count
paper-review = <b>Check the count:</b> { $question }
paper-tally = { $choice } — { $papers }
paper-too-many-issued = There cannot be more papers than voting organisations present: { $present }. Correct the number, or record who came.
question-paper_issued = <b>How many papers were issued?</b>
question-paper_invalid = <b>How many of them are invalid?</b>
question-paper_totals = <b>How many votes does each option have?</b>

    Numbers separated by spaces, in the order of the list, including zeros.
question-paper_rankings = <b>How were the options ranked?</b>

    A line for each ranking: the numbers from best to worst and how many papers have it, such as “3 1 2 = 5”.
label-paper_issued = Papers issued
label-paper_invalid = Invalid papers
label-paper_totals = Votes
paper-legend = { $number }. { $choice }
paper-missing = <b>{ $count ->
        [one] One paper was
       *[other] { $count } papers were
    } issued but not accounted for.</b> This happens if a paper is not put in the box.
paper-not-a-number = Use whole numbers only, such as 12 or 0.
paper-too-many-invalid = There cannot be more invalid papers than were issued: { $issued }.
paper-wrong-length = One number is needed for each line of the list: { $expected }, but you gave { $given }.
paper-bad-ranking = The line “{ $line }” is not clear. It needs numbers from 1 to { $options } without repeats, “=” and the number of papers.
paper-too-many-votes = The votes add up to { $total }, more than the valid papers: { $valid }.
paper-too-many-for-option = One option’s votes and the abstentions add up to { $needed }, more than the valid papers: { $valid }.
paper-too-many-marks = The marks add up to { $marks }, but there can be at most { $most }: up to { $each } on a paper.
