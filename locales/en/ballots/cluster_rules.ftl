# The cluster's rules, and what voters are told about departures from them.

rules-change = Change the rules
form-name-rules = the cluster’s rules
form-send-rules = Change the rules
rules-sure = <b>The cluster’s rules.</b> A change applies at once. Meetings already called and published ballots keep their rules.
question-rules_quorum = <b>How many of the organisations with a vote must take part?</b>
label-rules_quorum = Quorum
rules-quorum-gte_half = At least half
rules-quorum-gt_half = More than half
rules-quorum-two_thirds = Two thirds
rules-quorum-none = Not needed
question-rules_threshold = <b>What majority does a decision need by default?</b>
label-rules_threshold = Majority
rules-threshold-majority = More than half
rules-threshold-two_thirds = Two thirds
rules-threshold-three_quarters = Three quarters
rules-threshold-unanimous = Unanimous
question-rules_whole = <b>Of whom is the majority counted?</b>
label-rules_whole = Counted of
rules-whole-participating = Those taking part
rules-whole-eligible = All with a vote
question-rules_notice_days = <b>How many days ahead should a meeting be called?</b> One called later says so in its notice and minutes.
label-rules_notice_days = Days of notice
rules-days-shape = Enter a number of days from 0 to { $most }.
question-rules_decision_class = <b>What force do decisions have?</b> Choose the charter only if a registered organisation’s charter allows this way of voting.
label-rules_decision_class = Decisions
rules-decision-class-advisory = Advisory
rules-decision-class-statutory = Under the charter
rules-terms = quorum: { $quorum ->
       *[gte_half] at least half
        [gt_half] more than half
        [two_thirds] two thirds
        [none] none
    }; needed to adopt: { $threshold ->
       *[majority] more than half
        [two_thirds] two thirds
        [three_quarters] three quarters
        [unanimous] all
        [plurality] the most votes
    } { $whole ->
       *[participating] of those taking part
        [eligible] of those entitled to vote
    }

ballot-rules-cluster = The cluster’s rules
ballot-rules-plurality = Most votes wins
ballot-rules-no_quorum = No quorum
ballot-weaker = This ballot has its own rules ({ $terms }). They are weaker than the cluster’s.
ballot-early-on = Close once all have voted
ballot-early-off = Wait for the deadline
ballot-until-or-all = You can vote until { $at }. The ballot closes earlier once every organisation has cast or confirmed its own vote.
ballot-until-week = Voting will last a week after opening.
ballot-until-week-or-all = Voting will last a week after opening. The ballot closes earlier once every organisation has cast or confirmed its own vote.

meeting-short-notice = Called at short notice. Days of notice: { $days }; the cluster’s rules require { $required }.
minutes-ballot-note = Ballot “{ $title }”. { $note }
minutes-quorum-rule = Under the cluster’s rules, { $quorum ->
       *[gt_half] the quorum is more than half of those entitled to vote.
        [two_thirds] the quorum is two thirds of those entitled to vote.
        [none] no quorum is needed.
    }
roll-changed = Since the previous ballot: { $changes }. For the names, press “{ $button }”.
roll-count-added = organisations added to the roll: { $count }
roll-count-removed = organisations no longer on the roll: { $count }
roll-count-listed = representatives listed by the organisers: { $count }
roll-changes = What changed since the previous ballot
roll-change-added = { $organisation }: added to the roll
roll-change-removed = { $organisation }: no longer on the roll
roll-change-listed = { $organisation }: the organisers listed { $name }
