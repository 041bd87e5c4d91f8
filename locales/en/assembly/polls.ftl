# Polls: the form, the notice, the results and entering an answer.

polls = Polls
poll-new = New poll

record-name-poll = Poll
form-name-poll = a new poll
form-send-poll = Send poll
label-poll_question = Question
question-poll_question = <b>Write the question.</b> You can put the options right below it, one per line. For example:

    Which day suits you?
    Tuesday 10:00
    Thursday 15:00
field-poll_question = <b>Question</b>
label-poll_options = Options
question-poll_options = <b>The options or dates,</b> one per line. A single one is added to those already there; a list replaces them. An option that stays, or has one letter corrected, keeps its answers. Put a number that looks like a date in quotes: “1.05”.
field-poll_options = <b>Options or dates</b> One per line. When you edit, an option that stays, or has one letter corrected, keeps its answers. Put a number that looks like a date in quotes: “1.05”.
label-poll_several = Several answers
question-poll_several = <b>Several options can be chosen</b> A poll on dates always allows that.
label-poll_until = Deadline
question-poll_until = <b>When should the poll close?</b> For example, “Friday” or “20 March 12:00”. A new deadline reopens a closed poll.
field-poll_until = <b>When should the poll close?</b> A new deadline reopens a closed poll.
poll-until-usual = A week, or until the last date
poll-needs-options = Give at least two options, one per line.
poll-too-many-options = There are too many options: the limit is { $most }. Combine similar ones and send the list again.
poll-option-too-long = “{ $option }” is longer than { $longest } characters and will not fit on a button. Please shorten it.
poll-same-options = Two options are the same. Remove one and send the list again.
poll-bad-date = “{ $option }” does not read as a future date. Write, for example, “12 March 15:00”, or remove this option.
poll-nobody-to-ask = There is nobody to ask: this body has no members yet.
poll-preview = <b>Check the poll.</b> It goes to { $count ->
        [one] { $count } organisation
       *[other] { $count } organisations
    }.
poll-on-dates = These are dates, so the results will show which would reach a quorum. The answer “None suits” is added for you.
poll-not-a-date = “{ $option }” does not read as a future date, so the results will not show a quorum for each date.

poll-heading = Poll: { $question }
poll-date = { $weekday } { $day }, { $time }
poll-none-suits = None suits
poll-joined = { $first }; { $second }
poll-terms = { $several ->
        [1] Several options can be chosen.
       *[0] One option can be chosen.
    } All participants see the answers by name. The poll closes on { $at }.
poll-tally = <b>{ $option }</b> — { $count }{ $quorate ->
        [1] , enough for a quorum
       *[0] {""}
    }
poll-names = { $more ->
        [0] { $names }
       *[other] { $names } and { $more } more
    }
poll-turnout = Answered: { $count } of { $total }.
poll-quorum = A quorum takes { $quorum } of those with a vote.
poll-own = { $count ->
        [0] { $name }: your answer is awaited.
       *[other] { $name }: your answer is saved. You can change it.
    }
poll-answer-for = For { $name }
poll-answer-of = <b>{ $name }:</b> { $answer }
poll-answers = Who answered what
poll-no-answer = no answer
poll-entered = { $answer } (entered by the organisers)
poll-enter = Enter an answer
poll-correct-entry = Correct the answer
poll-own-answer-stands = { $name } has answered for itself. Only its own people can change that.
poll-no-such-option = That option is gone: the poll was edited. Choose from the present ones.
poll-call-meeting = Call for { $day }

poll-close = Close poll
poll-is-closed = The poll is closed.
poll-closed = The poll “{ $title }” is closed. { $count ->
        [0] No option was chosen.
       *[other] Most answers ({ $count }): { $leaders }.
    }
poll-cancelled-because = <b>This poll was withdrawn.</b> Reason: { $reason }
