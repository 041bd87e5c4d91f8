-- An announcement's subject as staff typed it. If it is empty, the subject is taken from the text.
ALTER TABLE announcements ADD COLUMN subject TEXT NOT NULL DEFAULT '';

-- The words with which the invitation to a meeting, or the notice of an absentee vote, opens.
ALTER TABLE meetings ADD COLUMN covering_text TEXT NOT NULL DEFAULT '';

-- A guest's RSVP, when it was given, and whether staff entered it.
ALTER TABLE meeting_guests ADD COLUMN rsvp TEXT CHECK (rsvp IN ('coming', 'online', 'not_coming'));
ALTER TABLE meeting_guests ADD COLUMN rsvp_at BIGINT;
ALTER TABLE meeting_guests ADD COLUMN is_rsvp_entered BIGINT NOT NULL DEFAULT 0 CHECK (is_rsvp_entered IN (0, 1));

-- The title with which a notice went out by email, once an edit has given its stored body another one.
-- NULL while the two are the same, and empty if it has been erased.
ALTER TABLE outbox ADD COLUMN emailed_title TEXT;

-- Observers no longer owe reports on action items for all participants. Those that they gave stay.
-- In any body but the general assembly, every member has a vote.
DELETE FROM responses
WHERE subject_type = 'action_item' AND answered_at IS NULL
    AND organisation_id IN (SELECT id FROM organisations WHERE status = 'observes')
    AND subject_id IN (
        SELECT a.id FROM action_items a
        LEFT JOIN agenda_items i ON i.id = a.agenda_item_id
        LEFT JOIN meetings m ON m.id = i.meeting_id
        WHERE a.is_for_everybody = 1 AND COALESCE(m.body_id, 1) = 1
    );
