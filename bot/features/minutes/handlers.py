"""The routes of minutes, and the tasks of those who issue and sign them."""

from __future__ import annotations

from dataclasses import replace
from enum import Enum, auto
from zlib import crc32
from zoneinfo import ZoneInfo

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_question, with_correction
from bot.features.assembly.models import Meeting
from bot.features.assembly.operations import times
from bot.features.assembly.operations.meetings import check_may_be_dated
from bot.features.assembly.policies import MINUTES_POLICY, runs_meeting
from bot.features.ballots.status_and_terms import mark_if_procedural, short_question
from bot.features.decisions.typed import has_stray_resolution
from bot.features.minutes import (
    chairs,
    coming,
    files,
    forms,
    officers,
    page,
    services,
    signers,
    signing,
    typos,
    views,
)
from bot.features.minutes.callbacks import (
    AddMinutesScan,
    CloseWithoutMinutes,
    FixMinutesTypo,
    GetMinutesScan,
    ShowAllMinutes,
    ShowMinutesFiles,
    SignMinutes,
)
from bot.features.minutes.content import collect, minutes_date, name_person
from bot.features.minutes.models import Content, Edition
from bot.features.minutes.state import MinutesState, load_state, needs_signature
from bot.features.minutes.summary import excerpt
from bot.features.minutes.wording import hours_text, is_printed_corrected
from bot.framework.callbacks import Callback
from bot.framework.dates import short_day
from bot.framework.email_preview import EmailPreview
from bot.framework.feature import PRIORITY_AT_RISK, Feature, MenuSection, Task
from bot.framework.forms import engine
from bot.framework.forms.engine import HIDDEN_KEY, PRESET_KEY, Answers, Draft
from bot.framework.forms.questions import YES, picked_id, to_picked_id
from bot.framework.forms.services import save_and_show_step
from bot.framework.i18n import Language, Translator
from bot.framework.permissions import Permission
from bot.framework.records import access
from bot.framework.records.editing import cancel_record
from bot.framework.records.models import Subject
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Attachments,
    Button,
    Icon,
    LazyFile,
    Marker,
    Screen,
    Text,
    joined,
    screen,
)
from bot.lib.refusal import Refusal

MAX_PREVIEWED_PLACES = 10
"""How many of the places with a typo the review quotes."""

routes = Routes(Permission.SEE_MEETINGS, section=ShowAllMinutes, marker=Marker.DOCUMENT)
routes.tab(MenuSection.DECISIONS, ShowAllMinutes(), "minutes-all", 2, permission=Permission.READ)


@routes.page(ShowAllMinutes, permission=Permission.READ, path="/minutes")
def show_all_minutes(request: Request) -> Screen:
    return views.list_screen(request)


@routes.page(callbacks.ShowMinutes, path="/minutes/{}", allows_email_link=True)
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


@routes.page(callbacks.GetMinutesFile, allows_email_link=True)
def get_file(request: Request, minutes: Meeting, number: int, language: Language) -> Screen:
    """Send an edition's Word file or, before the issue, a draft to those who run the meeting."""
    if runs_meeting(request, minutes) and not request.store.minutes.find_latest(minutes.id):
        return _file_screen(files.draft_file(request, minutes, language))
    edition = _get_edition(request, minutes.id, number)
    return _file_screen(files.minutes_file(request, edition, language))


@routes.page(callbacks.GetExtract)
def get_extract(request: Request, agenda_item_id: int) -> Screen:
    edition = _get_edition(request, request.store.agenda.get(agenda_item_id).meeting_id)
    return _file_screen(files.extract_file(request, edition, agenda_item_id, request.language))


@routes.page(GetMinutesScan, allows_email_link=True)
def get_scan(request: Request, minutes: Meeting, number: int) -> Screen:
    """Send the scan of the signed paper.

    Unlike other uploaded files it is sent as a direct reply, which no recall can reach. That is
    safe, because a signed paper is never recalled.
    """
    edition = _get_edition(request, minutes.id, number)
    if not edition.scan:
        raise Refusal("button-expired")
    return screen(Text.of("minutes-scan-by", name=edition.scanner_name), Attachments(edition.scan))


# Issuing


def default_answers(request: Request, minutes: Meeting) -> Answers:
    """Propose the officers, and ask only for missing names; refuse if nothing can be issued."""
    state = load_state(request, minutes)
    services.check_may_issue(request, state)
    chair_id = chairs.propose(request, state, collect(request, minutes, state.content))
    return _propose_answers(request, state, chair_id)


