# A ballot's card, voting, results and details.

ballot-sentences = { $first } { $second }
ballot-numbered-option = { $place }. { $option }
ballot-listed-option = • { $option }
ballot-hinted-option = • <b>{ $option }.</b> { $hint }
ballot-option-title = <b>{ $option }</b>
ballot-captioned = <b>{ $caption }.</b> { $text }
ballot-strong = <b>{ $text }</b>
ballot-ticked = <b>✓ { $text }</b>
ballot-resolution = Draft resolution: { $text }
ballot-draft = Draft resolution
ballot-winner-place = (the winning option)
ballot-winners-place = (the winners of the vote)
ballot-put-to-vote = Put to the vote
ballot-options = Options
ballot-resolutions = Exact wording
ballot-resolutions-heading = Draft resolutions
ballot-resolutions-intro = Each option has its own resolution. The minutes will have the one that wins.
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
ballot-single-option = The proposal is <b>{ $option }</b>
ballot-corrected = <i>Editorial correction: { $text }</i>
ballot-procedural = <i>Procedure, not a decision.</i>
ballot-is-advisory = The result is only a recommendation: it does not bind the members.
ballot-seats = { $seats ->
        [one] { $seats } seat
       *[other] { $seats } seats
    } to fill.
ballot-seats-in-body = Election to “{ $body }”: { $seats ->
        [one] { $seats } seat
       *[other] { $seats } seats
    }.
ballot-quorum = { $needed ->
        [0] No quorum is needed.
       *[other] The quorum is { $needed } of { $eligible }.
    }
ballot-quorum-and-majority = { $quorum } A decision needs { $majority }.
ballot-review-majority =
    { $seats ->
        [1] A decision
       *[other] Each winner
    } needs { $majority }.
ballot-needs-majority = A decision needs { $majority }.
ballot-most-votes-overruled = <b>“Most votes” does not apply under the present rules.</b> A decision needs { $majority }.
ballot-ranking-must-change = A ranking cannot be held: the rules now require more than a simple majority. Change its kind to “{ ballot-kind-choice }”. A next round must be deleted and called again.
ballot-marked-procedural = { $question } (amendment or procedure)
ballot-choice-for = For
ballot-choice-against = Against
ballot-choice-abstain = Abstain
ballot-choice-against_all = Against all
ballot-hint-abstain = Counts towards the quorum
ballot-hint-against_all = None of the options will do

ballot-state-prepared = Prepared
ballot-state-open = In progress
ballot-state-cancelled = Cancelled
ballot-state-unsigned = { $verdict }, awaits a signature
ballot-verdict-adopted = Adopted
ballot-verdict-not_adopted = Not adopted
ballot-verdict-no_quorum = No quorum
ballot-verdict-run_off = A run-off is needed
ballot-verdict-tie = A tie
ballot-verdict-ordered = Put in order
ballot-verdict-advisory-adopted = Recommendation adopted
ballot-verdict-advisory-not_adopted = Recommendation not adopted
ballot-verdict-advisory-ordered = Order recommended
ballot-verdict-procedural-adopted = Accepted
ballot-verdict-procedural-not_adopted = Rejected

# The card.

ballot-is-prepared = Voting has not begun yet
ballot-remote = { $body }, remote ballot
ballot-in-hall = { $body }, in the hall
ballot-notice-in-hall = A ballot in the hall
ballot-kind-open = Voting
ballot-kind-secret = Secret ballot
ballot-open-election = Open election
ballot-secret-election = Secret election
ballot-kind-in-hall = { $kind } in the hall
ballot-seat-count = { $seats } { $seats ->
        [one] seat
       *[other] seats
    }
ballot-closed-on = Voting closed on { $day }
ballot-turnout = { $voted } of { $total } have voted
ballot-meta-open = Votes published by name
ballot-meta-secret = Secret: only participation is shown
ballot-meta-paper = Secret ballot on paper
ballot-meta-own-vote = Your vote was “{ $choice }”
ballot-cancelled-title = This ballot was cancelled
ballot-altered-title = The result cannot be trusted
ballot-altered = This ballot’s records are damaged, or were changed outside the bot. Please tell the organisers.
ballot-publicity-open = Until the close a vote can be changed. The votes are then published by name.
ballot-publicity-secret = A secret ballot shows only who took part. A vote cannot be changed.
ballot-publicity-paper = Secret ballot on paper, in the hall.
ballot-hand-totals = Counted by a show of hands, without names.
ballot-on-paper = Ballot papers are handed out in the hall
ballot-awaits-votes = The representatives are voting
ballot-awaits-count = Voting is over, and the count is still to come
ballot-progress = Turnout
ballot-voted = Voted
ballot-of-organisations = of { $count ->
        [one] { $count } organisation
       *[other] { $count } organisations
    }
