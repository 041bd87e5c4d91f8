-- name: find_agenda_item_meeting_id$
-- No row for a removed item.
SELECT meeting_id FROM agenda_items WHERE id = :id AND number IS NOT NULL;

-- name: find_current_agenda_item_id$
-- NULL until the meeting moves to an item.
SELECT current_item_id FROM meetings WHERE id = :meeting_id;

-- name: update_current_agenda_item!
-- Stores the id, which stays valid when the agenda is reordered.
UPDATE meetings SET current_item_id = (SELECT i.id FROM agenda_items i WHERE i.meeting_id = :meeting_id AND i.number = :number)
WHERE id = :meeting_id;

-- name: insert_agenda_change!
-- Save a JSON snapshot of the agenda before a change, as history and for the change notice.
INSERT INTO agenda_changes (meeting_id, agenda, changed_at, changed_by) VALUES (:meeting_id, :agenda, :at, :by);

-- name: clear_agenda_item_numbers!
-- First step of renumbering. Items left without a number count as removed.
UPDATE agenda_items SET number = NULL WHERE meeting_id = :meeting_id;

-- name: update_agenda_item!
-- Set an item's number and content.
UPDATE agenda_items SET number = :number, title = :title, speaker = COALESCE(:speaker, ''), minutes = COALESCE(:minutes, 0), is_added = :is_added
WHERE id = :id AND meeting_id = :meeting_id;

-- name: find_last_announced_agenda$
-- The snapshot taken before the first unannounced change.
SELECT agenda FROM agenda_changes WHERE meeting_id = :meeting_id AND told_at IS NULL ORDER BY id LIMIT 1;

-- name: mark_agenda_changes_announced!
-- Covers all pending changes of the meeting.
UPDATE agenda_changes SET told_at = :at WHERE meeting_id = :meeting_id AND told_at IS NULL;

-- name: renumber_ballot_items!
-- Keep unopened ballots with their items. :moved is a JSON object from old to new item numbers.
UPDATE ballots SET agenda_item = (
    SELECT CAST(value AS BIGINT) FROM json_each(:moved) WHERE CAST(key AS BIGINT) = ballots.agenda_item
)
WHERE meeting_id = :meeting_id AND roll_hash = ''
    AND agenda_item IN (SELECT CAST(key AS BIGINT) FROM json_each(:moved));

-- name: renumber_minutes_text_items!
-- Keep notes with their items. :moved is as in renumber_ballot_items.
UPDATE minutes_texts SET item = (
    SELECT CAST(value AS BIGINT) FROM json_each(:moved) WHERE CAST(key AS BIGINT) = minutes_texts.item
)
WHERE meeting_id = :meeting_id AND item IN (SELECT CAST(key AS BIGINT) FROM json_each(:moved));

-- name: renumber_action_item_agenda_links!
-- Keep action items with their agenda items. :moved is as in renumber_ballot_items.
UPDATE action_items SET item = (
    SELECT CAST(value AS BIGINT) FROM json_each(:moved) WHERE CAST(key AS BIGINT) = action_items.item
)
WHERE meeting_id = :meeting_id AND item IN (SELECT CAST(key AS BIGINT) FROM json_each(:moved));

-- name: list_ballots_to_carry_over
-- Ballots that a meeting left unopened and that are still unassigned, with the title of their item.
SELECT g.ballot_id, i.title FROM ballots_given_back g
JOIN ballots b ON b.id = g.ballot_id AND b.meeting_id IS NULL AND b.called_at IS NULL AND b.discarded_at IS NULL
JOIN agenda_items i ON i.meeting_id = g.meeting_id AND i.number = g.agenda_item
WHERE g.meeting_id = :meeting_id ORDER BY g.agenda_item, g.ballot_id;

-- name: carry_over_ballot!
-- Attach a ballot left unopened to another meeting, restoring its duration.
UPDATE ballots SET meeting_id = :meeting_id, agenda_item = :item, minutes_open = (
    SELECT g.minutes_open FROM ballots_given_back g WHERE g.ballot_id = ballots.id
)
WHERE id = :id AND meeting_id IS NULL AND called_at IS NULL AND discarded_at IS NULL;

-- name: update_agenda_item_reason!
-- Save why the chair allows a decision on an item that was not in the notice.
UPDATE agenda_items SET reason = :reason WHERE id = :id AND is_added = 1;

-- name: insert_material$
-- :item_id is NULL for the meeting as a whole.
INSERT INTO materials (meeting_id, item_id) VALUES (:meeting_id, :item_id) RETURNING id;

-- name: list_materials
-- Latest versions: those for the whole meeting first, then by item. Omits materials of removed items.
SELECT m.id, m.meeting_id, COALESCE(i.number, 0) AS item, e.edition, e.reference, e.name, e.note, e.sent_at
FROM materials m
JOIN material_editions e ON e.material_id = m.id
    AND e.edition = (SELECT MAX(n.edition) FROM material_editions n WHERE n.material_id = m.id)
LEFT JOIN agenda_items i ON i.id = m.item_id
WHERE m.meeting_id = :meeting_id AND m.removed_at IS NULL AND (m.item_id IS NULL OR i.number IS NOT NULL)
ORDER BY COALESCE(i.number, 0), m.id;

-- name: find_material_meeting_id$
-- Also finds removed materials.
SELECT meeting_id FROM materials WHERE id = :id;

-- name: remove_material!
-- Updates no row if it is already removed.
UPDATE materials SET removed_at = :at WHERE id = :id AND removed_at IS NULL;

-- name: list_unannounced_material_ids
-- Materials of a meeting that have an unannounced version.
SELECT m.id FROM materials m JOIN material_editions e ON e.material_id = m.id
WHERE m.meeting_id = :meeting_id AND m.removed_at IS NULL AND e.told_at IS NULL;

-- name: mark_materials_announced!
-- Covers all versions of all materials of the meeting.
UPDATE material_editions SET told_at = :at
WHERE told_at IS NULL AND material_id IN (SELECT m.id FROM materials m WHERE m.meeting_id = :meeting_id);

-- name: upsert_material_download!
-- Only an organisation's latest download is stored.
INSERT INTO material_requests (meeting_id, organisation_id, at) VALUES (:meeting_id, :organisation_id, :at)
ON CONFLICT (meeting_id, organisation_id) DO UPDATE SET at = excluded.at;

-- name: list_material_downloads
-- When each organisation last downloaded the meeting's materials.
SELECT organisation_id, at FROM material_requests WHERE meeting_id = :meeting_id;
