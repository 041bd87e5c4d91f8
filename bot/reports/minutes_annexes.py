"""Annexes of the minutes: action items, the attendance sheet and roll-call votes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from bot.reports import layout
from bot.reports.docx_model import (
    Block,
    Column,
    Paragraph,
    Strong,
    Style,
    Table,
    heading,
    paragraph,
    table,
)
from bot.reports.models import Annex, MinutesReport, Resolution, RollCallVote, Translate


def annex_blocks(minutes: MinutesReport, translate: Translate) -> Iterator[Block]:
    """Yield the heading and content of each annex, each starting on a new page."""
    reference = translate("doc-annex-of", number=minutes.number or 0, day=minutes.held_on)
    for number, annex in enumerate(minutes.annexes, 1):
        yield paragraph(f"{translate('doc-annex', number=number)}\n{reference}", style=Style.ANNEX)
        yield paragraph(translate(f"minutes-annex-{annex}"), style=Style.TITLE)
        match annex:
            case Annex.ACTION_ITEMS:
                yield layout.tasks_table(minutes.action_items, translate)
            case Annex.ATTENDANCE:
                yield from _attendance_annex(minutes, translate)
            case Annex.VOTES:
                yield from _roll_call_annex(minutes, translate)


def render_attendance_sheet(minutes: MinutesReport, translate: Translate) -> bytes:
    """Return a DOCX file listing the attendees, with a column for their signatures."""
    blocks = (_date_and_place(minutes, translate), *_attendance_annex(minutes, translate))
    return layout.render_meeting_document(minutes, translate("doc-attendance"), blocks, translate)


def render_roll_call(minutes: MinutesReport, translate: Translate) -> bytes:
    """Return a DOCX file showing how each organisation voted in every non-secret ballot."""
    blocks = (_date_and_place(minutes, translate), *_roll_call_annex(minutes, translate))
    return layout.render_meeting_document(minutes, translate("doc-by-name"), blocks, translate)


def _date_and_place(minutes: MinutesReport, translate: Translate) -> Paragraph:
    lines = filter(None, (layout.meeting_date_text(minutes, translate), minutes.place))
    return paragraph("\n".join(lines), style=Style.SUBTITLE)


def _attendance_annex(minutes: MinutesReport, translate: Translate) -> Iterator[Block]:
    columns = (
        Column(translate("doc-column-number"), 6),
        Column(translate("doc-column-organisation"), 27, is_filled_by_hand=True),
        Column(translate("doc-column-person"), 26, is_filled_by_hand=True),
        Column(translate("doc-column-authority"), 23, is_filled_by_hand=True),
        Column(translate("doc-column-signature"), 18, is_filled_by_hand=True),
    )
    for key, has_vote in (("doc-voting", True), ("doc-invited", False)):
        attendees = [attendee for attendee in minutes.attendees if attendee.has_vote == has_vote]
        if attendees:
            yield heading(translate(key))
            yield table(columns, [(*row, "") for row in layout.attendee_rows(attendees, translate)])
    yield layout.signature_line(translate("doc-secretary"), minutes.secretary)


def _roll_call_annex(minutes: MinutesReport, translate: Translate) -> Iterator[Block]:
    for item in minutes.items:
        resolutions = [resolution for resolution in item.resolutions if resolution.roll_call]
        if resolutions:
            yield heading(f"{item.number}. {item.title}")
        for resolution in resolutions:
            yield paragraph(Strong(resolution.text), f" {resolution.outcome}", keep_with_next=True)
            yield _votes_by_choice_table(resolution, translate)
    for person in minutes.vote_counters:
        yield layout.signature_line(translate("doc-counts"), person)
    if not minutes.vote_counters:
        yield layout.signature_line(translate("doc-secretary"), minutes.secretary)


def _votes_by_choice_table(resolution: Resolution, translate: Translate) -> Table:
    widths = {"doc-column-choice": 24, "doc-column-count": 10, "doc-column-organisations": 66}
    by_choice: dict[str, list[RollCallVote]] = {choice: [] for choice, _ in resolution.tallies}
    for vote in resolution.roll_call:
        for choice in vote.marks or (vote.choice,):
            by_choice.setdefault(choice, []).append(vote)
    non_voters = by_choice.pop("", [])
    rows = [(choice, str(len(votes)), _names(votes)) for choice, votes in by_choice.items()]
    for key, was_present in (("doc-not-voted", True), ("doc-absent", False)):
        if group := [vote for vote in non_voters if vote.was_present is was_present]:
            rows.append((translate(key), str(len(group)), _names(group)))
    return layout.translated_table(widths, rows, translate)


def _names(votes: Sequence[RollCallVote]) -> str:
    return "; ".join(
        f"{vote.organisation} ({vote.manual_basis})" if vote.manual_basis else vote.organisation
        for vote in votes
    )
