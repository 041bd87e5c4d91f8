-- name: find_open_draft^
-- Find the draft that currently receives the person's messages.
SELECT form, subject, step, answers, version, initial_answers, control, initial_control, changed_at FROM drafts
WHERE person_id = :person_id AND is_open = 1;

-- name: find_draft^
-- Find a person's draft of a form, whether it is open or closed.
SELECT form, subject, step, answers, version, initial_answers, control, initial_control, changed_at FROM drafts
WHERE person_id = :person_id AND form = :form AND subject = :subject AND is_discarded = 0;

-- name: find_draft_by_version^
-- Find the draft with the version that a button carries; no row if it has changed since.
SELECT form, subject, step, answers, version, initial_answers, control, initial_control, changed_at FROM drafts
WHERE person_id = :person_id AND version = :version AND is_discarded = 0;

-- name: upsert_draft!
-- Insert or overwrite a draft. To open it, run close_open_draft first: a person can have only one open draft.
-- If a page saves the draft that is open in the chat, it keeps its time: that tells how old the chat's question is.
INSERT INTO drafts (person_id, form, subject, step, answers, version, initial_answers, control, initial_control, is_open, changed_at)
VALUES (:person_id, :form, :subject, :step, :answers, :version, :initial_answers, :control, :initial_control, :is_open, :changed_at)
ON CONFLICT (person_id, form, subject) DO UPDATE
SET step = excluded.step, answers = excluded.answers, version = excluded.version, initial_answers = excluded.initial_answers,
    control = excluded.control, initial_control = excluded.initial_control,
    is_open = CASE WHEN excluded.is_open = 1 THEN 1 ELSE drafts.is_open END,
    changed_at = CASE WHEN excluded.is_open < drafts.is_open THEN drafts.changed_at ELSE excluded.changed_at END;

-- name: find_draft_review^
-- Find what was last shown as the review of the draft with this version; no row if nothing was.
SELECT review_digest AS digest, reviewed_at AS at FROM drafts
WHERE person_id = :person_id AND version = :version AND review_digest IS NOT NULL;

-- name: save_draft_review!
-- Record what a draft's review shows, unless it reads as before. It outlasts later versions of the draft.
UPDATE drafts SET review_digest = :digest, reviewed_at = :at
WHERE person_id = :person_id AND version = :version AND (review_digest IS NULL OR review_digest != :digest);

-- name: forget_draft_review!
-- Record that a draft has no review.
UPDATE drafts SET review_digest = NULL, reviewed_at = NULL WHERE person_id = :person_id AND version = :version;

-- name: close_open_draft!
-- Close the open draft, unless it is the given one.
UPDATE drafts SET is_open = 0 WHERE person_id = :person_id AND is_open = 1 AND NOT (form = :form AND subject = :subject);

-- name: leave_draft!
-- Close a draft and keep its answers.
UPDATE drafts SET is_open = 0
WHERE person_id = :person_id AND form = :form AND subject = :subject;

-- name: discard_draft!
-- Hide a draft from all other queries.
UPDATE drafts SET is_open = 0, is_discarded = 1, changed_at = :now
WHERE person_id = :person_id AND form = :form AND subject = :subject;

-- name: restore_draft!
-- Undo discard_draft for the version that a button carries.
UPDATE drafts SET is_discarded = 0 WHERE person_id = :person_id AND version = :version;

-- name: delete_discarded_drafts!
-- Delete what a person could still have brought back.
DELETE FROM drafts WHERE person_id = :person_id AND is_discarded = 1;

-- name: delete_unchanged_drafts!
-- Delete closed drafts that are discarded, or still have only their initial answers.
-- Full scan: hourly; a few drafts for each person.
DELETE FROM drafts WHERE changed_at <= :before AND is_open = 0
    AND (is_discarded = 1 OR (answers = initial_answers AND control = initial_control));

-- name: delete_form_draft!
-- Delete a draft in any state.
DELETE FROM drafts WHERE person_id = :person_id AND form = :form AND subject = :subject;

-- name: list_drafts_for_person
-- List a person's drafts: the open draft, then the most recently changed first.
SELECT form, subject, step, answers, version, initial_answers, control, initial_control, changed_at FROM drafts
WHERE person_id = :person_id AND is_discarded = 0
ORDER BY is_open DESC, changed_at DESC, form, subject;

-- name: find_text_target$
-- Return the encoded callback that receives the person's next chat text.
SELECT COALESCE((SELECT callback_data FROM text_targets WHERE person_id = :person_id), '');

-- name: find_text_target_time$
-- Find when the screen that receives the person's next chat text was shown.
SELECT asked_at FROM text_targets WHERE person_id = :person_id;

-- name: upsert_text_target!
-- Record which callback receives the person's next chat text, because they were shown a screen that takes text.
INSERT INTO text_targets (person_id, callback_data, asked_at) VALUES (:person_id, :callback_data, :now)
ON CONFLICT (person_id) DO UPDATE SET callback_data = excluded.callback_data, asked_at = excluded.asked_at;

-- name: delete_text_target!
-- Forget which callback receives the person's chat text, because they were shown a screen that takes none.
DELETE FROM text_targets WHERE person_id = :person_id;
