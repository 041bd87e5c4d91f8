"""Finds a script for each route and form of the registry, by the means of the route crawl."""

from __future__ import annotations

import sqlite3
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager, suppress
from dataclasses import replace
from itertools import product

from bot.features.people.callbacks import OpenWebsite
from bot.framework.callbacks import Callback
from bot.framework.confirmation import Confirm
from bot.framework.feature import Command, Route
from bot.framework.policies import authorise_callback
from bot.framework.records.callbacks import GetStoredFile
from bot.lib.refusal import is_refused
from bot.runtime.inbound.events import FileMessage
from tests.bench.features import clusters
from tests.bench.features.clusters import FINISHED, ISSUED, OPEN_VOTE, PLANNED, RUNNING, SIGNED
from tests.bench.features.scripts import CHAT, Script, Sql, Step, Upload
from tests.support.crawl.chat import ChatCrawler, route_name
from tests.support.crawl.cluster import Action, Cluster
from tests.support.crawl.inputs import variations
from tests.support.crawl.roles import Role
from tests.support.crawl.states import STATES
from tests.support.crawl.steps import State
from tests.support.crawl.visits import Visit
from tests.support.samples.word import pdf_file

ROLES = (Role.ORGANISER, Role.MAIN, Role.OUTSIDER)
"""Staff, a member and a stranger."""
RARE_ROLES = (Role.APPLICANT, Role.STRANGER, Role.GUEST, Role.THIRD_MEMBER, Role.DEPUTY)
"""They are tried where all of ROLES are refused."""
FULL_SIZE_IDS = {
    "meeting": (RUNNING, PLANNED, SIGNED),
    "minutes": (FINISHED, ISSUED, SIGNED),
    "absentee_vote": (OPEN_VOTE,),
    "agenda_item": (RUNNING, ISSUED, PLANNED),
    "ballot": (RUNNING, RUNNING + 1, OPEN_VOTE, SIGNED),
    **dict.fromkeys(clusters.SAMPLE_TYPES, (clusters.SAMPLE,)),
}
"""These records are tried before the crawl's small ones."""
_KIND_FIELDS = ("record_type", "builder", "name")
"""A button with another value in one of these fields is another action."""


@contextmanager
def open_finder(cluster: Cluster) -> Iterator[ScriptFinder]:
    """Yield a finder that works on a copy of the cluster's database."""
    with closing(sqlite3.connect(":memory:", isolation_level=None)) as cluster.copy:
        with closing(sqlite3.connect(cluster.settings.database_path)) as original:
            original.backup(cluster.copy)
        cluster.copy.row_factory = sqlite3.Row
        cluster.copy.execute("PRAGMA foreign_keys = ON")
        yield ScriptFinder(cluster)


