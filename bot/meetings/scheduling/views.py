"""The management and role screens, and notices of new, changed or cancelled meetings."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import accumulate

from bot.ballots.counting.rules import Verdict
from bot.ballots.opening.views import at_meeting, look_at, move_button, next_about
from bot.ballots.overview.rules import Ballot
from bot.meetings import callbacks
from bot.meetings.agenda import views as agenda_views
from bot.meetings.agenda.rules import Material
from bot.meetings.agenda.views import file_line
from bot.meetings.attendance.rules import Quorum
from bot.meetings.attendance.views import close_button, code_button, open_button, roll_button
from bot.meetings.overview.rules import Item, Meeting, MeetingStatus, Member, Plan, Seat
from bot.meetings.overview.views import (
    agenda_line,
    back_to,
    buttons_of,
    card_of,
    more_of,
    plan_lines,
    quorum_line,
)
from bot.meetings.rsvp.rules import Answer, forecast, takes_replies
from bot.meetings.rsvp.views import counts
from bot.meetings.scheduling.rules import OFFICES, Officer, of_role
from bot.people.non_responders.rules import Contact
from bot.people.non_responders.views import silent_button, whom_to_phone
from bot.quiet_hours import HOURS
from bot.ui.pagination import numbered
from bot.ui.pending_responses import Matter
from bot.ui.screen import Button, Screen, Tappable, Text, in_rows, screen
from bot.ui.sharing import take

ROOM_FOR_AGENDA = 1_500


def console(
    meeting: Meeting,
    seats: Sequence[Seat],
    replies: Mapping[int, Answer],
    *,
    lost: Sequence[Contact],
    quorum: Quorum | None,
    ballots: Sequence[Ballot],
    now: datetime,
) -> Screen:
    """Build the screen for running a meeting: turnout, ballots and available actions.

    Args:
        unreachable: Contacts of non-responders whom the bot cannot message.
        quorum: None before check-in opens; the RSVP forecast is shown instead.
        now: The current time in the cluster's time zone.
    """
    standing = quorum_line(quorum) if quorum else promise(seats, replies)
    urgent = [Text("meeting-urgent", HOURS)] if meeting.status is MeetingStatus.ANNOUNCED else []
    present = quorum.registered if quorum else 0
    votes = tuple(at_meeting(ballot, present) for ballot in ballots)
    said = (
        *card_of(meeting),
        standing,
        *(whom_to_phone(lost) if meeting.status is MeetingStatus.ANNOUNCED else ()),
        *urgent,
        *([Text.of("lines", lines=votes)] if votes else []),
    )
    others = [[take(callbacks.TakeLetterLetters(meeting.id))], [offices_button(meeting)]]
    is_on = meeting.status is MeetingStatus.REGISTRATION
    is_settled = {ballot.id for ballot in ballots if ballot.verdict or not is_on}
    buttons = [
        *_next(meeting, ballots, quorum, now),
        *in_rows(_acts(meeting)),
        *others,
        *(look_at(ballot) for ballot in ballots if ballot.id in is_settled),
        [back_to(meeting)],
    ]
    return screen(*said, buttons=buttons)


def _next(
    meeting: Meeting, ballots: Sequence[Ballot], quorum: Quorum | None, now: datetime
) -> list[Sequence[Button]]:
    """Return rows with the next step first. `now` must be in the cluster's time zone."""
    match meeting.status:
        case MeetingStatus.ANNOUNCED:
            is_day = meeting.plan.starts.astimezone(now.tzinfo).date() <= now.date()
            return [[open_button(meeting, now)]] if is_day else []
        case MeetingStatus.CLOSED:
            return [[Button(Text("meeting-minutes"), callbacks.OpenMinutes(meeting.id))]]
        case MeetingStatus.CANCELLED:
            return []
        case MeetingStatus.REGISTRATION:
            return _going_on(meeting, ballots, quorum, now)


