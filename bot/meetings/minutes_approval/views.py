"""Screens and notices for approving and correcting minutes, and for their files."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import date

from bot.meetings import callbacks
from bot.meetings.minutes.rules import Body, FileKind, MinutesFile, Protocol, latest
from bot.meetings.overview.rules import Item, Meeting, Seat
from bot.meetings.overview.views import back_to
from bot.people.organisations.rules import Representative
from bot.people.organisations.views import ground_of
from bot.reports import annexes, minutes
from bot.reports.models import Minutes, NamedVote, Present, Say
from bot.ui.pagination import numbered
from bot.ui.screen import Button, LazyFile, Screen, Text, screen

_DRAWN: dict[callbacks.PaperKind, Callable[[Minutes, Say], bytes]] = {
    callbacks.PaperKind.MINUTES: minutes.minutes,
    callbacks.PaperKind.ATTENDANCE: annexes.attendance_sheet,
    callbacks.PaperKind.VOTES: annexes.votes_by_name,
}


def heads(protocol: Protocol) -> list[Text]:
    """Return labelled lines for the chair, secretary and tellers, where they are named."""
    signing = {"chair": protocol.chair, "secretary": protocol.secretary}
    counted = [Text.of("minutes-counted", names=protocol.counted)] if protocol.counted else []
    return [*(Text.of(f"minutes-{r}", name=name) for r, name in signing.items() if name), *counted]


def with_known(asked: Screen, known: Sequence[Text]) -> Screen:
    """Put the signatories already named, if any, above the form's question."""
    said = [Text.of("approval-heads-known", lines=tuple(known))] if known else []
    return replace(asked, paragraphs=(*said, *asked.paragraphs))


def sure_to_approve(
    meeting: Meeting,
    protocol: Protocol,
    number: int,
    people: int,
    *,
    undecided: Sequence[Item],
    following: Body,
    corrected: MinutesFile | None,
) -> Screen:
    """Ask whether to approve the minutes, showing their number, body and signatories.

    Also lists the items without an outcome and any edited file that will be published. A button
    reassigns the minutes to `next_body`.
    """
    said = Text.of(
        "approval-sure",
        number=number,
        year=meeting.plan.starts.year,
        body=Text(f"minutes-body-{protocol.body}"),
        people=people,
    )
    other = Text.of("approval-other-body", body=Text(f"minutes-body-{following}"))
    sent = {"name": corrected.name, "at": corrected.at, "number": number} if corrected else {}
    items = tuple(Text.of("approval-item", number=i.number, title=i.title) for i in undecided)
    return screen(
        said,
        *([Text.of("approval-undecided", lines=items)] if items else []),
        Text.of("approval-signing", chair=protocol.chair, secretary=protocol.secretary),
        *([Text("approval-own-file", sent)] if sent else []),
        buttons=[
            [Button(Text("approval-yes"), callbacks.Approve(meeting.id, number))],
            [Button(Text("minutes-correct"), callbacks.OpenItems(meeting.id))] if items else [],
            [Button(Text("approval-other-heads"), callbacks.NameHeads(meeting.id))],
            [Button(other, callbacks.TurnBody(meeting.id, following))],
            [Button(Text("form-back"), callbacks.OpenMinutes(meeting.id))],
        ],
    )


def approved(meeting: Meeting, protocol: Protocol) -> Screen:
    """Confirm the approval and offer to upload the signed copy."""
    read = Button(Text("meeting-minutes"), callbacks.OpenMinutes(meeting.id))
    scan = Button(Text("papers-send-signed"), callbacks.SendSigned(meeting.id))
    return screen(
        Text.of("approval-done", number=protocol.number or 0, title=meeting.title),
        buttons=[[read], [scan], [back_to(meeting)]],
    )


def published(meeting: Meeting, protocol: Protocol) -> Screen:
    """Build the notice that minutes were approved. The caller attaches the file."""
    said = Text.of(
        "minutes-published",
        number=protocol.number or 0,
        title=meeting.title,
        at=meeting.plan.starts,
    )
    read = Button(Text("meeting-minutes"), callbacks.OpenMinutes(meeting.id))
    return screen(said, buttons=[[read, back_to(meeting)]])


def kept(meeting: Meeting, file: MinutesFile, *, other_day: date | None = None) -> Screen:
    """Confirm an upload, warning if the date in its name is not that of the meeting."""
    read = Button(Text("meeting-minutes"), callbacks.OpenMinutes(meeting.id))
    wrong = [Text.of("approval-other-day", day=other_day, at=meeting.plan.starts)]
    is_corrected = file.kind is FileKind.CORRECTED
    return screen(
        Text.of(f"approval-kept-{file.kind}", title=meeting.title),
        *(wrong if other_day else []),
        buttons=[[drop_button(meeting, file)] if is_corrected else [], [read]],
    )


