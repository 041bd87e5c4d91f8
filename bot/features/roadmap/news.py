"""Tells people what has happened to action items, in one message for all of them.

Each item remembers what was last told of it, and a job sends the difference. `tell_changes` has
what people did, gathered for ten minutes. `remind` has what the calendar brings each working day:
milestones that are near or late.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from functools import cache, partial

from bot.features.people.models import Listing
from bot.features.roadmap import callbacks, forms, notices, rules, sent_news
from bot.features.roadmap.models import ActionItem, ActionItemStage, State
from bot.features.roadmap.notices import News, Reader
from bot.features.roadmap.rules import Event
from bot.framework import dates, sending_time
from bot.framework.forms.questions import list_participants
from bot.framework.messages import MessageKind, SentMessage, Sound
from bot.framework.permissions import Permission
from bot.framework.policies import authorise_callback
from bot.framework.records import access, copies, reminders, responses
from bot.framework.records.copies import list_listed_ids
from bot.framework.records.models import CORRECTION_WINDOW, Action, Audience, Subject
from bot.framework.request import Context, JobContext, Notification, Request
from bot.framework.screen import (
    Capitalised,
    ChatOnly,
    Heading,
    Marker,
    Screen,
    Text,
    screen,
)
from bot.lib.refusal import Refusal
from bot.lib.work_calendar import QUIET_HOURS_END

JOB = "notify of action items"
REACHED = "milestones"
"""The key of the JOB that tells of reached milestones."""
ASSIGNED = "assigned"
"""The key of the JOB that tells owners of their new items."""
OTHER_CHANGES = "other items"
"""The key of the JOB that tells of all other changes."""
REMIND_JOB = "remind of milestones"


def _restate(request: Request, card: SentMessage) -> Screen:
    """Return sent news in its own words, with what has changed since and the buttons that apply."""
    items = sent_news.load_items(request, card)
    if not items:
        raise Refusal("card-unavailable")
    changed = sent_news.list_changed(request, card, items)
    if card.subject == ROADMAP:
        html = sent_news.keep_words_of_several(request, card, items)
        if changed:
            authorise_callback(request, callbacks.ShowRoadmap())
        buttons = [notices.roadmap_button()]
    else:
        [item] = items
        access.check_may_read(request, card.subject)
        reader = Reader.STAFF if request.actor.is_organiser else Reader.OTHER
        if request.actor.id in _list_reporter_ids(request, item):
            reader = Reader.OWNER
        html = sent_news.keep_words_of_one(request, card, item, reader)
        event = sent_news.choose_event(request, card, item)
        buttons = notices.list_next_steps(request, event, item, reader)
    html = sent_news.cut_deleted_next(request, card, html)
    return sent_news.with_changes(request, card, html, changed).append_buttons(*buttons)


NEWS = MessageKind(
    "roadmap news",
    permission=Permission.SEE_MEETINGS,
    is_bulk=True,
    keeps_old_values=True,
    restate=_restate,
)
SOON = replace(NEWS, name="milestones soon", sound=Sound.NEVER)
STAFF_NEWS = replace(NEWS, name="staff roadmap news", permission=Permission.MANAGE)
"""News that somebody else is late, which members must not get."""
WITHDRAWN = replace(NEWS, name="action item withdrawn", restate=None)
ROADMAP = copies.COMBINED_NEWS

_CAUSED_BY_TIME = {Event.SOON, Event.REMINDER, Event.OVERDUE}
"""These are no echo of an edit, so the last editor hears of them too."""
_CAUSED_BY_PEOPLE = set(Event) - _CAUSED_BY_TIME


def list_owner_ids(context: Context, item: ActionItem) -> list[int]:
    """Return the participants that may report on it; none until it is published.

    An item for everybody is only for those who have a vote.
    """
    if item.is_for_staff or item.has_owner_left or not item.published_on:
        return []
    if item.organisation_id:
        return [item.organisation_id]
    if item.body_id:
        return context.store.bodies.list_voter_ids(item.body_id)
    return context.store.organisations.list_voter_ids()


def list_asked_ids(context: Context, item: ActionItem) -> list[int]:
    """Return the owners whom the bot asks and reminds. An observer may report, but is not asked."""
    if item.is_for_observer:
        return []
    return list_owner_ids(context, item)


def _list_assignee_ids(context: Context, item: ActionItem) -> set[int]:
    if item.person_id and not item.is_for_observer:
        return {item.person_id}
    return list_listed_ids(context, list_asked_ids(context, item))


def _select_assignee_ids(
    context: Context, item: ActionItem, listings: Sequence[Listing]
) -> set[int]:
    """Like `_list_assignee_ids`, from the participants' listings, loaded once for many items."""
    if item.person_id and not item.is_for_observer:
        return {item.person_id}
    asked_ids = set(list_asked_ids(context, item))
    return {listing.person_id for listing in listings if listing.organisation_id in asked_ids}


