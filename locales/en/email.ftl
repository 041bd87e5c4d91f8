# Outgoing and incoming email.

email-footer-reply = A reply to this email goes to the secretariat.
email-from-stranger-subject = Your email was not forwarded
email-from-stranger =
    We do not recognise this address, so your email has not been forwarded or stored.

    If you take part in the cluster, write from the address at which you get our emails. If you do not yet, sign in to the website: { $address }
email-unreadable = <b>An incoming email was not passed on.</b> It may be too large, damaged, automatic, unverified or over its sender’s limit. Such emails are flagged in the cluster’s mailbox: read them there. This notice will not be repeated today.
email-files-resend = Files not passed on: { $files }. They are too large or too many, their contents do not match their extension, or they hold a sign-in code or a personal link. Remove such codes and links, save the files again, for example as PDF, and send them separately.
email-files-refused = Files over the limit or with suspicious contents: { $names }. They remain in the cluster’s mailbox.

## The layout

email-kind-notice = Notice
email-kind-invitation = Invitation
email-kind-reminder = Reminder
email-deadline = Deadline
email-on-behalf-of = On behalf of
email-when = When
email-where = Where
email-greeting = Hello,
# Only Russian emails greet by name.
email-greeting-named = { $gender ->
       *[other] Dear { $name },
    }
email-files = Files
email-options = Options
# $type is the type of record that the email is about.
email-vote-button = { $type ->
        [poll] Answer
       *[other] Vote
    }
email-if-links-fail = If the links do not open, write to us in a reply to this email.
email-signed =
    Kind regards,
    Cluster secretariat
email-signed-by =
    Kind regards,
    { $name }
    Cluster secretariat

## Subjects and titles that only an email has

email-subject-vote = Vote by { $day }: { $questions }
email-subject-results = Results of the vote: { $questions }
email-subject-poll = Poll until { $day }: { $question }
email-title-code = Confirmation code
email-title-vote-receipt = Vote counted: { $question }
email-title-vote-taken-back = Entered vote withdrawn: { $question }
email-title-vote-replaced = Your vote was replaced: { $question }
email-title-response-entered = Your answer was entered: { $title }
email-title-entry-undone = Entered answer withdrawn: { $title }
email-title-body-members = Change of members: { $name }
email-title-body-dissolved = Body dissolved: { $name }
email-title-body-deleted = A body of the cluster was deleted
email-title-project-left = Change of a project’s participants: { $title }
email-title-draft = New draft: { $title }
email-title-review = Review of a document: { $title }
email-title-inbox-receipt = The secretariat has received your email
email-title-file-not-saved = File not saved: { $name }
email-title-file-not-sent = A file could not be sent
email-title-problem = A technical problem in the cluster
email-subject-minutes = { $minutes }: { $title }
email-subject-minutes-reminder = Reminder: the minutes await your signature — { $title }
email-minutes-opening = Here are the minutes: { $title }.
email-results-opening = Here are the results of the vote.
email-welcome-opening = Your address is now in the cluster’s register of participants.
email-review-opening = We ask you to read the document and send your comments.
email-link-opening = Here are the details of a link between your organisation and another participant.
email-code-opening = Here is the code to confirm that this address is yours.
email-poll-opening = We ask your organisation to answer this question.

## The footer, and stopping the mail

email-listed-by = { $name } listed your address for { $organisation }.
email-listed = Your address is on the cluster’s list for { $organisation }.
email-stop-not-me = Not me / stop these emails
email-stop = Stop these emails
email-stop-title = Stop these emails?
email-stop-text = The cluster’s emails to { $address } will stop, including meeting notices and ballots. The organisers will see that this address is closed.
email-stop-confirm = Stop these emails
email-stopped-title = No more emails
email-stopped-text = We no longer write to { $address }. If you change your mind, sign in on the website with this address, and the emails will resume.
email-stop-invalid = This link no longer works. If emails still arrive, use the link in the latest one.
email-stopped-task = The owner of { $address } has stopped our emails
email-bounced-task = The address { $address } does not exist
email-closed-task-hint = enter another address, or remove the person from the list
email-closed-open = Correct the address

## Seeing an email before it is sent

email-resent = This is a corrected email. It replaces the one that we sent you earlier.

email-preview-button = Preview the email
email-preview-title = This is how the email will look
email-preview-unsent = Nothing has been sent yet. Links do not work in the preview.
email-preview-by-email = { $count ->
        [one] { $count } person gets
       *[other] { $count } people get
    } it by email
email-preview-by-chat = { $count ->
        [one] { $count } person gets
       *[other] { $count } people get
    } a message in Telegram
email-preview-later = It goes out later: { $when }
email-preview-to = First recipient
email-preview-subject = Subject
email-preview-send = Send
email-preview-chat-title = This is how the message will look
email-preview-chat = Nothing has been sent yet. There will be no emails: all recipients use Telegram.
email-preview-nobody = There will be no email: right now there is nobody to send it to.
email-preview-silent-edit = There will be no email about this edit. To send one, change something and choose to tell the recipients.

## The page of an emailed link

email-link-needs-code = You need to sign in for this. We will send a code to the address that received the email.
email-link-send-code = Send me the code
email-link-code-follows = We will send a sign-in code to the address that received the email.
email-link-code-hint = If an action needs you to sign in, we will send a code to the address that received the email.
