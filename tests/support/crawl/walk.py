"""Gives every input that a screen offers, and notes what the person saw before each.

The route crawl forges buttons, so it cannot tell what a press was announced as. This walk opens
every page, and from there uses only what is shown: buttons, the cells of tables, and forms.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Sequence
from contextlib import contextmanager, suppress
from contextvars import copy_context
from copy import deepcopy
from dataclasses import dataclass, replace
from datetime import timedelta
from itertools import chain, count
from unittest.mock import patch

from bot.framework.callbacks import Callback, read_stamp
from bot.framework.confirmation import Confirm
from bot.framework.feature import Route
from bot.framework.forms import callbacks as forms
from bot.framework.forms import engine, fields, pickers, services
from bot.framework.forms.draft import Draft
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import InputKind, Question, Widget
from bot.framework.i18n import html_to_plain_text, restore_links
from bot.framework.policies import authorise_callback
from bot.framework.rendered import RenderedButton, RenderedScreen, Style
from bot.framework.request import Request
from bot.framework.stamps import encode_stamped
from bot.lib.refusal import Refusal
from bot.runtime.inbound.events import (
    ButtonPress,
    FileMessage,
    FormPost,
    InboundEvent,
    MessageEdit,
    TextMessage,
)
from bot.runtime.inbound.reply import Reply
from bot.sandbox.telegram.text import plain_spaces
from tests.support.crawl.chat import ChatCrawler
from tests.support.crawl.cluster import Cluster, make_update
from tests.support.crawl.effects import Effects
from tests.support.crawl.inputs import NEEDED_ANSWERS, find_answer
from tests.support.crawl.roles import Role
from tests.support.crawl.steps import State
from tests.support.crawl.visits import Change

DELAY = timedelta(days=5)
_MAX_ACTS_IN_A_ROW = 2
_MAX_FORM_STEPS = 20
_MAX_PICKED_OPTIONS = 2
_FREE_TEXTS = ("7", "Решили: утвердить план")
"""What is typed into a cell, or under a screen that takes text."""
_UNFIT_TEXTS = ("?", "слово " * 500)
_OTHER_DAY = "2026-03-25"
_SUBMIT_BUTTONS = (forms.SubmitForm, forms.SubmitSilently)
_SCRATCH_TABLES = {"drafts", "rate_limit_events", "sessions"}


@dataclass(frozen=True)
class Input:
    """Something that the person can do on a screen."""

    name: str
    """The type of the button, or the form and its question."""
    event: InboundEvent
    label: str = ""
    """That of the button, with the hint that stands beside it."""
    callback: Callback | None = None
    own_answer: str = ""
    """What she herself replaces: the answers to this question and to those that she has emptied."""
    is_red: bool = False
    """Whether it is the red button that answers "Are you sure?"."""

    @property
    def is_agreement(self) -> bool:
        """Whether it is the button of a review or of a confirmation."""
        return self.is_red or isinstance(self.callback, (Confirm, *_SUBMIT_BUTTONS))

    @property
    def removed_files(self) -> Sequence[str]:
        """The references of the files at which "Remove" is ticked on a form's page."""
        return self.event.removed if isinstance(self.event, FormPost) else ()


@dataclass(frozen=True)
class Step:
    """An input that changed something, and what the person had in front of her."""

    input: Input
    page: str
    """The name of the page or of the notice."""
    words: str
    """Its text, without the labels of its buttons."""
    changes: Sequence[Change]
    lateness: str = ""
    """How the text that it saves came five days late, if it did: "typed", "forwarded", "edited"."""


@dataclass(frozen=True)
class _Screen:
    name: str
    rendered: RenderedScreen
    takes_text: bool = False
    draft: Draft | None = None
    """That of the form whose question or review it is."""

    @property
    def words(self) -> str:
        notes = [block.text for block in self.rendered.blocks if block.kind == "table"]
        html = "\n".join([self.rendered.html, *notes])
        return plain_spaces(restore_links(html_to_plain_text(html)))


