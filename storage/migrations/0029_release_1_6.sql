-- All changes of release 1.6, by subject. See docs/contributing/changing-the-schema.md.

-- =============================================================================
-- An address is not a person
-- =============================================================================

-- Says that whoever holds a listing is not the owner of an email address, because one of them has succeeded the other.
-- The row goes when the address leaves its owner.
--   is_successor: 1 if the listing is the successor's, and the predecessor still has the address; 0 if it is the
--     predecessor's, and the address has passed on.
--   proved_at: when the listing's holder entered a code for the address; NULL unless that is a task for staff.
CREATE TABLE successions (
    identity_id BIGINT NOT NULL REFERENCES identities (id) ON DELETE CASCADE,
    listing_id BIGINT NOT NULL REFERENCES listings (id),
    is_successor BIGINT NOT NULL CHECK (is_successor IN (0, 1)),
    proved_at BIGINT,
    PRIMARY KEY (identity_id, listing_id)
);
CREATE INDEX successions_by_listing ON successions (listing_id);

-- listed_identity_id: the listed address that a browser has proved, until its owner consents. The session ends with it.
ALTER TABLE sessions ADD COLUMN listed_identity_id BIGINT REFERENCES identities (id) ON DELETE CASCADE;
CREATE INDEX sessions_by_listed_identity ON sessions (listed_identity_id);

-- =============================================================================
-- Erasure is complete, or says what is left
-- =============================================================================

-- A fingerprint is an HMAC-SHA256 under cluster_identity.random_value; see storage/people/fingerprints.py.

-- The names, telephones and addresses that a person's cards no longer show, so that erasure still knows them.
CREATE TABLE former_details (
    person_id BIGINT NOT NULL REFERENCES people (id),
    kind TEXT NOT NULL CHECK (kind IN ('name', 'contact')),
    fingerprint TEXT NOT NULL,
    PRIMARY KEY (person_id, fingerprint)
);

-- The telephones and addresses of erased people, about which an import asks. Nothing says whose they were.
CREATE TABLE erased_contacts (
    fingerprint TEXT NOT NULL PRIMARY KEY
);

-- The words in a record that staff have yet to judge after an erasure. The row goes once they have.
CREATE TABLE erasure_findings (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    subject_type TEXT NOT NULL,
    subject_id BIGINT NOT NULL,
    fingerprint TEXT NOT NULL
);

-- is_imported: an import made the column, or may have: nothing says how the existing ones were made.
ALTER TABLE register_columns ADD COLUMN is_imported BIGINT NOT NULL DEFAULT 0 CHECK (is_imported IN (0, 1));
UPDATE register_columns SET is_imported = 1;

-- =============================================================================
-- Who was in the hall
-- =============================================================================

--   seats.check_in_group: the same number for the organisations that one press has checked in.
--   seats.business_since_mark: how many steps of business there have been since it came or left.
ALTER TABLE seats ADD COLUMN check_in_group INTEGER NOT NULL DEFAULT 0;
ALTER TABLE seats ADD COLUMN business_since_mark INTEGER NOT NULL DEFAULT 0;

-- =============================================================================
-- A scan of minutes can be replaced
-- =============================================================================

-- An edition may be signed both by a press and on paper. `signed_at` is the first of the two, and never changes.
--   pressed_at, scanned_at: when "Sign" was pressed, and when the present scan came; NULL if before these columns were added.
--   awaited_scan_reason: why the awaited scan is to replace the present one.
ALTER TABLE minutes ADD COLUMN pressed_at BIGINT;
ALTER TABLE minutes ADD COLUMN scanned_at BIGINT;
ALTER TABLE minutes ADD COLUMN awaited_scan_reason TEXT;

-- The scans that staff have replaced or withdrawn. The names outlast an erasure, as a signature does.
--   scan: the references of its files, separated by spaces.
CREATE TABLE replaced_scans (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    meeting_id BIGINT NOT NULL,
    edition BIGINT NOT NULL,
    scan TEXT NOT NULL,
    scanner_name TEXT,
    scanned_at BIGINT,
    replacer_name TEXT NOT NULL,
    replaced_at BIGINT NOT NULL,
    reason TEXT NOT NULL,
    is_withdrawn BIGINT NOT NULL CHECK (is_withdrawn IN (0, 1)),
    FOREIGN KEY (meeting_id, edition) REFERENCES minutes (meeting_id, edition)
);
CREATE INDEX replaced_scans_by_edition ON replaced_scans (meeting_id, edition);

