"""Organisers approve minutes: they get their number, everybody gets the file, nothing changes."""

from __future__ import annotations

from collections.abc import Mapping

from bot.meetings import callbacks
from bot.meetings.minutes.handlers import show_minutes
from bot.meetings.minutes.rules import (
    FileKind,
    MinutesFile,
    Protocol,
    check_is_approved,
    check_is_draft,
    latest,
    next_body,
)
from bot.meetings.minutes.services import course_of, speech, write
from bot.meetings.minutes.views import item_words, present_words, words_of
from bot.meetings.minutes_approval import views
from bot.meetings.minutes_approval.forms import CORRECTED, CORRECTION, HEADS, SIGNED, WRITTEN
from bot.meetings.minutes_approval.rules import day_in, names_minutes, read_heads
from bot.meetings.minutes_approval.services import KEPT, enter_file, readers
from bot.meetings.overview.rules import Meeting, Seat, check_not_cancelled
from bot.people.organisations.rules import is_in_force
from bot.refusal import Refusal
from bot.reports.models import Minutes, Present
from bot.ui.feature import Feature, FormRoute, Route, Unasked, always
from bot.ui.forms.engine import Draft
from bot.ui.forms.questions import SCANS
from bot.ui.forms.services import open_form
from bot.ui.i18n import Language
from bot.ui.permissions import Action
from bot.ui.request import Request
from bot.ui.screen import Screen, Text

_MOST_OFFERED = 3


def ask_to_approve(request: Request, press: callbacks.OfMeeting) -> Screen:
    """Ask before the approval; who signs must be named first."""
    meeting, protocol = _draft(request, press.meeting_id)
    if not protocol.chair:
        return ask_for_heads(request, press)
    if not protocol.secretary:
        protocol = _name_heads(request, protocol, {})
    number = request.store.minutes.plan_number(protocol, _year(request, meeting))
    people = len(readers(request))
    following, course = next_body(protocol.body), course_of(request, meeting)
    corrected = latest(request.store.minutes.list_files(meeting.id), FileKind.CORRECTED)
    return views.sure_to_approve(
        meeting,
        protocol,
        number,
        people,
        undecided=[item for item in course.items if item.number in course.unsaid()],
        following=following,
        corrected=corrected,
    )


def _draft(request: Request, meeting_id: int) -> tuple[Meeting, Protocol]:
    protocol = request.store.minutes.get(meeting_id)
    check_is_draft(protocol)
    return request.store.meetings.get(meeting_id), protocol


def _year(request: Request, meeting: Meeting) -> int:
    return meeting.plan.day(request.house.zone).year


def ask_for_heads(request: Request, press: callbacks.OfMeeting) -> Screen:
    """Ask who signs; what is complete may be copied, else only the chair is missing."""
    _, protocol = _draft(request, press.meeting_id)
    known = views.heads(protocol)
    if protocol.names_heads:
        plain, language = request.house.voice.texts.plain, request.language
        named = "\n".join(plain(each, language) for each in known)
        return open_form(request, HEADS, subject=press.meeting_id, given={"text": named})
    return views.with_known(open_form(request, HEADS, subject=press.meeting_id), known)


def submit_heads(request: Request, draft: Draft) -> Screen:
    """Keep who signs, and go on with the approval."""
    _, protocol = _draft(request, draft.subject)
    if not _name_heads(request, protocol, read_heads(draft.answers["text"])).chair:
        raise Refusal("minutes-heads-missing")
    return ask_to_approve(request, callbacks.AskToApprove(draft.subject))


def _name_heads(request: Request, protocol: Protocol, named: Mapping[str, list[str]]) -> Protocol:
    """Name those of whom something was said; whoever approves is the secretary unless one is."""
    own = request.store.people.get(request.actor.id).name
    known = {role: getattr(protocol, role) for role in ("chair", "secretary", "counted")}
    names = known | {role: "\n".join(lines) for role, lines in named.items()}
    names["secretary"] = names["secretary"] or own
    request.store.minutes.name_heads(protocol.meeting_id, **names)
    return request.store.minutes.get(protocol.meeting_id)


def turn_body(request: Request, press: callbacks.TurnBody) -> Screen:
    _draft(request, press.meeting_id)
    request.store.minutes.turn_to(press.meeting_id, press.body)
    return ask_to_approve(request, press)


