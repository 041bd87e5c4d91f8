"""Handlers for approving and correcting minutes, uploading files, downloading reports."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import partial

from bot.ballots.staff_entries.services import explain_minutes_delay
from bot.meetings import callbacks
from bot.meetings.attendance.rules import Attendee, RollEntry, filter_authorised
from bot.meetings.minutes.forms import (
    CORRECTION_FORM,
    EDITED_FILE_EXTENSIONS,
    EDITED_MINUTES_FORM,
    SIGNATORIES_FORM,
    SIGNED_MINUTES_FORM,
)
from bot.meetings.minutes.handlers import show_minutes
from bot.meetings.minutes.rules import (
    MinutesFileKind,
    MinutesRecord,
    check_is_approved,
    check_is_draft,
    find_latest_file,
    is_minutes_file_name,
    parse_date_in_file_name,
    parse_signatories,
)
from bot.meetings.minutes.services import (
    attendee_row,
    build_minutes,
    freeze_minutes,
    load_minutes_screen,
    load_proceedings,
    report_translator,
)
from bot.meetings.minutes.views import attendance_paragraphs, minutes_item_text, minutes_paragraphs
from bot.meetings.minutes_approval import views
from bot.meetings.minutes_approval.services import (
    RECORD_FILE_HASH_JOB,
    list_minutes_recipients,
    record_file_hash,
)
from bot.meetings.overview.rules import Meeting, check_not_cancelled
from bot.meetings.overview.views import optional_list
from bot.people.non_responders.services import reachable_ids, unreachable_lines, with_unreachable
from bot.refusal import Refusal
from bot.reports import models
from bot.reports.models import MinutesReport
from bot.ui.feature import Feature, FormRoute, FreeMessage, Route, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.questions import SCAN_EXTENSIONS
from bot.ui.forms.services import open_form, start_form
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Block, Screen, Text

_MAX_SUGGESTED_MEETINGS = 3
_SPARE_SIGN_IN_ROWS = 5
_STAFF = Permission.MANAGE
_REPORT_TEXTS: dict[callbacks.ReportKind, Callable[[MinutesReport], Sequence[Block]]] = {
    callbacks.ReportKind.MINUTES: minutes_paragraphs,
    callbacks.ReportKind.ATTENDANCE: attendance_paragraphs,
    callbacks.ReportKind.VOTES: views.named_votes_paragraphs,
}


def ask_to_approve(request: Request, callback: callbacks.MeetingCallback) -> Screen:
    """Ask to confirm the approval, or first for the signatories if one is missing.

    If no secretary is named, the current user is saved as the secretary.
    """
    meeting, record = _get_meeting_and_draft(request, callback.meeting_id)
    if explain_minutes_delay(request, meeting.id):
        return load_minutes_screen(request, meeting.id)
    if record.chair and not record.secretary:
        record = _save_signatories(request, record, {})
    if not record.has_signatories:
        return start_edit_signatories(request, callback)
    year = meeting.plan.local_date(request.app.zone).year
    number = request.store.minutes.provisional_number(record, year)
    recipient_count = len(reachable_ids(request, list_minutes_recipients(request)))
    proceedings = load_proceedings(request, meeting)
    unresolved = proceedings.unresolved_item_numbers()
    files = request.store.minutes.list_files(meeting.id)
    return views.confirm_approval_screen(
        meeting,
        record,
        number,
        recipient_count,
        year=year,
        unresolved=[item for item in proceedings.items if item.number in unresolved],
        edited_file=find_latest_file(files, MinutesFileKind.EDITED),
    ).append(*unreachable_lines(request))


def _get_meeting_and_draft(request: Request, meeting_id: int) -> tuple[Meeting, MinutesRecord]:
    record = request.store.minutes.get(meeting_id)
    check_is_draft(record)
    return request.store.meetings.get(meeting_id), record


def start_edit_signatories(request: Request, callback: callbacks.MeetingCallback) -> Screen:
    """Open the form for the chair, secretary and tellers, showing those already named."""
    meeting, record = _get_meeting_and_draft(request, callback.meeting_id)
    lines = views.signatory_lines(record)
    if record.has_signatories:
        translate, language = request.app.renderer.translator.to_plain_text, request.language
        initial = {"text": "\n".join(translate(line, language) for line in lines)}
        return open_form(request, SIGNATORIES_FORM, subject_id=meeting.id, initial=initial)
    question = open_form(request, SIGNATORIES_FORM, subject_id=meeting.id)
    return question.prepend(*optional_list("approval-signers-known", lines))


def submit_signatories(request: Request, draft: Draft) -> Screen:
    """Save the signatories and ask to confirm the approval; refuse if one is missing."""
    _, record = _get_meeting_and_draft(request, draft.subject)
    record = _save_signatories(request, record, parse_signatories(draft.answers["text"]))
    if not record.has_signatories:
        raise Refusal("minutes-signers-missing")
    return ask_to_approve(request, callbacks.AskToApproveMinutes(draft.subject))


def _save_signatories(
    request: Request, record: MinutesRecord, names_by_role: Mapping[str, list[str]]
) -> MinutesRecord:
    """Update the given roles. The secretary defaults to the current user."""
    user_name = request.store.people.get(request.actor.id).name
    names = {role: "\n".join(lines) for role, lines in names_by_role.items()}
    request.store.minutes.update_signatories(
        record.meeting_id,
        chair=names.get("chair", record.chair),
        secretary=names.get("secretary", record.secretary) or user_name,
        counted=names.get("counted", record.counted),
    )
    return request.store.minutes.get(record.meeting_id)


def set_governing_body(request: Request, callback: callbacks.SetGoverningBody) -> Screen:
    """Assign the draft minutes to another body and ask to confirm the approval again."""
    _get_meeting_and_draft(request, callback.meeting_id)
    request.store.minutes.update_governing_body(callback.meeting_id, callback.body)
    return ask_to_approve(request, callback)


def approve_minutes(request: Request, callback: callbacks.ApproveMinutes) -> Screen:
    """Number the minutes and freeze their content. A worker publishes them after the commit.

    Raises:
        Refusal: If they are already approved, lack signatories, or would get another number than
            the user confirmed.
    """
    meeting, record = _get_meeting_and_draft(request, callback.meeting_id)
    if explain_minutes_delay(request, meeting.id):
        raise Refusal("provisional-blocks-minutes")
    repository, actor_id = request.store.minutes, request.actor.id
    if not record.has_signatories:
        raise Refusal("minutes-signers-missing")
    year = meeting.plan.local_date(request.app.zone).year
    if repository.provisional_number(record, year) != callback.number:
        raise Refusal("approval-number-taken")
    number = repository.approve(record, year=year, actor_id=actor_id, now=request.now)

    freeze_minutes(request, meeting.id)
    request.audit("minutes approved", meeting=meeting.id, number=number)
    return views.minutes_approved_receipt(meeting, repository.get(meeting.id))


def _get_approved_minutes(request: Request, meeting_id: int) -> MinutesRecord:
    record = request.store.minutes.get(meeting_id)
    check_is_approved(record)
    return record


def _save_file(request: Request, meeting_id: int, reference: str, *, is_signed: bool) -> Screen:
    """Attach a file to the minutes and schedule the job that records its hash."""
    actor_id, now, repository = request.actor.id, request.now, request.store.minutes
    meeting = request.store.meetings.get(meeting_id)
    kind = MinutesFileKind.SIGNED if is_signed else MinutesFileKind.EDITED
    request.store.files.mark_shared(reference)
    file_id = repository.add_file(meeting_id, kind, reference, actor_id=actor_id, now=now)
    key = f"{meeting_id}:{file_id}"
    request.store.jobs.schedule(RECORD_FILE_HASH_JOB, key, now)
    file = next(file for file in repository.list_files(meeting_id) if file.id == file_id)
    if is_signed:
        repository.mark_signed(meeting_id, now)
    else:
        notice = views.edited_file_notice(meeting, file)
        request.notify_organisers(notice, kind="minutes file", key=key, exclude_id=actor_id)
    date_in_name = parse_date_in_file_name(file.name)
    held_on = meeting.plan.local_date(request.app.zone)
    mismatched_date = date_in_name if date_in_name != held_on else None
    return views.file_saved_receipt(meeting, file, mismatched_date=mismatched_date)


def discard_file(request: Request, callback: callbacks.DiscardMinutesFile) -> Screen:
    """Discard an uploaded file of the draft minutes and show the remaining files."""
    meeting, _ = _get_meeting_and_draft(request, callback.meeting_id)
    if request.store.minutes.discard_file(meeting.id, callback.minutes_file_id, request.now):
        request.audit("minutes file dropped", meeting=meeting.id, file=callback.minutes_file_id)
    return show_minutes_files(request, callback)


def suggest_minutes_file(request: Request, message: FreeMessage) -> Screen | None:
    """Offer to attach a file sent by staff outside a form as edited or signed minutes.

    Prefers meetings held on the date in the file name. Returns None if the message is not such a
    file.
    """
    name = message.file_name.lower()
    is_document = name.endswith((*EDITED_FILE_EXTENSIONS, *SCAN_EXTENSIONS))
    if message.is_edited or not is_document or not request.has_permission(_STAFF):
        return None
    candidates = []
    if name.endswith(EDITED_FILE_EXTENSIONS):
        drafts = map(request.store.meetings.get, request.store.minutes.list_draft_ids())
        candidates += [(meeting, MinutesFileKind.EDITED) for meeting in drafts]
    if name.endswith(SCAN_EXTENSIONS):
        unsigned = map(request.store.meetings.get, request.store.minutes.list_unsigned_ids())
        candidates += [(meeting, MinutesFileKind.SIGNED) for meeting in unsigned]
    day, zone = parse_date_in_file_name(name), request.app.zone
    same_day = [candidate for candidate in candidates if candidate[0].plan.local_date(zone) == day]
    candidates = (same_day or candidates)[:_MAX_SUGGESTED_MEETINGS]
    if not candidates:
        return _explain_already_approved(request, name)
    file_id = request.store.files.register(
        message.content.file, message.file_name, request.now, owner_id=request.actor.id
    )
    return views.attach_file_suggestion_screen(candidates, file_id)


def _explain_already_approved(request: Request, name: str) -> Screen | None:
    unsigned_ids = request.store.minutes.list_unsigned_ids()
    if not (unsigned_ids and is_minutes_file_name(name)):
        return None
    meeting = request.store.meetings.get(unsigned_ids[0])
    return views.already_approved_screen(meeting, request.store.minutes.get(meeting.id))


def attach_minutes_file(request: Request, callback: callbacks.AttachMinutesFile) -> Screen:
    """Attach a file sent outside a form as the edited or signed minutes."""
    reference = request.store.files.get_reference(callback.file_id)
    is_signed = callback.kind is MinutesFileKind.SIGNED
    (_get_approved_minutes if is_signed else _get_meeting_and_draft)(request, callback.meeting_id)
    return _save_file(request, callback.meeting_id, reference, is_signed=is_signed)


def submit_file(request: Request, draft: Draft) -> Screen:
    """Save a hand-edited file to publish on approval, or the scan of the signed minutes."""
    scan = draft.answers.get("minutes_scan")
    reference = scan or draft.answers["minutes_file"]
    return _save_file(request, draft.subject, reference, is_signed=bool(scan))


def correction_warning(request: Request, draft: Draft) -> Text:
    """Return the form's review text: the correction and how many people will receive it."""
    number = _get_approved_minutes(request, draft.subject).number or 0
    count = len(reachable_ids(request, list_minutes_recipients(request)))
    text = Text.of("approval-correct-sure", number=number, text=draft.answers["text"], people=count)
    return with_unreachable(request, text)


