"""What people do: press Start, write, press buttons, edit, send contacts, pictures and files."""

from __future__ import annotations

from bot.sandbox.telegram import api_objects
from bot.sandbox.telegram.files import file_content
from bot.sandbox.telegram.formatting.autodetect import found_entities
from bot.sandbox.telegram.formatting.text import cleaned, pieces
from bot.sandbox.telegram.membership import Membership
from bot.sandbox.telegram.models import Chat, Json, Message, Press, Upload
from bot.sandbox.telegram.state import ANONYMOUS_ADMIN_ID

PRESSES_REMEMBERED = 1000


class People(Membership):
    """The people's side of the stand-in; `person_id` is always the one who acts."""

    def start(self, person_id: int, payload: str = "") -> Message:
        """Press Start, or open a deep link with a payload."""
        return self.say(person_id, f"/start {payload}".strip())

    def say(
        self,
        person_id: int,
        text: str,
        *,
        chat_id: int | None = None,
        reply_to: int | None = None,
    ) -> Message:
        """Write a text; over 4096 it is split, as clients do, and the last part is returned."""
        chat = self.enter(person_id, chat_id)
        parts = pieces(cleaned(text))
        if not parts:
            message = "an empty text cannot be sent"
            raise ValueError(message)
        return [self._write(chat, person_id, part, reply_to=reply_to) for part in parts][-1]

    def forward(self, person_id: int, text: str, *, of: int | str) -> Message:
        """Forward what a person wrote, or somebody who hides all but a name."""
        origin = (
            {"type": "user", "sender_user": self.user(of)}
            if isinstance(of, int)
            else {"type": "hidden_user", "sender_user_name": of}
        )
        content = {"forward_origin": origin | {"date": self.moment()}}
        return self._write(self.enter(person_id, None), person_id, text, content=content)

    def say_anonymously(self, person_id: int, text: str, *, chat_id: int) -> Message:
        """Write to a group as its anonymous administrator: the bot does not see who it is."""
        return self._write(self.enter(person_id, chat_id), ANONYMOUS_ADMIN_ID, text)

    def press(
        self, person_id: int, message_id: int | None, data: str, *, chat_id: int | None = None
    ) -> str:
        """Send any button data, even forged, under any message; None means an inline message."""
        chat = self.chat_for(person_id, chat_id)
        query_id = str(self.count("press", start=10_000_000_001))
        press = Press(query_id, person_id, chat.id, message_id, data, self.moment())
        presses = self.world.presses
        presses[query_id] = press
        if len(presses) > PRESSES_REMEMBERED:
            del presses[next(iter(presses))]
        sender, message = self.user(person_id), self._pressed(chat, message_id)
        body = api_objects.press(press, sender=sender, message=message)
        self.queue("callback_query", body, lane=person_id)
        return query_id

    def _pressed(self, chat: Chat, message_id: int | None) -> Json | None:
        if message_id is None:
            return None
        message = self.find_message(chat.id, message_id)
        if message is None:
            return {"chat": self.chat_object(chat), "message_id": message_id, "date": 0}
        return self.message_object(message)

    def press_label(
        self, person_id: int, message_id: int, label: str, *, chat_id: int | None = None
    ) -> str | None:
        """Press the button that reads so, else the first that contains it; None for a link."""
        message = self.world.messages[message_id]
        buttons = [b for row in message.inline_keyboard or [] for b in row]
        exact = [b for b in buttons if b["text"] == label]
        chosen = exact or [b for b in buttons if label in b["text"]]
        if not chosen:
            missing = f"no button reads {label!r} among {[b['text'] for b in buttons]}"
            raise LookupError(missing)
        data = chosen[0].get("callback_data")
        return None if data is None else self.press(person_id, message_id, data, chat_id=chat_id)

    def edit(
        self, person_id: int, message_id: int, text: str, *, chat_id: int | None = None
    ) -> Message:
        """Change the text or caption of a message that this person has sent."""
        chat = self.enter(person_id, chat_id)
        message = self.find_message(chat.id, message_id)
        if message is None or message.sender_id != person_id:
            refused = f"{person_id} has no message {message_id} to edit"
            raise ValueError(refused)
        message.text = cleaned(text)
        message.entities, message.edited = found_entities(message.text), self.moment()
        self.changed("edit", chat_id=chat.id)
        self.tell_bot(chat, message, kind="edited_message")
        return message

    def share_contact(
        self, person_id: int, phone: str, *, of: int | None = None, card: str = ""
    ) -> Message:
        """Share the person's own phone, or (`of`) the contact of somebody else.

        `card` is the vCard that a telephone sends along for a contact of its address book.
        """
        owner = self.person(person_id if of is None else of)
        contact = {"phone_number": phone, "first_name": owner.first_name, "user_id": owner.id}
        if owner.last_name:
            contact["last_name"] = owner.last_name
        if card:
            contact["vcard"] = card
        return self._send(person_id, "contact", {"contact": contact})

    def send_file(
        self,
        person_id: int,
        name: str,
        content: bytes,
        *,
        mime: str,
        caption: str = "",
        as_photo: bool = False,
    ) -> Message:
        """Send a document or, `as_photo`, a picture to the bot."""
        kind = "photo" if as_photo else "document"
        stored = self.keep_file(Upload(name, content, mime), kind)
        return self._send(person_id, kind, file_content(stored), caption=caption)

    def send_album(self, person_id: int, uploads: list[Upload], *, caption: str = "") -> None:
        """Send photos, or documents, together: each is a message, the first has the caption."""
        group = self.new_album()
        for upload in uploads:
            kind = "photo" if upload.mime.startswith("image/") else "document"
            content = file_content(self.keep_file(upload, kind)) | group
            self._send(person_id, kind, content, caption=caption if upload is uploads[0] else "")

    def send_sticker(self, person_id: int) -> Message:
        stored = self.keep_file(Upload("sticker.webp", b"RIFF", "image/webp"), "sticker")
        look = {"type": "regular", "width": 512, "height": 512, "emoji": "\N{THUMBS UP SIGN}"}
        sticker = api_objects.file(stored) | look | {"is_animated": False, "is_video": False}
        return self._send(person_id, "sticker", {"sticker": sticker})

    def send_voice(self, person_id: int) -> Message:
        """Send a voice message of two seconds."""
        stored = self.keep_file(Upload("voice.ogg", b"OggS", "audio/ogg"), "voice")
        voice = api_objects.file(stored) | {"duration": 2, "mime_type": stored.mime}
        return self._send(person_id, "voice", {"voice": voice})

    def send_location(self, person_id: int) -> Message:
        place = {"latitude": 55.0302, "longitude": 82.9204}
        return self._send(person_id, "location", {"location": place})

    def _send(self, person_id: int, kind: str, content: Json, *, caption: str = "") -> Message:
        return self._write(self.enter(person_id), person_id, caption, kind=kind, content=content)

    def enter(self, person_id: int, chat_id: int | None = None) -> Chat:
        """Open a chat for the person's next action: writing to a stopped bot restarts it."""
        person = self.person(person_id)
        chat = self.chat_for(person_id, chat_id)
        if person.deactivated:
            message = f"the account {person_id} is deleted"
            raise ValueError(message)
        if chat.id == person_id:
            self.unblock(person_id)
            person.started = True
        return chat

    def _write(
        self,
        chat: Chat,
        sender_id: int,
        text: str,
        *,
        kind: str = "text",
        content: Json | None = None,
        reply_to: int | None = None,
    ) -> Message:
        message = self.new_message(chat, sender_id)
        message.text, message.kind, message.content = cleaned(text), kind, content or {}
        message.entities, message.reply_to = found_entities(message.text), reply_to
        return self.deliver(chat, message)

    def deliver(self, chat: Chat, message: Message) -> Message:
        """Show a person's message in the chat and to the bot."""
        self.post(chat, message)
        chat.read[message.sender_id] = message.message_id
        if chat.keyboard and chat.keyboard["one_time"] and _answers(chat.keyboard, message):
            chat.keyboard = None
            self.changed("keyboard", chat_id=chat.id)
        self.tell_bot(chat, message, kind="message")
        return message

    def tell_bot(self, chat: Chat, message: Message, *, kind: str) -> None:
        """Queue the message as an update unless privacy mode hides it from the bot."""
        if chat.kind == "private" or self._concerns_bot(message):
            self.queue(kind, self.message_object(message), lane=message.sender_id)

    def _concerns_bot(self, message: Message) -> bool:
        replied = self.world.messages.get(message.reply_to or 0)
        if replied is not None and replied.sender_id == self.bot_id:
            return True
        name = f"@{self.bot_username}"
        text = message.text.lower()
        first = text.partition(" ")[0]
        if first.startswith("/"):
            return "@" not in first or first.endswith(name)
        return name in text


def _answers(keyboard: Json, message: Message) -> bool:
    labels = [button["text"] for row in keyboard["rows"] for button in row]
    return message.kind == "contact" or message.text in labels
