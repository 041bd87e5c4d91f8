"""How the cluster stands, on one page for those who lead it, as a Word file."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from bot.reports import docx_process
from bot.reports.docx_model import Column, Document, Part, Strong, Style, paragraph, table
from bot.reports.layout import assignments, due
from bot.reports.models import Assignment, Phase, Say, Summary

DECISIONS, TASKS, PHASES = 3, 3, 6
"""How many fit on the page; the others are counted."""

TEXT, TASK, NAME = 140, 60, 34
"""How many characters are shown of a sentence, of a task in a table, and of a name there."""


def summary(told: Summary, say: Say) -> bytes:
    """Draw the page."""
    title = say("paper-summary", day=told.made_on)
    parts = (
        paragraph(_cut(told.cluster), style=Style.SUBTITLE),
        paragraph(title, style=Style.TITLE),
        *_facts(told, say),
        *_decisions(told, say),
        *_phases(told.phases, say),
        *_tasks("paper-overdue", told.overdue, say),
        *_tasks("paper-open-assignments", told.assignments, say),
    )
    language = say("paper-language")
    return docx_process.write(Document(parts, title, told.cluster, language, told.made_on))


def _facts(told: Summary, say: Say) -> Iterator[Part]:
    numbers = ", ".join(f"{what} — {count}" for what, count in told.participants)
    for key, fact in (("paper-participants", numbers), ("paper-next-meeting", told.meeting)):
        if fact:
            yield paragraph(Strong(say(key)), f"\t{_cut(fact)}", style=Style.FACT)


def _decisions(told: Summary, say: Say) -> Iterator[Part]:
    if told.decisions:
        yield paragraph(say("paper-last-decisions"), style=Style.PART)
    for one in told.decisions[:DECISIONS]:
        yield paragraph(say("paper-decided", source=one.source, text=_cut(one.text)))


def _phases(phases: Sequence[Phase], say: Say) -> Iterator[Part]:
    if not phases:
        return
    columns = (
        Column(say("paper-column-phase"), 31),
        Column(say("paper-column-done"), 17),
        Column(say("paper-column-following"), 31),
        Column(say("paper-column-due"), 21),
    )
    yield paragraph(say("paper-road-map"), style=Style.PART)
    yield table(columns, [_phase(phase, say) for phase in phases[:PHASES]])


def _phase(phase: Phase, say: Say) -> tuple[str, str, str, str]:
    done = say("paper-done-of", done=phase.done, planned=phase.planned)
    name, following = _cut(phase.name, NAME), phase.following
    if not following:
        return name, done, "", ""
    return name, done, _cut(following.text, TASK), due(following, say)


def _tasks(key: str, found: Sequence[Assignment], say: Say) -> Iterator[Part]:
    if found:
        yield paragraph(say(key, count=len(found)), style=Style.PART)
        yield assignments([_short(one) for one in found[:TASKS]], say)
    if len(found) > TASKS:
        yield paragraph(say("paper-more", count=len(found) - TASKS))


def _short(one: Assignment) -> Assignment:
    return replace(one, text=_cut(one.text, TASK), who=_cut(one.who, NAME))


def _cut(text: str, longest: int = TEXT) -> str:
    """Shorten a text, between two words if it has any."""
    if len(text) <= longest:
        return text
    whole = text[:longest].rpartition(" ")[0].rstrip(" ,;:—")
    return f"{whole or text[: longest - 1]}…"
