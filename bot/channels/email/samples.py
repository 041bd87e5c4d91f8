"""Writes the email of a queued message for staff to look at, with links that lead nowhere."""

from __future__ import annotations

import re
from dataclasses import replace

from bot.channels.email.composer import EmailComposer
from bot.channels.email.links import message_subject
from bot.framework.email_preview import SampleEmail
from bot.framework.i18n import Language
from bot.framework.rendered import RenderedScreen
from bot.framework.request import Context
from bot.framework.screen import EmailBody

_NOWHERE = "https://preview.invalid"
"""The address of every link that we add. It tells them from those that the author has typed."""
_LINK_TARGET = re.compile(r'(<a\b[^>]*?) href="[^"]*"')


def write_sample_email(context: Context, delivery_id: int, *, accepts_replies: bool) -> SampleEmail:
    """Return what the recipient of an outbox message would get. No link is signed."""
    delivery = context.store.emails.find(delivery_id)
    if delivery is None:
        raise LookupError(delivery_id)
    rendered = RenderedScreen.from_json(delivery.body)
    composer = EmailComposer(replace(context.app, public_url=_NOWHERE), accepts_replies)
    email = composer.build_email(
        context.store,
        rendered,
        delivery.person_id,
        Language(delivery.language),
        message_subject(context.app, delivery),
    )
    html = _LINK_TARGET.sub(r"\1", email.html)
    return SampleEmail(email.subject, EmailBody(html, _without_links(email.text, rendered)))


def _without_links(text: str, rendered: RenderedScreen) -> str:
    """Write each button as "[Label]", and leave only the words of a link within a line."""
    urls = [_NOWHERE]
    urls += [button.url for button in rendered.all_buttons if button.url]
    for url in urls:
        text = re.sub(rf"^(.+): {re.escape(url)}$", r"[\1]", text, flags=re.MULTILINE)
        text = text.replace(f" ({url})", "")
    return text
