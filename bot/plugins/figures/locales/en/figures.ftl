# Requests for figures. No text here may get a value of a cell as its variable.

record-name-figure_request = Request for figures
    .record-changed-kind = { $field ->
            [figure_until] New deadline
           *[other] Update
        }
    .email-open = Open the request
    .email-reminder = This is a reminder that we await your organisation’s figures for the cluster’s register.
    .record-delete-sure = Delete the request for figures?
    .response-task-due = Fill in { $deadline }
figures-title = Figures: { $names }
figures-title-for-year = Figures for { $year }: { $names }
figures-names = { $names }{ $more ->
        [0] {""}
       *[other] {" "}and { $more } more
    }
figures-promise-none = Not printed in the cluster’s reports.
figures-promise-total = The cluster’s reports print it only as part of a total.
figures-promise-by-organisation = The cluster’s reports print it with your organisation’s name.
figures-promised-by-organisation = The cluster’s reports print it with the organisation’s name.
figures-label-with-year = { $name } in { $year }
figures-label-with-unit = { $label } ({ $unit })

## Asking

figures-ask = Ask for figures
form-name-figure_request = request for figures
form-send-figure_request = Send the request
label-figure_columns = Columns
question-figure_columns = <b>Which columns should they fill in?</b>

    Representatives will see their organisation’s values in them, including those that you entered.
label-figure_year = Year
question-figure_year = <b>For which year?</b>

    It applies to the columns that are kept by year.
figures-year-invalid = Write one year in four digits, for example: { $example }.
label-figure_audience = Whom to ask
question-figure_audience = <b>Whom do you ask?</b>

    Observers can be picked by name.
figure-audience-everybody = All who have a vote
figure-audience-ticked = Chosen organisations
label-figure_organisations = Organisations
question-figure_organisations = <b>Which organisations do you ask?</b>

    Each will see only its own values. Those that have answered stay in the request.
label-figure_until = Deadline
question-figure_until = <b>By when should they answer?</b>

    Type a date or, for example, “in 2 weeks”. Later answers are taken too.
field-figure_until = <b>By when should they answer?</b> Later answers are taken too.
label-figure_text = Covering text
question-figure_text = <b>What are the figures for?</b>

    The message will begin with this text.
figures-preview = Send the request?
figures-audience = Asked to answer:
figures-warning = Representatives will see their organisation’s values in these columns, including those that you entered{ $count ->
        [0] .
        [one] : there is { $count } value now.
       *[other] : there are { $count } values now.
    }
figures-already-asked = Another request is already collecting these figures: “{ $title }”.
figures-nobody-to-ask = There is nobody to send the request to: no participant has a vote. Pick organisations by name.
figures-needs-column = Add a column first
figures-needs-column-hint = Answers go into your own columns of the register, such as “Revenue” or “Employees”. Add a column, and then ask for figures.

## The notice and the card

figures-email-subject = { $title } (by { $day })
figures-default-text = Please give us these figures about your organisation for the cluster’s register. You can leave out what you do not know.
figures-asked = What we ask for
figures-confidential = In the register, only the organisers and your organisation’s representatives see the answer. You can correct it later.
figures-promised = What they were promised
figures-who-sees = Who sees the answer
figures-state-running = Under way
figures-state-after-deadline = Deadline passed, still open
figures-state-past = Finished
figures-state-cancelled = Withdrawn
figures-why-cancelled = Why the request was withdrawn
figures-no-columns-left = These figures are no longer needed: the columns were deleted from the register.
figures-not-asked = This request for figures was withdrawn, or does not concern your organisation.
figures-for-representatives = Your organisation’s representatives answer this request
figures-needs-code = Sign in to answer or to see the answer
figures-needs-code-hint = The figures are confidential: a forwarded email does not show them.
figures-awaited = Please answer for your organisation
figures-awaited-hint = You can leave out what you do not know.
figures-check-hint = Below is what the register has now. Confirm it or correct it.
figures-received = Your answer has been received
figures-entered-for-you = The organisers entered your answer
figures-answer = Answer
figures-correct = Correct the answer
figures-button-for = { $action }: { $name }
figures-answers = Answers
figures-entered = entered by the organisers
figures-no-answers = No answers yet
figures-no-answers-hint = They will appear here and in the register. Reminders go out by themselves.
figures-asked-again = Everybody has been asked again
figures-asked-again-hint = A column was added to the request. The earlier answers are still in the register.

## Answering

form-name-figure_answer = answer to a request for figures
form-send-figure_answer = Send
figures-form-own = You are answering on behalf of { $name }.
figures-form-entered = You are entering an answer for { $name }. It will be told, without the figures themselves.
figures-form-deadline = We are collecting answers { $until }.
figures-form-late = The deadline has passed, but you can still answer.
figures-question = <b>{ $label }</b>
    { $kind ->
        [number] Write a number.{" "}
        [text] Answer in one line.{" "}
       *[yes_no] {""}
    }{ $promise }
figures-one-at-a-time = Write only this one number for now. We will ask for the rest next.
figures-far-off = Not sent yet. Check the number and its unit: “{ $figures }” is hundreds of times off the usual values, or more. If it is right, send the answer again.
figures-staff-values = What the organisers filled in, and you leave unchanged, stays their own data and may be printed.
label-figure_in_total = Total may be printed
question-figure_in_total = <b>The total may be printed</b>

    For numbers that are not printed now. If you turn this off, the answers will keep their column’s total out of every paper.
figures-zero-or-unknown = If there is none, write 0. If you do not know, write a dash.
figures-thanks = Thank you, the figures have been saved.
figures-enter = Enter an answer
figures-correct-entry = Correct the answer
figures-entry-saved = The answer has been entered: { $name }.
figures-entry-empty = Enter at least one value: without it there is no answer.
figures-entry-undone = The entered answer has been taken back: { $name }.
figures-answer-changed = This organisation’s answer has changed meanwhile, so nothing was entered. To correct it, cancel this form and start it again.

## Lists

figures-list = Requests for figures
figures-turnout = { $count ->
        [0] no answers
        [one] { $count } of { $total } has answered
       *[other] { $count } of { $total } have answered
    }
figures-none = No requests yet
figures-none-hint = The requests in which organisations fill in columns of the register themselves will be listed here.
figures-on-card = Figures for the register
figures-on-card-hint = In the register only the organisers and your organisation’s representatives see them. The request says whether reports print them.
figures-change = Change the figures

failed-job-send-figure-request = Send the request for figures to new members

inbox-not-figures = <b>Figures in a message do not reach the register by themselves.</b> To give them, press “Answer”.
inbox-words-withheld = The message may have the organisation’s figures. They are confidential, so we do not email it: sign in to read it.