def schedule(context: Context, item: ActionItem, *, is_new: bool = False) -> None:
    """Arrange for a change to be told within CORRECTION_WINDOW, and a new item at once."""
    at = context.now if is_new else context.now + CORRECTION_WINDOW
    key = choose_job_key(item)
    context.store.jobs.schedule_no_later(JOB, key, at, is_automatic=context.is_automatic)
    if item.is_milestone:
        _schedule_reminders(context)
        copies.schedule_posts(context, item)


def choose_job_key(item: ActionItem) -> str:
    """Return the key of the JOB that tells of an item as it now stands."""
    if item.is_milestone and item.state is State.DONE:
        return REACHED
    if not item.is_assignee_notified:
        return ASSIGNED
    return OTHER_CHANGES


def _schedule_reminders(context: Context) -> None:
    morning = context.app.calendar.next_working_day_at(QUIET_HOURS_END, after=context.now)
    context.store.jobs.schedule_no_later(REMIND_JOB, "", morning, is_automatic=True)


def find_telling_time(context: Context, item: ActionItem) -> datetime | None:
    """Return when everybody will hear that a milestone is reached or reopened, if they will."""
    if rules.find_public_event(item, context.today) not in {Event.DONE, Event.REOPENED}:
        return None
    return sending_time.find_for_job(context, JOB, choose_job_key(item))


def tell_changes(context: Context, job_key: str) -> None:
    """Send each person one message with what people have done to the items of this job."""
    context.store.jobs.cancel(JOB, job_key, context.now)
    candidates = context.store.action_items.list_to_tell()
    items = [item for item in candidates if choose_job_key(item) == job_key]
    _tell(context, items, events=_CAUSED_BY_PEOPLE)
    for item in items:
        _mark_notified(context, item, rules.stage_after_change(item, _news_day(context, item)))


def remind(job: JobContext) -> None:
    """Tell of near and late milestones, and come back every morning while one is ahead."""
    candidates = job.store.action_items.list_to_tell()
    items = [item for item in candidates if item.is_milestone and item.state is not State.DONE]
    reminded_ids = {item.id for item in items if _is_reminder_due(job, item)}
    _tell(job, items, events=set(Event), reminded_ids=reminded_ids)
    for item in items:
        _mark_notified(job, item, item.stage(_news_day(job, item)))
    if any(item.is_open and item.due >= job.today for item in items):
        _schedule_reminders(job)


def _tell(
    context: Context,
    items: Sequence[ActionItem],
    *,
    events: Collection[Event],
    reminded_ids: Collection[int] = (),
) -> None:
    """Tell people and groups of these kinds of event, and remind the owners of some items."""
    public_news = []
    for item in items:
        event = rules.find_public_event(item, _news_day(context, item))
        if event and event in events:
            public_news.append((event, _for_public(item)))
    _send(context, _collect_news(context, items, tuple(public_news), events, reminded_ids))
    if public_news:
        context.app.features.group_posts["action_item"].post_news(context, tuple(public_news))


def _for_public(item: ActionItem) -> ActionItem:
    """Return an item without the reason that was given for its owner alone."""
    return replace(item, private_reason_id=None)


def _send(context: Context, news_by_person: Mapping[int, News]) -> None:
    @cache  # most people get the same news
    def build_message(news: News, reader: Reader) -> Screen:
        return _build_message(context, news, reader)

    list_reporter_ids = cache(partial(_list_reporter_ids, context))
    staff_ids = context.store.organisers.list_ids()
    ref = context.app.new_ref()
    notifications = []
    for person in context.store.copies.list_addressees(Audience(person_ids=list(news_by_person))):
        news = news_by_person[person.person_id]
        _event, first_item = news[0]
        about = first_item if len(news) == 1 else ROADMAP
        is_silent = all(event is Event.SOON and item.concerns_everybody for event, item in news)
        kind = SOON if is_silent else NEWS
        reader = Reader.OTHER
        if person.person_id in list_reporter_ids(first_item):
            reader = Reader.OWNER
        elif person.person_id in staff_ids:
            reader = Reader.STAFF
            if any(event is Event.OVERDUE for event, _item in news):
                kind = STAFF_NEWS
        message = build_message(news, reader)
        key = sent_news.make_key(ref, news)
        notifications.append(Notification(person, message, kind, key, about=about))
    context.notify_each(notifications)


