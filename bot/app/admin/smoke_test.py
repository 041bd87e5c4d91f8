"""Tries the Bot API calls and the mail servers that the bot depends on.

Opens neither the database nor the data folder, and is safe while the bot is running.
"""

from __future__ import annotations

import asyncio
import re
import secrets
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from string import ascii_lowercase
from typing import Any, TypeVar

from bot.app.admin.checks import load_app_context, probe_email
from bot.channels.email.frame import Frame
from bot.channels.email.imap import IMAP_ERRORS, ImapClient
from bot.channels.email.mime import split_sender
from bot.channels.email.rendering import Attachment, render_email
from bot.channels.email.smtp import SmtpClient
from bot.channels.telegram.client import BotApiClient, create_configured_client
from bot.channels.telegram.sender import TelegramSender
from bot.channels.telegram.startup import DEFAULT_MENU_SCOPE, UNAUTHORISED_HINT, find_webhook_fault
from bot.config.logs import Redactor, list_secret_values
from bot.config.settings import Settings
from bot.features.cooperation.map_by_roles import make_wording
from bot.features.home.callbacks import ShowMenu
from bot.framework.rendered import RenderedScreen
from bot.framework.screen import Button, Heading, Markup, Screen, Text, Value, screen
from bot.lib.address import EMAIL, Address
from bot.lib.charts.cluster_map.chart import ClusterMap
from bot.lib.charts.cluster_map.models import Member, Role, Stage, Strength, Supply
from bot.lib.reports import chart_cache
from bot.lib.vocabulary.alphabet import SAMPLE_WORD
from bot.runtime.delivery.channel import DeliveryError, SendFailure, SendOutcome
from bot.runtime.delivery.rate_limit import RateLimiter

T = TypeVar("T")

STEP_TIMEOUT_SECONDS = 30
MAIL_POLL_SECONDS = 2
MAIL_POLLS = 15
FILE_NAME = f"{SAMPLE_WORD} test.txt"
FILE_CONTENT = f"{SAMPLE_WORD}. Test.\n".encode() * 3000
FORMATTING_SAMPLE = (
    "<b>b</b> <i>i</i> <u>u</u> <s>s</s> <code>code</code> "
    '<a href="https://telegram.org/">link</a>\n<blockquote>&lt;&amp;&gt;</blockquote>'
)
NOT_CHECKED = (
    "Not checked, because it would disturb a running bot: receiving updates, and setting the "
    "webhook, the command menu and the description. To check them, start the bot, press the menu "
    "button in the test message and send /help."
)
REPORT_HINT = "send this output to the developers"
GROUP_HINT = "check CHAT_ID, add the bot to that group and let it post"
_NO_RIGHT_TO_POST = re.compile("rights|topic_closed|write_forbidden", re.IGNORECASE)


class StepFailedError(Exception):
    """A step of the test has failed. The message states the problem and its remedy."""


@dataclass(frozen=True)
class Finding:
    """The result of one step of the test. Field names appear in `--json` output."""

    name: str
    words: str
    """The English message for the operator."""
    is_well: bool = True
    """False if the step failed."""


async def run_smoke_test(settings: Settings, chat_id: int | None) -> list[Finding]:
    """Write to the chat, if there is a bot token, and to MAIL_FROM, if email is set up.

    The words of a failed finding end with a remedy, and contain no secret.
    """
    findings = []
    if settings.has_bot_token and chat_id is not None:
        client = create_configured_client(settings)
        limiter = RateLimiter(settings.messages_per_second)
        try:
            findings += await _TelegramTest(settings, chat_id, client, limiter).run()
        finally:
            await client.close_connections()
    if settings.has_email:
        problems = await probe_email(settings)
        for problem in problems:
            findings.append(Finding(problem.code, problem.describe(), is_well=False))
        if not problems:
            findings.append(await _send_and_find_email(settings))
    redact = Redactor(list_secret_values(settings))
    return [replace(finding, words=redact(finding.words)) for finding in findings]


class _StrictSender(TelegramSender):
    """A sender that fails where the bot would fall back to plain text or leave out a file."""

    last_response: Any = None

    async def call_api(self, call: Callable[[BotApiClient], Awaitable[T]]) -> T:
        try:
            response = await super().call_api(call)
        except DeliveryError as error:
            if error.failure.outcome is not SendOutcome.REJECTED:
                raise
            detail = error.failure.detail
            remedy = GROUP_HINT if _NO_RIGHT_TO_POST.search(detail) else REPORT_HINT
            message = f"rejected ({detail}); {remedy}"
            raise StepFailedError(message) from None
        self.last_response = response
        return response


