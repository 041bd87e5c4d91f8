# The text of minutes and extracts. $number is "draft" before the issue.

minutes-doc-title = { $number ->
        [draft] DRAFT MINUTES
       *[other] MINUTES
    }
minutes-doc-extract = EXTRACT FROM THE MINUTES
minutes-doc-of-absentee-vote = of an absentee vote
minutes-doc-number = { $number ->
        [draft] No. ___
       *[other] No. { $number }
    }
minutes-doc-draft = Draft, not for signature
minutes-doc-from-stored-text = The stored text of these minutes. Its layout and standard phrases may differ from the file that was first issued.
minutes-doc-edition = Edition { $edition }, issued on { $day }
minutes-doc-assembly = General Assembly
minutes-doc-when = Time
minutes-doc-where = Venue
minutes-hours = { $first }–{ $last }
minutes-hours-began = began at { $time }
minutes-hours-ended = ended at { $time }
minutes-day-and-time = { $day }, { $time }
minutes-period = { $first }, to { $last }
minutes-doc-online = online
minutes-doc-period = Voting period
minutes-doc-way = Way of voting
minutes-doc-way-value = { $way ->
        [secret] secret
        [both] open by name and secret
       *[open] open, by name
    }, in electronic form (Veche)
minutes-doc-notice = Notice
minutes-doc-notice-sent = sent on { $at }
minutes-doc-notice-moved = notice of rescheduling sent on { $at }
minutes-doc-notice-place = notice of a change of venue sent on { $at }
minutes-doc-recorded-afterwards = not sent through Veche: the meeting was recorded afterwards
minutes-doc-counted-from-bot = { $names }, from the records of Veche
minutes-doc-counted-by-system = Veche, automatically
minutes-doc-secretary-and-counter = Secretary, counter of votes
minutes-doc-quorum-needed = The quorum is { $count }.
minutes-doc-legal-form-item = The legal form of the cluster's specialised organisation
minutes-doc-election-item = Election to { $body }
minutes-doc-by-election-item = By-election to { $body }
minutes-doc-chair = Chair
minutes-doc-secretary = Secretary
minutes-doc-signer = For the members
minutes-doc-post = { $position }, { $name }
minutes-doc-counters = Votes counted by
minutes-doc-turnout = { $count } of the { $eligible } voting { $eligible ->
        [one] organisation
       *[other] organisations
    } { $count ->
        [one] was
       *[other] were
    } represented{ $online ->
        [0] {""}
       *[other] , { $online } of them online
    }{ $appendices ->
        [0] {""}
        [1] {" "}(see the appendix)
       *[other] {" "}(Appendix 1)
    }.
minutes-doc-turnout-remote = { $count } of the { $eligible } voting { $eligible ->
        [one] organisation
       *[other] organisations
    } took part{ $appendices ->
        [0] {""}
        [1] {" "}(see the appendix)
       *[other] {" "}(Appendix 1)
    }.
minutes-doc-turnout-withheld = Fewer organisations voted than the quorum requires.
minutes-doc-quorum = { $count ->
        [0] There was a quorum.
        [1] There was a quorum, except on question { $numbers }.
       *[other] There was a quorum, except on questions { $numbers }.
    }
minutes-doc-no-quorum = There was no quorum.
minutes-doc-quorum-in-part = There was a quorum, except while the following were away: { $names }.
minutes-doc-newcomers = Received the vote during the meeting, and counted only for later decisions: { $names }. Before that, { $count } of { $of } were represented, and there was { $quorate ->
        [1] a quorum
       *[0] no quorum
    }.
minutes-doc-without-vote = In attendance without a vote: { $names }.
minutes-doc-agenda = AGENDA
minutes-doc-question = Question { $number }
minutes-doc-item = Item { $number }
minutes-doc-late = { $title } (added or changed after the notice)

minutes-doc-not-considered = This item was not considered.
minutes-doc-heard = HEARD:
minutes-doc-speaker = Presented by { $name }.
minutes-doc-spoke = DISCUSSED:
minutes-doc-remarks = NOTED:
minutes-doc-decided = RESOLVED:
minutes-doc-agreed = RESOLVED (without a vote):
minutes-doc-assigned = ASSIGNED:
minutes-doc-understanding = Those present agreed:
minutes-doc-understanding-note = There was no quorum, so this understanding is not a decision.
minutes-doc-voted = VOTED
minutes-doc-voted-cancelled = VOTED (ballot cancelled)
minutes-doc-openly = by open ballot
minutes-doc-in-secret = by secret ballot
minutes-doc-by-totals = { $procedure ->
        [paper] by secret ballot on paper
       *[open] openly, by a show of hands
    }
