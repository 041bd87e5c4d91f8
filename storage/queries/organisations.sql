-- name: insert_organisation$
-- Insert an organisation and return its id.
INSERT INTO organisations (
    inn, ogrn, kpp, full_name, short_name, folded_name, legal_form, cluster_role,
    specialisation, offers, needs, partner_contact, cluster_share, address, status
)
VALUES (
    :inn, :ogrn, :kpp, :full_name, :short_name, :folded_name, :legal_form, :cluster_role,
    :specialisation, :offers, :needs, :partner_contact, :cluster_share, :address, :status
)
RETURNING id;

-- name: update_organisation_details!
-- Overwrite the registration details and the profile.
UPDATE organisations
SET inn = :inn, ogrn = :ogrn, kpp = :kpp, full_name = :full_name, short_name = :short_name, folded_name = :folded_name,
    legal_form = :legal_form, cluster_role = :cluster_role, specialisation = :specialisation,
    offers = :offers, needs = :needs, partner_contact = :partner_contact, cluster_share = :cluster_share, address = :address
WHERE id = :id;

-- name: update_organisation_status!
-- Set an organisation's status and the reason for it.
UPDATE organisations SET status = :status, status_reason = :reason WHERE id = :id;

-- name: get_organisation^
-- Find an organisation in any state.
SELECT * FROM organisations WHERE id = :id;

-- name: list_organisations_by_ids
-- List the organisations in the JSON array :ids, in any state.
SELECT * FROM organisations WHERE id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) ORDER BY id;

-- name: list_organisations
-- List the present and former participants, by name.
-- Full scan: lists, search and import need every organisation.
SELECT * FROM organisations WHERE merged_into_id IS NULL AND deleted_at IS NULL ORDER BY folded_name, id;

-- name: find_organisation_by_inn^
-- Find the present or former participant with an INN.
SELECT * FROM organisations WHERE inn = :inn AND merged_into_id IS NULL AND deleted_at IS NULL;

-- name: list_organisation_names
-- List only the ids and names of what list_organisations lists.
-- Full scan: any organisation may have been picked in a form.
SELECT id, short_name FROM organisations WHERE merged_into_id IS NULL AND deleted_at IS NULL ORDER BY folded_name, id;

-- name: list_former_names
-- List the names that organisations had before a renaming or a merge, each with the id of the one that has remained.
-- Full scan: it reads the renamings in the activity log and the history, and every merged organisation.
SELECT DISTINCT s.id, n.name FROM (
    SELECT organisation_id, value AS name FROM activity WHERE act = 'organisation_renamed'
    UNION ALL SELECT subject_id, old_value FROM changes WHERE subject_type = 'organisation' AND field = 'organisation_full_name'
    UNION ALL SELECT id, short_name FROM organisations WHERE merged_into_id IS NOT NULL
    UNION ALL SELECT id, full_name FROM organisations WHERE merged_into_id IS NOT NULL
) n
JOIN organisations o ON o.id = n.organisation_id
JOIN organisations s ON s.id = COALESCE(o.merged_into_id, o.id)
WHERE s.deleted_at IS NULL AND n.name NOT IN ('', s.short_name, s.full_name)
ORDER BY s.id, n.name;

-- name: list_organisations_for_person
-- List the organisations for which a person is listed, oldest listing first.
SELECT o.* FROM listings r JOIN organisations o ON o.id = r.organisation_id
WHERE r.person_id = :person_id AND r.ended_at IS NULL ORDER BY r.id;

-- name: list_acting_organisation_ids
-- List the participants that the people in the JSON array :person_ids represent, oldest listing first.
SELECT r.person_id, o.id FROM listings r JOIN organisations o ON o.id = r.organisation_id
WHERE r.person_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:person_ids)) AND r.ended_at IS NULL
    AND r.role <> 'contact' AND o.status <> 'former'
ORDER BY r.id;

