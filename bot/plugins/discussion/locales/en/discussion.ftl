# The comments under a remote ballot.

discussion = Discussion
discussion-button = { $count ->
        [0] Discussion
       *[other] Discussion · { $count }
    }
discussion-start = Discuss
discussion-read = Read the discussion
discussion-count = The discussion has { $count ->
        [one] { $count } comment
       *[other] { $count } comments
    }.
discussion-of-previous-round = Discussion of the last round
discussion-is-empty = There are no comments yet. Ask a question or make your case.
discussion-is-closed = The discussion closed with the ballot.
discussion-is-for-members = Only organisers and the representatives of this council’s or group’s members can write here.
discussion-is-only-remote = Only a remote ballot that has begun has a discussion.

discussion-comment = Comment
discussion-by-staff = Organisers
discussion-edited-mark = edited
discussion-removed-mark = The organisers removed this comment.
discussion-note = <i>{ $text }</i>
discussion-comment-is-gone = Its author has deleted this comment.
discussion-earlier-versions = Earlier wording
discussion-until-edit = Before the edit ({ $at })
discussion-removed-by = Removed on { $at }, { $name }.

discussion-write = Write a comment
discussion-field = Comment for all participants
discussion-send = Send
form-name-ballot_comment = a comment
form-send-ballot_comment = Publish
question-ballot_comment =
    <b>Write your comment</b>

    All participants will see it, with your name and your organisation’s. It will not be in the minutes.
field-ballot_comment = <b>Your comment</b> All participants will see it. It will not be in the minutes.
discussion-preview = <b>Publish this comment for all participants?</b>

    { $text }
discussion-published = Your comment is published.
discussion-published-is-no-vote = Your comment is published. <b>A comment is not a vote:</b> your organisation has not voted yet.
discussion-go-vote = Vote
discussion-not-published = Your comment was not published. { $reason } Here is your text, to copy and send to the organisers if you wish:

    { $text }
discussion-edited = Your comment is saved.

discussion-delete-sure = Delete this comment?
discussion-remove-effect = Its words will be erased for good, and its author will be told. In its place, everybody will see that the organisers removed it.
discussion-was-removed = The organisers have removed your comment under a ballot.
discussion-deleted = The comment is deleted.

data-table-ballot_comments = Comments under ballots
