# Bodies: the general assembly, a council, a working group.

bodies = Council, groups
bodies-only-assembly = So far there is only the general assembly
bodies-hint = A council or a working group has its own members and rules: only its members are invited, and they make its quorum.
body-new = Create a council or group
body-size = { $count ->
        [0] no members yet
        [one] { $count } organisation
       *[other] { $count } organisations
    }
body-dissolved = Dissolved
body-of-all = all participants of the cluster
body-is-elected = elected

record-name-body = Council or group
form-name-body = a new council or group
body-form-summary = It will have its own meetings, ballots and minutes.
body-review = { $name }: create it with these rules?
form-send-body = Create
label-body_name = Name
question-body_name = <b>What is the council or group called?</b>

    For example, “Cluster council” or “Charter working group”.
field-body_name = <b>Name</b> For example, “Cluster council” or “Charter working group”.
label-body_members = Members
question-body_members = <b>Who is on it?</b>

    Tick the organisations. If they are to be elected, tick none.
field-body_members = <b>Members</b> If they are to be elected, tick none.
label-body_quorum = Quorum
question-body_quorum = <b>How many of the organisations with a vote must take part?</b>
body-quorum-gte_half = At least half
body-quorum-gt_half = More than half
body-quorum-two_thirds = Two thirds
body-quorum-none = No quorum
label-body_threshold = Majority
question-body_threshold = <b>What majority does a decision need?</b>

    A single ballot can ask for a stricter one.
body-threshold-majority = Simple majority
body-threshold-two_thirds = Two thirds
body-threshold-three_quarters = Three quarters
body-threshold-unanimous = Unanimous
label-body_base = Counted of
question-body_base = <b>Of whom is the majority counted?</b>
body-base-participating = Those taking part
body-base-eligible = All with a vote
body-hint-participating = Those who take no part do not affect the result
body-hint-eligible = Whoever takes no part has not supported the decision
label-body_notice_days = Days of notice
question-body_notice_days = <b>How many days ahead should a meeting be called?</b>

    One can still be called later, after a warning.
label-body_ballot_days = Days to vote
question-body_ballot_days = <b>For at least how many working days is a remote ballot open?</b>
body-name-is-taken = The name “{ $name }” is taken. Choose another.
body-days-shape = Enter a number of days from { $least } to { $most }.
label-body_legal_force = Status of decisions
question-body_legal_force = <b>What is the status of its decisions?</b>

    Advisory decisions do not bind the members. Choose the charter only if a registered organisation’s charter allows this way of voting. The program gives decisions no legal force.
label-first_legal_force = { label-body_legal_force }
question-first_legal_force = <b>What is the status of this body’s decisions?</b>

    This is asked once, and the minutes will say so.
    “{ body-legal-force-advisory }”: they do not bind the members.
    “{ body-legal-force-founding_preparatory }”: there is no organisation yet, and you are deciding how to set it up.
    “{ body-legal-force-statutory }”: the organisation is registered; check the quorum against its charter.
body-legal-force-advisory = Advisory
body-legal-force-founding_preparatory = Preparing the founding
body-legal-force-statutory = Under the charter
body-force-not-applied = The new status has not reached “{ $title }”
body-force-earlier = Its resolutions without a vote still have the status “{ $force }”. Until the minutes are signed, you can apply the new one to them. Minutes that were issued must then be issued again.
body-force-apply = Apply to meeting of { $day }
body-force-cannot-apply = The status of this meeting’s decisions can no longer be changed.
body-charter-note = For decisions under a charter we propose the quorum “More than half” (Russian Law No. 7-FZ, art. 29): check it against the charter, and change it if need be. Every result is final only when its minutes are signed.

body-dissolved-because = The reason given: { $reason }
body-cancelled-title = It has been dissolved
body-list-register = Every participant of the cluster belongs to it.
body-voters = { $count ->
        [0] Nobody has a vote yet
       *[other] { $count } with a vote
    }
body-member-elected = Elected on { $day }
body-member-by-elected = Elected at a by-election on { $day }
body-member-added = Added by the organisers
body-list-empty = It has no members yet
body-list-empty-hint = Hold an election, or press “Edit” and tick the organisations.
body-rules = Rules
body-rule-quorum = { $rule ->
       *[gte_half] The quorum is at least half of the voters
        [gt_half] The quorum is more than half of the voters
        [two_thirds] The quorum is two thirds of the voters
        [none] No quorum is needed
    }{ $needed ->
        [0] .
       *[other] : { $needed } of { $voters }.
    }
body-rule-majority = A decision needs the votes of { $threshold ->
       *[majority] more than half
        [two_thirds] at least two thirds
        [three_quarters] at least three quarters
        [unanimous] all
    } { $base ->
       *[participating] of those taking part
        [eligible] of those entitled to vote
    }.
body-rule-notice = { $days ->
        [0] A meeting can be called at any notice.
        [one] A meeting is called { $days } day ahead.
       *[other] A meeting is called { $days } days ahead.
    }
body-rule-ballot = A remote ballot is open for at least { $days } { $days ->
        [one] working day
       *[other] working days
    }.
body-rule-force = { $force ->
       *[advisory] Decisions are only recommendations: they do not bind the members.
        [founding_preparatory] Decisions prepare the founding of an organisation.
        [statutory] Decisions are taken under a charter: every result is final only when its minutes are signed.
    }
body-meetings = Meetings and minutes
body-meetings-none = It has had no meetings or remote ballots yet
body-meetings-none-hint = They will be here, with their minutes.
body-meeting = meeting
body-absentee-vote = remote ballot
body-meeting-cancelled = Cancelled
body-meeting-minutes = minutes No. { $number }
body-call-meeting = Call a meeting
body-repeat-meeting = Like the last one
body-elect = Hold an election
body-change-members = Add or remove
body-election = Election result
ballot-subject-body = Members
ballot-is-election = Only the winners will be members.
ballot-is-election-round = Only the winners of all rounds will be members.
ballot-is-by-election = By-election: winners join the present members.
body-is-dissolved = “{ $name }” is dissolved.
body-assembly-not-elected = The general assembly is not elected: every participant belongs to it.

body-cancel = Dissolve
body-cancelling = Dissolving a council or group
question-body_reason = <b>Why is it being dissolved?</b>

    Its meetings and minutes stay, and all participants can see the reason.
body-cancel-sure = Dissolve “{ $title }”?
body-cancel-yes = Yes, dissolve
body-cancelled = It is dissolved.
body-cancelled-by = Dissolved { $at }, { $name }

body-joined = { $organisation } is now a member, so you will get the invitations and ballots.
body-left = { $organisation } is no longer a member.
body-deleted-notice = The organisers have deleted a council or group that included your organisation ({ $organisation }). It had never met.

activity-body_added = New council or group: { $value }
activity-body_renamed = Council or group renamed: { $value }
activity-body_rules_changed = { $value }: rules changed
activity-body_joined = { $value }: { $organisation } was added as a member
activity-body_elected = { $value }: { $organisation } was elected
activity-body_left = { $value }: { $organisation } is no longer a member
activity-body_dissolved = { $value }: dissolved
activity-body_deleted = { $value }: deleted
