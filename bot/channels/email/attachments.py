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
        # A link works for somebody who has never signed in, but carries no staff rights.
        as_link = Sender(to, "", link_subject=subject_of(callback))
        as_person = Sender(to, "")
        for sender in (as_link, as_person):
            press = IncomingUpdate(0, 0, sender, ButtonPress(button.data, ""))
            reply = await dispatcher.handle_read_only(press)
            if reply and reply.file:
                content = await render_download(reply.file, to)
                attachments.append(Attachment(reply.file.name, content, _media_type(content)))
                break
    return attachments


def _media_type(calendar: bytes) -> str:
    """Return the media type with the file's method, without which Outlook ignores the event."""
    method = re.search(rb"\nMETHOD:([A-Z]{1,20})", calendar)
    if method is None:
        return "text/calendar; charset=utf-8"
    return f"text/calendar; method={method[1].decode()}; charset=utf-8"
