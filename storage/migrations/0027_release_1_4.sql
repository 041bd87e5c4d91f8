-- All changes of release 1.4, by subject. Change only its comments; see docs/contributing/changing-the-schema.md.

-- =============================================================================
-- The annual report is gone
-- =============================================================================

DROP TABLE annual_report_texts;

-- The drafts of its form. SQLite does not cascade during a migration.
DELETE FROM typed_messages WHERE form = 'report_period';
DELETE FROM drafts WHERE form = 'report_period';

-- =============================================================================
-- Word files are no longer read or compared
-- =============================================================================

DROP VIEW titled_document_versions;
DROP VIEW named_review_comments;

-- is_read: 0 until a worker has extracted the file's text for the search. The texts that are already there stay.
ALTER TABLE document_versions ADD COLUMN is_read BIGINT NOT NULL DEFAULT 0 CHECK (is_read IN (0, 1));
UPDATE document_versions SET is_read = 1 WHERE readability IS NOT NULL OR text <> '';
DROP INDEX document_versions_unread;
CREATE INDEX document_versions_unread ON document_versions (id) WHERE is_read = 0 AND cancel_reason IS NULL;
ALTER TABLE document_versions DROP COLUMN readability;
ALTER TABLE document_versions DROP COLUMN compared_id;
ALTER TABLE document_versions DROP COLUMN comparison;

-- A remark that was read from a reviewer's file becomes an ordinary comment. Its text takes in the section and the
-- quotation, as 1.3 showed them in the cluster's language: "2. Fees — Replace “100” with “50”".
UPDATE review_comments SET
    section = replace(replace(replace(section, '&', '&amp;'), '<', '&lt;'), '>', '&gt;'),
    quotation = replace(replace(replace(quotation, '&', '&amp;'), '<', '&lt;'), '>', '&gt;');
UPDATE review_comments SET html = CASE (SELECT language FROM cluster_settings)
    WHEN 'en' THEN CASE
        WHEN is_change = 0 THEN 'On “' || quotation || '”: ' || html
        WHEN quotation = '' THEN 'Add: “' || html || '”'
        WHEN html = '' THEN 'Delete: “' || quotation || '”'
        ELSE 'Replace “' || quotation || '” with “' || html || '”'
    END
    ELSE CASE
        WHEN is_change = 0 THEN 'К словам «' || quotation || '»: ' || html
        WHEN quotation = '' THEN 'Дополнить: «' || html || '»'
        WHEN html = '' THEN 'Исключить: «' || quotation || '»'
        ELSE 'Вместо «' || quotation || '» изложить: «' || html || '»'
    END
END
WHERE is_change = 1 OR quotation <> '';
UPDATE review_comments SET html = '<i>' || section || '</i> — ' || html WHERE section <> '';

-- An unfinished edit holds the old text, and saving it would drop those words again.
DELETE FROM drafts WHERE form = 'comment_edit' AND subject IN (
    SELECT id FROM review_comments WHERE source_id IS NOT NULL
    UNION SELECT source_id FROM review_comments WHERE source_id IS NOT NULL
);
DELETE FROM typed_messages WHERE form = 'comment_edit' AND NOT EXISTS (
    SELECT 1 FROM drafts d
    WHERE d.person_id = typed_messages.person_id AND d.form = typed_messages.form AND d.subject = typed_messages.subject
);

-- A file that came without a text needed no answer, since its remarks stood for it. It would now await one, so it is
-- merged with its first remark. The result keeps the id of the file's comment, to which messages and the inbox refer.
CREATE TABLE first_remarks AS
SELECT s.id AS source_id, min(r.id) AS remark_id
FROM review_comments s JOIN review_comments r ON r.source_id = s.id
WHERE s.html = '' AND s.conclusion IS NULL GROUP BY s.id;
UPDATE review_comments SET (html, conclusion, explanation, revision) = (
    SELECT r.html, r.conclusion, r.explanation, r.revision
    FROM first_remarks f JOIN review_comments r ON r.id = f.remark_id WHERE f.source_id = review_comments.id
)
WHERE id IN (SELECT source_id FROM first_remarks);
UPDATE changes SET subject_id = (SELECT source_id FROM first_remarks WHERE remark_id = changes.subject_id)
WHERE subject_type = 'comment' AND subject_id IN (SELECT remark_id FROM first_remarks);
DELETE FROM cards WHERE subject_type = 'comment' AND subject_id IN (SELECT remark_id FROM first_remarks);
DELETE FROM review_comments WHERE id IN (SELECT remark_id FROM first_remarks);
DROP TABLE first_remarks;

DROP INDEX review_comments_by_source;
DROP INDEX review_comments_unread;
ALTER TABLE review_comments DROP COLUMN is_read;
ALTER TABLE review_comments DROP COLUMN is_cut;
ALTER TABLE review_comments DROP COLUMN source_id;
ALTER TABLE review_comments DROP COLUMN section;
ALTER TABLE review_comments DROP COLUMN section_index;
ALTER TABLE review_comments DROP COLUMN quotation;
ALTER TABLE review_comments DROP COLUMN is_change;