ballot-of-present = of { $count } present
ballot-mark-quorum = quorum of { $needed }
ballot-quorum-missing = { $count ->
        [0] There is a quorum.
        [one] The quorum needs { $count } more vote.
       *[other] The quorum needs { $count } more votes.
    }
ballot-materials = Papers
ballot-voter-pending = { $name } has not voted yet.
ballot-voter-contact = { $name } has not voted yet. Its representative votes; as a contact, you get this for information.
ballot-voter-voted = { $name } has voted.
ballot-voter-chose = { $name }: <b>{ $choice }</b>{ $source ->
        [entered] { " " }(entered by an organiser)
        [hand] { " " }(by a show of hands)
       *[other] { "" }
    }. Vote code: <code>{ $code }</code>
ballot-voter-not-on-roll = { $name } is not on the voter list, which was fixed when voting began.
ballot-voter-left-out = { $name } is left out of this ballot. Reason: { $reason }
ballot-details = Details
ballot-to-card = To the ballot
ballot-to-next-round = Next round
ballot-to-minutes = Open the minutes
ballot-minutes = Minutes
ballot-all-votes = All votes
ballot-get-minutes = Download the minutes
ballot-to-decision = Decision in the register
ballot-call-next-round = Call the next round
ballot-hold = Run the ballot
ballot-correct-count = Correct the count

# Voting.

ballot-go-vote = Vote
ballot-your-vote = Your organisation’s vote
ballot-vote-of = The vote of { $name }
ballot-for-whom = On whose behalf are you voting?
ballot-vote-for = On behalf of { $name }
ballot-next-organisation = For another organisation
ballot-prompt-motion = How do you vote?
ballot-prompt-choice = Choose one.
ballot-prompt-mark = Mark up to { $most }, then confirm.
ballot-prompt-rank = Press the options in order, best first, then confirm.
ballot-can-change = You can change your vote until the deadline.
ballot-can-change-in-hall = You can change your vote until the count.
ballot-can-correct = An entered vote can be corrected until the result is final.
ballot-published-by-name = Votes are published by name.
ballot-marked = <b>{ $count } of { $most } marked:</b> { $choice }
ballot-marked-in-list = <b>{ $count } of { $most } marked.</b>
ballot-mark-again = A secret choice is not remembered, so please mark it again.
ballot-mark-first = Mark an option first
ballot-is-over = Voting has already closed
ballot-vote-recorded = Vote recorded
ballot-vote-line = Vote of { $name }{ $source ->
        [entered] , entered by an organiser:
        [hand] , by a show of hands:
       *[other] :
    } { $kind ->
        [for] for
        [against] against
       *[other] { $choice }
    }
ballot-code-line = Vote code <code>{ $code }</code>
ballot-secret-cast = <b>✓ The vote of { $name } is recorded</b>
    Others see only that you took part.
ballot-secret-cast-by = <b>A colleague has already voted: { $person }</b>
    { $name } has one vote, and a secret one cannot be changed. No mark of yours was counted.
ballot-keep-code = Keep the code of your secret vote
ballot-secret-code = <code>{ $code }</code>

    Use it to find your vote in the results. We cannot show it a second time.
ballot-how-to-vote = You can change it until voting closes.
ballot-how-to-vote-secret = Choose, then confirm.
ballot-how-to-mark = Mark up to { $most } and confirm.
ballot-how-to-rank = Press in order, best first, and confirm. Those left out come last.
ballot-chosen = You chose: { $choice }
ballot-confirm-open = <b>Your vote is not cast</b> until you confirm it.
ballot-confirm-change = <b>The earlier vote stands</b> until you confirm this one.
ballot-confirm-secret = <b>Your vote is not cast yet.</b> Once confirmed, it cannot be changed.
ballot-panel-receipt = <b>{ $source ->
        [entered] Vote entered by an organiser
        [hand] Vote taken by a show of hands
       *[other] Vote recorded
    }</b> { $day }, { $time }: { $choice }. Code <code>{ $code }</code>
