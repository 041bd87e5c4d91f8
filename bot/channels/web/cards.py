"""Finds the screen at a path, and loads the sections and the name of the way back with it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from urllib.parse import urlencode

from bot.channels.web import urls
from bot.channels.web.navigation import Viewer, is_waiting_applicant, load_viewer
from bot.features.home.callbacks import ShowDashboard, ShowMenu
from bot.framework import acting
from bot.framework.callbacks import CallbackCodec
from bot.framework.feature import Command
from bot.framework.i18n import Language, html_to_plain_text
from bot.framework.menu import find_tab, name_tab_page
from bot.framework.permissions import Permission
from bot.framework.policies import decode_and_authorise
from bot.framework.rendered import RenderedButton, RenderedScreen
from bot.framework.rendering import Viewport
from bot.framework.request import Request
from bot.framework.screen import ButtonKind, LazyFile, Screen, Section, TextFile, TextInput, Value
from bot.runtime.inbound.events import IncomingUpdate
from bot.runtime.inbound.router import Router
from storage.database import suppress_write_attempt

ROWS_PER_PAGE = 50
MAX_ROW_QUERY_CHARS = 200


@dataclass(frozen=True)
class PageCard:
    """A screen as part of a page."""

    rendered: RenderedScreen
    path: str = ""
    """Where the screen is shown by itself. Its `file` is at /paper<path>."""
    file: TextFile | LazyFile | None = None
    query: str = ""
    """The text in the search box."""
    anchor: str = ""
    """The HTML id of a section; "" for the page's main card."""
    sections: tuple[PageCard, ...] = ()
    text_input: TextInput | None = None
    field_targets: tuple[str, ...] = ()
    """The encoded target of `text_input` if the page has a field for it; otherwise none."""
    row_query: str = ""
    """The text in the search field of its table."""
    is_excerpt: bool = False
    """Whether it is a section that shows only its first rows; see `Section.max_rows`."""
    section_data: str = ""
    """The callback data of the button that this section replaces."""
    parent_title: str = ""
    """The title of the page that the first Back button leads to, in plain text."""
    task_count: int | None = None
    """See `Screen.task_count`."""
    edit_link: str = ""
    """Followed by a cell's anchor, it leads to this page with that cell's editor: "?page=2&edit=".

    It is "" if the page is not loaded from an address. All its cells then have their editors.
    """
    edited_anchor: str = ""
    """The anchor of the table's cell whose editor was asked for."""

    @property
    def targets(self) -> set[str]:
        """The callback data and URLs that this card and its sections already show or offer."""
        targets = {button.target for button in self.rendered.actions}
        targets.add(self.rendered.source)
        for section in self.sections:
            targets |= section.targets
        return targets

    @property
    def is_saved_with_page(self) -> bool:
        """Whether it has a field that every action of the page submits, even as a section."""
        return self.text_input is not None and self.text_input.is_saved_with_page

    @property
    def is_only_file(self) -> bool:
        """Whether it is one file with the line that names it, so that its address is a download."""
        rendered = self.rendered
        file_count = len(rendered.files) + bool(self.file)
        has_only_text = all(block.kind == "text" for block in rendered.blocks)
        has_no_action = all(button.kind == ButtonKind.BACK for button in rendered.actions)
        return file_count == 1 and has_only_text and has_no_action and not rendered.source

    @property
    def download_path(self) -> str:
        """Where its generated file is, if the card exists to deliver that; otherwise ""."""
        if self.file is None or self.rendered.source:
            return ""
        return urls.GENERATED_FILE_PATH + self.path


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
    if request.has_permission(Permission.USE_OWN_DATA):
        return f"{urls.CALLBACK_PATH}{ShowDashboard.TAG}"
    return f"{urls.COMMAND_PATH}start"


def load_card(request: Request, path: str, query: Mapping[str, str]) -> PageCard:
    """Render the screen at a path with the sections that the user may see; see `load_screen`.

    The parameters `page` and `find` apply to the section named by `in`, or else to the main card.
    `edit` names the cell of a table that comes with its editor.
    """
    request = replace(request, query=query.get("q", "").strip())
    screen = load_screen(request, path)
    place = dict(query)
    edited_anchor = place.pop("edit", "")
    edit_link = "?" + urlencode(place | {"edit": ""})
    card = PageCard(RenderedScreen(""), path, edit_link=edit_link, edited_anchor=edited_anchor)
    card = _render_card(request, screen, card, query)
    if screen.source:
        card = replace(card, parent_title=_load_parent_title(request, card.rendered))

    codec = request.app.renderer.codec
    row_limits = {}
    for block in screen.for_page().flat_blocks:
        if isinstance(block, Section):
            row_limits[codec.encode(block.callback)] = block.max_rows
    for button in card.rendered.actions:
        data = button.data
        if button.kind != ButtonKind.SECTION and data not in row_limits:
            continue
        section_screen = Router(request.app).refresh_screen(request, data)
        if section_screen is None or not section_screen.blocks:
            continue
        section = PageCard(
            RenderedScreen(""),
            urls.to_path(codec, data),
            anchor=urls.to_anchor(codec, data),
            section_data=data,
        )
        section = _render_card(request, section_screen, section, query, row_limits.get(data))
        section = replace(section, rendered=_without_repeats(section.rendered, card.targets))
        card = _without_caption_link(card, section)
        card = replace(card, sections=(*card.sections, section))
    return card


