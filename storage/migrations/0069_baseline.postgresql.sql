-- The PostgreSQL equivalent of the SQLite migrations up to 0069, whose comments explain the columns.
-- Text uses the "C" collation, so that it compares and sorts as in SQLite. Foreign keys are
-- deferrable, so that a backup can be loaded in any order of tables.

CREATE TABLE schema_version (version BIGINT NOT NULL);
INSERT INTO schema_version VALUES (0);

-- SQLite's rule for new ids. Users see some ids as numbers, and a sequence would skip values after
-- a rollback or a failover. This is safe because a cluster has only one writing connection.
CREATE FUNCTION next_id(table_name text, OUT id bigint) LANGUAGE plpgsql AS $$
BEGIN
    CASE table_name -- the busiest tables are named, so that their queries are planned only once
        WHEN 'deliveries' THEN id := (SELECT MAX(t.id) FROM deliveries t);
        WHEN 'attempts' THEN id := (SELECT MAX(t.id) FROM attempts t);
        WHEN 'votes' THEN id := (SELECT MAX(t.id) FROM votes t);
        ELSE EXECUTE format('SELECT MAX(id) FROM %I', table_name) INTO id;
    END CASE;
    id := COALESCE(id, 0) + 1;
END $$;

-- SQLite's json_each and ->>, which take JSON as text.
CREATE FUNCTION json_each(document text) RETURNS TABLE (key text, value text)
LANGUAGE plpgsql IMMUTABLE STRICT ROWS 10 AS $$
BEGIN
    IF starts_with(document, '{') THEN
        RETURN QUERY SELECT * FROM json_each_text(CAST(document AS json));
    ELSE
        RETURN QUERY SELECT CAST(position - 1 AS text), element
        FROM json_array_elements_text(CAST(document AS json)) WITH ORDINALITY AS elements (element, position);
    END IF;
END $$;

CREATE FUNCTION json_field(document text, name text) RETURNS text LANGUAGE sql IMMUTABLE STRICT
RETURN CAST(document AS json) ->> name;
CREATE OPERATOR ->> (LEFTARG = text, RIGHTARG = text, FUNCTION = json_field);

-- As much of SQLite's catalogue as the queries read.
CREATE VIEW sqlite_master AS
SELECT 'table' AS type, CAST(tablename AS text) AS name FROM pg_tables WHERE schemaname = current_schema();
CREATE FUNCTION pragma_table_info(table_name text) RETURNS TABLE (name text, type text) LANGUAGE sql STABLE AS $$
    SELECT CAST(attname AS text), upper(format_type(atttypid, NULL)) FROM pg_attribute
    WHERE attrelid = to_regclass(table_name) AND attnum > 0 AND NOT attisdropped
$$;

CREATE TABLE people (
    id BIGINT PRIMARY KEY DEFAULT next_id('people'),
    ref TEXT COLLATE "C" NOT NULL UNIQUE,
    name TEXT COLLATE "C",
    language TEXT COLLATE "C" NOT NULL CHECK (language IN ('ru', 'en')),
    created_at BIGINT NOT NULL,
    erased_at BIGINT,
    keeps_quiet_hours BIGINT NOT NULL DEFAULT 1 CHECK (keeps_quiet_hours IN (0, 1)),
    successor_id BIGINT REFERENCES people (id) DEFERRABLE,
    CHECK (erased_at IS NULL OR name IS NULL)
);
CREATE INDEX people_erased ON people (erased_at) WHERE erased_at IS NOT NULL;
CREATE INDEX people_by_successor ON people (successor_id) WHERE successor_id IS NOT NULL;

CREATE TABLE identities (
    id BIGINT PRIMARY KEY DEFAULT next_id('identities'),
    person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    channel TEXT COLLATE "C" NOT NULL CHECK (channel IN ('telegram', 'email')),
    address TEXT COLLATE "C" NOT NULL,
    verified_at BIGINT,
    unreachable_since BIGINT,
    is_preferred BIGINT NOT NULL DEFAULT 0 CHECK (is_preferred IN (0, 1)),
    linkable_until BIGINT,
    credentials_revoked_at BIGINT,
    UNIQUE (channel, address),
    UNIQUE (person_id, channel)
);

CREATE TABLE consents (
    id BIGINT PRIMARY KEY DEFAULT next_id('consents'),
    person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    version TEXT COLLATE "C" NOT NULL,
    language TEXT COLLATE "C" NOT NULL,
    sha256 TEXT COLLATE "C" NOT NULL,
    agreed_at BIGINT NOT NULL,
    withdrawn_at BIGINT,
    channel TEXT COLLATE "C" NOT NULL DEFAULT 'telegram'
);
CREATE UNIQUE INDEX consents_one_in_force ON consents (person_id, channel)
    WHERE withdrawn_at IS NULL;

CREATE TABLE sessions (
    id BIGINT PRIMARY KEY DEFAULT next_id('sessions'),
    token_sha256 TEXT COLLATE "C" NOT NULL UNIQUE,
    identity_id BIGINT NOT NULL REFERENCES identities (id) ON DELETE CASCADE DEFERRABLE,
    created_at BIGINT NOT NULL,
    seen_at BIGINT NOT NULL,
    expires_at BIGINT NOT NULL
);
CREATE INDEX sessions_by_identity ON sessions (identity_id);
CREATE INDEX sessions_expiring ON sessions (expires_at);

CREATE TABLE spent_links (
    token_sha256 TEXT COLLATE "C" PRIMARY KEY,
    expires_at BIGINT NOT NULL
);
CREATE INDEX spent_links_expiring ON spent_links (expires_at);

CREATE TABLE organisers (
    id BIGINT PRIMARY KEY DEFAULT next_id('organisers'),
    person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    since BIGINT NOT NULL,
    ended_at BIGINT
);
CREATE UNIQUE INDEX organisers_once ON organisers (person_id) WHERE ended_at IS NULL;
CREATE INDEX organisers_ever_held ON organisers (person_id);

CREATE TABLE appointments (
    channel TEXT COLLATE "C" NOT NULL CHECK (channel IN ('telegram', 'email')),
    address TEXT COLLATE "C" NOT NULL,
    at BIGINT NOT NULL,
    PRIMARY KEY (channel, address)
);

CREATE TABLE organiser_codes (
    id BIGINT PRIMARY KEY DEFAULT next_id('organiser_codes'),
    sha256 TEXT COLLATE "C" NOT NULL UNIQUE,
    made_at BIGINT NOT NULL,
    expires_at BIGINT NOT NULL,
    used_at BIGINT
);

CREATE TABLE roles (
    id BIGINT PRIMARY KEY DEFAULT next_id('roles'),
    person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    role TEXT COLLATE "C" NOT NULL CHECK (role IN ('secretary', 'guest')),
    since BIGINT NOT NULL,
    given_by BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    ended_at BIGINT
);
CREATE INDEX roles_by_role ON roles (role) WHERE ended_at IS NULL;
CREATE UNIQUE INDEX roles_once ON roles (person_id, role) WHERE ended_at IS NULL;
CREATE INDEX roles_ever_held ON roles (person_id);

CREATE TABLE organisations (
    id BIGINT PRIMARY KEY DEFAULT next_id('organisations'),
    inn TEXT COLLATE "C" UNIQUE CHECK (length(inn) IN (10, 12)),
    ogrn TEXT COLLATE "C",
    kpp TEXT COLLATE "C",
    full_name TEXT COLLATE "C" NOT NULL,
    short_name TEXT COLLATE "C" NOT NULL,
    folded_name TEXT COLLATE "C" NOT NULL,
    legal_form TEXT COLLATE "C",
    cluster_role TEXT COLLATE "C",
    specialisation TEXT COLLATE "C",
    offers TEXT COLLATE "C",
    needs TEXT COLLATE "C",
    address TEXT COLLATE "C",
    votes BIGINT NOT NULL CHECK (votes IN (0, 1)),
    status TEXT COLLATE "C" NOT NULL CHECK (status IN ('confirmed', 'suspended', 'excluded', 'withdrawn'))
);
CREATE INDEX organisations_by_ogrn ON organisations (ogrn);
CREATE INDEX organisations_by_name ON organisations (folded_name);
CREATE INDEX organisations_by_role ON organisations (status, cluster_role);
CREATE INDEX organisations_taking_part ON organisations (status, folded_name);
CREATE INDEX organisations_eligible ON organisations (status, votes, id);

CREATE TABLE organisation_history (
    id BIGINT PRIMARY KEY DEFAULT next_id('organisation_history'),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    at BIGINT NOT NULL,
    status TEXT COLLATE "C" NOT NULL,
    reason TEXT COLLATE "C" NOT NULL DEFAULT '',
    by_ref TEXT COLLATE "C" NOT NULL
);
CREATE INDEX organisation_history_by_organisation ON organisation_history (organisation_id, id);

CREATE TABLE representatives (
    id BIGINT PRIMARY KEY DEFAULT next_id('representatives'),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    position TEXT COLLATE "C",
    phone TEXT COLLATE "C",
    email TEXT COLLATE "C",
    authority TEXT COLLATE "C" NOT NULL CHECK (authority IN ('head', 'proxy', 'contact')),
    proxy_number TEXT COLLATE "C",
    proxy_date TEXT COLLATE "C",
    proxy_until TEXT COLLATE "C",
    proxy_scan TEXT COLLATE "C",
    is_voting BIGINT NOT NULL CHECK (is_voting IN (0, 1)),
    since BIGINT NOT NULL,
    ended_at BIGINT,
    source TEXT COLLATE "C" NOT NULL DEFAULT '',
    named_by BIGINT REFERENCES people (id) DEFERRABLE,
    verified_by BIGINT REFERENCES people (id) DEFERRABLE,
    verified_at BIGINT,
    CHECK (authority <> 'proxy' OR (proxy_date IS NOT NULL AND proxy_until IS NOT NULL)),
    CHECK (authority <> 'contact' OR is_voting = 0)
);
CREATE INDEX representatives_by_person ON representatives (person_id);
CREATE UNIQUE INDEX representatives_once ON representatives (organisation_id, person_id) WHERE ended_at IS NULL;
CREATE UNIQUE INDEX representatives_one_voting ON representatives (organisation_id) WHERE is_voting = 1 AND ended_at IS NULL;
CREATE INDEX representatives_by_organisation ON representatives (organisation_id);
CREATE INDEX contacts_by_email ON representatives (lower(email)) WHERE authority = 'contact' AND ended_at IS NULL;

CREATE TABLE ended_mandates (
    id BIGINT PRIMARY KEY DEFAULT next_id('ended_mandates'),
    representative_id BIGINT NOT NULL REFERENCES representatives (id) DEFERRABLE,
    had_vote BIGINT NOT NULL CHECK (had_vote IN (0, 1)),
    reason TEXT COLLATE "C" NOT NULL,
    ended_by BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    ended_at BIGINT NOT NULL,
    given_back_by BIGINT REFERENCES people (id) DEFERRABLE,
    given_back_at BIGINT,
    CHECK ((given_back_by IS NULL) = (given_back_at IS NULL))
);
CREATE INDEX ended_mandates_by_representative ON ended_mandates (representative_id);
CREATE UNIQUE INDEX ended_mandates_one_open ON ended_mandates (representative_id)
    WHERE given_back_at IS NULL;

