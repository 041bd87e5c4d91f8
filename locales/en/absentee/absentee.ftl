# Absentee votes and the Ballots section.

ballots-none = No ballot or poll is open now
ballots-none-for-staff = Write the question, and we will send it, remind people and count the votes.
ballots-none-for-member = We will write to you when your vote is needed.
ballots-no-results = There are no results yet
ballots-results-come = Counted ballots and closed polls will be listed here.
ballots-tab-open = Open
ballots-tab-closed = Closed
ballots-unsent = Not sent yet
ballots-unsigned = Awaiting signed minutes
ballots-kind-hall = In the hall
ballots-kind-remote = Remote ballot
ballots-kind-poll = Poll
ballots-poll-open = In progress
ballots-awaits-vote = Awaits your vote
ballots-has-voted = You have voted
ballots-awaits-answer = Awaits your answer
ballots-has-answered = You have answered
absentee-new = Start a poll or ballot
absentee-state-scheduled = Opens { $at }
absentee-state-unsent = Not sent
absentee-state-unsigned = The result awaits a signature
absentee-state-closed = Closed { $at }

# The form.

record-name-absentee_vote = Remote ballot
form-name-absentee_vote = a poll or ballot
form-send-absentee_vote = Start remotely
absentee-start-motion = Start remotely: for or against
absentee-start-choice = Start the remote ballot
form-name-proposal = a ballot
form-name-absentee_question = another question
form-send-absentee_question = Add
question-absentee_kind = <b>Ask around, or decide something?</b>
    
    This vote is remote. For one at a meeting, open its agenda item.
question-absentee_text = { question-ballot_motion } Number several motions, and each is voted on by itself.
absentee-split-whole = One, on the whole text
absentee-split-separate = A vote on each item
label-absentee_split = How it is put
question-absentee_split = <b>Separate votes, or one?</b>
absentee-too-many-questions = One vote can have at most { $most } questions. Send the others separately.
question-absentee_open_until = <b>When does voting close?</b>

    Type a date and time or, for example, “in 2 weeks at 18:00”. Once announced, the deadline can only be extended. { absentee-closes-early-if }
field-absentee_open_until = <b>When does voting close?</b> Once announced, the deadline can only be extended. { absentee-closes-early-if }
label-absentee_open_until = Deadline
absentee-deadline-usual = The usual period
absentee-too-short = That is too soon. Voters get at least { $days ->
        [one] { $days } working day
       *[other] { $days } working days
    } after the notice; weekends and public holidays do not count. Choose { $advised } or later.
absentee-only-later = Voters were told that the deadline is { $at }. It can only move later. You can close the vote early once all have voted themselves.
question-absentee_body = <b>Who votes?</b>

    The general assembly is every participant with a vote.
label-absentee_body = Who votes
question-absentee_opens_at = <b>When should it be sent?</b>

    Choose, or enter the day and time. Until then you can add questions of any kind.
field-absentee_opens_at = <b>When should it be sent?</b> Until then you can add questions of any kind.
label-absentee_opens_at = Sending
question-absentee_files = <b>Which papers go with it?</b>

    Up to 20 MB each.
label-absentee_files = Files
question-absentee_item = <b>Vote at a meeting instead?</b>

    Choose the agenda item.
label-absentee_item = At a meeting
label-absentee_covering_text = Covering text
question-absentee_covering_text = <b>Covering text</b>

    The notice opens with it. It is not voted on, and stays out of the minutes. Without one it says “Your organisation is invited to vote”.
absentee-voted-before-you = Your organisation has already voted. You were listed after voting began, so you cannot change that vote. You will get the result.
absentee-covering-text = Your organisation is invited to vote.
absentee-review = Start { $count ->
        [1] the ballot
       *[other] a vote on each of { $count } motions
    }?
absentee-review-same-question = <b>A ballot on this question has already begun,</b> and is not final yet. This would be a second one.
absentee-review-addition = Add this question?
absentee-review-body = { $body }, remote and { $procedure ->
        [open] open
       *[secret] secret
    }.

# The notice and the card.

absentee-heading = { $count ->
        [1] Remote ballot
       *[other] Remote ballot: { $count } questions
    }
absentee-question-withdrawn = The ballot on this question was cancelled
absentee-numbered = <b>{ $number }.</b> { $question }
absentee-reminder-news = Please vote { $by }
absentee-reminder-open-questions = { $count ->
        [1] One question still awaits your organisation’s vote:
       *[other] These questions still await your organisation’s vote:
    }
absentee-withdrawn = <b>{ $number }.</b> The ballot on this question was cancelled. Reason: { $reason }
absentee-options = Options: { $options }
absentee-is-secret = The ballot is secret.
absentee-left-out = { $names } { $count ->
        [1] does
       *[other] do
    } not vote. Reason: { $reason }
absentee-is-over = Voting has closed
absentee-my-vote = My votes
absentee-send-now = Send now to all voters
absentee-add-question = Add a question
absentee-is-sent = This vote has already been sent or cancelled. For another question, start a new ballot.
absentee-not-opened-title = The ballot was not sent: “{ $title }”
absentee-not-opened = Open it, correct it and send it.
absentee-withdrawal-title = A question is withdrawn from the ballot that closes on { $day }
absentee-question-deleted = One of the questions was included in our notice by mistake and has been deleted. There is no need to vote on it.
absentee-question-cancelled =
    The ballot on “{ $question }” has been cancelled. Votes cast on it do not count.
    Reason: { $reason }
absentee-questions-left = { $count ->
        [1] This question remains:
       *[other] These questions remain:
    }
absentee-other-votes-stand = If your organisation has voted already, it need not vote again.
absentee-withdrawal-is-told = Those who got the notice of the vote will be told.
absentee-cancelled-title = Ballot cancelled: { $title }
absentee-was-announced = This remote ballot was announced on { $at }. There is no need to vote any more.
absentee-votes-stand = If your organisation has voted already, its vote stands.
absentee-cancelled-notice = Votes already cast do not count. Reason: { $reason }
absentee-extended-title = Voting extended: { $title }
absentee-extended = Because of a technical fault on the last day, you can now vote { $until }. Votes already cast stand.
absentee-close = Count now
absentee-closes-early-if = Voting can be closed early only once every organisation has voted itself.
absentee-close-sure = <b>Close the vote early?</b>
    Every organisation has voted.

    Votes can then no longer be changed, and everybody gets the result.
absentee-close-yes = Yes, close it
absentee-not-all-voted = A vote can be closed early only while it is open, once every organisation has voted itself on every question.
absentee-task-call = It is the last day of voting, and { $count ->
        [one] { $count } organisation has
       *[other] { $count } organisations have
    } not answered

# The result.

absentee-results-title = Results of the remote ballot
absentee-verdict = <b>{ $verdict }</b>
absentee-next-round = { $count ->
        [1] Next round
       *[other] Next round: question { $number }
    }
absentee-task-next-round = The ballot needs another round
