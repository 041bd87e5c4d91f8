"""Performs every action beside issued minutes, and then tries to sign them (product rule 2)."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import asdict
from typing import NamedTuple

from bot.features.assembly.callbacks import ShowMinutes
from bot.features.minutes.callbacks import SignMinutes
from bot.features.minutes.content import collect, fingerprint, list_dissents
from bot.features.minutes.models import Content
from bot.framework.callbacks import Callback
from bot.framework.confirmation import Confirm
from bot.framework.feature import Command, Route
from bot.framework.forms import callbacks as forms
from bot.framework.forms.engine import applicable_questions
from bot.framework.forms.question_types import Question
from bot.framework.policies import authorise_callback
from bot.framework.request import Context
from bot.lib.refusal import Refusal
from tests.support.crawl.assembly import ISSUED
from tests.support.crawl.chat import ChatCrawler
from tests.support.crawl.cluster import Action, Cluster
from tests.support.crawl.inputs import variations
from tests.support.crawl.roles import Role
from tests.support.crawl.visits import Visit
from tests.support.labels import has_text

_NOT_RECORDS = {"cards", "drafts", "jobs", "journal", "outbox", "typed_messages"}
_OTHER_ANSWERS = ("01.03.2026 09:30", "25.03.2026", "Совсем другие слова")
"""What an edit types, besides the crawl's usual answer. A held meeting moves only into the past."""
_NOT_FACTS = {
    *("cluster", "body", "elected_body", "signer_name"),  # names
    *("dissents", "changes"),
    *("starts_at", "ends_at"),  # the plan, which is not printed
}


class Finding(NamedTuple):
    action: str
    reason: str


def list_facts(value: object) -> object:
    """Return all that minutes hold, with ids in place of names.

    It takes every field, so it also finds one that the product's comparison lacks.
    """
    if isinstance(value, list | tuple):
        return sorted(map(list_facts, value), key=repr)
    if not isinstance(value, dict):
        return value
    if value.get("person_id") and "position" in value:
        power = value["power"] or {}
        credentials = (value["position"], value["organisation_id"], power.get("number"))
        return value["person_id"], *credentials, power.get("issued")
    names = {"name", "assignee"} if value.get("organisation_id") else set()
    return {key: list_facts(part) for key, part in value.items() if key not in names | _NOT_FACTS}


