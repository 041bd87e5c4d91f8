-- name: save_card!
-- Note what a message shows now. A notice that a press has redrawn stays the notice of its subject.
-- A notice is stale from the start if its reader's organisation has answered while it waited.
INSERT INTO cards (
    person_id, message_id, subject_type, subject_id, page, outbox_id, digest, first_item, part_number, part_count,
    is_permanent, is_whole, is_live, is_watched, has_marks, shown_at, due_at
) SELECT
    :person_id, :message_id, :subject_type, :subject_id, :page, :outbox_id, :digest, :first_item, :part_number, :part_count,
    :is_permanent, :is_whole, :is_live, :is_watched, :has_marks, :now, (
        SELECT MIN(r.answered_at) FROM outbox o CROSS JOIN listings l CROSS JOIN responses r
        WHERE o.id = :outbox_id AND o.kind = 'notice' AND l.person_id = o.person_id AND r.organisation_id = l.organisation_id
            AND r.subject_type = o.subject_type AND r.subject_id = o.subject_id
    )
WHERE EXISTS (SELECT 1 FROM identities WHERE person_id = :person_id AND channel = 'telegram')
ON CONFLICT (person_id, message_id) DO UPDATE SET
    subject_type = CASE WHEN cards.outbox_id IS NULL OR excluded.is_permanent = 0 THEN excluded.subject_type ELSE cards.subject_type END,
    subject_id = CASE WHEN cards.outbox_id IS NULL OR excluded.is_permanent = 0 THEN excluded.subject_id ELSE cards.subject_id END,
    page = excluded.page, digest = excluded.digest, is_permanent = excluded.is_permanent, is_live = excluded.is_live,
    first_item = excluded.first_item, part_number = excluded.part_number, part_count = excluded.part_count,
    is_watched = excluded.is_watched, has_marks = excluded.has_marks, shown_at = excluded.shown_at,
    is_whole = cards.is_whole * excluded.is_permanent, has_lost_buttons = 0, due_at = NULL, version = cards.version + 1;

-- name: unwatch_cards_of_page!
-- Stop watching a person's earlier messages with the same page.
UPDATE cards SET is_watched = 0 WHERE person_id = :person_id AND page = :page AND is_watched = 1;

-- name: watch_pages!
-- Let a record's pages follow its progress, as if they had just been opened.
UPDATE cards SET is_watched = 1, shown_at = :now, version = version + 1
WHERE subject_type = :subject_type AND subject_id = :subject_id AND page <> '';

-- name: pause_card!
-- Keep a message from following progress, until it is saved again.
UPDATE cards SET is_watched = 0, is_live = 0, version = version + 1 WHERE person_id = :person_id AND message_id = :message_id;

-- name: mark_cards_stale!
-- Ask for a record's cards to be redrawn.
UPDATE cards SET due_at = :now, version = version + 1
WHERE subject_type = :subject_type AND subject_id = :subject_id
    AND (page <> '' OR :only_pages = 0) AND (has_marks = 0 OR :keeps_marks = 0);

-- name: mark_cards_of_business_stale!
-- Ask for the pages of a meeting's items and ballots to be redrawn, and these people's notices of its counted ballots.
UPDATE cards SET due_at = :now, version = version + 1
WHERE has_marks = 0 AND id IN (
    SELECT c.id FROM agenda_items i CROSS JOIN cards c
    WHERE i.meeting_id = :meeting_id AND c.subject_type = 'agenda_item' AND c.subject_id = i.id AND c.page <> ''
    UNION ALL
    SELECT c.id FROM ballots b CROSS JOIN cards c
    WHERE b.meeting_id = :meeting_id AND c.subject_type = 'ballot' AND c.subject_id = b.id AND (
        c.page <> ''
        OR (b.verdict IS NOT NULL AND c.person_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)))
    )
);

-- name: move_card_pages!
-- Turn the pages of a record into a page of the one that has replaced it, and ask for them to be redrawn.
UPDATE cards SET subject_id = :new_id, page = :page, due_at = :now, version = version + 1
WHERE subject_type = :subject_type AND subject_id = :subject_id AND page <> '';

