"""The columns that staff add to the register: fees, headcount, notes and the like.

A column holds numbers in one unit, yes or no, or a text, and perhaps one value for each year. A
*cell* is the place of one value. An empty cell is unknown, which is neither zero nor "no".

Every value is confidential. Staff see it, and so do the organisation's representatives if it was
asked of them. The history of the values therefore belongs to the column, which only staff can
open, and not to the organisation. The journal gets no values at all.

* `models`, `rules`: columns and cells; reading typed values, totals, and what may be printed.
* `quantities`: reading a typed number with its multiplier and unit.
* `printed`: what a paper prints of each column, and for which year.
* `labels`: a column, a value and a total in words.
* `services`: storing values with their history. Every change of a cell goes through it.
* `handlers`, `forms`, `callbacks`: a column as a record, and its card with all its values.
* `cells`, `views`: changing one value; how a page and a chat offer that.
* `register`: the columns' part of the register, with its figures, filters, sorting and totals.
* `register_page`: the register's page with that part, and writing to those whom a filter shows.
* `export`, `headings`: their part of the spreadsheet of participants.
* `card`: their part of an organisation's card, and of the warnings about merging and deleting it.
* `history`: the changes of values, by column and by organisation.
"""
