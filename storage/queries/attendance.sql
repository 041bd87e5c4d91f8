-- name: fix_roll!
-- Who takes part in the cluster now may register, whatever comes later.
INSERT INTO meeting_roll (meeting_id, organisation_id, votes)
SELECT :meeting_id, id, votes FROM organisations WHERE status = 'confirmed';

-- name: drop_roll!
-- The opening of the registration is taken back; the next one fixes the roll again.
DELETE FROM meeting_roll WHERE meeting_id = :meeting_id;

-- name: has_attendance$
-- Whether anybody was ever registered, also when that was taken back.
SELECT EXISTS (SELECT 1 FROM attendance WHERE meeting_id = :meeting_id);

-- name: list_roll
-- The roll by name, with the registrations.
SELECT o.id AS organisation_id, o.short_name, o.legal_form, l.votes, a.mode, a.authority, a.proxy_number, a.proxy_date, a.proxy_until, a.at, p.name AS person
FROM meeting_roll l
JOIN organisations o ON o.id = l.organisation_id
LEFT JOIN attendance a ON a.meeting_id = l.meeting_id AND a.organisation_id = l.organisation_id AND a.withdrawn_at IS NULL
LEFT JOIN people p ON p.id = a.person_id
WHERE l.meeting_id = :meeting_id
ORDER BY o.folded_name;

-- name: is_on_roll$
-- Whether an organisation may register.
SELECT EXISTS (SELECT 1 FROM meeting_roll WHERE meeting_id = :meeting_id AND organisation_id = :organisation_id);

-- name: check_in!
-- Register an organisation; touches no row when it is registered.
INSERT INTO attendance (
    meeting_id, organisation_id, person_id, registered_by, mode, authority, proxy_number, proxy_date, proxy_until, at
)
VALUES (
    :meeting_id, :organisation_id, :person_id, :registered_by, :mode, :authority,
    :proxy_number, :proxy_date, :proxy_until, :at
)
ON CONFLICT DO NOTHING;

-- name: withdraw_attendance!
-- Take a registration back; touches no row when there is none.
UPDATE attendance SET withdrawn_at = :at
WHERE meeting_id = :meeting_id AND organisation_id = :organisation_id AND withdrawn_at IS NULL;

-- name: restore_attendance!
-- Undo what was taken back since a moment, if the same person was there; touches no row when there is nothing to undo.
UPDATE attendance SET withdrawn_at = NULL
WHERE id = (
    SELECT MAX(id) FROM attendance
    WHERE meeting_id = :meeting_id AND organisation_id = :organisation_id AND person_id = :person_id AND withdrawn_at >= :since
)
AND NOT EXISTS (
    SELECT 1 FROM attendance a
    WHERE a.meeting_id = :meeting_id AND a.organisation_id = :organisation_id AND a.withdrawn_at IS NULL
);

-- name: is_present$
-- Whether an organisation is registered now.
SELECT EXISTS (
    SELECT 1 FROM attendance
    WHERE meeting_id = :meeting_id AND organisation_id = :organisation_id AND withdrawn_at IS NULL
);

-- name: list_present_at
-- Who was registered at a moment, whatever came after it.
SELECT organisation_id FROM attendance
WHERE meeting_id = :meeting_id AND at <= :moment AND (withdrawn_at IS NULL OR withdrawn_at > :moment);

-- name: list_attendance_of
-- Every meeting at which a person registered, or was registered, oldest first.
SELECT m.title, o.short_name AS organisation, a.mode, a.at
FROM attendance a JOIN meetings m ON m.id = a.meeting_id JOIN organisations o ON o.id = a.organisation_id
WHERE a.person_id = :person_id ORDER BY a.id;

-- name: list_hall_codes
-- By what people register at the meetings that are going on.
SELECT d.meeting_id, d.code, d.link FROM hall_codes d
JOIN meetings m ON m.id = d.meeting_id AND m.status = 'registration'
ORDER BY d.meeting_id;

-- name: keep_hall_code!
-- A code and a link for one meeting.
INSERT INTO hall_codes (meeting_id, code, link) VALUES (:meeting_id, :code, :link);

-- name: drop_hall_code!
-- The registration was taken back: the next one has another code.
DELETE FROM hall_codes WHERE meeting_id = :meeting_id;

-- name: find_wrong_codes^
-- The wrong codes in a row of one person, unless they are long past.
SELECT many, at FROM wrong_codes WHERE person_id = :person_id AND at > :since;

-- name: note_wrong_codes!
-- One more wrong code.
INSERT INTO wrong_codes (person_id, many, at) VALUES (:person_id, :many, :at)
ON CONFLICT (person_id) DO UPDATE SET many = excluded.many, at = excluded.at;

-- name: drop_wrong_codes!
-- There is a new code: what was typed before says nothing of it.
DELETE FROM wrong_codes;

-- name: erase_wrong_codes_of!
-- The right code was typed, or the person is forgotten.
DELETE FROM wrong_codes WHERE person_id = :person_id;
