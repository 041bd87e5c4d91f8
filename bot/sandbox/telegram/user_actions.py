"""User actions in the fake Telegram: sending, editing and pressing buttons."""

from __future__ import annotations

from bot.sandbox.telegram import api_objects
from bot.sandbox.telegram.api_objects import attachment_fields
from bot.sandbox.telegram.entities import read_typed_text
from bot.sandbox.telegram.links import parse_start_link
from bot.sandbox.telegram.membership import Membership
from bot.sandbox.telegram.models import (
    ANONYMOUS_ADMIN_ID,
    CallbackQuery,
    Chat,
    Json,
    Message,
    Upload,
)
from bot.sandbox.telegram.text import sanitise_and_trim, split_text

MAX_STORED_CALLBACK_QUERIES = 1000
LOOKING_SECONDS = 3


class UserActions(Membership):
    """Actions of the user `person_id`. `chat_id=None` means their chat with the bot.

    The control API passes JSON keys as keyword arguments, so parameter names are published.
    """

    def start(self, person_id: int, payload: str = "") -> Message:
        """Send /start with an optional deep-link payload."""
        return self.say(person_id, f"/start {payload}".strip())

    def open_link(
        self,
        person_id: int,
        url: str,
        *,
        chat_id: int | None = None,
        anonymously: bool = False,
        loses_code: bool = False,
    ) -> Message | None:
        """Follow a t.me link to the bot and confirm; return the /start that it sends, if any.

        `?start=` starts the private chat. `?startgroup=` adds the bot to the group `chat_id`,
        unless it is there, and sends the command outside any topic. `?startchannel` makes the bot
        an administrator of the channel `chat_id` and sends nothing. With `loses_code`, the bot is
        added to the group and no command is sent, as is reported of iPhones.

        Raises:
            ValueError: If Telegram would not follow the link, or not offer this chat for it.
        """
        link = parse_start_link(url, self.bot_username)
        if link is None:
            raise ValueError(f"{url} does not start the bot")
        kind, payload = link
        if kind == "start":
            return self.start(person_id, payload)
        chat = self.get_chat(person_id, chat_id)
        if kind == "startchannel" and chat.kind == "channel" and person_id in chat.admin_ids:
            self.set_bot_status(person_id, chat.id, "administrator")
            return None
        if kind == "startchannel" or chat.kind not in {"group", "supergroup"}:
            raise ValueError(f"{person_id} cannot choose the chat {chat.id} for {url}")
        sender_id = ANONYMOUS_ADMIN_ID if anonymously else person_id
        if not chat.has_bot:
            self.set_bot_status(sender_id, chat.id, "member")
        if loses_code:
            return None
        command = f"/start@{self.bot_username} {payload}"
        return self._send_message(person_id, command, chat_id=chat.id, sender_id=sender_id)

    def say(
        self,
        person_id: int,
        text: str,
        *,
        chat_id: int | None = None,
        reply_to: int | None = None,
        thread_id: int | None = None,
    ) -> Message:
        """Send a text as the user, split at 4096 characters; return the last part.

        "[word](https://example.org)" puts a link under a word, here and in an edit or a caption.
        `thread_id` is a topic of a forum. In a channel the text is posted in its name.

        Raises:
            ValueError: If the text is empty, the account is deleted or it may not write there.
        """
        parts = split_text(sanitise_and_trim(text))
        if not parts:
            raise ValueError("an empty text cannot be sent")
        for part in parts:
            message = self._send_message(
                person_id, part, chat_id=chat_id, reply_to=reply_to, thread_id=thread_id
            )
        return message

    def say_forwarded(
        self, person_id: int, text: str, author: str, age_seconds: int = 0
    ) -> Message:
        """Forward the bot a text that somebody with this name has written."""
        date = self.timestamp() - age_seconds
        origin = {"type": "hidden_user", "sender_user_name": author, "date": date}
        return self._send_message(person_id, text, content={"forward_origin": origin})

    def send_rich(
        self, person_id: int, blocks: list[Json], *, reply_to: int | None = None
    ) -> Message:
        """Send the bot a rich message, as a client does with text pasted from a web page."""
        content = {"rich_message": {"blocks": blocks}}
        return self._send_message(person_id, kind="rich", content=content, reply_to=reply_to)

    def delete(self, person_id: int, message_id: int, *, chat_id: int | None = None) -> None:
        """Delete a message for everybody. Telegram does not tell the bot."""
        chat = self.get_chat(person_id, chat_id)
        message = self.find_message(chat.id, message_id)
        if message is None:
            raise ValueError(f"{chat.id} has no message {message_id}")
        message.deleted = True
        message.is_deleted_by_user = True
        self.notify_change("delete", chat_id=chat.id)

    def press(
        self,
        person_id: int,
        message_id: int | None,
        data: str,
        *,
        chat_id: int | None = None,
        quick: bool = False,
    ) -> str:
        """Send a callback query with arbitrary, even forged, data and return its id.

        `message_id=None` means an inline-mode message. A press is deliberate unless it is `quick`:
        the person has looked first, which adds to `seconds_looked`.
        """
        if not quick:
            self.seconds_looked += LOOKING_SECONDS
        chat = self.get_chat(person_id, chat_id)
        query_id = str(self.next_id("press", start=10_000_000_001))
        query = CallbackQuery(query_id, person_id, chat.id, message_id, data, self.timestamp())
        queries = self.data.presses
        queries[query_id] = query
        if len(queries) > MAX_STORED_CALLBACK_QUERIES:
            oldest_id = next(iter(queries))
            del queries[oldest_id]
        sender = self.user_object(person_id)
        message = self._callback_message(chat, message_id)
        body = api_objects.callback_query_json(query, sender=sender, message=message)
        self.queue_update("callback_query", body, sender_id=person_id)
        return query_id

    def _callback_message(self, chat: Chat, message_id: int | None) -> Json | None:
        if message_id is None:
            return None
        message = self.find_message(chat.id, message_id)
        if message is None:
            return {"chat": self.chat_object(chat), "message_id": message_id, "date": 0}
        return self.message_object(message)

    def edit(
        self, person_id: int, message_id: int, text: str, *, chat_id: int | None = None
    ) -> Message:
        """Edit the text or caption of the user's own message; otherwise raise ValueError."""
        chat = self.open_chat(person_id, chat_id)
        message = self.find_message(chat.id, message_id)
        if message is None or message.sender_id != person_id:
            raise ValueError(f"{person_id} has no message {message_id} to edit")
        message.text, message.entities = read_typed_text(sanitise_and_trim(text))
        message.edited = self.timestamp()
        self.notify_change("edit", chat_id=chat.id)
        self.notify_bot(chat, message, kind="edited_message")
        return message

    def share_contact(self, person_id: int, phone: str, *, of: int | None = None) -> Message:
        """Send the bot the user's own contact, or that of user `of`."""
        owner_id = person_id if of is None else of
        owner = self.get_person(owner_id)
        contact = {"phone_number": phone, "first_name": owner.first_name, "user_id": owner.id}
        if owner.last_name:
            contact["last_name"] = owner.last_name
        return self._send_message(person_id, kind="contact", content={"contact": contact})

    def send_file(
        self,
        person_id: int,
        name: str,
        content: bytes,
        *,
        mime: str,
        caption: str = "",
        as_photo: bool = False,
        reply_to: int | None = None,
    ) -> Message:
        """Send the bot a document, or a photo if `as_photo` is set."""
        kind = "photo" if as_photo else "document"
        stored = self.save_file(Upload(name, content, mime), kind)
        return self._send_message(
            person_id, caption, kind=kind, content=attachment_fields(stored), reply_to=reply_to
        )

    def send_sticker(self, person_id: int) -> Message:
        stored = self.save_file(Upload("sticker.webp", b"RIFF", "image/webp"), "sticker")
        sticker = api_objects.file_json(stored) | {
            "type": "regular",
            "width": 512,
            "height": 512,
            "emoji": "\N{THUMBS UP SIGN}",
            "is_animated": False,
            "is_video": False,
        }
        return self._send_message(person_id, kind="sticker", content={"sticker": sticker})

    def send_voice(
        self, person_id: int, *, kind: str = "voice", reply_to: int | None = None
    ) -> Message:
        """Send the bot a dummy two-second recording: a voice, audio, video or video_note."""
        stored = self.save_file(Upload("voice.ogg", b"OggS", "audio/ogg"), kind)
        content = attachment_fields(stored)
        return self._send_message(person_id, kind=kind, content=content, reply_to=reply_to)

    def send_location(self, person_id: int) -> Message:
        location = {"latitude": 55.0302, "longitude": 82.9204}
        return self._send_message(person_id, kind="location", content={"location": location})

    def open_chat(self, person_id: int, chat_id: int | None = None) -> Chat:
        """Return a chat to write in; opening the private chat starts and unblocks the bot.

        Raises:
            ValueError: If the account is deleted.
        """
        person = self.get_person(person_id)
        chat = self.get_chat(person_id, chat_id)
        if person.deactivated:
            raise ValueError(f"the account {person_id} is deleted")
        if chat.id == person_id:
            self.unblock(person_id)
            person.started = True
        return chat

    def _send_message(
        self,
        person_id: int,
        text: str = "",
        *,
        chat_id: int | None = None,
        sender_id: int | None = None,
        kind: str = "text",
        content: Json | None = None,
        reply_to: int | None = None,
        thread_id: int | None = None,
    ) -> Message:
        chat = self.open_chat(person_id, chat_id)
        if thread_id is not None and thread_id not in chat.topic_ids:
            raise ValueError(f"{chat.id} has no topic {thread_id}")
        thread_id = thread_id or self.reply_thread_id(chat, reply_to)
        is_closed = chat.kind == "channel" or thread_id in chat.closed_topic_ids
        if is_closed and person_id not in chat.admin_ids:
            raise ValueError("only administrators can write here")
        message = self.new_message(chat, sender_id or person_id)
        message.text, message.entities = read_typed_text(sanitise_and_trim(text))
        message.kind = kind
        message.content = content or {}
        message.reply_to = reply_to
        message.thread_id = thread_id
        return self.deliver(chat, message)

    def deliver(self, chat: Chat, message: Message) -> Message:
        """Post a user's message and notify the bot."""
        self.add_message(chat, message)
        chat.read[message.sender_id] = message.message_id
        self.notify_bot(chat, message, kind="message")
        return message

    def notify_bot(self, chat: Chat, message: Message, *, kind: str) -> None:
        """Queue the message as an update unless privacy mode hides it. Admins get all."""
        if chat.kind == "channel":
            kind = kind.replace("message", "channel_post")
        reads_all = chat.kind == "private" or chat.bot_status == "administrator"
        if reads_all or (chat.has_bot and self._is_addressed_to_bot(message)):
            self.queue_update(kind, self.message_object(message), sender_id=message.sender_id)

    def _is_addressed_to_bot(self, message: Message) -> bool:
        """Return whether it is a command or a reply to the bot. A mention is not enough.

        Telegram gives a command that names no bot to the one that wrote last; here it is the
        only one.
        """
        replied = self._find_replied(message.reply_to)
        if replied is not None and replied.sender_id == self.bot_id:
            return True
        if not message.text.startswith("/"):
            return False
        username = message.text.split()[0].partition("@")[2]
        return username.lower() in {"", self.bot_username}
