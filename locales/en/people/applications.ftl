# The application form.

menu-apply = Apply to join
menu-own-application = My application
form-name-application = application
form-send-application = Send the application
question-applicant_organisation = <b>What is the organisation called?</b>

    For example: Daisy Medical Ltd
field-applicant_organisation = <b>Organisation’s name</b>

    You can paste all its details here.
question-applicant_full_name = <b>Full name of the organisation</b>
question-applicant_inn = <b>What is your organisation’s INN (taxpayer number)?</b>

    You can paste all its details instead, and skip some questions.
field-applicant_inn = <b>INN</b> (taxpayer number)

    Leave it empty if you paste the company details below.
question-applicant_ogrn = <b>Registration number (OGRN)</b>
question-applicant_kpp = <b>Tax registration code (KPP)</b>
question-applicant_address = <b>Organisation’s address</b>
question-applicant_role = <b>What is its role in the cluster?</b>
question-applicant_specialisation = <b>What does the organisation do?</b>
question-applicant_name = <b>What are your name and position?</b>

    For example: Anna Smith, director
field-applicant_name = <b>Your name</b>
question-applicant_position = <b>Your position</b>
question-applicant_phone = <b>Which number should we call?</b>

    A work number is best. Other organisations will not see it.
question-applicant_email = <b>Your email address, for the organisers</b>
label-applicant_email = Email
label-applicant_organisation = Organisation
label-applicant_full_name = Full name
label-applicant_inn = INN
label-applicant_ogrn = OGRN
label-applicant_kpp = KPP
label-applicant_address = Address
label-applicant_role = Role
label-applicant_specialisation = Specialisation
label-applicant_name = Name
label-applicant_position = Position
label-applicant_phone = Telephone
application-head = The details name: { $head }
application-me = That’s me
application-inn-absent = This has no INN. Send its 10 or 12 digits, or all the company details. If your organisation has none, cancel the application and write to the organisers: they can add you.
application-name-first = Write your name first, then a comma and your position.
application-full-name-kept = What you sent is kept as the full name.
application-full-name-later = The organisers can add the full name once they accept the application.
application-several-inns = These details have several INNs. Send the one that is your organisation’s.
application-inn-wrong = There is a mistake in the INN { $number }: its check digit or its length is wrong. Compare it with the document and correct the number.
application-not-read = This text has neither a name nor a valid INN. Type just the organisation’s name.
application-review = Send the application?
application-edit-company = Company
application-edit-name = My name
application-waits = Your application has been sent
application-waits-body = You will get a message with their decision.
application-add-email = Add an email

# The card.

application-number = Application No. { $number }
application-title = Application No. { $number }: { $name }
application-dated = Application No. { $number } of { $day }
application-of = { $name } · application No. { $number }
application-sent-on = sent { $at }
application-applicant = Applicant
application-reason = Why it was declined
application-status-pending = Awaiting a decision
application-status-accepted = Accepted
application-status-refused = Declined
application-status-withdrawn = Withdrawn
application-open = My application
application-edit = Edit application
application-withdraw = Withdraw application
application-organisation = Open its profile
application-none = There is no such application, or you cannot see it.
application-is-accepted = This application has already been accepted.
application-is-refused = This application has already been declined.
application-is-withdrawn = This application has been withdrawn.

# The decision.

menu-applications = Applications
applications-pending = Applications that await a decision
applications-none = No application awaits a decision
applicants-invite = Invite applications
applicants-invite-toast = Forward this invitation
applicants-invite-copy = Copy this invitation and send it out.
applicants-invitation = { $cluster } invites you to join
applicants-invitation-body = Apply by this link.{ $needs_inn ->
        [True] {" "}You will need your organisation’s INN.
       *[False] {""}
    }
applicants-invitation-website = Without Telegram: { $link }
application-notice = { $name } asks to join
application-decide = Accept this application?
application-prompt = <b>Accept it?</b> { $effect }
application-effect = It gets a vote at once, and the applicant becomes its main representative.
application-authority = <b>As an observer, or with a vote?</b>
application-may-vote = <b>May the applicant vote for this organisation?</b> A representative votes; a contact does not.
application-joined = { $name } has joined
application-person-joined = { $name } has a new person
application-receipt = <b>✓ Accepted{ $status ->
        [votes] , with a vote
        [contact] , with the applicant as a contact
       *[other] , without a vote
    }</b>
application-toast = Accepted
task-application = { $name } asks to join
task-application-button = Review
task-application-sent = Applied on { $day }
application-match = <b>This organisation is already listed: { $name }</b>{ $inn ->
        [none] , without an INN
       *[other] , INN { $inn }
    }.
application-match-votes = It will still have one vote.
application-match-observes = It will remain an observer.
application-match-former = It has left the cluster, and will return with a vote.
application-match-former-authority = This public authority has left the cluster. It returns with a vote, unless you press “Bring it back as an observer”.
application-match-main = { $is_asked ->
        [True] If accepted as a representative, the applicant becomes the main one.
       *[False] The applicant will become its main representative.
    }
application-accept = Accept
application-accept-existing = Accept into this organisation
application-accept-observer = Accept as an observer
application-accept-voter = Accept with a vote
application-accept-representative = Accept as its representative
application-accept-contact = Accept as its contact
application-return-observer = Bring it back as an observer
application-accept-as = Accept as…
application-accept-how = How do you want to accept it?
application-as-observer = An observer, without a vote
application-as-other-voter = A different one, with a vote
application-as-other-observer = A different one, observing
application-as-person = A participant’s representative
application-refuse = Decline
application-write = Write to the applicant
application-changed = The applicant has corrected the application. Read it and decide again.
application-match-changed = The list of organisations has changed. Read the application and decide again.

form-name-application_participant = participant’s representative
form-send-application_participant = Accept
question-applicant_participant = <b>Which organisation does the applicant represent?</b>
label-applicant_participant = Organisation
application-list-sure = Accept { $name } into { $organisation }?
application-as-listed = This person is already listed
application-person-namesake = ⚠️ <b>{ $name } is already listed for { $organisation }.</b> If that is the applicant, press “This person is already listed” on the application, or there will be two of them.
question-applicant_listed = <b>Which of the listed people is the applicant?</b>
label-applicant_listed = Listed person
application-listed-place = The applicant takes the place of { $name }.
application-listed-signed-in = ⚠️ { $name } has already signed in with another account, which will lose this place. Make sure that it is the same person.
application-listed-other-email = ⚠️ The card has the address { $listed }, and the application has { $given }. The card keeps its own, which you can edit there.
form-name-application_refusal = refusal of an application
form-send-application_refusal = Decline the application
application-refuse-sure = Decline this application?
question-application_refusal = <b>Why do you decline?</b>

    The applicant will read this and can correct the application.
form-name-application_message = message to the applicant
form-send-application_message = Send

# Notices.

application-accepted-voter = { $name } is a participant in the cluster, with a vote.
application-accepted-observer = { $name } takes part in the cluster as an observer.
application-accepted = Application accepted. Welcome!
application-describe = Describe your organisation
application-colleague-listed = { $organisation } has a new { $role ->
        [contact] contact
       *[other] representative
    }: { $name }
application-colleague-listed-body = The organisers have accepted this person’s application. If this is a mistake, write to them.
application-refused = Your application to join has been declined
application-refused-body = Reason: { $reason }

    You can correct the application and send it again.
