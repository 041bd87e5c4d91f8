"""An in-process client for the web interface that follows links and submits forms."""

from __future__ import annotations

import itertools
import re
from collections import ChainMap, defaultdict
from collections.abc import MutableMapping
from dataclasses import dataclass
from html import unescape
from typing import TYPE_CHECKING, Self
from urllib.parse import urljoin

import httpx
from lxml import etree
from starlette.applications import Starlette

from bot.app.composition import build_web_routes
from bot.channels.web.sessions import Authenticator, Visitor
from bot.features.people.accounts.rules import SESSION_TTL
from bot.lib.address import telegram_address
from bot.sandbox.telegram.text import plain_spaces

if TYPE_CHECKING:
    from playwright.async_api import SetCookieParam

    from bot.channels.email.rendering import OutgoingEmail
    from bot.lib.address import Address
from tests.support import strictness
from tests.support.labels import SAVE_KEYS, ru
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.world import World

PUBLIC_URL = "https://cluster.example"
SECRET = "s" * 32


async def create_session_cookie(world: World, account: int, url: str) -> SetCookieParam:
    """Open a session for a Telegram account; return its cookie, as Playwright takes it."""
    authenticator, now = (
        Authenticator(SECRET, is_secure=url.startswith("https:")),
        world.clock.now(),
    )
    address = telegram_address(account)
    visitor = Visitor.new(address)
    await world.app.database.transaction(
        lambda store: store.sessions.add(visitor.session, address, now + SESSION_TTL)
    )
    return {
        "name": authenticator.cookie_name,
        "value": authenticator.cookie_value(visitor),
        "url": url,
    }


async def telegram_user_browser(world: World, account: int) -> WebClient:
    """Return a client that is signed in as a Telegram account."""
    cookie = await create_session_cookie(world, account, PUBLIC_URL)
    browser = WebSite(world).new_client()
    browser.client.cookies.set(cookie["name"], cookie["value"])
    return browser


def find_emailed_code(text: str) -> str:
    """Return the sign-in code in the text of an email, or ""."""
    match = re.search(r"(?:Одноразовый код|One-time code): (\d{8})", text)
    return match[1] if match else ""


class FakeMailer:
    """Collects outgoing emails by recipient address instead of sending them."""

    def __init__(self) -> None:
        self.emails: dict[str, list[OutgoingEmail]] = defaultdict(list)

    async def send(self, to: Address, email: OutgoingEmail) -> None:
        self.emails[to.value].append(email)


class WebSite:
    """The web interface of a world, with the mailer that receives its sign-in codes."""

    def __init__(
        self, world: World, address: str = PUBLIC_URL, *, limit_rate: bool = False
    ) -> None:
        """Without `limit_rate`, requests count as seconds apart, as a person's would be."""
        clock, mail = world.clock, world.app.mailer
        self.mail, self.address = mail if isinstance(mail, FakeMailer) else FakeMailer(), address
        self._smtp_server = getattr(world, "mail", None)
        options = {
            "secret": SECRET,
            "request_clock": clock.timestamp if limit_rate else itertools.count().__next__,
            "public_url": address,
            "mailer": mail,
        }
        self.asgi_app = Starlette(
            routes=build_web_routes(world.app, **options, now=clock.now, clock=clock.timestamp)
        )
        self.transport: httpx.AsyncBaseTransport = httpx.ASGITransport(self.asgi_app)

    def latest_text(self, email: str) -> str:
        """Return the text of the latest email to an address, whichever mailer the world has."""
        if self._smtp_server:
            return self._smtp_server.emails_to(email)[-1].get_body(("plain",)).get_content()
        return self.mail.emails[email][-1].text

    def new_client(self, **headers: str) -> WebClient:
        """Return a client without cookies that sends these extra headers."""
        return WebClient(self, headers)


