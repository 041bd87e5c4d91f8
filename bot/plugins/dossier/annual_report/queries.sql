-- name: save_annual_report_texts!
-- Insert or overwrite the texts of one year.
INSERT INTO annual_report_texts (year, results, plans) VALUES (:year, :results, :plans)
ON CONFLICT (year) DO UPDATE SET results = excluded.results, plans = excluded.plans;

-- name: list_annual_report_texts
-- List the texts of all years.
-- Full scan: one row a year.
SELECT * FROM annual_report_texts ORDER BY year;

-- name: find_start_of_records^
-- Find when the first organisation was entered, and the first year that has minutes. Either may be null.
SELECT
    (SELECT at FROM activity WHERE act = 'organisation_added' ORDER BY id LIMIT 1) AS first_entered_at,
    (SELECT MIN(year) FROM minutes) AS first_minutes_year;

-- name: list_register_changes
-- List when organisations were added, merged or given another status, oldest first. Deleted ones were mistakes.
-- Full scan: a report needs the history of every organisation.
SELECT a.at, a.act, a.organisation_id, a.other_id, a.value
FROM activity a JOIN organisations o ON o.id = a.organisation_id
WHERE a.act IN ('organisation_added', 'status_changed', 'organisations_merged') AND o.deleted_at IS NULL
ORDER BY a.id;

-- name: list_changes_of_type
-- List the history of all records of one type, oldest first.
SELECT c.*, CASE WHEN EXISTS (
    SELECT 1 FROM organisers s WHERE s.person_id = c.author_id AND s.since <= c.at AND (s.ended_at IS NULL OR s.ended_at > c.at)
) THEN 1 ELSE 0 END AS is_by_staff
FROM changes c WHERE c.subject_type = :type ORDER BY c.id;

-- name: list_links_ever_stated
-- List the links in any state, except those of a deleted organisation.
-- Full scan: a link that has ended still counts in the reports on earlier years.
SELECT l.*, s.short_name AS supplier_name, c.short_name AS customer_name
FROM links l JOIN organisations s ON s.id = l.supplier_id JOIN organisations c ON c.id = l.customer_id
WHERE s.deleted_at IS NULL AND c.deleted_at IS NULL
ORDER BY l.id;

-- name: list_link_answers
-- List the journal's entries that confirmed or disputed a link, in order. An entry's keys are sorted, so "action" is first.
-- Full scan: only the journal has the time of every answer, and only a report reads them.
SELECT entry FROM journal
WHERE entry LIKE '{"action":"link confirmed",%' OR entry LIKE '{"action":"link disputed",%'
ORDER BY id;