class MinutesCrawler(ChatCrawler):
    """Collects `findings` about the unsigned minutes of the meeting ISSUED."""

    def __init__(self, cluster: Cluster, roles: tuple[Role, ...]) -> None:
        super().__init__(cluster, roles=roles)
        self._context = Context(self._now, self._store, self._app)
        self._codec = self._app.renderer.codec
        self.findings: set[Finding] = set()
        self.outdating_actions: set[str] = set()
        """Those that were rightly warned of, with the edited question if there is one."""
        self._edited_key = ""

    def _actions(self, route: Route, role: Role) -> list[Callback | Command]:
        """Return only the buttons that the role may press."""
        request = self._cluster.dispatcher._build_request(self._store, role.sender, self._now)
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
            if getattr(action, "meeting_id", None) == ISSUED:
                for variation in variations(action):
                    yield from self._attempt(role, variation)

    def _forge_form(self, name: str, role: Role) -> Iterator[Visit]:
        yield from ()

    def _press_real_button(self, route: Route) -> list[Visit]:
        return [] if isinstance(route.trigger, str) else super()._press_real_button(route)

    def _attempt(self, role: Role, action: Callback | Command) -> list[Visit]:
        """Send an action, say yes, complete its form or edit each field, and roll it all back."""
        route = type(action).__name__
        with self._rolled_back():
            visit = self._send(role, action, route)
            for callback in map(self._codec.find, visit.buttons):
                if isinstance(callback, Confirm):
                    visit = self._send(role, callback, route)
            if visit.draft and self._app.forms[visit.draft.form].form.is_edit:
                self._edit_each_field(visit)
            return [visit, *self._complete_new_form(visit)]

    def _edit_each_field(self, opening: Visit) -> None:
        draft = opening.draft
        if not self._is_in_minutes(draft.form, draft.subject):
            return
        for question in applicable_questions(self._app.forms[draft.form].form, draft.state):
            self._edited_key = question.key
            with self._rolled_back():
                asked = self._send(opening.role, forms.EditAnswer(draft.version, question.key), "")
                for answer in self._list_answers(question, asked):
                    with self._rolled_back():
                        answered = self._send(opening.role, answer, f"form {draft.form}")
                        list(self._complete_form(answered))
        self._edited_key = ""

    def _is_in_minutes(self, form_name: str, record_id: int) -> bool:
        """Return whether an edit is of a record that the minutes print. Others edit one field."""
        issued = self._load_issued()
        ids = {
            "meeting": [ISSUED],
            "agenda_item": [section.item.id for section in issued.sections],
            "ballot": [result.ballot.id for result in issued.results],
            "action_item": [each.id for each in self._store.action_items.list_for_meeting(ISSUED)],
            "organisation": [each.organisation_id for each in issued.attending],
        }
        record_types = self._app.forms[form_name].subject(record_id)
        return any(record_id in ids.get(record_type, ()) for record_type in record_types)

    def _list_answers(self, question: Question, asked: Visit) -> list[Action]:
        answer_types = (forms.PickOption, forms.ChooseAnswer, forms.SkipQuestion)
        buttons = [self._codec.find(data) for data in dict.fromkeys(asked.buttons)]
        pressed = [button for button in buttons if isinstance(button, answer_types)]
        if question.is_picker or question.choices:
            return pressed[:3]
        return [*_OTHER_ANSWERS, *pressed[-1:]]

    def _send(self, role: Role, action: Action, route: str) -> Visit:
        visit = super()._send(role, action, route)
        name = f"{visit.confirmed_route or route} {self._edited_key}".strip()
        if visit.error:
            self.findings.add(Finding(name, visit.error))
        if route != "setup" and {change.table for change in visit.changes} - _NOT_RECORDS:
            self._check(name, visit)
        return visit

    def _load_issued(self) -> Content:
        return self._store.minutes.load_content(self._store.minutes.get_latest(ISSUED))

    def _check(self, name: str, visit: Visit) -> None:
        if self._store.minutes.get_latest(ISSUED).is_signed:
            return
        issued = self._load_issued()
        meeting = self._store.meetings.get(ISSUED)
        is_open = any(each.is_open for each in self._store.ballots.list_for_meeting(ISSUED))
        current = collect(self._context, meeting, issued)
        is_same = list_facts(asdict(issued)) == list_facts(asdict(current))
        if is_same and not (is_open or meeting.cancel_reason):
            page = self.try_action(Role.SECOND_ORGANISER, ShowMinutes(ISSUED), "setup")
            if has_text(page.text, "minutes-state-outdated"):
                self.findings.add(Finding(name, "outdated without a difference"))
        elif self._can_be_signed(issued):
            self.findings.add(Finding(name, "can still be signed"))
        elif not any(map(_is_warning, visit.history)):
            self.findings.add(Finding(name, "was not warned of"))
        else:
            self.outdating_actions.add(name)

    def _can_be_signed(self, issued: Content) -> bool:
        edition = self._store.minutes.get_latest(ISSUED)
        seen = fingerprint(issued, list_dissents(self._context, ISSUED, issued))
        sign = SignMinutes(ISSUED, edition.edition, seen)
        return any(
            self.try_action(signer, sign, "setup").is_accepted for signer in (Role.CHAIR, Role.MAIN)
        )


def _is_warning(visit: Visit) -> bool:
    return has_text(visit.text, "minutes-will-be-outdated", minutes=..., topics=...) or has_text(
        visit.text, "minutes-will-be-void", minutes=...
    )