def _propose_answers(request: Request, state: MinutesState, chair_id: int | None) -> Answers:
    minutes = replace(state.meeting, chair_id=chair_id)
    content = collect(request, minutes, state.content)
    signer_id = signers.propose(request, state, content)
    unnamed = officers.list_unnamed(request, content, signer_id)
    hidden = []
    if forms.SECRETARY_NAME not in unnamed:
        hidden.append(forms.SECRETARY_NAME)
    if minutes.is_remote:
        hidden += [forms.BEGAN, forms.ENDED]
    if not content.results:
        hidden.append(forms.COUNTERS)
    if state.is_news(content):
        hidden.append(forms.TELL)  # everybody is told anyway
    return {
        forms.CHAIR: to_picked_id(chair_id),
        forms.SIGNER: to_picked_id(signer_id),
        forms.SIGNER_FITS_CHAIR: to_picked_id(chair_id),
        forms.COUNTERS: content.counters or "",
        forms.HELD_AT: minutes.held_at.isoformat(),
        **officers.describe_unnamed(unnamed),
        HIDDEN_KEY: " ".join(hidden),
        PRESET_KEY: _describe_state(state),
    }


def _describe_state(state: MinutesState) -> str:
    """Return what changes with each edition, result and officer, to notice a change meanwhile."""
    edition_number = state.edition.edition if state.edition else 0
    results = [(result.ballot.file_sha256, result.ballot.is_procedural) for result in state.results]
    officer_ids = f"{state.meeting.chair_id} {state.meeting.secretary_id}"
    return f"{edition_number} {crc32(repr(results).encode())} {officer_ids}"


def _with_times(request: Request, meeting: Meeting, answers: Answers) -> Meeting:
    """Return the meeting with the times that the minutes will state."""
    return times.as_issued(
        meeting,
        request.now,
        began_at=forms.read_time(answers, forms.BEGAN),
        ended_at=forms.read_time(answers, forms.ENDED),
    )


def check_times(request: Request, draft: Draft, answer: str) -> None:
    """Refuse an end before the beginning, and another day for minutes that have been signed."""
    if not answer:
        return
    meeting = _with_times(request, request.store.meetings.get(draft.subject), draft.answers)
    if meeting.began_at is None:
        return
    check_may_be_dated(request, meeting, meeting.began_at)
    if meeting.ended_at and meeting.ended_at < meeting.began_at.replace(second=0, microsecond=0):
        raise Refusal("date-end-early")


def _read_chair_id(meeting: Meeting, answers: Answers) -> int | None:
    if forms.CHAIR not in answers:  # there was nobody to choose from
        return meeting.chair_id
    return picked_id(answers[forms.CHAIR])


def propose_chair_as_signer(request: Request, draft: Draft, chair: str) -> Screen | None:
    """Put a newly chosen chair in place of the proposed signer. The issuer's own choice stays."""
    earlier_chair = draft.answers.get(forms.SIGNER_FITS_CHAIR)
    if earlier_chair is None or chair in {"", earlier_chair}:  # it is None at the submission
        return None
    signer = draft.answers.get(forms.SIGNER)
    if not signer or signer not in {draft.initial_answers.get(forms.SIGNER), earlier_chair}:
        return None
    meeting = request.store.meetings.get(draft.subject)
    if int(chair) not in signers.list_candidates(request, meeting, collect(request, meeting)):
        return None
    answers = {**draft.answers, forms.SIGNER: chair, forms.SIGNER_FITS_CHAIR: chair}
    draft = engine.advance(forms.ISSUE_FORM, replace(draft, answers=answers))
    return save_and_show_step(request, draft)


def _describe_times(request: Request, content: Content) -> Text:
    """Say which times the minutes will state, and how to supply one that is not known."""
    translator = Translator(ZoneInfo(content.time_zone))
    hours = hours_text(content, translator, request.language)
    if hours is None:
        return Text.of("minutes-will-state-no-times", day=content.day)
    line = Text.of("minutes-will-state-times", day=content.day, hours=hours)
    if content.began_at is None:
        return Text.of("minutes-beginning-unknown", line=line)
    if content.ended_at is None:
        return Text.of("minutes-end-unknown", line=line)
    return line


def describe_issue(request: Request, minutes: Meeting, answers: Answers) -> Text:
    """Say what the issue will do, and name the gaps that the signer would notice."""
    state = load_state(request, minutes)
    minutes = replace(minutes, chair_id=_read_chair_id(minutes, answers))
    content = collect(request, _with_times(request, minutes, answers), state.content)
    lines = _describe_effects(request, state, content)

    if not minutes.is_remote:
        lines.append(_describe_times(request, content))
        lines.append(Text.of("minutes-turnout", count=content.voter_count, of=len(content.voters)))
    if minutes.chair_id is None:
        lines.append(Text("minutes-no-chair"))
    for ballot in state.ballots:
        if ballot.awaits_signature:
            question = mark_if_procedural(ballot, short_question(ballot))
            lines.append(Text.of("minutes-will-cover", question=question))

    lines += _describe_typed(content)

    skipped = [
        str(section.item.number) for section in content.sections if not section.was_considered
    ]
    if skipped:
        lines.append(Text.of("minutes-skipped", numbers=", ".join(skipped), count=len(skipped)))
    if needs_signature(request, state, content) and not answers.get(forms.SIGNER):
        can_choose = signers.list_candidates(request, state.meeting, content)
        lines.append(Text("minutes-nobody-asked") if can_choose else Text("minutes-nobody-to-ask"))
    return Text.of("lines", lines=tuple(lines))


