"""The messages about a meeting, its calendar file, and the heading of its card."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from html import escape

from bot.features.assembly import callbacks
from bot.features.assembly.models import (
    MEETING_START_KEY,
    AgendaItem,
    Meeting,
    MeetingFormat,
    MeetingStage,
)
from bot.features.assembly.operations.times import calendar_version
from bot.features.assembly.views import card_status, covering_text, load_named_body
from bot.features.inbox.callbacks import Topic
from bot.features.inbox.views import write_button
from bot.features.meetings import rules
from bot.features.meetings.agenda.overview import agenda_section
from bot.features.meetings.agenda.parser import format_agenda
from bot.features.meetings.attendance.guests import guest_options
from bot.features.meetings.attendance.rules import takes_rsvps
from bot.features.meetings.attendance.views import rsvp_options
from bot.framework.dates import (
    by_time,
    clock_time,
    due_time,
    local_day,
    short_day,
    weekday_and_day,
    weekday_and_time,
)
from bot.framework.records.callbacks import GetGeneratedFile
from bot.framework.records.models import Change, Subject
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Block,
    Button,
    Capitalised,
    ChatOnly,
    Deadline,
    Facts,
    Folded,
    Heading,
    Hours,
    Icon,
    Linkified,
    Marker,
    Markup,
    Meta,
    NotInChat,
    Quoted,
    Row,
    Screen,
    Table,
    Text,
    TextFile,
    Value,
    by_channel,
    joined,
    lines,
    screen,
)
from bot.lib.address import EMAIL
from bot.lib.parsing.text import join_filled
from bot.lib.reports.ical import CALENDAR_DOWNLOAD, CALENDAR_FILE_NAME, CalendarEvent, render_ical

MAX_NOTICE_AGENDA_CHARS = 1500
"""How much of the titles and speakers a notice has. It only counts the items after that."""

_FORMAT_NAMES: dict[MeetingFormat | None, Text] = {
    MeetingFormat.HALL: Text("meeting-format-in-person"),
    MeetingFormat.ONLINE: Text("meeting-format-online"),
    MeetingFormat.BOTH: Text("meeting-format-both"),
}


def period(context: Context, meeting: Meeting) -> Hours | Text:
    """Return the start and the end with the year and the zone, for a message that is kept."""
    if _is_of_one_day(context, meeting):
        return Hours(meeting.starts_at, meeting.ends_at)
    return Text.of("meeting-period", start=meeting.starts_at, end=meeting.ends_at)


def short_period(context: Context, meeting: Meeting) -> Deadline:
    """Return «четверг, 25 марта, 11:00–12:20»."""
    if _is_of_one_day(context, meeting):
        words = Text.of(
            "meeting-hours",
            day=weekday_and_day(context, local_day(context, meeting.starts_at)),
            start=clock_time(context, meeting.starts_at),
            end=clock_time(context, meeting.ends_at),
        )
    else:
        start = weekday_and_time(context, meeting.starts_at).words
        end = weekday_and_time(context, meeting.ends_at).words
        words = Text.of("meeting-days", start=start, end=end)
    return Deadline(meeting.starts_at, words)


def _is_of_one_day(context: Context, meeting: Meeting) -> bool:
    return local_day(context, meeting.starts_at) == local_day(context, meeting.ends_at)


def _list_place_meta(context: Context, meeting: Meeting) -> list[Meta]:
    """Return the place and the link and, for a chat, which has no eyebrow, the body."""
    meta = []
    if body := _name_other_body(context, meeting):
        meta.append(Meta(Icon.BODY, by_channel(chat=body)))
    if meeting.place:
        meta.append(Meta(Icon.PLACE, Linkified(meeting.place), Text("email-where")))
    if meeting.lacks_place:
        meta.append(Meta(Icon.PLACE, Text("meeting-place-later"), Text("email-where")))
    if meeting.link:
        join = by_channel(
            chat=Text.of("meeting-online-at", link=_with_short_urls(meeting.link)),
            elsewhere=Text.of("meeting-join", link=Linkified(meeting.link)),
        )
        meta.append(Meta(Icon.VIDEO, join, Text("meeting-format-online")))
    if meeting.lacks_link:
        meta.append(Meta(Icon.VIDEO, Text("meeting-link-later"), Text("meeting-format-online")))
    return meta


def _with_short_urls(text: str) -> Markup:
    """Make the URLs in a text links that do not show their scheme."""
    parts = [escape(part) for part in rules.URL.split(text)]
    for index in range(1, len(parts), 2):
        url = parts[index]
        parts[index] = f'<a href="{url}">{url.removeprefix("https://")}</a>'
    return Markup("".join(parts))


def _time_meta(when: Value, *, in_chat: Value) -> Meta:
    in_bold = Text.of("meeting-time", when=Capitalised(when))
    return Meta(Icon.CLOCK, by_channel(chat=in_chat, elsewhere=in_bold), Text("email-when"))


def _name_other_body(context: Context, meeting: Meeting) -> str | None:
    """Return the name of a meeting's body; None for the general assembly."""
    return load_named_body(context, meeting).name


