-- The baseline: the complete schema of version 0.6.0. Later changes are in the following files.
--
-- Conventions:
--   * Timestamps are integer microseconds since 1970 UTC, dates are ISO text, flags are 0 or 1.
--   * settled_at: when a row reached its final state; NULL while it is pending.
--   * superseded_at: when a newer row replaced this one; NULL for the current row.
--   * told_at: when those concerned were notified.
--   * not_before: the earliest time of the next attempt.
--   * In names, "door" means a channel (Telegram or email) and "letter" means an email.
--
-- Comments stay outside the statements: SQLite stores a statement's text and edits it on ALTER TABLE.


-- =============================================================================
-- People and sign-in
-- =============================================================================

-- Users, imported contacts and group chats. Erasure clears the name and keeps the row.
--   ref: a random pseudonym, used in the journal and in other tables' `ref` and `by_ref` columns.
CREATE TABLE people (
    id INTEGER PRIMARY KEY,
    ref TEXT NOT NULL UNIQUE,
    name TEXT NOT NULL DEFAULT '',
    language TEXT NOT NULL CHECK (language IN ('ru', 'en')),
    created_at BIGINT NOT NULL,
    erased_at BIGINT,
    keeps_quiet_hours BIGINT NOT NULL DEFAULT 1 CHECK (keeps_quiet_hours IN (0, 1)),
    CHECK (erased_at IS NULL OR name = '')
);
CREATE INDEX people_erased ON people (erased_at) WHERE erased_at IS NOT NULL;

-- A person's Telegram account and email address.
CREATE TABLE identities (
    id INTEGER PRIMARY KEY,
    person_id BIGINT NOT NULL REFERENCES people (id),
    channel TEXT NOT NULL CHECK (channel IN ('telegram', 'email')),
    address TEXT NOT NULL,
    verified_at BIGINT,
    unreachable_since BIGINT,
    is_preferred BIGINT NOT NULL DEFAULT 0 CHECK (is_preferred IN (0, 1)),
    UNIQUE (channel, address),
    UNIQUE (person_id, channel)
);

-- Identities that can receive messages now.
CREATE VIEW open_doors AS
SELECT id, person_id, channel, address, is_preferred FROM identities
WHERE verified_at IS NOT NULL AND unreachable_since IS NULL;

-- Consent to the processing of personal data, per channel.
--   sha256: the hash of the text that was shown.
CREATE TABLE consents (
    id INTEGER PRIMARY KEY,
    person_id BIGINT NOT NULL REFERENCES people (id),
    version TEXT NOT NULL,
    language TEXT NOT NULL,
    sha256 TEXT NOT NULL,
    agreed_at BIGINT NOT NULL,
    withdrawn_at BIGINT,
    channel TEXT NOT NULL DEFAULT 'telegram'
);
CREATE UNIQUE INDEX consents_one_in_force ON consents (person_id, channel)
    WHERE withdrawn_at IS NULL;

-- One-time codes for linking another sign-in method.
CREATE TABLE door_codes (
    sha256 TEXT PRIMARY KEY,
    person_id BIGINT NOT NULL REFERENCES people (id),
    expires_at BIGINT NOT NULL,
    used_at BIGINT
);
CREATE INDEX door_codes_by_person ON door_codes (person_id);

-- Browser sessions.
CREATE TABLE sessions (
    id INTEGER PRIMARY KEY,
    token_sha256 TEXT NOT NULL UNIQUE,
    identity_id BIGINT NOT NULL REFERENCES identities (id) ON DELETE CASCADE,
    created_at BIGINT NOT NULL,
    seen_at BIGINT NOT NULL,
    expires_at BIGINT NOT NULL
);
CREATE INDEX sessions_by_identity ON sessions (identity_id);
CREATE INDEX sessions_expiring ON sessions (expires_at);

-- Used sign-in links and ended sessions, kept until they expire to prevent reuse.
CREATE TABLE spent_links (
    token_sha256 TEXT PRIMARY KEY,
    expires_at BIGINT NOT NULL
);
CREATE INDEX spent_links_expiring ON spent_links (expires_at);
CREATE TRIGGER session_is_spent AFTER DELETE ON sessions
BEGIN
    INSERT INTO spent_links (token_sha256, expires_at) VALUES (OLD.token_sha256, OLD.expires_at)
    ON CONFLICT DO NOTHING;
END;

-- Requests to move a person to a new account (account recovery).
--   rests_until: the person cannot vote before this time.
CREATE TABLE account_claims (
    id INTEGER PRIMARY KEY,
    person_id BIGINT NOT NULL REFERENCES people (id),
    claimed_by BIGINT NOT NULL REFERENCES people (id),
    code TEXT NOT NULL,
    claimed_at BIGINT NOT NULL,
    linked_by BIGINT REFERENCES people (id),
    linked_at BIGINT,
    rests_until BIGINT,
    settled_at BIGINT,
    channel TEXT NOT NULL DEFAULT 'telegram',
    CHECK (person_id <> claimed_by)
);
CREATE UNIQUE INDEX account_claims_one_open ON account_claims (person_id) WHERE settled_at IS NULL;
CREATE INDEX account_claims_by_person ON account_claims (person_id);
CREATE INDEX account_claims_by_claimant ON account_claims (claimed_by);

-- Current and former organisers.
CREATE TABLE organisers (
    id INTEGER PRIMARY KEY,
    person_id BIGINT NOT NULL REFERENCES people (id),
    since BIGINT NOT NULL,
    ended_at BIGINT
);
CREATE UNIQUE INDEX organisers_once ON organisers (person_id) WHERE ended_at IS NULL;

-- Addresses whose owners become organisers when they first sign in.
CREATE TABLE appointments (
    channel TEXT NOT NULL CHECK (channel IN ('telegram', 'email')),
    address TEXT NOT NULL,
    at BIGINT NOT NULL,
    PRIMARY KEY (channel, address)
);

-- One-time codes, printed on the console, that make someone an organiser.
CREATE TABLE organiser_codes (
    id INTEGER PRIMARY KEY,
    sha256 TEXT NOT NULL UNIQUE,
    made_at BIGINT NOT NULL,
    expires_at BIGINT NOT NULL,
    used_at BIGINT
);

-- Cluster-wide roles other than organiser and representative.
CREATE TABLE roles (
    id INTEGER PRIMARY KEY,
    person_id BIGINT NOT NULL REFERENCES people (id),
    role TEXT NOT NULL CHECK (role IN ('secretary', 'guest')),
    since BIGINT NOT NULL,
    given_by BIGINT NOT NULL REFERENCES people (id),
    ended_at BIGINT
);
CREATE INDEX roles_by_role ON roles (role) WHERE ended_at IS NULL;
CREATE UNIQUE INDEX roles_once ON roles (person_id, role) WHERE ended_at IS NULL;


-- =============================================================================
-- Organisations and membership
-- =============================================================================

-- Member organisations.
--   inn, ogrn, kpp: Russian taxpayer, state registration and tax registration numbers.
--   folded_name: the name normalised for sorting.
--   votes: 1 for a voting member, 0 for an observer.
CREATE TABLE organisations (
    id INTEGER PRIMARY KEY,
    inn TEXT NOT NULL UNIQUE CHECK (length(inn) IN (10, 12)),
    ogrn TEXT NOT NULL,
    kpp TEXT NOT NULL DEFAULT '',
    full_name TEXT NOT NULL,
    short_name TEXT NOT NULL,
    folded_name TEXT NOT NULL,
    legal_form TEXT NOT NULL,
    cluster_role TEXT NOT NULL,
    specialisation TEXT NOT NULL,
    offers TEXT NOT NULL DEFAULT '',
    needs TEXT NOT NULL DEFAULT '',
    address TEXT NOT NULL,
    votes BIGINT NOT NULL CHECK (votes IN (0, 1)),
    status TEXT NOT NULL CHECK (status IN ('confirmed', 'suspended', 'excluded', 'withdrawn'))
);
CREATE INDEX organisations_by_ogrn ON organisations (ogrn);
CREATE INDEX organisations_by_name ON organisations (folded_name);
CREATE INDEX organisations_by_role ON organisations (status, cluster_role);
CREATE INDEX organisations_taking_part ON organisations (status, folded_name);
CREATE INDEX organisations_eligible ON organisations (status, votes, id);

-- Changes of membership status and voting rights.
CREATE TABLE organisation_history (
    id INTEGER PRIMARY KEY,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    at BIGINT NOT NULL,
    status TEXT NOT NULL,
    reason TEXT NOT NULL DEFAULT '',
    by_ref TEXT NOT NULL
);
CREATE INDEX organisation_history_by_organisation ON organisation_history (organisation_id, id);

