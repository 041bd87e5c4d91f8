"""Says whether a button in a chat contradicts the database, without asking the code that draws it.

A button that acts is pressed, and the press is rolled back. A tick is looked up in the tables.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from functools import cache
from itertools import chain
from typing import NamedTuple
from unittest.mock import patch

from bot.features.announcements.callbacks import Acknowledge
from bot.features.assembly.callbacks import CastVote
from bot.features.ballots.callbacks import Choose, ReplaceVote
from bot.features.home.callbacks import SwitchLanguage
from bot.features.inbox.callbacks import FileItem
from bot.features.meetings.attendance.callbacks import (
    RecordGuestRsvp,
    RecordRsvp,
    SetGuestPresence,
    SetPresence,
)
from bot.features.meetings.hall.callbacks import MarkInBallotHall, MarkInTypedHall, SelectVoter
from bot.features.polls.callbacks import AnswerPoll
from bot.framework.app_context import AppContext
from bot.framework.callbacks import Callback
from bot.framework.confirmation import Confirm
from bot.framework.forms.callbacks import StepCallback
from bot.framework.policies import decode_and_authorise
from bot.framework.rendered import RenderedScreen
from bot.framework.request import Request
from bot.framework.stamps import acting_as_shown
from bot.lib.refusal import Refusal
from storage.sql import Sql
from storage.store import Store
from tests.support.plugins import collect_entries

_VOTE = "votes WHERE ballot_id = :ballot_id AND organisation_id IN acting AND choice = :choice"
TICKS: dict[type[Callback], str] = {
    CastVote: _VOTE,
    ReplaceVote: _VOTE,
    # Its marks are stored nowhere. After the close they are those of the vote, and a press on a
    # ticked option gives that vote without one letter.
    Choose: """ballots WHERE id = :ballot_id AND (closed_at IS NULL OR id IN (
        SELECT ballot_id FROM votes WHERE organisation_id IN acting
        AND length(choice) = length(replace(:choice, 'none', '')) + 1))""",
    SelectVoter: """drafts WHERE person_id = :reader AND form = 'hands' AND subject = :ballot_id
        AND instr(' ' || json_extract(answers, '$.selected') || ' ', ' ' || :voter || ' ')""",
    MarkInBallotHall: """ballot_rolls
        WHERE ballot_id = :ballot_id AND organisation_id = :voter AND is_present""",
    # It came, and one of the item's moments names it or has no hall (no "="), and so counts all.
    MarkInTypedHall: """agenda_items JOIN seats USING (meeting_id)
        WHERE id = :agenda_item_id AND organisation_id = :voter AND is_present
        AND (roll_versions || ' ' GLOB '*[=,:]' || :voter || '[,: ]*'
        OR length(replace(roll_versions, ' ', '')) <= length(replace(roll_versions, '=', '')))""",
    RecordRsvp: """seats
        WHERE meeting_id = :meeting_id AND organisation_id IN acting AND rsvp = :answer""",
    RecordGuestRsvp: """meeting_guests WHERE meeting_id = :meeting_id
        AND person_id = coalesce(nullif(:guest, 0), :reader) AND rsvp = :answer""",
    SetPresence: """seats WHERE meeting_id = :meeting_id AND organisation_id = :invitee
        AND is_present AND has_left = (:presence = 'left')
        AND (:presence IN ('left', 'absent') OR is_online = (:presence = 'online'))""",
    SetGuestPresence: """meeting_guests
        WHERE meeting_id = :meeting_id AND person_id = :guest AND is_present""",
    AnswerPoll: """poll_answers WHERE poll_id = :poll_id AND organisation_id IN acting
        AND ' ' || marks || ' ' GLOB '*[^0-9]' || :option || '[^0-9]*'""",
    Acknowledge: """responses WHERE subject_type = 'announcement' AND subject_id = :announcement_id
        AND organisation_id IN acting AND answered_at IS NOT NULL""",
    FileItem: "inbox_items WHERE id = :inbox_item_id AND instr(filings, :choice)",
    SwitchLanguage: "people WHERE id = :reader AND language = :language",
    **collect_entries("crawl", "TICKS"),
}
"""The rows of which a tick says that one exists. The parameters are the button's fields."""

