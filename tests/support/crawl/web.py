"""Opens routes through the real web application, rolling the database back after each request."""

from __future__ import annotations

import re
import traceback
from collections import defaultdict
from collections.abc import AsyncIterator, Callable, Iterator, Sequence
from contextlib import contextmanager
from contextvars import copy_context
from functools import cache
from itertools import count, product
from types import SimpleNamespace
from unittest.mock import AsyncMock, patch

import httpx
from starlette.applications import Starlette

from bot.app.composition import build_web_routes
from bot.channels.web import navigation, urls
from bot.channels.web.sessions import Authenticator, Visitor
from bot.features.people.accounts.rules import SESSION_TTL
from bot.framework.callbacks import Callback
from bot.framework.feature import Command, MenuEntry, Route
from bot.framework.forms.callbacks import SubmitForm
from bot.framework.forms.draft import Draft
from bot.framework.records.callbacks import GetGeneratedFile, GetStoredFile
from bot.framework.request import Request
from bot.framework.screen import LazyFile
from bot.lib.reports.chart_cache import ChartCache
from storage.database import load_queries
from storage.sql import Sql
from storage.store import Store
from tests.support.crawl.assembly import HALL_BALLOTS, OPEN_VOTE, REMOTE_BALLOT, RUNNING, first_item
from tests.support.crawl.chat import ChatCrawler, route_name
from tests.support.crawl.cluster import VOTE_TABLES, Action, Cluster
from tests.support.crawl.roles import CRAWLED_ROLES, MISSING, Role
from tests.support.crawl.states import STATES
from tests.support.crawl.steps import State
from tests.support.crawl.visits import ChangeLog, Visit, chart_text, extract_text, render_once
from tests.support.page_checks import PageSamples
from tests.support.plugins import ALL_FEATURES
from tests.support.web_client import PUBLIC_URL, SECRET

_PAGES = (
    *("/", "/now/none", "/paper/", "/none", "/forms/none"),
    *(f"/meetings/{RUNNING}", f"/agenda/{first_item(RUNNING)}", f"/absentee-votes/{OPEN_VOTE}"),
    *(f"/ballots/{id_}{part}" for id_ in HALL_BALLOTS[:2] for part in ("", "/details", "/hands")),
    f"/ballots/{REMOTE_BALLOT}",
)
"""Opened with their menus, and again with the open votes flipped."""
_SIGNED_LINK = re.compile(r'"(/(?:file|chart)/[^"]+)"')
_TOKENS = re.compile(r'name="page" value="[^"]+"|"/(file|picture|chart)/[^"]+"')
"""The parts of a page that differ between equal requests."""