-- =============================================================================
-- The force of a body's decisions is asked once
-- =============================================================================

-- A body has chosen if it no longer has the default, or if staff have edited the force.
ALTER TABLE bodies ADD COLUMN has_chosen_force BIGINT NOT NULL DEFAULT 0 CHECK (has_chosen_force IN (0, 1));
UPDATE bodies SET has_chosen_force = 1 WHERE legal_force <> 'advisory' OR id IN (
    SELECT subject_id FROM changes WHERE subject_type = 'body' AND action = 'edited' AND field = 'body_legal_force'
);

-- The force of a meeting's decisions, fixed together with its quorum rule; NULL while that of its minutes or its body applies.
ALTER TABLE meetings ADD COLUMN legal_force TEXT;
UPDATE meetings SET legal_force = (SELECT b.legal_force FROM bodies b WHERE b.id = meetings.body_id)
WHERE quorum IS NOT NULL AND id NOT IN (SELECT meeting_id FROM minutes);

-- =============================================================================
-- A note from before 1.5 is a plain note
-- =============================================================================

-- Before 1.5, the notes that were typed under no heading were kept in `spoke`.
--   has_unsorted_notes: `spoke` has such notes, which issued minutes print as speeches. Only they still call them so.
ALTER TABLE agenda_items ADD COLUMN has_unsorted_notes BIGINT NOT NULL DEFAULT 0 CHECK (has_unsorted_notes IN (0, 1));

-- The time of the upgrade to 1.5 was not stored. A meeting keeps its speeches if it has a plain note, which only 1.5
-- could take, or if it began or was entered after something that only 1.5 stores.
UPDATE agenda_items SET has_unsorted_notes = 1
WHERE spoke <> '' AND meeting_id NOT IN (SELECT meeting_id FROM agenda_items WHERE remarks <> '') AND NOT EXISTS (
    SELECT 1 FROM meetings m CROSS JOIN (
        SELECT MIN(asked_at) AS at FROM text_targets
        UNION ALL
        SELECT MIN(issued_at) FROM minutes WHERE replace(content, '"remarks":', '') <> content
    ) trace
    WHERE m.id = agenda_items.meeting_id AND (
        COALESCE(m.began_at, m.starts_at) >= trace.at
        OR EXISTS (
            SELECT 1 FROM changes c
            WHERE c.subject_type = 'meeting' AND c.subject_id = m.id AND c.action = 'created' AND c.at >= trace.at
        )
    )
);

UPDATE agenda_items SET remarks = spoke, spoke = '', has_unsorted_notes = 0
WHERE has_unsorted_notes = 1 AND meeting_id NOT IN (SELECT meeting_id FROM minutes);

-- =============================================================================
-- The past stays as it was
-- =============================================================================

-- The meeting that was called from a poll on dates. It may have been deleted since; its id is never used again.
ALTER TABLE polls ADD COLUMN called_meeting BIGINT;

-- The name that a meeting's body has in its minutes; NULL for the general assembly, and until they are issued.
ALTER TABLE meetings ADD COLUMN minutes_body TEXT;

UPDATE meetings SET minutes_body = (
    SELECT n.content ->> 'body' FROM minutes n WHERE n.meeting_id = meetings.id ORDER BY n.edition DESC LIMIT 1
);

-- The title that the document had when the latest ballot on the version opened; NULL if none has.
ALTER TABLE document_versions ADD COLUMN voted_title TEXT;

-- That is what the first renaming after the opening replaced, unless the history has been erased.
UPDATE document_versions SET voted_title = COALESCE((
    SELECT c.old_value FROM changes c
    WHERE c.subject_type = 'document' AND c.subject_id = document_versions.document_id AND c.field = 'document_title'
        AND c.old_value <> '' AND c.is_erased = 0 AND c.at >= (
            SELECT max(b.opened_at) FROM ballots b WHERE b.subject_kind = 'document' AND b.subject_id = document_versions.id
        )
    ORDER BY c.id LIMIT 1
), (SELECT d.title FROM documents d WHERE d.id = document_versions.document_id))
WHERE id IN (SELECT subject_id FROM ballots WHERE subject_kind = 'document' AND opened_at IS NOT NULL);

