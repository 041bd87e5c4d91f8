-- All changes of release 1.3, by subject. Change only its comments; see docs/contributing/changing-the-schema.md.

-- =============================================================================
-- Forms
-- =============================================================================

-- The forms ask other questions now, and an old draft could answer a deciding one unseen.
DELETE FROM drafts;

-- is_discarded: its form was cancelled. It is kept only for "Bring it back".
ALTER TABLE drafts ADD COLUMN is_discarded BIGINT NOT NULL DEFAULT 0 CHECK (is_discarded IN (0, 1));

-- =============================================================================
-- Papers print every contract and share of output
-- =============================================================================

-- A check in release 1.3 let only two kinds of confidential contracts through: those of ended links, and the
-- demo's. They move to the link's history, which no paper prints. The dossier still says that there is a contract.
-- The entry takes the time of the link's last one.
INSERT INTO changes (subject_type, subject_id, action, field, old_value, new_value, at)
SELECT 'link', id, 'edited', 'link_contract', contract, '',
    (SELECT COALESCE(MAX(c.at), 0) FROM changes c WHERE c.subject_type = 'link' AND c.subject_id = links.id)
FROM links WHERE contract <> '' AND contract_disclosure = 'confidential' ORDER BY id;
UPDATE links SET contract = NULL WHERE contract_disclosure = 'confidential';

ALTER TABLE links DROP COLUMN contract_disclosure;
ALTER TABLE organisations DROP COLUMN share_disclosure;

-- =============================================================================
-- The road map
-- =============================================================================

-- The day on which, by a report, a milestone was reached.
ALTER TABLE reports ADD COLUMN done_on TEXT;

-- Whether everybody is to be told of a milestone's new date. PostgreSQL fixes a view's columns, so it is made again.
DROP VIEW action_items_with_assignees;
ALTER TABLE action_items ADD COLUMN is_move_public BIGINT NOT NULL DEFAULT 0 CHECK (is_move_public IN (0, 1));
CREATE VIEW action_items_with_assignees AS
SELECT a.*, i.meeting_id, i.number AS item_number, m.body_id, o.short_name AS organisation, p.name AS person, j.title AS project,
CASE WHEN a.organisation_id IS NULL THEN a.assignee_id ELSE (
    SELECT r.person_id FROM listings r
    WHERE r.organisation_id = a.organisation_id AND r.person_id = a.assignee_id
        AND r.role <> 'contact' AND r.ended_at IS NULL
) END AS person_id,
CASE WHEN o.status = 'former' THEN 1 ELSE a.has_owner_left_project END AS has_owner_left,
CASE WHEN o.status = 'observes' THEN 1 ELSE 0 END AS is_for_observer,
COALESCE((
    SELECT min(CASE WHEN s.answered_at IS NULL THEN 0 ELSE 1 END)
    FROM responses s JOIN organisations asked ON asked.id = s.organisation_id AND asked.status <> 'former'
    WHERE s.subject_type = 'action_item' AND s.subject_id = a.id
), 0) AS is_reported
FROM action_items a
LEFT JOIN agenda_items i ON i.id = a.agenda_item_id
LEFT JOIN meetings m ON m.id = i.meeting_id
LEFT JOIN organisations o ON o.id = a.organisation_id
LEFT JOIN people p ON p.id = a.assignee_id
LEFT JOIN projects j ON j.id = a.project_id;

-- =============================================================================
-- Corrections
-- =============================================================================

-- An edit that was saved without telling the recipients, so that their emails keep the old value.
ALTER TABLE changes ADD COLUMN is_untold BIGINT NOT NULL DEFAULT 0 CHECK (is_untold IN (0, 1));

-- =============================================================================
-- Cards
-- =============================================================================