class WebCrawler:
    """Produces visits, without judging them, with a session for every role."""

    def __init__(self, cluster: Cluster, samples: PageSamples | None = None) -> None:
        """`samples` gets the HTML of the pages, for checking in a browser."""
        self._samples = samples or PageSamples()
        self._cluster, self._chat = cluster, ChatCrawler(cluster)
        self._auth = Authenticator(SECRET, is_secure=True)
        self._visitors = {role: Visitor.new(role.sender.address) for role in CRAWLED_ROLES}
        routes = build_web_routes(
            cluster.app,
            secret=SECRET,
            public_url=PUBLIC_URL,
            mailer=None,
            now=cluster.clock.now,
            request_clock=count(step=60).__next__,
        )
        self._transport = httpx.ASGITransport(Starlette(routes=routes))
        self._changes = ChangeLog(cluster.copy)
        self._store = Store(Sql(cluster.copy, load_queries()))
        self._openings: dict[str, list[Visit]] = defaultdict(list)
        """By form, the chat visits that opened it since `_open_forms` last ran."""
        self._signed_links: dict[bytes, str] = {}
        """The content of a file or chart -> the first link to it that anybody was given."""

    async def crawl(self, routes: Sequence[Route] = ALL_FEATURES.routes) -> AsyncIterator[Visit]:
        """Request every page, the routes and the buttons of the temporary states as every role."""
        with serve_from_copy(self._cluster), _serve_charts_as_text():
            await self._cluster.app.database.transaction(self._sign_in)
            self._changes.take()
            for visit in await self._open_pages(_PAGES):
                yield visit
            with _skip_repeated_rendering(self._cluster):
                for route in routes:
                    for visit in await self._open_route(route):
                        yield visit
                for visit in [*await self._open_forms(), *await self._open_forged_urls()]:
                    yield visit
                for state in STATES:
                    for visit in await self._open_state(state):
                        yield visit

    def _sign_in(self, store: Store) -> None:
        for role, visitor in self._visitors.items():
            address = None if role is Role.LISTED else role.sender.address  # has not consented
            store.sessions.add(visitor.session, address, self._cluster.clock.now() + SESSION_TTL)

    async def _open_pages(self, paths: Sequence[str]) -> list[Visit]:
        requests = [(role, path, path) for path, role in product(paths, CRAWLED_ROLES)]
        visits = await self._get_all(requests)
        for table in VOTE_TABLES:
            with self._cluster.flipped(table):
                for visit, flipped in zip(visits, await self._get_all(requests), strict=True):
                    visit.flipped_texts[table] = flipped.text
        return visits

    async def _open_route(self, route: Route) -> list[Visit]:
        name, samples = route_name(route), list(self._choose_objects(route))
        has_file = any(sample.reply and sample.reply.file for sample in samples)
        visits = await self._get_all(
            [
                (sample.role, name, prefix + self._address(sample.request)[0])
                for sample, prefix in product(samples, ["", "/paper"] if has_file else [""])
            ]
        )
        if not route.is_read_only:
            visits += [await self._press(sample.role, name, sample.request) for sample in samples]
        return visits

    async def _open_state(self, state: State) -> list[Visit]:
        visits = []
        with self._chat.enter(state) as buttons:
            for button, role in product(buttons, CRAWLED_ROLES):
                name = type(button).__name__
                self._note_opening(self._chat.try_action(role, button, name))
                visits.append(await self._press(role, name, button))
            return visits + await self._open_forms()

    async def _open_forged_urls(self) -> list[Visit]:
        """Follow other people's signed links, and name a missing subject in every form."""
        links = product(CRAWLED_ROLES, ["signed link"], self._signed_links.values())
        visits = await self._get_all(list(links))
        for name in self._cluster.app.context.forms:
            visits += await self._open_form(Role.ORGANISER, Draft(name, MISSING), "")
        return visits

    def _note_opening(self, visit: Visit) -> None:
        if visit.draft and visit.is_accepted:
            self._openings[visit.draft.form].append(visit)

    async def _open_forms(self) -> list[Visit]:
        """Give each role a completed draft about an own subject and one about a foreign subject."""
        visits = []
        while self._openings:
            _, openings = self._openings.popitem()
            by_subject = {visit.draft.subject: visit for visit in openings}
            completed = {id_: self._chat.fill_in(visit) for id_, visit in by_subject.items()}
            for role in CRAWLED_ROLES:
                own = [visit.draft.subject for visit in openings if visit.role is role]
                foreign = [subject for subject in by_subject if subject not in own]
                for subject in own[:1] + foreign[:1]:
                    visits += await self._open_form(role, *completed[subject])
        return visits

    async def _open_form(self, role: Role, draft: Draft, last_input: Action) -> list[Visit]:
        """GET a form's page without a draft and with one; POST its last answer and its review."""
        request = role, f"form {draft.form}", urls.form_path(draft.form, draft.subject)
        answer = {draft.step: last_input} if isinstance(last_input, str) else {}
        visits = [await self._get_form(*request)]
        with self._cluster.rolled_back():
            if person_id := self._cluster.person_ids.get(role):
                self._store.drafts.close_open(person_id)
                self._store.drafts.save(person_id, draft, self._cluster.clock.now(), is_open=True)
                draft = self._store.drafts.find_open(person_id)
                self._changes.take()
            visits.append(await self._get_form(*request))
            visits.append(await self._post(*request, {"draft": str(draft.version), **answer}))
            send = SubmitForm(draft.version, draft.subject, draft.form)
            visits.append(await self._press(role, f"form {draft.form}", send))
        for visit in visits[1:]:
            visit.known = str(draft.state)
        return visits

    def _choose_objects(self, route: Route) -> Iterator[Visit]:
        """Yield, for each role, its chat visits to an own and to a foreign object.

        Own is the one with which the role achieves most. Foreign is the one with which somebody
        achieves most, among those that the role is refused or sees less of. A page with
        a readable URL is opened for every object, since its sections depend on the object's state.
        So is a record's file, which has an endpoint of its own.
        """
        by_role = [list(self._chat.try_objects(route, role)) for role in CRAWLED_ROLES]
        ranked = sorted((visit for visits in by_role for visit in visits), key=_effect)
        best = {visit.request: _effect(visit) for visit in ranked}
        for visit in ranked:
            self._note_opening(visit)
        if route.trigger is GetStoredFile:  # one role is enough to try a file of another record
            ranked = [v for v in ranked if best[v.request][1] >= 0 or v.role is Role.ORGANISER]
        if route.path or route.trigger in {GetStoredFile, GetGeneratedFile}:
            yield from ranked
            return
        for visits in by_role:
            own = max(visits, key=_effect)
            if not own.is_accepted:
                yield max(visits, key=lambda visit: best[visit.request])
                continue
            yield own
            foreign = [v for v in visits if v is not own and _effect(v) < best[v.request]]
            if foreign:
                yield max(foreign, key=lambda visit: (not visit.is_accepted, best[visit.request]))

    def _address(self, action: Callback | Command) -> tuple[str, dict[str, str]]:
        """Return the path that shows an action and the form fields that perform it."""
        if isinstance(action, Command):
            words = [word for word in (action.name, action.payload) if word]
            return "/".join(["/c", *words]), {"command": " ".join(words)}
        data = self._cluster.app.context.renderer.codec.encode(action)
        return urls.to_path(self._cluster.app.context.renderer.codec, data), {"data": data}

    async def _get_all(self, requests: Sequence[tuple[Role, str, str]]) -> list[Visit]:
        """GET each (role, route, path) while SQLite refuses to write."""
        self._cluster.copy.execute("PRAGMA query_only = ON")
        visits = [await self._visit(*request, {}) for request in requests]
        self._cluster.copy.execute("PRAGMA query_only = OFF")
        return visits

    async def _get_form(self, role: Role, route: str, path: str) -> Visit:
        """GET a form's page. A review rehearses its sending, of which nothing may remain.

        Only the draft notes which review was shown.
        """
        visit = await self._visit(role, route, path, {})
        changes = self._changes.take()
        old, new = (
            [
                (change.table, {**change.row, "review_digest": None, "reviewed_at": None})
                for change in changes
                if change.is_added == is_added
            ]
            for is_added in (False, True)
        )
        assert old == new, path
        return visit

    async def _press(self, role: Role, route: str, action: Callback | Command) -> Visit:
        _path, fields = self._address(action)
        if isinstance(action, Callback):
            fields["data"] = (await self._cluster.read_event(role, action)).data
        visit = await self._post(role, route, "/press", fields)
        visit.confirmed_route = self._cluster.name_confirmed_route(action)
        return visit

    async def _post(self, role: Role, route: str, path: str, fields: dict[str, str]) -> Visit:
        with self._cluster.rolled_back():
            visit = await self._visit(role, route, path, fields)
            visit.changes = self._changes.take()
        return visit

    async def _visit(self, role: Role, route: str, path: str, fields: dict[str, str]) -> Visit:
        visit = Visit(role, route, (path, fields), is_repeat=not fields)
        try:
            visit.text = await self._fetch(role, path, fields)
        except Exception:  # noqa: BLE001 - reported as a finding
            visit.error = traceback.format_exc(limit=-4, chain=False)
        return visit

    async def _fetch(self, role: Role, path: str, fields: dict[str, str]) -> str:
        """Return the text of the resulting page and of the files and charts that it links to."""
        visitor = self._visitors[role]
        async with httpx.AsyncClient(
            transport=self._transport,
            base_url=PUBLIC_URL,
            cookies={self._auth.cookie_name: self._auth.cookie_value(visitor)},
            headers={"referer": f"{PUBLIC_URL}/language"},  # a refusal returns to this small page
        ) as client:
            data = {**fields, "page": self._auth.create_csrf_token(visitor)}
            page = await (client.post(path, data=data) if fields else client.get(path))
            while page.next_request:
                if not fields and page.next_request.url.path == "/":
                    return ""  # unchanged since `_open_pages`
                page = await client.send(page.next_request)
            assert page.status_code in {200, 403, 404}, page.status_code
            text = extract_text(page.content)
            if "content-disposition" not in page.headers and "<!doctype html>" in text[:100]:
                is_reply = page.url.path.startswith("/now/")
                self._samples.add(
                    f"/reply/{fields.get('data')}" if is_reply else page.url.path, text
                )
            assert fields or "login" not in page.url.path, "the session has ended"
            files = {(await client.get(link)).content: link for link in _SIGNED_LINK.findall(text)}
        self._signed_links = files | self._signed_links
        return " ".join([_TOKENS.sub("", text), *map(extract_text, files)])


