# Documents, their versions and adoption.

command-documents = strategy, charter and their review
command-page-documents = Documents
search-words-menu-documents = library files cluster
documents-none = No charter, strategy or agreements yet
documents-about = The organisers add such documents, with all their versions. For the minutes of meetings, press “Minutes”.
documents-search = Title of a document
record-name-document = Document
    .email-kind = Documents
    .email-open = Open the document
    .record-delete-sure = Delete the document?
search-kind-document = Documents
document-new = Add a document
form-name-document = a new document
form-send-document = Add
document-review = Add the document?
document-tells-drafter = Only the drafter is told.
document-tells-nobody = Nothing is sent to anybody yet.
question-document_title = <b>What is the document called?</b>
label-document_title = Title
question-document_file = <b>Send the file</b>

    It stays a draft until you send it out.
field-document_file = <b>File</b> It stays a draft until you send it out.
label-document_file = File
question-document_drafter = <b>Drafter</b>

    This organisation uploads versions and answers comments. Without one, the organisers do.
label-document_drafter = Drafter
document-drafted-by = Drafted by { $name }
document-drafted-by-staff = Drafted by the organisers
document-sent-by-staff = Sent by the cluster’s organisers
document-no-file = No file yet
document-versions = Versions
document-no-versions = There are no versions yet. The drafter or the organisers will upload the first.
document-you-draft-title = You are the drafter of “{ $title }”
document-you-draft = The organisers have named your organisation ({ $name }) as the drafter of this document. You can upload its versions and answer comments.
document-cancelled = Withdrawn
document-missing = There is no such document, or you cannot see it.
document-not-yours = Only the document’s drafter and the organisers can do this.

record-name-document_version = Version
    .email-kind = Documents
    .email-open = Open the document
    .record-delete-sure = Delete the version?
version-number = Version { $edition }
version-dated = Version { $edition } of { $day }
version-title = { $title }, version { $edition }
version-status-draft = Draft
version-status-published = Published
version-status-in_review = In review
version-status-on_ballot = On a ballot
version-status-in_force = In force
version-status-superseded = Not in force
version-status-cancelled = Withdrawn
version-next-steps = What next for version { $edition }?
version-is-adopted = Adopted by a ballot
version-new = Upload a version
form-name-document_version = a new version of a document
form-send-document_version = Save
question-version_file = <b>Send the file of the new version</b>
field-version_file = <b>File</b>
label-version_file = File
question-version_note = <b>What has changed?</b>

    This note is shown with the file.
label-version_note = Note
question-version_send = <b>Send to all participants</b>
label-version_send = Send to all
version-preview-draft = Save this version of “{ $title }” as a draft?
version-preview-sending = Send out this version?
version-audience = To the participants:
version-with-file = The file “{ $name }” goes with the message.
version-tells-staff = Only the organisers are told.
version-publish = Publish
version-publish-yes = Yes, send it
version-uploaded = Uploaded on { $day }
version-was-uploaded = A new draft from the drafter
version-check = Check the draft
version-is-draft = Only the drafter and the organisers see a draft.
version-not-yours = The drafter and the organisers can change a draft; only the organisers can change a version that was sent out.

version-to-ballot = Put to a vote
version-ballot = To the ballot
ballot-subject-document = Open the document
version-ballot-question = Adopt the document “{ $title }”, version { $edition }
version-ballot-with-file = { $question } (file “{ $name }”)
version-shown-at-opening = This text is still a draft. It is published when the ballot opens.
version-is-decided = This version or a later one has been adopted. To go back to this text, upload it as a new version.
version-is-on-ballot = Wait for the result of the ballot on { $title }.
version-ballot-outdated = The document’s title or file has changed, so the question is out of date. Open the document and press “Put to a vote” again.
version-not-seen = Participants have not seen this version. It opens to them when the voting starts.
version-has-unanswered = { $count ->
        [one] { $count } comment has
       *[other] { $count } comments have
    } no answer yet.
version-will-close-review = The review closes when the voting starts.
version-will-replace = Its adoption supersedes version { $edition }, which is now in force.

# Reviews, comments and the table of comments.

record-name-review = Review of a document
    .record-changed-kind = { $field ->
            [review_due] New deadline
           *[other] Update
        }
    .email-kind = Review of a document
    .email-open = Open the review
    .email-reminder = This is a reminder that we await your organisation’s comments on the document. If there are none, please tell us so.
    .inbox-subject = { $title }
    .record-delete-sure = Delete the review?
    .response-task-due = Comment { $deadline }
    .response-task-button = Read
review-title = Review: { $title }
review-status-open = In review
review-status-closed = The review is closed
review-of-version = Version { $edition } is in review
review-of-version-over = The review of version { $edition } is closed
review-until = Open for comments { $until }.
review-stays-open = Late comments are taken too, until you close the review
review-new = Send round for comments
review-show = See the comments
review-comments = Comments
review-all-comments = All comments
form-name-review = a review of a document
form-send-review = Send
form-name-document_review = a review of a document
form-send-document_review = Send
review-adds-version = The file becomes a new version of “{ $title }”.
question-review_due = <b>What is the last day for comments?</b>

    Type a date or, for example, “in 2 weeks”.
