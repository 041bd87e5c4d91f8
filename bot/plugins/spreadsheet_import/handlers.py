"""Importing participants from a file or a pasted text, after a preview."""

from __future__ import annotations

import re
from dataclasses import replace

from bot.features.home.callbacks import ShowChecklist
from bot.features.home.handlers import show_tasks
from bot.features.people import callbacks
from bot.features.people.listings.welcome import list_unwelcomed_ids
from bot.features.people.organisations.forms import ORGANISATION_FORM, SHORT_NAME, WITHOUT_CONTACTS
from bot.framework.feature import Feature, FreeMessage
from bot.framework.forms.draft import Answers
from bot.framework.forms.reviews import Review
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.permissions import Permission
from bot.framework.policies import Condition, Policy
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Marker, ReplyKind, Screen, Text, screen
from bot.lib.parsing.organisation_text import is_list
from bot.lib.parsing.rich_text import RichText, strip_html
from bot.lib.parsing.shapes import looks_like_organisation
from bot.lib.parsing.text import MAX_MESSAGE_UTF16_UNITS
from bot.lib.refusal import Refusal
from bot.plugins.spreadsheet_import import forms, services, tasks, uploads, views
from bot.plugins.spreadsheet_import.callbacks import (
    AddLeftOutRow,
    AnswerAboutAddress,
    AnswerAboutColumn,
    AnswerAboutOrganisation,
    ChangeImportLayout,
    ConfirmImport,
    DiscardImport,
    DismissImportTask,
    ImportList,
    ShowImport,
)
from bot.plugins.spreadsheet_import.doubtful_rows import WHOLE_LIST
from bot.plugins.spreadsheet_import.models import AddressAnswer, Import, ParsedList
from bot.plugins.spreadsheet_import.repository import ImportRepository
from bot.plugins.spreadsheet_import.rules import ALL_NEW

routes = Routes(Permission.MANAGE, section=callbacks.ShowDirectory, marker=Marker.ORGANISATION)


def _load(request: Request, import_id: int) -> Import:
    return request.store.use(ImportRepository).get(import_id)


def _is_sender(request: Request, pending: Import) -> bool:
    return pending.sent_by == request.actor.id


def _show_home(request: Request) -> Screen:
    return request.app.show_home(request, None)


@routes.part(callbacks.ShowDirectory)
def offer_in_register(request: Request) -> Screen:
    """Offer the import to staff; as the main action while there are no participants."""
    if not request.actor.is_organiser:
        return screen()
    button = replace(views.import_button(), label=Text("directory-import"))
    if request.store.organisations.list_participants():
        return screen(buttons=[button.as_common()])
    return screen(Text("import-register-hint"), buttons=[button.as_primary()])


@routes.part(ShowChecklist)
def offer_in_checklist(_request: Request) -> Screen:
    return screen(buttons=[views.import_button()])


@routes.part(callbacks.ExportParticipants)
def offer_beside_exports(_request: Request) -> Screen:
    return screen(Text("import-template-hint"), buttons=[views.import_button()])


@routes.form(ImportList, forms.IMPORT_FORM, refresh=_show_home)
def receive_list(request: Request, answers: Answers) -> Screen:
    return _start(request, RichText.from_json(answers[forms.SOURCE]))


def _start(request: Request, message: RichText) -> Screen:
    """Take a file or else the text, in place of any list that the user has left undecided."""
    messages = [] if message.file else [strip_html(message.html)]
    imports = request.store.use(ImportRepository)
    pending = imports.add(request.actor.id, request.now, message.file, messages)
    return services.read_again(request, pending)


def _receive_from_core(
    request: Request, _callback: callbacks.NewOrganisation, message: FreeMessage
) -> Screen | None:
    """Take a spreadsheet or a list that was given as a new organisation, and nothing else."""
    get_name = request.store.files.get_name
    files = message.content.files
    sheets = [file for file in files if get_name(file).lower().endswith(forms.EXTENSIONS)]
    if len(sheets) > 1:
        raise Refusal("import-one-file")
    if sheets or is_list(strip_html(message.content.html)):
        return _start(request, RichText(message.content.html, "".join(sheets)))
    return None


def _receive_more_lines(
    request: Request, callback: ShowImport, message: FreeMessage
) -> Screen | None:
    """Add the next part of a pasted list. A short remark or question is left to others."""
    pending = _load(request, callback.import_id)
    text = strip_html(message.content.html)
    if pending.file:
        return None
    follows_long_part = len(pending.messages[-1]) > MAX_MESSAGE_UTF16_UNITS // 2
    if not (follows_long_part or re.search("[\n\t@]", text) or looks_like_organisation(text)):
        return None
    messages = [*pending.messages, text]
    if sum(map(len, messages)) > forms.MAX_PASTED_CHARS:
        raise Refusal("import-paste-too-long")
    return services.read_again(request, replace(pending, messages=messages))


@routes.page(ShowImport, path="/imports/{}")
def show_import(request: Request, import_id: int) -> Screen:
    return services.show(request, _load(request, import_id))


def _get_parsed(pending: Import) -> ParsedList:
    if pending.parsed is None or not pending.parsed.sheet:
        raise Refusal("button-expired")
    return pending.parsed


