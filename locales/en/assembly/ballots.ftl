# A ballot's card, voting, results and details.

ballot-heading = Ballot No. { $number }
ballot-and = { $before }; { $last }
ballot-numbered-option = { $place }. { $option }
ballot-listed-option = • { $option }
ballot-hinted-option = • <b>{ $option }.</b> { $hint }
ballot-option-title = <b>{ $option }</b>
ballot-resolution = Resolution: { $text }
ballot-resolution-with-place = Draft resolution: { $text }
    What wins takes the place of the blank.
ballot-resolutions = Resolutions
ballot-resolutions-heading = Draft resolutions
ballot-resolutions-intro = The minutes will have the words of the option that wins.
ballot-round = <b>{ $number ->
        [2] Second round
        [3] Third round
       *[other] Round { $number }
    }.</b> { $reason }
ballot-round-after-run_off = No option got enough votes in the previous round; the two leaders remain.
ballot-round-after-tie = The previous round ended in a tie.
ballot-round-after-no_quorum = The previous round had no quorum.
ballot-round-after-not_adopted = Nothing got enough votes in the previous round.
ballot-round-after-empty-seats = The previous round left seats unfilled.
ballot-round-after-recount = It was called before the count of the previous round was corrected.
ballot-single-option = Proposed: <b>{ $option }</b>
ballot-corrected = <i>Editorial correction: { $text }</i>
ballot-procedural = <i>An amendment or a point of procedure: only minuted, not a decision.</i>
ballot-seats = Seats to fill: { $seats }.
ballot-seats-in-body = An election to the body “{ $body }”. Seats to fill: { $seats }.
ballot-quorum = { $needed ->
        [0] No quorum is needed.
       *[other] The quorum is { $needed } of { $eligible }.
    }
ballot-quorum-and-majority = { $quorum } A decision needs { $majority }.
ballot-needs-majority = A decision needs { $majority }.
ballot-most-votes-overruled = <b>“Most votes” does not apply under the body’s present rules.</b> A decision needs { $majority }.
ballot-ranking-must-change = A ranking cannot be held: the body now needs more than a simple majority. Change its kind to “Choice” or, if it is a next round, delete it and call it again.
ballot-marked-procedural = { $question } (amendment or procedure)
ballot-choice-for = For
ballot-choice-against = Against
ballot-choice-abstain = Abstain
ballot-choice-against_all = Against all

ballot-state-prepared = Prepared
ballot-state-open = Open
ballot-state-cancelled = Cancelled
ballot-state-unsigned = { $verdict }, awaits a signature
ballot-verdict-adopted = Adopted
ballot-verdict-not_adopted = Not adopted
ballot-verdict-no_quorum = No quorum
ballot-verdict-run_off = A run-off is needed
ballot-verdict-tie = A tie
ballot-verdict-ordered = Put in order
ballot-verdict-procedural-adopted = Accepted
ballot-verdict-procedural-not_adopted = Rejected

# The card.

ballot-is-prepared = Voting has not begun yet.
ballot-cancelled-because = <b>This ballot was cancelled.</b> Reason: { $reason }
ballot-altered = <b>This ballot's records differ from the journal:</b> they are damaged, or were changed outside the bot. Its result cannot be trusted; please tell the organisers.
ballot-publicity-open = Open ballot: a vote can be changed until the close, and is then published by name.
ballot-publicity-secret = Secret ballot: it shows who voted, but not how. A vote cannot be changed.
ballot-publicity-paper = Secret ballot on paper, in the hall.
ballot-deadline = Deadline: { $at }.
ballot-awaits-count = Voting is over, and the count is still to come.
ballot-turnout = Voted: { $voted } of { $eligible }
ballot-turnout-in-hall = Voted: { $voted } of { $present } present
ballot-voter-pending = { $name } has not voted yet.
ballot-voter-contact = { $name } has not voted yet. Its representative votes; as a contact, you are only informed.
ballot-voter-voted = { $name } has voted.
ballot-voter-chose = { $name }: <b>{ $choice }</b>{ $source ->
        [entered] { " " }(entered by an organiser)
        [hand] { " " }(by a show of hands)
       *[other] { "" }
    }. Tracking code: <code>{ $code }</code>
