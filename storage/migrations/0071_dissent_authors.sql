-- Whether staff wrote a dissent down for the organisation. Its author's authority can change later.
ALTER TABLE dissents ADD COLUMN is_staff_entry BIGINT NOT NULL DEFAULT 0 CHECK (is_staff_entry IN (0, 1));

UPDATE dissents SET is_staff_entry = 1 WHERE NOT EXISTS (
    SELECT 1 FROM people p JOIN representatives m ON m.person_id = p.id
    WHERE p.ref = dissents.ref AND m.organisation_id = dissents.organisation_id
        AND m.since <= dissents.at AND COALESCE(m.ended_at, dissents.at) >= dissents.at
        AND (m.authority <> 'contact' OR EXISTS (
            SELECT 1 FROM powers w WHERE w.representative_id = m.id AND w.began_at <= dissents.at
        ))
);