def _list_card_meta(context: Context, meeting: Meeting) -> list[Meta]:
    """Return the plan. Once the meeting is over, its hours and its link would only mislead."""
    when: Value = short_period(context, meeting)
    if not meeting.cancel_reason and meeting.stage(context.now) is MeetingStage.AFTER:
        when = weekday_and_day(context, local_day(context, meeting.held_at))
        meeting = replace(meeting, link=None, format=None)
    return [_time_meta(when, in_chat=Capitalised(when)), *_list_place_meta(context, meeting)]


def card_heading(context: Context, meeting: Meeting) -> Heading:
    return Heading(
        meeting.title,
        eyebrow=joined(_name_other_body(context, meeting), _FORMAT_NAMES.get(meeting.format)),
        status=card_status(meeting, context.now),
        meta=_list_card_meta(context, meeting),
        lead=local_day(context, meeting.starts_at),
    )


def _message_heading(context: Context, meeting: Meeting, *, time_in_chat: Value) -> Heading:
    when = _time_meta(period(context, meeting), in_chat=time_in_chat)
    meta = [when, *_list_place_meta(context, meeting)]
    return Heading(meeting.title, eyebrow=_name_other_body(context, meeting), meta=meta)


def _word_start(context: Context, meeting: Meeting, key: str) -> Deadline:
    """Return the start as a part of a sentence, such as "on Friday 19 March at 10:00"."""
    day = local_day(context, meeting.starts_at)
    words = Text.of(
        key,
        weekday=day.isoweekday(),
        day=short_day(context, day),
        time=clock_time(context, meeting.starts_at),
    )
    return Deadline(meeting.starts_at, words)


def list_officers(context: Context, meeting: Meeting) -> list[tuple[Text, str]]:
    """Return the role and the name of the chair and of the secretary, as far as they are known."""
    officers = []
    for person_id, role in (
        (meeting.chair_id, Text("label-meeting_chair")),
        (meeting.secretary_id, Text("label-meeting_secretary")),
    ):
        if person_id and (name := context.store.people.get(person_id).name):
            officers.append((role, name))
    return officers


def chat_fold(context: Context, meeting: Meeting) -> ChatOnly:
    """Return the agenda, the covering text and the officers, as a chat folds them."""
    officers = list_officers(context, meeting)
    items = context.store.agenda.list_for(meeting.id)
    agenda = lines(Text.of("meeting-agenda-count", count=len(items)), *_list_entries(items))
    return ChatOnly(Folded(agenda, covering_text(meeting), Facts(officers)))


def invitation_buttons(meeting: Meeting) -> list[Button]:
    """Return the row under the answers in a chat, which the notice and the card share."""
    buttons = [calendar_button(meeting), agenda_section(meeting).button]
    return [button.in_row(1).chat_only() for button in buttons]


def _notice_buttons(meeting: Meeting) -> tuple[Button, ...]:
    in_email = (calendar_button(meeting).not_in_chat(), open_button(meeting).not_in_chat())
    return (*invitation_buttons(meeting), *in_email)


def open_button(meeting: Meeting) -> Button:
    return Button(Text("meeting-open"), callbacks.ShowMeeting(meeting.id))


def calendar_button(meeting: Meeting) -> Button:
    """Return the button of the calendar file. An email that has it gets the file attached."""
    label = Text("meeting-calendar-remove") if meeting.cancel_reason else Text("meeting-calendar")
    return Button(label, GetGeneratedFile.of(meeting, CALENDAR_DOWNLOAD))


