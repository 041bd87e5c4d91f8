# Results, votes by name, run-offs and the decision register.

ballot-second-round = { $title } (run-off)
decision-class-advisory = The decision is advisory.
decision-class-founding_preparatory = The decision to found the organisation is drawn up separately and signed by all founders.
decision-class-statutory = The decision is made under the rules of the charter.
verdict-adopted = adopted
verdict-not_adopted = not adopted
verdict-no_quorum = no quorum
verdict-run_off = there will be a run-off
verdict-tie = a tie needs a repeat vote
verdict-tie-seats = not all seats are filled because of a tie
result-head = Ballot No. { NUMBER($number, useGrouping: 0) } “{ $title }” has closed: { $verdict }
result-adopted-text = Adopted: { $text }
result-winner = Winning option: { $option }
result-tally = { $choice }: { $votes }
result-tally-abstain = Abstained: { $votes }
result-turnout = Took part: { $took_part } of { $eligible }.
result-present = Present at the meeting: { $took_part } of { $eligible }; voted: { $voted }.{ $non_responders ->
        [0] { "" }
       *[other] { " " }Did not vote: { $non_responders }. Organisations present that do not vote still count as taking part.
    }
result-why = { $why } { $base }
result-base = { $threshold ->
        [majority] The rule: more than half of the { $whole }
        [two_thirds] The rule: at least two thirds of the { $whole }
        [three_quarters] The rule: at least three quarters of the { $whole }
       *[unanimous] The rule: all of the { $whole }
    } { $of ->
        [eligible] organisations entitled to vote.
        [present] organisations present, including those that abstained or did not vote.
       *[voters] organisations that voted, including abstentions.
    }
result-run-off = The run-off will open on { $opens } and close on { $closes }.
result-run-off-remote = The run-off will not be on paper: it is a remote, secret electronic ballot.
days-off-one = { $first }
days-off-several = { $first } to { $last }
result-run-off-put-off = It is later than usual to avoid public holidays ({ $days }).
result-decision = In the register: decision No. { NUMBER($number, useGrouping: 0) } of { $on }
ballot-by-name = Votes by name
ballot-result = Result
vote-by-name-entered = entered on its behalf: { $ground ->
        [hand] raised hand
        [online] by video link
        [paper] on paper
        [expired] under an expired power of attorney
       *[phone] by phone
    }
result-entered = Votes entered on participants’ behalf: { $count }.
vote-missing = did not vote
vote-absent = absent during the vote
votes-only-after-the-end = Votes by name are shown once the ballot has closed. Until then you can see only how many have voted.
decision-list = Decisions
decisions-empty = There are no decisions yet. Decisions adopted by ballot will appear here with their number and date.
decisions-meeting = Adopted at the meeting on { $at }, agenda item { $item }.

# Decision wording.

resolution-option = On “{ $title }”, to choose: { $option }.
resolution-elected = On “{ $title }”, to elect: { $option }.
resolution-legal-form = To recommend the legal form: { $option }.
resolution-proposal = To support the proposal “{ $title }”.
resolution-open = To choose one of the options on “{ $title }”.
resolution-open-election = On “{ $title }”, to elect from among the candidates.
decision-word = Edit wording
decision-edited = Edited wording, not voted on: { $text }
decision-with-note = { $text } ({ $note })
decision-no-vote = Typed in; no vote is on record.
decision-missing = There is no such decision in the register.
question-resolution = <b>How should the decision read?</b> Your wording will appear beside the words voted on, marked as edited.
form-name-resolution = wording of a decision
question-told_resolution = <b>How should the decision read?</b> Your wording will appear beside the words voted on, marked as edited.
form-name-told_resolution = wording of a decision
form-send-told_resolution = Save and notify everyone
decision-word-sure = <b>Add this wording to decision No. { NUMBER($number, useGrouping: 0) }?</b>
    { $text }

    { $people ->
        [one] { $people } person will be notified.
       *[other] { $people } people will be notified.
    } The words voted on and the result stay as they are.
decision-reworded = An organiser has edited the wording of a decision

table-decisions = Decisions
table-decision-number = Number
table-decision-on = Date
table-decision-title = Question
table-decision-text = Decision
table-decision-option = Chosen option
table-decision-votes = Votes
table-decision-meeting = Meeting date
table-decision-minutes = Minutes No.
table-votes = Votes by name
table-vote-ballot = Ballot
table-vote-title = No. { NUMBER($number, useGrouping: 0) }. { $title }
table-vote-name = Organisation
table-vote-choice = Vote
table-vote-how = Source
table-vote-none = did not vote

result-chart = Ballot No. { NUMBER($number, useGrouping: 0) }: { $verdict }
result-chart-alt = Chart of the result. { $explanation }
result-chart-needed = votes needed: { $count }
result-chart-quorum = quorum: { $count }
result-chart-turnout = Took part
result-chart-roll = Entitled to vote
decision-number = No. { NUMBER($number, useGrouping: 0) }
