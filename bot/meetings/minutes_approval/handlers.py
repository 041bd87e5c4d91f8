"""Handlers for approving and correcting minutes, uploading files, downloading reports."""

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
from bot.ui.feature import Feature, FormRoute, FreeMessage, Route, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.questions import SCANS
from bot.ui.forms.services import open_form
from bot.ui.i18n import Language
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text

_MOST_OFFERED = 3


def ask_to_approve(request: Request, callback: callbacks.OfMeeting) -> Screen:
    """Ask to confirm the approval, or first for the signatories if no chair is named.

    If no secretary is named, the current user is saved as the secretary.
    """
    meeting, protocol = _draft(request, callback.meeting_id)
    if not protocol.chair:
        return ask_for_heads(request, callback)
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
    return meeting.plan.day(request.app.zone).year


def ask_for_heads(request: Request, callback: callbacks.OfMeeting) -> Screen:
    """Open the form for the chair, secretary and tellers, showing those already named."""
    _, protocol = _draft(request, callback.meeting_id)
    known = views.heads(protocol)
    if protocol.names_heads:
        plain, language = request.app.renderer.texts.plain, request.language
        named = "\n".join(plain(each, language) for each in known)
        return open_form(request, HEADS, subject=callback.meeting_id, given={"text": named})
    return views.with_known(open_form(request, HEADS, subject=callback.meeting_id), known)


def submit_heads(request: Request, draft: Draft) -> Screen:
    """Save the signatories and ask to confirm the approval; refuse without a chair."""
    _, protocol = _draft(request, draft.subject)
    if not _name_heads(request, protocol, read_heads(draft.answers["text"])).chair:
        raise Refusal("minutes-heads-missing")
    return ask_to_approve(request, callbacks.AskToApprove(draft.subject))


def _name_heads(request: Request, protocol: Protocol, named: Mapping[str, list[str]]) -> Protocol:
    """Update the given roles. The secretary defaults to the current user."""
    own = request.store.people.get(request.actor.id).name
    known = {role: getattr(protocol, role) for role in ("chair", "secretary", "counted")}
    names = known | {role: "\n".join(lines) for role, lines in named.items()}
    names["secretary"] = names["secretary"] or own
    request.store.minutes.name_heads(protocol.meeting_id, **names)
    return request.store.minutes.get(protocol.meeting_id)


def turn_body(request: Request, callback: callbacks.TurnBody) -> Screen:
    """Assign the draft minutes to another body and ask to confirm the approval again."""
    _draft(request, callback.meeting_id)
    request.store.minutes.turn_to(callback.meeting_id, callback.body)
    return ask_to_approve(request, callback)


def approve(request: Request, callback: callbacks.Approve) -> Screen:
    """Number the minutes and freeze their text. A worker publishes them after the commit.

    Raises:
        Refusal: If they are already approved, lack signatories, or would get another number than
            the user confirmed.
    """
    meeting, protocol = _draft(request, callback.meeting_id)
    minutes, by = request.store.minutes, request.actor.id
    if not protocol.names_heads:
        raise Refusal("minutes-heads-missing")
    if minutes.plan_number(protocol, _year(request, meeting)) != callback.number:
        raise Refusal("approval-number-taken")
    number = minutes.approve(protocol, year=_year(request, meeting), by=by, now=request.now)
    if number is None:
        raise Refusal("minutes-are-approved", number=callback.number)
    meeting = request.store.meetings.get(meeting.id)
    _freeze(request, meeting)
    link = request.audit("minutes approved", meeting=meeting.id, number=number)
    return request.give_receipt(views.approved(meeting, minutes.get(meeting.id)), key=link)


def _freeze(request: Request, meeting: Meeting) -> None:
    """Save the rendered text in both languages, because names and records may change."""
    render = request.app.renderer.render
    russian, english = (
        render(Screen(words_of(write(request, meeting, language))), language).html
        for language in (Language.RU, Language.EN)
    )
    request.store.minutes.freeze(meeting.id, russian=russian, english=english)


