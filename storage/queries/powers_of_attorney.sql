-- name: state_power$
-- What a representative states of their authority, beside what holds until now; nothing when one waits already.
INSERT INTO powers (
    representative_id, authority, proxy_number, proxy_date, proxy_until, proxy_scan,
    was_authority, was_number, was_date, was_until, was_scan, stated_at, holds_from
)
SELECT id, :authority, :proxy_number, :proxy_date, :proxy_until, :proxy_scan,
    authority, proxy_number, proxy_date, proxy_until, proxy_scan, :at, :holds_from
FROM representatives WHERE id = :id AND ended_at IS NULL
RETURNING id;

-- name: replace_power!
-- A newer statement takes the place of one that nobody has checked.
UPDATE powers SET settled_at = :at, is_accepted = 0 WHERE representative_id = :id AND settled_at IS NULL;

-- name: get_power^
-- One statement, with the name of whoever checked it.
SELECT w.*, COALESCE(p.name, '') AS settler
FROM powers w LEFT JOIN people p ON p.id = w.settled_by
WHERE w.id = :id;

-- name: find_open_power^
-- What a representative stated that nobody has checked.
SELECT w.*, '' AS settler FROM powers w WHERE w.representative_id = :id AND w.settled_at IS NULL;

-- name: list_open_powers
-- What waits for a check, the oldest first; of those who still act for a participant.
SELECT w.*, '' AS settler
FROM powers w
JOIN representatives r ON r.id = w.representative_id AND r.ended_at IS NULL
JOIN organisations o ON o.id = r.organisation_id AND o.status = 'confirmed'
WHERE w.settled_at IS NULL ORDER BY w.id LIMIT 200;

-- name: begin_power!
-- The statement holds from now on; touches no row when it does already.
UPDATE powers SET began_at = :at WHERE id = :id AND began_at IS NULL AND (is_accepted IS NULL OR is_accepted = 1);

-- name: settle_power!
-- Accept what was stated or refuse it; touches no row when somebody got there first.
UPDATE powers SET settled_by = :by, settled_at = :at, is_accepted = :is_accepted, reason = :reason
WHERE id = :id AND settled_at IS NULL;

-- name: keep_authority!
-- By what right somebody acts from now on. A contact votes for nobody.
UPDATE representatives
SET authority = :authority, proxy_number = :proxy_number, proxy_date = :proxy_date, proxy_until = :proxy_until,
    proxy_scan = :proxy_scan, verified_by = NULL, verified_at = NULL,
    is_voting = CASE WHEN :authority = 'contact' THEN 0 ELSE is_voting END
WHERE id = :id AND ended_at IS NULL;

-- name: note_verified!
-- Who has checked by what right somebody acts, and when.
UPDATE representatives SET verified_by = :by, verified_at = :at WHERE id = :id;

-- name: find_verifier^
-- Who has checked it.
SELECT p.name FROM representatives r JOIN people p ON p.id = r.verified_by WHERE r.id = :id;

-- name: list_ending_powers
-- Those whose power of attorney has run out or will by a day, the earliest first; of participants only.
SELECT r.id FROM representatives r
JOIN organisations o ON o.id = r.organisation_id AND o.status = 'confirmed'
WHERE r.ended_at IS NULL AND r.authority = 'proxy' AND r.proxy_until <= :day
ORDER BY r.proxy_until, r.id LIMIT 200;

-- name: erase_powers_of!
-- What a person stated of their authority.
UPDATE powers SET proxy_number = '', proxy_scan = '', was_number = '', was_scan = '', reason = ''
WHERE representative_id IN (SELECT id FROM representatives WHERE person_id = :person_id);

-- name: list_powers_of
-- Everything that a person stated of their authority, the oldest first.
SELECT w.*, COALESCE(p.name, '') AS settler
FROM powers w
JOIN representatives r ON r.id = w.representative_id
LEFT JOIN people p ON p.id = w.settled_by
WHERE r.person_id = :person_id ORDER BY w.id;
