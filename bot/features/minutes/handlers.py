"""The routes of minutes, and the tasks of those who issue and sign them."""

from __future__ import annotations

from dataclasses import replace
from enum import Enum, auto
from functools import partial

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_question
from bot.features.assembly.models import Meeting
from bot.features.assembly.operations.ballots import NEXT_ROUND_JOB
from bot.features.assembly.policies import MINUTES_POLICY, runs_meeting
from bot.features.decisions.milestones import offer_buttons
from bot.features.inbox.callbacks import SendToOrganisers
from bot.features.inbox.handlers import check_own_message
from bot.features.inbox.models import InboxItem
from bot.features.minutes import (
    chairs,
    choices,
    coming,
    files,
    forms,
    officers,
    page,
    reviews,
    scans,
    services,
    signers,
    signing,
    typos,
    views,
)
from bot.features.minutes.answers import (
    apply_to_meeting,
    check_times,
    check_typo,
    collect_as_answered,
    collect_draft,
    follow_officer,
    open_issue,
    open_typo,
)
from bot.features.minutes.callbacks import (
    AddMinutesScan,
    CloseWithoutMinutes,
    CorrectMinutes,
    FixMinutesTypo,
    GetMinutesScan,
    GetReplacedScan,
    GetStoredMinutes,
    ReplaceMinutesScan,
    ShowAllMinutes,
    ShowMinutesFiles,
    SignMinutes,
    UseMessageAsScan,
    WithdrawMinutesScan,
)
from bot.features.minutes.content import minutes_date, name_person
from bot.features.minutes.models import Edition
from bot.features.minutes.printed import Corrections
from bot.features.minutes.state import MinutesState, load_state
from bot.features.minutes.watching import watch_minutes
from bot.framework.callbacks import Callback
from bot.framework.confirmation import Confirmation
from bot.framework.dates import short_day
from bot.framework.feature import PRIORITY_AT_RISK, Feature, MenuSection, Task
from bot.framework.forms.draft import Answers
from bot.framework.forms.questions import NO, SCAN_EXTENSIONS, YES
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.forms.subjects import pack_callback
from bot.framework.i18n import Language
from bot.framework.permissions import Permission
from bot.framework.policies import authorise
from bot.framework.records import access
from bot.framework.records.editing import cancel_record, describe_loss
from bot.framework.records.models import Subject
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Attachments,
    Button,
    Heading,
    Icon,
    LazyFile,
    Marker,
    Options,
    Screen,
    Text,
    joined,
    lines,
    screen,
)
from bot.lib.refusal import Refusal

routes = Routes(Permission.SEE_MEETINGS, section=ShowAllMinutes, marker=Marker.DOCUMENT)
routes.tab(MenuSection.DECISIONS, ShowAllMinutes(), "minutes-all", 2, permission=Permission.READ)


@routes.page(ShowAllMinutes, permission=Permission.READ, path="/minutes")
def show_all_minutes(request: Request) -> Screen:
    return views.list_screen(request)


@routes.page(
    callbacks.ShowMinutes,
    permission=Permission.READ_MINUTES,
    path="/minutes/{}",
    allows_email_link=True,
)
def show_minutes(request: Request, minutes: Meeting) -> Screen:
    return page.minutes_screen(request, minutes)


# Files


def _get_edition(request: Request, meeting_id: int, number: int = 0) -> Edition:
    """Return the edition with this number or, for 0, the latest."""
    for edition in request.store.minutes.list_editions(meeting_id):
        if number in {0, edition.edition}:
            return edition
    raise Refusal("minutes-line-not-issued")


def _file_screen(file: LazyFile) -> Screen:
    """Return a file with only its name, so that a link to it is a download."""
    return screen(Text.of("as-is", text=file.name), file)


@routes.page(ShowMinutesFiles, path="/minutes/{}/files", allows_email_link=True)
def show_files(request: Request, minutes: Meeting) -> Screen:
    if editions := request.store.minutes.list_editions(minutes.id):
        return views.files_screen(request, editions)
    raise Refusal("minutes-line-not-issued")