def show_state(request: Request, callback: callbacks.OfMeeting) -> Screen:
    return show_minutes(request, callback.meeting_id)


def ask_for_corrected(request: Request, callback: callbacks.OfMeeting) -> Screen:
    """Open the form for uploading a hand-edited file of the draft minutes."""
    _draft(request, callback.meeting_id)
    return open_form(request, CORRECTED, subject=callback.meeting_id)


def submit_corrected(request: Request, draft: Draft) -> Screen:
    """Save a hand-edited file to publish on approval, and notify the other organisers."""
    _draft(request, draft.subject)
    return _keep(request, draft.subject, FileKind.CORRECTED, draft.answers["minutes_file"])


def ask_for_signed(request: Request, callback: callbacks.OfMeeting) -> Screen:
    """Open the form for uploading a signed scan of the approved minutes."""
    _approved(request, callback.meeting_id)
    return open_form(request, SIGNED, subject=callback.meeting_id)


def submit_signed(request: Request, draft: Draft) -> Screen:
    """Save the scan and mark the approved minutes as signed."""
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
    """Attach a file to the minutes and schedule the job that records its hash."""
    by, now, minutes = request.actor.id, request.now, request.store.minutes
    meeting = request.store.meetings.get(meeting_id)
    request.store.files.share(reference)
    file_id = minutes.add_file(meeting_id, kind, reference, by=by, now=now)
    about = f"{meeting_id}:{file_id}"
    request.store.jobs.schedule(KEPT, about, now)
    file = next(one for one in _files(request, meeting_id) if one.id == file_id)
    if kind is FileKind.CORRECTED:
        told = views.came_from_colleague(meeting, file, request.store.people.get(by).name)
        request.notify_organisers(told, kind="minutes file", key=about, exclude_id=by)
    day = day_in(file.name)
    other_day = day if day != meeting.plan.day(request.app.zone) else None
    said = views.kept(meeting, file, other_day=other_day)
    return request.give_receipt(said, key=f"minutes file:{about}")


def _files(request: Request, meeting_id: int) -> list[MinutesFile]:
    return request.store.minutes.list_files(meeting_id)


def drop_file(request: Request, callback: callbacks.DropFile) -> Screen:
    """Discard an uploaded file of the draft minutes and show the remaining files."""
    _draft(request, callback.meeting_id)
    if request.store.minutes.drop_file(callback.meeting_id, callback.file_id, request.now):
        request.audit("minutes file dropped", meeting=callback.meeting_id, file=callback.file_id)
    return open_files(request, callbacks.OpenFiles(callback.meeting_id))


def take_unasked(request: Request, said: FreeMessage) -> Screen | None:
    """Offer to attach a file sent by staff outside a form as edited or signed minutes.

    Prefers meetings held on the date in the file name. Returns None if the message is not such a
    file.
    """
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
    day, zone = day_in(name), request.app.zone
    of_day = [one for one in found if one[0].plan.day(zone) == day]
    found = (of_day or found)[:_MOST_OFFERED]
    if not found:
        return _too_late(request, name)
    file = request.store.files.note(said.written.file, said.file_name, request.now)
    return views.offer(found, file)


def _too_late(request: Request, name: str) -> Screen | None:
    approved = request.store.minutes.list_unsigned()
    if not (approved and names_minutes(name)):
        return None
    meeting = request.store.meetings.get(approved[0])
    return views.too_late(meeting, request.store.minutes.get(meeting.id))


def _may(request: Request) -> bool:
    return request.may(Permission.CALL_MEETINGS)


def take_offered(request: Request, callback: callbacks.FileIsMinutes) -> Screen:
    """Attach a file sent outside a form as the edited or signed minutes."""
    reference = request.store.files.get_shared(callback.file_id)
    if callback.kind is FileKind.SIGNED:
        return _keep_signed(request, callback.meeting_id, reference)
    _draft(request, callback.meeting_id)
    return _keep(request, callback.meeting_id, FileKind.CORRECTED, reference)