ballot-confirm = Confirm the vote
ballot-receipt = Vote recorded: { $name } — <b>{ $choice }</b>.
    “{ $question }”, vote code <code>{ $code }</code>
ballot-receipt-entered = Vote entered: { $name } — <b>{ $choice }</b>.
    “{ $question }”, vote code <code>{ $code }</code>
ballot-receipt-secret = Vote recorded: { $name }, “{ $question }”.
    Keep code <code>{ $code }</code>, shown only once, to check your vote.
ballot-secret-counted = The ballot is secret: your vote counts, but its code cannot be shown again.
ballot-not-own-listed_late = Your vote counts, with a note that you became a representative after voting began.
ballot-not-own-expired_power = Your vote counts, with a note that your power of attorney has expired. Please give the organisers a new one.
ballot-not-own-organiser = This vote counts, with a note that you are an organiser and have also voted for another organisation.
ballot-next-question = Next question
ballot-questions-remain = { $count ->
        [one] { $count } question remains
       *[other] { $count } questions remain
    }
ballot-all-answered = Every question has an answer. An open vote can be changed until voting closes.
ballot-replaced-title = Your vote was replaced
ballot-vote-replaced = It was replaced by a colleague, { $person }.
ballot-vote-now = Your organisation’s vote is now <b>“{ $choice }”</b>.

# Votes that staff enter.

ballot-enter-vote = Enter a vote
ballot-correct-entry = Correct a vote
ballot-entering = You are entering a vote for the organisation. It will be marked, and they will be told.
ballot-result-resent = If entering or removing this vote changes the result, everybody who got the result will be sent the new one.
ballot-take-back = Remove the entered vote
ballot-taken-back = The vote entered for { $name } is removed.
ballot-entered-title = Your vote was entered
ballot-vote-entered = The organisers have entered { $count ->
        [1] a vote
       *[other] votes
    } on behalf of { $name }.
ballot-entered-answer = “{ $question }” — <b>{ $choice }</b>
ballot-entered-if-wrong = If this is wrong, please cast the vote yourself or, once voting has closed, add a dissent.
ballot-taken-back-title = Entered vote withdrawn
ballot-vote-taken-back = The organisers have withdrawn the vote that they entered on behalf of { $name }.

# Typed votes and codes.

ballot-code-found = The vote under this code on “{ $question }”:
ballot-code-not-published = No counted ballot has this vote code. Check it, or try again after the close. Replaced votes are not published. Your message was not stored.

# The result.

result-motion-adopted = { $votes } of { $base } voted for it, and it needed { $needed }.
result-motion-rejected = { $votes } of { $base } voted for it, but it needed { $needed }.
result-winner = “{ $option }” got { $votes ->
        [one] { $votes } vote
       *[other] { $votes } votes
    } of { $base }, and needed { $needed }.
result-quorum-missed = The quorum was missed by { $count ->
        [one] { $count } organisation
       *[other] { $count } organisations
    }.
result-undecided = Nothing was decided.
result-cancelled = The result was cancelled and has no effect.
result-bars = How the votes fell
result-share = · { $percent }%
result-place = { $place ->
        [1] 1st
        [2] 2nd
        [3] 3rd
        [21] 21st
        [22] 22nd
        [23] 23rd
       *[other] { $place }th
    } place
result-mark-needed = { $needed } needed
result-present = Present
result-took-part = Took part
result-count = The count
result-fact-recorded = Decision
result-fact-votes = Votes
result-fact-code = Result check code
result-code = <code>{ $code }</code>
result-all-own = all cast by the organisations themselves
result-not-own = { $count } of { $total } via organisers or with a note
ballot-votes = Who voted how
ballot-votes-none = Did not vote
ballot-votes-first-places = This shows who put each option first. The whole rankings are in the details.
ballot-votes-not-public = Votes are published by name only after the count, and only in an open ballot.
result-leaders = { $count ->
        [1] In the lead is { $options }.
       *[other] The run-off is between { $options }.
    }
result-tied = There is a tie between { $options }.
result-and = { $others } and { $last }
result-evenly-split = The votes are tied: { $options }.
result-tally = { $choice }: { $votes }
result-choice-for = For
result-choice-against = Against
result-choice-abstain = Abstained
result-choice-against_all = Against all
result-more-options = { $count ->
        [one] { $count } more option is
       *[other] { $count } more options are
    } in the details.
