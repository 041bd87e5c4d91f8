-- The only description of the tables, indexes and views, in SQLite's dialect.
-- PostgreSQL's schema is derived from it by storage/postgresql/schema.py. Triggers are the exception:
-- each one here has a counterpart in storage/postgresql/triggers.sql.
--
-- Conventions:
--   * One column per line. A view comes after the views that it reads.
--   * Declare a new id as `id INTEGER PRIMARY KEY AUTOINCREMENT`. It is then never reused, on either engine.
--     In SQLite, an insert that ends in ON CONFLICT uses up an id: avoid that where users see ids as numbers.
--   * Timestamps are integer microseconds since 1970 UTC, dates are ISO text, flags are 0 or 1.
--   * An enum is stored as its value, without a CHECK that repeats the labels.
--   * finished_at: when a row reached its final state; NULL while it is pending.
--   * not_before: the earliest time of the next attempt.
--   * Comments stay outside the statements: SQLite stores a statement's text and edits it on ALTER TABLE.

-- =============================================================================
-- Platform: people and sign-in
-- =============================================================================

-- Users, people whom others have entered, and group chats. Erasure clears the name and keeps the row.
--   ref: a random pseudonym, which stands for the person in the journal.
--   signed_in_at: when they first signed in and consented.
--   welcomed_at: when their welcome email was last queued.
--   merged_into_id: the person whom they proved to be, by the emailed code.
CREATE TABLE people (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    ref TEXT NOT NULL UNIQUE,
    name TEXT,
    language TEXT NOT NULL,
    created_at BIGINT NOT NULL,
    erased_at BIGINT,
    signed_in_at BIGINT,
    welcomed_at BIGINT,
    is_shared_mailbox BIGINT NOT NULL DEFAULT 0 CHECK (is_shared_mailbox IN (0, 1)),
    merged_into_id BIGINT REFERENCES people (id),
    CHECK (erased_at IS NULL OR name IS NULL)
);
CREATE INDEX people_erased ON people (erased_at) WHERE erased_at IS NOT NULL;
CREATE INDEX people_merged ON people (merged_into_id) WHERE merged_into_id IS NOT NULL;

-- A person's Telegram account and email address.
--   verified_at: NULL for an address that others have listed, until its owner enters the emailed code.
CREATE TABLE identities (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    person_id BIGINT NOT NULL REFERENCES people (id),
    channel TEXT NOT NULL,
    address TEXT NOT NULL,
    verified_at BIGINT,
    unreachable_since BIGINT,
    is_stopped BIGINT NOT NULL DEFAULT 0 CHECK (is_stopped = 0 OR unreachable_since IS NOT NULL),
    UNIQUE (channel, address),
    UNIQUE (person_id, channel)
);
CREATE INDEX identities_closed ON identities (channel) WHERE unreachable_since IS NOT NULL;

-- Identities that can receive messages now.
CREATE VIEW reachable_identities AS
SELECT id, person_id, channel, address FROM identities
WHERE unreachable_since IS NULL;

-- Consent to the processing of personal data.
--   sha256: the hash of the text that was shown.
CREATE TABLE consents (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    person_id BIGINT NOT NULL REFERENCES people (id),
    version TEXT NOT NULL,
    language TEXT NOT NULL,
    sha256 TEXT NOT NULL,
    agreed_at BIGINT NOT NULL,
    withdrawn_at BIGINT
);
CREATE UNIQUE INDEX consents_one_in_force ON consents (person_id) WHERE withdrawn_at IS NULL;

-- Addresses whose owners have stopped our mail, as HMAC-SHA256 under the one key below.
CREATE TABLE email_stops (
    address_hash TEXT NOT NULL PRIMARY KEY,
    stopped_at BIGINT NOT NULL
);

CREATE TABLE email_stop_key (
    id INTEGER PRIMARY KEY CHECK (id = 1),
    key TEXT NOT NULL
);

-- Tells this cluster's backups from another's, whatever its name. There is exactly one row.
CREATE TABLE cluster_identity (
    id INTEGER PRIMARY KEY CHECK (id = 1),
    random_value TEXT NOT NULL
);
INSERT INTO cluster_identity VALUES (1, CAST(random() AS TEXT));

-- Browser sessions, and the chat's single-use links that start one. Only the hash of a token is stored.
--   identity_id: NULL until the visitor has consented; their address is then only in the cookie.
CREATE TABLE sessions (
    token_sha256 TEXT PRIMARY KEY,
    identity_id BIGINT REFERENCES identities (id) ON DELETE CASCADE,
    is_link BIGINT NOT NULL CHECK (is_link IN (0, 1)),
    expires_at BIGINT NOT NULL
);
CREATE INDEX sessions_by_identity ON sessions (identity_id);
CREATE INDEX sessions_expiring ON sessions (expires_at);

-- Emailed codes that have not been entered.
--   requester: a hash that stands for the browser or Telegram account where the code must be typed.
--   code_hash: keyed with a secret from outside the database.
CREATE TABLE sign_in_codes (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    requester TEXT NOT NULL,
    email TEXT NOT NULL,
    code_hash TEXT NOT NULL,
    attempts_left BIGINT NOT NULL,
    expires_at BIGINT NOT NULL
);
CREATE INDEX sign_in_codes_by_requester ON sign_in_codes (requester);
CREATE INDEX sign_in_codes_by_hash ON sign_in_codes (code_hash);

-- Codes and account notices that wait to be sent to one exact address, which may be nobody's.
CREATE TABLE account_messages (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    channel TEXT NOT NULL,
    address TEXT NOT NULL,
    body TEXT NOT NULL,
    not_before BIGINT NOT NULL,
    expires_at BIGINT NOT NULL
);
CREATE INDEX account_messages_due ON account_messages (channel, not_before, id);

-- Events that count against a rate limit, even after an erasure.
--   address_hash: a keyed hash of the address; '' for a limit shared by all addresses.
CREATE TABLE rate_limit_events (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    kind TEXT NOT NULL,
    address_hash TEXT NOT NULL,
    expires_at BIGINT NOT NULL
);
CREATE INDEX rate_limit_events_by_address ON rate_limit_events (kind, address_hash, expires_at);
CREATE INDEX rate_limit_events_by_age ON rate_limit_events (expires_at);

-- =============================================================================
-- Platform: conversations
-- =============================================================================

-- Updates and emails that have taken effect, so that a repeated one is skipped.
--   error_code: identifies the logged error if handling failed.
CREATE TABLE handled_updates (
    bot_id BIGINT NOT NULL,
    update_id BIGINT NOT NULL,
    handled_at BIGINT NOT NULL,
    error_code TEXT NOT NULL DEFAULT '',
    PRIMARY KEY (bot_id, update_id)
);
CREATE INDEX handled_updates_by_age ON handled_updates (handled_at);

-- Telegram chats whose latest update is committed but not yet answered. A row is deleted once the reply is sent.
CREATE TABLE pending_replies (
    chat_id BIGINT NOT NULL PRIMARY KEY,
    update_id BIGINT NOT NULL,
    language TEXT NOT NULL
);

-- Unfinished forms. Only the open one receives answers.
--   answers, initial_answers: JSON objects keyed by question.
--   version: changes with every step, which invalidates earlier buttons.
CREATE TABLE drafts (
    person_id BIGINT NOT NULL REFERENCES people (id),
    form TEXT NOT NULL,
    subject BIGINT NOT NULL,
    step TEXT NOT NULL,
    answers TEXT NOT NULL,
    version BIGINT NOT NULL,
    is_open BIGINT NOT NULL CHECK (is_open IN (0, 1)),
    changed_at BIGINT NOT NULL,
    initial_answers TEXT NOT NULL DEFAULT '{}',
    PRIMARY KEY (person_id, form, subject)
);
CREATE UNIQUE INDEX drafts_one_open ON drafts (person_id) WHERE is_open = 1;

