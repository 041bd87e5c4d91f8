# Inquiries to the organisers and their answers.

inquiry-ask = Ask the organisers
inquiry-ask-again = Write again
inquiry-pass-on = Send to organisers
inquiry-offer = <b>Send this to the organisers?</b>
    <blockquote>{ $text }</blockquote>
inquiry-offer-is-old = This message has expired. Please send it again.
question-inquiry = <b>Write your message to the organisers.</b> The answer will arrive here.
form-name-inquiry = message to the organisers
inquiry-asked = <b>Message No. { $number } has been forwarded to the organisers.</b> The answer will arrive here.
inquiry-written = My messages
inquiry-list = Your messages to the organisers
inquiry-none = You have not written to the organisers yet.
inquiry-own-line = { $day } — { $state ->
        [answered] <b>answered</b>
        [read] read
       *[waits] no answer yet
    }
inquiry-own = Your message No. { $number }
inquiry-own-answer = <b>The organisers’ answer</b>, { $at }
    { $answer }
inquiry-own-read = The organisers have read it. It needed no answer.
inquiry-own-waits = There is no answer yet. You will get a message when there is one.
inquiry-not-yours = This is not your message. Here are yours.
inquiry-for = On behalf of: { $names }.
inquiry-for-which = If the message is from only one of them, choose it:
inquiry-text = <blockquote>{ $text }</blockquote>
inquiry-about = About: { $subject }
inquiry-enough = { $many ->
        [one] { $many } message of yours has
       *[other] { $many } of your messages have
    } not been answered yet. Wait for an answer to one of them, then write again.
inquiry-nobody-reads = There is no other organiser yet, so no one could read your message.

inquiry-card = Message No. { $number } to the organisers
inquiry-from-contact = { $name } (listed contact)
inquiry-no-organisation = no organisation yet
inquiry-quoted = In reply to:
    <blockquote>{ $text }</blockquote>
inquiry-by-email = Received by email. Subject: { $subject }
inquiry-shortened = Not everything is shown: the end of a long text is left out.
inquiry-full-text = { $count ->
        [0] Full text
       *[other] Full text and files: { $count }
    }
inquiry-unverified = email, sender not verified
inquiry-unverified-warning = <b>Sender not verified:</b> anyone could have written this email. Call before acting on it or opening its files.
inquiry-unverified-own = The email has your address, but its sender is not verified, so we do not repeat the text. If you did not write it, tell the organisers.
inquiry-unverified-refused = An email with your address was not forwarded: its sender is not verified. If you wrote it, send it through the bot or the website.
inquiry-files = { $count ->
        [one] { $count } file
       *[other] { $count } files
    }
inquiry-files-of = Attachments to message No. { $number }
inquiry-answer = Answer
inquiry-read = Mark as read
inquiry-supplement = Add to the answer
inquiry-open = View message
inquiry-to-announcement = View announcement
inquiry-to-meeting = View meeting
inquiry-to-ballot = View ballot
inquiry-to-milestone = View milestone
inquiry-to-application = View application
inquiry-needs-none = <b>Read.</b> No answer was needed.
inquiry-answer-line = <b>Answer:</b> { $name }, { $at }
    { $answer }
inquiry-answered-by = <b>Answer to message No. { $number }:</b> { $name }, { $at }

    { $answer }
question-inquiry_answer = <b>Your answer on behalf of the organisers.</b> It will be forwarded without your name.
form-name-inquiry_answer = answer to a message
question-inquiry_supplement = <b>What would you like to add?</b> It will be forwarded without your name.
form-name-inquiry_supplement = addition to an answer
question-inquiry_by_letter = <b>Your answer on behalf of the organisers.</b>
form-name-inquiry_by_letter = emailed answer
form-send-inquiry_by_letter = Send answer
inquiry-confirm-answer = <b>Your answer to message No. { $number } has not been sent yet.</b> Press “Send answer”, and it will be forwarded without your name. Only the text is sent, without files.
    <blockquote>{ $text }</blockquote>
inquiry-answered = The organisers’ answer to your message No. { $number }
inquiry-was-read = The organisers have read your message No. { $number }.
inquiry-you-wrote = You wrote:
    <blockquote>{ $text }</blockquote>
inquiry-answered-already = This message has already been answered: { $name }. You can add to the answer.
inquiry-missing = Message not found. Everything waiting for an answer is here: /desk.
inquiry-no-author = The author has withdrawn their consent to data processing, so you can no longer answer.
inquiry-erased = Message No. { $number } has been erased.
inquiry-pending = answer message No. { $number }: { $name }
inquiry-pending-unverified = answer message No. { $number }: { $name } (sender not verified)
inquiry-pending-open = Message No. { $number }

# Free messages and edits to submitted messages.

free-offer = <b>What is this text for?</b>
    <blockquote>{ $text }</blockquote>
free-announce = Make an announcement
free-to-colleagues = Send to other organisers
free-edit-late = <b>Your edit was not applied: this message has already been submitted ({ $form }).</b> The original still applies. Use the buttons below to correct it.

free-not-sent = Your message has not been sent to anyone.
free-only-this = Only this message will be sent. To send the previous one too, press the button under it.
free-declined = All right, nothing has been sent.
free-welcome = Glad to help! If something awaits your confirmation, use its button.
inquiry-from = From
inquiry-sender = { $name }, { $organisation }
inquiry-sent-at = Sent
