-- name: list_need_texts
-- The needs of active organisations and of the open projects that they lead, by the organisation's name.
-- Full scan: it reads every participant.
SELECT o.id AS owner_id, o.short_name AS owner_name, 0 AS project_id, '' AS project_title, o.needs, o.folded_name
FROM organisations o WHERE o.status <> 'former' AND o.needs <> ''
UNION ALL
SELECT o.id, o.short_name, p.id, p.title, p.needs, o.folded_name FROM organisations o JOIN projects p ON p.lead_id = o.id
WHERE o.status <> 'former' AND p.stage <> 'closed' AND p.needs <> ''
ORDER BY folded_name, owner_id, project_id;

-- name: list_need_texts_of_owners
-- The rows of `list_need_texts` for the organisations in :ids.
SELECT o.id AS owner_id, o.short_name AS owner_name, 0 AS project_id, '' AS project_title, o.needs
FROM organisations o WHERE o.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND o.status <> 'former'
UNION ALL
SELECT o.id, o.short_name, p.id, p.title, p.needs FROM organisations o JOIN projects p ON p.lead_id = o.id
WHERE o.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND o.status <> 'former' AND p.stage <> 'closed'
ORDER BY owner_id, project_id;

-- name: list_announced_fingerprints
-- The needs of which some partner has been told.
-- Full scan: weekly; index only.
SELECT DISTINCT fingerprint FROM announced_needs;

-- name: insert_announced_need!
-- One row for each likely partner.
INSERT INTO announced_needs (fingerprint, partner_id, owner_id, announced_on)
VALUES (:fingerprint, :partner_id, :owner_id, :day);

-- name: delete_announced_need!
-- For all its partners.
DELETE FROM announced_needs WHERE fingerprint = :fingerprint;

-- name: list_needs_announced_to
-- What a day's digest tells the organisations in :ids.
SELECT partner_id, owner_id, fingerprint FROM announced_needs
WHERE partner_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND announced_on = :day
ORDER BY owner_id, fingerprint;
