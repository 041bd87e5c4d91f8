"""Builds the calendar file of an email, its only attachment. Other files are linked."""

from __future__ import annotations

import re

from bot.channels.email.rendering import Attachment
from bot.framework.callbacks import CallbackCodec
from bot.framework.email_links import subject_of
from bot.framework.records.callbacks import GetGeneratedFile
from bot.framework.rendered import RenderedScreen
from bot.framework.request import Sender
from bot.lib.address import Address
from bot.lib.reports.ical import CALENDAR_DOWNLOAD, CALENDAR_FILE_NAME, with_attendee
from bot.runtime.inbound.dispatch import Dispatcher
from bot.runtime.inbound.events import ButtonPress, IncomingUpdate
from bot.runtime.inbound.reply import render_download


async def build_calendar_files(
    dispatcher: Dispatcher, codec: CallbackCodec, rendered: RenderedScreen, to: Address
) -> list[Attachment]:
    """Return the message's own file, or those that its calendar buttons give its recipient."""
    if rendered.calendar:
        content = with_attendee(rendered.calendar, to.value)
        return [Attachment(CALENDAR_FILE_NAME, content, _media_type(content))]
    attachments = []
    for button in rendered.all_buttons:
        callback = codec.find(button.data)
        if not (isinstance(callback, GetGeneratedFile) and callback.name == CALENDAR_DOWNLOAD):
            continue
        # The link serves those who never signed in, but has no staff rights.
        for sender in (Sender(to, "", link_subject=subject_of(callback)), Sender(to, "")):
            press = IncomingUpdate(0, 0, sender, ButtonPress(button.data, ""))
            reply = await dispatcher.handle_read_only(press)
            if reply and reply.file:
                content = await render_download(reply.file, to)
                attachments.append(Attachment(reply.file.name, content, _media_type(content)))
                break
    return attachments


def _media_type(calendar: bytes) -> str:
    """Outlook adds or removes the event only if the media type names the method."""
    method = re.search(rb"\nMETHOD:([A-Z]{1,20})", calendar)
    parameter = f"; method={method[1].decode()}" if method else ""
    return f"text/calendar{parameter}; charset=utf-8"
