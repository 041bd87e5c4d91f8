"""What the secretary sees before she downloads the dossier.

A *gap* is something that the paper would lack or leave unexplained if it were made now, such as
participants without an INN. Each has a button that leads to where it is mended. No gap blocks the
download, and all are found with a fixed number of statements.

* `checks`: finds them, and names the records that each is about.
* `columns`: how the register's own columns will be printed, and their gaps.
* `views`: the page, and the list of one gap's records.
* `gaps`: a gap and its items.
"""