class WebClient:
    """A browser session without JavaScript.

    Actions follow redirects, assert status 200 and return the text of the new page. In an essential
    test, a control in a closed menu or fold can be used only after `unfolds`.
    """

    def __init__(self, site: WebSite, headers: dict[str, str]) -> None:
        self.site = site
        self.client = httpx.AsyncClient(
            transport=site.transport,
            base_url=site.address,
            follow_redirects=True,
            timeout=HANG_TIMEOUT_SECONDS,
            headers={"accept-language": "ru", **headers},
        )
        self.html = ""
        self.url = ""
        self.forms: list[HtmlForm] = []
        self.links: list[HtmlForm] = []
        self._folds: list[Fold] = []

    async def opens(self, path: str, *, status: int = httpx.codes.OK) -> str:
        return self._load(await self.client.get(path), status)

    async def reloads(self) -> str:
        return await self.opens(self.url)

    async def submits(self, form: HtmlForm, **values: str) -> str:
        """Submit a form with its current values and `values`, or follow a link."""
        _check_unfolded(f"the button {form.label!r}", form.folds)
        for name in values:
            _check_unfolded(f"the field {name!r}", form.input_folds.get(name, ()))
        if form.is_link:
            return await self.opens(urljoin(self.url, form.action))
        return self._load(await self.client.post(form.action, data={**form.fields, **values}))

    async def posts(self, **values: str) -> str:
        """Submit the form of the page's buttons with a `data` or a `command` of any kind."""
        form = next(form for form in self.forms if form.action == "/press")
        return self._load(await self.client.post(form.action, data={**form.fields, **values}))

    def unfolds(self, label: str) -> None:
        """Open the page's menus or folds whose label begins with this."""
        folds = [fold for fold in self._folds if fold.label.startswith(plain_spaces(label))]
        assert folds, f"no fold {label!r} among {[fold.label for fold in self._folds]}"
        for fold in folds:
            fold.is_open = True

    async def opens_cell(self, anchor: str) -> str:
        """Follow the link that a table has in place of a cell's editor. A card has the editor."""
        for link in self.links:
            if link.action.endswith(f"edit={anchor}"):
                return await self.submits(link)
        return self.text

    async def searches(self, text: str) -> str:
        """Submit a text in the header's search box."""
        [form] = [form for form in self.forms if "q" in form.inputs]
        return await self.opens(str(httpx.URL(form.action, params={"q": text})))

    async def presses(self, *labels: str) -> str:
        """Press buttons or links in turn, by exact label.

        Unless the test is essential, "Save" is skipped if the edit was saved without a review.
        """
        for label in labels:
            is_saved = label == ru("record-save") and ru("record-saved") in self.text
            if strictness.is_strict or not is_saved:
                await self.submits(self.button(label))
        return self.text

    async def writes(self, *texts: str) -> str:
        """Submit each text in the first field that has an error, or else the first field."""
        for text in texts:
            await self.fills(**{next(iter(self.errors or self.input_form.inputs)): text})
        return self.text

    async def fills(self, **values: str) -> str:
        """Change these fields of the page's form and submit it."""
        assert values.keys() <= self.input_form.inputs.keys()
        return await self.submits(self.input_form, **values)

    async def saves(self, **values: str) -> str:
        """Change these fields of an edit, and confirm its review."""
        await self.fills(**values)
        return await self.confirms_edit()

    async def confirms_edit(self) -> str:
        """Press the button of an edit's review that tells as few as it allows, if there is one."""
        for key in SAVE_KEYS:
            if any(form.label == ru(key) for form in self.forms):
                return await self.presses(ru(key))
        return self.text

    async def attaches(self, *names: str, content: bytes = b"%PDF-1.7", **values: str) -> str:
        """Submit files with these names, all with the same content, in the first file field."""
        form = self.input_form
        field = next(name for name, kind in form.inputs.items() if kind == "file")
        for name in (field, *values):
            _check_unfolded(f"the field {name!r}", form.input_folds.get(name, ()))
        files = [(field, (name, content)) for name in names]
        options = {"data": {**form.fields, **values}, "files": files}
        return self._load(await self.client.post(form.action, **options))

    async def logs_in(self, email: str, path: str = "/login") -> Self:
        """Open `path`, ask for a code and enter it."""
        await self.asks_for_code(email, path)
        await self.enters_code(email)
        return self

    async def asks_for_code(self, email: str, path: str = "/login") -> str:
        await self.opens(path)
        return await self.submits(self.forms[0], email=email)

    async def enters_code(self, email: str) -> str:
        """Type the code of the latest email to an address into the page that asks for it."""
        return await self.types_code(find_emailed_code(self.site.latest_text(email)))

    async def types_code(self, text: str) -> str:
        [form] = [form for form in self.forms if "code" in form.inputs]
        return await self.submits(form, code=text)

    def button(self, label: str) -> HtmlForm:
        """Return the first form or link with exactly this label, or fail the test."""
        controls = [*self.forms, *self.links]
        matches = [form for form in controls if form.label == plain_spaces(label)]
        assert matches, f"no button {label!r} among {[f.label for f in controls]}"
        return next((form for form in matches if form.is_in_reach), matches[0])

    @property
    def input_form(self) -> HtmlForm:
        """The form of a form page."""
        return next(form for form in self.forms if "/forms/" in form.action)

    @property
    def errors(self) -> dict[str, str]:
        """The messages beside the fields of a form, by question key."""
        return dict(
            re.findall(r'id="(\w+)-notes">\s*(?:<p.*\s*)?<p class="error">([^<]+)', self.html)
        )

    @property
    def chosen_options(self) -> list[str]:
        """The labels of the ticked answers in the page's panel of options."""
        option = r'class="option"[^>]*aria-(?:pressed|current)="true">.*?</span><span>([^<]+)'
        return [unescape(label).strip() for label in re.findall(option, self.html)]

    @property
    def text(self) -> str:
        """The page without tags and with whitespace collapsed."""
        return " ".join(unescape(re.sub(r"<[^>]+>", " ", self.html)).split())

    def _load(self, response: httpx.Response, status: int = httpx.codes.OK) -> str:
        assert response.status_code == status, response.text
        self.url = str(response.url).removeprefix(self.site.address)
        self.client.headers["referer"] = str(response.url).partition("#")[0]
        self.html = plain_spaces(response.text)
        page = _parse_page(response.text)
        self.forms = [form for form in page.forms if not form.is_link]
        self.links = [form for form in page.forms if form.is_link]
        self._folds = page.folds
        return self.text