-- Mandates: who acts for an organisation. A 'contact' is listed but cannot act for it.
--   proxy_*: the power of attorney.
--   source, named_by: where a contact's details came from, and who entered them.
CREATE TABLE representatives (
    id INTEGER PRIMARY KEY,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    person_id BIGINT NOT NULL REFERENCES people (id),
    position TEXT NOT NULL,
    phone TEXT NOT NULL,
    email TEXT NOT NULL,
    authority TEXT NOT NULL CHECK (authority IN ('head', 'proxy', 'contact')),
    proxy_number TEXT NOT NULL DEFAULT '',
    proxy_date TEXT NOT NULL DEFAULT '',
    proxy_until TEXT NOT NULL DEFAULT '',
    proxy_scan TEXT NOT NULL DEFAULT '',
    is_voting BIGINT NOT NULL CHECK (is_voting IN (0, 1)),
    since BIGINT NOT NULL,
    ended_at BIGINT,
    source TEXT NOT NULL DEFAULT '',
    named_by BIGINT REFERENCES people (id),
    verified_by BIGINT REFERENCES people (id),
    verified_at BIGINT,
    CHECK (authority <> 'proxy' OR (proxy_date <> '' AND proxy_until <> '')),
    CHECK (authority <> 'contact' OR is_voting = 0)
);
CREATE INDEX representatives_by_person ON representatives (person_id);
CREATE UNIQUE INDEX representatives_once ON representatives (organisation_id, person_id)
    WHERE ended_at IS NULL;
CREATE UNIQUE INDEX representatives_one_voting ON representatives (organisation_id)
    WHERE is_voting = 1 AND ended_at IS NULL;
CREATE INDEX representatives_by_email ON representatives (lower(email))
    WHERE ended_at IS NULL AND email <> '';

-- Revoked mandates.
--   given_back_*: set when the mandate is reinstated.
CREATE TABLE ended_mandates (
    id INTEGER PRIMARY KEY,
    representative_id BIGINT NOT NULL REFERENCES representatives (id),
    had_vote BIGINT NOT NULL CHECK (had_vote IN (0, 1)),
    reason TEXT NOT NULL,
    ended_by BIGINT NOT NULL REFERENCES people (id),
    ended_at BIGINT NOT NULL,
    given_back_by BIGINT REFERENCES people (id),
    given_back_at BIGINT,
    CHECK ((given_back_by IS NULL) = (given_back_at IS NULL))
);
CREATE INDEX ended_mandates_by_representative ON ended_mandates (representative_id);
CREATE UNIQUE INDEX ended_mandates_one_open ON ended_mandates (representative_id)
    WHERE given_back_at IS NULL;

-- Changes of a representative's authority, such as a new power of attorney.
--   holds_from: when it applies without verification; NULL means only once verified.
--   was_*: the values to restore if it is rejected.
CREATE TABLE powers (
    id INTEGER PRIMARY KEY,
    representative_id BIGINT NOT NULL REFERENCES representatives (id),
    authority TEXT NOT NULL CHECK (authority IN ('head', 'proxy')),
    proxy_number TEXT NOT NULL,
    proxy_date TEXT NOT NULL,
    proxy_until TEXT NOT NULL,
    proxy_scan TEXT NOT NULL,
    was_authority TEXT NOT NULL,
    was_number TEXT NOT NULL,
    was_date TEXT NOT NULL,
    was_until TEXT NOT NULL,
    was_scan TEXT NOT NULL,
    stated_at BIGINT NOT NULL,
    holds_from BIGINT,
    began_at BIGINT,
    settled_by BIGINT REFERENCES people (id),
    settled_at BIGINT,
    is_accepted BIGINT CHECK (is_accepted IN (0, 1)),
    reason TEXT NOT NULL DEFAULT '',
    CHECK ((settled_at IS NULL) = (is_accepted IS NULL))
);
CREATE UNIQUE INDEX powers_one_open ON powers (representative_id) WHERE settled_at IS NULL;
CREATE INDEX powers_by_representative ON powers (representative_id, id);

-- Offers to transfer an organisation's vote to another of its representatives.
CREATE TABLE handovers (
    id INTEGER PRIMARY KEY,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    from_id BIGINT NOT NULL REFERENCES representatives (id),
    to_id BIGINT NOT NULL REFERENCES representatives (id),
    offered_at BIGINT NOT NULL,
    settled_at BIGINT,
    is_accepted BIGINT CHECK (is_accepted IN (0, 1)),
    CHECK ((settled_at IS NULL) = (is_accepted IS NULL))
);
CREATE UNIQUE INDEX handovers_one_open ON handovers (organisation_id) WHERE settled_at IS NULL;

-- Applications to admit an organisation, or to represent an existing one ('joining').
--   answers: a JSON object keyed by question name.
CREATE TABLE applications (
    id INTEGER PRIMARY KEY,
    kind TEXT NOT NULL CHECK (kind IN ('organisation', 'joining')),
    person_id BIGINT NOT NULL REFERENCES people (id),
    organisation_id BIGINT REFERENCES organisations (id),
    inn TEXT NOT NULL,
    answers TEXT NOT NULL,
    status TEXT NOT NULL
        CHECK (status IN ('sent', 'asked', 'returned', 'accepted', 'refused', 'withdrawn')),
    sent_at BIGINT NOT NULL,
    decided_at BIGINT,
    decided_by BIGINT REFERENCES people (id),
    reason TEXT NOT NULL DEFAULT '',
    question TEXT NOT NULL DEFAULT '',
    reply TEXT NOT NULL DEFAULT '',
    asked_at BIGINT,
    CHECK ((decided_at IS NULL) = (status IN ('sent', 'asked'))),
    CHECK (kind = 'organisation' OR organisation_id IS NOT NULL)
);
CREATE UNIQUE INDEX applications_one_open_per_person ON applications (person_id)
    WHERE status IN ('sent', 'asked');
CREATE INDEX applications_turned_down ON applications (decided_at)
    WHERE status IN ('returned', 'refused', 'withdrawn') AND answers <> '{}';
CREATE INDEX applications_by_person ON applications (person_id, id);
CREATE INDEX applications_waiting ON applications (id) WHERE status IN ('sent', 'asked');
CREATE INDEX applications_by_inn ON applications (inn, id);
CREATE INDEX applications_joining ON applications (organisation_id, id) WHERE kind = 'joining';
CREATE INDEX applications_accepted ON applications (organisation_id, id) WHERE status = 'accepted';
CREATE INDEX applications_awaiting ON applications (status) WHERE status IN ('asked', 'returned');

-- Keeps the application rate limit in force after an erasure.
--   sender: a keyed hash of the address.
CREATE TABLE forgotten_applications (
    id INTEGER PRIMARY KEY,
    sender TEXT NOT NULL,
    counts_until BIGINT NOT NULL
);
CREATE INDEX forgotten_applications_by_sender ON forgotten_applications (sender, counts_until);
CREATE INDEX forgotten_applications_by_age ON forgotten_applications (counts_until);

-- Single-use links to represent an organisation or, without one, to become an organiser.
CREATE TABLE invitations (
    id INTEGER PRIMARY KEY,
    sha256 TEXT NOT NULL UNIQUE,
    organisation_id BIGINT REFERENCES organisations (id),
    contact_id BIGINT REFERENCES representatives (id),
    made_by BIGINT NOT NULL REFERENCES people (id),
    made_at BIGINT NOT NULL,
    expires_at BIGINT NOT NULL,
    revoked_at BIGINT,
    taken_by BIGINT REFERENCES people (id),
    taken_at BIGINT,
    settled_at BIGINT,
    is_confirmed BIGINT CHECK (is_confirmed IN (0, 1)),
    CHECK (contact_id IS NULL OR organisation_id IS NOT NULL),
    CHECK ((taken_by IS NULL) = (taken_at IS NULL)),
    CHECK (settled_at IS NULL OR taken_at IS NOT NULL),
    CHECK ((settled_at IS NULL) = (is_confirmed IS NULL))
);
CREATE INDEX invitations_by_organisation ON invitations (organisation_id, id);
CREATE INDEX invitations_by_maker ON invitations (made_by);
CREATE INDEX invitations_by_taker ON invitations (taken_by) WHERE taken_by IS NOT NULL;
CREATE INDEX invitations_by_contact ON invitations (contact_id) WHERE contact_id IS NOT NULL;

