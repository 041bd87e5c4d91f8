"""The buttons of minutes that no other subpackage shows."""

from __future__ import annotations

from bot.framework.callbacks import Callback
from bot.framework.i18n import Language


class ShowAllMinutes(Callback, tag="mins"):
    pass


class ShowMinutesFiles(Callback, tag="minfiles"):
    """List the extracts, the earlier editions and the file in the other language."""

    minutes_id: int


class CloseWithoutMinutes(Callback, tag="minnone"):
    """Cancel an absentee vote that has ended without deciding anything."""

    minutes_id: int


class CorrectMinutes(Callback, tag="minfix"):
    """Ask whether to replace words, or to include the records that have changed."""

    minutes_id: int


class FixMinutesTypo(Callback, tag="mintypo"):
    minutes_id: int


class SignMinutes(Callback, tag="minsign"):
    minutes_id: int
    number: int
    """The number of the edition that was shown."""
    fingerprint: int
    """A fingerprint of the dissents that were shown."""


class AddMinutesScan(Callback, tag="minscan"):
    minutes_id: int
    number: int
    """The number of the edition that was signed."""


class ReplaceMinutesScan(Callback, tag="minnewscan"):
    minutes_id: int
    number: int
    """The number of the edition, which may be a superseded one."""


class WithdrawMinutesScan(Callback, tag="minnoscan"):
    minutes_id: int
    number: int
    """The number of the edition, which may be a superseded one."""


class GetReplacedScan(Callback, tag="minoldscan"):
    minutes_id: int
    number: int
    """Its place among the replaced and withdrawn scans of all editions, from 1."""


class UseMessageAsScan(Callback, tag="minscanmsg"):
    minutes_id: int
    number: int
    """The number of the edition that awaited a signature when the files came."""
    inbox_item_id: int


class GetMinutesScan(Callback, tag="mingetscan"):
    minutes_id: int
    number: int
    """The number of the edition."""


class GetStoredMinutes(Callback, tag="minstored"):
    """Send an edition's Word file as it was issued, without the note of its signature."""

    minutes_id: int
    number: int
    """The number of the edition."""
    language: Language