@dataclass
class Fold:
    """A `<details>` element: a "…" menu, a cell's editor or a folded part of a form."""

    is_open: bool
    label: str = ""


def _check_unfolded(control: str, folds: tuple[Fold, ...]) -> None:
    closed = [fold.label for fold in folds if not fold.is_open]
    if strictness.is_strict and closed:
        raise LookupError(f"{control} is folded under {closed[0]!r}; call `unfolds` first")


class HtmlForm:
    """A form or a link, with its label, the values of its `fields` and the types of `inputs`."""

    def __init__(self, action: str, *, is_link: bool = False) -> None:
        self.action = action
        self.is_link = is_link
        self.fields: MutableMapping[str, str] = {}
        self.inputs: dict[str, str] = {}
        self.label = ""
        self.folds: tuple[Fold, ...] = ()
        """The folds that it is in, the outermost first."""
        self.input_folds: dict[str, tuple[Fold, ...]] = {}
        """The same for each of `inputs`."""

    @property
    def is_in_reach(self) -> bool:
        """False if it is in a closed fold, and the test may use only what is on the screen."""
        return not strictness.is_strict or all(fold.is_open for fold in self.folds)


class _FormParser:
    """A target of lxml's parser. Collects forms, links, and buttons that refer to a form by id."""

    def __init__(self) -> None:
        self._text = ""
        self.forms: list[HtmlForm] = []
        self.by_id: dict[str, HtmlForm] = {}
        self.current_form: HtmlForm | None = None
        self.label_target: HtmlForm | Fold | None = None
        self.textarea_name = ""
        self.folds: list[Fold] = []
        self.current_folds: tuple[Fold, ...] = ()

    def start(self, tag: str, attributes: dict[str, str]) -> None:
        self._take_text()
        if tag == "form":
            self.current_form = HtmlForm(attributes.get("action", ""))
            self.by_id[attributes.get("id", "")] = self.current_form
            self.forms.append(self.current_form)
        elif tag == "a":
            self.label_target = HtmlForm(attributes.get("href", ""), is_link=True)
            self.label_target.folds = self.current_folds
            self.forms.append(self.label_target)
        elif tag == "button":
            self.label_target = self._form_for_button(attributes)
            self.label_target.folds = self.current_folds
        elif tag == "details":
            self.folds.append(Fold(is_open="open" in attributes))
            self.current_folds += (self.folds[-1],)
        elif tag == "summary":
            self.label_target = self.folds[-1]
            self.label_target.label = plain_spaces(attributes.get("aria-label", ""))
        elif tag == "small" and attributes.get("class") == "hint":  # the label ends before it
            self.label_target = None
        elif tag in {"input", "textarea"}:
            form = self.by_id[attributes["form"]] if "form" in attributes else self.current_form
            if form:
                self._add_input(form, attributes.get("type", tag), attributes)

    def _add_input(self, form: HtmlForm, kind: str, attributes: dict[str, str]) -> None:
        name = attributes["name"]
        if kind != "hidden":
            form.inputs[name] = kind
            form.input_folds.setdefault(name, self.current_folds)
        if kind not in {"radio", "checkbox", "file"} or "checked" in attributes:
            form.fields[name] = form.fields.get(name) or attributes.get("value", "")
        self.textarea_name = name if kind == "textarea" else ""

    def _form_for_button(self, attributes: dict[str, str]) -> HtmlForm:
        """Return the enclosing form, or a copy if the button changes what is sent or where."""
        form = self.by_id[attributes["form"]] if "form" in attributes else self.current_form
        assert form, "a button without a form"
        if attributes.keys() & {"form", "formaction", "name"}:
            form, fields = HtmlForm(attributes.get("formaction", form.action)), form.fields
            form.fields = ChainMap({}, fields)  # includes the inputs after the button
            self.forms.append(form)
        if "name" in attributes:
            form.fields[attributes["name"]] = attributes.get("value", "")
        return form

    def data(self, text: str) -> None:
        """The text between two tags comes in pieces, which end at each entity."""
        self._text += text

    def _take_text(self) -> None:
        text, self._text = self._text, ""
        if self.textarea_name and self.current_form:
            self.current_form.fields[self.textarea_name] += text
        elif self.label_target:
            self.label_target.label += plain_spaces(text).strip()

    def end(self, tag: str) -> None:
        self._take_text()
        self.textarea_name = ""
        if tag in {"a", "button", "summary"}:
            self.label_target = None
        elif tag == "details":
            self.current_folds = self.current_folds[:-1]
        elif tag == "form":
            self.current_form = None

    def close(self) -> None:
        """The parser calls it at the end of the page."""


def parse_forms(page: str) -> list[HtmlForm]:
    return [form for form in _parse_page(page).forms if not form.is_link]


def parse_links(page: str) -> list[HtmlForm]:
    return [form for form in _parse_page(page).forms if form.is_link]


def _parse_page(page: str) -> _FormParser:
    target = _FormParser()
    etree.HTML(page, etree.HTMLParser(target=target))
    return target


async def find_saved_file(browser: WebClient, response: httpx.Response) -> str:
    """Do what a browser does by itself, and return the header that names the file, or ""."""
    if refresh := response.headers.get("refresh"):
        response = await browser.client.get(refresh.removeprefix("0; url="))
    return response.headers.get("content-disposition", "")
