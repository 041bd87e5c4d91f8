-- name: insert_application$
-- Insert a pending application and return its id.
INSERT INTO applications (person_id, answers, sent_at) VALUES (:person_id, :answers, :now) RETURNING id;

-- name: correct_application!
-- Replace an application's answers. The new version outdates the buttons that decide on the earlier answers.
UPDATE applications SET answers = :answers, version = version + 1 WHERE id = :id;

-- name: close_application!
-- Close an application as accepted, refused or withdrawn.
UPDATE applications
SET status = :status, closed_at = :now, reason = :reason, organisation_id = :organisation_id
WHERE id = :id;

-- name: get_application^
-- Find an application in any status.
SELECT * FROM applications WHERE id = :id;

-- name: find_latest_application^
-- Find a person's pending application, or else their last one.
SELECT * FROM applications WHERE person_id = :person_id ORDER BY status = 'pending' DESC, id DESC LIMIT 1;

-- name: list_pending_applications
-- List the pending applications, oldest first.
-- Full scan: partial index of pending rows.
SELECT * FROM applications WHERE status = 'pending' ORDER BY id;

-- name: erase_expired_application_answers!
-- Erase the answers of the applications that were closed before :before. The rows remain, so that old buttons say what
-- happened.
UPDATE applications SET answers = '{}', reason = NULL WHERE closed_at < :before AND answers <> '{}';