-- Where a person's next chat text goes: the encoded callback that their last screen named, if it named one.
CREATE TABLE text_targets (
    person_id BIGINT NOT NULL PRIMARY KEY REFERENCES people (id),
    callback_data TEXT NOT NULL
);

-- Telegram messages that the bot keeps up to date.
--   callback_data: the encoded callback that renders the card.
--   digest: the hash of the last rendering; '' requests a refresh.
--   is_dormant: it is refreshed only on request.
CREATE TABLE live_cards (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    person_id BIGINT NOT NULL REFERENCES people (id),
    message_id BIGINT NOT NULL,
    callback_data TEXT NOT NULL,
    digest TEXT NOT NULL,
    has_lost_buttons BIGINT NOT NULL DEFAULT 0 CHECK (has_lost_buttons IN (0, 1)),
    opened_at BIGINT NOT NULL,
    is_dormant BIGINT NOT NULL DEFAULT 0 CHECK (is_dormant IN (0, 1)),
    UNIQUE (person_id, message_id),
    UNIQUE (person_id, callback_data)
);
CREATE INDEX live_cards_dormant ON live_cards (callback_data) WHERE is_dormant = 1;
CREATE INDEX live_cards_dormant_by_age ON live_cards (opened_at) WHERE is_dormant = 1;

-- =============================================================================
-- Platform: outbox and jobs
-- =============================================================================

-- The transactional outbox: one row per message and recipient.
--   mentions_id: whose personal data the message contains, for erasure.
--   kind, key: the message type and what it concerns; with the recipient, they identify a duplicate.
--   body: the rendered screen as JSON; '' once erased.
--   leased_until: when an unfinished attempt counts as interrupted.
--   uncertain_attempts: attempts that may have arrived.
--   failed_attempts: failures that count towards the back-off.
--   message_id: the id that Telegram gave the message.
--   reason: a short code for why it was not sent as queued.
--   subject_type, subject_id: the record that the message is about.
--   is_outdated: its record changed while it was being sent, so it is not retried as it stands.
--   recalled_at: when it was taken back; the deletions of its chat messages are rows of their own.
--   replaces_message_id, is_deletion: the Telegram message to edit, and whether to delete it instead.
--   priority: 0 for direct messages, 1 for broadcasts, 2 for messages on hold.
--   held_priority: the original priority of a message put on hold by restoring a backup.
--   channel, preferred_channel: the channel that was used, and the one to try first.
--   needs_access: its recipient was in `insiders` when it was queued, and must still be when it is sent.
CREATE TABLE outbox (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    person_id BIGINT NOT NULL REFERENCES people (id),
    mentions_id BIGINT REFERENCES people (id),
    kind TEXT NOT NULL,
    key TEXT NOT NULL,
    body TEXT NOT NULL,
    state TEXT NOT NULL,
    created_at BIGINT NOT NULL,
    due_at BIGINT NOT NULL,
    not_before BIGINT NOT NULL,
    expires_at BIGINT,
    leased_until BIGINT,
    uncertain_attempts BIGINT NOT NULL DEFAULT 0,
    failed_attempts BIGINT NOT NULL DEFAULT 0,
    message_id BIGINT,
    finished_at BIGINT,
    reason TEXT NOT NULL DEFAULT '',
    subject_type TEXT,
    subject_id BIGINT,
    is_outdated BIGINT NOT NULL DEFAULT 0 CHECK (is_outdated IN (0, 1)),
    recalled_at BIGINT,
    replaces_message_id BIGINT,
    priority BIGINT NOT NULL DEFAULT 0,
    is_deletion BIGINT NOT NULL DEFAULT 0 CHECK (is_deletion IN (0, 1)),
    held_priority BIGINT,
    channel TEXT NOT NULL DEFAULT '',
    preferred_channel TEXT NOT NULL DEFAULT '',
    is_chat_only BIGINT NOT NULL DEFAULT 0 CHECK (is_chat_only IN (0, 1)),
    needs_access BIGINT NOT NULL DEFAULT 0 CHECK (needs_access IN (0, 1)),
    UNIQUE (kind, key, person_id)
);
CREATE INDEX outbox_expiring ON outbox (expires_at) WHERE state = 'ready' AND expires_at IS NOT NULL;
CREATE INDEX outbox_sending ON outbox (leased_until) WHERE state = 'sending';
CREATE INDEX outbox_unfinished ON outbox (person_id, id) WHERE state IN ('ready', 'sending');
CREATE INDEX outbox_by_person ON outbox (person_id, id);
CREATE INDEX outbox_by_mentioned ON outbox (mentions_id) WHERE mentions_id IS NOT NULL;
CREATE INDEX outbox_finished ON outbox (finished_at) WHERE finished_at IS NOT NULL;
CREATE INDEX outbox_by_subject ON outbox (subject_type, subject_id, kind) WHERE subject_type IS NOT NULL;
CREATE INDEX outbox_given_up ON outbox (finished_at) WHERE state = 'quarantined' OR reason = 'payload';
CREATE INDEX outbox_ready ON outbox (priority, not_before, id) WHERE state = 'ready';
CREATE INDEX outbox_sending_by_person ON outbox (person_id) WHERE state = 'sending';

-- Attempts to send a message, each recorded before the channel is called.
--   detail: the channel's own error text.
CREATE TABLE outbox_attempts (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    outbox_id BIGINT NOT NULL REFERENCES outbox (id) ON DELETE CASCADE,
    started_at BIGINT NOT NULL,
    ended_at BIGINT,
    outcome TEXT NOT NULL DEFAULT '',
    detail TEXT NOT NULL DEFAULT ''
);
CREATE INDEX outbox_attempts_by_message ON outbox_attempts (outbox_id, id);
CREATE INDEX outbox_attempts_by_end ON outbox_attempts (ended_at) WHERE ended_at IS NOT NULL;

-- Telegram ids of the attachments sent ahead of a message, so that they can be deleted with it.
CREATE TABLE outbox_parts (
    outbox_id BIGINT NOT NULL REFERENCES outbox (id) ON DELETE CASCADE,
    message_id BIGINT NOT NULL,
    PRIMARY KEY (outbox_id, message_id)
);

-- Scheduled jobs.
--   kind, key: the handler, and usually the id of what it works on.
--   due_at: the scheduled time, which a retry does not change.
CREATE TABLE jobs (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    kind TEXT NOT NULL,
    key TEXT NOT NULL,
    due_at BIGINT NOT NULL,
    not_before BIGINT NOT NULL,
    state TEXT NOT NULL,
    failed_attempts BIGINT NOT NULL DEFAULT 0,
    finished_at BIGINT,
    UNIQUE (kind, key),
    CHECK ((finished_at IS NULL) = (state = 'waiting'))
);
CREATE INDEX jobs_waiting ON jobs (not_before, id) WHERE state = 'waiting';
CREATE INDEX jobs_failed ON jobs (finished_at) WHERE state = 'failed';

-- Times of the last restore: 'backup', 'restore' and, until an organiser decides on the held messages, 'pending restore'.
CREATE TABLE restore_times (
    name TEXT PRIMARY KEY,
    at BIGINT NOT NULL
);

