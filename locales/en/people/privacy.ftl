# Exporting and erasing personal data.

mydata = <b>This file contains all the data we store about you.</b>
    { $consents }

    To withdraw your consent and erase your data, press the button below.
mydata-forget = Withdraw consent
forget-sure = <b>Withdraw your consent and erase your data? This cannot be undone.</b>
    Your name, contact details, answers, drafts and the messages sent to you will be erased immediately. Any application under review will be withdrawn and your roles will end; if you hold an organisation’s vote, it will pass to its longest-serving representative.

    What you did for the organisation will remain under a random number, and the number of your applications and unanswered messages will be kept for a day, without your name. We cannot erase the messages you have received: delete them yourself.
forget-yes = Yes, erase
forget-done = <b>Your consent has been withdrawn and your data has been erased.</b>
    If you no longer need the messages you have received, delete them yourself. You can come back at any time: /start.

# Contents of the /mydata file.

kept = Your personal data

kept-person = You
kept-name = Name: { $name }
kept-telegram = Telegram ID: { $address }
kept-email = Email address: { $address }
kept-language = Language: { $language }
kept-role = Your role: { $role }
kept-consent = Consent to the processing of personal data, version { $version }, given on { $at }: { $by }.
kept-by-telegram = Telegram sign-in
kept-by-email = email sign-in

kept-organisations = Organisations you represent
kept-amendments = Your profile edits
kept-amendment = { $at }. { $difference }
kept-powers = Authority details you submitted
kept-power = { $at }: { $authority }
kept-mandates = Mandates that have ended
kept-mandate = { $short_name }, { $ended_at }
    Reason: { $reason }
kept-applications = Your applications
kept-drafts = Drafts
kept-draft = <b>{ $form }</b>
    { $lines }

kept-replies = Your RSVPs
kept-reply = “{ $title }”, { $starts_at }
    { $organisation }: { $answer }. Replied on { $at }.
kept-attendance = Meeting check-ins
kept-registration = “{ $title }”
    { $organisation }: { $mode ->
        [online] online
       *[other] in person
    }, { $at }
kept-wrong-codes = Wrong check-in codes
kept-wrong-code = In a row: { $many }, the last one on { $at }. They stop counting after 12 hours and are deleted when there is a new code.
kept-votes = Your votes
kept-vote = “{ $title }”
    { $organisation }: { $choice }, { $at }
kept-dissents = Your dissenting opinions
kept-dissent = “{ $title }”
    { $organisation }: { $text }
kept-reports = Your milestone reports
kept-report = “{ $title }”
    { $event }

kept-announcements = Announcements you wrote
kept-corrections = Corrections you made to announcements
kept-announcement = <b>No. { $number }, { $at }</b>
    { $text }
kept-acknowledgements = Announcements you acknowledged
kept-acknowledgement = No. { $number }, { $at }
kept-questions = Messages to the organisers, and answers
kept-question = { $asked_at }
    Message: { $text }
    Answer: { $answer }
kept-unanswered = none yet
kept-searches = Your directory searches
kept-search = { $looked_at }: { $words }
kept-acquaintances = Contact requests
kept-contact-asked = { $asked_at }: { $asking } asks { $asked } to get in touch. Message: { $words }
kept-contact-answered = { $asked_at }: { $asking } asks { $asked } to get in touch, you answered
kept-no-words = none

kept-assignments = Your action items
kept-assignment = { $text }
    { $at }

kept-minutes = Your contributions to minutes
kept-minutes-text = “{ $title }”{ $item ->
        [0] { "" }
       *[other] , item { $item }
    }, { $at }
    { $text }

kept-unaddressed = Messages not forwarded to anyone
kept-loose = { $asked_at }
    { $text }

kept-messages = Messages sent to you
kept-message = <b>{ $at }</b>
    { $text }

kept-check = Verification
kept-checksum = Checksum of the text you agreed to (SHA-256). It shows whether the text of the consent has been changed since.
    { $sha256 }
