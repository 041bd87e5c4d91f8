-- name: insert_organisation$
-- Returns no row if the INN is already registered.
INSERT INTO organisations (
    inn, ogrn, kpp, full_name, short_name, folded_name, legal_form, cluster_role,
    specialisation, offers, needs, address, votes, status
)
VALUES (
    :inn, :ogrn, :kpp, :full_name, :short_name, :folded_name, :legal_form, :cluster_role,
    :specialisation, :offers, :needs, :address, :votes, 'confirmed'
)
ON CONFLICT (inn) DO NOTHING
RETURNING id;

-- name: list_organisations_by_ids
-- In any status. :ids is a JSON array.
SELECT * FROM organisations WHERE id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) ORDER BY id;

-- name: filter_answering_organisations
-- The active ones in :ids for which somebody may act who is reachable on one of :channels. Both are JSON arrays.
SELECT DISTINCT o.id FROM organisations o
JOIN representatives r ON r.organisation_id = o.id AND r.ended_at IS NULL AND (r.authority <> 'contact' OR o.votes = 0)
JOIN reachable_identities d ON d.person_id = r.person_id AND d.channel IN (SELECT value FROM json_each(:channels))
WHERE o.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND o.status = 'confirmed' ORDER BY o.id;

-- name: get_organisation^
-- By id, in any status.
SELECT * FROM organisations WHERE id = :id;

-- name: find_organisation_by_inn^
-- In any status.
SELECT * FROM organisations WHERE inn = :inn;

-- name: find_organisation_by_name^
-- By normalised short name; of several, the one spelt exactly so, or else the oldest.
SELECT * FROM organisations WHERE folded_name = :folded_name ORDER BY short_name <> :name, id LIMIT 1;

-- name: list_duplicate_organisations
-- Organisations with another INN or none, but the same OGRN or normalised name.
SELECT * FROM organisations WHERE ogrn = :ogrn AND (inn IS NULL OR inn <> :inn)
UNION
SELECT * FROM organisations WHERE folded_name = :folded_name AND (inn IS NULL OR inn <> :inn)
ORDER BY id LIMIT 5;

-- name: list_inactive_organisations
-- Suspended, excluded and withdrawn organisations, by name.
-- Full scan: only for organisers; one row per organisation.
SELECT * FROM organisations WHERE status <> 'confirmed' ORDER BY folded_name, id;

-- name: list_organisations_for_person
-- Where the person is a representative or contact, oldest mandate first.
SELECT o.* FROM representatives r
JOIN organisations o ON o.id = r.organisation_id
WHERE r.person_id = :person_id AND r.ended_at IS NULL
ORDER BY r.id;

-- name: list_organisation_ids_for_person
-- The same, but only the ids.
SELECT organisation_id FROM representatives WHERE person_id = :person_id AND ended_at IS NULL ORDER BY id;

-- name: list_colleague_ids
-- Includes contacts, and mandates that ended at :since or later.
SELECT r.person_id FROM representatives own JOIN representatives r ON r.organisation_id = own.organisation_id
WHERE own.person_id = :person_id AND COALESCE(own.ended_at, :since) >= :since AND COALESCE(r.ended_at, :since) >= :since
ORDER BY r.id;

-- name: list_acting_organisation_ids
-- Oldest mandate first. :person_ids is a JSON array.
SELECT r.person_id, o.id FROM representatives r JOIN organisations o ON o.id = r.organisation_id
WHERE r.person_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:person_ids)) AND r.ended_at IS NULL AND o.status = 'confirmed'
    AND (r.authority <> 'contact' OR (o.votes = 0 AND EXISTS (SELECT 1 FROM identities i WHERE i.person_id = r.person_id)))
ORDER BY r.id;

-- name: grant_organisation_voting_right!
-- Turn an observer into a voting member.
UPDATE organisations SET votes = 1 WHERE id = :id;

-- name: update_organisation_details!
-- Overwrite all requisites and profile fields.
UPDATE organisations
SET inn = :inn, ogrn = :ogrn, kpp = :kpp, full_name = :full_name, short_name = :short_name, folded_name = :folded_name,
    legal_form = :legal_form, cluster_role = :cluster_role, specialisation = :specialisation,
    offers = :offers, needs = :needs, address = :address
