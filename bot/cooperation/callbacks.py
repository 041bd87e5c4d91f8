"""Button data for links, needs, introductions and joint projects."""

from __future__ import annotations

from bot.ui.callbacks import Callback


class ShowCooperation(Callback, tag="coo"):
    """Show the start screen of the section."""


class StartContactRequest(Callback, tag="ya"):
    """Open the form that asks a participant for contact details."""

    organisation_id: int


class ShowContactRequest(Callback, tag="yr"):
    """Show a contact request sent to the user's organisation."""

    contact_request_id: int


class AcceptContactRequest(Callback, tag="yg"):
    """Share the user's name, position, phone and email with the requester."""

    contact_request_id: int


class DeclineContactRequest(Callback, tag="yn"):
    contact_request_id: int
