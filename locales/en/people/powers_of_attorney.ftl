# A power of attorney: it ends, there is a new one, somebody checks it.

power-state = State your authority
power-renew = New power of attorney
power-renew-for = Authority: { $name }
power-welcome-contact = <b>You are now the contact person of { $name }.</b> You can reply to invitations right away. To vote and to check in at a meeting on its behalf, state your power of attorney.
power-welcome-contact-observes = <b>You are now the contact person of { $name }.</b> It is an observer and does not vote. You can reply to invitations right away; to check in at a meeting on its behalf, state your power of attorney.
form-name-power = authority of a representative
form-send-power = Send

power-sent-now = <b>Accepted: you can act for { $name } already.</b> An organiser will check your authority later; if anything is wrong, you will be told.
    { $authority }
power-sent-later = <b>Sent for a check: { $name }.</b> You can act for the organisation as soon as an organiser has checked your authority, at the latest from { $at }.
    { $authority }
power-sent-checked = <b>Sent for a check: { $name }.</b> You can act for the organisation once its main representative or an organiser has checked your authority.
    { $authority }

power-card = <b>Please check the authority of { $name }, { $position }.</b>
    Organisation: { $organisation }
    Telephone: { $phone }
    Authority: { $authority }
power-no-phone = not given
power-accept = Checked
power-refuse = Do not accept
power-scan = <b>Scan of the power of attorney</b>
power-holds-already = It holds already, so that nobody is left without a vote. If you do not accept it, it ends; votes that were cast remain.
power-holds-from = It begins to hold once it is checked, and without a check by itself: { $at }.
power-waits = It begins to hold only once it is checked.
power-was-accepted = Checked by { $name }, { $at }.
power-was-refused = Not accepted by { $name }, { $at }. { $reason }
question-power_refusal = <b>What is wrong with the authority?</b> Write it in one message: it goes to the representative.
form-name-power_refusal = refusal of an authority
power-accepted = <b>Your authority has been checked: { $name }.</b>
    { $authority }
power-refused = <b>Your authority was not accepted: { $name }.</b> Reason: { $reason }
    Please state another one: it is one short form.
power-holds = <b>Your authority holds: { $name }.</b> You can reply to invitations and vote.

power-ends = <b>Your power of attorney from { $name } is valid until { $until }.</b> After that day you cannot vote or register at meetings with it. If there is a new one, enter it now.
power-colleague-ends = <b>A power of attorney ends: { $name }, { $organisation }.</b> It is valid until { $until }. Please issue a new one: the representative can enter it here.
power-people = Representatives
power-ending = <b>Powers of attorney that have run out or soon will</b>
power-ending-line = { $name }, { $organisation }: { $state ->
        [over] ended on { $until }
       *[soon] valid until { $until }
    }
power-none-ending = Every power of attorney is valid for at least two more weeks.

desk-power-ends = enter a new power of attorney from { $name }
desk-power-missing = say by what right you represent { $name }
desk-power-check = check the authority of { $name }
desk-power-open = Check the authority
desk-powers-end = powers of attorney that have run out or soon will: { $count }
desk-powers-open = Powers of attorney

power-none = There is no such power of attorney. Your organisation: /organisation.
power-settled = This authority has been checked already, by { $name }.
power-not-yours = An authority is checked by an organiser who does not represent the organisation, or by its main representative.