class _TelegramTest:
    """The steps of the test in one Telegram chat.

    Each step returns what it has seen, or raises DeliveryError or StepFailedError.
    """

    def __init__(
        self, settings: Settings, chat_id: int, client: BotApiClient, limiter: RateLimiter
    ) -> None:
        self._settings = settings
        self._chat_id = chat_id
        self._is_private = chat_id > 0
        self._limiter = limiter
        self._sender = _StrictSender(client, limiter)
        self._app = load_app_context(settings)
        self._bot_link = ""
        self._message_id = 0
        self._file_id = ""

    async def run(self) -> list[Finding]:
        """Run the steps in order, skipping those that depend on a step that has not passed."""
        # A step's name, its method, and the name of the step that it depends on.
        steps: list[tuple[str, Callable[[], Awaitable[str]], str | None]] = [
            ("token", self._check_token, None),
            ("webhook", self._check_webhook, "token"),
            ("command menu", self._read_command_menu, "token"),
            ("button answer", self._answer_button, "token"),
            ("chat", self._show_upload_status, "token"),
            ("group", self._check_group, "chat"),
            ("formatted text", self._send_formatted_text, "chat"),
            ("delete", self._delete_message, "formatted text"),
            ("photo", self._send_photo, "chat"),
            ("file upload", self._upload_file, "chat"),
            ("caption edit", self._edit_caption, "file upload"),
            ("file download", self._download_file, "file upload"),
            ("album", self._send_album, "file upload"),
            ("buttons", self._send_buttons, "chat"),
            ("edit", self._edit_message, "buttons"),
        ]
        findings = []
        passed: set[str] = set()
        for name, step, needed_step in steps:
            if needed_step is not None and needed_step not in passed:
                continue
            try:
                async with asyncio.timeout(STEP_TIMEOUT_SECONDS):
                    findings.append(Finding(name, await step()))
                passed.add(name)
            except DeliveryError as error:
                findings.append(Finding(name, self._explain(error.failure), is_well=False))
                if error.failure.retry_after:  # the other steps would only wait and time out
                    break
            except TimeoutError:
                timed_out = SendFailure(SendOutcome.MAYBE_SENT, detail="timed out")
                findings.append(Finding(name, self._explain(timed_out), is_well=False))
            except StepFailedError as error:
                findings.append(Finding(name, str(error), is_well=False))
        return findings

    def _explain(self, failure: SendFailure) -> str:
        if failure.outcome is SendOutcome.UNAUTHORISED:
            return UNAUTHORISED_HINT
        if failure.retry_after:
            remedy = f"try again in {failure.retry_after:.0f} seconds"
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

    async def _send_file(self, name: str, content: bytes) -> None:
        await self._limiter.acquire_reply_slot(self._chat_id)
        caption = self._render(screen(Text("smoke-test-title")))
        self._message_id = await self._sender.send_file(
            self._chat_id, caption, name=name, content=content
        )

    async def _check_token(self) -> str:
        me = await self._sender.call_api(lambda client: client.get_me())
        self._bot_link = f"https://t.me/{me.username}"
        return f"accepted; the bot is {self._bot_link}"

    async def _check_webhook(self) -> str:
        info = await self._sender.call_api(lambda client: client.get_webhook_info())
        if not info.url:
            if self._settings.webhook_url:
                return "none yet; the bot sets it at its start"
            return "none; long polling"
        if fault := find_webhook_fault(info, self._settings.webhook_url):
            raise StepFailedError(fault)
        return f"set to WEBHOOK_URL; {info.pending_update_count} updates are waiting"

    async def _read_command_menu(self) -> str:
        menu = await self._sender.call_api(
            lambda client: client.get_my_commands(DEFAULT_MENU_SCOPE)
        )
        if not menu:
            return "empty; the bot sets it at its start"
        return f"{len(menu)} commands"

    async def _answer_button(self) -> str:
        await self._sender.answer_callback("1")
        return "the call reaches Telegram; no button was really pressed"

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
        member = await self._sender.call_api(
            lambda client: client.get_chat_member(self._chat_id, me.id)
        )
        if member.status == member.ADMINISTRATOR or me.can_read_all_group_messages:
            return "Telegram gives the bot every message there; it drops all but its commands"
        return "the bot is an ordinary member; Telegram gives it only what is addressed to it"

    async def _send_formatted_text(self) -> str:
        text = Text.of("smoke-test-formatting", sample=Markup(FORMATTING_SAMPLE))
        await self._send(self._render(screen(Heading(Text("smoke-test-title")), text)))
        if not self._sender.last_response.entities:
            raise StepFailedError(f"it arrived without its formatting; {REPORT_HINT}")
        return "sent"

    async def _delete_message(self) -> str:
        await self._send(self._render(screen(Text("smoke-test-title"))))
        await self._sender.delete_or_replace(self._chat_id, self._message_id, RenderedScreen(""))
        return "a message was deleted"

    async def _send_photo(self) -> str:
        title = Text("smoke-test-title")
        role: Role[Value] = Role(title, (Member(1, "Veche"), Member(2, "Telegram")))
        sample: ClusterMap[Value] = ClusterMap(
            title,
            (Stage("", (role,)),),
            (Supply(1, 2, Strength.ACTIVE),),
            make_wording(planned_count=0, shows_contracts=False),
        )
        chart = sample.translate(
            lambda label: self._app.in_default_language(Text.of("as-is", text=label))
        )
        png = await asyncio.wrap_future(chart_cache.charts.request(chart).png)
        if png is None:
            raise StepFailedError("the chart could not be drawn; check free memory and try again")
        await self._send_file("chart.png", png)
        return "a chart was drawn and sent"

    async def _upload_file(self) -> str:
        await self._send_file(FILE_NAME, FILE_CONTENT)
        self._file_id = self._sender.last_response.document.file_id
        return f"{len(FILE_CONTENT)} bytes sent"

    async def _edit_caption(self) -> str:
        caption = self._render(screen(Text("smoke-test-file")))
        with_file = replace(caption, document=f"document:{self._file_id}")
        await self._sender.edit_text_or_caption(self._chat_id, self._message_id, with_file)
        return "changed"

    async def _download_file(self) -> str:
        if await self._sender.download_file(f"document:{self._file_id}") != FILE_CONTENT:
            raise StepFailedError(
                "the file came back changed; check PROXY_URL and TELEGRAM_API_URL"
            )
        return "the same bytes came back"

    async def _send_album(self) -> str:
        text = self._render(screen(Text("smoke-test-album")))
        reference = f"document:{self._file_id}"
        await self._send(replace(text, document=f"{reference} {reference}"))
        return "the file was sent twice more by its id"

    def _button_screen(self, text: Text, *, with_links: bool) -> RenderedScreen:
        menu = Button(Text("smoke-test-menu-button"), ShowMenu())
        if not self._is_private:  # the menu is personal, so it opens in the private chat
            menu = Button(menu.label, url=f"{self._bot_link}?start")
        buttons = [menu]
        if with_links:
            buttons.append(Button(Text("smoke-test-link-button"), url=self._bot_link))
        return self._render(screen(text, buttons=buttons))

    async def _send_buttons(self) -> str:
        await self._send(self._button_screen(Text("smoke-test-title"), with_links=True))
        return "sent"

    async def _edit_message(self) -> str:
        text = Text("smoke-test-buttons")
        without_links = self._button_screen(text, with_links=False)
        await self._sender.edit_text(self._chat_id, self._message_id, without_links)
        with_links = self._button_screen(text, with_links=True)
        await self._sender.replace_buttons(self._chat_id, self._message_id, with_links)
        return "text and buttons changed"


