# Proposals that need a second organiser's approval.

proposal-pending = The decision will take effect on { $at }, to leave time for objections, or sooner if another organiser agrees. All participants will be notified a day in advance.
proposal-pending-short = Effective { $at }, to leave time for objections.
proposal-manual = The decision will take effect only when another organiser agrees.
proposal-seconds = These organisers can confirm it: { $names }.

proposal-propose-vote = Grant voting rights
proposal-confirm-vote = Confirm voting rights
proposal-drop-vote = Keep as an observer
proposal-open-vote = <b>Voting rights are proposed but not yet in effect.</b>
proposal-made-vote = { $name }: you have proposed giving this organisation a vote
proposal-dropped-vote = { $name } remains an observer, without a vote

proposal-confirm-exclusion = Confirm exclusion
proposal-drop-exclusion = Cancel proposal
proposal-open-exclusion = <b>It has been proposed to exclude this organisation.</b> Reason: { $reason }
proposal-made-exclusion = { $name }: you have proposed excluding this organisation
proposal-dropped-exclusion = { $name }: the proposal to exclude it has been cancelled

proposal-confirm-readmission = Readmit
proposal-drop-readmission = Cancel proposal
proposal-open-readmission = <b>It has been proposed to readmit this organisation.</b>
proposal-made-readmission = { $name }: you have proposed readmitting this organisation
proposal-dropped-readmission = { $name }: the proposal to readmit it has been cancelled

proposal-open-mandate = <b>It has been proposed to accept a new representative.</b> The application is in the list: /applications.

proposal-votes = { $count ->
        [one] Please confirm voting rights for a new organisation
       *[other] Please confirm voting rights for { $count } new organisations
    }
proposal-votes-note = If an organisation should not have a vote, open its profile: /participants.
proposal-organisation = { $name } (INN { $inn })
proposal-vote-line = Accepted by { $by }
proposal-guest-line = { $who } will represent it and vote. Invited by { $by }
proposal-sign-in = Signs in with { $address }
proposal-confirm-votes = { $count ->
        [one] Grant voting rights
       *[other] Give all { $count } a vote
    }
proposal-votes-given = { $count ->
        [one] Voting rights confirmed for { $count } organisation
       *[other] Voting rights confirmed for { $count } organisations
    }
proposal-no-votes = No organisations are waiting for voting rights.
task-votes = confirm voting rights for new organisations: { $count }
task-open-votes = Voting rights

proposal-notice = Decisions taking effect in a day: { $at }
proposal-notice-note = You are told in advance because one organiser made them. If anything is wrong, tell the organisers before then.
proposal-notice-vote = { $name } will be given a vote
proposal-notice-exclusion = { $name } will be excluded from the cluster
proposal-notice-readmission = { $name } will take part in the cluster again
proposal-notice-mandate = { $name } will have a new representative; the current mandates will end

proposal-needs-another = You cannot confirm your own proposal: another organiser must do so. If there is none, the decision will take effect automatically.
proposal-concerns-you = This decision concerns an organisation you represent or want to represent. Another organiser will make it.
proposal-settled = This proposal has already been decided. Here is the current status.
proposal-already-made = The same proposal is already waiting for a decision. See the second approvals in /settings.
proposal-contact-emails = To be invited as its representative: { $emails }
proposal-voter = Its main representative, who will vote: { $name }
proposal-voter-changed = An organisation has a new main representative. Check who will vote, then confirm again.

proposal-confirm-suspension = Confirm suspension
proposal-drop-suspension = Cancel proposal
proposal-open-suspension = <b>It has been proposed to suspend this organisation.</b> Reason: { $reason }
proposal-made-suspension = { $name }: you have proposed a suspension
proposal-dropped-suspension = { $name }: the proposal to suspend it has been cancelled
proposal-notice-suspension = { $name } will be suspended
proposal-warning-suspension = { $name }: it has been proposed to suspend this organisation

proposal-confirm-resumption = Lift suspension
proposal-drop-resumption = Cancel proposal
proposal-open-resumption = <b>It has been proposed to lift the suspension.</b>
proposal-made-resumption = { $name }: you have proposed lifting the suspension
proposal-dropped-resumption = { $name } remains suspended
proposal-notice-resumption = { $name }: the suspension will be lifted

proposal-confirm-dismissal = End the mandate
proposal-drop-dismissal = Cancel proposal
proposal-open-dismissal = <b>It has been proposed to end a representative’s mandate.</b> Reason: { $reason }
proposal-made-dismissal = { $name }: you have proposed ending the mandate
proposal-dropped-dismissal = { $name } remains a representative
proposal-notice-dismissal = { $name }: the mandate will end
proposal-warning-dismissal = An organiser has proposed ending your mandate

proposal-confirm-organiser = Confirm organiser
proposal-drop-organiser = Cancel proposal
proposal-made-organiser = { $name }: you have proposed a new organiser
proposal-dropped-organiser = { $name } will not become an organiser
proposal-notice-organiser = { $name } will become an organiser
proposal-applied-organiser = The cluster has a new organiser

proposal-confirm-rules = Confirm the rules
proposal-drop-rules = Cancel proposal
proposal-made-rules = You have proposed new rules
proposal-dropped-rules = The proposal to change the cluster’s rules has been cancelled
proposal-notice-rules = The cluster’s rules will change: { $name }
proposal-applied-rules = The cluster’s rules have changed
proposal-rules-terms = { $terms }; days of notice: { $days }; decisions: { $force }

proposal-confirm-ballot = Allow these rules
proposal-drop-ballot = Cancel proposal
proposal-made-ballot = This ballot’s rules need approval before it opens
proposal-dropped-ballot = Weaker rules were not approved for the ballot { $name }
proposal-notice-ballot = Weaker rules will be allowed for the ballot { $name }
proposal-applied-ballot = The ballot can now be opened: /ballots
proposal-ballot-terms = “{ $title }”: { $terms }

proposals = Second approvals
proposals-none = Nothing has needed a second approval yet.
proposal-subject-vote = Voting rights: { $name }
proposal-subject-exclusion = Exclusion: { $name }
proposal-subject-mandate = New representative: { $name }
proposal-subject-readmission = Readmission: { $name }
proposal-subject-suspension = Suspension: { $name }
proposal-subject-resumption = End of suspension: { $name }
proposal-subject-dismissal = End of mandate: { $name }
proposal-subject-organiser = New organiser: { $name }
proposal-subject-rules = New rules: { $name }
proposal-subject-ballot = Weaker rules for the ballot { $name }
proposal-asks = A proposal needs a second organiser
proposal-reason = Reason: { $reason }
proposal-by = Proposed by { $by }
proposal-approved = Proposed by { $by }, approved by { $approver }
proposal-unopposed = Proposed by { $by }; took effect unopposed, without a second approval
proposal-only-object = You can cancel it but not confirm it: a recent appointment links you to those involved.
proposal-not-independent = An independent organiser must confirm this: one who does not represent the organisation and is not linked to the proposer by an appointment in the last 30 days.
proposal-needed = This takes effect after a second organiser’s approval, or after notice to all participants.
proposal-outdated = This has already happened, so the proposal can only be cancelled.
task-proposals = consider other organisers’ proposals: { $count }
