# The questions that describe a ballot, and the changes of its roll.

record-name-ballot = Ballot
search-kind-ballot = Ballots
form-name-ballot = a ballot
form-send-ballot = Done
question-ballot_question = <b>What is put to the vote?</b>

    Word the decision as it should stand in the minutes: “Approve the budget for 2026”.
label-ballot_question = Question
question-ballot_correction = <b>Editorial correction</b>

    Words on which somebody has voted never change. Write the text without its typos, and it will stand beside them. If the mistake changes the meaning, cancel the ballot and hold a new one.
label-ballot_correction = Correction
question-ballot_kind = <b>What kind of ballot is it?</b>

    A motion is adopted or rejected. Options and candidates are marked, or ranked in order of preference. An election decides which organisations sit on a council or a working group.
label-ballot_kind = Kind
ballot-kind-motion = Motion
ballot-kind-choice = Choice
ballot-kind-ranking = Ranking
ballot-kind-election = Election
ballot-impossible-election = Only the organisers can prepare an election here. Please ask them.
question-ballot_options = <b>What are the options or candidates?</b>

    One per line, up to 20. “Against all” and “Abstain” are added for you. A single candidate is voted for or against.
label-ballot_options = Options
ballot-too-many-options = There are too many options: the limit is { $most }. Shorten the list.
ballot-option-too-long = “{ $option }” is longer than { $most } characters. Shorten it and send the list again.
ballot-same-options = “{ $option }” appears twice. Remove one and send the list again.
ballot-only-built-in-options = Every ballot already has “{ $option }”. Write the options or candidates themselves.
ballot-built-in-instead = “{ $option }” was taken out of the options: the ballot has its own button for that, and such votes elect nobody.
ballot-options-are-fixed = The ballot has opened: you can correct the options’ names, but there must still be { $count }. For another list, delete or cancel the ballot and hold a new one.
question-ballot_seats = <b>How many options win?</b>

    Choose or type a number. “Order only” puts all the options in order, without a winner.
label-ballot_seats = Seats
ballot-seats-1 = 1
ballot-seats-2 = 2
ballot-seats-3 = 3
ballot-seats-5 = 5
ballot-seats-7 = 7
ballot-seats-order = Order only
ballot-seats-shape = Type a number from 1 to { $most }, or press a button.
question-ballot_resolution = <b>How is the resolution worded?</b>

    Voters see it first, in place of any ready-made one. Mark the winner’s place with a blank: “To entrust the audit to ___”. Word it for one option on a line of its own: “Foundation: To create a development foundation”.
label-ballot_resolution = Resolution
ballot-resolution-no-option = The resolution has a line for “{ $option }”, but there is no such option. Correct the title or, if the text is for any winner, mark the winner’s place with a blank: ___.
ballot-resolution-several-seats = Several options win, so they need one resolution. Remove the lines for single options, and mark the winners’ place with a blank: ___.
question-ballot_elected_body = <b>To which body are they elected?</b>
label-ballot_elected_body = Body to elect
question-ballot_new_body = <b>What is the new body called?</b>

    For example, “Cluster council”. It is created with the ballot, and its rules can be changed on its card.
field-ballot_new_body = <b>The name of the new body,</b> if it does not exist yet. For example, “Cluster council”.
label-ballot_new_body = New body
ballot-body-exists = There is already a body called “{ $name }”. Choose it, or give the new one another name.
question-ballot_election_effect = <b>Do the winners join the present members, or replace them?</b>

    In a by-election the sitting members stay. If the body is elected anew, only the winners will be on it.
label-ballot_election_effect = The winners
ballot-election-effect-add = Join the members
ballot-election-effect-replace = Replace the members
ballot-candidate-is-member = Sitting members do not stand in a by-election: { $names }. Please check the other candidates.
question-ballot_candidates = <b>Which organisations stand?</b>

    Up to 20.
label-ballot_candidates = Candidates
question-ballot_elected_seats = <b>How many seats are to be filled?</b>

    Choose or type a number.
label-ballot_elected_seats = Seats to fill
question-ballot_procedure = <b>How are votes cast?</b>

    An open ballot’s result shows how each organisation voted. A secret one shows only who took part.
label-ballot_procedure = Procedure
ballot-procedure-open = Open
ballot-procedure-secret = Secret
ballot-procedure-paper = On paper
ballot-impossible-paper = Paper ballots are only possible in a hall. Choose “Open” or “Secret”.
question-ballot_majority = <b>What majority is needed?</b>

    Usually the rules of the voting body apply.
label-ballot_majority = Majority
ballot-majority-body = As the rules require
ballot-majority-most_votes = Most votes
ballot-majority-two_thirds = Two thirds
ballot-majority-three_quarters = Three quarters
ballot-majority-unanimous = Unanimous
ballot-majority-half_of_all = Over half of all
ballot-majority-two_thirds_of_all = Two thirds of all
ballot-majority-three_quarters_of_all = Three quarters of all
ballot-majority-all = Every member
ballot-impossible-most_votes = “Most votes” only suits a choice among options. Choose another majority.
ballot-most-votes-too-weak = This body needs more than a simple majority, so “Most votes” only suits an election to a body. Choose “As the rules require” or a stricter majority.
ballot-ranking-too-weak = This body needs more than a simple majority, and a ranking cannot show that it was reached. Use a “Choice” instead.
question-ballot_is_procedural = <b>This is not a decision, but an amendment or a point of procedure</b>

    Such a ballot is minuted, but does not enter the register of decisions.
label-ballot_is_procedural = Only minuted
question-ballot_milestone = <b>Which milestone does this decision complete?</b>

    It is marked as done once the decision is final.
label-ballot_milestone = Milestone
question-ballot_leaves_out = <b>Leave somebody out of this ballot</b>

    For example, a party to the contract. They do not count for the quorum either.
label-ballot_leaves_out = Leave out
question-ballot_left_out = <b>Who does not vote on this question?</b>
label-ballot_left_out = Left out
question-ballot_left_out_reason = <b>Why are they left out?</b>

    Participants will see the reason, and it is printed in the minutes.
label-ballot_left_out_reason = Reason
ballot-send-corrected = Send a corrected one
ballot-cancel = Cancel
ballot-cancelling = Cancelling a ballot
question-ballot_reason = <b>Why is the ballot being cancelled?</b>

    Participants will see the reason.
ballot-cancel-sure = Cancel the ballot “{ $title }”?
ballot-cancel-yes = Yes, cancel it
ballot-cancelled = Cancelled.
ballot-cancelled-by = Cancelled { $at }, { $name }
absentee-and-more = (and { $count } more { $count ->
        [one] question
       *[other] questions
    })

roll-changed = Since the last ballot, { $changes }: see “Details”.
roll-first = The voters and their representatives are under “Details”.
roll-first-with-organisers = The voters and their representatives are under “Details”. Organisers among the representatives: { $names }.
roll-with-representatives = Voters and their representatives
roll-organiser = { $name } (organiser)
roll-no-representative = no representative
roll-count-added = { $count ->
        [one] { $count } organisation
       *[other] { $count } organisations
    } joined the voter list
roll-count-removed = { $count ->
        [one] { $count } organisation
       *[other] { $count } organisations
    } left the voter list
roll-count-listed = the organisers added { $count ->
        [one] { $count } representative
       *[other] { $count } representatives
    }
roll-changes = Changes since the ballot of { $day }
roll-change-added = { $organisation }: now votes — { $people }
roll-change-removed = { $organisation }: no longer votes
roll-change-listed = { $organisation }: the organisers added { $name } as a representative
