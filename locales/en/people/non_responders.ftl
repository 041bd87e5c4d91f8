# Who is silent: phone numbers, reminders, answers that came by another way.

silent-whom-to-phone = <b>Messages do not reach these people. Please phone them: { $count }</b>
    { $lines }
silent-line = { $name }: { $person }, { $phone }
silent-nobody = { $name }: we have no representative and no phone number
silent-more = and { $count } more

silent-button = Who has not answered
silent-list = <b>Have not answered: { $count }</b>
    { $title }
silent-since = Waiting since { $day }.
silent-lost = <b>Please phone: messages do not reach them</b>
    { $lines }
silent-reached = <b>Can answer themselves</b>
    { $lines }
silent-none = Everybody has answered.
silent-about = { $about } — { $who }
silent-line-since = { $who }; waiting since { $day }

silent-remind = Remind: { $count }
silent-reminder-goes = <b>The reminder is being sent</b> to { $people ->
        [one] { $people } person
       *[other] { $people } people
    }.
silent-reminder-waits = <b>It is quiet hours now: the reminder goes out on { $at }</b> to { $people ->
        [one] { $people } person
       *[other] { $people } people
    }.
silent-nobody-to-remind = There is nobody to remind: messages do not reach those who are left, or no answer is expected any more.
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
silent-nothing-to-enter = No more answers can be entered here. This is how things stand now.
silent-answered-itself = This organisation has answered by itself: its answer stands.
silent-entered-already = This answer has already been recorded.

source-phone = by phone
source-letter = by letter
source-paper = on paper
source-button-phone = By phone
source-button-letter = By letter
source-button-paper = On paper
question-source = <b>How did the answer reach you?</b> Press a button or use your own words, for example “in person at a meeting”.
form-name-answer_source = an organisation’s answer
