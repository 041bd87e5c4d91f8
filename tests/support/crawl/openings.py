"""Finds the buttons of the website's pages that open a form or ask for a confirmation."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from itertools import chain, product

from bot.channels.web.urls import to_path
from bot.framework.confirmation import Confirm
from bot.framework.feature import Route
from bot.framework.forms.callbacks import ResumeForm
from bot.framework.forms.engine import current_question
from bot.framework.forms.fields import is_asked_apart
from bot.lib.refusal import Refusal
from bot.runtime.inbound.events import ButtonPress
from tests.support.crawl.assembly import PREPARED_BALLOTS
from tests.support.crawl.chat import ChatCrawler, route_name
from tests.support.crawl.cluster import Cluster
from tests.support.crawl.inputs import variations
from tests.support.crawl.roles import Role
from tests.support.crawl.states import QUESTION_STATES, STATES
from tests.support.crawl.steps import State
from tests.support.crawl.visits import Visit
from tests.support.page_checks import address_pattern
from tests.support.web_client import parse_forms, parse_links, telegram_user_browser

PAGES_PER_PATTERN = {Role.ORGANISER: 14, Role.MAIN: 7, Role.APPLICANT: 1, Role.OUTSIDER: 1}
"""Who looks through the site, and at how many pages of each kind."""
_NOT_PAGES = ("/file", "/paper", "/chart/", "/picture/", "/language/", "/login")


@dataclass(frozen=True)
class Opening:
    """The way to a form or a confirmation."""

    role: Role
    path: str
    """The page that has the first button; "" if it is pressed without looking for one."""
    presses: tuple[str, ...]
    """The data of the buttons, in order."""
    state: State | None = field(default=None, repr=False)
    """The state that it needs."""
    sql: str = ""
    """What must be changed in the cluster first."""
    changed_tables: frozenset[str] = frozenset()
    """For a confirmation, what its "Yes" changes in the chat."""


@dataclass
class Openings:
    forms: dict[str, list[Opening]] = field(default_factory=lambda: defaultdict(list))
    """By the form's name."""
    confirmations: dict[str, list[Opening]] = field(default_factory=lambda: defaultdict(list))
    """By the name of the callback that asks."""


def declares_confirmation(route: Route) -> bool:
    """Return whether the route has a `confirm`. Any other action may come to ask as well."""
    return bool(route.confirmed_handler and route.confirmed_handler.args[1])


def before_question(state: State) -> State:
    """Return a state whose button is "Yes" as it was one step earlier; any other as it is."""
    if Confirm not in state.buttons:
        return state
    return replace(state, steps=state.steps[:-1], buttons=state.steps[-1:])


