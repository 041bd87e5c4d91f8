"""What users of the fake Telegram see: chats, alerts and command menus."""

from __future__ import annotations

from collections.abc import Iterator

from bot.sandbox.telegram.models import Chat, Json, Message
from bot.sandbox.telegram.state import TelegramState


class UserViews(TelegramState):
    """JSON views for the page and tests. `chat_id=None` means the chat with the bot."""

    def dialogs(self, person_id: int) -> list[Json]:
        """List a person's chats, the bot first, with unread counts and last messages."""
        chats = [chat for chat in self.data.chats.values() if person_id in chat.member_ids]
        return [self._dialog_json(chat, person_id) for chat in chats]

    def history(self, person_id: int, chat_id: int | None = None) -> list[Json]:
        """Return a chat's messages, oldest first, including those flagged `deleted`."""
        return list(self.newest_first(person_id, chat_id))[::-1]

    def newest_first(self, person_id: int, chat_id: int | None = None) -> Iterator[Json]:
        """Iterate lazily over a chat's messages, newest first, including deleted ones."""
        chat = self.get_chat(person_id, chat_id)
        return (
            self._message_json(self.data.messages[message_id])
            for message_id in reversed(chat.message_ids)
        )

    def callback_answer(self, query_id: str) -> Json | None:
        """Return the bot's `text`, `show_alert` and any `url` for a press; None if unanswered."""
        return self.data.presses[query_id].answer

    def alerts(self, person_id: int) -> list[Json]:
        """List the person's recent callback answers that had a text, oldest first."""
        return self.get_person(person_id).alerts

    def commands(self, person_id: int, chat_id: int | None = None) -> list[Json]:
        """Return the person's command menu, preferring a narrow scope, then their language."""
        chat = self.get_chat(person_id, chat_id)
        language = self.get_person(person_id).language_code
        chat_type_scope = "all_private_chats" if chat.kind == "private" else "all_group_chats"
        for scope in (f"chat:{chat.id}", chat_type_scope, "default"):
            for language_code in (language, ""):
                commands = self.data.commands.get(f"{scope}|{language_code}")
                if commands:
                    return commands
        return []

    def mark_read(self, person_id: int, chat_id: int | None = None) -> None:
        chat = self.get_chat(person_id, chat_id)
        if chat.message_ids and chat.read.get(person_id) != chat.message_ids[-1]:
            chat.read[person_id] = chat.message_ids[-1]
            self.notify_change("people", person_id=person_id, chat_id=chat.id)

    def _dialog_json(self, chat: Chat, person_id: int) -> Json:
        last_read_id = chat.read.get(person_id, 0)
        unread_count = 0
        last_message = None
        for message_id in chat.message_ids:
            message = self.data.messages[message_id]
            if message.deleted:
                continue
            last_message = message
            if message_id > last_read_id and message.sender_id != person_id:
                unread_count += 1
        preview = None
        if last_message is not None:
            preview = {"text": last_message.text or last_message.kind, "date": last_message.date}
        return {
            "chat_id": chat.id,
            "title": chat.title or self.bot_name,
            "kind": chat.kind,
            "unread": unread_count,
            "last": preview,
        }

    def _message_json(self, message: Message) -> Json:
        sender = self.user_object(message.sender_id)
        name = f"{sender['first_name']} {sender.get('last_name', '')}".strip()
        button_rows = []
        for row in message.inline_keyboard or []:
            button_rows.append([_button_json(button) for button in row])
        return {
            "message_id": message.message_id,
            "from": {"id": sender["id"], "name": name, "is_bot": sender["is_bot"]},
            "date": message.date,
            "is_silent": message.is_silent,
            "edited": message.edited,
            "deleted": message.deleted,
            "kind": message.kind,
            "text": message.text,
            "entities": message.entities,
            "reply_to": message.reply_to,
            "thread_id": message.thread_id,
            "buttons": button_rows,
            **message.content,
        }


def _button_json(button: Json) -> Json:
    result = {name: button[name] for name in ("text", "style") if name in button}
    if "callback_data" in button:
        return result | {"data": button["callback_data"]}
    return result | {"url": button.get("url")}
