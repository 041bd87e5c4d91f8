"""Screens and notices for approving and correcting minutes, and for their files."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import date

from bot.meetings import callbacks
from bot.meetings.minutes.rules import (
    GoverningBody,
    MinutesFile,
    MinutesFileKind,
    MinutesRecord,
    find_latest_file,
)
from bot.meetings.overview.rules import AgendaItem, Meeting, Seat
from bot.meetings.overview.views import meeting_card_button
from bot.people.organisations.rules import Representative
from bot.people.organisations.views import minutes_authority_text
from bot.reports import minutes, minutes_annexes
from bot.reports.models import Attendee, MinutesReport, RollCallVote, Translate
from bot.ui.pagination import numbered_list
from bot.ui.screen import Button, LazyFile, Screen, Text, screen

_REPORT_RENDERERS: dict[callbacks.ReportKind, Callable[[MinutesReport, Translate], bytes]] = {
    callbacks.ReportKind.MINUTES: minutes.render_minutes,
    callbacks.ReportKind.ATTENDANCE: minutes_annexes.render_attendance_sheet,
    callbacks.ReportKind.VOTES: minutes_annexes.render_roll_call,
}


def signatory_lines(record: MinutesRecord) -> list[Text]:
    """Return labelled lines for the chair, secretary and tellers, where they are named."""
    signatories = {"chair": record.chair, "secretary": record.secretary}
    tellers = [Text.of("minutes-counted", names=record.counted)] if record.counted else []
    return [
        *(Text.of(f"minutes-{role}", name=name) for role, name in signatories.items() if name),
        *tellers,
    ]


def prepend_current_signatories(question: Screen, lines: Sequence[Text]) -> Screen:
    """Put the signatories already named, if any, above the form's question."""
    paragraphs = [Text.of("approval-heads-known", lines=tuple(lines))] if lines else []
    return replace(question, paragraphs=(*paragraphs, *question.paragraphs))


def confirm_approval_screen(
    meeting: Meeting,
    record: MinutesRecord,
    number: int,
    recipient_count: int,
    *,
    unresolved_items: Sequence[AgendaItem],
    next_body: GoverningBody,
    edited_file: MinutesFile | None,
) -> Screen:
    """Ask whether to approve the minutes, showing their number, body and signatories.

    Also lists the items without an outcome and any edited file that will be published. A button
    reassigns the minutes to `next_body`.
    """
    text = Text.of(
        "approval-sure",
        number=number,
        year=meeting.plan.starts.year,
        body=Text(f"minutes-body-{record.body}"),
        people=recipient_count,
    )
    switch_label = Text.of("approval-other-body", body=Text(f"minutes-body-{next_body}"))
    file_params = (
        {"name": edited_file.name, "at": edited_file.at, "number": number} if edited_file else {}
    )
    item_lines = tuple(
        Text.of("approval-item", number=item.number, title=item.title) for item in unresolved_items
    )
    return screen(
        text,
        *([Text.of("approval-undecided", lines=item_lines)] if item_lines else []),
        Text.of("approval-signing", chair=record.chair, secretary=record.secretary),
        *([Text("approval-own-file", file_params)] if file_params else []),
        buttons=[
            [Button(Text("approval-yes"), callbacks.ApproveMinutes(meeting.id, number))],
            [Button(Text("minutes-correct"), callbacks.ShowMinutesItems(meeting.id))]
            if item_lines
            else [],
            [Button(Text("approval-other-heads"), callbacks.StartEditSignatories(meeting.id))],
            [Button(switch_label, callbacks.SetGoverningBody(meeting.id, next_body))],
            [Button(Text("form-back"), callbacks.ShowMinutes(meeting.id))],
        ],
    )


def minutes_approved_receipt(meeting: Meeting, record: MinutesRecord) -> Screen:
    """Confirm the approval and offer to upload the signed copy."""
    minutes_button = Button(Text("meeting-minutes"), callbacks.ShowMinutes(meeting.id))
    upload_button = Button(
        Text("papers-send-signed"), callbacks.StartUploadSignedMinutes(meeting.id)
    )
    return screen(
        Text.of("approval-done", number=record.number or 0, title=meeting.title),
        buttons=[[minutes_button], [upload_button], [meeting_card_button(meeting)]],
    )


def minutes_published_notice(meeting: Meeting, record: MinutesRecord) -> Screen:
    """Build the notice that minutes were approved. The caller attaches the file."""
    text = Text.of(
        "minutes-published",
        number=record.number or 0,
        title=meeting.title,
        at=meeting.plan.starts,
    )
    minutes_button = Button(Text("meeting-minutes"), callbacks.ShowMinutes(meeting.id))
    return screen(text, buttons=[[minutes_button, meeting_card_button(meeting)]])


def file_saved_receipt(
    meeting: Meeting, file: MinutesFile, *, mismatched_date: date | None = None
) -> Screen:
    """Confirm an upload, warning if the date in its name is not that of the meeting."""
    minutes_button = Button(Text("meeting-minutes"), callbacks.ShowMinutes(meeting.id))
    warning = [Text.of("approval-other-day", day=mismatched_date, at=meeting.plan.starts)]
    is_edited = file.kind is MinutesFileKind.EDITED
    return screen(
        Text.of(f"approval-kept-{file.kind}", title=meeting.title),
        *(warning if mismatched_date else []),
        buttons=[[discard_file_button(meeting, file)] if is_edited else [], [minutes_button]],
    )