-- Without the text. See DocumentVersion for the flags.
CREATE VIEW titled_document_versions AS
SELECT v.id, v.document_id, d.title, d.drafter_id, o.short_name AS drafter, v.edition, v.file, v.note, v.uploaded_at,
    v.is_sent, v.cancel_reason, r.id AS review_id,
    CASE WHEN r.is_closed = 0 THEN 1 ELSE 0 END AS is_in_review,
    CASE WHEN v.cancel_reason IS NULL AND (v.is_sent = 1 OR r.id IS NOT NULL OR EXISTS (
        SELECT 1 FROM ballots b WHERE b.subject_kind = 'document' AND b.subject_id = v.id AND b.opened_at IS NOT NULL
    )) THEN 1 ELSE 0 END AS is_public,
    CASE WHEN EXISTS (
        SELECT 1 FROM ballots b WHERE b.subject_kind = 'document' AND b.subject_id = v.id AND b.opened_at IS NOT NULL
    ) THEN 1 ELSE 0 END AS has_ballot,
    CASE WHEN EXISTS (
        SELECT 1 FROM ballots b WHERE b.subject_kind = 'document' AND b.subject_id = v.id AND b.opened_at IS NOT NULL
            AND b.final_at IS NULL AND b.cancel_reason IS NULL AND COALESCE(b.verdict, 'adopted') = 'adopted'
    ) THEN 1 ELSE 0 END AS is_on_ballot,
    (SELECT min(a.ballot_id) FROM document_adoptions a WHERE a.version_id = v.id) AS adopted_by_id,
    CASE WHEN EXISTS (
        SELECT 1 FROM document_adoptions a WHERE a.document_id = v.document_id
            AND (a.edition > v.edition OR (a.edition = v.edition AND a.repealed_by_id IS NOT NULL))
    ) THEN 1 ELSE 0 END AS is_outdated
FROM document_versions v
JOIN documents d ON d.id = v.document_id
LEFT JOIN organisations o ON o.id = d.drafter_id
LEFT JOIN document_reviews r ON r.version_id = v.id AND r.cancel_reason IS NULL;

-- Comments with their organisation's name.
CREATE VIEW named_review_comments AS
SELECT c.*, o.short_name AS organisation FROM review_comments c JOIN organisations o ON o.id = c.organisation_id;

-- =============================================================================
-- What only the data of release 1.2 needed
-- =============================================================================

-- The key of the road map's news ends with a fingerprint of its items and their ids; see bot/features/roadmap/news.py.
-- The keys of 1.2.0 have neither. They get the fingerprint of no items, so that their messages keep their words.
UPDATE outbox SET key = key || ' 223132457' WHERE kind IN ('roadmap news', 'milestones soon') AND key NOT LIKE '% %';

-- =============================================================================
-- A closed poll keeps its numbers
-- =============================================================================

-- poll_answers now has exactly the organisations that a poll asks or, once it is closed, asked at its close.
--   has_vote: whether the organisation counts for the body's quorum, or did at the close.
ALTER TABLE poll_answers ADD COLUMN has_vote BIGINT NOT NULL DEFAULT 1 CHECK (has_vote IN (0, 1));

-- Until now, the rows of those who had left stayed, and were skipped when read. The activity log has each organisation's
-- status at the deadline; for an open poll, that is the present one.
CREATE TABLE statuses_at_close (poll_id BIGINT NOT NULL, organisation_id BIGINT NOT NULL, status TEXT);
INSERT INTO statuses_at_close (poll_id, organisation_id, status)
SELECT a.poll_id, a.organisation_id, (
    SELECT CASE WHEN e.act IN ('organisation_added', 'status_changed') THEN e.value ELSE 'former' END FROM activity e
    WHERE e.organisation_id = a.organisation_id AND e.at <= p.closes_at
        AND e.act IN ('organisation_added', 'status_changed', 'organisation_deleted', 'organisations_merged')
    ORDER BY e.id DESC LIMIT 1
)
FROM poll_answers a JOIN polls p ON p.id = a.poll_id;

-- Only in the general assembly do observers have no vote.
UPDATE poll_answers SET has_vote = 0 WHERE (poll_id, organisation_id) IN (
    SELECT s.poll_id, s.organisation_id FROM statuses_at_close s JOIN polls p ON p.id = s.poll_id
    WHERE p.body_id = 1 AND s.status = 'observes'
);

-- A poll that hid names counted every answer. Totals without one of them would give that answer away.
DELETE FROM poll_answers
WHERE (poll_id, organisation_id) IN (SELECT poll_id, organisation_id FROM statuses_at_close WHERE status = 'former')
    AND (marks = '' OR poll_id IN (SELECT id FROM polls WHERE hides_names = 0));

DROP TABLE statuses_at_close;

-- =============================================================================
-- Polls that hid names are anonymous
-- =============================================================================

ALTER TABLE polls RENAME COLUMN hides_names TO is_anonymous;

