-- name: get_cluster_settings^
-- Return the cluster's settings and profile, which are the table's only row.
SELECT * FROM cluster_settings WHERE id = 1;

-- name: update_cluster_settings!
-- Replace every setting except the profile.
UPDATE cluster_settings
SET name = :name, time_zone = :time_zone, country = :country, language = :language, operator_name = :operator_name,
    operator_address = :operator_address, logo = :logo, requires_identifiers = :requires_identifiers,
    has_had_organiser = :has_had_organiser, front_text = :front_text, shows_figures = :shows_figures
WHERE id = 1;

-- name: list_zone_changes
-- List the journal's changes of the time zone, oldest first, with the time at which the first person was added.
-- Full scan: only when the bot starts and when the settings are saved.
SELECT entry, (SELECT min(created_at) FROM people) AS founded_at
FROM journal WHERE entry LIKE '{"action":"time zone changed"%' ORDER BY id;

-- name: find_first_meeting_time$
-- Return when the earliest meeting started, or NULL if there is none. It may have been held before anybody was added.
SELECT min(CASE WHEN began_at < starts_at THEN began_at ELSE starts_at END) FROM meetings;

-- name: spread_cluster_language!
-- Give the cluster's language to everybody who has not signed in.
-- Full scan: only when the language is changed.
UPDATE people SET language = (SELECT language FROM cluster_settings WHERE id = 1) WHERE signed_in_at IS NULL;

-- name: count_public_figures^
-- Count what the front page can show, apart from the participants.
-- Full scan: the website keeps the result for a minute.
SELECT (SELECT count(*) FROM decisions WHERE repealed_by_id IS NULL) AS decisions,
    (SELECT count(*) FROM action_items WHERE (phase IS NOT NULL OR project_id IS NOT NULL) AND state <> 'cancelled') AS milestones,
    (SELECT count(*) FROM action_items WHERE (phase IS NOT NULL OR project_id IS NOT NULL) AND state = 'done') AS reached_milestones;

-- name: count_participants_by_role
-- Count the present participants for each role in the cluster; the role is NULL for those that have named none.
-- Full scan: the website keeps the result for a minute.
SELECT cluster_role, count(*) AS participants FROM organisations
WHERE status <> 'former' AND merged_into_id IS NULL AND deleted_at IS NULL GROUP BY cluster_role;