field-review_due = <b>What is the last day for comments?</b>
label-review_due = Deadline
question-review_note = <b>Covering note</b>

    For example, what to look at.
label-review_note = Note
review-preview = Send it for review?
review-due-usual = The usual deadline
review-will-close-earlier = The review of the earlier version will be closed.
review-too-long = The deadline can be at most six months ahead. Give a day no later than { $latest }.
review-exists = This version has already been sent for review. To extend the review, open it and edit its deadline.
review-nobody-to-ask = There is nobody to ask: the cluster has no other participants.
review-due = Please answer by { $due }
review-question = Do you have any comments?
review-request = Send them as a text or a file. You can edit the document in Word and send it back.
review-progress = Answered
review-agreeing = { $count ->
        [one] { $count } organisation has
       *[other] { $count } organisations have
    } no comments.
review-counts = { $total ->
        [0] There are no comments yet.
       *[other] { $total ->
            [one] There is { $total } comment
           *[other] There are { $total } comments
        }{ $unanswered ->
            [0] , and none awaits an answer.
            [one] , and { $unanswered } awaits an answer.
           *[other] , and { $unanswered } await an answer.
        }
    }
review-no-comments = No comments
review-noted = No comments: { $name }
review-undo = Undo
review-has-comments = { $name } already has comments. Delete them if they are not wanted.
review-answer = Answer the comments
review-answer-task = Comments on a document are waiting for an answer
review-answer-task-count = { $count } { $count ->
        [one] comment awaits
       *[other] comments await
    } an answer
review-answer-task-button = Answer
review-deadline-passed = The deadline for comments has passed: { $title }. { $count ->
        [one] { $count } comment awaits
       *[other] { $count } comments await
    } your answer.
review-close = Close the review
review-closed = Done. To open the review again, edit its deadline.
review-is-closed = The review is closed. If you have comments, write to the organisers.
review-table = Download the table
review-table-title = Table of comments and proposals
review-table-file = Comments on version { $edition }.docx
review-table-dates = Last day for comments: { $due }. Compiled on { $today }.
review-table-empty = No comments were received.
review-table-attached = File: { $name }
review-table-no-comments = No comments ({ $count }):
review-table-entered = Of these, entered by the organisers ({ $count }):
review-table-silent = Did not answer ({ $count }):

record-name-comment = Comment
    .record-delete-sure = Delete the comment?
comment-title = Comment from { $name }
comment-new = Comment
form-name-comment = a comment on a document
form-send-comment = Send
question-comment_text = <b>What is your comment?</b>

    Type it or send a file.
field-comment_text = <b>Comment</b> A file alone is enough too.
label-comment_text = Text
question-comment_files = <b>Files</b>

    Of any format. The drafter gets them as they are.
label-comment_files = Files
comment-preview = <b>Send this comment from { $name }?</b>
    { $title }. All participants can see its text and files.
comment-sent = The comment is saved.
comment-is-empty = Write a comment or attach a file.
comment-too-many = One organisation can have at most { $limit } comments. Delete some to add new ones.
comment-not-yours = You can change only your own comment, until it is answered or the review closes. The organisers can delete any comment.
comment-organisation = Organisation
comment-wording = Comment or proposal
comment-answer = Drafter's conclusion
comment-text-file = The comments are in the attached file.
comment-is-entered = Entered by the organisers.
comment-entered-for = { $name } (entered by the organisers)
comment-entry-changed = The organisers have corrected a comment that they entered for your organisation.
comment-was-deleted = The organisers have deleted a comment of your organisation: { $title }.
comment-was-answered = The drafter has answered your comments: { $title }.
comment-conclusion-none = Not answered yet
comment-conclusion-accepted = Accepted
comment-conclusion-noted = Noted
comment-conclusion-partly = Partly accepted
comment-conclusion-rejected = Rejected
comment-explained = { $conclusion }. { $explanation }
form-name-comment_answer = an answer to a comment
question-comment_explanation = <b>Explain what is not accepted, and why</b>

    Your answer goes into the table of comments.
comment-answer-saved = The answer “{ $conclusion }” is saved. { $count ->
        [0] You have answered all the comments.
        [one] { $count } comment is left.
       *[other] { $count } comments are left.
    }
comment-answered-meanwhile = This comment has just been answered. Check the answer and choose another if needed.

failed-job-tell-review-deadline = Tell the drafter that the review has ended

email-kind-draft = New draft
email-drafter = Drafter
email-until-inclusive = the end of { $day }
email-review-opening = We ask you to read the document and send your comments.
email-document = We are sending you this document for your information.
email-draft = The drafter has sent a new draft of the document. We ask you to read it.
email-review-is-over = Here is the document that was under review. Comments are no longer taken.
