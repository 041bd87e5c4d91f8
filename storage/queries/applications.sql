-- name: insert_application$
-- Returns no row if the person already has a pending application.
INSERT INTO applications (kind, person_id, organisation_id, inn, answers, status, sent_at)
VALUES (:kind, :person_id, :organisation_id, COALESCE(:inn, ''), :answers, 'sent', :sent_at)
ON CONFLICT DO NOTHING
RETURNING id;

-- name: get_application^
-- By id, in any status.
SELECT * FROM applications WHERE id = :id;

-- name: find_latest_application_for_person^
-- In any status.
SELECT * FROM applications WHERE person_id = :person_id ORDER BY id DESC LIMIT 1;

-- name: list_applications_for_person
-- Oldest first.
SELECT * FROM applications WHERE person_id = :person_id ORDER BY id;

-- name: list_competing_applications
-- Other pending applications for the same organisation.
SELECT * FROM applications
WHERE inn = :inn AND id <> :id AND kind = 'organisation' AND status IN ('sent', 'asked')
ORDER BY id LIMIT 5;

-- name: was_application_refused_before$
-- Whether any earlier application with the same INN was refused.
SELECT EXISTS (SELECT 1 FROM applications WHERE inn = :inn AND id < :id AND status = 'refused');

-- name: list_pending_applications
-- The review queue, oldest first.
-- Full scan: partial index of pending rows.
SELECT * FROM applications WHERE status IN ('sent', 'asked') ORDER BY id;

-- name: list_pending_join_requests
-- For one organisation, oldest first.
SELECT * FROM applications
WHERE organisation_id = :organisation_id AND kind = 'joining' AND status IN ('sent', 'asked')
ORDER BY id;

-- name: count_recent_applications$
-- Includes those sent from the same address before an erasure.
SELECT
    (SELECT COUNT(*) FROM applications WHERE person_id = :person_id AND sent_at >= :since)
    + (SELECT COUNT(*) FROM rate_limit_events WHERE kind = 'application' AND address_hash = :sender AND expires_at > :now);

-- name: list_recent_application_times
-- The submissions that still count against a person's daily limit.
SELECT sent_at FROM applications WHERE person_id = :person_id AND sent_at >= :since;

-- name: decide_application!
-- Changes nothing if the application is no longer pending.
UPDATE applications
SET status = :status, decided_at = :at, decided_by = :by, reason = :reason,
    organisation_id = COALESCE(:organisation_id, organisation_id)
WHERE id = :id AND status IN ('sent', 'asked');

-- name: update_application_question!
-- Changes nothing if the application is no longer pending.
UPDATE applications SET status = 'asked', question = :question, reply = '', asked_at = :at
WHERE id = :id AND status IN ('sent', 'asked');

-- name: list_unanswered_applications
-- Those with an unanswered question, and returned ones that were not resubmitted.
SELECT a.*, COALESCE(a.decided_at, a.asked_at, a.sent_at) AS since,
    NOT EXISTS (SELECT 1 FROM reachable_identities i WHERE i.person_id = a.person_id) AS is_unreachable
FROM applications a
WHERE a.status IN ('asked', 'returned') AND (a.status = 'asked' OR (a.answers <> '{}' AND NOT EXISTS (
    SELECT 1 FROM applications b WHERE b.person_id = a.person_id AND b.id > a.id
)))
ORDER BY since, a.id;

-- name: erase_expired_application_answers!
-- Erase personal data from old unsuccessful applications; the rows remain.
UPDATE applications SET answers = '{}', question = '', reply = ''
WHERE status IN ('returned', 'refused', 'withdrawn') AND decided_at < :before AND answers <> '{}';

-- name: update_application_reply!
-- Changes nothing if no question was asked or the application is decided.
UPDATE applications SET status = 'sent', reply = :reply, answers = COALESCE(:answers, answers)
WHERE id = :id AND person_id = :person_id AND question <> '' AND status IN ('sent', 'asked');

-- name: list_accepted_applications
-- An organisation's accepted membership applications, oldest first.
SELECT * FROM applications
WHERE organisation_id = :organisation_id AND kind = 'organisation' AND status = 'accepted' ORDER BY id;
