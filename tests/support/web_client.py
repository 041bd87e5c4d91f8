"""Somebody at a browser: reads pages, presses buttons, and gets the letters that were asked for."""

from __future__ import annotations

import re
from collections import defaultdict
from html import unescape
from html.parser import HTMLParser
from typing import TYPE_CHECKING, Self

import httpx
from starlette.applications import Starlette

from bot.address import telegram_address
from bot.channels.web.auth import Authenticator
from bot.web_app import build_web_routes

if TYPE_CHECKING:
    from playwright.async_api import SetCookieParam

    from bot.address import Address
    from bot.channels.email.rendering import OutgoingEmail
    from tests.support.world import World

ADDRESS = "https://cluster.example"
SECRET = "s" * 32


async def logged_in(world: World, account: int, url: str) -> SetCookieParam:
    """Log somebody in, and return the cookie by which a page at an address without https knows."""
    door, now = Authenticator(SECRET, is_secure=False), world.clock.now()
    who = telegram_address(account)
    visitor = door.create_visitor(who)
    await world.app.database.transaction(
        lambda store: store.sessions.add(who, visitor.session_key, now)
    )
    return {"name": door.cookie_name, "value": door.cookie_value(visitor), "url": url}


class Mail:
    """Takes every letter, and keeps it by address."""

    def __init__(self) -> None:
        self.letters: dict[str, list[OutgoingEmail]] = defaultdict(list)

    async def send(self, to: Address, letter: OutgoingEmail) -> None:
        self.letters[to.value].append(letter)


class Office:
    """The site of one world, and the letters that it sent."""

    def __init__(self, world: World, address: str = ADDRESS) -> None:
        clock, mail = world.clock, world.app.mailer
        self.mail, self.address = mail if isinstance(mail, Mail) else Mail(), address
        given = {"secret": SECRET, "public_url": address, "send_email": mail.send if mail else None}
        self.site = Starlette(
            routes=build_web_routes(world.app, **given, now=clock.now, clock=clock.seconds)
        )
        self.transport: httpx.AsyncBaseTransport = httpx.ASGITransport(self.site)

    def browser(self, **headers: str) -> Browser:
        return Browser(self, headers)


class Browser:
    """One browser without JavaScript: it keeps cookies, follows links and sends forms."""

    def __init__(self, office: Office, headers: dict[str, str]) -> None:
        self.office = office
        self.client = httpx.AsyncClient(
            transport=office.transport,
            base_url=office.address,
            follow_redirects=True,
            headers={"accept-language": "ru", **headers},
        )
        self.page = ""
        self.forms: list[Form] = []
        self.links: list[Form] = []

    async def opens(self, path: str) -> str:
        return self._read(await self.client.get(path))

    async def sends(self, form: Form, **typed: str) -> str:
        """Send a form as it stands, with what was typed; follow what is a link."""
        if form.is_link:
            return await self.opens(form.action)
        return self._read(await self.client.post(form.action, data={**form.fields, **typed}))

    async def presses(self, *labels: str) -> str:
        """Press one button after another, each on the page that the one before brought."""
        for label in labels:
            await self.sends(self.button(label))
        return self.words

    async def writes(self, *texts: str) -> str:
        """Fill in the field under the screen and send it, again and again."""
        for text in texts:
            await self.sends(self.field, text=text)
        return self.words

    async def attaches(self, *names: str, content: bytes = b"%PDF-1.7", text: str = "") -> str:
        """Choose files in the field for them, and send them with what was typed."""
        form = self.field
        files = [("file", (name, content)) for name in names]
        given = {"data": {**form.fields, "text": text}, "files": files}
        return self._read(await self.client.post(form.action, **given))

    async def logs_in(self, email: str, path: str = "/") -> Self:
        """Open a page, ask for a letter and use its link."""
        await self.opens(path)
        await self.sends(self.forms[0], email=email)
        [link] = re.findall(r"https?://\S+", self.office.mail.letters[email][-1].text)
        await self.opens(link)
        await self.presses("Войти")
        return self

    def button(self, label: str) -> Form:
        here = [*self.forms, *self.links]
        found = [form for form in here if form.label == label]
        assert found, f"no button {label!r} among {[f.label for f in here]}"
        return found[0]

    @property
    def field(self) -> Form:
        """The form into which one may write."""
        mine = [form for form in self.forms if form.action == "/say" and form.typed]
        return min(mine, key=lambda form: "find" in form.fields)

    @property
    def words(self) -> str:
        """The whole page as text."""
        return " ".join(unescape(re.sub(r"<[^>]+>", " ", self.page)).split())

    def _read(self, answer: httpx.Response) -> str:
        assert answer.status_code == httpx.codes.OK, answer.text
        self.page = answer.text
        self.forms, self.links = forms_of(answer.text), links_of(answer.text)
        return self.words


class Form:
    """A form with the button that sends it, or a link, by its label."""

    def __init__(self, action: str, *, is_link: bool = False) -> None:
        self.action = action
        self.is_link = is_link
        self.fields: dict[str, str] = {}
        self.typed: set[str] = set()
        self.label = ""


class _Reader(HTMLParser):
    """Finds forms, the buttons that stand elsewhere and send them, and links."""

    def __init__(self) -> None:
        super().__init__()
        self.found: list[Form] = []
        self.by_id: dict[str, Form] = {}
        self.inner: Form | None = None
        self.pressed: Form | None = None

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        given = {name: value or "" for name, value in attrs}
        if tag == "form":
            self.inner = Form(given.get("action", ""))
            self.by_id[given.get("id", "")] = self.inner
            self.found.append(self.inner)
        elif tag == "a":
            self.pressed = Form(given.get("href", ""), is_link=True)
            self.found.append(self.pressed)
        elif tag == "button":
            self.pressed = self._button(given)
        elif tag in {"input", "textarea"} and self.inner:
            if given.get("type") == "hidden":
                self.inner.fields[given["name"]] = given.get("value", "")
            else:
                self.inner.typed.add(given["name"])

    def _button(self, given: dict[str, str]) -> Form:
        """Return the form that a button sends: its own, or another one in its place."""
        form = self.by_id[given["form"]] if "form" in given else self.inner
        assert form, "a button without a form"
        if "form" in given:
            form, fields = Form(given.get("formaction", form.action)), form.fields
            form.fields = dict(fields)
            self.found.append(form)
        if "name" in given:
            form.fields[given["name"]] = given.get("value", "")
        return form

    def handle_data(self, data: str) -> None:
        if self.pressed:
            self.pressed.label += data.strip()

    def handle_endtag(self, tag: str) -> None:
        if tag in {"a", "button"}:
            self.pressed = None
        elif tag == "form":
            self.inner = None


def forms_of(page: str) -> list[Form]:
    return [form for form in _found(page) if not form.is_link]


def links_of(page: str) -> list[Form]:
    return [form for form in _found(page) if form.is_link]


def _found(page: str) -> list[Form]:
    reader = _Reader()
    reader.feed(page)
    return reader.found