@routes.page(
    callbacks.GetMinutesFile,
    permission=Permission.READ_MINUTES,
    allows_email_link=True,
    is_download=True,
)
def get_file(request: Request, minutes: Meeting, number: int, language: Language) -> Screen:
    """Send an edition's Word file or, before the issue, a draft to those who run the meeting."""
    if runs_meeting(request, minutes) and not request.store.minutes.find_latest(minutes.id):
        return _file_screen(files.draft_file(request, collect_draft(request, minutes), language))
    edition = _get_edition(request, minutes.id, number)
    return _file_screen(files.minutes_file(request, edition, language))


@routes.page(GetStoredMinutes, allows_email_link=True)
def get_stored_file(request: Request, minutes: Meeting, number: int, language: Language) -> Screen:
    edition = _get_edition(request, minutes.id, number)
    return _file_screen(files.stored_file(request, edition, language))


@routes.page(callbacks.GetExtract, is_download=True)
def get_extract(request: Request, agenda_item_id: int) -> Screen:
    edition = _get_edition(request, request.store.agenda.get(agenda_item_id).meeting_id)
    return _file_screen(files.extract_file(request, edition, agenda_item_id, request.language))


@routes.page(GetMinutesScan, permission=Permission.READ_MINUTES, allows_email_link=True)
def get_scan(request: Request, minutes: Meeting, number: int) -> Screen:
    """Send the scan of the signed paper.

    Unlike other uploaded files it is sent as a direct reply, which no recall can reach. That is
    safe, because a scan that is in a chat stays there even if it is replaced.
    """
    edition = scans.get_scanned(request, minutes.id, number)
    return screen(
        Text.of("minutes-scan-by", name=views.name_scanner(edition)), Attachments(edition.scan)
    )


@routes.page(GetReplacedScan)
def get_replaced_scan(request: Request, minutes: Meeting, number: int) -> Screen:
    """Send a replaced or withdrawn scan to staff, or to somebody who may sign."""
    replaced = dict(enumerate(request.store.minutes.list_replaced_scans(minutes.id), 1)).get(number)
    if replaced is None or not signers.may_open_replaced_scan(request, replaced):
        raise Refusal("button-expired")
    return screen(views.describe_replacement(replaced), Attachments(replaced.scan))


# Issuing


def _issue(
    request: Request,
    meeting: Meeting,
    answers: Answers,
    corrections: Corrections,
    *,
    counters: str | None,
    typo: str | None,
) -> Screen:
    edition = services.issue(
        request,
        meeting,
        asked_id=forms.read_person_id(answers, forms.SIGNER),
        counters=counters,
        tells_everybody=answers.get(forms.TELL) == YES,
        typo=typo,
        corrections=corrections,
    )
    closed_meeting = request.store.meetings.get(meeting.id)
    receipt = [Text("minutes-issued")]
    if edition.edition > 1 and answers.get(forms.TELL) != NO:  # the page says so of the first
        receipt.append(Text("minutes-went-to-all"))
    return show_minutes(request, closed_meeting).prepend(lines(*receipt))


@routes.form(
    callbacks.IssueMinutes,
    forms.ISSUE_FORM,
    permission=Permission.RUN_MEETING,
    refresh=show_minutes,
    initial=open_issue,
    preview=reviews.review_issue,
    checks={
        forms.BEGAN: check_times,
        forms.ENDED: check_times,
        forms.CHAIR: follow_officer,
        forms.SIGNER: follow_officer,
        forms.SECRETARY: follow_officer,
    },
)
def submit_issue(request: Request, minutes: Meeting, answers: Answers) -> Screen:
    content = collect_as_answered(request, load_state(request, minutes), answers)
    full_names = officers.save_names(request, content, answers)
    corrections = replace(choices.read_corrections(answers), full_names=full_names)
    meeting = apply_to_meeting(request, minutes, answers)
    chairs.save_officers(request, minutes, meeting)
    request.store.meetings.save_real_times(meeting)
    return _issue(request, meeting, answers, corrections, counters=content.counters, typo=None)


@routes.page(CorrectMinutes, permission=Permission.RUN_MEETING)
def offer_corrections(request: Request, minutes: Meeting) -> Screen:
    state = load_state(request, minutes)
    if state.edition is None:
        raise Refusal("minutes-line-not-issued")
    services.check_may_issue(request, state)
    return views.correction_screen(state, state.edition, state.issued_content)


