"""Everything that reads or writes the database, on SQLite and on PostgreSQL.

All SQL belongs here, together with the code that turns rows into records and back. Decisions do
not: whether somebody may do a thing, and who is told of it, is for `bot/features/` to say.

From a handler to a row
-----------------------

A handler calls `request.store.meetings.get(7)`, and three things take part:

1. The `Store` (`store.py`) has one attribute for each repository. All of them use the connection
   of the current transaction.
2. A *repository* is a class of plain methods for one kind of record. This one, in
   `meetings.py`, runs the query "find_meeting" and converts its row.
3. A *named query* is a statement in `queries/*.sql`, which `Sql` (`sql.py`) runs by its name:

       -- name: find_meeting^
       -- Find a meeting or an absentee vote.
       SELECT * FROM meetings WHERE id = :id;

The sign after a query's name comes from aiosql's file format and tells the reader what to expect:
`^` one row, `$` one value, `!` only a change, and no sign any number of rows. Every query has a
comment. One that reads a whole table or index also says why, in a line that begins "Full scan:".
tests/unit/storage/test_queries.py checks both, and that every query compiles and is used.

As a rule, a repository's `find` returns None for a missing row, whereas `get` raises a `Refusal`
that the user sees. Times are stored as microseconds since the Unix epoch, dates as ISO text, and
flags as 0 or 1. `from_row` builds a dataclass from the columns that are named like its fields. It
fails if a field has neither a column nor an explicit value, so a forgotten column never turns into
a default unnoticed.

What else is here
-----------------

* `database.py` runs transactions and reads; `sqlite.py` and `postgresql/` are its two engines.
* `migrations/` holds the tables' history and, in `views.sql`, all views. `migrate.py` applies both.
* `readonly.py` opens an SQLite file for console commands and backups.
* `file_contents.py` keeps the bytes of uploaded files.
* `message_retention.py` says how long messages and technical records are kept.

Decisions that may surprise
---------------------------

**Repositories are synchronous.** A transaction is one plain function, which runs from start to end
on the connection's thread. It therefore never holds the write lock while it waits for the network
or for a busy event loop. aiosqlite runs statements, not functions, so `sqlite.py` passes it a
connection class (`connect(factory=...)`) with one more statement, which calls a function.

**There is one writer.** While the bot runs, console commands only read the database. Important
invariants are nevertheless also constraints of the schema.

**With PostgreSQL, the writer's connection holds an advisory lock,** and the process that has
it is the cluster's owner. Any other process waits for the lock. An owner that loses the
connection can no longer write. It discards its `App`, whose memory may be stale, and competes for
the lock again.

**Both engines run the same queries.** The PostgreSQL adapter rewrites their parameters, and that
schema supplies SQLite's `json_each`, `->>` and `AUTOINCREMENT`. To keep a query portable, cast ids
that come from JSON and give every list an order. Catch an SQL error only outside a savepoint's
block, because PostgreSQL refuses further statements until the block is rolled back.

**Both engines have the same schema.** `postgresql/schema.py` derives PostgreSQL's from the files in
`migrations/`; only triggers and changes of constraints are written twice. The first file has the
whole schema, and each later one the changes of one release. A start applies the new ones, with
SQLite after saving a copy of the file. A database remembers the checksum of those changes, and is
refused if they have been edited since. The views are not migrated but created anew, in the same
transaction, whenever a migration was applied or `views.sql` has changed.

**The number of statements in a request does not grow with the cluster.** To read or write many
rows, pass their ids as one JSON array to a query with `json_each(:ids)`, as `get_many` does.

**An id is never reused,** so the button of a deleted record cannot reach a newer one. The id
counters move with a backup (`ids.py`). Only a restore after the loss of the database can repeat
ids, and so the buttons that were shown between that backup and the restore are refused.

**The journal is a hash chain** (`journal.py`). Its entries name people by random references, so it
stays valid when a person is erased.

**Erasure and /mydata follow the schema** (`people/privacy.py`). They find a person's rows by the
foreign keys to `people`. A new column that refers to `people` must be listed in `ERASURE` there, or
in `KEPT` in tests/unit/storage/test_erasure.py. Erasure also searches the text columns of the
tables in `people/texts.py` for the person's contacts and surname.
"""
