-- The document library and its review rounds.

-- A document's files are the versions of a material that belongs to no meeting.
CREATE TABLE new_materials (
    id INTEGER PRIMARY KEY,
    meeting_id BIGINT REFERENCES meetings (id),
    item_id BIGINT REFERENCES agenda_items (id) CHECK (item_id IS NULL OR meeting_id IS NOT NULL),
    removed_at BIGINT
);
INSERT INTO new_materials (id, meeting_id, item_id, removed_at) SELECT id, meeting_id, item_id, removed_at FROM materials;
DROP TABLE materials;
ALTER TABLE new_materials RENAME TO materials;
CREATE INDEX materials_by_meeting ON materials (meeting_id);

--   owner_id: NULL if the staff own the document.
--   milestone_id: completed when the document is adopted, in the name of milestone_chosen_by.
CREATE TABLE documents (
    id BIGINT PRIMARY KEY REFERENCES materials (id),
    kind TEXT NOT NULL CHECK (kind IN ('strategy', 'programme', 'charter', 'agreement')),
    title TEXT NOT NULL CHECK (title <> ''),
    owner_id BIGINT REFERENCES organisations (id),
    milestone_id BIGINT REFERENCES milestones (id),
    milestone_chosen_by BIGINT REFERENCES people (id),
    CHECK (milestone_id IS NULL OR milestone_chosen_by IS NOT NULL)
);

-- What was read from a version, and its status.
--   content: JSON of its sections and remarks.
--   comparison: JSON of its differences from the version compared_edition; NULL if none could be compared.
-- A deleted version, round or upload keeps its row without a document_id, so that its id is not used
-- again and an old button or message cannot refer to a newer one.
CREATE TABLE document_versions (
    id INTEGER PRIMARY KEY,
    document_id BIGINT REFERENCES documents (id),
    edition BIGINT NOT NULL,
    status TEXT NOT NULL CHECK (status IN ('draft', 'in_review', 'adopted', 'superseded')),
    sha256 TEXT NOT NULL CHECK (length(sha256) = 64),
    readability TEXT NOT NULL CHECK (readability IN ('read', 'other_format', 'encrypted')),
    section_count BIGINT NOT NULL,
    has_tracked_changes BIGINT NOT NULL CHECK (has_tracked_changes IN (0, 1)),
    ballot_id BIGINT REFERENCES ballots (id),
    content TEXT NOT NULL,
    comparison TEXT,
    compared_edition BIGINT CHECK (compared_edition < edition),
    CHECK ((comparison IS NULL) = (compared_edition IS NULL)),
    CHECK (status <> 'adopted' OR ballot_id IS NOT NULL),
    UNIQUE (document_id, edition),
    FOREIGN KEY (document_id, edition) REFERENCES material_editions (material_id, edition)
);
CREATE UNIQUE INDEX document_versions_one_adopted ON document_versions (document_id) WHERE status = 'adopted';

-- Versions without their large columns.
CREATE VIEW document_version_files AS
SELECT v.id, v.document_id, v.edition, v.status, v.sha256, v.readability, v.section_count, v.has_tracked_changes,
    v.ballot_id, v.compared_edition, e.reference, e.name, e.note, e.sent_at,
    EXISTS (
        SELECT 1 FROM document_versions n
        WHERE n.document_id = v.document_id AND n.edition > v.edition AND n.ballot_id IS NOT NULL
    ) AS is_outdated
FROM document_versions v JOIN material_editions e ON e.material_id = v.document_id AND e.edition = v.edition;

-- A document has the most advanced status of its versions.
CREATE VIEW documents_with_status AS
SELECT d.*, o.short_name AS owner_name, COALESCE((
    SELECT v.status FROM document_versions v WHERE v.document_id = d.id
    ORDER BY CASE v.status WHEN 'adopted' THEN 0 WHEN 'in_review' THEN 1 WHEN 'superseded' THEN 2 ELSE 3 END LIMIT 1
), 'draft') AS status
FROM documents d LEFT JOIN organisations o ON o.id = d.owner_id;

-- Review rounds.
--   due: the last local day for comments.
CREATE TABLE document_reviews (
    id INTEGER PRIMARY KEY,
    document_id BIGINT,
    edition BIGINT NOT NULL,
    due TEXT NOT NULL,
    closed_at BIGINT,
    FOREIGN KEY (document_id, edition) REFERENCES document_versions (document_id, edition)
);
CREATE INDEX document_reviews_by_document ON document_reviews (document_id);
CREATE INDEX document_reviews_by_due ON document_reviews (due);
CREATE UNIQUE INDEX document_reviews_one_open ON document_reviews (document_id) WHERE closed_at IS NULL;