ballot-voter-not-on-roll = { $name } is not on the roll, which was fixed when the ballot opened.
ballot-voter-left-out = { $name } is left out of this ballot. Reason: { $reason }
ballot-details = Details
ballot-to-card = To the ballot
ballot-to-next-round = Next round
ballot-to-minutes = Minutes
ballot-call-next-round = Call the next round
ballot-hold = Run the ballot
ballot-correct-count = Correct the count

# Voting.

ballot-go-vote = Vote
ballot-vote-for = Vote: { $name }
ballot-how-to-mark = Mark up to { $most } and confirm. A second press removes a mark.
ballot-how-to-rank = Press the options in order, the best first, and confirm. A second press removes an option. Those that you leave out share the last place.
ballot-confirm-open = Chosen: <b>{ $choice }</b>. Confirm to cast the vote.
ballot-confirm-secret = Chosen: <b>{ $choice }</b>. Please confirm: the vote cannot be changed afterwards.
ballot-confirm = Confirm the vote
ballot-receipt = Vote recorded: { $name } — <b>{ $choice }</b>.
    Ballot No. { $number }, tracking code <code>{ $code }</code>
ballot-receipt-entered = Vote entered: { $name } — <b>{ $choice }</b>.
    Ballot No. { $number }, tracking code <code>{ $code }</code>
ballot-receipt-secret = Vote recorded: { $name }, ballot No. { $number }.
    The tracking code <code>{ $code }</code> is shown only once: it finds your vote in the result.
ballot-secret-counted = Ballot No. { $number } is secret: your vote counts, but its tracking code cannot be shown again.
ballot-not-own-listed_late = You were listed after the ballot opened, so the vote counts as entered by an organiser.
ballot-not-own-expired_power = Your power of attorney has expired, so the vote counts as entered by an organiser. Please give the organisers a new one.
ballot-not-own-organiser = You are an organiser and have voted for another organisation, so this vote counts as entered.
ballot-next-question = Next question
ballot-change-vote = Change the vote
ballot-all-answered = Every question has an answer. An open vote can be changed until the close.
ballot-vote-replaced = Your vote in ballot No. { $number }, “{ $question }”, was replaced by a colleague, { $person }.
ballot-vote-now = It is now: <b>{ $choice }</b>.

# Votes that staff enter.

ballot-enter-vote = Enter a vote
ballot-correct-entry = Correct a vote
ballot-entering = You are entering a vote for the organisation. It will be marked, and they will be told.
ballot-take-back = Remove the entered vote
ballot-taken-back = { $name }: the entered vote is removed.
ballot-entered-title = Your vote was entered: { $title }
ballot-vote-entered = An organiser has entered { $count ->
        [1] a vote
       *[other] votes
    } for your organisation: { $name }.
ballot-entered-answer = No. { $number }, “{ $question }” — <b>{ $choice }</b>
ballot-entered-if-wrong = If that is wrong, vote yourself or, after the close, add a dissent.
ballot-vote-taken-back = An organiser has removed the vote that was entered for your organisation: { $name }.
    Ballot No. { $number }, “{ $question }”.

# Typed votes and codes.

ballot-secret-not-by-text = <b>The ballot is secret, and words cast no vote.</b> Your message was not counted, stored or passed on. If it said anything else, send that again without your choice.
ballot-code-found = Ballot No. { $number }, “{ $question }”. The vote under this code:
ballot-code-not-published = No counted ballot has this code. Check it, or try again after the close. Replaced votes are not published. Your message was not stored.

# The result.

result-verdict = <b>{ $verdict }</b>{ $state ->
        [unsigned] . The result takes effect when the minutes are signed.
        [correctable] . The result is final once the minutes are signed.
        [undecided] , so nothing was decided.
        [cancelled] . The result was cancelled and has no effect.
       *[final] { "" }
    }
result-winners = Chosen: { $options }
result-elected = Elected: { $options }
result-leaders = { $count ->
        [1] In the lead: { $options }
       *[other] In the run-off: { $options }
    }
