# The application form.

menu-apply = Apply to join
menu-own-application = My application
form-name-application = application to join
form-send-application = Send application
question-applicant_organisation = <b>Type your organisation’s name,</b> or paste its company details.
question-applicant_short_name = <b>Organisation’s name</b>
field-applicant_short_name = <b>Organisation’s name</b>
question-applicant_full_name = <b>Full name of the organisation</b>
question-applicant_inn = <b>Taxpayer number (INN).</b> If you have none, write to the organisers: they can add you.
question-applicant_ogrn = <b>Registration number (OGRN)</b>
question-applicant_kpp = <b>Tax registration code (KPP)</b>
question-applicant_address = <b>Organisation’s address</b>
question-applicant_role = <b>Its role in the cluster</b>
question-applicant_specialisation = <b>What does the organisation do?</b>
question-applicant_name = <b>Your name and position.</b> For example: Anna Smith, director.
field-applicant_name = <b>Your name</b>
question-applicant_position = <b>Your position</b>
question-applicant_phone = <b>Your work phone,</b> with + and the country code
label-applicant_organisation = Organisation
label-applicant_full_name = Full name
label-applicant_inn = INN
label-applicant_ogrn = OGRN
label-applicant_kpp = KPP
label-applicant_address = Address
label-applicant_role = Role
label-applicant_specialisation = Specialisation
label-applicant_name = Applicant
label-applicant_position = Position
label-applicant_phone = Phone
application-head = The details name: { $head }
application-me = That’s me
application-inn-wrong = There is a mistake in the INN { $number }: its check digit or its length is wrong. Compare it with the document and correct the number.
application-not-read = This text has neither a name nor a valid INN. Type just the organisation’s name.
application-waits = The organisers have your application
application-waits-body = You will get a message with their decision.
application-add-email-why = Add an email address to get messages without Telegram too.
application-add-email = Add email

# The card.

application-number = Application No. { $number }
application-title = Application No. { $number }: { $name }
application-sent-on = sent { $at }
application-applicant = Applicant
application-reason = Why it was refused
application-status-pending = Awaiting a decision
application-status-accepted = Accepted
application-status-refused = Refused
application-status-withdrawn = Withdrawn
application-open = Open application
application-edit = Edit application
application-withdraw = Withdraw application
application-organisation = Open the organisation
application-none = There is no such application, or you cannot see it.
application-is-accepted = This application has already been accepted.
application-is-refused = This application has already been refused.
application-is-withdrawn = This application has been withdrawn.

# The decision.

menu-applications = Applications
applications-pending = Applications that await a decision
applications-none = No application awaits a decision
applications-none-body = You will get a message when an organisation asks to join the cluster.
application-notice = { $name } asks to join the cluster
application-decide = Accept this application?
application-effect = The organisation gets a vote at once, and the applicant becomes its main representative.
task-application = { $name } asks to join
task-application-button = Review
task-application-sent = Applied on { $day }
application-known-as = The applicant’s account has another name: { $name }.
application-match = <b>This organisation is already listed: { $name }</b>{ $inn ->
        [none] , without an INN
       *[other] , INN { $inn }
    }. Accepting adds no second one: it only fills in what its card lacks.
application-likely-match = { $match } If it is, accept into that organisation: its card gains what it lacks, and no second one appears. If not, accept the applicant as another organisation.
application-match-votes = It will still have one vote.
application-match-observes = It will remain an observer.
application-match-former = It has left the cluster, and will return with a vote.
application-match-listed = The applicant is already listed for it, and keeps their role.
application-match-colleague = The applicant will become a representative and can act for it. { $main } remains the main one.
application-match-main = The applicant will become its main representative.
application-accept = Accept
application-accept-existing = Accept into this organisation
application-accept-as = Accept as…
application-accept-how = How do you want to accept it?
application-namesake = { $name } is already listed.
application-as-observer = An observer, without a vote
application-as-other-voter = A different one, with a vote
application-as-other-observer = A different one, observing
application-as-person = A participant’s representative
application-refuse = Refuse
application-write = Write to the applicant
application-changed = The applicant has corrected the application. Read it and decide again.
application-match-changed = The list of organisations has changed. Read the application and decide again.

form-name-application_participant = participant’s representative
form-send-application_participant = Accept
question-applicant_participant = <b>Which organisation does the applicant represent?</b>
label-applicant_participant = Organisation
application-list-sure = { $name } will represent { $organisation } and can act for it.
form-name-application_refusal = refusal of an application
form-send-application_refusal = Refuse application
application-refuse-sure = <b>Refuse this application?</b> { $title }

    Reason: { $reason }
question-application_refusal = <b>Why do you refuse?</b> The applicant will read this and can correct the application.
form-name-application_message = message to the applicant
form-send-application_message = Send

# Notices.

application-accepted-voter = You represent { $name }, which takes part in the cluster with a vote.
application-accepted-observer = You represent { $name }, which takes part in the cluster as an observer.
application-accepted = Your application is accepted. Welcome to the cluster!
application-no-news = Your organisation has no meeting or ballot at the moment. We will write when there is one.
application-colleague-listed = { $organisation } has a new representative: { $name }
application-colleague-listed-body = The organisers have accepted their application. If this is a mistake, write to them.
application-refused = Your application has been refused
application-refused-body = Reason: { $reason }

    You can correct the application and send it again.
