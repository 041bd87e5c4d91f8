command-poll = ask participants a quick question
poll-new = New poll
form-name-poll = a new poll
question-poll = <b>The question and its options,</b> one per line. For example:

    Which day suits you?
    Tuesday 10:00
    Thursday 15:00
poll-needs-options = Put the question on the first line and at least two options below it, one per line.
poll-nobody-to-ask = There is nobody to ask yet: the cluster has no participants.

poll-head = Poll: { $question }
poll-day = { $weekday ->
    [1] Mon
    [2] Tue
    [3] Wed
    [4] Thu
    [5] Fri
    [6] Sat
   *[7] Sun
    } { $day } { $month ->
    [1] January
    [2] February
    [3] March
    [4] April
    [5] May
    [6] June
    [7] July
    [8] August
    [9] September
    [10] October
    [11] November
   *[12] December
    }
poll-day-and-time = { $day }, { $time }
poll-joined = { $first }; { $second }
poll-on-dates = These are dates, so the results will show which would reach a quorum.
poll-not-a-date = “{ $option }” does not read as a future date, so the results will not show a quorum for each date.
poll-terms = { $several ->
    [1] Several options can be chosen.
   *[0] One option can be chosen.
    } All participants see the answers by name. The poll closes on { $at }.
poll-recipients = It goes to { $count ->
    [one] { $count } organisation
   *[other] { $count } organisations
    }: all participants, including observers.
poll-send = Send poll
poll-allow-several = Allow several answers
poll-allow-one = Allow only one answer
poll-edit = Edit text
poll-sent = The poll has been sent.
poll-already-sent = The poll has already been sent.

poll-tally = <b>{ $option }</b> — { $count }
poll-tally-quorum = <b>{ $option }</b> — { $count }, enough for a quorum
poll-names = { $more ->
    [0] { $names }
   *[other] { $names } and { $more } more
    }
poll-turnout = Answered: { $count } of { $total }.
poll-turnout-and-quorum = { $turnout } A meeting’s quorum is { $quorum }, not counting observers.
poll-own-pending = { $name }: your answer is awaited.
poll-own-saved = { $count ->
    [0] { $name }: nothing is marked.
   *[other] { $name }: your answer is saved. You can change it.
    }
poll-chosen = ✓ { $option }
poll-answer-for = For { $name }
poll-other-organisation = Other organisation
poll-not-asked = You cannot answer this poll for that organisation.
poll-answers = Who answered what
poll-no-answer = no answer
poll-nothing-marked = nothing marked
poll-open = Show poll
poll-schedule = Meeting: { $day }
poll-meeting-start = The meeting begins on { $at }. You can change that before sending.

poll-close = Close poll
poll-is-closed = The poll is closed.
poll-closed = The poll “{ $title }” is closed. { $count ->
    [0] No option was chosen.
   *[other] Most answers ({ $count }): { $leaders }.
    }
poll-status-open = poll, closes { $at }
poll-status-closed = poll, closed
poll-task = answer the poll “{ $title }”
