"""The `smoke-test` command, over HTTP to the fake Telegram and with local mail servers."""

from __future__ import annotations

import ast
import asyncio
import json
import re
import sys
from functools import partial

import pytest
from pydantic import SecretStr
from telegram import Bot

from bot.app.admin.smoke_test import operator_updates, telegram_steps
from bot.app.admin.smoke_test import run as smoke_test
from bot.app.admin.smoke_test.findings import Finding
from bot.channels.email.parser import parse_email
from bot.config.data_dir import exclusive_lock
from bot.config.errors import FatalError
from bot.lib.reports import chart_cache, render_process
from bot.runtime.delivery.rate_limit import RateLimiter
from bot.sandbox.telegram.bot_api import create_bot_api_app
from bot.sandbox.telegram.fake import ALL_METHOD_NAMES
from bot.sandbox.telegram.faults import Fault
from tests.support.extended_telegram import ExtendedTelegram
from tests.support.fake_telegram import TOKEN, Clock
from tests.support.http_server import serve_asgi
from tests.support.imap_server import serve_imap
from tests.support.labels import ru
from tests.support.paths import ROOT
from tests.support.presses import press_label
from tests.support.smtp_server import SENDER, serve_smtp
from tests.support.stub_http_server import serve_stub
from tests.support.world import make_settings

CHAT_ID = 770077
STRANGER_ID = 880088
READ_ONLY_CALLS = {"getMe", "getWebhookInfo", "getFile"}
SENDING_CALLS = {"sendMessage", "sendPhoto", "sendDocument", "sendMediaGroup", "sendChatAction"}
EDITING_CALLS = {"editMessageText", "editMessageCaption", "editMessageReplyMarkup", "deleteMessage"}
ALL_CALLS = READ_ONLY_CALLS | SENDING_CALLS | EDITING_CALLS | {"answerCallbackQuery"}
REAL_CHARTS = chart_cache.ChartCache(render_process.render)

run_smoke_test = partial(smoke_test.run_smoke_test, prompt=pytest.fail, is_anonymous=False)


@pytest.fixture
def telegram(monkeypatch) -> ExtendedTelegram:
    """A fake with one user, whose clock moves when the sender waits."""
    clock = Clock()

    async def wait(seconds: float) -> None:
        clock.tick(seconds=seconds + 0.001)

    limiter = partial(RateLimiter, clock=lambda: clock.current_time.timestamp() % 86400, sleep=wait)
    monkeypatch.setattr(telegram_steps, "RateLimiter", limiter)
    monkeypatch.setattr(telegram_steps, "FILE_MEGABYTES", 1)
    monkeypatch.setattr(operator_updates, "REREAD_DELAY_SECONDS", 0)
    monkeypatch.setattr(chart_cache, "charts", REAL_CHARTS)
    fake = ExtendedTelegram(now=clock, token=TOKEN)
    fake.add_person("Olga", person_id=CHAT_ID)
    fake.start(CHAT_ID)
    return fake


@pytest.fixture
async def api_url(telegram):
    async with serve_asgi(create_bot_api_app(telegram)) as url:
        yield url


@pytest.fixture
def find_problems(api_url, tmp_path):
    """Run the test with other settings, if given; return {step: words} of the failures."""

    async def run(chat_id: int = CHAT_ID, **overrides: object) -> dict[str, str]:
        values = {"bot_token": SecretStr(TOKEN), "telegram_api_url": api_url} | overrides
        findings = await run_smoke_test(make_settings(tmp_path, **values), chat_id)
        assert TOKEN.partition(":")[2] not in repr(findings)
        return {finding.name: finding.words for finding in findings if not finding.is_well}

    return run


@pytest.mark.parametrize("language", ["ru", "en"])
async def test_every_call_is_made_and_nothing_of_a_running_bot_is_touched(
    telegram, find_problems, tmp_path, language
):
    assert await find_problems(default_language=language, public_url="https://example.org") == {}
    assert {call.method for call in telegram.log} == ALL_CALLS
    assert len(telegram.data.updates) == 1  # the Start that the bot has not fetched yet
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize("kind", ["group", "supergroup", "forum", "channel"])
async def test_group_is_tested_within_its_rate_limit(telegram, find_problems, kind):
    if kind == "channel":
        chat = telegram.add_channel("News", CHAT_ID)
        telegram.set_bot_status(CHAT_ID, chat.id, "administrator")
    else:
        chat = telegram.add_group("Cluster", [CHAT_ID], kind=kind)
    telegram.rate_limits.enabled = True
    assert await find_problems(chat.id) == {}
    assert {call.method for call in telegram.log} == ALL_CALLS | {"getChatAdministrators"}
    buttons = [
        button for row in telegram.history(CHAT_ID, chat.id)[-1]["buttons"] for button in row
    ]
    assert [button["url"].startswith("https://t.me/") for button in buttons] == [True, True]


