# Shared messages: errors, pagination, weekdays and time zones.

press-outdated = Nothing was recorded: this has changed since it was shown to you. Check it, and press again.
press-again = A double tap counts once. If you meant two taps, press again.
press-mark-uncounted = Your last mark did not count: the screen had not caught up. Make that mark again, and only then confirm.
confirm-needed = This has further consequences, so it must be confirmed first. Nothing has been changed.
press-marks-changed = Your vote is not cast yet: the screen had not caught up. Check your marks, and press again.
button-expired = This button has expired.
edit-ignored = <b>Your edit changed nothing</b>
    Whatever was saved or sent stays as it was.
edit-included = <b>✓ Your edit is included</b>
edit-replaced = <b>You have replaced that answer since</b>
    Your edit changed nothing.
edit-already-saved = Already saved: your edit changed nothing
edit-correct = Correct it
command-unknown = No such command. Here is the menu.
text-too-long = The text is too long: at most { $limit } characters fit. Shorten it and send it again.
file-wrong-content = “{ $name }” was not accepted: it is a program, or its contents do not match its extension. Save the document again, for example as PDF or XLSX, and resend it. If its announcement or meeting has already gone out, open that, press “Edit” and attach the file there.
file-has-credentials = “{ $name }” was not accepted: it holds a sign-in code or a personal link, with which others could act in somebody else’s name. Remove that and send the file again. If its announcement or meeting has already gone out, open that, press “Edit” and attach the file there.
file-not-received = “{ $name }” could not be fetched from Telegram, although we tried many times. Please send it again. If its announcement or meeting has already gone out, open that, press “Edit” and attach the file there.
file-no-space = “{ $name }” was not saved: the server has no room for it. What you typed is kept. Continue without the file or attach it later, and tell the organisers.
file-waits-for-space = “{ $name }” is not saved yet: the server has no room for it. We will fetch it as soon as there is, so you need not send it again. If it is urgent, tell the organisers.
file-too-large-to-keep = “{ $name }” is larger than 20 MB. The bot can pass it on within Telegram, but cannot read it or show it on the website. If you need that, send a smaller file.
file-not-sent = “{ $name }” could not be sent in Telegram, so a message went without it. Attach the file again, or pass it on in another way.
file-not-posted = The post in the group “{ $group }” went without the file “{ $name }”. Check that the group lets the bot send files and photos.
file-left-out-here = <i>The file “{ $name }” could not be posted in this group.</i>
file-not-sent-to-you = “{ $name }” could not be sent to you here. Ask its author or the organisers to send it again.
file-reply-not-sent = The file that you asked for could not be sent. Ask for it again; if that does not help, tell the organisers.
flood-warning = Too many actions in a row. Wait a minute: there will be no answer until then.
error-reply = <b>That failed, and the fault is ours</b>
    Nothing was changed or lost.

    Please try again. If that does not help, give the organisers the code <code>{ $code }</code>.
error-notice = <b>Error in the bot, code { $code }. Pass it on to whoever maintains the bot.</b>
    Type of error: <code>{ $kind }</code>. Details are in the log under this code. The bot could not answer one person and apologised to them; no data was changed. Errors of this type will not be reported again today.
error-quarantined = <b>The bot skipped an incoming message that made it fail three times.</b>
    The sender got no reply. Give this code to whoever maintains the bot: <code>{ $id }</code>.
error-reply-lost = The bot was restarted and its reply may have been lost. If you came by a link, open it again.
error-reply-refused = Sorry, we could not show you the answer. What you did may have been saved: open the menu and check. If this happens again, give the organisers this code: { $code }.
error-clock-jump = <b>The server clock jumped by { $minutes } min. Tell whoever maintains the bot.</b>
    Ballots and reminders still follow the previous time. Unless the clock returns within { $wait } min, the bot will accept the new time.


lines = { $lines }
joined = { $first } · { $second }
of-total = of { $total }
as-is = { $text }
missing-value = { $variable ->
        [name] name not provided
        [person] name not provided
        [phone] no phone number
       *[other] not provided
    }
phone-with-extension = { $number }, ext. { $extension }
page-earlier = Previous
page-later = Next
page-newer = Newer
page-older = Older
page-earlier-arrow = ←
page-later-arrow = →
page-position = Page { $page } of { $total }
fold-caption = Details
more-button = More…
short-time = { $days_ahead ->
        [-1] yesterday
        [0] today
        [1] tomorrow
       *[other] { $day }
    }, { $time }

# A zone without an abbreviation is shown as its offset from UTC.
zone-asia-novosibirsk = { "" }
zone-europe-moscow = { "" }

day-and-weekday = { $weekday } { $day }
weekday-and-day = { $weekday } { $day }
day-and-time = { $day }, { $time }
until-date = until { $day }
by-date = by { $day }
# $weekday is the ISO number, from 1 for Monday.
until-day = until { $weekday ->
        [1] Monday
        [2] Tuesday
        [3] Wednesday
        [4] Thursday
        [5] Friday
        [6] Saturday
       *[7] Sunday
    } { $day }
# Under a label, such as “Deadline” or “Please reply by”.
due-day = { $weekday ->
        [1] Monday
        [2] Tuesday
        [3] Wednesday
        [4] Thursday
        [5] Friday
        [6] Saturday
       *[7] Sunday
    } { $day }
weekday-1 = Monday
weekday-2 = Tuesday
weekday-3 = Wednesday
weekday-4 = Thursday
weekday-5 = Friday
weekday-6 = Saturday
weekday-7 = Sunday

# Marks a message that may already have been delivered.
delivery-repeat = <i>Repeat: you may have received this message already.</i>

# Stands above buttons that could not be put under the message that was pressed.
delivery-erased = Continued below.
delivery-buttons = The earlier message cannot be changed, so its buttons are here.

# Shown when a file could not be generated.
delivery-too-large = <i>The file is larger than the 50 MB that Telegram allows. { $advice }</i>
delivery-too-large-advice = Download it on the cluster’s website or, if there is none, ask the server’s administrator.
delivery-without-file = <i>The file could not be generated, so here is the same information as text. Request the file again in a few minutes.</i>
daily-quota = You have reached the daily limit for this ({ $limit }). Try again in 24 hours, or ask the organisers.

correction-question = This has consequences. Go on?
correction-yes = Yes, change it
confirm-changed = Something has changed in the meantime. Please check again.
confirm-keep = Keep it
acting-which = For which organisation?
acting-entered = An answer for another organisation is marked as entered by an organiser.
acting-for-nobody = No answer is needed from your organisation here, or you may not answer for it.
