-- name: insert_application$
-- A pending one; returns its id.
INSERT INTO applications (person_id, answers, sent_at) VALUES (:person_id, :answers, :now) RETURNING id;

-- name: correct_application!
-- Outdates the buttons that decide on the earlier answers.
UPDATE applications SET answers = :answers, version = version + 1 WHERE id = :id;

-- name: close_application!
-- Accept, refuse or withdraw it.
UPDATE applications
SET status = :status, closed_at = :now, reason = :reason, organisation_id = :organisation_id
WHERE id = :id;

-- name: get_application^
-- In any status.
SELECT * FROM applications WHERE id = :id;

-- name: find_latest_application^
-- A person's pending application, or else their last one.
SELECT * FROM applications WHERE person_id = :person_id ORDER BY status = 'pending' DESC, id DESC LIMIT 1;

-- name: list_pending_applications
-- Oldest first.
-- Full scan: partial index of pending rows.
SELECT * FROM applications WHERE status = 'pending' ORDER BY id;

-- name: erase_expired_application_answers!
-- The rows remain, so that old buttons say what happened.
UPDATE applications SET answers = '{}', reason = NULL WHERE closed_at < :before AND answers <> '{}';
