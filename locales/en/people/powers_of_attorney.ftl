# Powers of attorney: expiry, renewal and review.

power-state = Add your authority
power-renew = New power of attorney
power-renew-for = Authority: { $name }
power-welcome-contact = <b>You are now the contact person of { $name }.</b> You can reply to invitations right away. To vote and to check in at a meeting on its behalf, add your power of attorney.
power-welcome-contact-observes = <b>You are now the contact person of { $name }.</b> It is an observer and does not vote. You can reply to invitations right away; to check in at a meeting on its behalf, add your power of attorney.
form-name-power = authority of a representative
form-send-power = Send

power-sent-now = <b>Accepted: you can now act for { $name }.</b> An organiser will check your authority later; if anything is wrong, you will be notified.
    { $authority }
power-sent-later = <b>Sent for review: { $name }.</b> You can act for the organisation as soon as an organiser has checked your authority, at the latest from { $at }.
    { $authority }
power-sent-checked = <b>Sent for review: { $name }.</b> You can act for the organisation once its main representative or an organiser has checked your authority.
    { $authority }

power-card = <b>Please check the authority of { $name }, { $position }.</b>
    Organisation: { $organisation }
    Phone: { $phone }
    Authority: { $authority }
power-no-phone = not provided
power-accept = Approve
power-refuse = Reject
power-scan = <b>Scan of the power of attorney</b>
power-holds-already = It is already in effect so that the organisation can vote. Rejecting it ends it; votes already cast still count.
power-holds-from = It takes effect once approved, or automatically on { $at }.
power-waits = It takes effect only once approved.
power-was-accepted = Approved by { $name }, { $at }.
power-was-refused = Rejected by { $name }, { $at }. { $reason }
question-power_refusal = <b>What is wrong with the authority?</b> Write it in one message: it goes to the representative.
form-name-power_refusal = rejecting a representative’s authority
power-accepted = <b>Your authority has been checked: { $name }.</b>
    { $authority }
power-refused = <b>Your authority was not accepted: { $name }.</b> Reason: { $reason }
    Please submit new details.
power-holds = <b>Your authority is now in effect: { $name }.</b> You can reply to invitations and vote.

power-ends = <b>Your power of attorney from { $name } is valid until { $until }.</b> After that day you cannot vote or check in at meetings with it. If there is a new one, enter it now.
power-colleague-ends = <b>A power of attorney is expiring: { $name }, { $organisation }.</b> It is valid until { $until }. Please issue a new one: the representative can enter it here.
power-people = Representatives
power-ending = <b>Powers of attorney that have expired or soon will</b>
power-ending-line = { $name }, { $organisation }: { $state ->
        [over] ended on { $until }
       *[soon] valid until { $until }
    }
power-none-ending = Every power of attorney is valid for at least two more weeks.

desk-power-ends = enter a new power of attorney from { $name }
desk-power-missing = confirm your authority to represent { $name }
desk-power-check = check the authority of { $name }
desk-power-open = Review authority
desk-powers-end = powers of attorney that have expired or soon will: { $count }
desk-powers-open = Powers of attorney

power-none = Power of attorney not found. Your organisation: /organisation.
power-settled = { $name } has already reviewed this authority.
power-not-yours = Authority is reviewed by an organiser who does not represent the organisation, or by its main representative.