-- =============================================================================
-- Platform: files and the journal
-- =============================================================================

-- File metadata. The content is stored under its SHA-256.
--   reference: identifies the file throughout the application.
--   state: 'pending' until it is downloaded, then 'stored', 'lost' or 'rejected'.
--   sender_id: who is told if it cannot be downloaded or sent.
--   refusals: how often Telegram has refused the download.
--   owner_id: the person with whose data it is erased; NULL for a shared file.
--   is_unverified: from an email whose sender is not confirmed, which has its own quota.
--   is_from_outsider: from a person without a role. Such files share one quota and are deleted when unused.
CREATE TABLE files (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    reference TEXT NOT NULL UNIQUE,
    state TEXT NOT NULL,
    name TEXT NOT NULL,
    size BIGINT NOT NULL,
    sha256 TEXT NOT NULL DEFAULT '',
    owner_id BIGINT REFERENCES people (id),
    sender_id BIGINT REFERENCES people (id),
    at BIGINT NOT NULL,
    not_before BIGINT NOT NULL,
    refusals BIGINT NOT NULL DEFAULT 0,
    is_unverified BIGINT NOT NULL DEFAULT 0 CHECK (is_unverified IN (0, 1)),
    is_from_outsider BIGINT NOT NULL DEFAULT 0 CHECK (is_from_outsider IN (0, 1)),
    CHECK ((state = 'stored') = (sha256 <> ''))
);
CREATE INDEX files_pending ON files (not_before) WHERE state = 'pending';
CREATE INDEX files_by_owner ON files (owner_id) WHERE owner_id IS NOT NULL;
CREATE INDEX files_by_sender ON files (sender_id) WHERE sender_id IS NOT NULL;
CREATE INDEX files_by_sha256 ON files (sha256);
CREATE INDEX files_from_outsiders ON files (is_from_outsider, at);

-- A channel's own id for a file, to avoid uploading it twice.
CREATE TABLE channel_files (
    file_id BIGINT NOT NULL REFERENCES files (id) ON DELETE CASCADE,
    channel TEXT NOT NULL,
    channel_file_id TEXT NOT NULL,
    PRIMARY KEY (file_id, channel)
);

-- The append-only audit log: JSON entries in a hash chain, numbered without gaps.
--   ballot_id: copied from the entry, to find it without reading the whole journal.
CREATE TABLE journal (
    id INTEGER PRIMARY KEY,
    entry TEXT NOT NULL,
    previous_hash TEXT NOT NULL,
    hash TEXT NOT NULL UNIQUE,
    ballot_id BIGINT
);
CREATE INDEX journal_by_ballot ON journal (ballot_id) WHERE ballot_id IS NOT NULL;

-- This also blocks REPLACE, which would bypass the delete trigger.
CREATE TRIGGER journal_is_only_continued BEFORE INSERT ON journal
WHEN NEW.id <> (SELECT COALESCE(MAX(id), 0) + 1 FROM journal)
    OR EXISTS (SELECT 1 FROM journal WHERE hash = NEW.hash)
BEGIN
    SELECT RAISE(ABORT, 'the journal is append-only');
END;

CREATE TRIGGER journal_is_never_updated BEFORE UPDATE ON journal
BEGIN
    SELECT RAISE(ABORT, 'the journal is append-only');
END;

CREATE TRIGGER journal_is_never_deleted BEFORE DELETE ON journal
BEGIN
    SELECT RAISE(ABORT, 'the journal is append-only');
END;

-- =============================================================================
-- Platform: what all records share
-- =============================================================================

-- The history of every record. A deleted record's entries stay, and explain its old buttons.
--   subject_type, subject_id: the record.
--   field, old_value, new_value: for an edit, the question and its answers; for a cancellation, new_value is the reason.
--   needs_notice: the message about this edit has yet to be queued.
CREATE TABLE changes (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    subject_type TEXT NOT NULL,
    subject_id BIGINT NOT NULL,
    action TEXT NOT NULL,
    field TEXT,
    old_value TEXT,
    new_value TEXT,
    is_erased BIGINT NOT NULL DEFAULT 0 CHECK (is_erased IN (0, 1)),
    needs_notice BIGINT NOT NULL DEFAULT 0 CHECK (needs_notice IN (0, 1)),
    author_id BIGINT REFERENCES people (id),
    at BIGINT NOT NULL
);
CREATE INDEX changes_by_subject ON changes (subject_type, subject_id, action);
CREATE INDEX changes_by_author ON changes (author_id);

-- One row for each organisation that is asked to answer a record by a deadline.
--   is_entered: staff entered the answer for it.
--   reminded_at: when staff last reminded it by hand.
CREATE TABLE responses (
    subject_type TEXT NOT NULL,
    subject_id BIGINT NOT NULL,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    due_at BIGINT NOT NULL,
    answered_at BIGINT,
    answered_by BIGINT REFERENCES people (id),
    is_entered BIGINT NOT NULL DEFAULT 0 CHECK (is_entered IN (0, 1)),
    reminded_at BIGINT,
    PRIMARY KEY (subject_type, subject_id, organisation_id),
    CHECK ((answered_at IS NULL) = (answered_by IS NULL))
);
CREATE INDEX responses_missing ON responses (organisation_id) WHERE answered_at IS NULL;
CREATE INDEX responses_given ON responses (organisation_id, due_at) WHERE answered_at IS NOT NULL;
CREATE INDEX responses_missing_by_deadline ON responses (due_at) WHERE answered_at IS NULL;
CREATE INDEX responses_by_person ON responses (answered_by) WHERE answered_by IS NOT NULL;

-- Telegram groups and channels. Each has a row in people, so that the outbox can write to it.
-- For the columns, see bot/groups/models.py.
CREATE TABLE group_chats (
    id BIGINT PRIMARY KEY REFERENCES people (id),
    title TEXT NOT NULL,
    body_id BIGINT NOT NULL,
    topic_id BIGINT,
    is_connected BIGINT NOT NULL CHECK (is_connected IN (0, 1)),
    problem TEXT
);

-- =============================================================================
-- Announcements
-- =============================================================================

-- For the columns, see bot/announcements/models.py.
CREATE TABLE announcements (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    html TEXT NOT NULL,
    files TEXT NOT NULL DEFAULT '',
    body_id BIGINT REFERENCES bodies (id),
    send_at BIGINT NOT NULL,
    is_sent BIGINT NOT NULL DEFAULT 0 CHECK (is_sent IN (0, 1)),
    asks_acknowledgement BIGINT NOT NULL DEFAULT 0 CHECK (asks_acknowledgement IN (0, 1)),
    acknowledge_by BIGINT,
    corrected_at BIGINT,
    cancel_reason TEXT
);
CREATE INDEX announcements_by_time ON announcements (is_sent, send_at);

CREATE TABLE announcement_organisations (
    announcement_id BIGINT NOT NULL REFERENCES announcements (id),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    PRIMARY KEY (announcement_id, organisation_id)
);

CREATE TABLE announcement_groups (
    announcement_id BIGINT NOT NULL REFERENCES announcements (id),
    group_chat_id BIGINT NOT NULL REFERENCES group_chats (id),
    PRIMARY KEY (announcement_id, group_chat_id)
);

-- =============================================================================
-- Settings and staff
-- =============================================================================

