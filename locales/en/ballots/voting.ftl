# Voting: eligibility, confirmation and receipts.

ballot-closed = The ballot closed on { $at }. This vote was not counted.
ballot-closed-counted = The ballot closed on { $at }, so the vote can no longer be changed. The vote that counted is “{ $choice }”: { $name }.
ballot-awaits-item = The ballot is not open yet: it will be opened at the meeting when this item is reached. You will receive a message.
ballot-not-on = This ballot is not open at the moment. If it opens, you will receive a message.
ballot-not-open-yet = The ballot will open on { $at }. This vote was not counted: please vote once it opens.
ballot-for-participants = Only accepted participants can vote. If your application is under review, wait for the decision; if you have not applied yet, please do so.
ballot-observer = Only accepted participants can vote. { $name } is an observer, without a vote. You will still receive the result.
ballot-not-on-roll = { $name } is not on the list of organisations entitled to vote in this ballot: the list was fixed when the ballot opened. It can vote in future ballots.
ballot-meeting-past = The meeting is over, and the organisers are now recording its votes. If your organisation voted there, tell them.
ballot-not-checked-in = Only organisations that have checked in at the meeting can vote, and { $name } has not. Check in with the button below, and you can vote straight away.
ballot-nothing-marked = Mark at least one option, or abstain.
ballot-too-many-marks = You can mark at most { $most }. Remove a mark first.
ballot-no-such-choice = This ballot has no such option. Open it again and choose one of the options listed.
ballot-by-button = <b>Use the buttons to vote,</b> so that your choice is clear.
ballot-not-by-text = <b>You have not voted yet:</b> typed messages do not count as votes. Vote on “{ $title }” here.
ballot-not-by-text-choose = <b>You have not voted yet:</b> typed messages do not count as votes. Open a ballot to vote.
ballot-vote-is-final = The vote has already been accepted and cannot be changed in this ballot.

ballot-seat-pending = { $name } has not voted yet. Each organisation has one vote.
ballot-seat-voted = { $name }: voted “{ $choice }”.
ballot-vote-for = Vote for { $name }

ballot-choice-for = For
ballot-choice-against = Against
ballot-choice-abstain = Abstain
ballot-sure = Confirm the vote: { $name } — “{ $choice }”
ballot-replaces-own = The new vote will replace the earlier one: “{ $choice }”.
ballot-replaces-colleague = Another representative has already voted for your organisation: “{ $choice }”. The new vote will replace it.
ballot-replaces-hand = The current vote was entered on your behalf from a show of hands: “{ $choice }”. The new vote will replace it.
ballot-replaces-paper = The current vote was entered on your behalf from a paper ballot: “{ $choice }”. The new vote will replace it.
ballot-replaces-phone = The current vote was entered on your behalf from a phone call: “{ $choice }”. The new vote will replace it.
ballot-confirm = Confirm vote
ballot-back = Back
ballot-receipt = Vote accepted: { $name } — “{ $choice }”
ballot-change-vote = Change vote
ballot-cast-by-colleague = Vote cast: { $name } — “{ $choice }”
ballot-cast-by-colleague-body = Your colleague voted: { $by }.
    Ballot No. { NUMBER($number, useGrouping: 0) } “{ $title }”. If this is a mistake, you can change the vote until the ballot closes.
ballot-vote-conflict = Your organisation’s vote has changed in the meantime, so yours was not recorded. Check the current vote and choose again.

ballot-receipt-body = Ballot No. { NUMBER($number, useGrouping: 0) } “{ $title }”.
ballot-power-expired = Your power of attorney has ended, so the vote is marked and counts as entered for the organisation. Please give the organisers a new one.
ballot-own-vote-stands = { $name } has already voted. An expired power of attorney cannot replace that vote: please give the organisers a new one.
ballot-replaces-expired = The current vote was cast under an expired power of attorney: “{ $choice }”. The new vote will replace it.
ballot-organisation-former = { $name } is no longer a participant and cannot vote. If that is a mistake, write to the organisers.
