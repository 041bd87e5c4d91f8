"""Creates, edits and deletes records of any declared type as a user would, in either channel."""

from __future__ import annotations

import mimetypes
import re
from abc import ABC, abstractmethod
from collections.abc import Callable
from typing import Self, TypeVar
from urllib.parse import unquote, urlsplit

from bot.channels.web import urls
from bot.features.people.organisations.forms import ORGANISATION_FORM
from bot.features.roadmap import forms as roadmap
from bot.framework import acting
from bot.framework.callbacks import Callback, StartLongJob
from bot.framework.confirmation import Confirm
from bot.framework.forms import callbacks as forms
from bot.framework.forms.draft import Draft
from bot.framework.forms.engine import current_question
from bot.framework.forms.fields import as_typed, is_asked_apart
from bot.framework.forms.question_types import InputKind, Question, Widget
from bot.framework.forms.questions import picked_ids
from bot.framework.forms.reading import TEXTS_KEY
from bot.framework.records.callbacks import EditRecord, RemoveRecord
from bot.framework.records.declaration import RecordType
from bot.framework.request import Request, Sender
from bot.lib.address import telegram_address
from bot.sandbox.telegram.models import Json
from tests.support import strictness
from tests.support.records import samples
from tests.support.records.samples import Sample, Samples
from tests.support.records.setup import MEMBERS
from tests.support.steps.inbox import write_to_organisers
from tests.support.web_client import WebClient, telegram_user_browser
from tests.support.world import World

T = TypeVar("T")
C = TypeVar("C", bound=Callback)

_SECONDS_PER_ACTION = 3
"""Slow enough for flood control."""
_MAX_STEPS = 40
_NOTICE_IDS = """SELECT message_id FROM outbox WHERE kind <> 'receipt'
    UNION SELECT message_id FROM outbox_parts"""