-- What organisers change under /settings. There is exactly one row, which the first start fills from the settings.
--   logo: the reference of a file, or ''.
CREATE TABLE cluster_settings (
    id INTEGER PRIMARY KEY CHECK (id = 1),
    name TEXT NOT NULL DEFAULT '',
    time_zone TEXT NOT NULL DEFAULT '',
    country TEXT NOT NULL DEFAULT '',
    language TEXT NOT NULL DEFAULT '',
    operator_name TEXT NOT NULL DEFAULT '',
    operator_address TEXT NOT NULL DEFAULT '',
    logo TEXT NOT NULL DEFAULT '',
    requires_identifiers BIGINT NOT NULL DEFAULT 1 CHECK (requires_identifiers IN (0, 1)),
    has_had_organiser BIGINT NOT NULL DEFAULT 0 CHECK (has_had_organiser IN (0, 1)),
    cluster_type TEXT,
    specialisation TEXT,
    specialised_organisation TEXT,
    registration_number TEXT
);
INSERT INTO cluster_settings (id) VALUES (1);

-- Current and former organisers.
--   used_code: that of the link by which the term began; it is of no further use.
CREATE TABLE organisers (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    person_id BIGINT NOT NULL REFERENCES people (id),
    since BIGINT NOT NULL,
    ended_at BIGINT,
    used_code TEXT UNIQUE
);
CREATE UNIQUE INDEX organisers_once ON organisers (person_id) WHERE ended_at IS NULL;
CREATE INDEX organisers_ever_held ON organisers (person_id);

-- =============================================================================
-- Organisations and their people
-- =============================================================================

-- Present and former participants. A merged or deleted one keeps its row, as a former one.
--   inn, ogrn, kpp: Russian taxpayer, state registration and tax registration numbers.
--   folded_name: the name normalised for sorting.
CREATE TABLE organisations (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    inn TEXT UNIQUE CHECK (length(inn) IN (10, 12)),
    ogrn TEXT,
    kpp TEXT,
    full_name TEXT NOT NULL,
    short_name TEXT NOT NULL,
    folded_name TEXT NOT NULL,
    legal_form TEXT,
    cluster_role TEXT,
    specialisation TEXT,
    offers TEXT,
    needs TEXT,
    partner_contact TEXT,
    cluster_share TEXT,
    address TEXT,
    status TEXT NOT NULL,
    status_reason TEXT,
    merged_into_id BIGINT REFERENCES organisations (id),
    deleted_at BIGINT,
    CHECK (status = 'former' OR (merged_into_id IS NULL AND deleted_at IS NULL))
);
CREATE INDEX organisations_by_name ON organisations (folded_name);
CREATE INDEX organisations_taking_part ON organisations (folded_name) WHERE status <> 'former';
CREATE INDEX organisations_by_status ON organisations (status, id);

-- Who is listed for an organisation. Another person or address is always another row.
--   name: what a member typed for an address that was already known; NULL shows the person's own name.
--   power_*: the power of attorney.
CREATE TABLE listings (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    person_id BIGINT NOT NULL REFERENCES people (id),
    role TEXT NOT NULL,
    name TEXT,
    position TEXT,
    phone TEXT,
    power_number TEXT,
    power_date TEXT,
    power_until TEXT,
    power_scan TEXT,
    listed_by BIGINT REFERENCES people (id),
    listed_at BIGINT NOT NULL,
    ended_at BIGINT
);
CREATE INDEX listings_by_person ON listings (person_id);
CREATE INDEX listings_by_organisation ON listings (organisation_id);
CREATE UNIQUE INDEX listings_once ON listings (organisation_id, person_id) WHERE ended_at IS NULL;
CREATE UNIQUE INDEX listings_one_main ON listings (organisation_id) WHERE role = 'main' AND ended_at IS NULL;

-- Present listings with all the columns of their record.
CREATE VIEW current_listings AS
SELECT r.id, r.organisation_id, r.person_id, r.role, r.position, r.phone, r.listed_by, r.listed_at,
    r.power_number, r.power_date, r.power_until, r.power_scan,
    p.language, COALESCE(r.name, p.name) AS name, p.signed_in_at IS NOT NULL AS has_signed_in,
    (SELECT i.address FROM identities i WHERE i.person_id = p.id AND i.channel = 'email') AS email,
    COALESCE((
        SELECT d.channel FROM reachable_identities d WHERE d.person_id = p.id ORDER BY d.channel <> 'telegram' LIMIT 1
    ), 'none') AS channel
FROM listings r JOIN people p ON p.id = r.person_id
WHERE r.ended_at IS NULL;

-- Single-use links that move a listing to whoever takes them. They end with the listing and with their maker's rights.
--   taker_name: what the taker's account was called, for the card.
--   former_listing_id: once it is taken, the listing that it was made for; listing_id is then the taker's.
CREATE TABLE invitations (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    listing_id BIGINT NOT NULL REFERENCES listings (id),
    sha256 TEXT NOT NULL UNIQUE,
    made_by BIGINT NOT NULL REFERENCES people (id),
    expires_at BIGINT NOT NULL,
    taken_at BIGINT,
    taker_name TEXT,
    former_listing_id BIGINT REFERENCES listings (id)
);
CREATE INDEX invitations_by_listing ON invitations (listing_id);

-- The activity log that members read. For the columns, see `Activity` in bot/people/models.py.
CREATE TABLE activity (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    at BIGINT NOT NULL,
    act TEXT NOT NULL,
    actor_id BIGINT REFERENCES people (id),
    is_by_organiser BIGINT NOT NULL CHECK (is_by_organiser IN (0, 1)),
    organisation_id BIGINT REFERENCES organisations (id),
    other_id BIGINT REFERENCES organisations (id),
    person_id BIGINT REFERENCES people (id),
    listing_id BIGINT REFERENCES listings (id),
    value TEXT
);
CREATE INDEX activity_by_organisation ON activity (organisation_id, at);

-- Requests to admit an organisation.
--   answers: those of the form, as JSON; '{}' once erased.
--   version: increases with every correction.
--   organisation_id: the one for which the applicant was listed on acceptance.
CREATE TABLE applications (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    person_id BIGINT NOT NULL REFERENCES people (id),
    answers TEXT NOT NULL,
    version BIGINT NOT NULL DEFAULT 1,
    status TEXT NOT NULL DEFAULT 'pending',
    sent_at BIGINT NOT NULL,
    closed_at BIGINT,
    reason TEXT,
    organisation_id BIGINT REFERENCES organisations (id),
    CHECK ((closed_at IS NULL) = (status = 'pending')),
    CHECK ((organisation_id IS NOT NULL) = (status = 'accepted'))
);
CREATE UNIQUE INDEX applications_one_pending_per_person ON applications (person_id) WHERE status = 'pending';
CREATE INDEX applications_pending ON applications (id) WHERE status = 'pending';
CREATE INDEX applications_by_person ON applications (person_id, id);
CREATE INDEX applications_to_erase ON applications (closed_at) WHERE answers <> '{}';

-- A list of participants that awaits its sender's decision. The row is deleted once it is made.
--   file, messages: the reference to a file, or else the parts of a pasted text as a JSON array.
--   layout: the sheet, header row and columns that the sender chose, as JSON.
--   parsed: what was read, as JSON; NULL while the file waits to be read.
--   shared_mailboxes: a JSON object that says, by address, whether it is shared or one person's.
CREATE TABLE imports (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    sent_by BIGINT NOT NULL UNIQUE REFERENCES people (id),
    sent_at BIGINT NOT NULL,
    file TEXT NOT NULL,
    messages TEXT NOT NULL,
    layout TEXT NOT NULL DEFAULT '{}',
    parsed TEXT,
    shared_mailboxes TEXT NOT NULL DEFAULT '{}',
    revision BIGINT NOT NULL DEFAULT 0
);