@routes.form(
    FixMinutesTypo,
    forms.TYPO_FORM,
    permission=Permission.RUN_MEETING,
    refresh=show_minutes,
    initial=open_typo,
    preview=reviews.review_typo,
    checks={forms.WRONG: check_typo, forms.RIGHT: check_typo},
)
def submit_typo(request: Request, minutes: Meeting, answers: Answers) -> Screen:
    wrong = answers[forms.WRONG]
    right = answers[forms.RIGHT]
    counters = request.store.minutes.load_content(_get_edition(request, minutes.id)).counters
    meeting = typos.mend(request, minutes, wrong, right)
    corrections = Corrections(mend=partial(typos.replace_words, wrong, right))
    counters = counters and corrections.mend(counters)
    typo = f"{wrong} → {right}"
    return _issue(request, meeting, answers, corrections, counters=counters, typo=typo)


def warn_of_closing(request: Request, minutes: Meeting) -> Confirmation:
    """Say who is told that the vote is cancelled, and which of its files are deleted."""
    vote = access.load(request, Subject.of(minutes))
    heading = Heading(Text("minutes-close-sure"), summary=show_question(minutes.title))
    return Confirmation(
        [heading, Text("minutes-close-told"), *describe_loss(request, vote)],
        Text("task-minutes-close-button"),
    )


@routes.button(
    CloseWithoutMinutes, permission=Permission.MANAGE, refresh=show_minutes, confirm=warn_of_closing
)
def close_without_minutes(request: Request, minutes: Meeting) -> Screen:
    """Cancel an absentee vote that decided nothing, so that it needs no minutes."""
    if not load_state(request, minutes).has_decided_nothing:
        raise Refusal("button-expired")
    translate = request.app.renderer.translator.for_language(request.app.default_language)
    vote = access.load(request, Subject.of(minutes))
    cancel_record(request, vote, translate("minutes-nothing-decided"))
    return access.show_card(request, access.load(request, Subject.of(minutes)))


# Signing


@routes.button(SignMinutes, refresh=show_minutes, is_answer=True)
def sign(request: Request, minutes: Meeting, number: int, fingerprint: int) -> Screen:
    signing.sign(request, minutes, number, seen=fingerprint)
    return show_minutes(request, minutes).with_toast(Text("minutes-toast-signed"))


def check_takes_scan(request: Request, minutes: Meeting, number: int) -> Answers:
    scans.get_scannable(load_state(request, minutes), number)
    _check_is_named(request)
    return {}


def _check_is_named(request: Request) -> None:
    """Refuse a nameless user: the roll is told who sent or changed a scan (product rule 2)."""
    if not name_person(request, request.actor.id).name:
        raise Refusal("minutes-scan-needs-name")


@routes.form(
    AddMinutesScan,
    forms.SCAN_FORM,
    permission=Permission.RUN_MEETING,
    refresh=show_minutes,
    initial=check_takes_scan,
    preview=reviews.review_scan,
)
def submit_scan(request: Request, minutes: Meeting, number: int, answers: Answers) -> Screen:
    references = forms.list_scan_references(answers)
    scans.add_scan(request, minutes, number, " ".join(references))
    offer = offer_buttons(request, minutes.id) if request.actor.is_organiser else []
    return show_minutes(request, minutes).append_buttons(*offer)


def check_has_scan(request: Request, minutes: Meeting, number: int) -> Answers:
    scans.get_scanned(request, minutes.id, number)
    _check_is_named(request)
    return {}


@routes.form(
    ReplaceMinutesScan,
    forms.NEW_SCAN_FORM,
    permission=Permission.MANAGE,
    refresh=show_minutes,
    initial=check_has_scan,
    preview=reviews.review_new_scan,
)
def submit_new_scan(request: Request, minutes: Meeting, number: int, answers: Answers) -> Screen:
    edition = scans.get_scanned(request, minutes.id, number)
    references = " ".join(forms.list_scan_references(answers))
    scans.replace_scan(request, edition, references, answers[forms.SCAN_REASON])
    receipt = Text("minutes-scan-replaced")
    if request.store.minutes.find_awaited_scan(edition):
        receipt = Text("minutes-new-scan-awaited")
    return show_minutes(request, minutes).prepend(receipt)


