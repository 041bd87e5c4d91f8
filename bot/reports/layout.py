"""Layout shared by the Word reports: title block, dates, signatures and tables."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import date

from bot.reports import render_process
from bot.reports.docx_model import (
    Block,
    Column,
    Document,
    Paragraph,
    Style,
    Table,
    heading,
    paragraph,
    table,
)
from bot.reports.models import Attendee, MinutesReport, ReportTask, Signatory, Translate


def render_document(
    title: str,
    blocks: Iterable[Block],
    translate: Translate,
    *,
    author: str,
    created_on: date,
    above_title: Sequence[str] | None = None,
) -> bytes:
    """Return a DOCX file that starts with a title block. Blocks: call it from a thread.

    Args:
        above_title: The lines above the title; by default the author, which is the cluster.

    Raises:
        RenderError: If the file cannot be written.
    """
    names = [author] if above_title is None else above_title
    head = [paragraph(name, style=Style.SUBTITLE) for name in names if name]
    content = (*head, paragraph(title, style=Style.TITLE), *blocks)
    language = translate("doc-language")
    return render_process.render(Document(content, title, author, language, created_on))


def render_meeting_document(
    minutes: MinutesReport, title: str, blocks: Iterable[Block], translate: Translate
) -> bytes:
    """Return a DOCX file: the names of the cluster and meeting body, the title, the blocks."""
    cluster, day = minutes.cluster, minutes.held_on
    names = (cluster, minutes.body)
    return render_document(
        title, blocks, translate, author=cluster, created_on=day, above_title=names
    )


def meeting_date_text(minutes: MinutesReport, translate: Translate) -> str:
    """Return the date of the meeting, with its hours if they are known."""
    if minutes.hours:
        return translate("doc-when-held", day=minutes.held_on, hours=minutes.hours)
    return translate("doc-day", day=minutes.held_on)


def signature_line(role: str, person: Signatory | None) -> Paragraph:
    """Return the role, a space to sign in, and the person's name if there is one."""
    return paragraph(f"{role}\t\t\t{person.name if person else ''}", style=Style.SIGNATURE)


def attendee_rows(attendees: Sequence[Attendee], translate: Translate) -> list[tuple[str, ...]]:
    """Return rows of (number, organisation and remarks, person and position, authority)."""
    rows: list[tuple[str, ...]] = []
    for number, attendee in enumerate(attendees, 1):
        remarks = (translate("doc-online") if attendee.is_online else "", attendee.remark)
        organisation = "\n".join(filter(None, (attendee.organisation, *remarks)))
        person = "\n".join(filter(None, (attendee.person, attendee.position)))
        rows.append((str(number), organisation, person, attendee.authority))
    return rows


def translated_table(
    widths: Mapping[str, int], rows: Sequence[Sequence[str]], translate: Translate
) -> Table:
    """Return a table; `widths` has each column's relative width, by its heading's locale key."""
    return table([Column(translate(key), width) for key, width in widths.items()], rows)


def table_section(
    key: str, widths: Mapping[str, int], rows: Sequence[Sequence[str]], translate: Translate
) -> list[Block]:
    """Return the heading with locale key `key` and a `translated_table`; [] without rows."""
    return [heading(translate(key)), translated_table(widths, rows, translate)] if rows else []


def tasks_table(
    tasks: Sequence[ReportTask], translate: Translate, column_key: str = "doc-column-task"
) -> Table:
    """Return a numbered table of tasks with their assignees and due dates."""
    widths = {
        "doc-column-number": 6,
        column_key: 43,
        "doc-column-who": 27,
        "doc-column-due": 24,
    }
    rows = [
        (str(number), task.text, task.assignee, due_date_text(task, translate))
        for number, task in enumerate(tasks, 1)
    ]
    return translated_table(widths, rows, translate)


def due_date_text(task: ReportTask, translate: Translate) -> str:
    """Return the formatted due date, or "" if there is none."""
    return translate("doc-day", day=task.due) if task.due else ""