-- Actions that need a second organiser's approval, such as granting a vote or an exclusion.
CREATE TABLE proposals (
    id INTEGER PRIMARY KEY,
    act TEXT NOT NULL,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    application_id BIGINT REFERENCES applications (id),
    reason TEXT NOT NULL DEFAULT '',
    proposed_by BIGINT NOT NULL REFERENCES people (id),
    proposed_at BIGINT NOT NULL,
    takes_effect_at BIGINT,
    settled_by BIGINT REFERENCES people (id),
    settled_at BIGINT,
    is_confirmed BIGINT CHECK (is_confirmed IN (0, 1)),
    CHECK ((settled_at IS NULL) = (is_confirmed IS NULL)),
    CHECK ((act = 'mandate') = (application_id IS NOT NULL))
);
CREATE UNIQUE INDEX proposals_one_open ON proposals (organisation_id, act) WHERE settled_at IS NULL;
CREATE INDEX proposals_open ON proposals (id) WHERE settled_at IS NULL;
CREATE INDEX proposals_by_application ON proposals (application_id)
    WHERE application_id IS NOT NULL;

-- Unused: superseded by `proposals`.
CREATE TABLE exclusions (
    id INTEGER PRIMARY KEY,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    reason TEXT NOT NULL,
    proposed_by BIGINT NOT NULL REFERENCES people (id),
    proposed_at BIGINT NOT NULL,
    settled_by BIGINT REFERENCES people (id),
    settled_at BIGINT,
    is_confirmed BIGINT CHECK (is_confirmed IN (0, 1)),
    CHECK ((settled_at IS NULL) = (is_confirmed IS NULL))
);
CREATE UNIQUE INDEX exclusions_one_open ON exclusions (organisation_id) WHERE settled_at IS NULL;

-- Edits to one field of an organisation's profile. The old value applies until acceptance.
CREATE TABLE amendments (
    id INTEGER PRIMARY KEY,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    field TEXT NOT NULL,
    was TEXT NOT NULL,
    becomes TEXT NOT NULL,
    proposed_by BIGINT NOT NULL REFERENCES people (id),
    proposed_at BIGINT NOT NULL,
    settled_by BIGINT REFERENCES people (id),
    settled_at BIGINT,
    is_accepted BIGINT CHECK (is_accepted IN (0, 1)),
    reason TEXT NOT NULL DEFAULT '',
    CHECK ((settled_at IS NULL) = (is_accepted IS NULL))
);
CREATE UNIQUE INDEX amendments_one_open ON amendments (organisation_id, field)
    WHERE settled_at IS NULL;
CREATE INDEX amendments_by_organisation ON amendments (organisation_id, id);
CREATE INDEX amendments_by_person ON amendments (proposed_by);

-- Spreadsheet imports of organisations. The state 'kept' means imported.
--   content: the parsed rows as JSON, while confirmation is pending.
--   organisations: a JSON array of the ids that were created.
CREATE TABLE uploads (
    id INTEGER PRIMARY KEY,
    file TEXT NOT NULL DEFAULT '',
    sent_by BIGINT REFERENCES people (id),
    sent_at BIGINT NOT NULL,
    state TEXT NOT NULL CHECK (state IN ('sent', 'read', 'kept', 'dropped')),
    content TEXT NOT NULL DEFAULT '',
    organisations TEXT NOT NULL DEFAULT '[]',
    awaits_votes BIGINT NOT NULL DEFAULT 0 CHECK (awaits_votes IN (0, 1)),
    CHECK (content = '' OR state = 'read')
);
CREATE INDEX uploads_waiting ON uploads (id) WHERE state = 'sent';
CREATE INDEX uploads_undecided ON uploads (sent_at) WHERE state IN ('sent', 'read');
CREATE INDEX uploads_by_person ON uploads (sent_by);
CREATE INDEX uploads_awaiting_votes ON uploads (id) WHERE awaits_votes = 1;


-- =============================================================================
-- Directory search and introductions
-- =============================================================================

-- The search index: word stems of organisation profiles.
--   part: the section of the profile, which determines the weight.
CREATE TABLE card_words (
    stem TEXT NOT NULL,
    part BIGINT NOT NULL,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    PRIMARY KEY (organisation_id, stem, part)
);
CREATE INDEX card_words_by_stem ON card_words (stem, part DESC, organisation_id);

-- Variants of each stem for matching words with one typo.
CREATE TABLE slips (
    slip TEXT NOT NULL,
    stem TEXT NOT NULL,
    PRIMARY KEY (slip, stem)
);
CREATE INDEX slips_by_stem ON slips (stem);

-- Profiles that need reindexing, maintained by triggers.
CREATE TABLE changed_cards (
    organisation_id BIGINT PRIMARY KEY REFERENCES organisations (id)
);
CREATE TRIGGER card_is_new AFTER INSERT ON organisations
BEGIN
    INSERT INTO changed_cards VALUES (NEW.id);
END;
CREATE TRIGGER card_is_changed
AFTER UPDATE OF inn, ogrn, full_name, short_name, specialisation, offers, needs, address ON organisations
WHEN NOT EXISTS (SELECT 1 FROM changed_cards WHERE organisation_id = NEW.id)
BEGIN
    INSERT INTO changed_cards VALUES (NEW.id);
END;

-- Recent searches, which the buttons under the results refer to.
CREATE TABLE searches (
    id INTEGER PRIMARY KEY,
    person_id BIGINT NOT NULL REFERENCES people (id),
    words TEXT NOT NULL,
    cluster_role TEXT NOT NULL,
    part BIGINT NOT NULL,
    page BIGINT NOT NULL DEFAULT 0,
    looked_at BIGINT NOT NULL,
    UNIQUE (person_id, words, cluster_role, part)
);
CREATE INDEX searches_by_person ON searches (person_id, looked_at);
CREATE INDEX searches_by_age ON searches (looked_at);

-- Requests for an introduction to another organisation.
--   is_made: the request was accepted.
CREATE TABLE acquaintances (
    id INTEGER PRIMARY KEY,
    asker_id BIGINT NOT NULL REFERENCES people (id),
    from_organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    words TEXT NOT NULL DEFAULT '',
    asked_at BIGINT NOT NULL,
    answered_by BIGINT REFERENCES people (id),
    answered_at BIGINT,
    is_made BIGINT NOT NULL DEFAULT 0 CHECK (is_made IN (0, 1)),
    CHECK ((answered_at IS NULL) = (answered_by IS NULL)),
    CHECK (is_made = 0 OR answered_at IS NOT NULL)
);
CREATE INDEX acquaintances_by_pair ON acquaintances (from_organisation_id, organisation_id, id);
CREATE INDEX acquaintances_waiting ON acquaintances (organisation_id, id) WHERE answered_at IS NULL;
CREATE INDEX acquaintances_made ON acquaintances (organisation_id, from_organisation_id)
    WHERE is_made = 1;
CREATE INDEX acquaintances_by_asker ON acquaintances (asker_id, id);
CREATE INDEX acquaintances_by_answer ON acquaintances (answered_by, id)
    WHERE answered_by IS NOT NULL;


-- =============================================================================
-- Meetings
-- =============================================================================

-- Meetings.
--   edition: the revision of the notice.
--   minutes_year, minutes_number: the order of closing; the published number is `minutes.number`.
CREATE TABLE meetings (
    id INTEGER PRIMARY KEY,
    ref TEXT NOT NULL UNIQUE,
    title TEXT NOT NULL,
    starts_at BIGINT NOT NULL,
    place TEXT NOT NULL DEFAULT '',
    link TEXT NOT NULL DEFAULT '',
    reply_by BIGINT NOT NULL,
    status TEXT NOT NULL CHECK (status IN ('announced', 'registration', 'closed', 'cancelled')),
    edition BIGINT NOT NULL DEFAULT 0,
    called_by BIGINT NOT NULL REFERENCES people (id),
    called_at BIGINT NOT NULL,
    opened_at BIGINT,
    settled_at BIGINT,
    settled_by BIGINT REFERENCES people (id),
    reason TEXT NOT NULL DEFAULT '',
    minutes_year BIGINT,
    minutes_number BIGINT,
    CHECK (place <> '' OR link <> ''),
    CHECK (reply_by < starts_at),
    CHECK ((settled_at IS NULL) = (status IN ('announced', 'registration'))),
    CHECK ((minutes_number IS NULL) = (status <> 'closed')),
    CHECK ((minutes_number IS NULL) = (minutes_year IS NULL))
);
CREATE INDEX meetings_by_start ON meetings (starts_at, id);
CREATE INDEX meetings_awaiting_replies ON meetings (status, reply_by);
CREATE UNIQUE INDEX meetings_minutes ON meetings (minutes_year, minutes_number)
    WHERE minutes_number IS NOT NULL;
