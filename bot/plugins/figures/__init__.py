"""The register's own columns, and requests that organisations fill some of them in.

* `columns`: the columns and their values, in the register's table and on a participant's card.
* `requests`: asking for figures, and answering.

It needs no other plug-in.
"""
