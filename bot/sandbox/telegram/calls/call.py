"""One call of the bot: its parameters, and the chats, messages and texts that they name."""

from __future__ import annotations

from collections.abc import Mapping

from bot.sandbox.telegram.formatting.parse import formatted
from bot.sandbox.telegram.formatting.text import LONGEST_CAPTION, LONGEST_TEXT, units
from bot.sandbox.telegram.models import Chat, Json, Message, RefusedError, Upload, bad_request
from bot.sandbox.telegram.params import Params
from bot.sandbox.telegram.state import State

Formatted = tuple[str, list[Json]]


class Call(Params):
    """What every method of the Bot API receives; names of missing things are refused."""

    def __init__(
        self, telegram: State, values: Mapping[str, object], files: Mapping[str, Upload]
    ) -> None:
        super().__init__(values, files)
        self.telegram = telegram

    def chat_to_read(self) -> Chat:
        """Return the chat that `chat_id` names, if the bot has ever met it."""
        chat = self._chat()
        person = self.telegram.world.people.get(chat.id)
        if person is not None and not person.started:
            raise bad_request("Chat not found")
        return chat

    def chat_to_write(self) -> Chat:
        """Return the chat if the bot may write there: started, not blocked, not deleted."""
        chat = self._chat()
        person = self.telegram.world.people.get(chat.id)
        if person is None:
            return _open_to_the_bot(chat)
        if person.deactivated:
            raise RefusedError(403, "Forbidden: user is deactivated")
        if person.blocked:
            raise RefusedError(403, "Forbidden: bot was blocked by the user")
        if not person.started:
            raise RefusedError(403, "Forbidden: bot can't initiate conversation with a user")
        return chat

    def _chat(self) -> Chat:
        if not self.has("chat_id"):
            raise bad_request("chat_id is empty")
        chat = self.telegram.world.chats.get(self.integer("chat_id"))
        if chat is None:
            raise bad_request("Chat not found")
        if chat.migrated_to is not None:
            said = "Bad Request: group chat was upgraded to a supergroup chat"
            raise RefusedError(400, said, migrated_to=chat.migrated_to)
        return chat

    def message(self, *, refusal: str) -> Message:
        """Return the message that the call names; `refusal` is said when there is none."""
        chat = self.chat_to_read()
        if not self.has("message_id"):
            raise bad_request("Message identifier is not specified")
        message = self.telegram.find_message(chat.id, self.integer("message_id"))
        if message is None:
            raise bad_request(refusal)
        return message

    def message_text(self) -> Formatted:
        """Return the text of a message and its entities, refusing an empty or too long one."""
        if not self.has("text"):
            raise bad_request("Message text is empty")
        text, entities = self._formatted("text", entities="entities")
        if not text:
            raise bad_request("Text must be non-empty")
        if units(text) > LONGEST_TEXT:
            raise bad_request("Message is too long")
        return text, entities

    def caption(self) -> Formatted:
        """Return the caption, which may be empty, and its entities."""
        text, entities = self._formatted("caption", entities="caption_entities")
        if units(text) > LONGEST_CAPTION:
            raise bad_request("Message caption is too long")
        return text, entities

    def _formatted(self, name: str, *, entities: str) -> Formatted:
        given = self.decoded(entities, refusal="Can't parse entities JSON object")
        text, marked = formatted(self.text(name), mode=self.text("parse_mode"), given=given)
        return text, [known for entity in marked for known in self._known(entity)]

    def _known(self, entity: Json) -> list[Json]:
        """Add the user to a mention; Telegram drops the mention of a stranger."""
        if entity["type"] != "text_mention":
            return [entity]
        user_id = entity.pop("user_id")
        if user_id != self.telegram.bot_id and user_id not in self.telegram.world.people:
            return []
        return [{**entity, "user": self.telegram.user(user_id)}]


def _open_to_the_bot(chat: Chat) -> Chat:
    kind = "channel" if chat.kind == "channel" else "group"
    if chat.bot_status == "kicked":
        raise RefusedError(403, f"Forbidden: bot was kicked from the {kind} chat")
    if chat.bot_status == "left":
        raise RefusedError(403, f"Forbidden: bot is not a member of the {kind} chat")
    if kind == "channel" and chat.bot_status != "administrator":
        raise bad_request("need administrator rights in the channel chat")
    return chat
