"""Draws pages: a screen in the middle, the menu and what the person was sent beside it."""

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
"""What a person came for: these buttons lead the eye."""

T = TypeVar("T")


class Pages:
    """Draws what one browser sees."""

    def __init__(
        self,
        dispatch: Dispatch,
        app_context: AppContext,
        door: Authenticator,
        place: Place,
        *,
        flood: Flood,
    ) -> None:
        """The first press on a page that was drawn is free."""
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
        """Draw a screen; `again` is what a button does that would have to change something.

        Whoever follows the link of such a button reads that it still waits to be pressed.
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
        """Return what a question is about, unless to show that would change something."""
        try:
            return await self._look(asked, visitor, told_about)
        except WouldWrite:
            return ""

    async def home(
        self, asked: Browsed, visitor: Visitor, *, alert: Callable[[], str]
    ) -> Response | None:
        """Draw what waits for somebody, below an alert; None for whoever has no desk."""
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
        return await self._look(asked, visitor, navigation.awaits_decision)

    async def notices(self, asked: Browsed, visitor: Visitor, number: int) -> Response:
        """Draw a page of all that somebody was told; a stranger was told nothing."""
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
        """Draw a page with all that stands around it."""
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
        """Return the notice to which a button belongs."""
        return await self._look(asked, visitor, lambda request: navigation.find_told(request, data))

    async def member(self, visitor: Visitor, asked: Browsed) -> Member:
        """Return who looks."""
        return await self._look(asked, visitor, navigation.stranger)

    async def surrounded(self, visitor: Visitor, asked: Browsed, at: str) -> Member:
        """Return who looks, with the menu of a page to which a press leads."""
        return await self._look(asked, visitor, lambda request: navigation.member(request, at))

    async def _look(self, asked: Browsed, visitor: Visitor, unit: Callable[[Request], T]) -> T:
        sender = Sender(visitor.address, "", asked.headers.get("accept-language", ""))
        return await self._dispatch.look_into(sender, unit)

    def spoken(self, asked: Browsed) -> Language:
        """Guess the language of a stranger by their browser."""
        return guessed(asked.headers.get("accept-language", ""), self.house.default_language)

    def say(self, key: str, language: Language, **values: object) -> str:
        return self.house.renderer.texts.plain(Text.of(key, **values), language)

    def draw(self, template: str, language: Language, **given: object) -> Response:
        """Fill a template in a language."""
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
    """Return the number of a page, which stands for the message under which a button is pressed."""
    return int.from_bytes(sha256(token.encode()).digest()[:6])


def browser_number(visitor: Visitor) -> int:
    """Return a number for a browser, as a chat has one."""
    return int.from_bytes(sha256(visitor.key.encode()).digest()[:6])
