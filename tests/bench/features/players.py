"""Plays a script in one of the interfaces, and measures each of its steps."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator, Awaitable, Callable
from dataclasses import replace
from email.policy import SMTP
from functools import partial
from html import unescape
from itertools import chain, pairwise
from unittest.mock import patch

import httpx
from pydantic import SecretStr

from bot.app.composition import build_mailbox_poller
from bot.channels.web.urls import GENERATED_FILE_PATH, form_path, to_path
from bot.framework.callbacks import Callback
from bot.framework.feature import Command
from bot.framework.forms.callbacks import ResumeForm, StepCallback, SubmitForm
from bot.framework.forms.draft import Draft
from bot.runtime.inbound.dispatch import Dispatcher
from bot.runtime.inbound.events import IncomingUpdate
from bot.runtime.inbound.reply import Reply
from bot.sandbox.telegram.models import Json
from storage.store import Store
from tests.bench.features.clusters import Size
from tests.bench.features.meter import Cost, measure
from tests.bench.features.scripts import (
    Letter,
    LongText,
    Page,
    Paste,
    Script,
    Sql,
    Step,
    Typed,
    Upload,
    Wait,
    describe,
)
from tests.bench.features.texts import MESSAGE_CHARS
from tests.support.crawl.cluster import Cluster, make_update
from tests.support.crawl.roles import Role
from tests.support.crawl.visits import list_button_data
from tests.support.steps.emails import AUTHSERV_ID
from tests.support.web_client import WebClient, find_saved_file

Input = Callable[[], Awaitable[object]]
"""Sends what has been prepared, so that the preparation is not measured."""

AFTERMATH_MINUTES = 15
"""The time that passes after a script's last step, so that its delayed news and redraws count."""
_CHANGING_FIELDS = {"digest", "fingerprint", "version"}
"""Their values depend on the size, so such a button is taken from the previous reply."""
_PAGE_TOKEN = re.compile(r'name="page" value="([^"]+)"')
_BUTTON = re.compile(r'name="data" value="([^"]+)"')
_CHART = re.compile(r'src="(/chart/[^"]+)"')


class NotReachedError(Exception):
    """A step was refused, or its button was not offered."""


