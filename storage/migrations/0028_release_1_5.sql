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

-- =============================================================================
-- A postponed milestone stays in progress
-- =============================================================================

-- Since when a milestone had been in progress before it was postponed.
ALTER TABLE action_items ADD COLUMN started_on TEXT;

-- =============================================================================
-- An address stays on a listing that has passed to a Telegram account
-- =============================================================================

-- unconfirmed_email: plain text, like the telephone, for somebody who has signed in and has no email address of their own.
ALTER TABLE listings ADD COLUMN unconfirmed_email TEXT;

-- Earlier versions left the address of whoever took an invitation on the record that staff had entered.
UPDATE listings SET unconfirmed_email = (
    SELECT i.address FROM invitations v
    JOIN listings former ON former.id = v.former_listing_id
    JOIN identities i ON i.person_id = former.person_id AND i.channel = 'email' AND i.verified_at IS NULL
    WHERE v.listing_id = listings.id ORDER BY v.id LIMIT 1
)
WHERE ended_at IS NULL AND person_id NOT IN (SELECT person_id FROM identities WHERE channel = 'email');

-- =============================================================================
-- Minutes
-- =============================================================================

--   ballots.typed_moment: for a motion that was made of a typed resolution, who was on the roll and who had left when
--     that was typed. agenda_items.roll_versions now has one such word for each resolution: see `Moment`.
ALTER TABLE ballots ADD COLUMN typed_moment TEXT;

--   agenda_items.remarks: the notes that were typed under no heading. Until now they were kept in `spoke`.
ALTER TABLE agenda_items ADD COLUMN remarks TEXT NOT NULL DEFAULT '';