CREATE INDEX meetings_ahead ON meetings (starts_at, id)
    WHERE status IN ('announced', 'registration');

-- A meeting's details before each change.
CREATE TABLE meeting_changes (
    meeting_id BIGINT NOT NULL REFERENCES meetings (id),
    edition BIGINT NOT NULL,
    starts_at BIGINT NOT NULL,
    place TEXT NOT NULL,
    link TEXT NOT NULL,
    reply_by BIGINT NOT NULL,
    changed_at BIGINT NOT NULL,
    changed_by BIGINT NOT NULL REFERENCES people (id),
    PRIMARY KEY (meeting_id, edition)
);

-- Officers and guests of one meeting.
CREATE TABLE meeting_roles (
    id INTEGER PRIMARY KEY,
    meeting_id BIGINT NOT NULL REFERENCES meetings (id),
    person_id BIGINT NOT NULL REFERENCES people (id),
    role TEXT NOT NULL CHECK (role IN ('chair', 'minute_taker', 'teller', 'invited')),
    since BIGINT NOT NULL,
    given_by BIGINT NOT NULL REFERENCES people (id),
    ended_at BIGINT
);
CREATE UNIQUE INDEX meeting_roles_once ON meeting_roles (meeting_id, person_id, role)
    WHERE ended_at IS NULL;
CREATE UNIQUE INDEX meeting_roles_one ON meeting_roles (meeting_id, role)
    WHERE ended_at IS NULL AND role IN ('chair', 'minute_taker');
CREATE INDEX meeting_roles_by_person ON meeting_roles (person_id) WHERE ended_at IS NULL;

-- Agenda items.
--   number: NULL for a removed item.
--   minutes: the planned duration.
--   is_added, reason: added after the notice, and why the meeting may still decide it.
CREATE TABLE agenda_items (
    id INTEGER PRIMARY KEY,
    meeting_id BIGINT NOT NULL REFERENCES meetings (id),
    number BIGINT CHECK (number > 0),
    title TEXT NOT NULL CHECK (title <> ''),
    speaker TEXT NOT NULL DEFAULT '',
    minutes BIGINT NOT NULL DEFAULT 0 CHECK (minutes >= 0),
    is_added BIGINT NOT NULL DEFAULT 0 CHECK (is_added IN (0, 1)),
    reason TEXT NOT NULL DEFAULT '',
    UNIQUE (meeting_id, number)
);

-- The agenda before each change, as a JSON array of items.
CREATE TABLE agenda_changes (
    id INTEGER PRIMARY KEY,
    meeting_id BIGINT NOT NULL REFERENCES meetings (id),
    agenda TEXT NOT NULL,
    changed_at BIGINT NOT NULL,
    changed_by BIGINT NOT NULL REFERENCES people (id),
    told_at BIGINT
);
CREATE INDEX agenda_changes_untold ON agenda_changes (meeting_id, id) WHERE told_at IS NULL;

-- Documents for a meeting or one of its agenda items.
CREATE TABLE materials (
    id INTEGER PRIMARY KEY,
    meeting_id BIGINT NOT NULL REFERENCES meetings (id),
    item_id BIGINT REFERENCES agenda_items (id),
    removed_at BIGINT
);
CREATE INDEX materials_by_meeting ON materials (meeting_id);

-- Versions of those documents.
CREATE TABLE material_editions (
    material_id BIGINT NOT NULL REFERENCES materials (id),
    edition BIGINT NOT NULL CHECK (edition > 0),
    reference TEXT NOT NULL,
    name TEXT NOT NULL,
    note TEXT NOT NULL DEFAULT '',
    sent_at BIGINT NOT NULL,
    sent_by BIGINT NOT NULL REFERENCES people (id),
    told_at BIGINT,
    PRIMARY KEY (material_id, edition)
);

-- When an organisation last downloaded a meeting's documents.
CREATE TABLE material_requests (
    meeting_id BIGINT NOT NULL REFERENCES meetings (id),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    at BIGINT NOT NULL,
    PRIMARY KEY (meeting_id, organisation_id)
);

-- RSVPs.
--   source: how the answer was received, if an organiser entered it.
CREATE TABLE meeting_replies (
    id INTEGER PRIMARY KEY,
    meeting_id BIGINT NOT NULL REFERENCES meetings (id),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    person_id BIGINT NOT NULL REFERENCES people (id),
    answer TEXT NOT NULL CHECK (answer IN ('in_person', 'online', 'deputy', 'declined')),
    at BIGINT NOT NULL,
    superseded_at BIGINT,
    source TEXT NOT NULL DEFAULT ''
);
CREATE UNIQUE INDEX meeting_replies_one_stands ON meeting_replies (meeting_id, organisation_id)
    WHERE superseded_at IS NULL;
CREATE INDEX meeting_replies_by_person ON meeting_replies (person_id);

-- Overrides of the default reminders of a meeting.
CREATE TABLE reminder_choices (
    meeting_id BIGINT NOT NULL REFERENCES meetings (id),
    kind TEXT NOT NULL,
    is_on BIGINT NOT NULL CHECK (is_on IN (0, 1)),
    PRIMARY KEY (meeting_id, kind)
);

-- Organisations that may check in, fixed when check-in opens.
CREATE TABLE meeting_roll (
    meeting_id BIGINT NOT NULL REFERENCES meetings (id),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    votes BIGINT NOT NULL CHECK (votes IN (0, 1)),
    PRIMARY KEY (meeting_id, organisation_id)
);

-- Check-ins, with the representative's authority at that time.
CREATE TABLE attendance (
    id INTEGER PRIMARY KEY,
    meeting_id BIGINT NOT NULL,
    organisation_id BIGINT NOT NULL,
    person_id BIGINT NOT NULL REFERENCES people (id),
    registered_by BIGINT NOT NULL REFERENCES people (id),
    mode TEXT NOT NULL CHECK (mode IN ('in_person', 'online')),
    authority TEXT NOT NULL CHECK (authority IN ('head', 'proxy')),
    proxy_number TEXT NOT NULL DEFAULT '',
    proxy_date TEXT NOT NULL DEFAULT '',
    proxy_until TEXT NOT NULL DEFAULT '',
    at BIGINT NOT NULL,
    withdrawn_at BIGINT,
    FOREIGN KEY (meeting_id, organisation_id) REFERENCES meeting_roll (meeting_id, organisation_id)
);
CREATE UNIQUE INDEX attendance_once ON attendance (meeting_id, organisation_id)
    WHERE withdrawn_at IS NULL;
CREATE INDEX attendance_by_person ON attendance (person_id);
CREATE INDEX attendance_of_meeting ON attendance (meeting_id, organisation_id);

-- The code and link for checking in at the venue.
CREATE TABLE hall_codes (
    meeting_id BIGINT PRIMARY KEY REFERENCES meetings (id),
    code TEXT NOT NULL CHECK (LENGTH(code) = 4),
    link TEXT NOT NULL UNIQUE
);

-- Rate limit for check-in codes.
--   many: the number of consecutive wrong attempts.
CREATE TABLE wrong_codes (
    person_id BIGINT PRIMARY KEY REFERENCES people (id),
    many BIGINT NOT NULL,
    at BIGINT NOT NULL
);


-- =============================================================================
-- Ballots
-- =============================================================================

