"""Handles each incoming update in one transaction and turns errors into an apology."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, TypeVar

import structlog

from bot.address import Address, telegram_account
from bot.core.inbound.events import Incoming, InGroup, Pressed, Reached, Said, text_length
from bot.core.inbound.form_input import CutMessages
from bot.core.inbound.reply import Reply, is_document, note_screen
from bot.core.inbound.router import Router, offered
from bot.core.inbound.throttling import DoubleTapGuard, Flood, Reaction
from bot.ui.callbacks import UnknownCallbackError, is_lasting
from bot.ui.feature import Command
from bot.ui.i18n import Language, guessed
from bot.ui.parsing.text import LONGEST_MESSAGE
from bot.ui.permissions import Actor, actor_of
from bot.ui.request import Request, Sender
from bot.ui.screen import Screen, Text, screen
from storage.database import Busy

if TYPE_CHECKING:
    from collections.abc import Callable
    from datetime import datetime

    from bot.core.inbound.form_input import OpenForms
    from bot.people.privacy.rules import Standing
    from bot.ui.app_context import AppContext
    from bot.ui.forms.engine import Draft
    from storage.database import Database
    from storage.live_cards import LiveCard
    from storage.store import Store

_MOST_PEOPLE = 1_000
_TEXT_TOO_LONG = Screen(
    (Text.of("text-too-long", limit=LONGEST_MESSAGE),), send_as_new=True, refused=True
)
T = TypeVar("T")

log = structlog.get_logger(__name__)


class Dispatch:
    """The entry point for all channels: identifies the user, throttles, routes, renders."""

    def __init__(
        self,
        database: Database,
        app_context: AppContext,
        open_forms: OpenForms,
        *,
        now: Callable[[], datetime],
        flood: Flood,
        bot_id: int,
    ) -> None:
        """`now` is read once per transaction, after BEGIN. `bot_id` scopes the update ids."""
        self._database = database
        self._house = app_context
        self._router = Router(app_context)
        self._now = now
        self._flood = flood
        self._cut_messages = CutMessages()
        self._documents = DoubleTapGuard()
        self._forms = open_forms
        self._pressed: dict[Address, datetime] = {}
        self._bot_id = bot_id

    async def decide(self, incoming: Incoming) -> Reply | None:
        """Process an update, commit, and return the reply to send, or None for no reply.

        A duplicate update only shows the current state. If a handler raises unexpectedly, its
        changes are rolled back, organisers are notified, and the reply is an apology with an error
        code.

        Raises:
            DatabaseUnavailableError: If the database is locked or cannot be written to.
        """
        try:
            return await self._database.transaction(lambda store: self._decided(store, incoming))
        except Busy:
            raise
        except Exception as bug:  # noqa: BLE001 - any bug must end in an apology
            return await self._apologised(incoming, bug)

    def _decided(self, store: Store, incoming: Incoming) -> Reply | None:
        now = self._now()
        is_new = store.inbox.take(self._bot_id, incoming.update_id, now)
        standing = store.people.find_standing(incoming.sender.address)
        request = self._request(store, incoming.sender, standing, now)
        if isinstance(incoming.said, Reached):
            _note_reach(request, standing, incoming.said)
            return None
        if standing is not None:
            store.people.mark_reachable(standing.person.id, by=incoming.sender.address.channel)
        draft = self._forms.find(request, incoming, is_new=is_new) if standing else None
        reply = self._weighed(request, incoming, draft, is_new=is_new)
        if standing:
            self._forms.note(request, incoming)
        return reply

    def _weighed(
        self, request: Request, incoming: Incoming, draft: Draft | None, *, is_new: bool
    ) -> Reply | None:
        is_private = not isinstance(incoming.said, InGroup)
        who = incoming.sender.address if is_private else telegram_account(incoming.chat_id)
        if self._cut_messages.is_rest(incoming):
            return None
        match self._flood.weigh(who, costs=self._costs(incoming, draft, is_new=is_new)):
            case Reaction.SILENT:
                return None
            case Reaction.WARN:
                warning = _warning(incoming.said)
                return self._reply(request, warning, incoming.said) if is_private else None
        if isinstance(incoming.said, Pressed | Command):
            self._note_press(who, request.now)
        if text_length(incoming.said) > LONGEST_MESSAGE:
            answer: Screen | None = _TEXT_TOO_LONG
        else:
            answer = self._router.answered(request, incoming, draft, is_new=is_new)
        if answer is not None and answer.refused:
            self._flood.charge(who)
        if answer is None:
            return None
        said = self._reply(request, answer, incoming.said)
        reply = self._documents.spared(incoming, said, request.now)
        note_screen(request, incoming.said, reply)
        return reply

    async def look_again(self, card: LiveCard) -> Reply | None:
        """Render a live card's current state, or return None if its viewer lost access."""

        def unit(store: Store) -> Reply | None:
            address = telegram_account(card.telegram_id)
            standing = store.people.find_standing(address)
            name = standing.person.name if standing else ""
            sender = Sender(address, name)
            request = self._request(store, sender, standing, self._now())
            shown = self._router.shown_again(request, card.press)
            if shown is None:
                return None
            return self._reply(request, replace(shown, permanent=is_lasting(card.press)), None)

        return await self._database.read(unit)

    async def look_into(self, sender: Sender, unit: Callable[[Request], T]) -> T:
        """Call `unit` with a read-only request on behalf of `sender`; return its result."""

        def looked(store: Store) -> T:
            standing = store.people.find_standing(sender.address)
            return unit(self._request(store, sender, standing, self._now()))

        return await self._database.read(looked)

    async def look(self, incoming: Incoming) -> Reply | None:
        """Return the reply that shows the current state for an update, without acting on it.

        The update is neither recorded nor throttled. None means that there is nothing to show.

        Raises:
            ReadOnlyError: If the handler tries to write.
        """

        def unit(store: Store) -> Reply | None:
            standing = store.people.find_standing(incoming.sender.address)
            request = self._request(store, incoming.sender, standing, self._now())
            draft = store.drafts.find_open(request.actor.id) if standing else None
            shown = self._router.answered(request, incoming, draft, is_new=False)
            return self._reply(request, shown, incoming.said) if shown else None

        return await self._database.read(unit)

    def only_shows(self, data: str) -> bool:
        """Return whether encoded callback data only shows a screen; False if it is unknown."""
        try:
            callback = self._house.renderer.codec.decode(data)
        except UnknownCallbackError:
            return False
        return self._house.routes[type(callback)].only_shows

    def _costs(self, incoming: Incoming, draft: Draft | None, *, is_new: bool) -> bool:
        if not is_new:
            return True
        if isinstance(incoming.said, Pressed):
            return not self._flood.is_fresh(incoming.chat_id, incoming.said.message_id)
        return draft is None or isinstance(incoming.said, Command | InGroup)

    def _request(
        self, store: Store, sender: Sender, standing: Standing | None, now: datetime
    ) -> Request:
        if standing is None:
            language = guessed(sender.language_code, self._house.default_language)
            stranger = Actor(sender.address)
            return Request(now, store, self._house, stranger, language, sender)
        person = standing.person
        actor = actor_of(store, sender.address, standing)
        pressed_at = self._pressed.get(sender.address)
        language = Language(person.language)
        return Request(now, store, self._house, actor, language, sender, pressed_at=pressed_at)

    def _note_press(self, who: Address, now: datetime) -> None:
        """Remember the time of the last press or command, for the most recent users only."""
        self._pressed.pop(who, None)
        self._pressed[who] = now
        while len(self._pressed) > _MOST_PEOPLE:
            del self._pressed[next(iter(self._pressed))]

    def _reply(self, request: Request, answer: Screen, said: Said | None) -> Reply:
        answer = offered(request, answer)
        language = Language(answer.language) if answer.language else request.language
        rendered, lasts = request.rendered(answer, language), is_document(request, answer, said)
        return Reply(
            rendered=rendered.lasting() if lasts else rendered,
            kept=answer.send_as_new or answer.permanent,
            paper=answer.file,
            receipts=tuple(request.receipts),
            roles=request.actor.roles,
            language=language,
            lasts=lasts,
            renews=answer.edit_in_place,
            moves_on=answer.remove_buttons,
            refused=answer.refused,
        )

    async def _apologised(self, incoming: Incoming, bug: Exception) -> Reply | None:
        """Log an unexpected error and return an apology, or None if that fails too.

        The update is recorded either way, or it would be redelivered for ever and block the others.
        """
        code = self._house.new_ref()[:6]
        log.error("an update failed", update_id=incoming.update_id, code=code, exc_info=bug)
        try:
            return await self._excused(incoming, bug, code)
        except Busy:
            raise
        except Exception as worse:
            log.exception("not even an apology", update_id=incoming.update_id, exc_info=worse)

        def unit(store: Store) -> None:
            id_, now = incoming.update_id, self._now()
            store.inbox.take(self._bot_id, id_, now, fault=code)

        await self._database.transaction(unit)
        return None

    async def _excused(self, incoming: Incoming, bug: Exception, code: str) -> Reply:
        def unit(store: Store) -> Reply:
            now = self._now()
            store.inbox.take(self._bot_id, incoming.update_id, now, fault=code)
            standing = store.people.find_standing(incoming.sender.address)
            request = self._request(store, incoming.sender, standing, now)
            _report_fault(request, bug, code)
            sentence = Text.of("apology", code=code)
            is_press = isinstance(incoming.said, Pressed)
            apology = Screen((), alert=sentence) if is_press else screen(sentence)
            return self._reply(request, apology, incoming.said)

        return await self._database.transaction(unit)


def _note_reach(request: Request, standing: Standing | None, said: Reached) -> None:
    if standing is None:
        return
    if not said.can_be_written_to:
        request.store.people.mark_unreachable(standing.person.id, request.now)
    else:
        request.store.people.mark_reachable(standing.person.id)


def _report_fault(request: Request, bug: Exception, code: str) -> None:
    """Notify each organiser at most once a day per exception class."""
    notice = screen(Text.of("fault-notice", code=code, kind=type(bug).__name__))
    about = f"{type(bug).__name__}:{request.today.isoformat()}"
    for organiser in request.store.organisers.list_all():
        request.notify(organiser, notice, kind="fault", key=about)


def _warning(said: object) -> Screen:
    warning = Text("flood-warning")
    return Screen((), alert=warning) if isinstance(said, Pressed) else screen(warning)