def drop_button(meeting: Meeting, file: MinutesFile) -> Button:
    return Button(Text("approval-drop-file"), callbacks.DropFile(meeting.id, file.id))


def came_from_colleague(meeting: Meeting, file: MinutesFile, name: str) -> Screen:
    """Build the notice to other organisers that edited minutes were uploaded."""
    said = Text.of("approval-colleague-sent", name=name, file=file.name, title=meeting.title)
    look = Button(Text("minutes-draft"), callbacks.OpenMinutes(meeting.id))
    return screen(said, buttons=[[look], [drop_button(meeting, file)]])


def too_late(meeting: Meeting, protocol: Protocol) -> Screen:
    """Explain that the approved file cannot be replaced, and offer to add a correction."""
    return screen(
        Text.of("approval-file-too-late", number=protocol.number or 0, title=meeting.title),
        buttons=[
            [Button(Text("minutes-wrong"), callbacks.Correct(meeting.id))],
            [Button(Text("meeting-minutes"), callbacks.OpenMinutes(meeting.id))],
        ],
    )


def hashed(meeting: Meeting, file: MinutesFile) -> Screen:
    """Build the notice to organisers that a signed copy was stored, with its SHA-256."""
    read = Button(Text("meeting-minutes"), callbacks.OpenMinutes(meeting.id))
    said = Text.of("approval-hashed", title=meeting.title, sha256=file.sha256)
    return screen(said, buttons=[[read]])


def offer(meetings: Sequence[tuple[Meeting, FileKind]], file_id: int) -> Screen:
    """Ask whether an uploaded file is the edited or signed minutes of a listed meeting."""
    rows = [
        [Button(Text(f"approval-offer-{kind}"), callbacks.FileIsMinutes(meeting.id, file_id, kind))]
        for meeting, kind in meetings
    ]
    lines = tuple(Text.of("as-is", text=meeting.title) for meeting, _ in meetings)
    return screen(Text.of("approval-offer", lines=lines), buttons=rows)


def sure_to_correct(protocol: Protocol, text: str, people: int) -> Text:
    return Text.of("approval-correct-sure", number=protocol.number or 0, text=text, people=people)


def corrected(meeting: Meeting, protocol: Protocol, text: str) -> Screen:
    """Build the notice that publishes `text` as a correction to approved minutes."""
    read = Button(Text("meeting-minutes"), callbacks.OpenMinutes(meeting.id))
    said = Text.of("minutes-corrected", number=protocol.number or 0, title=meeting.title, text=text)
    return screen(said, buttons=[[read, back_to(meeting)]])


def files_button(meeting: Meeting) -> Button:
    return Button(Text("minutes-files"), callbacks.OpenFiles(meeting.id))


def files(
    meeting: Meeting, kept: Sequence[MinutesFile], *, may_keep: bool, is_approved: bool
) -> Screen:
    """Build the list of stored files with their hashes, and of reports to generate.

    Lists all signed copies, and the latest edited file or else the generated one.
    """
    corrected = latest(list(kept), FileKind.CORRECTED)
    valid = corrected or latest(list(kept), FileKind.DRAWN)
    is_drawn = any(f.kind is FileKind.DRAWN for f in kept)
    kept = [f for f in kept if f.kind is FileKind.SIGNED or f == valid]
    lines = tuple(
        Text.of("papers-kept", kind=Text(f"papers-kind-{f.kind}"), at=f.at, sha256=f.sha256 or "…")
        for f in kept
    )
    take = [
        [Button(Text(f"papers-kind-{f.kind}"), callbacks.TakeKept(meeting.id, f.id))] for f in kept
    ]
    kinds = [
        kind
        for kind in callbacks.PaperKind
        if kind is not callbacks.PaperKind.MINUTES or not is_drawn
    ]
    draw = [
        [Button(Text(f"papers-take-{kind}"), callbacks.TakePaper(meeting.id, kind))]
        for kind in kinds
    ]
    send = callbacks.SendSigned if is_approved else callbacks.SendCorrected
    label = "papers-send-signed" if is_approved else "papers-send-corrected"
    return screen(
        Text.of("papers", title=meeting.title),
        *([Text.of("lines", lines=lines)] if lines else []),
        buttons=[
            *take,
            *draw,
            [Button(Text("papers-extract"), callbacks.ChooseExtract(meeting.id))],
            [Button(Text(label), send(meeting.id))] if may_keep else [],
            [drop_button(meeting, corrected)] if corrected and not is_approved else [],
            [Button(Text("meeting-minutes"), callbacks.OpenMinutes(meeting.id))],
        ],
    )


