# Announcement list and card.

announcements-list = <b>Announcements</b>
    Choose one to see who has received it, or write a new one.
announcements-none = There are no announcements yet. Press “New announcement” to write the first one.
announcements-row = No. { $number } · { $state } · { $start }
announcements-state-composed = draft
announcements-state-planned = scheduled
announcements-state-sent = sent
announcements-state-withdrawn = withdrawn

announcements-compose = New announcement
announcements-open = View announcement
announcements-back = All announcements
announcements-show = Show text
announcements-refresh = Refresh
announcements-pending-open = Announcement No. { $number }

announcements-composed = <b>Announcement No. { $number } has not been sent to anyone yet.</b> Choose who will receive it.
announcements-planned = <b>Announcement No. { $number } will be sent on { $at }.</b>
announcements-draft = <b>Announcement No. { $number } is ready to send. Check who will receive it.</b>
announcements-sent = <b>Announcement No. { $number } was sent on { $at }.</b>
announcements-withdrawn = <b>Announcement No. { $number } has been withdrawn.</b> It was sent on { $at }.

announcements-is-planned = The announcement is already scheduled. To change it, press “Do not send” first.
announcements-already-sent = The announcement has already been sent. Here is the current status.
announcements-not-sent = The announcement has not been sent to anyone yet: there is nothing to withdraw.
announcements-dropped = This announcement no longer exists: it was deleted. To see the others, press “Announcements” in the menu.
announcements-subject = announcement No. { $number } “{ $start }”
announcements-not-got = This announcement was not sent to you. To contact the organisers about something else, press “Ask the organisers” in the menu.