-- =============================================================================
-- Access
-- =============================================================================

-- Who may receive the cluster's internal messages: people of current participants, staff and group chats.
CREATE VIEW insiders AS
SELECT p.id AS person_id FROM people p
WHERE EXISTS (
        SELECT 1 FROM listings r CROSS JOIN organisations o
        WHERE r.person_id = p.id AND r.ended_at IS NULL AND o.id = r.organisation_id AND o.status <> 'former'
    )
    OR EXISTS (SELECT 1 FROM organisers g WHERE g.person_id = p.id AND g.ended_at IS NULL)
    OR EXISTS (SELECT 1 FROM group_chats c WHERE c.id = p.id);

-- =============================================================================
-- Bodies and meetings
-- =============================================================================

-- The general assembly has the id 1, no name until staff give it one, and no rows in body_members.
--   base: what the majority is a share of.
--   notice_days: calendar days; min_ballot_days: working days.
--   election_id: the ballot that filled it; NULL once staff have edited its list.
CREATE TABLE bodies (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    name TEXT,
    quorum TEXT NOT NULL DEFAULT 'gte_half',
    threshold TEXT NOT NULL DEFAULT 'majority',
    base TEXT NOT NULL DEFAULT 'participating',
    legal_force TEXT NOT NULL DEFAULT 'advisory',
    notice_days BIGINT NOT NULL DEFAULT 14 CHECK (notice_days >= 0),
    min_ballot_days BIGINT NOT NULL DEFAULT 2 CHECK (min_ballot_days >= 1),
    election_id BIGINT REFERENCES ballots (id),
    cancel_reason TEXT
);
INSERT INTO bodies (name) VALUES (NULL);

CREATE TABLE body_members (
    body_id BIGINT NOT NULL REFERENCES bodies (id),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    PRIMARY KEY (body_id, organisation_id)
);
CREATE INDEX body_members_by_organisation ON body_members (organisation_id);

-- The present members of every body. Whoever is on the list of a smaller body votes in it, even an observer of the cluster.
CREATE VIEW current_body_members AS
SELECT 1 AS body_id, o.id AS organisation_id, o.short_name AS name, CASE o.status WHEN 'votes' THEN 1 ELSE 0 END AS votes
FROM organisations o WHERE o.status <> 'former'
UNION ALL
SELECT m.body_id, o.id, o.short_name, 1
FROM body_members m JOIN organisations o ON o.id = m.organisation_id WHERE o.status <> 'former';

-- Informal questions to a body.
--   options: a JSON array of [key, title]. last_key: the greatest key ever given, so that none is used again.
CREATE TABLE polls (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    body_id BIGINT NOT NULL REFERENCES bodies (id),
    question TEXT NOT NULL,
    options TEXT NOT NULL,
    last_key BIGINT NOT NULL,
    allows_several BIGINT NOT NULL CHECK (allows_several IN (0, 1)),
    closes_at BIGINT NOT NULL,
    cancel_reason TEXT
);

-- One row for each organisation that was asked. Who answered, and when, is in responses.
--   marks: the keys of the chosen options, separated by spaces; '' until it answers.
CREATE TABLE poll_answers (
    poll_id BIGINT NOT NULL REFERENCES polls (id),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    marks TEXT NOT NULL DEFAULT '',
    PRIMARY KEY (poll_id, organisation_id)
);

-- Meetings, and absentee votes (is_remote), which open at starts_at and close at ends_at.
--   ref: random; the UID of the calendar event.
--   called_at: when the notice was sent; NULL before, and for a meeting that was recorded after the event.
--   closed_at: when its roll was fixed. quorum is the body's rule at that time, and NULL before.
--   down_minutes, is_extended, announced_result: only for an absentee vote; see AbsenteeVote.
CREATE TABLE meetings (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    ref TEXT NOT NULL UNIQUE,
    body_id BIGINT NOT NULL REFERENCES bodies (id),
    is_remote BIGINT NOT NULL CHECK (is_remote IN (0, 1)),
    title TEXT NOT NULL,
    starts_at BIGINT NOT NULL,
    ends_at BIGINT NOT NULL,
    place TEXT,
    link TEXT,
    files TEXT NOT NULL,
    chair_id BIGINT REFERENCES people (id),
    secretary_id BIGINT REFERENCES people (id),
    current_item_id BIGINT,
    called_at BIGINT,
    closed_at BIGINT,
    quorum TEXT,
    cancel_reason TEXT,
    down_minutes BIGINT NOT NULL DEFAULT 0,
    is_extended BIGINT NOT NULL DEFAULT 0 CHECK (is_extended IN (0, 1)),
    announced_result TEXT,
    CHECK (starts_at < ends_at)
);
CREATE INDEX meetings_by_start ON meetings (is_remote, starts_at, id);
CREATE INDEX meetings_by_body ON meetings (body_id, starts_at);
CREATE INDEX meetings_by_chair ON meetings (chair_id);
CREATE INDEX meetings_by_secretary ON meetings (secretary_id);

-- People who are invited to one meeting.
CREATE TABLE meeting_guests (
    meeting_id BIGINT NOT NULL REFERENCES meetings (id),
    person_id BIGINT NOT NULL REFERENCES people (id),
    listed_at BIGINT NOT NULL,
    is_present BIGINT NOT NULL DEFAULT 0 CHECK (is_present IN (0, 1)),
    PRIMARY KEY (meeting_id, person_id)
);
CREATE INDEX meeting_guests_by_person ON meeting_guests (person_id);

-- Agenda items with their notes for the minutes. An absentee vote has one for each question.
--   is_late: added after the notice was sent.
CREATE TABLE agenda_items (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    meeting_id BIGINT NOT NULL REFERENCES meetings (id),
    number BIGINT NOT NULL CHECK (number > 0),
    title TEXT NOT NULL CHECK (title <> ''),
    speaker TEXT,
    duration_minutes BIGINT,
    files TEXT NOT NULL,
    is_late BIGINT NOT NULL CHECK (is_late IN (0, 1)),
    is_reached BIGINT NOT NULL CHECK (is_reached IN (0, 1)),
    heard TEXT NOT NULL,
    spoke TEXT NOT NULL,
    decided TEXT NOT NULL
);
CREATE INDEX agenda_items_by_meeting ON agenda_items (meeting_id, number);

-- An organisation's RSVP and attendance. Once its meeting is closed, these rows are the whole roll.
--   name, votes: as they were when the row was last saved or the meeting closed.
--   attendee_name, attendee_position: only for an attendee who is not a known person.
CREATE TABLE seats (
    meeting_id BIGINT NOT NULL REFERENCES meetings (id),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    name TEXT NOT NULL,
    votes BIGINT NOT NULL CHECK (votes IN (0, 1)),
    rsvp TEXT,
    rsvp_by BIGINT REFERENCES people (id),
    is_present BIGINT NOT NULL DEFAULT 0 CHECK (is_present IN (0, 1)),
    is_online BIGINT NOT NULL DEFAULT 0 CHECK (is_online IN (0, 1)),
    has_left BIGINT NOT NULL DEFAULT 0 CHECK (has_left IN (0, 1)),
    is_entered BIGINT NOT NULL DEFAULT 0 CHECK (is_entered IN (0, 1)),
    attendee_id BIGINT REFERENCES people (id),
    attendee_name TEXT,
    attendee_position TEXT,
    PRIMARY KEY (meeting_id, organisation_id)
);
CREATE INDEX seats_by_organisation ON seats (organisation_id);
CREATE INDEX seats_by_rsvp_author ON seats (rsvp_by);
CREATE INDEX seats_by_attendee ON seats (attendee_id);

