"""Publication of approved minutes, and recording of file hashes in the journal."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from pathlib import PurePath

from bot.meetings import callbacks
from bot.meetings.action_items.services import publish_meeting_action_items
from bot.meetings.minutes.rules import MinutesFileKind, find_latest_file
from bot.meetings.minutes.services import build_minutes, report_translator
from bot.meetings.minutes_approval import views
from bot.meetings.overview.rules import group_seats_by_person
from bot.ui.request import Context, JobContext, Recipient
from bot.ui.screen import LazyFile

HASH_POLL_INTERVAL = timedelta(seconds=10)
HASH_WAIT_TIMEOUT = timedelta(days=1)

RECORD_FILE_HASH_JOB = "minutes file"


def list_minutes_recipients(context: Context) -> list[Recipient]:
    """Return all representatives of confirmed organisations and organisers, each once."""
    invitees: list[Recipient] = [*group_seats_by_person(context.store.meetings.list_invitees())]
    invitee_ids = {person.person_id for person in invitees}
    organisers = context.store.organisers.list_all()
    return [*invitees, *(person for person in organisers if person.person_id not in invitee_ids)]


def build_approved_minutes_file(context: Context, meeting_id: int) -> LazyFile:
    """Return the DOCX of approved minutes in the cluster's language, not yet rendered."""
    meeting, language = context.store.meetings.get(meeting_id), context.app.default_language
    minutes = build_minutes(context, meeting, language)
    translate = report_translator(context, language)
    file = views.report_file(callbacks.ReportKind.MINUTES, minutes, translate)
    return replace(
        file, name=_approved_file_name(context, meeting_id, "files-name-approved", ".docx")
    )


def _approved_file_name(context: Context, meeting_id: int, key: str, extension: str) -> str:
    number = context.store.minutes.get(meeting_id).number or 0
    translate = report_translator(context, context.app.default_language)
    return f"{translate(key, number=number)}{extension}"


def find_edited_minutes_file(context: Context, meeting_id: int) -> tuple[str, str] | None:
    """Return (reference, name to publish under) of the latest hand-edited file, or None."""
    file = find_latest_file(context.store.minutes.list_files(meeting_id), MinutesFileKind.EDITED)
    if file is None:
        return None
    extension = PurePath(file.name).suffix.lower() or ".docx"
    return file.reference, _approved_file_name(context, meeting_id, "files-name-edited", extension)


def publish_minutes(
    context: Context, meeting_id: int, reference: str, sha256: str, *, edited_reference: str = ""
) -> None:
    """Send approved minutes to everyone and announce their action items, only once.

    Args:
        reference: The generated file; empty if generation failed.
        sha256: Hash of the generated file, for the journal.
        edited_reference: A hand-edited file to attach beside it.
    """
    minutes, now = context.store.minutes, context.now
    if not minutes.mark_published(meeting_id, now):
        return
    if reference:
        minutes.add_file(meeting_id, MinutesFileKind.GENERATED, reference, actor_id=None, now=now)
        context.audit("minutes drawn", meeting=meeting_id, sha256=sha256)
    references = {file.reference for file in minutes.list_files(meeting_id)}
    if edited_reference and edited_reference not in references:
        minutes.add_file(
            meeting_id, MinutesFileKind.EDITED, edited_reference, actor_id=None, now=now
        )
    meeting = context.store.meetings.get(meeting_id)
    notice = views.minutes_published_notice(
        meeting, minutes.get(meeting_id), minutes.list_files(meeting_id)
    )
    recipients = list_minutes_recipients(context)
    context.notify_all(recipients, notice, kind="minutes", key=str(meeting.id))
    publish_meeting_action_items(context, meeting_id, key=f"{meeting_id}:minutes")


def record_file_hash(job: JobContext) -> None:
    """Write an uploaded file's SHA-256 to the journal; notify organisers of a signed one.

    The job key is "<meeting id>:<file id>". The job repeats until the content is stored, for up to
    HASH_WAIT_TIMEOUT. A file identical to the previous one replaces it without a new entry.
    """
    meeting_id, file_id = map(int, job.key.split(":"))
    files = job.store.minutes.list_files(meeting_id)
    file = next((candidate for candidate in files if candidate.id == file_id), None)
    if file is None:
        return
    if not file.sha256:
        if job.now - file.at < HASH_WAIT_TIMEOUT:
            job.store.jobs.schedule(RECORD_FILE_HASH_JOB, job.key, job.now + HASH_POLL_INTERVAL)
        return
    previous = find_latest_file(files[: files.index(file)], file.kind)
    if previous is not None and previous.sha256 == file.sha256:
        job.store.minutes.discard_file(meeting_id, previous.id, job.now)
        return
    details = {"meeting": meeting_id, "kind": file.kind.value, "sha256": file.sha256}
    entry_hash = job.audit("minutes file kept", **details)
    if file.kind is MinutesFileKind.SIGNED:
        notice = views.signed_file_notice(job.store.meetings.get(meeting_id), file)
        job.notify_organisers(notice, kind="minutes signed", key=entry_hash)
