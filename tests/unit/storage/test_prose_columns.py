"""Whoever adds a TEXT column has to decide what erasure does with it.

The tables of a declared record type are exempt, because staff can edit and delete its records.
"""

from __future__ import annotations

import sqlite3
from contextlib import closing
from pathlib import Path

from storage.people.privacy import PROSE_COLUMNS

from bot.registry import ALL_FEATURES
from storage.sqlite import open_database

# Formal records and official names, which erasure keeps.
FORMAL = """
ballot_files.content ballots.file_sha256 ballots.void_reason ballot_rolls.name ballots.title
ballots.question ballots.kind ballots.options ballots.quorum ballots.threshold ballots.whole
ballots.decision_class ballots.prepared_by ballots.roll_hash ballots.verdict group_chats.title
group_chats.kind group_chats.status decisions.decided_on decisions.title decisions.text
decisions.option_key decisions.option_title decisions.resolution dissents.text dissents.ref
journal.entry journal.previous_hash journal.hash meeting_changes.place meeting_changes.link
meetings.ref meetings.title meetings.place meetings.link meetings.status minutes_corrections.text
minutes_snapshots.language minutes_snapshots.report organisations.inn organisations.ogrn
organisations.kpp organisations.full_name organisations.short_name organisations.folded_name
organisations.legal_form organisations.cluster_role organisations.address organisations.status
votes.choice votes.ref votes.ground cluster_settings.cluster_type cluster_settings.specialisation
cluster_settings.specialised_organisation cluster_settings.registration_number ballots.roll_changes
result_reviews.names documents.kind documents.title document_versions.status
document_versions.sha256 document_versions.readability document_versions.content
document_versions.comparison document_reviews.due review_comments.kind review_comments.section
review_comments.file review_comments.conclusion
"""
# Rows whose personal data is erased by a query of their own.
OWN_ROW = """
applications.kind applications.inn applications.answers applications.status
attendance.mode attendance.authority attendance.proxy_number
attendance.proxy_date attendance.proxy_until attendance.name attendance.position
former_details.value identities.channel identities.address inquiries.organisation inquiries.kind
inquiries.letter inquiries.files inquiries.full_text_file people.ref people.name people.language
powers.authority powers.proxy_number powers.proxy_date powers.proxy_until powers.proxy_scan
powers.was_authority powers.was_number powers.was_date powers.was_until powers.was_scan
representatives.position representatives.phone representatives.email representatives.authority
representatives.proxy_number representatives.proxy_date representatives.proxy_until
representatives.proxy_scan searches.words searches.cluster_role uploads.file uploads.state
uploads.content uploads.organisations uploads.layout document_uploads.reference
document_uploads.state
"""
# Keywords, dates, hashes, references and the search index.
NOT_PROSE = """
amendments.field action_items.due action_items.state outbox_attempts.outcome
ballots_taken_back.roll_hash ballots_taken_back.by_ref card_words.stem consents.version
consents.language consents.sha256 consents.channel restore_times.name outbox.kind outbox.key
outbox.state outbox.reason outbox.channel outbox.preferred_channel drafts.form drafts.step jobs.kind
jobs.key jobs.state channel_files.channel channel_files.channel_file_id files.reference files.state
files.sha256 rate_limit_events.kind rate_limit_events.address_hash hall_codes.code hall_codes.link
hand_reminders.matter handled_updates.error_code invitations.sha256 links.kind
links.state links.contract_date link_surveys.due cluster_settings.benchmarks_checked_on
contact_emails.code ballots.procedure votes.tracking_code votes.salt secret_votes.choices
paper_counts.totals paper_counts.ref invitations.made_on link_codes.sha256 live_cards.callback_data
live_cards.digest text_targets.callback_data material_editions.reference meeting_replies.answer
meeting_roles.role milestone_reports.kind milestone_reports.file milestone_reports.was_due
milestone_reports.new_due milestones.code milestones.phase milestones.due milestones.offsets
milestones.status milestones.done_on minutes.body minutes_files.kind
minutes_files.reference minutes_texts.part changes.subject_type changes.action changes.field
responses.subject_type outbox.subject_type organisation_history.status organisation_history.by_ref
organisers.used_code pending_replies.language announced_needs.announced_on project_roles.state
projects.stage projects.starts_on projects.ends_on proposals.act roles.role form_messages.form
sessions.token_sha256 slips.slip ballots.subject_kind staff_entries.kind staff_entries.state
result_reviews.state result_reviews.authors result_reviews.not_notified slips.stem
used_tokens.token_sha256 proposals.terms cluster_settings.quorum cluster_settings.threshold
cluster_settings.whole cluster_settings.decision_class meetings.quorum meetings.threshold
meetings.whole meetings.decision_class
"""


def belongs_to_a_record_type(column: str) -> bool:
    """Return whether the table of "table.column" is named `<type>s` or `<type>_…`."""
    return any(column.startswith((f"{name}s.", f"{name}_")) for name in ALL_FEATURES.record_types)


async def test_every_text_column_is_classified_once(tmp_path: Path):
    database = await open_database(tmp_path / "veche.db")
    await database.close()
    query = """SELECT t.name || '.' || c.name FROM sqlite_master t, pragma_table_info(t.name) c
        WHERE t.type = 'table' AND c.type = 'TEXT'"""
    with closing(sqlite3.connect(tmp_path / "veche.db")) as connection:
        columns = [name for (name,) in connection.execute(query)]
    prose = [f"{table}.{name}" for table, names in PROSE_COLUMNS.items() for name in names]
    classified = prose + (FORMAL + OWN_ROW + NOT_PROSE).split()
    expected = [
        name for name in columns if name in classified or not belongs_to_a_record_type(name)
    ]
    assert sorted(classified) == sorted(expected)