def _current_layout(request: Request, import_id: int) -> Answers:
    pending = _load(request, import_id)
    return forms.layout_answers(pending, _get_parsed(pending))


def _review_layout(request: Request, import_id: int) -> Review:
    """Say how the list is read now, with a button for each thing that can be changed."""
    summary = views.describe_columns(_get_parsed(_load(request, import_id)))
    return Review(Text("import-what-to-change"), summary, edits=forms.LAYOUT_EDITS)


@routes.form(
    ChangeImportLayout,
    forms.LAYOUT_FORM,
    refresh=show_import,
    initial=_current_layout,
    preview=_review_layout,
    is_reviewed_on_page=False,
)
def change_layout(request: Request, import_id: int, answers: Answers) -> Screen:
    pending = _load(request, import_id)
    layout = forms.apply_layout_answers(pending, _get_parsed(pending), answers)
    return services.read_again(request, replace(pending, layout=layout))


def _save_and_show(request: Request, pending: Import) -> Screen:
    request.store.use(ImportRepository).save(pending)
    return services.show(request, pending).shown_as(ReplyKind.CARD)


@routes.button(AnswerAboutAddress, refresh=show_import)
def answer_about_address(request: Request, import_id: int, digest: int, enabled: int) -> Screen:
    pending = _load(request, import_id)
    shared_mailboxes = dict(pending.shared_mailboxes)
    for question in services.make_plan(request, pending).questions:
        if question.digest == digest and enabled in list(AddressAnswer):
            shared_mailboxes[question.address] = enabled
    pending = replace(pending, shared_mailboxes=shared_mailboxes)
    return _save_and_show(request, pending)


@routes.button(AnswerAboutOrganisation, refresh=show_import)
def answer_about_organisation(
    request: Request, import_id: int, digest: int, enabled: int
) -> Screen:
    pending = _load(request, import_id)
    answers = dict(pending.same_organisations)
    plan = services.make_plan(request, pending)
    digests = {question.digest for question in plan.sameness_questions}
    digests |= {row.digest for row in plan.doubtful_rows} | {WHOLE_LIST}
    digests |= {question.digest for question in plan.erasure_questions}
    if digest in digests:
        answers[str(digest)] = bool(enabled)
    pending = replace(pending, same_organisations=answers)
    return _save_and_show(request, pending)


@routes.button(AnswerAboutColumn, refresh=show_import)
def answer_about_column(request: Request, import_id: int, digest: int, number: int) -> Screen:
    pending = _load(request, import_id)
    answers = dict(pending.layout.column_answers)
    plan = services.make_plan(request, pending)
    digests = {offer.digest for offer in plan.columns.offers}
    digests |= {question.digest for question in plan.columns.questions}
    digests |= {question.digest for question in plan.status_questions} | {ALL_NEW}
    if digest in digests:
        answers[str(digest)] = number
    pending = replace(pending, layout=replace(pending.layout, column_answers=answers))
    return _save_and_show(request, pending)


@routes.button(ConfirmImport, refresh=show_import)
def confirm_import(request: Request, import_id: int, fingerprint: int) -> Screen:
    """Import what the preview showed; if that is no longer what would happen, show it again.

    The preview offers the plan with and without its new columns, and the fingerprint says which.
    """
    whole = services.make_plan(request, _load(request, import_id))
    candidates = (whole, whole.without_new_columns())
    plan = next((each for each in candidates if each.fingerprint == fingerprint), None)
    if plan is None or plan.unanswered_statuses:
        raise Refusal("import-changed")
    task_count = services.apply_plan(request, plan)
    services.delete_list(request)
    result = views.result_screen(plan, len(list_unwelcomed_ids(request)), task_count)
    return result.shown_as(ReplyKind.OUTCOME)


@routes.button(DiscardImport, refresh=show_import)
def discard_import(request: Request) -> Screen:
    services.delete_list(request)
    return _show_home(request).prepend(Text("import-discarded")).shown_as(ReplyKind.CARD)


@routes.button(AddLeftOutRow, refresh=_show_home)
def add_left_out_row(request: Request, number: int) -> Screen:
    """Open the form of a new organisation, with the row's name if it had one."""
    for task in tasks.list_open(request):
        if task.id == number:
            answers = {}
            if name := task.note.values.get("short_name"):
                answers = {SHORT_NAME: name, **WITHOUT_CONTACTS}
            return open_form_with_defaults(request, ORGANISATION_FORM, answers=answers)
    raise Refusal("button-expired")


@routes.button(DismissImportTask, refresh=_show_home)
def dismiss_task(request: Request, number: int) -> Screen:
    request.store.use(ImportRepository).delete_task(number)
    return show_tasks(request).prepend(Text("import-task-dismissed")).shown_as(ReplyKind.CARD)


_POLICY = Policy(only_if={Permission.MANAGE: Condition(_is_sender, "import-gone")}, load=_load)

FEATURE = routes.feature(
    hooks=Feature(
        uploads=uploads.KINDS,
        policies={"import": _POLICY},
        tasks=(tasks.list_tasks,),
        text_handlers={
            ShowImport: _receive_more_lines,
            callbacks.NewOrganisation: _receive_from_core,
        },
    )
)
