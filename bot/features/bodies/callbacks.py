"""The buttons of bodies that no other subpackage shows."""

from __future__ import annotations

from bot.framework.callbacks import Callback


class ShowBody(Callback, tag="body"):
    body_id: int


class NewBody(Callback, tag="bodynew"):
    pass


class ShowBodyMeetings(Callback, tag="bodymtgs"):
    body_id: int


class ApplyForce(Callback, tag="bodyforce"):
    """Gives a meeting's typed resolutions the force that its body has now."""

    meeting_id: int
