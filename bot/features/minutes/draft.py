"""The draft on a page, in the very paragraphs of the Word file.

Each agenda item is a section, which `meetings` fills with `print_item` and the ways to add to it.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.models import AgendaItem, Ballot, Meeting, MeetingStage
from bot.features.minutes.content import collect_outline, with_voters
from bot.features.minutes.document import MinutesDocument
from bot.features.minutes.models import Attendance, Content
from bot.features.roadmap.callbacks import ShowActionItems
from bot.framework.callbacks import Callback
from bot.framework.records import access
from bot.framework.records.callbacks import EditRecord
from bot.framework.request import Request
from bot.framework.screen import (
    Aside,
    Avatar,
    Block,
    Button,
    Column,
    Facts,
    Heading,
    Look,
    Row,
    Section,
    Table,
    Text,
    lines,
)
from bot.lib.reports import docx_model

_MISSING_FACTS = {
    "minutes-doc-when": Text("minutes-draft-asked-at-issue"),
    "minutes-doc-where": Text("minutes-draft-no-place"),
    "minutes-doc-notice": None,
    "minutes-doc-chair": Text("minutes-draft-asked-at-issue"),
    "minutes-doc-secretary": Text("minutes-draft-secretary-issues"),
}
"""What stands for each line under the title while it is not known, in the printed order."""


def is_typed_up_on_page(request: Request, meeting: Meeting) -> bool:
    """Return whether the draft is a page on which its items can be filled in."""
    return bool(request.sender.session) and not meeting.is_remote_or_cancelled


def list_blocks(request: Request, meeting: Meeting, content: Content) -> list[Block]:
    """Return the whole draft: its title block, a section for each item, and its ending."""
    document = MinutesDocument(content, None, request.language)
    ballots = request.store.ballots.list_for_meeting(meeting.id)
    edit = None
    if access.may_edit(request, meeting):
        edit = Button(Text("minutes-draft-edit"), EditRecord.of(meeting))
    check_in = None
    if meeting.stage(request.now) is not MeetingStage.BEFORE:
        check_in = Button(Text("item-check-in"), callbacks.TickAttendance(meeting.id))
    agenda = [_to_text(line) for line in document.list_agenda()] or [Text("minutes-draft-no-items")]
    add_item = Button(Text("item-new"), callbacks.NewAgendaItem(meeting.id))
    return [
        Heading(Text("minutes-draft-opening"), link=edit),
        Table(document.list_head(document.title), _to_head_row, look=Look.TITLE_BLOCK),
        _list_facts(document),
        Heading(Text("minutes-draft-present"), link=check_in),
        *_to_page(document.list_turnout(appendix_count=0)),
        Heading(Text("label-meeting_agenda"), link=add_item),
        lines(*agenda),
        *(_item_section(section.item, ballots) for section in content.sections),
        *_to_page(document.list_ending()),
        Aside(_list_present(document)),
    ]


def list_replaced(meeting: Meeting) -> list[Callback]:
    """Return the screens on which the forms of the draft would otherwise end."""
    return [callbacks.ShowMeeting(meeting.id), callbacks.ShowAttendance(meeting.id)]


def _list_facts(document: MinutesDocument) -> Facts:
    """Return the printed facts, and say of each missing one where it will come from."""
    return Facts({**_MISSING_FACTS, **document.describe_facts()})


def _to_head_row(paragraph: docx_model.Paragraph) -> Row:
    if paragraph.style is docx_model.Style.MINUTES_TITLE:
        paragraph = docx_model.paragraph(docx_model.Strong(str(paragraph.spans[0])))
    return Row(_to_text(paragraph))


def _list_present(document: MinutesDocument) -> Table[Attendance]:
    """List the voters that came, each with its representative, as the first appendix does."""

    def to_row(voter: Attendance) -> Row:
        attendee = document.phrases.name(voter.attendee)
        return Row(voter.name, [attendee], lead=Avatar(voter.name, is_organisation=True))

    return Table(document.content.attending_voters, to_row, caption=Text("attendance-who-came"))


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
