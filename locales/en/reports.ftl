# Generated reports: minutes, extract, attendance sheet, votes by name and summary.

doc-language = en-GB
doc-day = { $day }

doc-minutes = MINUTES No. { NUMBER($number, useGrouping: 0) } of { $day }
doc-when = Date and time
doc-when-held = { $day }, { $hours }
doc-where = Place
doc-form = Format
doc-chair = Chair
doc-secretary = Secretary
doc-counting = Counting committee
doc-counts = Counting committee

doc-present = Present
doc-quorum = Checked in: { $registered } of { $eligible } { $eligible ->
        [one] participant
       *[other] participants
    } with a vote ({ $percent }%), { $in_person } in person and { $online } online. There is a quorum.
doc-no-quorum = Checked in: { $registered } of { $eligible } { $eligible ->
        [one] participant
       *[other] participants
    } with a vote ({ $percent }%), { $in_person } in person and { $online } online. There is no quorum.
doc-quorum-at-once = Participants with a vote who were checked in at the same time: { $registered } of { $eligible } ({ $percent }%). There is a quorum.
doc-no-quorum-at-once = Participants with a vote who were checked in at the same time: { $registered } of { $eligible } ({ $percent }%). There is no quorum.
doc-present-in-annex = { $count } { $count ->
        [one] organisation is
       *[other] organisations are
    } listed in annex No. { $number }.
doc-invited = Invited without a vote
doc-online = online
doc-column-number = No.
doc-column-organisation = Organisation
doc-column-person = Representative
doc-column-authority = Authority
doc-column-signature = Signature

doc-agenda = Agenda
doc-reworded = reworded after the notice, which said “{ $original }”
doc-reworded-for = Reworded after the notice. Reason for deciding it: { $reason }
doc-added = added later
doc-added-for = Added later: { $reason }
doc-heard = { $title }
doc-speaker = Speaker: { $name }
doc-spoke = DISCUSSION:
doc-resolved = RESOLVED:
doc-proposed = PROPOSED:
doc-votes = Votes: { $votes }.
doc-against = Voted against and asked to have it recorded: { $names }.
doc-entered = Votes entered on participants’ behalf: { $votes }.
doc-opinion = Dissenting opinion, { $author }:

doc-actions = Action items
doc-column-task = Action item
doc-column-who = Responsible
doc-column-due = Due
doc-annexes = Annexes
doc-annex = Annex No. { $number }
doc-annex-of = to minutes No. { NUMBER($number, useGrouping: 0) } of { $day }

doc-extract = EXTRACT from minutes No. { NUMBER($number, useGrouping: 0) } of { $day }
doc-extract-draft = EXTRACT from draft minutes No. { NUMBER($number, useGrouping: 0) } of { $day }
doc-extract-true = Certified as a true extract.

doc-attendance = ATTENDANCE SHEET
doc-voting = Participants with a vote
doc-by-name = VOTES BY NAME
doc-column-choice = Vote
doc-column-count = Number
doc-column-organisations = Organisations
doc-not-voted = did not vote
doc-absent = absent

doc-summary = EXECUTIVE SUMMARY, { $day }
doc-participants = Participants
doc-next-meeting = Next meeting
doc-decided = { $source }: { $text }
doc-last-decisions = Latest decisions
doc-road-map = Roadmap
doc-column-phase = Phase
doc-column-done = Done
doc-column-following = Next milestone
doc-done-of = { $done } of { $planned }
doc-overdue = Overdue milestones: { $count }
doc-open-actions = Open action items: { $count }
doc-more = And { $count } more.

doc-changes-added = Words added: { $count }
doc-changes-removed = Words removed: { $count }
doc-changes-none = The text has not changed.
doc-changes-scope = Only changed paragraphs are shown. Formatting, pictures, headers, footers, the table of contents and automatic numbers were not compared.
