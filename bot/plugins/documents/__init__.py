"""Documents: their versions, the review of a version, and its adoption by a ballot.

A document has a title and a drafter, which is an organisation or else the staff. Each uploaded
file is a numbered version. Only the drafter and staff see a version until it is sent to the
participants, reviewed, or put to a ballot. A final decision puts it in force.

It needs no other plug-in. If `search` is loaded, it finds documents by their titles and texts.

* `handlers`, `services` and `views` deal with documents and versions.
* `review/` deals with requests for comments, the comments, and the drafter's answers.
* `from_message` is the form that sends round a file from an organiser's message.
* `uploads` and `process` extract the text of a version for the search.

A file of any format can be a version or belong to a comment, and is passed on as it is. The text of
a DOCX version is extracted later, by the upload worker, so no reply waits for that.
"""
