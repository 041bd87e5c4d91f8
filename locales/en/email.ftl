# Outgoing and incoming email.

email-footer-reply = A question for the organisers? Just reply to this email.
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
email-when = When
email-where = Where
email-greeting = Hello,
# Only Russian emails greet by name.
email-greeting-named = { $gender ->
       *[other] Dear { $name },
    }
email-options = Options
email-signed =
    Kind regards,
    Cluster secretariat
email-signed-by =
    Kind regards,
    { $name }
    Cluster secretariat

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
