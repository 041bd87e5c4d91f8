"""The one-page DOCX briefing on the state of the cluster, for its leadership."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from bot.reports import docx_process
from bot.reports.docx_model import Column, Document, Part, Strong, Style, paragraph, table
from bot.reports.layout import assignments, due
from bot.reports.models import Assignment, Phase, Say, Summary

DECISIONS, TASKS, PHASES = 3, 3, 6
"""How many entries of each section fit on the page."""

TEXT, TASK, NAME = 140, 60, 34
"""Longer texts are truncated."""


def summary(told: Summary, say: Say) -> bytes:
    """Return the briefing as a DOCX file, with lists and texts truncated to fit one page."""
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
    """Shorten a text with an ellipsis, at a word boundary if possible."""
    if len(text) <= longest:
        return text
    whole = text[:longest].rpartition(" ")[0].rstrip(" ,;:—")
    return f"{whole or text[: longest - 1]}…"