async def test_group_that_cannot_be_posted_in(telegram, find_problems):
    kicked, muted, upgraded = (telegram.add_group("Cluster", [CHAT_ID]).id for _ in range(3))
    telegram.set_bot_status(CHAT_ID, kicked, "kicked")
    telegram.set_bot_status(CHAT_ID, muted, "restricted")
    closed = telegram.add_group("Cluster", [CHAT_ID], kind="forum").id
    telegram.close_topic(closed, None)
    remedies = {
        kicked: "add the bot",
        muted: "let it post",
        closed: "let it post",
        upgraded: f"use {telegram.upgrade_to_supergroup(upgraded).id}",
    }
    for chat_id, remedy in remedies.items():
        assert remedy in next(iter((await find_problems(chat_id)).values()))


@pytest.mark.parametrize("method", sorted(ALL_CALLS))
async def test_rejected_call_is_reported_although_the_bot_has_a_fallback(
    telegram, find_problems, method
):
    telegram.faults.add(Fault("400", method, description="Bad Request: can't parse entities"))
    [words] = (await find_problems()).values()
    assert "parse entities" in words
    assert words.endswith("to the developers")


async def test_wrong_token(find_problems):
    problems = await find_problems(bot_token=SecretStr("5000000:AAwrong-token"))
    assert list(problems) == ["token"]
    assert "BotFather" in problems["token"]
    assert "AAwrong" not in problems["token"]


async def test_chat_that_cannot_be_written_to(telegram, find_problems):
    telegram.add_person("Never started", person_id=78)
    telegram.block(CHAT_ID)
    remedies = {78: "press Start", 79: "check that CHAT_ID", CHAT_ID: "unblock", -5: "add the bot"}
    for chat_id, remedy in remedies.items():
        [(step, words)] = (await find_problems(chat_id)).items()
        assert step == "chat"
        assert remedy in words


async def test_no_network(find_problems):
    problems = await find_problems(telegram_api_url="http://127.0.0.1:9")
    assert "set PROXY_URL" in problems["token"]


async def test_calls_go_through_the_proxy_and_its_password_is_not_shown(telegram, find_problems):
    async with serve_stub() as proxy:
        proxy.queue_error(502, f"swordfish-1 cannot reach /bot{TOKEN}/getMe")
        url = proxy.url.replace("//", "//user:swordfish-1@")
        problems = await find_problems(proxy_url=SecretStr(url))
    assert (len(proxy.calls), len(telegram.log)) == (1, 0)
    assert problems["token"].endswith("and PROXY_URL")
    assert "swordfish" not in problems["token"]


async def test_rate_limit_says_how_long_to_wait(telegram, find_problems):
    telegram.faults.add(Fault("429", "getMe", retry_after=40))
    assert (await find_problems())["token"].endswith("try again in 40 seconds")


async def test_nothing_more_is_tried_after_a_rate_limit(telegram, find_problems):
    telegram.faults.add(Fault("429", "sendMessage", retry_after=40))
    assert list(await find_problems()) == ["unknown chat"]
    assert telegram.log[-1].method.lower() == "sendmessage"


async def test_foreign_or_failing_webhook_is_reported_and_left_alone(telegram, find_problems):
    webhook = telegram.data.webhook
    telegram.block(CHAT_ID)
    webhook.url, webhook.last_error_message = "http://127.0.0.1:9/secret", "Connection refused"
    assert "not WEBHOOK_URL" in (await find_problems())["webhook"]
    assert "cannot deliver updates (" in (await find_problems(webhook_url=webhook.url))["webhook"]
    assert telegram.data.webhook.url == "http://127.0.0.1:9/secret"


async def test_refusal_in_unknown_words_is_quoted_and_fails(telegram, find_problems):
    telegram.faults.add(Fault("400", "editMessageText", description="Bad Request: It is no more"))
    [(step, words)] = (await find_problems()).items()
    assert step == "edit of a deleted message"
    assert words.startswith('"It is no more" is classified as rejected, but should mean')


# With the bot stopped


def follow_prompt(telegram: ExtendedTelegram, prompt: str) -> None:
    if link := re.search(r"https://\S+", prompt):
        telegram.open_link(CHAT_ID, link[0])
    elif prompt.startswith("Press the button"):
        message_id = telegram.history(CHAT_ID, CHAT_ID)[-1]["message_id"]
        press_label(telegram, CHAT_ID, message_id, ru("smoke-test-press-button"))
    elif prompt.startswith("Send the bot"):
        telegram.send_file(CHAT_ID, "Passport.pdf", b"x" * 2048, mime="application/pdf")


