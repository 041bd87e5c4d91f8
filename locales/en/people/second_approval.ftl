# What takes two organisers: a vote, an exclusion, another representative.

proposal-waits = The decision will take effect when another organiser agrees or, if nobody answers, automatically on { $at }. All participants will be told a day in advance.
proposal-seconds = These organisers can confirm it: { $names }.

proposal-propose-vote = Give it a vote
proposal-confirm-vote = Confirm the vote
proposal-drop-vote = Keep as an observer
proposal-open-vote = <b>The vote is waiting for a second organiser’s confirmation.</b>
proposal-made-vote = <b>{ $name }: you have proposed giving this organisation a vote.</b>
proposal-dropped-vote = <b>{ $name } remains an observer, without a vote.</b>

proposal-confirm-exclusion = Confirm the exclusion
proposal-drop-exclusion = Drop the proposal
proposal-open-exclusion = <b>It has been proposed to exclude this organisation.</b> Reason: { $reason }
proposal-made-exclusion = <b>{ $name }: you have proposed excluding this organisation.</b> Its representatives have been told.
    Reason: { $reason }
proposal-dropped-exclusion = <b>{ $name }: the proposal to exclude it has been dropped.</b> The organisation remains a participant.

proposal-confirm-readmission = Readmit
proposal-drop-readmission = Drop the proposal
proposal-open-readmission = <b>It has been proposed to readmit this organisation.</b>
proposal-made-readmission = <b>{ $name }: you have proposed readmitting this organisation.</b>
proposal-dropped-readmission = <b>{ $name }: the proposal to readmit it has been dropped.</b>

proposal-open-mandate = <b>It has been proposed to accept a new representative.</b> The application is in the list: /applications.

proposal-votes = { $count ->
        [one] <b>Please confirm the vote of a new organisation.</b> Another organiser has accepted it.
       *[other] <b>Please confirm the votes of { $count } new organisations.</b> Other organisers have accepted them.
    } A vote takes effect once you agree.

    { $lines }

    If an organisation should not have a vote, open its card: /participants.
proposal-vote-line = — { $name }, INN { $inn }. Accepted by { $by }
proposal-guest-line = — { $name }, INN { $inn }. { $who } will represent it and vote. Invited by { $by }
proposal-confirm-votes = { $count ->
        [one] Give it a vote
       *[other] Give all { $count } a vote
    }
proposal-votes-given = { $count ->
        [one] <b>The vote is confirmed. { $count } organisation votes from now on:</b>
       *[other] <b>The votes are confirmed. { $count } organisations vote from now on:</b>
    }
    { $lines }
proposal-no-votes = No organisation waits for a vote any more.
desk-votes = confirm the votes of new organisations: { $count }
desk-open-votes = New votes

proposal-notice = <b>Decisions taking effect in a day: { $at }.</b>
    { $lines }

    No second organiser has confirmed them. If anything is wrong, tell the organisers before then.
proposal-notice-vote = — { $name } (INN { $inn }) will be given a vote
proposal-notice-exclusion = — { $name } (INN { $inn }) will be excluded from the cluster
proposal-notice-readmission = — { $name } (INN { $inn }) will take part in the cluster again
proposal-notice-mandate = — { $name } (INN { $inn }) will have a new representative; the present mandates will end

proposal-needs-another = You cannot confirm your own proposal: another organiser must do so. If there is none, or nobody answers, the decision will take effect automatically.
proposal-concerns-you = This decision concerns an organisation you represent or want to represent. Another organiser will make it.
proposal-settled = This proposal has already been decided. This is how things stand now.
proposal-already-made = The same proposal about this organisation is already waiting for a decision. Open its card: /participants.
