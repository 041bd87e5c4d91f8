"""Resolves "For which organisation?" for any route that has `acting`."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Annotated

from bot.framework.callbacks import Callback
from bot.framework.policies import decode_and_authorise
from bot.framework.request import Request
from bot.framework.screen import Button, Heading, Row, Screen, Table, Text, TextInput, screen
from bot.lib.parsing.text_folding import contains_words
from bot.lib.refusal import Refusal

if TYPE_CHECKING:
    from bot.features.people.models import Organisation

FIELD = "acting_for"
"""The name of the callback's field, which is 0 until it is resolved, and of the parameter."""


@dataclass(frozen=True)
class Acting:
    """Declares that a route acts for an organisation."""

    among: Callable[..., Collection[int]] | None = None
    """Returns the ids of the organisations concerned; None for all. Called like the handler."""
    by_contacts: bool = False
    """Whether a contact may do it too, and not only those who may act for the organisation."""
    with_former: bool = False
    """Whether staff may also act for those of `among` that have since left or been merged."""


@dataclass(frozen=True)
class ActingFor:
    """The organisation for which a handler acts."""

    organisation_id: int
    name: str
    is_entered: bool
    """Whether staff act for an organisation that is not their own."""


class PickOrganisation(Callback, tag="for"):
    action: Annotated[str, 40]
    """The encoded callback that needs an organisation."""


def list_candidates(
    request: Request, acting: Acting, concerned_ids: Collection[int] | None
) -> list[ActingFor]:
    """Return those for which the user may act: their own first, then for staff all others."""
    own = [
        organisation
        for organisation in request.list_own_organisations()
        if acting.by_contacts or request.may_act_for(organisation.id)
    ]
    others: list[Organisation] = []
    if request.actor.is_organiser and acting.with_former:
        concerned = request.store.organisations.get_many(concerned_ids or ()).values()
        others = sorted(concerned, key=lambda each: each.name)
    elif request.actor.is_organiser:
        others = [each for each in request.store.organisations.list_all() if each.is_participant]

    def convert(organisations: Sequence[Organisation], *, is_entered: bool) -> list[ActingFor]:
        return [
            ActingFor(each.id, each.name, is_entered)
            for each in organisations
            if concerned_ids is None or each.id in concerned_ids
        ]

    own_ids = {organisation.id for organisation in own}
    foreign = [organisation for organisation in others if organisation.id not in own_ids]
    return convert(own, is_entered=False) + convert(foreign, is_entered=True)


def resolve(candidates: Sequence[ActingFor], chosen_id: int) -> ActingFor | None:
    """Return the chosen candidate or else the user's only own one; None if they must be asked.

    Raises:
        Refusal: If the user may not act for the chosen organisation, or for any.
    """
    if chosen_id:
        candidates = [each for each in candidates if each.organisation_id == chosen_id]
    if not candidates:
        raise Refusal("acting-for-nobody")
    own = [each for each in candidates if chosen_id or not each.is_entered]
    return own[0] if len(own) == 1 else None


def show_picker(request: Request, callback: PickOrganisation, words: str = "") -> Screen:
    """List the organisations for which the action can be done; `words` filter them."""
    action = decode_and_authorise(request, callback.action)
    route = request.app.routes[type(action)]
    if route.list_acting is None:
        raise Refusal("button-expired")
    candidates = route.list_acting(request, action)
    matches = [each for each in candidates if contains_words(each.name, words)]

    def to_row(candidate: ActingFor) -> Row:
        return Row(candidate.name, link=replace(action, **{FIELD: candidate.organisation_id}))

    origin = route.read_only_handler(request, action).source
    return screen(
        Heading(Text("acting-which")),
        Text("acting-entered") if any(each.is_entered for each in candidates) else None,
        None if matches else Text("pick-no-match"),
        Table(matches or candidates, to_row),
        buttons=[Button(Text("form-back"), origin).as_back() if origin else None],
        source=None if words and matches else callback,
        text_input=TextInput(callback),
    )