def ask_for_correction(request: Request, callback: callbacks.OfMeeting) -> Screen:
    """Open the form for a correction to approved minutes."""
    _approved(request, callback.meeting_id)
    return open_form(request, CORRECTION, subject=callback.meeting_id)


def warn_of_correction(request: Request, draft: Draft) -> Text:
    """Return the form's review text: the correction and how many people will receive it."""
    people = len(readers(request))
    return views.sure_to_correct(_approved(request, draft.subject), draft.answers["text"], people)


def submit_correction(request: Request, draft: Draft) -> Screen:
    """Save a correction and send it to everyone. The approved text is not changed."""
    protocol, text = _approved(request, draft.subject), draft.answers["text"]
    by, now = request.actor.id, request.now
    request.store.minutes.correct(draft.subject, text, by=by, now=now)
    link = request.audit("minutes corrected", meeting=draft.subject)
    said = views.corrected(request.store.meetings.get(draft.subject), protocol, text)
    request.notify_all(readers(request), said, kind="minutes corrected", key=link, exclude_id=by)
    return request.give_receipt(said, key=link)


def open_files(request: Request, callback: callbacks.OfMeeting) -> Screen:
    meeting, protocol = _readable(request, callback.meeting_id)
    kept = request.store.minutes.list_files(meeting.id)
    may_keep = request.may(Permission.CALL_MEETINGS)
    return views.files(meeting, kept, may_keep=may_keep, is_approved=protocol.is_approved)


def _readable(request: Request, meeting_id: int) -> tuple[Meeting, Protocol]:
    """Return the meeting and its minutes. Only staff may read the files of a draft."""
    meeting = request.store.meetings.get(meeting_id)
    protocol = request.store.minutes.get(meeting_id)
    if not protocol.is_approved and not request.may(Permission.CALL_MEETINGS):
        raise Refusal("minutes-not-approved-yet")
    return meeting, protocol


def take_paper(request: Request, callback: callbacks.TakePaper) -> Screen:
    """Send the minutes, attendance list or votes as DOCX. Published minutes are reused."""
    meeting, _ = _readable(request, callback.meeting_id)
    drawn = latest(request.store.minutes.list_files(meeting.id), FileKind.DRAWN)
    if callback.kind is callbacks.PaperKind.MINUTES and drawn is not None:
        return views.kept_files(meeting.id, drawn)
    told = write(request, meeting, request.language)
    paper = views.drawing(callback.kind, told, speech(request, request.language))
    return views.drawn(meeting.id, paper, _words(callback.kind, told))


def _words(kind: callbacks.PaperKind, told: Minutes) -> list[Text]:
    match kind:
        case callbacks.PaperKind.MINUTES:
            return [*words_of(told)]
        case callbacks.PaperKind.ATTENDANCE:
            return present_words(told)
        case callbacks.PaperKind.VOTES:
            return views.votes_by_name(told) or [Text("papers-no-votes")]


def take_kept(request: Request, callback: callbacks.TakeKept) -> Screen:
    """Send a stored file of the minutes with its hash."""
    meeting, _ = _readable(request, callback.meeting_id)
    found = request.store.minutes.list_files(meeting.id)
    file = next((one for one in found if one.id == callback.file_id), None)
    if file is None:
        raise Refusal("papers-none-such")
    return views.kept_files(meeting.id, file)


def choose_extract(request: Request, callback: callbacks.OfMeeting) -> Screen:
    """Ask which agenda item an extract from the minutes should cover."""
    meeting, _ = _readable(request, callback.meeting_id)
    return views.which_item(meeting, request.store.meetings.list_agenda(meeting.id))