def _list_reporter_ids(context: Context, item: ActionItem) -> set[int]:
    """Return the people who act for an organisation whose report is awaited."""
    if not item.is_open:
        return set()
    asked = responses.list_for(context, item)
    owing_ids = {response.organisation_id for response in asked if not response.answered_at}
    person_ids = set()
    for listing in context.store.listings.list_of_participants():
        if listing.organisation_id in owing_ids and not listing.is_contact:
            person_ids.add(listing.person_id)
    return person_ids


def _news_day(context: Context, item: ActionItem) -> date:
    next_working_day = context.app.calendar.add_working_days(context.today, 1)
    return rules.news_day(item, context.today, next_working_day)


def _collect_news(
    context: Context,
    items: Sequence[ActionItem],
    public_news: News,
    events: Collection[Event],
    reminded_ids: Collection[int],
) -> dict[int, News]:
    """Return {person id: what is new to them}, with at most one event for each item."""
    public_events = {item.id: event for event, item in public_news}
    list_public_ids = cache(partial(_list_public_ids, context))

    news: dict[int, News] = defaultdict(tuple)
    for item in items:
        # Where somebody is told of an item for several reasons, the later one replaces the earlier.
        layers = []
        if item.id in reminded_ids:
            layers.append(_for_owner_or_staff(context, item, Event.REMINDER))
        if event := public_events.get(item.id):
            layers.append(dict.fromkeys(list_public_ids(event), event))
        layers.append(_find_private_events(context, item))
        if item.awaits_report and not item.is_backdated and not item.is_assignee_notified:
            layers.append(dict.fromkeys(_list_assignee_ids(context, item), Event.ASSIGNED))

        events_by_person = {}
        for layer in layers:
            for person_id, event in layer.items():
                is_echo = person_id == item.changed_by and event not in _CAUSED_BY_TIME
                if event in events and not is_echo:
                    events_by_person[person_id] = event
        new_owner_ids = _list_assigned_today(context, item) if events_by_person else set()
        versions = dict.fromkeys(_list_private_reader_ids(context, item), item)
        public_version = _for_public(item)
        for person_id, event in events_by_person.items():
            if person_id not in new_owner_ids or event not in {Event.SOON, Event.REMINDER}:
                news[person_id] += ((event, versions.get(person_id, public_version)),)
    return news


def _list_private_reader_ids(context: Context, item: ActionItem) -> Collection[int]:
    """Return who is to get the reason for a move that was not told to everybody, if it has one."""
    if item.private_reason_id is None:
        return ()
    return _for_owner_or_staff(context, item, Event.MOVED).keys()


def _list_assigned_today(context: Context, item: ActionItem) -> set[int]:
    """Return the assignees if they got the item today, and so need no word that it is near."""
    days = {item.published_on}
    for change in context.store.changes.list_for(Subject.of(item)):
        if change.field in {forms.ASSIGNEE, forms.ORGANISATION, forms.PERSON}:
            days.add(dates.local_day(context, change.at))
    return _list_assignee_ids(context, item) if context.today in days else set()


def _list_public_ids(context: Context, event: Event) -> set[int]:
    """Return the staff and the participants' people. Observers do not hear what is only near."""
    organisation_ids = list(list_participants(context))
    if event is Event.SOON:
        organisation_ids = context.store.organisations.list_voter_ids()
    return {*list_listed_ids(context, organisation_ids), *context.store.organisers.list_ids()}


def _is_reminder_due(job: JobContext, item: ActionItem) -> bool:
    """Return whether a milestone's reminder falls on this morning, or was missed in downtime."""
    if item.stage(job.today) not in {ActionItemStage.PLANNED, ActionItemStage.SOON}:
        return False
    times = reminders.reminder_times(job, rules.deadline(item, job.app.zone)).values()
    return any(job.due_at <= at <= job.now for at in times)


def _find_private_events(context: Context, item: ActionItem) -> dict[int, Event]:
    """Return {person id: event} for what only an item's owner or the staff hear."""
    day = _news_day(context, item)
    event = rules.find_event(item, day)
    if event is None or event is rules.find_public_event(item, day):
        return {}
    if event is Event.OVERDUE:
        for_staff = dict.fromkeys(context.store.organisers.list_ids(), event)
        return for_staff | _for_owner_or_staff(context, item, event)
    if event is Event.DONE and item.notified_stage is ActionItemStage.REPORTED:
        return dict.fromkeys(context.store.organisers.list_ids(), event)
    if not item.is_assignee_notified:
        return {}
    if event in {Event.MOVED, Event.SOON}:
        return _for_owner_or_staff(context, item, event)
    return _for_assignees(context, item, event)


