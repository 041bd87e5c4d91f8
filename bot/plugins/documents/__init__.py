"""Documents: their versions, the review of a version, and its adoption by a ballot.

A document has a title and a drafter, which is an organisation or else the staff. Each uploaded
file is a numbered version. Only the drafter and staff see a version until it is sent to the
participants, reviewed, or put to a ballot. A final decision puts it in force.

It needs no other plug-in. If `search` is loaded, it finds documents by their titles and texts.

* `handlers`, `services` and `views` deal with documents and versions.
* `review/` deals with requests for comments, the comments, and the drafter's answers.
* `reading` holds the steps that the upload worker takes for each new file.
* `word/` reads and compares Word files, and knows nothing of the database.

A file is accepted before it is read. The upload worker extracts the text of a version and the
remarks in a returned file later, so no reply waits for that. A file that the worker cannot read,
such as a PDF, is still a version or a comment.

A reviewer's edits are found by comparing the returned file with the version that was sent. It
therefore does not matter whether the reviewer switched on "Track changes".
"""
