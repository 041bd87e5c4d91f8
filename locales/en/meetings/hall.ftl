# Voting in the hall: motions, shows of hands and paper totals.

form-name-motion = motion
question-motion = <b>What is the motion?</b>

    Write it as it should stand in the minutes: “To approve the work plan”.
form-name-amendment = amendment
question-amendment = <b>What is the amendment?</b>

    For example: “To replace 10,000 with 5,000”. It is voted on first, and then the motion. If it is accepted, open the motion, press “Edit” and put it in.
hall-title = The item’s subject is “{ $title }”.
hall-is-prepared = Draft motion
hall-is-open = Put to the vote
hall-by-name = Open ballot
hall-option = • { $option }
hall-use-title = Use the item’s subject
hall-prepared = The draft is saved for the meeting.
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
        [one] { $voted } of the { $present } present has voted.
       *[other] { $voted } of the { $present } present have voted.
    }
hall-voted = Voted
hall-needed = of { $needed } needed
hall-on-paper = Hand out the papers, count them and enter the numbers.
hall-secret-too-late = The meeting is over, so nobody can cast a secret vote now. If the vote was on paper, { $is_open ->
        [True] delete or cancel this ballot, and add a paper one.
       *[False] choose that with “Edit”.
    }
hall-nobody-found = No such organisation votes in this ballot. Try another part of its name.
hall-hint-hands = Mark who is against and who abstains.
hall-column-name = Organisation
hall-column-vote = Vote
hall-no-vote = Unmarked
hall-present-voters = In the hall
hall-segment-for = For
hall-segment-against = Against
hall-segment-abstain = Abstained
hall-segment-absent = Absent
hall-absent-voters = Not in the hall
hall-absent = Was not present
hall-pressed = by phone
hall-pressed-choice = <b>{ $choice }</b> · by phone
hall-untick = Undo “{ $mark }”
hall-unanimously = Unanimously for
hall-vote = Send to phones
hall-sent = <b>The ballots have been sent.</b>
hall-refresh = Refresh
hall-open = Open the vote
hall-mark-hands = Mark the hands
hall-enter-totals = Enter the totals
hall-option-number = Option { $number }
hall-legend = <b>{ $label }:</b> { $option }
hall-silent = Did not vote
hall-marks-are-used = Somebody selected already has all { $most } marks. To move one, first undo it under “More…”. The numbers are still selected.
hall-unticked = “{ $mark }” undone
hall-clear = Clear the mark
hall-group = { $mark } — { $count }
hall-numbers = { $count ->
        [0] No. { $last }
       *[other] Nos. { $others } and { $last }
    }
hall-entered = { $numbers }: { $mark }
hall-press-numbers = <b>Press numbers, then their vote.</b>
hall-how-selected = <b>How { $count ->
        [1] does
       *[other] do
    } { $numbers } vote?</b>
hall-all-marked = <b>✓ All { $count } are marked</b>
hall-select-unmarked = { $marks ->
        [1] Select all the unmarked
       *[other] Select all with votes left
    }
hall-nobody-selected = Nobody is selected: press their numbers
hall-say-vote-first = First say how they voted
hall-unmarked-question = Record the unmarked as not voting?
hall-round-question = <b>Hold another round for { $count ->
        [1] that seat
       *[other] those seats
    }?</b>
hall-round-for-seats = Next round for { $count } { $count ->
        [one] seat
       *[other] seats
    }
hall-leave-empty = Leave the { $count ->
        [1] seat
       *[other] seats
    } empty
hall-unable = { $names } { $count ->
        [1] is
       *[other] are
    } unable to vote secretly by phone
hall-unable-why = { $count ->
        [1] It is present, but its representative has not joined, and nobody can enter a secret vote for it.
       *[other] They are present, but their representatives have not joined, and nobody can enter a secret vote for them.
    }
hall-still-needed = It still takes { $needed } { $needed ->
        [one] vote
       *[other] votes
    } of { $base } to win.
hall-would-fail = <b>By phone the ballot would fail:</b> { $able } can vote, and the quorum is { $quorum }.
hall-online-no-paper = Attending online, and unable to vote on paper: { $names }
hall-paper-instead = Vote on paper instead?
hall-nothing-sent = Nothing has been sent yet.
hall-all-on-paper = Everybody votes on paper
hall-invite = Invite its representative
hall-send-anyway = Send anyway · { $able } of { $present }
hall-amend = Amend
hall-others = { $choice }: { $count } more
hall-others-alike = Do all the others vote alike?
hall-others-choose = Enter their vote
hall-others-for = Count, the other { $count } as “For”
hall-close = Close and count
hall-close-sure = Not everybody present has voted. A secret vote cannot be added after the count.
hall-close-question = Close the ballot?
hall-close-fails-sure = Fewer organisations have voted than the quorum of { $quorum }. <b>If you close it now, the ballot fails</b>, and everybody will have to vote again.
hall-next-round = Next round
hall-to-draft = Back to the minutes
hall-to-item = To the item
hall-to-ballot = See the result
hall-has-pressed = This organisation has voted itself, and its vote stands.

form-name-paper_count = the count of votes
form-send-paper_count = Save the count
paper-review = Save the count?
paper-too-many-issued = There cannot be more papers than voting organisations present: { $present }. Correct the number, or record who came. After the count, also open that organisation in the list and press “Was here from the start”.
question-paper_issued = <b>How many papers were issued?</b>
question-paper_invalid = <b>How many of them are invalid?</b>

    Type a number: 0 if there are none.
question-paper_totals = <b>How many votes does each option have?</b>

    Type the numbers in the order of the list, or with the names. For example: “4 2 0” or “for 4, against 2”.
question-paper_rankings = <b>How were the options ranked?</b>

    A line for each ranking: the numbers from best to worst and how many voted so, such as “3 1 2 = 5”.
label-paper_issued = Papers issued
label-paper_invalid = Invalid papers
label-paper_totals = Votes
paper-legend = { $number }. { $choice }
paper-so-far = Entered so far: { $totals }
paper-missing = <b>{ $count ->
        [one] One paper was
       *[other] { $count } papers were
    } issued but not accounted for.</b> This happens if a paper is not put in the box.
paper-not-a-number = Use whole numbers. For “none”, type 0.
paper-not-understood = It is not clear which option has how many votes. Name each once, as the list does, with its number. Or type only the numbers, in order.
paper-too-many-invalid = There cannot be more invalid papers than were issued: { $issued }.
paper-wrong-length = One number is needed for each line of the list: { $expected }, but you gave { $given }.
paper-bad-ranking = The line “{ $line }” is not clear. It needs numbers from 1 to { $options } without repeats, “=” and the number of votes.
paper-too-many-votes = { $has_several_marks ->
        [True] So many marks need at least { $needed } voters
       *[False] The votes add up to { $needed }
    }, { $procedure ->
        [paper] more than the valid papers: { $most }.
       *[open] more than the voting organisations present: { $most }. Correct the numbers, or record who came. After the count, also open that organisation in the list and press “Was here from the start”.
    }

## Who was in the hall for one decision

hall-who-was-there = Who was in the hall?
hall-for-which = For which resolution?
hall-was-there = In the hall: { $count }. { $quorate ->
        [1] There was a quorum.
       *[0] There was no quorum.
    }
hall-who-was-there-hint = Press an organisation to tick or untick it for this decision only.
hall-not-checked-in = This organisation is not checked in, or had no vote then. See “Who has come?”.
hall-cannot-change = This resolution is final or has not been taken up, so its hall cannot be changed.
