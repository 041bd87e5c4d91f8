"""Links between participants: what one side may state, and when it counts."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from enum import StrEnum

from bot.refusal import Refusal
from bot.text_folding import fold_words

LATE_ANSWER_PERIOD = timedelta(days=14)
"""How long a survey stays open after its date."""
SURVEY_REMINDER_LEAD = timedelta(days=2)
MAX_STATEMENTS_PER_DAY = 10
"""New links, activations and contracts of one organisation with one partner."""


class LinkKind(StrEnum):
    SUPPLY = "supply"
    SERVICE = "service"
    RND = "rnd"
    CLINICAL = "clinical"
    TRAINING = "training"
    SALES = "sales"
    INFRASTRUCTURE = "infrastructure"
    FINANCE = "finance"


class LinkState(StrEnum):
    PROPOSED = "proposed"
    CONFIRMED = "confirmed"
    """The only state in which a link counts, and in which other participants see it."""
    DECLINED = "declined"
    ENDED = "ended"


class Relation(StrEnum):
    """What the stating side does: the direction of a link and whether it is active."""

    SUPPLIES = "supplies"
    BUYS = "buys"
    WILL_SUPPLY = "will_supply"
    WILL_BUY = "will_buy"

    @property
    def is_supplier(self) -> bool:
        return self in {Relation.SUPPLIES, Relation.WILL_SUPPLY}

    @property
    def is_active(self) -> bool:
        return self in {Relation.SUPPLIES, Relation.BUYS}


@dataclass(frozen=True)
class Party:
    """A participant, as far as links and connectedness need it."""

    id: int
    name: str
    cluster_role: str | None
    votes: bool
    share_percent: int | None
    """The share of its output used in the cluster. Only it and the organisers may see this."""


@dataclass(frozen=True, kw_only=True)
class Link:
    """One organisation supplies something to another, or plans to."""

    id: int = 0
    supplier_id: int
    customer_id: int
    supplier_name: str = ""
    customer_name: str = ""
    kind: LinkKind
    subject: str
    is_active: bool
    """False for a planned link."""
    state: LinkState = LinkState.PROPOSED
    awaited_id: int | None = None
    """The side that has to answer. On a confirmed link: whether it has become active."""
    stated_by: int
    """The person who proposed the link or, later, its activation."""
    stated_at: datetime
    is_confirmed_on_behalf: bool = False
    """Whether the other side did not confirm the latest statement itself.

    Either its author represents both sides, or an organiser recorded the answer.
    """
    contract_number: str | None = None
    """Like the date, for the two sides and the organisers only."""
    contract_date: date | None = None
    version: int = 1
    """Grows with each statement and answer, so that an old button cannot answer a new question."""

    @property
    def side_ids(self) -> tuple[int, int]:
        return self.supplier_id, self.customer_id

    @property
    def awaited_name(self) -> str:
        """The name of the side that has to answer, if there is an `awaited_id`."""
        return self.supplier_name if self.awaited_id == self.supplier_id else self.customer_name

    @property
    def is_confirmed(self) -> bool:
        return self.state is LinkState.CONFIRMED

    @property
    def is_open(self) -> bool:
        return self.state in {LinkState.PROPOSED, LinkState.CONFIRMED}

    @property
    def is_stated_active(self) -> bool:
        """Whether the statement that awaits an answer says that the link is active."""
        return self.is_active or self.is_confirmed

    @property
    def can_be_activated(self) -> bool:
        return self.is_confirmed and not self.is_active and self.awaited_id is None

    def has_side_in(self, organisation_ids: Collection[int]) -> bool:
        return self.supplier_id in organisation_ids or self.customer_id in organisation_ids

    def other_side(self, organisation_id: int) -> int:
        return self.customer_id if organisation_id == self.supplier_id else self.supplier_id


def find_duplicate(link: Link, others: Iterable[Link]) -> Link | None:
    """Return a link with the same sides, kind and subject, ignoring case and punctuation."""
    identity = _identity(link)
    return next((other for other in others if _identity(other) == identity), None)


def _identity(link: Link) -> tuple[object, ...]:
    return link.side_ids, link.kind, fold_words(link.subject)


def answer(
    link: Link, *, version: int, own_ids: Collection[int], person_id: int, agrees: bool
) -> Link:
    """Return the link after the awaited side's answer. A declined activation leaves it planned.

    Raises:
        Refusal: If that `version` awaits no answer from any of the organisations `own_ids`.
    """
    if link.version != version or link.awaited_id not in own_ids:
        raise Refusal("links-answered-already")
    return _apply_answer(link, agrees=agrees, is_on_behalf=person_id == link.stated_by)


def record_answer(link: Link, *, agrees: bool) -> Link:
    """Return the link after an answer that its awaited side gave to an organiser."""
    return _apply_answer(link, agrees=agrees, is_on_behalf=True)


def _apply_answer(link: Link, *, agrees: bool, is_on_behalf: bool) -> Link:
    answered = replace(link, awaited_id=None, version=link.version + 1)
    if not agrees:
        return answered if link.is_confirmed else replace(answered, state=LinkState.DECLINED)
    return replace(
        answered,
        state=LinkState.CONFIRMED,
        is_active=link.is_stated_active,
        is_confirmed_on_behalf=is_on_behalf,
    )


def propose_activation(link: Link, *, own_id: int, person_id: int, now: datetime) -> Link:
    """Return a planned link that awaits the other side's word; raise Refusal for any other."""
    if not link.can_be_activated:
        raise Refusal("links-changed")
    awaited_id, version = link.other_side(own_id), link.version + 1
    return replace(link, awaited_id=awaited_id, stated_by=person_id, stated_at=now, version=version)


def end(link: Link) -> Link:
    """Return the link ended or withdrawn; raise Refusal unless it is open."""
    check_is_open(link)
    return replace(link, state=LinkState.ENDED, awaited_id=None, version=link.version + 1)


def check_is_open(link: Link) -> None:
    if not link.is_open:
        raise Refusal("links-changed")


@dataclass(frozen=True)
class LinkSurvey:
    """The organisers' request that every participant state its links."""

    id: int
    due: date
    """The last day for answers."""
    started_at: datetime

    def is_open(self, today: date) -> bool:
        return today - self.due <= LATE_ANSWER_PERIOD
