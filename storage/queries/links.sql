-- name: insert_link$
-- A new link awaits the other side's answer.
INSERT INTO links (supplier_id, customer_id, kind, subject, is_active, state, awaited_id, stated_by, stated_at)
VALUES (:supplier_id, :customer_id, :kind, :subject, :is_active, :state, :awaited_id, :stated_by, :stated_at)
RETURNING id;

-- name: update_link!
-- The sides, kind and subject never change.
UPDATE links SET is_active = :is_active, state = :state, awaited_id = :awaited_id, stated_by = :stated_by,
    stated_at = :stated_at, is_confirmed_on_behalf = :is_confirmed_on_behalf, contract_number = :contract_number,
    contract_date = :contract_date, version = :version
WHERE id = :id;

-- name: get_link^
-- A link in any state.
SELECT * FROM participant_links WHERE id = :id;

-- name: count_confirmed_links$
-- Active and planned.
-- Full scan: a report on all the links of the cluster.
SELECT COUNT(*) FROM participant_links WHERE state = 'confirmed';

-- name: list_open_links
-- Proposed and confirmed links, oldest first.
-- Full scan: a report on all the links of the cluster.
SELECT * FROM participant_links WHERE state IN ('proposed', 'confirmed') ORDER BY id;

-- name: list_open_links_for_organisation
-- Proposed and confirmed links on either side, those that await an answer first.
SELECT * FROM participant_links
WHERE id IN (SELECT id FROM links WHERE supplier_id = :id UNION SELECT id FROM links WHERE customer_id = :id)
    AND state IN ('proposed', 'confirmed')
ORDER BY awaited_id IS NULL, id;

-- name: list_links_awaiting_organisations
-- Oldest first. :ids is a JSON array.
SELECT * FROM participant_links WHERE awaited_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) ORDER BY id;

-- name: list_links_awaiting_unreachable
-- Links whose awaited side has nobody who may act for it and has a working channel, oldest first.
-- Full scan: a report on all the links of the cluster.
SELECT * FROM participant_links l
WHERE l.awaited_id IS NOT NULL AND NOT EXISTS (
    SELECT 1 FROM listings r JOIN reachable_identities d ON d.person_id = r.person_id
    WHERE r.organisation_id = l.awaited_id AND r.ended_at IS NULL AND r.role <> 'contact'
)
ORDER BY l.id;

-- name: list_link_parties
-- Active organisations by name, each with its declared share or NULL.
-- Full scan: it reads every participant.
SELECT o.id, o.short_name AS name, o.cluster_role, o.status = 'votes' AS votes, d.percent AS share_percent
FROM organisations o LEFT JOIN declared_shares d ON d.organisation_id = o.id
WHERE o.status <> 'former' ORDER BY o.folded_name, o.id;

-- name: find_declared_share$
-- In per cent.
SELECT percent FROM declared_shares WHERE organisation_id = :id;

-- name: upsert_declared_share!
-- Only the latest figure is kept.
INSERT INTO declared_shares (organisation_id, percent) VALUES (:id, :percent)
ON CONFLICT (organisation_id) DO UPDATE SET percent = excluded.percent;

-- name: update_benchmarks!
-- The table has one row.
UPDATE cluster_settings SET min_share_percent = :min_share_percent, min_industrial = :min_industrial,
    benchmarks_checked_on = :benchmarks_checked_on
WHERE id = 1;

-- name: insert_link_survey$
-- The date is the last day for answers.
INSERT INTO link_surveys (due, started_at) VALUES (:due, :at) RETURNING id;

-- name: update_link_survey_due!
-- The answers stay.
UPDATE link_surveys SET due = :due WHERE id = :id;

-- name: find_latest_link_survey^
-- Only the latest survey can be open.
SELECT * FROM link_surveys ORDER BY id DESC LIMIT 1;

-- name: insert_link_survey_answer!
-- A repeated answer changes nothing.
INSERT INTO link_survey_answers (survey_id, organisation_id) VALUES (:survey_id, :organisation_id)
ON CONFLICT DO NOTHING;

-- name: list_link_survey_answers
-- Those of the organisations in the JSON array :ids that have answered.
SELECT organisation_id FROM link_survey_answers
WHERE survey_id = :survey_id AND organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) ORDER BY organisation_id;

-- name: list_link_survey_non_responders
-- Active organisations without an answer, including those admitted after the start.
-- Full scan: it reads every participant.
SELECT o.id FROM organisations o
WHERE o.status <> 'former'
    AND NOT EXISTS (SELECT 1 FROM link_survey_answers a WHERE a.survey_id = :survey_id AND a.organisation_id = o.id);