-- =============================================================================
-- Ballots, decisions and minutes
-- =============================================================================

-- Ballots. The id is the public number.
--   options: a JSON array of [key, title] pairs. left_out_ids: a JSON array of organisations.
--   quorum, threshold, base, legal_force: fixed when it opens.
--   is_pressed: a representative has pressed a vote, so its words never change.
--   paper_count: the JSON object {issued, invalid, totals}.
--   subject_kind, subject_id: what it decides outside the meeting, such as the version of a document.
--   file_sha256: of the ballot file, set with final_at.
--   milestone_id: the action item that its decision completes. It may have been deleted since.
CREATE TABLE ballots (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    meeting_id BIGINT NOT NULL REFERENCES meetings (id),
    agenda_item_id BIGINT NOT NULL REFERENCES agenda_items (id),
    question TEXT NOT NULL,
    correction TEXT,
    kind TEXT NOT NULL,
    options TEXT NOT NULL,
    seats BIGINT NOT NULL CHECK (seats >= 0),
    max_marks BIGINT NOT NULL CHECK (max_marks >= 1),
    procedure TEXT NOT NULL,
    quorum TEXT NOT NULL,
    threshold TEXT NOT NULL,
    base TEXT NOT NULL,
    legal_force TEXT NOT NULL,
    is_procedural BIGINT NOT NULL CHECK (is_procedural IN (0, 1)),
    left_out_ids TEXT NOT NULL,
    left_out_reason TEXT,
    previous_id BIGINT REFERENCES ballots (id),
    subject_kind TEXT,
    subject_id BIGINT,
    milestone_id BIGINT,
    opened_at BIGINT,
    wording_version BIGINT NOT NULL DEFAULT 0,
    is_pressed BIGINT NOT NULL DEFAULT 0 CHECK (is_pressed IN (0, 1)),
    paper_count TEXT,
    closed_at BIGINT,
    verdict TEXT,
    final_at BIGINT,
    file_sha256 TEXT,
    cancel_reason TEXT,
    CHECK (closed_at IS NULL OR opened_at IS NOT NULL),
    CHECK ((verdict IS NULL) = (closed_at IS NULL)),
    CHECK (final_at IS NULL OR (verdict IS NOT NULL AND cancel_reason IS NULL)),
    CHECK ((final_at IS NULL) = (file_sha256 IS NULL))
);
CREATE INDEX ballots_by_meeting ON ballots (meeting_id, id);
CREATE INDEX ballots_by_item ON ballots (agenda_item_id);
CREATE INDEX ballots_unfinished ON ballots (opened_at) WHERE opened_at IS NOT NULL AND final_at IS NULL AND cancel_reason IS NULL;
CREATE INDEX ballots_undecided ON ballots (closed_at) WHERE verdict IN ('run_off', 'tie');
CREATE UNIQUE INDEX ballots_one_next_round ON ballots (previous_id) WHERE previous_id IS NOT NULL AND cancel_reason IS NULL;
CREATE INDEX ballots_by_subject ON ballots (subject_kind, subject_id) WHERE subject_kind IS NOT NULL;

-- The body's voters when a ballot opened, with their names at its close.
--   is_left_out: it has no vote in this ballot, and does not count for the quorum.
--   representative_ids: a JSON array of the people who could vote for it at the opening.
CREATE TABLE ballot_rolls (
    ballot_id BIGINT NOT NULL REFERENCES ballots (id),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    name TEXT NOT NULL,
    is_left_out BIGINT NOT NULL CHECK (is_left_out IN (0, 1)),
    is_present BIGINT NOT NULL CHECK (is_present IN (0, 1)),
    representative_ids TEXT NOT NULL,
    PRIMARY KEY (ballot_id, organisation_id)
);
CREATE INDEX ballot_rolls_by_organisation ON ballot_rolls (organisation_id, ballot_id);

-- The vote in force of each organisation; the journal commits to earlier ones too.
--   choice: 'secret' in a secret ballot, where the row only says that the organisation has voted.
--   person_id: who pressed or entered it.
CREATE TABLE votes (
    ballot_id BIGINT NOT NULL,
    organisation_id BIGINT NOT NULL,
    choice TEXT NOT NULL,
    source TEXT NOT NULL,
    person_id BIGINT NOT NULL REFERENCES people (id),
    at BIGINT NOT NULL,
    tracking_code TEXT,
    salt TEXT,
    PRIMARY KEY (ballot_id, organisation_id),
    FOREIGN KEY (ballot_id, organisation_id) REFERENCES ballot_rolls (ballot_id, organisation_id)
);
CREATE INDEX votes_by_person ON votes (person_id, ballot_id);
CREATE INDEX votes_by_tracking_code ON votes (tracking_code) WHERE tracking_code IS NOT NULL;

-- A JSON object from tracking code to choice, sorted by code and rewritten with every vote. One row per vote
-- would reveal their order, and so the voters, through the layout of the database file.
CREATE TABLE secret_votes (
    ballot_id BIGINT PRIMARY KEY REFERENCES ballots (id),
    choices TEXT NOT NULL
);

-- Dissents, one for each organisation and ballot.
--   is_entered: staff entered it for the organisation.
CREATE TABLE dissents (
    ballot_id BIGINT NOT NULL,
    organisation_id BIGINT NOT NULL,
    text TEXT NOT NULL CHECK (text <> ''),
    author_id BIGINT NOT NULL REFERENCES people (id),
    is_entered BIGINT NOT NULL CHECK (is_entered IN (0, 1)),
    at BIGINT NOT NULL,
    PRIMARY KEY (ballot_id, organisation_id),
    FOREIGN KEY (ballot_id, organisation_id) REFERENCES ballot_rolls (ballot_id, organisation_id)
);
CREATE INDEX dissents_by_author ON dissents (author_id);

-- The register of final decisions. Their words are those of the ballot.
--   winners: the titles of the options that won, one on each line; '' for a motion.
CREATE TABLE decisions (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    year BIGINT NOT NULL,
    number BIGINT NOT NULL,
    ballot_id BIGINT NOT NULL UNIQUE REFERENCES ballots (id),
    decided_on TEXT NOT NULL,
    winners TEXT NOT NULL,
    repealed_by_id BIGINT REFERENCES decisions (id),
    UNIQUE (year, number)
);

CREATE VIEW worded_decisions AS
SELECT d.*, b.question, b.correction, b.meeting_id, m.body_id
FROM decisions d JOIN ballots b ON b.id = d.ballot_id JOIN meetings m ON m.id = b.meeting_id;