-- name: mark_cards_of_organisations_stale!
-- Ask for the cards that show these organisations' answers to be redrawn: their people's, and those with progress.
-- A watched card needs no mark, and in a burst of answers the marks would outdate each drawing of it.
UPDATE cards SET due_at = :now, version = version + 1
WHERE is_watched = 0 AND id IN (
    SELECT id FROM cards WHERE subject_type = :subject_type AND subject_id = :subject_id AND is_live = 1
    UNION ALL
    SELECT c.id FROM listings l CROSS JOIN cards c
    WHERE l.ended_at IS NULL AND l.organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
        AND c.subject_type = :subject_type AND c.subject_id = :subject_id AND c.person_id = l.person_id
);

-- name: mark_cards_of_records_stale!
-- Ask for the cards of these records of one type to be redrawn.
UPDATE cards SET due_at = :now, version = version + 1
WHERE subject_type = :subject_type AND subject_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: mark_cards_of_type_stale!
-- Ask for the cards of all records of one type to be redrawn, except those with unconfirmed marks.
UPDATE cards SET due_at = :now, version = version + 1 WHERE subject_type = :subject_type AND has_marks = 0;

-- name: mark_cards_of_people_stale!
-- Ask for these people's cards of a record to be redrawn.
UPDATE cards SET due_at = :now, version = version + 1
WHERE subject_type = :subject_type AND subject_id = :subject_id AND has_marks = 0
    AND person_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: mark_cards_stale_for_rights!
-- Ask for the cards of these people and of these organisations' people to be redrawn, and those that list people, count them or file their messages.
-- So are those that may offer to sign minutes, since minutes print people's positions and powers of attorney.
UPDATE cards SET due_at = :now, version = version + 1
WHERE has_marks = 0 AND (
    person_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:person_ids))
    OR person_id IN (SELECT person_id FROM listings WHERE organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:organisation_ids)))
    OR (subject_type IN ('', 'ballot', 'meeting') AND is_live = 1)
    OR subject_type = 'listing'
    OR (subject_type = 'organisation' AND subject_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:organisation_ids)))
    OR (subject_type = 'inbox_item' AND subject_id IN (
        SELECT i.id FROM listings l JOIN inbox_items i ON i.person_id = l.person_id
        WHERE l.organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:organisation_ids))
    ))
    OR (subject_type = 'minutes' AND EXISTS (
        SELECT 1 FROM latest_minutes n
        WHERE n.meeting_id = cards.subject_id AND n.signed_at IS NULL AND n.needs_signature = 1
            AND (cards.page <> '' OR cards.person_id = n.asked_id)
    ))
);

-- name: mark_inbox_cards_stale!
-- Ask for the messages from the people of an organisation, or with 0 of any, to be redrawn.
UPDATE cards SET due_at = :now, version = version + 1
WHERE subject_type = 'inbox_item' AND EXISTS (
    SELECT 1 FROM inbox_items i JOIN listings l ON l.person_id = i.person_id
    WHERE i.id = cards.subject_id AND (l.organisation_id = :organisation_id OR :organisation_id = 0)
);

-- name: mark_superseded_cards_stale!
-- Ask for the notices above a newer one to be redrawn.
UPDATE cards SET due_at = :now, version = version + 1
WHERE person_id = :person_id AND message_id < :message_id AND subject_type = :subject_type AND subject_id = :subject_id
    AND is_whole = 1 AND has_marks = 0;

-- name: set_card_remarks!
-- Add a remark to the messages of these kinds about a record, and to those with a secret vote's code.
UPDATE cards SET remark = replace(replace(remark, :outdated, ''), :remark, '') || :remark, due_at = :now, version = version + 1
WHERE subject_type = :subject_type AND subject_id = :subject_id AND (
    (page = '' AND outbox_id IS NULL)
    OR (SELECT o.kind FROM outbox o WHERE o.id = cards.outbox_id) IN (SELECT value FROM json_each(:kinds))
);

-- name: mark_card_buttons_removed!
-- Redraw a person's watched cards without buttons from now on.
UPDATE cards SET has_lost_buttons = 1, version = version + 1 WHERE person_id = :person_id AND has_lost_buttons = 0 AND is_watched = 1;

