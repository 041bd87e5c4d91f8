"""Taps twice, and lets somebody else act first, wherever the crawl goes (product rule 10)."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator
from dataclasses import replace
from functools import partial
from itertools import chain
from unittest.mock import patch

from bot.framework.callbacks import Callback, ShowPage
from bot.framework.confirmation import Confirm
from bot.framework.email_links import subject_of
from bot.framework.forms.callbacks import EditAnswer, StepCallback, SubmitForm
from bot.framework.forms.question_types import Widget
from bot.framework.policies import form_object_ids, object_ids
from bot.framework.records.callbacks import EditRecord
from bot.framework.records.models import Subject
from bot.framework.request import Context
from bot.runtime.inbound.events import ButtonPress
from bot.runtime.inbound.quick_presses import QuickPressGuard
from tests.support.crawl.chat import ChatCrawler, Observer
from tests.support.crawl.cluster import Action, Cluster, make_update
from tests.support.crawl.roles import Role
from tests.support.crawl.visits import Visit
from tests.support.tapping import Place, list_under_finger

_NO_RECORDS = {"drafts", "jobs"}
_WRITTEN_BY_OPENING = {"outbox", "sessions"}
"""A file is sent, or a link to the website is made."""
_WRITTEN_BY_SAME_ANSWER = {"outbox", "responses"}
"""A receipt, and who answered last."""
_COLLEAGUES = {
    Role.ORGANISER: Role.SECOND_ORGANISER,
    Role.MAIN: Role.DEPUTY,
    Role.DEPUTY: Role.MAIN,
}
_NAMED_RECORDS = {"organisation", "listing", "body", "register_column"}
"""Their titles only say who or which it is: with another name, a button means the same."""


def _list_changed_tables(visit: Visit) -> set[str]:
    return {change.table for change in visit.changes} - _NO_RECORDS


def _read_keyboard(visit: Visit) -> tuple[tuple[str, ...], ...]:
    rows = visit.reply.rendered.buttons
    return tuple(tuple(button.data.lstrip("=#") for button in row) for row in rows)


class PressCheck(ChatCrawler, Observer):
    """Observes another crawler, and rolls back all that it tries."""

    def __init__(self, cluster: Cluster, *, is_thorough: bool) -> None:
        """Try each kind of button once or, if `is_thorough`, in each kind of place."""
        super().__init__(cluster)
        self._codec = self._app.renderer.codec
        self._is_thorough = is_thorough
        self._tried: set[Hashable] = set()
        self.findings: set[str] = set()

    def continue_from(self, visit: Visit) -> None:
        self._forget_tasks()
        self._tap_buttons_twice(visit)
        for name, data in self._list_kinds(visit).items():
            if self._is_shared(data) and self._is_new("held", name, visit):
                self._hold(visit, data)

    def try_again(self, visit: Visit) -> None:
        """Hold a button that the crawl has met on no screen, such as that of a notice."""
        self._forget_tasks()
        callback = visit.request
        if not isinstance(callback, Callback) or not _list_changed_tables(visit):
            return
        data = self._codec.encode(callback)
        if self._is_shared(data) and self._is_new("held", self._name(callback), visit):
            dispatcher = self._cluster.dispatcher
            request = dispatcher._build_request(self._store, visit.role.sender, self._now)
            self._hold(
                self._show_screen(visit.role, callback), data + request.renderer.stamp(callback)
            )

    def _forget_tasks(self) -> None:
        """Drop the kept task lists, since the observed crawler changes the data unseen."""
        self._task_lists = {}

    def _is_new(self, check: str, name: str, visit: Visit) -> bool:
        key = (check, name, visit.role is Role.ORGANISER, self._is_thorough and visit.route)
        is_new = key not in self._tried
        self._tried.add(key)
        return is_new

    def _name(self, callback: Callback) -> str:
        """Tell apart the uses of a button that all records, forms or confirmations share."""
        if isinstance(callback, Confirm):
            return f"Confirm {self._name(self._codec.decode(callback.action))}"
        use = getattr(callback, "record_type", "") or getattr(callback, "form_name", "")
        return f"{type(callback).__name__} {use}".strip()

    def _list_kinds(self, visit: Visit) -> dict[str, str]:
        """Return the data of a screen's last button of each kind, by name."""
        return {self._name(self._codec.decode(data)): data for data in visit.buttons}

    def _try(self, role: Role, press: ButtonPress) -> Visit:
        visit = self.try_action(role, press, "press")
        if visit.error:
            self.findings.add(f"{press.data}: {visit.error}")
        return visit

    # A double tap

    def _tap_buttons_twice(self, visit: Visit) -> None:
        """Try each kind of button on the screen once, and each answer to each record."""
        keyboard = _read_keyboard(visit)
        for data in filter(None, chain(*keyboard)):
            callback = self._codec.decode(data)
            name = self._name(callback)
            if self._app.routes[type(callback)].is_answer:
                name = f"{subject_of(callback)} {Place.of(data, keyboard)}"
            if self._is_new("double tap", name, visit):
                with self._rolled_back():
                    self._tap_twice(visit.role, ButtonPress(data, "query", 1, keyboard=keyboard))

    def _tap_twice(self, role: Role, press: ButtonPress) -> None:
        """Tap a button, and then its place: before the reply is drawn, and after it."""
        first = self._send(role, press, "press")
        if not first.is_accepted:
            return
        keyboard = _read_keyboard(first)
        second_taps = [press]
        for data in list_under_finger(press.data, press.keyboard, keyboard):
            second_taps.append(replace(press, data=data, keyboard=keyboard))

        guard = QuickPressGuard(self._app, clock=lambda: 0)
        guard.remember(make_update(role, press), first.reply)
        first_name = self._name(self._codec.decode(press.data))
        for tap in second_taps:
            callback = self._codec.decode(tap.data)
            route = self._app.routes[type(callback)]
            if route.is_read_only:
                continue
            with patch.object(self._cluster.dispatcher, "_quick_presses", guard):
                tables = _list_changed_tables(self._try(role, tap))
            if route.only_opens:
                tables -= _WRITTEN_BY_OPENING
            if tables:
                name = self._name(callback)
                self.findings.add(f"second tap: {name} after {first_name} changes {sorted(tables)}")

    # Two people

    def _is_shared(self, data: str) -> bool:
        """Whether a button acts on more than the person's own draft."""
        callback = self._codec.decode(data)
        if isinstance(callback, SubmitForm):
            return not self._app.forms[callback.form_name].form.is_edit
        return self._app.routes[type(callback)].acts and not isinstance(callback, StepCallback)

    def _hold(self, visit: Visit, data: str) -> None:
        callback = self._codec.decode(data)
        name = self._name(callback)
        press = partial(self._try, visit.role, ButtonPress(data, ""))
        as_shown = _list_changed_tables(press())
        if not as_shown:
            return
        for subject in self._list_subjects(callback):
            with self._rolled_back():
                if self._reword(subject) and _list_changed_tables(press()):
                    self.findings.add(f"unseen words: {name} acts on a reworded {subject.type}")
        if isinstance(callback, Confirm):  # it acts only while its warning reads the same
            return
        allowed = set()
        if not self._is_offered(visit, callback):  # it stood under a receipt, as "Undo" does
            allowed = as_shown
        elif self._app.routes[type(callback)].is_answer:
            allowed = _WRITTEN_BY_SAME_ANSWER
        for other_name, act in self._list_other_acts(visit):
            with self._rolled_back():
                tables = _list_changed_tables(press()) - allowed if act() else ()
                if tables and not self._is_offered(visit, callback):
                    self.findings.add(
                        f"old button: {name} after {other_name} changes {sorted(tables)}"
                    )

    def _list_subjects(self, callback: Callback) -> list[Subject]:
        if isinstance(callback, Confirm):
            callback = self._codec.decode(callback.action)
        ids = object_ids(callback)
        if isinstance(callback, SubmitForm):
            ids = form_object_ids(self._app.forms[callback.form_name], callback.form_subject)
        elif hasattr(callback, "record_type"):
            ids = {callback.record_type: callback.record_id}
        types = self._app.features.record_types.keys() - _NAMED_RECORDS
        return [Subject(name, id_) for name, id_ in ids.items() if name in types]

    def _reword(self, subject: Subject) -> bool:
        """Have the second organiser change a record's title; return whether she could."""
        record_type = self._app.features.record_types[subject.type]

        def read_title() -> object:
            context = Context(self._now, self._store, self._app)
            return record_type.title(record_type.get(context, subject.id))

        old_title = read_title()
        for question in record_type.editing.form.questions:
            if question.widget not in {Widget.LINE, Widget.TEXTAREA}:
                continue
            send = partial(self._send, Role.SECOND_ORGANISER, route="edit")
            send(EditRecord.of(subject))
            draft = self._open_draft(Role.SECOND_ORGANISER)
            if draft is None:
                return False
            if send(EditAnswer(draft.version, question.key)).is_accepted:
                list(self._complete_form(send("Взнос 50 000 рублей")))
            if read_title() != old_title:
                return True
        return False

    def _list_other_acts(self, visit: Visit) -> Iterator[tuple[str, Callable[[], bool]]]:
        colleague = _COLLEAGUES.get(visit.role, Role.ORGANISER)
        for name, data in self._list_kinds(visit).items():
            callback = self._codec.decode(data)
            is_read_only = self._app.routes[type(callback)].is_read_only
            if not is_read_only and not isinstance(callback, StepCallback):
                yield name, partial(self._carry_out, colleague, callback)

    def _carry_out(self, role: Role, callback: Callback) -> bool:
        """Press a button, confirm it or fill in its form; return whether a record changed."""
        visits = [self._send(role, callback, "colleague")]
        for button in map(self._codec.decode, visits[0].buttons):
            if isinstance(button, Confirm):
                visits.append(self._send(role, button, "colleague"))
        if visits[0].draft:
            visits += self._complete_form(visits[0])
        return any(map(_list_changed_tables, visits))

    def _is_offered(self, visit: Visit, callback: Callback) -> bool:
        """Whether the screen would have that very button if it were opened now.

        A new row, such as an answer in a thread, may have pushed it onto the next page.
        """
        source = self._codec.find(visit.reply.rendered.source) or visit.request
        offered = list(map(self._codec.decode, self._show_screen(visit.role, source).buttons))
        if callback in offered:
            return True
        pages = [self._show_screen(visit.role, each) for each in offered if type(each) is ShowPage]
        return any(callback in map(self._codec.decode, page.buttons) for page in pages)

    def _show_screen(self, role: Role, action: Action) -> Visit:
        with self._rolled_back():
            return self._send(role, action, "screen", is_repeat=True)
