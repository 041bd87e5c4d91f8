# The dossier and the annual report: bodies, meetings and decisions.

## The table of decisions by minutes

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
proceedings-omitted-votes = The table leaves out the absentee votes that adopted nothing.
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
proceedings-dissents-minuted = { $count ->
        [1] A dissent is recorded in the minutes.
       *[other] Dissents are recorded in the minutes.
    }
proceedings-dissent = A dissent has been entered.
proceedings-election = election
proceedings-ranking = ranking
proceedings-choice = choice
