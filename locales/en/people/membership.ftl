# Suspension, leaving and readmission.

membership-suspend = Suspend
membership-resume = Lift suspension
membership-propose-return = Propose readmission
membership-leave = Leave cluster
membership-leave-yes = Yes, leave the cluster
membership-absent = Inactive organisations

question-suspension = <b>Why is the organisation suspended?</b>
form-name-suspension = suspension
form-send-suspension = Suspend
membership-suspend-sure = <b>Suspend { $name }?</b>
    It will not be able to vote or to reply to invitations and will get no announcements; no one will be responsible for its milestones. Its representatives are warned now; the suspension, like lifting it, needs a second approval.
    Reason: { $reason }
membership-suspended = { $name } is suspended
membership-suspended-body = Reason: { $reason }

    The organisers can end the suspension. If you do not agree, contact the organisers.
membership-resumed = { $name } is an active participant again
membership-resumed-body = Its vote, invitations and announcements are as before.
membership-leave-sure = { $name }: leave the cluster?
membership-leave-sure-note = The organisation will not vote or be invited any more, and someone else will be responsible for its milestones. All its representatives and the organisers will be notified immediately. It can come back by a new application or at an organiser’s proposal; two organisers decide.
membership-left = { $name } has left the cluster
membership-left-body = The decision was made by its main representative, { $by }.
membership-returned = { $name } has been readmitted
membership-returned-body = Its representatives and voting rights have been restored.
membership-absent-list = Inactive organisations
membership-none-absent = All organisations are active.

membership-not-now = This is not possible now: the organisation’s status has changed. Here is the current status.
membership-voting-leaves = Only its main representative can take an organisation out of the cluster. The list of representatives says who that is.
membership-authority-over = Your power of attorney has expired. Enter a new one to decide for the organisation: /desk.

# Excluding a participant.

question-exclusion = <b>Why should the organisation be excluded?</b> The organisation’s representatives and the other organisers will see the reason.
question-inn_again = <b>To confirm, type the INN or name of the organisation</b> you propose to exclude.
label-text = Reason
label-inn_again = INN or name
form-name-exclusion = proposal to exclude a participant
form-send-exclusion = Propose exclusion

exclusion-propose = Propose exclusion
proposal-warning-exclusion = { $name }: the organisers have proposed to exclude this organisation from the cluster
proposal-warning-reason = Reason: { $reason }

    No decision has been made yet. If you disagree, contact the organisers now.
exclusion-done = { $name } has been excluded from the cluster
exclusion-done-body = Reason: { $reason }

exclusion-other-inn = That does not match. Enter the INN or name of { $name }.
exclusion-already-out = The organisation is no longer a participant, so it cannot be excluded. Its history shows what happened.
