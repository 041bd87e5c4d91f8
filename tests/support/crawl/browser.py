"""Fills in forms and answers confirmations in Chromium, using only controls that can be seen."""

from __future__ import annotations

from collections import Counter
from collections.abc import AsyncIterator, Mapping
from contextlib import ExitStack, asynccontextmanager
from typing import Any
from unittest.mock import patch

from bot.framework.callbacks import Callback
from bot.framework.confirmation import Confirm, UnconfirmedError
from bot.framework.forms import callbacks, engine, services
from bot.framework.forms.draft import Draft, FormState
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import InputKind, Question, Widget, always_ask
from bot.framework.forms.questions import NO, YES
from bot.framework.screen import screen
from bot.lib.parsing.rich_text import strip_html
from storage.database import load_queries
from storage.sql import Sql
from storage.store import Store
from tests.support.crawl.chat import ChatCrawler
from tests.support.crawl.cluster import Cluster
from tests.support.crawl.form_answers import TYPED_CAUSES, list_asked_keys, list_texts, plan_choices
from tests.support.crawl.inputs import NEEDED_ANSWERS
from tests.support.crawl.openings import Opening
from tests.support.crawl.tab import Field, Tab
from tests.support.crawl.visits import ChangeLog
from tests.support.records.samples import DISTINCT_PICKERS
from tests.support.web_client import create_session_cookie

_MAX_PAGES_PER_FORM = 10


def _letters(text: str) -> str:
    return "".join(filter(str.isalnum, text)).lower()


