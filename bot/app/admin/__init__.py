"""The operator's tasks: setting a cluster up, checking it, backing it up and restoring it.

The commands of `bot.cli` call these modules, and the running bot uses some of them too.

* Setting up: `setup` (the `init` command), `startup`, `organiser_link`.
* Checking: `checks`, `integrity`, `smoke_test`, and `operator_messages` to reach the operator.
* Backups: `backups` (when), `archives` (the file format), `restore`, `erasure_log`.
* Exports: `exports`, `ballot_files`.
* The database: `engine` (the interface, and SQLite), `postgres`, `database_errors`, `data_check`.

A database has one writer. While the bot runs, console commands only read its tables: even
`organiser`, which lets somebody become an organiser, prints a signed link and stores nothing.

Commands reach the database through `engine.select_engine`, which refuses one that is lost or
damaged. Starting with an empty database instead would hide the loss.

A restore continues the ids from where the replaced database stopped, so that an old button cannot
reach a new record. Ids can repeat only if that database is lost, and the buttons that were shown
between the backup and the restore are refused for that reason.
"""
