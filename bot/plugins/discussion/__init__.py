"""The discussion under a remote ballot: comments, which are not votes and are sent to nobody.

Every ballot has its own discussion, so each question of an absentee vote has one, and a next round
starts a new one. While the ballot takes votes, staff and those who act for an organisation on its
body's list may write. Whoever may read the ballot reads the comments, also after the close. They
are no part of the minutes or the ballot file.

A comment is not a `RecordType`, because only its author may edit it, and only until the close.
Staff can remove any at any time, which erases its words and leaves a mark.

It needs no other plug-in.

* `access`: who may write, and who may change a comment.
* `services`: saving, deleting and removing a comment.
* `views`: the thread, one comment, and the parts that a ballot's page, notice and reminder take.
* `handlers`: the routes, and the two ways to write: a page's field and a chat's form.
"""