class Client(ABC):
    """A person with a Telegram account, who uses one channel."""

    def __init__(self, world: World, account: int) -> None:
        self.world, self.account = world, account
        self.codec = world.app.context.renderer.codec
        self.text = ""
        """What the last action showed, with any alert, and with whitespace collapsed."""
        self.buttons: list[Callback] = []
        """What that screen offers, including links and what is hidden, unless strict."""
        self.seen_buttons: set[Callback] = set()
        self.writer = MEMBERS[-1]
        """The account that sends the inbox item which a new answer needs."""
        self.edited: tuple[RecordType, int] | None = None
        """The record whose edit was last begun, and its id."""

    @classmethod
    async def connect(cls, world: World, account: int) -> Self:
        return cls(world, account)

    @abstractmethod
    async def send(self, callback: Callback) -> str:
        """Press a button or follow a link, offered or not; return `text`."""

    @abstractmethod
    async def fill(self, answers: Samples) -> None:
        """Enter these answers in the open form, without submitting it."""

    async def submit(self, *, tell: bool = False) -> str:
        """Submit the open form, through its review if it has one; return `text`."""
        if self.find(forms.SubmitSilently) and not tell:
            return await self.press(forms.SubmitSilently)
        return await self.press(forms.SubmitForm) if self.find(forms.SubmitForm) else self.text

    def find(self, callback_type: type[C], **values: object) -> list[C]:
        """Return the offered buttons of this type whose fields have these values."""
        of_type = [each for each in self.buttons if isinstance(each, callback_type)]
        return [each for each in of_type if values.items() <= vars(each).items()]

    async def press(self, callback_type: type[Callback], **values: object) -> str:
        """Press the first such button; fail the test if the screen has none."""
        found = self.find(callback_type, **values)
        assert found, f"no {callback_type.__name__} {values} in {self.buttons} at {self.text!r}"
        return await self.send(found[0])

    async def read(self, unit: Callable[[Request], T]) -> T:
        """Call `unit` with a read-only request of this person."""
        sender = Sender(telegram_address(self.account), "")
        return await self.world.app.update_receiver._dispatcher.read_as(sender, unit)

    async def read_answers(self, record_type: RecordType, record_id: int) -> dict[str, str]:
        return await self.read(lambda r: samples.read_answers(r, record_type, record_id))

    async def find_draft(self) -> Draft | None:
        return await self.read(lambda request: request.store.drafts.find_open(request.actor.id))

    async def create(
        self, record_type: RecordType, *, is_full: bool = False, given: Samples | None = None
    ) -> int:
        """Create a record and return its id. For the arguments, see `samples.plan_answers`."""
        opener = await self.build_opener(record_type)
        await self.submit_new(record_type, opener, is_full=is_full, given=given)
        found = self.find(EditRecord, record_type=record_type.name)
        assert found, f"Creating a {record_type.name} led to no card with Edit: {self.text!r}"
        return found[0].record_id

    async def submit_new(
        self,
        record_type: RecordType,
        opener: Callback,
        *,
        is_full: bool = False,
        given: Samples | None = None,
    ) -> None:
        """Fill in and submit the form that a button from `build_opener` opens."""
        await self.send(opener)
        plan = await self.read(
            lambda r: samples.plan_answers(
                r, record_type.editing.form, is_full=is_full, given=given or {}
            )
        )
        if record_type.name == "organisation":
            # Only a new one is asked for its vote, and it is not asked for its profile.
            plan["organisation_vote"] = Sample("votes", "votes")
            plan = {key: plan[key] for key in plan if key in ORGANISATION_FORM.questions_by_key}
        draft = await self.find_draft()
        hidden = set()
        if draft:
            form = self.world.app.context.forms[draft.form].form
            only_edited = plan.keys() - form.questions_by_key.keys()
            hidden = {*draft.control.hidden, *only_edited}
        await self.fill({key: sample for key, sample in plan.items() if key not in hidden})
        await self.submit()

    async def build_opener(self, record_type: RecordType) -> Callback:
        """Act for the first organisation, and create any record to which the new one belongs."""
        button_type = (await self.read(lambda r: samples.find_opener(r, record_type))).trigger
        record_types, values = self.world.app.context.features.record_types, {}
        for field in button_type.FIELD_TYPES:
            if field in {acting.FIELD, "organisation_id"}:
                values[field] = await self.read(lambda r: r.store.organisations.list_all()[0].id)
                continue
            if hasattr(button_type, field):  # it has a default
                continue
            parent_type = record_types.get(field.removesuffix("_id"))
            assert parent_type, f"Give {button_type.__name__}.{field} a value in {__file__}."
            values[field] = await self._create_parent(parent_type)
        return button_type(**values)

    async def _create_parent(self, record_type: RecordType) -> int:
        """Its texts lack `SAMPLE_WORD`, by which tests recognise the record that they are about."""
        if record_type.name == "inbox_item":  # nobody is sent an answer to their own message
            await write_to_organisers(self.world, self.writer, "Parent")
            return (await self.world.rows("SELECT max(id) FROM inbox_items"))[0][0]
        plan = await self.read(
            lambda request: samples.plan_answers(
                request, record_type.editing.form, is_full=False, given={}
            )
        )
        keys = [key for key, sample in plan.items() if samples.SAMPLE_WORD in sample.value]
        return await self.create(record_type, given=dict.fromkeys(keys, Sample("Parent", "Parent")))

    async def start_editing(self, record_type: RecordType, record_id: int) -> None:
        self.edited = (record_type, record_id)
        await self.send(record_type.show(record_id))
        await self.press(EditRecord, record_type=record_type.name)

    async def edit(
        self, record_type: RecordType, record_id: int, answers: Samples, *, tell: bool = False
    ) -> str:
        await self.start_editing(record_type, record_id)
        await self.fill(answers)
        return await self.submit(tell=tell)

    async def delete(self, record_type: RecordType, record_id: int) -> str:
        await self.send(record_type.show(record_id))
        await self.press(RemoveRecord)
        return await self.press(Confirm)

    def _decode(self, data: str) -> Callback | None:
        """Read the start of a long job as its "Continue here"."""
        callback = self.codec.find(data)
        if isinstance(callback, StartLongJob):
            return self.codec.find(callback.action)
        return callback

    def _show(self, text: str, button_data: list[str]) -> str:
        self.text = " ".join(text.replace("\N{WORD JOINER}", "").split())
        self.buttons = list(dict.fromkeys(filter(None, map(self._decode, button_data))))
        self.seen_buttons.update(self.buttons)
        self.world.clock.tick(seconds=_SECONDS_PER_ACTION)
        return self.text