def _describe_typed(content: Content) -> list[Text]:
    """Quote the typed resolutions as they will be numbered, and warn of what will not be one."""
    lines = []
    for resolution in content.resolutions:
        if resolution.is_typed:
            text = excerpt(resolution.text)
            line = Text.of("minutes-will-resolve", clause=resolution.clause, text=text)
            lines.append(with_correction(line, excerpt(resolution.correction or "")))
    if not content.has_quorum and any(section.item.decided for section in content.sections):
        lines.append(Text("minutes-will-not-resolve"))
    for section in content.sections:
        if has_stray_resolution(section.item):
            lines.append(Text.of("minutes-stray-resolution", number=section.item.number))
    return lines


def _describe_effects(request: Request, state: MinutesState, content: Content) -> list[Text]:
    """Say which number the minutes get, and whether the meeting closes and everybody is told."""
    if state.edition:
        lines = [_describe_reissue(state.edition)]
    else:
        number = request.store.minutes.find_next_number(state.meeting.body_id, content.day.year)
        lines = [Text.of("minutes-will-issue", number=str(number))]
        if not state.meeting.closed_at:
            lines.append(Text("minutes-will-close"))
    if state.is_news(content):
        lines.append(Text("minutes-will-be-sent"))
    return lines


def _describe_reissue(latest: Edition) -> Text:
    return Text.of("minutes-will-reissue", number=str(latest.number), edition=latest.edition + 1)


def _show_if_changed(request: Request, meeting: Meeting, answers: Answers) -> Screen | None:
    """Show the minutes again if a result or the edition has changed since the form was opened.

    The issuer vouches for the results, so nothing may be issued that they have not seen.
    """
    if answers[PRESET_KEY] == _describe_state(load_state(request, meeting)):
        return None
    return show_minutes(request, meeting).prepend(Text("minutes-changed-meanwhile"))


def _issue(
    request: Request, meeting: Meeting, answers: Answers, *, counters: str | None, typo: str | None
) -> Screen:
    services.issue(
        request,
        meeting,
        asked_id=picked_id(answers.get(forms.SIGNER)),
        counters=counters,
        tells_everybody=answers.get(forms.TELL) == YES,
        typo=typo,
    )
    closed_meeting = request.store.meetings.get(meeting.id)
    return show_minutes(request, closed_meeting).prepend(Text("minutes-issued"))


@routes.form(
    callbacks.IssueMinutes,
    forms.ISSUE_FORM,
    permission=Permission.RUN_MEETING,
    refresh=show_minutes,
    initial=default_answers,
    preview=describe_issue,
    email_preview=EmailPreview(),
    checks={
        forms.BEGAN: check_times,
        forms.ENDED: check_times,
        forms.CHAIR: propose_chair_as_signer,
    },
)
def submit_issue(request: Request, minutes: Meeting, answers: Answers) -> Screen:
    if changed := _show_if_changed(request, minutes, answers):
        return changed
    minutes = chairs.save(request, minutes, _read_chair_id(minutes, answers))
    content = collect(request, minutes, load_state(request, minutes).content)
    officers.save_names(request, content, picked_id(answers.get(forms.SIGNER)), answers)
    meeting = _with_times(request, minutes, answers)
    request.store.meetings.save_real_times(meeting)
    counters = answers.get(forms.COUNTERS) or None
    return _issue(request, meeting, answers, counters=counters, typo=None)


def default_typo_answers(request: Request, minutes: Meeting) -> Answers:
    _get_edition(request, minutes.id)  # refuses minutes that have not been issued
    state = load_state(request, minutes)
    services.check_may_issue(request, state)
    answers = _propose_answers(request, state, minutes.chair_id)
    return {key: answers[key] for key in (forms.SIGNER, HIDDEN_KEY, PRESET_KEY)}


def check_typo_exists(request: Request, draft: Draft, wrong: str) -> Screen | None:
    """Ask for the wrong words again if nothing that the minutes print has them."""
    if typos.list_matches(request, request.store.meetings.get(draft.subject), wrong):
        return None
    draft = replace(draft, answers=engine.merge(draft.answers, {forms.WRONG: None}))
    draft = engine.jump_to_question(forms.TYPO_FORM, draft, forms.WRONG)
    return save_and_show_step(request, draft, refusal=Refusal("minutes-typo-not-found", text=wrong))


