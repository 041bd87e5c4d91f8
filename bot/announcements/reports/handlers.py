"""Who got an announcement, and who has not."""

from __future__ import annotations

from functools import partial

from bot.announcements.audiences.rules import MOST_ORGANISATIONS
from bot.announcements.card.rules import Announcement, State
from bot.announcements.reports import due_work, rules, views
from bot.announcements.writing.views import OfAnnouncement, named
from bot.papers.table import Table
from bot.people.silent.handlers import show_silent
from bot.ui.access import Action
from bot.ui.awaited import Matter
from bot.ui.feature import Audience, Feature, Route, always
from bot.ui.request import Occasion, Request
from bot.ui.screen import Screen, Text
from bot.ui.texts import Language
from bot.ui.typed.written import for_a_letter

LATEST, OFFERED = 30, 5


def open_report(request: Request, press: views.OpenReport) -> Screen:
    """Show what became of it by organisation."""
    announcement = request.store.announcements.get(press.announcement_id)
    many, skipped = views.LINES + 1, press.page * views.LINES
    found = request.store.announcements.list_progress(announcement.id, many=many, skipped=skipped)
    return views.by_organisation(announcement, found, page=press.page)


def open_silent(request: Request, press: OfAnnouncement) -> Screen:
    """Show those who have not got it, or have not acknowledged it."""
    return show_silent(request, Matter.ANNOUNCEMENT, press.announcement_id)


def list_holders(request: Request, press: views.OpenHolders) -> Screen:
    """List those who keep a text that was taken back or corrected."""
    announcement, many = _get_sent(request, press), views.LINES + 1
    skipped = press.page * views.LINES
    found = request.store.reports.list_holders(announcement.id, many=many, skipped=skipped)
    return views.holders(announcement, found, page=press.page)


def take_table(request: Request, press: views.TakeTable) -> Screen:
    """Give all copies as a table, in the language of whoever asks."""
    announcement = _get_sent(request, press)
    copies = request.store.reports.list_copies(announcement)
    say = partial(request.house.voice.texts.plain, language=request.language)
    return views.table(announcement, copies, say=say, now=request.local_now)


def tabulate(occasion: Occasion, language: Language) -> Table:
    """Return all copies of the latest announcements that were sent."""
    store, say = occasion.store, partial(occasion.house.voice.texts.plain, language=language)
    latest = store.announcements.list_all(many=LATEST)
    sent = [each for each in latest if each.state in {State.SENT, State.WITHDRAWN}]
    found = [(each, store.reports.list_copies(each)) for each in sent[:OFFERED]]
    return views.table_of_all(found, say, occasion.local_now)


def take_letter(request: Request, press: views.TakeLetter) -> Screen:
    """Give the words of an announcement, to be sent by mail."""
    announcement = request.store.announcements.get(press.announcement_id)
    return views.letter(announcement, for_a_letter(announcement.html))


def _get_sent(request: Request, press: OfAnnouncement) -> Announcement:
    announcement = request.store.announcements.get(press.announcement_id)
    rules.check_was_sent(announcement)
    return announcement


def list_sent(request: Request, *, asking_only: bool = False) -> list[tuple[int, Text]]:
    """Return the latest that were sent, or only those of them that ask to be acknowledged."""
    sent = [
        announcement
        for announcement in request.store.announcements.list_all(many=LATEST)
        if announcement.state is State.SENT
        and (announcement.asks_acknowledgement or not asking_only)
    ]
    return [(announcement.id, named(announcement)) for announcement in sent[:OFFERED]]


def name_unreached(occasion: Occasion, announcement_id: int) -> list[int]:
    """Return the organisations none of whose people has got it."""
    announcement = occasion.store.announcements.get(announcement_id)
    found = occasion.store.reports.list_unreached(announcement, many=MOST_ORGANISATIONS)
    return [each.organisation_id for each in found]


FEATURE = Feature(
    routes=(
        Route(views.OpenReport, open_report, Action.ANNOUNCE),
        Route(views.OpenUnreached, open_silent, Action.ANNOUNCE),
        Route(views.OpenHolders, list_holders, Action.ANNOUNCE),
        Route(views.OpenTelling, open_silent, Action.ANNOUNCE),
        Route(views.NoteTold, open_silent, Action.ANNOUNCE),
        Route(views.TakeTable, take_table, Action.ANNOUNCE),
        Route(views.TakeLetter, take_letter, Action.ANNOUNCE),
    ),
    jobs={"announcement report": due_work.report},
    audiences=(Audience("unreached", list_sent, name_unreached),),
    before_send={"announcement report": always},
    exports={"deliveries": tabulate},
)
