-- name: get_quiet_hours_preference$
-- Whether a person's normal announcements wait for the end of quiet hours.
SELECT keeps_quiet_hours FROM people WHERE id = :id;

-- name: update_quiet_hours_preference!
-- Turn quiet hours on or off for a person.
UPDATE people SET keeps_quiet_hours = :keeps WHERE id = :id;

-- name: list_muted_topics
-- The topics that a person has muted.
SELECT topic FROM muted_topics WHERE person_id = :person_id ORDER BY topic;

-- name: mute_topic!
-- Mute a topic for a person, unless it is already muted.
INSERT INTO muted_topics (person_id, topic) VALUES (:person_id, :topic) ON CONFLICT DO NOTHING;

-- name: unmute_topic!
-- Unmute a topic for a person.
DELETE FROM muted_topics WHERE person_id = :person_id AND topic = :topic;

-- name: erase_person_muted_topics!
-- Delete all of a person's muted topics.
DELETE FROM muted_topics WHERE person_id = :person_id;