class Walk(ChatCrawler):
    """Walks as one person through one channel, and rolls back all that it does.

    Each step is yielded while the database is as the step has left it.
    """

    def __init__(self, cluster: Cluster, role: Role, *, is_on_website: bool) -> None:
        super().__init__(cluster, roles=[role])
        self._role = role
        self._person_id = cluster.person_ids[role]
        self._is_on_website = is_on_website
        self._sender = replace(role.sender, session="walk") if is_on_website else role.sender
        self._codec = self._app.renderer.codec
        self._message_ids = count(10**6)
        self._tried: set[Hashable] = set()
        self._state_number = 0
        self._effects = Effects(cluster)
        self.given: set[str] = set()
        """The names of all inputs that were accepted."""
        self.answered_late: set[str] = set()
        """The names of those that were also given five days late."""

    def walk_pages(self, routes: Sequence[Route]) -> Iterator[Step]:
        """Start from each of these pages, for every object that the person may open."""
        for route in routes:
            if route.is_read_only and not isinstance(route.trigger, str):
                for callback in self._generator.for_objects(route.trigger, self._role):
                    yield from self._start_at(callback)

    def walk_forms(self, routes: Sequence[Route]) -> Iterator[Step]:
        """Start from each form that these buttons open, whether or not a page has offered it."""
        for route in routes:
            if route.is_read_only or isinstance(route.trigger, str):
                continue
            if issubclass(route.trigger, forms.StepCallback | Confirm):
                continue
            for callback in self._generator.for_objects(route.trigger, self._role):
                with suppress(Refusal), self._rolled_back():
                    authorise_callback(self._request(), callback)
                    data = encode_stamped(self._request(), callback)
                    opening = Input("forged", ButtonPress(data, ""))
                    after, _steps = self._give(_Screen("", RenderedScreen("")), opening)
                    if after and after.draft:
                        yield from self._explore_form(after)

    def walk_notices(self) -> Iterator[Step]:
        """Start from each message that the person has been sent."""
        query = (
            "SELECT kind, body FROM outbox WHERE person_id = ? AND state = 'sent' AND body <> ''"
        )
        for kind, body in self._cluster.copy.execute(query, [self._person_id]).fetchall():
            yield from self._explore(_Screen(kind, RenderedScreen.from_json(body)), ())

    def walk_states(self, states: Sequence[State]) -> Iterator[Step]:
        """Start from the pages to which the buttons of each temporary state belong."""
        for state in states:
            self._state_number += 1
            with self.enter(state) as buttons:
                for button in buttons:
                    if isinstance(button, Callback) and not isinstance(button, forms.StepCallback):
                        yield from self._start_at(button)

    def _start_at(self, callback: Callback) -> Iterator[Step]:
        request = self._request()
        with self._rolled_back():
            try:
                authorise_callback(request, callback)
                page = self._app.routes[type(callback)].read_only_handler(request, callback)
            except Refusal:
                return
            reply = self._cluster.dispatcher._build_reply(request, page, None)
            if page.text_input and not self._is_on_website:
                target = self._codec.encode(page.text_input.target)
                self._store.drafts.set_text_target(self._person_id, target, self._now)
            self._take_changes()
            yield from self._explore(self._to_screen(reply, type(callback).__name__), ())

    def _explore(self, screen: _Screen, acts: tuple[str, ...]) -> Iterator[Step]:
        """Give each input of a screen that has not been tried in such a place, and go on from it.

        `acts` names the inputs that have changed something on the way here.
        """
        if screen.draft:
            yield from self._explore_form(screen)
            return
        for each in self._list_inputs(screen):
            if not (each.is_agreement or self._is_new(*self._describe_place(screen, each, acts))):
                continue
            if isinstance(each.event, TextMessage):
                yield from self._answer_late(screen, each)
            with self._rolled_back():
                after, steps = self._give(screen, each)
                yield from steps
                for step in steps:  # or its waiting news would count as that of the next act
                    self._effects.run_jobs(step.changes)
                    self._take_changes()
                later_acts = (*acts, each.name) if steps else acts
                is_question = after and any(one.is_agreement for one in self._list_buttons(after))
                if after and len(later_acts) < _MAX_ACTS_IN_A_ROW + bool(is_question):
                    yield from self._explore(after, later_acts)

    def _describe_place(self, screen: _Screen, each: Input, acts: Sequence[str]) -> list[Hashable]:
        """Return what makes an input worth giving again.

        A button that only opens something leads to the same from any page. What one that acts is
        announced as depends on the page, and what it does depends on the record and the state.
        After another act, it is enough to give it once for each kind of act.
        """
        if not isinstance(each.event, ButtonPress):
            return [each.name, each.event, acts[-1:] or screen.rendered.title]
        route = self._app.routes[type(each.callback)]
        values = list(vars(each.callback).values())
        options = str([value for value in values if type(value) is not int])
        options += str(getattr(each.callback, "acting_for", ""))
        if route.only_opens:
            return [each.name, options, *values[:1]]
        record = (self._state_number, *values[:1])
        return [each.name, options, screen.name, acts[-1:] or record]

    def _is_new(self, *key: Hashable) -> bool:
        is_new = key not in self._tried
        self._tried.add(key)
        return is_new

    # What a screen offers

    def _list_inputs(self, screen: _Screen) -> Iterator[Input]:
        """Yield what a screen offers, without its links: each page is a start of its own."""
        for each in self._list_buttons(screen):
            if not self._app.routes[type(each.callback)].is_read_only:
                yield each
        targets = [style.field_target for style in _list_cell_styles(screen.rendered)]
        if screen.takes_text and self._is_on_website:
            targets.append(screen.rendered.source)
        for text in _FREE_TEXTS:
            if screen.takes_text and not self._is_on_website:
                yield Input(f"text under {screen.name}", self._message(text))
            for target in filter(None, targets):
                message = replace(self._message(text), target=target)
                yield Input(f"field of {screen.name}", message, callback=self._codec.find(target))

    def _list_buttons(self, screen: _Screen) -> Iterator[Input]:
        shown = screen.rendered
        buttons = [*shown.all_buttons, *chain(*shown.buttons)]
        for block in shown.blocks:
            buttons += block.buttons
            for row in block.rows:
                link = row.link if self._is_on_website else row.chat_link or row.link
                buttons.append(RenderedButton("", link))
        for style in _list_cell_styles(shown):
            for option in style.options:
                data = _with_day(option.data) if style.field_date else option.data
                buttons.append(option._replace(data=data, hint=style.field_hint))
        seen = set()
        for button in buttons:
            data = button.data.lstrip("=#")
            callback = self._codec.find(data)
            if callback is not None and data not in seen:
                seen.add(data)
                label = plain_spaces(f"{button.label}\n{button.hint}".strip())
                press = Input(self._name(callback), ButtonPress(data, ""), label, callback)
                yield replace(press, is_red=button.is_confirmation)

    def _name(self, callback: Callback) -> str:
        if isinstance(callback, Confirm):
            return f"Confirm {self._name(self._codec.decode(callback.action))}"
        use = getattr(callback, "record_type", "") or getattr(callback, "form_name", "")
        return f"{type(callback).__name__} {use}".strip()

    def _message(self, text: str) -> TextMessage:
        return TextMessage(text, self._cluster.clock.now(), text)

    # Forms

    def _explore_form(self, screen: _Screen) -> Iterator[Step]:
        """Complete a form, and give each answer to each of its questions.

        An edit is walked again for a record that has an answer which the earlier ones lacked.
        """
        draft = screen.draft
        form = self._load_form(draft)
        filled = frozenset(key for key, answer in draft.initial_answers.items() if answer)
        new_keys = [key for key in filled if self._is_new("filled", draft.form, key)]
        if not (self._is_new("form", draft.form, draft.step) or new_keys):
            return
        with self._rolled_back():
            yield from self._finish(screen)
        if not (self._is_on_website and form.needs_review):
            yield from self._vary_answers(screen, filled if form.is_edit else frozenset())

    def _vary_answers(self, screen: _Screen, filled: frozenset[str]) -> Iterator[Step]:
        draft = screen.draft
        form = self._load_form(draft)
        jumps = () if self._is_on_website else self._list_jumps(draft)
        for each in chain(self._list_answers(screen), jumps):
            if _is_detour(each) and form.is_edit and draft.has_changes:
                continue  # the review of one change would hide that another has none
            is_choice = _is_choice(each, form)
            depends_on = filled if is_choice or _is_detour(each) else bool(each.own_answer)
            place = draft.form if _is_detour(each) else each.name
            if not self._is_new(place, _answer_kind(each), depends_on):
                continue
            if isinstance(each.event, TextMessage) and self._is_new("late", each.name, each.label):
                yield from self._answer_late(screen, each)
            with self._rolled_back():
                after, steps = self._give(screen, each)
                yield from steps
                if not (after and after.draft and after.draft.form == draft.form):
                    continue
                if not self._is_on_website:
                    yield from self._vary_answers(after, filled)
                if not (_is_detour(each) or form.needs_review):
                    yield from self._finish(after, stops_at_review=not is_choice)

    def _finish(
        self, screen: _Screen | None, lateness: str = "", *, stops_at_review: bool = False
    ) -> Iterator[Step]:
        """Complete a form in the plainest way."""
        for _ in range(_MAX_FORM_STEPS):
            each = screen and self._find_way_forward(screen)
            if not each or (stops_at_review and each.is_agreement):
                return
            screen, steps = self._give(screen, each, lateness)
            yield from steps

    def _find_way_forward(self, screen: _Screen) -> Input | None:
        buttons = list(self._list_buttons(screen))
        if agreement := next((each for each in buttons if each.is_agreement), None):
            return agreement
        if screen.draft is None or screen.draft.step == engine.REVIEW_STEP:
            return None
        answers = [each for each in self._list_answers(screen) if not _is_detour(each)]
        if self._is_on_website:
            return next((each for each in answers if screen.draft.step in each.event.texts), None)
        if screen.draft.step in NEEDED_ANSWERS:
            return answers[0]
        for button_type in (forms.KeepAnswer, forms.SkipQuestion):
            for each in answers:
                if isinstance(each.callback, button_type):
                    return each
        pressed = [each for each in answers if each.callback]
        return next(iter(pressed or answers), None)

    def _list_answers(self, screen: _Screen) -> Iterator[Input]:
        if self._is_on_website:
            return self._list_posts(screen.draft)
        return self._list_chat_answers(screen)

    def _list_chat_answers(self, screen: _Screen) -> Iterator[Input]:
        """Yield a typed answer, then the form's buttons, then a typed "Skip" or "Remove"."""
        draft = screen.draft
        form = self._load_form(draft)
        name = f"form {draft.form} {draft.step}"
        present_answer = draft.answers.get(draft.step, "")
        own_keys = [draft.step, *(key for key, answer in draft.answers.items() if answer == "")]
        own_answer = "\n".join(draft.initial_answers.get(key, "") for key in own_keys).strip()
        question = engine.current_question(form, draft)
        buttons = [each for each in self._list_buttons(screen) if _stays_in_form(each.callback)]
        choices = [each for each in buttons if isinstance(each.callback, forms.ChooseAnswer)]
        other_choices = [each for each in choices if each.callback.value != present_answer]
        if question is None:
            answer = self._message(_FREE_TEXTS[-1])
        elif question.input_kind is InputKind.FILE:
            answer = _new_file(question)
        elif question.choices and other_choices and question.key not in NEEDED_ANSWERS:
            answer = self._message(other_choices[0].label.partition("\n")[0])
        else:
            answer = self._message(self._find_text(form, draft, question))
        yield Input(name, answer, own_answer=own_answer)

        picks = [each for each in buttons if isinstance(each.callback, forms.PickOption)]
        for each in buttons:
            if not (each.is_agreement or each in picks[_MAX_PICKED_OPTIONS:]):
                yield replace(each, name=name, own_answer=own_answer)
        for each in buttons:
            if isinstance(each.callback, forms.SkipQuestion) and present_answer:
                yield Input(name, self._message(each.label), each.label, own_answer=own_answer)

    def _list_jumps(self, draft: Draft) -> Iterator[Input]:
        """Yield the way to each question, also to those on a later page of the form's answers."""
        for question in engine.applicable_questions(self._load_form(draft), draft.state):
            if question.widget is not Widget.SWITCH:  # that button would flip it
                jump = forms.EditAnswer(draft.version, question.key)
                press = ButtonPress(encode_stamped(self._request(), jump), "")
                yield Input(f"form {draft.form}", press, callback=jump)

    def _list_posts(self, draft: Draft) -> Iterator[Input]:
        """Yield the form's page with one field changed or emptied."""
        form = self._load_form(draft)
        unchanged = FormPost(draft.form, draft.subject, draft.version, {}, {}, (), saves_only=False)
        for question in fields.page_questions(form, draft.state):
            own_answer = draft.answers.get(question.key, "")
            posts = []
            if question.accepts_files:
                posts.append(replace(unchanged, removed=own_answer.split()))
            else:
                texts = question.choices.values or [self._find_text(form, draft, question)]
                posts += [replace(unchanged, texts={question.key: text}) for text in [*texts, ""]]
            for post in posts:
                yield Input(f"form {draft.form} {question.key}", post, own_answer=own_answer)

    def _find_text(self, form: Form, draft: Draft, question: Question) -> str:
        """Return a text that answers a question, other than with its present answer."""
        if question.is_picker:
            options = pickers.list_options(self._request(), question, draft.subject)
            for option_id, label in options.items():
                if str(option_id) not in draft.answers.get(question.key, "").split():
                    return str(option_id) if self._is_on_website else label
        needed = NEEDED_ANSWERS.get(form.name if form.build_for else question.key)
        now = self._now.astimezone(self._app.zone)
        return needed or find_answer(form, replace(draft, step=question.key), now)

    def _load_form(self, draft: Draft) -> Form:
        return services.load_route(self._request(), draft).form

    # Five days later

    def _answer_late(self, screen: _Screen, answer: Input) -> Iterator[Step]:
        """Type the answer late, forward it late, and edit a refused message into it late."""
        if self._is_on_website:
            return
        self.answered_late.add(answer.name)
        message = answer.event
        late_events = {"typed": message, "forwarded": replace(message, forwarded_from="Пётр")}
        for lateness, event in late_events.items():
            with self._rolled_back():
                yield from self._give_late(screen, replace(answer, event=event), lateness)
        with self._rolled_back():
            message_id = next(self._message_ids)
            self._dispatch(self._message(self._find_refused_text(screen)), message_id)
            self._take_changes()
            edit = replace(answer, event=MessageEdit(message))
            yield from self._give_late(screen, edit, "edited", message_id)

    def _find_refused_text(self, screen: _Screen) -> str:
        """Return a text that the screen's question refuses, if there is one."""
        if screen.draft is None:
            return _UNFIT_TEXTS[0]
        form = self._load_form(screen.draft)
        for text in _UNFIT_TEXTS:
            try:
                engine.apply_answer(form, screen.draft, text, now=self._request().local_now)
            except Refusal:
                return text
        return _UNFIT_TEXTS[0]

    def _give_late(
        self, screen: _Screen, answer: Input, lateness: str, message_id: int = 0
    ) -> Iterator[Step]:
        """Give the answer and, at once, any others that its form still needs."""
        with self._later():
            after, steps = self._give(screen, answer, lateness, message_id)
            yield from steps
            if not (after and after.draft and screen.draft):
                return
            is_answered = after.draft.step != screen.draft.step  # or it was refused, or a search
            if is_answered and not self._load_form(after.draft).needs_review:
                yield from self._finish(after, lateness, stops_at_review=True)

    @contextmanager
    def _later(self) -> Iterator[None]:
        dispatcher = self._cluster.dispatcher
        with (
            patch.object(self._cluster.clock, "current_time", self._now + DELAY),
            patch.object(dispatcher, "_last_pressed_at", deepcopy(dispatcher._last_pressed_at)),
        ):
            yield

    # One input

    def _give(
        self, screen: _Screen, each: Input, lateness: str = "", message_id: int = 0
    ) -> tuple[_Screen | None, list[Step]]:
        """Return the next screen unless the input was refused, and its step if it changed rows."""
        reply = self._dispatch(each.event, message_id or next(self._message_ids))
        changes = [one for one in self._take_changes() if one.table not in _SCRATCH_TABLES]
        steps = [Step(each, screen.name, screen.words, changes, lateness)] if changes else []
        if reply is None or (reply.refused and not reply.field_errors):
            return None, steps
        self.given.add(each.name)
        name = each.name if isinstance(each.event, ButtonPress) else screen.name
        return self._to_screen(reply, name), steps

    def _dispatch(self, event: InboundEvent, message_id: int) -> Reply | None:
        update = replace(
            make_update(self._role, event), sender=self._sender, is_from_web=self._is_on_website
        )
        if not isinstance(event, ButtonPress):
            update = replace(update, message_id=message_id)
        return copy_context().run(self._cluster.dispatcher._process, self._store, update)

    def _to_screen(self, reply: Reply, name: str) -> _Screen:
        source = self._codec.find(reply.rendered.source)
        draft = None
        if isinstance(source, forms.ResumeForm):
            with suppress(Refusal):
                request = self._request()
                draft = services.get_resumable_draft(request, source.form_name, source.form_subject)
        if source:
            name = self._name(source)
        return _Screen(name, reply.rendered, reply.takes_text, draft)

    def _request(self) -> Request:
        now = self._cluster.clock.now()
        return self._cluster.dispatcher._build_request(self._store, self._sender, now)


