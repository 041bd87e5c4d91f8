-- All views, for both engines. Edit them here: a change needs no migration. See docs/contributing/changing-the-schema.md.
--
-- An upgrade drops them, applies the migrations and creates them anew. So does a start after this file has changed.
--   * A view comes after the views that it reads.
--   * To remove or rename a view, leave `DROP VIEW IF EXISTS its_name;` in its place: only the views named here are dropped.
--   * The views in the migrations up to 0027 are history: these replace them.

-- =============================================================================
-- The core
-- =============================================================================

-- Identities that can receive messages now.
CREATE VIEW reachable_identities AS
SELECT id, person_id, channel, address FROM identities
WHERE unreachable_since IS NULL;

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

-- Who may receive the cluster's internal messages: people of current participants, staff and group chats.
CREATE VIEW insiders AS
SELECT p.id AS person_id FROM people p
WHERE EXISTS (
        SELECT 1 FROM listings r CROSS JOIN organisations o
        WHERE r.person_id = p.id AND r.ended_at IS NULL AND o.id = r.organisation_id AND o.status <> 'former'
    )
    OR EXISTS (SELECT 1 FROM organisers g WHERE g.person_id = p.id AND g.ended_at IS NULL)
    OR EXISTS (SELECT 1 FROM group_chats c WHERE c.id = p.id);

-- The present members of every body. Whoever is on the list of a smaller body votes in it, even an observer of the cluster.
CREATE VIEW current_body_members AS
SELECT 1 AS body_id, o.id AS organisation_id, o.short_name AS name, CASE o.status WHEN 'votes' THEN 1 ELSE 0 END AS votes
FROM organisations o WHERE o.status <> 'former'
UNION ALL
SELECT m.body_id, o.id, o.short_name, 1
FROM body_members m JOIN organisations o ON o.id = m.organisation_id WHERE o.status <> 'former';

-- Decisions with what a citation needs: the body, the meeting and the number of its minutes.
CREATE VIEW cited_decisions AS
SELECT d.id, d.year, d.number, d.ballot_id, i.id AS agenda_item_id, i.meeting_id, m.body_id, COALESCE(m.minutes_body, y.name) AS body,
    d.decided_on, d.winners, d.text, d.correction, d.repealed_by_id, d.clause, d.minutes_day,
    (SELECT n.number FROM minutes n WHERE n.meeting_id = m.id AND n.edition = 1) AS minutes_number
FROM decisions d
LEFT JOIN ballots b ON b.id = d.ballot_id
JOIN agenda_items i ON i.id = COALESCE(b.agenda_item_id, d.agenda_item_id)
JOIN meetings m ON m.id = i.meeting_id
JOIN bodies y ON y.id = m.body_id;

-- The edition of each meeting's minutes that is in force, without its content.
CREATE VIEW latest_minutes AS
SELECT n.meeting_id, n.edition, n.body_id, n.year, n.number, n.issued_at, n.issued_by, n.needs_signature, n.signer_ids,
    n.asked_id, n.typo, n.signed_at, n.signed_by, n.signer_name, n.pressed_at, n.scan, n.scanned_by, n.scanner_name, n.scanned_at
FROM minutes n
WHERE NOT EXISTS (SELECT 1 FROM minutes later WHERE later.meeting_id = n.meeting_id AND later.edition > n.edition);

-- Action items with their assignees. If the person has left, the organisation keeps the item.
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
-- The plug-in `documents`. Like its tables, its views stay if it is deleted
-- =============================================================================

-- Adoption is not stored apart: it is a decision on a version.
CREATE VIEW document_adoptions AS
SELECT v.id AS version_id, v.document_id, v.edition, b.id AS ballot_id, n.id AS decision_id,
    n.number AS decision_number, n.decided_on, n.repealed_by_id
FROM document_versions v
JOIN ballots b ON b.subject_kind = 'document' AND b.subject_id = v.id AND b.verdict = 'adopted'
JOIN decisions n ON n.ballot_id = b.id
WHERE v.cancel_reason IS NULL;

-- Without the text. See DocumentVersion for the flags.
CREATE VIEW titled_document_versions AS
SELECT v.id, v.document_id, d.drafter_id, o.short_name AS drafter, v.edition, v.file, v.note, v.uploaded_at,
    -- A version that is adopted, or may yet be by a ballot that has opened, keeps the title that the voters saw.
    COALESCE(CASE WHEN EXISTS (
        SELECT 1 FROM ballots b WHERE b.subject_kind = 'document' AND b.subject_id = v.id AND b.opened_at IS NOT NULL
            AND b.cancel_reason IS NULL AND COALESCE(b.verdict, 'adopted') = 'adopted'
    ) THEN v.voted_title END, d.title) AS title,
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