-- name: filter_answering_organisations
-- List the participants in :ids with a representative who is reachable on one of :channels. Both are JSON arrays.
SELECT DISTINCT o.id FROM organisations o
JOIN listings r ON r.organisation_id = o.id AND r.ended_at IS NULL AND r.role <> 'contact'
JOIN reachable_identities d ON d.person_id = r.person_id AND d.channel IN (SELECT value FROM json_each(:channels))
WHERE o.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND o.status <> 'former' ORDER BY o.id;

-- name: find_running_title$
-- Return the title of something that an organisation is in the middle of: a meeting or absentee vote with an open
-- ballot, a meeting that it attends or that has it on its fixed roll, or a meeting of its body that has begun.
-- Full scan: the subquery's few rows, one for each body of the organisation.
SELECT m.title FROM ballot_rolls r JOIN ballots b ON b.id = r.ballot_id JOIN meetings m ON m.id = b.meeting_id
WHERE r.organisation_id = :id AND b.closed_at IS NULL AND b.cancel_reason IS NULL
UNION ALL
SELECT m.title FROM seats s JOIN meetings m ON m.id = s.meeting_id
WHERE s.organisation_id = :id AND (s.is_present = 1 OR m.roll_version IS NOT NULL)
    AND m.closed_at IS NULL AND m.cancel_reason IS NULL
UNION ALL
SELECT m.title FROM meetings m
WHERE m.is_remote = 0 AND (m.starts_at <= :now OR m.began_at IS NOT NULL)
    AND m.closed_at IS NULL AND m.cancel_reason IS NULL
    AND m.body_id IN (SELECT c.body_id FROM current_body_members c WHERE c.organisation_id = :id)
ORDER BY 1 LIMIT 1;

-- name: list_unreachable_organisations
-- List the participants with nobody who gets messages on one of the JSON array :channels, by name.
-- Full scan: it reads every participant.
SELECT o.id, o.short_name AS name FROM organisations o
WHERE o.status <> 'former' AND NOT EXISTS (
    SELECT 1 FROM listings q
    JOIN reachable_identities i ON i.person_id = q.person_id AND i.channel IN (SELECT value FROM json_each(:channels))
    WHERE q.organisation_id = o.id AND q.ended_at IS NULL
)
ORDER BY o.folded_name, o.id;

-- name: count_participation
-- Count the meetings held and the remote ballots counted since :since that had an organisation on the roll, and those
-- in which it took part. One row. CROSS JOIN makes SQLite start from the meetings of that period, not from all years.
-- Full scan: only of the two subqueries, which have one row each.
SELECT held.meeting_count, held.attended_count, counted.ballot_count, counted.voted_count
FROM (
    SELECT count(*) AS meeting_count, count(CASE WHEN s.is_present = 1 THEN 1 END) AS attended_count
    FROM meetings m CROSS JOIN seats s
    WHERE m.is_remote = 0 AND m.starts_at >= :since AND m.closed_at IS NOT NULL AND m.cancel_reason IS NULL
        AND s.meeting_id = m.id AND s.organisation_id = :id
) held CROSS JOIN (
    SELECT count(*) AS ballot_count, count(v.ballot_id) AS voted_count
    FROM meetings m CROSS JOIN ballots b CROSS JOIN ballot_rolls r
    LEFT JOIN votes v ON v.ballot_id = r.ballot_id AND v.organisation_id = r.organisation_id
    WHERE m.is_remote = 1 AND m.starts_at >= :since AND m.cancel_reason IS NULL
        AND b.meeting_id = m.id AND b.closed_at IS NOT NULL AND b.cancel_reason IS NULL
        AND r.ballot_id = b.id AND r.organisation_id = :id AND r.is_left_out = 0
) counted;

-- name: list_merged_organisations
-- List the organisations that were merged into others, whose names people may still use.
-- Full scan: a new name is compared with every organisation.
SELECT * FROM organisations WHERE merged_into_id IS NOT NULL ORDER BY id;
