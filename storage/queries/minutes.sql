-- name: insert_minutes!
-- Insert an unsigned edition of minutes.
INSERT INTO minutes (
    meeting_id, edition, body_id, year, number, content, issued_at, issued_by, needs_signature, signer_ids, asked_id, typo,
    plain_text
) VALUES (
    :meeting_id, :edition, :body_id, :year, :number, :content, :issued_at, :issued_by, :needs_signature, :signer_ids,
    :asked_id, :typo, :plain_text
);

-- name: update_minutes_signature!
-- Store an edition's signature and scan. Nothing else of an edition ever changes.
UPDATE minutes
SET signed_at = :signed_at, signed_by = :signed_by, signer_name = :signer_name, pressed_at = :pressed_at,
    scan = :scan, scanned_by = :scanned_by, scanner_name = :scanner_name, scanned_at = :scanned_at
WHERE meeting_id = :meeting_id AND edition = :edition;

-- name: update_awaited_scan!
-- Set or clear the scan whose files are still being downloaded.
UPDATE minutes SET awaited_scan = :references, awaited_scan_by = :sender_id, awaited_scan_reason = :reason
WHERE meeting_id = :meeting_id AND edition = :edition;

-- name: find_awaited_scan^
-- Find the scan for whose files an edition waits; no row if there is none.
SELECT awaited_scan, awaited_scan_by, awaited_scan_reason FROM minutes
WHERE meeting_id = :meeting_id AND edition = :edition AND awaited_scan IS NOT NULL;

-- name: insert_replaced_scan!
-- Keep a scan that has been replaced or withdrawn.
INSERT INTO replaced_scans (meeting_id, edition, scan, scanner_name, scanned_at, replacer_name, replaced_at, reason, is_withdrawn)
VALUES (:meeting_id, :edition, :scan, :scanner_name, :scanned_at, :replacer_name, :replaced_at, :reason, :is_withdrawn);

-- name: list_replaced_scans
-- List the replaced and withdrawn scans of a meeting's minutes, in the order in which that happened.
SELECT * FROM replaced_scans WHERE meeting_id = :meeting_id ORDER BY id;

-- name: list_replaced_scans_with_file
-- List the replaced and withdrawn scans that have this file, unless it is also part of a scan in force.
-- Full scan: few scans are replaced, and there are a few dozen editions a year.
SELECT * FROM replaced_scans
WHERE replace(' ' || scan || ' ', :word, '') <> ' ' || scan || ' '
    AND NOT EXISTS (SELECT 1 FROM minutes n WHERE replace(' ' || n.scan || ' ', :word, '') <> ' ' || n.scan || ' ')
ORDER BY id;

-- name: has_unsorted_notes$
-- Return whether an agenda item's speeches are really notes that were typed under no heading.
SELECT has_unsorted_notes FROM agenda_items WHERE id = :id;

-- name: find_next_minutes_number$
-- Return the next number for minutes, counting from 1 within a body and a year.
SELECT COALESCE(MAX(number), 0) + 1 FROM minutes WHERE body_id = :body_id AND year = :year;

-- name: find_latest_minutes^
-- Find the latest edition of a meeting's minutes; no row before they are issued.
SELECT * FROM latest_minutes WHERE meeting_id = :meeting_id;

-- name: find_minutes_content$
-- Return the JSON of one edition.
SELECT content FROM minutes WHERE meeting_id = :meeting_id AND edition = :edition;

-- name: list_minutes_editions
-- List the editions of a meeting's minutes without their content, the latest first.
SELECT meeting_id, edition, body_id, year, number, issued_at, issued_by, needs_signature, signer_ids, asked_id, typo,
    signed_at, signed_by, signer_name, pressed_at, scan, scanned_by, scanner_name, scanned_at
FROM minutes WHERE meeting_id = :meeting_id ORDER BY edition DESC;

-- name: list_latest_minutes
-- List the latest edition of all minutes, the most recent meeting first.
-- Full scan: the list has all minutes.
SELECT n.* FROM latest_minutes n JOIN meetings m ON m.id = n.meeting_id ORDER BY m.starts_at DESC, m.id DESC;

-- name: list_unsigned_minutes
-- List the latest editions that await a signature, unless their meeting is cancelled.
-- Full scan: there are a few dozen editions a year.
SELECT n.* FROM latest_minutes n JOIN meetings m ON m.id = n.meeting_id
WHERE n.signed_at IS NULL AND n.needs_signature = 1 AND m.cancel_reason IS NULL ORDER BY m.id DESC;

-- name: list_meetings_with_minutes_to_watch
-- List the uncancelled meetings with issued minutes that an action may reach, if the minutes await a signature or one of
-- the three ids names the meeting or a part of it.
-- Full scan: there are a few dozen meetings a year.
SELECT m.* FROM meetings m CROSS JOIN latest_minutes n
WHERE m.closed_at IS NOT NULL AND m.cancel_reason IS NULL AND n.meeting_id = m.id
    AND (:reaches_all = 1 OR m.chair_id = :officer_id OR m.secretary_id = :officer_id)
    AND (
        (n.signed_at IS NULL AND n.needs_signature = 1)
        OR m.id = :meeting_id
        OR m.id = (SELECT i.meeting_id FROM agenda_items i WHERE i.id = :agenda_item_id)
        OR m.id = (SELECT b.meeting_id FROM ballots b WHERE b.id = :ballot_id)
    )
