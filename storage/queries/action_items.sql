-- name: insert_action_item$
-- :told_at is NULL until the item is published, i.e. its assignees are notified.
INSERT INTO action_items (meeting_id, item, ballot_id, organisation_id, given_to, text, due, given_by, given_at, told_at)
VALUES (:meeting_id, :item, :ballot_id, :organisation_id, :person_id, :text, :due, :by, :at, :told_at) RETURNING id;

-- name: get_action_item^
-- One action item with the names of its assignees.
SELECT * FROM action_items_with_assignees WHERE id = :id;

-- name: list_action_items_for_meeting
-- In agenda order, without cancelled items.
SELECT * FROM action_items_with_assignees WHERE meeting_id = :meeting_id AND state <> 'dropped' ORDER BY item, id;

-- name: list_open_action_items
-- Published, open items by due date.
-- Full scan: partial index of open action items.
SELECT * FROM action_items_with_assignees WHERE state = 'open' AND told_at IS NOT NULL ORDER BY due, id;

-- name: list_open_action_items_for_organisation
-- Published, open items that name an organisation in the JSON array :ids or none, by due date.
-- Full scan: partial index of open action items.
SELECT * FROM action_items_with_assignees WHERE state = 'open' AND told_at IS NOT NULL
    AND (organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) OR organisation_id IS NULL)
ORDER BY due, id;

-- name: list_open_action_items_for_people
-- Published, open items originally assigned to the people in :ids, by due date.
SELECT * FROM action_items_with_assignees WHERE state = 'open' AND told_at IS NOT NULL
    AND given_to IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
ORDER BY due, id;

-- name: mark_action_items_published!
-- Run when the meeting's minutes are published.
UPDATE action_items SET told_at = :at WHERE meeting_id = :meeting_id AND told_at IS NULL AND state = 'open';

-- name: close_action_item!
-- Mark as done or dropped. Updates no row unless the item is open.
UPDATE action_items SET state = :state, settled_at = :at, settled_by = :by WHERE id = :id AND state = 'open';

-- name: reopen_action_item!
-- Updates no row unless the item is done.
UPDATE action_items SET state = 'open', settled_at = NULL, settled_by = NULL WHERE id = :id AND state = 'done';