@pytest.fixture
def run_whole_test(telegram, api_url, tmp_path):
    """Run the test without a chat id, as an operator who does what it asks."""
    telegram.data.updates.clear()
    telegram.add_person("Stranger", person_id=STRANGER_ID)
    as_asked = partial(follow_prompt, telegram)

    async def run(prompt=as_asked, **overrides: object) -> dict[str, Finding]:
        settings = make_settings(
            tmp_path, bot_token=SecretStr(TOKEN), telegram_api_url=api_url, **overrides
        )
        findings = await run_smoke_test(settings, None, prompt=prompt, is_anonymous=True)
        return {finding.name: finding for finding in findings}

    return run


def list_failed(findings: dict[str, Finding]) -> list[str]:
    return [name for name, finding in findings.items() if not finding.is_well]


def find_methods_of_the_product() -> set[str]:
    """Return the Bot API methods that are named in any module that deals with Telegram."""
    names = set()
    for path in (ROOT / "bot").rglob("*.py"):
        source = path.read_text()
        is_about_telegram = re.search(r"from (bot\.channels\.)?telegram|call_api", source)
        if is_about_telegram and not path.is_relative_to(ROOT / "bot" / "sandbox"):
            nodes = ast.walk(ast.parse(source))
            names |= {node.attr for node in nodes if isinstance(node, ast.Attribute)}
            names.update(re.findall(r'do_api_request[(,]\s*"(\w+)"', source))
    folded = {name.replace("_", "").lower() for name in names if hasattr(Bot, name)}
    return {ALL_METHOD_NAMES[name] for name in folded & ALL_METHOD_NAMES.keys()}


async def test_every_method_of_the_product_is_called_or_listed_as_left_out(
    telegram, run_whole_test, find_problems
):
    assert list_failed(await run_whole_test()) == []
    assert not telegram.data.updates, "the bot would answer the test's messages at its start"
    assert await find_problems(telegram.add_group("Cluster", [CHAT_ID]).id) == {}

    called = {call.method for call in telegram.log}
    left_out = set(", ".join(telegram_steps.LEFT_OUT).split(", "))
    assert find_methods_of_the_product() == called | left_out
    assert not called & left_out


@pytest.mark.parametrize("moment", ["Open", "Press the button", "Send the bot"])
async def test_stranger_who_is_quicker_gets_nothing_and_loses_nothing(
    telegram, run_whole_test, moment
):
    strangers_updates = set()

    def interfere(prompt: str) -> None:
        if prompt.startswith(moment):
            before = set(telegram.data.updates)
            telegram.start(STRANGER_ID)
            telegram.start(STRANGER_ID, "0" * 16)
            telegram.send_file(STRANGER_ID, "other.pdf", b"x", mime="application/pdf")
            strangers_updates.update(telegram.data.updates.keys() - before)
        follow_prompt(telegram, prompt)

    findings = await run_whole_test(interfere)

    assert list_failed(findings) == []
    assert findings["received file"].words.startswith("2.0 KB")
    assert len(telegram.history(STRANGER_ID, STRANGER_ID)) == 3
    assert strangers_updates <= telegram.data.updates.keys()


async def test_file_that_the_operator_sent_earlier_is_left_for_the_bot(telegram, run_whole_test):
    telegram.send_file(CHAT_ID, "minutes.pdf", b"x", mime="application/pdf")
    [update_id] = telegram.data.updates
    assert (await run_whole_test())["received file"].words.startswith("2.0 KB")
    assert update_id in telegram.data.updates


async def test_long_queue_is_not_dropped_to_reach_the_start(telegram, run_whole_test):
    for _ in range(100):
        telegram.say(STRANGER_ID, "Hello")
    assert "too many updates" in (await run_whole_test())["start"].words
    assert len(telegram.data.updates) == 101


async def test_start_that_never_comes(run_whole_test, monkeypatch):
    monkeypatch.setattr(operator_updates, "WAIT_SECONDS", 0)
    assert "did not come" in (await run_whole_test(lambda _prompt: None))["start"].words


async def test_running_bot_is_not_disturbed(telegram, run_whole_test, tmp_path):
    with exclusive_lock(tmp_path), pytest.raises(FatalError, match="CHAT_ID"):
        await run_whole_test(database_url=SecretStr(""))
    assert not telegram.log


