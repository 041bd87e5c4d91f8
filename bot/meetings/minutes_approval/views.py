"""Screens and notices for approving and correcting minutes, and for their files."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from functools import partial

from bot.meetings import callbacks
from bot.meetings.minutes.rules import (
    MinutesFile,
    MinutesFileKind,
    MinutesRecord,
    find_latest_file,
    next_governing_body,
)
from bot.meetings.overview.rules import AgendaItem, Meeting
from bot.meetings.overview.views import (
    draft_minutes_button,
    meeting_card_button,
    minutes_button,
    optional_list,
)
from bot.reports import minutes, minutes_annexes
from bot.reports.models import MinutesReport, RollCallVote, Translate
from bot.ui.screen import (
    Attachments,
    Block,
    Button,
    Heading,
    LazyFile,
    Row,
    Screen,
    Table,
    Text,
    screen,
)

_REPORT_RENDERERS: dict[callbacks.ReportKind, Callable[[MinutesReport, Translate], bytes]] = {
    callbacks.ReportKind.MINUTES: minutes.render_minutes,
    callbacks.ReportKind.ATTENDANCE: minutes_annexes.render_attendance_sheet,
    callbacks.ReportKind.VOTES: minutes_annexes.render_roll_call,
}


def signatory_lines(record: MinutesRecord) -> list[Text]:
    """Return labelled lines for the chair, secretary and tellers, where they are named."""
    signatories = {"chair": record.chair, "secretary": record.secretary}
    tellers = [Text.of("minutes-counted", names=record.counted)] if record.counted else []
    lines = (Text.of(f"minutes-{role}", name=name) for role, name in signatories.items() if name)
    return [*lines, *tellers]


def confirm_approval_screen(
    meeting: Meeting,
    record: MinutesRecord,
    number: int,
    recipient_count: int,
    *,
    year: int,
    unresolved: Sequence[AgendaItem],
    edited_file: MinutesFile | None,
) -> Screen:
    """Ask whether to approve the minutes, showing their number, body and signatories.

    Also lists the items without an outcome and any edited file that will be published. A button
    reassigns the minutes to the next body.
    """
    text = Text.of(
        "approval-sure-text",
        number=number,
        year=year,
        body=Text(f"minutes-body-{record.body}"),
        people=recipient_count,
    )
    next_body = next_governing_body(record.body)
    switch_label = Text.of("approval-other-body", body=Text(f"minutes-body-{next_body}"))
    lines = [Text.of("approval-item", number=item.number, title=item.title) for item in unresolved]
    paragraphs = [text, *optional_list("approval-undecided", lines)]
    paragraphs.append(Text.of("approval-signing", chair=record.chair, secretary=record.secretary))
    if file := edited_file:
        paragraphs.append(Text.of("approval-own-file", name=file.name, at=file.at, number=number))
    correct = Button(Text("minutes-correct"), callbacks.ShowMinutesItems(meeting.id))
    return screen(
        Heading(Text("approval-sure")),
        *paragraphs,
        buttons=[
            Button(Text("approval-yes"), callbacks.ApproveMinutes(meeting.id, number)).as_primary(),
            correct if lines else None,
            Button(Text("approval-other-signers"), callbacks.StartEditSignatories(meeting.id)),
            Button(switch_label, callbacks.SetGoverningBody(meeting.id, next_body)),
            Button(Text("form-back"), callbacks.ShowMinutes(meeting.id)).as_back(),
        ],
    )


def minutes_approved_receipt(meeting: Meeting, record: MinutesRecord) -> Screen:
    """Confirm the approval and offer to upload the signed copy."""
    upload = Button(Text("files-send-signed"), callbacks.StartUploadSignedMinutes(meeting.id))
    return screen(
        Text.of("approval-done", number=record.number or 0, title=meeting.title),
        buttons=[minutes_button(meeting.id), upload],
    )


def minutes_published_notice(
    meeting: Meeting, record: MinutesRecord, files: Sequence[MinutesFile]
) -> Screen:
    """Build the notice that minutes were approved, with the generated and any edited file."""
    return screen(
        Heading(Text.of("minutes-published", number=record.number or 0)),
        Text.of("minutes-published-text", title=meeting.title, at=meeting.plan.starts),
        *_file_blocks(files, find_latest_file(files, MinutesFileKind.EDITED)),
        buttons=[minutes_button(meeting.id).as_primary(), meeting_card_button(meeting)],
    )


def _file_blocks(files: Sequence[MinutesFile], upload: MinutesFile | None) -> list[Block]:
    """Attach the generated minutes and, beside them, any upload with a note on what it is."""
    attached = filter(None, (find_latest_file(files, MinutesFileKind.GENERATED), upload))
    notes = [uploaded_file_note(upload)] if upload else []
    return [*notes, Attachments(" ".join(file.reference for file in attached))]


def uploaded_file_note(file: MinutesFile) -> Text:
    """Say who uploaded an edited file or a scan, and that it may differ from the records."""
    origin = Text.of("files-uploaded-by", name=file.uploader)
    return Text.of("files-uploaded", kind=Text(f"files-kind-{file.kind}"), origin=origin)


def file_saved_receipt(
    meeting: Meeting, file: MinutesFile, *, mismatched_date: date | None = None
) -> Screen:
    """Confirm an upload, warning if the date in its name is not that of the meeting."""
    warning = Text.of("approval-other-day", day=mismatched_date, at=meeting.plan.starts)
    discard = discard_file_button(meeting, file) if file.kind is MinutesFileKind.EDITED else None
    return screen(
        Text.of(f"approval-saved-{file.kind}", title=meeting.title),
        warning if mismatched_date else None,
        buttons=[minutes_button(meeting.id), discard],
    )


def discard_file_button(meeting: Meeting, file: MinutesFile) -> Button:
    discard = callbacks.DiscardMinutesFile(meeting.id, file.id)
    return Button(Text("approval-drop-file"), discard).as_destructive()


def edited_file_notice(meeting: Meeting, file: MinutesFile) -> Screen:
    """Build the notice to other organisers that edited minutes were uploaded."""
    return screen(
        Heading(Text.of("approval-colleague-sent", file=file.name)),
        Text.of("approval-colleague-sent-text", name=file.uploader, title=meeting.title),
        buttons=[draft_minutes_button(meeting.id), discard_file_button(meeting, file)],
    )


def already_approved_screen(meeting: Meeting, record: MinutesRecord) -> Screen:
    """Explain that the approved file cannot be replaced, and offer to add a correction."""
    correct = Button(Text("minutes-wrong"), callbacks.StartMinutesCorrection(meeting.id))
    text = Text.of("approval-file-too-late", number=record.number or 0, title=meeting.title)
    return screen(text, buttons=[correct, minutes_button(meeting.id)])


def signed_file_notice(meeting: Meeting, file: MinutesFile) -> Screen:
    """Build the notice to organisers that a signed copy was stored, with its SHA-256."""
    text = Text.of("approval-hashed-text", title=meeting.title, sha256=file.sha256)
    return screen(Heading(Text("approval-hashed")), text, buttons=[minutes_button(meeting.id)])


def attach_file_suggestion_screen(
    candidates: Sequence[tuple[Meeting, MinutesFileKind]], file_id: int
) -> Screen:
    """Ask whether an uploaded file is the edited or signed minutes of a listed meeting."""

    def to_row(candidate: tuple[Meeting, MinutesFileKind]) -> Row:
        meeting, kind = candidate
        attach = callbacks.AttachMinutesFile(meeting.id, file_id, kind)
        return Row(meeting.title, buttons=[Button(Text(f"approval-offer-{kind}"), attach)])

    return screen(Heading(Text("approval-offer")), Table(candidates, to_row))


def minutes_corrected_notice(meeting: Meeting, record: MinutesRecord, text: str) -> Screen:
    """Build the notice that publishes `text` as a correction to approved minutes."""
    return screen(
        Heading(Text.of("minutes-corrected", number=record.number or 0)),
        Text.of("minutes-corrected-text", title=meeting.title, text=text),
        buttons=[minutes_button(meeting.id), meeting_card_button(meeting)],
    )


def minutes_files_button(meeting_id: int) -> Button:
    return Button(Text("minutes-files"), callbacks.ShowMinutesFiles(meeting_id))


def minutes_files_screen(
    meeting: Meeting, files: Sequence[MinutesFile], *, can_upload: bool, is_approved: bool
) -> Screen:
    """Build the list of stored files with their hashes, and of reports to generate.

    Lists the generated file, then the latest edited file and all signed copies.
    """
    edited_file = find_latest_file(files, MinutesFileKind.EDITED)
    generated = find_latest_file(files, MinutesFileKind.GENERATED)
    scans = [file for file in files if file.kind is MinutesFileKind.SIGNED]
    rows = [
        Row(
            Text(f"files-kind-{file.kind}"),
            [_file_details(file) if file is generated else _upload_details(file)],
            callbacks.DownloadMinutesFile(meeting.id, file.id),
        )
        for file in (generated, edited_file, *scans)
        if file
    ]
    rows += [
        Row(Text(f"files-get-{kind}"), link=callbacks.DownloadReport(meeting.id, kind))
        for kind in callbacks.ReportKind
        if kind is not callbacks.ReportKind.MINUTES or not generated
    ]
    signed = Button(Text("files-send-signed"), callbacks.StartUploadSignedMinutes(meeting.id))
    edited = Button(Text("files-send-corrected"), callbacks.StartUploadEditedMinutes(meeting.id))
    return screen(
        Heading(Text.of("files-list", title=meeting.title)),
        Table(rows, lambda row: row),
        buttons=[
            Button(Text("files-extract"), callbacks.ChooseExtract(meeting.id)),
            (signed if is_approved else edited) if can_upload else None,
            discard_file_button(meeting, edited_file) if edited_file and not is_approved else None,
            minutes_button(meeting.id).as_back(),
        ],
        source=callbacks.ShowMinutesFiles(meeting.id),
    )


def _file_details(file: MinutesFile) -> Text:
    return Text.of("files-entry", at=file.at, sha256=file.sha256 or "…")


def _upload_details(file: MinutesFile) -> Text:
    origin = Text.of("files-uploaded-by", name=file.uploader)
    return Text.of("lines", lines=(origin, _file_details(file)))


def sign_in_sheet_button(meeting: Meeting) -> Button:
    return Button(Text("files-to-sign-button"), callbacks.DownloadSignInSheet(meeting.id))


def sign_in_sheet_screen(meeting: Meeting, report: MinutesReport, translate: Translate) -> Screen:
    """Build a permanent message that carries the DOCX to sign."""
    text = Text.of("files-to-sign", count=sum(bool(row.organisation) for row in report.attendees))
    file = report_file(callbacks.ReportKind.ATTENDANCE, report, translate)
    return Screen((text, file), (meeting_card_button(meeting).as_back(),), permanent=True)


def report_file(
    kind: callbacks.ReportKind, report: MinutesReport, translate: Translate
) -> LazyFile:
    """Return the named DOCX of the given kind, to be rendered after the transaction."""
    name = f"{translate(f'files-name-{kind}')} {report.held_on:%d.%m.%Y}.docx"
    return LazyFile(name, lambda: _REPORT_RENDERERS[kind](report, translate))


def report_screen(meeting_id: int, file: LazyFile, paragraphs: Sequence[Block]) -> Screen:
    """Build a permanent message that carries a report and repeats its content as text."""
    back = minutes_files_button(meeting_id).as_back()
    return Screen((*paragraphs, file), (back,), permanent=True)


def stored_file_screen(meeting_id: int, file: MinutesFile, files: Sequence[MinutesFile]) -> Screen:
    """Build a message that carries one of the minutes' `files` and shows its SHA-256."""
    upload = None if file.kind is MinutesFileKind.GENERATED else file
    heading, back = Heading(Text(f"files-kind-{file.kind}")), minutes_files_button(meeting_id)
    return screen(
        heading, _file_details(file), *_file_blocks(files, upload), buttons=[back.as_back()]
    )


