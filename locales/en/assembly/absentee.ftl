# Absentee votes and the Ballots section.

ballots-none = There have been no absentee votes yet. The results of ballots at meetings are in their minutes.
ballots-decisions = Decisions
ballots-polls = Polls
absentee-new = New ballot
absentee-state = Status
absentee-state-scheduled = Opens { $at }
absentee-state-unsent = Not sent
absentee-state-running = Open until { $at }
absentee-state-unsigned = The result awaits a signature
absentee-state-closed = Closed { $at }

# The form.

record-name-absentee_vote = Absentee vote
form-name-absentee_vote = a new ballot
form-send-absentee_vote = Send
form-name-proposal = a ballot
form-send-proposal = Put to the vote
form-name-absentee_question = another question
form-send-absentee_question = Add
question-absentee_text = <b>What is put to the vote?</b> Word the decision as it should stand in the minutes: “Approve the budget for 2026”. Number several questions: 1., 2., 3. You can add options or candidates in the next step.
absentee-too-many-questions = One vote can have at most { $most } questions. Send the others separately.
question-absentee_open_until = <b>When does voting close?</b> Enter the day and time: “12 March 18:00”. The usual period is five working days, unless the body’s rules need more. Once it is sent, the deadline can only move later.
label-absentee_open_until = Deadline
absentee-deadline-usual = Usual
absentee-too-short = That is too soon. Voters get at least { $days ->
        [one] { $days } working day
       *[other] { $days } working days
    } after the notice, so the earliest deadline is { $earliest }.
absentee-only-later = Voters were told that the deadline is { $at }. It can only move later. You can close the vote early once everybody has cast their own vote.
question-absentee_body = <b>Which body votes?</b>
label-absentee_body = Body
question-absentee_opens_at = <b>When should it be sent?</b> Choose, or enter the day and time. Until then you can add questions of any kind.
label-absentee_opens_at = Sending
question-absentee_files = <b>Papers for the vote.</b> Attach the files.
label-absentee_files = Files
question-absentee_item = <b>Vote at a meeting instead?</b> Choose the agenda item.
label-absentee_item = At a meeting
absentee-preview = <b>Check the ballot.</b> { $count ->
        [one] { $count } organisation votes
       *[other] { $count } organisations vote
    } until { $at }.
absentee-preview-no-secret-vote = Unable to vote: { $names }. A secret vote cannot be taken by phone, so enter their representatives' email addresses before sending.
absentee-preview-questions = There are { $count } questions, each voted on separately.
absentee-preview-resolutions = Each option has its own resolution. The first one’s is: <i>{ $example }</i>
absentee-preview-charter = A charter or the law may reserve some questions for a meeting.
absentee-preview-at-meeting = <b>Check the ballot.</b> It will be opened in the hall when its item is reached.
absentee-election = Election to { $body }

# The notice and the card.

absentee-heading = { $count ->
        [1] Absentee vote No. { $number }
       *[other] Absentee vote: { $count } questions
    }
absentee-numbered = <b>{ $number }.</b> { $question }
absentee-withdrawn = <b>{ $number }.</b> This question was withdrawn. Reason: { $reason }
absentee-options = Options: { $options }
absentee-is-secret = The ballot is secret.
absentee-left-out = Not voting: { $names }. Reason: { $reason }
absentee-body = Voting body: { $body }.
absentee-deadline = <b>Deadline: { $at }.</b> Each organisation has one vote, cast by its representative.
absentee-is-over = Voting has closed.
absentee-to-question = View question
absentee-to-numbered = View question { $number }
absentee-my-vote = My vote
absentee-add-question = Add a question
absentee-send-now = Send now
absentee-is-sent = This vote has already been sent or cancelled. For another question, start a new one: /ballots.
absentee-not-opened = <b>The ballot was not sent: “{ $title }”.</b> Open it, correct it and send it.
absentee-cancelled-notice = <b>The ballot was cancelled: “{ $title }”.</b> Votes already cast do not count.
    Reason: { $reason }
absentee-extended = <b>Voting has been extended: “{ $title }”.</b> The bot or Telegram was down for over an hour of its last day. The new deadline is { $at }. Votes already cast stand.
absentee-close = Count now
absentee-close-sure = <b>Every organisation has voted. Close the vote early?</b> Votes can then no longer be changed, and everybody gets the result.
absentee-close-yes = Yes, close it
absentee-not-all-voted = A vote can be closed early only while it is open, once every organisation has cast its own vote on every question.
absentee-task-call = It is the last day of voting, and { $count ->
        [one] { $count } organisation has
       *[other] { $count } organisations have
    } not answered

# The result.

absentee-result-heading = { $count ->
        [1] Result of ballot No. { $number }
       *[other] Results of the absentee vote
    }
absentee-verdict = <b>{ $verdict }</b>
absentee-awaits-signature = The result becomes final when the minutes are signed.
absentee-next-round = { $count ->
        [1] Next round
       *[other] Next round: question { $number }
    }
absentee-task-next-round = The ballot needs another round
