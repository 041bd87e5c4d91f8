page-enter = Log in
page-enter-how = Enter your e-mail address. We will send you a link that logs you in.
page-email = E-mail address
page-send-letter = Send me the link
page-letter-sent = We have sent an e-mail to { $address }. The link in it works for { $minutes } { $minutes ->
        [one] minute
       *[other] minutes
    }. If nothing arrives within a few minutes, check your spam folder.
page-letter-wait = An e-mail has just been sent to this address. You can ask for another in a minute.
page-letter-many = No e-mail was sent: this computer has asked for too many. Wait a few minutes and try again.
page-send-again = No e-mail has been sent yet. Check the address and press “Send me the link”.
page-email-other = No e-mail? Check the address
page-send-letter-again = Send it again
page-come-in = Log in
page-come-in-how = You are logging in as { $address }.
page-come-in-name = Participant: { $name }.
page-come-in-yours = If this is not your e-mail address, do not press the button: close the page.
page-link-old = This link has already been used or has expired. Ask for a new one.
page-left = You are logged out. To come back, ask for a new link.
page-my-data = My data
page-leave = Log out
page-menu = Menu
page-desk = My tasks
page-notices = Messages
page-notices-none = No messages yet.
page-file = File
page-file-unasked = The file was not taken: nothing here asks for one now. Open the form that needs it and attach it there.
page-file-other = The file was not taken: it is not what its name says. Save the document again, as a PDF for example, and attach it once more.
page-files-many = The file was not taken: you have sent too many within a day. Go on tomorrow, or send the others to the organisers by e-mail.
page-read-more = Read it all
page-go-on = Continue
page-would-act = To open this, press “Continue”.
page-out-of-date = This page was out of date. Here is what there is now.
page-download = Download { $name }
page-busy = This could not be saved just now. Press again in a minute.
page-without-file = The file could not be made. Try again in a few minutes.
page-letter-subject = Log in to your page
page-letter-body =
    Open this link to log in to your page in the cluster.

    { $link }

    It works once, for { $minutes } { $minutes ->
        [one] minute
       *[other] minutes
    }. If you did not ask for it, do nothing.
page-letter-failed = The e-mail to { $address } could not be sent. Check the address and try again.
page-attached = File { $number }
letter-ending = You can answer on your page: open a link in this e-mail and log in with the same address. There you also choose what is sent to you.
page-filter = Show rows with these words
page-show = Show
page-rows = Rows: { $count }
page-skip = Skip to the content
page-close = Close the menu
page-waiting = { $count ->
    [one] { $count } task
   *[other] { $count } tasks
}
page-until = By { $at }
page-late = Overdue since { $at }
page-notice = Message
page-unfinished = You have not finished: { $form }.
page-find = Find a participant or a section, or write to the organisers
page-find-it = Send
page-sure = One more step
page-answer = Your answer
page-answer-it = Next
page-as-table = Open as a table
page-all-of = All
page-of = What to show
page-excel = Download as Excel
page-notices-all = All messages
page-answer-own = Or answer in your own words
page-opening = Your page
page-opening-how = To open this page, press “Open the page” in the bot’s menu.
page-opening-by-mail = Log in by e-mail
page-opened-late = You could not be logged in: too much time has passed. Close the page and open it from the bot’s menu again.
page-none-such = There is no such page. Check the address, or choose from the menu.
page-files = Files
page-attach = Attach
page-pick = Pick it in the calendar
page-settled = Already settled
page-still-to-press = One step is left: press “{ $label }”.
page-to-card = Open the card, where you can also send reminders
page-new = New
page-about = What it is about