-- The history names the form's question and its answers. A draft is asked the new question, since it promises more.
UPDATE changes SET
    field = 'poll_anonymity',
    old_value = CASE old_value WHEN 'shown' THEN 'named' WHEN 'hidden' THEN 'anonymous' ELSE old_value END,
    new_value = CASE new_value WHEN 'shown' THEN 'named' WHEN 'hidden' THEN 'anonymous' ELSE new_value END
WHERE subject_type = 'poll' AND field = 'poll_names';

-- "Your mark was removed" would tell a colleague that the removed option had been chosen.
UPDATE poll_answers SET dropped = NULL WHERE poll_id IN (SELECT id FROM polls WHERE is_anonymous = 1);

-- The cards in the chats of staff and colleagues show answers, so they are redrawn.
UPDATE cards SET due_at = 0 WHERE subject_type = 'poll' AND subject_id IN (SELECT id FROM polls WHERE is_anonymous = 1);

-- An organiser's notice of the close has the totals even of one or two answers. If it is still queued, it is not sent.
UPDATE outbox SET state = 'cancelled', finished_at = created_at
WHERE kind = 'poll closed' AND state = 'ready' AND person_id IN (SELECT person_id FROM organisers) AND subject_id IN (
    SELECT p.id FROM polls p
    WHERE p.is_anonymous = 1 AND (SELECT count(*) FROM poll_answers a WHERE a.poll_id = p.id AND a.marks <> '') < 3
);

-- =============================================================================
-- Present rights decide who is sent a message
-- =============================================================================

-- The facts that determine each person's roles; see RoleFacts. A press and a queued message are judged by the same ones.
-- CROSS JOIN fixes the join order: start from the person instead of scanning all participants.
CREATE VIEW people_with_roles AS
SELECT
    p.id, p.ref, p.name, p.language, p.signed_in_at IS NOT NULL AS has_signed_in, p.is_shared_mailbox,
    EXISTS (SELECT 1 FROM organisers o WHERE o.person_id = p.id AND o.ended_at IS NULL) AS is_organiser,
    (
        SELECT MAX(CASE o.status WHEN 'votes' THEN 1 ELSE 0 END)
        FROM listings r
        CROSS JOIN organisations o
        WHERE r.person_id = p.id AND r.ended_at IS NULL
            AND o.id = r.organisation_id AND o.status <> 'former'
    ) AS votes,
    EXISTS (SELECT 1 FROM applications a WHERE a.person_id = p.id AND a.status = 'pending') AS has_applied,
    EXISTS (SELECT 1 FROM meeting_guests g WHERE g.person_id = p.id) AS is_guest
FROM people p;

-- =============================================================================
-- A review's button rests on the review
-- =============================================================================

-- The checksum of the draft's review as it was last shown, and the time for which it was drawn; NULL if there was none.
ALTER TABLE drafts ADD COLUMN review_digest BIGINT;
ALTER TABLE drafts ADD COLUMN reviewed_at BIGINT;

-- What earlier reviews showed is not known. No review has this checksum, so their buttons show the present one first.
UPDATE drafts SET review_digest = -1, reviewed_at = changed_at;

-- =============================================================================
-- A meeting's roll is fixed when its business begins
-- =============================================================================

-- See bot/features/assembly/operations/roll.py.
--   meetings.roll_version: 0 once the roll is stored in seats, and one more whenever newcomers are added.
--   seats.roll_version: the first version that counts the organisation.
--   agenda_items.roll_versions: the version on which each typed resolution rests, separated by spaces; '' if all are 0.
ALTER TABLE meetings ADD COLUMN roll_version BIGINT;
ALTER TABLE seats ADD COLUMN roll_version BIGINT NOT NULL DEFAULT 0;
ALTER TABLE agenda_items ADD COLUMN roll_versions TEXT NOT NULL DEFAULT '';

-- 1.3.0 stored the quorum rule of a running meeting only when its body's rule changed. The roll of such a meeting is
-- worked out from the activity log until its next business stores it.
UPDATE meetings SET quorum = (SELECT b.quorum FROM bodies b WHERE b.id = meetings.body_id)
WHERE quorum IS NULL AND is_remote = 0 AND closed_at IS NULL
    AND (began_at IS NOT NULL OR id IN (SELECT meeting_id FROM agenda_items WHERE is_reached = 1));

-- =============================================================================
-- A backup follows a final result
-- =============================================================================

CREATE INDEX ballots_by_final_time ON ballots (final_at) WHERE final_at IS NOT NULL;
CREATE INDEX minutes_by_signing_time ON minutes (signed_at) WHERE signed_at IS NOT NULL;

-- =============================================================================
-- A meeting can have its own reply date
-- =============================================================================

-- reply_by: when RSVPs are due; NULL for the usual deadline, and for an absentee vote.
ALTER TABLE meetings ADD COLUMN reply_by BIGINT CHECK (reply_by <= starts_at);

-- =============================================================================
-- Cards no longer count the emails that were not corrected
-- =============================================================================

ALTER TABLE changes DROP COLUMN is_untold;
