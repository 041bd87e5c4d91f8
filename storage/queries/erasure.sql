-- Deleting what other records may refer to. It reaches every table, also those of plug-ins.

-- name: delete_organisation!
-- Mark an organisation as deleted and clear its details, so that its INN can be used again. Its names stay.
UPDATE organisations
SET deleted_at = :at, status = 'former', status_reason = NULL, inn = NULL, ogrn = NULL, kpp = NULL,
    specialisation = NULL, offers = NULL, needs = NULL, partner_contact = NULL, cluster_share = NULL, address = NULL
WHERE id = :id;

-- name: is_organisation_relied_on$
-- Return whether other records rely on an organisation. Having been asked something is not enough, except for being on
-- the roll of a formal ballot or of a meeting that has begun.
-- Full scan: once for a card that staff open; each part stops at its first row.
SELECT EXISTS (
    SELECT 1 FROM ballot_rolls WHERE organisation_id = :id
    UNION ALL SELECT 1 FROM seats WHERE organisation_id = :id
    UNION ALL SELECT 1 FROM documents WHERE drafter_id = :id
    UNION ALL SELECT 1 FROM links WHERE :id IN (supplier_id, customer_id) AND (state = 'confirmed' OR asked_id <> :id)
    UNION ALL SELECT 1 FROM projects WHERE lead_id = :id
    UNION ALL SELECT 1 FROM project_participants WHERE organisation_id = :id
    UNION ALL SELECT 1 FROM responses WHERE organisation_id = :id AND answered_at IS NOT NULL
    UNION ALL SELECT 1 FROM action_items WHERE organisation_id = :id
    UNION ALL SELECT 1 FROM reports WHERE organisation_id = :id
);
