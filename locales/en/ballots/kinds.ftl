# Several choices, elections and rankings: the form.

ballot-kind-multiple_choice = Several choices
ballot-kind-election = An election
ballot-kind-ranked = A ranking
ballot-kind-legal_form_ranked = Ranking of legal forms
question-ballot_seats = <b>How many options should win?</b> Choose or enter a number. With “Only put in order”, no decision is adopted.
label-ballot_seats = Winners
question-ballot_marks = <b>How many options may a voter mark?</b> Choose or enter a number.
label-ballot_marks = Marks per voter
question-election_seats = <b>How many seats are there?</b> Choose or enter a number.
label-election_seats = Seats
question-election_marks = <b>How many candidates may a voter mark?</b> Without an answer, as many as there are seats.
label-election_marks = Marks per voter
ballot-number-1 = 1
ballot-number-2 = 2
ballot-number-3 = 3
ballot-number-5 = 5
ballot-number-order = Only put in order
ballot-number-any = Any number
ballot-number-shape = Enter a number from 1 to { $most }: there are no more options than that.
question-ballot_seat_rule = <b>What does it take to win a seat?</b> If the majority set by the cluster’s rules is needed, some seats may stay empty.
label-ballot_seat_rule = Rule
ballot-seat-rule-plurality = The most marks
ballot-seat-rule-majority = A seat needs a majority
question-ballot_procedure = <b>By name or secret?</b> Votes by name are published with the result. A secret vote cannot be changed or entered by an organiser.
label-ballot_procedure = Procedure
question-election_procedure = <b>Secret or by name?</b> Elections are usually secret. A secret vote cannot be changed or entered by an organiser. Votes by name are published with the result.
label-election_procedure = Procedure
ballot-procedure-open = By name
ballot-procedure-secret = Secret
ballot-procedure-paper = On paper at the meeting
ballot-paper-impossible = A ballot can be held on paper only at a meeting. Choose another procedure.

# Rules stated before voting.

decision-by-multiple_choice = { $seats ->
        [0] The options will be put in order by their marks; no decision is adopted.
        [1] The one with the most marks wins; a tie needs a repeat vote.
       *[other] Seats: { $seats }. They go to those with the most marks; a tie for the last seat needs a repeat vote.
    }{ $threshold ->
        [majority] { " " }A seat needs the marks of more than half
        [two_thirds] { " " }A seat needs the marks of at least two thirds
        [three_quarters] { " " }A seat needs the marks of at least three quarters
        [unanimous] { " " }A seat needs the marks of all
       *[plurality] { "" }
    }{ $of ->
        [eligible] { " " }of the organisations entitled to vote: { $needed } of { $eligible }.
        [present] { " " }of the organisations present.
        [voters] { " " }of the organisations that vote, abstentions included.
       *[rivals] { "" }
    } { $rule ->
        [gte_half] The quorum is at least half of those entitled to vote: { $quorum } of { $eligible }.
        [gt_half] The quorum is more than half of those entitled to vote: { $quorum } of { $eligible }.
        [two_thirds] The quorum is at least two thirds of those entitled to vote: { $quorum } of { $eligible }.
       *[none] No quorum is needed.
    }
decision-by-ranked = Every two options are compared by how many organisations rank one above the other (the Schulze method). { $seats ->
        [0] The options are only put in order; no decision is adopted.
        [1] The first in the resulting order wins; a tie needs a repeat vote.
       *[other] The first { $seats } in the resulting order win; a tie for the last seat needs a repeat vote.
    } { $rule ->
        [gte_half] The quorum is at least half of those entitled to vote: { $quorum } of { $eligible }.
        [gt_half] The quorum is more than half of those entitled to vote: { $quorum } of { $eligible }.
        [two_thirds] The quorum is at least two thirds of those entitled to vote: { $quorum } of { $eligible }.
       *[none] No quorum is needed.
    }

# Marking and ranking.

ballot-how-to-mark = { $seats ->
        [0] { "" }
       *[other] Seats: { $seats }.{ " " }
    }{ $buttons ->
        [1] Mark up to { $most }, then confirm. Press again to remove a mark.
       *[0] A voter may mark up to { $most }.
    }
ballot-how-to-rank = { $buttons ->
        [1] Press the options in order of preference, best first, then confirm. Press again to remove one.
       *[0] Voters put the options in order, best first.
    } Those left out count as equal last.
ballot-marking-for = { $name }: this vote is not cast until it is confirmed.
ballot-marked = Chosen: <b>{ $choice }</b>
ballot-ranked-option = { $place }. { $option }
ballot-and = { $before }; { $last }

# Results.

verdict-ordered = options put in order
minutes-verdict-ordered = The options are put in order; no decision was proposed.
ballot-choice-ranked = Rankings cast
minutes-rankings = Rankings cast: { $ranked }; abstained: { $abstained }.
decision-why-adopted-marks = The seats go to those with the most marks.
decision-why-adopted-ranked = One to one against any option that lost, more organisations preferred the winner.
decision-why-adopted-by-paths = One-to-one comparisons were level or went in a circle, so the strongest chain of wins decided (the Schulze method).
decision-why-last-seat-tied = More options are tied than there are seats to fill, so a repeat vote among them is needed.
decision-why-nobody-qualified = No option has enough support.
decision-why-ordered = The options are listed by their support; no decision is adopted.
decision-why-seats-left = Seats left empty: { $empty_seats }. No other option has enough support.
result-elected = Elected: { $options }
result-winners = Winning options: { $option }
result-repeated = Repeated as ballot No. { NUMBER($number, useGrouping: 0) } “{ $title }”.
result-tied = Tied: { $options }. Seats still to fill: { $seats }.
result-tied-first = Tied for first place: { $options }.
result-tied-second = Tied for second place: { $options }.
result-order = Order by the Schulze method: { $options }.
result-chart-ahead = ahead of { $count } of { $rivals }
result-pairwise = One-to-one comparisons
result-pair = { $option } — { $rival }: { $score }
result-pairwise-hint = The score shows how many organisations ranked each of the two above the other.
result-pairwise-missing = Comparisons are shown for a ranking once it has closed.
ballot-repeat-tied = Repeat among the tied
