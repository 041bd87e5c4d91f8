# Generated reports: minutes, extract, attendance sheet, votes by name and summary.

paper-language = en-GB
paper-day = { $day }

paper-minutes = MINUTES No. { NUMBER($number, useGrouping: 0) } of { $day }
paper-when = Date and time
paper-when-held = { $day }, { $hours }
paper-where = Place
paper-form = Format
paper-chair = Chair
paper-secretary = Secretary
paper-counting = Counting committee
paper-counts = Counting committee

paper-present = Present
paper-quorum = Checked in: { $registered } of { $eligible } { $eligible ->
        [one] participant
       *[other] participants
    } with a vote ({ $percent }%), { $in_person } in person and { $online } online. There is a quorum.
paper-no-quorum = Checked in: { $registered } of { $eligible } { $eligible ->
        [one] participant
       *[other] participants
    } with a vote ({ $percent }%), { $in_person } in person and { $online } online. There is no quorum.
paper-present-in-annex = { $count } { $count ->
        [one] organisation is
       *[other] organisations are
    } listed in annex No. { $number }.
paper-invited = Invited without a vote
paper-online = online
paper-column-number = No.
paper-column-organisation = Organisation
paper-column-person = Representative
paper-column-authority = Authority
paper-column-signature = Signature

paper-agenda = Agenda
paper-reworded = reworded after the notice, which said “{ $original }”
paper-reworded-for = Reworded after the notice. Reason for deciding it: { $reason }
paper-added = added later
paper-added-for = Added later: { $reason }
paper-heard = PRESENTED: { $title }
paper-speaker = Speaker: { $name }
paper-spoke = DISCUSSION:
paper-resolved = RESOLVED:
paper-proposed = PROPOSED:
paper-votes = Votes: { $votes }.
paper-against = Voted against and asked to have it recorded: { $names }.
paper-entered = Votes entered by an organiser: { $votes }.
paper-opinion = Dissenting opinion, { $author }:

paper-assignments = Action items
paper-column-task = Action item
paper-column-who = Responsible
paper-column-due = Due
paper-annexes = Annexes
paper-annex = Annex No. { $number }
paper-annex-of = to minutes No. { NUMBER($number, useGrouping: 0) } of { $day }

paper-extract = EXTRACT from minutes No. { NUMBER($number, useGrouping: 0) } of { $day }
paper-extract-draft = EXTRACT from draft minutes No. { NUMBER($number, useGrouping: 0) } of { $day }
paper-extract-true = Certified as a true extract.

paper-attendance = ATTENDANCE SHEET
paper-voting = Participants with a vote
paper-by-name = VOTES BY NAME
paper-column-choice = Vote
paper-column-count = Number
paper-column-organisations = Organisations
paper-not-voted = did not vote
paper-absent = absent

paper-summary = EXECUTIVE SUMMARY, { $day }
paper-participants = Participants
paper-next-meeting = Next meeting
paper-decided = { $source }: { $text }
paper-last-decisions = Latest decisions
paper-road-map = Roadmap
paper-column-phase = Phase
paper-column-done = Done
paper-column-following = Next milestone
paper-done-of = { $done } of { $planned }
paper-overdue = Overdue: { $count }
paper-open-assignments = Open action items: { $count }
paper-more = And { $count } more.