-- The document's title and its drafter's name when the review ended. The title is NULL while it is open.
ALTER TABLE document_reviews ADD COLUMN closed_title TEXT;
ALTER TABLE document_reviews ADD COLUMN closed_drafter TEXT;

-- Earlier versions did not store when a review ended. A ballot ends it, so the voted title is the nearest that is known.
UPDATE document_reviews SET (closed_title, closed_drafter) = (
    SELECT COALESCE(v.voted_title, d.title), o.short_name
    FROM document_versions v JOIN documents d ON d.id = v.document_id LEFT JOIN organisations o ON o.id = d.drafter_id
    WHERE v.id = document_reviews.version_id
)
WHERE is_closed = 1 OR cancel_reason IS NOT NULL;

-- People choose their language when they first sign in. Until then they have the cluster's, which may have changed.
UPDATE people SET language = (SELECT language FROM cluster_settings)
WHERE signed_in_at IS NULL AND (SELECT language FROM cluster_settings) <> '';

-- =============================================================================
-- A name stands only on what its bearer did
-- =============================================================================

-- A comment or report in which an organiser has changed somebody else's words counts as entered by the organisers.
-- Its history keeps the earlier words.
UPDATE review_comments SET is_entered = 1 WHERE EXISTS (
    SELECT 1 FROM changes e
    JOIN changes c ON c.subject_type = e.subject_type AND c.subject_id = e.subject_id AND c.action = 'created'
    JOIN organisers o ON o.person_id = e.author_id AND o.since <= e.at AND COALESCE(o.ended_at, e.at) >= e.at
    WHERE e.subject_type = 'comment' AND e.subject_id = review_comments.id AND e.action = 'edited' AND e.author_id <> c.author_id
);
UPDATE reports SET is_entered = 1 WHERE EXISTS (
    SELECT 1 FROM changes e
    JOIN changes c ON c.subject_type = e.subject_type AND c.subject_id = e.subject_id AND c.action = 'created'
    JOIN organisers o ON o.person_id = e.author_id AND o.since <= e.at AND COALESCE(o.ended_at, e.at) >= e.at
    WHERE e.subject_type = 'report' AND e.subject_id = reports.id AND e.action = 'edited' AND e.author_id <> c.author_id
);

-- Whether a link's terms have changed since its last answer. Such a link is asked about again. Those that were
-- edited earlier go on counting, and say that their confirmation is older than their terms.
ALTER TABLE links ADD COLUMN is_changed BIGINT NOT NULL DEFAULT 0 CHECK (is_changed IN (0, 1));
UPDATE links SET is_changed = 1 WHERE state = 'confirmed' AND EXISTS (
    SELECT 1 FROM changes e
    JOIN responses r ON r.subject_type = e.subject_type AND r.subject_id = e.subject_id AND r.answered_at < e.at
    WHERE e.subject_type = 'link' AND e.subject_id = links.id AND e.action = 'edited'
);

-- =============================================================================
-- The reason for a move reaches only the audience of its press
-- =============================================================================

-- The entries of `changes` with the reasons that are still to be told: to the owner alone, and to everybody.
ALTER TABLE action_items ADD COLUMN private_reason_id BIGINT;
ALTER TABLE action_items ADD COLUMN public_reason_id BIGINT;

-- =============================================================================
-- Recalculating the template's dates keeps those that were moved by hand
-- =============================================================================

ALTER TABLE action_items ADD COLUMN is_due_chosen BIGINT NOT NULL DEFAULT 0 CHECK (is_due_chosen IN (0, 1));

-- A recalculation edited several dates at one moment. A date whose last edit stands alone was moved by hand.
UPDATE action_items SET is_due_chosen = 1 WHERE (
    SELECT max(c.at) FROM changes c
    WHERE c.subject_type = 'action_item' AND c.subject_id = action_items.id AND c.field = 'action_due'
) IN (
    SELECT c.at FROM changes c WHERE c.subject_type = 'action_item' AND c.field = 'action_due'
    GROUP BY c.at HAVING count(DISTINCT c.subject_id) = 1
);

-- =============================================================================
-- A report keeps the audience to which it was sent
-- =============================================================================

ALTER TABLE reports ADD COLUMN is_public BIGINT NOT NULL DEFAULT 0 CHECK (is_public IN (0, 1));

