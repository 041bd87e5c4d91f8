"""Parsers of what people type or paste: dates, names, telephone numbers, company details.

A function named `parse_...` returns a normalised value or raises `Refusal`, whose message tells the
user what to correct. Where the mistake is plain, the refusal also carries a suggestion that one
button accepts. Ambiguous input is refused and never guessed.

Nothing here reads the clock or the database. The words that the parsers look for are in
`bot.lib.vocabulary`.

* `text`, `rich_text`: plain and formatted text, its length and its clean-up.
* `text_folding`, `matching`: comparing and finding words, whatever their case and endings.
* `patterns`: regular expressions that ignore case.
* `date_tokens`, `datetimes`: "tomorrow 10am". `document_dates`: complete dates, past or future.
* `sentences`, `clauses`, `item_lists`: the parts of a whole message, for the forms that read one.
* `date_bounds`, `day_lists`, `spoken_dates`: the dates in such a message.
* `form_reading`, `unused_words`: what a form has read in it, and what is left over.
* `choices`, `deadlines`, `moves`: what such a message says of a poll, its deadline, or a new date.
* `person_names`, `phone_and_email`: people and their contact details.
* `tax_numbers`, `legal_forms`: the numbers and names of organisations.
* `name_ends`: where an organisation's name ends, and a link or a remark begins.
* `requisite_labels`, `requisites`: a whole sheet of company details, pasted as one text.
* `organisation_lines`, `organisation_text`: organisations and their people in typed words.
* `shapes`: whether a text looks like a person, an organisation or a place.
"""
