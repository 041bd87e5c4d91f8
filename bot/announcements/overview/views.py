"""The list of announcements and the staff's card of one announcement."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from bot.announcements import callbacks
from bot.announcements.composing import views as composing_views
from bot.announcements.composing.rules import Reach
from bot.announcements.corrections import views as corrections
from bot.announcements.delivery_status import views as delivery_status_views
from bot.announcements.delivery_status.rules import Holder
from bot.announcements.group_chats.views import posts_button
from bot.announcements.overview.rules import Announcement, State
from bot.announcements.sending import views as sending
from bot.announcements.sending.rules import Progress
from bot.home.menu.views import menu_button
from bot.ui.screen import Button, Screen, Text, pages, screen

PAGE = 8


def announcements(found: Sequence[Announcement], *, page: int) -> Screen:
    """Return one page of the list; an item beyond PAGE_SIZE signals a next page."""
    rows = [
        [Button(composing_views.named(each), callbacks.OpenCard(each.id))] for each in found[:PAGE]
    ]
    turn = pages(page, is_more=len(found) > PAGE, to=callbacks.OpenList)
    text = Text("announcements-list" if found else "announcements-none")
    new = [Button(Text("announcements-compose"), callbacks.Compose())]
    return screen(text, buttons=[new, *rows, turn, [menu_button()]])


def card(
    announcement: Announcement,
    outlook: Reach | Progress,
    holders: Sequence[Holder],
    *,
    now: datetime,
) -> Screen:
    """Return the staff's card: the audience before sending, delivery progress after.

    `now` must be in the cluster's time zone.
    """
    if isinstance(outlook, Reach):
        return _unsent(announcement, outlook, now)
    return _campaign(announcement, outlook, holders, now)


def _unsent(announcement: Announcement, reach: Reach, now: datetime) -> Screen:
    if announcement.audience is None:
        text = Text.of("announcements-composed", number=announcement.number)
        first = [[composing_views.ask_button(announcement)]]
        return screen(text, buttons=[*first, *_changing(announcement), _back()])
    lines = [
        _heading(announcement, now),
        composing_views.scope(announcement),
        *composing_views.reached(announcement, reach),
        *composing_views.lines(announcement, reach, now),
    ]
    send = sending.buttons(announcement, now)
    return screen(*lines, buttons=[*send, *_changing(announcement), _back()])


def _heading(announcement: Announcement, now: datetime) -> Text:
    """Return the state and its time; a held announcement dates from the end of quiet hours."""
    state = "draft" if announcement.state is State.COMPOSED else announcement.state
    opens_at = announcement.opens_at
    has_waited = opens_at is not None and opens_at <= now
    at = announcement.due_at or (opens_at if has_waited else announcement.sent_at)
    return Text.of(f"announcements-{state}", number=announcement.number, at=at)


def _changing(announcement: Announcement) -> list[list[Button]]:
    show = Button(Text("announcements-show"), callbacks.Preview(announcement.id))
    test = [Button(Text("writing-test"), callbacks.TryOut(announcement.id))]
    if announcement.state is State.PLANNED:
        rewrite = Button(Text("writing-rewrite"), callbacks.Rewrite(announcement.id))
        return [[show, rewrite], [sending.unplan_button(announcement)], test]
    return [
        [composing_views.ask_button(announcement), show] if announcement.audience else [show],
        composing_views.choices(announcement),
        test,
        delivery_status_views.choice(announcement),
        [posts_button(announcement)],
        [Button(Text("writing-drop"), callbacks.Drop(announcement.id))],
    ]


def _campaign(
    announcement: Announcement, progress: Progress, holders: Sequence[Holder], now: datetime
) -> Screen:
    """Return the card, which is live while deliveries or acknowledgements are pending."""
    waits = composing_views.is_waiting(announcement, progress, now)
    heading = Text.of("importance-waits", number=announcement.number, at=announcement.opens_at)
    is_moving = progress.waiting or progress.taken.waiting or progress.corrected.waiting
    refresh = Button(Text("announcements-refresh"), callbacks.OpenCard(announcement.id))
    show = Button(Text("announcements-show"), callbacks.Preview(announcement.id))
    return screen(
        heading if waits else _heading(announcement, now),
        *sending.lines(announcement),
        *corrections.lines(announcement, progress.corrected),
        *corrections.lines_withdrawals(announcement, progress.taken),
        *delivery_status_views.holder_lines(holders),
        composing_views.scope(announcement),
        _told(announcement, progress, now, waits=waits),
        buttons=[
            [refresh] if is_moving and not waits else [],
            sending.buttons_pauses(announcement, progress),
            delivery_status_views.holders_button(announcement, holders),
            [
                delivery_status_views.by_organisation_button(announcement),
                *delivery_status_views.look(announcement),
            ],
            corrections.buttons(announcement),
            [show, *corrections.buttons_withdrawals(announcement)],
            _back(),
        ],
        live=callbacks.OpenCard(announcement.id)
        if is_moving or _is_awaited(announcement, progress)
        else None,
    )


def _told(announcement: Announcement, progress: Progress, now: datetime, *, waits: bool) -> Text:
    counted = [
        *sending.counted(announcement, progress, waits=waits),
        *delivery_status_views.counted(announcement, progress),
    ]
    if not waits:
        counted = [*sending.bar(progress), *counted, *sending.end(announcement, progress, now)]
    return Text.of("lines", lines=tuple(counted))


def _is_awaited(announcement: Announcement, progress: Progress) -> bool:
    return announcement.state is State.SENT and progress.informed < progress.organisations


def _back() -> list[Button]:
    return [Button(Text("announcements-back"), callbacks.OpenList(0)), menu_button()]
