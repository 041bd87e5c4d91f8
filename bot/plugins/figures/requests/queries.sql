-- name: insert_figure_request$
-- Add a request for figures and return its id.
INSERT INTO figure_requests (column_ids, promises, year, is_for_everybody, due_at, text, has_earlier_answers)
VALUES (:column_ids, :promises, :year, :is_for_everybody, :due_at, :text, :has_earlier_answers) RETURNING id;

-- name: update_figure_request!
-- Overwrite a request for figures.
UPDATE figure_requests
SET column_ids = :column_ids, promises = :promises, year = :year, is_for_everybody = :is_for_everybody, due_at = :due_at,
    text = :text, has_earlier_answers = :has_earlier_answers, cancel_reason = :cancel_reason
WHERE id = :id;

-- name: delete_figure_request!
-- Delete a request for figures. The values in the register stay.
DELETE FROM figure_requests WHERE id = :id;

-- name: find_figure_request^
-- Find one request for figures.
SELECT * FROM figure_requests WHERE id = :id;

-- name: list_figure_requests
-- List all requests for figures, the latest deadline first.
-- Full scan: their list shows all of them, and there are a few a year.
SELECT * FROM figure_requests ORDER BY due_at DESC, id DESC;

-- name: list_running_figure_requests
-- List the requests for figures whose deadline is ahead, the most urgent first.
SELECT * FROM figure_requests WHERE due_at > :now ORDER BY due_at, id;

-- name: list_figure_requests_asked_of
-- List the requests for figures that ask an organisation in the JSON array :ids, the latest deadline first.
-- Full scan: there are a few requests a year, and each is looked up in `responses` by its key.
SELECT f.* FROM figure_requests f
WHERE EXISTS (
    SELECT 1 FROM responses s WHERE s.subject_type = 'figure_request' AND s.subject_id = f.id
        AND s.organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
)
ORDER BY f.due_at DESC, f.id DESC;

-- name: is_figure_request_answered$
-- Return whether any organisation has answered a request for figures, now or before it was asked again.
SELECT EXISTS (
    SELECT 1 FROM figure_requests WHERE id = :id AND has_earlier_answers = 1
    UNION ALL SELECT 1 FROM responses WHERE subject_type = 'figure_request' AND subject_id = :id AND answered_at IS NOT NULL
);

-- name: count_figure_answers
-- Count the participants that each request for figures in the JSON array :ids asks, and those that have answered.
SELECT s.subject_id AS id, count(s.answered_at) AS answered_count, count(*) AS asked_count
FROM responses s JOIN organisations o ON o.id = s.organisation_id AND o.status <> 'former'
WHERE s.subject_type = 'figure_request' AND s.subject_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
GROUP BY s.subject_id ORDER BY s.subject_id;

-- name: list_figure_answerers
-- List who gave or entered each answer to a request for figures.
SELECT s.organisation_id, p.name FROM responses s JOIN people p ON p.id = s.answered_by
WHERE s.subject_type = 'figure_request' AND s.subject_id = :id ORDER BY s.organisation_id;

-- name: list_organisations_asked_for_figures
-- List the organisations that each request for figures asks.
SELECT subject_id AS id, organisation_id FROM responses WHERE subject_type = 'figure_request' ORDER BY subject_id, organisation_id;