minutes-doc-on-question = on the question: “{ $question }”
minutes-doc-on-motion = on the motion “{ $question }”
minutes-doc-earlier-round = The { $round ->
        [2] first
       *[other] previous
    } round is recorded in minutes No. { $number } of { $day }.
minutes-doc-earlier-round-day = The { $round ->
        [2] first
       *[other] previous
    } round ended on { $day }.
minutes-doc-seats = Places: { $seats }; options: { $options }{ $cast ->
        [0] .
       *[other] ; voters: { $cast }.
    }
minutes-doc-seats-election = Seats: { $seats }; candidates: { $options }{ $cast ->
        [0] .
       *[other] ; voters: { $cast }.
    }
minutes-doc-papers = Papers issued: { $issued }; spoilt: { $invalid }.
minutes-doc-column-option = Option
minutes-doc-column-candidate = Candidate
minutes-doc-column-votes = Votes
minutes-doc-column-first-preferences = First preferences
minutes-doc-column-place = Place
minutes-doc-column-chosen = Chosen
minutes-doc-column-elected = Elected
minutes-doc-column-day = Date
minutes-doc-column-note = Note
minutes-doc-choice-for = For
minutes-doc-choice-against = Against
minutes-doc-choice-abstain = Abstained
minutes-doc-choice-against_all = Against all
minutes-doc-none-each = 0 each
minutes-doc-yes = yes
minutes-doc-no = no
minutes-doc-to-next-round = next round
minutes-doc-needed = A decision requires { $threshold ->
        [two_thirds] at least two thirds of the votes
        [three_quarters] at least three quarters of the votes
        [unanimous] all the votes
       *[majority] more than half of the votes
    } of { $base ->
        [eligible] the organisations entitled to vote
       *[participating] those taking part
    }, that is, at least { $count }.
minutes-doc-needed-to-elect = Election requires at least { $count } { $count ->
        [one] vote
       *[other] votes
    }.
minutes-doc-by-most-votes = The most votes decide; the number needed is { $count }.
minutes-doc-by-schulze = The order is found by the Schulze method, which compares the options in pairs.
minutes-doc-seats-left = { $count ->
        [0] All seats are filled.
       *[other] Seats left vacant: { $count }.
    }
minutes-doc-tie-for-seats = These received equal votes: { $options }. Seats left vacant: { $count }.
minutes-doc-second-round = { $is_election ->
        [True] No candidate received the required number of votes. These candidates go to a second round: { $options }.
       *[False] No option received the required number of votes. These options go to a second round: { $options }.
    }
minutes-doc-no-majority = { $is_election ->
        [True] No candidate received the required number of votes. No decision was taken.
       *[False] No option received the required number of votes. No decision was taken.
    }
minutes-doc-against-all = { $is_election ->
        [True] The majority voted against all candidates. No decision was taken.
       *[False] The majority voted against all options. No decision was taken.
    }
minutes-doc-tie = The votes were tied. No decision was taken.
minutes-doc-vote-no-quorum = There was no quorum. The vote did not take effect.
minutes-doc-founding-note = { $subject ->
        [it] It
       *[named] The choice of a legal form
    } does not replace the decision to found the legal entity, which the founders take separately and unanimously (Article 50.1 of the Civil Code of the Russian Federation).
minutes-doc-vote-turnout = Taking part: { $count }; the quorum is { $quorum }.
minutes-doc-withheld = The votes are not disclosed.
minutes-doc-assignment = { $text } ({ $assignee }, by { $due }).
minutes-doc-everybody = all members
minutes-doc-no-decision = No decision was taken.
minutes-doc-correction = Editorial correction: { $text }.
minutes-doc-as-voted = Note: a typo has been corrected; at the vote the text read “{ $text }”.
minutes-doc-left-out = Not entitled to vote on this question: { $names }. Reason: { $reason }.
minutes-doc-away = Attended the meeting, but not present for this vote: { $names }.
minutes-doc-away-typed = Attended the meeting, but not present for this decision: { $names }.
minutes-doc-dissent = Dissent
minutes-doc-dissent-text = ({ $name }): “{ $text }”.

minutes-doc-force-advisory = { $count ->
        [1] The decision is
       *[other] The decisions are
    } advisory.
minutes-doc-force-founding_preparatory = Founding decisions are drawn up separately and signed by all the founders.
minutes-doc-appendices = { $count ->
        [one] Appendix
       *[other] Appendices
    }: { $names }.
minutes-doc-copy-signed = Signed in Veche
minutes-doc-copy-signature = { $name }
    { $at }
    Check code of the original file of edition { $edition }: { $code }.
    This note is not a qualified electronic signature.
minutes-doc-signed = The minutes were signed in Veche on { $day } by { $name }.
minutes-doc-signed-on-paper = The minutes were signed on paper; the scan was received on { $day }.
minutes-doc-unsigned = The minutes have not been signed yet.
minutes-doc-extract-true = Certified as a true extract.