WHERE id = :id;

-- name: update_organisation_status!
-- Changes nothing if the status is the same.
UPDATE organisations SET status = :status WHERE id = :id AND status <> :status;

-- name: insert_organisation_history!
-- A status change or the grant of a voting right.
INSERT INTO organisation_history (organisation_id, at, status, reason, by_ref)
VALUES (:organisation_id, :at, :status, :reason, :by_ref);

-- name: list_organisation_history
-- Oldest first.
SELECT h.at, h.status, h.reason, p.name AS actor_name
FROM organisation_history h LEFT JOIN people p ON p.ref = h.by_ref
WHERE h.organisation_id = :organisation_id ORDER BY h.at, h.id;

-- name: insert_representative$
-- A representative, but never a contact, takes a vacant vote. Returns no row if the person is already there.
INSERT INTO representatives (
    organisation_id, person_id, position, phone, email, authority,
    proxy_number, proxy_date, proxy_until, proxy_scan, is_voting, since, source
)
VALUES (
    :organisation_id, :person_id, :position, :phone, :email, :authority,
    :proxy_number, :proxy_date, :proxy_until, :proxy_scan,
    CASE WHEN :authority = 'contact' OR EXISTS (
        SELECT 1 FROM representatives r
        WHERE r.organisation_id = :organisation_id AND r.is_voting = 1 AND r.ended_at IS NULL
    ) THEN 0 ELSE 1 END,
    :since, :source
)
ON CONFLICT DO NOTHING
RETURNING id;

-- name: list_representatives
-- The voting representative first, then the others by seniority, then contacts.
SELECT r.*, o.legal_form, p.ref, p.name, p.language, n.name AS named_by_name,
    EXISTS (SELECT 1 FROM identities i WHERE i.person_id = r.person_id) AS has_account,
    EXISTS (SELECT 1 FROM powers w WHERE w.representative_id = r.id AND w.settled_at IS NULL) AS is_unchecked,
    COALESCE((
        SELECT d.channel FROM reachable_identities d WHERE d.person_id = r.person_id ORDER BY d.is_preferred DESC, d.id LIMIT 1
    ), 'none') AS channel
FROM representatives r
JOIN organisations o ON o.id = r.organisation_id
JOIN people p ON p.id = r.person_id
LEFT JOIN people n ON n.id = r.named_by
WHERE r.organisation_id = :organisation_id AND r.ended_at IS NULL
ORDER BY r.is_voting DESC, r.authority = 'contact', r.id;

-- name: reassign_vacant_vote!
-- If nobody holds the vote, give it to the longest-serving representative.
UPDATE representatives SET is_voting = 1
WHERE id = (
    SELECT r.id FROM representatives r
    WHERE r.organisation_id = :organisation_id AND r.authority <> 'contact' AND r.ended_at IS NULL
    ORDER BY r.id LIMIT 1
) AND NOT EXISTS (
    SELECT 1 FROM representatives r
    WHERE r.organisation_id = :organisation_id AND r.is_voting = 1 AND r.ended_at IS NULL
);

-- name: list_organisation_ids_for_voting_representative
-- Oldest mandate first.
SELECT organisation_id FROM representatives
WHERE person_id = :person_id AND ended_at IS NULL AND is_voting = 1
ORDER BY id;

-- name: list_organisations
-- In any status, by name.
-- Full scan: import and export need every organisation.
SELECT * FROM organisations ORDER BY folded_name, id;

-- name: list_representatives_of_all_organisations
-- By organisation, then in the order of list_representatives.
-- Full scan: import and export need every representative.
SELECT r.*, o.legal_form, p.ref, p.name, p.language, n.name AS named_by_name,
    EXISTS (SELECT 1 FROM identities i WHERE i.person_id = r.person_id) AS has_account,
    EXISTS (SELECT 1 FROM powers w WHERE w.representative_id = r.id AND w.settled_at IS NULL) AS is_unchecked,
    COALESCE((
        SELECT d.channel FROM reachable_identities d WHERE d.person_id = r.person_id ORDER BY d.is_preferred DESC, d.id LIMIT 1
    ), 'none') AS channel
