"""Resolves the chat, message and text that a Bot API call refers to."""

from __future__ import annotations

from collections.abc import Mapping

from bot.sandbox.telegram.models import BotApiError, Chat, Json, Message, Upload, bad_request
from bot.sandbox.telegram.params import Params
from bot.sandbox.telegram.parse_mode import parse_formatted_text
from bot.sandbox.telegram.state import TelegramState
from bot.sandbox.telegram.text import MAX_CAPTION_CHARS, MAX_TEXT_CHARS, utf16_length

MAX_DATE_AHEAD_SECONDS = 1098 * 24 * 60 * 60
"""Source: the dates that passed and failed in https://github.com/tdlib/telegram-bot-api/issues/852"""

FormattedText = tuple[str, list[Json]]


class ApiCall(Params):
    """The argument of every fake Bot API method. Invalid input raises BotApiError."""

    def __init__(
        self, telegram: TelegramState, values: Mapping[str, object], files: Mapping[str, Upload]
    ) -> None:
        super().__init__(values, files)
        self.telegram = telegram

    def get_readable_chat(self) -> Chat:
        """Return the chat `chat_id`; fails if it is unknown or the bot has no access to it."""
        chat = self._get_chat()
        person = self.telegram.data.people.get(chat.id)
        if person is not None and not person.started:
            raise bad_request("Chat not found")
        if chat.bot_status == "kicked":
            raise BotApiError(403, f"Forbidden: bot was kicked from the {chat.kind} chat")
        if chat.bot_status == "left":
            raise BotApiError(403, f"Forbidden: bot is not a member of the {chat.kind} chat")
        return chat

    def get_active_chat(self) -> Chat:
        """Return the readable chat `chat_id`; for an upgraded group, fail with its new id."""
        migrated_to = self._get_chat().migrated_to
        if migrated_to is not None:
            description = "Bad Request: group chat was upgraded to a supergroup chat"
            raise BotApiError(400, description, migrated_to=migrated_to)
        return self.get_readable_chat()

    def get_writable_chat(self) -> Chat:
        """Return the chat `chat_id`; raises BotApiError if the bot may not write there."""
        chat = self._get_chat()
        person = self.telegram.data.people.get(chat.id)
        if person is None:
            return _require_post_rights(self.get_active_chat())
        if person.deactivated:
            raise BotApiError(403, "Forbidden: user is deactivated")
        if person.blocked:
            raise BotApiError(403, "Forbidden: bot was blocked by the user")
        if not person.started:
            raise BotApiError(403, "Forbidden: bot can't initiate conversation with a user")
        return chat

    def _get_chat(self) -> Chat:
        if not self.has("chat_id"):
            raise bad_request("chat_id is empty")
        chat = self.telegram.data.chats.get(self.integer("chat_id"))
        if chat is None:
            raise bad_request("Chat not found")
        return chat

    def get_thread_id(self, chat: Chat) -> int | None:
        """Return the thread of a new message; fails if its topic is unknown or closed."""
        topic_id = self.integer("message_thread_id") or None  # None is the General topic
        if topic_id and topic_id not in chat.topic_ids:
            raise bad_request("Message thread not found")
        if topic_id in chat.closed_topic_ids and chat.bot_status != "administrator":
            raise bad_request("TOPIC_CLOSED")
        return topic_id

    def get_message(self, chat: Chat, *, error_message: str) -> Message:
        """Return the chat's message `message_id`, or fail with `error_message`."""
        if not self.has("message_id"):
            raise bad_request("Message identifier is not specified")
        message = self.telegram.find_message(chat.id, self.integer("message_id"))
        if message is None:
            raise bad_request(error_message)
        return message

    def refuse_unsupported(self, name: str) -> None:
        """Fail with status 501 if the call has this parameter, which the fake does not imitate."""
        if self.has(name):
            raise BotApiError(501, f"Not Implemented: the fake does not support {name}")

    def parse_text(self) -> FormattedText:
        """Return (plain text, entities); raises BotApiError if empty or too long."""
        if not self.has("text"):
            raise bad_request("Message text is empty")
        text, entities = self._parse_formatted("text", entities_param="entities")
        if not text:
            raise bad_request("Text must be non-empty")
        if utf16_length(text) > MAX_TEXT_CHARS:
            raise bad_request("Message is too long")
        return text, entities

    def parse_caption(self) -> FormattedText:
        """Return (caption, entities), possibly empty; raises BotApiError if too long."""
        text, entities = self._parse_formatted("caption", entities_param="caption_entities")
        if utf16_length(text) > MAX_CAPTION_CHARS:
            raise bad_request("Message caption is too long")
        return text, entities

    def _parse_formatted(self, name: str, *, entities_param: str) -> FormattedText:
        self.refuse_unsupported(entities_param)
        text, parsed = parse_formatted_text(self.text(name), mode=self.text("parse_mode"))
        entities = []
        for entity in parsed:
            if entity.get("unix_time", 0) > self.telegram.timestamp() + MAX_DATE_AHEAD_SECONDS:
                raise bad_request("ENTITY_DATE_INVALID")
            if entity["type"] == "text_mention":
                user_id = entity.pop("user_id")
                if user_id != self.telegram.bot_id and user_id not in self.telegram.data.people:
                    continue  # Telegram drops the mention of an unknown user
                entity["user"] = self.telegram.user_object(user_id)
            entities.append(entity)
        return text, entities


def _require_post_rights(chat: Chat) -> Chat:
    if chat.kind == "channel" and chat.bot_status != "administrator":
        raise bad_request("need administrator rights in the channel chat")
    if chat.bot_status == "restricted":
        raise bad_request("not enough rights to send text messages to the chat")
    return chat
