"""Requests for figures: staff ask organisations to fill in some of the register's own columns.

It is an ordinary request, with the reminders, tasks and call list of `bot.framework.records`. Its
rows in `responses` say who was asked. The answers are the cells of the register themselves, so two
requests for one cell show the same value, and the later answer stands.

Values are confidential. Only screens that answer a user with a session or in the chat show one;
a notice is built without reading any. `policies.list_represented` decides who sees them.

* `models`: a request and the columns that it asks for.
* `policies`: who may open a request, and for which organisations they see values.
* `forms`, `answer_form`: the form in which staff ask, and that in which an organisation answers.
* `services`: saving a request, following the register, and storing an answer.
* `wording`, `views`: its title, promises, heading, preview and notice. They contain no values.
* `cards`: the screens with values.
* `handlers`: the record type and the routes.
"""
