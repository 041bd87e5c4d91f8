"""Layout shared by the Word reports: title block, dates, signatures and tables."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from bot.reports import docx_process
from bot.reports.docx_model import Column, Document, Paragraph, Part, Style, Table, paragraph, table
from bot.reports.models import Assignment, Minutes, Person, Present, Say


def file(told: Minutes, title: str, parts: Iterable[Part], say: Say) -> bytes:
    """Return a DOCX file: the names of the cluster and meeting body, the title, the blocks."""
    names = [paragraph(name, style=Style.SUBTITLE) for name in (told.cluster, told.body) if name]
    said = (*names, paragraph(title, style=Style.TITLE), *parts)
    return docx_process.write(
        Document(said, title, told.cluster, say("paper-language"), told.held_on)
    )


def held(told: Minutes, say: Say) -> str:
    """Return the date of the meeting, with its hours if they are known."""
    if told.hours:
        return say("paper-when-held", day=told.held_on, hours=told.hours)
    return say("paper-day", day=told.held_on)


def signature(part: str, person: Person | None) -> Paragraph:
    """Return the role, a space to sign in, and the person's name if there is one."""
    return paragraph(f"{part}\t\t\t{person.name if person else ''}", style=Style.SIGNATURE)


def present_row(place: int, one: Present, say: Say) -> tuple[str, str, str, str]:
    """Return the cells (number, organisation and remarks, person and position, authority)."""
    how = (say("paper-online") if one.is_online else "", one.remark)
    organisation = "\n".join(filter(None, (one.organisation, *how)))
    person = "\n".join(filter(None, (one.person, one.position)))
    return str(place), organisation, person, one.authority


def assignments(found: Sequence[Assignment], say: Say) -> Table:
    """Return a numbered table of tasks with their assignees and due dates."""
    columns = (
        Column(say("paper-column-number"), 6),
        Column(say("paper-column-task"), 43),
        Column(say("paper-column-who"), 27),
        Column(say("paper-column-due"), 24),
    )
    return table(columns, [(str(at), o.text, o.who, due(o, say)) for at, o in enumerate(found, 1)])


def due(one: Assignment, say: Say) -> str:
    """Return the formatted due date, or "" if there is none."""
    return say("paper-day", day=one.due) if one.due else ""