result-tied = Tied: { $options }
result-evenly-split = The votes are tied: { $options }
result-tally = { $choice }: { $votes }
result-choice-for = For
result-choice-against = Against
result-choice-abstain = Abstained
result-choice-against_all = Against all
result-more-options = The other options ({ $count }) are in the details.
result-turnout = { $took_part } of { $eligible } took part{ $quorum ->
        [0] .
       *[other] ; the quorum is { $quorum }.
    }
result-silent = Present but not voting: { $count }.
result-invalid = Invalid papers: { $count }.
result-needed = Votes needed: { $needed }.
result-empty-seats = Seats not filled: { $count }.
result-withheld = Fewer than a quorum voted in secret, so the votes are not published.
result-check-code = Check code: <code>{ $code }</code>
result-dissents = Dissents: { $count }; see the details.

# The details.

ballot-details-heading = Ballot No. { $number }: details
ballot-fact-body = Body
ballot-fact-quorum = Quorum
ballot-fact-majority = A decision needs
ballot-fact-seats = Seats
ballot-fact-marks = Options in one vote
ballot-fact-force = Status of the decision
ballot-fact-opened = Opened
ballot-fact-closed = Closed
ballot-fact-final = Final since
ballot-rule-quorum = { $rule ->
        [gte_half] at least half, { $needed } of { $eligible }
        [gt_half] more than half, { $needed } of { $eligible }
        [two_thirds] at least two thirds, { $needed } of { $eligible }
       *[none] not needed
    }
ballot-rule-majority = { $rule ->
        [plurality] more votes than the other options
       *[other] { $rule ->
            [two_thirds] at least two thirds of
            [three_quarters] at least three quarters of
            [unanimous] the votes of all
           *[majority] more than half of
        } { $base ->
            [eligible] the organisations that have a vote
           *[participating] those taking part, abstainers included
        }
    }
ballot-rule-schulze = a win in pairwise comparisons (the Schulze method)
ballot-rule-order-only = there is no winner; the options are only put in order
ballot-force-advisory = a recommendation
ballot-force-founding_preparatory = prepares the founding, which all founders sign separately
ballot-force-statutory = the body acts under a charter; the result is final only when the minutes are signed
ballot-force-procedural = an amendment or a point of procedure, which is only minuted
ballot-secrecy-limits = <b>The limits of secrecy.</b> A choice is stored apart from the organisation's name, but:
    • whoever runs the server, and Telegram, can learn a vote;
    • comparing backups made before and after it can reveal it;
    • a tracking code or a rare set of marks can prove to somebody how you voted;
    • a unanimous result reveals everybody;
    • only voters who check their codes notice a vote that was swapped before the close.
ballot-file = Ballot file
ballot-file-not-yet = The file appears once the votes are counted.
ballot-file-hash = SHA-256 of the ballot file: <code>{ $sha256 }</code>
ballot-code-hint = To find your vote, send its tracking code as a message, or enter it on this page of the website.
ballot-code-field = Tracking code
ballot-previous-round = Previous round
ballot-all-options = All options
ballot-pairwise = Pairwise comparisons: how many organisations ranked each option above the other
ballot-pair = { $option } — { $rival }: { $score }
ballot-dissents = Dissents
ballot-roll = The roll
ballot-left-out = Left out of this ballot. Reason: { $reason }
ballot-column-organisation = Organisation
ballot-column-vote = Vote
ballot-column-source = How it was cast
ballot-roll-voted = voted
ballot-roll-none = no vote
ballot-roll-absent = absent
ballot-source-own = by its representative, { $person }
ballot-source-entered = entered by an organiser, { $person }
ballot-source-hand = by a show of hands
ballot-source-listed_late = by a representative listed after the opening, { $person }
ballot-source-expired_power = under an expired power of attorney, { $person }
ballot-source-organiser = by an organiser for a second organisation, { $person }

table-votes = Votes by name
table-vote-number = Ballot
table-vote-question = Question
table-vote-result = Result

# After a restore.

ballot-restore-reason = The data were restored from a backup, and some votes may be lost. If a result was announced, keep its message and file; otherwise the ballot must be held again.
ballot-cancelled-by-restore = <b>The ballot “{ $title }” is cancelled.</b> { $reason }
