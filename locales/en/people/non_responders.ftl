# Non-responders: contacts, reminders and manually entered answers.

silent-whom-to-phone = <b>These people cannot be reached. Please call them: { $count }</b>
    { $lines }
silent-line = { $name }: { $person }, { $phone }
silent-nobody = { $name }: we have no representative and no phone number
silent-more = and { $count } more

silent-button = Awaiting response
silent-list = <b>No response: { $count }</b>
    { $title }
silent-since = Waiting since { $day }.
silent-lost = <b>Unreachable: please call</b>
    { $lines }
silent-reached = <b>Can respond online</b>
    { $lines }
silent-none = Everyone has answered.
silent-about = { $about } — { $who }
silent-line-since = { $who }; waiting since { $day }

silent-remind = Remind: { $count }
silent-reminder-goes = <b>The reminder is being sent</b> to { $people ->
        [one] { $people } person
       *[other] { $people } people
    }.
silent-reminder-waits = <b>Quiet hours are in effect: the reminder goes out on { $at }</b> to { $people ->
        [one] { $people } person
       *[other] { $people } people
    }.
silent-nobody-to-remind = There is no one to remind: messages do not reach those who are left, or no answer is expected any more.
silent-reminded = A reminder was sent on { $at }. You can send the next one an hour later: { $next }.

silent-enter = Enter an answer
silent-choose = <b>Whose answer did you get?</b> Press the number.
    { $title }
silent-entered-before = { $name }: { $answer }
silent-what = <b>What did they answer?</b> { $name }
    { $title }
silent-answer = “{ $answer }”, { $source }
silent-name = { $name } — { $source }
silent-entered = <b>Answer entered. { $name }: { $answer }.</b> The organisation will get a message about it.
silent-entered-lost = <b>Answer entered. { $name }: { $answer }.</b>
silent-nothing-to-enter = No more answers can be entered here. Here is the current status.
silent-answered-itself = This organisation has already responded. Its own answer stands.
silent-entered-already = This answer has already been recorded.

source-phone = by phone
source-letter = by email
source-paper = on paper
source-button-phone = By phone
source-button-letter = By email
source-button-paper = On paper
question-source = <b>How did the answer reach you?</b> Press a button or use your own words, for example “in person at a meeting”.
form-name-answer_source = an organisation’s answer