-- The editions of minutes. All those of a meeting have the same number.
--   content: the frozen text and numbers, as JSON. plain_text: its agenda and notes, for search.
--   issued_by: NULL if they were issued automatically.
--   signer_ids: who could sign at the issue, as a JSON array.
--   signed_by: NULL if only the paper was signed. signer_name and scanner_name outlast an erasure, as a signature does.
--   scan: the references of the signed paper's files, separated by spaces.
CREATE TABLE minutes (
    meeting_id BIGINT NOT NULL REFERENCES meetings (id),
    edition BIGINT NOT NULL CHECK (edition > 0),
    body_id BIGINT NOT NULL REFERENCES bodies (id),
    year BIGINT NOT NULL,
    number BIGINT NOT NULL,
    plain_text TEXT NOT NULL DEFAULT '',
    content TEXT NOT NULL,
    issued_at BIGINT NOT NULL,
    issued_by BIGINT REFERENCES people (id),
    needs_signature BIGINT NOT NULL CHECK (needs_signature IN (0, 1)),
    signer_ids TEXT NOT NULL,
    asked_id BIGINT REFERENCES people (id),
    typo TEXT,
    signed_at BIGINT,
    signed_by BIGINT REFERENCES people (id),
    signer_name TEXT,
    scan TEXT NOT NULL DEFAULT '',
    scanned_by BIGINT REFERENCES people (id),
    scanner_name TEXT,
    PRIMARY KEY (meeting_id, edition),
    UNIQUE (body_id, year, number, edition),
    CHECK ((signed_at IS NULL) = (signed_by IS NULL AND scanned_by IS NULL)),
    CHECK (signed_by <> issued_by)
);

-- The edition of each meeting's minutes that is in force, without its content.
CREATE VIEW latest_minutes AS
SELECT n.meeting_id, n.edition, n.body_id, n.year, n.number, n.issued_at, n.issued_by, n.needs_signature, n.signer_ids,
    n.asked_id, n.typo, n.signed_at, n.signed_by, n.signer_name, n.scan, n.scanned_by, n.scanner_name
FROM minutes n
WHERE NOT EXISTS (SELECT 1 FROM minutes later WHERE later.meeting_id = n.meeting_id AND later.edition > n.edition);

-- =============================================================================
-- Cooperation
-- =============================================================================

-- One organisation supplies something to another.
--   asked_id: the side that is to answer or has answered; NULL if staff stated the link and nobody objects.
CREATE TABLE links (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    supplier_id BIGINT NOT NULL REFERENCES organisations (id),
    customer_id BIGINT NOT NULL REFERENCES organisations (id),
    kind TEXT NOT NULL,
    subject TEXT NOT NULL,
    is_active BIGINT NOT NULL CHECK (is_active IN (0, 1)),
    contract TEXT,
    state TEXT NOT NULL,
    asked_id BIGINT CHECK (asked_id IN (supplier_id, customer_id)),
    is_entered BIGINT NOT NULL CHECK (is_entered IN (0, 1)),
    CHECK (supplier_id <> customer_id),
    CHECK (asked_id IS NOT NULL OR is_entered = 1)
);
CREATE INDEX links_by_supplier ON links (supplier_id);
CREATE INDEX links_by_customer ON links (customer_id);

-- Joint projects.
--   needs: one on each line, like organisations.needs.
CREATE TABLE projects (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    title TEXT NOT NULL CHECK (title <> ''),
    goal TEXT NOT NULL,
    lead_id BIGINT NOT NULL REFERENCES organisations (id),
    roles TEXT,
    stage TEXT NOT NULL DEFAULT 'idea',
    budget TEXT,
    starts_on TEXT,
    ends_on TEXT,
    result TEXT,
    needs TEXT,
    priority BIGINT CHECK (priority > 0),
    CHECK (starts_on <= ends_on)
);
CREATE INDEX projects_by_lead ON projects (lead_id);

-- The organisations that take part in a project beside its lead.
CREATE TABLE project_participants (
    project_id BIGINT NOT NULL REFERENCES projects (id),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    PRIMARY KEY (project_id, organisation_id)
);
CREATE INDEX project_participants_by_organisation ON project_participants (organisation_id);

-- =============================================================================
-- Road map
-- =============================================================================

-- Action items for an organisation, a person (assignee_id), everybody or else the staff. A milestone has a phase or a project.
--   code: the entry of the template from which it was made, or another domain's name for it.
--   has_owner_left_project: its organisation was in the project and no longer is. One that never was can own it too.
--   published_on: NULL until the minutes of its meeting are issued.
--   is_assignee_notified, notified_stage, notified_due: what people last heard of it.
CREATE TABLE action_items (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    text TEXT NOT NULL CHECK (text <> ''),
    due TEXT NOT NULL,
    result TEXT,
    organisation_id BIGINT REFERENCES organisations (id),
    assignee_id BIGINT REFERENCES people (id),
    is_for_everybody BIGINT NOT NULL DEFAULT 0 CHECK (is_for_everybody IN (0, 1)),
    phase TEXT,
    project_id BIGINT REFERENCES projects (id),
    has_owner_left_project BIGINT NOT NULL DEFAULT 0 CHECK (has_owner_left_project IN (0, 1)),
    agenda_item_id BIGINT REFERENCES agenda_items (id) ON DELETE SET NULL,
    code TEXT,
    state TEXT NOT NULL DEFAULT 'open',
    done_on TEXT,
    decision_id BIGINT REFERENCES decisions (id),
    published_on TEXT,
    is_assignee_notified BIGINT NOT NULL DEFAULT 0 CHECK (is_assignee_notified IN (0, 1)),
    notified_stage TEXT,
    notified_due TEXT,
    changed_by BIGINT REFERENCES people (id),
    CHECK ((done_on IS NOT NULL) = (state = 'done'))
);
CREATE INDEX action_items_open ON action_items (due, id) WHERE state = 'open';
CREATE INDEX action_items_by_item ON action_items (agenda_item_id);
CREATE INDEX action_items_by_project ON action_items (project_id);
CREATE INDEX action_items_by_organisation ON action_items (organisation_id);
CREATE INDEX action_items_by_person ON action_items (assignee_id);
CREATE INDEX action_items_by_editor ON action_items (changed_by);

-- Action items with their assignees. If the person has left, the organisation keeps the item.
CREATE VIEW action_items_with_assignees AS
SELECT a.*, i.meeting_id, i.number AS item_number, m.body_id, o.short_name AS organisation, p.name AS person, j.title AS project,
CASE WHEN a.organisation_id IS NULL THEN a.assignee_id ELSE (
    SELECT r.person_id FROM listings r
    WHERE r.organisation_id = a.organisation_id AND r.person_id = a.assignee_id
        AND r.role <> 'contact' AND r.ended_at IS NULL
) END AS person_id,
CASE WHEN o.status = 'former' THEN 1 ELSE a.has_owner_left_project END AS has_owner_left,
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

-- What organisations have reported on action items.
--   files: references, separated by spaces.
CREATE TABLE reports (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    action_item_id BIGINT NOT NULL REFERENCES action_items (id),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    html TEXT NOT NULL,
    files TEXT NOT NULL,
    is_entered BIGINT NOT NULL CHECK (is_entered IN (0, 1)),
    at BIGINT NOT NULL
);
CREATE INDEX reports_by_item ON reports (action_item_id);
CREATE INDEX reports_by_organisation ON reports (organisation_id);

-- =============================================================================
-- Documents
-- =============================================================================

-- Documents, such as the charter.
--   drafter_id: NULL for the staff.
CREATE TABLE documents (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    title TEXT NOT NULL CHECK (title <> ''),
    drafter_id BIGINT REFERENCES organisations (id),
    cancel_reason TEXT
);
CREATE INDEX documents_by_drafter ON documents (drafter_id);

