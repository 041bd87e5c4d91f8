# Powers of attorney: expiry, renewal and review.

power-of-attorney-state = Add your authority
power-of-attorney-renew = New power of attorney
power-of-attorney-renew-for = Authority: { $name }
power-of-attorney-welcome-contact = You are now the contact person of { $name }
power-of-attorney-contact-votes = You can reply to invitations right away. To vote and to check in at a meeting on its behalf, add your power of attorney.
power-of-attorney-contact-observes = It is an observer and does not vote. You need no power of attorney to reply to invitations, check in at meetings, comment on documents or state its links.
form-name-power = authority of a representative
form-send-power = Send

power-of-attorney-sent-now = <b>Accepted: you can now act for { $name }.</b> An organiser will check your authority later.
power-of-attorney-sent-later = <b>Sent for review: { $name }.</b> Your authority takes effect by { $at }.
power-of-attorney-sent-checked = <b>Sent for review: { $name }.</b> You can act for the organisation once its main representative or an organiser has checked your authority.

power-of-attorney-card = Please check the authority of { $name }, { $position }
power-of-attorney-accept = Approve
power-of-attorney-refuse = Reject
power-of-attorney-scan = Scan of the power of attorney
power-of-attorney-holds-already = It is already in effect so that the organisation can vote. Rejecting it ends it; votes already cast still count.
power-of-attorney-holds-from = It takes effect once approved, or automatically on { $at }.
power-of-attorney-pending = It takes effect only once approved.
power-of-attorney-was-accepted = Approved by { $name }, { $at }.
power-of-attorney-was-refused = Rejected by { $name }, { $at }. { $reason }
question-power_refusal = <b>What is wrong with the authority?</b> Your answer goes to the representative.
form-name-power_refusal = rejecting a representative’s authority
power-of-attorney-accepted = Your authority has been checked: { $name }
power-of-attorney-refused = Your authority was not accepted: { $name }
power-of-attorney-refused-body = Reason: { $reason }
    Please submit new details.
power-of-attorney-again = Please state your authority again: { $name }
power-of-attorney-again-body = Nobody holds the organisation’s vote now, so two organisers confirm its representative.
power-of-attorney-holds = Your authority is now in effect: { $name }
power-of-attorney-holds-body = You can reply to invitations and vote.

power-of-attorney-ends = Your power of attorney from { $name } is valid until { $until }
power-of-attorney-ends-body = After that day you cannot vote or check in at meetings with it. If there is a new one, enter it now.
power-of-attorney-colleague-ends = A power of attorney is expiring: { $name }, { $organisation }
power-of-attorney-colleague-ends-body = It is valid until { $until }. Please issue a new one: the representative can enter it here.
power-of-attorney-people = Representatives
power-of-attorney-ending = Powers of attorney that have expired or soon will
power-of-attorney-term = { $state ->
        [over] ended on { $until }
       *[soon] valid until { $until }
    }
power-of-attorney-none-ending = Every power of attorney is valid for at least two more weeks.

task-power-of-attorney-ends = enter a new power of attorney from { $name }
task-power-of-attorney-missing = confirm your authority to represent { $name }
task-power-of-attorney-check = check the authority of { $name }
task-power-of-attorney-open = Review authority
task-powers-of-attorney-end = powers of attorney that have expired or soon will: { $count }
task-powers-of-attorney-open = Powers of attorney

power-of-attorney-none = Power of attorney not found. Your organisation: /organisation.
power-of-attorney-superseded = These details have been replaced or requested again: there is no need to review them.
power-of-attorney-settled = { $name } has already reviewed this authority.
power-of-attorney-not-yours = Authority is reviewed by an organiser who does not represent the organisation, or by its main representative. Whoever ended the last mandate leaves the review to another organiser.

data-powers-of-attorney = Authority details you submitted
data-power-of-attorney = { $at }: { $authority }
