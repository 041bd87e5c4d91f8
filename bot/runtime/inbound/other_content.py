"""Puts into words what the inbox cannot hold as it is, such as a contact or a location."""

from __future__ import annotations

from html import escape

from bot.framework.feature import FreeMessage
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.parsing.rich_text import RichText
from bot.runtime.inbound.events import ContentKind, OtherContent

_LABELS = {
    ContentKind.CONTACT: Text("content-contact"),
    ContentKind.LOCATION: Text("content-location"),
    ContentKind.POLL: Text("content-poll"),
    ContentKind.CHECKLIST: Text("content-checklist"),
    ContentKind.STICKER: Text("content-sticker"),
    ContentKind.OTHER: Text("content-other"),
}


def to_free_message(context: Context, event: OtherContent) -> FreeMessage:
    """Return a text that staff can read in the chat, on the website and in an email."""
    label = context.app.in_default_language(_LABELS[event.kind])
    lines = [f"<i>{escape(label, quote=False)}</i>"]
    for line in event.text.splitlines():
        if event.kind is ContentKind.LOCATION and line.startswith("https://"):
            lines.append(f'<a href="{escape(line)}">{escape(line)}</a>')
        else:
            lines.append(escape(line, quote=False))
    return FreeMessage(RichText("\n".join(lines)), forwarded_from=event.forwarded_from)