class ChatClient(Client):
    """Uses the fake Telegram, and answers one question at a time."""

    async def send(self, callback: Callback) -> str:
        message_id = (await self._find_reply())["message_id"]
        data = await self.world.button_data(self.account, callback, self.buttons)
        query_id = self.world.telegram.press(self.account, message_id, data)
        await self.world.settle()
        answer = self.world.telegram.callback_answer(query_id) or {}
        return await self._read_chat(alert=answer.get("text") or "")

    async def _find_reply(self) -> Json:
        """Return the bot's newest message, apart from the notices that have come meanwhile."""
        notice_ids = {id_ for (id_,) in await self.world.rows(_NOTICE_IDS)}
        messages = self.world._newest_first(self.account)
        return next(each for each in messages if each["message_id"] not in notice_ids)

    async def _read_chat(self, *, alert: str = "") -> str:
        message = await self._find_reply()
        parts = [(message["text"], self.world._buttons(message["message_id"]))]
        parts += await self.world._hidden_parts(self.account, message["message_id"])
        text = " ".join([alert, *(text for text, _ in parts)])
        if strictness.is_strict:
            parts = parts[:1]
        return self._show(text, [data for _, buttons in parts for _, data in buttons])

    async def fill(self, answers: Samples) -> None:
        pending = dict(answers)
        for _ in range(_MAX_STEPS):
            draft = await self._find_draft_for(pending)
            if draft is None:  # a form without a review has been submitted
                assert not pending, f"The form did not ask for {[*pending]}: {self.text!r}"
                return
            form = self.world.app.context.forms[draft.form].form
            question = current_question(form, draft)
            if form is roadmap.ITEM_FORM and roadmap.DUE in pending:
                # A milestone in one line gets a review, on which its owner can be named.
                text, due = pending.pop(roadmap.TEXT), pending.pop(roadmap.DUE)
                await self.world.says(self.account, f"{text.entered} — {due.entered}")
                await self._read_chat()
                continue
            is_sent_at_once = form.is_sent_at_once and not form.is_edit
            has_review = not is_sent_at_once or TEXTS_KEY in draft.answers
            if not has_review and not form.questions[-1].accepts_files:
                # Without a review, a chat can change a default only by editing afterwards.
                pending = {key: each for key, each in pending.items() if key not in form.defaults}
            if is_sent_at_once and form.questions[-1].accepts_files and len(pending) > 1:
                await self._send_file_with_caption(*(pending.pop(q.key) for q in form.questions))
            elif question and question.key in pending:
                await self._answer(question, draft, pending.pop(question.key))
            elif question:
                assert question.optional, f"{question.key!r} has no valid answer: {self.text!r}"
                await self.press(forms.SkipQuestion)
            elif pending:
                question = next(each for each in form.questions if each.key in pending)
                is_switch = question.widget is Widget.SWITCH  # it is flipped without a question
                if not is_switch or pending.pop(question.key).value != draft.answers[question.key]:
                    await self._open_question(question)
            else:
                return
        raise AssertionError(f"The form does not end: {self.text!r}")

    async def _find_draft_for(self, pending: Samples) -> Draft | None:
        """Begin the edit again if it was saved with an earlier answer."""
        if pending and self.edited and await self.find_draft() is None:
            await self.start_editing(*self.edited)
        return await self.find_draft()

    async def _send_file_with_caption(self, text: Sample, file: Sample) -> None:
        content, mime = samples.file_content(file.entered), mimetypes.guess_type(file.entered)[0]
        self.world.telegram.send_file(
            self.account, file.entered, content, mime=mime, caption=text.entered
        )
        await self.world.settle()
        await self._read_chat()

    async def _open_question(self, question: Question) -> None:
        await self.press(forms.EditAnswer, question_key=question.key)

    async def _answer(self, question: Question, draft: Draft, sample: Sample) -> None:
        if question.picker and question.picker.options:
            await self._pick(question, draft, picked_ids(sample.entered))
        elif question.input_kind is InputKind.FILE:
            while self.find(forms.PickOption):  # takes out a file
                await self.press(forms.PickOption)
            name = sample.entered
            content, mime = samples.file_content(name), mimetypes.guess_type(name)[0]
            await self.world.sends_file(self.account, name, content, mime=mime)
            await self._read_chat()
        elif sample.entered in question.choices:
            await self.press(forms.ChooseAnswer, value=sample.entered)
        else:
            await self.world.says(self.account, as_typed(question, sample.entered))
            await self._read_chat()

    async def _pick(self, question: Question, draft: Draft, ids: list[int]) -> None:
        is_many = question.widget is Widget.CHECKBOXES
        ticked = picked_ids(draft.answers.get(question.key, "")) if is_many else []
        for option in sorted({*ids} ^ {*ticked}) if ids else ():
            await self.press(forms.PickOption, option=option)
        if not ids:
            await self.press(forms.SkipQuestion)
        elif is_many:
            await self.press(forms.KeepAnswer)


