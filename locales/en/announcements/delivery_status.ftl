# Delivery reports.

reports-finished = <b>Announcement No. { $number } has finished sending.</b>
reports-by-organisation = By organisation
reports-heading = <b>Announcement No. { $number }: who has received it</b>
    The figures are people in each organisation. Anyone who acts for two organisations is counted in both.
reports-counts = { $name }: delivered to { $sent } of { $people }{ $emails ->
        [0] {""}
       *[other] , of these by email: { $emails }
    }{ $waiting ->
        [0] {""}
       *[other] , being sent: { $waiting }
    }{ $blocked ->
        [0] {""}
       *[other] , unreachable: { $blocked }
    }{ $never_started ->
        [0] {""}
       *[other] , never signed in: { $never_started }
    }{ $failed ->
        [0] {""}
       *[other] , not delivered: { $failed }
    }{ $cancelled ->
        [0] {""}
       *[other] , cancelled: { $cancelled }
    }{ $maybe_duplicated ->
        [0] {""}
       *[other] , possibly twice: { $maybe_duplicated }
    }{ $acknowledged ->
        [0] {""}
       *[other] , acknowledged: { $acknowledged }
    }{ $notified }
reports-noted = {""}, noted by an organiser: { $source }

reports-whom = Who to call
reports-table = Table (XLSX)
reports-letter = Email text

reports-holders = <b>These people still have the earlier text, and it cannot be removed. Please call them:</b>
reports-holder = { $name }, { $organisation }: { $phone }
reports-holder-told = { $name }, { $organisation }: { $phone } (has received the notice of withdrawal)
reports-holder-chat = { $name }: delete the announcement there yourself
reports-no-phone = no phone number
reports-all-holders = Who still has the text
reports-table-caption = Delivery report for announcement No. { $number }: one row per recipient.
reports-sheet = Announcement { $number }
reports-column-organisation = Organisation
reports-column-person = Person
reports-column-state = Status
reports-column-door = Channel
reports-column-when = When
reports-column-acknowledged = Acknowledged
reports-column-told = Notified another way
reports-column-told-at = Notified on
reports-fate-delivered = delivered
reports-fate-twice = delivered, possibly twice
reports-fate-waiting = being sent
reports-fate-blocked = unreachable
reports-fate-never-started = never signed in
reports-fate-cancelled = not sent: withdrawn or stopped
reports-fate-failed = not delivered
reports-fate-nobody = not sent: no representative, or the topic is muted

reports-letter-text = <b>Announcement No. { $number }: email text</b>

    <pre>{ $text }</pre>
reports-letter-file = { $files ->
        [1] The announcement has an attachment: add it to the email yourself.
       *[other] The announcement has { $files } attachments: add them to the email yourself.
    }

# Acknowledgements.

acknowledgements-acknowledge = Acknowledged
acknowledgements-done = ✓ Acknowledged: { $day }, { $clock }
acknowledgements-noted = Noted: you have read { $subject }. Thank you.
acknowledgements-noted-before = You have already acknowledged { $subject }.
acknowledgements-owed = Confirm that you have read { $subject }
acknowledgements-shown = The announcement has been resent. Check your messages.
acknowledgements-withdrawn = This announcement has been withdrawn: there is nothing to acknowledge.

acknowledgements-are-asked = “Acknowledged” button: yes
acknowledgements-are-not-asked = “Acknowledged” button: no
acknowledgements-count = Organisations that have acknowledged it: { $informed } of { $organisations }{ $noted ->
        [0] {""}
       *[other] , of these recorded by an organiser: { $noted }
    }.
acknowledgements-who-has-not = Who has not acknowledged

announcement-silent = Announcement No. { $number }
acknowledgements-knows = Already informed
acknowledgements-told = <b>An organiser noted that your organisation is aware of announcement No. { $number } ({ $at }): { $source }.</b>
acknowledgements-reminder = The organisers ask you to confirm that you have read announcement No. { $number } ({ $at }).
acknowledgements-show = Show announcement
