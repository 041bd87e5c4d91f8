"""The actions of Telegram's users that tests need and the sandbox does not offer."""

from __future__ import annotations

from bot.sandbox.telegram.api_objects import attachment_fields
from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.models import (
    ANONYMOUS_ADMIN_ID,
    CHANNEL_BOT_ID,
    Chat,
    Json,
    Message,
    Upload,
)

TOPIC_ICON_COLOUR = 0x6FB9F0


class ExtendedTelegram(FakeTelegram):
    """Adds channels, topics, forwarded and anonymous messages, and albums."""

    def add_channel(self, title: str, owner_id: int, *subscribers: int) -> Chat:
        """Create a channel without the bot in it."""
        return self._add_chat("channel", title, [owner_id, *subscribers])

    def upgrade_to_supergroup(self, chat_id: int, *, by: int | None = None) -> Chat:
        """Migrate a group to a supergroup with a new id and no messages; return the latter.

        With `by`, the administrator who does it, the bot gets its status in the new chat and
        then a service message in each chat. Without, it has missed these updates.
        """
        old = self.data.chats[chat_id]
        new = self._add_chat("supergroup", old.title, old.member_ids)
        new.admin_ids = list(old.admin_ids)
        new.bot_status = old.bot_status
        old.migrated_to = new.id
        if by is not None and old.has_bot:
            self._queue_status_update(new, by, "left", new.bot_status)
            self._send_service_message(old, by, {"migrate_to_chat_id": new.id})
            self._send_service_message(new, ANONYMOUS_ADMIN_ID, {"migrate_from_chat_id": old.id})
        return new

    def add_topic(self, chat_id: int, name: str) -> int:
        """Have a forum's owner create a topic; return its `message_thread_id`."""
        chat = self.data.chats[chat_id]
        if not chat.is_forum:
            raise ValueError(f"{chat_id} is not a forum")
        message = self.new_message(chat, chat.admin_ids[0])
        message.content = {"forum_topic_created": {"name": name, "icon_color": TOPIC_ICON_COLOUR}}
        message.thread_id = message.message_id
        chat.topic_ids.append(message.message_id)
        self._queue_service_message(chat, message)
        return message.message_id

    def close_topic(self, chat_id: int, thread_id: int | None) -> None:
        """Let only administrators write in a topic; None is the General topic."""
        self.data.chats[chat_id].closed_topic_ids.append(thread_id)

    def reopen_topic(self, chat_id: int, thread_id: int | None) -> None:
        self.data.chats[chat_id].closed_topic_ids.remove(thread_id)

    def delete_topic(self, chat_id: int, thread_id: int) -> None:
        """Delete a topic with its messages. Telegram does not tell the bot."""
        chat = self.data.chats[chat_id]
        chat.topic_ids.remove(thread_id)
        for message_id in chat.message_ids:
            message = self.data.messages[message_id]
            if message.thread_id == thread_id:
                message.deleted = True
        self.notify_change("delete", chat_id=chat_id)

    def forward(self, person_id: int, text: str, *, author: int | str) -> Message:
        """Forward a text to the bot.

        `author` is the id of a user, group or channel, or the name of a hidden user.
        """
        content = {"forward_origin": self.forward_origin(author)}
        return self._send_message(person_id, text, content=content)

    def forward_origin(self, author: int | str) -> Json:
        """Return the Bot API's MessageOrigin for an `author` of `forward`."""
        origin: Json
        if isinstance(author, str):
            origin = {"type": "hidden_user", "sender_user_name": author}
        elif author > 0:
            origin = {"type": "user", "sender_user": self.user_object(author)}
        elif self.data.chats[author].kind == "channel":
            chat = self.chat_object(self.data.chats[author])
            origin = {"type": "channel", "chat": chat, "message_id": 1}
        else:
            origin = {"type": "chat", "sender_chat": self.chat_object(self.data.chats[author])}
        return origin | {"date": self.timestamp()}

    def send_content(self, person_id: int, content: Json) -> Message:
        """Send the bot a message with these fields of the Bot API's Message, even unknown ones."""
        return self._send_message(person_id, kind="other", content=content)

    def say_anonymously(
        self, person_id: int, text: str, *, chat_id: int, thread_id: int | None = None
    ) -> Message:
        """Write to a group as its anonymous administrator, hiding the sender from the bot."""
        return self._send_message(
            person_id, text, chat_id=chat_id, sender_id=ANONYMOUS_ADMIN_ID, thread_id=thread_id
        )

    def say_as_channel(
        self, person_id: int, text: str, *, chat_id: int, channel_id: int
    ) -> Message:
        """Write to a group in the name of one's own channel, hiding the sender from the bot."""
        content = {"sender_chat": self.chat_object(self.get_chat(person_id, channel_id))}
        return self._send_message(
            person_id, text, chat_id=chat_id, sender_id=CHANNEL_BOT_ID, content=content
        )

    def send_album(self, person_id: int, uploads: list[Upload], *, caption: str = "") -> None:
        """Send the bot an album: one message per upload, with the caption on the first."""
        group = self.new_album()
        for upload in uploads:
            kind = "photo" if upload.mime.startswith("image/") else "document"
            content = attachment_fields(self.save_file(upload, kind)) | group
            text = caption if upload is uploads[0] else ""
            self._send_message(person_id, text, kind=kind, content=content)