def check_may_withdraw_scan(request: Request, minutes: Meeting, number: int) -> Answers:
    scans.get_withdrawable(request, minutes.id, number)
    _check_is_named(request)
    return {}


@routes.form(
    WithdrawMinutesScan,
    forms.WITHDRAW_SCAN_FORM,
    permission=Permission.MANAGE,
    refresh=show_minutes,
    initial=check_may_withdraw_scan,
    preview=reviews.review_withdrawal,
)
def submit_withdrawal(request: Request, minutes: Meeting, number: int, answers: Answers) -> Screen:
    scans.withdraw_scan(request, minutes, number, answers[forms.SCAN_REASON])
    return show_minutes(request, minutes).prepend(Text("minutes-scan-withdrawn"))


def _list_scan_files(request: Request, message: InboxItem) -> list[str]:
    """Return the references of a message's PDFs and pictures."""
    sent = request.store.files.list_by_reference(message.files.split())
    return [file.reference for file in sent if file.name.lower().endswith(SCAN_EXTENSIONS)]


@routes.part(SendToOrganisers)
def offer_as_scan(request: Request, inbox_item: InboxItem) -> Screen:
    """Under files that no form expects, offer the minutes that await a signature."""
    if not _list_scan_files(request, inbox_item):
        return screen()
    buttons = []
    for meeting in request.store.minutes.list_unfinished_meetings():
        edition = request.store.minutes.find_latest(meeting.id)
        if edition and runs_meeting(request, meeting) and load_state(request, meeting).is_current:
            label = Text.of("minutes-use-as-scan", number=str(edition.number))
            use = UseMessageAsScan(meeting.id, edition.edition, inbox_item.id)
            buttons.append(Button(label, use))
    if not buttons:
        return screen()
    return screen(Options(Text("minutes-scan-offer"), buttons))


def check_may_use_as_scan(request: Request, minutes_id: int, inbox_item_id: int) -> None:
    authorise(request, Permission.RUN_MEETING, {"minutes": minutes_id})
    check_own_message(request, inbox_item_id)


@routes.button(
    UseMessageAsScan,
    only_opens=True,
    permission=Permission.RUN_MEETING,
    refresh=show_minutes,
    authorise=check_may_use_as_scan,
)
def use_as_scan(request: Request, minutes_id: int, number: int, inbox_item: InboxItem) -> Screen:
    """Open the scan's review with a message's files or, if they are gone, ask for the scan."""
    answers = {}
    if references := _list_scan_files(request, inbox_item):
        answers = {forms.SCAN: references[0], forms.PAGES: " ".join(references[1:])}
    subject = pack_callback(AddMinutesScan(minutes_id, number))
    return open_form_with_defaults(request, forms.SCAN_FORM, subject, answers)


# Tasks


class _Duty(Enum):
    """What somebody has to do about the minutes of one meeting."""

    ISSUE = auto()
    REISSUE = auto()
    SIGN = auto()
    UPLOAD_SCAN = auto()
    CALL_SIGNER = auto()
    REPLACE_SIGNER = auto()
    CLOSE_WITHOUT_MINUTES = auto()


_TASK_TEXT_KEYS = {
    _Duty.ISSUE: ("task-minutes-issue", "task-minutes-issue-button"),
    _Duty.REISSUE: ("task-minutes-reissue", "task-minutes-reissue-button"),
    _Duty.SIGN: ("task-minutes-sign", "task-minutes-sign-button"),
    _Duty.UPLOAD_SCAN: ("task-minutes-scan", "task-minutes-scan-button"),
    _Duty.CALL_SIGNER: ("task-minutes-call", "task-minutes-call-button"),
    _Duty.REPLACE_SIGNER: ("task-minutes-no-signer", "task-minutes-reissue-button"),
    _Duty.CLOSE_WITHOUT_MINUTES: ("task-minutes-close", "task-minutes-close-button"),
}
"""The text of each task, and the label of its button."""