async def _send_and_find_email(settings: Settings) -> Finding:
    """Write to the cluster's own address and, if there is a mailbox, wait for the email there."""
    name = "mail round trip"
    app = load_app_context(settings)
    _, address = split_sender(settings.mail_from)
    content = screen(Heading(Text("smoke-test-title")), Text("smoke-test-email"))
    mark = "".join(secrets.choice(ascii_lowercase) for _ in range(12))  # digits could form a code
    rendered = app.renderer.render_message(content, app.default_language)
    email = replace(
        render_email(rendered, Frame.of_cluster(app, app.default_language)),
        subject=f"Veche smoke test {mark}",
        attachments=(Attachment(FILE_NAME, FILE_CONTENT, "text/plain; charset=utf-8"),),
        is_auto_reply=True,
    )
    url = settings.mail_url.get_secret_value()
    smtp = SmtpClient(url, settings.mail_from, now=lambda: datetime.now(UTC))
    try:
        await smtp.send(Address(EMAIL, address), email)
        await smtp.close()
    except DeliveryError as error:
        problem = f"the server did not accept an email to {address} ({error.failure.detail})"
        remedy = "check that MAIL_FROM exists, and ask the mail provider why"
        return Finding(name, f"{problem}; {remedy}", is_well=False)
    if not settings.has_mailbox:
        return Finding(name, f"sent to {address}; without MAILBOX_URL, look for it there yourself")
    mailbox = ImapClient(settings.mailbox_url.get_secret_value())
    try:
        for _ in range(MAIL_POLLS):
            await asyncio.sleep(MAIL_POLL_SECONDS)
            if await mailbox.fetch_by_subject(email.subject):
                return Finding(name, f"an email to {address} arrived in the mailbox")
        problem = f"an email to {address} did not arrive in {MAIL_POLLS * MAIL_POLL_SECONDS} s"
    except IMAP_ERRORS as error:
        problem = f"the mailbox cannot be read ({type(error).__name__})"
    remedy = "check that MAILBOX_URL is the mailbox of MAIL_FROM, and look in its spam folder"
    return Finding(name, f"{problem}; {remedy}", is_well=False)
