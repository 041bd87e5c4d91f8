"""Renders the Jinja templates of the web interface."""

from __future__ import annotations

from dataclasses import replace
from functools import cached_property, partial
from hashlib import sha256
from pathlib import Path
from typing import TYPE_CHECKING, TypeVar

from jinja2 import Environment, FileSystemLoader
from starlette.responses import HTMLResponse, Response

from bot.ballots.callbacks import Cast
from bot.channels.web import navigation
from bot.channels.web.files import is_picture
from bot.channels.web.form_fields import STEPS, told_about
from bot.channels.web.markup import as_page, listed, parted
from bot.home.callbacks import OpenDesk, OpenMenu
from bot.ui.forms.views import Send
from bot.ui.i18n import Language, guessed, with_links
from bot.ui.request import Sender
from bot.ui.screen import Text
from storage.database import WouldWrite

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from markupsafe import Markup
    from starlette.requests import Request as Browsed

    from bot.channels.web.auth import Authenticator, Visitor
    from bot.channels.web.embedding import Place
    from bot.channels.web.navigation import Member
    from bot.channels.web.screen_cache import Sheet
    from bot.core.inbound.dispatch import Dispatch
    from bot.core.inbound.throttling import Flood
    from bot.ui.app_context import AppContext
    from bot.ui.rendering import Rendered
    from bot.ui.request import Request

HERE = Path(__file__).parent
FINAL = {Send.TAG, Cast.TAG}
"""Callbacks whose buttons are highlighted as the main action."""

T = TypeVar("T")


