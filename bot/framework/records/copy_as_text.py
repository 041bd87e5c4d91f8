"""Shows a record's notice as plain text, which staff can copy and paste elsewhere."""

from __future__ import annotations

from bot.framework.i18n import restore_links
from bot.framework.records import access, callbacks
from bot.framework.records.declaration import marker_of, type_of
from bot.framework.records.models import (
    Record,
)
from bot.framework.request import Request
from bot.framework.screen import (
    Button,
    ButtonKind,
    Heading,
    Linkified,
    Screen,
    Text,
    screen,
)
from bot.lib.parsing.rich_text import html_to_text_with_urls
from bot.lib.refusal import Refusal


def as_text_button(request: Request, record: Record) -> Button | None:
    """Return "Copy as text" for staff, if the record has a notice that is in force."""
    if type_of(request, record).messages.notice is None or not request.actor.is_organiser:
        return None
    if access.is_cancelled(request, record):
        return None
    return Button(Text("record-as-text"), callbacks.CopyAsText.of(record)).as_rare()


def show_as_text(request: Request, callback: callbacks.CopyAsText) -> Screen:
    """Show a notice in the cluster's language, without its files and with its options as a list."""
    record_type = type_of(request, callback.subject)
    record = access.load(request, callback.subject)
    if record_type.messages.notice is None or access.is_cancelled(request, record):
        raise Refusal("record-is-cancelled")
    notice = record_type.messages.notice(request, record)
    rendered = request.app.renderer.render_page(notice, request.app.default_language)
    text = restore_links(html_to_text_with_urls(rendered.html))
    for button in rendered.actions:
        if button.kind == ButtonKind.OPTION and not button.hint:  # the text lists those with one
            text += f"\n• {button.label}"
    return screen(
        Heading(Text("record-as-text-title"), summary=Text("record-as-text-hint")),
        Text.of("record-text", text=Linkified(text)),
        buttons=[Button(Text("form-back"), record_type.show(record.id)).as_back()],
        source=callback,
    ).marked(marker_of(request, record_type))
