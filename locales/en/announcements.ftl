# Announcements: the form, the notice, the list and the card.

record-name-announcement = Announcement
search-kind-announcement = Announcements
form-name-announcement = new announcement
form-send-announcement = Send
label-announcement_text = Text
question-announcement_text = <b>What is the announcement?</b>
    Its first line becomes the heading. You can attach files and photos.
field-announcement_text = <b>Text</b> An email gets its greeting and signature automatically.
label-announcement_subject = Subject
question-announcement_subject = <b>Subject</b>

    It heads the announcement and its email. Without one, the opening of the text is used.
label-announcement_files = Files
question-announcement_files = <b>Files</b>
    
    Send documents or photos, up to 20 MB each.
field-announcement_files = <b>Files</b> Documents or photos, up to 20 MB each.
label-announcement_audience = Recipients
question-announcement_audience = <b>To whom?</b>
announcement-audience-everybody = All participants
announcement-audience-0 = Chosen organisations
label-announcement_recipients = Organisations
question-announcement_recipients = <b>Tick the organisations</b>
label-announcement_send_at = When
question-announcement_send_at = <b>When should it be sent?</b>
    
    For example: tomorrow at 10.
field-announcement_send_at = <b>When should it be sent?</b>
label-announcement_confirm = Confirmation of reading
question-announcement_confirm = <b>Ask recipients to confirm reading</b>

    They have three working days. You will see who has not confirmed.
label-announcement_groups = Post in group
question-announcement_groups = <b>Post in the group</b>

    Everybody there can read it, even if they are not in the cluster.
announcement-send-question = Send the announcement?
announcement-two-texts-question = The announcement now has two texts
announcement-added-text = <b>Added at the end:</b>
    <blockquote>{ $text }</blockquote>
announcement-keep-new-text = Keep only the new text
announcement-send-together = Send them together
announcement-offer = <b>What shall we do with this?</b>
    Nobody has got it yet.
announcement-to = { $name }:

announcement-remarks = <i>{ $remarks }</i>
announcement-number = Announcement No. { $number }
announcement-corrected = Corrected on { $at }
announcement-confirm-by = Please confirm by { $at } that you have read this
announcement-confirm = Confirm that you have read it
announcement-confirm-until = Confirmations are awaited { $until }
announcement-acknowledge = I have read it
announcement-enter = Mark as read
announcement-confirm-prompt = <b>Please confirm that you have read this</b> { $by }.
announcement-confirmed = You have marked this as read
announcement-thanks = Thank you, noted
announcement-read-by = Read by
announcement-confirmations-due = Confirmations are due by { $day }.
announcement-reminder-news = Please confirm { $by }
announcement-corrected-news = The announcement’s text is corrected
announcement-corrected-line = <b>The announcement’s text is corrected</b>
    { $line }
announcement-went-unedited = <b>The announcement went with the old text. Correct it?</b>
announcement-line-was = It was: <s>{ $line }</s>
announcement-leave-as-is = Leave it as it is
announcement-text = <b>Text.</b> { $text }
announcement-goes-at = The announcement goes on { $at }
announcement-noted = Marked as read: { $name }.
announcement-undo = Undo

announcement-new = Write an announcement
announcement-write-to = Write
announcements-none = No announcements yet
announcements-none-hint = Whatever the organisers send to your organisation will be here.
announcements-none-staff-hint = Write a text and choose who it is for. We will send it and show you who has got it.
announcement-scheduled = Scheduled
announcement-held = Not sent
announcement-is-held = The announcement has not been sent
announcement-held-why = It was due on { $at } and is over three hours late, so it may be out of date. Send it, reschedule it or delete it.
announcement-reschedule = Reschedule
task-announcement-held = The announcement “{ $title }” has not been sent
announcement-is-sent = The announcement is sent
announcement-cancelled = Withdrawn
announcement-withdrawn = This announcement has been withdrawn
announcement-in-groups = In the group “{ $names }”
announcement-not-yours = This announcement is not addressed to you.
