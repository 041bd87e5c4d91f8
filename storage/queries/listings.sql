-- name: insert_listing$
-- Returns the id.
INSERT INTO listings (
    organisation_id, person_id, role, name, position, phone, power_number, power_date, power_until, power_scan, listed_by, listed_at
)
VALUES (:organisation_id, :person_id, :role, :name, :position, :phone, :number, :issued, :valid_until, :scan, :by, :at)
RETURNING id;

-- name: update_listing_details!
-- Everything but the name and the role.
UPDATE listings
SET position = :position, phone = :phone, power_number = :number, power_date = :issued, power_until = :valid_until, power_scan = :scan
WHERE id = :id;

-- name: update_listing_name!
-- NULL shows the person's own name.
UPDATE listings SET name = :name WHERE id = :id;

-- name: update_listing_role!
-- Demote the main representative before naming another.
UPDATE listings SET role = :role WHERE id = :id;

-- name: renew_listing!
-- A contact who gets the vote counts as listed now.
UPDATE listings SET listed_by = :listed_by, listed_at = :at WHERE id = :id;

-- name: update_listed_by!
-- Whoever takes an invitation was listed by its maker.
UPDATE listings SET listed_by = :by WHERE id = :id;

-- name: end_listing!
-- The position stays for the minutes of earlier meetings.
UPDATE listings SET ended_at = :at, phone = NULL, power_scan = NULL WHERE id = :id AND ended_at IS NULL;

-- name: find_listing^
-- No row if it has ended.
SELECT * FROM current_listings WHERE id = :id;

-- name: list_listings
-- Of one organisation.
SELECT * FROM current_listings WHERE organisation_id = :id ORDER BY role <> 'main', role = 'contact', id;

-- name: list_listings_of_person
-- Oldest first.
SELECT * FROM current_listings WHERE person_id = :id ORDER BY id;

-- name: list_all_listings
-- By organisation, then in the order of list_listings.
-- Full scan: the table of participants, import and export need everybody.
SELECT * FROM current_listings ORDER BY organisation_id, role <> 'main', role = 'contact', id;

-- name: count_places_of_person$
-- Present listings and terms as an organiser, and places as a guest.
SELECT (SELECT COUNT(*) FROM listings WHERE person_id = :id AND ended_at IS NULL)
    + (SELECT COUNT(*) FROM organisers WHERE person_id = :id AND ended_at IS NULL)
    + (SELECT COUNT(*) FROM meeting_guests WHERE person_id = :id);

-- name: has_been_listed$
-- Now or earlier, or as an organiser.
SELECT EXISTS (SELECT 1 FROM listings WHERE person_id = :id UNION ALL SELECT 1 FROM organisers WHERE person_id = :id);

-- name: list_contacted_ids
-- Those people of the organisations in the JSON array :ids who have signed in, were welcomed or have had any message.
SELECT p.id FROM listings r JOIN people p ON p.id = r.person_id
WHERE r.organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND r.ended_at IS NULL
    AND (p.signed_in_at IS NOT NULL OR p.welcomed_at IS NOT NULL OR EXISTS (SELECT 1 FROM outbox d WHERE d.person_id = p.id))
ORDER BY p.id;

-- name: list_welcomed
-- Those who have had the welcome and have not signed in.
-- Full scan: only for staff's list of those who have not joined.
SELECT id, welcomed_at FROM people WHERE welcomed_at IS NOT NULL AND signed_in_at IS NULL ORDER BY id;

-- name: mark_welcomed!
-- :ids is a JSON array.
UPDATE people SET welcomed_at = :at WHERE id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: move_person_action_items!
-- Only open ones.
UPDATE action_items SET assignee_id = :target_id WHERE assignee_id = :source_id AND state = 'open';

-- name: move_person_offices!
-- The chair and the secretary of meetings that are not closed.
UPDATE meetings SET
    chair_id = CASE chair_id WHEN :source_id THEN :target_id ELSE chair_id END,
    secretary_id = CASE secretary_id WHEN :source_id THEN :target_id ELSE secretary_id END
WHERE closed_at IS NULL AND (chair_id = :source_id OR secretary_id = :source_id);