class OpeningFinder(ChatCrawler):
    """Reads the pages over HTTP, and tries their buttons in the chat, where that is cheaper."""

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        self._codec = self._app.renderer.codec
        self._found = Openings()

    async def find(self) -> Openings:
        """Call it inside `serve_from_copy`."""
        for role in PAGES_PER_PATTERN:
            for data, path in (await self._list_page_buttons(role)).items():
                self._try(Opening(role, path, (data,)))
        self._try_states()
        self._add_question_states()
        for route in filter(declares_confirmation, self._app.features.routes):
            self._make_ask(route)
        return Openings(dict(self._found.forms), dict(self._found.confirmations))

    def _try_states(self) -> None:
        """Press the buttons of those temporary states that lead to a confirmation or a form."""
        for state in STATES:
            types = [each if isinstance(each, type) else type(each) for each in state.buttons]
            routes = [self._app.routes[each] for each in types if each in self._app.routes]
            may_ask = Confirm in types or any(map(declares_confirmation, routes))
            if not (may_ask or any(route.opens_form for route in routes)):
                continue
            role = [Role.ORGANISER, *(step for step in state.steps if isinstance(step, Role))][-1]
            with self.enter(before_question(state)) as buttons:
                for button, presser in product(buttons, dict.fromkeys([Role.ORGANISER, role])):
                    data = self._cluster.to_event(self._store, presser, button).data
                    path = ""
                    if self._app.routes[type(button)].opens_form:  # its page must have the button
                        path = to_path(self._codec, data)
                    self._try(Opening(presser, path, (data,), before_question(state)))

    def _add_question_states(self) -> None:
        for state in QUESTION_STATES:
            with self.enter(state) as [button]:
                path = to_path(self._codec, self._history[-1].reply.rendered.source)
                data = self._cluster.to_event(self._store, Role.ORGANISER, button).data
                visit = self._press(Role.ORGANISER, data)
                assert visit.draft, (button, visit.error or visit.text)
                opening = Opening(Role.ORGANISER, path, (data,), state)
                self._found.forms[visit.draft.form].append(opening)

    def _list_needed_sql(self) -> dict[str, str]:
        """Return, by route, the change of the cluster without which it has nothing to ask."""
        stored = next(each for each in self._store.texts.list_all() if each.text)
        fingerprint = self._store.fingerprints.load_hasher()(stored.text)
        finding = f"1, '{stored.subject.type}', {stored.subject.id}, '{fingerprint}'"
        return {
            "CloseErasureFindings": f"INSERT INTO erasure_findings VALUES ({finding})",
            "ClosePoll": "UPDATE polls SET is_anonymous = 1",
            "SetDone": "UPDATE action_items SET achieved_result = 'Готово' WHERE state = 'done'",
        }

    def _make_ask(self, route: Route) -> None:
        """Press a route's buttons, whether or not a page has them, until one of them asks."""
        name = route_name(route)
        sql = self._list_needed_sql().get(name, "")
        with self._rolled_back():
            self._cluster.copy.execute(sql)
            self._take_changes()
            for role in (Role.ORGANISER, Role.MAIN, Role.THIRD_MEMBER):
                for action in self._actions(route, role):
                    for button in (action, *variations(action)):
                        if name in self._found.confirmations:
                            return
                        with suppress(Refusal):
                            data = self._cluster.to_event(self._store, role, button).data
                            self._try(Opening(role, "", (data,), sql=sql))

    async def _list_page_buttons(self, role: Role) -> dict[str, str]:
        """Follow the links from the start page; return {data: path} of all buttons that post."""
        client = (await telegram_user_browser(self._cluster, role.value)).client
        paths = ["/"]
        counts: Counter[str] = Counter()
        buttons: dict[str, str] = {}
        for path in chain(paths, self._list_unlinked_pages(role)):  # `paths` grows
            page = await client.get(path, follow_redirects=False)
            if not page.headers.get("content-type", "").startswith("text/html"):
                continue
            for form in parse_forms(page.text):
                if form.action.startswith("/press") and form.fields.get("data"):
                    buttons.setdefault(form.fields["data"], path)
            for link in parse_links(page.text):
                target = link.action.partition("#")[0].partition("?")[0]
                is_page = target.startswith("/") and not target.startswith(_NOT_PAGES)
                pattern = address_pattern(target)
                if is_page and target not in paths and counts[pattern] < PAGES_PER_PATTERN[role]:
                    counts[pattern] += 1
                    paths.append(target)
        return buttons

    def _list_unlinked_pages(self, role: Role) -> list[str]:
        """Return one page of each kind, since some are reached only by finishing a form."""
        paths = [f"/ballots/{PREPARED_BALLOTS[0]}"]  # the only kind that can still be edited whole
        for route in self._app.features.routes:
            if role is Role.ORGANISER and route.is_read_only and not isinstance(route.trigger, str):
                for callback in self._actions(route, role)[:1]:
                    paths.append(to_path(self._codec, self._codec.encode(callback)))
        return [path for path in paths if not path.startswith(_NOT_PAGES)]

    def _try(self, opening: Opening) -> None:
        """Press the last button. If its reply has no address, try that reply's buttons too."""
        callback = self._codec.find(opening.presses[-1])
        with self._rolled_back():
            visit = self._press(opening.role, opening.presses[-1])
            if not visit.is_accepted:
                return
            source = self._codec.find(visit.reply.rendered.source)
            if isinstance(source, ResumeForm):
                if opening.state is None or source.form_name not in self._found.forms:
                    self._found.forms[source.form_name].append(opening)
                    self._try_kinds(opening, visit)
            elif yes := next(self._list_yes_buttons(visit), None):
                tables = frozenset(each.table for each in self._press(opening.role, yes).changes)
                confirmed = replace(opening, changed_tables=tables)
                if tables or opening.path:  # a made-up button may have nothing to act on
                    self._found.confirmations[type(callback).__name__].append(confirmed)
            elif source is None and len(opening.presses) == 1:
                for data in dict.fromkeys(visit.buttons):
                    following = self._codec.find(data)
                    if following and not self._app.routes[type(following)].is_read_only:
                        self._try(replace(opening, presses=(*opening.presses, data)))

    def _try_kinds(self, opening: Opening, visit: Visit) -> None:
        """Answer a first question that has a page of its own, since that may open another form."""
        form = self._app.forms[visit.draft.form].form if visit.draft else None
        question = form and current_question(form, visit.draft)
        is_first = form and len(self._found.forms[form.name]) == 1
        if not (is_first and question and is_asked_apart(form, question)):
            return
        for data in visit.buttons:
            with self._rolled_back():
                draft = self._press(opening.role, data).draft
                if draft and draft.form != form.name:
                    presses = (*opening.presses, data)
                    self._found.forms[draft.form].append(replace(opening, presses=presses))

    def _press(self, role: Role, data: str) -> Visit:
        return self._send(role, ButtonPress(data, ""), "setup")

    def _list_yes_buttons(self, visit: Visit) -> Iterator[str]:
        return (data for data in visit.buttons if isinstance(self._codec.find(data), Confirm))
