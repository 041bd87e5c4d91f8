"""Puts letters together: the door by which they go out, and the mailbox to which people answer."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.address import EMAIL
from bot.channels.email.correspondence import Correspondence
from bot.channels.email.door import Door
from bot.channels.email.enclosures import Enclosures
from bot.channels.email.intake import BY_LETTER, Intake
from bot.channels.email.mailbox import Mailbox
from bot.core.dispatch import Dispatch

if TYPE_CHECKING:
    from collections.abc import Callable
    from datetime import datetime

    from bot.app import App
    from bot.channels.email.door import Office
    from bot.core.files import Shelf
    from bot.ui.house import House
    from storage.database import Database


def letter_box(
    database: Database,
    house: House,
    shelf: Shelf,
    dispatch: Dispatch,
    office: Office,
    *,
    is_answered: bool,
) -> Door:
    """Return the door by which letters go out; `is_answered` where a mailbox is read."""
    enclosures = Enclosures(database, shelf, house.voice.codec, dispatch.look)
    return Door(office, database, house, enclosures, is_answered=is_answered)


def intake(app: App, office: Office, now: Callable[[], datetime]) -> Intake:
    """Return what takes in the letters that people write."""
    dispatch = Dispatch(
        app.database, app.house, app.open_forms, now=now, flood=app.flood, bot_id=BY_LETTER
    )
    door = letter_box(app.database, app.house, app.shelf, dispatch, office, is_answered=True)
    return Intake(
        dispatch,
        app.database,
        app.shelf,
        door,
        now=now,
        house=app.house,
        served=app.housekeeping.served,
    )


def correspondence(app: App, now: Callable[[], datetime]) -> Correspondence | None:
    """Return what reads the mailbox of the settings, if there is one."""
    url = app.settings.mailbox_url.get_secret_value()
    if not url or app.office is None:
        return None
    others = tuple(each for each in app.house.doors if each != EMAIL)
    taking = intake(app, app.office, now)
    return Correspondence(
        Mailbox(url), taking, app.database, others=others, now=now, committed=app.wake
    )
