"""The routes of minutes, and the tasks of those who issue and sign them."""

from __future__ import annotations

from dataclasses import replace
from zlib import crc32

from bot.features.assembly import callbacks
from bot.features.assembly.ballots.views import mark_if_procedural, short_question
from bot.features.assembly.minutes import files, forms, services, signers, typos, views
from bot.features.assembly.minutes.content import collect, minutes_date
from bot.features.assembly.minutes.models import Edition
from bot.features.assembly.minutes.state import MinutesState, load_state
from bot.features.assembly.minutes.wording import is_printed_corrected
from bot.features.assembly.models import Meeting
from bot.features.assembly.policies import runs_meeting
from bot.features.assembly.views import body_name
from bot.features.home.views import menu_button
from bot.framework.callbacks import Callback
from bot.framework.feature import PRIORITY_AT_RISK, Feature, Task
from bot.framework.forms import engine
from bot.framework.forms.engine import HIDDEN_KEY, PRESET_KEY, Answers, Draft
from bot.framework.forms.questions import YES
from bot.framework.forms.services import save_and_show_step
from bot.framework.i18n import Language
from bot.framework.permissions import Permission
from bot.framework.records import access
from bot.framework.records.editing import cancel_record
from bot.framework.records.models import Subject
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Attachments,
    Button,
    Heading,
    LazyFile,
    Row,
    Screen,
    Table,
    Text,
    screen,
)
from bot.lib.refusal import Refusal

MAX_PREVIEWED_PLACES = 10
_RUN = Permission.RUN_MEETING

routes = Routes(Permission.SEE_MEETINGS)


@routes.page(callbacks.ShowAllMinutes, permission=Permission.READ, path="/minutes")
def show_all_minutes(request: Request) -> Screen:
    store, editions = request.store, request.store.minutes.list_latest()
    bodies = {body.id: body for body in store.bodies.list_all()}
    meetings = {
        meeting.id: meeting
        for is_remote in (False, True)
        for meeting in store.meetings.list_all(is_remote=is_remote)
    }

    def to_row(edition: Edition) -> Row:
        meeting = meetings[edition.meeting_id]
        title = views.title(edition, minutes_date(meeting, request.app.zone))
        details = [meeting.title, body_name(bodies[edition.body_id]), views.status(edition)]
        return Row(title, details, link=callbacks.ShowMinutes(meeting.id))

    return screen(
        Heading(Text("minutes-all")),
        Table(editions, to_row),
        None if editions else Text("minutes-none"),
        buttons=[menu_button()],
        source=callbacks.ShowAllMinutes(),
    )


@routes.page(callbacks.ShowMinutes, path="/minutes/{}", allows_email_link=True)
def show_minutes(request: Request, minutes: Meeting) -> Screen:
    return views.minutes_screen(request, minutes)


# Files


def _get_edition(request: Request, meeting_id: int, number: int = 0) -> Edition:
    """Return the edition with this number or, for 0, the latest."""
    for edition in request.store.minutes.list_editions(meeting_id):
        if number in {0, edition.edition}:
            return edition
    raise Refusal("minutes-line-not-issued")


def _file_screen(file: LazyFile) -> Screen:
    return screen(Heading(file.name), file)


@routes.page(callbacks.ShowMinutesFiles, path="/minutes/{}/files", allows_email_link=True)
def show_files(request: Request, minutes: Meeting) -> Screen:
    if editions := request.store.minutes.list_editions(minutes.id):
        return views.files_screen(request, editions)
    raise Refusal("minutes-line-not-issued")


@routes.page(callbacks.GetMinutesFile, allows_email_link=True)
def get_file(request: Request, minutes: Meeting, number: int, language: Language) -> Screen:
    if runs_meeting(request, minutes) and not request.store.minutes.find_latest(minutes.id):
        return _file_screen(files.draft_file(request, minutes, language))
    edition = _get_edition(request, minutes.id, number)
    return _file_screen(files.minutes_file(request, edition, language))


@routes.page(callbacks.GetExtract)
def get_extract(request: Request, agenda_item_id: int) -> Screen:
    edition = _get_edition(request, request.store.agenda.get(agenda_item_id).meeting_id)
    return _file_screen(files.extract_file(request, edition, agenda_item_id, request.language))


@routes.page(callbacks.GetMinutesScan, allows_email_link=True)
def get_scan(request: Request, minutes: Meeting, number: int) -> Screen:
    """A direct reply will do, since a signed paper is never recalled."""
    edition = _get_edition(request, minutes.id, number)
    if not edition.scan:
        raise Refusal("button-expired")
    return screen(Text.of("minutes-scan-by", name=edition.scanner_name), Attachments(edition.scan))


# Issuing


def default_answers(request: Request, minutes: Meeting) -> Answers:
    """Propose a signer; refuse if nothing can be issued."""
    state = load_state(request, minutes)
    services.check_may_issue(request, state)
    content = collect(request, minutes, state.content)
    signer_id = signers.propose(request, state, content) or ""
    hidden = [] if content.results else [forms.COUNTERS]
    if state.content is None or content.differs_in_substance(state.content):
        hidden.append(forms.TELL)  # everybody is told anyway
    return {
        forms.SIGNER: str(signer_id),
        forms.COUNTERS: content.counters or "",
        HIDDEN_KEY: " ".join(hidden),
        PRESET_KEY: _describe_state(state),
    }


