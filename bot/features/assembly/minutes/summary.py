"""What minutes say, as the paragraphs of a screen or a message.

A signer reads them above the Sign button. So they are paragraphs and not a table, which would be
split into pages, and no resolution is ever shortened. A chat sends a long text in several messages,
with the buttons under the last.
"""

from __future__ import annotations

from collections.abc import Sequence
from textwrap import shorten

from bot.features.assembly.ballot_words import (
    show_question,
)
from bot.features.assembly.ballots.views import mark_if_procedural
from bot.features.assembly.decisions.wording import typed_resolution
from bot.features.assembly.minutes import wording
from bot.features.assembly.minutes.clauses import list_resolutions
from bot.features.assembly.minutes.models import FORMAT, Content, Resolution, Result, Section
from bot.features.assembly.models import Dissent
from bot.framework.screen import Text

MAX_EXCERPT_CHARS = 200
"""How much is shown of a dissent, or of a question that decided nothing. The file has it all."""
MAX_REFERENCE_CHARS = 60
"""How much of a question is quoted merely to say which one is meant."""


def excerpt(text: str, limit: int = MAX_EXCERPT_CHARS) -> str:
    return shorten(text, limit, placeholder="…")


def show_reference(question: str) -> Text:
    """Return enough of a question to tell which one is meant."""
    return show_question(question, lambda words: excerpt(words, MAX_REFERENCE_CHARS))


def summarise(content: Content, dissents: Sequence[Dissent]) -> list[Text]:
    """Return every resolution in full, then the ballots that adopted nothing, then the dissents."""
    resolutions = []
    for section, resolution in list_resolutions(content):
        resolutions.append(_resolution_paragraph(section, resolution))

    others = []
    for result in content.results:
        if not wording.is_resolution(result):
            others.append(_result_paragraph(result, content.results))

    objections = [_dissent_paragraph(content, dissent) for dissent in dissents]
    return [
        *_titled(Text("minutes-resolutions"), resolutions),
        *_titled(Text("minutes-without-quorum"), _list_inquorate_notes(content)),
        *_titled(Text("minutes-other-results"), others),
        *_titled(Text.of("minutes-dissents", count=len(dissents)), objections),
    ]


def list_assignments(content: Content) -> list[Text]:
    """Return the action items that the minutes print, for whoever may sign them."""
    paragraphs = []
    for section in content.sections:
        for assignment in section.assignments:
            assignee = assignment.assignee or Text("minutes-doc-everybody")
            paragraphs.append(
                Text.of(
                    "minutes-assignment",
                    text=assignment.text,
                    assignee=assignee,
                    due=assignment.due,
                )
            )
    return _titled(Text("minutes-assignments"), paragraphs)


def _titled(title: Text, paragraphs: list[Text]) -> list[Text]:
    if not paragraphs:
        return []
    return [title, *paragraphs]


def _resolution_paragraph(section: Section, resolution: Resolution) -> Text:
    if resolution.ballot_id is None:
        words = typed_resolution(resolution.text, resolution.correction)
        return Text.of("minutes-clause", clause=resolution.clause, text=words)
    words = wording.clause_text(section, resolution)
    heading = Text.of("minutes-clause", clause=resolution.clause, text=words)
    return _with_numbers(heading, section.get_result(resolution.ballot_id), section.results)


def _result_paragraph(result: Result, results: Sequence[Result]) -> Text:
    words = show_question(wording.question_text(result.ballot), excerpt)
    question = mark_if_procedural(result.ballot, words)
    return _with_numbers(Text.of("minutes-other-result", question=question), result, results)


def _with_numbers(heading: Text, result: Result, results: Sequence[Result]) -> Text:
    lines = [heading]
    if note := wording.correction_note(result.ballot):
        lines.append(note)
    lines.append(wording.numbers_line(result, results))
    return Text.of("lines", lines=tuple(lines))


def _list_inquorate_notes(content: Content) -> list[Text]:
    """Return what was typed as decided at a meeting without a quorum. The file prints it too."""
    if content.format < FORMAT:
        return []
    notes = []
    for section in content.sections:
        if section.item.decided and not section.typed_texts:
            notes.append(Text.of("as-is", text=section.item.decided))
    return notes


def _dissent_paragraph(content: Content, dissent: Dissent) -> Text:
    question = ""
    for section in content.sections:
        if dissent.is_about(section.item):
            question = section.item.title
        for result in section.results:
            if dissent.is_about(result.ballot):
                question = result.ballot.question
    return Text.of(
        "minutes-dissent-by",
        name=dissent.organisation,
        question=show_reference(question),
        text=excerpt(dissent.text),
    )
