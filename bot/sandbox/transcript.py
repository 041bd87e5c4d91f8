"""Plain-text export of a sandbox chat, for example for a bug report."""

from __future__ import annotations

from datetime import datetime, tzinfo

from bot.sandbox.telegram.models import Json


def format_transcript(history: list[Json], zone: tzinfo) -> str:
    """Format the result of `FakeTelegram.history` with times, senders and buttons."""
    lines = []
    for message in history:
        lines += _message_lines(message, zone)
    return "\n".join(lines) + "\n"


def _message_lines(message: Json, zone: tzinfo) -> list[str]:
    sent_at = datetime.fromtimestamp(message["date"], zone).strftime("%Y-%m-%d %H:%M")
    flags = [flag for flag in ("edited", "deleted") if message[flag]]
    body = f"{_attachment_label(message)} {message['text']}".strip()
    sender = ", ".join([message["from"]["name"], *flags])
    lines = [f"{sent_at}  {sender}: {body}"]
    for row in message["buttons"]:
        labels = " ".join(f"[{button['text']}]" for button in row)
        lines.append(f"    {labels}")
    return lines


def _attachment_label(message: Json) -> str:
    if "document" in message:
        return f"<document {message['document']['file_name']}>"
    if "contact" in message:
        return f"<contact {message['contact']['phone_number']}>"
    if message["kind"] == "text":
        return ""
    return f"<{message['kind']}>"
