# What all records share: editing, removing, history, recall, reminders and the call list.

record-as-text = Copy as text
record-as-text-title = Text to pass on
record-as-text-hint = Copy it and send it to those whom our messages do not reach.
record-text = <pre>{ $text }</pre>
record-open = Open
record-details = Details
record-post-failed = ⚠️ It could not be posted in the group.
record-files = Files
record-file-is-deleted = This file has been deleted.
record-delivery = Delivery to present participants
record-responses = Answers
record-delivered = Delivered
record-sending = Sending to { $count ->
        [one] { $count } organisation
       *[other] { $count } organisations
    }
record-delivered-to-all = Delivered to everybody.
record-delivered-to = { $type ->
        [announcement] Delivered to { $done } of { $total } current { $total ->
            [one] participant
           *[other] participants
        }
       *[other] Delivered to { $done } of { $total }
    }
record-answered = Answered
record-share = { $label } { $done } of { $total }

record-edit = Edit
record-move = { $type ->
        [absentee_vote] Extend
        [poll] Extend
       *[other] Move
    }
record-editing = { $kind }: editing
record-save = Save
record-saved = Saved.
record-edit-sure = <b>Save the change?</b>
    { $title }
record-edit-drops = ⚠️ <b>This will be deleted:</b>
    { $answers }
record-move-sure = { $type ->
        [absentee_vote] <b>Move the deadline?</b>
        [poll] <b>Move the deadline?</b>
       *[other] <b>Move it?</b>
    }
record-moves-to = <b>New date: { $date }</b>
record-goes = { $count ->
        [one] { $count } person
       *[other] { $count } people
    } will get it { $delayed ->
        [0] at once
       *[other] within 10 minutes
    }.
record-goes-to = { $name } will get this message { $delayed ->
        [0] at once
       *[other] within 10 minutes
    }.
record-ask-to-tell = <b>Tell them of the correction?</b>
record-save-and-tell = Correct it and tell them
record-save-silently = Correct it without telling
record-move-and-tell = Move it and tell them
move-give-reason = Give a reason
move-use-as-reason = Use this as the reason
question-move_reason = <b>Why is it being moved?</b>
label-move_reason = Reason for the move
record-changes-told-at = The message about the changes goes at { $time }.
record-changed-meanwhile = <b>Somebody else has just changed “{ $label }”.</b> Keep the new value or answer again. Your version: { $yours }
record-fixed-meanwhile = <b>“{ $label }” can no longer be changed,</b> so your version was not taken: { $yours }
record-changed = Update: { $title }
# $field is the key of the only question whose answer has changed.
record-changed-kind = { $field ->
        [meeting_start] New time
        [meeting_until] New end time
        [meeting_reply_by] New reply date
        [meeting_place] New place
        [meeting_link] New link
        [absentee_open_until] New deadline
        [poll_until] New deadline
        [meeting_format] New format
        [meeting_agenda] The agenda has changed
        [meeting_files] New files
        [poll_question] The question has changed
        [poll_dates] New dates
        [poll_options] New options
       *[other] Update
    }
record-news = <b>{ $news }</b>
record-changed-news = Update
record-changed-subject = { $kind }: { $title }
record-changed-opening = Please note these changes.

record-delete = Delete
record-delete-sure = Delete the { $type ->
        [absentee_vote] ballot
        [action_item] action item
        [agenda_item] agenda item
        [announcement] announcement
        [ballot] ballot
        [body] council or group
        [inbox_answer] answer
        [inbox_item] message
        [listing] person from the list
        [meeting] meeting
        [milestone] milestone
        [organisation] organisation
        [poll] poll
        [report] report
       *[other] record
    }?
record-delete-yes = Delete
record-with-files = Its files will be deleted too: { $names }
record-will-be-recalled = The messages will disappear from the chats where Telegram allows it, and the links will close. Recipients will be told at once.
record-open-items = What is under way in the cluster
record-cannot-be-undone = This cannot be undone.
record-is-permanent = This is final: it can be neither deleted nor cancelled.
record-is-relied-on = It can no longer be deleted: answers or minutes rely on it.
record-deleted = Deleted.
record-is-deleted = This record was deleted on { $at } ({ $kind }).
record-cancel = Withdraw
record-cancelling = { $kind }: withdrawal
question-record_reason = <b>Why are you withdrawing it?</b>

    It stays on record, and recipients will see the reason.
record-cancel-sure = Withdraw “{ $title }”?
record-cancel-yes = Yes, withdraw
record-reason = Reason: { $reason }
record-cancelled = Withdrawn.
plan-cancel = Cancel
plan-cancelling = { $kind }: cancelling
question-plan_reason = <b>Why is it being cancelled?</b>
plan-cancel-sure = Cancel “{ $title }”?
plan-cancel-yes = Yes, cancel it
plan-cancelled = Cancelled.
plan-cancelled-by = Cancelled { $at }, { $name }
record-is-fixed = This can no longer be changed.
record-is-cancelled = This has been cancelled or withdrawn and can no longer be changed.

card-superseded = { $title } — <i>see below</i>
card-unavailable = This has been deleted, or is no longer open to you.
card-changed = This has changed. Open it to read the present text.
card-result-cancelled = ⚠️ <b>A result in this message has been cancelled</b>
card-result-corrected = ⚠️ <b>The count was corrected after this message</b>
card-organisations-answer = Your organisation’s answer: { $answer }
card-colleagues-answer = Answer of { $organisation }: { $answer }
    { $name }, { $at }