KNOWN_GAPS: dict[str, set[str]] = {
    # The refusal says what must be corrected first.
    "PutToVote": {"ballot-round-is-outdated"},
    "EnterHand": {"ballot-round-is-outdated"},
    "EnterOtherHands": {"ballot-round-is-outdated"},
    "EnterSelectedHands": {"ballot-round-is-outdated", "hall-marks-are-used"},
    "SetPresence": {"attendance-has-vote", "attendance-is-final"},
    **collect_entries("crawl", "KNOWN_GAPS"),
}
"""By route, the refusals that a button in a chat can still meet."""

_TICK_QUERY = """
WITH acting AS (
    SELECT :acting_for UNION
    SELECT organisation_id FROM listings
    WHERE :acting_for = 0 AND person_id = :reader AND ended_at IS NULL
) SELECT 1 FROM {}
"""
_READS_RECORDS = re.compile(
    r"(?!.*FROM (journal|outbox|jobs)\b)\s*(--[^\n]*\n)*(SELECT|WITH)", re.DOTALL
)
_QUESTIONS = (Confirm, StepCallback)
"""A confirmation and a form's step show no record. They are checked when they are answered."""


class HeldButton(NamedTuple):
    """A button that acts, in somebody's chat."""

    user: int
    data: str
    is_ticked: bool


class _WriteAttempt(BaseException):
    """Ends a press that was accepted."""


def list_acting(app: AppContext, user: int, message: RenderedScreen) -> Iterator[HeldButton]:
    callbacks = {each: app.renderer.codec.find(each.data) for each in chain(*message.buttons)}
    if any(isinstance(callback, _QUESTIONS) for callback in callbacks.values()):
        return
    for button, callback in callbacks.items():
        if isinstance(callback, Choose) and not callback.choice:  # it only opens a card
            continue
        if callback and app.routes[type(callback)].acts:
            yield HeldButton(user, button.data, button.is_chosen)


class _Trial(NamedTuple):
    reason: str
    results: dict[str, list[object]]
    """Of the queries that it made."""


class ButtonJudge:
    """Tries a button again only if something that it has read has changed. It knows no clock."""

    def __init__(self) -> None:
        self._first_trials: dict[HeldButton, _Trial] = {}
        self._last_trials: dict[HeldButton, _Trial] = {}

    def find_untrue(
        self, store: Store, request_of: Callable[[int], Request], buttons: Iterable[HeldButton]
    ) -> dict[HeldButton, str]:
        """Return for each "false tick", or the key of the refusal that its holder would get."""
        connection = store.sql._connection
        select = cache(lambda query: connection.execute(query).fetchall())

        def judge(button: HeldButton) -> str:
            for trial in (self._first_trials.get(button), self._last_trials.get(button)):
                if trial and all(select(query) == rows for query, rows in trial.results.items()):
                    return trial.reason
            statements: set[str] = set()
            connection.set_trace_callback(statements.add)
            reason = _try(request_of(button.user), button)
            connection.set_trace_callback(None)
            queries = filter(_READS_RECORDS.match, statements)
            trial = _Trial(reason, {query: select(query) for query in queries})
            self._first_trials.setdefault(button, trial)
            self._last_trials[button] = trial
            return reason

        return {button: reason for button in buttons if (reason := judge(button))}


def _try(request: Request, button: HeldButton) -> str:
    if request.actor.person_id is None:  # the bot has forgotten that chat
        return ""
    try:
        callback = decode_and_authorise(request, button.data)
        if button.is_ticked:
            return "" if _is_recorded(request, callback) else "false tick"
        with acting_as_shown(request, callback, button.data), _until_first_write(request):
            request.app.routes[type(callback)].handler(request, callback)
    except Refusal as refusal:
        route = type(request.app.renderer.codec.decode(button.data)).__name__
        if refusal.key not in KNOWN_GAPS.get(route, ()):
            return refusal.key
    return ""


@contextmanager
def _until_first_write(request: Request) -> Iterator[None]:
    """Stop at the first `change` and roll back: the notices and the reply would take far longer."""

    def stop(*_arguments: object, **_params: object) -> None:
        raise _WriteAttempt

    with suppress(_WriteAttempt), request.savepoint(), patch.object(Sql, "change", stop):
        yield
        stop()


def _is_recorded(request: Request, callback: Callback) -> bool:
    assert type(callback) in TICKS, f"Say in TICKS what a tick on {callback} means."
    params = {"acting_for": 0, "reader": request.actor.id, **vars(callback)}
    query = _TICK_QUERY.format(TICKS[type(callback)])
    return bool(request.store.sql._connection.execute(query, params).fetchall())