-- Ballots.
--   options: a JSON array of [key, title] pairs.
--   whole: the base against which the threshold is measured.
--   roll_hash: the hash of the ballot and its voter roll, set when it opens.
--   minutes_open: the duration of a ballot at a meeting.
--   first_closes_at: the deadline before an extension.
--   repeats: the earlier ballot, without a quorum, that this one repeats.
CREATE TABLE ballots (
    id INTEGER PRIMARY KEY,
    number BIGINT UNIQUE,
    title TEXT NOT NULL,
    question TEXT NOT NULL,
    kind TEXT NOT NULL CHECK (kind IN ('for_against', 'single_choice')),
    options TEXT NOT NULL,
    quorum TEXT NOT NULL,
    threshold TEXT NOT NULL,
    whole TEXT NOT NULL,
    decision_class TEXT NOT NULL,
    may_change BIGINT NOT NULL CHECK (may_change IN (0, 1)),
    opens_at BIGINT,
    closes_at BIGINT,
    run_off_of BIGINT UNIQUE REFERENCES ballots (id),
    prepared_by TEXT NOT NULL,
    discarded_at BIGINT,
    called_at BIGINT,
    roll_hash TEXT NOT NULL DEFAULT '',
    eligible BIGINT NOT NULL DEFAULT 0,
    took_part BIGINT NOT NULL DEFAULT 0,
    closed_at BIGINT,
    verdict TEXT NOT NULL DEFAULT '',
    meeting_id BIGINT REFERENCES meetings (id),
    agenda_item BIGINT CHECK ((agenda_item IS NULL) = (meeting_id IS NULL)),
    minutes_open BIGINT NOT NULL DEFAULT 0 CHECK (minutes_open >= 0),
    first_closes_at BIGINT,
    repeats BIGINT REFERENCES ballots (id),
    CHECK ((number IS NULL) = (roll_hash = '')),
    CHECK (called_at IS NULL OR (opens_at IS NOT NULL AND discarded_at IS NULL)),
    CHECK (roll_hash = '' OR (called_at IS NOT NULL AND eligible > 0)),
    CHECK (closed_at IS NULL OR roll_hash <> ''),
    CHECK (verdict = '' OR closed_at IS NOT NULL),
    CHECK (took_part <= eligible)
);
CREATE INDEX ballots_called ON ballots (opens_at, id) WHERE called_at IS NOT NULL;
CREATE INDEX ballots_prepared ON ballots (id) WHERE called_at IS NULL AND discarded_at IS NULL;
CREATE INDEX ballots_of_meeting ON ballots (meeting_id, agenda_item, id)
    WHERE meeting_id IS NOT NULL;
CREATE UNIQUE INDEX ballots_repeated_once ON ballots (repeats)
    WHERE repeats IS NOT NULL AND discarded_at IS NULL;

-- Organisations entitled to vote, fixed when the ballot opens.
CREATE TABLE ballot_rolls (
    ballot_id BIGINT NOT NULL REFERENCES ballots (id),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    PRIMARY KEY (ballot_id, organisation_id)
);
CREATE INDEX ballot_rolls_by_organisation ON ballot_rolls (organisation_id, ballot_id);

-- Votes by organisation.
--   ground: how the vote was cast, if an organiser entered it.
CREATE TABLE votes (
    id INTEGER PRIMARY KEY,
    ballot_id BIGINT NOT NULL,
    organisation_id BIGINT NOT NULL,
    version BIGINT NOT NULL,
    choice TEXT NOT NULL,
    ref TEXT NOT NULL,
    at BIGINT NOT NULL,
    superseded_at BIGINT,
    ground TEXT NOT NULL DEFAULT '' CHECK (ground IN ('', 'hand', 'paper', 'phone')),
    UNIQUE (ballot_id, organisation_id, version),
    FOREIGN KEY (ballot_id, organisation_id) REFERENCES ballot_rolls (ballot_id, organisation_id)
);
CREATE INDEX votes_by_ref ON votes (ref, id);
CREATE UNIQUE INDEX votes_one_current ON votes (ballot_id, organisation_id)
    WHERE superseded_at IS NULL;

-- Results recorded as totals, without votes by organisation.
CREATE TABLE headcounts (
    ballot_id BIGINT PRIMARY KEY REFERENCES ballots (id),
    votes_for BIGINT NOT NULL CHECK (votes_for >= 0),
    against BIGINT NOT NULL CHECK (against >= 0),
    abstained BIGINT NOT NULL CHECK (abstained >= 0),
    present BIGINT NOT NULL,
    ref TEXT NOT NULL,
    at BIGINT NOT NULL,
    CHECK (votes_for + against + abstained <= present)
);

-- Dissenting opinions.
CREATE TABLE dissents (
    id INTEGER PRIMARY KEY,
    ballot_id BIGINT NOT NULL,
    organisation_id BIGINT NOT NULL,
    text TEXT NOT NULL CHECK (text <> ''),
    ref TEXT NOT NULL,
    at BIGINT NOT NULL,
    superseded_at BIGINT,
    FOREIGN KEY (ballot_id, organisation_id) REFERENCES ballot_rolls (ballot_id, organisation_id)
);
CREATE UNIQUE INDEX dissents_one_stands ON dissents (ballot_id, organisation_id)
    WHERE superseded_at IS NULL;
CREATE INDEX dissents_by_ref ON dissents (ref, id);

-- Ballots withdrawn before the first vote. Their numbers are not reused.
CREATE TABLE ballots_taken_back (
    number BIGINT PRIMARY KEY,
    ballot_id BIGINT NOT NULL REFERENCES ballots (id),
    roll_hash TEXT NOT NULL,
    opened_at BIGINT NOT NULL,
    at BIGINT NOT NULL,
    by_ref TEXT NOT NULL
);

-- Ballots not held at their meeting, to be carried over if it is reconvened.
CREATE TABLE ballots_given_back (
    ballot_id BIGINT PRIMARY KEY REFERENCES ballots (id),
    meeting_id BIGINT NOT NULL REFERENCES meetings (id),
    agenda_item BIGINT NOT NULL,
    minutes_open BIGINT NOT NULL
);
CREATE INDEX ballots_given_back_by_meeting ON ballots_given_back (meeting_id, agenda_item);

-- The register of adopted decisions.
--   resolution: an organiser's wording, where the ballot's question is not enough.
CREATE TABLE decisions (
    id INTEGER PRIMARY KEY,
    year BIGINT NOT NULL,
    number BIGINT NOT NULL,
    ballot_id BIGINT NOT NULL UNIQUE REFERENCES ballots (id),
    decided_on TEXT NOT NULL,
    title TEXT NOT NULL,
    text TEXT NOT NULL,
    option_key TEXT NOT NULL DEFAULT '',
    option_title TEXT NOT NULL DEFAULT '',
    resolution TEXT NOT NULL DEFAULT '',
    UNIQUE (year, number)
);


-- =============================================================================
-- Minutes and action items
-- =============================================================================

-- Minutes. They are a draft until approval gives them a number.
--   body: the governing body that met.
--   counted: who counted the votes.
--   is_brief: minutes from an early version, which list only ballot results.
--   russian, english: the text, frozen at approval.
CREATE TABLE minutes (
    meeting_id BIGINT PRIMARY KEY REFERENCES meetings (id),
    body TEXT NOT NULL CHECK (body IN ('assembly', 'founders', 'council', 'group')),
    chair TEXT NOT NULL DEFAULT '',
    secretary TEXT NOT NULL DEFAULT '',
    counted TEXT NOT NULL DEFAULT '',
    is_brief BIGINT NOT NULL DEFAULT 0 CHECK (is_brief IN (0, 1)),
    year BIGINT,
    number BIGINT,
    approved_at BIGINT,
    approved_by BIGINT REFERENCES people (id),
    russian TEXT NOT NULL DEFAULT '',
    english TEXT NOT NULL DEFAULT '',
    published_at BIGINT,
    signed_at BIGINT,
    UNIQUE (body, year, number),
    CHECK ((number IS NULL) = (approved_at IS NULL)),
    CHECK ((number IS NULL) = (year IS NULL))
);
CREATE INDEX minutes_to_publish ON minutes (approved_at)
    WHERE approved_at IS NOT NULL AND published_at IS NULL;
CREATE INDEX minutes_in_draft ON minutes (meeting_id) WHERE approved_at IS NULL;
CREATE INDEX minutes_unsigned ON minutes (meeting_id)
    WHERE approved_at IS NOT NULL AND signed_at IS NULL;

-- Notes per agenda item. The latest row for each part applies.
CREATE TABLE minutes_texts (
    id INTEGER PRIMARY KEY,
    meeting_id BIGINT NOT NULL REFERENCES meetings (id),
    item BIGINT NOT NULL,
    part TEXT NOT NULL CHECK (part IN ('heard', 'spoke', 'resolved')),
    text TEXT NOT NULL,
    written_by BIGINT NOT NULL REFERENCES people (id),
    at BIGINT NOT NULL
);
CREATE INDEX minutes_texts_by_place ON minutes_texts (meeting_id, item, part, id);
CREATE INDEX minutes_texts_by_person ON minutes_texts (written_by);

-- Files of the minutes: generated ('drawn'), edited in Word, or signed and scanned.
CREATE TABLE minutes_files (
    id INTEGER PRIMARY KEY,
    meeting_id BIGINT NOT NULL REFERENCES meetings (id),
    kind TEXT NOT NULL CHECK (kind IN ('drawn', 'corrected', 'signed')),
    reference TEXT NOT NULL,
    given_by BIGINT REFERENCES people (id),
    at BIGINT NOT NULL,
    dropped_at BIGINT
);
CREATE INDEX minutes_files_by_meeting ON minutes_files (meeting_id, id);
CREATE INDEX minutes_files_by_person ON minutes_files (given_by);

