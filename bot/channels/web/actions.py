"""POST endpoints for buttons, text and uploads: dispatch, cache the reply, redirect."""

from __future__ import annotations

import html
import re
from dataclasses import replace
from datetime import datetime
from hashlib import sha256
from typing import TYPE_CHECKING, TypeGuard
from urllib.parse import urlsplit

from starlette.datastructures import UploadFile

from bot.channels.web.files import fault_of, is_photo
from bot.channels.web.login import field
from bot.channels.web.rendering import browser_number, page_number
from bot.core.file_store import LARGEST
from bot.core.inbound.events import Incoming, Pressed, SentFile, Typed
from bot.ui.feature import Command
from bot.ui.forms.views import Complete
from bot.ui.parsing.text import LONGEST_MESSAGE
from bot.ui.request import Sender
from storage.database import Busy

if TYPE_CHECKING:
    from collections.abc import Callable

    from starlette.requests import Request
    from starlette.responses import Response

    from bot.channels.web.auth import Visitor
    from bot.channels.web.login import Entry
    from bot.channels.web.rendering import Pages
    from bot.channels.web.screen_cache import Sheets
    from bot.core.file_store import FileStore
    from bot.core.inbound.dispatch import Dispatch
    from bot.core.inbound.events import Said
    from bot.core.inbound.reply import Reply
    from storage.database import Database
    from storage.store import Store

_WHOLE = 1_000
"""Event index of the automatic "done" callback that follows a form's files."""

_MAX_REFILLED_LENGTH = 4 * LONGEST_MESSAGE
"""Characters of a refused text that are put back into its field for the user to shorten."""

_COMMAND = re.compile(r"/([a-z_]+)(?: (.*))?")


