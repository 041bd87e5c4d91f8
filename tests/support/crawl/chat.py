"""Opens routes through the real dispatcher, rolling the database back after each attempt."""

from __future__ import annotations

import re
import sys
import traceback
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from contextvars import copy_context
from copy import copy
from dataclasses import replace
from functools import cached_property, partial
from itertools import chain, islice, product

import pytest

from bot.features.assembly.callbacks import ShowHands, ShowMeeting
from bot.features.ballots.legal_form import OFFERED
from bot.features.home import my_tasks
from bot.features.home.my_tasks import list_tasks
from bot.features.inbox.callbacks import SetItemClosed, ShowInboxItem
from bot.framework.acting import PickOrganisation
from bot.framework.callbacks import Callback, LongJob, ShowMoreButtons, ShowPage, StartLongJob
from bot.framework.confirmation import Confirm
from bot.framework.feature import Command, Route, Task
from bot.framework.forms import callbacks as forms
from bot.framework.forms.draft import Draft
from bot.framework.forms.engine import REVIEW_STEP, applicable_questions, current_question
from bot.framework.forms.question_types import Widget
from bot.framework.request import Request
from bot.lib.refusal import Refusal
from bot.runtime.inbound.events import FileMessage, IncomingUpdate
from bot.runtime.inbound.reply import Reply
from storage.database import load_queries
from storage.sql import Sql
from storage.store import Store
from tests.support.crawl.cluster import VOTE_TABLES, Action, Cluster, make_update
from tests.support.crawl.growth import GrowthCheck
from tests.support.crawl.inputs import (
    NEEDED_ANSWERS,
    CallbackGenerator,
    find_answer,
    variations,
)
from tests.support.crawl.layout import LayoutCheck
from tests.support.crawl.roles import CRAWLED_ROLES, MISSING, Role
from tests.support.crawl.states import STATES
from tests.support.crawl.steps import (
    EditField,
    OpenInvitationLink,
    State,
    Step,
)
from tests.support.crawl.visits import Change, ChangeLog, Visit, reply_text
from tests.support.plugins import ALL_FEATURES, collect_items
from tests.support.steps.invitations import extract_invitation_code

_MAX_FORM_STEPS = 20
_MAX_SUBJECTS_PER_FORM = 3
_WORDS_PER_SEARCH = 3
"""Typos are not corrected in a longer text."""
_SEARCH_BUTTONS = tuple(collect_items("crawl", "SEARCH_BUTTONS"))
_WRAPPED = (ShowMeeting, ShowHands, ShowInboxItem, SetItemClosed)
_WRAPPERS = {
    ShowPage: partial(ShowPage, 1),
    ShowMoreButtons: partial(ShowMoreButtons, 1),
    StartLongJob: partial(StartLongJob, LongJob.MERGE),
}
_FORWARD_BUTTONS = (forms.SubmitForm, forms.SkipQuestion, forms.ChooseAnswer)
_TEXT_WIDGETS = {Widget.LINE, Widget.TEXTAREA}


def route_name(route: Route) -> str:
    return f"/{route.trigger}" if isinstance(route.trigger, str) else route.trigger.__name__


class _WatchedQueries(dict[str, str]):
    """The named queries. Notes which of VOTE_TABLES they read."""

    def __init__(self) -> None:
        super().__init__(load_queries())
        self._tables = {
            name: {table for table in VOTE_TABLES if re.search(rf"(FROM|JOIN) {table}\b", sql)}
            for name, sql in self.items()
        }
        self.read_tables: set[str] = set()

    def __getitem__(self, name: str) -> str:
        self.read_tables |= self._tables[name]
        return super().__getitem__(name)


class Observer:
    """Makes further attempts from the states that a crawl passes through. This one makes none."""

    def continue_from(self, visit: Visit) -> None:
        """Get an accepted visit before it is rolled back."""

    def try_again(self, visit: Visit) -> None:
        """Get an accepted visit after it was rolled back."""