def list_tasks(request: Request) -> list[Task]:
    """Return what the user must issue, reissue, sign or have signed."""
    tasks = []
    for meeting in request.store.minutes.list_unfinished_meetings():
        edition = request.store.minutes.find_latest(meeting.id)
        may_issue = signers.may_issue(request, meeting)
        is_asked = edition is not None and edition.asked_id == request.actor.id
        if not may_issue and not is_asked:
            continue
        state = load_state(request, meeting)
        if services.is_asked_to_sign(request, state, request.actor.id):
            task = _task(request, meeting, _Duty.SIGN, callbacks.ShowMinutes(meeting.id))
            tasks.append(replace(task, priority=PRIORITY_AT_RISK))
        elif (
            may_issue
            and not state.awaited_scan
            and (issuer_task := _find_issuer_task(request, state))
        ):
            tasks.append(issuer_task)
    return tasks


def _task(
    request: Request, meeting: Meeting, duty: _Duty, callback: Callback, contact: Text | None = None
) -> Task:
    text_key, button_key = _TASK_TEXT_KEYS[duty]
    day = short_day(request, minutes_date(meeting, request.app.zone))
    detail = joined(show_question(meeting.title), day, contact)
    button = Button(Text(button_key), callback)
    return Task(None, Text(text_key), button, detail=detail, icon=Icon.DECISION)


def _find_issuer_task(request: Request, state: MinutesState) -> Task | None:
    """Return the next step for a user who may issue these minutes."""
    edition = state.edition
    meeting = state.meeting
    show = callbacks.ShowMinutes(meeting.id)

    is_with_signer = edition and edition.asked_id and not state.is_outdated
    if state.has_decided_nothing and request.actor.is_organiser and not is_with_signer:
        close = CloseWithoutMinutes(meeting.id)
        return _task(request, meeting, _Duty.CLOSE_WITHOUT_MINUTES, close)

    if edition is None or state.is_outdated:
        duty = _Duty.REISSUE if edition else _Duty.ISSUE
        if state.find_obstacle(request.now):  # the screen of the minutes explains it
            return _task(request, meeting, duty, show)
        if edition is None:
            return _task(request, meeting, duty, views.begin_issue(request, meeting))
        return _task(request, meeting, duty, callbacks.IssueMinutes(meeting.id))

    if edition.asked_id is None:
        add_scan = AddMinutesScan(meeting.id, edition.edition)
        return _task(request, meeting, _Duty.UPLOAD_SCAN, add_scan)
    return _follow_up_signature(request, state, edition, edition.asked_id)


def _follow_up_signature(
    request: Request, state: MinutesState, edition: Edition, signer_id: int
) -> Task | None:
    """Return nothing while the signer can sign, still has time, and is being reminded."""
    meeting = state.meeting
    if not services.is_asked_to_sign(request, state, signer_id):
        return _task(request, meeting, _Duty.REPLACE_SIGNER, callbacks.IssueMinutes(meeting.id))
    if request.now < services.signature_due_at(request, edition):
        return None
    signer = name_person(request, signer_id).name
    phone = _find_phone(request, signer_id)
    contact = Text.of("task-minutes-signer", signer=signer, phone=phone)
    show = callbacks.ShowMinutes(meeting.id)
    return replace(_task(request, meeting, _Duty.CALL_SIGNER, show, contact), is_late=True)


def _find_phone(request: Request, person_id: int) -> str | None:
    """Return a person's telephone number, which only staff are shown."""
    if not request.actor.is_organiser:
        return None
    for listing in request.store.listings.list_for_person(person_id):
        if listing.phone:
            return listing.phone
    return None


routes.job(
    services.REMIND_JOB,
    services.remind_signer,
    Text("failed-job-remind-of-minutes"),
    about="meeting",
)
routes.job(scans.SCAN_JOB, scans.take_awaited_scans, Text("failed-job-take-scan"), about="meeting")
routes.job(
    NEXT_ROUND_JOB, signing.finalise_next_round, Text("failed-job-next-round"), about="meeting"
)

FEATURE = routes.feature(
    hooks=Feature(
        policies={"minutes": MINUTES_POLICY},
        tasks=(list_tasks,),
        watches=(watch_minutes,),
        overviews=(coming.build_overview,),
    )
)
