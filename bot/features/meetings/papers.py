"""A meeting's papers in one press: the invitation by itself, or in a ZIP file with the materials.

Whoever may open the meeting gets them, with those of the materials that they may open.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from bot.features.assembly.models import Meeting, MeetingStage
from bot.features.assembly.policies import runs_meeting
from bot.features.meetings.invitation import Invitation, is_still_ahead, load_invitation
from bot.features.meetings.materials import Material, list_materials, name_in_archive
from bot.framework.dates import local_day
from bot.framework.records.callbacks import GetGeneratedFile
from bot.framework.request import Request
from bot.framework.screen import (
    Button,
    Group,
    Icon,
    LazyFile,
    Row,
    Screen,
    Table,
    Text,
)
from bot.lib.archives import ZipArchive, file_name
from bot.lib.refusal import Refusal

INVITATION = "invitation"
ARCHIVE = "papers"
MAX_ARCHIVE_BYTES = 200 * 1024 * 1024
"""The archive is built in memory. Materials that would take it beyond this are left out."""


def is_on_card(request: Request, meeting: Meeting) -> bool:
    """Return whether a page has the downloads on the card, rather than beside the agenda."""
    return runs_meeting(request, meeting) and meeting.stage(request.now) is MeetingStage.BEFORE


def download_table(request: Request, meeting: Meeting) -> Table[Row] | None:
    """Return the downloads as a page lists them."""
    if meeting.cancel_reason:
        return None
    materials = list_materials(request, meeting)
    label = _name_word_file(request, meeting)
    get_word_file = GetGeneratedFile.of(meeting, INVITATION)
    get_archive = GetGeneratedFile.of(meeting, ARCHIVE)

    rows = [Row(label, [Text("papers-in-word")], link=get_word_file, lead=Icon.FILE)]
    if materials:
        warning = _warn_of_missing(materials)
        size = Text.of("papers-archive-size", paper=label, count=len(materials))
        rows.append(Row(Text("papers-all"), [size, warning], link=get_archive, lead=Icon.FILE))
    return Table(rows, lambda row: row, caption=Text("papers"))


def offer_in_chat(request: Request, meeting: Meeting, screen: Screen) -> Screen:
    """Add the downloads as a chat's buttons, and say if the archive will lack anything."""
    if meeting.cancel_reason or not request.is_in_chat:
        return screen
    label = Text.of("papers-word-only", paper=_name_word_file(request, meeting))
    buttons = [Button(label, GetGeneratedFile.of(meeting, INVITATION))]
    materials = list_materials(request, meeting)
    if materials:
        buttons.append(Button(Text("papers-all-short"), GetGeneratedFile.of(meeting, ARCHIVE)))
    return screen.append(Group(_warn_of_missing(materials))).append_buttons(*buttons)


def _name_word_file(request: Request, meeting: Meeting) -> Text:
    if is_still_ahead(request, meeting):
        return Text("papers-invitation")
    return Text("papers-agenda")


def _warn_of_missing(materials: Sequence[Material]) -> Text | None:
    count = sum(not material.file.sha256 for material in materials)
    if not count:
        return None
    return Text.of("papers-will-lack", count=count)


def build_invitation(request: Request, meeting: Meeting) -> LazyFile:
    invitation = _load(request, meeting)
    return LazyFile(invitation.file_name, invitation.render)


def build_archive(request: Request, meeting: Meeting) -> LazyFile:
    """Return the ZIP file or, if no materials are left, only the invitation."""
    invitation = _load(request, meeting)
    if not invitation.materials:
        return LazyFile(invitation.file_name, invitation.render)
    pack = partial(_pack, invitation, request.app.read_file_content)
    advice = Text.of("papers-too-large", has_site=int(bool(request.app.public_url)))
    day = f"{local_day(request, meeting.held_at):%d.%m.%Y}"
    return LazyFile(file_name(meeting.title, ".zip", day), pack, if_too_large=advice)


DOWNLOADS = {INVITATION: build_invitation, ARCHIVE: build_archive}


def _load(request: Request, meeting: Meeting) -> Invitation:
    if meeting.cancel_reason:
        raise Refusal("papers-meeting-cancelled")
    return load_invitation(request, meeting)


def _pack(invitation: Invitation, read_content: Callable[[str], bytes | None]) -> bytes:
    """Return the ZIP file. A note in it names the materials that it lacks. Blocks."""
    translate = invitation.translate
    archive = ZipArchive(invitation.day)
    missing = []
    free_bytes = MAX_ARCHIVE_BYTES
    for material in invitation.materials:
        content = None
        if material.file.sha256:
            content = read_content(material.file.sha256)
        if content is None or len(content) > free_bytes:
            missing.append(material)
            continue
        free_bytes -= len(content)
        archive.add(name_in_archive(material, translate), content)
    archive.add(invitation.file_name, invitation.render(missing))

    if missing:
        lines = [translate("papers-missing-note"), ""]
        lines += [name_in_archive(material, translate) for material in missing]
        note = "\r\n".join(lines).encode("utf-8-sig")  # as Notepad reads it on any Windows
        archive.add(f"{translate('papers-missing')}.txt", note)
    return archive.finish()
