"""Leaves every notice and page in the chats, and looks at them again after every kind of change."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import replace
from itertools import count, product
from typing import NamedTuple
from unittest.mock import patch

from bot.framework.callbacks import Callback
from bot.framework.confirmation import Confirm
from bot.framework.email_links import NO_SUBJECT, subject_of
from bot.framework.feature import Command, Route
from bot.framework.policies import authorise_callback
from bot.framework.records.copies import UPDATE_COPIES_JOB, update_outdated_copies
from bot.framework.rendered import RenderedButton, RenderedScreen
from bot.framework.request import JobContext, Request
from bot.lib.refusal import Refusal
from bot.runtime.inbound.cards import draw_card
from bot.runtime.inbound.reply import Reply
from storage.cards import ChatCard
from tests.support.crawl.chat import ChatCrawler
from tests.support.crawl.cluster import Action, Cluster, make_update
from tests.support.crawl.roles import Role
from tests.support.crawl.steps import State
from tests.support.crawl.visits import Visit
from tests.support.true_buttons import ButtonJudge, HeldButton, list_acting

_READERS = (Role.SECOND_ORGANISER, Role.MAIN, Role.GUEST)
_ACTORS = (Role.ORGANISER, Role.MAIN, Role.GUEST, Role.APPLICANT)
_NOT_RECORDS = {"cards", "drafts", "jobs", "journal", "outbox"}
_REPLACED = "SELECT replaces_message_id FROM outbox WHERE state = 'ready'"


class Finding(NamedTuple):
    action: str
    """The route or form after which the button was untrue."""
    message: str
    """The page, or the kind of the notice."""
    button: str
    reason: str


class CardCrawler(ChatCrawler):
    """Collects `findings`. It draws the cards that the product marks, as the worker would.

    No card is watched, as two hours after it was opened.
    """

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster, roles=_ACTORS)
        self.findings: set[Finding] = set()
        self.checked_changes: set[tuple[str, Role, frozenset[str]]] = set()
        """As (action, by whom, changed tables). Each is checked once."""
        self.checked_jobs: set[str] = set()
        self._messages: dict[int, tuple[str, list[HeldButton]]] = {}
        self._judge = ButtonJudge()
        self._untrue_at_start: set[HeldButton] = set()

    def fill_chats(self, routes: Sequence[Route]) -> None:
        """Take the notices that were sent, and have each reader open these pages."""
        self._read_notices()
        message_ids = count(10**6)
        for route, role in product(routes, _READERS):
            for reply in self._open_cards(route, role):
                page = self._name(reply.card.page)
                buttons = list(list_acting(self._app, role.value, reply.rendered))
                if buttons and (page, buttons) not in self._messages.values():
                    card = replace(reply.card, message_id=next(message_ids))
                    self._store.cards.save(card, self._now)
                    self._messages[card.message_id] = (page, buttons)
        self._cluster.copy.execute("UPDATE cards SET is_watched = 0")
        self._take_changes()
        self._untrue_at_start = self._check_chats("")

    def _open_cards(self, route: Route, role: Role) -> Iterator[Reply]:
        for action in self._actions(route, role):
            if subject_of(action) != NO_SUBJECT:
                update = make_update(role, self._cluster.to_event(self._store, role, action))
                with self._rolled_back():
                    reply = self._cluster.dispatcher._process(self._store, update)
                if reply.card and not reply.refused:
                    yield reply

    def _actions(self, route: Route, role: Role) -> list[Callback | Command]:
        """Return only the buttons that the role may press."""
        request = self._request(role.value)
        allowed = []
        if not isinstance(route.trigger, str):
            for callback in self._generator.for_objects(route.trigger, role):
                with suppress(Refusal):
                    authorise_callback(request, callback)
                    allowed.append(callback)
        return allowed

    def _open_route(self, route: Route, role: Role) -> Iterator[Visit]:
        for action in self._actions(route, role):
            yield from self._attempt(role, action)

    def _forge_form(self, name: str, role: Role) -> Iterator[Visit]:
        yield from ()

    def _press_real_button(self, route: Route) -> list[Visit]:
        return [] if isinstance(route.trigger, str) else super()._press_real_button(route)

    def _read_notices(self) -> None:
        kinds = dict(self._select("SELECT message_id, kind FROM outbox"))
        for id_, sent in self._cluster.telegram.data.messages.items():
            if id_ in kinds and sent.chat_id > 0 and not sent.deleted:
                keys = [key for row in sent.inline_keyboard or () for key in row]
                row = tuple(
                    RenderedButton(
                        "", key.get("callback_data", ""), is_chosen=key.get("style") == "success"
                    )
                    for key in keys
                )
                buttons = list_acting(self._app, sent.chat_id, RenderedScreen("", buttons=(row,)))
                self._messages[id_] = (kinds[id_], list(buttons))

    def press_held_buttons(self, routes: Sequence[Route]) -> None:
        """Press those of the chats' buttons that belong to these routes. Nobody need guess them."""
        triggers = {route.trigger for route in routes}
        held = {button for _, buttons in self._messages.values() for button in buttons}
        for button in sorted(held):
            callback = self._app.renderer.codec.decode(button.data)
            if type(callback) in triggers and Role(button.user) in {*_READERS, Role.DEPUTY}:
                self._attempt(Role(button.user), callback)

    def run_waiting_jobs(self) -> None:
        """Run each waiting job by itself at its time, look at the chats, and roll it back."""
        for kind, job_type in self._app.features.jobs.items():
            for job in self._store.jobs.list_waiting(kind):
                at = max(job.due_at, self._now)
                judge = ButtonJudge()  # what was tried at another time does not hold
                with self._rolled_back(), patch.multiple(self, _now=at, _judge=judge):
                    # Overlook what the clock alone outdates: other jobs would have run by then.
                    with patch.object(self, "findings", set()):
                        untrue = self._untrue_at_start | self._check_chats("")
                    job_type.handler(JobContext(at, self._store, self._app, job.key, job.due_at))
                    with patch.object(self, "_untrue_at_start", untrue):
                        self._check_chats(f"job {kind}")
                self.checked_jobs.add(kind)

    @contextmanager
    def enter(self, state: State) -> Iterator[list[Callback]]:
        """Overlook what the state itself outdates: it is partly made with SQL."""
        with super().enter(state) as buttons:
            with patch.object(self, "findings", set()):
                untrue = self._untrue_at_start | self._check_chats("")
            with patch.object(self, "_untrue_at_start", untrue):
                yield buttons

    def _attempt(self, role: Role, action: Callback | Command) -> list[Visit]:
        """Send an action, agree or complete its form, and roll it all back."""
        route = type(action).__name__
        with self._rolled_back():
            visit = self._send(role, action, route)
            for callback in map(self._app.renderer.codec.find, visit.buttons):
                if isinstance(callback, Confirm):
                    self._send(role, callback, route)
            return [visit, *self._complete_new_form(visit)]

    def _send(self, role: Role, action: Action, route: str) -> Visit:
        visit = super()._send(role, action, route)
        name = visit.confirmed_route or route
        tables = frozenset(change.table for change in visit.changes) - _NOT_RECORDS
        if tables and route != "setup" and (name, role, tables) not in self.checked_changes:
            self.checked_changes.add((name, role, tables))
            with self._rolled_back():
                self._update_copies()
                self._check_chats(name)
        return visit

    def _update_copies(self) -> None:
        """Run the jobs to which a long action leaves its redrawing. They are due at once."""
        for job in self._store.jobs.list_waiting(UPDATE_COPIES_JOB):
            update_outdated_copies(
                JobContext(self._now, self._store, self._app, job.key, job.due_at)
            )

    def _check_chats(self, action: str) -> set[HeldButton]:
        messages = {button: name for name, buttons in self._redraw() for button in buttons}
        buttons = messages.keys() - self._untrue_at_start
        untrue = self._judge.find_untrue(self._store, self._request, buttons)
        for button, reason in untrue.items():
            self.findings.add(Finding(action, messages[button], self._name(button.data), reason))
        return set(untrue)

    def _redraw(self) -> Iterator[tuple[str, list[HeldButton]]]:
        """Yield the messages as they are once the queue is empty."""
        cards = self._store.sql.list_of("list_cards_to_draw", ChatCard, now=self._now, limit=10**6)
        stale = {card.message_id: card for card in cards}
        replaced_ids = {id_ for (id_,) in self._select(_REPLACED)}
        for id_, (name, buttons) in self._messages.items():
            if id_ in replaced_ids or not buttons:
                continue
            if card := stale.get(id_):
                drawn = draw_card(self._request(card.telegram_id), card)
                yield f"{name}, redrawn", list(list_acting(self._app, card.telegram_id, drawn))
            else:
                yield name, buttons

    def _request(self, user: int) -> Request:
        return self._cluster.dispatcher._build_request(self._store, Role(user).sender, self._now)

    def _select(self, query: str) -> list:
        return self._cluster.copy.execute(query).fetchall()

    def _name(self, data: str) -> str:
        return type(self._app.renderer.codec.decode(data)).__name__
