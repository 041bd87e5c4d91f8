"""People who use an installed bot through the fake Telegram, in real time."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from copy import deepcopy
from dataclasses import dataclass

import pytest

from bot.features.people.labels import CLUSTER_ROLE_LABELS
from bot.runtime.inbound.quick_presses import SECOND_TAP_SECONDS
from bot.sandbox.demo.cluster import DemoParticipant, requisites_text
from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.models import Json
from bot.sandbox.telegram.text import plain_spaces
from tests.support.bot_process import wait_until
from tests.support.labels import ru
from tests.support.presses import press_label


class Person:
    """A Telegram account. Each action waits until the bot has changed something in its chat."""

    def __init__(self, telegram: FakeTelegram, name: str) -> None:
        self.telegram = telegram
        self.id = telegram.add_person(name).id
        telegram.open_chat(self.id)

    async def says(self, *texts: str) -> None:
        for text in texts:
            self.telegram.say(self.id, text)
            await self._wait_for_reply()

    async def sends_file(self, name: str, content: bytes, mime: str) -> None:
        self.telegram.send_file(self.id, name, content, mime=mime)
        await self._wait_for_reply()

    async def presses(self, key: str) -> None:
        """Wait for a button whose label has this key in `locales/`, and press it."""
        label = ru(key)
        await self._wait_until(lambda: self._find_message_with(label))
        await asyncio.sleep(SECOND_TAP_SECONDS)  # the bot takes a quicker press for a double tap
        press_label(self.telegram, self.id, self._find_message_with(label), label)
        await self._wait_for_reply()

    async def gets(self, *texts: str) -> None:
        """Wait until one of the texts is in a message of the bot."""
        await self._wait_until(lambda: any(text in self.read_chat() for text in texts))

    def read_chat(self) -> str:
        """Return the texts of the bot's messages, oldest first."""
        return plain_spaces("\n\n".join(message["text"] for message in self._list_received()))

    def _list_received(self) -> list[Json]:
        return [each for each in self.telegram.history(self.id) if each["from"]["is_bot"]]

    def _find_message_with(self, label: str) -> int | None:
        for message in reversed(self._list_received()):
            for row in message["buttons"]:
                if any(plain_spaces(button["text"]) == label for button in row):
                    return message["message_id"]
        return None

    async def _wait_for_reply(self) -> None:
        before = deepcopy(self._list_received())
        await self._wait_until(lambda: self._list_received() != before)

    async def _wait_until(self, condition: Callable[[], object]) -> None:
        try:
            await wait_until(condition)
        except TimeoutError:
            pytest.fail(f"Waited in vain. The chat ends with {self._list_received()[-3:]}")


@dataclass
class Cluster:
    """A cluster that people have begun to use."""

    organiser: Person
    member: Person


async def become_organiser(telegram: FakeTelegram, code: str) -> Person:
    """Open the first organiser's link and describe the cluster."""
    organiser = Person(telegram, "Ольга")
    await organiser.says(f"/start {code}")
    await organiser.presses("consent-agree")
    await organiser.says("Кластер «Проба»", "Novosibirsk", "АНО «Центр»", "Бердск, ул. Ленина, 1")
    await organiser.presses("record-save")
    await organiser.gets(ru("cluster-described"))
    return organiser


async def admit(organiser: Person, participant: DemoParticipant) -> Person:
    """Have an organisation's director apply and the organiser accept; return the director."""
    director = Person(organiser.telegram, participant.name)
    await director.says("/start")
    await director.presses("consent-agree")
    await director.presses("newcomer-apply")
    await director.says(requisites_text(participant))
    await director.presses(CLUSTER_ROLE_LABELS[participant.cluster_role].key)
    await director.says(f"{participant.name}, {participant.position}", participant.phone)
    await director.presses("form-send-application")
    await organiser.presses("application-accept")
    return director


async def announce(organiser: Person, text: str) -> None:
    await organiser.says("/announce", text)
    await organiser.presses("send-now")
