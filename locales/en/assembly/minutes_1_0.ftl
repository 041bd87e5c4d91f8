# The words of the minutes that version 1.0.0 issued. Never reword them: see
# bot/features/assembly/minutes/release_1_0. The present words are in minutes_document.ftl.

minutes-1-0-resolution-proposal = To adopt the proposal: “{ $question }”
minutes-1-0-resolution-with-winners = { $text }: { $winners }.
minutes-1-0-resolution-answer = On the question “{ $question }”, to choose: { $winners }.
minutes-1-0-doc-title = { $number ->
        [draft] DRAFT MINUTES
       *[other] MINUTES No. { $number }
    }
minutes-1-0-doc-edition = Edition { $edition }, issued on { $day }
minutes-1-0-doc-assembly = General Assembly
minutes-1-0-doc-when = Date and time
minutes-1-0-doc-when-value = { $day }, { $hours }
minutes-1-0-doc-where = Venue
minutes-1-0-doc-online = online
minutes-1-0-doc-form = Procedure
minutes-1-0-doc-form-absentee = absentee vote
minutes-1-0-doc-period = Voting period
minutes-1-0-doc-period-value = { $first_day }, { $first_time }, to { $last_day }, { $last_time }
minutes-1-0-doc-chair = Chair
minutes-1-0-doc-secretary = Secretary
minutes-1-0-doc-signer = For the members
minutes-1-0-doc-post = { $position }, { $name }
minutes-1-0-doc-counters = Votes counted by
minutes-1-0-doc-counted-by-bot = Veche, automatically
minutes-1-0-doc-turnout = { $count } of the { $eligible } voting { $eligible ->
        [one] organisation
       *[other] organisations
    } { $count ->
        [one] was
       *[other] were
    } represented{ $online ->
        [0] {""}
       *[other] , { $online } of them online
    }{ $list ->
        [0] {""}
       *[other] {" "}(Appendix 1)
    }.
minutes-1-0-doc-turnout-remote = { $count } of the { $eligible } voting { $eligible ->
        [one] organisation
       *[other] organisations
    } took part{ $list ->
        [0] {""}
       *[other] {" "}(Appendix 1)
    }.
minutes-1-0-doc-turnout-withheld = Fewer organisations voted than the quorum requires.
minutes-1-0-doc-quorum = { $count ->
        [0] There was a quorum.
        [1] There was a quorum, except on question { $numbers }.
       *[other] There was a quorum, except on questions { $numbers }.
    }
minutes-1-0-doc-no-quorum = There was no quorum.
minutes-1-0-doc-without-vote = In attendance without a vote: { $names }.
minutes-1-0-doc-agenda = AGENDA
minutes-1-0-doc-agenda-remote = QUESTIONS PUT TO THE VOTE
minutes-1-0-doc-question = Question { $number }
minutes-1-0-doc-item = Item { $number }
minutes-1-0-doc-late = { $title } (added after the notice)
minutes-1-0-doc-not-considered = This item was not considered.
minutes-1-0-doc-heard = Report:
minutes-1-0-doc-speaker-alone = The item was presented by { $name }.
minutes-1-0-doc-speaker = Presented by { $name }.
minutes-1-0-doc-spoke = Discussion:
minutes-1-0-doc-decided = Resolved:
minutes-1-0-doc-agreed = Agreed without a vote:
minutes-1-0-doc-moved = Proposed:
minutes-1-0-doc-assigned = Action:
minutes-1-0-doc-assignment = { $text } ({ $assignee }, by { $due }).
minutes-1-0-doc-everybody = all members
minutes-1-0-doc-no-decision = No decision was taken.
minutes-1-0-doc-correction = Editorial correction: { $text }.
minutes-1-0-doc-as-voted = Note: a typo has been corrected; at the vote the text read “{ $text }”.
minutes-1-0-doc-left-out = Not entitled to vote on this question: { $names }. Reason: { $reason }.
minutes-1-0-doc-away = Attended the meeting, but not present for this vote: { $names }.
minutes-1-0-doc-dissent = Dissent of { $name }:
minutes-1-0-doc-force-advisory = The decisions are advisory.
minutes-1-0-doc-force-founding_preparatory = Founding decisions are drawn up separately and signed by all the founders.
minutes-1-0-doc-force-statutory = The decisions were taken in accordance with the charter.
minutes-1-0-doc-appendices = { $count ->
        [one] Appendix
       *[other] Appendices
    }: { $names }.
