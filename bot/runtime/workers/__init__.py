"""The background loops that run beside the handling of updates.

* `base`: the base classes, and the rule that wakes a worker.
* `scheduler`: runs the jobs that features have scheduled.
* `account_messages`: sends codes and notices to one exact address.
* `file_download`: fetches the files that were sent through Telegram.
* `upload_reading`, `spreadsheet_process`: parse spreadsheets and Word files in subprocesses.
* `minutes_files`: builds the Word files of each edition of minutes, and stores them.
* `cleanup`: cancels needless receipts and deletes expired data.
* `monitor`: finds the problems for `/readyz` and the metrics, so that neither waits for a query.
* `watchdog`: ends a hung process, and reports jumps of the clock.

Most workers sleep until a commit changes something or their next work is due, so a feature never
has to wake one. Slow work, such as a download, is done outside any transaction: the file is
accepted first, and the worker commits the result later.
"""
