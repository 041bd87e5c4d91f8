"""Tells service messages from content that is neither a text nor a file, and describes the latter.

Only the service messages are listed. Whatever else Telegram adds is therefore taken as something
that a person has sent, and gets an answer.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from bot.lib.parsing.text import join_filled, normalise_text
from bot.runtime.inbound.events import ContentKind

Json = dict[str, Any]

SERVICE_FIELDS = frozenset(
    {
        "boost_added",
        "channel_chat_created",
        "chat_background_set",
        "chat_owner_changed",
        "chat_owner_left",
        "chat_shared",
        "checklist_tasks_added",
        "checklist_tasks_done",
        "community_chat_added",
        "community_chat_joined",
        "community_chat_removed",
        "connected_website",
        "delete_chat_photo",
        "direct_message_price_changed",
        "forum_topic_closed",
        "forum_topic_created",
        "forum_topic_edited",
        "forum_topic_reopened",
        "general_forum_topic_hidden",
        "general_forum_topic_unhidden",
        "gift",
        "gift_upgrade_sent",
        "giveaway_completed",
        "giveaway_created",
        "group_chat_created",
        "left_chat_member",
        "managed_bot_created",
        "message_auto_delete_timer_changed",
        "migrate_from_chat_id",
        "migrate_to_chat_id",
        "new_chat_members",
        "new_chat_photo",
        "new_chat_title",
        "paid_message_price_changed",
        "paid_messages_waived",
        "pinned_message",
        "poll_option_added",
        "poll_option_deleted",
        "proximity_alert_triggered",
        "refunded_payment",
        "successful_payment",
        "suggested_post_approval_failed",
        "suggested_post_approved",
        "suggested_post_declined",
        "suggested_post_paid",
        "suggested_post_refunded",
        "supergroup_chat_created",
        "ton_wallet_transfer",
        "unique_gift",
        "user_shared",
        "users_shared",
        "video_chat_ended",
        "video_chat_participants_invited",
        "video_chat_scheduled",
        "video_chat_started",
        "web_app_data",
        "write_access_allowed",
    }
)
"""The fields of `Message` that report an event, which nobody wrote. Source: Bot API 10.5."""

_CONTEXT_FIELDS = frozenset(
    {
        "chat",
        "external_reply",
        "forward_origin",
        "forward_from_chat",
        "quote",
        "reply_markup",
        "reply_to_message",
        "reply_to_story",
        "sender_chat",
    }
)
"""The fields whose words are not those of the message."""
_READABLE_FIELDS = ("title", "question", "text", "description", "address", "emoji")
_VCARD_LINE = re.compile(r"^(?:\w+\.)?(?:ORG|TITLE|TEL|EMAIL)\b[^:\n]*:(.+)$", re.MULTILINE)
_MAX_DEPTH = 4
_MAX_CHARS = 4000


def is_service_message(message: Json) -> bool:
    """Return whether a message only reports an event, such as that another one was pinned."""
    return any(message.get(name) not in (None, False) for name in SERVICE_FIELDS)


def describe(message: Json) -> tuple[ContentKind, str]:
    """Return what kind of thing a message holds, and all that can be read of it as plain text."""
    if contact := message.get("contact"):
        return ContentKind.CONTACT, _join(_describe_contact(contact))

    lines: list[str] = []
    for name, value in message.items():
        if name not in _CONTEXT_FIELDS:
            lines += _list_readable(value, depth=0)
    location = message.get("location") or message.get("venue", {}).get("location")
    if location:
        kind = ContentKind.LOCATION
        lines.append(_map_link(location))
    elif "poll" in message:
        kind = ContentKind.POLL
    elif "checklist" in message:
        kind = ContentKind.CHECKLIST
    elif "sticker" in message or "dice" in message:
        kind = ContentKind.STICKER
    else:
        kind = ContentKind.OTHER
    lines.append(message.get("caption", ""))
    return kind, _join(lines)


def _describe_contact(contact: Json) -> list[str]:
    """Return the name, the telephone number, and the other details of the card."""
    name = f"{contact['first_name']} {contact.get('last_name', '')}"
    phone = contact["phone_number"]
    lines = [name, phone]
    for detail in _VCARD_LINE.findall(contact.get("vcard", "")):
        if re.sub(r"\W", "", detail) != re.sub(r"\W", "", phone):
            lines.append(detail.replace(";", " "))
    return lines


def _map_link(location: Json) -> str:
    latitude = location["latitude"]
    longitude = location["longitude"]
    return f"https://www.openstreetmap.org/?mlat={latitude}&mlon={longitude}&zoom=17"


def _list_readable(value: object, depth: int) -> Iterator[str]:
    """Yield the titles and texts in an object, and then those in the objects that it holds."""
    children: list[object] = []
    if isinstance(value, list):
        children = value
    elif isinstance(value, dict):
        for name in _READABLE_FIELDS:
            if isinstance(value.get(name), str):
                yield value[name]
        children = list(value.values())
    if depth < _MAX_DEPTH:
        for child in children:
            yield from _list_readable(child, depth + 1)


def _join(lines: list[str]) -> str:
    cleaned = [normalise_text(line) for line in lines]
    return join_filled("\n", cleaned)[:_MAX_CHARS]
