"""Layout of the DOCX minutes of a meeting, and of an extract for one agenda item."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import chain

from bot.reports import layout
from bot.reports.docx_model import Block, Paragraph, Strong, Style, fact, heading, paragraph
from bot.reports.minutes_annexes import annex_blocks
from bot.reports.models import (
    Annex,
    Attendee,
    MinutesItem,
    MinutesReport,
    Quorum,
    Resolution,
    Signatory,
    Translate,
)

MAX_INLINE_ATTENDEES = 15
"""By custom, a longer list appears only in the attendance annex."""


def render_minutes(minutes: MinutesReport, translate: Translate) -> bytes:
    """Return the minutes and their annexes as a DOCX file to sign. A draft looks the same."""
    blocks = [
        *_details_section(minutes, translate),
        *_attendance_section(minutes, translate),
        *_agenda_section(minutes.items, translate),
    ]
    for position, item in enumerate(minutes.items, 1):
        blocks += _item_section(item, position, translate)
    blocks += _closing_section(minutes, translate)
    blocks += annex_blocks(minutes, translate)
    title = translate("doc-minutes", number=minutes.number or 0, day=minutes.held_on)
    return layout.render_meeting_document(minutes, title, blocks, translate)


def render_minutes_extract(
    minutes: MinutesReport, item_number: int, translate: Translate, remark: str = ""
) -> bytes:
    """Return a DOCX extract with one agenda item and a remark on attendance, to be certified."""
    key = "doc-extract-draft" if minutes.is_draft else "doc-extract"
    title = translate(key, number=minutes.number or 0, day=minutes.held_on)
    items = [item for item in minutes.items if item.number == item_number]
    blocks = chain(
        _details_section(minutes, translate),
        _quorum_section(minutes, translate),
        [paragraph(remark)] if remark else [],
        *(_item_section(item, 0, translate) for item in items),
        [paragraph(translate("doc-extract-true"))],
        [layout.signature_line(translate("doc-secretary"), minutes.secretary)],
    )
    return layout.render_meeting_document(minutes, title, blocks, translate)


def _details_section(minutes: MinutesReport, translate: Translate) -> Iterator[Block]:
    facts = {
        "doc-when": layout.meeting_date_text(minutes, translate),
        "doc-where": minutes.place,
        "doc-form": minutes.form,
        "doc-chair": _name_and_position(minutes.chair),
        "doc-secretary": _name_and_position(minutes.secretary),
        "doc-counting": "\n".join(map(_name_and_position, minutes.vote_counters)),
    }
    return (fact(translate(key), text) for key, text in facts.items() if text)


def _name_and_position(person: Signatory | None) -> str:
    return ", ".join(filter(None, (person.name, person.position))) if person else ""


def _attendance_section(minutes: MinutesReport, translate: Translate) -> Iterator[Block]:
    voting = [attendee for attendee in minutes.attendees if attendee.has_vote]
    non_voting = [attendee for attendee in minutes.attendees if not attendee.has_vote]
    yield from _quorum_section(minutes, translate)
    if voting:
        yield _attendee_table_or_reference(voting, minutes, translate)
    if non_voting:
        yield heading(translate("doc-invited"))
        yield _attendee_table_or_reference(non_voting, minutes, translate)
    if minutes.apologies:
        yield paragraph(minutes.apologies)


def _quorum_section(minutes: MinutesReport, translate: Translate) -> Iterator[Block]:
    if minutes.quorum or any(attendee.has_vote for attendee in minutes.attendees):
        yield heading(translate("doc-present"))
    if minutes.quorum:
        yield paragraph(_quorum_text(minutes.quorum, minutes.attendees, translate))
        if minutes.quorum.remark:
            yield paragraph(minutes.quorum.remark)


def _quorum_text(quorum: Quorum, attendees: Sequence[Attendee], translate: Translate) -> str:
    voting = [attendee for attendee in attendees if attendee.has_vote]
    online = sum(attendee.is_online for attendee in voting)
    key = "doc-quorum" if quorum.is_met else "doc-no-quorum"
    if len(voting) > quorum.registered:  # some left before others came
        key = "doc-quorum-at-once" if quorum.is_met else "doc-no-quorum-at-once"
    return translate(
        key,
        registered=quorum.registered,
        eligible=quorum.eligible,
        percent=100 * quorum.registered // (quorum.eligible or 1),
        in_person=quorum.registered - online,
        online=online,
    )


def _attendee_table_or_reference(
    attendees: Sequence[Attendee], minutes: MinutesReport, translate: Translate
) -> Block:
    if len(attendees) > MAX_INLINE_ATTENDEES and Annex.ATTENDANCE in minutes.annexes:
        number = minutes.annexes.index(Annex.ATTENDANCE) + 1
        return paragraph(translate("doc-present-in-annex", count=len(attendees), number=number))
    widths = {
        "doc-column-number": 7,
        "doc-column-organisation": 38,
        "doc-column-person": 30,
        "doc-column-authority": 25,
    }
    return layout.translated_table(widths, layout.attendee_rows(attendees, translate), translate)


def _agenda_section(items: Sequence[MinutesItem], translate: Translate) -> Iterator[Block]:
    if items:
        yield heading(translate("doc-agenda"))
    for position, item in enumerate(items, 1):
        speaker = f" — {item.speaker}" if item.speaker else ""
        key = "doc-reworded" if item.original_title else "doc-added"
        change_note = translate(key, original=item.original_title)
        suffix = f" ({change_note})" if item.is_added or item.change_reason else ""
        yield _numbered_paragraph(item, position, f"{item.title}{speaker}{suffix}", Style.LIST)


def _numbered_paragraph(item: MinutesItem, position: int, text: str, style: Style) -> Paragraph:
    """Use automatic numbering, unless the item's number differs from its position."""
    if item.number == position:
        return paragraph(text, style=style)
    return paragraph(f"{item.number}. {text}", style=style, is_numbered=False)


