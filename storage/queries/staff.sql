-- name: list_organisers
-- List the current organisers, longest-serving first.
SELECT o.id, p.id AS person_id, p.name, p.language, e.address AS email, p.signed_in_at IS NOT NULL AS has_signed_in
FROM organisers o JOIN people p ON p.id = o.person_id
LEFT JOIN identities e ON e.person_id = p.id AND e.channel = 'email'
WHERE o.ended_at IS NULL
ORDER BY o.id LIMIT 100;

-- name: list_former_organisers
-- List the last term of each former organiser who is neither erased nor listed, latest first.
SELECT o.id, p.id AS person_id, p.name, p.language, e.address AS email, p.signed_in_at IS NOT NULL AS has_signed_in
FROM organisers o JOIN people p ON p.id = o.person_id
LEFT JOIN identities e ON e.person_id = p.id AND e.channel = 'email'
WHERE o.ended_at IS NOT NULL AND p.erased_at IS NULL AND p.merged_into_id IS NULL
    AND NOT EXISTS (SELECT 1 FROM organisers other WHERE other.person_id = p.id AND (other.id > o.id OR other.ended_at IS NULL))
    AND NOT EXISTS (SELECT 1 FROM listings r WHERE r.person_id = p.id AND r.ended_at IS NULL)
ORDER BY o.id DESC LIMIT 100;

-- name: list_organiser_candidates
-- List who could be made an organiser: listed people and former organisers, except current organisers and shared
-- mailboxes.
SELECT p.id AS person_id, p.name, e.address AS email, p.signed_in_at IS NOT NULL AS has_signed_in, (
        SELECT MAX(g.short_name) FROM listings r JOIN organisations g ON g.id = r.organisation_id
        WHERE r.person_id = p.id AND r.ended_at IS NULL
    ) AS organisation
FROM people p LEFT JOIN identities e ON e.person_id = p.id AND e.channel = 'email'
WHERE p.erased_at IS NULL AND p.merged_into_id IS NULL AND p.is_shared_mailbox = 0
    AND NOT EXISTS (SELECT 1 FROM organisers o WHERE o.person_id = p.id AND o.ended_at IS NULL)
    AND (
        EXISTS (SELECT 1 FROM listings r WHERE r.person_id = p.id AND r.ended_at IS NULL)
        OR (p.signed_in_at IS NOT NULL AND EXISTS (SELECT 1 FROM organisers o WHERE o.person_id = p.id))
    )
ORDER BY p.id LIMIT 10000;

-- name: has_any_organiser_signed_in$
-- Return whether any organiser has ever signed in. Former and erased organisers count too.
-- Full scan: a cluster has had few organisers.
SELECT EXISTS (
    SELECT 1 FROM organisers o JOIN people p ON p.id = o.person_id
    WHERE p.signed_in_at IS NOT NULL OR p.erased_at IS NOT NULL OR p.merged_into_id IS NOT NULL
);

-- name: may_organiser_return$
-- Return whether a person's term has ended, and nobody who has signed in has been an organiser since.
-- Full scan: a cluster has had few organisers.
SELECT EXISTS (
    SELECT 1 FROM organisers own
    WHERE own.person_id = :person_id AND own.ended_at IS NOT NULL AND NOT EXISTS (
        SELECT 1 FROM organisers o JOIN people p ON p.id = o.person_id
        WHERE o.person_id <> own.person_id AND (p.signed_in_at IS NOT NULL OR p.erased_at IS NOT NULL)
            AND (o.ended_at IS NULL OR o.ended_at >= own.ended_at)
    )
);

-- name: is_organiser_code_used$
-- Return whether somebody became an organiser by the link with this code.
SELECT EXISTS (SELECT 1 FROM organisers WHERE used_code = :code);

-- name: insert_organiser!
-- Make a person an organiser. No row is affected if they are one already.
INSERT INTO organisers (person_id, since, used_code) VALUES (:person_id, :since, :code)
ON CONFLICT DO NOTHING;

-- name: end_organiser!
-- End a person's term as an organiser. No row is affected if they are not one.
UPDATE organisers SET ended_at = :at WHERE person_id = :person_id AND ended_at IS NULL;

-- name: list_coming_meetings_of_secretary
-- List the meetings that have not begun and of which a person is the secretary, the earliest first.
SELECT id, title, starts_at FROM meetings
WHERE secretary_id = :person_id AND is_remote = 0 AND starts_at > :now AND began_at IS NULL AND closed_at IS NULL
    AND cancel_reason IS NULL
ORDER BY starts_at, id;

-- name: clear_meeting_secretary!
-- Leave a meeting without a secretary.
UPDATE meetings SET secretary_id = NULL WHERE id = :id;
