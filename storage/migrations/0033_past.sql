-- =============================================================================
-- The past stays as it was
-- =============================================================================

-- The meeting that was called from a poll on dates. It may have been deleted since; its id is never used again.
ALTER TABLE polls ADD COLUMN called_meeting BIGINT;

-- The name that a meeting's body has in its minutes; NULL for the general assembly, and until they are issued.
ALTER TABLE meetings ADD COLUMN minutes_body TEXT;

UPDATE meetings SET minutes_body = (
    SELECT n.content ->> 'body' FROM minutes n WHERE n.meeting_id = meetings.id ORDER BY n.edition DESC LIMIT 1
);

-- The title that the document had when the latest ballot on the version opened; NULL if none has.
ALTER TABLE document_versions ADD COLUMN voted_title TEXT;

-- That is what the first renaming after the opening replaced, unless the history has been erased.
UPDATE document_versions SET voted_title = COALESCE((
    SELECT c.old_value FROM changes c
    WHERE c.subject_type = 'document' AND c.subject_id = document_versions.document_id AND c.field = 'document_title'
        AND c.old_value <> '' AND c.is_erased = 0 AND c.at >= (
            SELECT max(b.opened_at) FROM ballots b WHERE b.subject_kind = 'document' AND b.subject_id = document_versions.id
        )
    ORDER BY c.id LIMIT 1
), (SELECT d.title FROM documents d WHERE d.id = document_versions.document_id))
WHERE id IN (SELECT subject_id FROM ballots WHERE subject_kind = 'document' AND opened_at IS NOT NULL);

-- The document's title and its drafter's name when the review ended. The title is NULL while it is open.
ALTER TABLE document_reviews ADD COLUMN closed_title TEXT;
ALTER TABLE document_reviews ADD COLUMN closed_drafter TEXT;

-- Earlier versions did not store when a review ended. A ballot ends it, so the voted title is the nearest that is known.
UPDATE document_reviews SET (closed_title, closed_drafter) = (
    SELECT COALESCE(v.voted_title, d.title), o.short_name
    FROM document_versions v JOIN documents d ON d.id = v.document_id LEFT JOIN organisations o ON o.id = d.drafter_id
    WHERE v.id = document_reviews.version_id
)
WHERE is_closed = 1 OR cancel_reason IS NOT NULL;

-- People choose their language when they first sign in. Until then they have the cluster's, which may have changed.
UPDATE people SET language = (SELECT language FROM cluster_settings)
WHERE signed_in_at IS NULL AND (SELECT language FROM cluster_settings) <> '';