class ChatPlayer:
    def __init__(self, cluster: Cluster, size: Size) -> None:
        self._cluster = cluster
        self._size = size
        self._codec = cluster.app.context.renderer.codec
        self._reply: Reply | None = None
        self._first_draft: Draft | None = None
        """The open form as it was before the first `LongText`."""

    async def play(self, script: Script) -> AsyncIterator[tuple[str, Cost]]:
        """Yield the name and the cost of each step. Raises NotReachedError."""
        self._reply = self._first_draft = None
        handle = Dispatcher.handle

        async def keep_reply(self_: Dispatcher, update: IncomingUpdate, **options: bool) -> object:
            self._reply = await handle(self_, update, **options)
            return self._reply

        with patch.object(Dispatcher, "handle", keep_reply):
            for role, step in script.setup:
                await self._do_in_chat(role, step)
            for number, (step, following) in enumerate(pairwise([*script.steps, None]), 1):
                async for part, send in self._list_inputs(script.role, step, following):
                    self._reply = None
                    with measure(self._cluster.app.database) as cost:
                        await send()
                        await self._run_workers(
                            step, is_last=not (following or script.is_read_only)
                        )
                    if self._reply and self._reply.refused and not script.may_be_refused:
                        shown = self._reply.rendered
                        raise NotReachedError(f"{describe(step)}: {shown.alert or shown.html:.90}")
                    yield f"{number}. {describe(step)}{part}", cost

    async def _run_workers(self, _step: Step, *, is_last: bool) -> None:
        await self._cluster.settle()
        if is_last:
            self._cluster.clock.tick(minutes=AFTERMATH_MINUTES)
            await self._cluster.settle()

    async def _list_inputs(
        self, role: Role, step: Step, _following: Step | None
    ) -> AsyncIterator[tuple[str, Input]]:
        """Yield what this interface needs for a step, each with an addition to the step's name."""
        yield "", await self._prepare_in_chat(role, step)

    async def _do_in_chat(self, role: Role, step: Step) -> None:
        send = await self._prepare_in_chat(role, step)
        await send()
        await self._cluster.settle()

    async def _prepare_in_chat(self, role: Role, step: Step) -> Input:
        cluster, telegram = self._cluster, self._cluster.telegram
        step = await self._resolve(role, step)
        if isinstance(step, Sql):
            return partial(cluster.execute, step.statement)
        if isinstance(step, Wait):
            return partial(self._wait, step.days)
        if role.sender.address.channel != "telegram":
            update = make_update(role, await cluster.read_event(role, step))
            return partial(cluster.dispatcher.handle, update)
        match step:
            case Callback():
                data = await cluster.button_data(role.value, step)
                message_id = next(cluster._newest_first(role.value))["message_id"]
                send = partial(telegram.press, role.value, message_id, data)
            case Command():
                send = partial(telegram.say, role.value, f"/{step.name} {step.payload}".strip())
            case Upload():
                content = step.make_content(self._size)
                mime = "application/octet-stream"
                send = partial(telegram.send_file, role.value, step.name, content, mime=mime)
            case LongText() if len(step.text) > MESSAGE_CHARS:
                blocks = [{"type": "paragraph", "text": step.text}]
                send = partial(telegram.send_rich, role.value, blocks)
            case _:
                send = partial(telegram.say, role.value, self._to_text(step))

        async def send_to_telegram() -> None:
            send()

        return send_to_telegram

    async def _wait(self, days: int) -> None:
        for _ in range(days):
            self._cluster.clock.tick(days=1)
            await self._cluster.settle()

    def _to_text(self, step: Typed) -> str:
        if isinstance(step, Paste):
            return step.make_text(self._size)
        return step if isinstance(step, str) else step.text

    async def _resolve(self, role: Role, step: Step) -> Step:
        """Return a step as it must be now. For a `LongText`, go to its question first."""
        if isinstance(step, LongText) and step.question:
            await self._go_to_question(role, step.question)
        if isinstance(step, StepCallback) and (draft := await self._find_draft(role)):
            return replace(step, version=draft.version)
        shown = list(map(self._codec.find, self._list_shown_data()))
        if isinstance(step, type):
            button = next((each for each in shown if isinstance(each, step)), None)
            if button is None:
                offered = sorted({type(each).__name__ for each in shown})
                raise NotReachedError(f"{step.__name__} is not among {offered}")
            return button
        if (
            isinstance(step, Callback)
            and _CHANGING_FIELDS & vars(step).keys()
            and step not in shown
        ):
            return next((each for each in shown if _identify(each) == _identify(step)), step)
        return step

    def _list_shown_data(self) -> list[str]:
        return list_button_data(self._reply.rendered) if self._reply else []

    async def _find_draft(self, role: Role) -> Draft | None:
        """Return the draft that the last reply has shown, or else the open one."""
        person_id = self._cluster.person_ids.get(role, 0)
        source = self._reply and self._codec.find(self._reply.rendered.source)

        def find(store: Store) -> Draft | None:
            if isinstance(source, ResumeForm):
                return store.drafts.find(person_id, source.form_name, source.form_subject)
            return store.drafts.find_open(person_id)

        return await self._cluster.app.database.read(find)

    async def _go_to_question(self, role: Role, key: str) -> None:
        self._first_draft = self._first_draft or await self._find_draft(role)
        person_id, now = self._cluster.person_ids[role], self._cluster.clock.now()

        def save(store: Store) -> None:
            store.drafts.close_open(person_id)
            store.drafts.save(person_id, replace(self._first_draft, step=key), now, is_open=True)

        await self._cluster.app.database.transaction(save)
        self._reply = None


