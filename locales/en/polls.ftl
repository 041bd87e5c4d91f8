# Polls: the form, the notice, the results and entering an answer.

polls = Polls

record-name-poll = Poll
search-kind-poll = Polls
form-name-poll = a new poll
form-send-poll = Send the poll
label-poll_kind = Kind of poll
question-poll_kind = <b>Find a date, or ask an opinion?</b>
poll-kind-date = Poll: find a date
poll-kind-opinion = Poll: ask an opinion
label-poll_body = Recipients
question-poll_body = <b>Whom do we ask?</b>

    The general assembly is every participant, observers included.
label-poll_question = Question
question-poll_question = <b>What are the question and its options?</b>

    One on each line. For example:
    Where shall we hold the exhibition?
    At the technology park
    At the university
field-poll_question = <b>Question</b>
poll-ask-purpose = <b>What is the date for?</b>

    For example: Which day suits you for the strategy workshop?
poll-ask-question-again = <b>How should the question read?</b>
label-poll_dates = Dates
question-poll_dates = <b>Which dates do you offer?</b>
    
    One on each line. For example:
    tomorrow at 10:00
    in a week at 15:00
field-poll_dates = <b>Dates</b> One on each line, such as “in a week at 15:00”.
label-poll_options = Options
question-poll_options = <b>What are the options?</b>

    One on each line.
poll-options-how-to-add = A single line is added to these; a list replaces them.
label-poll_anonymity = Anonymity
question-poll_anonymity = <b>With names, or anonymous?</b>
    
    If anonymous, you see who has answered, but not how. The totals come after the close, if at least three different people answer, not counting organisers.
poll-anonymity-named = With names
poll-anonymity-anonymous = Anonymous
label-poll_several = Allow several
question-poll_several = <b>Several options can be chosen</b>
label-poll_until = Deadline
question-poll_until = <b>When should the poll close?</b>

    Type a date or, for example, “in a week” or “tomorrow at 12:00”.
field-poll_until = <b>When should the poll close?</b>
poll-until-usual = Up to five working days
poll-needs-options = At least two options are needed. Send them all at once, one on each line.
poll-too-many-options = There are too many options: the limit is { $most }. Combine similar ones and send the list again.
poll-option-too-long = “{ $option }” is longer than { $longest } characters. Shorten it and send the list again.
poll-same-options = Two options are the same. Remove one and send the list again.
poll-bad-date = “{ $option }” does not read as a future date. Send the dates again, one on each line. An example of a date: “in a week at 15:00”.
poll-nobody-to-ask = There is nobody to ask: this council or group has no members yet.
poll-review = Send the poll?
poll-to = { $body }:
poll-edit-drops = ⚠️ <b>{ $count ->
        [one] { $count } organisation loses its answer
       *[other] { $count } organisations lose their answers
    }.</b> A corrected option counts as a new one, even after a typo. We will explain that, and ask again.
poll-edit-leaves-out = ⚠️ <b>{ $count ->
        [one] { $count } organisation loses its answer,</b> since it is
       *[other] { $count } organisations lose their answers,</b> since they are
    } no longer asked.
poll-answer-dropped = The organisers changed the options, so your mark was removed. Please answer again.

poll-kind-dates = Choosing a date
poll-kind-opinions = Asking an opinion
poll-state-open = Poll open
poll-state-closed = Poll closed
poll-state-cancelled = Poll withdrawn
poll-why-cancelled = Why the poll was withdrawn
poll-is-by-name = Answers are shown by name
poll-is-anonymous = The poll is anonymous: organisers see who has answered, but not how
poll-totals-follow = The totals are shown after the close, if at least three people answer, not counting organisers.
poll-too-few-answers = The totals are not shown: fewer than three people answered, not counting organisers.
poll-can-have-no-totals = ⚠️ <b>Nobody will see the totals, not even you.</b> They need three people from three organisations, not counting organisers, and fewer are asked.
poll-would-have-no-totals = ⚠️ <b>Nobody will see the totals, not even you:</b> fewer than three people have answered so far, not counting organisers.
poll-closes-too-late = ⚠️ The poll closes only on { $at }, and its first date is { $day }. Choose an earlier deadline to have the answers in time.
poll-anonymous-is-awaited = An anonymous poll awaits your answer: “{ $question }”
poll-reply-is-by-name = ⚠️ <b>A message is not anonymous, and does not count in the poll.</b> The organisers see it with your name. The poll itself is answered only with its buttons.
poll-email-reply-is-by-name = { email-answer-can-change }. Please use the buttons: a reply to this email reaches the organisers with your name, and is not counted
poll-given-by-another = <b>Somebody else has answered for your organisation.</b> If you choose now, your answer replaces that one.
poll-answered-meanwhile = Nothing was recorded: somebody else has answered for your organisation. You can replace that answer on the poll’s card.
poll-not-shown-by-link = An email can be forwarded, so you see your marks only after signing in
poll-date = { $weekday } { $day }, { $time }
poll-none-suits = None of these
poll-terms = { $several ->
        [1] You can choose several options.
       *[0] You can choose one option.
    } { $anonymous ->
        [1] The poll is anonymous.
       *[0] All participants see the answers by name.
    } The poll is open until { $at }.

