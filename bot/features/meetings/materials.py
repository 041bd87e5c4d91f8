"""The files that go with a meeting's invitation, and their names in its archive."""

from __future__ import annotations

from dataclasses import dataclass

from bot.features.assembly.models import AgendaItem, Meeting, filter_standing
from bot.features.assembly.operations.ballots import find_subject
from bot.framework.records.models import StoredFile
from bot.framework.request import Request
from bot.lib.archives import file_name, shorten_name, split_extension
from bot.lib.reports.models import Translate

MAX_ITEM_TITLE_CHARS = 50
"""How much of an item's title begins a file's name. That leaves room for the file's own."""


@dataclass(frozen=True)
class Material:
    file: StoredFile
    item: AgendaItem | None
    """None for a file of the whole meeting."""
    item_count: int
    """How many items the agenda has."""


def list_materials(request: Request, meeting: Meeting) -> list[Material]:
    """Return the files that the user may open: the meeting's own, and then those of each item.

    An item also has the files of its ballots' subjects. An emailed link opens no item.
    """
    items = request.store.agenda.list_for(meeting.id)
    references: list[tuple[str, AgendaItem | None]] = []
    for reference in meeting.files.split():
        references.append((reference, None))
    if request.actor.link_subject is None:
        ballots = filter_standing(request.store.ballots.list_for_meeting(meeting.id))
        for item in items:
            item_references = item.files.split()
            for ballot in ballots:
                if ballot.agenda_item_id != item.id:
                    continue
                if subject := find_subject(request, ballot):
                    item_references += subject.list_files(request, ballot)
            references += [(reference, item) for reference in dict.fromkeys(item_references)]

    stored = request.store.files.list_by_reference([reference for reference, _item in references])
    files = {file.reference: file for file in stored}
    materials = []
    for reference, owner in references:
        if reference in files:
            materials.append(Material(files[reference], owner, len(items)))
    return materials


def name_in_archive(material: Material, translate: Translate) -> str:
    """Return "2. The budget — estimate.pdf". From ten items on it is "02", so that they sort."""
    subject = translate("papers-general")
    if material.item:
        width = len(str(material.item_count))
        title = shorten_name(material.item.title, MAX_ITEM_TITLE_CHARS)
        subject = f"{material.item.number:0{width}}. {title}"
    stem, _extension = split_extension(material.file.name)
    return file_name(f"{subject} — {stem}", material.file.name)