ORDER BY m.id;

-- name: list_valid_minutes
-- List each meeting's latest edition that is signed or needs no signature, with its content. The earliest meeting
-- first.
-- Full scan: all minutes are asked for.
SELECT n.* FROM minutes n JOIN meetings m ON m.id = n.meeting_id
WHERE n.edition = (
    SELECT MAX(valid.edition) FROM minutes valid
    WHERE valid.meeting_id = n.meeting_id AND (valid.signed_at IS NOT NULL OR valid.needs_signature = 0)
)
ORDER BY m.ends_at, n.number;

-- name: list_meetings_with_unfinished_minutes
-- List the closed meetings whose minutes are missing or unsigned, or which have a result that awaits a signature,
-- oldest first.
-- Full scan: there are a few dozen meetings a year.
SELECT m.* FROM meetings m
WHERE m.closed_at IS NOT NULL AND m.cancel_reason IS NULL AND (
    NOT EXISTS (
        SELECT 1 FROM latest_minutes n WHERE n.meeting_id = m.id AND (n.signed_at IS NOT NULL OR n.needs_signature = 0)
    ) OR EXISTS (
        SELECT 1 FROM ballots b
        WHERE b.meeting_id = m.id AND b.verdict IS NOT NULL AND b.final_at IS NULL AND b.cancel_reason IS NULL
    )
)
ORDER BY m.starts_at, m.id;

-- name: list_minutes_participants
-- Return a row for each listing of the people in the JSON array :ids, present listings first. Somebody who was never
-- listed gets one row without an organisation.
SELECT p.id AS person_id, COALESCE(r.name, p.name) AS name, p.name AS own_name, p.full_name,
    r.organisation_id, o.short_name AS organisation, r.position, r.power_number, r.power_date, r.power_until
FROM people p LEFT JOIN listings r ON r.person_id = p.id LEFT JOIN organisations o ON o.id = r.organisation_id
WHERE p.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
ORDER BY p.id, r.ended_at IS NOT NULL, r.id;

-- name: list_absorbed_people
-- List the records of people that were joined with another.
SELECT id, merged_into_id FROM people WHERE merged_into_id IS NOT NULL;

-- name: list_minutes_without_files
-- List the editions that have fewer stored files than there are languages, the latest issue first.
-- Full scan: there are a few dozen editions a year.
SELECT meeting_id, edition, body_id, year, number, issued_at, issued_by, needs_signature, signer_ids, asked_id, typo,
    signed_at, signed_by, signer_name, pressed_at, scan, scanned_by, scanner_name, scanned_at
FROM minutes n
WHERE (SELECT COUNT(*) FROM minutes_files f WHERE f.meeting_id = n.meeting_id AND f.edition = n.edition) < :languages
ORDER BY issued_at DESC, meeting_id, edition;

-- name: find_minutes_file_digest$
-- Return the hash of an edition's Word file, or NULL if it has not been stored yet.
SELECT f.sha256 FROM minutes_files n JOIN files f ON f.reference = n.file
WHERE n.meeting_id = :meeting_id AND n.edition = :edition AND n.language = :language;

-- name: list_minutes_file_digests
-- List the hashes of the stored Word files of all editions in one language.
-- Full scan: all minutes are asked for.
SELECT n.meeting_id, n.edition, f.sha256 FROM minutes_files n JOIN files f ON f.reference = n.file
WHERE n.language = :language;

-- name: insert_minutes_file!
-- Record an edition's Word file. The primary key refuses a second one.
INSERT INTO minutes_files (meeting_id, edition, language, file) VALUES (:meeting_id, :edition, :language, :file);

-- name: list_minutes_readers
-- List the people of the organisations in the JSON array :ids, or on the rolls of :ballot_ids. A merged one has its successor's.
-- Full scan: it is usually asked about all organisations, and 3,000 take a millisecond.
SELECT l.person_id, o.id, l.role FROM organisations o
CROSS JOIN listings l
WHERE l.organisation_id = COALESCE(o.merged_into_id, o.id) AND l.ended_at IS NULL
    AND CAST(:person_id AS BIGINT) IN (0, l.person_id)
    AND (
        o.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
        OR EXISTS (
            SELECT 1 FROM ballot_rolls r WHERE r.organisation_id = o.id
                AND r.ballot_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ballot_ids))
        )
    )
ORDER BY o.id, l.id;

-- name: list_represented_organisation_ids
-- List the organisations for which a person now acts, and those that were merged into them.
SELECT o.id FROM listings l CROSS JOIN organisations o
WHERE l.person_id = :person_id AND l.ended_at IS NULL AND l.role <> 'contact'
    AND (o.id = l.organisation_id OR o.merged_into_id = l.organisation_id)
ORDER BY o.id;