-- name: list_cards_to_draw
-- List the watched cards, and the stale ones that have waited longest.
SELECT c.*, CAST(i.address AS BIGINT) AS telegram_id, COALESCE(o.kind, '') AS kind, COALESCE(o.body, '') AS body,
    COALESCE(o.key, '') AS outbox_key, COALESCE(o.created_at, c.shown_at) AS queued_at,
    CASE WHEN c.is_whole = 1 AND EXISTS (
        SELECT 1 FROM cards n
        WHERE n.person_id = c.person_id AND n.message_id > c.message_id
            AND n.subject_type = c.subject_type AND n.subject_id = c.subject_id AND n.is_whole = 1
    ) THEN 1 ELSE 0 END AS is_superseded
FROM cards c LEFT JOIN outbox o ON o.id = c.outbox_id CROSS JOIN identities i
WHERE i.person_id = c.person_id AND i.channel = 'telegram' AND c.id IN (
    SELECT id FROM cards WHERE is_watched = 1
    UNION ALL
    SELECT id FROM (SELECT id FROM cards WHERE due_at <= :now AND is_watched = 0 ORDER BY due_at, id LIMIT :limit) stale
)
ORDER BY c.id;

-- name: find_queued_card^
-- Return the card of a message that came through the outbox, to answer a press on it. That may show the whole card again.
SELECT c.*, CAST(i.address AS BIGINT) AS telegram_id, o.kind, o.body, o.key AS outbox_key, o.created_at AS queued_at, 0 AS is_superseded
FROM cards c JOIN outbox o ON o.id = c.outbox_id JOIN identities i ON i.person_id = c.person_id AND i.channel = 'telegram'
WHERE c.person_id = :person_id AND c.message_id = :message_id;

-- name: is_any_card_stale$
-- Return whether a card that is not watched waits to be redrawn.
SELECT EXISTS (SELECT 1 FROM cards WHERE due_at IS NOT NULL AND is_watched = 0);

-- name: is_chat_message_due$
-- Return whether a message waits to be sent to somebody who has a private chat.
-- Full scan: only of the index of the queued messages.
SELECT EXISTS (
    SELECT 1 FROM outbox o CROSS JOIN identities i
    WHERE o.state = 'ready' AND o.not_before <= :now
        AND i.person_id = o.person_id AND i.channel = 'telegram' AND substr(i.address, 1, 1) <> '-'
);

-- name: is_card_unchanged$
-- Return whether a card's row is still as it was read.
SELECT EXISTS (SELECT 1 FROM cards WHERE id = :id AND version = :version);

-- name: save_card_drawing!
-- Store the outcome of a redrawing. If the row has changed meanwhile, what the message shows is unknown.
UPDATE cards SET
    digest = CASE WHEN version = :version THEN :digest ELSE '' END,
    due_at = CASE WHEN version = :version THEN :due_at ELSE due_at END,
    is_watched = CASE WHEN version = :version AND :is_watched = 0 THEN 0 ELSE is_watched END,
    is_live = CASE WHEN version = :version AND :is_live = 1 THEN 1 ELSE is_live END,
    has_marks = CASE WHEN version = :version THEN 0 ELSE has_marks END
WHERE id = :id;

-- name: delete_card!
-- Forget a card, unless it has changed since it was read.
DELETE FROM cards WHERE id = :id AND version = :version;

-- name: delete_card_by_message!
-- Forget a message that now shows something else.
DELETE FROM cards WHERE person_id = :person_id AND message_id = :message_id;

-- name: delete_cards_of_deliveries!
-- Forget the messages that are being recalled.
DELETE FROM cards WHERE outbox_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: detach_cards_that_mention_person!
-- Let the cards outlast the deliveries that an erasure deletes, so that they can still be redrawn.
UPDATE cards SET outbox_id = NULL WHERE page <> '' AND outbox_id IN (SELECT id FROM outbox WHERE mentions_id = :id);

-- name: delete_old_cards!
-- Forget the cards that were sent or last pressed long ago. A notice can be corrected for as long as its delivery is kept.
DELETE FROM cards WHERE shown_at < :before AND is_whole = 0;

-- name: delete_cards_for_person!
-- Forget all cards of a person who no longer has that chat.
DELETE FROM cards WHERE person_id = :person_id;