def _going_on(
    meeting: Meeting, ballots: Sequence[Ballot], quorum: Quorum | None, now: datetime
) -> list[Sequence[Button]]:
    """Put check-in first until there is a quorum or a ballot is open."""
    present, repeated = quorum.registered if quorum else 0, {ballot.repeats for ballot in ballots}

    def rows_of(found: Iterable[Ballot]) -> list[Sequence[Button]]:
        return [
            row
            for ballot in found
            for row in next_about(ballot, meeting, present, is_repeated=ballot.id in repeated)
        ]

    voting = [ballot for ballot in ballots if ballot.is_opened and not ballot.verdict]
    undecided = {"", Verdict.NO_QUORUM}
    waiting = [b for b in ballots if b not in voting and b.verdict in undecided]
    over = [b for b in ballots if b.verdict not in undecided]
    code = [] if meeting.plan.is_past(now) else [code_button(meeting)]
    people: list[Sequence[Button]] = [[roll_button(meeting)], code]
    next_ones = [*rows_of(waiting), [move_button(meeting)], [close_button(meeting)], *rows_of(over)]
    if voting or (quorum and quorum.is_there):
        return [*rows_of(voting), *next_ones, *people]
    return [*people, *next_ones]


def _acts(meeting: Meeting) -> list[Button]:
    answered = Button(Text("meeting-who-answered-button"), callbacks.OpenReplies(meeting.id))
    agenda = Button(Text("agenda-change"), callbacks.EditAgenda(meeting.id))
    if meeting.status is not MeetingStatus.ANNOUNCED:
        files = Button(Text("materials-keep"), callbacks.KeepMaterials(meeting.id))
        is_under_way = meeting.status is MeetingStatus.REGISTRATION
        return [answered, files, agenda] if is_under_way else [files]
    return [
        silent_button(Matter.MEETING, meeting.id),
        answered,
        Button(Text("reminders-open"), callbacks.OpenReminders(meeting.id)),
        Button(Text("meeting-change"), callbacks.Change(meeting.id)),
        Button(Text("materials-keep"), callbacks.KeepMaterials(meeting.id)),
        agenda,
        Button(Text("meeting-cancel"), callbacks.Cancel(meeting.id)),
    ]


def about_file(name: str, *, is_asked: bool) -> Text:
    """Name an uploaded file, either to ask for its agenda item or to confirm receipt."""
    key = "materials-which" if is_asked else "materials-taken-along"
    return Text.of(key, name=name or Text("materials-photo"))


def promise(seats: Sequence[Seat], replies: Mapping[int, Answer]) -> Text:
    """Return how many organisations promised to come and how many a quorum needs."""
    expected = forecast(seats, replies)
    return Text.of(
        "meeting-forecast",
        promised=expected.promised,
        eligible=expected.eligible,
        needed=expected.needed,
        counts=counts(seats, replies),
    )


def who_is_told(members: Sequence[Member]) -> Text:
    """Return how many people from how many organisations will be notified."""
    people = len({member.person_id for member in members})
    organisations = len({member.seat.organisation_id for member in members})
    return Text.of("meeting-who-is-told", people=people, organisations=organisations)


def sure_to_cancel(meeting: Meeting, reason: str, who: Text) -> Text:
    at = meeting.plan.starts
    return Text.of("meeting-cancel-sure", title=meeting.title, at=at, reason=reason, who=who)


def notice(
    meeting: Meeting,
    seats: Sequence[Seat],
    agenda: Sequence[Item],
    files: Sequence[Material],
    *,
    now: datetime,
) -> Screen:
    """Build the invitation to a meeting, with agenda, file names and RSVP buttons.

    `seats` are the recipient's organisations. `now` must be in the cluster's time zone. The first
    line becomes the subject of an email.
    """
    key, plan = (
        "meeting-notice" if takes_replies(meeting, now) else "meeting-notice-late",
        meeting.plan,
    )
    return screen(
        Text.of(
            "meeting-notice-head",
            day=plan.starts.astimezone(now.tzinfo).date(),
            title=meeting.title,
        ),
        Text.of(key, until=plan.reply_by),
        Text.of("lines", lines=plan_lines(plan)),
        _agenda(agenda),
        *agenda_views.named(files),
        buttons=[*buttons_of(meeting, seats, now=now), *more_of(meeting)],
    )


def _agenda(items: Sequence[Item]) -> Text:
    room = accumulate(len(item.title) + len(item.speaker) for item in items)
    shown = sum(taken <= ROOM_FOR_AGENDA for taken in room)
    left = len(items) - shown
    more = (Text.of("list-more", count=left),) if left else ()
    lines = (*map(agenda_line, items[:shown]), *more)
    return Text.of("meeting-notice-agenda", lines=lines)


@dataclass(frozen=True)
class Replies:
    """The RSVPs as they were before a change of plan."""

    given: Mapping[int, Answer]
    gone: frozenset[Answer]
    """The kinds of answer that must be given again."""


