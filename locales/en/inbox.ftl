# The inbox: messages to the organisers, and their answers.

## For senders

inbox-write = Write to the organisers
form-name-inbox_item = message to the organisers
form-send-inbox_item = Send
question-inbox_text = <b>Write to the organisers</b>

    You will get their answer as a message.
field-inbox_text = <b>Message</b>
label-inbox_text = Text
question-inbox_files = <b>Files</b>
label-inbox_files = Files
inbox-empty-message = Write a text or attach a file.
inbox-offer = <b>Send this to the organisers?</b>
    So far nobody has received it.
inbox-words-change-nothing = <b>A message is no vote or answer, and changes none.</b> Use the buttons below for that.
inbox-vote-stands = “{ $title }”: the vote that was cast stands.
inbox-answer-stands = “{ $title }”: the earlier answer stands.
inbox-numbered = { $number }. { $text }
inbox-open-request = { $number }. { $type ->
        [meeting] Meeting on { $day }
        [poll] Poll until { $day }
        [ballot] Ballot in the hall
       *[absentee_vote] Ballot until { $day }
    }
inbox-offer-expired = Nobody has received that message, and it is no longer kept. Please write it again.
inbox-unsent = This message has not gone to anybody yet.
inbox-send = Send to the organisers
inbox-tasks = My tasks · { $count }
inbox-sent = <b>The organisers have your message</b>
    Their answer will come here.
inbox-sent-toast = Sent
inbox-sent-from-page = <b>Sent to the organisers.</b>
inbox-not-a-vote = <b>This is not a vote:</b> words cannot cast one. Open the ballot and choose an option.
inbox-to-ballot = Open the ballot
inbox-text-only = We take files, photos and voice messages only from participants, so they were not sent. Write to the organisers in text.
inbox-enough = The message was not sent: too many have come from you within a day. Write again in 24 hours.
inbox-unverified-own = The email has your address, but its sender is not verified. If you did not write it, tell the organisers.
inbox-shortened = This is only the start of the email. All of it is in the file email.txt.
inbox-answer-heading = { $count ->
        [0] Message from the organisers
       *[other] The organisers’ answer
    }
inbox-you-wrote = <b>You wrote</b>
    <blockquote>{ $text }</blockquote>

## For staff

menu-inbox = Inbox
record-name-inbox_item = Message
record-name-inbox_answer = Organisers’ answer
inbox-task = { $count ->
        [one] { $count } message is
       *[other] { $count } messages are
    } waiting for an answer
inbox-task-button = Open the inbox
inbox-task-quote = { $name }: “{ $text }”
inbox-task-sender = { $name } has written
inbox-task-words = “{ $text }”
inbox-none = No new messages
inbox-none-hint = Whatever people write to the organisers comes here: from the chat, the website and email.
inbox-group-open = Waiting for an answer
inbox-group-closed = Closed
inbox-thread = Conversation
inbox-heading = { $count ->
        [0] To { $sender }
       *[other] From { $sender }
    }
inbox-sender = { $name }, { $organisation }
inbox-sender-unverified = { $sender } (not verified)
inbox-no-organisation = no organisation
inbox-only-files = { $kind ->
        [voice] Voice message
        [audio] Audio
        [video] Video
        [video_note] Video message
        [photo] Photo
        [document] File
       *[many] Files
    }
inbox-staff-wrote = Message from the organisers
# It is also given $type, so a type of record can reword it.
inbox-subject = { $kind } “{ $title }”
inbox-subject-application = Application to join
inbox-about = <i>{ $title }</i>
inbox-email-subject = Email “{ $text }”
inbox-files-not-theirs = You can take files out of somebody else’s message, but not add any. Send yours with an answer.
inbox-forwarded = Forwarded from { $author }:
# These stand above what can be read of a message that is neither a text nor a file.
content-contact = Contact:
content-location = Location:
content-poll = Telegram poll:
content-checklist = Checklist:
content-sticker = Sticker:
content-other = A message that the bot cannot show in full. Ask the sender what it held.
inbox-quoted = In reply to:
    <blockquote>{ $text }</blockquote>
inbox-continued = { $text }

    This is only the start.
inbox-read-all = Read it all
inbox-unverified = The sender is not verified
inbox-unverified-hint = Anybody could have written this email. Telephone before you act on it or open its files. An answer goes to the address on the card.
inbox-cannot-vote = This message does not count in the ballot.
inbox-open-ballots = <b>Ballots are open to the sender.</b> This message does not count in them:
inbox-quoted-title = “{ $title }”
inbox-state-open = Waiting for an answer
inbox-state-closed = Closed
inbox-close = Close
inbox-reopen = Reopen
inbox-unfile = Undo the filing
inbox-file-as = File as an answer
inbox-file-as-one = File as the answer of { $name }
inbox-choice = { $option } — { $title }
inbox-filed-as = Filed
inbox-cannot-file = Not filed: the organisation has answered by itself since, or answers are no longer taken.
inbox-reply-goes-to-sender = <i>A reply to this notice goes straight to the person who wrote.</i>
inbox-answer = Reply
inbox-to = To { $name }
form-name-inbox_answer = message from the organisers
form-send-inbox_answer = Send
inbox-answer-review = Send the message?
question-inbox_answer_text = <b>What do you want to write on behalf of the organisers?</b>

    A reply to it will come to the inbox.
label-inbox_answer_text = Text
question-inbox_answer_files = <b>Files</b>
label-inbox_answer_files = Files
inbox-answer-sent = Sent.
inbox-invitation-by-email = The answer was not sent: it would go by email, and the bot never emails an invitation. Edit “Text” to remove the link, and pass it on yourself, from your own mailbox or in a messenger.
inbox-unverified-answer = Your answer was not sent: the sender of the email is not verified. Open the message under “Messages”, “Inbox” and press “Reply”.
