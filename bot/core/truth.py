"""What the outbox says is true when it is read: each message is asked about as it goes out."""

from __future__ import annotations

from typing import TYPE_CHECKING

import structlog

from bot.ui.feature import BeforeSend, always
from bot.ui.texts import Language
from storage.database import Busy
from storage.deliveries import Said, Waiting, Words

if TYPE_CHECKING:
    from bot.ui.request import Occasion
    from bot.ui.screen import Screen

OF_THE_HOUSE: dict[str, BeforeSend] = {"receipt": always, "fault": always}
"""Messages that no feature plans: what a formal act is answered with, and a bug."""

log = structlog.get_logger("veche.outbox")


def true_words(occasion: Occasion) -> Words:
    """Return what says, in one transaction, how a message reads now, and whether it is needed.

    One whose question fails goes as it is: a bad row must not keep all others back.
    """

    def say(waiting: Waiting) -> Said | None:
        if occasion.house.features.before_send.get(waiting.kind, always) is always:
            return Said(waiting.body)
        try:
            return _say(occasion, waiting)
        except Busy:
            raise
        except Exception as bug:
            log.exception("sent without knowing whether it holds", kind=waiting.kind, exc_info=bug)
            return Said(waiting.body)

    return say


def _say(occasion: Occasion, waiting: Waiting) -> Said | None:
    still = occasion.house.features.before_send[waiting.kind]
    answer = still(occasion, waiting.person_id, waiting.about)
    if answer is False:
        return None
    if (together := occasion.house.features.digests.get(waiting.kind)) is not None:
        beside = occasion.store.deliveries.list_beside(waiting, occasion.now)
        if others := [w for w in beside if still(occasion, w.person_id, w.about)]:
            screen = together(occasion, waiting.person_id, [w.about for w in (waiting, *others)])
            return Said(_kept(occasion, screen, waiting), tuple(w.id for w in others))
    return Said(waiting.body if answer is True else _kept(occasion, answer, waiting))


def _kept(occasion: Occasion, screen: Screen, waiting: Waiting) -> str:
    return occasion.house.voice.render(screen, Language(waiting.language)).kept()
