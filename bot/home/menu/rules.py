"""The commands that everybody and each role may type, in the order of Telegram's menu."""

from __future__ import annotations

from datetime import datetime, time, timedelta

STRANGER = ("help",)
EVERYBODY = ("menu", "help", "language", "cancel", "mydata", "forget")
DESK = ("desk",)
APPLICANT = ("organisation",)
MEMBER = ("participants", "meetings", "ballots", "roadmap")
GUEST = ("meetings",)
SECRETARY = ("announce",)
ORGANISER = ("announce", "applications", "organisers")

WEEK = "week begins"
"""The due work of every Monday; the database keeps this name."""

_AT = time(10)
AHEAD = timedelta(days=14)
"""How far the message looks: what is due later is said on a later Monday."""


def next_monday(now: datetime) -> datetime:
    """Return the next Monday at ten on the clocks of the cluster, after this moment."""
    days = -now.weekday() % 7
    found = datetime.combine(now.date() + timedelta(days=days), _AT, now.tzinfo)
    return (
        found
        if found > now
        else datetime.combine(found.date() + timedelta(days=7), _AT, now.tzinfo)
    )


def is_monday(now: datetime) -> bool:
    """Tell whether the message is to go out now: what was missed waits for the next Monday."""
    return now.weekday() == 0 and now.time() >= _AT