def notice(context: Context, meeting: Meeting) -> Screen:
    day = short_day(context, local_day(context, meeting.starts_at))
    title = Text.of("meeting-notice-title", day=day, title=meeting.title)
    when = Capitalised(short_period(context, meeting))
    heading = _message_heading(context, meeting, time_in_chat=when)
    kind = joined(Text("email-kind-invitation"), heading.eyebrow)
    opening = covering_text(meeting) or Text("meeting-covering-text")
    agenda = context.store.agenda.list_for(meeting.id)
    message = screen(
        heading,
        chat_fold(context, meeting),
        NotInChat(opening, Heading(Text("label-meeting_agenda")), lines(*_list_entries(agenda))),
        rsvp_options(meeting) if takes_rsvps(meeting, context.now) else None,
        buttons=_notice_buttons(meeting),
    )
    meta = list(heading.meta)
    if due_at := find_rsvp_deadline(context, meeting):
        meta.append(Meta(Icon.CALENDAR, due_time(context, due_at), Text("email-answer-by")))
        note = by_channel(chat=Text.of("rsvp-by", by=by_time(due_at)))
        message = message.amend_options(note=note)
    table = Table(agenda, _agenda_row, caption=Text("email-agenda"), is_numbered=True)
    return message.reworded_for_email(
        Heading(meeting.title, eyebrow=kind, meta=meta),
        opening,
        table.or_if_empty(Text("meeting-agenda-later")),
        subject=title,
    )


def find_rsvp_deadline(context: Context, meeting: Meeting) -> datetime | None:
    """Return by when to answer; None if that time has passed or the meeting is at short notice."""
    asked = context.store.responses.list_for(Subject.of(meeting))
    due_at = min((response.due_at for response in asked), default=meeting.starts_at)
    if not context.now < due_at < meeting.starts_at:
        return None
    return due_at


def _agenda_row(item: AgendaItem) -> Row:
    details = []
    if item.speaker:
        details.append(Text.of("email-agenda-speaker", name=item.speaker))
    if item.duration_minutes:
        details.append(Text.of("email-agenda-minutes", count=item.duration_minutes))
    if item.is_late:
        details.append(Text("email-agenda-late"))
    return Row(item.title, [joined(*details)])


def _list_entries(items: Sequence[AgendaItem]) -> list[Text]:
    entries = []
    length = 0
    for item in items:
        length += len(item.title) + len(item.speaker or "")
        if length > MAX_NOTICE_AGENDA_CHARS:
            break
        entry = Text.of(
            "meeting-agenda-line",
            number=item.number,
            title=join_filled(" — ", [item.title, item.speaker]),
            speaker="",
            minutes=item.duration_minutes or 0,
            is_late=int(item.is_late),
        )
        entries.append(entry)
    omitted_count = len(items) - len(entries)
    if omitted_count:
        entries.append(Text.of("meeting-agenda-more", count=omitted_count))
    return entries


def moved_news(context: Context, meeting: Meeting) -> Text:
    return Text.of("meeting-moved", to=_word_start(context, meeting, "meeting-to-time"))


def with_old_start(
    context: Context, meeting: Meeting, message: Screen, old_start: datetime, old_place: str | None
) -> Screen:
    """Add the old time to a chat message whose first line has the new one.

    The present place stands above "It was", or it would read as the old one.

    Args:
        old_place: Given if the meeting has moved from there to another place.
    """
    old: Value = weekday_and_time(context, old_start).words
    meta = _list_place_meta(context, meeting)
    if old_place:
        old = Text.of("meeting-time-and-place", when=old, place=old_place)
        meta = [each for each in meta if each.icon is not Icon.PLACE]
        place = Linkified(str(meeting.place))
        meta.append(Meta(Icon.PLACE, by_channel(elsewhere=place), Text("email-where")))
    meta.append(_time_meta(period(context, meeting), in_chat=Text.of("meeting-was-at", when=old)))
    meta.sort(key=lambda each: each.icon is Icon.VIDEO)  # the link comes last
    title = Text.of(
        "meeting-moved-title",
        title=meeting.title,
        day=short_day(context, local_day(context, meeting.starts_at)),
        time=clock_time(context, meeting.starts_at),
    )
    text = by_channel(chat=meeting.title, elsewhere=title)
    return message.amend_heading(text=text, meta=meta).amend_email(subject=title)


def open_with_new_place(meeting: Meeting, message: Screen, news: Text | None) -> Screen:
    """Replace a correction's first line in a chat with `news` and, under it, the place."""
    place = Text.of("meeting-new-place", place=Linkified(str(meeting.place)))
    opening = ChatOnly(lines(Text.of("record-news", news=news), place))
    return replace(message, blocks=(opening, *message.blocks[1:]))


def amend_correction(meeting: Meeting, message: Screen) -> Screen:
    """Add the ways to answer anew and to correct one's calendar.

    Only the meeting's own reply date is repeated, since a move changes it.
    """
    message = replace(message, buttons=_notice_buttons(meeting))
    return message if meeting.reply_by else message.amend_options(note=None)


def for_guest(meeting: Meeting, message: Screen) -> Screen:
    """Return a message whose answers are a guest's own, not an organisation's."""
    return message.amend_options(buttons=guest_options(meeting).buttons)