class ScriptFinder(ChatCrawler):
    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        ids = self._generator._ids
        for name, full_size_ids in FULL_SIZE_IDS.items():
            ids[name] = [*full_size_ids, *(id_ for id_ in ids[name] if id_ < SIGNED)]
        ids["organisation"] = [id_ for id_ in ids["organisation"] if id_ <= clusters.FIRST_ADDED]
        self._reached: set[str] = set()

    def find(self, routes: Sequence[Route]) -> Iterator[Script]:
        # The crawl's state makes a new invitation, whose code would differ when it is played.
        self.follow(Role.OUTSIDER, Command("start", self._cluster.invitation_code))
        for route in routes:
            for role in (*ROLES, *RARE_ROLES):
                if role in ROLES or route_name(route) not in self._reached:
                    yield from self._try_objects(route, role)
        names = set(map(route_name, routes))
        for route in routes:
            if route_name(route) not in self._reached and not isinstance(route.trigger, str):
                yield from self._try_shown_button(route)
        for state in STATES:
            types = [each if isinstance(each, type) else type(each) for each in state.buttons]
            if {each.__name__ for each in types} & (names - self._reached):
                yield from self._try_state(state)

    def follow(self, role: Role, action: Callback | Command) -> Script | None:
        """Send an action, complete its form and agree to its question; None if it is refused."""
        setup = [(visit.role, _to_step(visit.request)) for visit in self._history]
        with self._rolled_back():
            opening = self._send(role, action, _name_route(action))
            if not opening.is_accepted:
                return None
            visits = [opening]
            if opening.draft:
                visits += self._complete_form(opening)
            for button in map(self._app.renderer.codec.find, visits[-1].buttons):
                if isinstance(button, Confirm):
                    visits.append(self._send(role, button, "Confirm"))
                    break
        accepted = [visit for visit in visits if visit.is_accepted]
        self._reached.update(_name_route(visit.request) for visit in accepted)
        route = self._find_route(action)
        script = Script(
            name=_name_script(action),
            role=role,
            steps=[_to_step(visit.request) for visit in accepted],
            setup=setup,
            form=self._name_completed_form(visits),
            is_read_only=route.is_read_only and len(visits) == 1 and not setup,
        )
        if (
            isinstance(action, Command | OpenWebsite)
            or route.required_channel
            or role.sender.address.channel != "telegram"
        ):
            return replace(script, interfaces=[CHAT])
        return script

    def _find_route(self, action: Callback | Command) -> Route:
        name = _name_route(action)
        return next(each for each in self._app.features.routes if route_name(each) == name)

    def _name_completed_form(self, visits: Sequence[Visit]) -> str:
        drafts = [visit.draft for visit in visits if visit.draft]
        if drafts and len(visits) > 1 and visits[-1].is_accepted:
            return drafts[-1].form
        return ""

    def _try_objects(self, route: Route, role: Role) -> Iterator[Script]:
        """Yield a script for the first record that is accepted, and for a page of each full one."""
        if route.trigger is Confirm:  # `follow` presses it
            return
        actions = self._actions(route, role)
        if hasattr(actions[0], "name") and isinstance(actions[0], Callback):
            actions += variations(actions[0])
        found_kinds = set()
        for action in actions:
            kind = tuple(getattr(action, field, "") for field in _KIND_FIELDS)
            is_full_page = route.path and any(value >= SIGNED for value in vars(action).values())
            if (kind in found_kinds and not is_full_page) or not self._may_press(role, action):
                continue
            if script := self.follow(role, action):
                found_kinds.add(kind)
                yield script
                if route.trigger is GetStoredFile:  # finding a file of every type takes too long
                    return

    def _may_press(self, role: Role, action: Callback | Command) -> bool:
        """Check the rights, which is much quicker than being refused."""
        if isinstance(action, Command):
            return True
        request = self._cluster.dispatcher._build_request(self._store, role.sender, self._now)
        return not is_refused(lambda: authorise_callback(request, action))

    def _try_shown_button(self, route: Route) -> list[Script]:
        """Reach a route that needs an earlier step, or a value that cannot be guessed."""
        if route.trigger.TAG not in self._buttons:
            return []
        data, history = self._buttons[route.trigger.TAG]
        with self._rolled_back():
            for visit in history:
                self._send(visit.role, visit.request, visit.route)
            script = self.follow(history[-1].role, self._app.renderer.codec.decode(data))
        return [script] if script else []

    def _try_state(self, state: State) -> list[Script]:
        """The added organisations spoil some of the crawl's states. Those give no script."""
        scripts = []
        last_role = [Role.ORGANISER, *(step for step in state.steps if isinstance(step, Role))][-1]
        with suppress(AssertionError), self.enter(state) as buttons:
            for button, role in product(buttons, (last_role, *ROLES, *RARE_ROLES)):
                if _name_route(button) not in self._reached:
                    scripts.append(self.follow(role, button))
        before, after = (Role.ORGANISER, Sql(state.initial_sql)), (Role.ORGANISER, Sql(state.sql))
        return [
            replace(script, setup=[before, *script.setup, after], is_read_only=False)
            for script in filter(None, scripts)
        ]


def _name_route(action: Action) -> str:
    return f"/{action.name}" if isinstance(action, Command) else type(action).__name__


def _name_script(action: Callback | Command) -> str:
    if isinstance(action, Command):
        return _name_route(action)
    values = ", ".join(str(value) for value in vars(action).values())
    return f"{_name_route(action)}({values})"


def _to_step(action: Action) -> Step:
    if isinstance(action, FileMessage):
        return Upload(action.name, _make_pdf)
    return action


def _make_pdf(_size: clusters.Size) -> bytes:
    return pdf_file()