class GroupPlayer(ChatPlayer):
    """Presses buttons under a group's posts, and replies to the newest post."""

    async def _list_inputs(
        self, role: Role, step: Step, _following: Step | None
    ) -> AsyncIterator[tuple[str, Input]]:
        telegram = self._cluster.telegram
        group = next(chat for chat in telegram.data.chats.values() if chat.kind == "group")
        if role.value not in group.member_ids:
            group.member_ids.append(role.value)
        posts = [each for each in telegram.history(role.value, group.id) if each["from"]["is_bot"]]
        if isinstance(step, type):
            send = partial(telegram.press, role.value, *self._find_button(posts, step))
        elif isinstance(step, Callback):
            data = await self._cluster.button_data(role.value, step)
            send = partial(telegram.press, role.value, posts[-1]["message_id"], data)
        else:
            text = self._to_text(step)
            send = partial(telegram.say, role.value, text, reply_to=posts[-1]["message_id"])

        async def send_to_group() -> None:
            send(chat_id=group.id)

        yield "", send_to_group

    def _find_button(self, posts: list[Json], type_: type[Callback]) -> tuple[int, str]:
        """Return the id of the message, and the button's data."""
        for post in reversed(posts):
            for button in chain(*post["buttons"]):
                if isinstance(self._codec.find(button.get("data", "")), type_):
                    return post["message_id"], button["data"]
        raise NotReachedError(f"{type_.__name__} is not offered")


class EmailPlayer(ChatPlayer):
    """Hands letters to the mailbox's worker, as if it had fetched them.

    Each replies to the last message for its sender, if there is one.
    """

    async def _list_inputs(
        self, role: Role, step: Letter, _following: Step | None
    ) -> AsyncIterator[tuple[str, Input]]:
        app, person_id = self._cluster.app, self._cluster.person_ids.get(role, 0)
        mailbox = {"mailbox_url": SecretStr("imap://unused"), "mailbox_authserv_id": AUTHSERV_ID}
        app = replace(app, settings=app.settings.model_copy(update=mailbox))
        poller = build_mailbox_poller(app, self._cluster.clock.now)
        email = step.make_email(role.email)
        [(sent_id,)] = await self._cluster.rows(
            f"SELECT max(id) FROM outbox WHERE person_id = {person_id} AND body <> ''"
        )
        if sent_id:
            sent = await app.database.read(lambda store: store.emails.find(sent_id))
            email["In-Reply-To"] = f"<{sent.message_id}@example.org>"
        content = email.as_bytes(policy=SMTP)

        async def receive() -> None:
            if not await poller._attempt_message("1", content):
                raise NotReachedError("the letter was left in the mailbox")

        yield "", receive