def submit_correction(request: Request, draft: Draft) -> Screen:
    """Save a correction and send it to everyone. The approved text is not changed."""
    record, text = _get_approved_minutes(request, draft.subject), draft.answers["text"]
    actor_id, now = request.actor.id, request.now
    request.store.minutes.add_correction(draft.subject, text, actor_id=actor_id, now=now)
    entry_hash = request.audit("minutes corrected", meeting=draft.subject)
    notice = views.minutes_corrected_notice(request.store.meetings.get(draft.subject), record, text)
    people = list_minutes_recipients(request)
    request.notify_all(
        people, notice, kind="minutes corrected", key=entry_hash, exclude_id=actor_id
    )
    return notice


def show_minutes_files(request: Request, callback: callbacks.MeetingCallback) -> Screen:
    meeting = request.store.meetings.get(callback.meeting_id)
    record = request.store.minutes.get(meeting.id)
    files = request.store.minutes.list_files(meeting.id)
    can_upload = request.has_permission(Permission.MANAGE)
    return views.minutes_files_screen(
        meeting, files, can_upload=can_upload, is_approved=record.is_approved
    )


def download_report(request: Request, callback: callbacks.DownloadReport) -> Screen:
    """Send the minutes, attendance list or votes as DOCX. Published minutes are reused."""
    meeting, kind = request.store.meetings.get(callback.meeting_id), callback.kind
    files = request.store.minutes.list_files(meeting.id)
    generated = find_latest_file(files, MinutesFileKind.GENERATED)
    if kind is callbacks.ReportKind.MINUTES and generated is not None:
        return views.stored_file_screen(meeting.id, generated, files)
    report = build_minutes(request, meeting, request.language)
    file = views.report_file(kind, report, report_translator(request, request.language))
    return views.report_screen(meeting.id, file, _REPORT_TEXTS[kind](report))


