"""Stops a press that was quicker than the eye or the line, before its handler (product rule 10).

For a moment after a press, no button that may have taken its place acts. Quick marks are not
exempt, so a list of marks must keep its number of rows while people tick it.

State in memory is enough, since such a press follows another within seconds. Buttons are remembered
only by a hash that is salted for this process, because they may hold a secret choice.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, replace
from enum import Enum, auto
from itertools import chain

from cachetools import FIFOCache

from bot.framework import acting
from bot.framework.app_context import AppContext
from bot.runtime.inbound.events import ButtonPress, IncomingUpdate
from bot.runtime.inbound.reply import Reply

SECOND_TAP_SECONDS = 0.8
"""For how long a button that has taken the pressed one's place does not act."""
REPEAT_SECONDS = 2.0
"""For how long the same button gets its first answer again."""
UNAWARE_SECONDS = 1.0
"""How long it takes for the refusal of a mark to reach the voter."""
DRAWING_LOST_SECONDS = 10.0
"""After so long, a press on earlier marks means that the newer ones never reached the screen."""

Keyboard = Sequence[Sequence[str]]
"""The data of a message's buttons, row by row."""


class Haste(Enum):
    """Why a press is not handled."""

    REPEAT = auto()
    SECOND_TAP = auto()
    """Its button has only just taken the place of the one that was pressed."""
    EARLIER_MARKS = auto()
    """It would confirm marks that have changed since. The newer ones are on their way."""
    UNCOUNTED_MARK = auto()
    """It is a mark that was pressed on such earlier marks, or "Confirm" right after one."""
    LOST_MARKS = auto()
    """It would confirm marks that have changed, and the newer ones never arrived."""


@dataclass(frozen=True)
class _Press:
    """The last press that was handled in a chat."""

    at: float
    message_id: int | None
    button: int
    alert: str
    has_succeeded: bool
    has_redrawn_card: bool
    successors: Collection[int]
    """The buttons that its reply has put under the finger."""


@dataclass
class _Drawing:
    """The newest state of a message with marks that are still to be confirmed."""

    at: float
    buttons: Collection[int]
    refused_at: float = -math.inf
    """When a mark was last refused."""