class Pages:
    """Loads the data for a page, read-only, and renders it."""

    def __init__(
        self,
        dispatch: Dispatch,
        app_context: AppContext,
        door: Authenticator,
        place: Place,
        *,
        flood: Flood,
    ) -> None:
        self._dispatch = dispatch
        self.house = app_context
        self._door = door
        self.place = place
        self._flood = flood

    @cached_property
    def _templates(self) -> Environment:
        return Environment(
            loader=FileSystemLoader(HERE / "templates"),
            autoescape=True,
            trim_blocks=True,
            lstrip_blocks=True,
        )

    async def sheet(
        self, asked: Browsed, visitor: Visitor, shown: Sheet, *, again: Mapping[str, str] = {}
    ) -> Response:
        """Render a screen as a page, with an input if it shows the open form's current step.

        With `confirm_fields`, renders a confirmation form that posts them instead. A screen reached
        through a link to a state-changing button says that the button still has to be pressed.
        """
        member = await self._look(
            asked, visitor, lambda request: navigation.member(request, shown.at, shown.files)
        )
        question = member.asked if member.asked and member.asked.is_shown_by(shown.words) else None
        if question:
            question = replace(question, about=await self._about(asked, visitor))
        title, words = parted(shown.words.replace(question.copied, "") if question else shown.words)
        if question and title == question.place:
            title, words = parted(words)
        given = {"shown": shown, "again": again, "title": title}
        acts = shown.at and not self._dispatch.only_shows(shown.at)
        given["waits"] = (
            navigation.label_of(shown.buttons, shown.at) if acts and shown.is_link else ""
        )
        given["said"] = listed(words, () if question else shown.buttons)
        return self.around(visitor, member, "sheet.html", question=question, **given)

    async def _about(self, asked: Browsed, visitor: Visitor) -> str:
        """Return the card of the form's subject; "" if rendering it would need a write."""
        try:
            return await self._look(asked, visitor, told_about)
        except WouldWrite:
            return ""

    async def home(
        self, asked: Browsed, visitor: Visitor, *, alert: Callable[[], str]
    ) -> Response | None:
        """Render the user's task list; None, without calling `pop_alert`, if not permitted."""
        desk = self.house.renderer.codec.encode(OpenDesk())

        def unit(request: Request) -> tuple[Member, list[navigation.Task]]:
            member = navigation.member(request, desk)
            return member, navigation.tasks(request) if member.has_desk else []

        member, tasks = await self._look(asked, visitor, unit)
        if not member.has_desk:
            return None
        title = self.say("page-desk", member.language)
        return self.around(visitor, member, "home.html", tasks=tasks, title=title, alert=alert())

    async def awaits_decision(self, asked: Browsed, visitor: Visitor) -> bool:
        """Return whether the user is an applicant, not a member or staff, and has no tasks."""
        return await self._look(asked, visitor, navigation.awaits_decision)

    async def notices(self, asked: Browsed, visitor: Visitor, number: int) -> Response:
        """Render one page, counted from 0, of the messages sent to the user."""
        many, skipped = navigation.ON_PAGE + 1, number * navigation.ON_PAGE

        def unit(request: Request) -> tuple[Member, list[navigation.Told]]:
            member = navigation.member(request, navigation.NOTICES)
            is_known = member.is_known
            told = navigation.notices(request, many=many, skipped=skipped) if is_known else []
            names = navigation.named(request, navigation.files_of(told))
            return replace(member, notices=(), files=names), told

        member, found = await self._look(asked, visitor, unit)
        given = {
            "title": self.say("page-notices", member.language),
            "number": number,
            "is_alone": True,
        }
        given |= {"notices": found[: navigation.ON_PAGE], "is_more": len(found) == many}
        return self.around(visitor, member, "notices.html", **given)

    def around(self, visitor: Visitor, member: Member, template: str, **given: object) -> Response:
        """Render a template that has the menu and sidebar, with a new CSRF token.

        Also exempts the first button press on this page from throttling.
        """
        token = self._door.page_token(visitor)
        self._flood.showed(browser_number(visitor), page_number(token))
        return self.draw(
            template,
            member.language,
            member=member,
            token=token,
            file=partial(self._door.sign_file, visitor),
            is_picture=is_picture,
            only_shows=self._dispatch.only_shows,
            is_step=lambda data: data.partition(":")[0] in STEPS,
            is_sending=lambda data: data.lstrip("=").partition(":")[0] in FINAL,
            mini_app=self.house.mini_app,
            menu=self.house.renderer.codec.encode(OpenMenu()),
            **given,
        )

    async def told(self, visitor: Visitor, asked: Browsed, data: str) -> Rendered | None:
        """Return the user's newest recent notice that still has this button, or None."""
        return await self._look(asked, visitor, lambda request: navigation.find_told(request, data))

    async def member(self, visitor: Visitor, asked: Browsed) -> Member:
        """Return a Viewer with only the person id and language filled in."""
        return await self._look(asked, visitor, navigation.stranger)

    async def surrounded(self, visitor: Visitor, asked: Browsed, at: str) -> Member:
        """Load the user's menu, notices and open form for the screen of `callback_data`."""
        return await self._look(asked, visitor, lambda request: navigation.member(request, at))

    async def _look(self, asked: Browsed, visitor: Visitor, unit: Callable[[Request], T]) -> T:
        sender = Sender(visitor.address, "", asked.headers.get("accept-language", ""))
        return await self._dispatch.look_into(sender, unit)

    def spoken(self, asked: Browsed) -> Language:
        """Choose the language from Accept-Language, falling back to the cluster's default."""
        return guessed(asked.headers.get("accept-language", ""), self.house.default_language)

    def say(self, key: str, language: Language, **values: object) -> str:
        """Return the locale message `key`, filled with `values`, as plain text."""
        return self.house.renderer.texts.plain(Text.of(key, **values), language)

    def draw(self, template: str, language: Language, **given: object) -> Response:
        """Render a template with the translation helpers and add the security headers."""
        texts, place = self.house.renderer.texts, self.place
        say = texts.wording(language)

        def written(words: str) -> Markup:
            return as_page(words, more=say("page-read-more"), path=place.path)

        page = with_links(
            self._templates.get_template(template).render(
                cluster=self.house.cluster_name,
                language=language,
                say=say,
                moment=lambda at: texts.moment(at, language),
                parted=parted,
                written=written,
                base=place.path,
                is_framed=place.is_framed,
                **given,
            )
        )
        return HTMLResponse(page, headers=place.headers)


def page_number(token: str) -> int:
    """Hash a page's CSRF token into a number that the core uses as its message id."""
    return int.from_bytes(sha256(token.encode()).digest()[:6])


def browser_number(visitor: Visitor) -> int:
    """Hash the session key into a number that the core uses as the browser's chat id."""
    return int.from_bytes(sha256(visitor.key.encode()).digest()[:6])