def approve(request: Request, press: callbacks.Approve) -> Screen:
    """Number the minutes and keep their words; the file is drawn and sent after the commit."""
    meeting, protocol = _draft(request, press.meeting_id)
    minutes, by = request.store.minutes, request.actor.id
    if not protocol.names_heads:
        raise Refusal("minutes-heads-missing")
    if minutes.plan_number(protocol, _year(request, meeting)) != press.number:
        raise Refusal("approval-number-taken")
    number = minutes.approve(protocol, year=_year(request, meeting), by=by, now=request.now)
    if number is None:
        raise Refusal("minutes-are-approved", number=press.number)
    meeting = request.store.meetings.get(meeting.id)
    _freeze(request, meeting)
    link = request.enter("minutes approved", meeting=meeting.id, number=number)
    return request.give_receipt(views.approved(meeting, minutes.get(meeting.id)), about=link)


def _freeze(request: Request, meeting: Meeting) -> None:
    """Keep the words as they are read now: names and records may change later."""
    render = request.house.voice.render
    russian, english = (
        render(Screen(words_of(write(request, meeting, language))), language).html
        for language in (Language.RU, Language.EN)
    )
    request.store.minutes.freeze(meeting.id, russian=russian, english=english)


def show_state(request: Request, press: callbacks.OfMeeting) -> Screen:
    return show_minutes(request, press.meeting_id)


def ask_for_corrected(request: Request, press: callbacks.OfMeeting) -> Screen:
    _draft(request, press.meeting_id)
    return open_form(request, CORRECTED, subject=press.meeting_id)


def submit_corrected(request: Request, draft: Draft) -> Screen:
    _draft(request, draft.subject)
    return _keep(request, draft.subject, FileKind.CORRECTED, draft.answers["minutes_file"])


def ask_for_signed(request: Request, press: callbacks.OfMeeting) -> Screen:
    _approved(request, press.meeting_id)
    return open_form(request, SIGNED, subject=press.meeting_id)


def submit_signed(request: Request, draft: Draft) -> Screen:
    return _keep_signed(request, draft.subject, draft.answers["minutes_scan"])


def _keep_signed(request: Request, meeting_id: int, reference: str) -> Screen:
    _approved(request, meeting_id)
    request.store.minutes.note_signed(meeting_id, request.now)
    return _keep(request, meeting_id, FileKind.SIGNED, reference)


def _approved(request: Request, meeting_id: int) -> Protocol:
    protocol = request.store.minutes.get(meeting_id)
    check_is_approved(protocol)
    return protocol


def _keep(request: Request, meeting_id: int, kind: FileKind, reference: str) -> Screen:
    """Keep a file; its hash goes into the journal as soon as the bot has its own copy."""
    by, now, minutes = request.actor.id, request.now, request.store.minutes
    meeting = request.store.meetings.get(meeting_id)
    request.store.files.share(reference)
    file_id = minutes.add_file(meeting_id, kind, reference, by=by, now=now)
    about = f"{meeting_id}:{file_id}"
    request.store.due_work.schedule(KEPT, about, now)
    file = next(one for one in _files(request, meeting_id) if one.id == file_id)
    if kind is FileKind.CORRECTED:
        told = views.came_from_colleague(meeting, file, request.store.people.get(by).name)
        request.tell_organisers(told, kind="minutes file", about=about, but=by)
    day = day_in(file.name)
    other_day = day if day != meeting.plan.day(request.house.zone) else None
    said = views.kept(meeting, file, other_day=other_day)
    return request.give_receipt(said, about=f"minutes file:{about}")


def _files(request: Request, meeting_id: int) -> list[MinutesFile]:
    return request.store.minutes.list_files(meeting_id)


def drop_file(request: Request, press: callbacks.DropFile) -> Screen:
    """Let a corrected file count no more: it was the wrong one."""
    _draft(request, press.meeting_id)
    if request.store.minutes.drop_file(press.meeting_id, press.file_id, request.now):
        request.enter("minutes file dropped", meeting=press.meeting_id, file=press.file_id)
    return open_files(request, callbacks.OpenFiles(press.meeting_id))


