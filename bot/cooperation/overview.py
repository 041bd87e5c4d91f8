"""The start screen of the cooperation section."""

from __future__ import annotations

from bot.cooperation import callbacks
from bot.cooperation.connectedness.handlers import show_connectedness
from bot.cooperation.links.handlers import list_own_buttons, show_links_by_id
from bot.cooperation.needs.handlers import show_board
from bot.cooperation.projects.handlers import show_projects
from bot.home.menu.views import menu_button
from bot.ui.feature import Answer, Feature, Handler, MenuEntry, Route
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Heading, Row, Screen, Table, Text, screen


def show_cooperation(request: Request, _trigger: object) -> Screen:
    store = request.store
    links = Text.of("cooperation-links", count=store.links.count_confirmed())
    needs = Text.of("cooperation-needs", count=len(store.needs.list_all()))
    projects = Text.of("cooperation-projects", count=len(store.projects.list_all()))
    sections = [
        Row(Text("connectedness-title"), [links], callbacks.ShowConnectedness()),
        Row(Text("needs"), [needs], callbacks.ShowNeeds()),
        Row(Text("projects"), [projects], callbacks.ShowProjects()),
    ]
    add_buttons = list_own_buttons(request, "links-add", callbacks.ChooseLinkPartner)
    return screen(
        Heading(Text("menu-cooperation")),
        Table(sections, lambda row: row),
        buttons=[
            add_buttons[0].as_primary() if add_buttons else None,
            *add_buttons[1:],
            *list_own_buttons(request, "links-own", callbacks.ShowLinks),
            menu_button(),
        ],
        source=callbacks.ShowCooperation(),
    )


def _answer_about_links(request: Request, _text: str) -> Screen:
    own_ids = request.list_acting_ids()
    if len(own_ids) == 1:
        return show_links_by_id(request, own_ids[0])
    return show_connectedness(request, None)


def _answer_to(name: str, show: Handler) -> Answer:
    """Match only a whole text: these words are also common in others, such as «в связи с»."""
    return Answer(rf"^(?:наши |our )?(?:{name})\W*$", Permission.READ, show)


FEATURE = Feature(
    routes=(
        Route("cooperation", show_cooperation, Permission.READ),
        Route(callbacks.ShowCooperation, show_cooperation, Permission.READ),
    ),
    answers=(
        _answer_to("кооперация|cooperation", show_cooperation),
        _answer_to("связи|links", _answer_about_links),
        _answer_to("связанность(?: кластера)?|connectedness", show_connectedness),
        _answer_to("потребности|needs", show_board),
        _answer_to("(?:совместные )?проекты|(?:joint )?projects", show_projects),
    ),
    menu=(MenuEntry("menu-cooperation", callbacks.ShowCooperation(), Permission.READ, 6),),
)