class WebPlayer(ChatPlayer):
    """Answers a form's questions in the chat, unmeasured, and then posts its page with them."""

    def __init__(self, cluster: Cluster, size: Size, browsers: dict[Role, WebClient]) -> None:
        super().__init__(cluster, size)
        self._browsers = browsers
        self._cookies = {role: httpx.Cookies(browsers[role].client.cookies) for role in browsers}
        self._page = ""

    def play(self, script: Script) -> AsyncIterator[tuple[str, Cost]]:
        """Begin signed in, even if an earlier script has signed out."""
        self._browsers[script.role].client.cookies = self._cookies[script.role]
        self._page = ""
        return super().play(script)

    def _list_shown_data(self) -> list[str]:
        return super()._list_shown_data() or list(map(unescape, _BUTTON.findall(self._page)))

    async def _run_workers(self, step: Step, *, is_last: bool) -> None:
        """Only read a file. The jobs and deliveries are those that the chat has measured."""
        if isinstance(step, Upload | Paste):
            await super()._run_workers(step, is_last=is_last)

    async def _list_inputs(
        self, role: Role, step: Step, following: Step | None
    ) -> AsyncIterator[tuple[str, Input]]:
        browser = self._browsers[role]
        step = await self._resolve(role, step)
        if isinstance(step, Page):
            yield "", partial(self._open, browser, step.path)
        elif not _is_form_input(step):
            yield "", await self._prepare_press(role, step)
        elif _is_form_input(following) and not isinstance(step, LongText):
            await self._answer_in_chat(role, step)
        elif isinstance(step, StepCallback):
            if isinstance(step, SubmitForm):
                yield " (review)", await self._prepare_post(role, None)
            if await self._find_draft(role):  # a form without a review is sent by its post
                yield "", await self._prepare_press(role, await self._resolve(role, step))
        else:
            yield "", await self._prepare_post(role, step)

    async def _answer_in_chat(self, role: Role, step: Step) -> None:
        draft = await self._find_draft(role)
        if draft and not await self._is_open_in_chat(role):
            await self._do_in_chat(role, ResumeForm(draft.subject, draft.form))
        await self._do_in_chat(role, step)

    async def _is_open_in_chat(self, role: Role) -> bool:
        person_id = self._cluster.person_ids[role]
        return bool(await self._cluster.app.database.read(lambda s: s.drafts.find_open(person_id)))

    async def _prepare_press(self, role: Role, callback: Callback) -> Input:
        browser = self._browsers[role]
        if self._cluster.app.context.routes[type(callback)].is_read_only:
            path = to_path(self._codec, self._codec.encode(callback))
            return partial(self._open, browser, path)
        await browser.opens("/help")  # for a new token: an equal post counts only once
        [token, *_] = _PAGE_TOKEN.findall(browser.html)
        data = await self._cluster.button_data(role.value, callback)
        return partial(self._post, browser, "/press", {"page": token, "data": data})

    async def _prepare_post(self, role: Role, step: Step | None) -> Input:
        """Prepare the post of the draft's page, with the step in its present question's field."""
        browser, draft = self._browsers[role], await self._find_draft(role)
        if draft is None:
            raise NotReachedError("no form is open")
        path = form_path(draft.form, draft.subject)
        await browser.opens(path)
        form = next((each for each in browser.forms if "/forms/" in each.action), None)
        if form is None:  # the page is the review already
            return partial(self._open, browser, path)
        fields, files = dict(form.fields), None
        if isinstance(step, Upload):
            files = {f"{draft.step}-file": (step.name, step.make_content(self._size))}
        elif step is not None:
            fields[draft.step] = self._to_text(step)
        return partial(self._post, browser, form.action, fields, files)

    async def _open(self, browser: WebClient, path: str) -> None:
        await self._finish_loading(browser, await browser.client.get(path))

    async def _post(
        self, browser: WebClient, path: str, fields: dict[str, str], files: object = None
    ) -> None:
        await self._finish_loading(
            browser, await browser.client.post(path, data=fields, files=files)
        )

    async def _finish_loading(self, browser: WebClient, response: httpx.Response) -> None:
        """Fetch the page's charts, and the file that it has generated."""
        # The page after an accepted press may be refused, such as that of what it has removed.
        if response.is_server_error or (response.is_error and not response.history):
            raise NotReachedError(f"status {response.status_code} at {response.url.path}")
        if not response.headers["content-type"].startswith("text/html"):
            return
        self._page = response.text
        paths = _CHART.findall(response.text)
        if not await find_saved_file(browser, response):
            file_path = GENERATED_FILE_PATH + response.url.path
            paths += [file_path] if f'"{file_path}"' in response.text else []
        for path in paths:
            await browser.client.get(unescape(path))


def _identify(button: Callback | None) -> tuple[type, list[int]]:
    """Return a button's class and the ids of its records."""
    fields = vars(button) if button else {}
    return type(button), [value for name, value in fields.items() if name.endswith("_id")]


def _is_form_input(step: Step | None) -> bool:
    return step is SubmitForm or isinstance(step, Typed | Upload | StepCallback)
