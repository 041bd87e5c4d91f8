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

-- Since when a milestone had been in progress before it was postponed. PostgreSQL fixes a view's columns, so it is made again.
DROP VIEW action_items_with_assignees;
ALTER TABLE action_items ADD COLUMN started_on TEXT;
CREATE VIEW action_items_with_assignees AS
SELECT a.*, i.meeting_id, i.number AS item_number, m.body_id, o.short_name AS organisation, p.name AS person, j.title AS project,
CASE WHEN a.organisation_id IS NULL THEN a.assignee_id ELSE (
    SELECT r.person_id FROM listings r
    WHERE r.organisation_id = a.organisation_id AND r.person_id = a.assignee_id
        AND r.role <> 'contact' AND r.ended_at IS NULL
) END AS person_id,
CASE WHEN o.status = 'former' THEN 1 ELSE a.has_owner_left_project END AS has_owner_left,
CASE WHEN o.status = 'observes' THEN 1 ELSE 0 END AS is_for_observer,
COALESCE((
    SELECT min(CASE WHEN s.answered_at IS NULL THEN 0 ELSE 1 END)
    FROM responses s JOIN organisations asked ON asked.id = s.organisation_id AND asked.status <> 'former'
    WHERE s.subject_type = 'action_item' AND s.subject_id = a.id
), 0) AS is_reported
FROM action_items a
LEFT JOIN agenda_items i ON i.id = a.agenda_item_id
LEFT JOIN meetings m ON m.id = i.meeting_id
LEFT JOIN organisations o ON o.id = a.organisation_id
LEFT JOIN people p ON p.id = a.assignee_id
LEFT JOIN projects j ON j.id = a.project_id;

-- =============================================================================
-- An address stays on a listing that has passed to a Telegram account
-- =============================================================================

DROP VIEW current_listings;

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

-- Present listings with all the columns of their record.
CREATE VIEW current_listings AS
SELECT r.id, r.organisation_id, r.person_id, r.role, r.position, r.phone, r.unconfirmed_email, r.listed_by, r.listed_at,
    r.power_number, r.power_date, r.power_until, r.power_scan,
    p.language, COALESCE(r.name, p.name) AS name, p.signed_in_at IS NOT NULL AS has_signed_in,
    (SELECT i.address FROM identities i WHERE i.person_id = p.id AND i.channel = 'email') AS email,
    COALESCE((
        SELECT d.channel FROM reachable_identities d WHERE d.person_id = p.id ORDER BY d.channel <> 'telegram' LIMIT 1
    ), 'none') AS channel
FROM listings r JOIN people p ON p.id = r.person_id
WHERE r.ended_at IS NULL;

-- =============================================================================
-- Minutes
-- =============================================================================

--   ballots.typed_moment: for a motion that was made of a typed resolution, who was on the roll and who had left when
--     that was typed. agenda_items.roll_versions now has one such word for each resolution: see `Moment`.
ALTER TABLE ballots ADD COLUMN typed_moment TEXT;

--   agenda_items.remarks: the notes that were typed under no heading. Until now they were kept in `spoke`.
ALTER TABLE agenda_items ADD COLUMN remarks TEXT NOT NULL DEFAULT '';