def take_extract(request: Request, callback: callbacks.TakeExtract) -> Screen:
    """Send one agenda item of the minutes as a separate DOCX."""
    meeting, _ = _readable(request, callback.meeting_id)
    told = write(request, meeting, request.language)
    item = next((one for one in told.items if one.number == callback.item), None)
    if item is None:
        raise Refusal("course-no-such-item")
    say = speech(request, request.language)
    return views.extract(meeting.id, told, callback.item, say, item_words(item))


def take_sheet(request: Request, callback: callbacks.TakeSheet) -> Screen:
    """Send a DOCX list of the invited organisations, for attendees to sign at the venue."""
    meeting = request.store.meetings.get(callback.meeting_id)
    check_not_cancelled(meeting)
    app_context, say = request.app, speech(request, request.language)
    held_on, people = meeting.plan.day(app_context.zone), request.store.organisations.list_people()
    came = {line.seat: line.presence for line in request.store.attendance.list_roll(meeting.id)}

    def line(seat: Seat) -> Present:
        acting = people.get(seat.organisation_id, ())
        able = [one for one in acting if is_in_force(one.authority, held_on)]
        there = came.get(seat)
        return views.expected(seat, able, there.person if there else "", say)

    told = Minutes(
        app_context.cluster_name,
        meeting.title,
        None,
        held_on,
        hours=app_context.renderer.texts.hours(meeting.plan.starts, None, request.language),
        place=meeting.plan.place,
        present=tuple(map(line, came or request.store.meetings.list_seats())),
    )
    return views.to_sign(meeting, told, say)


FEATURE = Feature(
    routes=(
        Route(callbacks.AskToApprove, ask_to_approve, Permission.CALL_MEETINGS, refresh=show_state),
        Route(callbacks.NameHeads, ask_for_heads, Permission.CALL_MEETINGS, refresh=show_state),
        Route(callbacks.TurnBody, turn_body, Permission.CALL_MEETINGS, refresh=show_state),
        Route(callbacks.Approve, approve, Permission.CALL_MEETINGS, refresh=show_state),
        Route(
            callbacks.SendCorrected, ask_for_corrected, Permission.CALL_MEETINGS, refresh=show_state
        ),
        Route(callbacks.SendSigned, ask_for_signed, Permission.CALL_MEETINGS, refresh=show_state),
        Route(callbacks.DropFile, drop_file, Permission.CALL_MEETINGS, refresh=show_state),
        Route(callbacks.FileIsMinutes, take_offered, Permission.CALL_MEETINGS, refresh=show_state),
        Route(callbacks.Correct, ask_for_correction, Permission.CALL_MEETINGS, refresh=show_state),
        Route(callbacks.OpenFiles, open_files, Permission.SEE_MEETINGS),
        Route(callbacks.TakePaper, take_paper, Permission.SEE_MEETINGS),
        Route(callbacks.TakeSheet, take_sheet, Permission.RUN_MEETINGS),
        Route(callbacks.TakeKept, take_kept, Permission.SEE_MEETINGS),
        Route(callbacks.ChooseExtract, choose_extract, Permission.SEE_MEETINGS),
        Route(callbacks.TakeExtract, take_extract, Permission.SEE_MEETINGS),
    ),
    forms=(
        FormRoute(HEADS, Permission.CALL_MEETINGS, submit_heads, show_minutes, precondition=_draft),
        FormRoute(
            CORRECTED, Permission.CALL_MEETINGS, submit_corrected, show_minutes, precondition=_draft
        ),
        FormRoute(
            SIGNED, Permission.CALL_MEETINGS, submit_signed, show_minutes, precondition=_approved
        ),
        FormRoute(
            CORRECTION,
            Permission.CALL_MEETINGS,
            submit_correction,
            show_minutes,
            warning=warn_of_correction,
            precondition=_approved,
        ),
    ),
    jobs={KEPT: enter_file},
    message_handlers=(take_unasked,),
    before_send={
        "minutes": always_send,
        "minutes file": always_send,
        "minutes signed": always_send,
        "minutes corrected": always_send,
    },
)