-- The messages in private chats that show a record. storage/cards.py describes the columns.
CREATE TABLE cards (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    person_id BIGINT NOT NULL REFERENCES people (id),
    message_id BIGINT NOT NULL,
    subject_type TEXT NOT NULL,
    subject_id BIGINT NOT NULL,
    page TEXT NOT NULL DEFAULT '',
    outbox_id BIGINT REFERENCES outbox (id) ON DELETE CASCADE,
    digest TEXT NOT NULL DEFAULT '',
    remark TEXT NOT NULL DEFAULT '',
    first_item BIGINT NOT NULL DEFAULT 0,
    part_number BIGINT NOT NULL DEFAULT 1,
    part_count BIGINT NOT NULL DEFAULT 1,
    is_permanent BIGINT NOT NULL DEFAULT 0 CHECK (is_permanent IN (0, 1)),
    is_whole BIGINT NOT NULL DEFAULT 0 CHECK (is_whole IN (0, 1)),
    is_live BIGINT NOT NULL DEFAULT 0 CHECK (is_live IN (0, 1)),
    is_watched BIGINT NOT NULL DEFAULT 0 CHECK (is_watched IN (0, 1)),
    has_lost_buttons BIGINT NOT NULL DEFAULT 0 CHECK (has_lost_buttons IN (0, 1)),
    has_marks BIGINT NOT NULL DEFAULT 0 CHECK (has_marks IN (0, 1)),
    shown_at BIGINT NOT NULL,
    due_at BIGINT,
    version BIGINT NOT NULL DEFAULT 0,
    UNIQUE (person_id, message_id),
    CHECK (has_marks = 0 OR digest = '')
);
CREATE INDEX cards_by_subject ON cards (subject_type, subject_id, person_id);
CREATE INDEX cards_by_outbox ON cards (outbox_id) WHERE outbox_id IS NOT NULL;
CREATE INDEX cards_by_age ON cards (shown_at);
CREATE INDEX cards_stale ON cards (due_at, id) WHERE due_at IS NOT NULL;
CREATE INDEX cards_watched ON cards (id) WHERE is_watched = 1;

-- A ballot's card says what its result was before a recount. Each is [verdict, {choice: votes}], or empty.
ALTER TABLE ballots ADD COLUMN last_count TEXT NOT NULL DEFAULT '';
ALTER TABLE ballots ADD COLUMN earlier_count TEXT NOT NULL DEFAULT '';

-- A live card named no subject, so it takes that of its notice. One with secret marks had its page in place of the
-- digest, and the message's id after its callback. It is redrawn at once, without the marks.
INSERT INTO cards (
    person_id, message_id, subject_type, subject_id, outbox_id, is_permanent, is_watched, has_lost_buttons, shown_at, page, due_at
)
SELECT l.person_id, l.message_id, COALESCE(o.subject_type, ''), COALESCE(o.subject_id, 0), o.id,
    l.is_dormant, 1 - l.is_dormant, l.has_lost_buttons, l.opened_at,
    CASE WHEN l.is_dormant = 1 AND l.digest <> '' AND l.callback_data LIKE ('%' || l.digest || '_%') THEN l.digest ELSE l.callback_data END,
    CASE WHEN l.digest <> 'dormant' THEN l.opened_at END
FROM live_cards l LEFT JOIN outbox o ON o.person_id = l.person_id AND o.message_id = l.message_id AND o.replaces_message_id IS NULL
WHERE l.message_id > 0 ORDER BY l.id
ON CONFLICT (person_id, message_id) DO NOTHING;
DROP TABLE live_cards;

INSERT INTO cards (person_id, message_id, subject_type, subject_id, outbox_id, is_permanent, is_whole, shown_at)
SELECT o.person_id, o.message_id, o.subject_type, o.subject_id, o.id, 1,
    CASE WHEN o.kind IN ('notice', 'reminder') THEN 1 ELSE 0 END, o.created_at
FROM outbox o JOIN identities i ON i.person_id = o.person_id AND i.channel = 'telegram'
WHERE o.message_id > 0 AND o.subject_type IS NOT NULL AND o.recalled_at IS NULL AND (o.body <> '' OR o.kind = 'notice') AND o.kind IN (
    'notice', 'notice changed', 'reminder', 'entry undone', 'meeting reminder', 'hall ballot', 'roadmap news',
    'absentee result', 'minutes issued', 'minutes reminder'
) ORDER BY o.id DESC
ON CONFLICT (person_id, message_id) DO NOTHING;

-- =============================================================================
-- Elections
-- =============================================================================

-- The options are people who stand for a post, so the ballot is headed as an election.
ALTER TABLE ballots ADD COLUMN elects_people BIGINT NOT NULL DEFAULT 0 CHECK (elects_people IN (0, 1));

-- =============================================================================
-- A result is shown without reading its votes
-- =============================================================================

-- summary: a CountSummary as JSON. VerificationWorker fills it in where it is NULL, so clear it whenever its form changes.
-- mismatches: the parts that differed from the journal at the last check; NULL if none did.
ALTER TABLE ballots ADD COLUMN mismatches TEXT;
ALTER TABLE ballots ADD COLUMN summary TEXT;
CREATE INDEX ballots_altered ON ballots (id) WHERE mismatches IS NOT NULL;

-- place: the order by name with numbers by value, which SQL cannot work out. Earlier rolls are in the plain order of names.
ALTER TABLE ballot_rolls ADD COLUMN place BIGINT NOT NULL DEFAULT 0;
CREATE INDEX ballot_rolls_in_order ON ballot_rolls (ballot_id, is_left_out, place, name, organisation_id);