def take_unasked(request: Request, said: Unasked) -> Screen | None:
    """Ask whether a file that an organiser sends is the corrected minutes, or the signed copy."""
    name = said.file_name.lower()
    if said.is_edited or not name.endswith((*WRITTEN, *SCANS)) or not _may(request):
        return None
    meetings = request.store.meetings
    found = [
        (meetings.get(id_), kind)
        for kind, kinds, ids in (
            (FileKind.CORRECTED, WRITTEN, request.store.minutes.list_in_draft()),
            (FileKind.SIGNED, SCANS, request.store.minutes.list_unsigned()),
        )
        if name.endswith(kinds)
        for id_ in ids
    ]
    day, zone = day_in(name), request.house.zone
    of_day = [one for one in found if one[0].plan.day(zone) == day]
    found = (of_day or found)[:_MOST_OFFERED]
    if not found:
        return _too_late(request, name)
    file = request.store.files.note(said.written.file, said.file_name, request.now)
    return views.offer(found, file)


def _too_late(request: Request, name: str) -> Screen | None:
    """Answer corrected minutes that come when they are approved."""
    approved = request.store.minutes.list_unsigned()
    if not (approved and names_minutes(name)):
        return None
    meeting = request.store.meetings.get(approved[0])
    return views.too_late(meeting, request.store.minutes.get(meeting.id))


def _may(request: Request) -> bool:
    return request.may(Action.CALL_MEETINGS)


def take_offered(request: Request, press: callbacks.FileIsMinutes) -> Screen:
    reference = request.store.files.get_shared(press.file_id)
    if press.kind is FileKind.SIGNED:
        return _keep_signed(request, press.meeting_id, reference)
    _draft(request, press.meeting_id)
    return _keep(request, press.meeting_id, FileKind.CORRECTED, reference)


def ask_for_correction(request: Request, press: callbacks.OfMeeting) -> Screen:
    _approved(request, press.meeting_id)
    return open_form(request, CORRECTION, subject=press.meeting_id)


def warn_of_correction(request: Request, draft: Draft) -> Text:
    people = len(readers(request))
    return views.sure_to_correct(_approved(request, draft.subject), draft.answers["text"], people)


def submit_correction(request: Request, draft: Draft) -> Screen:
    """Tell everybody what is wrong; the approved words stay as they are."""
    protocol, text = _approved(request, draft.subject), draft.answers["text"]
    by, now = request.actor.id, request.now
    request.store.minutes.correct(draft.subject, text, by=by, now=now)
    link = request.enter("minutes corrected", meeting=draft.subject)
    said = views.corrected(request.store.meetings.get(draft.subject), protocol, text)
    request.tell_all(readers(request), said, kind="minutes corrected", about=link, but=by)
    return request.give_receipt(said, about=link)


def open_files(request: Request, press: callbacks.OfMeeting) -> Screen:
    meeting, protocol = _readable(request, press.meeting_id)
    kept = request.store.minutes.list_files(meeting.id)
    may_keep = request.may(Action.CALL_MEETINGS)
    return views.files(meeting, kept, may_keep=may_keep, is_approved=protocol.is_approved)


def _readable(request: Request, meeting_id: int) -> tuple[Meeting, Protocol]:
    """Return a meeting and its minutes; a draft is for organisers alone."""
    meeting = request.store.meetings.get(meeting_id)
    protocol = request.store.minutes.get(meeting_id)
    if not protocol.is_approved and not request.may(Action.CALL_MEETINGS):
        raise Refusal("minutes-not-approved-yet")
    return meeting, protocol


def take_paper(request: Request, press: callbacks.TakePaper) -> Screen:
    """Draw a file; approved minutes were drawn once, and that file is given again."""
    meeting, _ = _readable(request, press.meeting_id)
    drawn = latest(request.store.minutes.list_files(meeting.id), FileKind.DRAWN)
    if press.kind is callbacks.PaperKind.MINUTES and drawn is not None:
        return views.kept_files(meeting.id, drawn)
    told = write(request, meeting, request.language)
    paper = views.drawing(press.kind, told, speech(request, request.language))
    return views.drawn(meeting.id, paper, _words(press.kind, told))


def _words(kind: callbacks.PaperKind, told: Minutes) -> list[Text]:
    match kind:
        case callbacks.PaperKind.MINUTES:
            return [*words_of(told)]
        case callbacks.PaperKind.ATTENDANCE:
            return present_words(told)
        case callbacks.PaperKind.VOTES:
            return views.votes_by_name(told) or [Text("papers-no-votes")]


