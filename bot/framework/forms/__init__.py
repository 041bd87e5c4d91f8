"""Forms: questionnaires that a chat asks step by step, and the website shows as one page.

A feature describes a `Form` as data and declares its submit handler with `Routes.form`. What a user
has answered so far is a `Draft`. Drafts are rows in the database, so they survive a restart. A
person may have several, but only one is open in the chat and takes what they type there.

* `form`, `question_types`, `draft`: `Form`, `Question` with its parts, `Draft` with its `Control`.
* `engine`: the pure functions that move a draft between steps.
* `questions`: builders of common questions, such as `choice_question`, `pick` and `switch`.
* `text_keys`: the keys of the messages that are named after a form or a question.
* `services`: opening, answering, submitting and leaving a form.
* `reading`: filling a draft from a whole message.
* `corrections`: a text that is typed at the review.
* `handlers`, `callbacks`: the buttons that all forms share.
* `views`, `pickers`, `hour_step`: the screens of the steps in a chat.
* `reviews`: the last screen, which a form can word with a `Review`, and the list behind "Edit".
* `rehearsal`: the recipient's card, which a review quotes.
* `fields`: the same form as the fields of a web page.
* `subjects`: how the button that opened a form is stored in its draft.

A question that has a default is not asked: it is under "Edit" in a chat, and folded on a page.
Answers are checked again at submission, since a date may have passed or an option have gone
meanwhile. A submit handler that finds it needs another answer raises `QuestionNeededError`, which
rolls back its work and asks that question.

Most forms have fixed questions. One with `Form.build_for` makes them from data, such as one for
each column of a request for figures, so code that needs a draft's questions calls
`services.load_route`.
"""
