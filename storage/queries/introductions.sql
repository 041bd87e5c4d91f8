-- name: insert_contact_request$
-- :organisation_id receives the request.
INSERT INTO acquaintances (asker_id, from_organisation_id, organisation_id, words, asked_at)
VALUES (:asker_id, :from_organisation_id, :organisation_id, :words, :asked_at)
RETURNING id;

-- name: get_contact_request^
-- Includes the requester and the names of both organisations.
SELECT a.id, a.asker_id, p.name, p.language, r.position,
    a.from_organisation_id, f.short_name AS from_organisation_name, a.organisation_id, o.short_name AS organisation_name,
    a.words, a.asked_at, a.answered_by, a.answered_at, a.is_made AS is_accepted,
    (r.id IS NOT NULL AND f.status <> 'former' AND o.status <> 'former') AS is_valid
FROM acquaintances a
JOIN people p ON p.id = a.asker_id
JOIN organisations f ON f.id = a.from_organisation_id
JOIN organisations o ON o.id = a.organisation_id
LEFT JOIN listings r
    ON r.organisation_id = a.from_organisation_id AND r.person_id = a.asker_id AND r.ended_at IS NULL
WHERE a.id = :id;

-- name: find_latest_contact_request
-- Looks in one direction only.
SELECT id FROM acquaintances
WHERE from_organisation_id = :from_organisation_id AND organisation_id = :organisation_id
ORDER BY id DESC LIMIT 1;

-- name: list_unanswered_contact_requests
-- Requests to the organisations that a person represents, oldest first.
SELECT a.id FROM listings r
JOIN acquaintances a ON a.organisation_id = r.organisation_id AND a.answered_at IS NULL
WHERE r.person_id = :person_id AND r.ended_at IS NULL
ORDER BY a.id;

-- name: answer_contact_request!
-- Changes no row if the request was already accepted.
UPDATE acquaintances SET answered_by = :by, answered_at = :at, is_made = :is_accepted WHERE id = :id AND is_made = 0;
