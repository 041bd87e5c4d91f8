"""Importing participants from a spreadsheet after a preview, and spreadsheet exports."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict, replace
from functools import partial

from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.organisations.rules import ContactOrigin
from bot.people.second_approval.rules import ProposalKind
from bot.people.second_approval.services import (
    apply_proposal,
    create_proposal,
    get_auto_approval_time,
    is_founding,
    request_voting_right_approvals,
)
from bot.people.second_approval.views import awaiting_approval_line
from bot.people.spreadsheets import exports, services, views
from bot.people.spreadsheets.parser import PARTICIPANT_FORM, SPREADSHEET_EXTENSIONS, UPLOAD_FORM
from bot.people.spreadsheets.rules import (
    COLUMNS,
    Column,
    Entry,
    Layout,
    ParsedSheet,
    Upload,
    UploadState,
)
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import (
    Feature,
    FormRoute,
    FreeMessage,
    MenuEntry,
    PersonalData,
    Route,
    Task,
    always_send,
)
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.parsing.person_names import split_name_and_position
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, ShortTime, Text, screen


def start_upload(request: Request, _callback: Callback) -> Screen:
    """Ask for a spreadsheet of participants, offering the template for download."""
    return open_form(request, UPLOAD_FORM).prepend_buttons(views.template_button())


def start_adding_participant(request: Request, _callback: Callback) -> Screen:
    return open_form(request, PARTICIPANT_FORM)


def add_participant(request: Request, draft: Draft) -> Screen:
    """Import one typed organisation like a row of a list; raise Refusal if it is a duplicate."""
    answers = dict(draft.answers)
    answers |= asdict(split_name_and_position(answers.pop("contact_name")))
    answers["email"] = answers.pop("contact_email")
    entry = Entry(1, {key: value for key, value in answers.items() if value})
    plan = services.plan_import(request, ParsedSheet((entry,)))
    if not plan.new:
        raise Refusal("participant-exists", name=entry.name)
    added = services.apply_import(
        request, plan, update_existing=False, origin=ContactOrigin.ORGANISER
    )
    votes = _create_vote_proposals(request, services.list_voting_ids(added))
    return views.participant_added_receipt(entry.name, votes)


def download_template(request: Request, _callback: Callback) -> Screen:
    return views.template_screen(_translator(request), request.local_now)


def submit_upload(request: Request, draft: Draft) -> Screen:
    """Queue the uploaded spreadsheet for parsing; the preview is sent separately."""
    return _queue_upload(request, draft.answers["sheet"])


def upload_from_free_message(request: Request, message: FreeMessage) -> Screen | None:
    """Queue a spreadsheet that was sent outside the form for parsing.

    Returns None for other messages and for users who may not import participants.
    """
    is_spreadsheet = (
        message.file_name.lower().endswith(SPREADSHEET_EXTENSIONS) and not message.is_edited
    )
    if not is_spreadsheet or not request.has_permission(Permission.MANAGE):
        return None
    return _queue_upload(request, message.content.file)


def _queue_upload(request: Request, file: str) -> Screen:
    """Save the upload. Parsing is slow, so a worker does it after the commit."""
    upload_id = request.store.uploads.add(file, sent_by=request.actor.id, now=request.now)
    return views.parsing_screen(upload_id)


def show_upload(request: Request, callback: callbacks.UploadCallback) -> Screen:
    return services.upload_status_screen(request, request.store.uploads.get(callback.upload_id))


def show_layout(request: Request, callback: callbacks.ShowUploadLayout) -> Screen:
    upload = _get_undecided_upload(request, callback)
    return views.layout_screen(upload.id, upload.sheet, callback.part)


def show_column(request: Request, callback: callbacks.ShowUploadColumn) -> Screen:
    upload = _get_undecided_upload(request, callback)
    return views.column_screen(upload.id, _get_column(upload.sheet, callback.number))


def change_layout(request: Request, callback: callbacks.UploadCallback) -> Screen:
    """Queue the original file for parsing with one correction.

    Choosing another sheet resets the earlier corrections.
    """
    upload = _get_undecided_upload(request, callback)
    sheet = upload.sheet
    match callback:
        case callbacks.SetUploadColumn(number=number, key=key) if key in {"", *COLUMNS}:
            correction = (_get_column(sheet, number).number, key or None)
            layout = replace(sheet.layout, columns=(*sheet.layout.columns, correction))
        case callbacks.SetUploadHeaderRow(number=number) if sheet.sheet_names:
            layout = replace(sheet.layout, header_row=number)
        case callbacks.SetUploadRow(number=number, is_excluded=is_excluded) if sheet.sheet_names:
            rows = [row for row in sheet.layout.excluded_rows if row != number]
            layout = replace(sheet.layout, excluded_rows=[*rows, number] if is_excluded else rows)
        case callbacks.SetUploadSheet(number=number) if number <= len(sheet.sheet_names):
            layout = Layout(number)
        case _:
            raise Refusal("button-expired")
    request.store.uploads.requeue(upload.id, layout)
    return views.parsing_screen(upload.id)


def _get_column(sheet: ParsedSheet, number: int) -> Column:
    for column in sheet.columns:
        if column.number == number:
            return column
    raise Refusal("button-expired")


def download_import_report(request: Request, callback: callbacks.DownloadImportReport) -> Screen:
    """Send a spreadsheet of all errors and planned changes of an upload."""
    upload = _get_undecided_upload(request, callback)
    plan = services.plan_import(request, upload.sheet)
    return views.import_report_screen(upload.sheet, plan, _translator(request), request.local_now)


def confirm_import(request: Request, callback: callbacks.ConfirmImport) -> Screen:
    """Apply a previewed import and propose voting rights for the new non-observers.

    Rows with errors are attached to the receipt as a spreadsheet.

    Returns the receipt and queues a delayed copy, sent only if the reply is not delivered.

    Raises:
        Refusal: If the upload is already decided or the plan has changed since the preview.
    """
    upload, store = _get_undecided_upload(request, callback), request.store
    plan = services.plan_import(request, upload.sheet)
    if plan.fingerprint != callback.fingerprint:
        raise Refusal("sheet-conflict")
    update_existing = bool(callback.update_existing)
    added = services.apply_import(
        request, plan, update_existing=update_existing, origin=ContactOrigin.LIST
    )
    store.uploads.finish(upload.id, UploadState.IMPORTED, tuple(added))
    votes = _create_vote_proposals(request, services.list_voting_ids(added))
    updated_count = len(plan.updates) if update_existing else 0
    receipt = views.import_receipt(len(added), updated_count, votes)
    request.queue_receipt(receipt, key=f"upload:{upload.id}")  # a queued copy cannot hold a file
    if upload.sheet.faulty:
        file = views.rejected_rows_file(upload.sheet, _translator(request), request.local_now)
        receipt = receipt.append(Text("sheet-left-out")).append(file)
    return receipt


def discard_upload(request: Request, callback: callbacks.DiscardUpload) -> Screen:
    """Mark the user's undecided upload as discarded, importing nothing."""
    upload = _get_undecided_upload(request, callback)
    request.store.uploads.finish(upload.id, UploadState.DISCARDED)
    return show_upload(request, callback)