def _for_owner_or_staff(context: Context, item: ActionItem, event: Event) -> dict[int, Event]:
    """Return {person id: event} for the owner or, if no message can reach one, for the staff."""
    events = _for_assignees(context, item, event)
    if item.is_for_everybody:
        return events
    if not item.has_owner_left:
        for person_id in events:
            if context.store.people.is_reachable(person_id, context.app.channels):
                return events
    return dict.fromkeys(context.store.organisers.list_ids(), event)


def _for_assignees(context: Context, item: ActionItem, event: Event) -> dict[int, Event]:
    """Return {person id: event} for the assignees who should hear of an event.

    Those who have already reported on an item for everybody hear only of its cancellation.
    """
    if not item.is_for_everybody or event is Event.CANCELLED:
        return dict.fromkeys(_list_assignee_ids(context, item), event)
    reported_ids = responses.load_answered(context, item).keys()
    owner_ids = list_owner_ids(context, item)
    owing_ids = [owner_id for owner_id in owner_ids if owner_id not in reported_ids]
    if event is Event.DONE:
        event = Event.CLOSED
    return dict.fromkeys(list_listed_ids(context, owing_ids), event)


def _build_message(context: Context, news: News, reader: Reader) -> Screen:
    """Return the message with this news, and once each reason for a cancellation in it."""
    reasons = []
    for event, item in news:
        if event is not Event.CANCELLED:
            continue
        cancellation = context.store.changes.find(Subject.of(item), Action.CANCELLED)
        if cancellation and cancellation.new_value not in reasons:
            reasons.append(cancellation.new_value)
    reason_lines = [Text.of("record-reason", reason=reason) for reason in reasons]
    return notices.news_notice(context, news, reason_lines, reader)


def _mark_notified(context: Context, item: ActionItem, stage: ActionItemStage) -> None:
    notified = replace(
        item.without_untold_move(),
        is_assignee_notified=not item.is_backdated,
        notified_stage=stage,
        notified_due=item.due,
    )
    if notified != item:
        context.store.action_items.update(notified)


def take_for_minutes(
    context: Context, meeting_id: int, *, is_reissue: bool = False
) -> dict[int, Text]:
    """Return {person id: the paragraph with their open items}, for the message with the minutes.

    The caller must send it: the items count as told.
    """
    for item in _list_open_of_meeting(context, meeting_id):
        if item.notified_stage is None:
            _mark_notified(context, item, item.stage(context.today))
    return describe_for_minutes(context, meeting_id, is_reissue=is_reissue)


def _list_open_of_meeting(context: Context, meeting_id: int) -> list[ActionItem]:
    of_meeting = context.store.action_items.list_for_meeting(meeting_id)
    return [item for item in of_meeting if item.is_open and not item.is_milestone]


def describe_for_minutes(
    context: Context, meeting_id: int, *, is_reissue: bool, person_id: int = 0
) -> dict[int, Text]:
    """Return the paragraphs of `take_for_minutes` as they are now, and mark nothing as told.

    Args:
        is_reissue: Whether they go with a later edition, when the items are no longer new.
        person_id: The only person whose paragraph is needed; 0 for all.
    """
    heading = Text("minutes-your-action-items") if is_reissue else None
    listings = context.store.listings.list_of_participants(person_id)
    by_person = defaultdict(list)
    for item in _list_open_of_meeting(context, meeting_id):
        for assignee_id in _select_assignee_ids(context, item, listings):
            by_person[assignee_id].append(item)
    return {
        assignee_id: notices.paragraph(Event.ASSIGNED, assigned_items, heading)
        for assignee_id, assigned_items in by_person.items()
    }


def tell_withdrawn(context: Context, item: ActionItem, *, is_deleted: bool) -> None:
    """Tell the assignees who knew of an open item that it was deleted or given to another."""
    if not (item.is_open and item.is_assignee_notified):
        return
    if is_deleted:
        first_line = Text("record-recalled-news")
        text = Text.of("news-deleted", due=item.notified_due)
        if item.is_milestone:
            text = Text.of("news-milestone-deleted", due=item.notified_due)
    else:
        first_line = Text("news-reassigned-title")
        text = Text("news-reassigned")
    heading = Heading(Capitalised(item.text), eyebrow=first_line)
    notice = screen(ChatOnly(first_line), heading, text).marked(Marker.MILESTONE)
    about = ROADMAP if is_deleted else item
    assignees = Audience(person_ids=_list_assignee_ids(context, item))
    context.notify_all(
        context.store.copies.list_addressees(assignees),
        notice,
        kind=WITHDRAWN,
        key=context.app.new_ref(),
        about=about,
        exclude_id=context.actor_id,
    )
