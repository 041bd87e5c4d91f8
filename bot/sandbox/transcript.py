"""Plain-text export of a sandbox chat, for example for a bug report."""

from __future__ import annotations

from datetime import datetime, tzinfo

from bot.sandbox.telegram.models import Json


def format_transcript(history: list[Json], zone: tzinfo) -> str:
    """Format the result of `FakeTelegram.history` with times, senders and buttons."""
    return "\n".join(line for message in history for line in _message_lines(message, zone)) + "\n"


def _message_lines(message: Json, zone: tzinfo) -> list[str]:
    sent_at = datetime.fromtimestamp(message["date"], zone).strftime("%Y-%m-%d %H:%M")
    flags = [flag for flag in ("edited", "deleted") if message[flag]]
    body = " ".join(filter(None, [_attachment_label(message), message["text"]]))
    sender = ", ".join([message["from"]["name"], *flags])
    rows = ["    " + " ".join(f"[{b['text']}]" for b in row) for row in message["buttons"]]
    return [f"{sent_at}  {sender}: {body}", *rows]


def _attachment_label(message: Json) -> str:
    if "document" in message:
        return f"<document {message['document']['file_name']}>"
    if "contact" in message:
        return f"<contact {message['contact']['phone_number']}>"
    return "" if message["kind"] == "text" else f"<{message['kind']}>"
