# Start, the emailed code, the account page and the link to the website.

start-greeting = Get invitations to meetings, vote and find partners here.
start-before-writing = <b>You can write to the organisers as soon as you consent to the processing of your data.</b> Until then we neither keep nor pass on what you write.
start-consent-above = Consent is given with the button in the message above. If there is none, open the link that brought you here again, or send /start.
start-write-to-operator = Without consent you can contact the data operator: { $operator }, { $address }
start-code-refused = The link did not work. Check it, or ask whoever gave it to you for a new one.
start-short-description = Meetings, voting, the road map and announcements. { $cluster }
start-description = { $cluster }. Here the representatives of organisations hear of meetings, vote and find partners. Press “Start”.

# The account page.
menu-account = Account
account-addresses = Signing in and messages
account-email-missing = Not given
account-telegram-missing = Not connected
account-website = Website
account-website-body = If you signed in on somebody else’s device, sign out of all at once.
account-email = Email
account-telegram = Telegram
account-telegram-id = ID { $id }
account-unreachable = { $address } (messages do not arrive)
account-edit-name = Change name
account-give-name = Give your name
account-name-saved = Your name is saved.
task-own-name = Give your name
task-own-name-why = Other participants will see it
question-own_name = <b>What is your name?</b>

    Write your first name and surname, as others will see them.
form-name-own_name = your name
account-rename-sure = Change your name to { $name }?
account-card-keeps-name = ⚠️ The list of { $organisation }, and so the minutes, will still have you as { $name }. To change that, edit your card in the organisation.
account-add-email = Add email
account-confirm-email = Confirm email
account-change-email = Change email
account-add-telegram = Connect Telegram
account-remove-email = Remove email
account-remove-telegram = Remove Telegram
account-remove-sure = Remove { $address }?
account-remove-effect = You will no longer be able to sign in or get messages that way.
account-remove-yes = Yes, remove
account-removed = You have removed { $address }.
account-last-address = Your only way to sign in cannot be removed. Add another first.
account-sign-out = Sign out everywhere
account-signed-out = You are signed out of the website on all devices.
account-my-data = You can get all that is stored about you in one file.
address-telegram = Telegram (ID { $id })
address-telegram-named = Telegram ({ $name }, ID { $id })

# Proving an email address.
menu-on-the-list = I am listed: enter my email
question-own_email = <b>Write your email address,</b> and we will send a code to it. If you are on the list of participants, use the address on that list.
    Whoever reads that mailbox can sign in and vote as you, so do not use somebody else’s or a shared one.
question-confirm_email = <b>Send a code to confirm your email?</b>
    Whoever reads that mailbox can sign in and vote as you. If it is somebody else’s or a shared one, write another address.
account-offered-email = Address: { $email }
account-send-code = Send the code
form-name-own_email = your email
account-no-email = This cluster has no email. If you are on the list, ask the organisers for an invitation.
account-email-already = { $email } is already your email.
account-email-added = { $email } is confirmed.
account-not-listed = { $email } is confirmed, but it is not on the list of participants.
account-shared-mailbox = { $email } is a shared mailbox, which gets our emails but cannot be used to sign in. Use your personal address, or ask the organisers for an invitation.
code-title = The code from the email
code-field = Code
code-sent = Enter here the code from the email sent to { $email }. It is valid for { $minutes } min. If there is no email, check your spam folder.
code-confirm = Confirm
code-ask-again = Get a new code
code-none = There is no valid code. Ask for a new one.
code-other-way = If the email is late or does not come, ask the organisers or your organisation’s main representative for an invitation: it needs no code.
code-format = The code has { $digits } digits. Copy it from the email.
code-wrong = That is not the code. You have { $left } { $left ->
        [one] attempt
       *[other] attempts
    } left.
code-used-up = That is not the code, and no attempts are left. Ask for a new one.
code-expired = The code is no longer valid. Ask for a new one.
code-cancelled = The text held a sign-in code. We have removed and cancelled it, so that nobody else can use it. Ask for a new one, and enter it where you asked: on the website or in this chat.
code-not-asked-here = This looks like a code from an email, but it does not work here: it has expired, or was asked for on the website. A code works for a short time, and only where you asked for it.
code-too-many = Too many codes have been requested. Enter one that has already come, try again in an hour, or ask the organisers for an invitation.
code-only-if-known = A great many codes are being requested. If your address is on the list, the email should still arrive. If it does not, try again later or ask the organisers for an invitation.
code-email-subject = Your confirmation code for { $cluster }
# bot/lib/vocabulary/people.py recognises these words.
code-email-code = One-time code: <b>{ $code }</b>
code-email-to-sign-in = Enter it on the page of the website where you asked for it.
code-email-to-add = It was requested from { $requester }, to add this address to that account. If that is you, enter the code where you asked for it.
code-email-warning = The code is valid for { $minutes } min. <b>Do not share it with anyone, even the organisers:</b> whoever enters it can vote as you. If you did not ask for it, just delete this email.

# The chat's link to the website.
menu-website = Open the website
search-words-menu-website = site sign log in login
website-link = The button signs you in: once, within { $minutes ->
        [one] { $minutes } minute
       *[other] { $minutes } minutes
    }. Do not forward this message.
website-link-open = Go to the website
long-job = { $job ->
        [merge] Merging is
        [rules] Changing the rules is
        [minutes] Correcting minutes is
       *[form] Writing the texts is
    } easier on the website
long-job-why = { $job ->
        [merge] There you see the whole list at once.
       *[form] There all the fields are on one page.
    }
long-job-open = Open on the website
long-job-continue = Continue here

notice-new-session = A new sign-in to your account
notice-new-session-body = Somebody signed in to the website through { $address }. If it was not you, open your account, remove that way to sign in, and write to the organisers.
notice-address-added = An address was added to your account
notice-address-added-body = The code sent to { $email } was entered from { $requester }, so the two now belong to one account. If it was not you, open your account, remove the address that is not yours, and write to the organisers.
notice-address-removed = This address was removed from the account
notice-address-removed-body = { $address } can no longer sign in or get messages. If you did not do this, write to the organisers.