def _describe_state(state: MinutesState) -> str:
    """Return what changes with each edition and each result, to notice what happened meanwhile."""
    results = [(each.ballot.file_sha256, each.ballot.is_procedural) for each in state.results]
    return f"{state.edition.edition if state.edition else 0} {crc32(repr(results).encode())}"


def describe_issue(request: Request, minutes: Meeting, answers: Answers) -> Text:
    """Say what the issue will do, and name the gaps that the signer would notice."""
    state = load_state(request, minutes)
    edition, content = state.edition, collect(request, minutes, state.content)
    if edition:
        number = str(edition.number)
        lines = [Text.of("minutes-will-reissue", number=number, edition=edition.edition + 1)]
    else:
        number = str(request.store.minutes.find_next_number(minutes.body_id, content.day.year))
        lines = [Text.of("minutes-will-issue", number=number)]
        lines += [] if minutes.closed_at else [Text("minutes-will-close")]
    if state.content is None or content.differs_in_substance(state.content):
        lines.append(Text("minutes-will-be-sent"))
    if not minutes.is_remote:
        lines.append(Text.of("minutes-turnout", count=content.voter_count, of=len(content.voters)))
        lines += [] if content.chair else [Text("minutes-no-chair")]
    waiting = [each for each in state.ballots if each.awaits_signature]
    lines += [
        Text.of("minutes-will-cover", question=mark_if_procedural(each, short_question(each)))
        for each in waiting
    ]
    if skipped := [str(each.item.number) for each in content.sections if not each.was_considered]:
        lines.append(Text.of("minutes-skipped", numbers=", ".join(skipped), count=len(skipped)))
    if not (answers.get(forms.SIGNER) or (minutes.is_remote and state.is_all_final)):
        lines.append(Text("minutes-nobody-asked"))
    return Text.of("lines", lines=tuple(lines))


def _show_if_changed(request: Request, meeting: Meeting, answers: Answers) -> Screen | None:
    """The issuer vouches for the results, so they must be those that the form was opened on."""
    if answers[PRESET_KEY] == _describe_state(load_state(request, meeting)):
        return None
    return show_minutes(request, meeting).prepend(Text("minutes-changed-meanwhile"))


def _issue(
    request: Request, meeting: Meeting, answers: Answers, counters: str | None, typo: str | None
) -> Screen:
    services.issue(
        request,
        meeting,
        asked_id=int(answers[forms.SIGNER]) if answers.get(forms.SIGNER) else None,
        counters=counters,
        tells_everybody=answers.get(forms.TELL) == YES,
        typo=typo,
    )
    shown = show_minutes(request, request.store.meetings.get(meeting.id))
    return shown.prepend(Text("minutes-issued"))


@routes.form(
    callbacks.IssueMinutes,
    forms.ISSUE_FORM,
    permission=_RUN,
    refresh=show_minutes,
    initial=default_answers,
    preview=describe_issue,
)
def submit_issue(request: Request, minutes: Meeting, answers: Answers) -> Screen:
    if changed := _show_if_changed(request, minutes, answers):
        return changed
    return _issue(request, minutes, answers, answers.get(forms.COUNTERS) or None, None)


def default_typo_answers(request: Request, minutes: Meeting) -> Answers:
    _get_edition(request, minutes.id)
    return {k: v for k, v in default_answers(request, minutes).items() if k != forms.COUNTERS}


def check_typo_exists(request: Request, draft: Draft, wrong: str) -> Screen | None:
    if typos.list_matches(request, request.store.meetings.get(draft.subject), wrong):
        return None
    draft = replace(draft, answers=engine.merge(draft.answers, {forms.WRONG: None}))
    draft = engine.jump_to_question(forms.TYPO_FORM, draft, forms.WRONG)
    return save_and_show_step(request, draft, refusal=Refusal("minutes-typo-not-found", text=wrong))


def describe_typo(request: Request, minutes: Meeting, answers: Answers) -> Text:
    places = typos.list_matches(request, minutes, answers[forms.WRONG], answers[forms.RIGHT])
    quoted = tuple(Text.of("minutes-place", text=each) for each in places[:MAX_PREVIEWED_PLACES])
    edition = _get_edition(request, minutes.id)
    mended = typos.list_mended_ballots(request, minutes, answers[forms.WRONG], answers[forms.RIGHT])
    notes = {
        "minutes-will-note" if is_printed_corrected(ballot) else "minutes-will-stand-beside"
        for ballot in mended
        if ballot.correction
    }
    lines = (
        Text.of("minutes-will-reissue", number=str(edition.number), edition=edition.edition + 1),
        Text.of("minutes-will-read", count=len(places), lines=quoted),
        *map(Text, sorted(notes)),
    )
    return Text.of("lines", lines=lines)


