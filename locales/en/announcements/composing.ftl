# Composing, previewing and length limits.

question-announcement = <b>Write the announcement in one message.</b> You can send photos and documents before, with or after the text. You will see a preview first: no one receives it until you confirm.
form-name-announcement = announcement

compose-late = <i>dated { $at }; delivered late</i>
compose-corrected = <i>corrected { $at }</i>
compose-message = { $text }

    { $footer }

compose-next = Next: recipients
compose-rewrite = Edit text
compose-attach = Attach files
compose-drop = Delete
compose-drop-sure = Delete announcement No. { $number }? Its text and files cannot be restored.
compose-drop-yes = Yes, delete it
compose-as-it-was = Announcement No. { $number } has not been changed.
compose-what-for = Is this for announcement No. { $number }?
compose-what-for-body = Your message can be added to the end of the text or replace it completely. No one has received it yet.
compose-add = Add
compose-instead = Replace
compose-neither = Keep unchanged
compose-test = Send me a test
compose-test-comes = A test is on its way to you, exactly as recipients will see it.
compose-was-test = That was a test
compose-was-test-body = The message above is announcement No. { $number } as others will see it; so far only you have received it. Its buttons will work for the people you send it to.

compose-files-need-text = Send some text to go with the files.
compose-too-many-files = An announcement can have up to { $most } { $most ->
        [one] file
       *[other] files
    }. This file was not added; the others are still there.
compose-too-long = The text is too long: { $limit } { $limit ->
        [one] character is allowed
       *[other] characters are allowed
    } here. Make it { $excess } { $excess ->
        [one] character
       *[other] characters
    } shorter, or attach a document.
compose-cut = The text is too long: { $limit } { $limit ->
        [one] character is allowed
       *[other] characters are allowed
    } here. It filled a whole Telegram message, and if the rest arrived as a separate one, that part was not saved. Shorten the whole text and send it as one message, or attach a document.

# Urgency, quiet hours and topics.

topic-general = general
topic-events = events
topic-projects = projects

importance-is-normal = Normal announcement: it will not be delivered during quiet hours (from { $closes } to { $opens } and on days off). Topic: { $topic }.
importance-is-urgent = <b>Urgent announcement:</b> it will be delivered immediately, even at night or at a weekend. Topic: { $topic }.
importance-now-quiet = Quiet hours are in effect: the announcement will go out on { $at }. Those who have chosen to receive announcements at any time will get it immediately.
importance-planned-quiet = The chosen time is within quiet hours: people will receive the announcement on { $at }. For earlier delivery, choose another time, or cancel sending and make the announcement urgent.
importance-muted = { $people ->
        [one] { $people } person has
       *[other] { $people } people have
    } muted this topic and will not get it.
importance-pending = Announcement No. { $number } is waiting for quiet hours to end: people will receive it on { $at }

importance-make-urgent = Mark as urgent
importance-make-normal = Mark as normal
importance-topic = Topic: { $topic }
importance-send-later = Send after quiet hours
importance-which-topic = What is announcement No. { $number } about?
importance-which-topic-body = Anyone who has muted the topic in “Notifications” will not receive it.
importance-sure = Send urgent announcement No. { $number }?
importance-sure-body = { $people ->
        [one] { $people } person
       *[other] { $people } people
    } will receive it immediately, even at night or at a weekend. Use this only for news that cannot wait for working hours.
importance-yes-urgent = Yes, send now

data-announcements = Announcements you wrote
data-announcement = <b>No. { $number }, { $at }</b>
    { $text }
compose-number = <i>Announcement No. { $number }</i>