minutes-doc-appendix = { $count ->
        [1] Appendix
       *[other] Appendix { $index }
    }
    { $number ->
        [draft] to the draft minutes
       *[other] to Minutes No. { $number }
    } of { $day }
minutes-doc-list-and-votes = List of participants and record of votes by name
minutes-doc-list = Attendance list
minutes-doc-list-remote = List of those who voted
minutes-doc-power = Power of attorney
minutes-doc-power-number = No. { $number }
minutes-doc-power-date = dated { $day }
minutes-doc-power-expired = (expired)
minutes-doc-note-observer = no vote
minutes-doc-note-online = online
minutes-doc-note-left = left early
minutes-doc-note-away = not present for every vote
minutes-doc-absent = Absent: { $names }.
minutes-doc-attendance-entered = { $all ->
        [1] The attendance was entered by those who ran the meeting.
       *[0] Marked as present by those who ran the meeting: { $names }.
    }
minutes-doc-absent-remote = Did not vote: { $names }.
minutes-doc-named-votes = Record of votes by name
minutes-doc-vote = { $subject }:
minutes-doc-round = { $subject }, round { $number }
minutes-doc-vote-cancelled = { $subject } (ballot cancelled):
minutes-doc-column-choice = Vote
minutes-doc-column-count = Total
minutes-doc-column-organisations = Organisations
minutes-doc-vote-abstain = Abstained
minutes-doc-not-voting = Did not vote
minutes-doc-source-entered = Entered by an organiser on the organisation’s behalf.
minutes-doc-source-hand = Entered at the count, from the show of hands.
minutes-doc-source-listed_late = Cast by a representative who was listed after voting began.
minutes-doc-source-expired_power = Cast by a representative whose power of attorney had expired.
minutes-doc-source-organiser = Cast by an organiser who represents this organisation and had already voted for another.
minutes-doc-code = item { $number }, { $code }
minutes-doc-codes = Check codes: { $codes }.
minutes-doc-only-code = Check code: { $code }.
minutes-doc-provenance = { $source ->
        [own] The members cast the votes themselves in Veche.
        [entered] The votes were entered in Veche { $remote ->
            [1] by an organiser
           *[0] at the count
        }.
       *[mixed] Votes cast by members in Veche: { $own }; entered { $remote ->
            [1] by an organiser
           *[0] at the count
        }: { $entered }.
    }

# A ballot's decision and its line of numbers, on paper and on the screen.

minutes-comma = { $first }, { $second }
minutes-ranked-place = { $place }) { $titles }
minutes-semicolon = { $first }; { $second }
minutes-space = { $first } { $second }
minutes-sentence = { $text }.
minutes-choice-for = for
minutes-choice-against = against
minutes-choice-abstain = abstained
minutes-choice-against_all = against all
minutes-resolved-order = On the question “{ $question }”, to adopt this order: { $order }.
minutes-tally = { $choice } – { $votes }
minutes-round = { $number ->
        [1] First round.
        [2] Second round.
        [3] Third round.
       *[other] Round { $number }.
    }
minutes-seats = Seats to fill: { $count }.
minutes-round-winners = Chosen in this round: { $names }.
minutes-not-voting = did not vote – { $count }
minutes-numbers = { $procedure ->
        [secret] Secret ballot
        [paper] Secret ballot on paper (papers issued – { $issued }, spoilt – { $invalid })
        [hands] Open vote by a show of hands
       *[open] Votes
    }{ $kind ->
        [ranking] {" "}(first preferences)
       *[other] {""}
    }: { $tallies }. { $verdict }
minutes-verdict = { $verdict ->
        [unanimous] Carried unanimously
        [adopted] Carried
       *[rejected] Not carried
    }
minutes-verdict-procedural = { $verdict ->
        [unanimous] The proposal was accepted unanimously
        [adopted] The proposal was accepted
       *[rejected] The proposal was rejected
    }
minutes-needed = { $verdict } ({ $count } { $count ->
        [one] vote was
       *[other] votes were
    } needed)
minutes-ranked = { $verdict }; the order is by the Schulze method
minutes-ranked-order = { $verdict }; order by the Schulze method: { $order }
minutes-seats-left = { $verdict }; { $count } { $count ->
        [one] seat remains
       *[other] seats remain
    } vacant
minutes-no-quorum = No decision, for lack of a quorum ({ $count } took part, { $quorum } needed).
minutes-run-off = No option won the required majority; a run-off is needed between { $names }.
minutes-tie = Tied, so that another round is needed: { $names }.
minutes-cancelled = The ballot was cancelled. Reason: { $reason }.
minutes-withheld = The secret ballot failed for lack of a quorum. The votes are not disclosed.
