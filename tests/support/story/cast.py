"""The people and dates of the story, and the sandbox in which it is played."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

from playwright.async_api import Browser, BrowserContext, Locator, Page

from bot.features.assembly.models import Body
from bot.framework.i18n import Language
from bot.sandbox.demo.cluster import ORGANISERS, DemoParticipant, load_participants
from bot.sandbox.demo.content import load_content
from tests.support.samples.calendar import CALENDAR
from tests.support.sandbox_date import SANDBOX_START
from tests.support.sandbox_page import press_deliberately
from tests.support.shipped_demo import Demo, open_website_from_chat, run_demo
from tests.support.story.tabs import DESKTOP, PHONE, Messenger, Site
from tests.support.story.texts import TEXTS
from tests.support.timeouts import HANG_TIMEOUT_MS

ZONE = ZoneInfo("Asia/Novosibirsk")
BROWSER_LOCALES = {Language.RU: "ru-RU", Language.EN: "en-GB"}


class Camera:
    """Is shown each moment of the story that is worth a picture. This one takes none."""

    async def site(self, name: str, site: Site) -> None:
        """Picture the page that is open."""

    async def chat(self, name: str, message: Locator, *, first: Locator | None = None) -> None:
        """Picture a chat that ends with this message, without those before `first`."""

    async def paper(self, name: str, docx: bytes) -> None:
        """Picture the first page of a Word file."""


@dataclass(frozen=True)
class ChatDirector:
    person: DemoParticipant
    """Who they are, and what they enter in the application."""
    chat: Messenger
    """Their chat with the bot, on a phone."""


@dataclass(frozen=True)
class SiteDirector:
    person: DemoParticipant
    """Who they are, and what they enter in the application."""
    site: Site
    """The website on their phone. They have no Telegram."""


class Story:
    """What the steps share. The people's tabs exist once they have been admitted."""

    secretary: Site
    secretary_chat: Messenger
    chair: ChatDirector
    director: ChatDirector
    dissenter: ChatDirector
    """Prefers another legal form."""
    site_director: SiteDirector

    def __init__(
        self, demo: Demo, context: BrowserContext, language: Language, camera: Camera
    ) -> None:
        self.demo = demo
        self.context = context
        self.language = language
        self.camera = camera
        self.label = demo.label
        self.texts = TEXTS[language]
        self.demo_texts = load_content(language)
        self.first_day = SANDBOX_START.astimezone(ZONE).date()
        end_of_notice = self.first_day + timedelta(days=Body(name=None).notice_days)
        self.meeting_day = CALENDAR.add_working_days(end_of_notice, 3)

    @property
    def chat_directors(self) -> list[ChatDirector]:
        return [self.chair, self.director, self.dissenter]

    @property
    def organisations(self) -> list[str]:
        directors = [*self.chat_directors, self.site_director]
        return [director.person.short_name for director in directors]

    async def admit_organisers(self) -> None:
        """Let the organisers press Start and consent, and the secretary open the website."""
        colleague = await Messenger.open(self.demo, self.context, ORGANISERS[1])
        await colleague.page.close()  # she takes no part, but the bot must be able to write to her
        self.secretary_chat = await Messenger.open(self.demo, self.context, ORGANISERS[0])
        self.secretary = Site(self.demo, await open_website_from_chat(self.secretary_chat))
        await self.secretary.page.set_viewport_size(DESKTOP)

    async def admit_directors(self) -> None:
        """Let three directors press Start and consent, and one open the website's front page."""
        people = {person.id: person for person in load_participants(self.language)}
        self.chair = await self._start_chat(people["org-01"])
        self.director = await self._start_chat(people["org-02"])
        self.dissenter = await self._start_chat(people["org-04"])
        page = await self.open_tab(people["org-07"], "/")
        self.site_director = SiteDirector(people["org-07"], Site(self.demo, page))

    async def _start_chat(self, person: DemoParticipant) -> ChatDirector:
        return ChatDirector(person, await Messenger.open(self.demo, self.context, person.person))

    async def open_tab(self, person: DemoParticipant, path: str) -> Page:
        """Open a path at the person's own host, which has their cookies and their mailbox."""
        page = await self.context.new_page()
        await page.goto(self.demo.url.replace("127.0.0.1", f"p{person.person}.localhost") + path)
        return page

    async def skip_to(self, day: date, hour: time) -> None:
        await move_clock(self.demo, self.context, datetime.combine(day, hour, ZONE))


async def move_clock(demo: Demo, context: BrowserContext, moment: datetime) -> None:
    """Move the sandbox's clock forward, as its controls do."""
    clock_url = f"{demo.url}/sandbox/clock"
    clock = await (await context.request.get(clock_url)).json()
    remaining = moment - datetime.fromisoformat(clock["now"])
    if remaining > timedelta():
        seconds = int(remaining.total_seconds()) + 1
        response = await context.request.post(clock_url, data={"seconds": seconds})
        assert response.ok


async def new_context(browser: Browser, language: Language) -> BrowserContext:
    """Return a browser profile in the cluster's language and time zone. Its tabs are phones."""
    context = await browser.new_context(
        locale=BROWSER_LOCALES[language],
        timezone_id=ZONE.key,
        viewport=PHONE,
        reduced_motion="reduce",
    )
    context.set_default_timeout(HANG_TIMEOUT_MS)
    await press_deliberately(context)
    return context


@asynccontextmanager
async def open_story(
    browser: Browser, folder: Path, language: Language, camera: Camera
) -> AsyncIterator[Story]:
    """Start an empty sandbox in `folder`. Afterwards, fail if it has logged any problem."""
    context = await new_context(browser, language)
    arguments = ["sandbox", "--empty", "--language", language.value]
    async with context, run_demo(arguments, folder, context) as demo:
        yield Story(demo, context, language, camera)