async def test_webhook_is_not_disturbed(telegram, run_whole_test):
    url = "http://127.0.0.1:9/hook"
    telegram.data.webhook.url = url
    assert "CHAT_ID" in (await run_whole_test(webhook_url=url))["start"].words
    assert (telegram.data.webhook.url, telegram.poll_count) == (url, 0)


async def test_report_has_no_ids_or_names_even_in_telegrams_words(telegram, run_whole_test):
    private = (
        "Olga",
        str(CHAT_ID),
        "1001234567890",
        telegram.bot_username,
        "@somebody",
        "relay.example.org",
        "10.1.2.3",
        "2001:db8::1",
        *TOKEN.split(":"),
    )
    description = f"Bad Request: No for {' '.join(private[:-2])} {TOKEN}"
    telegram.faults.add(Fault("400", "sendMediaGroup", description=description))
    findings = await run_whole_test()
    assert "No for" in findings["album"].words
    assert telegram_steps.FILE_NAME in findings["file upload"].words
    report = repr(findings).lower()
    assert [word for word in (*private, "Passport") if word.lower() in report] == []


# Email


@pytest.fixture
async def mail(monkeypatch, tmp_path):
    """(SMTP server, inbox, settings). The server does not deliver to the inbox by itself."""
    monkeypatch.setattr(smoke_test, "MAIL_POLL_SECONDS", 0)
    monkeypatch.setattr(smoke_test, "MAIL_POLLS", 2)
    async with serve_smtp() as smtp, serve_imap() as inbox:
        urls = {"mail_url": SecretStr(smtp.url), "mailbox_url": SecretStr(inbox.url)}
        yield smtp, inbox, make_settings(tmp_path, mail_from=SENDER, **urls)


async def test_round_trip_leaves_other_mail_unread_and_is_ignored_by_the_bot(mail):
    smtp, inbox, settings = mail
    await inbox.deliver(b"From: anna@example.org\r\nSubject: Question\r\n\r\nWhen?\r\n")
    accept = smtp.handle_DATA

    async def deliver(server, session, envelope) -> str:
        await inbox.deliver(envelope.content, is_read=True)  # a running bot was quicker
        return await accept(server, session, envelope)

    smtp.handle_DATA = deliver
    findings = await run_smoke_test(settings, None)

    assert [finding.is_well for finding in findings] == [True]
    assert findings[-1].words == "an email to cluster@example.org arrived in the mailbox"
    assert (await inbox.count_unread(), await inbox.count_flagged()) == (1, 0)
    [sent] = smtp.emails_to("cluster@example.org")
    as_the_bot_reads_it = parse_email(bytes(sent))
    assert as_the_bot_reads_it.is_auto_reply
    assert not as_the_bot_reads_it.possible_codes


async def test_lost_or_refused_email_is_reported(mail):
    smtp, inbox, settings = mail
    await inbox.deliver(b"Subject: Veche smoke test of yesterday\r\n\r\nTest\r\n")
    *_, lost = await run_smoke_test(settings, None)
    smtp.responses.append("550 5.7.1 spam")
    *_, refused = await run_smoke_test(settings, None)
    assert (lost.is_well, refused.is_well) == (False, False)
    assert "spam folder" in lost.words
    assert "550" in refused.words


async def test_nothing_is_sent_if_the_mailbox_refuses_the_password(mail):
    smtp, inbox, settings = mail
    wrong = {"mailbox_url": SecretStr(inbox.url.replace("word", "phrase"))}
    *_, mailbox = await run_smoke_test(settings.model_copy(update=wrong), None)
    assert "password in MAILBOX_URL" in mailbox.words
    assert smtp.received == []


# The command line


async def test_command_tests_the_cluster_and_creates_no_data(api_url, tmp_path):
    cluster_file = tmp_path / ".env"
    cluster_file.write_text(f"BOT_TOKEN={TOKEN}\n")
    cluster_file.chmod(0o600)
    environment = {"TELEGRAM_API_URL": api_url, "PYTHONPATH": str(ROOT)}

    async def run(*arguments: str) -> tuple[int | None, bytes]:
        command = (sys.executable, "-m", "bot", "smoke-test", *arguments)
        process = await asyncio.create_subprocess_exec(
            *command, cwd=tmp_path, env=environment, stdout=asyncio.subprocess.PIPE
        )
        output, _ = await process.communicate()
        return process.returncode, output

    exit_code, output = await run("-5", "--json")
    assert exit_code == 1
    assert [row["name"] for row in json.loads(output) if not row["is_well"]] == ["chat"]
    assert b"t.me" not in output
    assert list(tmp_path.iterdir()) == [cluster_file]