class Acts:
    """Converts submitted HTML forms into incoming events."""

    def __init__(
        self,
        dispatch: Dispatch,
        database: Database,
        pages: Pages,
        entry: Entry,
        file_store: FileStore,
        sheets: Sheets,
        *,
        committed: Callable[[], None],
    ) -> None:
        self._dispatch = dispatch
        self._database = database
        self._pages = pages
        self._entry = entry
        self._shelf = file_store
        self._sheets = sheets
        self._committed = committed
        self._last = 0

    async def refuse(self, request: Request, visitor: Visitor) -> Response:
        """Redirect with a "page is out of date" alert after a failed CSRF check."""
        return await self.again(request, visitor, "page-out-of-date")

    async def refuse_long_text(self, request: Request, visitor: Visitor) -> Response:
        """Redirect to the current screen with an alert that states the length limit."""
        return await self.again(request, visitor, "text-too-long", limit=LONGEST_MESSAGE)

    async def find_nothing(self, request: Request, visitor: Visitor) -> Response:
        """Redirect to the current screen with a "no such page" alert."""
        return await self.again(request, visitor, "page-none-such")

    async def again(
        self, request: Request, visitor: Visitor, key: str, *, at: str = "/now", **params: object
    ) -> Response:
        """Redirect to `path` and show the locale message `key` once, keeping any typed text."""
        member, typed = await self._pages.member(visitor, request), await field(request, "text")
        alert = self._pages.say(key, member.language, **params)
        self._sheets.say(visitor.key, alert, typed=typed[:_MAX_REFILLED_LENGTH])
        return self._pages.place.lead(at)

    async def press(self, request: Request, visitor: Visitor) -> Response:
        """Run the posted callback or command and redirect to the resulting screen."""
        if command := await field(request, "command"):
            name, _, code = command.partition(" ")
            return await self._decided(request, visitor, Command(name, code))
        page, data = await field(request, "page"), await field(request, "data")
        said = Pressed(data, "", message_id=page_number(page))
        return await self._decided(request, visitor, said, at=data)

    async def say(self, request: Request, visitor: Visitor) -> Response:
        """Handle posted text, a date or files like a chat message; redirect to the reply."""
        text = await field(request, "text") or _picked(await field(request, "at"))
        sent = [one for one in (await request.form()).getlist("file") if _is_chosen(one)]
        if sent:
            member = await self._pages.surrounded(visitor, request, "")
            if fault := await fault_of(sent, member, self._database, self._entry.now()):
                return await self.again(request, visitor, fault)
            return await self._send(request, visitor, text, sent)
        if match := _COMMAND.fullmatch(text):
            return await self._decided(request, visitor, Command(match[1], match[2] or ""))
        said = Typed(text, self._entry.now(), html.escape(text, quote=False), self._number())
        is_sought = "find" in await request.form()
        said = replace(said, is_sought=is_sought, asked=await _asked(request))
        onward = await self._decided(request, visitor, said, typed=text)
        return await self._as_a_whole(request, visitor, onward)

    async def _send(
        self, request: Request, visitor: Visitor, text: str, sent: list[UploadFile]
    ) -> Response:
        """Dispatch the files one by one, like an album, with the text as the first caption."""
        album = f"page {self._number()}" if len(sent) > 1 else ""
        for count, file in enumerate(sent):
            said = replace(await self._kept(visitor, file), album=album, message_id=self._number())
            if count == 0:
                caption = html.escape(text, quote=False)
                said = replace(said, caption=caption, asked=await _asked(request))
            onward = await self._decided(request, visitor, said, typed=text, part=count)
            if self._sheets.has_fault(visitor.key):
                return onward
        return await self._as_a_whole(request, visitor, onward)

    async def _as_a_whole(self, request: Request, visitor: Visitor, onward: Response) -> Response:
        """Press the "done" button of a multi-part answer: a web form sends all parts at once."""
        data = self._sheets.find_button(visitor.key, Complete.TAG)
        if not data or self._sheets.has_fault(visitor.key):
            return onward
        return await self._decided(request, visitor, Pressed(data, ""), part=_WHOLE)

    def _number(self) -> int:
        """Return an increasing synthetic id, since web input has no message ids."""
        self._last = max(self._last + 1, int(self._entry.now().timestamp() * 1_000_000))
        return self._last

    async def _kept(self, visitor: Visitor, sent: UploadFile) -> SentFile:
        """Save an upload; an empty or oversized one is left unsaved for the form to refuse."""
        content, name = await sent.read(LARGEST + 1), (sent.filename or "")[-100:]
        person = await self._database.read(lambda s: s.people.find_by_address(visitor.address))
        is_fitting = person is not None and 0 < len(content) <= LARGEST
        kind, owner = "photo" if is_photo(content) else "document", person.id if person else None
        reference = "document:none"
        if is_fitting:
            reference = await self._shelf.put(name, content, kind, owner=owner)
        return SentFile(reference, name, len(content))

    async def _decided(
        self,
        request: Request,
        visitor: Visitor,
        said: Said,
        *,
        at: str = "",
        typed: str = "",
        part: int = 0,
    ) -> Response:
        """Run the handler, cache its reply and redirect to the page that shows it.

        `event_index` keeps the events of one submission from being treated as duplicates.
        """
        form = await request.form()
        done = "".join(f"{name}={value};" for name, value in form.multi_items())
        done += f"{request.url.query}{part or ''}"
        try:
            reply = await self._dispatch.decide(incoming(request, visitor, said, done))
        except Busy:
            return await self.again(request, visitor, "page-busy")
        self._committed()
        onward = self._pages.place.lead("/now#main")
        if reply is not None:
            visitor = await self._entry.stay(visitor, onward)
            if await self._answered(request, visitor, reply, at=at, typed=typed):
                onward.headers["location"] = self._back(request)
        return onward

    def _back(self, request: Request) -> str:
        path = urlsplit(request.headers.get("referer", "")).path
        is_ours = path.startswith(f"{self._pages.place.path}/") and "//" not in path
        return path if is_ours else f"{self._pages.place.path}/now#main"

    async def _answered(
        self, request: Request, visitor: Visitor, reply: Reply, *, at: str, typed: str
    ) -> bool:
        """Cache the reply; if it only changes a notice's buttons, save them and return True."""
        notice = request.query_params.get("notice", "")
        if not (notice.isdecimal() and reply.rendered.is_only_buttons):
            is_member = (await self._pages.member(visitor, request)).is_known
            self._sheets.show(visitor.key, reply, is_member=is_member, at=at, typed=typed)
            return False

        def unit(store: Store) -> None:
            if person := store.people.find_by_address(visitor.address):
                store.notices.relabel(int(notice), person.id, reply.rendered.buttons)

        await self._database.transaction(unit)
        self._sheets.say(visitor.key, reply.rendered.alert)
        return True


def _is_chosen(sent: object) -> TypeGuard[UploadFile]:
    """Exclude the empty entry that browsers send for an unused file input."""
    return isinstance(sent, UploadFile) and bool(sent.filename)


async def _asked(request: Request) -> int:
    """Return the draft version that the page was rendered for; 0 if there was no form."""
    version = await field(request, "draft")
    return int(version) if version.isdecimal() else 0


def _picked(at: str) -> str:
    """Convert a date picker's value to the format that users type; "" if it is invalid."""
    try:
        moment = datetime.fromisoformat(at)
    except ValueError:
        return ""
    return f"{moment:%d.%m.%Y %H:%M}" if "T" in at else f"{moment:%d.%m.%Y}"


def incoming(request: Request, visitor: Visitor, said: Said, done: str = "") -> Incoming:
    """Wrap a web event for the dispatcher.

    The update id is a hash of the session key and `fingerprint`, so a form submitted twice is
    handled once.
    """
    spoken = request.headers.get("accept-language", "")
    number = int.from_bytes(sha256(f"{visitor.key}:{done}".encode()).digest()[:7])
    sender = Sender(visitor.address, visitor.name, spoken)
    return Incoming(number, browser_number(visitor), sender, said, by_page=True)