-- Errata to approved minutes.
CREATE TABLE minutes_corrections (
    id INTEGER PRIMARY KEY,
    meeting_id BIGINT NOT NULL REFERENCES meetings (id),
    text TEXT NOT NULL CHECK (text <> ''),
    written_by BIGINT NOT NULL REFERENCES people (id),
    at BIGINT NOT NULL
);
CREATE INDEX minutes_corrections_by_meeting ON minutes_corrections (meeting_id, id);
CREATE INDEX minutes_corrections_by_person ON minutes_corrections (written_by);

-- Action items for an organisation, a person (`given_to`) or, with neither, all members.
CREATE TABLE assignments (
    id INTEGER PRIMARY KEY,
    meeting_id BIGINT REFERENCES meetings (id),
    item BIGINT NOT NULL DEFAULT 0,
    ballot_id BIGINT REFERENCES ballots (id),
    organisation_id BIGINT REFERENCES organisations (id),
    text TEXT NOT NULL CHECK (text <> ''),
    due TEXT NOT NULL,
    given_by BIGINT NOT NULL REFERENCES people (id),
    given_at BIGINT NOT NULL,
    told_at BIGINT,
    state TEXT NOT NULL DEFAULT 'open' CHECK (state IN ('open', 'done', 'dropped')),
    settled_at BIGINT,
    settled_by BIGINT REFERENCES people (id),
    given_to BIGINT REFERENCES people (id),
    CHECK ((settled_at IS NULL) = (state = 'open'))
);
CREATE INDEX assignments_open ON assignments (due, id) WHERE state = 'open';
CREATE INDEX assignments_by_meeting ON assignments (meeting_id, id);
CREATE INDEX assignments_by_organisation ON assignments (organisation_id) WHERE state = 'open';
CREATE INDEX assignments_by_person ON assignments (given_to);

-- Action items with their assignees. If the person has left, the organisation keeps the item.
CREATE VIEW held_assignments AS
SELECT a.*, COALESCE(o.short_name, '') AS who, COALESCE(p.name, '') AS person,
CASE WHEN a.organisation_id IS NULL THEN a.given_to ELSE (
    SELECT r.person_id FROM representatives r
    WHERE r.organisation_id = a.organisation_id AND r.person_id = a.given_to
        AND r.authority <> 'contact' AND r.ended_at IS NULL
) END AS person_id
FROM assignments a
LEFT JOIN organisations o ON o.id = a.organisation_id
LEFT JOIN people p ON p.id = a.given_to;


-- =============================================================================
-- Roadmap
-- =============================================================================

-- Milestones.
--   code: the template entry; empty for a custom milestone.
--   yields: the expected result.
--   offsets: the reminder schedule, relative to the due date.
CREATE TABLE milestones (
    id INTEGER PRIMARY KEY,
    code TEXT NOT NULL DEFAULT '',
    title TEXT NOT NULL DEFAULT '',
    yields TEXT NOT NULL DEFAULT '',
    phase TEXT NOT NULL
        CHECK (phase IN ('initiation', 'assembly', 'strategy', 'legal_form', 'agreement', 'formalisation')),
    due TEXT NOT NULL,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    offsets TEXT NOT NULL DEFAULT '',
    status TEXT NOT NULL
        CHECK (status IN ('planned', 'in_progress', 'postponed', 'reported', 'done', 'cancelled')),
    done_on TEXT,
    remind_at BIGINT,
    CHECK ((code = '') = (title <> '')),
    CHECK ((done_on IS NOT NULL) = (status = 'done')),
    CHECK (remind_at IS NULL OR status NOT IN ('done', 'cancelled'))
);
CREATE UNIQUE INDEX milestones_of_template ON milestones (code)
    WHERE code <> '' AND status <> 'cancelled';
CREATE INDEX milestones_by_due ON milestones (due, id) WHERE status <> 'cancelled';
CREATE INDEX milestones_of_organisation ON milestones (organisation_id, due)
    WHERE status IN ('planned', 'in_progress', 'postponed');
CREATE INDEX milestones_to_remind ON milestones (remind_at) WHERE remind_at IS NOT NULL;

-- Dependencies between milestones.
CREATE TABLE milestone_needs (
    milestone_id BIGINT NOT NULL REFERENCES milestones (id),
    needs_id BIGINT NOT NULL REFERENCES milestones (id),
    PRIMARY KEY (milestone_id, needs_id),
    CHECK (milestone_id <> needs_id)
);

-- A milestone's history, including reports and requests that await an organiser.
CREATE TABLE milestone_reports (
    id INTEGER PRIMARY KEY,
    milestone_id BIGINT NOT NULL REFERENCES milestones (id),
    kind TEXT NOT NULL
        CHECK (kind IN ('added', 'started', 'assigned', 'reopened', 'cancelled', 'done', 'problem', 'postponement')),
    by_person_id BIGINT NOT NULL REFERENCES people (id),
    at BIGINT NOT NULL,
    note TEXT NOT NULL DEFAULT '',
    file TEXT NOT NULL DEFAULT '',
    was_due TEXT,
    new_due TEXT,
    settled_at BIGINT,
    settled_by BIGINT REFERENCES people (id),
    is_accepted BIGINT CHECK (is_accepted IN (0, 1)),
    answer TEXT NOT NULL DEFAULT '',
    organisation_id BIGINT REFERENCES organisations (id),
    source TEXT NOT NULL DEFAULT '',
    CHECK ((settled_at IS NULL) = (is_accepted IS NULL)),
    CHECK ((kind = 'postponement') = (new_due IS NOT NULL))
);
CREATE UNIQUE INDEX milestone_reports_one_waiting ON milestone_reports (milestone_id, kind)
    WHERE settled_at IS NULL;
CREATE INDEX milestone_reports_of ON milestone_reports (milestone_id, id);
CREATE INDEX milestone_reports_waiting ON milestone_reports (id) WHERE settled_at IS NULL;
CREATE INDEX milestone_reports_by_person ON milestone_reports (by_person_id, id);


-- =============================================================================
-- Announcements
-- =============================================================================

-- Announcements.
--   opens_at: when delivery starts after quiet hours.
--   meant_for: the scheduled time of an announcement that was sent late.
CREATE TABLE announcements (
    id INTEGER PRIMARY KEY,
    written_by BIGINT NOT NULL REFERENCES people (id),
    written_at BIGINT NOT NULL,
    html TEXT NOT NULL,
    file TEXT NOT NULL DEFAULT '',
    audience TEXT NOT NULL DEFAULT '' CHECK (audience IN ('', 'everybody', 'role', 'chosen')),
    cluster_role TEXT NOT NULL DEFAULT '',
    version BIGINT NOT NULL DEFAULT 1,
    state TEXT NOT NULL CHECK (state IN ('composed', 'planned', 'sent', 'withdrawn', 'dropped')),
    due_at BIGINT,
    sent_at BIGINT,
    sent_by BIGINT REFERENCES people (id),
    withdrawn_at BIGINT,
    importance TEXT NOT NULL DEFAULT 'normal' CHECK (importance IN ('normal', 'urgent')),
    topic TEXT NOT NULL DEFAULT 'general' CHECK (topic IN ('general', 'events', 'projects')),
    opens_at BIGINT,
    asks_acknowledgement BIGINT NOT NULL DEFAULT 0 CHECK (asks_acknowledgement IN (0, 1)),
    paused_at BIGINT,
    paused_why TEXT NOT NULL DEFAULT '' CHECK (paused_why IN ('', 'asked', 'refused')),
    resumed_at BIGINT,
    stopped_at BIGINT,
    corrected_at BIGINT,
    voting_only BIGINT NOT NULL DEFAULT 0 CHECK (voting_only IN (0, 1)),
    meant_for BIGINT,
    CHECK ((due_at IS NOT NULL) = (state = 'planned')),
    CHECK ((sent_at IS NOT NULL) = (state IN ('sent', 'withdrawn'))),
    CHECK ((withdrawn_at IS NOT NULL) = (state = 'withdrawn')),
    CHECK (audience <> '' OR state IN ('composed', 'dropped'))
);
CREATE INDEX announcements_unsent ON announcements (written_by, id) WHERE state = 'composed';
CREATE INDEX announcements_by_writer ON announcements (written_by, id);
CREATE INDEX announcements_paused ON announcements (sent_by, id) WHERE paused_at IS NOT NULL;

