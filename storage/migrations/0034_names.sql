-- =============================================================================
-- A name stands only on what its bearer did
-- =============================================================================

-- A comment or report in which an organiser has changed somebody else's words counts as entered by the organisers.
-- Its history keeps the earlier words.
UPDATE review_comments SET is_entered = 1 WHERE EXISTS (
    SELECT 1 FROM changes e
    JOIN changes c ON c.subject_type = e.subject_type AND c.subject_id = e.subject_id AND c.action = 'created'
    JOIN organisers o ON o.person_id = e.author_id AND o.since <= e.at AND COALESCE(o.ended_at, e.at) >= e.at
    WHERE e.subject_type = 'comment' AND e.subject_id = review_comments.id AND e.action = 'edited' AND e.author_id <> c.author_id
);
UPDATE reports SET is_entered = 1 WHERE EXISTS (
    SELECT 1 FROM changes e
    JOIN changes c ON c.subject_type = e.subject_type AND c.subject_id = e.subject_id AND c.action = 'created'
    JOIN organisers o ON o.person_id = e.author_id AND o.since <= e.at AND COALESCE(o.ended_at, e.at) >= e.at
    WHERE e.subject_type = 'report' AND e.subject_id = reports.id AND e.action = 'edited' AND e.author_id <> c.author_id
);

-- Whether a link's terms have changed since its last answer. Such a link is asked about again. Those that were
-- edited earlier go on counting, and say that their confirmation is older than their terms.
ALTER TABLE links ADD COLUMN is_changed BIGINT NOT NULL DEFAULT 0 CHECK (is_changed IN (0, 1));
UPDATE links SET is_changed = 1 WHERE state = 'confirmed' AND EXISTS (
    SELECT 1 FROM changes e
    JOIN responses r ON r.subject_type = e.subject_type AND r.subject_id = e.subject_id AND r.answered_at < e.at
    WHERE e.subject_type = 'link' AND e.subject_id = links.id AND e.action = 'edited'
);