def propose_votes(request: Request, callback: callbacks.ProposeVotesForImported) -> Screen:
    """Propose voting rights for organisations imported from the command line.

    Such an import has no organiser to propose them. Organisations that already vote or have an open
    proposal are skipped.
    """
    upload = _claim_vote_decision(request, callback)
    proposed_ids = {proposal.organisation_id for proposal in request.store.proposals.list_open()}
    observer_ids = [
        organisation.id
        for organisation in map(request.store.organisations.get, upload.organisations)
        if organisation.is_confirmed
        and not organisation.votes
        and organisation.id not in proposed_ids
    ]
    return screen(*_create_vote_proposals(request, observer_ids), buttons=[menu_button()])


def _create_vote_proposals(request: Request, organisation_ids: Sequence[int]) -> list[Text]:
    """Propose voting rights, or grant them during the founding; return the receipt's lines."""
    proposals = [
        create_proposal(request, ProposalKind.VOTE, organisation_id)
        for organisation_id in organisation_ids
    ]
    if not proposals or is_founding(request):
        for proposal in proposals:
            apply_proposal(request, proposal)
        return [Text.of("sheet-votes-granted", count=len(proposals))]
    for proposal in proposals:
        request.store.invitations.attach_contacts(proposal)
    request_voting_right_approvals(request)
    effective_at = get_auto_approval_time(request, proposals[0])
    approval_note = awaiting_approval_line(effective_at and ShortTime(effective_at, request.now))
    return [Text.of("sheet-votes-proposed", count=len(proposals)), approval_note]


