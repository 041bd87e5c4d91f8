# The part of an organisation in the cluster: suspended, ended at its own wish, resumed.

membership-suspend = Suspend
membership-resume = End the suspension
membership-propose-return = Propose to readmit
membership-leave = Leave the cluster
membership-leave-yes = Yes, leave the cluster
membership-absent = Who does not take part now

question-suspension = <b>Why is the organisation suspended?</b> Write the reason in one message.
form-name-suspension = suspension
form-send-suspension = Suspend
membership-suspend-sure = <b>Suspend { $name }?</b>
    It will not be able to vote or to reply to invitations and will get no announcements; nobody will answer for its milestones. Its representatives and the organisers will be told at once. The suspension can be ended at any time.
    Reason: { $reason }
membership-suspended = <b>{ $name } is suspended.</b>
    Reason: { $reason }

    An organiser can end the suspension. If you do not agree, write to the organisers.
membership-resumed = <b>{ $name } takes part in the cluster again.</b> Its vote, invitations and announcements are as before.
membership-leave-sure = <b>{ $name }: leave the cluster?</b>
    The organisation will not vote or be invited any more, and somebody else will answer for its milestones. All its representatives and the organisers will be told at once. It can come back by a new application or at an organiser’s proposal; two organisers decide.
membership-left = <b>{ $name } does not take part in the cluster any more.</b> Its main representative decided so: { $by }.
membership-return-asks = <b>{ $name }: it is proposed to readmit this organisation. A second organiser has to confirm it.</b>
membership-returned = <b>{ $name } takes part in the cluster again.</b> Its representatives and its vote are what they were.
membership-absent-list = <b>Organisations that do not take part now</b>
membership-absent-line = { $name }: { $status }
membership-none-absent = Every organisation takes part: none has left or is suspended.

membership-not-now = This is not possible now: the organisation’s status has changed. Here is how things stand.
membership-voting-leaves = Only its main representative can take an organisation out of the cluster. The list of representatives says who that is.
membership-authority-over = Your power of attorney has run out. Enter a new one to decide for the organisation: /desk.

# Excluding a participant: the proposal, the second organiser's answer, what the representatives are told.

question-exclusion = <b>Why should the organisation be excluded?</b> Write the reason in one message. The organisation’s representatives and the other organisers will see it.
question-inn_again = <b>To confirm, type the INN of the organisation</b> you propose to exclude.
label-text = Reason
label-inn_again = INN
form-name-exclusion = proposal to exclude a participant
form-send-exclusion = Propose the exclusion

exclusion-propose = Propose exclusion
exclusion-asks = <b>{ $name }: it has been proposed to exclude this organisation. A second organiser must confirm.</b>
    Reason: { $reason }
exclusion-warning = <b>{ $name }: the organisers have proposed to exclude this organisation from the cluster.</b>
    Reason: { $reason }

    No decision has been made yet. If you disagree, contact the organisers now.
exclusion-done = <b>{ $name } has been excluded from the cluster.</b>
    Reason: { $reason }

exclusion-other-inn = This is another organisation’s INN. Enter the INN of { $name }, or press “Cancel”.
exclusion-already-out = The organisation is no longer a participant, so it cannot be excluded. Its history shows what happened.