def discard_file_button(meeting: Meeting, file: MinutesFile) -> Button:
    return Button(Text("approval-drop-file"), callbacks.DiscardMinutesFile(meeting.id, file.id))


def edited_file_notice(meeting: Meeting, file: MinutesFile, uploader_name: str) -> Screen:
    """Build the notice to other organisers that edited minutes were uploaded."""
    text = Text.of(
        "approval-colleague-sent", name=uploader_name, file=file.name, title=meeting.title
    )
    draft_button = Button(Text("minutes-draft"), callbacks.ShowMinutes(meeting.id))
    return screen(text, buttons=[[draft_button], [discard_file_button(meeting, file)]])


def already_approved_screen(meeting: Meeting, record: MinutesRecord) -> Screen:
    """Explain that the approved file cannot be replaced, and offer to add a correction."""
    return screen(
        Text.of("approval-file-too-late", number=record.number or 0, title=meeting.title),
        buttons=[
            [Button(Text("minutes-wrong"), callbacks.StartMinutesCorrection(meeting.id))],
            [Button(Text("meeting-minutes"), callbacks.ShowMinutes(meeting.id))],
        ],
    )


def signed_file_notice(meeting: Meeting, file: MinutesFile) -> Screen:
    """Build the notice to organisers that a signed copy was stored, with its SHA-256."""
    minutes_button = Button(Text("meeting-minutes"), callbacks.ShowMinutes(meeting.id))
    text = Text.of("approval-hashed", title=meeting.title, sha256=file.sha256)
    return screen(text, buttons=[[minutes_button]])


def attach_file_suggestion_screen(
    candidates: Sequence[tuple[Meeting, MinutesFileKind]], file_id: int
) -> Screen:
    """Ask whether an uploaded file is the edited or signed minutes of a listed meeting."""
    rows = [
        [
            Button(
                Text(f"approval-offer-{kind}"),
                callbacks.AttachMinutesFile(meeting.id, file_id, kind),
            )
        ]
        for meeting, kind in candidates
    ]
    lines = tuple(Text.of("as-is", text=meeting.title) for meeting, _ in candidates)
    return screen(Text.of("approval-offer", lines=lines), buttons=rows)


def correction_warning_text(record: MinutesRecord, text: str, recipient_count: int) -> Text:
    return Text.of(
        "approval-correct-sure", number=record.number or 0, text=text, people=recipient_count
    )


def minutes_corrected_notice(meeting: Meeting, record: MinutesRecord, text: str) -> Screen:
    """Build the notice that publishes `text` as a correction to approved minutes."""
    minutes_button = Button(Text("meeting-minutes"), callbacks.ShowMinutes(meeting.id))
    paragraph = Text.of(
        "minutes-corrected", number=record.number or 0, title=meeting.title, text=text
    )
    return screen(paragraph, buttons=[[minutes_button, meeting_card_button(meeting)]])


def minutes_files_button(meeting: Meeting) -> Button:
    return Button(Text("minutes-files"), callbacks.ShowMinutesFiles(meeting.id))


def minutes_files_screen(
    meeting: Meeting, files: Sequence[MinutesFile], *, can_upload: bool, is_approved: bool
) -> Screen:
    """Build the list of stored files with their hashes, and of reports to generate.

    Lists all signed copies, and the latest edited file or else the generated one.
    """
    edited_file = find_latest_file(list(files), MinutesFileKind.EDITED)
    current = edited_file or find_latest_file(list(files), MinutesFileKind.GENERATED)
    has_generated = any(file.kind is MinutesFileKind.GENERATED for file in files)
    files = [file for file in files if file.kind is MinutesFileKind.SIGNED or file == current]
    lines = tuple(
        Text.of(
            "papers-kept",
            kind=Text(f"papers-kind-{file.kind}"),
            at=file.at,
            sha256=file.sha256 or "…",
        )
        for file in files
    )
    file_rows = [
        [
            Button(
                Text(f"papers-kind-{file.kind}"), callbacks.DownloadMinutesFile(meeting.id, file.id)
            )
        ]
        for file in files
    ]
    kinds = [
        kind
        for kind in callbacks.ReportKind
        if kind is not callbacks.ReportKind.MINUTES or not has_generated
    ]
    report_rows = [
        [Button(Text(f"papers-take-{kind}"), callbacks.DownloadReport(meeting.id, kind))]
        for kind in kinds
    ]
    upload_callback = (
        callbacks.StartUploadSignedMinutes if is_approved else callbacks.StartUploadEditedMinutes
    )
    label = "papers-send-signed" if is_approved else "papers-send-corrected"
    return screen(
        Text.of("papers", title=meeting.title),
        *([Text.of("lines", lines=lines)] if lines else []),
        buttons=[
            *file_rows,
            *report_rows,
            [Button(Text("papers-extract"), callbacks.ChooseExtract(meeting.id))],
            [Button(Text(label), upload_callback(meeting.id))] if can_upload else [],
            [discard_file_button(meeting, edited_file)] if edited_file and not is_approved else [],
            [Button(Text("meeting-minutes"), callbacks.ShowMinutes(meeting.id))],
        ],
    )


