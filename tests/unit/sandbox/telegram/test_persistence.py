"""Saving and loading the state of the fake Telegram."""

from __future__ import annotations

import asyncio
from dataclasses import asdict
from pathlib import Path

from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.models import Person
from bot.sandbox.telegram.persistence import TelegramPersistence
from tests.support.fake_telegram import TOKEN, Clock
from tests.support.presses import press_label


def load_telegram(path: Path, clock: Clock) -> FakeTelegram:
    telegram = FakeTelegram(now=clock, token=TOKEN)
    assert TelegramPersistence(path, telegram).load() is True
    return telegram


def populate(telegram: FakeTelegram, anna: Person) -> None:
    group = telegram.add_group("Кластер", [anna.id])
    telegram.say(anna.id, "/menu", chat_id=group.id)
    telegram.send_file(anna.id, "скан.pdf", b"%PDF\0\xff", mime="application/pdf")
    markup = {"inline_keyboard": [[{"text": "Да", "callback_data": "yes"}]]}
    params = {"chat_id": anna.id, "text": "Да?", "reply_markup": markup}
    message_id = telegram.call("sendMessage", params).body["result"]["message_id"]
    press_label(telegram, anna.id, message_id, "Да")
    telegram.mark_read(anna.id)


def test_restart_restores_people_chats_files_and_updates(
    telegram: FakeTelegram, anna: Person, clock: Clock, tmp_path: Path
) -> None:
    populate(telegram, anna)
    TelegramPersistence(tmp_path / "telegram.db", telegram).save()
    reloaded = load_telegram(tmp_path / "telegram.db", clock)
    before, after = asdict(telegram.data), asdict(reloaded.data)
    del before["counters"], after["counters"]
    assert after == before


def test_ids_issued_after_the_last_save_are_not_reused(
    telegram: FakeTelegram, anna: Person, clock: Clock, tmp_path: Path
) -> None:
    TelegramPersistence(tmp_path / "telegram.db", telegram).save()
    unsaved = telegram.say(anna.id, "после сохранения")
    update_id = max(telegram.data.updates)
    reloaded = load_telegram(tmp_path / "telegram.db", clock)
    assert reloaded.say(anna.id, "после перезапуска").message_id > unsaved.message_id
    assert min(reloaded.data.updates) > update_id


def test_load_returns_false_without_a_file(telegram: FakeTelegram, tmp_path: Path) -> None:
    assert TelegramPersistence(tmp_path / "telegram.db", telegram).load() is False


def test_unchanged_state_is_not_written(
    telegram: FakeTelegram, anna: Person, tmp_path: Path
) -> None:
    persistence = TelegramPersistence(tmp_path / "telegram.db", telegram)
    persistence.save()
    (tmp_path / "telegram.db").unlink()
    persistence.save()
    assert not (tmp_path / "telegram.db").exists()
    telegram.say(anna.id, "новое")
    persistence.save()
    assert (tmp_path / "telegram.db").exists()


async def test_state_is_saved_on_shutdown(
    telegram: FakeTelegram, anna: Person, clock: Clock, tmp_path: Path
) -> None:
    saving = asyncio.create_task(TelegramPersistence(tmp_path / "telegram.db", telegram).autosave())
    await asyncio.sleep(0)
    telegram.say(anna.id, "последнее слово")
    saving.cancel()
    await asyncio.gather(saving, return_exceptions=True)
    reloaded = load_telegram(tmp_path / "telegram.db", clock)
    assert reloaded.history(anna.id)[-1]["text"] == "последнее слово"


def test_clear_preserves_id_counters_and_bot_settings(telegram: FakeTelegram, anna: Person) -> None:
    commands = [{"command": "menu", "description": "Меню"}]
    telegram.call("setMyCommands", {"commands": commands})
    message_id = telegram.say(anna.id, "Привет").message_id
    telegram.clear()
    assert telegram.data.people == {}
    assert telegram.data.updates == {}
    person = telegram.add_person("Анна", person_id=anna.id)
    assert telegram.start(person.id).message_id > message_id
    assert [c["command"] for c in telegram.commands(person.id)] == ["menu"]