class PageClient(Client):
    """Uses the website without JavaScript, and posts all the fields of a form at once."""

    page: WebClient
    _entered: Samples

    @classmethod
    async def connect(cls, world: World, account: int) -> Self:
        client = cls(world, account)
        client.page = await telegram_user_browser(world, account)
        return client

    async def send(self, callback: Callback) -> str:
        data = await self.world.button_data(self.account, callback, self.buttons)
        page = self.page
        path = urls.to_path(self.codec, data)
        is_link = self.world.app.context.routes[type(callback)].is_read_only
        if is_link or path.startswith(urls.FILES_PATH):
            response = await page.client.get(path)
            assert response.status_code in {200, 403, 404}, response.text
            page._load(response, response.status_code)
        else:
            if not self.find(type(callback), **vars(callback)):
                await page.opens("/language")  # any page has the token, and this one no records
            token = next(form.fields["page"] for form in page.forms if "page" in form.fields)
            response = await page.client.post("/press", data={"page": token, "data": data})
            page._load(response, response.status_code if response.status_code == 404 else 200)
        return await self._read_page()

    async def _read_page(self) -> str:
        await self.world.settle()
        paths = (
            unquote(urlsplit(link.action).path) for link in self.page.links if link.is_in_reach
        )
        links = [urls.to_callback_data(self.codec, path) for path in paths]
        posts = [form.fields.get("data", "") for form in self.page.forms if form.is_in_reach]
        return self._show(self.page.text, posts + links)

    async def find_draft(self) -> Draft | None:
        """Return the draft that was changed last: a page does not open it for the chat."""
        drafts = await self.read(lambda r: r.store.drafts.list_for_person(r.actor.id))
        return max(drafts, key=lambda draft: draft.version, default=None)

    async def fill(self, answers: Samples) -> None:
        """Answer the questions that have pages of their own, and keep the rest for `submit`."""
        pending = dict(answers)
        while draft := await self.find_draft():
            form = self.world.app.context.forms[draft.form].form
            question = current_question(form, draft)
            if question is None or not is_asked_apart(form, question):
                break
            await self.press(forms.ChooseAnswer, value=pending.pop(question.key).entered)
        self._entered = pending

    async def submit(self, *, tell: bool = False) -> str:
        for link in (each for each in self.page.links if each.action.endswith("?edit")):
            await self.page.opens(link.action)  # a form with all defaults opens at its review
        draft, html_form = await self.find_draft(), self.page.input_form
        assert draft, f"No form is open: {self.text!r}"
        values, files = {**html_form.fields, "remove": []}, []
        for question in self.world.app.context.forms[draft.form].form.questions:
            key, sample = question.key, self._entered.get(question.key)
            is_file = question.input_kind is InputKind.FILE
            if sample:
                name = f"{key}-file" if is_file else key
                assert name in html_form.inputs, f"The page has no field {name}: {self.text!r}"
            if sample and is_file:
                values["remove"] += draft.answers.get(key, "").split()
                files.append((name, (sample.entered, samples.file_content(sample.entered))))
            elif question.widget is Widget.CHECKBOXES and key in values:
                ticked = re.findall(rf'name="{key}" value="(\d+)"[^>]* checked', self.page.html)
                values[key] = ["", *(sample.entered.split() if sample else ticked)]
            elif sample:
                values[key] = sample.entered
        self.page._load(await self.page.client.post(html_form.action, data=values, files=files))
        await self._read_page()
        return await super().submit(tell=tell)


async def open_chat(world: World, account: int) -> ChatClient:
    await world.says(account, "/menu")
    return ChatClient(world, account)
