-- Merging two organisations or two people. It reaches every table, also those of plug-ins.

-- name: close_links_between_merged!
-- End the links between two organisations that are being merged, since none can supply itself. They keep both names.
UPDATE links SET state = 'ended'
WHERE supplier_id IN (:duplicate_id, :survivor_id) AND customer_id IN (:duplicate_id, :survivor_id);

-- name: delete_responses_to_ended_links!
-- Stop awaiting the confirmation of links that a merge has ended.
DELETE FROM responses
WHERE subject_type = 'link' AND answered_at IS NULL AND subject_id IN (
    SELECT id FROM links WHERE state = 'ended' AND supplier_id IN (:duplicate_id, :survivor_id)
);

-- name: move_links!
-- Put the survivor of a merge in the duplicate's place on either side of its links. Ended links keep the name under
-- which they were stated.
UPDATE links SET
    supplier_id = CASE supplier_id WHEN :duplicate_id THEN :survivor_id ELSE supplier_id END,
    customer_id = CASE customer_id WHEN :duplicate_id THEN :survivor_id ELSE customer_id END,
    asked_id = CASE asked_id WHEN :duplicate_id THEN :survivor_id ELSE asked_id END
WHERE (supplier_id = :duplicate_id OR customer_id = :duplicate_id) AND state <> 'ended';

-- name: move_projects!
-- Make the survivor of a merge the lead of the duplicate's projects.
UPDATE projects SET lead_id = :survivor_id WHERE lead_id = :duplicate_id;

-- name: move_project_participants!
-- Put the survivor of a merge in the duplicate's place in projects, unless it takes part too. The duplicate's row then
-- stays, but is hidden like that of any former participant.
UPDATE project_participants SET organisation_id = :survivor_id
WHERE organisation_id = :duplicate_id AND NOT EXISTS (
    SELECT 1 FROM project_participants s WHERE s.project_id = project_participants.project_id AND s.organisation_id = :survivor_id
);

-- name: absorb_identities!
-- Move the source person's addresses, and so their sessions, to the target.
UPDATE identities SET person_id = :target_id WHERE person_id = :source_id;

-- name: absorb_consent!
-- Move the source person's consent to the target, unless the target has one in force.
UPDATE consents SET person_id = :target_id WHERE person_id = :source_id AND withdrawn_at IS NULL
    AND NOT EXISTS (SELECT 1 FROM consents t WHERE t.person_id = :target_id AND t.withdrawn_at IS NULL);

-- name: end_absorbed_consent!
-- End a consent that absorb_consent did not move, because the target's own covers the person.
UPDATE consents SET withdrawn_at = :now WHERE person_id = :source_id AND withdrawn_at IS NULL;

-- name: absorb_organiser!
-- Move the source person's term as an organiser to the target, unless the target is an organiser already.
UPDATE organisers SET person_id = :target_id WHERE person_id = :source_id AND ended_at IS NULL
    AND NOT EXISTS (SELECT 1 FROM organisers t WHERE t.person_id = :target_id AND t.ended_at IS NULL);

-- name: end_absorbed_organiser!
-- End a term that absorb_organiser did not move, because both records were organisers.
UPDATE organisers SET ended_at = :now WHERE person_id = :source_id AND ended_at IS NULL;

-- name: absorb_applications!
-- Move the source person's applications to the target. A person can have only one pending application, so a second one
-- stays with the source, for staff to refuse.
UPDATE applications SET person_id = :target_id WHERE person_id = :source_id AND (
    status <> 'pending'
    OR NOT EXISTS (SELECT 1 FROM applications t WHERE t.person_id = :target_id AND t.status = 'pending')
);

-- name: absorb_invitations!
-- Name the target as the maker of the invitations that the source person made.
-- Full scan: once when two accounts are joined.
UPDATE invitations SET made_by = :target_id WHERE made_by = :source_id;

-- name: absorb_inbox_items!
-- Move the source person's inbox items to the target, so that the answers reach them.
UPDATE inbox_items SET person_id = :target_id WHERE person_id = :source_id;

-- name: absorb_ballot_comments!
-- Make the target the author of the source person's comments under ballots.
UPDATE ballot_comments SET author_id = :target_id WHERE author_id = :source_id;

-- name: absorb_deliveries!
-- Move to the target the source person's unsent messages, and chat messages that may yet be corrected, unless the
-- target has the same one.
UPDATE outbox SET person_id = :target_id
WHERE person_id = :source_id AND (state = 'ready' OR (state = 'sent' AND channel = 'telegram')) AND NOT EXISTS (
    SELECT 1 FROM outbox t WHERE t.kind = outbox.kind AND t.key = outbox.key AND t.person_id = :target_id
);