def download_minutes_file(request: Request, callback: callbacks.DownloadMinutesFile) -> Screen:
    """Send a stored file of the minutes with its hash."""
    meeting = request.store.meetings.get(callback.meeting_id)
    files = request.store.minutes.list_files(meeting.id)
    file = next((file for file in files if file.id == callback.minutes_file_id), None)
    if file is None:
        raise Refusal("files-missing")
    return views.stored_file_screen(meeting.id, file, files)


def choose_extract(request: Request, callback: callbacks.MeetingCallback) -> Screen:
    """Ask which agenda item an extract from the minutes should cover."""
    meeting = request.store.meetings.get(callback.meeting_id)
    return views.choose_extract_screen(meeting, request.store.meetings.list_agenda(meeting.id))


def download_extract(request: Request, callback: callbacks.DownloadExtract) -> Screen:
    """Send one agenda item of the minutes as a separate DOCX."""
    meeting = request.store.meetings.get(callback.meeting_id)
    report = build_minutes(request, meeting, request.language)
    item = next((item for item in report.items if item.number == callback.item), None)
    if item is None:
        raise Refusal("notes-no-such-item")
    translate = report_translator(request, request.language)
    item_text = minutes_item_text(item)
    return views.extract_screen(meeting, report, callback.item, translate, item_text)