-- name: copy_person_guest_places!
-- At meetings that are not closed. It counts as a new listing.
INSERT INTO meeting_guests (meeting_id, person_id, listed_at, is_present)
SELECT g.meeting_id, :target_id, :now, g.is_present FROM meeting_guests g JOIN meetings m ON m.id = g.meeting_id
WHERE g.person_id = :source_id AND m.closed_at IS NULL
ON CONFLICT DO NOTHING;

-- name: delete_moved_guest_places!
-- After copy_person_guest_places.
DELETE FROM meeting_guests WHERE person_id = :source_id
    AND EXISTS (SELECT 1 FROM meetings m WHERE m.id = meeting_guests.meeting_id AND m.closed_at IS NULL);

-- name: insert_invitations!
-- :rows is a JSON array of {id, sha256}, with the ids of listings.
INSERT INTO invitations (listing_id, sha256, made_by, expires_at)
SELECT CAST(value ->> 'id' AS BIGINT), value ->> 'sha256', :made_by, :expires_at FROM json_each(:rows);

-- name: find_invitation^
-- In any state.
SELECT * FROM invitations WHERE sha256 = :sha256;

-- name: find_taken_invitation^
-- The latest, if its holder took several.
SELECT * FROM invitations WHERE listing_id = :listing_id AND taken_at IS NOT NULL ORDER BY id DESC LIMIT 1;

-- name: list_people_replaced_by_invitation
-- Those who never signed in, and whose invitations a person has taken.
SELECT p.*, 0 AS has_signed_in FROM listings own
JOIN invitations i ON i.listing_id = own.id
JOIN listings former ON former.id = i.former_listing_id
JOIN people p ON p.id = former.person_id
WHERE own.person_id = :id AND p.signed_in_at IS NULL AND p.erased_at IS NULL ORDER BY p.id;

-- name: mark_invitation_taken!
-- It now belongs to the taker's listing.
UPDATE invitations SET former_listing_id = listing_id, listing_id = :listing_id, taker_name = :name, taken_at = :at WHERE id = :id;

-- name: delete_invitations_of_person!
-- The open ones for a person's listings.
DELETE FROM invitations WHERE taken_at IS NULL AND listing_id IN (SELECT id FROM listings WHERE person_id = :person_id);

-- name: delete_open_invitations!
-- After a restore, which may have forgotten that one was used.
-- Full scan: once after a restore.
DELETE FROM invitations WHERE taken_at IS NULL;

-- name: insert_activity!
-- People are stored as ids, so that erasing a name erases it here too.
INSERT INTO activity (at, act, actor_id, organisation_id, other_id, person_id, listing_id, value, is_by_organiser)
VALUES (
    :at, :act, :actor_id, :organisation_id, :other_id, :person_id, :listing_id, :value,
    (SELECT COUNT(*) FROM organisers WHERE person_id = :actor_id AND ended_at IS NULL)
);

-- name: insert_activities!
-- One for each organisation in the JSON array :ids, in which null stands for none.
INSERT INTO activity (at, act, actor_id, organisation_id, value, is_by_organiser)
SELECT :at, :act, :actor_id, CAST(value AS BIGINT), :value,
    (SELECT COUNT(*) FROM organisers WHERE person_id = :actor_id AND ended_at IS NULL)
FROM json_each(:ids);

-- name: list_activity
-- Newest first.
-- Full scan: the log is shown and searched whole.
SELECT a.at, a.act, a.value, a.is_by_organiser, actor.name AS actor, o.short_name AS organisation, other.short_name AS other_organisation,
    COALESCE(r.name, p.name) AS person
FROM activity a
LEFT JOIN people actor ON actor.id = a.actor_id
LEFT JOIN organisations o ON o.id = a.organisation_id
LEFT JOIN organisations other ON other.id = a.other_id
LEFT JOIN people p ON p.id = a.person_id
LEFT JOIN listings r ON r.id = a.listing_id
ORDER BY a.id DESC;

-- name: list_participant_listings
-- Full scan: it reads every present listing.
SELECT * FROM current_listings
WHERE organisation_id IN (SELECT id FROM organisations WHERE status <> 'former')
ORDER BY person_id, id;