def sign_in_sheet_button(meeting: Meeting) -> Button:
    return Button(Text("papers-to-sign-button"), callbacks.DownloadSignInSheet(meeting.id))


def sign_in_sheet_row(
    seat: Seat, authorised: Sequence[Representative], checked_in_name: str, translate: Translate
) -> Attendee:
    """Return a seat's row, naming who checked in or else the first authorised person."""
    representative = next(
        (person for person in authorised if person.name == checked_in_name),
        authorised[0] if authorised else None,
    )
    if representative is None:
        return Attendee(seat.name, has_vote=seat.votes)
    ground = minutes_authority_text(representative.authority)
    authority = translate(ground.key, **ground.values)
    return Attendee(
        seat.name, representative.name, representative.position, authority, has_vote=seat.votes
    )


def sign_in_sheet_screen(meeting: Meeting, report: MinutesReport, translate: Translate) -> Screen:
    """Build a permanent message that lists the invitees and carries the DOCX to sign."""
    lines = tuple(
        Text.of("papers-to-sign-line", name=attendee.organisation, who=attendee.person or "…")
        for attendee in report.attendees
    )
    text = Text.of("papers-to-sign", count=len(lines), lines=lines)
    back = ((Button(Text("meeting-manage"), callbacks.ManageMeeting(meeting.id)),),)
    file = report_file(callbacks.ReportKind.ATTENDANCE, report, translate)
    return Screen((text,), back, file=file, permanent=True)


def report_file_name(
    kind: callbacks.ReportKind, report: MinutesReport, translate: Translate
) -> str:
    """Return "<report title> <meeting date as DD.MM.YYYY>.docx"."""
    return f"{translate(f'papers-name-{kind}')} {report.held_on:%d.%m.%Y}.docx"


def report_file(
    kind: callbacks.ReportKind, report: MinutesReport, translate: Translate
) -> LazyFile:
    """Return the named DOCX of the given kind, to be rendered after the transaction."""
    return LazyFile(
        report_file_name(kind, report, translate),
        lambda: _REPORT_RENDERERS[kind](report, translate),
    )


def report_screen(meeting_id: int, file: LazyFile, paragraphs: Sequence[Text]) -> Screen:
    """Build a permanent message that carries a report and repeats its content as text."""
    back = ((Button(Text("minutes-files"), callbacks.ShowMinutesFiles(meeting_id)),),)
    return Screen(tuple(paragraphs), back, file=file, permanent=True)


def stored_file_screen(meeting_id: int, file: MinutesFile) -> Screen:
    """Build a message that carries a stored file of the minutes and shows its SHA-256."""
    text = Text.of(
        "papers-kept", kind=Text(f"papers-kind-{file.kind}"), at=file.at, sha256=file.sha256 or "…"
    )
    back = [[Button(Text("minutes-files"), callbacks.ShowMinutesFiles(meeting_id))]]
    return replace(screen(text, buttons=back), attachments=file.reference)


def choose_extract_screen(meeting: Meeting, agenda: Sequence[AgendaItem]) -> Screen:
    """Ask which agenda item an extract from the minutes should cover."""
    lines = [Text.of("as-is", text=item.title) for item in agenda]
    item_callbacks = [callbacks.DownloadExtract(meeting.id, item.number) for item in agenda]
    listing, rows = numbered_list(lines, item_callbacks, start=1)
    back = [Button(Text("minutes-files"), callbacks.ShowMinutesFiles(meeting.id))]
    return screen(Text("papers-extract-which"), listing, buttons=[*rows, back])


def extract_screen(
    meeting_id: int, report: MinutesReport, item_number: int, translate: Translate, item_text: Text
) -> Screen:
    """Build a message that carries one item of the minutes as a separate DOCX."""
    name = f"{translate('papers-name-extract')} {report.held_on:%d.%m.%Y}, {item_number}.docx"
    file = LazyFile(name, lambda: minutes.render_minutes_extract(report, item_number, translate))
    return report_screen(meeting_id, file, (item_text,))


def named_votes_paragraphs(report: MinutesReport) -> list[Text]:
    """Return a paragraph per ballot listing how each organisation voted."""
    return [
        Text.of(
            "papers-votes",
            text=resolution.text,
            lines=tuple(map(_named_vote_line, resolution.roll_call)),
        )
        for item in report.items
        for resolution in item.resolutions
        if resolution.roll_call
    ]


def _named_vote_line(vote: RollCallVote) -> Text:
    if not vote.choice:
        return Text.of(
            "vote-missing" if vote.was_present else "vote-absent", name=vote.organisation
        )
    ground = f" ({vote.manual_basis})" if vote.manual_basis else ""
    return Text.of("vote-by-name", name=vote.organisation, choice=f"{vote.choice}{ground}")