-- The report of a milestone's single owner stays public, unless the item's phase or kind of owner was edited after it:
-- it may then have been sent in private.
UPDATE reports SET is_public = 1 WHERE EXISTS (
    SELECT 1 FROM action_items a
    WHERE a.id = reports.action_item_id AND a.organisation_id = reports.organisation_id AND a.is_for_everybody = 0
        AND (a.phase IS NOT NULL OR a.project_id IS NOT NULL)
) AND NOT EXISTS (
    SELECT 1 FROM changes c
    WHERE c.subject_type = 'action_item' AND c.subject_id = reports.action_item_id
        AND c.field IN ('action_phase', 'action_for') AND c.at >= reports.at
);

-- =============================================================================
-- Either side can confirm a link that staff stated
-- =============================================================================

-- asked_id stays NULL then, since both sides can still dispute it.
ALTER TABLE links ADD COLUMN has_supplier_confirmed BIGINT NOT NULL DEFAULT 0 CHECK (has_supplier_confirmed IN (0, 1));
ALTER TABLE links ADD COLUMN has_customer_confirmed BIGINT NOT NULL DEFAULT 0 CHECK (has_customer_confirmed IN (0, 1));

-- =============================================================================
-- What only the data of earlier releases needed
-- =============================================================================

-- A question whose time was not stored counts as asked long ago, so its answer is saved only through a review.
UPDATE text_targets SET asked_at = 0 WHERE asked_at IS NULL;

-- The blocks of the messages that were queued before 1.3 have a field of one digit that nothing reads.
UPDATE outbox SET body =
    replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(body,
        '"main_columns": 0, ', ''),
        '"main_columns": 1, ', ''),
        '"main_columns": 2, ', ''),
        '"main_columns": 3, ', ''),
        '"main_columns": 4, ', ''),
        '"main_columns": 5, ', ''),
        '"main_columns": 6, ', ''),
        '"main_columns": 7, ', ''),
        '"main_columns": 8, ', ''),
        '"main_columns": 9, ', '')
WHERE body LIKE '%"main_columns": %';
UPDATE account_messages SET body =
    replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(body,
        '"main_columns": 0, ', ''),
        '"main_columns": 1, ', ''),
        '"main_columns": 2, ', ''),
        '"main_columns": 3, ', ''),
        '"main_columns": 4, ', ''),
        '"main_columns": 5, ', ''),
        '"main_columns": 6, ', ''),
        '"main_columns": 7, ', ''),
        '"main_columns": 8, ', ''),
        '"main_columns": 9, ', '')
WHERE body LIKE '%"main_columns": %';

-- =============================================================================
-- Email survives a provider's refusals
-- =============================================================================

-- How many attempts to send the message may have arrived.
ALTER TABLE account_messages ADD COLUMN uncertain_attempts BIGINT NOT NULL DEFAULT 0;

CREATE INDEX outbox_refused_emails ON outbox (person_id, id)
WHERE reason IN ('mailbox full', 'deferred', 'doubtful', 'refused', 'unconfirmed', 'bounced');

-- =============================================================================
-- An answer finds the cards with progress without reading everybody's
-- =============================================================================

CREATE INDEX cards_live ON cards (subject_type, subject_id) WHERE is_live = 1;

-- =============================================================================
-- A representative's minutes are found without reading all organisations
-- =============================================================================

CREATE INDEX organisations_merged ON organisations (merged_into_id) WHERE merged_into_id IS NOT NULL;

-- =============================================================================
-- The spellings of a mailbox are found without reading everybody's address
-- =============================================================================

CREATE INDEX identities_by_bare_address
ON identities (channel, REPLACE(REPLACE(REPLACE(address, '.', ''), '-', ''), '_', ''));

-- =============================================================================
-- Staff can name the legal form for the dossier
-- =============================================================================

-- The legal form of the specialised organisation, for a cluster that chose it without a ballot here.
ALTER TABLE cluster_settings ADD COLUMN legal_form TEXT;

-- =============================================================================
-- What steers a draft is not among its answers
-- =============================================================================

-- Each is a JSON object; see storage/draft_controls.py. control_keys.py fills them, right after this file.
ALTER TABLE drafts ADD COLUMN control TEXT NOT NULL DEFAULT '{}';
ALTER TABLE drafts ADD COLUMN initial_control TEXT NOT NULL DEFAULT '{}';
ALTER TABLE typed_messages ADD COLUMN given_control TEXT NOT NULL DEFAULT '{}';
ALTER TABLE typed_messages ADD COLUMN earlier_control TEXT NOT NULL DEFAULT '{}';
