-- One organisation supplies something to another.
CREATE TABLE links (
    id INTEGER PRIMARY KEY,
    supplier_id BIGINT NOT NULL REFERENCES organisations (id),
    customer_id BIGINT NOT NULL REFERENCES organisations (id),
    kind TEXT NOT NULL
        CHECK (kind IN ('supply', 'service', 'rnd', 'clinical', 'training', 'sales', 'infrastructure', 'finance')),
    subject TEXT NOT NULL,
    is_active BIGINT NOT NULL CHECK (is_active IN (0, 1)),
    state TEXT NOT NULL CHECK (state IN ('proposed', 'confirmed', 'declined', 'ended')),
    -- The side that has to answer. On a confirmed link, the question is whether it has become active.
    awaited_id BIGINT CHECK (awaited_id IN (supplier_id, customer_id)),
    stated_by BIGINT NOT NULL REFERENCES people (id),
    stated_at BIGINT NOT NULL,
    is_confirmed_on_behalf BIGINT NOT NULL DEFAULT 0 CHECK (is_confirmed_on_behalf IN (0, 1)),
    contract_number TEXT,
    contract_date TEXT,
    version BIGINT NOT NULL DEFAULT 1,
    CHECK (supplier_id <> customer_id),
    CHECK (state <> 'proposed' OR awaited_id IS NOT NULL),
    CHECK (awaited_id IS NULL OR state = 'proposed' OR (state = 'confirmed' AND is_active = 0))
);
CREATE INDEX links_by_supplier ON links (supplier_id, customer_id);
CREATE INDEX links_by_customer ON links (customer_id);
CREATE INDEX links_by_awaited ON links (awaited_id);
CREATE INDEX links_by_author ON links (stated_by);

-- The share of its output that an organisation says other participants use.
CREATE TABLE declared_shares (
    organisation_id INTEGER PRIMARY KEY REFERENCES organisations (id),
    percent BIGINT NOT NULL CHECK (percent BETWEEN 0 AND 100)
);

-- The organisers' requests that every participant state its links, and who has answered.
CREATE TABLE link_surveys (
    id INTEGER PRIMARY KEY,
    due TEXT NOT NULL,
    started_at BIGINT NOT NULL
);
CREATE TABLE link_survey_answers (
    survey_id BIGINT NOT NULL REFERENCES link_surveys (id),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    PRIMARY KEY (survey_id, organisation_id)
);

-- The defaults are those of Government decree 779 of 31.07.2015 in its first wording.
ALTER TABLE cluster_settings ADD COLUMN min_share_percent BIGINT NOT NULL DEFAULT 20
    CHECK (min_share_percent BETWEEN 0 AND 100);
ALTER TABLE cluster_settings ADD COLUMN min_industrial BIGINT NOT NULL DEFAULT 10 CHECK (min_industrial >= 0);
ALTER TABLE cluster_settings ADD COLUMN benchmarks_checked_on TEXT;

-- A link is shown and counted only while both sides are participants.
CREATE VIEW participant_links AS
SELECT l.*, s.short_name AS supplier_name, c.short_name AS customer_name
FROM links l JOIN organisations s ON s.id = l.supplier_id JOIN organisations c ON c.id = l.customer_id
WHERE s.status = 'confirmed' AND c.status = 'confirmed';