class BrowserUser:
    """Acts in one tab. Each attempt starts from the same cluster. Use it in `serve_from_copy`."""

    def __init__(self, cluster: Cluster, tab: Tab) -> None:
        self._cluster = cluster
        self._tab = tab
        self._app = cluster.app.context
        self._store = Store(Sql(cluster.copy, load_queries()))
        self._changes = ChangeLog(cluster.copy)
        self._now = cluster.clock.now().astimezone(self._app.zone)
        self._warnings: list[UnconfirmedError] = []
        self._submitted: list[Draft] = []
        self.sent_keys: set[str] = set()
        """The questions whose answers have reached a form's handler."""
        self.warning_count = 0

    @asynccontextmanager
    async def _opened(self, opening: Opening, *answers: int) -> AsyncIterator[None]:
        """Follow an opening, and press these answers of the questions that have their own pages."""
        to_screen = UnconfirmedError.to_screen
        submit_draft = services.submit_draft

        def note_warning(error: UnconfirmedError, *arguments: Any) -> Any:
            self._warnings.append(error)
            return to_screen(error, *arguments)

        def note_submission(request: Any, route: Any, draft: Draft, **options: Any) -> Any:
            self._submitted.append(engine.to_submission(route.form, draft))
            return submit_draft(request, route, draft, **options)

        self._role = opening.role
        self._warnings.clear()
        self._submitted.clear()
        with self._cluster.rolled_back(), ExitStack() as stack:
            if opening.state is not None:
                stack.enter_context(ChatCrawler(self._cluster).enter(opening.state))
            stack.enter_context(patch.object(UnconfirmedError, "to_screen", note_warning))
            stack.enter_context(patch.object(services, "submit_draft", note_submission))
            self._cluster.copy.execute(opening.sql)
            tab = self._tab
            cookie = await create_session_cookie(self._cluster, opening.role.value, tab.site_url)
            await tab.page.context.add_cookies([cookie])
            self._changes.take()
            await tab.open(opening.path or "/help")
            if not opening.path:
                await tab.add_button(opening.presses[0])
            for data in opening.presses:
                await tab.press(data)
            for index in answers:
                await tab.click(".answers button", index)
            yield

    def _find_button(self, *types: type[Callback]) -> str:
        """Return the data of the page's first button of these types; "" if it has none."""
        tags = tuple(f"{each.TAG}:" for each in types)
        return next((data for data in self._tab.shown.posted if data.startswith(tags)), "")

    def _take_changed_tables(self) -> set[str]:
        return {change.table for change in self._changes.take()}

    async def _agree(self) -> set[str]:
        """Check the confirmation on the page, press its "Yes", and return the changed tables."""
        blocks = screen(*self._warnings[-1].confirmation.blocks)
        rendered = self._app.renderer.render_page(blocks, self._app.default_language)
        shown = _letters(self._tab.shown.text)
        for block in rendered.blocks:
            for line in strip_html(f"{block.html}\n{block.text}").splitlines():
                assert _letters(line) in shown, f"the confirmation lacks {line!r}"
        assert self._take_changed_tables() <= {"drafts", "files"}, 'changed before "Yes"'
        self._warnings.clear()
        self.warning_count += 1
        await self._tab.press(self._find_button(Confirm, callbacks.SubmitForm))
        assert not self._tab.shown.is_refused, f'"Yes" is refused: {self._tab.shown}'
        assert not self._warnings, '"Yes" asks again'
        return self._take_changed_tables()

    async def confirm(self, opening: Opening) -> None:
        """Press a button and its "Yes", which must change what it changes in the chat."""
        async with self._opened(opening):
            assert self._warnings, f"nothing is asked: {self._tab.shown}"
            changed = await self._agree()
        channel_tables = {"sessions", "outbox", "jobs", "account_messages"}  # who is told differs
        assert changed, '"Yes" has changed nothing'
        differences = (changed ^ opening.changed_tables) - channel_tables
        assert not differences, f"only one of the chat and the page changes {differences}"

    async def send_once(self, opening: Opening, name: str) -> None:
        async with self._opened(opening):
            await self._complete(name, {})

    async def send_every_way(self, opening: Opening, name: str, *answers: int) -> None:
        """Send a form as often as it takes to answer each question that has not been sent yet."""
        async with self._opened(opening, *answers):
            answer_count = self._tab.shown.answer_count
            plans = [] if answer_count else await self._plan(name)
            if plans:
                await self._complete(name, plans[0])
        for plan in plans[1:]:
            async with self._opened(opening, *answers):
                await self._complete(name, plan)
        for index in range(answer_count):
            await self.send_every_way(opening, name, *answers, index)

    async def _plan(self, name: str) -> list[dict[str, str]]:
        draft = self._find_draft(name)
        if draft is None:  # that answer has led to another form
            return []
        await self._show_fields()
        form = self._load_form(draft)
        options = {}
        usual = {}
        for field in self._tab.shown.fields.values():
            widget = form.questions_by_key[field.key].widget
            if widget is Widget.SWITCH:
                options[field.key] = [YES, NO]
            else:
                options[field.key] = field.options
            if field.is_empty and field.options and widget is not Widget.SWITCH:
                usual[field.key] = field.options[-1 if widget is Widget.CHECKBOXES else 0]
        state = FormState({**usual, **draft.answers}, draft.control)
        plans = plan_choices(form, state, options, set(self.sent_keys))
        for key, texts in TYPED_CAUSES:
            is_possible = next(iter(texts)) in list_asked_keys(form, draft.state)
            if is_possible and key in form.questions_by_key.keys() - self.sent_keys:
                plans.append(texts)
        return plans

    def _find_draft(self, name: str) -> Draft | None:
        """Return the draft if the tab is at the page of this form."""
        _, section, form_name, subject, *_ = f"{self._tab.shown.path}/0/0".split("/")
        if (section, form_name) != ("forms", name):
            return None
        return self._store.drafts.find(self._cluster.person_ids[self._role], name, int(subject))

    def _load_form(self, draft: Draft) -> Form:
        dispatcher = self._cluster.dispatcher
        request = dispatcher._build_request(self._store, self._role.sender, self._now)
        return services.load_route(request, draft).form

    async def _show_fields(self) -> None:
        """Leave the review with which a complete form opens."""
        if self._tab.shown.is_review:
            await self._tab.click("a[href$='?edit']")

    async def _complete(self, name: str, plan: Mapping[str, str]) -> None:
        """Give the planned answers and whatever else is needed, until the form is saved."""
        await self._show_fields()
        attempts: Counter[str] = Counter()
        tab = self._tab
        pages = []
        planned = dict(plan)
        for _ in range(_MAX_PAGES_PER_FORM):
            draft = self._find_draft(name)
            pages.append(str(tab.shown))
            answer = self._find_button(callbacks.ChooseAnswer)
            if self._warnings and self._find_button(Confirm, callbacks.SubmitForm):
                assert await self._agree() - {"drafts"}, '"Yes" has changed nothing'
            elif draft is None:
                break
            elif data := self._find_button(callbacks.SubmitForm) or answer:
                await tab.press(data)
            else:
                await self._fill(draft, planned, attempts)
                await tab.click("#form > .actions .primary")
        else:
            raise AssertionError(f"{plan} is not accepted: {list(dict.fromkeys(pages))}")
        assert self._submitted, f"{plan} was not submitted: {pages}"
        assert not tab.shown.is_refused, f"{plan} was refused: {pages}"
        answers = self._submitted[-1].answers
        self.sent_keys |= answers.keys()
        for key in attempts:
            assert answers.get(key) != "", f"what was put into {key} has not arrived"

    async def _fill(self, draft: Draft, plan: dict[str, str], attempts: Counter[str]) -> None:
        """Fill in the page from the top, and take the answers that were given out of `plan`."""
        await self._show_fields()
        form = self._load_form(draft)
        is_typed = any(plan == texts for _, texts in TYPED_CAUSES)
        is_first = not (attempts or is_typed)
        is_unchanged = not (plan or draft.has_changes)
        for question in form.questions:
            field = self._tab.shown.fields.get(question.key)
            if field is None:
                continue
            assert field.is_visible or not field.error, f"{field.key} has an unseen error"
            if not field.is_visible:
                continue
            is_conditional = question.when is not always_ask
            is_needed = is_conditional or not question.optional or question.key in NEEDED_ANSWERS
            is_text = field.text is not None and not field.options
            is_changeable = is_unchanged and (is_text or question.widget is Widget.CHECKBOXES)
            if question.key in plan:
                await self._put(question, field, plan.pop(question.key))
            elif field.error or is_changeable or (field.is_empty and is_needed):
                if not await self._put_any(form, draft, question, field, attempts[question.key]):
                    continue
                attempts[question.key] += 1
                is_unchanged = False
        if is_first:
            self._check_visibility(form, draft, self._tab.shown.fields)

    def _check_visibility(self, form: Form, draft: Draft, fields: Mapping[str, Field]) -> None:
        """Check that the page shows the questions that a chat would ask after these choices."""
        choices = {}
        for key, field in fields.items():
            widget = form.questions_by_key[key].widget
            if widget is Widget.SWITCH:
                choices[key] = field.ticked or NO
            elif field.ticked and field.is_visible and widget is not Widget.CHECKBOXES:
                choices[key] = field.ticked
        asked = list_asked_keys(form, draft.state.updated(choices))
        for key in asked - fields.keys():  # the next page asks for it, unless it is optional
            assert not form.questions_by_key[key].optional, f"after {choices}, {key} is never asked"
        asked &= fields.keys()
        visible = {key for key, field in fields.items() if field.is_visible}
        assert visible == asked, (
            f"after {choices}, hidden: {asked - visible}, shown in vain: {visible - asked}"
        )

    async def _put_any(
        self, form: Form, draft: Draft, question: Question, field: Field, attempt: int
    ) -> bool:
        """Give a field its next possible answer; return False if it is better left as it is."""
        if question.widget is Widget.SWITCH:
            return False
        if question.input_kind is InputKind.FILE:
            extensions = question.files.extensions or (".pdf",)
            extension = ".pdf" if ".pdf" in extensions else extensions[0]
            await self._tab.attach(question.key, f"scan{extension}", b"%PDF-1.7")
        elif question.widget is Widget.CHECKBOXES:
            last_first = field.options[::-1]
            await self._tab.tick(question.key, last_first[attempt % len(last_first)])
        elif field.options:
            attempt += any(question.key == second for _, second in DISTINCT_PICKERS)
            await self._put(question, field, field.options[attempt % len(field.options)])
        elif field.text is not None:
            texts = list_texts(form, draft, question, self._now)
            texts = [text for text in texts if text != field.text] or texts
            await self._put(question, field, texts[attempt % len(texts)])
        return True

    async def _put(self, question: Question, field: Field, value: str) -> None:
        if question.widget is Widget.SWITCH:
            if value != (field.ticked or NO):
                await self._tab.click(f"#{question.key}-field")
        elif value not in field.options:
            await self._tab.type(question.key, value)
        elif value != field.ticked:
            await self._tab.tick(question.key, value)
