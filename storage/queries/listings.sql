-- name: insert_listing$
-- Insert a listing and return its id.
INSERT INTO listings (
    organisation_id, person_id, role, name, position, phone, power_number, power_date, power_until, power_scan, listed_by, listed_at
)
VALUES (:organisation_id, :person_id, :role, :name, :position, :phone, :number, :issued, :valid_until, :scan, :by, :at)
RETURNING id;

-- name: update_listing_details!
-- Overwrite a listing's position, telephone and power of attorney.
UPDATE listings
SET position = :position, phone = :phone, power_number = :number, power_date = :issued, power_until = :valid_until, power_scan = :scan
WHERE id = :id;

-- name: update_listing_name!
-- Set the name that a listing shows. NULL shows the person's own name.
UPDATE listings SET name = :name WHERE id = :id;

-- name: keep_unconfirmed_email!
-- Put an address on a listing as plain text, if its holder has signed in and it shows no address yet.
UPDATE listings SET unconfirmed_email = :email
WHERE id = :id AND EXISTS (
    SELECT 1 FROM current_listings c WHERE c.id = :id AND c.has_signed_in AND c.email IS NULL AND c.unconfirmed_email IS NULL
);

-- name: update_unconfirmed_email!
-- Overwrite or clear the address that a listing has as plain text.
UPDATE listings SET unconfirmed_email = :email WHERE id = :id;

-- name: clear_unconfirmed_emails_of_person!
-- Clear the plain-text addresses on a person's listings, because they have proved an address.
UPDATE listings SET unconfirmed_email = NULL WHERE person_id = :person_id;

-- name: update_listing_role!
-- Set a listing's role. Demote the main representative before naming another.
UPDATE listings SET role = :role WHERE id = :id;

-- name: renew_listing!
-- Set who made a listing and when, because a contact who gets the vote counts as listed now.
UPDATE listings SET listed_by = :listed_by, listed_at = :at WHERE id = :id;

-- name: update_listed_by!
-- Set who made a listing. Whoever takes an invitation counts as listed by the invitation's maker.
UPDATE listings SET listed_by = :by WHERE id = :id;

-- name: end_listing!
-- End a listing, and clear its contact details and scan. The position stays for the minutes of earlier meetings.
UPDATE listings SET ended_at = :at, phone = NULL, unconfirmed_email = NULL, power_scan = NULL WHERE id = :id AND ended_at IS NULL;

-- name: find_listing^
-- Find a listing, unless it has ended.
SELECT * FROM current_listings WHERE id = :id;

-- name: list_listings_among
-- List those of the listings in the JSON array :ids that have not ended.
SELECT * FROM current_listings WHERE id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: list_listings
-- List an organisation's present listings: the main representative, the other representatives, then contacts.
SELECT * FROM current_listings WHERE organisation_id = :id ORDER BY role <> 'main', role = 'contact', id;

-- name: list_listings_of_person
-- List a person's present listings, oldest first.
SELECT * FROM current_listings WHERE person_id = :id ORDER BY id;

-- name: list_all_listings
-- List all present listings by organisation, then in the order of list_listings.
-- Full scan: the table of participants, import and export need everybody.
SELECT * FROM current_listings ORDER BY organisation_id, role <> 'main', role = 'contact', id;

-- name: count_places_of_person$
-- Count a person's present listings and terms as an organiser, and places as a guest.
SELECT (SELECT COUNT(*) FROM listings WHERE person_id = :id AND ended_at IS NULL)
    + (SELECT COUNT(*) FROM organisers WHERE person_id = :id AND ended_at IS NULL)
    + (SELECT COUNT(*) FROM meeting_guests WHERE person_id = :id);

-- name: has_anything_personal$
-- Return whether a person has signed in, has written to the organisers, or is one of them.
SELECT EXISTS (
    SELECT 1 FROM people WHERE id = :id AND signed_in_at IS NOT NULL
    UNION ALL SELECT 1 FROM inbox_items WHERE person_id = :id
    UNION ALL SELECT 1 FROM organisers WHERE person_id = :id AND ended_at IS NULL
);