def reminder_news(context: Context, meeting: Meeting) -> Text:
    return Text.of("meeting-see-you", on=_word_start(context, meeting, "meeting-on-time"))


def reminder(context: Context, meeting: Meeting) -> Screen:
    """Return the reminder of the day before, still without the reader's answer."""
    news = reminder_news(context, meeting)
    heading = _message_heading(context, meeting, time_in_chat=None)
    buttons = [*invitation_buttons(meeting), open_button(meeting).not_in_chat()]
    message = screen(news, heading, chat_fold(context, meeting), buttons=buttons)
    day = short_day(context, local_day(context, meeting.starts_at))
    time = clock_time(context, meeting.starts_at)
    return message.marked(Marker.MEETING).reworded_for_email(
        replace(heading, eyebrow=joined(Text("email-kind-reminder"), heading.eyebrow)),
        Text("meeting-reminder"),
        subject=Text.of("meeting-reminder-title", title=meeting.title, day=day, time=time),
    )


def list_cancelled_blocks(context: Context, meeting: Meeting) -> list[Block]:
    """Return all that a chat says of a cancelled meeting, in its notice and on its card."""
    day = short_day(context, local_day(context, meeting.starts_at))
    return [
        Text.of("meeting-cancelled-news", day=day),
        Heading(meeting.title),
        Quoted(lines(meeting.cancel_reason)),
    ]


def find_told_value(untold: Sequence[Change], field: str) -> str | None:
    """Return what people were last told of a field, if one of these changes has replaced it."""
    for change in untold:
        if change.field == field:
            return change.old_value
    return None


def describe_untold_move(context: Context, meeting: Meeting) -> Text | None:
    """Name the start by which people know a meeting, if the news of its move has not gone yet."""
    untold = context.store.changes.list_to_tell(Subject.of(meeting))
    if told_start := find_told_value(untold, MEETING_START_KEY):
        return Text.of("meeting-was-announced", at=datetime.fromisoformat(told_start))
    return None


def cancellation_notice(context: Context, meeting: Meeting) -> Screen:
    move = describe_untold_move(context, meeting)
    write = write_button(Topic.MEETING, meeting.id).chat_only()
    buttons = [write, calendar_button(meeting).not_in_chat()]
    message = screen(*list_cancelled_blocks(context, meeting), move, buttons=buttons)
    return message.marked(Marker.MEETING).reworded_for_email(
        Heading(Text.of("meeting-cancelled-title", title=meeting.title)),
        Text("email-meeting-cancelled"),
        Facts({"email-was-planned": meeting.starts_at, "email-reason": meeting.cancel_reason}),
        move,
        Text("meeting-cancelled-advice"),
    )


def amend_recall(context: Context, meeting: Meeting, message: Screen) -> Screen:
    """Add the time of the meeting to the recall of its notice, and cancel its calendar entry."""
    title = context.app.in_default_language(Text("record-name-meeting"))
    event = replace(_calendar_event(context, meeting), title=title, is_cancelled=True)
    message = message.append(Text.of("meeting-recalled", at=meeting.starts_at))
    return message.amend_email(calendar=render_ical(event))


def _calendar_event(context: Context, meeting: Meeting) -> CalendarEvent:
    """Return the event without its words."""
    edit_count = len(context.store.changes.list_for(Subject.of(meeting))[1:])
    return CalendarEvent(
        uid=f"{meeting.ref}@veche",
        version=calendar_version(context, meeting, edit_count, context.now),
        starts_at=meeting.starts_at,
        ends_at=meeting.ends_at,
        created_at=context.now,
        title="",
        place=None,
        link=None,
        description="",
        organiser_name=context.app.cluster_name,
        organiser_email=context.app.sender_email,
        attendee_email=None,
    )


def _find_own_email(request: Request) -> str | None:
    for identity in request.store.people.list_identities(request.actor.id):
        if identity.channel == EMAIL:
            return identity.address
    return None


def calendar_file(request: Request, meeting: Meeting) -> TextFile:
    urls = rules.URL.findall(meeting.link or "")
    agenda = format_agenda(rules.to_lines(request.store.agenda.list_for(meeting.id)))
    event = replace(
        _calendar_event(request, meeting),
        title=meeting.title,
        place=meeting.place,
        link=next(iter(urls), None),
        description=join_filled("\n\n", (meeting.link, agenda)),
        attendee_email=_find_own_email(request),
        is_cancelled=bool(meeting.cancel_reason),
    )
    return TextFile(CALENDAR_FILE_NAME, render_ical(event))