minutes-1-0-doc-automatic = The results follow from votes that the members cast themselves. These minutes were drawn up automatically and need no signature.
minutes-1-0-doc-signed = The minutes were signed in Veche by { $name } on { $day }.
minutes-1-0-doc-signed-on-paper = The minutes were signed on paper; the scan was received on { $day }.
minutes-1-0-doc-appendix = Appendix { $index }
    { $number ->
        [draft] to the draft minutes
       *[other] to Minutes No. { $number }
    } of { $day }
minutes-1-0-doc-list = Attendance list
minutes-1-0-doc-list-remote = List of those who voted
minutes-1-0-doc-power = power of attorney
minutes-1-0-doc-power-number = No. { $number }
minutes-1-0-doc-power-date = dated { $day }
minutes-1-0-doc-power-expired = (expired)
minutes-1-0-doc-note-observer = no vote
minutes-1-0-doc-note-online = online
minutes-1-0-doc-note-left = left early
minutes-1-0-doc-absent = Absent: { $names }.
minutes-1-0-doc-absent-remote = Did not vote: { $names }.
minutes-1-0-doc-named-votes = Record of votes by name
minutes-1-0-doc-vote = { $subject }:
minutes-1-0-doc-round = { $subject }, round { $number }
minutes-1-0-doc-vote-cancelled = { $subject } (ballot cancelled):
minutes-1-0-doc-column-choice = Vote
minutes-1-0-doc-column-count = Total
minutes-1-0-doc-column-organisations = Organisations
minutes-1-0-doc-not-voting = did not vote
minutes-1-0-doc-entered-mark = * Entered by an organiser, or treated as such (for example, cast under an expired power of attorney).
minutes-1-0-doc-code = ballot { $number }, { $code }
minutes-1-0-doc-provenance = { $source ->
        [own] The members cast their own votes in Veche.
        [entered] The votes were entered in Veche at the count.
       *[mixed] Votes cast by members in Veche: { $own }; entered at the count: { $entered }.
    } Check codes: { $codes }.
minutes-1-0-doc-late-dissents = Dissents received after the minutes were issued
minutes-1-0-doc-late-dissent = { $name }, on item { $number }, { $day }:
minutes-1-0-comma = { $first }, { $second }
minutes-1-0-semicolon = { $first }; { $second }
minutes-1-0-space = { $first } { $second }
minutes-1-0-sentence = { $text }.
minutes-1-0-choice-for = for
minutes-1-0-choice-against = against
minutes-1-0-choice-abstain = abstained
minutes-1-0-choice-against_all = against all
minutes-1-0-resolved-elect = On the question “{ $question }”, to elect { $winners }.
minutes-1-0-resolved-order = On the question “{ $question }”, to adopt this order: { $order }.
minutes-1-0-tally = { $choice } – { $votes }
minutes-1-0-round = Round { $number }.
minutes-1-0-seats = Seats to fill: { $count }.
minutes-1-0-round-winners = Chosen in this round: { $names }.
minutes-1-0-not-voting = did not vote – { $count }
minutes-1-0-numbers = { $procedure ->
        [secret] Secret ballot
        [paper] Secret ballot on paper (papers issued – { $issued }, spoilt – { $invalid })
       *[open] Votes
    }{ $kind ->
        [ranking] {" "}(first preferences)
       *[other] {""}
    }: { $tallies }. { $verdict }
minutes-1-0-verdict = { $verdict ->
        [unanimous] Carried unanimously
        [adopted] Carried
       *[rejected] Not carried
    }
minutes-1-0-verdict-procedural = { $verdict ->
        [unanimous] The proposal was accepted unanimously
        [adopted] The proposal was accepted
       *[rejected] The proposal was rejected
    }
minutes-1-0-needed = { $verdict } ({ $count } { $count ->
        [one] vote was
       *[other] votes were
    } needed)
minutes-1-0-ranked = { $verdict }; the order is by the Schulze method
minutes-1-0-ranked-order = { $verdict }; order by the Schulze method: { $order }
minutes-1-0-seats-left = { $verdict }; { $count } { $count ->
        [one] seat remains
       *[other] seats remain
    } vacant
minutes-1-0-no-quorum = No decision, for lack of a quorum ({ $count } took part, { $quorum } needed).
minutes-1-0-run-off = No option won the required majority; a run-off is needed between { $names }.
minutes-1-0-tie = Tied, so that another round is needed: { $names }.
minutes-1-0-cancelled = The ballot was cancelled. Reason: { $reason }.
minutes-1-0-withheld = The secret ballot failed for lack of a quorum. The votes are not disclosed.
minutes-1-0-doc-column-number = No.
minutes-1-0-doc-column-organisation = Organisation
minutes-1-0-doc-column-person = Representative
minutes-1-0-doc-column-authority = Authority
