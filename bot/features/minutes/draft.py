"""The draft on a page, in the very paragraphs of the Word file.

Each agenda item is a section, which `meetings` fills with `print_item` and the ways to add to it.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.models import AgendaItem, Ballot, Meeting
from bot.features.minutes.content import collect_outline, with_voters
from bot.features.minutes.document import MinutesDocument
from bot.features.roadmap.callbacks import ShowActionItems
from bot.framework.callbacks import Callback
from bot.framework.request import Request
from bot.framework.screen import Block, Button, Column, Heading, Row, Section, Table, Text
from bot.lib.reports import docx_model


def is_typed_up_on_page(request: Request, meeting: Meeting) -> bool:
    """Return whether the draft is a page on which its items can be filled in."""
    return bool(request.sender.session) and not meeting.is_remote_or_cancelled


def list_blocks(request: Request, meeting: Meeting) -> list[Block]:
    """Return the whole draft: its opening, a section for each item, and its ending."""
    content = with_voters(request, collect_outline(request, meeting))
    document = MinutesDocument(content, None, request.language)
    ballots = request.store.ballots.list_for_meeting(meeting.id)
    check_in = Button(Text("item-check-in"), callbacks.ShowAttendance(meeting.id))
    blocks: list[Block] = [Heading(Text("minutes-draft-opening"), link=check_in)]
    blocks += _to_page(document.list_opening())
    blocks += [_item_section(section.item, ballots) for section in document.content.sections]
    return blocks + _to_page(document.list_ending())


def print_item(request: Request, meeting: Meeting, item: AgendaItem) -> list[Block]:
    """Return what the minutes will print under an item's heading."""
    outline = collect_outline(request, meeting)
    sections = tuple(each for each in outline.sections if each.item.id == item.id)
    [section] = with_voters(request, replace(outline, sections=sections)).sections
    return _to_page(MinutesDocument(outline, None, request.language).list_item(section))


def _item_section(item: AgendaItem, ballots: Sequence[Ballot]) -> Section:
    replaced: list[Callback] = [callbacks.ShowAgendaItem(item.id), ShowActionItems(item.id)]
    for ballot in ballots:
        if ballot.agenda_item_id == item.id:
            replaced += [callbacks.ShowHands(ballot.id), callbacks.ShowBallot(ballot.id)]
    label = Text.of("as-is", text=item.title)
    return Section(label, callbacks.ShowDraftItem(item.id), replaces=replaced)


def _to_page(printed: Sequence[docx_model.Block]) -> list[Block]:
    blocks: list[Block] = []
    for block in printed:
        if isinstance(block, docx_model.Table):
            blocks.append(_to_table(block))
        elif isinstance(block, docx_model.Paragraph) and block.spans:
            blocks.append(_to_text(block))
    return blocks


def _to_text(paragraph: docx_model.Paragraph) -> Text:
    """Return a paragraph with its bold label, if it begins with one."""
    words = [span if isinstance(span, str) else span.text for span in paragraph.spans]
    first, *rest = [each.replace("\t", " ") for each in words]
    if isinstance(paragraph.spans[0], docx_model.Strong):
        return Text.of("minutes-draft-labelled", label=first, text="".join(rest))
    return Text.of("as-is", text="".join([first, *rest]))


def _to_table(table: docx_model.Table) -> Table[tuple[str, ...]]:
    indexes = table.visible_column_indexes()

    def to_row(cells: tuple[str, ...]) -> Row:
        title, *details = [cells[index] for index in indexes]
        return Row(title, details)

    return Table(table.rows, to_row, [Column(table.columns[index].header) for index in indexes])