-- The uploaded versions of a document.
--   is_sent: all participants get its notice.
--   readability: NULL until a worker has read the file, and again once what it is compared with may have changed.
--   comparison: JSON of its changes since the version compared_id.
--   text: the plain text of a DOCX, for search.
CREATE TABLE document_versions (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    document_id BIGINT NOT NULL REFERENCES documents (id),
    edition BIGINT NOT NULL CHECK (edition > 0),
    file TEXT NOT NULL,
    note TEXT NOT NULL,
    uploaded_at BIGINT NOT NULL,
    is_sent BIGINT NOT NULL CHECK (is_sent IN (0, 1)),
    cancel_reason TEXT,
    readability TEXT,
    compared_id BIGINT,
    comparison TEXT,
    text TEXT NOT NULL DEFAULT '',
    UNIQUE (document_id, edition),
    CHECK ((file = '') = (cancel_reason IS NOT NULL))
);
CREATE INDEX document_versions_unread ON document_versions (id) WHERE readability IS NULL AND cancel_reason IS NULL;

-- Requests for comments on a version.
--   due: the last local day for comments.
--   asked_ids: a JSON array of organisations. Their answers are in responses.
CREATE TABLE document_reviews (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    version_id BIGINT NOT NULL REFERENCES document_versions (id),
    note TEXT NOT NULL,
    due TEXT NOT NULL,
    asked_ids TEXT NOT NULL DEFAULT '[]',
    is_closed BIGINT NOT NULL DEFAULT 0 CHECK (is_closed IN (0, 1)),
    cancel_reason TEXT
);
CREATE INDEX document_reviews_by_version ON document_reviews (version_id);
CREATE UNIQUE INDEX document_reviews_one_per_version ON document_reviews (version_id) WHERE cancel_reason IS NULL;

-- What an organisation sent or, with source_id, one remark that was found in such a comment's file.
--   is_read: 0 until a worker has searched its files for remarks.
--   revision: how many times it has been answered.
CREATE TABLE review_comments (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    review_id BIGINT NOT NULL REFERENCES document_reviews (id),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    html TEXT NOT NULL,
    files TEXT NOT NULL,
    is_entered BIGINT NOT NULL CHECK (is_entered IN (0, 1)),
    is_read BIGINT NOT NULL CHECK (is_read IN (0, 1)),
    is_cut BIGINT NOT NULL DEFAULT 0 CHECK (is_cut IN (0, 1)),
    source_id BIGINT REFERENCES review_comments (id),
    section TEXT NOT NULL,
    section_index BIGINT,
    quotation TEXT NOT NULL,
    is_change BIGINT NOT NULL CHECK (is_change IN (0, 1)),
    conclusion TEXT CHECK (conclusion IN ('accepted', 'noted', 'partly', 'rejected')),
    explanation TEXT NOT NULL DEFAULT '',
    revision BIGINT NOT NULL DEFAULT 0
);
CREATE INDEX review_comments_by_review ON review_comments (review_id, organisation_id);
CREATE INDEX review_comments_by_organisation ON review_comments (organisation_id);
CREATE INDEX review_comments_by_source ON review_comments (source_id);
CREATE INDEX review_comments_unread ON review_comments (id) WHERE is_read = 0;

-- Adoption is not stored apart: it is a decision on a version.
CREATE VIEW document_adoptions AS
SELECT v.id AS version_id, v.document_id, v.edition, b.id AS ballot_id, n.id AS decision_id,
    n.number AS decision_number, n.decided_on, n.repealed_by_id
FROM document_versions v
JOIN ballots b ON b.subject_kind = 'document' AND b.subject_id = v.id AND b.verdict = 'adopted'
JOIN decisions n ON n.ballot_id = b.id
WHERE v.cancel_reason IS NULL;

-- Without the long columns. See DocumentVersion for the flags.
CREATE VIEW titled_document_versions AS
SELECT v.id, v.document_id, d.title, d.drafter_id, o.short_name AS drafter, v.edition, v.file, v.note, v.uploaded_at,
    v.is_sent, v.readability, v.compared_id, v.cancel_reason, r.id AS review_id,
    CASE WHEN r.is_closed = 0 THEN 1 ELSE 0 END AS is_in_review,
    CASE WHEN v.cancel_reason IS NULL AND (v.is_sent = 1 OR r.id IS NOT NULL OR EXISTS (
        SELECT 1 FROM ballots b WHERE b.subject_kind = 'document' AND b.subject_id = v.id AND b.opened_at IS NOT NULL
    )) THEN 1 ELSE 0 END AS is_public,
    CASE WHEN EXISTS (
        SELECT 1 FROM ballots b WHERE b.subject_kind = 'document' AND b.subject_id = v.id AND b.opened_at IS NOT NULL
    ) THEN 1 ELSE 0 END AS has_ballot,
    CASE WHEN EXISTS (
        SELECT 1 FROM ballots b WHERE b.subject_kind = 'document' AND b.subject_id = v.id AND b.opened_at IS NOT NULL
            AND b.final_at IS NULL AND b.cancel_reason IS NULL AND COALESCE(b.verdict, 'adopted') = 'adopted'
    ) THEN 1 ELSE 0 END AS is_on_ballot,
    (SELECT min(a.ballot_id) FROM document_adoptions a WHERE a.version_id = v.id) AS adopted_by_id,
    CASE WHEN EXISTS (
        SELECT 1 FROM document_adoptions a WHERE a.document_id = v.document_id
            AND (a.edition > v.edition OR (a.edition = v.edition AND a.repealed_by_id IS NOT NULL))
    ) THEN 1 ELSE 0 END AS is_outdated
FROM document_versions v
JOIN documents d ON d.id = v.document_id
LEFT JOIN organisations o ON o.id = d.drafter_id
LEFT JOIN document_reviews r ON r.version_id = v.id AND r.cancel_reason IS NULL;

CREATE VIEW named_review_comments AS
SELECT c.*, o.short_name AS organisation,
    CASE WHEN c.html = '' AND EXISTS (SELECT 1 FROM review_comments k WHERE k.source_id = c.id) THEN 1 ELSE 0 END AS is_only_source
FROM review_comments c JOIN organisations o ON o.id = c.organisation_id;

-- =============================================================================
-- The inbox
-- =============================================================================

-- For the columns, see bot/inbox/models.py.
CREATE TABLE inbox_items (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    person_id BIGINT NOT NULL REFERENCES people (id),
    organisation TEXT NOT NULL,
    state TEXT NOT NULL CHECK (state IN ('held', 'open', 'closed')),
    html TEXT NOT NULL DEFAULT '',
    files TEXT NOT NULL DEFAULT '',
    message_count BIGINT NOT NULL DEFAULT 0,
    written_at BIGINT NOT NULL,
    changed_at BIGINT NOT NULL,
    subject_type TEXT,
    subject_id BIGINT,
    quoted TEXT NOT NULL DEFAULT '',
    email_ids TEXT NOT NULL DEFAULT '',
    email_subject TEXT NOT NULL DEFAULT '',
    is_unverified BIGINT NOT NULL DEFAULT 0 CHECK (is_unverified IN (0, 1)),
    filings TEXT NOT NULL DEFAULT '{}'
);
CREATE INDEX inbox_items_by_person ON inbox_items (person_id, changed_at);
CREATE INDEX inbox_items_by_state ON inbox_items (state, id);

CREATE TABLE inbox_answers (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    item_id BIGINT NOT NULL REFERENCES inbox_items (id) ON DELETE CASCADE,
    author_id BIGINT NOT NULL REFERENCES people (id),
    html TEXT NOT NULL,
    files TEXT NOT NULL,
    sent_at BIGINT NOT NULL
);
CREATE INDEX inbox_answers_by_item ON inbox_answers (item_id);
CREATE INDEX inbox_answers_by_author ON inbox_answers (author_id);
