"""Approved minutes become a file, and everybody gets it; files that came are entered by hash."""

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
from bot.ui.request import Addressee, Due, Occasion
from bot.ui.screen import Drawing, Screen

KEPT = "minutes file"
"""The due work of a file whose hash is still to be entered; the database keeps this name."""

LOOKS_AGAIN = timedelta(seconds=10)
LOOKS_FOR = timedelta(days=1)


def readers(occasion: Occasion) -> list[Addressee]:
    """Return everybody who reads minutes, each once: who acts for a participant, and organisers."""
    members: list[Addressee] = [*by_person(occasion.store.meetings.list_members())]
    known = {person.person_id for person in members}
    organisers = occasion.store.organisers.list_all()
    return [*members, *(one for one in organisers if one.person_id not in known)]


def draw(occasion: Occasion, meeting_id: int) -> Drawing:
    """Return the file of approved minutes, in the language of the cluster."""
    meeting, language = occasion.store.meetings.get(meeting_id), occasion.house.default_language
    told = write(occasion, meeting, language)
    paper = views.drawing(callbacks.PaperKind.MINUTES, told, speech(occasion, language))
    return replace(paper, name=_name(occasion, meeting_id, ".docx"))


def _name(occasion: Occasion, meeting_id: int, ending: str) -> str:
    """Name the file of approved minutes by their number."""
    number = occasion.store.minutes.get(meeting_id).number or 0
    say = speech(occasion, occasion.house.default_language)
    return f"{say('papers-name-approved', number=number)}{ending}"


def corrected_by_hand(occasion: Occasion, meeting_id: int) -> tuple[str, str] | None:
    """Return where the file is that an organiser corrected, and how everybody gets it named."""
    file = latest(occasion.store.minutes.list_files(meeting_id), FileKind.CORRECTED)
    if file is None:
        return None
    return file.reference, _name(
        occasion, meeting_id, PurePath(file.name).suffix.lower() or ".docx"
    )


def publish(
    occasion: Occasion, meeting_id: int, reference: str, sha256: str, *, corrected: str = ""
) -> None:
    """Send everybody the minutes: the file that was `corrected` by hand, else the drawn one.

    Without a reference none could be drawn, and the words alone go out.
    """
    minutes, now = occasion.store.minutes, occasion.now
    if not minutes.note_published(meeting_id, now):
        return
    if reference:
        minutes.add_file(meeting_id, FileKind.DRAWN, reference, by=None, now=now)
        occasion.enter("minutes drawn", meeting=meeting_id, sha256=sha256)
    if corrected not in {"", *(file.reference for file in minutes.list_files(meeting_id))}:
        minutes.add_file(meeting_id, FileKind.CORRECTED, corrected, by=None, now=now)
    meeting = occasion.store.meetings.get(meeting_id)
    said = views.published(meeting, minutes.get(meeting_id))
    said = replace(said, document=corrected or reference)
    _tell(occasion, said, meeting)
    tell_of_meeting(occasion, meeting_id, about=f"{meeting_id}:minutes")


def _tell(occasion: Occasion, said: Screen, meeting: Meeting) -> None:
    occasion.tell_all(readers(occasion), said, kind="minutes", about=str(meeting.id))


def enter_file(due: Due) -> None:
    """Enter the hash of a file once the bot has its own copy; organisers hear of a signed one.

    The same file once more takes the place of the one before it: what was sent last counts.
    """
    meeting_id, file_id = map(int, due.about.split(":"))
    found = due.store.minutes.list_files(meeting_id)
    file = next((one for one in found if one.id == file_id), None)
    if file is None:
        return
    if not file.sha256:
        if due.now - file.at < LOOKS_FOR:
            due.store.due_work.schedule(KEPT, due.about, due.now + LOOKS_AGAIN)
        return
    before = latest(found[: found.index(file)], file.kind)
    if before is not None and before.sha256 == file.sha256:
        due.store.minutes.drop_file(meeting_id, before.id, due.now)
        return
    about = {"meeting": meeting_id, "kind": file.kind.value, "sha256": file.sha256}
    link = due.enter("minutes file kept", **about)
    if file.kind is FileKind.SIGNED:
        said = views.hashed(due.store.meetings.get(meeting_id), file)
        due.tell_organisers(said, kind="minutes signed", about=link)
