"""The steps of the smoke test in Telegram, made with the code that the bot itself uses."""

from __future__ import annotations

import asyncio
import re
import secrets
from base64 import b64decode
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, date, datetime
from functools import partial
from time import perf_counter
from typing import Any, TypeVar, cast

from bot.app.admin.checks import load_app_context
from bot.app.admin.smoke_test.findings import Finding, StepFailedError
from bot.app.admin.smoke_test.operator_updates import OperatorUpdates
from bot.app.registry import list_commands
from bot.channels.telegram import failures
from bot.channels.telegram.client import BotApiClient
from bot.channels.telegram.request import FILES_NOT_SERVED, RAW_ENTITIES
from bot.channels.telegram.sender import TelegramSender
from bot.channels.telegram.startup import (
    UNAUTHORISED_HINT,
    BotProfile,
    find_webhook_fault,
)
from bot.config.settings import Settings
from bot.features.home.callbacks import ShowMenu
from bot.framework.feature import Command
from bot.framework.rendered import RenderedScreen
from bot.framework.screen import Button, Deadline, Heading, Markup, Screen, Text, screen
from bot.lib.charts.gantt import Gantt, GanttRow, Mark
from bot.lib.reports import chart_cache
from bot.lib.vocabulary.alphabet import SAMPLE_WORD
from bot.runtime.delivery.channel import PERMANENT_OUTCOMES, DeliveryError, SendFailure, SendOutcome
from bot.runtime.delivery.outbox import POST_IS_LOST
from bot.runtime.delivery.rate_limit import RateLimiter
from bot.runtime.inbound.events import ButtonPress, FileMessage, IncomingUpdate

T = TypeVar("T")

Step = tuple[str, Callable[[], Awaitable[str]], str | None]
"""A step's name, its method, and the name of the step that it depends on."""

LEFT_OUT = {
    "setWebhook, deleteWebhook": "they would change where Telegram sends the updates",
    "sendVoice, sendAudio, sendVideo, sendVideoNote": "they need a real recording",
}
"""The methods that the bot uses and the test never calls, with the reasons."""
FILE_NAME = f"{SAMPLE_WORD} № 1 — «test».txt"
FILE_MEGABYTES = 5
WEBP_PICTURE = b64decode("UklGRi4AAABXRUJQVlA4TCIAAAAv/8F/AAdQsqIUuf8BgUCyv/cMRfQ/4z//+c9//vOf//wf")
"""A blue square of 512 pixels, which is the size of a sticker."""
UNKNOWN_CHAT_ID = 2**40 - 1
"""The highest possible id of a user."""
FORMATTING_SAMPLE = (
    "<b>b</b> <i>i</i> <u>u</u> <s>s</s> <code>code</code> "
    '<a href="https://telegram.org/">link</a>\n'
    "<blockquote expandable>&lt;&amp;&gt;\n2\n3\n4\n5\n6</blockquote>"
)
EXPECTED_ENTITIES = frozenset(
    {
        "bold",
        "italic",
        "underline",
        "strikethrough",
        "code",
        "text_link",
        "expandable_blockquote",
        "date_time",
    }
)
REPORT_HINT = "send the output with --json to the developers"
GROUP_HINT = "check CHAT_ID, add the bot to that group and let it post"
_NO_RIGHT_TO_POST = re.compile("rights|topic_closed|write_forbidden", re.IGNORECASE)


class _StrictSender(TelegramSender):
    """A sender that fails where the bot would fall back to plain text or leave out a file."""

    last_response: Any = None
    _last_failure: SendFailure | None = None

    async def call_api(self, call: Callable[[BotApiClient], Awaitable[T]]) -> T:
        try:
            response = await super().call_api(call)
        except DeliveryError as error:
            self._last_failure = error.failure
            if error.failure.outcome is not SendOutcome.REJECTED:
                raise
            detail = error.failure.detail
            remedy = GROUP_HINT if _NO_RIGHT_TO_POST.search(detail) else REPORT_HINT
            message = f"rejected ({detail}); {remedy}"
            raise StepFailedError(message) from None
        self.last_response = response
        return response

    async def catch_failure(self, call: Awaitable[object]) -> SendFailure | None:
        """Await a method of this sender, and return its failure, even one that it ignores."""
        self._last_failure = None
        with suppress(DeliveryError, StepFailedError):
            await call
        return self._last_failure


