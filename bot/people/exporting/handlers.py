"""Organisers take the register away as Excel; what they change there can be loaded again."""

from __future__ import annotations

from functools import partial

from bot.home.desk.views import in_order
from bot.papers.table import Table
from bot.people.exporting import views
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import Feature, MenuEntry, Route
from bot.ui.presses import Press
from bot.ui.request import Occasion, Request
from bot.ui.screen import Screen
from bot.ui.texts import Language


def list_tables(request: Request, _press: Press) -> Screen:
    return views.tables([*request.house.features.exports])


def take_table(request: Request, press: views.TakeTable) -> Screen:
    make = request.house.features.exports.get(press.name)
    if make is None:
        raise Refusal("table-none-such")
    return views.drawn(make(request, request.language))


def participants(occasion: Occasion, language: Language) -> Table:
    return _of_present(occasion, language, views.participants)


def representatives(occasion: Occasion, language: Language) -> Table:
    return _of_present(occasion, language, views.representatives)


def tasks(occasion: Occasion, language: Language) -> Table:
    """Return what every story says that it awaits from an organisation."""
    organisations, sources = (
        occasion.store.organisations,
        occasion.house.features.organisation_tasks,
    )
    found = [
        (each, row)
        for each in organisations.list_all()
        if each.is_confirmed
        for row in in_order([row for source in sources for row in source(occasion, each.id)])
    ]
    return views.tasks(
        found, organisations.list_people(), _say(occasion, language), occasion.local_now
    )


def _of_present(occasion: Occasion, language: Language, make: views.Make) -> Table:
    organisations = occasion.store.organisations
    present = [each for each in organisations.list_all() if each.is_confirmed]
    return make(present, organisations.list_people(), _say(occasion, language), occasion.local_now)


def _say(occasion: Occasion, language: Language) -> views.Say:
    return partial(occasion.house.voice.texts.plain, language=language)


FEATURE = Feature(
    routes=(
        Route(views.OpenTables, list_tables, Action.KEEP_REGISTER),
        Route(views.TakeTable, take_table, Action.KEEP_REGISTER),
    ),
    menu=(MenuEntry("menu-tables", views.OpenTables(), Action.KEEP_REGISTER, 7),),
    exports={"participants": participants, "representatives": representatives, "tasks": tasks},
)
