-- The triggers of ../0025_schema.sql, whose comments explain them, in PostgreSQL's dialect.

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
