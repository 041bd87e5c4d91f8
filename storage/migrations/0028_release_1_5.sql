-- All changes of release 1.5, by subject. See docs/contributing/changing-the-schema.md.

-- =============================================================================
-- Text that comes late is reviewed
-- =============================================================================

-- asked_at: when the screen that takes the text was shown; NULL if that was before this column was added.
ALTER TABLE text_targets ADD COLUMN asked_at BIGINT;

-- =============================================================================
-- An anonymous poll's totals are settled at its close
-- =============================================================================

-- Whether an anonymous poll shows its totals. It is NULL until the close, and in a poll with names.
ALTER TABLE polls ADD COLUMN has_totals BIGINT CHECK (has_totals IN (0, 1));

-- Until now, three answers were enough, whoever gave them. The polls that have been closed stay as they were shown.
UPDATE polls SET has_totals = CASE
    WHEN (SELECT count(*) FROM poll_answers a WHERE a.poll_id = polls.id AND a.marks <> '') >= 3 THEN 1 ELSE 0
END
WHERE is_anonymous = 1 AND NOT EXISTS (
    SELECT 1 FROM jobs j
    WHERE j.kind = 'close poll' AND j.key = CAST(polls.id AS TEXT) AND j.state = 'waiting' AND j.due_at = polls.closes_at
);
