"""Bot API calls at startup: checking the token and setting the command menus."""

from __future__ import annotations

import asyncio
from dataclasses import replace

import pytest
from pydantic import SecretStr
from structlog.testing import capture_logs
from telegram import BotCommandScopeAllPrivateChats

from bot.app.server.health import list_problems
from bot.channels.telegram.startup import TelegramStartup
from bot.config.errors import FatalError
from bot.sandbox.telegram.faults import Fault
from tests.support.bot_process import wait_until
from tests.support.problems import by_code
from tests.support.world import World


async def test_rejected_token_is_a_fatal_error(world: World) -> None:
    world.telegram.token = "1:another"
    with pytest.raises(FatalError, match="BOT_TOKEN: Telegram refuses it"):
        await world.app.telegram_startup.connect_with_retries(asyncio.Event())


async def test_rejected_command_menu_is_logged_and_startup_continues(
    world: World, capsys: pytest.CaptureFixture[str]
) -> None:
    no_such_method = Fault("400", method="getmycommands", description="Not Found", times=1)
    world.telegram.faults.add(no_such_method)
    stop = asyncio.Event()
    await world.app.telegram_startup.connect_with_retries(stop)
    assert world.app.context.identity.username
    profile_task = asyncio.create_task(
        world.app.telegram_startup.publish_profile_with_retries(stop)
    )
    while no_such_method.times:
        await asyncio.sleep(0)
    stop.set()
    await profile_task
    assert "start-up call failed" in capsys.readouterr().out


async def test_command_menu_is_localised_with_a_default_language(
    world: World,
) -> None:
    for code, description in {
        "": "открыть меню",
        "ru": "открыть меню",
        "en": "open the menu",
    }.items():
        scope = BotCommandScopeAllPrivateChats()
        menu = await world.app.telegram_sender.call_api(
            lambda client, scope=scope, code=code: client.get_my_commands(scope, code or None)
        )
        assert description in [command.description for command in menu]


async def rename_cluster(world: World, name: str) -> None:
    cluster = world.app.context.cluster
    renamed = replace(cluster.get(), name=name)
    await world.app.database.transaction(lambda store: cluster.save(store, renamed))


async def test_profile_is_published_again_after_a_rename(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    stop, names = asyncio.Event(), ["Север"]

    async def rename_then_stop(_event: asyncio.Event, _seconds: float) -> None:
        if names:
            await rename_cluster(world, names.pop())
        else:
            stop.set()

    monkeypatch.setattr("bot.channels.telegram.startup.wait_for_event", rename_then_stop)
    await world.app.telegram_startup.keep_profile_current(stop)
    assert world.telegram.data.descriptions["short_description|en"].endswith("Север")


async def test_profile_is_set_only_where_it_differs(world: World) -> None:
    async def list_changes(startup: TelegramStartup) -> set[str]:
        before = len(world.api_calls())
        await startup.run_once()
        return {call for call in world.api_calls()[before:] if call.startswith("set")}

    startup = world.app.telegram_startup
    assert world.telegram.data.menu_button == "commands"
    assert world.telegram.data.descriptions["short_description|en"].startswith("Meetings, voting")
    assert await list_changes(startup) == set()

    await rename_cluster(world, "Кластер с длинным названием " * 6)
    assert await list_changes(startup) == {"setMyDescription", "setMyShortDescription"}
    assert await list_changes(startup) == set()


async def test_undeliverable_webhook_and_revoked_token_are_reported(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.channels.telegram.startup.WEBHOOK_CHECK_SECONDS", 0.01)
    webhook = {"webhook_url": "https://cluster.example/hook", "webhook_secret": SecretStr("s" * 16)}
    stop, problems = asyncio.Event(), world.app.update_receiver.readiness_problems
    startup = replace(
        world.app.telegram_startup, settings=world.settings.model_copy(update=webhook)
    )
    await startup.connect_with_retries(stop)
    watching = asyncio.create_task(startup.watch_webhook(stop))

    state = world.telegram.data
    world.telegram.start(world.telegram.add_person("Анна").id)
    state.webhook.last_error_date = world.telegram.timestamp()
    state.webhook.last_error_message = "Connection refused"
    await wait_until(lambda: "cannot deliver updates (Connection refused)" in str(problems()))
    state.updates.clear()
    await wait_until(lambda: problems() == [])

    world.telegram.token = "1:another"
    await wait_until(lambda: problems() == ["the token is refused"])
    stop.set()
    await watching


@pytest.mark.parametrize("name", ["description", "short_description"])
async def test_owners_description_is_shown_to_everybody_until_they_remove_it(
    world: World, name: str
) -> None:
    texts = world.telegram.data.descriptions
    texts[f"{name}|"] = "Written in BotFather"
    for cluster_name in ("Север", "Юг"):
        await rename_cluster(world, cluster_name)
        await world.app.telegram_startup.run_once()
        assert texts[f"{name}|"] == "Written in BotFather"
        assert texts[f"{name}|ru"] == texts[f"{name}|en"] == ""

    texts[f"{name}|"] = ""
    await world.app.telegram_startup.run_once()
    assert all("Юг" in text for text in texts.values())


@pytest.mark.parametrize(
    ("url", "address", "reason"),
    [
        ("https://cluster.example/hook", "", "failed to resolve host"),
        ("https://cluster.example/hook", "192.168.1.5", "192.168.1.5 is reserved"),
        ("https://cluster.example:8080/hook", "8.8.8.8", "only on ports"),
    ],
)
async def test_refused_webhook_is_a_problem_with_its_own_advice(
    world: World, monkeypatch: pytest.MonkeyPatch, url: str, address: str, reason: str
) -> None:
    webhook = {"webhook_url": url, "webhook_secret": SecretStr("s" * 16)}
    settings = world.settings.model_copy(update=webhook)
    startup = replace(world.app.telegram_startup, settings=settings)
    world.telegram.dns_records["cluster.example"] = address

    async def stop_instead_of_waiting(stop: asyncio.Event, _seconds: float) -> None:
        stop.set()

    monkeypatch.setattr("bot.channels.telegram.startup.wait_for_event", stop_instead_of_waiting)
    with capture_logs() as logged:
        await startup.connect_with_retries(asyncio.Event())
    for text in (str(logged), by_code(list_problems(world.app))["telegram-down"]):
        assert reason in text
        assert "WEBHOOK_URL must be" in text
    assert "BOT_TOKEN" not in str(logged)
    assert "PROXY_URL" not in str(logged)


async def test_webhook_is_set_as_soon_as_its_name_resolves(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    webhook = {"webhook_url": "https://cluster.example/hook", "webhook_secret": SecretStr("s" * 16)}
    settings = world.settings.model_copy(update=webhook)
    startup = replace(world.app.telegram_startup, settings=settings)
    world.telegram.dns_records["cluster.example"] = ""

    async def add_record(_stop: asyncio.Event, _seconds: float) -> None:
        world.telegram.dns_records["cluster.example"] = "8.8.8.8"

    monkeypatch.setattr("bot.channels.telegram.startup.wait_for_event", add_record)
    await startup.connect_with_retries(asyncio.Event())
    assert world.telegram.data.webhook.url == settings.webhook_url
    assert list_problems(world.app) == []