def choose_extract_screen(meeting: Meeting, agenda: Sequence[AgendaItem]) -> Screen:
    """Ask which agenda item an extract from the minutes should cover."""
    download = partial(callbacks.DownloadExtract, meeting.id)
    return screen(
        Heading(Text("files-extract-which")),
        Table(agenda, lambda item: Row(item.title, link=download(item.number)), is_numbered=True),
        buttons=[minutes_files_button(meeting.id).as_back()],
        source=callbacks.ChooseExtract(meeting.id),
    )


def extract_screen(
    meeting: Meeting, report: MinutesReport, item_number: int, translate: Translate, item_text: Text
) -> Screen:
    """Build a message that carries one item of the minutes as a separate DOCX."""
    name = f"{translate('files-name-extract')} {report.held_on:%d.%m.%Y}, {item_number}.docx"
    is_late = meeting.is_recorded_retroactively
    remark = translate("minutes-entered-late", at=meeting.opened_at) if is_late else ""
    render = partial(minutes.render_minutes_extract, report, item_number, translate, remark)
    return report_screen(meeting.id, LazyFile(name, render), (item_text,))


def named_votes_paragraphs(report: MinutesReport) -> list[Text]:
    """Return a paragraph per ballot listing how each organisation voted, or say there is none."""
    return [
        Text.of("files-votes", text=each.text, lines=tuple(map(_named_vote_line, each.roll_call)))
        for item in report.items
        for each in item.resolutions
        if each.roll_call
    ] or [Text("files-no-votes")]


def _named_vote_line(vote: RollCallVote) -> Text:
    if not vote.choice:
        key = "vote-missing" if vote.was_present else "vote-absent"
        return Text.of("vote-by-name", name=vote.organisation, choice=Text(key))
    basis = f" ({vote.manual_basis})" if vote.manual_basis else ""
    return Text.of("vote-by-name", name=vote.organisation, choice=f"{vote.choice}{basis}")
