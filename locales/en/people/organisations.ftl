# Organisation profile, representatives and history.

organisation-which = Which organisation would you like to see?
organisation-status = Status
organisation-participation = Participation
organisation-votes = voting participant
organisation-observes = observer, without a vote
organisation-status-confirmed = accepted
organisation-status-suspended = suspended
organisation-status-excluded = excluded
organisation-status-withdrawn = has left

legal-form-ooo = LLC (OOO)
legal-form-nao = Non-public JSC (AO)
legal-form-pao = Public JSC (PAO)
legal-form-ip = Individual entrepreneur
legal-form-ano = Autonomous non-profit (ANO)
legal-form-association = Association (union)
legal-form-fund = Foundation
legal-form-fgbu = Federal institution (FGBU)
legal-form-fgbnu = Research institution (FGBNU)
legal-form-fgbou = Federal university (FGBOU)
legal-form-gbuz = Regional healthcare (GBUZ)
legal-form-gau = Autonomous institution (GAU)
legal-form-gapou = Vocational college (GAPOU)
legal-form-authority = Public authority
legal-form-other = Other

cluster-role-core_manufacturer = Core manufacturer
cluster-role-supplier = Supplier
cluster-role-science = Research
cluster-role-education = Education
cluster-role-medical = Medical organisation
cluster-role-infrastructure = Infrastructure
cluster-role-engineering = Engineering and testing
cluster-role-distribution = Sales and service
cluster-role-finance = Finance
cluster-role-authority = Public authority
cluster-role-association = Industry association

organisation-needs = What do you need?
form-name-needs = organisation’s needs
organisation-representatives = Representatives: { $count }
organisation-people = Representatives
representative-role = Role
representative-source = Source
representative-messages = Messages
representative-channel = { $channel ->
        [telegram] in Telegram
        [email] by email
       *[none] currently unreachable
    }
organisation-contact = Contact person, without authority
organisation-contact-source = Source: { $source }
contact-source-organiser = from an organiser of the cluster
contact-source-list = from a list imported on { $day }
contact-source-console = from a list imported on { $day } by the bot operator
contact-source-added-by = { $origin }, { $name }
representative-main = Main representative
representative-deputy = Deputy
authority-proxy = power of attorney No. { $number } dated { $issued }, valid until { $until }
authority-proxy-unnumbered = power of attorney dated { $issued }, valid until { $until }
authority-expired = { $authority } <b>— expired</b>
authority-unchecked = { $authority } — not checked yet

organisation-history = History
history = { $at }: { $what }.{ $why }{ $by }
history-why = {" "}Reason: { $reason }.
history-by = {" "}Decided by: { $name }
history-applied = applied
history-came = accepted as a participant
history-observes = accepted as an observer
history-votes = given a vote
history-suspended = suspended
history-resumed = suspension ended
history-withdrawn = left the cluster
history-excluded = excluded
history-readmitted = readmitted
organisation-somebody = name erased

organisation-vote-given = { $name } now has a vote
organisation-vote-given-body = Any of the organisation’s representatives can cast it; the last vote counts. It does not apply to ballots that are already open.
organisation-needs-no-vote = This organisation cannot be given a vote: it already has one, or it is not a participant.

organisation-none = You do not represent this organisation. Your own organisation: /organisation.

basis-head = Directly (head or individual)
basis-self = Acts personally
basis-proxy = By power of attorney
basis-contact = No power of attorney
organisation-contact-only = You are listed as the organisation’s contact person, without authority to act for it. To act on its behalf, say on what basis you represent it: “Add your authority”.

# Editing a profile and reviewing amendments.

amendment-correct = Edit profile
amendment-which = What would you like to edit in the profile of { $name }?
amendment-which-note = Offers, needs, specialisation and address change immediately. An organiser checks the name, the numbers, the legal form and the cluster role.
amendment-which-over = The profile changes immediately, and its representatives are notified.
question-card_line = Enter the new value: the new text will replace the old one completely.
question-own_detail = Enter the new value.
form-name-card_line = profile change
form-name-card_line_or_none = profile change
form-name-own_detail = editing details

amendment-line = <b>{ $label }</b>
amendment-now = <b>{ $label } now:</b> { $value }
amendment-put-back = Restore previous text
amendment-not-last = This field has been corrected again since. Earlier values are in the organisation’s history.
amendment-difference = <b>{ $label }</b>
    was: { $was }
    will be: { $becomes }
amendment-change = <b>{ $label }</b>
    was: { $was }
    now: { $becomes }
amendment-waiting = Awaiting review
amendment-accepted = Profile updated: { $name }
amendment-done = <b>Profile updated: { $name }.</b>
    { $difference }
amendment-by-organiser = An organiser has corrected your organisation’s profile: { $name }
amendment-by-organiser-body = { $difference }

    If this is a mistake, correct the profile or contact the organisers.
amendment-sent = <b>Your change has been sent for review.</b>
    { $difference }
amendment-same = Nothing to change: the profile already has this value.

amendment-asks = Please review a profile change: { $name }
amendment-asks-note = Requested by its representative, { $author }.
amendment-accept = Accept
amendment-refuse = Reject
amendment-open-card = Organisation profile
amendment-was-accepted = Accepted by { $name }, { $at }.
amendment-was-refused = Rejected by { $name }, { $at }. { $reason }
question-amendment_refusal = <b>Why are you rejecting this change?</b> Your message will be sent to the person who requested it.
form-name-amendment_refusal = rejecting a profile change
amendment-turned-down = The profile change was not accepted
amendment-turned-down-body = Reason: { $reason }
    { $difference }
amendment-history = { $at }: profile corrected ({ $name }). { $difference }
task-amendment = review a profile change: { $name }, { $label }
task-amendment-open = Review change

amendment-none = Correction not found. Your organisation’s profile: /organisation.
amendment-settled = { $name } has already reviewed this change.
amendment-stale = This field has changed since. Reject the correction, or ask for it to be made again.
amendment-inn-taken = Another organisation of the cluster has this INN: { $name }. Check the number. If the two have merged, contact the organisers.
amendment-conflict = While you were writing, someone else corrected this field: { $name }. It now says “{ $value }”. If yours is right, send it again.

data-organisations = Organisations you represent
data-amendments = Your profile edits
data-amendment = { $at }. { $difference }
