"""Converts Telegram updates into channel-independent incoming events."""

from __future__ import annotations

import html
import re
from typing import TYPE_CHECKING

from telegram import (
    Chat,
    ChatMember,
    ChatMemberAdministrator,
    Contact,
    Message,
    MessageOriginHiddenUser,
    MessageOriginUser,
)

from bot.address import telegram_account
from bot.core.inbound.events import (
    Edited,
    Incoming,
    InGroup,
    Pressed,
    Reached,
    RepliedTo,
    Said,
    SentFile,
    SharedContact,
    Typed,
    Unreadable,
)
from bot.ui.feature import ChatMembership, Command
from bot.ui.parsing.text import tidy
from bot.ui.request import ForwardedFrom, Sender

if TYPE_CHECKING:
    from telegram import ChatMemberUpdated, Update, User

NAME_SHOWN = 64


def decode(update: Update) -> Incoming | None:
    """Convert an update to an IncomingUpdate, or return None if it should be ignored.

    Channel posts, other bots, anonymous administrators and group messages other than commands are
    ignored.
    """
    match update:
        case _ if update.callback_query is not None:
            return _pressed(update)
        case _ if update.my_chat_member is not None:
            return _member(update)
        case _ if update.message is not None:
            return _written(update, update.message)
        case _ if update.edited_message is not None:
            return _fact(update, update.edited_message, _edited(update.edited_message))
    return None


def _pressed(update: Update) -> Incoming | None:
    query = update.callback_query
    if query is None or query.message is None or query.data is None or query.from_user.is_bot:
        return None
    under = query.message if isinstance(query.message, Message) else None
    is_on_file = under is not None and bool(under.document or under.photo)
    shown = query.message.message_id if query.message.is_accessible else None
    shown_at = (under.edit_date or under.date) if under is not None else None
    pressed = Pressed(query.data, query.id, shown, is_on_file, shown_at)
    said = pressed if query.message.chat.type == Chat.PRIVATE else InGroup()
    return Incoming(update.update_id, query.message.chat.id, _sender(query.from_user), said)


def _member(update: Update) -> Incoming | None:
    change = update.my_chat_member
    if change is None:
        return None
    if change.chat.type != Chat.PRIVATE:
        return Incoming(
            update.update_id, change.chat.id, _sender(change.from_user), _placed(change)
        )
    can = change.new_chat_member.status not in {ChatMember.BANNED, ChatMember.LEFT}
    return Incoming(update.update_id, change.chat.id, _sender(change.from_user), Reached(can))


def _placed(change: ChatMemberUpdated) -> ChatMembership:
    """Read the bot's rights: it posts only as an administrator, in channels by permission."""
    member, chat = change.new_chat_member, change.chat
    is_channel = chat.type == Chat.CHANNEL
    can_post = isinstance(member, ChatMemberAdministrator) and (
        not is_channel or bool(member.can_post_messages)
    )
    title = tidy(chat.title or "")[:NAME_SHOWN].rstrip() or str(chat.id)
    return ChatMembership(chat.id, title, "channel" if is_channel else "group", can_post)


def _written(update: Update, message: Message) -> Incoming | None:
    if message.chat.type != Chat.PRIVATE:
        text = message.text or ""
        bot = text.partition(" ")[0].partition("@")[2]
        return _fact(update, message, InGroup(bot)) if text.startswith("/") else None
    return _fact(update, message, _said(message))


def _fact(update: Update, message: Message, said: Said) -> Incoming | None:
    user = message.from_user
    in_group = message.chat.type != Chat.PRIVATE
    if (
        user is None
        or user.is_bot
        or message.sender_chat is not None
        or (in_group and isinstance(said, Edited))
    ):
        return None
    return Incoming(update.update_id, message.chat.id, _sender(user), said)


def _edited(message: Message) -> Edited:
    said = _said(message)
    return Edited(said if isinstance(said, Typed | SentFile) else None)


def _said(message: Message) -> Said:
    if message.text is not None:
        text = _whole(message.text)
        is_command = text.startswith("/")
        if is_command:
            return _command(text)
        replied_to = _replied_to(message)
        return Typed(
            text, message.date, _html(message), message.message_id, replied_to, _speaker(message)
        )
    if message.contact is not None:
        shared = message.contact
        owner = telegram_account(shared.user_id) if shared.user_id else None
        return SharedContact(shared.phone_number, owner, _card(shared))
    return _file(message) or Unreadable()


def _speaker(message: Message) -> ForwardedFrom | None:
    """Return the original author; the address is missing if they hide their account."""
    origin = message.forward_origin
    if isinstance(origin, MessageOriginUser):
        sender = _sender(origin.sender_user)
        return ForwardedFrom(sender.name, sender.address)
    if isinstance(origin, MessageOriginHiddenUser):
        return ForwardedFrom(tidy(origin.sender_user_name)[:NAME_SHOWN])
    return None


def _card(shared: Contact) -> str:
    """Return the vCard sent with the contact, or build one from its name and phone."""
    name = " ".join(filter(None, (shared.first_name, shared.last_name)))
    bare = f"BEGIN:VCARD\nFN:{name}\nTEL:{shared.phone_number}\nEND:VCARD"
    return _whole(shared.vcard or bare)


def _replied_to(message: Message) -> RepliedTo | None:
    """Return the bot message being replied to; its text is the quoted part, if any."""
    ours = message.reply_to_message
    if ours is None or ours.from_user is None or not ours.from_user.is_bot:
        return None
    chosen = message.quote.text if message.quote else ours.text or ours.caption or ""
    rows = ours.reply_markup.inline_keyboard if ours.reply_markup else ()
    data = (button.callback_data for row in rows for button in row)
    buttons = tuple(each for each in data if isinstance(each, str))
    return RepliedTo(ours.message_id, _whole(chosen), buttons)


def _file(message: Message) -> SentFile | None:
    more = (_html(message), message.media_group_id or "", message.message_id)
    if message.document is not None:
        held = message.document
        name, size = held.file_name or "", held.file_size or 0
        return SentFile(f"document:{held.file_id}", name, size, *more)
    if message.photo:
        largest = message.photo[-1]
        size = largest.file_size or 1
        return SentFile(f"photo:{largest.file_id}", "photo.jpg", size, *more)
    return None


def _html(message: Message) -> str:
    """Return the text or caption as HTML, unformatted if it has a lone surrogate."""
    try:
        return _whole(message.text_html if message.text else message.caption_html)
    except UnicodeEncodeError:
        return html.escape(_whole(message.text or message.caption or ""), quote=False)


def _whole(text: str | None) -> str:
    """Replace lone surrogates, which cannot be encoded, with question marks."""
    return (text or "").encode(errors="replace").decode()


def _command(text: str) -> Command:
    name, *rest = re.split(r"\s", text[1:], maxsplit=1)
    return Command(name.split("@", 1)[0].lower(), "".join(rest).strip())


def _sender(user: User) -> Sender:
    """Use the id as the name if the name has no visible characters."""
    name = tidy(user.full_name)[:NAME_SHOWN].rstrip() or str(user.id)
    return Sender(telegram_account(user.id), name, user.language_code or "")