class QuickPressGuard:
    """Remembers each chat's last press, and the newest marks on each ballot's card."""

    def __init__(self, app: AppContext, clock: Callable[[], float]) -> None:
        """Start without memories. `clock` returns monotonic time in seconds."""
        self._app = app
        self._codec = app.renderer.codec
        self._clock = clock
        self._last_presses: FIFOCache[int, _Press] = FIFOCache(maxsize=1_000)
        self._drawings: FIFOCache[tuple[int, int | None], _Drawing] = FIFOCache(maxsize=1_000)
        self._permanent_messages: FIFOCache[tuple[int, int | None], bool] = FIFOCache(maxsize=1_000)

    def find_haste(self, incoming: IncomingUpdate) -> Haste | None:
        """Return why an update must not reach its handler; None if it may."""
        press = _find_chat_press(incoming)
        if press is None or (callback := self._codec.find(press.data)) is None:
            return None
        route = self._app.routes[type(callback)]
        now = self._clock()
        if last := self._last_presses.get(incoming.chat_id):
            if now - last.at < REPEAT_SECONDS and self._repeats(press, last):
                return Haste.REPEAT
            is_under_finger = self._identify(press.data) in last.successors
            if now - last.at < SECOND_TAP_SECONDS and is_under_finger and route.acts:
                return Haste.SECOND_TAP

        drawing = self._drawings.get((incoming.chat_id, press.message_id))
        if drawing is None or not callback.IS_CONFIDENTIAL:
            return None
        return self._compare_marks(press, drawing, is_confirmation=route.is_answer)

    def _compare_marks(
        self, press: ButtonPress, drawing: _Drawing, *, is_confirmation: bool
    ) -> Haste | None:
        now = self._clock()
        if is_confirmation and now - drawing.refused_at < UNAWARE_SECONDS:
            return Haste.UNCOUNTED_MARK  # she cannot know yet, and would confirm without it
        if self._identify_action(press.data) in drawing.buttons:
            return None
        if now - drawing.at < DRAWING_LOST_SECONDS:
            if is_confirmation:
                return Haste.EARLIER_MARKS
            drawing.refused_at = now
            return Haste.UNCOUNTED_MARK
        return Haste.LOST_MARKS if is_confirmation else None

    def _repeats(self, press: ButtonPress, last: _Press) -> bool:
        """Compare two presses. A notice's button names its organisation once it is redrawn."""
        if not last.has_succeeded or press.message_id != last.message_id:
            return False
        is_redrawn = last.has_redrawn_card and self._identify_action(press.data) == last.button
        return is_redrawn or self._identify(press.data) == last.button

    def get_last_alert(self, chat_id: int) -> str:
        """Return the answer to a press that `Haste.REPEAT` was found for."""
        return self._last_presses[chat_id].alert

    def protect_permanent(self, incoming: IncomingUpdate, reply: Reply) -> Reply:
        """Keep a reply off a message that became permanent while the press was on its way."""
        press = _find_chat_press(incoming)
        is_permanent = press and (incoming.chat_id, press.message_id) in self._permanent_messages
        if is_permanent and not reply.kind.redraws:
            return reply.as_note()
        return reply

    def remember(self, incoming: IncomingUpdate, reply: Reply) -> None:
        """Note a handled update. Call this after its commit, or a retry would count as a repeat."""
        press = _find_chat_press(incoming)
        if press is None:
            self._last_presses.pop(incoming.chat_id, None)
            return
        keyboard = [[button.data for button in row] for row in reply.rendered.buttons]
        in_place = list_in_place(press.data, press.keyboard, keyboard)
        now = self._clock()
        self._last_presses[incoming.chat_id] = _Press(
            at=now,
            message_id=press.message_id,
            button=self._identify(press.data),
            alert=reply.rendered.alert,
            has_succeeded=not reply.refused,
            has_redrawn_card=reply.kind.redraws,
            successors=set(map(self._identify, in_place)),
        )
        message = (incoming.chat_id, press.message_id)
        if reply.has_marks:
            buttons = set(map(self._identify_action, chain(*keyboard)))
            self._drawings[message] = _Drawing(now, buttons)
        elif reply.rendered.html and reply.can_replace_message(press):
            self._drawings.pop(message, None)
            if reply.is_permanent_after(press):
                self._permanent_messages[message] = True

    def _identify(self, data: str) -> int:
        return hash(repr(self._codec.find(data)))

    def _identify_action(self, data: str) -> int:
        """Identify a button as a notice would have it: for no organisation in particular."""
        callback = self._codec.find(data)
        if callback and hasattr(callback, acting.FIELD):
            callback = replace(callback, **{acting.FIELD: 0})
        return hash(repr(callback))


def list_in_place(pressed: str, before: Keyboard, after: Keyboard) -> list[str]:
    """Return the buttons of a new keyboard that may lie where the pressed one did.

    Rows are counted both from the top and from the bottom: which edge of a message stays where it
    was depends on the scrolling. The buttons of a row share its width equally.

    For example, "For" stands above "Abstain", and the reply to "For" adds a row at the bottom. In a
    chat that is scrolled to its end both move up, so "Abstain" is now under the finger.

    If the keyboard keeps its shape, the only such button is the pressed one's own replacement. So
    quick marks on other options or names all count, provided that a mark adds and removes no row.
    """
    found = []
    for index, old_row in enumerate(before):
        if pressed not in old_row:
            continue
        left = old_row.index(pressed) / len(old_row)
        right = (old_row.index(pressed) + 1) / len(old_row)
        for new_index, row in enumerate(after):
            if new_index not in {index, index + len(after) - len(before)}:
                continue
            for column, data in enumerate(row):
                if column / len(row) < right and (column + 1) / len(row) > left:
                    found.append(data)
    return found


def _find_chat_press(incoming: IncomingUpdate) -> ButtonPress | None:
    """Return None for a page, whose presses have no query: a browser needs each one's answer."""
    event = incoming.event
    if isinstance(event, ButtonPress) and event.query_id:
        return event
    return None