result-turnout = { $took_part } of { $eligible } took part{ $quorum ->
        [0] .
       *[other] ; the quorum is { $quorum }.
    }
result-attended = { $took_part } of { $eligible } { $took_part ->
        [one] was
       *[other] were
    } present{ $quorum ->
        [0] .
       *[other] ; the quorum is { $quorum }.
    }
result-voted = { $took_part } of { $eligible } voted{ $quorum ->
        [0] .
       *[other] ; the quorum is { $quorum }.
    }
result-news = { $verdict ->
        [no_quorum] Failed: no quorum
       *[other] { $label }
    }
result-unvoted = No votes: { $names }
result-others-unvoted = The other options got no votes.
result-as-recommendation = { $verdict } (a recommendation)
result-silent = Of those present, { $count } did not vote.
result-too-few-voted = { $present } of the { $of } were present, but a secret ballot needs a quorum of votes cast.
result-invalid = { $count ->
        [one] { $count } paper is
       *[other] { $count } papers are
    } invalid.
result-needed = A decision needed { $needed ->
        [one] { $needed } vote
       *[other] { $needed } votes
    }.
result-partly-elected = { $count } of { $of } elected: { $unfilled ->
        [1] one seat is
       *[other] { $unfilled } seats are
    } unfilled
result-elected = Elected
result-not-elected = Not elected
result-short-of = Short of the { $needed } { $needed ->
        [one] vote
       *[other] votes
    } needed
result-silent-names = Did not vote: { $names }
result-empty-seats = { $count ->
        [one] { $count } seat is
       *[other] { $count } seats are
    } not filled.
result-withheld = Fewer than a quorum voted in secret, so the votes are not published.
result-check-code = Result check code <code>{ $code }</code>
result-dissents = The details have { $count ->
        [one] one dissent
       *[other] { $count } dissents
    }.
result-no-dissents = None so far. If you disagree, say why here.

# The details.

ballot-details-heading = Details of ballot No. { $number }
ballot-rules = Rules
ballot-verify = How to check the result
ballot-fact-body = Who decides
ballot-fact-quorum = Quorum
ballot-fact-majority = A decision needs
ballot-fact-seats = Seats
ballot-fact-marks = Options in one vote
ballot-fact-force = Legal force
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
ballot-force-advisory = a recommendation, which does not bind the members
ballot-force-founding_preparatory = prepares the founding, which all founders sign separately
ballot-force-statutory = taken under a charter; the result is final only when the minutes are signed
ballot-force-procedural = an amendment or a point of procedure, for the minutes only
ballot-secrecy-limits = <b>The limits of secrecy.</b> A choice is stored apart from the organisation’s name, but:
    • whoever runs the server, and Telegram, can learn a vote;
    • comparing backups made before and after it can reveal it;
    • a vote code or a rare set of marks can prove to somebody how you voted;
    • a unanimous result reveals everybody;
    • only voters who check their codes notice a vote that was swapped before the close.
ballot-file = Ballot file
ballot-file-not-yet = The file appears once the votes are counted.
ballot-file-hash = The check code changes if any vote does. It is the start of the ballot file’s fingerprint (SHA-256): <code>{ $sha256 }</code>
ballot-code-hint = To find your vote, send your vote code to the bot, or enter it on this page of the website.
ballot-code-field = Vote code
ballot-previous-round = Previous round
ballot-all-options = All options
ballot-pairwise = Pairwise comparisons: how many organisations ranked each option above the other
ballot-pair = { $option } — { $rival }: { $score }
ballot-state-dissent = Add yours
ballot-dissents = Dissents
ballot-roll = Voter list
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
ballot-source-listed_late = by a representative added after voting began, { $person }
ballot-source-expired_power = under an expired power of attorney, { $person }
ballot-source-organiser = by an organiser for a second organisation, { $person }

table-votes = Votes by name
table-vote-number = Ballot
table-vote-question = Question
table-vote-result = Result

# After a restore.

ballot-restore-reason = The data were restored from a backup, and some votes may be lost. If a result was announced, keep the email or message with the results, and the minutes; otherwise the ballot must be held again.
ballot-cancelled-by-restore = <b>The ballot “{ $title }” is cancelled.</b> { $reason }