@routes.form(
    callbacks.FixMinutesTypo,
    forms.TYPO_FORM,
    permission=_RUN,
    refresh=show_minutes,
    initial=default_typo_answers,
    preview=describe_typo,
    checks={forms.WRONG: check_typo_exists},
)
def submit_typo(request: Request, minutes: Meeting, answers: Answers) -> Screen:
    if changed := _show_if_changed(request, minutes, answers):
        return changed
    wrong, right = answers[forms.WRONG], answers[forms.RIGHT]
    counters = request.store.minutes.load_content(_get_edition(request, minutes.id)).counters
    meeting = typos.mend(request, minutes, wrong, right)
    return _issue(request, meeting, answers, counters, f"{wrong} → {right}")


@routes.button(callbacks.CloseWithoutMinutes, permission=Permission.MANAGE, refresh=show_minutes)
def close_without_minutes(request: Request, minutes: Meeting) -> Screen:
    if not load_state(request, minutes).has_decided_nothing:
        raise Refusal("button-expired")
    translate = request.app.renderer.translator.for_language(request.app.default_language)
    vote = access.load(request, Subject.of(minutes))
    cancel_record(request, vote, translate("minutes-nothing-decided"))
    return access.show_card(request, access.load(request, Subject.of(minutes)))


# Signing


@routes.button(callbacks.SignMinutes, refresh=show_minutes)
def sign(request: Request, minutes: Meeting, number: int, fingerprint: int) -> Screen:
    services.sign(request, minutes, number, seen_dissents=fingerprint)
    return show_minutes(request, minutes)


def check_takes_scan(request: Request, minutes: Meeting, number: int) -> Answers:
    services.get_scannable(load_state(request, minutes), number)
    return {}


def describe_scan(request: Request, answers: Answers) -> Text:
    return Text.of("minutes-will-scan", name=request.store.files.get_name(answers[forms.SCAN]))


@routes.form(
    callbacks.AddMinutesScan,
    forms.SCAN_FORM,
    permission=_RUN,
    refresh=show_minutes,
    initial=check_takes_scan,
    preview=describe_scan,
)
def submit_scan(request: Request, minutes: Meeting, number: int, answers: Answers) -> Screen:
    references = dict.fromkeys([answers[forms.SCAN], *answers.get(forms.PAGES, "").split()])
    services.add_scan(request, minutes, number, " ".join(references))
    return show_minutes(request, minutes)


# Tasks


def list_tasks(request: Request) -> list[Task]:
    """Return what the user must issue, reissue, sign or have signed."""
    tasks = []
    for meeting in request.store.minutes.list_unfinished_meetings():
        edition = request.store.minutes.find_latest(meeting.id)
        may_issue = signers.may_issue(request, meeting)
        if not (may_issue or (edition and edition.asked_id == request.actor.id)):
            continue
        state = load_state(request, meeting)
        if services.is_asked_to_sign(request, state, request.actor.id):
            task = _task(request, meeting, "sign", callbacks.ShowMinutes(meeting.id))
            tasks.append(replace(task, priority=PRIORITY_AT_RISK))
        elif may_issue and (issuer_task := _find_issuer_task(request, state)):
            tasks.append(issuer_task)
    return tasks


def _task(
    request: Request, meeting: Meeting, name: str, callback: Callback, **values: str | None
) -> Task:
    day = minutes_date(meeting, request.app.zone)
    text = Text.of(f"task-minutes-{name}", title=meeting.title, day=day, **values)
    return Task(None, text, Button(Text(f"task-minutes-{name}-button"), callback))


def _find_issuer_task(request: Request, state: MinutesState) -> Task | None:
    """There is none while the person asked has time to sign, and is being reminded."""
    edition, meeting = state.edition, state.meeting
    show = callbacks.ShowMinutes(meeting.id)
    is_with_signer = edition and edition.asked_id and not state.is_outdated
    if state.has_decided_nothing and request.actor.is_organiser and not is_with_signer:
        return _task(request, meeting, "close", callbacks.CloseWithoutMinutes(meeting.id))
    if edition is None or state.is_outdated:
        issue = show if state.find_obstacle(request.now) else callbacks.IssueMinutes(meeting.id)
        return _task(request, meeting, "reissue" if edition else "issue", issue)
    if edition.asked_id is None:
        return _task(
            request, meeting, "scan", callbacks.AddMinutesScan(meeting.id, edition.edition)
        )
    has_time = request.now < services.signature_due_at(request, edition)
    if has_time and services.is_asked_to_sign(request, state, edition.asked_id):
        return None
    listings = request.store.listings.list_for_person(edition.asked_id)
    phones = (each.phone for each in listings if each.phone and request.actor.is_organiser)
    signer = request.store.people.get(edition.asked_id).name
    return _task(request, meeting, "call", show, signer=signer, phone=next(phones, None))


FEATURE = routes.feature(
    hooks=Feature(
        jobs={services.REMIND_JOB: services.remind_signer},
        tasks=(list_tasks,),
    )
)
