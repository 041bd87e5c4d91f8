"""The dossier, a ZIP file that staff can hand to an authority.

It needs `cooperation`, `documents` and `figures`, whose records it prints. It can use
`spreadsheet_import`, whose button it offers while the register is empty.

The archive holds a Word file and its annexes: minutes, adopted documents, the register, the matrix
of links and the passports of projects. It is not stored. It is made in two steps, because rendering
takes seconds and must not hold a transaction:

1. `contents` reads all that is needed from the database, within the request. `register` makes the
   annexed register for it.
2. `archive` renders and packs the files afterwards. It uses `document` for the Word file.

The parts of the Word file:

* `summary`: its first page, with the facts of `formalisation` and `legal_form`.
* `chapters`: a module for each numbered chapter.
* `column_tables`: the register's own columns, in the summary and in the chapters' tables.
* `paper` numbers the chapters, and `page_fit` estimates whether the summary fits its page.
* `progress`: the counts of the road map.
* `roles`: the order in which the chapters and the register list the participants.
* `proceedings` reads the meetings and decisions, and `decision_table` lays them out.

Beside the paper:

* `profile`: the form of the secretary's texts.
* `page`: what she sees before the download, above all what is still missing.
* `console`: the operator's `export dossier`.
"""

NEEDS = ("cooperation", "documents", "figures")
