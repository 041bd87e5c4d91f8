# Sign-in methods and message delivery.
menu-account = Account settings
login-methods = Sign-in methods and message delivery
login-name-telegram = Telegram
login-name-email = Email
login-is-chosen = connected, receives messages
login-is-lost = connected, but messages cannot be delivered
login-is-open = connected
login-pages = Website
login-connect-telegram = Connect Telegram
login-prefer-telegram = Notify me in Telegram
login-prefer-email = Notify me by email
login-log-out = Sign out everywhere
login-logged-out = <b>You have been signed out everywhere.</b> To sign in again, request a new link by email.
login-open-telegram = Open Telegram
login-replace-telegram = Change Telegram
login-name = Display name
login-edit-name = Edit my name
login-name-fixed = You were admitted under this name and cannot change it yourself. An organiser can correct a representative’s name.
question-person_name = <b>What is your name?</b> Enter your first and last name, as others will see it.
form-name-person_name = your name

# Linking and removing sign-in methods.
login-method = { $address }: { $state }
login-telegram = Telegram (ID { $address })
login-telegram-named = Telegram (ID { $address }, { $name })
login-email = { $address }
login-connect-email = Connect email
login-replace-email = Change email
login-remove-email = Remove email
login-remove-telegram = Remove Telegram
login-email-unchanged = <b>Signing in as { $email } still works.</b> You can change or remove it under “Settings”, “Account settings”.
link-in-telegram = Open the bot in your own Telegram
link-in-telegram-body = Press “Settings”, “Account settings”, “Connect email” there and enter { $email }. A code will be sent to this address. You have { $minutes } minutes.
    Never share the code: whoever enters it can vote as you.
question-link_email = <b>Which email address do you want to connect?</b> Enter one that only you read. It replaces your previous address, if any.
form-name-link_email = connecting email
form-send-link_email = I agree, send the code
link-warning = <b>Link { $requester } and { $email }?</b>
    Anyone who reads this mailbox will be able to sign in and vote as you. <b>If someone told you to enter this address, stop: it is a scam.</b>
    Email needs a separate consent:
    { $consent }
link-own-address = You have already connected this address. Enter another one.
link-too-many = Too many codes have been requested. Try again in an hour.
link-sent = We are sending an email to { $email }.
question-link_code = <b>Enter the code from the email.</b> Never enter a code that someone sent or read out to you.
form-name-link_code = the code from the email
link-requested = A request to connect your email address
link-code-warning = { $requester } asks to share one account with { $email }. <b>Never give this code to anyone, even an organiser:</b> whoever enters it can act and vote as you. If this is not you, delete this email.
link-code = Code: <b>{ $code }</b>. It is valid for { $minutes } minutes.
link-in-use = { $requester } asks to share one account with { $email }. No code was issued, because this address is already in use. <b>If this is not you, do nothing, whoever asks.</b>
    If it is you, open “Settings”, “Account settings” on the website, press “Connect Telegram” or “Change Telegram” and request the code again. If both accounts have an application or a role, first erase the spare one with /forget.
link-code-format = The code has { $digits } digits. Copy it from the email.
link-code-wrong = Wrong code. Attempts left: { $left }.
link-code-expired = The code is no longer valid. Request a new one.
link-done = { $email } is now connected
link-done-body = The code was entered by { $requester }. If that was not you, open “Settings”, “Account settings” at once, remove the new method and contact the organisers.
link-sign-in-again = Your former address no longer opens your account. Sign out, then sign in as { $email }.
unlink-sure = Remove { $address }?
unlink-sure-note = You will no longer sign in or get messages this way. Invitations created through it will stop working.
unlink-yes = Yes, remove
unlink-done = Sign-in method removed: { $address }
unlink-done-body = Messages no longer go there. If you did not do this, contact the organisers.
unlink-refused = You cannot remove your only sign-in method. A new method can remove an older one after a day.
