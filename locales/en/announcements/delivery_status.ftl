# The report of the delivery: by organisation, whom to phone, the table, the text of a letter.

reports-finished = <b>Sending of announcement No. { $number } has ended.</b>
reports-by-organisation = By organisation
reports-heading = <b>Announcement No. { $number }: who has received it</b>
    The figures are people in each organisation. Anyone who acts for two organisations is counted in both.
reports-counts = { $name }: delivered to { $sent } of { $people }{ $emails ->
        [0] {""}
       *[other] , of these by e-mail: { $emails }
    }{ $waiting ->
        [0] {""}
       *[other] , being sent: { $waiting }
    }{ $blocked ->
        [0] {""}
       *[other] , out of reach: { $blocked }
    }{ $silent ->
        [0] {""}
       *[other] , never logged in: { $silent }
    }{ $failed ->
        [0] {""}
       *[other] , not delivered: { $failed }
    }{ $cancelled ->
        [0] {""}
       *[other] , cancelled: { $cancelled }
    }{ $unsure ->
        [0] {""}
       *[other] , possibly twice: { $unsure }
    }{ $acknowledged ->
        [0] {""}
       *[other] , acknowledged: { $acknowledged }
    }{ $notified }
reports-noted = {""}, noted by an organiser: { $source }

reports-whom = Whom to phone
reports-table = Table (XLSX)
reports-letter = Text for an e-mail

reports-holders = <b>These people still have the earlier text, and it cannot be removed. Please phone them:</b>
reports-holder = { $name }, { $organisation }: { $phone }
reports-holder-told = { $name }, { $organisation }: { $phone } (has received the notice of withdrawal)
reports-holder-chat = { $name }: delete the announcement there yourself
reports-no-phone = we have no phone number
reports-all-holders = Who still has the text
reports-table-caption = Delivery report for announcement No. { $number }: one row per recipient.
reports-sheet = Announcement { $number }
reports-column-organisation = Organisation
reports-column-person = Person
reports-column-state = Status
reports-column-door = Delivered by
reports-column-when = When
reports-column-acknowledged = Acknowledged
reports-column-told = Told some other way
reports-column-told-at = When told
reports-fate-delivered = delivered
reports-fate-twice = delivered, possibly twice
reports-fate-waiting = being sent
reports-fate-blocked = out of reach: messages do not arrive
reports-fate-never-started = never logged in
reports-fate-cancelled = not sent: withdrawn or stopped
reports-fate-failed = not delivered
reports-fate-nobody = not sent: no representative, or the topic is muted

reports-letter-text = <b>Announcement No. { $number }: text for an e-mail</b>

    <pre>{ $text }</pre>
reports-letter-file = { $files ->
        [1] The announcement has an attachment: add it to the e-mail yourself.
       *[other] The announcement has { $files } attachments: add them to the e-mail yourself.
    }

# The button "Acknowledged": who has read an announcement, who has not, the reminder.

acknowledgements-acknowledge = Acknowledged
acknowledgements-done = ✓ Acknowledged: { $day }, { $clock }
acknowledgements-noted = Noted: you have read { $subject }. Thank you.
acknowledgements-noted-before = You have already acknowledged { $subject }.
acknowledgements-owed = Confirm that you have read { $subject }
acknowledgements-shown = The announcement has been sent to you again: it is among your messages.
acknowledgements-withdrawn = This announcement has been withdrawn: there is nothing to acknowledge.

acknowledgements-are-asked = “Acknowledged” button: yes
acknowledgements-are-not-asked = “Acknowledged” button: no
acknowledgements-count = Organisations that have acknowledged it: { $informed } of { $organisations }{ $noted ->
        [0] {""}
       *[other] , of these by word of mouth: { $noted }
    }.
acknowledgements-who-has-not = Who has not acknowledged

announcement-silent = Announcement No. { $number }
acknowledgements-knows = Know of the announcement
acknowledgements-told = <b>An organiser noted that your organisation knows of announcement No. { $number } ({ $at }): { $source }.</b>
acknowledgements-reminder = The organisers ask you to confirm that you have read announcement No. { $number } ({ $at }).
acknowledgements-show = Show the announcement