def _item_section(item: MinutesItem, position: int, translate: Translate) -> Iterator[Block]:
    title = translate("doc-heard", title=item.title) if item.was_heard else item.title
    yield _numbered_paragraph(item, position, title, Style.ITEM)
    if item.speaker:
        has_body = bool(item.report or item.discussion or item.resolutions or item.no_decision_text)
        yield paragraph(translate("doc-speaker", name=item.speaker), keep_with_next=has_body)
    if item.change_reason:
        key = "doc-reworded-for" if item.original_title else "doc-added-for"
        yield paragraph(translate(key, reason=item.change_reason))
    if item.report:
        yield paragraph(item.report)
    if item.discussion:
        yield paragraph(Strong(translate("doc-spoke")), keep_with_next=True)
        yield from map(paragraph, item.discussion)
    for resolution in item.resolutions:
        yield from _resolution_blocks(resolution, translate)
    if item.no_decision_text:
        yield paragraph(item.no_decision_text)
    for dissent in item.dissents:
        yield paragraph(Strong(translate("doc-opinion", author=dissent.author)), f" {dissent.text}")


def _resolution_blocks(resolution: Resolution, translate: Translate) -> Iterator[Block]:
    label = translate("doc-resolved" if resolution.is_adopted else "doc-proposed")
    yield paragraph(Strong(label), f" {resolution.text}")
    votes = ", ".join(
        translate("minutes-tally", choice=choice, votes=count)
        for choice, count in resolution.tallies
    )
    votes_text = translate("doc-votes", votes=votes) if votes else ""
    if votes_text or resolution.outcome:
        yield paragraph(" ".join(filter(None, (votes_text, resolution.outcome))))
    if resolution.against:
        yield paragraph(translate("doc-against", names="; ".join(resolution.against)))
    if entered := "; ".join(
        translate(
            "minutes-entered-vote", name=v.organisation, choice=v.choice, basis=v.manual_basis
        )
        for v in resolution.manual_votes
    ):
        yield paragraph(translate("doc-entered", votes=entered))


def _closing_section(minutes: MinutesReport, translate: Translate) -> Iterator[Block]:
    if minutes.action_items and Annex.ACTION_ITEMS not in minutes.annexes:
        yield heading(translate("doc-actions"))
        yield layout.tasks_table(minutes.action_items, translate)
    if minutes.remarks:
        yield paragraph(style=Style.GAP)  # separates the remarks from the last agenda item
    yield from (paragraph(remark, keep_with_next=True) for remark in minutes.remarks)
    if minutes.annexes:
        yield heading(translate("doc-annexes"))
    for annex in minutes.annexes:
        name = translate(f"minutes-annex-{annex}")
        yield paragraph(name, style=Style.ANNEXES, keep_with_next=True)
    yield layout.signature_line(translate("doc-chair"), minutes.chair)
    yield layout.signature_line(translate("doc-secretary"), minutes.secretary)
    for person in minutes.vote_counters:
        yield layout.signature_line(translate("doc-counts"), person)