-- name: cancel_absorbed_deliveries!
-- Cancel the queued messages that absorb_deliveries did not move, because the target has the same ones.
UPDATE outbox SET state = 'cancelled', finished_at = :now WHERE person_id = :source_id AND state = 'ready';

-- name: absorb_cards!
-- Move the source person's live cards to the target. They cannot clash: only one of the two has a Telegram account.
UPDATE cards SET person_id = :target_id WHERE person_id = :source_id;

-- name: mark_person_absorbed!
-- Point the source person at the target. Records that it absorbed earlier follow, so that merged_into_id is never a
-- chain.
UPDATE people SET merged_into_id = :target_id WHERE id = :source_id OR merged_into_id = :source_id;

-- name: absorb_offices!
-- Make the target the chair or secretary wherever the source person is. That includes closed meetings, whose minutes
-- may still need a signature.
UPDATE meetings SET
    chair_id = CASE chair_id WHEN :source_id THEN :target_id ELSE chair_id END,
    secretary_id = CASE secretary_id WHEN :source_id THEN :target_id ELSE secretary_id END
WHERE chair_id = :source_id OR secretary_id = :source_id;

-- name: absorb_guest_places!
-- Make the target a guest in the source person's place, unless the target is a guest of that meeting too.
UPDATE meeting_guests SET person_id = :target_id
WHERE person_id = :source_id AND meeting_id NOT IN (SELECT t.meeting_id FROM meeting_guests t WHERE t.person_id = :target_id);

-- name: absorb_attendance!
-- Name the target as the attendee in the source person's place, so that they can still sign the minutes.
UPDATE seats SET attendee_id = :target_id WHERE attendee_id = :source_id;

-- name: absorb_unsigned_minutes!
-- Name the target in the source person's place in minutes that nobody has signed by a press. Whoever was asked to sign is
-- thus still asked, and whoever issued them still may not sign.
-- Full scan: once when two accounts are joined.
UPDATE minutes SET
    asked_id = CASE asked_id WHEN :source_id THEN :target_id ELSE asked_id END,
    issued_by = CASE issued_by WHEN :source_id THEN :target_id ELSE issued_by END
WHERE signed_by IS NULL AND (asked_id = :source_id OR issued_by = :source_id);

-- name: mark_organisation_merged!
-- Mark the duplicate as merged into the survivor, and free its INN. It keeps its names for closed rolls, votes and
-- minutes. Organisations that were merged into it earlier follow, so that merged_into_id is never a chain.
UPDATE organisations SET merged_into_id = :survivor_id, status = 'former', status_reason = NULL, inn = NULL
WHERE id = :duplicate_id OR merged_into_id = :duplicate_id;

-- name: move_reports_on_open_action_items!
-- Give the duplicate's reports on open action items to the survivor, so that it can read and correct them.
UPDATE reports SET organisation_id = :survivor_id
WHERE organisation_id = :duplicate_id AND (SELECT a.state FROM action_items a WHERE a.id = reports.action_item_id) = 'open';

-- name: move_open_action_items!
-- Give the duplicate's open action items to the survivor. Finished ones keep the name under which they were done.
UPDATE action_items SET organisation_id = :survivor_id WHERE organisation_id = :duplicate_id AND state = 'open';

-- name: move_announcement_recipients!
-- Put the survivor in the duplicate's place in the audiences of announcements, so that it can read what either could.
-- Full scan: once for a merge.
UPDATE announcement_organisations SET organisation_id = :survivor_id
WHERE organisation_id = :duplicate_id AND announcement_id NOT IN (
    SELECT s.announcement_id FROM announcement_organisations s WHERE s.organisation_id = :survivor_id
);

-- name: move_documents!
-- Make the survivor the drafter of the duplicate's documents.
UPDATE documents SET drafter_id = :survivor_id WHERE drafter_id = :duplicate_id;

-- name: move_open_review_comments!
-- Give the duplicate's comments in open reviews to the survivor. Closed reviews keep both names.
UPDATE review_comments SET organisation_id = :survivor_id
WHERE organisation_id = :duplicate_id AND (SELECT r.is_closed FROM document_reviews r WHERE r.id = review_id) = 0;

-- name: delete_responses_answered_by_duplicate!
-- Delete the survivor's awaited responses where the duplicate has answered, so that move_responses can move the answer.
DELETE FROM responses WHERE organisation_id = :survivor_id AND answered_at IS NULL AND EXISTS (
    SELECT 1 FROM responses d WHERE d.subject_type = responses.subject_type AND d.subject_id = responses.subject_id
        AND d.organisation_id = :duplicate_id AND d.answered_at IS NOT NULL
);