def sheet_button(meeting: Meeting) -> Button:
    return Button(Text("papers-to-sign-button"), callbacks.TakeSheet(meeting.id))


def expected(seat: Seat, able: Sequence[Representative], came: str, say: Say) -> Present:
    """Return a seat's row, naming who checked in or else the first authorised person."""
    who = next((one for one in able if one.name == came), able[0] if able else None)
    if who is None:
        return Present(seat.name, votes=seat.votes)
    ground = ground_of(who.authority)
    authority = say(ground.key, **ground.values)
    return Present(seat.name, who.name, who.position, authority, votes=seat.votes)


def to_sign(meeting: Meeting, told: Minutes, say: Say) -> Screen:
    """Build a permanent message that lists the invitees and carries the DOCX to sign."""
    lines = tuple(
        Text.of("papers-to-sign-line", name=one.organisation, who=one.person or "…")
        for one in told.present
    )
    said = Text.of("papers-to-sign", count=len(lines), lines=lines)
    back = ((Button(Text("meeting-manage"), callbacks.Manage(meeting.id)),),)
    paper = drawing(callbacks.PaperKind.ATTENDANCE, told, say)
    return Screen((said,), back, file=paper, permanent=True)


def name_of(kind: callbacks.PaperKind, told: Minutes, say: Say) -> str:
    """Return "<report title> <meeting date as DD.MM.YYYY>.docx"."""
    return f"{say(f'papers-name-{kind}')} {told.held_on:%d.%m.%Y}.docx"


def drawing(kind: callbacks.PaperKind, told: Minutes, say: Say) -> LazyFile:
    """Return the named DOCX of the given kind, to be rendered after the transaction."""
    return LazyFile(name_of(kind, told, say), lambda: _DRAWN[kind](told, say))


def drawn(meeting_id: int, paper: LazyFile, words: Sequence[Text]) -> Screen:
    """Build a permanent message that carries a report and repeats its content as text."""
    back = ((Button(Text("minutes-files"), callbacks.OpenFiles(meeting_id)),),)
    return Screen(tuple(words), back, file=paper, permanent=True)


def kept_files(meeting_id: int, file: MinutesFile) -> Screen:
    """Build a message that carries a stored file of the minutes and shows its SHA-256."""
    said = Text.of(
        "papers-kept", kind=Text(f"papers-kind-{file.kind}"), at=file.at, sha256=file.sha256 or "…"
    )
    back = [[Button(Text("minutes-files"), callbacks.OpenFiles(meeting_id))]]
    return replace(screen(said, buttons=back), document=file.reference)


def which_item(meeting: Meeting, found: Sequence[Item]) -> Screen:
    """Ask which agenda item an extract from the minutes should cover."""
    lines = [Text.of("as-is", text=item.title) for item in found]
    callbacks_ = [callbacks.TakeExtract(meeting.id, item.number) for item in found]
    said, rows = numbered(lines, callbacks_, first=1)
    back = [Button(Text("minutes-files"), callbacks.OpenFiles(meeting.id))]
    return screen(Text("papers-extract-which"), said, buttons=[*rows, back])


def extract(meeting_id: int, told: Minutes, item: int, say: Say, words: Text) -> Screen:
    """Build a message that carries one item of the minutes as a separate DOCX."""
    name = f"{say('papers-name-extract')} {told.held_on:%d.%m.%Y}, {item}.docx"
    paper = LazyFile(name, lambda: minutes.extract(told, item, say))
    return drawn(meeting_id, paper, (words,))


def votes_by_name(told: Minutes) -> list[Text]:
    """Return a paragraph per ballot listing how each organisation voted."""
    return [
        Text.of("papers-votes", text=one.text, lines=tuple(map(_vote, one.by_name)))
        for item in told.items
        for one in item.resolved
        if one.by_name
    ]


def _vote(one: NamedVote) -> Text:
    if not one.choice:
        return Text.of("vote-missing" if one.was_there else "vote-absent", name=one.organisation)
    ground = f" ({one.ground})" if one.ground else ""
    return Text.of("vote-by-name", name=one.organisation, choice=f"{one.choice}{ground}")