def load_page(request: Request, path: str, query: Mapping[str, str]) -> tuple[Viewer, PageCard]:
    """Load a card and the frame around it."""
    card = load_card(request, path, query)
    return load_card_viewer(request, card), card


def load_card_viewer(request: Request, card: PageCard) -> Viewer:
    files = list(card.rendered.files)
    for section in card.sections:
        files += section.rendered.files
    data = card.rendered.source or urls.to_callback_data(request.app.renderer.codec, card.path)
    way_back = find_way_back(card.rendered)
    return load_viewer(
        request,
        callback_data=data,
        files=files,
        parent_data=way_back.data if way_back else "",
        task_count=card.task_count,
    )


def _render_card(
    request: Request,
    screen: Screen,
    card: PageCard,
    query: Mapping[str, str],
    max_rows: int | None = None,
) -> PageCard:
    """Fill in a card that has only its address."""
    viewport = Viewport(rows_per_page=max_rows or ROWS_PER_PAGE)
    if query.get("in", "") == card.anchor:
        row_query = query.get("find", "").strip()[:MAX_ROW_QUERY_CHARS]
        viewport = replace(viewport, page=page_index(query), query=row_query)
    if screen.text_input and screen.text_input.label:
        target = request.app.renderer.codec.encode(screen.text_input.target)
        card = replace(card, text_input=screen.text_input, field_targets=(target,))
    return replace(
        card,
        rendered=request.render(screen, Language(screen.language or request.language), viewport),
        file=screen.file,
        query=request.query,
        row_query=viewport.query,
        is_excerpt=max_rows is not None,
        task_count=screen.task_count,
    )


def _without_caption_link(card: PageCard, section: PageCard) -> PageCard:
    """Remove the page's loose button that a section has beside its caption."""
    heading = section.rendered.heading
    if heading is None:
        return card
    loose_targets = {button.target for button in card.rendered.actions if not button.is_in_block}
    repeats = loose_targets & {button.target for button in heading.buttons}
    return replace(card, rendered=card.rendered.without_actions(repeats))


def _without_repeats(section: RenderedScreen, shown_targets: set[str]) -> RenderedScreen:
    """Remove a section's loose buttons that the page has already, and its own navigation."""
    repeats = set()
    for button in section.actions:
        is_navigation = button.kind in {ButtonKind.BACK, ButtonKind.TAB, ButtonKind.SECTION}
        if not button.is_in_block and (is_navigation or button.target in shown_targets):
            repeats.add(button.target)
    return section.without_actions(repeats)


def find_way_back(rendered: RenderedScreen) -> RenderedButton | None:
    """Return the first Back button that leads elsewhere than to the menu."""
    for button in rendered.actions:
        if button.kind == ButtonKind.BACK and button.data != ShowMenu.TAG:
            return button
    return None


def _load_parent_title(request: Request, rendered: RenderedScreen) -> str:
    """Name the page that a screen's way back leads to; "" if it has none, or no title."""
    back = find_way_back(rendered)
    if back is None:
        return ""
    parent = request.app.renderer.codec.find(back.data)
    if parent is None or not request.app.routes[type(parent)].is_read_only:
        return ""
    title: Value = None
    if tab := find_tab(request, type(parent)):  # a long list need not be loaded for its name
        title = name_tab_page(request, tab)
    else:
        with suppress_write_attempt(request.store):
            parent_screen = Router(request.app).refresh_screen(request, back.data)
            if parent_screen and parent_screen.heading:
                title = parent_screen.heading.text
    return html_to_plain_text(request.app.renderer.translator.to_html(title, request.language))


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


def without_offered(card: PageCard, offered: RenderedButton) -> PageCard:
    """Remove the button that the page offers separately, unless it is one of several options."""
    if offered.kind == ButtonKind.OPTION:
        return card
    return replace(card, rendered=card.rendered.without_actions([offered.data]))


def page_index(query: Mapping[str, str]) -> int:
    """Convert the parameter `page`, counted from 1, to an index; 0 if it is missing or invalid."""
    number = query.get("page", "")[:4]
    if not number.isdecimal():
        return 0
    return max(int(number) - 1, 0)
