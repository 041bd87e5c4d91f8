"""The dossier, a ZIP file that staff can hand to an authority, and the annual report.

The archive holds a summary in Word and its annexes: minutes, adopted documents, the `register`, the
matrix of links and the passports of projects. It is not stored. The report is in `annual_report`.
`profile` is the form of the secretary's texts, and `page` tells her what is still missing.

It is made in two steps, because rendering takes seconds and must not hold a transaction:

1. `contents` reads all that is needed from the database, within the request.
2. `archive` renders and packs the files afterwards. It uses `document` for the Word file, which
   is put together from `summary` and the modules of `chapters`.
"""