def _answer_kind(each: Input) -> Hashable:
    if isinstance(each.event, FormPost):
        return str(each.event.texts)
    if each.callback is None:
        return each.label
    return type(each.callback), *list(vars(each.callback).values())[1:]  # without the version


def _is_choice(each: Input, form: Form) -> bool:
    """Return whether it gives one of a question's choices, on which other answers may depend."""
    if isinstance(each.event, FormPost):
        return any(form.questions_by_key[key].choices for key in each.event.texts)
    return isinstance(each.callback, forms.ChooseAnswer | forms.ChangeAnswer)


def _stays_in_form(callback: Callback) -> bool:
    leaving = (forms.LeaveForm, forms.RestartForm, forms.StepBack)
    return isinstance(callback, forms.StepCallback) and not isinstance(callback, leaving)


def _is_detour(each: Input) -> bool:
    return isinstance(each.callback, forms.EditAnswer | forms.ShowAnswers | forms.ShowOptions)


def _list_cell_styles(shown: RenderedScreen) -> list[Style]:
    styles = []
    for block in shown.blocks:
        styles.append(block.style)
        for row in block.rows:
            styles += [*row.styles, row.status_style]
    return [style for style in styles if style]


def _with_day(data: str) -> str:
    """Return a button's data as a page posts it with the date of its field."""
    stamp = read_stamp(data)
    return data.removesuffix(stamp) + _OTHER_DAY + stamp


def _new_file(question: Question) -> FileMessage:
    extension = next(iter(question.files.extensions), ".pdf")
    return FileMessage("document:new", f"new{extension}", 100)
