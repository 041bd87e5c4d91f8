"""A meeting's invitation with its agenda, as a Word file on the cluster's letterhead.

It is the same for every reader, so it has no name in the greeting and no personal link. It states
the meeting as it is now, and has today's date. Once the meeting has begun it would be too late to
invite anybody, so the file is then only the agenda.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date

from bot.features.assembly.models import AgendaItem, Meeting
from bot.features.meetings import keys, views
from bot.features.meetings.agenda.overview import plan_times
from bot.features.meetings.attendance.rules import takes_rsvps
from bot.features.meetings.materials import Material, list_materials
from bot.features.minutes.content import name_person
from bot.framework.dates import local_day
from bot.framework.letterhead import cluster_letterhead
from bot.framework.records.models import CORRECTION_WINDOW, Subject
from bot.framework.request import Context, Request
from bot.framework.screen import Capitalised, Text, Value
from bot.lib.parsing.person_names import is_full_name
from bot.lib.reports import render_process
from bot.lib.reports.docx_model import (
    Block,
    Cell,
    Document,
    Row,
    RuledColumn,
    RuledTable,
    Signature,
    Strong,
    Style,
    cell,
    paragraph,
)
from bot.lib.reports.models import Translate
from bot.lib.reports.paper import typed_prose


@dataclass(frozen=True, kw_only=True)
class Invitation:
    """The file before it is rendered. Nothing in it uses the store."""

    file_name: str
    title: str
    author: str
    day: date
    opening: Sequence[Block]
    """Everything above the list of enclosures."""
    materials: Sequence[Material]
    closing: Sequence[Block]
    translate: Translate

    def render(self, missing: Collection[Material] = ()) -> bytes:
        """Return the DOCX file, with the `missing` enclosures marked. Blocks.

        Raises:
            RenderError: If it cannot be rendered now.
        """
        blocks = (*self.opening, *self._list_enclosures(missing), *self.closing)
        language = self.translate("doc-language")
        return render_process.render(Document(blocks, self.title, self.author, language, self.day))

    def _list_enclosures(self, missing: Collection[Material]) -> list[Block]:
        if not self.materials:
            return []
        heading = self.translate("papers-enclosures", count=len(self.materials))
        blocks: list[Block] = [paragraph(heading, style=Style.SUBHEADING)]
        for material in self.materials:
            name = material.file.name
            if material.item:
                name = self.translate("papers-for-item", number=material.item.number, name=name)
            if material in missing:
                name = self.translate("papers-sent-separately", name=name)
            blocks.append(paragraph(name, style=Style.ANNEXES))
        return blocks


def is_still_ahead(context: Context, meeting: Meeting) -> bool:
    """Return whether people can still be invited."""
    return takes_rsvps(meeting, context.now) and not meeting.began_at


def load_invitation(request: Request, meeting: Meeting) -> Invitation:
    translate = request.app.renderer.translator.for_language(request.language)
    items = request.store.agenda.list_for(meeting.id)
    opening = cluster_letterhead(request.app).blocks
    closing: list[Block] = []
    if is_still_ahead(request, meeting):
        kind = translate("papers-invitation")
        opening.append(paragraph(translate("as-is", text=request.today), style=Style.DATE_LINE))
        opening.append(paragraph(f"{kind}\n{meeting.title}", style=Style.CHAPTER))
        opening += _address_reader(request, meeting, translate)
        opening += _list_facts(request, meeting, translate)
        opening.append(
            _fact(translate("papers-reply"), _ask_for_reply(request, meeting, translate))
        )
        above_agenda = paragraph(translate("email-agenda"), style=Style.SUBHEADING)
        closing = _sign(request, meeting, translate)
    else:
        kind = translate("papers-agenda")
        opening.append(paragraph(f"{kind}\n{meeting.title}", style=Style.CHAPTER))
        opening += _list_facts(request, meeting, translate)
        above_agenda = paragraph(style=Style.GAP, keep_with_next=True)
    if items:
        opening += [above_agenda, _agenda_table(request, meeting, items, translate)]

    return Invitation(
        file_name=f"{kind} {local_day(request, meeting.held_at):%d.%m.%Y}.docx",
        title=f"{kind}: {meeting.title}",
        author=request.app.cluster_name,
        day=request.today,
        opening=opening,
        materials=list_materials(request, meeting),
        closing=closing,
        translate=translate,
    )


def _address_reader(context: Context, meeting: Meeting, translate: Translate) -> list[Block]:
    """Return the greeting and the covering text, and say if the meeting was moved."""
    blocks: list[Block] = [paragraph(translate("papers-greeting"), style=Style.PROSE)]
    blocks += typed_prose(meeting.covering_text or translate("meeting-covering-text"))
    if _was_moved(context, meeting):
        blocks.append(paragraph(Strong(translate("papers-moved")), style=Style.PROSE))
    return blocks


def _was_moved(context: Context, meeting: Meeting) -> bool:
    """Return whether its start was changed, other than to mend a typo right after the calling."""
    if meeting.called_at is None:
        return False
    for change in context.store.changes.list_for(Subject.of(meeting)):
        if change.field == keys.START and change.at > meeting.called_at + CORRECTION_WINDOW:
            return True
    return False


def _list_facts(context: Context, meeting: Meeting, translate: Translate) -> list[Block]:
    """Return when and where it is. Once it has begun, its planned hours and link would mislead."""
    facts: dict[str, Value] = {
        "papers-body": context.store.decisions.load_cited_bodies()[meeting.id],
        "email-when": local_day(context, meeting.held_at),
        "email-where": meeting.place,
    }
    if is_still_ahead(context, meeting):
        facts["email-when"] = views.period(context, meeting)
        facts["papers-online"] = meeting.link
        if meeting.lacks_place:
            facts["email-where"] = Text("meeting-place-later")
        if meeting.lacks_link:
            facts["papers-online"] = Text("meeting-link-later")
    blocks: list[Block] = []
    for key, value in facts.items():
        if value:
            blocks.append(_fact(translate(key), translate("as-is", text=value)))
    return blocks


def _fact(label: str, text: str) -> Block:
    return paragraph(Strong(label), f"\t{text}", style=Style.SHORT_FACT)


def _ask_for_reply(request: Request, meeting: Meeting, translate: Translate) -> str:
    """Say by when to answer and, one on each line, the ways that this cluster has."""
    app = request.app
    lines = [translate("papers-reply-open")]
    if due_at := views.find_rsvp_deadline(request, meeting):
        time = app.renderer.translator.format_time_range(due_at, None, request.language)
        lines = [translate("papers-reply-by", day=local_day(request, due_at), time=time)]
    if app.sender_email:
        lines.append(translate("papers-way-email", email=app.sender_email))
    if app.public_url:
        lines.append(translate("papers-way-site", link=app.public_url))
    if app.identity.link:
        lines.append(translate("papers-way-chat", link=app.identity.link))
    return "\n".join(lines)


def _agenda_table(
    request: Request, meeting: Meeting, items: Sequence[AgendaItem], translate: Translate
) -> RuledTable:
    """Return the agenda, without the column of times or of speakers if it would be empty.

    An item states its length only where the column of times does not show it.
    """
    times = {}
    if is_still_ahead(request, meeting):
        times = dict(plan_times(request, meeting, items))
    has_speakers = any(item.speaker for item in items)

    columns = [RuledColumn(translate("doc-column-number"), 10)]
    if times:
        columns.append(RuledColumn(translate("papers-column-time"), 17))
    columns.append(RuledColumn(translate("papers-column-item")))
    if has_speakers:
        columns.append(RuledColumn(translate("papers-column-speaker"), 52))

    rows: list[Row] = []
    for item in items:
        notes = []
        if item.duration_minutes and item.id not in times:
            notes.append(translate("email-agenda-minutes", count=item.duration_minutes))
        if item.is_late:
            notes.append(translate("email-agenda-late"))
        row: list[str | Cell] = [str(item.number)]
        if times:
            row.append(times.get(item.id, ""))
        row.append(cell(item.title, notes=[" · ".join(notes)]))
        if has_speakers:
            row.append(translate("as-is", text=Capitalised(item.speaker or "")))
        rows.append(tuple(row))
    return RuledTable(tuple(columns), tuple(rows))


def _sign(context: Context, meeting: Meeting, translate: Translate) -> list[Block]:
    """Let the meeting's secretary sign. Without one, or without her full name, leave a blank."""
    signature = Signature(translate("papers-secretariat"), None)
    if meeting.secretary_id:
        name = name_person(context, meeting.secretary_id).name
        if is_full_name(name):
            signature = Signature(translate("papers-secretary"), name)
    regards = paragraph(translate("papers-regards"), style=Style.SIGNING_DATE)
    return [regards, signature]
