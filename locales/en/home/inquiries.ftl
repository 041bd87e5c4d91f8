# Inquiries to the organisers and their answers.

questions-ask = Ask the organisers
questions-ask-again = Write again
questions-pass-on = Send to organisers
questions-offer = <b>Send this to the organisers?</b>
    <blockquote>{ $text }</blockquote>
questions-offer-is-old = This message has expired. Please send it again.
question-inquiry = <b>Write your message to the organisers.</b> The answer will arrive here.
form-name-inquiry = message to the organisers
questions-asked = <b>Message No. { $number } has been forwarded to the organisers.</b> The answer will arrive here.
questions-written = My messages
questions-list = <b>Your messages to the organisers</b>
    To read an answer, choose your message.
questions-none = You have not written to the organisers yet.
questions-own-line = { $day }: “{ $start }” — { $state ->
        [answered] <b>answered</b>
        [read] read
       *[waits] no answer yet
    }
questions-own = <b>Your message No. { $number }</b>
    { $at }
questions-own-answer = <b>The organisers’ answer</b>, { $at }
    { $answer }
questions-own-read = The organisers have read it. It needed no answer.
questions-own-waits = There is no answer yet. You will get a message when there is one.
questions-not-yours = This is not your message. Here are yours.
questions-for = On behalf of: { $names }.
questions-for-which = If the message is from only one of them, choose it:
questions-words = <blockquote>{ $text }</blockquote>
questions-about = About: { $subject }
questions-enough = { $many ->
        [one] { $many } message of yours has
       *[other] { $many } of your messages have
    } not been answered yet. Wait for an answer to one of them, then write again.
questions-nobody-reads = There is no other organiser yet, so no one could read your message.

questions-card = <b>Message No. { $number } to the organisers</b>
    { $name }, { $organisation }
    { $at }
questions-no-organisation = no organisation yet
questions-quoted = In reply to:
    <blockquote>{ $text }</blockquote>
questions-by-letter = Received by email.
questions-files = { $count ->
        [one] { $count } file
       *[other] { $count } files
    }
questions-files-of = Attachments to message No. { $number }
questions-answer = Answer
questions-read = Mark as read
questions-supplement = Add to the answer
questions-open = View message
questions-to-announcement = View announcement
questions-to-meeting = View meeting
questions-to-ballot = View ballot
questions-to-milestone = View milestone
questions-to-application = View application
questions-needs-none = <b>Read.</b> No answer was needed.
questions-answer-line = <b>Answer:</b> { $name }, { $at }
    { $answer }
questions-answered-by = <b>Answer to message No. { $number }:</b> { $name }, { $at }

    { $answer }
question-inquiry_answer = <b>Your answer on behalf of the organisers:</b> write it in one message. It will be forwarded without your name.
form-name-inquiry_answer = answer to a message
question-inquiry_supplement = <b>What would you like to add?</b> Write it in one message. It will be forwarded without your name.
form-name-inquiry_supplement = addition to an answer
question-inquiry_by_letter = <b>Your answer on behalf of the organisers:</b> write it in one message.
form-name-inquiry_by_letter = emailed answer
form-send-inquiry_by_letter = Send answer
questions-confirm-answer = <b>Your answer to message No. { $number } has not been sent yet.</b> Press “Send answer”, and it will be forwarded without your name.
    <blockquote>{ $text }</blockquote>
questions-answered = <b>The organisers’ answer to your message No. { $number }</b>

    { $answer }
questions-was-read = The organisers have read your message No. { $number }.
questions-you-wrote = You wrote:
    <blockquote>{ $text }</blockquote>
questions-answered-already = This message has already been answered: { $name }. You can add to the answer.
questions-none-such = Message not found. Everything waiting for an answer is here: /desk.
questions-forgotten = The author has withdrawn their consent to data processing, so you can no longer answer.
questions-erased = Message No. { $number } has been erased.
questions-waits = answer message No. { $number }: { $name }
questions-waits-open = Message No. { $number }

# Free messages and edits to submitted messages.

unasked-offer = <b>What is this text for?</b>
    <blockquote>{ $text }</blockquote>
unasked-announce = Make an announcement
unasked-to-colleagues = Send to other organisers
unasked-only-last = Send only the last one
unasked-stands = <b>Your edit was not applied: this message has already been submitted ({ $form }).</b> The original still applies. Use the buttons below to correct it.
