# The dossier: bodies, meetings and decisions.

## The chapter on bodies

bodies-chapter = Governing bodies
bodies-lead = { $others ->
        [0] The cluster’s only body is the general assembly of its participants.
        [1] The cluster has a general assembly of its participants and one other body.
       *[other] The cluster has a general assembly of its participants and { $others } other bodies.
    }
bodies-table = The cluster’s bodies
bodies-column-body = Body
bodies-column-members = Members
bodies-all-participants = All participants. Each organisation has one vote
bodies-observers = Observers take part without a vote
bodies-elected = Elected: { $sources }
bodies-elected-by-assembly = Elected by the general assembly: { $sources }
bodies-partly-elected = Elected members ({ $count } of { $total }): { $sources }. The secretariat added the rest
bodies-rules-of-all = In every body, { $rules }
bodies-rules = { $quorum ->
       *[gte_half] the quorum is at least half of the voting organisations
        [gt_half] the quorum is more than half of the voting organisations
        [two_thirds] the quorum is at least two thirds of the voting organisations
        [none] no quorum is required
    }; a decision needs the votes of { $threshold ->
       *[majority] a majority of those
        [two_thirds] at least two thirds of those
        [three_quarters] at least three quarters of those
        [unanimous] all those
    } { $base ->
       *[participating] taking part
        [eligible] entitled to vote
    }, and { $force ->
       *[advisory] is advisory
        [founding_preparatory] prepares the founding of an organisation without replacing its founders’ own decision
        [statutory] is final once the minutes are signed (the body acts under a charter)
    }.
bodies-dissolved = { $count ->
        [1] One body has been dissolved
       *[other] These bodies have been dissolved
    }: { $names }.

## The chapter on meetings, and the table of decisions by minutes

proceedings-chapter = Meetings and decisions
proceedings-table = Decisions, by minutes
proceedings-annexed = { $count ->
       *[other] The minutes are attached
    } ({ $annexes }).
proceedings-held-both = The cluster’s bodies held { $meetings } { $meetings ->
        [one] meeting
       *[other] meetings
    } and { $votes } absentee { $votes ->
        [one] vote
       *[other] votes
    }.
proceedings-held-meetings = The cluster’s bodies held { $count } { $count ->
        [one] meeting
       *[other] meetings
    }.
proceedings-held-votes = The cluster’s bodies held { $count } absentee { $count ->
        [one] vote
       *[other] votes
    }.
proceedings-without-quorum = There was no quorum at { $count } { $count ->
        [one] meeting
       *[other] meetings
    }.
proceedings-decided = They adopted { $count ->
        [0] no decisions
        [one] { $count } decision
       *[other] { $count } decisions
    }{ $repealed ->
        [0] {""}
        [one] , of which { $repealed } was later repealed
       *[other] , of which { $repealed } were later repealed
    }.
proceedings-omitted-votes = Absentee votes that adopted nothing are not listed.
proceedings-unregistered = Of the early minutes, only the decisions adopted by a vote are counted.
proceedings-unsigned = { $count ->
        [1] One meeting or absentee vote is not counted, as its minutes are not signed yet.
       *[other] Another { $count } meetings or absentee votes are not counted, as their minutes are not signed yet.
    }
proceedings-column-clause = Clause
proceedings-column-decision = Decision
proceedings-column-votes = For / against / abstained
proceedings-in-absentia = { $body } (absentee vote)
proceedings-group = { $body }, minutes No. { $number } of { $day }
proceedings-group-dated = { $body }, { $day }
proceedings-minutes-unsigned = the minutes are not signed yet
proceedings-no-quorum = There was no quorum, and no decision was adopted.
proceedings-no-decisions = No decision was adopted.
proceedings-no-voted-decisions = No decision was adopted by a vote. The minutes record the outcome of the discussion.
proceedings-repealed = Repealed ({ $source }).
proceedings-item = Agenda item: { $title }.
proceedings-earlier-force = Taken under earlier rules: { $force ->
       *[advisory] it is advisory
        [founding_preparatory] it prepares the founding of an organisation without replacing its founders’ own decision
        [statutory] the body acted under a charter
    }.
proceedings-dissents-minuted = { $count ->
        [1] A dissent is recorded in the minutes.
       *[other] Dissents are recorded in the minutes.
    }
proceedings-dissent-entered = A dissent has been entered by the organisers for { $name }: { $text }
proceedings-dissent = A dissent has been entered ({ $name }): { $text }
proceedings-election = election
proceedings-ranking = ranking
proceedings-choice = choice