def describe_typo(request: Request, minutes: Meeting, answers: Answers) -> Text:
    """Quote the places as they will read, and say how a ballot's correction will be printed."""
    wrong = answers[forms.WRONG]
    right = answers[forms.RIGHT]
    places = typos.list_matches(request, minutes, wrong, right)
    quotes = tuple(Text.of("minutes-place", text=place) for place in places[:MAX_PREVIEWED_PLACES])
    lines = [
        _describe_reissue(_get_edition(request, minutes.id)),
        Text.of("minutes-will-read", count=len(places), lines=quotes),
    ]

    mended = typos.list_mended_ballots(request, minutes, wrong, right)
    corrected = [ballot for ballot in mended if ballot.correction]
    if any(is_printed_corrected(ballot) for ballot in corrected):
        lines.append(Text("minutes-will-note"))
    if any(not is_printed_corrected(ballot) for ballot in corrected):
        lines.append(Text("minutes-will-stand-beside"))
    return Text.of("lines", lines=tuple(lines))


@routes.form(
    FixMinutesTypo,
    forms.TYPO_FORM,
    permission=Permission.RUN_MEETING,
    refresh=show_minutes,
    initial=default_typo_answers,
    preview=describe_typo,
    checks={forms.WRONG: check_typo_exists},
)
def submit_typo(request: Request, minutes: Meeting, answers: Answers) -> Screen:
    if changed := _show_if_changed(request, minutes, answers):
        return changed
    wrong = answers[forms.WRONG]
    right = answers[forms.RIGHT]
    counters = request.store.minutes.load_content(_get_edition(request, minutes.id)).counters
    meeting = typos.mend(request, minutes, wrong, right)
    return _issue(request, meeting, answers, counters=counters, typo=f"{wrong} → {right}")


@routes.button(CloseWithoutMinutes, permission=Permission.MANAGE, refresh=show_minutes)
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
    signing.get_scannable(load_state(request, minutes), number)
    return {}


def describe_scan(request: Request, answers: Answers) -> Text:
    return Text.of("minutes-will-scan", name=request.store.files.get_name(answers[forms.SCAN]))


@routes.form(
    AddMinutesScan,
    forms.SCAN_FORM,
    permission=Permission.RUN_MEETING,
    refresh=show_minutes,
    initial=check_takes_scan,
    preview=describe_scan,
    email_preview=EmailPreview(),
)
def submit_scan(request: Request, minutes: Meeting, number: int, answers: Answers) -> Screen:
    references = dict.fromkeys([answers[forms.SCAN], *answers.get(forms.PAGES, "").split()])
    signing.add_scan(request, minutes, number, " ".join(references))
    return show_minutes(request, minutes)


# Tasks


class _Duty(Enum):
    """What somebody has to do about the minutes of one meeting."""

    ISSUE = auto()
    REISSUE = auto()
    SIGN = auto()
    UPLOAD_SCAN = auto()
    CALL_SIGNER = auto()
    CLOSE_WITHOUT_MINUTES = auto()


_TASK_TEXT_KEYS = {
    _Duty.ISSUE: ("task-minutes-issue", "task-minutes-issue-button"),
    _Duty.REISSUE: ("task-minutes-reissue", "task-minutes-reissue-button"),
    _Duty.SIGN: ("task-minutes-sign", "task-minutes-sign-button"),
    _Duty.UPLOAD_SCAN: ("task-minutes-scan", "task-minutes-scan-button"),
    _Duty.CALL_SIGNER: ("task-minutes-call", "task-minutes-call-button"),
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
    """Return the next step for a user who may issue these minutes.

    There is none while the person who was asked still has time to sign, and is being reminded.
    """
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
        return _task(request, meeting, duty, callbacks.IssueMinutes(meeting.id))

    if edition.asked_id is None:
        add_scan = AddMinutesScan(meeting.id, edition.edition)
        return _task(request, meeting, _Duty.UPLOAD_SCAN, add_scan)

    has_time = request.now < services.signature_due_at(request, edition)
    if has_time and services.is_asked_to_sign(request, state, edition.asked_id):
        return None
    signer = name_person(request, edition.asked_id).name
    phone = _find_phone(request, edition.asked_id)
    contact = Text.of("task-minutes-signer", signer=signer, phone=phone)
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
routes.job(
    signing.SCAN_JOB, signing.take_awaited_scan, Text("failed-job-take-scan"), about="meeting"
)

FEATURE = routes.feature(
    hooks=Feature(
        policies={"minutes": MINUTES_POLICY},
        tasks=(list_tasks,),
        overviews=(coming.build_overview,),
    )
)