FROM representatives r
JOIN organisations o ON o.id = r.organisation_id
JOIN people p ON p.id = r.person_id
LEFT JOIN people n ON n.id = r.named_by
WHERE r.ended_at IS NULL
ORDER BY r.organisation_id, r.is_voting DESC, r.authority = 'contact', r.id;

-- name: list_former_people
-- Those who were dismissed, resigned or were erased; not contacts that an import or the person's own account replaced,
-- and not those who have returned.
-- Full scan: an import is compared with every former representative.
SELECT r.organisation_id, p.name, r.email, p.erased_at IS NOT NULL AS is_erased
FROM representatives r JOIN people p ON p.id = r.person_id
WHERE r.ended_at IS NOT NULL AND (
    p.erased_at IS NOT NULL OR EXISTS (SELECT 1 FROM ended_mandates e WHERE e.representative_id = r.id)
) AND NOT EXISTS (
    SELECT 1 FROM representatives s
    WHERE s.organisation_id = r.organisation_id AND s.person_id = r.person_id AND s.ended_at IS NULL
)
ORDER BY r.id;

-- name: update_contact_named_by!
-- Record who added a contact.
UPDATE representatives SET named_by = :by WHERE id = :id AND authority = 'contact';

-- name: end_contact!
-- Remove a contact from the organisation and blank their details.
UPDATE representatives SET ended_at = :at, position = NULL, phone = NULL, email = NULL, source = '', named_by = NULL
WHERE id = :id AND authority = 'contact';

-- name: insert_amendment$
-- Run supersede_pending_amendment first: a field can have only one pending amendment.
INSERT INTO amendments (organisation_id, field, was, becomes, proposed_by, proposed_at)
VALUES (:organisation_id, :field, COALESCE(:was, ''), COALESCE(:becomes, ''), :by, :at)
RETURNING id;

-- name: supersede_pending_amendment!
-- Close a field's pending amendment to make way for a newer one.
UPDATE amendments SET settled_by = :by, settled_at = :at, is_accepted = 0
WHERE organisation_id = :organisation_id AND field = :field AND settled_at IS NULL;

-- name: decide_amendment!
-- Changes nothing if the amendment is already decided.
UPDATE amendments SET settled_by = :by, settled_at = :at, is_accepted = :is_accepted, reason = :reason
WHERE id = :id AND settled_at IS NULL;

-- name: get_amendment^
-- With the names of its author and reviewer.
SELECT a.*, p.name AS author_name, s.name AS reviewer_name
FROM amendments a JOIN people p ON p.id = a.proposed_by LEFT JOIN people s ON s.id = a.settled_by
WHERE a.id = :id;

-- name: list_pending_amendments
-- Oldest first.
SELECT a.*, p.name AS author_name, NULL AS reviewer_name
FROM amendments a JOIN people p ON p.id = a.proposed_by
WHERE a.settled_at IS NULL ORDER BY a.id LIMIT 200;

-- name: list_amendments_for_organisation
-- In any state, oldest first.
SELECT a.*, p.name AS author_name, s.name AS reviewer_name
FROM amendments a JOIN people p ON p.id = a.proposed_by LEFT JOIN people s ON s.id = a.settled_by
WHERE a.organisation_id = :organisation_id ORDER BY a.id;

-- name: list_amendments_by_author
-- In any state, oldest first.
SELECT a.*, p.name AS author_name, s.name AS reviewer_name
FROM amendments a JOIN people p ON p.id = a.proposed_by LEFT JOIN people s ON s.id = a.settled_by
WHERE a.proposed_by = :person_id ORDER BY a.id;

-- name: update_representative_details!
-- Changes nothing if the mandate has ended.
UPDATE representatives SET position = :position, phone = :phone, email = :email, source = COALESCE(:source, source)
WHERE id = :id AND ended_at IS NULL;