def leave_as_observers(request: Request, callback: callbacks.LeaveImportedAsObservers) -> Screen:
    """Record that organisations imported from the command line get no voting rights.

    Marks the upload's voting rights as decided, which closes the task for all organisers, and
    refuses if they already are. The organisations themselves do not change.
    """
    return screen(
        Text.of(
            "sheet-left-observers", count=len(_claim_vote_decision(request, callback).organisations)
        ),
        buttons=[menu_button()],
    )


def _claim_vote_decision(request: Request, callback: callbacks.UploadCallback) -> Upload:
    """Mark the upload's voting rights as decided; refuse if another organiser was first."""
    if not request.store.uploads.mark_votes_decided(callback.upload_id):
        raise Refusal("sheet-decided")
    return request.store.uploads.get(callback.upload_id)


def _get_undecided_upload(request: Request, callback: callbacks.UploadCallback) -> Upload:
    upload = request.store.uploads.get(callback.upload_id)
    if upload.state is UploadState.QUEUED:
        raise Refusal("button-expired")
    if upload.state is not UploadState.PARSED:
        raise Refusal("sheet-decided")
    return upload


def _translator(request: Request) -> views.Translator:
    return exports.get_translator(request, request.language)


def list_import_tasks(request: Request) -> list[Task]:
    """Return tasks for undecided uploads and command-line imports awaiting voting rights.

    Only the user's own uploads that would change something count as undecided.
    """
    if not request.has_permission(Permission.MANAGE):
        return []
    ready = [
        upload
        for upload in request.store.uploads.list_by_person(request.actor.id)
        if upload.state is UploadState.PARSED and upload.sheet.entries
        if (plan := services.plan_import(request, upload.sheet)).new or plan.updates
    ]
    awaiting_votes = request.store.uploads.list_awaiting_vote_decision()
    return [*map(views.confirm_import_task, ready), *map(views.propose_votes_task, awaiting_votes)]


def uploads_personal_data(request: Request) -> PersonalData:
    uploads = request.store.uploads.list_by_person(request.actor.id)
    return PersonalData("data-sheets", list(map(views.upload_personal_data_text, uploads)))


def show_exports(request: Request, _callback: Callback) -> Screen:
    return views.exports_screen([*request.app.features.exports])


def download_export(request: Request, callback: callbacks.DownloadExport) -> Screen:
    build_table = request.app.features.exports.get(callback.name)
    if build_table is None:
        raise Refusal("table-missing")
    return views.export_file_screen(build_table(request, request.language))


_import_route = partial(Route, permission=Permission.MANAGE)


FEATURE = Feature(
    routes=(
        _import_route(callbacks.StartSpreadsheetUpload, start_upload, has_side_effects=True),
        _import_route(callbacks.AddParticipant, start_adding_participant, has_side_effects=True),
        _import_route(callbacks.DownloadImportTemplate, download_template),
        _import_route(callbacks.ShowUpload, show_upload),
        _import_route(callbacks.ShowUploadColumn, show_column),
        _import_route(callbacks.ShowUploadLayout, show_layout),
        *(
            _import_route(callback, handler, refresh=show_upload)
            for callback, handler in (
                (callbacks.ShowUploadResult, show_upload),
                (callbacks.SetUploadColumn, change_layout),
                (callbacks.SetUploadHeaderRow, change_layout),
                (callbacks.SetUploadSheet, change_layout),
                (callbacks.SetUploadRow, change_layout),
                (callbacks.DownloadImportReport, download_import_report),
                (callbacks.ConfirmImport, confirm_import),
                (callbacks.DiscardUpload, discard_upload),
                (callbacks.ProposeVotesForImported, propose_votes),
                (callbacks.LeaveImportedAsObservers, leave_as_observers),
            )
        ),
        _import_route(callbacks.ShowExports, show_exports),
        _import_route(callbacks.DownloadExport, download_export),
    ),
    forms=tuple(
        FormRoute(
            form,
            Permission.MANAGE,
            submit,
            lambda request, _: request.app.show_home(request, None),
        )
        for form, submit in ((UPLOAD_FORM, submit_upload), (PARTICIPANT_FORM, add_participant))
    ),
    tasks=(list_import_tasks,),
    message_handlers=(upload_from_free_message,),
    personal_data=(uploads_personal_data,),
    before_send={
        "list read": services.is_upload_undecided,
        "card renewed": always_send,
        "list of console": always_send,
    },
    menu=(MenuEntry("menu-tables", callbacks.ShowExports(), Permission.MANAGE, 11),),
    exports={
        "participants": exports.participants_table,
        "representatives": exports.representatives_table,
        "tasks": exports.organisation_tasks_table,
    },
)