-- Selected recipients.
--   source: the audience that included the organisation; empty if selected by hand.
CREATE TABLE announcement_organisations (
    announcement_id BIGINT NOT NULL REFERENCES announcements (id),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    source TEXT NOT NULL DEFAULT '',
    PRIMARY KEY (announcement_id, organisation_id)
);

-- The author's source messages, so that editing one updates the announcement.
--   written: the message's HTML and file, as JSON.
CREATE TABLE announcement_messages (
    person_id BIGINT NOT NULL REFERENCES people (id),
    message_id BIGINT NOT NULL,
    announcement_id BIGINT NOT NULL REFERENCES announcements (id),
    written TEXT NOT NULL,
    at BIGINT NOT NULL,
    PRIMARY KEY (person_id, message_id)
);
CREATE INDEX announcement_messages_by_announcement ON announcement_messages (announcement_id);

-- Telegram groups and channels. Each has a `people` row so that the outbox can address it.
CREATE TABLE chats (
    person_id BIGINT PRIMARY KEY REFERENCES people (id),
    title TEXT NOT NULL,
    kind TEXT NOT NULL CHECK (kind IN ('group', 'channel')),
    status TEXT NOT NULL CHECK (status IN ('offered', 'linked', 'declined', 'left')),
    changed_at BIGINT NOT NULL,
    brought_by BIGINT REFERENCES people (id)
);
CREATE INDEX chats_linked ON chats (title, person_id) WHERE status = 'linked';
CREATE INDEX chats_offered ON chats (changed_at, person_id) WHERE status = 'offered';

-- Groups and channels that receive an announcement.
CREATE TABLE announcement_chats (
    announcement_id BIGINT NOT NULL REFERENCES announcements (id),
    person_id BIGINT NOT NULL REFERENCES chats (person_id),
    PRIMARY KEY (announcement_id, person_id)
);

-- Corrections of a sent announcement.
--   based_on, replaced: the previous version number and text.
CREATE TABLE corrections (
    id INTEGER PRIMARY KEY,
    announcement_id BIGINT NOT NULL REFERENCES announcements (id),
    based_on BIGINT NOT NULL,
    html TEXT NOT NULL,
    written_by BIGINT NOT NULL REFERENCES people (id),
    written_at BIGINT NOT NULL,
    made_by BIGINT REFERENCES people (id),
    made_at BIGINT,
    replaced TEXT NOT NULL DEFAULT '',
    message_id BIGINT,
    CHECK ((made_at IS NULL) = (made_by IS NULL))
);
CREATE UNIQUE INDEX corrections_made ON corrections (announcement_id, based_on)
    WHERE made_at IS NOT NULL;
CREATE INDEX corrections_by_writer ON corrections (written_by, id);

-- Read confirmations.
CREATE TABLE acknowledgements (
    announcement_id BIGINT NOT NULL REFERENCES announcements (id),
    person_id BIGINT NOT NULL REFERENCES people (id),
    at BIGINT NOT NULL,
    PRIMARY KEY (announcement_id, person_id)
);
CREATE INDEX acknowledgements_by_person ON acknowledgements (person_id, announcement_id);

-- Organisations that were informed outside the bot, for example by phone.
CREATE TABLE told_otherwise (
    announcement_id BIGINT NOT NULL REFERENCES announcements (id),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    source TEXT NOT NULL CHECK (source <> ''),
    at BIGINT NOT NULL,
    by_person_id BIGINT NOT NULL REFERENCES people (id),
    PRIMARY KEY (announcement_id, organisation_id)
);

-- Topics that a person has unsubscribed from.
CREATE TABLE muted_topics (
    person_id BIGINT NOT NULL REFERENCES people (id),
    topic TEXT NOT NULL CHECK (topic IN ('general', 'events', 'projects')),
    PRIMARY KEY (person_id, topic)
);


-- =============================================================================
-- Questions to the organisers
-- =============================================================================

-- Questions.
--   kind, subject_id: what the question is about, if anything.
--   letter, letter_subject: the Message-ID and subject, if it came by email.
CREATE TABLE inquiries (
    id INTEGER PRIMARY KEY,
    person_id BIGINT NOT NULL REFERENCES people (id),
    organisation TEXT NOT NULL,
    text TEXT NOT NULL,
    asked_at BIGINT NOT NULL,
    answered_at BIGINT,
    kind TEXT NOT NULL DEFAULT '',
    subject_id BIGINT NOT NULL DEFAULT 0,
    quoted TEXT NOT NULL DEFAULT '',
    letter TEXT NOT NULL DEFAULT '',
    letter_subject TEXT NOT NULL DEFAULT '',
    files TEXT NOT NULL DEFAULT ''
);
CREATE INDEX inquiries_by_person ON inquiries (person_id);
CREATE INDEX inquiries_unanswered ON inquiries (id) WHERE answered_at IS NULL;

-- The organisers' answers.
CREATE TABLE inquiry_answers (
    id INTEGER PRIMARY KEY,
    inquiry_id BIGINT NOT NULL REFERENCES inquiries (id),
    answered_by BIGINT NOT NULL REFERENCES people (id),
    text TEXT NOT NULL,
    answered_at BIGINT NOT NULL
);
CREATE INDEX inquiry_answers_by_inquiry ON inquiry_answers (inquiry_id);
CREATE INDEX inquiry_answers_by_person ON inquiry_answers (answered_by);

-- Keeps the question rate limit in force after an erasure.
--   sender: a keyed hash of the address.
CREATE TABLE forgotten_inquiries (
    id INTEGER PRIMARY KEY,
    sender TEXT NOT NULL,
    counts_until BIGINT NOT NULL
);
CREATE INDEX forgotten_inquiries_by_sender ON forgotten_inquiries (sender, counts_until);
CREATE INDEX forgotten_inquiries_by_age ON forgotten_inquiries (counts_until);

-- Text sent outside any form, kept until its author chooses what to do with it.
--   messages, speakers: JSON objects of texts and of forwarded authors, keyed by message id.
CREATE TABLE unaddressed (
    id INTEGER PRIMARY KEY,
    person_id BIGINT NOT NULL REFERENCES people (id),
    text TEXT NOT NULL,
    written_at BIGINT NOT NULL,
    inquiry_id BIGINT REFERENCES inquiries (id),
    messages TEXT NOT NULL DEFAULT '{}',
    announcement_id BIGINT REFERENCES announcements (id),
    speakers TEXT NOT NULL DEFAULT '{}'
);
CREATE INDEX unaddressed_by_person ON unaddressed (person_id, written_at);
CREATE INDEX unaddressed_by_time ON unaddressed (written_at);


-- =============================================================================
-- Conversation state
-- =============================================================================

-- Processed updates, for deduplication.
CREATE TABLE inbox (
    bot_id BIGINT NOT NULL,
    update_id BIGINT NOT NULL,
    seen_at BIGINT NOT NULL,
    fault TEXT NOT NULL DEFAULT '',
    PRIMARY KEY (bot_id, update_id)
);
CREATE INDEX inbox_by_age ON inbox (seen_at);

-- Unfinished forms. Only the open one receives answers.
--   answers, given: the current and the initial answers, as JSON keyed by question name.
--   messages: a JSON object from message id to the question it answered.
--   interrupted: the position in the stack of interrupted forms; the highest resumes first.
CREATE TABLE drafts (
    person_id BIGINT NOT NULL REFERENCES people (id),
    form TEXT NOT NULL,
    subject BIGINT NOT NULL,
    step TEXT NOT NULL,
    answers TEXT NOT NULL,
    version BIGINT NOT NULL,
    is_open BIGINT NOT NULL CHECK (is_open IN (0, 1)),
    changed_at BIGINT NOT NULL,
    interrupted BIGINT NOT NULL DEFAULT 0,
    messages TEXT NOT NULL DEFAULT '{}',
    given TEXT NOT NULL DEFAULT '{}',
    PRIMARY KEY (person_id, form, subject)
);
CREATE UNIQUE INDEX drafts_one_open ON drafts (person_id) WHERE is_open = 1;

-- Users' messages that went into a submitted form, to recognise later edits.
CREATE TABLE sent_messages (
    person_id BIGINT NOT NULL REFERENCES people (id),
    message_id BIGINT NOT NULL,
    form TEXT NOT NULL,
    subject BIGINT NOT NULL,
    sent_at BIGINT NOT NULL,
    PRIMARY KEY (person_id, message_id)
);
CREATE INDEX sent_messages_by_age ON sent_messages (sent_at);

