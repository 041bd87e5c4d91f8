page-sign-in-title = Sign in
page-sign-in-hint = Enter your email address and we will send you a sign-in link.
page-email = Email address
page-send-email = Send me the link
page-email-sent = We have sent an email to { $address }. The link in it works for { $minutes } { $minutes ->
        [one] minute
       *[other] minutes
    }. If nothing arrives within a few minutes, check your spam folder.
page-email-wait = An email has just been sent to this address. Use the link in it, and check your spam folder. You can ask for another in a few minutes.
page-email-too-many = Too many sign-in emails have been requested. If you have signed in with this address before, yours will still arrive. Otherwise try again in ten minutes.
page-email-down = Our mail server did not send the email. Try again in a few minutes; if it fails again, tell the organisers.
page-send-again = No email has been sent yet. Check the address and press “Send me the link”.
page-email-other = No email? Check the address
page-send-email-again = Send it again
page-login = Sign in
page-login-hint = You are signing in as { $address }.
page-login-name = Participant: { $name }.
page-login-warning = If this is not your email address, do not press the button: close the page.
page-link-expired = This link has already been used or has expired. Request a new one.
page-logged-out = You are signed out. To come back, ask for a new link.
page-my-data = My data
page-logout = Sign out
page-menu = Menu
page-read-more = Read more
page-next = Continue
page-confirm-hint = To open this, press “Continue”.
page-out-of-date = This page was out of date and has been refreshed.
page-download = Download { $name }
page-refused = Request not accepted
page-return = Go back
page-too-large = The text is too long or the files are too large. At a time you can send up to { $characters } characters and { $files } files: 20 MB each, 60 MB in total. Shorten the text or send fewer files.
page-busy = We could not save this. Try again in a minute.
page-without-file = The file could not be generated. Try again in a few minutes.
page-email-subject = Your sign-in link
page-email-body =
    Open this link to sign in to the cluster’s website.

    { $link }

    It works once, for { $minutes } { $minutes ->
        [one] minute
       *[other] minutes
    }. If you did not request it, ignore this email.
page-email-failed = The email to { $address } could not be sent. Check the address and try again.
page-attached = File { $number }
email-footer = To respond, open a link in this email and sign in with the same address.
page-more = More
page-missing = Page not found
page-missing-hint = It may have been removed, or it is not open to you. Check the address, or choose from the menu.
page-unavailable = Page not available
page-forbidden = No access
page-forbidden-hint = This page is not open to your role. If you need it, write to the organisers.
page-home = Home
page-filter = Search this list
page-show = Search
page-no-matches = Nothing found. Try fewer words.
page-skip = Skip to content
page-close = Close menu
page-task-count = { $count ->
    [one] { $count } task
   *[other] { $count } tasks
}
page-unfinished = Unfinished draft: { $form }.
page-search-label = Find a participant or a section, or contact the organisers
page-search-submit = Send
page-confirm-title = One more step
page-login-by-chat-title = Your account
page-login-by-chat = To open this page, press “Open website” in the bot’s menu.
page-files = Files
page-press-to-continue = To continue, press “{ $label }”.
page-about = Subject