CREATE TABLE powers (
    id BIGINT PRIMARY KEY DEFAULT next_id('powers'),
    representative_id BIGINT NOT NULL REFERENCES representatives (id) DEFERRABLE,
    authority TEXT COLLATE "C" NOT NULL CHECK (authority IN ('head', 'proxy')),
    proxy_number TEXT COLLATE "C" NOT NULL,
    proxy_date TEXT COLLATE "C" NOT NULL,
    proxy_until TEXT COLLATE "C" NOT NULL,
    proxy_scan TEXT COLLATE "C" NOT NULL,
    was_authority TEXT COLLATE "C" NOT NULL,
    was_number TEXT COLLATE "C" NOT NULL,
    was_date TEXT COLLATE "C" NOT NULL,
    was_until TEXT COLLATE "C" NOT NULL,
    was_scan TEXT COLLATE "C" NOT NULL,
    stated_at BIGINT NOT NULL,
    holds_from BIGINT,
    began_at BIGINT,
    settled_by BIGINT REFERENCES people (id) DEFERRABLE,
    settled_at BIGINT,
    is_accepted BIGINT CHECK (is_accepted IN (0, 1)),
    reason TEXT COLLATE "C" NOT NULL DEFAULT '',
    was_verified_by BIGINT REFERENCES people (id) DEFERRABLE,
    was_verified_at BIGINT,
    CHECK ((settled_at IS NULL) = (is_accepted IS NULL))
);
CREATE UNIQUE INDEX powers_one_open ON powers (representative_id) WHERE settled_at IS NULL;
CREATE INDEX powers_by_representative ON powers (representative_id, id);

CREATE TABLE handovers (
    id BIGINT PRIMARY KEY DEFAULT next_id('handovers'),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    from_id BIGINT NOT NULL REFERENCES representatives (id) DEFERRABLE,
    to_id BIGINT NOT NULL REFERENCES representatives (id) DEFERRABLE,
    offered_at BIGINT NOT NULL,
    settled_at BIGINT,
    is_accepted BIGINT CHECK (is_accepted IN (0, 1)),
    CHECK ((settled_at IS NULL) = (is_accepted IS NULL))
);
CREATE UNIQUE INDEX handovers_one_open ON handovers (organisation_id) WHERE settled_at IS NULL;

