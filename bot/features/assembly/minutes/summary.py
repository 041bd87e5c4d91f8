"""What minutes say, as the blocks of a screen or a message.

A signer reads them above the Sign button. So they have the look CLAUSES, which is never split into
pages, and no resolution or dissent is ever shortened. A chat sends a long text in several messages,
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
from bot.framework.screen import Capitalised, Look, Row, Table, Text, Value

MAX_EXCERPT_CHARS = 200
"""How much is shown of a question that decided nothing. The file has it all."""
MAX_REFERENCE_CHARS = 60
"""How much of a question is quoted merely to say which one is meant."""


def excerpt(text: str, limit: int = MAX_EXCERPT_CHARS) -> str:
    return shorten(text, limit, placeholder="…")


def show_reference(question: str) -> Text:
    """Return enough of a question to tell which one is meant."""
    return show_question(question, lambda words: excerpt(words, MAX_REFERENCE_CHARS))


def summarise(content: Content, dissents: Sequence[Dissent]) -> list[Table[Row]]:
    """Return every resolution in full, then the ballots that adopted nothing, then the dissents."""
    resolutions = []
    for section, resolution in list_resolutions(content):
        resolutions.append(_resolution_row(section, resolution))

    others = []
    for result in content.results:
        if not wording.is_resolution(result):
            others.append(_result_row(result, content.results))

    objections = [_dissent_row(content, dissent) for dissent in dissents]
    return [
        *_titled(Text("minutes-resolutions"), resolutions),
        *_titled(Text("minutes-without-quorum"), _list_inquorate_notes(content)),
        *_titled(Text("minutes-other-results"), others),
        *_titled(Text.of("minutes-dissents", count=len(dissents)), objections),
    ]


def list_assignments(content: Content) -> list[Table[Row]]:
    """Return the action items that the minutes print, for whoever may sign them."""
    rows = []
    for section in content.sections:
        for assignment in section.assignments:
            assignee = assignment.assignee or Text("minutes-doc-everybody")
            detail = Text.of("minutes-assignment", assignee=assignee, due=assignment.due)
            rows.append(Row(assignment.text, [Capitalised(detail)]))
    return _titled(Text("minutes-assignments"), rows)


def describe_attendance(content: Content) -> list[Text]:
    """Tell a signer how many voters took part, with their names folded, unless that is withheld."""
    if content.is_turnout_withheld:
        return []
    texts = [Text.of("minutes-took-part", count=content.voter_count, of=len(content.voters))]
    if names := "; ".join(voter.name for voter in content.voters if voter.took_part):
        texts.append(Text.of("minutes-present-names", names=names))
    return texts


def _titled(caption: Text, rows: list[Row]) -> list[Table[Row]]:
    if not rows:
        return []
    return [Table(rows, lambda row: row, caption=caption, look=Look.CLAUSES)]


def _resolution_row(section: Section, resolution: Resolution) -> Row:
    if resolution.ballot_id is None:
        words = typed_resolution(resolution.text, resolution.correction)
        return Row(Text.of("minutes-clause", clause=resolution.clause, text=words))
    words = wording.clause_text(section, resolution)
    title = Text.of("minutes-clause", clause=resolution.clause, text=words)
    return _with_numbers(title, section.get_result(resolution.ballot_id), section.results)


def _result_row(result: Result, results: Sequence[Result]) -> Row:
    words = show_question(wording.question_text(result.ballot), excerpt)
    return _with_numbers(mark_if_procedural(result.ballot, words), result, results)


def _with_numbers(title: Value, result: Result, results: Sequence[Result]) -> Row:
    note = wording.correction_note(result.ballot)
    return Row(title, [note, wording.numbers_line(result, results)])


def _list_inquorate_notes(content: Content) -> list[Row]:
    """Return what was typed as decided at a meeting without a quorum. The file prints it too."""
    if content.format < FORMAT:
        return []
    notes = []
    for section in content.sections:
        if section.item.decided and not section.typed_texts:
            notes.append(Row(section.item.decided))
    return notes


def _dissent_row(content: Content, dissent: Dissent) -> Row:
    question = ""
    for section in content.sections:
        if dissent.is_about(section.item):
            question = section.item.title
        for result in section.results:
            if dissent.is_about(result.ballot):
                question = result.ballot.question
    author = Text.of(
        "minutes-dissent-by", name=dissent.organisation, question=show_reference(question)
    )
    return Row(dissent.text, [author])