-- name: has_been_listed$
-- Return whether a person has ever been listed or been an organiser.
SELECT EXISTS (SELECT 1 FROM listings WHERE person_id = :id UNION ALL SELECT 1 FROM organisers WHERE person_id = :id);

-- name: list_contacted_ids
-- List those people of the organisations in the JSON array :ids who have signed in, were welcomed or have had any
-- message.
SELECT p.id FROM listings r JOIN people p ON p.id = r.person_id
WHERE r.organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND r.ended_at IS NULL
    AND (p.signed_in_at IS NOT NULL OR p.welcomed_at IS NOT NULL OR EXISTS (SELECT 1 FROM outbox d WHERE d.person_id = p.id))
ORDER BY p.id;

-- name: list_people_of_leavers
-- List those in the JSON array :ids who are listed for a former participant, or were until it was deleted.
SELECT DISTINCT r.person_id FROM listings r JOIN organisations o ON o.id = r.organisation_id
WHERE r.person_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND o.status = 'former'
    AND (r.ended_at IS NULL OR r.ended_at = o.deleted_at)
ORDER BY r.person_id;

-- name: list_welcomed
-- List the people who were sent the welcome and have not signed in.
-- Full scan: only for staff's list of those who have not joined.
SELECT id, welcomed_at FROM people WHERE welcomed_at IS NOT NULL AND signed_in_at IS NULL ORDER BY id;

-- name: mark_welcomed!
-- Record that the welcome was sent to the people in the JSON array :ids.
UPDATE people SET welcomed_at = :at WHERE id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: move_person_action_items!
-- Assign the source person's open action items to the target.
UPDATE action_items SET assignee_id = :target_id WHERE assignee_id = :source_id AND state = 'open';

-- name: move_person_offices!
-- Make the target the chair or secretary in the source person's place, at meetings that are not closed.
UPDATE meetings SET
    chair_id = CASE chair_id WHEN :source_id THEN :target_id ELSE chair_id END,
    secretary_id = CASE secretary_id WHEN :source_id THEN :target_id ELSE secretary_id END
WHERE closed_at IS NULL AND (chair_id = :source_id OR secretary_id = :source_id);

-- name: copy_person_guest_places!
-- Make the target a guest wherever the source person is one, at meetings that are not closed. The target counts as
-- listed now.
INSERT INTO meeting_guests (meeting_id, person_id, listed_at, is_present, rsvp, rsvp_at, is_rsvp_entered)
SELECT g.meeting_id, :target_id, :now, g.is_present, g.rsvp, g.rsvp_at, g.is_rsvp_entered
FROM meeting_guests g JOIN meetings m ON m.id = g.meeting_id
WHERE g.person_id = :source_id AND m.closed_at IS NULL
ON CONFLICT DO NOTHING;

-- name: delete_moved_guest_places!
-- Delete the source person's places as a guest, after copy_person_guest_places has copied them.
DELETE FROM meeting_guests WHERE person_id = :source_id
    AND EXISTS (SELECT 1 FROM meetings m WHERE m.id = meeting_guests.meeting_id AND m.closed_at IS NULL);

-- name: insert_invitations!
-- Insert invitations. :rows is a JSON array of {id, sha256}, with the ids of listings.
INSERT INTO invitations (listing_id, sha256, made_by, expires_at)
SELECT CAST(value ->> 'id' AS BIGINT), value ->> 'sha256', :made_by, :expires_at FROM json_each(:rows);

-- name: find_invitation^
-- Find an invitation in any state by the hash of its code.
SELECT * FROM invitations WHERE sha256 = :sha256;

-- name: find_taken_invitation^
-- Find the invitation by which a listing came to its holder; the latest, if they took several.
SELECT * FROM invitations WHERE listing_id = :listing_id AND taken_at IS NOT NULL ORDER BY id DESC LIMIT 1;

