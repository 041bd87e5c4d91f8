"""Checks of typed resolutions, their clause numbers, and what stands above the Sign button."""

from __future__ import annotations

import re
from collections.abc import Iterator

from bot.features.assembly import callbacks
from bot.framework.rendered import RenderedScreen
from tests.support.labels import ru
from tests.support.simulation.actions import Actions
from tests.support.simulation.cluster import Row
from tests.support.simulation.model import Edition, Meeting, Resolution
from tests.support.users import ORGANISER

_TYPED_DECISIONS = "SELECT * FROM decisions WHERE ballot_id IS NULL"
_SHARED_CLAUSES = """
SELECT d.clause FROM decisions d
JOIN ballots b ON b.id = d.ballot_id
JOIN decisions typed ON typed.agenda_item_id = b.agenda_item_id AND typed.clause = d.clause
WHERE typed.ballot_id IS NULL
"""


class Resolutions:
    """Each `find_…` method yields the breaches of one invariant."""

    def __init__(self, actions: Actions) -> None:
        self._actions = actions
        self._cluster = actions.cluster
        self._model = actions.model
        self._final: dict[int, Row] = {}
        self._clauses: dict[Edition, dict[Resolution, str]] = {}
        """The numbers that the screen of each edition gave to its typed resolutions."""

    def find_changes_of_final(self) -> Iterator[str]:
        """A typed decision never vanishes. It can only gain a correction."""
        final = {row["id"]: row for row in self._cluster.rows(_TYPED_DECISIONS)}
        for row in final.values():
            del row["correction"]
        for id_, old in self._final.items():
            if final.get(id_) != old:
                yield f"{old} became {final.get(id_)}"
        self._final = final

    def find_wrong_decisions(self) -> Iterator[str]:
        """The register has the typed resolutions of signed editions, and no others."""
        actual = []
        for row in self._cluster.rows(_TYPED_DECISIONS):
            actual.append((row["text"], row["correction"] or "", row["agenda_item_id"]))
        expected = []
        for meeting in self._model.meetings:
            for resolution in meeting.resolutions:
                if resolution.final_words:
                    item_id = self._actions.item_id(meeting)
                    expected.append((resolution.final_words, resolution.correction or "", item_id))
        if sorted(actual) != sorted(expected):
            yield f"the register has {sorted(actual)}, not {sorted(expected)}"

    def find_unseen_resolutions(self, shown: list[tuple[int, RenderedScreen]]) -> Iterator[str]:
        """Any screen or message with the Sign button has all that it would make final, in full."""
        meetings = {meeting.id: meeting for meeting in self._model.meetings}
        label = ru("minutes-sign")
        for user, screen in shown:
            for button in screen.all_buttons:
                if button.label != label:
                    continue
                sign = self._cluster.codec.decode(button.data)
                text = " ".join(screen.html.split())
                for words in meetings[sign.minutes_id].editions[sign.number - 1].resolved:
                    if words not in text:
                        yield f"{user} could sign without being shown {words!r}: {text}"

    def find_wrong_clauses(self) -> Iterator[str]:
        """Read each new edition, and compare the register with the latest."""
        for meeting in self._model.meetings:
            if not meeting.editions:
                continue
            edition = meeting.editions[-1]
            if edition not in self._clauses:
                yield from self._read_clauses(meeting)
            cited = {row["text"]: row["clause"] for row in self._final.values()}
            for resolution, clause in self._clauses[edition].items():
                if cited.get(resolution.final_words, clause) != clause:
                    yield f"clause {clause} is cited as {cited[resolution.final_words]}"
        for row in self._cluster.rows(_SHARED_CLAUSES):
            yield f"a voted and a typed decision are both clause {row['clause']}"

    def _read_clauses(self, meeting: Meeting) -> Iterator[str]:
        """A final or unchanged resolution keeps its number, and a dropped number never returns.

        Any other may have been written over an unsigned one, whose number it then takes.
        """
        edition = meeting.editions[-1]
        clauses: dict[Resolution, str] = {}
        self._clauses[edition] = clauses
        if not (edition.notes or edition.typed):
            return
        screen = self._cluster.press(ORGANISER, callbacks.ShowMinutes(meeting.id)).rendered
        text = " ".join(re.sub(r"<[^>]+>", " ", screen.html).split())
        mark = ru("minutes-carried-without-vote")
        for resolution in meeting.resolutions:
            if numbered := re.search(rf"(\d+\.\d+)\. {mark} {resolution.subject}", text):
                clauses[resolution] = numbered[1]
        if clauses.keys() != edition.typed.keys():
            yield f"the clauses are not {list(edition.typed.values())}: {text}"

        previous: dict[Resolution, str] = {}
        previous_words: dict[Resolution, str] = {}
        used = set()
        for earlier in meeting.editions[:-1]:
            previous = self._clauses[earlier]
            previous_words = earlier.typed
            used.update(previous.values())
        used -= set(previous.values())
        for resolution, clause in clauses.items():
            is_unchanged = previous_words.get(resolution) == edition.typed[resolution]
            is_fixed = is_unchanged or resolution.final_words
            if is_fixed and previous.get(resolution, clause) != clause:
                yield f"clause {previous[resolution]} became {clause}: {text}"
            if clause in used:
                yield f"clause {clause} is given to another resolution: {text}"
            used.add(clause)
