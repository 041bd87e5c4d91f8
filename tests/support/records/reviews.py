"""Clients that compare what a form has sent with its review."""

from __future__ import annotations

import re
from itertools import chain

from bot.framework.callbacks import Callback
from bot.framework.forms.callbacks import SubmitForm, SubmitSilently
from bot.framework.i18n import html_to_plain_text
from bot.framework.records.declaration import RecordType
from bot.framework.rendered import RenderedScreen
from bot.framework.screen import ButtonKind
from tests.support.labels import ru
from tests.support.records.clients import ChatClient, Client, PageClient
from tests.support.steps.records import wait


def as_words(text: str) -> str:
    """Return a text without the spaces and signs in which the channels differ."""
    return " ".join(re.findall(r"[^\W_]+", text))


class Reviewing(Client):
    """Remembers the review of the form that was sent last, and where the outbox then ended."""

    review = ""
    last_message_id = 0

    async def send(self, callback: Callback) -> str:
        if type(callback) in {SubmitForm, SubmitSilently}:
            self.review = as_words(self.text)
            [(last_id,)] = await self.world.rows("SELECT COALESCE(max(id), 0) FROM outbox")
            self.last_message_id = last_id
        return await super().send(callback)

    async def list_sent(self, condition: str) -> list[tuple[str, str | None]]:
        """Return (body, title of the group or None) of the new messages since the review."""
        await wait(self.world, minutes=11)
        return await self.world.rows(
            f"""SELECT DISTINCT body, (SELECT title FROM group_chats WHERE id = person_id)
            FROM outbox WHERE id > {self.last_message_id} AND {condition}
                AND replaces_message_id IS NULL AND body <> ''"""
        )

    def assert_reviewed(self, body: str, group: str | None) -> None:
        """A person's message must be quoted with its answers, and a group must be named."""
        assert self.review, "It went without a review."
        if group:
            assert as_words(group) in self.review.partition("Копия")[2], self.review
            return
        message = RenderedScreen.from_json(body)
        words = as_words(html_to_plain_text(message.html))
        assert words in self.review, f"{words!r} is not in {self.review!r}"
        buttons = chain.from_iterable(message.buttons)
        if answers := [each.label for each in buttons if each.kind == ButtonKind.OPTION]:
            assert as_words(ru("review-answers", answers=" ".join(answers))) in self.review

    async def assert_sent_as_reviewed(self, record_type: RecordType) -> None:
        to_others = "person_id NOT IN (SELECT person_id FROM organisers)"
        sent = await self.list_sent(f"subject_type = '{record_type.name}' AND {to_others}")
        for body, group in sent:
            self.assert_reviewed(body, group)
        self.review = ""


class InChat(Reviewing, ChatClient):
    pass


class OnPage(Reviewing, PageClient):
    pass