class ChatCrawler:
    """Produces visits, without judging them, on the cluster's in-memory copy of its database."""

    def __init__(
        self,
        cluster: Cluster,
        growth: GrowthCheck | None = None,
        layout: LayoutCheck | None = None,
        *,
        roles: Sequence[Role] = CRAWLED_ROLES,
        observer: Observer | None = None,
    ) -> None:
        self._observer = observer or Observer()
        self._roles = roles
        self._layout = layout or LayoutCheck()
        self._growth = growth
        self._cluster, self._app, self._now = cluster, cluster.app.context, cluster.clock.now()
        self._queries = _WatchedQueries()
        self._store = Store(Sql(cluster.copy, self._queries))
        self._changes = ChangeLog(cluster.copy)
        self._generator = CallbackGenerator(cluster.copy)
        self._history: tuple[Visit, ...] = ()
        """The visits that have not been rolled back yet."""
        self._accepted_routes: set[str] = set()
        self._buttons: dict[str, tuple[str, tuple[Visit, ...]]] = {}
        """Tag -> the first such button that anybody was shown, and the visits that led to it."""
        self._drafts: dict[str, dict[int, Draft]] = defaultdict(dict)
        """The drafts that anybody opened, by form and subject."""
        self._completed: set[tuple[Role, str, int]] = set()
        """The forms that were filled in, as (by whom, form, subject)."""
        self._task_lists: dict[str, list[Task]] = {}
        """By actor, for the present data. A change replaces it, and a rollback puts it back."""

    def crawl(self, routes: Sequence[Route] = ALL_FEATURES.routes) -> Iterator[Visit]:
        """Open the routes, and the forms that they lead to, as every role."""
        for route, role in product(routes, self._roles):
            yield from self._open_route(route, role)
        for route in routes:
            if route_name(route) not in self._accepted_routes:
                yield from self._press_real_button(route)
        for name, role in product(self._app.forms, self._roles):
            yield from self._forge_form(name, role)

    def crawl_states(self) -> Iterator[Visit]:
        """Press the buttons of each temporary state, and submit its forms, as every role."""
        for state in STATES:
            self._drafts.clear()
            self._completed.clear()
            with self.enter(state) as buttons:
                for button, role in product(buttons, self._roles):
                    yield from self._attempt(role, button)
                for name, role in product(self._drafts, self._roles):
                    yield from self._forge_form(name, role)

    def crawl_searches(self, readers: Mapping[str, set[Role]]) -> Iterator[Visit]:
        """Search, as every role, for the words that it may not see.

        A word is typed without its last letter, so that only a result or a correction shows it.
        """
        for role in self._roles:
            words = [word[:-1] for word in readers if word.isalpha() and role not in readers[word]]
            for start in range(0, len(words), _WORDS_PER_SEARCH):
                text = " ".join(words[start : start + _WORDS_PER_SEARCH])
                with self._rolled_back():
                    visits = [self._send(role, text, "search")]
                    for data in visits[0].buttons:
                        callback = self._app.renderer.codec.find(data)
                        if isinstance(callback, _SEARCH_BUTTONS):
                            visits.append(self._send(role, callback, "search"))
                yield from visits

    @contextmanager
    def enter(self, state: State) -> Iterator[list[Callback]]:
        """Put the cluster into a state for the block, and yield the state's buttons."""
        role = Role.ORGANISER
        with self._rolled_back():
            self._cluster.copy.execute(state.initial_sql)
            for step in state.steps:
                if isinstance(step, Role):
                    role = step
                    continue
                visit = self._send(role, self._resolve(step), "setup")
                assert visit.is_accepted, (step, visit.error or visit.text)
            self._cluster.copy.execute(state.sql)
            self._take_changes()
            yield [self._resolve(button) for button in state.buttons]

    def _resolve(self, step: Step) -> Action:
        if isinstance(step, EditField):
            return forms.EditAnswer(self._history[-1].draft.version, step.key)
        if isinstance(step, OpenInvitationLink):
            return Command("start", extract_invitation_code(self._history[-1].text))
        if not isinstance(step, type):
            return step
        shown = [data for data in self._history[-1].buttons if data.startswith(f"{step.TAG}:")]
        assert shown, (step, self._history[-1].text)
        return self._app.renderer.codec.decode(shown[0])

    def try_objects(self, route: Route, role: Role) -> Iterator[Visit]:
        """Send one request per object, and do not continue from it."""
        for action in self._actions(route, role):
            yield self.try_action(role, action, route_name(route))

    def try_action(self, role: Role, action: Action, route: str) -> Visit:
        with self._rolled_back():
            return self._send(role, action, route)

    def fill_in(self, opening: Visit) -> tuple[Draft, Action]:
        """Complete the form that a visit opened; return its last draft and the last input."""
        with self._rolled_back():
            opening = self._send(opening.role, opening.request, opening.route)
            steps = [opening, *self._complete_form(opening)]
        return [step.draft for step in steps if step.draft][-1], steps[-1].request

    def _actions(self, route: Route, role: Role) -> list[Callback | Command]:
        if isinstance(route.trigger, str):
            return [Command(route.trigger, text) for text in ("", self._cluster.invitation_code)]
        if route.trigger in _WRAPPERS:
            sources = chain(*(self._generator.for_objects(type_, role) for type_ in _WRAPPED))
            return [
                _WRAPPERS[route.trigger](self._app.renderer.codec.encode(one)) for one in sources
            ]
        if route.trigger is Confirm:
            return self._confirmations
        if route.trigger is PickOrganisation:
            actions = self._list_buttons(each for each in ALL_FEATURES.routes if each.list_acting)
            unresolved = (action for action in actions if not action.acting_for)
            return [PickOrganisation(self._app.renderer.codec.encode(one)) for one in unresolved]
        return list(self._generator.for_objects(route.trigger, role))

    def _list_buttons(self, routes: Iterable[Route]) -> Iterator[Callback]:
        for route in routes:
            yield from self._generator.for_objects(route.trigger, Role.ORGANISER)

    @cached_property
    def _confirmations(self) -> list[Confirm]:
        """The organiser's "Yes" to each button that asks first, and a forged one for each route."""
        codec, confirmations = self._app.renderer.codec, []
        forged = {}
        for action in self._list_buttons(r for r in ALL_FEATURES.routes if r.confirmed_handler):
            visit = self.try_action(Role.ORGANISER, action, type(action).__name__)
            shown = [each for each in map(codec.decode, visit.buttons) if isinstance(each, Confirm)]
            confirmations += shown
            if not shown and visit.is_accepted:
                forged[type(action)] = Confirm(0, codec.encode(action))
        return [*confirmations, *forged.values()]

    def _open_route(self, route: Route, role: Role) -> Iterator[Visit]:
        """Try every object; then other options and missing objects, and a duplicate update."""
        actions = self._actions(route, role)
        accepted = []
        for action in actions:
            visits = self._attempt(role, action)
            accepted += [action] if visits[0].is_accepted else []
            yield from visits
        samples = accepted or actions[:1]
        if isinstance(samples[-1], Callback):
            limit = None if accepted or role is Role.ORGANISER else 1
            for variation in islice(variations(samples[-1]), limit):
                yield from self._attempt(role, variation)
        # A refusal shows the refresh screen too, so not every refused action is repeated.
        for action in samples if route.refresh else ():
            yield from self._attempt(role, action, is_repeat=True)

    def _press_real_button(self, route: Route) -> list[Visit]:
        """Reach a route that needs an earlier step, or a value that cannot be guessed."""
        if route.trigger.TAG not in self._buttons:
            return []
        data, history = self._buttons[route.trigger.TAG]
        callback = self._app.renderer.codec.decode(data)
        with self._rolled_back():
            for step in history:
                self._send(step.role, step.request, step.route)
            return [visit for role in self._roles for visit in self._attempt(role, callback)]

    def _forge_form(self, name: str, role: Role) -> Iterator[Visit]:
        """Name the subjects of other people's forms, first without a draft and then with one."""
        drafts = list(self._drafts[name].values())
        drafts = drafts[:: 1 + len(drafts) // (_MAX_SUBJECTS_PER_FORM + 1)]
        for subject in [MISSING, *([draft.subject for draft in drafts] or [1])]:
            yield from self._attempt(role, forms.SubmitForm(0, subject, name))
        for draft in drafts if role not in {Role.STRANGER, Role.LISTED} else ():
            if (role, name, draft.subject) not in self._completed:
                yield from self._resume_foreign_draft(draft, role)

    def _resume_foreign_draft(self, draft: Draft, role: Role) -> list[Visit]:
        """Act as somebody who began this draft and has since lost the right to submit it."""
        with self._rolled_back():
            person_id = self._cluster.person_ids[role]
            self._store.drafts.close_open(person_id)
            self._store.drafts.save(person_id, draft, self._now, is_open=True)
            self._take_changes()
            opening = self._send(role, forms.ResumeForm(draft.subject, draft.form), "ResumeForm")
            visits = [opening, *self._complete_form(opening)]
        return [replace(visit, known=str(draft.state)) for visit in visits]

    def _attempt(
        self, role: Role, action: Callback | Command, *, is_repeat: bool = False
    ) -> list[Visit]:
        """Send an action, complete the form that it opens, and roll both back.

        An action that reads votes is sent again with the choices in the open ballots flipped.
        """
        route = f"/{action.name}" if isinstance(action, Command) else type(action).__name__
        with self._rolled_back():
            self._queries.read_tables.clear()
            visit = self._send(role, action, route, is_repeat=is_repeat)
            read_tables = sorted(self._queries.read_tables)
            visits = [visit, *self._complete_new_form(visit)]
        if visit.is_accepted:
            self._observer.try_again(visit)
        if visit.is_accepted and visit.reply.kind.redraws:
            with self._rolled_back():
                show_card = partial(self._send, role, action, route, is_repeat=True)
                self._layout.check_answer(visit, show_card)
        for table in read_tables:
            with self._rolled_back(), self._cluster.flipped(table):
                flipped = self._send(role, action, route, is_repeat=is_repeat)
                visit.flipped_texts[table] = flipped.text
        return visits

    def _complete_new_form(self, visit: Visit) -> Iterator[Visit]:
        draft = visit.draft
        if draft and (visit.role, draft.form, draft.subject) not in self._completed:
            self._completed.add((visit.role, draft.form, draft.subject))
            self._drafts[draft.form].setdefault(draft.subject, draft)
            yield from self._complete_form(visit)

    def _complete_form(self, visit: Visit) -> Iterator[Visit]:
        for _ in range(_MAX_FORM_STEPS):
            if (draft := self._open_draft(visit.role)) is None:
                return
            action = self._next_input(draft, visit)
            if draft.answers.get(OFFERED) == "1":  # a ballot needs a second option
                action = forms.PickOption(draft.version, 2, 1)
            visit = self._send(visit.role, action, f"form {draft.form}")
            yield visit
            if not visit.is_accepted or self._history[-2].text == visit.text:
                return

    def _next_input(self, draft: Draft, previous: Visit) -> Action:
        form = self._app.forms[draft.form].form
        question, button_types = current_question(form, draft), _FORWARD_BUTTONS
        needed_key = form.name if form.build_for else draft.step
        if draft.step != REVIEW_STEP and needed_key in NEEDED_ANSWERS:
            return NEEDED_ANSWERS[needed_key]
        if question and question.is_picker:
            is_picked = draft.answers.get(question.key)
            button_types = (
                (forms.KeepAnswer, forms.PickOption) if is_picked else (forms.PickOption,)
            )
        elif form.is_edit and not draft.has_changes:
            typed = (
                q for q in applicable_questions(form, draft.state) if q.widget in _TEXT_WIDGETS
            )
            if question is None and (edited := next(typed, None)):
                return forms.EditAnswer(draft.version, edited.key)
            button_types = ()
        for button_type, data in product(button_types, previous.buttons):
            if data.startswith(f"{button_type.TAG}:"):
                return self._app.renderer.codec.decode(data)
        if question is None:
            return forms.SubmitForm(draft.version, draft.subject, draft.form)
        if question.accepts_files:
            extension = next(iter(question.files.extensions), ".pdf")
            return FileMessage("document:new", f"new{extension}", 100)
        return find_answer(form, draft, self._now.astimezone(self._app.zone))

    def _process(self, update: IncomingUpdate) -> Reply | None:
        with self._store.sql.unit_of_work():
            return self._cluster.dispatcher._process(self._store, update)

    def _send(self, role: Role, action: Action, route: str, *, is_repeat: bool = False) -> Visit:
        dispatcher = self._cluster.dispatcher
        event = self._cluster.to_event(self._store, role, action)
        update = make_update(role, event)
        visit = Visit(role, route, action, history=self._history, is_repeat=is_repeat, event=event)
        visit.confirmed_route = self._cluster.name_confirmed_route(action)
        if is_repeat:
            self._store.handled_updates.mark_handled(
                dispatcher._bot_id, update.update_id, self._now
            )
        try:
            send = partial(copy_context().run, self._process, update)
            with pytest.MonkeyPatch.context() as patch, self._layout.recording():
                patch.setattr(my_tasks, "list_tasks", self.list_tasks)
                visit.reply = self._growth.send(route, send) if self._growth else send()
            visit.text, visit.changes = reply_text(visit.reply), self._take_changes()
            self._layout.check(visit)
            has_resumed = route == "ResumeForm" and visit.is_accepted
            if has_resumed or any(change.table == "drafts" for change in visit.changes):
                visit.draft = self._open_draft(role)
        except Exception:  # noqa: BLE001 - reported as a finding
            visit.error = traceback.format_exc(limit=-4, chain=False)
        self._history += (visit,)
        if visit.is_accepted:
            self._observer.continue_from(visit)
            self._accepted_routes.add(route)
            for data in visit.buttons:
                self._buttons.setdefault(data.partition(":")[0], (data, self._history))
        return visit

    def list_tasks(self, request: Request) -> list[Task]:
        """List the tasks for the menu under a refusal only once while the data are unchanged.

        Nine in ten visits are refused. Any other visit lists afresh, for `GrowthCheck` to see.
        """
        if not (isinstance(sys.exception(), Refusal) and self._changes.is_empty()):
            return list_tasks(request)
        actor = repr(request.actor)
        if actor not in self._task_lists:
            self._task_lists[actor] = list_tasks(request)
        return list(self._task_lists[actor])

    def _take_changes(self) -> list[Change]:
        changes = self._changes.take()
        if changes:
            self._task_lists = {}
        return changes

    def _open_draft(self, role: Role) -> Draft | None:
        return self._store.drafts.find_open(self._cluster.person_ids.get(role, 0))

    @contextmanager
    def _rolled_back(self) -> Iterator[None]:
        history = self._history
        task_lists = self._task_lists
        viewports = self._cluster.dispatcher._viewports
        pages = copy(viewports._pages)  # or a turned page would look like another text
        try:
            with self._cluster.rolled_back():
                yield
        finally:
            self._history = history
            self._task_lists = task_lists
            viewports._pages = pages
