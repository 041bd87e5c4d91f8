-- The triggers of migrations/0001_schema.sql, whose comments explain them, in PostgreSQL's dialect.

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

CREATE FUNCTION mark_session_token_used() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO used_tokens (token_sha256, expires_at) VALUES (OLD.token_sha256, OLD.expires_at)
    ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
CREATE TRIGGER mark_session_token_used AFTER DELETE ON sessions FOR EACH ROW
EXECUTE FUNCTION mark_session_token_used();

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