def _effect(visit: Visit) -> tuple[bool, int]:
    """Rank a visit by whether it changed something, then by how much it showed."""
    return (bool(visit.changes), len(visit.text)) if visit.is_accepted else (False, -1)


@contextmanager
def serve_from_copy(cluster: Cluster) -> Iterator[None]:
    """Run units of work on `cluster.copy`, where they can be undone, without changing threads."""
    store = Store(Sql(cluster.copy, load_queries()))

    async def call(_connection: object, work: Callable[[], object]) -> object:
        return copy_context().run(work)

    with patch.multiple(
        cluster.app.database,
        _call=call,
        _run_transaction=lambda work: work(),
        _run_read=lambda work: work(),
        truncate_wal=AsyncMock(),  # the copy has none
        _write_store=store,
        _read_store=Store(Sql(cluster.copy, load_queries(), read_only=True)),
    ):
        yield


@contextmanager
def _serve_charts_as_text() -> Iterator[None]:
    """Replace the pictures of pages, but not of documents, with text that can be searched."""
    cache = SimpleNamespace(charts=ChartCache(lambda chart: chart_text(chart).encode()))
    with (
        patch("bot.channels.web.rendering.chart_cache", cache),
        patch("bot.channels.web.routes.chart_cache", cache),
    ):
        yield


@contextmanager
def _skip_repeated_rendering(cluster: Cluster) -> Iterator[None]:
    """Leave out most menus, which `_PAGES` cover; render labels and files once."""
    translator = cluster.app.context.renderer.translator
    for_language = translator.for_language
    list_entries = navigation.list_entries

    def organiser_menu(request: Request) -> list[MenuEntry]:
        is_organiser = request.actor.person_id == cluster.person_ids[Role.ORGANISER]
        return list_entries(request) if is_organiser else []

    @cache
    def translate_into(language: str) -> Callable[..., str]:
        translate = for_language(language)
        label = cache(translate)
        return lambda key, **values: translate(key, **values) if values else label(key)

    async def render_file(file: LazyFile) -> bytes:
        return render_once(file)

    with (
        patch.multiple(navigation, list_entries=organiser_menu),
        patch.object(translator, "for_language", translate_into),
        patch("bot.runtime.inbound.reply.render_file", render_file),
    ):
        yield
