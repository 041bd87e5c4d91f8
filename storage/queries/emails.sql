-- name: get_posted^
-- A message of the outbox as a letter, with its reader.
SELECT d.id, d.person_id, d.kind, d.about, d.body, p.ref, p.language
FROM deliveries d JOIN people p ON p.id = d.person_id WHERE d.id = :id;

-- name: find_first_letter^
-- The first letter to the same person about the same thing.
SELECT d.id, d.person_id, d.kind, d.about, d.body, p.ref, p.language
FROM deliveries d JOIN people p ON p.id = d.person_id
WHERE d.person_id = :person_id AND d.id < :id AND d.channel = 'email' AND (d.state = 'sent' OR d.maybe > 0)
    AND (d.kind = :matter OR d.kind LIKE :matter || ' %') AND (d.about = :subject OR d.about LIKE :subject || ':%')
ORDER BY d.id LIMIT 1;

-- name: find_letter_asked^
-- The letter with which somebody asked what is now answered to them.
SELECT letter, letter_subject FROM inquiries WHERE id = :id AND person_id = :person_id AND letter <> '';

-- name: send_by_letter!
-- What answers a letter goes by letter too.
UPDATE deliveries SET door = 'email'
WHERE person_id = :person_id AND kind = :kind AND about = :about AND state = 'ready';

-- name: take_letter_back!
-- A letter came back: it goes by another door, or has failed; touches no row the second time.
UPDATE deliveries
SET state = :state, why = :why, door = :door, not_before = :now, settled_at = CASE :state WHEN 'failed' THEN :now END
WHERE id = :id AND state = 'sent' AND channel = 'email';
