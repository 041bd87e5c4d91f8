-- name: next_decision_number$
-- Numbering restarts every year.
SELECT COALESCE(MAX(number), 0) + 1 FROM decisions WHERE year = :year;

-- name: insert_decision!
-- Changes nothing if the ballot already has a decision.
INSERT INTO decisions (year, number, ballot_id, decided_on, title, text, option_key, option_title)
VALUES (:year, :number, :ballot_id, :decided_on, :title, :text, :option_key, :option_title)
ON CONFLICT (ballot_id) DO NOTHING;

-- name: find_ballot_decision^
-- A ballot's decision with its meeting, agenda item and minutes number.
SELECT d.*, b.kind = 'election' AS is_election, b.agenda_item, b.meeting_id, m.starts_at, p.number AS minutes, COALESCE(i.title, '') AS item_title FROM decisions d
JOIN ballots b ON b.id = d.ballot_id
LEFT JOIN meetings m ON m.id = b.meeting_id
LEFT JOIN minutes p ON p.meeting_id = b.meeting_id
LEFT JOIN agenda_items i ON i.meeting_id = b.meeting_id AND i.number = b.agenda_item
WHERE d.ballot_id = :ballot_id;

-- name: list_decisions
-- The register, newest first, with meeting and agenda item.
SELECT d.*, b.kind = 'election' AS is_election, b.agenda_item, b.meeting_id, m.starts_at, p.number AS minutes, COALESCE(i.title, '') AS item_title FROM decisions d
JOIN ballots b ON b.id = d.ballot_id
LEFT JOIN meetings m ON m.id = b.meeting_id
LEFT JOIN minutes p ON p.meeting_id = b.meeting_id
LEFT JOIN agenda_items i ON i.meeting_id = b.meeting_id AND i.number = b.agenda_item
ORDER BY d.year DESC, d.number DESC LIMIT :limit;

-- name: list_decisions_without_ballot
-- The latest version of each resolution written directly into approved minutes, newest first.
-- Full scan: decisions without a ballot, a few dozen a year.
SELECT p.year, p.number AS minutes, p.meeting_id, m.starts_at, t.item, i.title, t.text
FROM minutes p
JOIN meetings m ON m.id = p.meeting_id
JOIN minutes_texts t ON t.meeting_id = p.meeting_id AND t.part = 'resolved'
JOIN agenda_items i ON i.meeting_id = p.meeting_id AND i.number = t.item
WHERE p.approved_at IS NOT NULL AND t.text <> '' AND t.id = (
    SELECT MAX(l.id) FROM minutes_texts l WHERE l.meeting_id = t.meeting_id AND l.item = t.item AND l.part = t.part
)
ORDER BY m.starts_at DESC, m.id DESC, t.item DESC LIMIT :limit;

-- name: update_decision_resolution!
-- Save an organiser's wording of a decision.
UPDATE decisions SET resolution = :resolution WHERE ballot_id = :ballot_id;