-- name: mark_invitation_taken!
-- Mark an invitation as taken, and move it to the taker's listing.
UPDATE invitations SET former_listing_id = listing_id, listing_id = :listing_id, taker_name = :name, taken_at = :at WHERE id = :id;

-- name: delete_invitations_of_person!
-- Delete the open invitations for a person's listings.
DELETE FROM invitations WHERE taken_at IS NULL AND listing_id IN (SELECT id FROM listings WHERE person_id = :person_id);

-- name: delete_open_invitations!
-- Delete all open invitations after a restore, because some may have been used since the backup.
-- Full scan: once after a restore.
DELETE FROM invitations WHERE taken_at IS NULL;

-- name: insert_activity!
-- Add an entry to the activity log. People are stored as ids, so that erasing a name erases it here too.
INSERT INTO activity (at, act, actor_id, organisation_id, other_id, person_id, listing_id, value, is_by_organiser)
VALUES (
    :at, :act, :actor_id, :organisation_id, :other_id, :person_id, :listing_id, :value,
    (SELECT COUNT(*) FROM organisers WHERE person_id = :actor_id AND ended_at IS NULL)
);

-- name: insert_activities!
-- Add an entry to the activity log for each organisation in the JSON array :ids, in which null stands for none.
INSERT INTO activity (at, act, actor_id, organisation_id, body_id, value, is_by_organiser)
SELECT :at, :act, :actor_id, CAST(value AS BIGINT), :body_id, :value,
    (SELECT COUNT(*) FROM organisers WHERE person_id = :actor_id AND ended_at IS NULL)
FROM json_each(:ids);

-- name: list_membership_changes
-- List the entries of the activity log that changed the register or one body's list, oldest first.
-- Full scan: only if the members have changed since a meeting whose roll is not fixed yet.
SELECT at, act, organisation_id, other_id, value FROM activity
WHERE act IN ('organisation_added', 'status_changed', 'organisation_deleted', 'organisations_merged')
    OR (act IN ('body_joined', 'body_elected', 'body_left') AND body_id = :body_id)
ORDER BY id;

-- name: has_membership_changed_since$
-- Return whether the last entry that list_membership_changes would list is later than :since; no row if there is none.
SELECT at > :since FROM activity
WHERE act IN ('organisation_added', 'status_changed', 'organisation_deleted', 'organisations_merged')
    OR (act IN ('body_joined', 'body_elected', 'body_left') AND body_id = :body_id)
ORDER BY id DESC LIMIT 1;

-- name: count_leavings_and_returns$
-- Count the changes of a status or of a body's list, from the first one at or after :since by which somebody may have
-- left, up to :until.
SELECT count(*) FROM activity
WHERE act IN ('status_changed', 'organisation_deleted', 'body_left', 'body_joined', 'body_elected') AND id >= (
    SELECT min(id) FROM activity WHERE at >= :since AND act IN ('status_changed', 'organisation_deleted', 'body_left')
) AND at <= :until;

-- name: list_activity
-- List the whole activity log with the names that it refers to, newest first.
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

-- name: count_joined_participants$
-- Count the organisations, except former participants, that have somebody who has signed in.
-- Full scan: it reads every present listing.
SELECT COUNT(DISTINCT r.organisation_id) FROM listings r
JOIN people p ON p.id = r.person_id
JOIN organisations o ON o.id = r.organisation_id
WHERE r.ended_at IS NULL AND p.signed_in_at IS NOT NULL AND o.status <> 'former';

-- name: list_participant_listings
-- List the present listings of all organisations except former participants, by person. A :person_id of 0 is anybody.
-- Full scan: it reads every present listing.
SELECT * FROM current_listings
WHERE organisation_id IN (SELECT id FROM organisations WHERE status <> 'former') AND CAST(:person_id AS BIGINT) IN (0, person_id)
ORDER BY person_id, id;