poll-prompt-dates = Mark every date that suits you
poll-prompt-several = Mark all that apply
poll-prompt-one = Choose one option
poll-awaits-answer = Please answer. Your choice is saved as soon as you press it.
poll-receipt = <b>The answer is saved.</b> You can change it until the poll closes.
poll-open-until = Poll open { $until }
poll-prompt-sentence = { $prompt }.
poll-seen-by-name = Participants see the answers by name.
poll-suits-you = You can make { $dates }
poll-your-answer = Your answer: { $answer }
poll-your-answer-for = Your answer for { $name }: { $answer }
poll-answer-named = { $name }: { $answer }
poll-option-numbers = { $count ->
        [1] option
       *[other] options
    } { $numbers }
poll-how-to-change = { $several ->
        [1] You can mark more. Press again to remove a mark.
       *[0] You can change it until the deadline.
    }
poll-answer-recorded = Answer recorded
poll-mark-removed = Mark removed
poll-other-organisation = For another organisation
poll-answer-for-each = Answer for each of your organisations
poll-answer-of = The answer of { $name }
poll-own-answer-stands = { $name } has answered for itself. Only its own people can change that.
poll-no-such-option = That option is gone: the poll was edited. Choose from the present ones.

poll-results = Answers
poll-no-answers-yet = Nobody has answered yet
poll-results-follow = The results will appear here with the first answer.
poll-no-answers = Nobody answered this poll
poll-answered = Answered
poll-turnout = { $count } of { $total } answered.
poll-turnout-so-far = { $count } of { $total } { $count ->
        [one] has
       *[other] have
    } answered.
poll-unmarked = No votes: { $options }
poll-numbered = <b>{ $number }.</b> { $option }
poll-of-organisations = of { $total } { $total ->
        [one] organisation
       *[other] organisations
    }
poll-names = { $more ->
        [0] { $names }
       *[other] { $names } and { $more } more
    }

poll-best-date = The best date is { $day }
poll-best-date-so-far = The best date so far is { $day }
poll-no-best-date = No date suits those who answered
# $weekday is the ISO number, from 1 for Monday.
poll-on-weekday = on { $weekday ->
        [1] Monday
        [2] Tuesday
        [3] Wednesday
        [4] Thursday
        [5] Friday
        [6] Saturday
       *[7] Sunday
    }
poll-at-time = { $day } at { $time }
poll-best-attendance = { $count ->
        [one] { $count } organisation
       *[other] { $count } organisations
    } can come { $when }.
poll-best-tied = Just as good: { $dates }.
poll-call-meeting = Call for { $day }
poll-call-meeting-on = Call a meeting on { $day } { $month }
poll-call-meeting-at = Call for { $day } { $month }, { $time }
poll-open-meeting = Open the meeting
poll-has-meeting = The meeting of the poll “{ $question }” has already been called.
poll-staff-set-date = The organisers will set the date.
poll-what-next = What comes next
poll-closes-itself = At the deadline the poll closes, and everybody gets the outcome.

poll-answers = Who answered what
poll-who-answered = Who has answered
poll-has-answered = has answered
poll-grid = Who can come when
poll-organisation = Organisation
poll-own-name = <b>{ $name } (you)</b>
poll-can-come = Can come
poll-suits = suits
poll-does-not-suit = does not suit
poll-no-answer = no answer
poll-entered = entered by the organisers
poll-silent = { $count ->
        [one] { $count } organisation has
       *[other] { $count } organisations have
    } not answered: { $names }.
poll-find-organisation = Find an organisation
poll-how-to-enter = To enter an organisation’s answer, choose it in the list.
poll-enter = Enter an answer
poll-correct-entry = Correct the answer

poll-close = Close and tell everybody
poll-close-without-totals = Close without totals
poll-close-sure = Close the poll?
poll-cannot-reopen = It is anonymous, so it cannot be opened again.
poll-is-closed = The poll is closed.
poll-closed = The poll “{ $title }” is closed. { $outcome }
poll-outcome = The outcome
poll-nothing-chosen = No option was chosen.
poll-leader = “{ $option }” got the most votes ({ $count }).
poll-leaders = These options got the most votes ({ $count } each): { $options }.
