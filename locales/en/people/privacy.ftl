# Exporting and erasing personal data.

mydata = Your data
mydata-body = The file has all that we store about you. It opens in any browser.
mydata-open = Download my data
mydata-erase = Erase my data
erase-sure = Withdraw your consent and erase your data?
erase-person-sure = Erase the data of { $name }?
erase-is-final = This cannot be undone.
erase-what-goes = The name, addresses, telephone, position, power of attorney, applications, drafts and correspondence with the organisers are erased at once. The addresses and telephones also go from the organisation’s card, its columns and their history, unless another listed person has them. All roles end, and colleagues in the organisation are told.
erase-contact-goes = ⚠️ The contact for partners of { $organisation } has this surname, email or telephone, and will be cleared too.
erase-contact-quoted = ⚠️ The contact for partners of { $organisation } will be cleared too: { $line }
erase-contact-cleared = The contact for partners of { $organisation } has been cleared
erase-contact-cleared-body = It named somebody whose personal data has been erased. You can enter a new one on the organisation’s card.
data-what-remains = <b>What remains after erasure.</b>
    • Issued minutes and the results of ballots keep the name. Minutes, their notes, resolutions, ballots, dissents and adopted documents stay as they were written, and so do the names of organisations and groups in the activity log.
    • Votes, answers, comments and documents given for an organisation or the cluster stay with it, without the author’s name.
    • A telephone or address that another listed person has too stays. An earlier record of the same person is erased only if nobody signed in with it, it has no role, and it bears one of their names.
    • Other texts, such as comments, announcements and projects, do not change by themselves. The organisers get a list of those with the surname or contacts, and decide what to edit or delete. Scans and most other files are not searched. What was cancelled keeps its words and the reason, but a withdrawn announcement loses the contacts.
    • Messages delivered to others stay with them, and copies are kept for up to 180 days. Other people’s applications, unfinished forms and uploaded lists stay until they are dealt with or expire.
    • The dates of consent stay, without a name. Fingerprints (hashes) of the addresses and telephones stay too: so that a list does not bring the person back unnoticed, stopped mail stays stopped, and the daily limit of messages holds. Those of the words that were found stay until the organisers have checked them.
    • Backups keep everything until they are deleted after 30 days; a failure of the server can delay that. If one is restored, the erasure is repeated. But if the server is lost before the next backup, the data comes back and must be erased again.
erase-yes = Yes, erase
erase-done = Your consent has been withdrawn and your data has been erased
erase-done-note = If you no longer need the messages you have received, delete them yourself. You can come back at any time, by giving your consent again.
erase-last-organiser = The only organiser cannot leave. Appoint another one first.
erase-notice = The representatives of { $organisation } have changed
erase-notice-body = { $role ->
        [main] The main representative’s data has been erased and their role has ended. The organisers will name a new one.
        [representative] A representative’s data has been erased and their role has ended.
       *[contact] A contact’s data has been erased and their role has ended.
    }

# Erasure by staff.

erase-everybody = Personal data
erase-everybody-note = Everybody about whom anything is stored, including applicants and former representatives. If somebody asks to be erased, check whether they have a second record.
erase-everybody-none = Nobody’s data is stored but yours
erase-person-listed = { $organisation }, { $email }
erase-person-former = Formerly: { $organisation }, { $email }
erase-person-unlisted = No organisation, added on { $at }, { $email }
erase-button = Erase
erase-whose = <b>Whose data should be erased?</b>
erase-person-done = The data has been erased.
erase-nothing-left = This data has already been erased or joined to another record.

# What an erasure leaves for staff to judge.

erase-check-task = Personal data has been erased: check the texts that may still have it
erase-check-open = Check the texts
erase-check = Texts to check after an erasure
erase-check-note = These have the person’s surname, a telephone or an email, or came from an imported list. Open each, and edit or delete what is about that person. After an edit, erase the old values in its history too.
erase-check-none = No texts are left to check.
erase-check-history = History · { $record }
erase-check-person = Another record of a person
erase-check-settings = The cluster’s settings
erase-check-done = All checked
erase-check-sure = Leave the remaining texts as they are?
erase-check-sure-note = The task will be closed, and this list cannot be made again.
erase-check-yes = Yes, leave them
erase-check-closed = The texts have been checked.

# The /mydata file. A column is printed only if it has a label here: never give one to a secret.

data-title = Your personal data
data-line = { $label }: { $value }

data-table-people = You
data-table-identities = Your addresses
data-table-former_details = Fingerprints of your former names and contacts
data-table-consents = Consent to data processing
data-table-organisers = Organiser’s rights
data-table-listings = Roles in organisations
data-table-applications = Applications
data-table-invitations = Invitations
data-table-activity = Activity log
data-table-drafts = Unfinished forms
data-table-typed_messages = Recent messages that you can still edit
data-table-text_targets = Screen awaiting your answer
data-table-cards = Messages kept up to date
data-table-outbox = Messages to and about you
data-table-files = Files you sent
data-table-changes = Creating and editing records
data-table-responses = Answers to requests
data-table-meetings = Meetings
data-table-meeting_guests = Invitations to meetings as a guest
data-table-seats = RSVPs and attendance at meetings
data-table-votes = Votes
data-table-dissents = Dissents
data-table-minutes = Issuing and signing of minutes
data-table-action_items = Action items
data-table-reports = Reports on action items
data-table-review_comments = Comments on documents
data-table-inbox_items = Messages to the organisers
data-table-inbox_answers = Answers to messages
data-table-journal = Technical journal
data-table-others = How many other records refer to you

data-column-name = Name
data-column-full_name = Full name for minutes
data-column-language = Language
data-column-address = Email or Telegram ID
data-column-version = Edition of the text
data-column-organisation = Organisation
data-column-meeting = Meeting
data-column-rsvp = Reply to the invitation
data-column-rsvp_at = Replied
data-column-ballot = Ballot
data-column-role = Role
data-column-position = Position
data-column-phone = Telephone
data-column-unconfirmed_email = Email, not confirmed
data-column-power_number = Power of attorney
data-column-power_date = Issued on
data-column-power_until = Valid until
data-column-sent_at = Sent
data-column-choice = Choice
data-choice-secret = secret, not stored with your name
data-column-text = Text
data-column-html = Text
data-column-at = When
data-column-written_at = When
data-column-created_at = Record created
data-column-signed_in_at = First sign-in
data-column-verified_at = Confirmed
data-column-agreed_at = Given
data-column-withdrawn_at = Withdrawn
data-column-listed_at = From
data-column-since = From
data-column-ended_at = Until
