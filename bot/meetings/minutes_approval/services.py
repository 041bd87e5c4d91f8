"""Publication of approved minutes, and recording of file hashes in the journal."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from pathlib import PurePath

from bot.meetings import callbacks
from bot.meetings.action_items.services import tell_of_meeting
from bot.meetings.minutes.rules import FileKind, latest
from bot.meetings.minutes.services import speech, write
from bot.meetings.minutes_approval import views
from bot.meetings.overview.rules import Meeting, by_person
from bot.ui.request import Context, JobContext, Recipient
from bot.ui.screen import LazyFile, Screen

KEPT = "minutes file"

LOOKS_AGAIN = timedelta(seconds=10)
LOOKS_FOR = timedelta(days=1)


def readers(context: Context) -> list[Recipient]:
    """Return all representatives of confirmed organisations and organisers, each once."""
    members: list[Recipient] = [*by_person(context.store.meetings.list_members())]
    known = {person.person_id for person in members}
    organisers = context.store.organisers.list_all()
    return [*members, *(one for one in organisers if one.person_id not in known)]


def draw(context: Context, meeting_id: int) -> LazyFile:
    """Return the DOCX of approved minutes in the cluster's language, not yet rendered."""
    meeting, language = context.store.meetings.get(meeting_id), context.app.default_language
    told = write(context, meeting, language)
    paper = views.drawing(callbacks.PaperKind.MINUTES, told, speech(context, language))
    return replace(paper, name=_name(context, meeting_id, ".docx"))


def _name(context: Context, meeting_id: int, ending: str) -> str:
    number = context.store.minutes.get(meeting_id).number or 0
    say = speech(context, context.app.default_language)
    return f"{say('papers-name-approved', number=number)}{ending}"


def corrected_by_hand(context: Context, meeting_id: int) -> tuple[str, str] | None:
    """Return (reference, name to publish under) of the latest hand-edited file, or None."""
    file = latest(context.store.minutes.list_files(meeting_id), FileKind.CORRECTED)
    if file is None:
        return None
    return file.reference, _name(context, meeting_id, PurePath(file.name).suffix.lower() or ".docx")


def publish(
    context: Context, meeting_id: int, reference: str, sha256: str, *, corrected: str = ""
) -> None:
    """Send approved minutes to everyone and announce their action items, only once.

    Args:
        reference: The generated file; empty if generation failed.
        sha256: Hash of the generated file, for the journal.
        edited_reference: A hand-edited file to attach instead. With neither, only the notice is
            sent.
    """
    minutes, now = context.store.minutes, context.now
    if not minutes.note_published(meeting_id, now):
        return
    if reference:
        minutes.add_file(meeting_id, FileKind.DRAWN, reference, by=None, now=now)
        context.audit("minutes drawn", meeting=meeting_id, sha256=sha256)
    if corrected not in {"", *(file.reference for file in minutes.list_files(meeting_id))}:
        minutes.add_file(meeting_id, FileKind.CORRECTED, corrected, by=None, now=now)
    meeting = context.store.meetings.get(meeting_id)
    said = views.published(meeting, minutes.get(meeting_id))
    said = replace(said, document=corrected or reference)
    _tell(context, said, meeting)
    tell_of_meeting(context, meeting_id, key=f"{meeting_id}:minutes")


def _tell(context: Context, said: Screen, meeting: Meeting) -> None:
    context.notify_all(readers(context), said, kind="minutes", key=str(meeting.id))


def enter_file(job: JobContext) -> None:
    """Write an uploaded file's SHA-256 to the journal; notify organisers of a signed one.

    The job key is "<meeting id>:<file id>". The job repeats until the content is stored, for up to
    HASH_WAIT_TIMEOUT. A file identical to the previous one replaces it without a new entry.
    """
    meeting_id, file_id = map(int, job.key.split(":"))
    found = job.store.minutes.list_files(meeting_id)
    file = next((one for one in found if one.id == file_id), None)
    if file is None:
        return
    if not file.sha256:
        if job.now - file.at < LOOKS_FOR:
            job.store.jobs.schedule(KEPT, job.key, job.now + LOOKS_AGAIN)
        return
    before = latest(found[: found.index(file)], file.kind)
    if before is not None and before.sha256 == file.sha256:
        job.store.minutes.drop_file(meeting_id, before.id, job.now)
        return
    about = {"meeting": meeting_id, "kind": file.kind.value, "sha256": file.sha256}
    link = job.audit("minutes file kept", **about)
    if file.kind is FileKind.SIGNED:
        said = views.hashed(job.store.meetings.get(meeting_id), file)
        job.notify_organisers(said, kind="minutes signed", key=link)