def take_kept(request: Request, press: callbacks.TakeKept) -> Screen:
    meeting, _ = _readable(request, press.meeting_id)
    found = request.store.minutes.list_files(meeting.id)
    file = next((one for one in found if one.id == press.file_id), None)
    if file is None:
        raise Refusal("papers-none-such")
    return views.kept_files(meeting.id, file)


def choose_extract(request: Request, press: callbacks.OfMeeting) -> Screen:
    meeting, _ = _readable(request, press.meeting_id)
    return views.which_item(meeting, request.store.meetings.list_agenda(meeting.id))


def take_extract(request: Request, press: callbacks.TakeExtract) -> Screen:
    meeting, _ = _readable(request, press.meeting_id)
    told = write(request, meeting, request.language)
    item = next((one for one in told.items if one.number == press.item), None)
    if item is None:
        raise Refusal("course-no-such-item")
    say = speech(request, request.language)
    return views.extract(meeting.id, told, press.item, say, item_words(item))


def take_sheet(request: Request, press: callbacks.TakeSheet) -> Screen:
    """Draw the list on which people sign in the hall: everybody who is invited."""
    meeting = request.store.meetings.get(press.meeting_id)
    check_not_cancelled(meeting)
    house, say = request.house, speech(request, request.language)
    held_on, people = meeting.plan.day(house.zone), request.store.organisations.list_people()
    came = {line.seat: line.presence for line in request.store.attendance.list_roll(meeting.id)}

    def line(seat: Seat) -> Present:
        acting = people.get(seat.organisation_id, ())
        able = [one for one in acting if is_in_force(one.authority, held_on)]
        there = came.get(seat)
        return views.expected(seat, able, there.person if there else "", say)

    told = Minutes(
        house.cluster_name,
        meeting.title,
        None,
        held_on,
        hours=house.voice.texts.hours(meeting.plan.starts, None, request.language),
        place=meeting.plan.place,
        present=tuple(map(line, came or request.store.meetings.list_seats())),
    )
    return views.to_sign(meeting, told, say)


FEATURE = Feature(
    routes=(
        Route(callbacks.AskToApprove, ask_to_approve, Action.CALL_MEETINGS, fresh=show_state),
        Route(callbacks.NameHeads, ask_for_heads, Action.CALL_MEETINGS, fresh=show_state),
        Route(callbacks.TurnBody, turn_body, Action.CALL_MEETINGS, fresh=show_state),
        Route(callbacks.Approve, approve, Action.CALL_MEETINGS, fresh=show_state),
        Route(callbacks.SendCorrected, ask_for_corrected, Action.CALL_MEETINGS, fresh=show_state),
        Route(callbacks.SendSigned, ask_for_signed, Action.CALL_MEETINGS, fresh=show_state),
        Route(callbacks.DropFile, drop_file, Action.CALL_MEETINGS, fresh=show_state),
        Route(callbacks.FileIsMinutes, take_offered, Action.CALL_MEETINGS, fresh=show_state),
        Route(callbacks.Correct, ask_for_correction, Action.CALL_MEETINGS, fresh=show_state),
        Route(callbacks.OpenFiles, open_files, Action.SEE_MEETINGS),
        Route(callbacks.TakePaper, take_paper, Action.SEE_MEETINGS),
        Route(callbacks.TakeSheet, take_sheet, Action.RUN_MEETINGS),
        Route(callbacks.TakeKept, take_kept, Action.SEE_MEETINGS),
        Route(callbacks.ChooseExtract, choose_extract, Action.SEE_MEETINGS),
        Route(callbacks.TakeExtract, take_extract, Action.SEE_MEETINGS),
    ),
    forms=(
        FormRoute(HEADS, Action.CALL_MEETINGS, submit_heads, show_minutes, allows=_draft),
        FormRoute(CORRECTED, Action.CALL_MEETINGS, submit_corrected, show_minutes, allows=_draft),
        FormRoute(SIGNED, Action.CALL_MEETINGS, submit_signed, show_minutes, allows=_approved),
        FormRoute(
            CORRECTION,
            Action.CALL_MEETINGS,
            submit_correction,
            show_minutes,
            warns=warn_of_correction,
            allows=_approved,
        ),
    ),
    jobs={KEPT: enter_file},
    message_handlers=(take_unasked,),
    before_send={
        "minutes": always,
        "minutes file": always,
        "minutes signed": always,
        "minutes corrected": always,
    },
)