def download_sign_in_sheet(request: Request, callback: callbacks.DownloadSignInSheet) -> Screen:
    """Send a DOCX list of the invited organisations, for attendees to sign at the venue.

    Once the meeting is closed, this is the attendance list of its minutes.
    """
    meeting = request.store.meetings.get(callback.meeting_id)
    check_not_cancelled(meeting)
    translate = report_translator(request, request.language)
    if request.store.minutes.find(meeting.id):
        report = build_minutes(request, meeting, request.language)
        return views.sign_in_sheet_screen(meeting, report, translate)
    translator = request.app.renderer.translator
    to_text = partial(translator.to_plain_text, language=request.language)
    held_on = meeting.plan.local_date(request.app.zone)
    people = request.store.listings.list_by_organisation()
    roll = request.store.attendance.list_roll(meeting.id)
    rows = []
    for entry in roll or [RollEntry(seat, None) for seat in request.store.meetings.list_seats()]:
        listed = [person for person in people.get(entry.seat.organisation_id, ()) if person.name]
        likely = filter_authorised(listed) or listed
        expected = Attendee.from_representative(likely[0]) if likely else Attendee(None)
        attendee = entry.check_in.attendee if entry.check_in else expected
        rows.append(attendee_row(entry.seat, attendee, to_text))
    guests = request.store.attendance.list_guests(meeting.id).values()
    rows += [attendee_row(None, guest.attendee, to_text) for guest in guests]
    rows += [models.Attendee("", has_vote=False)] * _SPARE_SIGN_IN_ROWS
    report = MinutesReport(
        request.app.cluster_name,
        meeting.title,
        None,
        held_on,
        hours=translator.format_time_range(meeting.plan.starts, None, request.language),
        place=meeting.plan.place,
        attendees=tuple(rows),
    )
    return views.sign_in_sheet_screen(meeting, report, translate)


