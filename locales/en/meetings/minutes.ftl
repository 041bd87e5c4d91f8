# Closing a meeting; draft and approved minutes.

meeting-close = Close meeting
meeting-close-sure = Close the meeting?
meeting-close-sure-text = Check-in will end, and the organisers will get the draft minutes. This cannot be undone.
meeting-close-yes = Yes, close the meeting
meeting-closed = The meeting is over, and the draft minutes are ready
meeting-closed-text = Check and approve them: until then only organisers can see them.
    { $title }
task-minutes-held = check the draft minutes while results are provisional: { $title }
task-minutes = approve the minutes: { $title }

minutes-draft = Draft minutes
minutes-head = MINUTES No. { NUMBER($number, useGrouping: 0) } of { $date }
minutes-draft-head = DRAFT MINUTES No. { NUMBER($number, useGrouping: 0) } of { $date }
minutes-chair = Chair: { $name }
minutes-secretary = Secretary: { $name }
minutes-counted = Counting committee: { $names }
minutes-label-chair = Chair
minutes-label-secretary = Secretary
minutes-label-tellers = Counting committee
minutes-present = <b>Voting participants present: { $count }</b> (in person: { $in_person }, online: { $online })
    { $lines }
minutes-invited = <b>Attending without a vote</b>
    { $lines }
minutes-line = { $name } — { $representative }{ $mode }{ $authority }{ $remark }
minutes-guest = Guest
minutes-line-late = entered after the meeting
minutes-line-left = left before the end
minutes-entered-late = Attendance was entered by the organisers after the meeting: { $at }.
minutes-counted-then = Ballots count the organisations that were checked in at the time: { $numbers }.
minutes-quorum-lost = The quorum was lost during the meeting. Voting participants remaining at its close: { $count } of { $eligible }.
minutes-removed = Counted in ballots, but not listed as present: { $names }.
minutes-acts-as-head = acting directly
minutes-acts-as-proxy = power of attorney dated { $issued }
minutes-acts-by-number = power of attorney No. { $number } dated { $issued }
minutes-acts-as-self = personally
minutes-mode-in_person = in person
minutes-mode-online = online
minutes-heard = <b>{ $number }. { $title }</b>{ $speaker }
minutes-not-heard = <b>{ $number }. { $title }</b>{ $speaker }
minutes-spoke = <b>DISCUSSION:</b>
    { $lines }
minutes-resolved = <b>RESOLVED:</b> { $text }
minutes-noted = Noted.
minutes-undecided = No decision was taken on this item.
minutes-nothing-raised = No other matters were raised.
minutes-proposed = <b>PROPOSED:</b> { $text }
minutes-votes = Votes: { $votes }. { $verdict }
minutes-against = Voted against and asked for this to be recorded: { $names }.
minutes-opinion = <b>Dissenting opinion of { $who }:</b> { $text }
minutes-and = { $before }, { $tally }
minutes-tally = “{ $choice }” — { $votes }
minutes-entered = Votes entered on participants’ behalf:
    { $lines }
minutes-entered-vote = { $name } — “{ $choice }” ({ $basis })
minutes-apologies = Apologies for absence: { $names }.
minutes-source-hand = by show of hands
minutes-source-online = by video link
minutes-source-paper = on paper
minutes-source-phone = by phone
minutes-reworded = Reworded after the notice, which said “{ $was }”.
minutes-admitted = Reason for deciding it: { $reason }
minutes-added-late = Added to the agenda after the notice.
minutes-added = Added after the notice: { $reason }
minutes-choice-for = for
minutes-choice-against = against
minutes-choice-abstain = abstained
minutes-verdict-adopted = The decision is adopted.
minutes-verdict-not_adopted = The decision is not adopted.
minutes-verdict-no_quorum = There was no quorum; the decision is not adopted.
minutes-verdict-run_off = The decision is not adopted; there will be a run-off.
minutes-verdict-tie = The decision is not adopted: a tie needs a repeat vote.
minutes-vote-entered-later = The votes were entered after the meeting: { $at }.
minutes-vote-ended = Voting closed: { $at }.
minutes-voted-again = This vote was held again.
minutes-actions = <b>ACTION ITEMS</b>
    { $lines }
minutes-action = { $who }: { $text } — by { $due }
minutes-actions-given = To assign the action items listed in annex No. 1.
minutes-force-advisory = Decisions are advisory.
minutes-force-founding_preparatory = Decisions on founding are drawn up separately and signed by all founders.
minutes-force-statutory = Decisions were taken by the rules of the charter.
minutes-annexes = <b>Annexes</b>
    { $lines }
minutes-annex = Annex No. { $number }. { $title }
minutes-annex-duties = List of action items
minutes-annex-attendance = Attendance list
minutes-annex-votes = Votes by participant
minutes-ballot-first = Finish the ballot “{ $title }” first: the meeting can be closed once the result is known.
minutes-ballots-left = <b>Ballots not opened:</b>
    { $lines }
    They will return to draft status, and the organisers will receive a message.
minutes-ballot-left = Item { $item }: { $title }
minutes-signatures = Chair ________________ { $chair }
    Secretary ________________ { $secretary }

minutes-draft-hidden = Participants will receive the minutes once you approve them.
minutes-gaps = { $count ->
        [one] Check item { $items }: no decision is recorded for it.
       *[other] Check items { $items }: no decisions are recorded for them.
    }
minutes-no-signers = Enter the chair and secretary: they sign the minutes.
minutes-correct = Edit by item
minutes-signers = Chair and secretary
minutes-approve = Approve minutes
minutes-files = Files
minutes-wrong = Issue a correction
minutes-corrections = <b>Corrections to the minutes</b> (added by an organiser, not voted on)
    { $lines }
minutes-correction = { $at }: { $text }
minutes-not-yet = There are no minutes yet: the draft appears when an organiser closes the meeting.
minutes-not-approved-yet = The minutes are being prepared. You will get them once they are approved.
minutes-are-approved = Minutes No. { NUMBER($number, useGrouping: 0) } have been approved and cannot be edited. To fix a mistake, open the minutes and press “Issue a correction”.
minutes-are-a-draft = These minutes are still a draft. Correct and approve them first.

# Correcting attendance in the draft minutes.

attendee-button = Who attended
attendee-sure-away = { $name }: remove from the minutes?
attendee-voted = <b>This organisation voted:</b>
    { $lines }
    Its vote stays in the results. The minutes will explain why it is not among those present.
attendee-vote = “{ $title }” — { $choice }
attendee-vote-decisive = “{ $title }” — { $choice }. <b>The vote was decisive:</b> without it the result is different: { $verdict }.
attendee-loses-quorum = <b>With this correction there will be no quorum, and the decisions of the meeting can be contested.</b> The results of ballots stay as they are: they count those who were checked in during the meeting.
attendee-yes = Yes, correct it
minutes-source-expired = under an expired power of attorney
minutes-acts-by-undated-number = power of attorney No. { $number }
minutes-acts-by-power = power of attorney
minutes-line-expired = the power of attorney had expired