card-code-cancelled = ⚠️ The ballot was cancelled
card-see-below = <i>See below</i>
card-news-changed = <b>This has changed since. As it stands now:</b>
card-recounted = The count was corrected. It was: { $earlier }
card-wording-corrected = ⚠️ <b>An editorial correction was made after this message</b>
card-minutes-void = ⚠️ <b>This meeting or ballot has been cancelled</b>
card-minutes-replaced = ⚠️ <b>These minutes have a newer edition</b>
card-minutes-signed = <b>This message is out of date: the latest edition of the minutes is signed</b>

record-placeholder = This message has been recalled.
record-placeholder-replaced = This message has been replaced with a corrected one.
record-recalled-title = Please disregard our message “{ $title }”
record-recalled-news = Recalled
record-recalled-untitled = { $kind } recalled
record-was-sent = We sent you a message on { $at }. { $explanation }
record-recalled = It has been recalled: please disregard it and do not forward it. No reply is needed.
record-no-longer-yours = It no longer concerns you: please disregard it and do not forward it. No reply is needed.
record-file-recalled-title = File recalled: { $title }
record-file-recalled-news = File recalled
record-file-recalled = The file came with the message that we sent you on { $at }. Do not forward it, and delete it if you have saved it. The same message without it follows.
record-recalled-files = { $count ->
        [1] The recalled file is
       *[other] The recalled files are
    } { $names }
recall-progress = Removed from chats: { $removed } of { $total }.{ $waiting ->
        [0] {""}
       *[other] {" "}Queued: { $waiting }.
    }
record-show-recall = Who still has the message
recall-may-still-have = Who may still have it
recall-holder = { $name }, { $organisation }, { $phone }
recall-by-email = an email cannot be deleted; links to deleted files are closed
recall-not-deleted = the message in Telegram could not be deleted

record-history = History
history-title = History of changes
history-created = Created { $at }, { $name }
history-edited = Edited { $at }, { $name }
record-cancelled-by = Withdrawn { $at }, { $name }
history-deleted = Deleted { $at }, { $name }
history-was-now = <b>{ $label }</b>
    Was: { $old }
    Now: { $new }
history-erased = <b>{ $label }</b>: values erased
history-empty = none
history-erase = Erase old values
history-erase-sure = Erase the old values?
history-erase-body = The history will keep only who changed which field, and when.
history-erase-yes = Yes, erase

response-task = { $type ->
        [action_item] Do and report
       *[other] Your answer is awaited
    }
response-task-due = { $type ->
        [absentee_vote] Vote
        [action_item] Do and report
        [announcement] Read
        [meeting] Reply
       *[other] Answer
    } { $deadline }
response-task-button = { $type ->
        [absentee_vote] Vote
        [action_item] Report
        [announcement] Read
       *[other] Answer
    }
response-entered = The organisers entered your answer
response-answer = Answer
response-recorded = Your answer is recorded
response-own-restored = The entered answer is withdrawn, and your earlier one stands
response-entry-undone = The entered answer is withdrawn, so please reply
reminder-title = { $type ->
        [absentee_vote] A reminder to vote
        [action_item] A reminder to report
        [announcement] A reminder of our announcement
        [meeting] Please reply to our invitation
        [poll] A reminder to answer our poll
       *[other] A reminder to reply
    }: { $title }
reminder-news = Please reply { $by }
reminder-late-news = Please reply: it was due on { $day }
reminder-late = The deadline passed on { $day }.
reminder-button = Remind them all
record-remind = { $count ->
        [1] Remind the one yet to answer
       *[other] Remind the { $count } yet to answer
    }
reminder-sent = The reminder has been sent.
reminder-not-now = They were already reminded today, or everybody has answered. You can remind once a day.
call-list-button = Who has not answered
call-list-entered-button = Entered answers
call-list-unreached-button = Who has not got it
call-list-task = { $count ->
        [one] { $count } organisation has
       *[other] { $count } organisations have
    } { $type ->
        [action_item] not reported
        [meeting] not answered the invitation
       *[other] not answered
    }
call-list-task-late = past the deadline
call-list-unreached = Not delivered
call-list-waiting = Still being sent
call-list-silent = Received, but not answered
call-list-entered = Entered by the organisers
call-list-organisation = Organisation
call-list-contact = Whom to call
call-list-how-to-enter = To enter an answer for one of them, press its button.
call-list-found = Found: { $count }
call-list-type-more = These are the first. Type more of the name.
call-list-has-answered = has already answered
call-list-empty = There is nobody to call
call-list-empty-hint = Everybody has got the message, and no answer is missing.
call-list-person = { $person }, { $phone }
call-list-nobody = no representative and no phone number
email-fault-mailbox-full = the mailbox is full; we keep trying
email-fault-deferred = the mail server has put the email off; we keep trying
email-fault-refused = the mail server has refused the email
email-fault-unconfirmed = the mail server never confirmed the email, which may not have arrived
email-fault-bounced = the email came back; the bot’s mailbox has the report
email-fault-with-reply = { $reason } ({ $reply })

pending-whom-to-phone = <b>Please call: messages do not reach { $count } { $count ->
        [one] organisation
       *[other] organisations
    }</b>
    { $lines }
pending-line = { $name }: { $contact }
pending-unreachable = It will not reach { $count ->
        [one] { $count } organisation
       *[other] { $count } organisations
    }. Send them invitation links from “Participants”, or contact them another way.
pending-more = and { $count } more
filing-answered-since = The organisation has since answered itself, and its own answer stands.