-- Organisations without comments: they said so or, written when the round closes, did not answer.
--   source: how the answer was received, if staff entered it.
CREATE TABLE review_responses (
    review_id BIGINT NOT NULL REFERENCES document_reviews (id),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    has_answered BIGINT NOT NULL CHECK (has_answered IN (0, 1)),
    source TEXT NOT NULL DEFAULT '',
    PRIMARY KEY (review_id, organisation_id)
);

--   section_index: among the reviewed version's sections; NULL for a general comment or an unknown heading.
--   file: the returned file that the comment came from, or ''.
--   revision: how many times the comment has been answered.
--   is_withdrawn: the row is kept, so that an old button cannot reach a new comment with the same id.
CREATE TABLE review_comments (
    id INTEGER PRIMARY KEY,
    review_id BIGINT NOT NULL REFERENCES document_reviews (id),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    author_id BIGINT NOT NULL REFERENCES people (id),
    at BIGINT NOT NULL,
    kind TEXT NOT NULL CHECK (kind IN ('comment', 'change')),
    section_index BIGINT,
    section TEXT NOT NULL,
    quotation TEXT NOT NULL,
    text TEXT NOT NULL,
    file TEXT NOT NULL,
    conclusion TEXT CHECK (conclusion IN ('accepted', 'partly', 'rejected', 'noted')),
    explanation TEXT NOT NULL DEFAULT '',
    answered_by BIGINT REFERENCES people (id),
    revision BIGINT NOT NULL DEFAULT 0,
    is_withdrawn BIGINT NOT NULL DEFAULT 0 CHECK (is_withdrawn IN (0, 1)),
    CHECK (is_withdrawn = 0 OR conclusion IS NULL),
    CHECK (conclusion NOT IN ('partly', 'rejected') OR explanation <> '')
);
CREATE INDEX review_comments_by_review ON review_comments (review_id, organisation_id);
CREATE INDEX review_comments_unanswered ON review_comments (review_id) WHERE conclusion IS NULL AND is_withdrawn = 0;
CREATE INDEX review_comments_by_author ON review_comments (author_id);
CREATE INDEX review_comments_by_answerer ON review_comments (answered_by);

CREATE VIEW current_review_comments AS
SELECT c.*, o.short_name AS organisation FROM review_comments c JOIN organisations o ON o.id = c.organisation_id
WHERE c.is_withdrawn = 0;

CREATE VIEW titled_document_reviews AS
SELECT r.*, v.id AS version_id, d.title, d.owner_id,
    (SELECT COUNT(*) FROM review_comments c WHERE c.review_id = r.id AND c.conclusion IS NULL AND c.is_withdrawn = 0) AS unanswered
FROM document_reviews r
JOIN documents d ON d.id = r.document_id
JOIN document_versions v ON v.document_id = r.document_id AND v.edition = r.edition;

-- Every organisation that answered or was recorded as silent and, while the round is open, every other participant
-- except the document's owner.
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

-- Files for the worker to read: the next version of document_id or, without it, a file returned with comments.
--   review_id, organisation_id: what a returned file is for, if the sender said so.
--   content: JSON of a returned file's sections and remarks, until the sender decides.
CREATE TABLE document_uploads (
    id INTEGER PRIMARY KEY,
    document_id BIGINT REFERENCES documents (id),
    review_id BIGINT REFERENCES document_reviews (id),
    organisation_id BIGINT REFERENCES organisations (id),
    reference TEXT NOT NULL,
    note TEXT NOT NULL,
    sent_by BIGINT NOT NULL REFERENCES people (id),
    state TEXT NOT NULL DEFAULT 'queued' CHECK (state IN ('queued', 'read', 'done', 'damaged', 'too_large')),
    content TEXT NOT NULL DEFAULT '',
    CHECK (document_id IS NULL OR review_id IS NULL)
);
CREATE INDEX document_uploads_by_state ON document_uploads (state);
CREATE INDEX document_uploads_by_document ON document_uploads (document_id);
CREATE INDEX document_uploads_by_sender ON document_uploads (sent_by);