def changed(
    meeting: Meeting, old: Plan, seats: Sequence[Seat], *, replies: Replies, now: datetime
) -> Screen:
    """Build a notice of what changed and whether the recipient must RSVP again."""
    lines = difference(old, meeting.plan)
    return screen(
        Text.of("meeting-changed", title=meeting.title, lines=lines),
        *_asked_again(meeting, seats, replies),
        buttons=[*buttons_of(meeting, seats, now=now), *more_of(meeting)],
    )


def _asked_again(meeting: Meeting, seats: Sequence[Seat], replies: Replies) -> list[Text]:
    answers = {replies.given.get(seat.organisation_id) for seat in seats} - {None}
    if answers & replies.gone:
        return [Text.of("meeting-asked-again", until=meeting.plan.reply_by)]
    return [Text("meeting-reply-stands")] if answers else []


def difference(old: Plan, new: Plan) -> tuple[Text, ...]:
    """Return a line with the old and new value of each changed field."""
    pairs = {
        "starts": (old.starts, new.starts),
        "place": (old.place, new.place),
        "link": tuple(link and Tappable(link) for link in (old.link, new.link)),
        "reply-by": (old.reply_by, new.reply_by),
    }
    none = Text("meeting-difference-none")
    return tuple(
        Text.of(f"meeting-difference-{what}", before=was or none, after=now or none)
        for what, (was, now) in pairs.items()
        if was != now
    )


def cancelled(meeting: Meeting) -> Screen:
    at, reason = meeting.plan.starts, Tappable(meeting.reason)
    said = Text.of("meeting-cancelled", title=meeting.title, at=at, reason=reason)
    return screen(said, buttons=[*more_of(meeting), [back_to(meeting)]])


def for_organisers(said: Screen, meeting: Meeting) -> Screen:
    """Return the notice with its buttons replaced by one for the management screen."""
    return screen(
        *said.paragraphs, buttons=[[Button(Text("meeting-manage"), callbacks.Manage(meeting.id))]]
    )


def offices_button(meeting: Meeting) -> Button:
    return Button(Text("offices-button"), callbacks.OpenOffices(meeting.id))


def officers_of(officers: Sequence[Officer]) -> tuple[Text, ...]:
    """Return one paragraph naming the holders of each role; none if there are none."""
    found = ((role, of_role(officers, role)) for role in OFFICES)
    lines = tuple(
        Text.of(f"offices-{role}", names=", ".join(officer.name for officer in held))
        for role, held in found
        if held
    )
    return (Text.of("lines", lines=lines),) if lines else ()


def offices(meeting: Meeting, officers: Sequence[Officer], said: Text | None = None) -> Screen:
    """Build the list of role holders, with buttons to assign and revoke roles."""
    callbacks_ = [
        callbacks.TakeOffice(meeting.id, o.person_id, callbacks.Office(o.role)) for o in officers
    ]
    listed, rows = numbered([_line(officer) for officer in officers], callbacks_, first=1)
    name = [
        Button(Text(f"offices-name-{office}"), callbacks.NameOfficer(meeting.id, office))
        for office in callbacks.Office
    ]
    return screen(
        *([said] if said else []),
        Text.of("offices-of", title=meeting.title),
        *([listed, Text("offices-take-how")] if officers else []),
        buttons=[
            *rows,
            *in_rows(name, width=1),
            [Button(Text("form-back"), callbacks.Manage(meeting.id))],
        ],
    )


def _line(officer: Officer) -> Text:
    return Text.of("offices-line", name=officer.name, role=Text(f"role-{officer.role}"))


def named(meeting: Meeting, office: callbacks.Office) -> Screen:
    """Build the notice for a new role holder, with the meeting's time and venue."""
    said = Text.of(f"offices-you-{office}", title=meeting.title)
    return screen(said, *card_of(meeting)[:1], buttons=[*more_of(meeting), [back_to(meeting)]])


def relieved(meeting: Meeting, office: callbacks.Office) -> Screen:
    said = Text.of("offices-relieved", title=meeting.title, role=Text(f"role-{office}"))
    return screen(said)


def attached(files: Sequence[Material]) -> tuple[Text, ...]:
    """Return a paragraph listing the files for the plain-text notice, if there are any."""
    lines = tuple(file_line(file) for file in files)
    return (Text.of("letters-files", lines=lines),) if lines else ()
