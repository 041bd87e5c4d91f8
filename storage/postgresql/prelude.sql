-- What only PostgreSQL needs. It runs before the schema that is derived from SQLite's.

-- The last applied migration, and a constant that marks the schema as this product's. There is exactly one row.
CREATE TABLE schema_version (version BIGINT NOT NULL, checksum BIGINT NOT NULL);
INSERT INTO schema_version VALUES (0, 0);

-- With SQLite, the contents of files are in the data folder.
CREATE TABLE file_contents (
    sha256 TEXT COLLATE "C" PRIMARY KEY,
    content BYTEA NOT NULL
);
ALTER TABLE file_contents ALTER content SET STORAGE EXTERNAL;

-- SQLite's AUTOINCREMENT: a new id exceeds every id that its table has ever had. Users see some ids as
-- numbers, and a sequence would skip values after a rollback or a failover. Only deletions are recorded,
-- so inserts update no shared row. This is safe because a cluster has only one writing connection.
CREATE TABLE last_deleted_ids (table_name TEXT COLLATE "C" PRIMARY KEY, last_id BIGINT NOT NULL);

CREATE FUNCTION record_deleted_ids() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE last_deleted_ids SET last_id = (SELECT MAX(id) FROM deleted)
    WHERE table_name = TG_TABLE_NAME AND last_id < (SELECT MAX(id) FROM deleted);
    RETURN NULL;
END $$;

CREATE FUNCTION next_id(name text, OUT id bigint) LANGUAGE plpgsql AS $$
BEGIN
    CASE name -- the busiest tables are named, so that their queries are planned only once
        WHEN 'outbox' THEN id := (SELECT MAX(t.id) FROM outbox t);
        WHEN 'outbox_attempts' THEN id := (SELECT MAX(t.id) FROM outbox_attempts t);
        WHEN 'votes' THEN id := (SELECT MAX(t.id) FROM votes t);
        ELSE EXECUTE format('SELECT MAX(id) FROM %I', name) INTO id;
    END CASE;
    id := GREATEST(id, (SELECT last_id FROM last_deleted_ids WHERE table_name = name)) + 1;
END $$;

CREATE VIEW sqlite_sequence AS SELECT table_name AS name, next_id(table_name) - 1 AS seq FROM last_deleted_ids;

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