-- =============================================================================
-- Polls
-- =============================================================================

ALTER TABLE polls ADD COLUMN is_on_dates BIGINT NOT NULL DEFAULT 0 CHECK (is_on_dates IN (0, 1));
ALTER TABLE polls ADD COLUMN hides_names BIGINT NOT NULL DEFAULT 0 CHECK (hides_names IN (0, 1));

-- Until now, a poll was on dates if every title had the stored form of a date. An option is [key, title].
UPDATE polls SET is_on_dates = 1 WHERE NOT EXISTS (
    SELECT 1 FROM json_each(polls.options)
    WHERE value NOT LIKE '%"__.__.20__"]' AND value NOT LIKE '%"__.__.20__ __:__"]'
        AND value NOT LIKE '%"__.__.20__ __:__-__:__"]'
);

-- The history, and a correction that is still to be sent, name the questions of the form.
UPDATE changes SET field = 'poll_body' WHERE subject_type = 'poll' AND field = 'body';
UPDATE changes SET field = 'poll_dates'
WHERE subject_type = 'poll' AND field = 'poll_options' AND subject_id IN (SELECT id FROM polls WHERE is_on_dates = 1);

-- =============================================================================
-- A meeting is asked who meets, and whether in a hall or online
-- =============================================================================

-- Its place or link may follow later. NULL for an absentee vote, and for an earlier meeting that has neither.
ALTER TABLE meetings ADD COLUMN format TEXT CHECK (format IN ('hall', 'online', 'both'));
UPDATE meetings SET format = CASE WHEN link IS NULL THEN 'hall' WHEN place IS NULL THEN 'online' ELSE 'both' END
WHERE place IS NOT NULL OR link IS NOT NULL;

UPDATE changes SET field = 'meeting_body' WHERE subject_type = 'meeting' AND field = 'body';

-- =============================================================================
-- Check-in
-- =============================================================================

-- A JSON array of the invitees in the order of their numbers in the hall; see hall_numbers.py.
ALTER TABLE meetings ADD COLUMN hall_order TEXT NOT NULL DEFAULT '[]';

-- seats.is_online becomes NULL where nobody has said how the organisation attends.
ALTER TABLE seats RENAME COLUMN is_online TO was_online;
ALTER TABLE seats ADD COLUMN is_online BIGINT CHECK (is_online IN (0, 1));
UPDATE seats SET is_online = was_online WHERE is_present = 1;
ALTER TABLE seats DROP COLUMN was_online;

-- =============================================================================
-- The inbox
-- =============================================================================

-- An organiser's unsent answer to an item. Its "Send" would now put it into the inbox instead.
DELETE FROM inbox_items WHERE state = 'held' AND subject_type = 'inbox_item';

-- =============================================================================
-- Edited messages
-- =============================================================================

-- What a person's recent chat messages gave, so that an edit can replace it. See TypedMessage for the columns.
CREATE TABLE typed_messages (
    person_id BIGINT NOT NULL REFERENCES people (id),
    message_id BIGINT NOT NULL,
    form TEXT,
    subject BIGINT,
    step TEXT NOT NULL,
    given TEXT NOT NULL,
    earlier TEXT NOT NULL,
    fingerprints TEXT NOT NULL,
    record_type TEXT NOT NULL,
    record_id BIGINT NOT NULL,
    changed_at BIGINT NOT NULL,
    PRIMARY KEY (person_id, message_id),
    FOREIGN KEY (person_id, form, subject) REFERENCES drafts (person_id, form, subject) ON DELETE CASCADE
);
CREATE INDEX typed_messages_by_draft ON typed_messages (person_id, form, subject);

-- =============================================================================
-- Rows whose words were removed do not keep a plug-in from being switched off
-- =============================================================================

-- data in ballot_comments: text IS NOT NULL

-- =============================================================================
-- Columns that nothing reads
-- =============================================================================

ALTER TABLE drafts DROP COLUMN is_banner_hidden;
ALTER TABLE minutes DROP COLUMN printed_until;

-- =============================================================================
-- Schema version 24, which differs from 25 only in that these indexes are narrower
-- =============================================================================

DROP INDEX outbox_unfinished;
CREATE INDEX outbox_unfinished ON outbox (person_id, id, state, priority, due_at) WHERE state IN ('ready', 'sending');

DROP INDEX outbox_by_subject;
CREATE INDEX outbox_by_subject ON outbox (subject_type, subject_id, kind, id, state, recalled_at, person_id)
    WHERE subject_type IS NOT NULL;