_action = partial(Route, permission=_STAFF, refresh=show_minutes)
_form = partial(FormRoute, refresh=load_minutes_screen, subject="meeting")
_draft_form = partial(_form, precondition=_get_meeting_and_draft)
_approved_form = partial(_form, precondition=_get_approved_minutes)

FEATURE = Feature(
    routes=(
        _action(callbacks.AskToApproveMinutes, ask_to_approve),
        _action(callbacks.StartEditSignatories, start_edit_signatories),
        _action(callbacks.SetGoverningBody, set_governing_body),
        _action(callbacks.ApproveMinutes, approve_minutes),
        _action(callbacks.StartUploadEditedMinutes, partial(start_form, EDITED_MINUTES_FORM)),
        _action(callbacks.StartUploadSignedMinutes, partial(start_form, SIGNED_MINUTES_FORM)),
        _action(callbacks.StartMinutesCorrection, partial(start_form, CORRECTION_FORM)),
        _action(callbacks.DiscardMinutesFile, discard_file),
        _action(callbacks.AttachMinutesFile, attach_minutes_file),
        Route(
            callbacks.ShowMinutesFiles,
            show_minutes_files,
            Permission.READ_MINUTES,
            allows_email_link=True,
        ),
        Route(
            callbacks.DownloadReport,
            download_report,
            Permission.READ_MINUTES,
            allows_email_link=True,
        ),
        Route(callbacks.DownloadSignInSheet, download_sign_in_sheet, Permission.RUN_MEETINGS),
        Route(
            callbacks.DownloadMinutesFile,
            download_minutes_file,
            Permission.READ_MINUTES,
            allows_email_link=True,
        ),
        Route(callbacks.ChooseExtract, choose_extract, Permission.READ_MINUTES),
        Route(callbacks.DownloadExtract, download_extract, Permission.READ_MINUTES),
    ),
    forms=(
        _draft_form(SIGNATORIES_FORM, _STAFF, submit_signatories),
        _draft_form(EDITED_MINUTES_FORM, _STAFF, submit_file),
        _approved_form(SIGNED_MINUTES_FORM, _STAFF, submit_file),
        _approved_form(CORRECTION_FORM, _STAFF, submit_correction, warning=correction_warning),
    ),
    jobs={RECORD_FILE_HASH_JOB: record_file_hash},
    message_handlers=(suggest_minutes_file,),
    before_send={
        "minutes": always_send,
        "minutes file": always_send,
        "minutes signed": always_send,
        "minutes corrected": always_send,
    },
)
