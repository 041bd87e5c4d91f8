"""What minutes say, as the blocks of a screen or a message.

A signer reads them above the Sign button. So they are never split into pages, and no resolution or
dissent is ever shortened. A chat sends a long text in several messages, with the
buttons under the last.
"""

from __future__ import annotations

from collections.abc import Sequence
from textwrap import shorten

from bot.features.assembly.ballot_words import (
    show_question,
    with_correction,
)
from bot.features.assembly.models import Dissent, LegalForce
from bot.features.ballots.status_and_terms import mark_if_procedural
from bot.features.decisions.wording import typed_resolution
from bot.features.minutes import wording
from bot.features.minutes.clauses import get_inquorate_notes, list_resolutions
from bot.features.minutes.models import Content, MinutedItem, Resolution, Result
from bot.framework.screen import (
    Block,
    Capitalised,
    ChatOnly,
    Closing,
    Folded,
    Look,
    NotInChat,
    Quoted,
    Row,
    Table,
    Text,
    Value,
    by_channel,
    lines,
)

MAX_EXCERPT_CHARS = 200
"""How much is shown of a question that decided nothing. The file has it all."""
MAX_REFERENCE_CHARS = 60
"""How much of a question is quoted merely to say which one is meant."""
MAX_NAMES_CHARS = 3000
"""The longest list of those present that a chat shows, so that one message holds it and more."""


def excerpt(text: str, limit: int = MAX_EXCERPT_CHARS) -> str:
    return shorten(text, limit, placeholder="…")


def show_reference(question: str) -> Text:
    """Return enough of a question to tell which one is meant."""
    return show_question(question, lambda words: excerpt(words, MAX_REFERENCE_CHARS))


def summarise(content: Content, dissents: Sequence[Dissent]) -> list[Block]:
    """Return every resolution in full, then the ballots that adopted nothing, then the dissents."""
    clauses = []
    resolutions = []
    for section, resolution in list_resolutions(content):
        resolutions.append(_resolution_row(section, resolution))
        clauses.append(_chat_clause(section, resolution))

    others = []
    for result in content.results:
        if not wording.is_resolution(result):
            others.append(_result_row(result, content.results))

    objections = [_dissent_row(content, dissent) for dissent in dissents]
    return [
        NotInChat(*_titled(Text("minutes-resolutions"), resolutions)),
        ChatOnly(lines(*clauses)),
        lines(_describe_force(content)),
        *_titled(Text("minutes-without-quorum"), _list_inquorate_notes(content)),
        *_titled(Text("minutes-other-results"), others),
        NotInChat(*_titled(Text.of("minutes-dissents", count=len(dissents)), objections)),
        ChatOnly(Quoted(*(_chat_dissent(content, dissent) for dissent in dissents))),
    ]


def _describe_force(content: Content) -> Text | None:
    """Say that the resolutions are only recommendations, as the file does; None unless all are."""
    forces = set()
    for section, resolution in list_resolutions(content):
        if resolution.ballot_id is None:
            forces.add(content.legal_force)
        else:
            forces.add(section.get_result(resolution.ballot_id).ballot.terms.legal_force)
    if forces == {LegalForce.ADVISORY}:
        return Text.of("minutes-are-advisory", count=len(content.resolutions))
    return None


def _chat_clause(section: MinutedItem, resolution: Resolution) -> Text:
    """Return a resolution under a line with its number and how it was adopted."""
    verdict = Text("minutes-carried-without-vote")
    note = None
    if resolution.ballot_id is not None:
        result = section.get_result(resolution.ballot_id)
        verdict = _short_verdict(result, section)
        note = wording.correction_note(result.ballot)
    caption = Text.of("minutes-clause-caption", clause=resolution.clause, verdict=verdict)
    words = with_correction(wording.clause_text(section, resolution), resolution.correction)
    return lines(caption, words, note)


def _short_verdict(result: Result, section: MinutedItem) -> Text:
    outcome = result.outcome
    if unfilled := wording.count_unfilled_seats(result, section):
        elected = len(result.earlier_winners) + len(outcome.winners)
        return Text.of("minutes-elected", count=elected, of=elected + unfilled, unfilled=unfilled)
    if result.ballot.is_secret:
        return Text("minutes-carried-secretly")
    if result.ballot.has_selection:  # several winners have no one number
        return Text("minutes-carried-openly")
    if outcome.leader_votes == outcome.took_part:
        return Text("minutes-carried-unanimously")
    return Text.of("minutes-carried", count=outcome.leader_votes, of=outcome.took_part)


def _chat_dissent(content: Content, dissent: Dissent) -> Text:
    subject = Text.of("minutes-on-question", question=_show_subject(content, dissent))
    for resolution in content.resolutions:
        if dissent.ballot_id and resolution.ballot_id == dissent.ballot_id:
            subject = Text.of("minutes-on-clause", clause=resolution.clause)
    caption = Text.of(
        "minutes-dissent-caption", name=wording.dissenter_name(dissent), subject=subject
    )
    return lines(caption, dissent.text)


def fold_assignments(content: Content) -> Folded:
    """Return the action items that the minutes print."""
    rows = []
    for section in content.sections:
        for assignment in section.assignments:
            assignee = assignment.assignee or Text("minutes-doc-everybody")
            detail = Text.of("minutes-assignment", assignee=assignee, due=assignment.due)
            rows.append(Row(assignment.text, [Capitalised(detail)]))
    return Folded(*_titled(Text("minutes-assignments"), rows))


def describe_attendance(content: Content) -> list[Block]:
    """Say how many voters took part, with their names folded, unless that is withheld.

    If the names are too long for a chat, it refers to the minutes' file, whose first appendix lists
    them. So the screen must have the button of that file (product rule 2).
    """
    if content.is_turnout_withheld:
        return []
    turnout = Text.of("minutes-took-part", count=content.voter_count, of=len(content.voters))
    blocks: list[Block] = [NotInChat(turnout)]  # a chat has it under the title
    names = "; ".join(voter.name for voter in content.attending_voters)
    quoted = Text.of("minutes-present-names", names=names)
    if len(names) > MAX_NAMES_CHARS:
        blocks += [ChatOnly(Closing(Text("minutes-names-in-file"))), NotInChat(Folded(quoted))]
    elif names:
        in_chat = Text.of("minutes-who-took-part", names=names, remote=int(content.is_remote))
        blocks.append(Folded(by_channel(chat=in_chat, elsewhere=quoted)))
    return blocks


def _titled(caption: Text, rows: list[Row]) -> list[Table[Row]]:
    if not rows:
        return []
    return [Table(rows, lambda row: row, caption=caption, look=Look.CLAUSES)]


def _resolution_row(section: MinutedItem, resolution: Resolution) -> Row:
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
    """Return what was typed as decided without a quorum. The file prints it too."""
    if not content.has_clauses:
        return []
    notes = []
    for section in content.sections:
        if words := get_inquorate_notes(content, section):
            notes.append(Row(words))
    return notes


def _show_subject(content: Content, dissent: Dissent) -> Text:
    question = ""
    for section in content.sections:
        if dissent.is_about(section.item):
            question = section.item.title
        for result in section.results:
            if dissent.is_about(result.ballot):
                question = result.ballot.question
    return show_reference(question)


def _dissent_row(content: Content, dissent: Dissent) -> Row:
    author = Text.of(
        "minutes-dissent-by",
        name=wording.dissenter_name(dissent),
        question=_show_subject(content, dissent),
    )
    return Row(dissent.text, [author])