class TelegramTest:
    """The steps of the test in one Telegram chat.

    Each step returns what it has seen, or raises DeliveryError or StepFailedError.
    """

    def __init__(
        self,
        settings: Settings,
        chat_id: int | None,
        client: BotApiClient,
        prompt: Callable[[str], None],
    ) -> None:
        """Prepare the test. Without `chat_id`, it asks the operator to press Start."""
        self._settings = settings
        self._is_interactive = chat_id is None
        self._chat_id = chat_id or 0
        self._is_private = self._chat_id >= 0
        self._prompt = prompt
        self._limiter = RateLimiter(settings.messages_per_second)
        self._sender = _StrictSender(client, self._limiter)
        self._updates = OperatorUpdates(self._sender)
        self._app = load_app_context(settings)
        self._title = replace(self._render(screen(Text("smoke-test-title"))), is_silent=True)
        self._file_content = secrets.token_hex(FILE_MEGABYTES * 2**20 // 2).encode()
        self._bot_link = ""
        self._has_webhook = False
        self._message_id = 0
        self._file_id = ""
        self.names: list[str | None] = [self._app.cluster_name]
        """The names that the test has learnt, which a public report must not have."""

    def _list_steps(self) -> list[Step]:
        steps: list[Step] = [
            ("token", self._check_token, None),
            ("webhook", self._check_webhook, "token"),
            ("answer to an unknown press", self._answer_unknown_press, "token"),
            ("unknown chat", self._write_to_unknown_chat, "token"),
        ]
        if self._is_interactive:
            steps.append(("start", self._receive_start, "webhook"))
            steps.append(("chat", self._show_upload_status, "start"))
        else:
            steps.append(("chat", self._show_upload_status, "token"))
        return [
            *steps,
            ("group", self._check_group, "chat"),
            ("formatted text", self._send_formatted_text, "chat"),
            ("delete", self._delete_message, "formatted text"),
            ("edit of a deleted message", self._edit_deleted_message, "delete"),
            ("second delete", self._delete_again, "delete"),
            ("photo", self._send_photo, "chat"),
            ("file upload", self._upload_file, "chat"),
            ("caption edit", self._edit_caption, "file upload"),
            ("edit of a file's text", self._edit_text_of_file, "file upload"),
            ("file download", self._download_file, "file upload"),
            ("album", self._send_album, "file upload"),
            ("WebP", self._send_webp, "chat"),
            ("buttons", self._send_buttons, "chat"),
            ("edit", self._edit_message, "buttons"),
            ("same edit twice", self._repeat_edit, "edit"),
            ("press", self._receive_press, "start"),
            ("received file", self._receive_file, "press"),
            ("updates", self._updates.confirm_own, "start"),
            ("profile", self._publish_profile, "start"),  # last: its rate limit can last hours
        ]

    async def run(self) -> list[Finding]:
        """Run the steps in order, skipping those that depend on a step that has not passed."""
        findings = []
        passed: set[str] = set()
        for name, step, needed_step in self._list_steps():
            if needed_step is not None and needed_step not in passed:
                continue
            try:
                findings.append(Finding(name, await step()))
                passed.add(name)
            except DeliveryError as error:
                findings.append(Finding(name, self._explain(error.failure), is_well=False))
                if error.failure.retry_after or error.failure.outcome is SendOutcome.CONFLICT:
                    break  # the other steps would only wait, or disturb the other program
            except StepFailedError as error:
                findings.append(Finding(name, str(error), is_well=False))
        return findings

    def _explain(self, failure: SendFailure) -> str:
        if failure.outcome is SendOutcome.UNAUTHORISED:
            return UNAUTHORISED_HINT
        if failure.detail == FILES_NOT_SERVED:
            return FILES_NOT_SERVED
        if failure.retry_after:
            remedy = f"try again in {failure.retry_after:.0f} seconds"
        elif failure.outcome is SendOutcome.CONFLICT:
            remedy = "another program uses this token: stop it, or give CHAT_ID"
        elif failure.new_chat_id:
            remedy = f"the group has a new id: use {failure.new_chat_id}"
        elif failure.outcome is not SendOutcome.RECIPIENT_GONE:
            has_proxy = self._settings.proxy_url.get_secret_value()
            proxy = "PROXY_URL" if has_proxy else "set PROXY_URL if Telegram is blocked here"
            remedy = f"check the network and TELEGRAM_API_URL, and {proxy}"
        elif not self._is_private:
            remedy = GROUP_HINT
        elif failure.reason == "blocked":
            remedy = f"open {self._bot_link} and unblock the bot"
        else:
            remedy = f"check that CHAT_ID is your user id, open {self._bot_link} and press Start"
        return f"{failure.detail}; {remedy}"

    def _render(self, content: Screen) -> RenderedScreen:
        return self._app.renderer.render(content, self._app.default_language).as_permanent()

    async def _send(self, rendered: RenderedScreen) -> None:
        await self._limiter.acquire_reply_slot(self._chat_id)
        self._message_id = await self._sender.send(self._chat_id, rendered)
        chat = self._sender.last_response.chat
        self.names += [chat.title, chat.first_name, chat.last_name, chat.username]

    async def _send_file(self, name: str, content: bytes) -> float:
        """Upload a file, and return the seconds that it took."""
        await self._limiter.acquire_reply_slot(self._chat_id)
        started_at = perf_counter()
        self._message_id = await self._sender.send_file(
            self._chat_id, self._title, name=name, content=content
        )
        return perf_counter() - started_at

    async def _check_token(self) -> str:
        me = await self._sender.call_api(lambda client: client.get_me())
        self._bot_link = f"https://t.me/{me.username}"
        self.names += [me.username, me.first_name]
        return f"accepted; the bot is {self._bot_link}"

    async def _check_webhook(self) -> str:
        info = await self._sender.call_api(lambda client: client.get_webhook_info())
        self._has_webhook = bool(info.url)
        if not info.url:
            if self._settings.webhook_url:
                return "none yet; the bot sets it at its start, so run veche check after that"
            return "none; long polling"
        if fault := find_webhook_fault(info, self._settings.webhook_url):
            raise StepFailedError(fault)
        return f"set to WEBHOOK_URL; {info.pending_update_count} updates are waiting"

    async def _show_upload_status(self) -> str:
        await self._sender.show_upload_status(self._chat_id)
        return "the bot may write to it"

    async def _check_group(self) -> str:
        me = await self._sender.call_api(lambda client: client.get_me())
        if self._is_private:
            if not me.can_join_groups:
                return (
                    "the bot cannot be added to groups; to allow it, use BotFather's /setjoingroups"
                )
            return "the bot can be added to groups; to test one, give its id as CHAT_ID"
        is_admin = await self._sender.is_admin(self._chat_id, me.id)
        if is_admin is None:
            raise StepFailedError("Telegram did not list its administrators; try again")
        if is_admin or me.can_read_all_group_messages:
            return "Telegram gives the bot every message there; it drops all but its commands"
        return "the bot is an ordinary member; Telegram gives it only what is addressed to it"

    async def _send_formatted_text(self) -> str:
        text = Text.of("smoke-test-formatting", sample=Markup(FORMATTING_SAMPLE))
        date = Text.of("smoke-test-date", at=Deadline(datetime.now(UTC)))
        await self._send(self._render(screen(Heading(Text("smoke-test-title")), text, date)))
        arrived = {entity["type"] for entity in self._sender.last_response.api_kwargs[RAW_ENTITIES]}
        if missing := sorted(EXPECTED_ENTITIES - arrived):
            raise StepFailedError(f"it arrived without {', '.join(missing)}; {REPORT_HINT}")
        return "it arrived with its styles, a link, a folded quotation and a date"

    async def _delete_message(self) -> str:
        await self._send(self._title)
        await self._sender.delete_or_replace(self._chat_id, self._message_id, RenderedScreen(""))
        return "a message was deleted"

    async def _send_photo(self) -> str:
        chart = _sample_chart(self._app.in_default_language(Text("smoke-test-title")))
        png = await asyncio.wrap_future(chart_cache.charts.request(chart).png)
        if png is None:
            raise StepFailedError("the chart could not be drawn; check free memory and try again")
        await self._send_file("chart.png", png)
        return "a chart was drawn and sent"

    async def _upload_file(self) -> str:
        seconds = await self._send_file(FILE_NAME, self._file_content)
        document = self._sender.last_response.document
        self._file_id = document.file_id
        speed = 8 * FILE_MEGABYTES / seconds
        return (
            f"{FILE_MEGABYTES} MB in {seconds:.1f} s ({speed:.1f} Mbit/s); "
            f'"{FILE_NAME}" arrived as "{document.file_name}"'
        )

    async def _edit_caption(self) -> str:
        caption = self._render(screen(Text("smoke-test-file")))
        with_file = replace(caption, document=f"document:{self._file_id}")
        await self._sender.edit_text_or_caption(self._chat_id, self._message_id, with_file)
        return "changed"

    async def _download_file(self) -> str:
        if await self._sender.download_file(f"document:{self._file_id}") != self._file_content:
            raise StepFailedError(
                "the file came back changed; check PROXY_URL and TELEGRAM_API_URL"
            )
        return "the same bytes came back"

    async def _send_album(self) -> str:
        text = self._render(screen(Text("smoke-test-album")))
        reference = f"document:{self._file_id}"
        await self._send(replace(text, document=f"{reference} {reference}"))
        return "the file was sent twice more by its id"

    async def _send_webp(self) -> str:
        await self._send_file("picture.webp", WEBP_PICTURE)
        if self._sender.last_response.document is None:
            raise StepFailedError(f"it did not arrive as a document; {REPORT_HINT}")
        return "it arrived as a document, not as a sticker"

    def _button_screen(self, text: Text, *, with_links: bool) -> RenderedScreen:
        menu = Button(Text("smoke-test-menu-button"), ShowMenu())
        if not self._is_private:  # the menu is personal, so it opens in the private chat
            menu = Button(menu.label, url=f"{self._bot_link}?start")
        buttons = [menu.as_primary()]
        if with_links:
            buttons.append(
                Button(Text("smoke-test-link-button"), url=self._bot_link).as_confirmation()
            )
        return self._render(screen(text, buttons=buttons))

    async def _send_buttons(self) -> str:
        await self._send(self._button_screen(Text("smoke-test-title"), with_links=True))
        styles = set()
        for row in self._sender.last_response.reply_markup.inline_keyboard:
            styles |= {button.style for button in row}
        if styles != {"primary", "danger"}:
            raise StepFailedError(f"they came back without their colours; {REPORT_HINT}")
        return "a blue one and a red one were sent"

    async def _edit_message(self) -> str:
        text = Text("smoke-test-buttons")
        without_links = self._button_screen(text, with_links=False)
        await self._sender.edit_text(self._chat_id, self._message_id, without_links)
        with_links = self._button_screen(text, with_links=True)
        await self._sender.replace_buttons(self._chat_id, self._message_id, with_links)
        return "text and buttons changed"

    # Refusals. The bot tells them apart by Telegram's words, which the Bot API does not document.

    async def _expect_refusal(
        self, call: Awaitable[object], is_recognised: Callable[[SendFailure], object], meaning: str
    ) -> str:
        """Make a call that must be refused; return Telegram's words and how the bot reads them."""
        failure = await self._sender.catch_failure(call)
        if failure is None:
            raise StepFailedError(f"Telegram did not refuse it; {REPORT_HINT}")
        if failure.outcome not in {SendOutcome.DONE, *PERMANENT_OUTCOMES}:
            raise DeliveryError(failure)
        words = f'"{failure.detail}" is classified as {failure.outcome}'
        if not is_recognised(failure):
            raise StepFailedError(f"{words}, but should mean that {meaning}; {REPORT_HINT}")
        return f"{words}: {meaning}"

    async def _answer_unknown_press(self) -> str:
        return await self._expect_refusal(
            self._sender.answer_callback("1"),
            lambda failure: failure.outcome is SendOutcome.DONE,
            "it is too late to answer",
        )

    async def _write_to_unknown_chat(self) -> str:
        return await self._expect_refusal(
            self._sender.send(UNKNOWN_CHAT_ID, self._title),
            lambda failure: failure.outcome is SendOutcome.RECIPIENT_GONE,
            "the address does not work",
        )

    async def _edit_deleted_message(self) -> str:
        return await self._expect_refusal(
            self._sender.edit_text(self._chat_id, self._message_id, self._title),
            lambda failure: POST_IS_LOST.search(failure.detail),
            "the message is gone",
        )

    async def _delete_again(self) -> str:
        return await self._expect_refusal(
            self._sender.delete_or_replace(self._chat_id, self._message_id, RenderedScreen("")),
            failures.is_already_deleted,
            "the message is gone",
        )

    async def _edit_text_of_file(self) -> str:
        return await self._expect_refusal(
            self._sender.edit_text(self._chat_id, self._message_id, self._title),
            failures.is_text_caption_mismatch,
            "the caption must be edited instead",
        )

    async def _repeat_edit(self) -> str:
        same = self._button_screen(Text("smoke-test-buttons"), with_links=True)
        return await self._expect_refusal(
            self._sender.edit_text(self._chat_id, self._message_id, same),
            lambda failure: failure.outcome is SendOutcome.DONE,
            "there is nothing to change",
        )

    # Steps that need the bot to be stopped.

    async def _receive_start(self) -> str:
        """Learn the operator's chat by a secret code, since anybody can press Start."""
        if self._has_webhook:
            raise StepFailedError(
                "updates go to the webhook, which the test leaves alone; "
                "give your Telegram user id as CHAT_ID to test sending"
            )
        start = Command("start", secrets.token_hex(8))
        self._prompt(f"Open {self._bot_link}?start={start.payload} and press Start now.")
        incoming = await self._updates.wait_for(lambda incoming: incoming.event == start)
        self._chat_id = incoming.chat_id
        self.names.append(incoming.sender.name)
        self._prompt("Sending the test messages. Stay in the chat.")
        return f"received; your Telegram user id is {self._chat_id}"

    async def _receive_press(self) -> str:
        def is_our_press(incoming: IncomingUpdate) -> bool:
            return (
                incoming.chat_id == self._chat_id
                and isinstance(incoming.event, ButtonPress)
                and incoming.event.message_id == self._message_id
            )

        button = Button(Text("smoke-test-press-button"), ShowMenu())
        await self._send(self._render(screen(Text("smoke-test-press"), buttons=[button])))
        self._prompt("Press the button under the last message.")
        incoming = await self._updates.wait_for(is_our_press)
        press = cast("ButtonPress", incoming.event)
        answer = self._app.in_default_language(Text("smoke-test-pressed"))
        if not await self._sender.answer_callback(press.query_id, answer):
            raise StepFailedError("it was answered too late; check the network, and try again")
        return "received and answered"

    async def _receive_file(self) -> str:
        def is_our_file(incoming: IncomingUpdate) -> bool:
            return incoming.chat_id == self._chat_id and isinstance(incoming.event, FileMessage)

        request = self._render(screen(Text("smoke-test-send-file")))
        await self._sender.edit_text(self._chat_id, self._message_id, request)
        self._prompt("Send the bot one small file or photo.")
        incoming = await self._updates.wait_for(is_our_file)
        file = cast("FileMessage", incoming.event)
        content = await self._sender.download_file(file.reference)
        await self._send(self._render(screen(Text("smoke-test-done"))))
        return f"{len(content) / 1024:,.1f} KB downloaded"

    async def _publish_profile(self) -> str:
        await BotProfile(self._sender, self._app, partial(list_commands, self._app)).publish()
        return "commands, descriptions and the menu button were read, and set as at a start"


def _sample_chart(title: str) -> Gantt[str]:
    """Return a road map of one milestone."""
    day = date(2026, 3, 2).toordinal()
    row = GanttRow(
        number=1,
        title=title,
        phase="Veche",
        start=day - 30,
        day=day,
        day_text="",
        mark=Mark.DONE,
        state="Telegram",
    )
    return Gantt(
        alt_text=title,
        rows=(row,),
        today=day,
        today_text="",
        title_header="",
        day_header="",
        month_names="I,II,III,IV,V,VI,VII,VIII,IX,X,XI,XII",
        quarter_names="I,II,III,IV",
        bar_note="",
    )
