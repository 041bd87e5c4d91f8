"""Importing participants from a spreadsheet or a pasted list.

It adds "Import a list" to the register, the first steps and the page of spreadsheets, and takes a
list that is given to "Add an organisation" or "Add participants". It needs `figures`, whose columns
a list can fill.

An import goes through these steps:

1. `handlers` stores the file or the text as an `Import` (`models`). A short text is parsed at
   once. A long one or a file is parsed later, in a child process (`uploads`, `process`,
   `child`), where `reading` opens the file. Parts of a paste that arrive meanwhile are then parsed
   together.
2. `parser` turns it into entries. It uses `pasted` to split a text into cells, `headers` to find
   what each column means, and `repairs` and `cells` to read the values. A bad cell gives a note.
   `other_columns` picks out the columns that are none of the built-in ones.
3. `rules` compares the entries with the register and makes a `Plan`, which `views` shows as a
   preview, with a question for each likely duplicate (`organisations.sameness`) and for each row
   that may be a subheading (`doubtful_rows`).
   It also asks about a new person where somebody was erased (`erased_people`).
   `own_columns` adds to the plan what becomes of the other columns, and their values.
   The organiser can correct how the list is read with a form from `forms`.
4. `services` applies the plan. The plan is never stored: if the register has changed by the time
   of the press, it is made again (`latest_plan`), and is refused if its fingerprint differs from
   that of the preview.
5. `tasks` keeps what could not be read, and unanswered likely duplicates, as tasks for staff.

An import only adds and completes cards. It replaces values only in staff's own columns, and the
preview lists those. The core exports the participants in the same columns, so importing an export
changes nothing.
"""

NEEDS = ("figures",)
