"""Finds the screen at a path and lays it out as cards: its own and one for each section."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from bot.channels.web import urls
from bot.channels.web.navigation import is_waiting_applicant
from bot.features.home.callbacks import ShowDashboard
from bot.framework import acting
from bot.framework.callbacks import CallbackCodec
from bot.framework.feature import Command
from bot.framework.i18n import Language
from bot.framework.permissions import Permission
from bot.framework.policies import decode_and_authorise
from bot.framework.rendered import RenderedButton, RenderedScreen
from bot.framework.rendering import Viewport
from bot.framework.request import Request
from bot.framework.screen import ButtonKind, LazyFile, Screen, TextFile, TextInput
from bot.runtime.inbound.events import IncomingUpdate
from bot.runtime.inbound.router import Router

ROWS_PER_PAGE = 50
MIN_LONG_LIST_ROWS = 10


@dataclass(frozen=True)
class Card:
    """A screen as part of a page."""

    rendered: RenderedScreen
    path: str = ""
    """Where the screen is shown by itself. Its `file` is at /paper<path>."""
    file: TextFile | LazyFile | None = None
    query: str = ""
    """The text in the search box."""
    anchor: str = ""
    """The HTML id of a section; "" for the page's main card."""
    sections: tuple[Card, ...] = ()
    text_input: TextInput | None = None

    @property
    def has_long_list(self) -> bool:
        """Whether the card can be reopened by itself, and has a list of many rows or pages."""
        rendered = self.rendered
        if not rendered.source:
            return False
        row_count = sum(len(block.rows) for block in rendered.blocks if block.kind == "table")
        return row_count >= MIN_LONG_LIST_ROWS or rendered.page_count > 1

    @property
    def targets(self) -> set[str]:
        """The callback data and URLs that this card and its sections already show or offer."""
        targets = {button.data or button.url for button in self.rendered.actions}
        targets.add(self.rendered.source)
        for section in self.sections:
            targets |= section.targets
        return targets


def load_screen(request: Request, path: str) -> Screen:
    """Return the current screen at a path, without performing the action that it may name.

    Raises:
        Refusal: If there is no such page, or the user may not see it.
        ReadOnlyError: If the handler tries to write.
    """
    if path == "/":
        path = _home_path(request)
    if path.startswith(urls.COMMAND_PATH):
        command = Command(*path.removeprefix(urls.COMMAND_PATH).split("/", 1))
        incoming = IncomingUpdate(0, 0, request.sender, command, is_from_web=True)
        return Router(request.app).route(request, incoming, None, is_new=False) or Screen(())
    callback = decode_and_authorise(
        request, urls.to_callback_data(request.app.renderer.codec, path)
    )
    return request.app.routes[type(callback)].read_only_handler(request, callback)


def _home_path(request: Request) -> str:
    if is_waiting_applicant(request):
        return "/applications"
    if request.has_permission(Permission.READ):
        return f"{urls.CALLBACK_PATH}{ShowDashboard.TAG}"
    return f"{urls.COMMAND_PATH}start"


def load_card(request: Request, path: str, query: Mapping[str, str]) -> Card:
    """Render the screen at a path with the sections that the user may see; see `load_screen`.

    The parameter `page` applies to the section named by `in`, or else to the main card.
    """
    request = replace(request, query=query.get("q", "").strip())

    def render(screen: Screen, path: str, anchor: str = "") -> Card:
        is_paged_card = query.get("in", "") == anchor
        page = page_index(query) if is_paged_card else 0
        viewport = Viewport(page, ROWS_PER_PAGE)
        rendered = request.render(screen, Language(screen.language or request.language), viewport)
        return Card(
            rendered, path, screen.file, request.query, anchor, text_input=screen.text_input
        )

    codec = request.app.renderer.codec
    card = render(load_screen(request, path), path)
    links = [button.data for button in card.rendered.actions if button.kind == ButtonKind.SECTION]
    for data in links:
        if screen := Router(request.app).refresh_screen(request, data):
            section = render(screen, urls.to_path(codec, data), urls.to_anchor(codec, data))
            section = replace(section, rendered=without_actions(section.rendered, card.targets))
            card = replace(card, sections=(*card.sections, section))
    return replace(card, rendered=without_actions(card.rendered, links))


def without_actions(rendered: RenderedScreen, targets: Collection[str]) -> RenderedScreen:
    """Remove the actions whose callback data or URL is among `targets`."""
    remaining = (
        button for button in rendered.actions if (button.data or button.url) not in targets
    )
    return replace(rendered, actions=tuple(remaining))


def find_linked_button(
    codec: CallbackCodec, buttons: Sequence[RenderedButton], data: str
) -> RenderedButton | None:
    """Return the button of a page that does what a notice's button with this data does.

    A notice suits all its recipients, so its button may leave open the organisation that the
    page's button names. If the page has one for each of several organisations, none is returned.
    """
    linked = codec.find(data)
    if linked is None:
        return None
    is_organisation_open = getattr(linked, acting.FIELD, None) == 0
    matches = {}
    for button in buttons:
        offered = codec.find(button.data)
        if not isinstance(offered, type(linked)):
            continue
        comparable = offered
        if is_organisation_open:
            comparable = replace(offered, **{acting.FIELD: 0})
        if comparable == linked:
            matches[offered] = button
    if len(matches) == 1:
        (only_button,) = matches.values()
        return only_button
    return matches.get(linked)


def without_offered(card: Card, offered: RenderedButton) -> Card:
    """Remove the button that the page offers separately, unless it is one of several options."""
    remaining = []
    for button in card.rendered.actions:
        if button.kind == ButtonKind.OPTION or button.data != offered.data:
            remaining.append(button)
    return replace(card, rendered=replace(card.rendered, actions=tuple(remaining)))


def page_index(query: Mapping[str, str]) -> int:
    """Convert the parameter `page`, counted from 1, to an index; 0 if it is missing or invalid."""
    number = query.get("page", "")[:4]
    if not number.isdecimal():
        return 0
    return max(int(number) - 1, 0)