CREATE TABLE applications (
    id BIGINT PRIMARY KEY DEFAULT next_id('applications'),
    kind TEXT COLLATE "C" NOT NULL CHECK (kind IN ('organisation', 'joining')),
    person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    organisation_id BIGINT REFERENCES organisations (id) DEFERRABLE,
    inn TEXT COLLATE "C" NOT NULL,
    answers TEXT COLLATE "C" NOT NULL,
    status TEXT COLLATE "C" NOT NULL CHECK (status IN ('sent', 'asked', 'returned', 'accepted', 'refused', 'withdrawn')),
    sent_at BIGINT NOT NULL,
    decided_at BIGINT,
    decided_by BIGINT REFERENCES people (id) DEFERRABLE,
    reason TEXT COLLATE "C" NOT NULL DEFAULT '',
    question TEXT COLLATE "C" NOT NULL DEFAULT '',
    reply TEXT COLLATE "C" NOT NULL DEFAULT '',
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

CREATE TABLE invitations (
    id BIGINT PRIMARY KEY DEFAULT next_id('invitations'),
    sha256 TEXT COLLATE "C" NOT NULL UNIQUE,
    organisation_id BIGINT REFERENCES organisations (id) DEFERRABLE,
    contact_id BIGINT REFERENCES representatives (id) DEFERRABLE,
    made_by BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    made_at BIGINT NOT NULL,
    expires_at BIGINT NOT NULL,
    revoked_at BIGINT,
    taken_by BIGINT REFERENCES people (id) DEFERRABLE,
    taken_at BIGINT,
    settled_at BIGINT,
    is_confirmed BIGINT CHECK (is_confirmed IN (0, 1)),
    made_on TEXT COLLATE "C",
    sent_to BIGINT REFERENCES representatives (id) DEFERRABLE,
    emailed_to BIGINT REFERENCES representatives (id) DEFERRABLE,
    CHECK (contact_id IS NULL OR organisation_id IS NOT NULL),
    CHECK ((taken_by IS NULL) = (taken_at IS NULL)),
    CHECK (settled_at IS NULL OR taken_at IS NOT NULL),
    CHECK ((settled_at IS NULL) = (is_confirmed IS NULL))
);
CREATE INDEX invitations_by_organisation ON invitations (organisation_id, id);
CREATE INDEX invitations_by_maker ON invitations (made_by);
CREATE INDEX invitations_by_taker ON invitations (taken_by) WHERE taken_by IS NOT NULL;
CREATE INDEX invitations_by_contact ON invitations (contact_id) WHERE contact_id IS NOT NULL;
CREATE INDEX invitations_by_addressee ON invitations (sent_to) WHERE sent_to IS NOT NULL;
CREATE INDEX invitations_by_emailed_contact ON invitations (emailed_to) WHERE emailed_to IS NOT NULL;

CREATE TABLE exclusions (
    id BIGINT PRIMARY KEY DEFAULT next_id('exclusions'),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    reason TEXT COLLATE "C" NOT NULL,
    proposed_by BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    proposed_at BIGINT NOT NULL,
    settled_by BIGINT REFERENCES people (id) DEFERRABLE,
    settled_at BIGINT,
    is_confirmed BIGINT CHECK (is_confirmed IN (0, 1)),
    CHECK ((settled_at IS NULL) = (is_confirmed IS NULL))
);
CREATE UNIQUE INDEX exclusions_one_open ON exclusions (organisation_id) WHERE settled_at IS NULL;

CREATE TABLE amendments (
    id BIGINT PRIMARY KEY DEFAULT next_id('amendments'),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    field TEXT COLLATE "C" NOT NULL,
    was TEXT COLLATE "C" NOT NULL,
    becomes TEXT COLLATE "C" NOT NULL,
    proposed_by BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    proposed_at BIGINT NOT NULL,
    settled_by BIGINT REFERENCES people (id) DEFERRABLE,
    settled_at BIGINT,
    is_accepted BIGINT CHECK (is_accepted IN (0, 1)),
    reason TEXT COLLATE "C" NOT NULL DEFAULT '',
    CHECK ((settled_at IS NULL) = (is_accepted IS NULL))
);
CREATE UNIQUE INDEX amendments_one_open ON amendments (organisation_id, field)
    WHERE settled_at IS NULL;
CREATE INDEX amendments_by_organisation ON amendments (organisation_id, id);
CREATE INDEX amendments_by_person ON amendments (proposed_by);

CREATE TABLE uploads (
    id BIGINT PRIMARY KEY DEFAULT next_id('uploads'),
    file TEXT COLLATE "C" NOT NULL DEFAULT '',
    sent_by BIGINT REFERENCES people (id) DEFERRABLE,
    sent_at BIGINT NOT NULL,
    state TEXT COLLATE "C" NOT NULL CHECK (state IN ('sent', 'read', 'kept', 'dropped')),
    content TEXT COLLATE "C" NOT NULL DEFAULT '',
    organisations TEXT COLLATE "C" NOT NULL DEFAULT '[]',
    awaits_votes BIGINT NOT NULL DEFAULT 0 CHECK (awaits_votes IN (0, 1)),
    layout TEXT COLLATE "C" NOT NULL DEFAULT '{}',
    revision BIGINT NOT NULL DEFAULT 0,
    CHECK (content = '' OR state = 'read')
);
CREATE INDEX uploads_waiting ON uploads (id) WHERE state = 'sent';
CREATE INDEX uploads_undecided ON uploads (sent_at) WHERE state IN ('sent', 'read');
CREATE INDEX uploads_by_person ON uploads (sent_by);
CREATE INDEX uploads_awaiting_votes ON uploads (id) WHERE awaits_votes = 1;

CREATE TABLE card_words (
    stem TEXT COLLATE "C" NOT NULL,
    part BIGINT NOT NULL,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    PRIMARY KEY (organisation_id, stem, part)
);
CREATE INDEX card_words_by_stem ON card_words (stem, part DESC, organisation_id);

CREATE TABLE slips (
    slip TEXT COLLATE "C" NOT NULL,
    stem TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY (slip, stem)
);
CREATE INDEX slips_by_stem ON slips (stem);

CREATE TABLE changed_cards (
    organisation_id BIGINT PRIMARY KEY REFERENCES organisations (id) DEFERRABLE
);

CREATE TABLE searches (
    id BIGINT PRIMARY KEY DEFAULT next_id('searches'),
    person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    words TEXT COLLATE "C" NOT NULL,
    cluster_role TEXT COLLATE "C" NOT NULL,
    part BIGINT NOT NULL,
    page BIGINT NOT NULL DEFAULT 0,
    looked_at BIGINT NOT NULL,
    UNIQUE (person_id, words, cluster_role, part)
);
CREATE INDEX searches_by_person ON searches (person_id, looked_at);
CREATE INDEX searches_by_age ON searches (looked_at);

CREATE TABLE acquaintances (
    id BIGINT PRIMARY KEY DEFAULT next_id('acquaintances'),
    asker_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    from_organisation_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    words TEXT COLLATE "C" NOT NULL DEFAULT '',
    asked_at BIGINT NOT NULL,
    answered_by BIGINT REFERENCES people (id) DEFERRABLE,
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

CREATE TABLE agenda_items (
    id BIGINT PRIMARY KEY DEFAULT next_id('agenda_items'),
    meeting_id BIGINT NOT NULL,
    number BIGINT CHECK (number > 0),
    title TEXT COLLATE "C" NOT NULL CHECK (title <> ''),
    speaker TEXT COLLATE "C" NOT NULL DEFAULT '',
    minutes BIGINT NOT NULL DEFAULT 0 CHECK (minutes >= 0),
    is_added BIGINT NOT NULL DEFAULT 0 CHECK (is_added IN (0, 1)),
    reason TEXT COLLATE "C" NOT NULL DEFAULT '',
    UNIQUE (meeting_id, number)
);

CREATE TABLE meetings (
    id BIGINT PRIMARY KEY DEFAULT next_id('meetings'),
    ref TEXT COLLATE "C" NOT NULL UNIQUE,
    title TEXT COLLATE "C" NOT NULL,
    starts_at BIGINT NOT NULL,
    place TEXT COLLATE "C" NOT NULL DEFAULT '',
    link TEXT COLLATE "C" NOT NULL DEFAULT '',
    reply_by BIGINT NOT NULL,
    status TEXT COLLATE "C" NOT NULL CHECK (status IN ('announced', 'registration', 'closed', 'cancelled')),
    edition BIGINT NOT NULL DEFAULT 0,
    called_by BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    called_at BIGINT NOT NULL,
    opened_at BIGINT,
    settled_at BIGINT,
    settled_by BIGINT REFERENCES people (id) DEFERRABLE,
    reason TEXT COLLATE "C" NOT NULL DEFAULT '',
    minutes_year BIGINT,
    minutes_number BIGINT,
    current_item_id BIGINT REFERENCES agenda_items (id) DEFERRABLE,
    quorum TEXT COLLATE "C" NOT NULL DEFAULT 'gte_half',
    threshold TEXT COLLATE "C" NOT NULL DEFAULT 'majority',
    whole TEXT COLLATE "C" NOT NULL DEFAULT 'participating',
    decision_class TEXT COLLATE "C" NOT NULL DEFAULT 'advisory',
    notice_days BIGINT NOT NULL DEFAULT 0,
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

CREATE TABLE meeting_changes (
    meeting_id BIGINT NOT NULL REFERENCES meetings (id) DEFERRABLE,
    edition BIGINT NOT NULL,
    starts_at BIGINT NOT NULL,
    place TEXT COLLATE "C" NOT NULL,
    link TEXT COLLATE "C" NOT NULL,
    reply_by BIGINT NOT NULL,
    changed_at BIGINT NOT NULL,
    changed_by BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    PRIMARY KEY (meeting_id, edition)
);

CREATE TABLE meeting_roles (
    id BIGINT PRIMARY KEY DEFAULT next_id('meeting_roles'),
    meeting_id BIGINT NOT NULL REFERENCES meetings (id) DEFERRABLE,
    person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    role TEXT COLLATE "C" NOT NULL CHECK (role IN ('chair', 'minute_taker', 'teller', 'invited')),
    since BIGINT NOT NULL,
    given_by BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    ended_at BIGINT,
    min_level BIGINT NOT NULL DEFAULT 0
);
CREATE UNIQUE INDEX meeting_roles_once ON meeting_roles (meeting_id, person_id, role)
    WHERE ended_at IS NULL;
CREATE UNIQUE INDEX meeting_roles_one ON meeting_roles (meeting_id, role)
    WHERE ended_at IS NULL AND role IN ('chair', 'minute_taker');
CREATE INDEX meeting_roles_by_person ON meeting_roles (person_id) WHERE ended_at IS NULL;
CREATE INDEX meeting_roles_ever_held ON meeting_roles (person_id);

CREATE TABLE agenda_changes (
    id BIGINT PRIMARY KEY DEFAULT next_id('agenda_changes'),
    meeting_id BIGINT NOT NULL REFERENCES meetings (id) DEFERRABLE,
    agenda TEXT COLLATE "C" NOT NULL,
    changed_at BIGINT NOT NULL,
    changed_by BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    told_at BIGINT
);
CREATE INDEX agenda_changes_untold ON agenda_changes (meeting_id, id) WHERE told_at IS NULL;

CREATE TABLE materials (
    id BIGINT PRIMARY KEY DEFAULT next_id('materials'),
    meeting_id BIGINT REFERENCES meetings (id) DEFERRABLE,
    item_id BIGINT REFERENCES agenda_items (id) DEFERRABLE CHECK (item_id IS NULL OR meeting_id IS NOT NULL),
    removed_at BIGINT
);
CREATE INDEX materials_by_meeting ON materials (meeting_id);

CREATE TABLE material_editions (
    material_id BIGINT NOT NULL REFERENCES materials (id) DEFERRABLE,
    edition BIGINT NOT NULL CHECK (edition > 0),
    reference TEXT COLLATE "C" NOT NULL,
    name TEXT COLLATE "C" NOT NULL,
    note TEXT COLLATE "C" NOT NULL DEFAULT '',
    sent_at BIGINT NOT NULL,
    sent_by BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    told_at BIGINT,
    PRIMARY KEY (material_id, edition)
);

CREATE TABLE material_requests (
    meeting_id BIGINT NOT NULL REFERENCES meetings (id) DEFERRABLE,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    at BIGINT NOT NULL,
    PRIMARY KEY (meeting_id, organisation_id)
);

CREATE TABLE meeting_replies (
    id BIGINT PRIMARY KEY DEFAULT next_id('meeting_replies'),
    meeting_id BIGINT NOT NULL REFERENCES meetings (id) DEFERRABLE,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    answer TEXT COLLATE "C" NOT NULL CHECK (answer IN ('in_person', 'online', 'deputy', 'declined')),
    at BIGINT NOT NULL,
    superseded_at BIGINT,
    source TEXT COLLATE "C" NOT NULL DEFAULT ''
);
CREATE UNIQUE INDEX meeting_replies_one_stands ON meeting_replies (meeting_id, organisation_id)
    WHERE superseded_at IS NULL;
CREATE INDEX meeting_replies_by_person ON meeting_replies (person_id);

CREATE TABLE meeting_roll (
    meeting_id BIGINT NOT NULL REFERENCES meetings (id) DEFERRABLE,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    votes BIGINT NOT NULL CHECK (votes IN (0, 1)),
    PRIMARY KEY (meeting_id, organisation_id)
);

CREATE TABLE hall_codes (
    meeting_id BIGINT PRIMARY KEY REFERENCES meetings (id) DEFERRABLE,
    code TEXT COLLATE "C" NOT NULL CHECK (LENGTH(code) = 4),
    link TEXT COLLATE "C" NOT NULL UNIQUE
);

CREATE TABLE wrong_codes (
    person_id BIGINT PRIMARY KEY REFERENCES people (id) DEFERRABLE,
    many BIGINT NOT NULL,
    at BIGINT NOT NULL
);

CREATE TABLE ballots (
    id BIGINT PRIMARY KEY DEFAULT next_id('ballots'),
    number BIGINT UNIQUE,
    title TEXT COLLATE "C" NOT NULL,
    question TEXT COLLATE "C" NOT NULL,
    kind TEXT COLLATE "C" NOT NULL CHECK (kind IN ('for_against', 'single_choice', 'multiple_choice', 'election', 'ranked')),
    options TEXT COLLATE "C" NOT NULL,
    quorum TEXT COLLATE "C" NOT NULL,
    threshold TEXT COLLATE "C" NOT NULL,
    whole TEXT COLLATE "C" NOT NULL,
    decision_class TEXT COLLATE "C" NOT NULL,
    may_change BIGINT NOT NULL CHECK (may_change IN (0, 1)),
    opens_at BIGINT,
    closes_at BIGINT,
    run_off_of BIGINT UNIQUE REFERENCES ballots (id) DEFERRABLE,
    prepared_by TEXT COLLATE "C" NOT NULL,
    discarded_at BIGINT,
    called_at BIGINT,
    roll_hash TEXT COLLATE "C" NOT NULL DEFAULT '',
    eligible BIGINT NOT NULL DEFAULT 0,
    took_part BIGINT NOT NULL DEFAULT 0,
    closed_at BIGINT,
    verdict TEXT COLLATE "C" NOT NULL DEFAULT '',
    meeting_id BIGINT REFERENCES meetings (id) DEFERRABLE,
    agenda_item BIGINT CHECK ((agenda_item IS NULL) = (meeting_id IS NULL)),
    minutes_open BIGINT NOT NULL DEFAULT 0 CHECK (minutes_open >= 0),
    first_closes_at BIGINT,
    repeats BIGINT REFERENCES ballots (id) DEFERRABLE,
    seats BIGINT NOT NULL DEFAULT 1 CHECK (seats >= 0),
    max_marks BIGINT NOT NULL DEFAULT 1 CHECK (max_marks >= 1),
    procedure TEXT COLLATE "C" NOT NULL DEFAULT 'open' CHECK (procedure IN ('open', 'secret', 'paper', 'poll')),
    may_close_early BIGINT NOT NULL DEFAULT 0 CHECK (may_close_early IN (0, 1)),
    final_at BIGINT,
    file_sha256 TEXT COLLATE "C",
    verifiable_from BIGINT,
    stopped_at BIGINT,
    void_reason TEXT COLLATE "C",
    has_weaker_terms BIGINT NOT NULL DEFAULT 0 CHECK (has_weaker_terms IN (0, 1)),
    roll_changes TEXT COLLATE "C" NOT NULL DEFAULT '[]',
    subject_kind TEXT COLLATE "C",
    subject_id BIGINT,
    CHECK ((number IS NULL) = (roll_hash = '' OR procedure = 'poll')),
    CHECK (called_at IS NULL OR (opens_at IS NOT NULL AND discarded_at IS NULL)),
    CHECK (roll_hash = '' OR (called_at IS NOT NULL AND eligible > 0)),
    CHECK (closed_at IS NULL OR roll_hash <> ''),
    CHECK (verdict = '' OR closed_at IS NOT NULL),
    CHECK (final_at IS NULL OR verdict <> ''),
    CHECK (took_part <= eligible),
    CHECK (procedure IN ('open', 'poll') OR may_change = 0)
);
CREATE INDEX ballots_called ON ballots (opens_at, id) WHERE called_at IS NOT NULL;
CREATE INDEX ballots_prepared ON ballots (id) WHERE called_at IS NULL AND discarded_at IS NULL;
CREATE INDEX ballots_of_meeting ON ballots (meeting_id, agenda_item, id) WHERE meeting_id IS NOT NULL;
CREATE UNIQUE INDEX ballots_repeated_once ON ballots (repeats) WHERE repeats IS NOT NULL AND discarded_at IS NULL;
CREATE INDEX ballots_stopped ON ballots (stopped_at) WHERE stopped_at IS NOT NULL;
CREATE INDEX ballots_by_subject ON ballots (subject_kind, subject_id) WHERE subject_kind IS NOT NULL;

CREATE TABLE ballot_rolls (
    ballot_id BIGINT NOT NULL REFERENCES ballots (id) DEFERRABLE,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    name TEXT COLLATE "C",
    PRIMARY KEY (ballot_id, organisation_id)
);
CREATE INDEX ballot_rolls_by_organisation ON ballot_rolls (organisation_id, ballot_id);

CREATE TABLE votes (
    id BIGINT PRIMARY KEY DEFAULT next_id('votes'),
    ballot_id BIGINT NOT NULL,
    organisation_id BIGINT NOT NULL,
    version BIGINT NOT NULL,
    choice TEXT COLLATE "C" NOT NULL,
    ref TEXT COLLATE "C" NOT NULL,
    at BIGINT NOT NULL,
    superseded_at BIGINT,
    ground TEXT COLLATE "C" NOT NULL DEFAULT '' CHECK (ground IN ('', 'hand', 'paper', 'phone')),
    tracking_code TEXT COLLATE "C",
    salt TEXT COLLATE "C",
    UNIQUE (ballot_id, organisation_id, version),
    FOREIGN KEY (ballot_id, organisation_id) REFERENCES ballot_rolls (ballot_id, organisation_id) DEFERRABLE
);
CREATE INDEX votes_by_ref ON votes (ref, id);
CREATE UNIQUE INDEX votes_one_current ON votes (ballot_id, organisation_id)
    WHERE superseded_at IS NULL;
CREATE INDEX votes_by_tracking_code ON votes (tracking_code) WHERE tracking_code IS NOT NULL;

CREATE TABLE headcounts (
    ballot_id BIGINT PRIMARY KEY REFERENCES ballots (id) DEFERRABLE,
    votes_for BIGINT NOT NULL CHECK (votes_for >= 0),
    against BIGINT NOT NULL CHECK (against >= 0),
    abstained BIGINT NOT NULL CHECK (abstained >= 0),
    present BIGINT NOT NULL,
    ref TEXT COLLATE "C" NOT NULL,
    at BIGINT NOT NULL,
    CHECK (votes_for + against + abstained <= present)
);

CREATE TABLE dissents (
    id BIGINT PRIMARY KEY DEFAULT next_id('dissents'),
    ballot_id BIGINT NOT NULL,
    organisation_id BIGINT NOT NULL,
    text TEXT COLLATE "C" NOT NULL CHECK (text <> ''),
    ref TEXT COLLATE "C" NOT NULL,
    at BIGINT NOT NULL,
    superseded_at BIGINT,
    FOREIGN KEY (ballot_id, organisation_id) REFERENCES ballot_rolls (ballot_id, organisation_id) DEFERRABLE
);
CREATE UNIQUE INDEX dissents_one_stands ON dissents (ballot_id, organisation_id)
    WHERE superseded_at IS NULL;
CREATE INDEX dissents_by_ref ON dissents (ref, id);

CREATE TABLE ballots_taken_back (
    number BIGINT PRIMARY KEY,
    ballot_id BIGINT NOT NULL REFERENCES ballots (id) DEFERRABLE,
    roll_hash TEXT COLLATE "C" NOT NULL,
    opened_at BIGINT NOT NULL,
    at BIGINT NOT NULL,
    by_ref TEXT COLLATE "C" NOT NULL
);

CREATE TABLE ballots_given_back (
    ballot_id BIGINT PRIMARY KEY REFERENCES ballots (id) DEFERRABLE,
    meeting_id BIGINT NOT NULL REFERENCES meetings (id) DEFERRABLE,
    agenda_item BIGINT NOT NULL,
    minutes_open BIGINT NOT NULL
);
CREATE INDEX ballots_given_back_by_meeting ON ballots_given_back (meeting_id, agenda_item);

CREATE TABLE decisions (
    id BIGINT PRIMARY KEY DEFAULT next_id('decisions'),
    year BIGINT NOT NULL,
    number BIGINT NOT NULL,
    ballot_id BIGINT NOT NULL UNIQUE REFERENCES ballots (id) DEFERRABLE,
    decided_on TEXT COLLATE "C" NOT NULL,
    title TEXT COLLATE "C" NOT NULL,
    text TEXT COLLATE "C" NOT NULL,
    option_key TEXT COLLATE "C" NOT NULL DEFAULT '',
    option_title TEXT COLLATE "C" NOT NULL DEFAULT '',
    resolution TEXT COLLATE "C" NOT NULL DEFAULT '',
    UNIQUE (year, number)
);

CREATE TABLE minutes (
    meeting_id BIGINT PRIMARY KEY REFERENCES meetings (id) DEFERRABLE,
    body TEXT COLLATE "C" NOT NULL CHECK (body IN ('assembly', 'founders', 'council', 'group')),
    chair TEXT COLLATE "C" NOT NULL DEFAULT '',
    secretary TEXT COLLATE "C" NOT NULL DEFAULT '',
    counted TEXT COLLATE "C" NOT NULL DEFAULT '',
    is_brief BIGINT NOT NULL DEFAULT 0 CHECK (is_brief IN (0, 1)),
    year BIGINT,
    number BIGINT,
    approved_at BIGINT,
    approved_by BIGINT REFERENCES people (id) DEFERRABLE,
    russian TEXT COLLATE "C" NOT NULL DEFAULT '',
    english TEXT COLLATE "C" NOT NULL DEFAULT '',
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

CREATE TABLE minutes_texts (
    id BIGINT PRIMARY KEY DEFAULT next_id('minutes_texts'),
    meeting_id BIGINT NOT NULL REFERENCES meetings (id) DEFERRABLE,
    item BIGINT NOT NULL,
    part TEXT COLLATE "C" NOT NULL CHECK (part IN ('heard', 'spoke', 'resolved')),
    text TEXT COLLATE "C" NOT NULL,
    written_by BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    at BIGINT NOT NULL
);
CREATE INDEX minutes_texts_by_place ON minutes_texts (meeting_id, item, part, id);
CREATE INDEX minutes_texts_by_person ON minutes_texts (written_by);

CREATE TABLE minutes_files (
    id BIGINT PRIMARY KEY DEFAULT next_id('minutes_files'),
    meeting_id BIGINT NOT NULL REFERENCES meetings (id) DEFERRABLE,
    kind TEXT COLLATE "C" NOT NULL CHECK (kind IN ('drawn', 'corrected', 'signed')),
    reference TEXT COLLATE "C" NOT NULL,
    given_by BIGINT REFERENCES people (id) DEFERRABLE,
    at BIGINT NOT NULL,
    dropped_at BIGINT
);
CREATE INDEX minutes_files_by_meeting ON minutes_files (meeting_id, id);
CREATE INDEX minutes_files_by_person ON minutes_files (given_by);

CREATE TABLE minutes_corrections (
    id BIGINT PRIMARY KEY DEFAULT next_id('minutes_corrections'),
    meeting_id BIGINT NOT NULL REFERENCES meetings (id) DEFERRABLE,
    text TEXT COLLATE "C" NOT NULL CHECK (text <> ''),
    written_by BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    at BIGINT NOT NULL
);
CREATE INDEX minutes_corrections_by_meeting ON minutes_corrections (meeting_id, id);
CREATE INDEX minutes_corrections_by_person ON minutes_corrections (written_by);

CREATE TABLE assignments (
    id BIGINT PRIMARY KEY DEFAULT next_id('assignments'),
    meeting_id BIGINT REFERENCES meetings (id) DEFERRABLE,
    item BIGINT NOT NULL DEFAULT 0,
    ballot_id BIGINT REFERENCES ballots (id) DEFERRABLE,
    organisation_id BIGINT REFERENCES organisations (id) DEFERRABLE,
    text TEXT COLLATE "C" NOT NULL CHECK (text <> ''),
    due TEXT COLLATE "C" NOT NULL,
    given_by BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    given_at BIGINT NOT NULL,
    told_at BIGINT,
    state TEXT COLLATE "C" NOT NULL DEFAULT 'open' CHECK (state IN ('open', 'done', 'dropped')),
    settled_at BIGINT,
    settled_by BIGINT REFERENCES people (id) DEFERRABLE,
    given_to BIGINT REFERENCES people (id) DEFERRABLE,
    CHECK ((settled_at IS NULL) = (state = 'open'))
);
CREATE INDEX assignments_open ON assignments (due, id) WHERE state = 'open';
CREATE INDEX assignments_by_meeting ON assignments (meeting_id, id);
CREATE INDEX assignments_by_organisation ON assignments (organisation_id) WHERE state = 'open';
CREATE INDEX assignments_by_person ON assignments (given_to);

CREATE TABLE projects (
    id BIGINT PRIMARY KEY DEFAULT next_id('projects'),
    lead_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    title TEXT COLLATE "C" NOT NULL CHECK (title <> ''),
    goal TEXT COLLATE "C" NOT NULL,
    stage TEXT COLLATE "C" NOT NULL DEFAULT 'idea' CHECK (stage IN ('idea', 'development', 'pilot', 'production', 'closed')),
    budget TEXT COLLATE "C",
    starts_on TEXT COLLATE "C",
    ends_on TEXT COLLATE "C",
    result TEXT COLLATE "C",
    needs TEXT COLLATE "C",
    priority BIGINT CHECK (priority > 0),
    CHECK (starts_on <= ends_on)
);
CREATE INDEX projects_by_lead ON projects (lead_id);

CREATE TABLE milestones (
    id BIGINT PRIMARY KEY DEFAULT next_id('milestones'),
    code TEXT COLLATE "C" NOT NULL DEFAULT '',
    title TEXT COLLATE "C" NOT NULL DEFAULT '',
    yields TEXT COLLATE "C" NOT NULL DEFAULT '',
    phase TEXT COLLATE "C" NOT NULL CHECK (phase IN ('initiation', 'assembly', 'strategy', 'legal_form', 'agreement', 'formalisation')),
    due TEXT COLLATE "C" NOT NULL,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    offsets TEXT COLLATE "C" NOT NULL DEFAULT '',
    status TEXT COLLATE "C" NOT NULL CHECK (status IN ('planned', 'in_progress', 'postponed', 'reported', 'done', 'cancelled')),
    done_on TEXT COLLATE "C",
    remind_at BIGINT,
    project_id BIGINT REFERENCES projects (id) DEFERRABLE,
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
CREATE INDEX milestones_by_project ON milestones (project_id);

CREATE TABLE milestone_needs (
    milestone_id BIGINT NOT NULL REFERENCES milestones (id) DEFERRABLE,
    needs_id BIGINT NOT NULL REFERENCES milestones (id) DEFERRABLE,
    PRIMARY KEY (milestone_id, needs_id),
    CHECK (milestone_id <> needs_id)
);

CREATE TABLE milestone_reports (
    id BIGINT PRIMARY KEY DEFAULT next_id('milestone_reports'),
    milestone_id BIGINT NOT NULL REFERENCES milestones (id) DEFERRABLE,
    kind TEXT COLLATE "C" NOT NULL CHECK (kind IN ('added', 'started', 'assigned', 'reopened', 'cancelled', 'done', 'problem', 'postponement')),
    by_person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    at BIGINT NOT NULL,
    note TEXT COLLATE "C" NOT NULL DEFAULT '',
    file TEXT COLLATE "C" NOT NULL DEFAULT '',
    was_due TEXT COLLATE "C",
    new_due TEXT COLLATE "C",
    settled_at BIGINT,
    settled_by BIGINT REFERENCES people (id) DEFERRABLE,
    is_accepted BIGINT CHECK (is_accepted IN (0, 1)),
    answer TEXT COLLATE "C" NOT NULL DEFAULT '',
    organisation_id BIGINT REFERENCES organisations (id) DEFERRABLE,
    source TEXT COLLATE "C" NOT NULL DEFAULT '',
    CHECK ((settled_at IS NULL) = (is_accepted IS NULL)),
    CHECK ((kind = 'postponement') = (new_due IS NOT NULL))
);
CREATE UNIQUE INDEX milestone_reports_one_waiting ON milestone_reports (milestone_id, kind)
    WHERE settled_at IS NULL;
CREATE INDEX milestone_reports_of ON milestone_reports (milestone_id, id);
CREATE INDEX milestone_reports_waiting ON milestone_reports (id) WHERE settled_at IS NULL;
CREATE INDEX milestone_reports_by_person ON milestone_reports (by_person_id, id);

CREATE TABLE announcements (
    id BIGINT PRIMARY KEY DEFAULT next_id('announcements'),
    written_by BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    written_at BIGINT NOT NULL,
    html TEXT COLLATE "C" NOT NULL,
    file TEXT COLLATE "C" NOT NULL DEFAULT '',
    audience TEXT COLLATE "C" NOT NULL DEFAULT '' CHECK (audience IN ('', 'everybody', 'role', 'chosen')),
    cluster_role TEXT COLLATE "C" NOT NULL DEFAULT '',
    version BIGINT NOT NULL DEFAULT 1,
    state TEXT COLLATE "C" NOT NULL CHECK (state IN ('composed', 'planned', 'sent', 'withdrawn', 'dropped')),
    due_at BIGINT,
    sent_at BIGINT,
    sent_by BIGINT REFERENCES people (id) DEFERRABLE,
    withdrawn_at BIGINT,
    importance TEXT COLLATE "C" NOT NULL DEFAULT 'normal' CHECK (importance IN ('normal', 'urgent')),
    topic TEXT COLLATE "C" NOT NULL DEFAULT 'general' CHECK (topic IN ('general', 'events', 'projects')),
    opens_at BIGINT,
    asks_acknowledgement BIGINT NOT NULL DEFAULT 0 CHECK (asks_acknowledgement IN (0, 1)),
    paused_at BIGINT,
    paused_why TEXT COLLATE "C" NOT NULL DEFAULT '' CHECK (paused_why IN ('', 'asked', 'refused')),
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

CREATE TABLE announcement_organisations (
    announcement_id BIGINT NOT NULL REFERENCES announcements (id) DEFERRABLE,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    source TEXT COLLATE "C" NOT NULL DEFAULT '',
    PRIMARY KEY (announcement_id, organisation_id)
);

CREATE TABLE announcement_messages (
    person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    message_id BIGINT NOT NULL,
    announcement_id BIGINT NOT NULL REFERENCES announcements (id) DEFERRABLE,
    written TEXT COLLATE "C" NOT NULL,
    at BIGINT NOT NULL,
    PRIMARY KEY (person_id, message_id)
);
CREATE INDEX announcement_messages_by_announcement ON announcement_messages (announcement_id);

CREATE TABLE chats (
    person_id BIGINT PRIMARY KEY REFERENCES people (id) DEFERRABLE,
    title TEXT COLLATE "C" NOT NULL,
    kind TEXT COLLATE "C" NOT NULL CHECK (kind IN ('group', 'channel')),
    status TEXT COLLATE "C" NOT NULL CHECK (status IN ('offered', 'linked', 'declined', 'left')),
    changed_at BIGINT NOT NULL,
    brought_by BIGINT REFERENCES people (id) DEFERRABLE
);
CREATE INDEX chats_linked ON chats (title, person_id) WHERE status = 'linked';
CREATE INDEX chats_offered ON chats (changed_at, person_id) WHERE status = 'offered';

CREATE TABLE announcement_chats (
    announcement_id BIGINT NOT NULL REFERENCES announcements (id) DEFERRABLE,
    person_id BIGINT NOT NULL REFERENCES chats (person_id) DEFERRABLE,
    PRIMARY KEY (announcement_id, person_id)
);

CREATE TABLE corrections (
    id BIGINT PRIMARY KEY DEFAULT next_id('corrections'),
    announcement_id BIGINT NOT NULL REFERENCES announcements (id) DEFERRABLE,
    based_on BIGINT NOT NULL,
    html TEXT COLLATE "C" NOT NULL,
    written_by BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    written_at BIGINT NOT NULL,
    made_by BIGINT REFERENCES people (id) DEFERRABLE,
    made_at BIGINT,
    replaced TEXT COLLATE "C" NOT NULL DEFAULT '',
    message_id BIGINT,
    CHECK ((made_at IS NULL) = (made_by IS NULL))
);
CREATE UNIQUE INDEX corrections_made ON corrections (announcement_id, based_on)
    WHERE made_at IS NOT NULL;
CREATE INDEX corrections_by_writer ON corrections (written_by, id);

CREATE TABLE acknowledgements (
    announcement_id BIGINT NOT NULL REFERENCES announcements (id) DEFERRABLE,
    person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    at BIGINT NOT NULL,
    PRIMARY KEY (announcement_id, person_id)
);
CREATE INDEX acknowledgements_by_person ON acknowledgements (person_id, announcement_id);

CREATE TABLE told_otherwise (
    announcement_id BIGINT NOT NULL REFERENCES announcements (id) DEFERRABLE,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    source TEXT COLLATE "C" NOT NULL CHECK (source <> ''),
    at BIGINT NOT NULL,
    by_person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    PRIMARY KEY (announcement_id, organisation_id)
);

CREATE TABLE muted_topics (
    person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    topic TEXT COLLATE "C" NOT NULL CHECK (topic IN ('general', 'events', 'projects')),
    PRIMARY KEY (person_id, topic)
);

CREATE TABLE inquiries (
    id BIGINT PRIMARY KEY DEFAULT next_id('inquiries'),
    person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    organisation TEXT COLLATE "C" NOT NULL,
    text TEXT COLLATE "C" NOT NULL,
    asked_at BIGINT NOT NULL,
    answered_at BIGINT,
    kind TEXT COLLATE "C" NOT NULL DEFAULT '',
    subject_id BIGINT NOT NULL DEFAULT 0,
    quoted TEXT COLLATE "C" NOT NULL DEFAULT '',
    letter TEXT COLLATE "C" NOT NULL DEFAULT '',
    letter_subject TEXT COLLATE "C" NOT NULL DEFAULT '',
    files TEXT COLLATE "C" NOT NULL DEFAULT '',
    is_unverified BIGINT NOT NULL DEFAULT 0 CHECK (is_unverified IN (0, 1)),
    full_text_file TEXT COLLATE "C"
);
CREATE INDEX inquiries_by_person ON inquiries (person_id);
CREATE INDEX inquiries_unanswered ON inquiries (id) WHERE answered_at IS NULL;

CREATE TABLE inquiry_answers (
    id BIGINT PRIMARY KEY DEFAULT next_id('inquiry_answers'),
    inquiry_id BIGINT NOT NULL REFERENCES inquiries (id) DEFERRABLE,
    answered_by BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    text TEXT COLLATE "C" NOT NULL,
    answered_at BIGINT NOT NULL
);
CREATE INDEX inquiry_answers_by_inquiry ON inquiry_answers (inquiry_id);
CREATE INDEX inquiry_answers_by_person ON inquiry_answers (answered_by);

CREATE TABLE unaddressed (
    id BIGINT PRIMARY KEY DEFAULT next_id('unaddressed'),
    person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    text TEXT COLLATE "C" NOT NULL,
    written_at BIGINT NOT NULL,
    inquiry_id BIGINT REFERENCES inquiries (id) DEFERRABLE,
    messages TEXT COLLATE "C" NOT NULL DEFAULT '{}',
    announcement_id BIGINT REFERENCES announcements (id) DEFERRABLE,
    speakers TEXT COLLATE "C" NOT NULL DEFAULT '{}'
);
CREATE INDEX unaddressed_by_person ON unaddressed (person_id, written_at);
CREATE INDEX unaddressed_by_time ON unaddressed (written_at);

CREATE TABLE inbox (
    bot_id BIGINT NOT NULL,
    update_id BIGINT NOT NULL,
    seen_at BIGINT NOT NULL,
    fault TEXT COLLATE "C" NOT NULL DEFAULT '',
    PRIMARY KEY (bot_id, update_id)
);
CREATE INDEX inbox_by_age ON inbox (seen_at);

CREATE TABLE drafts (
    person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    form TEXT COLLATE "C" NOT NULL,
    subject BIGINT NOT NULL,
    step TEXT COLLATE "C" NOT NULL,
    answers TEXT COLLATE "C" NOT NULL,
    version BIGINT NOT NULL,
    is_open BIGINT NOT NULL CHECK (is_open IN (0, 1)),
    changed_at BIGINT NOT NULL,
    interrupted BIGINT NOT NULL DEFAULT 0,
    messages TEXT COLLATE "C" NOT NULL DEFAULT '{}',
    given TEXT COLLATE "C" NOT NULL DEFAULT '{}',
    PRIMARY KEY (person_id, form, subject)
);
CREATE UNIQUE INDEX drafts_one_open ON drafts (person_id) WHERE is_open = 1;

CREATE TABLE sent_messages (
    person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    message_id BIGINT NOT NULL,
    form TEXT COLLATE "C" NOT NULL,
    subject BIGINT NOT NULL,
    sent_at BIGINT NOT NULL,
    PRIMARY KEY (person_id, message_id)
);
CREATE INDEX sent_messages_by_age ON sent_messages (sent_at);

CREATE TABLE live_cards (
    id BIGINT PRIMARY KEY DEFAULT next_id('live_cards'),
    person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    message_id BIGINT NOT NULL,
    press TEXT COLLATE "C" NOT NULL,
    shown TEXT COLLATE "C" NOT NULL,
    is_bare BIGINT NOT NULL DEFAULT 0 CHECK (is_bare IN (0, 1)),
    opened_at BIGINT NOT NULL,
    is_asleep BIGINT NOT NULL DEFAULT 0 CHECK (is_asleep IN (0, 1)),
    UNIQUE (person_id, message_id),
    UNIQUE (person_id, press)
);
CREATE INDEX live_cards_asleep ON live_cards (press) WHERE is_asleep = 1;
CREATE INDEX live_cards_asleep_by_age ON live_cards (opened_at) WHERE is_asleep = 1;

CREATE TABLE deliveries (
    id BIGINT PRIMARY KEY DEFAULT next_id('deliveries'),
    person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    of_person_id BIGINT REFERENCES people (id) DEFERRABLE,
    kind TEXT COLLATE "C" NOT NULL,
    about TEXT COLLATE "C" NOT NULL,
    policy TEXT COLLATE "C" NOT NULL CHECK (policy IN ('must', 'once')),
    body TEXT COLLATE "C" NOT NULL,
    state TEXT COLLATE "C" NOT NULL CHECK (state IN ('ready', 'sending', 'sent', 'unknown', 'failed', 'quarantined', 'cancelled', 'expired')),
    created_at BIGINT NOT NULL,
    due_at BIGINT NOT NULL,
    not_before BIGINT NOT NULL,
    expires_at BIGINT,
    leased_until BIGINT,
    maybe BIGINT NOT NULL DEFAULT 0,
    tries BIGINT NOT NULL DEFAULT 0,
    message_id BIGINT,
    settled_at BIGINT,
    why TEXT COLLATE "C" NOT NULL DEFAULT '',
    campaign_id BIGINT REFERENCES announcements (id) DEFERRABLE,
    edits BIGINT,
    lane BIGINT NOT NULL DEFAULT 0 CHECK (lane IN (0, 1, 2)),
    follows BIGINT REFERENCES announcements (id) DEFERRABLE,
    removes BIGINT NOT NULL DEFAULT 0 CHECK (removes IN (0, 1)),
    carries BIGINT NOT NULL DEFAULT 0,
    held_lane BIGINT,
    channel TEXT COLLATE "C" NOT NULL DEFAULT '',
    door TEXT COLLATE "C" NOT NULL DEFAULT '',
    min_level BIGINT NOT NULL DEFAULT 0,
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

CREATE TABLE attempts (
    id BIGINT PRIMARY KEY DEFAULT next_id('attempts'),
    delivery_id BIGINT NOT NULL REFERENCES deliveries (id) ON DELETE CASCADE DEFERRABLE,
    started_at BIGINT NOT NULL,
    ended_at BIGINT,
    outcome TEXT COLLATE "C" NOT NULL DEFAULT '',
    detail TEXT COLLATE "C" NOT NULL DEFAULT ''
);
CREATE INDEX attempts_by_delivery ON attempts (delivery_id, id);
CREATE INDEX attempts_by_end ON attempts (ended_at) WHERE ended_at IS NOT NULL;

CREATE TABLE delivery_messages (
    delivery_id BIGINT NOT NULL REFERENCES deliveries (id) ON DELETE CASCADE DEFERRABLE,
    message_id BIGINT NOT NULL,
    sent_at BIGINT NOT NULL,
    PRIMARY KEY (delivery_id, message_id)
);

CREATE TABLE due_work (
    id BIGINT PRIMARY KEY DEFAULT next_id('due_work'),
    kind TEXT COLLATE "C" NOT NULL,
    about TEXT COLLATE "C" NOT NULL,
    due_at BIGINT NOT NULL,
    not_before BIGINT NOT NULL,
    state TEXT COLLATE "C" NOT NULL CHECK (state IN ('waiting', 'done', 'dropped', 'failed')),
    tries BIGINT NOT NULL DEFAULT 0,
    settled_at BIGINT,
    UNIQUE (kind, about),
    CHECK ((settled_at IS NULL) = (state = 'waiting'))
);
CREATE INDEX due_work_waiting ON due_work (not_before, id) WHERE state = 'waiting';

CREATE TABLE hand_reminders (
    matter TEXT COLLATE "C" NOT NULL,
    subject BIGINT NOT NULL,
    at BIGINT NOT NULL,
    PRIMARY KEY (matter, subject)
);

CREATE TABLE files (
    id BIGINT PRIMARY KEY DEFAULT next_id('files'),
    reference TEXT COLLATE "C" NOT NULL UNIQUE,
    state TEXT COLLATE "C" NOT NULL CHECK (state IN ('awaited', 'kept', 'lost')),
    name TEXT COLLATE "C" NOT NULL,
    size BIGINT NOT NULL,
    sha256 TEXT COLLATE "C" NOT NULL DEFAULT '',
    owner_id BIGINT REFERENCES people (id) DEFERRABLE,
    at BIGINT NOT NULL,
    not_before BIGINT NOT NULL,
    is_unverified BIGINT NOT NULL DEFAULT 0 CHECK (is_unverified IN (0, 1)),
    is_from_outsider BIGINT NOT NULL DEFAULT 0 CHECK (is_from_outsider IN (0, 1)),
    CHECK ((state = 'kept') = (sha256 <> ''))
);
CREATE INDEX files_awaited ON files (not_before) WHERE state = 'awaited';
CREATE INDEX files_by_owner ON files (owner_id) WHERE owner_id IS NOT NULL;
CREATE INDEX files_by_sha256 ON files (sha256);
CREATE INDEX files_from_outsiders ON files (is_from_outsider, at);

-- With SQLite, these are in the data folder. Most files are already compressed.
CREATE TABLE file_contents (
    sha256 TEXT COLLATE "C" PRIMARY KEY,
    content BYTEA NOT NULL
);
ALTER TABLE file_contents ALTER content SET STORAGE EXTERNAL;

CREATE TABLE file_refs (
    file_id BIGINT NOT NULL REFERENCES files (id) ON DELETE CASCADE DEFERRABLE,
    channel TEXT COLLATE "C" NOT NULL,
    ref TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY (file_id, channel)
);

CREATE TABLE journal (
    id BIGINT PRIMARY KEY,
    entry TEXT COLLATE "C" NOT NULL,
    previous TEXT COLLATE "C" NOT NULL,
    hash TEXT COLLATE "C" NOT NULL UNIQUE,
    ballot_id BIGINT GENERATED ALWAYS AS (NULLIF(CAST(substring(entry FROM '"ballot":([0-9]+)') AS BIGINT), 0)) STORED,
    meeting_id BIGINT GENERATED ALWAYS AS (NULLIF(CAST(substring(entry FROM '"meeting":([0-9]+)') AS BIGINT), 0)) STORED
);
CREATE INDEX journal_by_ballot ON journal (ballot_id) WHERE ballot_id IS NOT NULL;
CREATE INDEX journal_by_meeting ON journal (meeting_id) WHERE meeting_id IS NOT NULL;

CREATE TABLE counters (
    name TEXT COLLATE "C" PRIMARY KEY,
    value BIGINT NOT NULL
);

CREATE TABLE owed_replies (
    chat_id BIGINT NOT NULL PRIMARY KEY,
    update_id BIGINT NOT NULL,
    language TEXT COLLATE "C" NOT NULL
);

CREATE TABLE attendance (
    id BIGINT PRIMARY KEY DEFAULT next_id('attendance'),
    meeting_id BIGINT NOT NULL REFERENCES meetings (id) DEFERRABLE,
    organisation_id BIGINT,
    person_id BIGINT REFERENCES people (id) DEFERRABLE,
    registered_by BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    mode TEXT COLLATE "C" NOT NULL CHECK (mode IN ('in_person', 'online')),
    authority TEXT COLLATE "C" NOT NULL CHECK (authority IN ('head', 'proxy', 'contact')),
    proxy_number TEXT COLLATE "C",
    proxy_date TEXT COLLATE "C",
    proxy_until TEXT COLLATE "C",
    at BIGINT NOT NULL,
    withdrawn_at BIGINT,
    name TEXT COLLATE "C",
    position TEXT COLLATE "C",
    CHECK (person_id IS NULL OR (name IS NULL AND position IS NULL)),
    FOREIGN KEY (meeting_id, organisation_id) REFERENCES meeting_roll (meeting_id, organisation_id) DEFERRABLE
);
CREATE UNIQUE INDEX attendance_once ON attendance (meeting_id, organisation_id) WHERE withdrawn_at IS NULL;
CREATE INDEX attendance_by_person ON attendance (person_id);
CREATE INDEX attendance_by_name ON attendance (name) WHERE name IS NOT NULL;
CREATE INDEX attendance_of_meeting ON attendance (meeting_id, organisation_id);

CREATE TABLE minutes_snapshots (
    meeting_id BIGINT NOT NULL REFERENCES minutes (meeting_id) DEFERRABLE,
    language TEXT COLLATE "C" NOT NULL,
    report TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY (meeting_id, language)
);

CREATE TABLE link_codes (
    id BIGINT PRIMARY KEY DEFAULT next_id('link_codes'),
    requester_id BIGINT NOT NULL REFERENCES identities (id) ON DELETE CASCADE DEFERRABLE,
    recipient_id BIGINT NOT NULL REFERENCES identities (id) ON DELETE CASCADE DEFERRABLE,
    sha256 TEXT COLLATE "C" NOT NULL,
    attempts_left BIGINT NOT NULL,
    made_at BIGINT NOT NULL
);
CREATE INDEX link_codes_by_requester ON link_codes (requester_id);
CREATE INDEX link_codes_by_recipient ON link_codes (recipient_id);

CREATE TABLE rate_limit_events (
    id BIGINT PRIMARY KEY DEFAULT next_id('rate_limit_events'),
    kind TEXT COLLATE "C" NOT NULL,
    address_hash TEXT COLLATE "C" NOT NULL,
    counts_until BIGINT NOT NULL
);
CREATE INDEX rate_limit_events_by_address ON rate_limit_events (kind, address_hash, counts_until);
CREATE INDEX rate_limit_events_by_age ON rate_limit_events (counts_until);

CREATE TABLE former_details (
    id BIGINT PRIMARY KEY DEFAULT next_id('former_details'),
    person_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    value TEXT COLLATE "C" NOT NULL,
    UNIQUE (person_id, value)
);

CREATE TABLE cluster_settings (
    id BIGINT PRIMARY KEY CHECK (id = 1),
    requires_identifiers BIGINT NOT NULL DEFAULT 1 CHECK (requires_identifiers IN (0, 1)),
    quorum TEXT COLLATE "C" NOT NULL DEFAULT 'gte_half',
    threshold TEXT COLLATE "C" NOT NULL DEFAULT 'majority',
    whole TEXT COLLATE "C" NOT NULL DEFAULT 'participating',
    decision_class TEXT COLLATE "C" NOT NULL DEFAULT 'advisory',
    notice_days BIGINT NOT NULL DEFAULT 14 CHECK (notice_days >= 0),
    min_share_percent BIGINT NOT NULL DEFAULT 20 CHECK (min_share_percent BETWEEN 0 AND 100),
    min_industrial BIGINT NOT NULL DEFAULT 10 CHECK (min_industrial >= 0),
    benchmarks_checked_on TEXT COLLATE "C",
    cluster_type TEXT COLLATE "C" CHECK (cluster_type IN ('industrial', 'innovative', 'regional')),
    specialisation TEXT COLLATE "C",
    specialised_organisation TEXT COLLATE "C",
    registration_number TEXT COLLATE "C",
    council_ballot_id BIGINT REFERENCES ballots (id) DEFERRABLE
);

CREATE TABLE proposals (
    id BIGINT PRIMARY KEY DEFAULT next_id('proposals'),
    act TEXT COLLATE "C" NOT NULL,
    organisation_id BIGINT REFERENCES organisations (id) DEFERRABLE,
    application_id BIGINT REFERENCES applications (id) DEFERRABLE,
    reason TEXT COLLATE "C" NOT NULL DEFAULT '',
    proposed_by BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    proposed_at BIGINT NOT NULL,
    takes_effect_at BIGINT,
    settled_by BIGINT REFERENCES people (id) DEFERRABLE,
    settled_at BIGINT,
    is_confirmed BIGINT CHECK (is_confirmed IN (0, 1)),
    person_id BIGINT REFERENCES people (id) DEFERRABLE,
    ballot_id BIGINT REFERENCES ballots (id) DEFERRABLE,
    terms TEXT COLLATE "C" NOT NULL DEFAULT '{}',
    CHECK ((settled_at IS NULL) = (is_confirmed IS NULL)),
    CHECK ((act = 'mandate') = (application_id IS NOT NULL)),
    CHECK ((act IN ('organiser', 'rules', 'ballot')) = (organisation_id IS NULL)),
    CHECK ((act IN ('organiser', 'dismissal')) = (person_id IS NOT NULL)),
    CHECK ((act = 'ballot') = (ballot_id IS NOT NULL))
);
CREATE UNIQUE INDEX proposals_one_open
    ON proposals (COALESCE(organisation_id, 0), act, COALESCE(person_id, ballot_id, 0)) WHERE settled_at IS NULL;
CREATE INDEX proposals_open ON proposals (id) WHERE settled_at IS NULL;
CREATE INDEX proposals_by_organisation ON proposals (organisation_id);
CREATE INDEX proposals_by_application ON proposals (application_id) WHERE application_id IS NOT NULL;
CREATE INDEX proposals_by_ballot ON proposals (ballot_id) WHERE ballot_id IS NOT NULL;
CREATE INDEX proposals_applied ON proposals (settled_at) WHERE is_confirmed = 1;

CREATE TABLE contact_emails (
    contact_id BIGINT PRIMARY KEY REFERENCES representatives (id) DEFERRABLE,
    proposal_id BIGINT REFERENCES proposals (id) DEFERRABLE,
    invitation_id BIGINT UNIQUE REFERENCES invitations (id) DEFERRABLE,
    code TEXT COLLATE "C",
    is_stopped BIGINT NOT NULL DEFAULT 0 CHECK (is_stopped IN (0, 1)),
    CHECK ((invitation_id IS NULL) = (code IS NULL))
);

CREATE TABLE text_targets (
    person_id BIGINT NOT NULL PRIMARY KEY REFERENCES people (id) DEFERRABLE,
    press TEXT COLLATE "C" NOT NULL
);

CREATE TABLE secret_votes (
    ballot_id BIGINT PRIMARY KEY REFERENCES ballots (id) DEFERRABLE,
    choices TEXT COLLATE "C" NOT NULL
);

CREATE TABLE paper_counts (
    ballot_id BIGINT PRIMARY KEY REFERENCES ballots (id) DEFERRABLE,
    issued BIGINT NOT NULL,
    invalid BIGINT NOT NULL CHECK (invalid BETWEEN 0 AND issued),
    totals TEXT COLLATE "C" NOT NULL,
    ref TEXT COLLATE "C" NOT NULL,
    at BIGINT NOT NULL
);

CREATE TABLE ballot_files (
    ballot_id BIGINT PRIMARY KEY REFERENCES ballots (id) DEFERRABLE,
    content TEXT COLLATE "C" NOT NULL
);

CREATE TABLE staff_entries (
    id BIGINT PRIMARY KEY DEFAULT next_id('staff_entries'),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    kind TEXT COLLATE "C" NOT NULL CHECK (kind IN ('vote', 'check_in', 'removal')),
    meeting_id BIGINT REFERENCES meetings (id) DEFERRABLE,
    vote_id BIGINT UNIQUE REFERENCES votes (id) DEFERRABLE,
    author_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    at BIGINT NOT NULL,
    was_notified BIGINT NOT NULL CHECK (was_notified IN (0, 1)),
    state TEXT COLLATE "C" NOT NULL DEFAULT 'open' CHECK (state IN ('open', 'confirmed', 'disputed')),
    answered_by BIGINT REFERENCES people (id) DEFERRABLE,
    CHECK ((vote_id IS NOT NULL) = (kind = 'vote')),
    CHECK (kind = 'vote' OR meeting_id IS NOT NULL),
    CHECK ((answered_by IS NULL) = (state = 'open'))
);
CREATE INDEX staff_entries_of_meeting ON staff_entries (meeting_id, organisation_id);
CREATE INDEX staff_entries_of_organisation ON staff_entries (organisation_id);
CREATE INDEX staff_entries_by_author ON staff_entries (author_id);
CREATE INDEX staff_entries_by_answerer ON staff_entries (answered_by);

CREATE TABLE result_reviews (
    ballot_id BIGINT PRIMARY KEY REFERENCES ballots (id) DEFERRABLE,
    state TEXT COLLATE "C" NOT NULL CHECK (state IN ('waiting', 'blocked', 'agreed', 'confirmed', 'upheld', 'repeated', 'alone')),
    due_at BIGINT,
    authors TEXT COLLATE "C" NOT NULL,
    not_notified TEXT COLLATE "C" NOT NULL,
    names TEXT COLLATE "C" NOT NULL,
    reviewer_id BIGINT REFERENCES people (id) DEFERRABLE,
    reason TEXT COLLATE "C"
);
CREATE INDEX result_reviews_by_state ON result_reviews (state);
CREATE INDEX result_reviews_by_reviewer ON result_reviews (reviewer_id);

CREATE TABLE links (
    id BIGINT PRIMARY KEY DEFAULT next_id('links'),
    supplier_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    customer_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    kind TEXT COLLATE "C" NOT NULL CHECK (kind IN ('supply', 'service', 'rnd', 'clinical', 'training', 'sales', 'infrastructure', 'finance')),
    subject TEXT COLLATE "C" NOT NULL,
    is_active BIGINT NOT NULL CHECK (is_active IN (0, 1)),
    state TEXT COLLATE "C" NOT NULL CHECK (state IN ('proposed', 'confirmed', 'declined', 'ended')),
    awaited_id BIGINT CHECK (awaited_id IN (supplier_id, customer_id)),
    stated_by BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    stated_at BIGINT NOT NULL,
    is_confirmed_on_behalf BIGINT NOT NULL DEFAULT 0 CHECK (is_confirmed_on_behalf IN (0, 1)),
    contract_number TEXT COLLATE "C",
    contract_date TEXT COLLATE "C",
    version BIGINT NOT NULL DEFAULT 1,
    CHECK (supplier_id <> customer_id),
    CHECK (state <> 'proposed' OR awaited_id IS NOT NULL),
    CHECK (awaited_id IS NULL OR state = 'proposed' OR (state = 'confirmed' AND is_active = 0))
);
CREATE INDEX links_by_supplier ON links (supplier_id, customer_id);
CREATE INDEX links_by_customer ON links (customer_id);
CREATE INDEX links_by_awaited ON links (awaited_id);
CREATE INDEX links_by_author ON links (stated_by);

CREATE TABLE declared_shares (
    organisation_id BIGINT PRIMARY KEY REFERENCES organisations (id) DEFERRABLE,
    percent BIGINT NOT NULL CHECK (percent BETWEEN 0 AND 100)
);

CREATE TABLE link_surveys (
    id BIGINT PRIMARY KEY DEFAULT next_id('link_surveys'),
    due TEXT COLLATE "C" NOT NULL,
    started_at BIGINT NOT NULL
);

CREATE TABLE link_survey_answers (
    survey_id BIGINT NOT NULL REFERENCES link_surveys (id) DEFERRABLE,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    PRIMARY KEY (survey_id, organisation_id)
);

CREATE TABLE project_roles (
    id BIGINT PRIMARY KEY DEFAULT next_id('project_roles'),
    project_id BIGINT NOT NULL REFERENCES projects (id) DEFERRABLE,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    description TEXT COLLATE "C",
    state TEXT COLLATE "C" NOT NULL CHECK (state IN ('invited', 'requested', 'confirmed', 'declined', 'ended'))
);
CREATE UNIQUE INDEX project_roles_current ON project_roles (project_id, organisation_id)
WHERE state IN ('invited', 'requested', 'confirmed');
CREATE INDEX project_roles_by_state ON project_roles (state);
CREATE INDEX project_roles_by_project ON project_roles (project_id);
CREATE INDEX project_roles_by_organisation ON project_roles (organisation_id);

CREATE TABLE announced_needs (
    fingerprint BIGINT NOT NULL,
    partner_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    owner_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    announced_on TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY (fingerprint, partner_id)
);
CREATE INDEX announced_needs_by_partner ON announced_needs (partner_id, announced_on);

CREATE TABLE documents (
    id BIGINT PRIMARY KEY REFERENCES materials (id) DEFERRABLE,
    kind TEXT COLLATE "C" NOT NULL CHECK (kind IN ('strategy', 'programme', 'charter', 'agreement')),
    title TEXT COLLATE "C" NOT NULL CHECK (title <> ''),
    owner_id BIGINT REFERENCES organisations (id) DEFERRABLE,
    milestone_id BIGINT REFERENCES milestones (id) DEFERRABLE,
    milestone_chosen_by BIGINT REFERENCES people (id) DEFERRABLE,
    CHECK (milestone_id IS NULL OR milestone_chosen_by IS NOT NULL)
);

CREATE TABLE document_versions (
    id BIGINT PRIMARY KEY DEFAULT next_id('document_versions'),
    document_id BIGINT REFERENCES documents (id) DEFERRABLE,
    edition BIGINT NOT NULL,
    status TEXT COLLATE "C" NOT NULL CHECK (status IN ('draft', 'in_review', 'adopted', 'superseded')),
    sha256 TEXT COLLATE "C" NOT NULL CHECK (length(sha256) = 64),
    readability TEXT COLLATE "C" NOT NULL CHECK (readability IN ('read', 'other_format', 'encrypted')),
    section_count BIGINT NOT NULL,
    has_tracked_changes BIGINT NOT NULL CHECK (has_tracked_changes IN (0, 1)),
    ballot_id BIGINT REFERENCES ballots (id) DEFERRABLE,
    content TEXT COLLATE "C" NOT NULL,
    comparison TEXT COLLATE "C",
    compared_edition BIGINT CHECK (compared_edition < edition),
    CHECK ((comparison IS NULL) = (compared_edition IS NULL)),
    CHECK (status <> 'adopted' OR ballot_id IS NOT NULL),
    UNIQUE (document_id, edition),
    FOREIGN KEY (document_id, edition) REFERENCES material_editions (material_id, edition) DEFERRABLE
);
CREATE UNIQUE INDEX document_versions_one_adopted ON document_versions (document_id) WHERE status = 'adopted';

CREATE TABLE document_reviews (
    id BIGINT PRIMARY KEY DEFAULT next_id('document_reviews'),
    document_id BIGINT,
    edition BIGINT NOT NULL,
    due TEXT COLLATE "C" NOT NULL,
    closed_at BIGINT,
    FOREIGN KEY (document_id, edition) REFERENCES document_versions (document_id, edition) DEFERRABLE
);
CREATE INDEX document_reviews_by_document ON document_reviews (document_id);
CREATE INDEX document_reviews_by_due ON document_reviews (due);
CREATE UNIQUE INDEX document_reviews_one_open ON document_reviews (document_id) WHERE closed_at IS NULL;

CREATE TABLE review_responses (
    review_id BIGINT NOT NULL REFERENCES document_reviews (id) DEFERRABLE,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    has_answered BIGINT NOT NULL CHECK (has_answered IN (0, 1)),
    source TEXT COLLATE "C" NOT NULL DEFAULT '',
    PRIMARY KEY (review_id, organisation_id)
);

CREATE TABLE review_comments (
    id BIGINT PRIMARY KEY DEFAULT next_id('review_comments'),
    review_id BIGINT NOT NULL REFERENCES document_reviews (id) DEFERRABLE,
    organisation_id BIGINT NOT NULL REFERENCES organisations (id) DEFERRABLE,
    author_id BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    at BIGINT NOT NULL,
    kind TEXT COLLATE "C" NOT NULL CHECK (kind IN ('comment', 'change')),
    section_index BIGINT,
    section TEXT COLLATE "C" NOT NULL,
    quotation TEXT COLLATE "C" NOT NULL,
    text TEXT COLLATE "C" NOT NULL,
    file TEXT COLLATE "C" NOT NULL,
    conclusion TEXT COLLATE "C" CHECK (conclusion IN ('accepted', 'partly', 'rejected', 'noted')),
    explanation TEXT COLLATE "C" NOT NULL DEFAULT '',
    answered_by BIGINT REFERENCES people (id) DEFERRABLE,
    revision BIGINT NOT NULL DEFAULT 0,
    is_withdrawn BIGINT NOT NULL DEFAULT 0 CHECK (is_withdrawn IN (0, 1)),
    CHECK (is_withdrawn = 0 OR conclusion IS NULL),
    CHECK (conclusion NOT IN ('partly', 'rejected') OR explanation <> '')
);
CREATE INDEX review_comments_by_review ON review_comments (review_id, organisation_id);
CREATE INDEX review_comments_unanswered ON review_comments (review_id) WHERE conclusion IS NULL AND is_withdrawn = 0;
CREATE INDEX review_comments_by_author ON review_comments (author_id);
CREATE INDEX review_comments_by_answerer ON review_comments (answered_by);

CREATE TABLE document_uploads (
    id BIGINT PRIMARY KEY DEFAULT next_id('document_uploads'),
    document_id BIGINT REFERENCES documents (id) DEFERRABLE,
    review_id BIGINT REFERENCES document_reviews (id) DEFERRABLE,
    organisation_id BIGINT REFERENCES organisations (id) DEFERRABLE,
    reference TEXT COLLATE "C" NOT NULL,
    note TEXT COLLATE "C" NOT NULL,
    sent_by BIGINT NOT NULL REFERENCES people (id) DEFERRABLE,
    state TEXT COLLATE "C" NOT NULL DEFAULT 'queued' CHECK (state IN ('queued', 'read', 'done', 'damaged', 'too_large')),
    content TEXT COLLATE "C" NOT NULL DEFAULT '',
    CHECK (document_id IS NULL OR review_id IS NULL)
);
CREATE INDEX document_uploads_by_state ON document_uploads (state);
CREATE INDEX document_uploads_by_document ON document_uploads (document_id);
CREATE INDEX document_uploads_by_sender ON document_uploads (sent_by);

ALTER TABLE agenda_items ADD FOREIGN KEY (meeting_id) REFERENCES meetings (id) DEFERRABLE;

INSERT INTO cluster_settings (id) VALUES (1);

CREATE VIEW open_doors AS
SELECT id, person_id, channel, address, is_preferred FROM identities
WHERE verified_at IS NOT NULL AND unreachable_since IS NULL;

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

CREATE VIEW insiders AS
SELECT p.id AS person_id FROM people p
WHERE EXISTS (
        SELECT 1 FROM representatives r CROSS JOIN organisations o
        WHERE r.person_id = p.id AND r.ended_at IS NULL AND o.id = r.organisation_id AND o.status = 'confirmed'
    )
    OR EXISTS (SELECT 1 FROM organisers g WHERE g.person_id = p.id AND g.ended_at IS NULL)
    OR EXISTS (SELECT 1 FROM roles h WHERE h.person_id = p.id AND h.role = 'secretary' AND h.ended_at IS NULL)
    OR EXISTS (SELECT 1 FROM chats c WHERE c.person_id = p.id);

CREATE VIEW representative_history AS
SELECT r.id, r.organisation_id, r.person_id, r.is_voting, r.ended_at FROM representatives r
WHERE r.authority <> 'contact' OR EXISTS (SELECT 1 FROM powers w WHERE w.representative_id = r.id AND w.began_at IS NOT NULL);

CREATE VIEW admitted_people AS
SELECT person_id FROM representatives UNION ALL SELECT person_id FROM organisers
UNION ALL SELECT person_id FROM roles UNION ALL SELECT person_id FROM meeting_roles;

CREATE VIEW current_staff_entries AS
SELECT e.*, o.short_name AS organisation, p.name AS author, v.ballot_id, v.choice, v.ground AS source
FROM staff_entries e
JOIN organisations o ON o.id = e.organisation_id
JOIN people p ON p.id = e.author_id
LEFT JOIN votes v ON v.id = e.vote_id
WHERE v.superseded_at IS NULL OR (e.state = 'disputed' AND NOT EXISTS (
    SELECT 1 FROM votes later LEFT JOIN staff_entries l ON l.vote_id = later.id
    WHERE later.ballot_id = v.ballot_id AND later.organisation_id = v.organisation_id AND later.id > v.id
        AND (later.ground = '' OR l.state = 'confirmed')
));

CREATE VIEW named_proposals AS
SELECT p.*, (SELECT name FROM people WHERE id = p.proposed_by) AS proposer_name,
    (SELECT name FROM people WHERE id = p.settled_by) AS approver_name
FROM proposals p;

CREATE VIEW stored_staff_entries AS
SELECT e.*, v.ballot_id, p.ref AS answered_by_ref
FROM staff_entries e LEFT JOIN votes v ON v.id = e.vote_id LEFT JOIN people p ON p.id = e.answered_by;

CREATE VIEW participant_links AS
SELECT l.*, s.short_name AS supplier_name, c.short_name AS customer_name
FROM links l JOIN organisations s ON s.id = l.supplier_id JOIN organisations c ON c.id = l.customer_id
WHERE s.status = 'confirmed' AND c.status = 'confirmed';

CREATE VIEW named_project_roles AS
SELECT r.*, o.short_name AS organisation_name, o.inn, p.title AS project_title, p.lead_id, l.short_name AS lead_name,
    r.state IN ('invited', 'requested', 'confirmed') AND o.status = 'confirmed'
        AND (r.state = 'confirmed' OR p.stage <> 'closed') AS is_current
FROM project_roles r
JOIN organisations o ON o.id = r.organisation_id
JOIN projects p ON p.id = r.project_id
JOIN organisations l ON l.id = p.lead_id;

CREATE VIEW document_version_files AS
SELECT v.id, v.document_id, v.edition, v.status, v.sha256, v.readability, v.section_count, v.has_tracked_changes,
    v.ballot_id, v.compared_edition, e.reference, e.name, e.note, e.sent_at,
    EXISTS (
        SELECT 1 FROM document_versions n
        WHERE n.document_id = v.document_id AND n.edition > v.edition AND n.ballot_id IS NOT NULL
    ) AS is_outdated
FROM document_versions v JOIN material_editions e ON e.material_id = v.document_id AND e.edition = v.edition;

CREATE VIEW documents_with_status AS
SELECT d.*, o.short_name AS owner_name, COALESCE((
    SELECT v.status FROM document_versions v WHERE v.document_id = d.id
    ORDER BY CASE v.status WHEN 'adopted' THEN 0 WHEN 'in_review' THEN 1 WHEN 'superseded' THEN 2 ELSE 3 END LIMIT 1
), 'draft') AS status
FROM documents d LEFT JOIN organisations o ON o.id = d.owner_id;

CREATE VIEW current_review_comments AS
SELECT c.*, o.short_name AS organisation FROM review_comments c JOIN organisations o ON o.id = c.organisation_id
WHERE c.is_withdrawn = 0;

CREATE VIEW titled_document_reviews AS
SELECT r.*, v.id AS version_id, d.title, d.owner_id,
    (SELECT COUNT(*) FROM review_comments c WHERE c.review_id = r.id AND c.conclusion IS NULL AND c.is_withdrawn = 0) AS unanswered
FROM document_reviews r
JOIN documents d ON d.id = r.document_id
JOIN document_versions v ON v.document_id = r.document_id AND v.edition = r.edition;

CREATE VIEW access_levels AS
SELECT p.id AS person_id, CASE
    WHEN EXISTS (SELECT 1 FROM insiders i WHERE i.person_id = p.id) THEN 2
    WHEN EXISTS (SELECT 1 FROM roles h WHERE h.person_id = p.id AND h.role = 'guest' AND h.ended_at IS NULL) THEN 1
    ELSE 0
END AS level
FROM people p;

CREATE VIEW current_details (person_id, value) AS
SELECT id, name FROM people WHERE EXISTS (SELECT 1 FROM admitted_people WHERE person_id = people.id)
UNION ALL SELECT person_id, phone FROM representatives UNION ALL SELECT person_id, email FROM representatives;

CREATE VIEW review_response_states AS
SELECT r.id AS review_id, o.id AS organisation_id, o.short_name AS name, o.folded_name, COALESCE(a.source, '') AS source, CASE
    WHEN EXISTS (SELECT 1 FROM current_review_comments c WHERE c.review_id = r.id AND c.organisation_id = o.id) THEN 'commented'
    WHEN a.has_answered = 1 THEN 'no_comments' ELSE 'none' END AS state
FROM document_reviews r
JOIN documents d ON d.id = r.document_id
CROSS JOIN organisations o
LEFT JOIN review_responses a ON a.review_id = r.id AND a.organisation_id = o.id
WHERE a.review_id IS NOT NULL
    OR EXISTS (SELECT 1 FROM current_review_comments c WHERE c.review_id = r.id AND c.organisation_id = o.id)
    OR (r.closed_at IS NULL AND o.status = 'confirmed' AND o.id <> COALESCE(d.owner_id, 0));

CREATE VIEW active_meeting_roles AS
SELECT m.id, m.meeting_id, m.person_id, m.role FROM meeting_roles m
WHERE m.ended_at IS NULL AND m.min_level <= (SELECT level FROM access_levels a WHERE a.person_id = m.person_id);

CREATE FUNCTION journal_is_append_only() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF TG_OP = 'INSERT' AND NEW.id = (SELECT COALESCE(MAX(id), 0) + 1 FROM journal)
        AND NOT EXISTS (SELECT 1 FROM journal WHERE hash = NEW.hash) THEN
        RETURN NEW;
    END IF;
    RAISE integrity_constraint_violation USING MESSAGE = 'the journal is append-only';
END $$;
CREATE TRIGGER journal_is_only_continued BEFORE INSERT ON journal FOR EACH ROW
EXECUTE FUNCTION journal_is_append_only();
CREATE TRIGGER journal_is_never_updated BEFORE UPDATE ON journal FOR EACH ROW
EXECUTE FUNCTION journal_is_append_only();
CREATE TRIGGER journal_is_never_deleted BEFORE DELETE OR TRUNCATE ON journal FOR EACH STATEMENT
EXECUTE FUNCTION journal_is_append_only();

CREATE FUNCTION session_is_spent() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO spent_links (token_sha256, expires_at) VALUES (OLD.token_sha256, OLD.expires_at)
    ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
CREATE TRIGGER session_is_spent AFTER DELETE ON sessions FOR EACH ROW
EXECUTE FUNCTION session_is_spent();

CREATE FUNCTION card_is_new() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO changed_cards VALUES (NEW.id);
    RETURN NULL;
END $$;
CREATE TRIGGER card_is_new AFTER INSERT ON organisations FOR EACH ROW
EXECUTE FUNCTION card_is_new();

CREATE FUNCTION card_is_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF NOT EXISTS (SELECT 1 FROM changed_cards WHERE organisation_id = NEW.id) THEN
        INSERT INTO changed_cards VALUES (NEW.id);
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER card_is_changed AFTER UPDATE OF inn, ogrn, full_name, short_name, specialisation, offers, needs, address ON organisations FOR EACH ROW
EXECUTE FUNCTION card_is_changed();

CREATE FUNCTION revoke_with_mandate() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE invitations SET revoked_at = NEW.ended_at
    WHERE organisation_id = NEW.organisation_id AND settled_at IS NULL AND revoked_at IS NULL
        AND (sent_to = NEW.id OR NEW.person_id IN (made_by, taken_by));
    UPDATE handovers SET settled_at = NEW.ended_at, is_accepted = 0
    WHERE organisation_id = NEW.organisation_id AND settled_at IS NULL AND NEW.id IN (from_id, to_id);
    RETURN NULL;
END $$;
CREATE TRIGGER revoke_with_mandate AFTER UPDATE OF ended_at ON representatives FOR EACH ROW
WHEN (OLD.ended_at IS NULL AND NEW.ended_at IS NOT NULL)
EXECUTE FUNCTION revoke_with_mandate();

CREATE FUNCTION revoke_with_organiser() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE invitations SET revoked_at = NEW.ended_at
    WHERE made_by = NEW.person_id AND settled_at IS NULL AND revoked_at IS NULL;
    RETURN NULL;
END $$;
CREATE TRIGGER revoke_with_organiser AFTER UPDATE OF ended_at ON organisers FOR EACH ROW
WHEN (OLD.ended_at IS NULL AND NEW.ended_at IS NOT NULL)
EXECUTE FUNCTION revoke_with_organiser();

CREATE FUNCTION revoke_with_membership() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF (SELECT status FROM organisations WHERE id = NEW.organisation_id) <> 'confirmed' THEN
        UPDATE invitations SET revoked_at = NEW.at
        WHERE organisation_id = NEW.organisation_id AND settled_at IS NULL AND revoked_at IS NULL;
        UPDATE handovers SET settled_at = NEW.at, is_accepted = 0
        WHERE organisation_id = NEW.organisation_id AND settled_at IS NULL;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER revoke_with_membership AFTER INSERT ON organisation_history FOR EACH ROW
EXECUTE FUNCTION revoke_with_membership();

CREATE FUNCTION revoke_with_contact_address() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE invitations SET revoked_at = made_at
    WHERE sent_to = NEW.id AND settled_at IS NULL AND revoked_at IS NULL;
    RETURN NULL;
END $$;
CREATE TRIGGER revoke_with_contact_address AFTER UPDATE OF email ON representatives FOR EACH ROW
WHEN (lower(OLD.email) <> lower(COALESCE(NEW.email, '')))
EXECUTE FUNCTION revoke_with_contact_address();

CREATE FUNCTION revoke_with_identity() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE invitations SET revoked_at = made_at
    WHERE made_by = OLD.person_id AND made_on = OLD.channel AND settled_at IS NULL AND revoked_at IS NULL;
    RETURN NULL;
END $$;
CREATE TRIGGER revoke_with_identity AFTER DELETE ON identities FOR EACH ROW
EXECUTE FUNCTION revoke_with_identity();

CREATE FUNCTION revoke_lapsed_meeting_roles() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE meeting_roles SET ended_at = NEW.since
    WHERE person_id = NEW.person_id AND ended_at IS NULL
        AND min_level > (SELECT level FROM access_levels WHERE person_id = NEW.person_id);
    RETURN NEW;
END $$;
CREATE TRIGGER revoke_lapsed_meeting_roles BEFORE INSERT ON representatives FOR EACH ROW
EXECUTE FUNCTION revoke_lapsed_meeting_roles();

CREATE FUNCTION card_person_is_new() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO changed_cards VALUES (NEW.organisation_id) ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
CREATE TRIGGER card_person_is_new AFTER INSERT ON representatives FOR EACH ROW
EXECUTE FUNCTION card_person_is_new();

CREATE FUNCTION card_person_is_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM card_words WHERE organisation_id = NEW.organisation_id AND part IN (1, 1000);
    INSERT INTO changed_cards VALUES (NEW.organisation_id) ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
CREATE TRIGGER card_person_is_changed AFTER UPDATE OF person_id, authority, is_voting, ended_at ON representatives FOR EACH ROW
EXECUTE FUNCTION card_person_is_changed();

CREATE FUNCTION card_person_is_renamed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM card_words
    WHERE organisation_id IN (SELECT organisation_id FROM representatives WHERE person_id = NEW.id) AND part IN (1, 1000);
    INSERT INTO changed_cards SELECT organisation_id FROM representatives WHERE person_id = NEW.id ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
CREATE TRIGGER card_person_is_renamed AFTER UPDATE OF name ON people FOR EACH ROW
EXECUTE FUNCTION card_person_is_renamed();

CREATE FUNCTION keep_former_name() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF OLD.name <> COALESCE(NEW.name, '')
        AND EXISTS (SELECT 1 FROM admitted_people WHERE person_id = OLD.id) THEN
        INSERT INTO former_details (person_id, value) VALUES (OLD.id, OLD.name) ON CONFLICT DO NOTHING;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER keep_former_name AFTER UPDATE OF name ON people FOR EACH ROW
EXECUTE FUNCTION keep_former_name();

CREATE FUNCTION keep_former_phone() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO former_details (person_id, value) VALUES (OLD.person_id, OLD.phone) ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
CREATE TRIGGER keep_former_phone AFTER UPDATE OF phone ON representatives FOR EACH ROW
WHEN (OLD.phone <> COALESCE(NEW.phone, ''))
EXECUTE FUNCTION keep_former_phone();

CREATE FUNCTION keep_former_email() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO former_details (person_id, value) VALUES (OLD.person_id, OLD.email) ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
CREATE TRIGGER keep_former_email AFTER UPDATE OF email ON representatives FOR EACH ROW
WHEN (OLD.email <> COALESCE(NEW.email, ''))
EXECUTE FUNCTION keep_former_email();

CREATE FUNCTION keep_former_address() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF OLD.verified_at IS NOT NULL AND EXISTS (SELECT 1 FROM admitted_people WHERE person_id = OLD.person_id) THEN
        INSERT INTO former_details (person_id, value) VALUES (OLD.person_id, OLD.address) ON CONFLICT DO NOTHING;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER keep_former_address AFTER DELETE ON identities FOR EACH ROW
EXECUTE FUNCTION keep_former_address();

CREATE FUNCTION delete_finished_upload_file() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM files WHERE reference = OLD.file AND owner_id IS NOT NULL;
    RETURN NULL;
END $$;
CREATE TRIGGER delete_finished_upload_file AFTER UPDATE OF file ON uploads FOR EACH ROW
WHEN (NEW.file = '')
EXECUTE FUNCTION delete_finished_upload_file();

CREATE FUNCTION delete_contact_email() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM contact_emails WHERE contact_id = NEW.id;
    RETURN NULL;
END $$;
CREATE TRIGGER delete_contact_email AFTER UPDATE OF email, ended_at ON representatives FOR EACH ROW
WHEN (NEW.ended_at IS NOT NULL OR lower(COALESCE(OLD.email, '')) <> lower(COALESCE(NEW.email, '')))
EXECUTE FUNCTION delete_contact_email();

CREATE FUNCTION detach_emailed_links() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE invitations SET emailed_to = NULL WHERE emailed_to = OLD.contact_id;
    RETURN NULL;
END $$;
CREATE TRIGGER detach_emailed_links AFTER DELETE ON contact_emails FOR EACH ROW
EXECUTE FUNCTION detach_emailed_links();
