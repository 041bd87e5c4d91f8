# Ending and restoring mandates.

mandate-hand-over = Hand over role
mandate-end = End mandate
mandate-end-contact = Remove contact
mandate-give-back = Restore mandate
mandate-verified = Authority checked by { $name }, { $at }.
mandate-serves = Also represents
mandate-whose = <b>{ $name }, { $organisation }</b>
question-mandate_end = <b>Why does this person no longer represent the organisation?</b>
form-name-mandate_end = ending a mandate
form-send-mandate_end = End mandate
mandate-end-sure = <b>End the mandate? { $name }, { $organisation }</b>
    { $then }
    All the organisation’s representatives and the organisers will be notified immediately. The main representative can restore the mandate, or an organiser if no one is left.
    Reason: { $reason }
mandate-end-leaves-none = This is the last representative: no one will be left to act for the organisation.
mandate-end-leaves-no-vote = This is the last representative: no one will be left to act or vote for the organisation.
mandate-end-passes-vote = This is the main representative. { $name } will take over that role.
mandate-end-leaves = { $count ->
        [one] { $count } person will continue to represent the organisation.
       *[other] { $count } people will continue to represent the organisation.
    }

mandate-ended = { $name } no longer represents { $organisation }
mandate-ended-body = Reason: { $reason }
mandate-yours-ended = You no longer represent { $organisation }
mandate-yours-ended-body = Reason: { $reason }

    If this is a mistake, contact your colleagues or the organisers: your mandate can be restored.
mandate-given-back = { $name } represents { $organisation } again
mandate-given-back-body = The mandate applies as before.
mandate-main = Main representative: { $name }.
mandate-has-access = Also has access: { $name }.
mandate-not-accepted = the organisation has a new main representative, who has been asked whether to restore your access
mandate-came-earlier = { $organisation }: is { $name } your colleague?
mandate-came-earlier-body = This person got access to the organisation before you. That access has now ended. If you restore it, they will see, among other things, how the organisation votes.
mandate-readmit = Restore access

mandate-not-yours = Only the organisation’s main representative, or an organiser who does not represent it, can end or restore a mandate. You cannot change your own in this way.
mandate-not-ended = There is nothing to restore: this person already represents the organisation again, or has erased their data.
mandate-over = This person no longer represents the organisation.

review-assigned = { $organisation } is now represented by { $name }
review-assigned-body = Position: { $position }. This was decided by the organisers; the previous representatives’ mandates have ended.

# Handing over the role of main representative.

organisation-hand-over-sure = { $organisation }: hand this role over? { $name } will become the main representative
organisation-hand-over-sure-note = Your colleague has to agree first; until then everything stays as it is. After that the new main representative approves colleagues. You can still cast the organisation’s vote; only the new main representative can hand the role back to you.
organisation-hand-over-yes = Yes, offer the role
organisation-handed-over = { $organisation }: the role has been handed over
organisation-handed-over-body = The main representative is now { $name }.
organisation-nobody-left = { $name } no longer has a representative
organisation-nobody-left-body = The last one has stopped acting for it. Find a replacement: the new representative should press “Apply” and enter the organisation’s INN.
organisation-vote-not-yours = Only the main representative can hand this role over. The list of representatives shows who that is.
organisation-no-such-colleague = The vote cannot be handed to this person: they no longer represent the organisation, or they already have it. Choose someone else from the list.
handover-offered = { $organisation }: the role of main representative has been offered. Your colleague { $name } has to answer
handover-offered-body = Until then you are the main representative.
handover-undo = Withdraw offer
handover-asks = { $organisation }: { $name } asks you to become the main representative
handover-asks-body = You would approve new colleagues.
handover-take = Accept role
handover-decline = Decline
handover-declined = { $organisation }: the main representative stays the same
handover-declined-body = { $name } declined the role; it remains with { $giver }.
handover-undone = { $organisation }: the main representative stays the same
handover-undone-body = { $giver } is no longer handing the role over.
task-handover = accept or decline the role of main representative of { $name }
task-handover-open = Respond to offer

handover-over = This offer no longer stands. The main representative is named in the list of its representatives: /organisation.
handover-not-yours = Someone else has to answer this offer.
handover-one-pending = The role has already been offered to a colleague. Wait for the answer, or withdraw the offer first.

amendment-details = Edit my details
amendment-their-details = Edit details
amendment-which-detail = What would you like to edit?
amendment-which-detail-note = Colleagues and organisers see the new details immediately.
amendment-their-details-done = <b>Details updated.</b>
amendment-details-by-organiser = An organiser has corrected your details
amendment-details-by-organiser-body = If anything is wrong, correct them yourself.
amendment-details-done = <b>Your details have been updated.</b>
amendment-not-you = You can only edit your own details.
data-mandates = Mandates that have ended
data-mandate = { $short_name }, { $ended_at }
    Reason: { $reason }
contact-needs-representative = Only this organisation’s main representative can admit or restore someone. If there is none, its head or someone with a power of attorney must join first.