-- name: move_responses!
-- Give the duplicate's responses to the survivor, unless the survivor was asked too. Closed reviews keep both names.
-- Full scan: once for a merge.
UPDATE responses SET organisation_id = :survivor_id WHERE organisation_id = :duplicate_id AND NOT EXISTS (
    SELECT 1 FROM responses s WHERE s.subject_type = responses.subject_type AND s.subject_id = responses.subject_id
        AND s.organisation_id = :survivor_id
) AND NOT EXISTS (
    SELECT 1 FROM document_reviews r WHERE responses.subject_type = 'review' AND r.id = responses.subject_id AND r.is_closed = 1
);

-- name: list_answered_by_both
-- List the open polls that both organisations have answered, and the coming meetings to which their RSVPs differ.
-- The answers to a poll are not compared, since it may be anonymous.
-- Full scan: once for a merge.
SELECT p.question AS title FROM polls p
JOIN poll_answers d ON d.poll_id = p.id AND d.organisation_id = :duplicate_id
JOIN poll_answers s ON s.poll_id = p.id AND s.organisation_id = :survivor_id
WHERE p.closes_at > :now AND p.cancel_reason IS NULL AND d.marks <> '' AND s.marks <> ''
UNION ALL
SELECT m.title FROM meetings m
JOIN seats d ON d.meeting_id = m.id AND d.organisation_id = :duplicate_id
JOIN seats s ON s.meeting_id = m.id AND s.organisation_id = :survivor_id
WHERE m.closed_at IS NULL AND m.cancel_reason IS NULL AND d.rsvp <> s.rsvp
ORDER BY 1;

-- name: fill_upcoming_rsvps!
-- Give the duplicate's RSVPs to the survivor's seats that have none, at meetings that are not closed.
-- Full scan: once for a merge.
UPDATE seats SET (rsvp, rsvp_by) = (
    SELECT d.rsvp, d.rsvp_by FROM seats d WHERE d.meeting_id = seats.meeting_id AND d.organisation_id = :duplicate_id
)
WHERE organisation_id = :survivor_id AND rsvp IS NULL AND meeting_id IN (SELECT id FROM meetings WHERE closed_at IS NULL);

-- name: move_upcoming_rsvps!
-- Give the duplicate's seats at meetings that are not closed to the survivor, unless the survivor has its own.
-- Full scan: once for a merge.
UPDATE seats SET organisation_id = :survivor_id
WHERE organisation_id = :duplicate_id AND meeting_id IN (SELECT id FROM meetings WHERE closed_at IS NULL)
    AND meeting_id NOT IN (SELECT s.meeting_id FROM seats s WHERE s.organisation_id = :survivor_id);

-- name: copy_body_memberships!
-- Make the survivor a member of each of the duplicate's bodies, in the way that the duplicate came there.
INSERT INTO body_members (body_id, organisation_id, election_id)
SELECT body_id, :survivor_id, election_id FROM body_members WHERE organisation_id = :duplicate_id
ON CONFLICT DO NOTHING;

-- name: delete_merged_body_memberships!
-- Remove the duplicate from its bodies, after copy_body_memberships.
DELETE FROM body_members WHERE organisation_id = :duplicate_id;

-- name: copy_open_poll_answers!
-- Copy the duplicate's answers in open polls to the survivor, unless the survivor has answered itself.
-- Full scan: once for a merge.
INSERT INTO poll_answers (poll_id, organisation_id, marks, dropped, has_vote)
SELECT a.poll_id, :survivor_id, a.marks, a.dropped, a.has_vote FROM poll_answers a JOIN polls p ON p.id = a.poll_id
WHERE a.organisation_id = :duplicate_id AND p.closes_at > :now
ON CONFLICT (poll_id, organisation_id) DO UPDATE SET marks = excluded.marks, dropped = excluded.dropped
WHERE poll_answers.marks = '' AND (excluded.marks <> '' OR poll_answers.dropped IS NULL);

-- name: delete_merged_poll_answers!
-- Remove the duplicate from open polls, after copy_open_poll_answers. Closed polls keep both names.
-- Full scan: once for a merge.
DELETE FROM poll_answers WHERE organisation_id = :duplicate_id AND poll_id IN (SELECT id FROM polls WHERE closes_at > :now);

-- name: move_import_tasks!
-- Give the survivor of a merge the tasks that imports left for the duplicate.
-- Full scan: once for a merge.
UPDATE import_tasks SET organisation_id = :survivor_id WHERE organisation_id = :duplicate_id;
