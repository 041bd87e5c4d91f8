-- A decision was either voted on (ballot_id), or typed under an agenda item and signed (agenda_item_id).
--   text: the words of a typed one, as they were signed.
--   correction: the editorial correction that stood beside its words when it became final, or in the last signed edition.
--   clause, minutes_day: where the latest edition of the minutes has it; NULL until they are issued. The clause is a
--     number such as '2.1' or, in an edition of version 1.0.0, only that of the agenda item.
ALTER TABLE decisions ADD COLUMN agenda_item_id BIGINT REFERENCES agenda_items (id) CHECK ((agenda_item_id IS NULL) = (ballot_id IS NOT NULL));
ALTER TABLE decisions ADD COLUMN text TEXT CHECK ((text IS NULL) = (ballot_id IS NOT NULL));
ALTER TABLE decisions ADD COLUMN correction TEXT;
ALTER TABLE decisions ADD COLUMN clause TEXT;
ALTER TABLE decisions ADD COLUMN minutes_day TEXT;
CREATE UNIQUE INDEX decisions_by_item ON decisions (agenda_item_id, clause);

UPDATE decisions SET correction = (SELECT b.correction FROM ballots b WHERE b.id = decisions.ballot_id);
UPDATE decisions
SET minutes_day = decided_on, clause = (
    SELECT CAST(i.number AS TEXT) FROM ballots b JOIN agenda_items i ON i.id = b.agenda_item_id WHERE b.id = decisions.ballot_id
)
WHERE ballot_id IN (SELECT b.id FROM ballots b JOIN minutes n ON n.meeting_id = b.meeting_id);

DROP VIEW worded_decisions;
CREATE VIEW cited_decisions AS
SELECT d.id, d.year, d.number, d.ballot_id, i.id AS agenda_item_id, i.meeting_id, m.body_id, y.name AS body, d.decided_on,
    d.winners, d.text, d.correction, d.repealed_by_id, d.clause, d.minutes_day,
    (SELECT n.number FROM minutes n WHERE n.meeting_id = m.id AND n.edition = 1) AS minutes_number
FROM decisions d
LEFT JOIN ballots b ON b.id = d.ballot_id
JOIN agenda_items i ON i.id = COALESCE(b.agenda_item_id, d.agenda_item_id)
JOIN meetings m ON m.id = i.meeting_id
JOIN bodies y ON y.id = m.body_id;

-- A dissent is either to a ballot, or to what was typed as decided under an agenda item.
ALTER TABLE dissents ADD COLUMN agenda_item_id BIGINT REFERENCES agenda_items (id) CHECK ((agenda_item_id IS NULL) = (ballot_id IS NOT NULL));
CREATE UNIQUE INDEX dissents_by_item ON dissents (agenda_item_id, organisation_id);

-- A scan of the signed paper whose files are still being downloaded, and who sent it. It is not a signature yet.
ALTER TABLE minutes ADD COLUMN awaited_scan TEXT;
ALTER TABLE minutes ADD COLUMN awaited_scan_by BIGINT REFERENCES people (id);
CREATE INDEX minutes_by_scan_sender ON minutes (awaited_scan_by);
