# The questions that describe a ballot, and the changes of its roll.

record-name-ballot = Ballot
search-kind-ballot = Ballots
form-name-ballot = a ballot
form-send-ballot = Add it to the agenda
question-ballot_question = <b>What is put to the vote?</b>

    Word the decision as it should stand in the minutes: “Approve the budget for 2026”.
question-ballot_motion = <b>What is to be decided?</b>

    Word it as it should stand in the minutes: “Approve the budget”.
question-ballot_choice = <b>What is the question?</b>
question-ballot_post = <b>What is this election called?</b>

    For example: “Election of the chair of the council”.
ballot-ask-question-and-options = <b>What are the question and its options?</b>

    One on each line. For example:
    Who should be our auditor?
    Daisy Audit Ltd
    Cornflower JSC
ballot-ask-post-and-people = <b>What is the post, and who is standing?</b>

    The post first, then one candidate on each line. For example:
    To elect the chair of the council
    Anna Smith
    Ben Rivers
label-ballot_question = Question
question-ballot_correction = <b>Editorial correction</b>

    Words on which somebody has voted never change. Write the text without its typos, and it will stand beside them. If the mistake changes the meaning, cancel the ballot and hold a new one.
label-ballot_correction = Correction
question-ballot_kind = <b>What kind of decision is it?</b>
label-ballot_kind = Kind
ballot-kind-date_poll = Poll: find a date
ballot-kind-opinion_poll = Poll: ask an opinion
ballot-kind-motion = Decide: for or against
ballot-kind-choice = Decide: choose one of several
ballot-kind-ranking = Decide: rank the options
ballot-kind-legal_form = Decide: the legal form
ballot-kind-election = Decide: hold an election
ballot-kind-name-motion = For or against
ballot-kind-name-choice = One of several
ballot-kind-name-ranking = Ranking
ballot-kind-name-legal_form = Legal form
ballot-kind-name-election = Election
question-ballot_elects = <b>Are we electing people or organisations?</b>
label-ballot_elects = Electing
ballot-elects-people = People, to a post
ballot-elects-organisations = Organisations, to a council
ballot-impossible-election = Only the organisers can prepare an election to a council or group here. Please ask them.
question-ballot_options = <b>What are the options?</b>

    One on each line, up to 20. “Against all” and “Abstain” are added for you.
question-ballot_people = <b>Who is standing?</b>
    
    One candidate on each line, with any position in brackets.
label-ballot_options = Options
ballot-too-many-options = There are too many options: the limit is { $most }. Shorten the list.
ballot-option-too-long = “{ $option }” is longer than { $most } characters. Shorten it and send the list again.
ballot-same-options = “{ $option }” appears twice. Remove one and send the list again.
ballot-only-built-in-options = Every ballot already has “{ $option }”. Write the options or candidates themselves.
ballot-built-in-instead = “{ $option }” was taken out of the options: the ballot has its own button for that, and such votes elect nobody.
ballot-options-are-fixed = The ballot has opened: you can correct the options’ names, but there must still be { $count }. For another list, delete or cancel the ballot and hold a new one.
question-ballot_seats = <b>How many options win?</b>

    Choose or type a number. “Order only” puts all the options in order, without a winner.
label-ballot_seats = Winners
ballot-seats-1 = 1
ballot-seats-2 = 2
ballot-seats-3 = 3
ballot-seats-order = Order only
ballot-seats-shape = Type a number from 1 to { $most }.
question-ballot_resolution = <b>How does the resolution begin?</b>
    
    The winning option ends the sentence. For example: To appoint as auditor
label-ballot_resolution = Resolution
ballot-resolution-usual = The usual wording
ballot-resolution-is-question = That is a question. Write how the resolution begins, such as “To appoint as auditor”.
ballot-resolution-no-option = The resolution has a line for “{ $option }”, but there is no such option. Correct the title or, if the text is for any winner, mark the winner’s place with a blank: ___.
ballot-resolution-several-seats = Several options win, so they need one resolution. Remove the lines for single options, and mark the winners’ place with a blank: ___.
question-ballot_elected_body = <b>What are we electing?</b>
ballot-another-body = A new council or group
ballot-usual-body-name = Cluster Council
absentee-election = Election to { $body }
label-ballot_elected_body = Council or group
question-ballot_new_body = <b>What is the new council or group called?</b>
field-ballot_new_body = <b>The name of the new council or group,</b> if it does not exist yet. For example, “Cluster Council”.
label-ballot_new_body = Name
ballot-body-exists = “{ $name }” exists already. Choose it from the list, or type another name.
question-ballot_election_effect = <b>Add to the members, or elect all anew?</b>

    In a by-election the sitting members stay. If all are elected anew, only the winners will be members.
label-ballot_election_effect = Sitting members
ballot-election-effect-add = Add to the members
ballot-election-effect-replace = Elect all anew
ballot-candidate-is-member = Sitting members do not stand in a by-election: { $names }. Please check the other candidates.
question-ballot_candidates = <b>Who is standing?</b>
label-ballot_candidates = Candidates
question-ballot_elected_seats = <b>How many seats are to be filled?</b>
    
    Type a number.
label-ballot_elected_seats = Seats
question-ballot_procedure = <b>Is the vote open or secret?</b>

    Open: everybody sees who voted how.
    Secret: they see only who took part.
label-ballot_procedure = Open or secret
ballot-procedure-open = Open
ballot-procedure-secret = Secret
ballot-secret-by-phone = Secret, by phone
ballot-procedure-paper = Secret, on paper
ballot-impossible-paper = Paper ballots are only possible in a hall. Choose “Open” or “Secret”.
question-ballot_majority = <b>What majority is needed?</b>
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
ballot-most-votes-too-weak = The rules require more than a simple majority, so “Most votes” only suits an election to a council or group. Choose “{ ballot-majority-body }” or a stricter majority.
ballot-ranking-too-weak = The rules require more than a simple majority, and a ranking cannot show that it was reached. Press “{ ballot-kind-choice }” instead.
question-ballot_is_procedural = <b>Procedure, not a decision</b>

    For example, an amendment or a point of order. It is minuted, but does not enter the register of decisions.
label-ballot_is_procedural = Procedure, not a decision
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
ballot-echo-item = Item { $number } · { $title }
ballot-review-for-item = { $body }, { $day }: add this ballot to item { $number }?
ballot-review-milestone = It completes the milestone “{ $title }”.
ballot-review-force-founding_preparatory = The decision prepares the founding, which all founders sign separately.
ballot-review-force-statutory = The decision is taken under the charter.
ballot-give-options = Give options
ballot-warn-no-options = ⚠️ <b>They can only vote for or against.</b> To let them choose, press “{ ballot-give-options }”.
ballot-warn-few-candidates = ⚠️ <b>There are fewer candidates than seats:</b> not all { $seats } can be filled.
ballot-warn-elects-itself = ⚠️ <b>Only the sitting members vote:</b> they elect themselves.
ballot-warn-unseated = ⚠️ <b>Not standing, and will lose their seats:</b> { $names }
ballot-warn-no-phone = ⚠️ <b>Cannot vote by phone:</b> { $names }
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

roll-changed = Since the ballot of { $day }, { $changes }: see “Details”.
roll-first = The voters and their representatives are under “Details”.
roll-first-with-organisers = The voters and their representatives are under “Details”. Organisers among the representatives: { $names }.
roll-with-representatives = Voters and their representatives
roll-organiser = { $name } (organiser)
roll-no-representative = no representative
roll-represented-by = represented by { $names }
roll-also-represented-by = also represented by { $names }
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
