"""The items of an agenda, with their notes and who counts for their typed resolutions."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum


@dataclass(frozen=True)
class AgendaLine:
    """An item as it is typed, before it is saved."""

    title: str
    speaker: str | None = None
    duration_minutes: int | None = None


class Timing(StrEnum):
    """What is known of when a typed resolution was decided."""

    AS_TYPED = ""
    """Only when it was typed. The secretary may have been writing up something earlier."""
    ANSWERED = "after"
    """The secretary has said who was in the hall for it."""
    DRAFT = "draft"
    """It was typed before the meeting, and nothing shows yet when its item was taken up.

    Until then its leavers are whoever is marked as having left; see `follow_leavers`.
    """


@dataclass(frozen=True)
class Moment:
    """Who counts for a typed resolution: its roll, and who was in the hall (product rule 2)."""

    roll_version: int = 0
    """`Meeting.roll_version` when it was typed."""
    left_ids: frozenset[int] = frozenset()
    """The voters that had left. It is only used without `hall_ids`."""
    timing: Timing = Timing.AS_TYPED
    hall_ids: frozenset[int] | None = None
    """The voters that were marked as in the hall, or that the secretary says were there.

    None counts everybody who came: it is a draft, was typed before anybody was marked, or was
    stored without a hall.
    """
    added_ids: frozenset[int] = frozenset()
    """Those marked after the meeting. They count, but make no quorum until she confirms them."""

    @property
    def is_answered(self) -> bool:
        return self.timing is Timing.ANSWERED

    def select_hall(self, came_ids: Iterable[int]) -> frozenset[int]:
        """Return those of the organisations that came which were in the hall."""
        if self.hall_ids is None:
            return frozenset(came_ids) - self.left_ids
        return (self.hall_ids | self.added_ids).intersection(came_ids)

    def select_for_quorum(self, came_ids: Iterable[int]) -> frozenset[int]:
        return self.select_hall(came_ids) - self.added_ids

    def with_fixed_hall(self, came_ids: Iterable[int]) -> Moment:
        """Return it with the same hall, which later marks do not join by themselves."""
        if self.hall_ids is not None:
            return self
        return Moment(self.roll_version, hall_ids=self.select_hall(came_ids))

    def encode(self) -> str:
        """Return one word, such as "0", or "1:::=4,7:9" for 4 and 7 in the hall, and 9 added."""
        hall = "" if self.hall_ids is None else f"={_join_ids(self.hall_ids)}"
        left = _join_ids(self.left_ids)
        added = _join_ids(self.added_ids)
        return f"{self.roll_version}:{left}:{self.timing}:{hall}:{added}".rstrip(":")

    @classmethod
    def decode(cls, word: str) -> Moment:
        version, left, timing, hall, added, *_padding = f"{word}::::".split(":")
        hall_ids = _split_ids(hall.removeprefix("=")) if hall else None
        return cls(int(version), _split_ids(left), Timing(timing), hall_ids, _split_ids(added))


def _join_ids(ids: Iterable[int]) -> str:
    return ",".join(map(str, sorted(ids)))


def _split_ids(text: str) -> frozenset[int]:
    return frozenset(map(int, text.replace(",", " ").split()))


@dataclass(frozen=True, kw_only=True)
class AgendaItem:
    id: int = 0
    meeting_id: int = 0
    number: int
    """Its position on the agenda, from 1."""
    title: str
    speaker: str | None = None
    duration_minutes: int | None = None
    files: str = ""
    """The references of its files, separated by spaces."""
    is_late: bool = False
    """Whether it was added, or retitled in the agenda, after the notice was sent."""
    is_reached: bool = False
    """Whether the meeting has come to it. See also `was_considered`."""
    heard: str = ""
    spoke: str = ""
    """What the secretary has said to be speeches."""
    remarks: str = ""
    """The notes that she has put under no heading."""
    decided: str = ""
    """The resolutions that were typed without a ballot, as a rule one on each line."""
    roll_versions: str = ""
    """The encoded `Moment` of each of them, separated by spaces; "" if all are "0"."""

    @property
    def moments(self) -> list[Moment]:
        """`roll_versions`, decoded. For each resolution with its moment, see `list_typed`.

        If all are "0", there is one for each line under "Decided", which may be too many.
        """
        words = self.roll_versions.split() or ["0" for _line in self.decided.splitlines()]
        return list(map(Moment.decode, words))

    def with_moments(self, moments: Sequence[Moment]) -> AgendaItem:
        if all(moment == Moment() for moment in moments):
            return replace(self, roll_versions="")
        return replace(self, roll_versions=" ".join(moment.encode() for moment in moments))

    @property
    def has_notes(self) -> bool:
        return bool(self.heard or self.spoke or self.remarks or self.decided)

    def was_considered(self, *, has_outcome: bool) -> bool:
        """Return what the minutes and all screens say of it once the meeting is over.

        Args:
            has_outcome: Whether it has a counted ballot or an action item.
        """
        return self.is_reached or self.has_notes or has_outcome