-- Telegram messages that refresh themselves.
--   press: the callback data that renders the card.
--   shown: the hash of the last rendering.
--   is_bare: its buttons have been removed.
--   is_asleep: it is refreshed only when its subject changes.
CREATE TABLE live_cards (
    id INTEGER PRIMARY KEY,
    person_id BIGINT NOT NULL REFERENCES people (id),
    message_id BIGINT NOT NULL,
    press TEXT NOT NULL,
    shown TEXT NOT NULL,
    is_bare BIGINT NOT NULL DEFAULT 0 CHECK (is_bare IN (0, 1)),
    opened_at BIGINT NOT NULL,
    is_asleep BIGINT NOT NULL DEFAULT 0 CHECK (is_asleep IN (0, 1)),
    UNIQUE (person_id, message_id),
    UNIQUE (person_id, press)
);
CREATE INDEX live_cards_asleep ON live_cards (press) WHERE is_asleep = 1;
CREATE INDEX live_cards_asleep_by_age ON live_cards (opened_at) WHERE is_asleep = 1;


-- =============================================================================
-- Outbox and jobs
-- =============================================================================

-- The transactional outbox.
--   of_person_id: whose personal data the message contains, for erasure.
--   kind, about: the message type and subject; with the recipient, the deduplication key.
--   body: the rendered message as JSON.
--   maybe: the number of attempts that may have been delivered.
--   campaign_id, carries: the announcement being delivered, and its version.
--   follows: the announcement that this message follows up, for example to correct it.
--   edits, removes: the Telegram message to edit, and whether to delete it instead.
--   lane: 0 for priority messages, 1 for bulk messages, 2 for messages on hold.
--   held_lane: the original lane of a message put on hold by restoring a backup.
--   door, channel: the channel to try first, and the one that was used.
CREATE TABLE deliveries (
    id INTEGER PRIMARY KEY,
    person_id BIGINT NOT NULL REFERENCES people (id),
    of_person_id BIGINT REFERENCES people (id),
    kind TEXT NOT NULL,
    about TEXT NOT NULL,
    policy TEXT NOT NULL CHECK (policy IN ('must', 'once')),
    body TEXT NOT NULL,
    state TEXT NOT NULL
        CHECK (state IN ('ready', 'sending', 'sent', 'unknown', 'failed', 'quarantined', 'cancelled', 'expired')),
    created_at BIGINT NOT NULL,
    due_at BIGINT NOT NULL,
    not_before BIGINT NOT NULL,
    expires_at BIGINT,
    leased_until BIGINT,
    maybe BIGINT NOT NULL DEFAULT 0,
    tries BIGINT NOT NULL DEFAULT 0,
    message_id BIGINT,
    settled_at BIGINT,
    why TEXT NOT NULL DEFAULT '',
    campaign_id BIGINT REFERENCES announcements (id),
    edits BIGINT,
    lane BIGINT NOT NULL DEFAULT 0 CHECK (lane IN (0, 1, 2)),
    follows BIGINT REFERENCES announcements (id),
    removes BIGINT NOT NULL DEFAULT 0 CHECK (removes IN (0, 1)),
    carries BIGINT NOT NULL DEFAULT 0,
    held_lane BIGINT,
    channel TEXT NOT NULL DEFAULT '',
    door TEXT NOT NULL DEFAULT '',
    UNIQUE (kind, about, person_id)
);
CREATE INDEX deliveries_expiring ON deliveries (expires_at)
    WHERE state = 'ready' AND expires_at IS NOT NULL;
CREATE INDEX deliveries_sending ON deliveries (leased_until) WHERE state = 'sending';
CREATE INDEX deliveries_unsettled ON deliveries (person_id, id) WHERE state IN ('ready', 'sending');
CREATE INDEX deliveries_by_person ON deliveries (person_id, id);
CREATE INDEX deliveries_of_person ON deliveries (of_person_id) WHERE of_person_id IS NOT NULL;
CREATE INDEX deliveries_settled ON deliveries (settled_at) WHERE settled_at IS NOT NULL;
CREATE INDEX deliveries_of_campaign ON deliveries (campaign_id, state)
    WHERE campaign_id IS NOT NULL;
CREATE INDEX deliveries_ready ON deliveries (lane, not_before, id) WHERE state = 'ready';
CREATE INDEX deliveries_on_their_way ON deliveries (person_id) WHERE state = 'sending';
CREATE INDEX deliveries_that_follow ON deliveries (follows, kind, about, state)
    WHERE follows IS NOT NULL;
CREATE INDEX deliveries_held ON deliveries (due_at) WHERE held_lane IS NOT NULL AND state = 'ready';

-- Delivery attempts.
CREATE TABLE attempts (
    id INTEGER PRIMARY KEY,
    delivery_id BIGINT NOT NULL REFERENCES deliveries (id) ON DELETE CASCADE,
    started_at BIGINT NOT NULL,
    ended_at BIGINT,
    outcome TEXT NOT NULL DEFAULT '',
    detail TEXT NOT NULL DEFAULT ''
);
CREATE INDEX attempts_by_delivery ON attempts (delivery_id, id);
CREATE INDEX attempts_by_end ON attempts (ended_at) WHERE ended_at IS NOT NULL;

-- Telegram ids of the attachments sent before a message, so that they can be withdrawn too.
CREATE TABLE delivery_messages (
    delivery_id BIGINT NOT NULL REFERENCES deliveries (id) ON DELETE CASCADE,
    message_id BIGINT NOT NULL,
    sent_at BIGINT NOT NULL,
    PRIMARY KEY (delivery_id, message_id)
);

-- Scheduled jobs.
--   kind, about: the job type and its argument.
CREATE TABLE due_work (
    id INTEGER PRIMARY KEY,
    kind TEXT NOT NULL,
    about TEXT NOT NULL,
    due_at BIGINT NOT NULL,
    not_before BIGINT NOT NULL,
    state TEXT NOT NULL CHECK (state IN ('waiting', 'done', 'dropped', 'failed')),
    tries BIGINT NOT NULL DEFAULT 0,
    settled_at BIGINT,
    UNIQUE (kind, about),
    CHECK ((settled_at IS NULL) = (state = 'waiting'))
);
CREATE INDEX due_work_waiting ON due_work (not_before, id) WHERE state = 'waiting';

-- When an organiser last sent a manual reminder.
--   matter, subject: the type and id of what awaits a response.
CREATE TABLE hand_reminders (
    matter TEXT NOT NULL,
    subject BIGINT NOT NULL,
    at BIGINT NOT NULL,
    PRIMARY KEY (matter, subject)
);


-- =============================================================================
-- Files, journal and counters
-- =============================================================================

-- File metadata. The content is in the data folder, named by its SHA-256.
--   state: waiting for download ('awaited'), stored ('kept') or unavailable ('lost').
CREATE TABLE files (
    id INTEGER PRIMARY KEY,
    reference TEXT NOT NULL UNIQUE,
    state TEXT NOT NULL CHECK (state IN ('awaited', 'kept', 'lost')),
    name TEXT NOT NULL,
    size BIGINT NOT NULL,
    sha256 TEXT NOT NULL DEFAULT '',
    owner_id BIGINT REFERENCES people (id),
    at BIGINT NOT NULL,
    not_before BIGINT NOT NULL,
    CHECK ((state = 'kept') = (sha256 <> ''))
);
CREATE INDEX files_awaited ON files (not_before) WHERE state = 'awaited';
CREATE INDEX files_by_owner ON files (owner_id) WHERE owner_id IS NOT NULL;
CREATE INDEX files_by_sha256 ON files (sha256);

-- A channel's own id for a file, to avoid uploading it twice.
CREATE TABLE file_refs (
    file_id BIGINT NOT NULL REFERENCES files (id) ON DELETE CASCADE,
    channel TEXT NOT NULL,
    ref TEXT NOT NULL,
    PRIMARY KEY (file_id, channel)
);

-- The append-only audit log: JSON entries in a hash chain.
-- The insert trigger also blocks REPLACE, which would bypass the delete trigger.
CREATE TABLE journal (
    id INTEGER PRIMARY KEY,
    entry TEXT NOT NULL,
    previous TEXT NOT NULL,
    hash TEXT NOT NULL UNIQUE
);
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

-- Named integers: statistics and the timestamps of the last restore.
CREATE TABLE counters (
    name TEXT PRIMARY KEY,
    value BIGINT NOT NULL
);
