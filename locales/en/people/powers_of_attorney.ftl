# Powers of attorney: expiry, renewal and review.

poa-state = Add your authority
poa-renew = New power of attorney
poa-renew-for = Authority: { $name }
poa-welcome-contact = <b>You are now the contact person of { $name }.</b> You can reply to invitations right away. To vote and to check in at a meeting on its behalf, add your power of attorney.
poa-welcome-contact-observes = <b>You are now the contact person of { $name }.</b> It is an observer and does not vote. You can reply to invitations right away; to check in at a meeting on its behalf, add your power of attorney.
form-name-power = authority of a representative
form-send-power = Send

poa-sent-now = <b>Accepted: you can now act for { $name }.</b> An organiser will check your authority later; if anything is wrong, you will be notified.
    { $authority }
poa-sent-later = <b>Sent for review: { $name }.</b> You can act for the organisation as soon as an organiser has checked your authority, at the latest from { $at }.
    { $authority }
poa-sent-checked = <b>Sent for review: { $name }.</b> You can act for the organisation once its main representative or an organiser has checked your authority.
    { $authority }

poa-card = <b>Please check the authority of { $name }, { $position }.</b>
    Organisation: { $organisation }
    Phone: { $phone }
    Authority: { $authority }
poa-no-phone = not provided
poa-accept = Approve
poa-refuse = Reject
poa-scan = <b>Scan of the power of attorney</b>
poa-holds-already = It is already in effect so that the organisation can vote. Rejecting it ends it; votes already cast still count.
poa-holds-from = It takes effect once approved, or automatically on { $at }.
poa-pending = It takes effect only once approved.
poa-was-accepted = Approved by { $name }, { $at }.
poa-was-refused = Rejected by { $name }, { $at }. { $reason }
question-power_refusal = <b>What is wrong with the authority?</b> Write it in one message: it goes to the representative.
form-name-power_refusal = rejecting a representative’s authority
poa-accepted = <b>Your authority has been checked: { $name }.</b>
    { $authority }
poa-refused = <b>Your authority was not accepted: { $name }.</b> Reason: { $reason }
    Please submit new details.
poa-holds = <b>Your authority is now in effect: { $name }.</b> You can reply to invitations and vote.

poa-ends = <b>Your power of attorney from { $name } is valid until { $until }.</b> After that day you cannot vote or check in at meetings with it. If there is a new one, enter it now.
poa-colleague-ends = <b>A power of attorney is expiring: { $name }, { $organisation }.</b> It is valid until { $until }. Please issue a new one: the representative can enter it here.
poa-people = Representatives
poa-ending = <b>Powers of attorney that have expired or soon will</b>
poa-ending-line = { $name }, { $organisation }: { $state ->
        [over] ended on { $until }
       *[soon] valid until { $until }
    }
poa-none-ending = Every power of attorney is valid for at least two more weeks.

task-poa-ends = enter a new power of attorney from { $name }
task-poa-missing = confirm your authority to represent { $name }
task-poa-check = check the authority of { $name }
task-poa-open = Review authority
task-poas-end = powers of attorney that have expired or soon will: { $count }
task-poas-open = Powers of attorney

poa-none = Power of attorney not found. Your organisation: /organisation.
poa-settled = { $name } has already reviewed this authority.
poa-not-yours = Authority is reviewed by an organiser who does not represent the organisation, or by its main representative.

data-poas = Authority details you submitted
data-poa = { $at }: { $authority }
