"""Finds the organisation for which a user acts, on any route that declares `acting`.

Most people are listed for one organisation and are never asked. Somebody with several gets the
question "For which organisation?". Staff may pick any, and the action is then marked as entered.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Annotated

from bot.framework.callbacks import Callback
from bot.framework.email_links import subject_of
from bot.framework.policies import decode_and_authorise
from bot.framework.request import Context, NamedOrganisation, Request
from bot.framework.screen import (
    Avatar,
    Block,
    Button,
    ChatOnly,
    Closing,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    TextInput,
    screen,
)
from bot.framework.stamps import describe_entry
from bot.lib.parsing.text_folding import contains_words, pad_numbers
from bot.lib.refusal import Refusal

FIELD = "acting_for"
"""The name of the callback's field and the handler's parameter. The field is 0 until resolved."""
WITHHELD = "withheld"
"""What a handler gets for one of `Acting.secret_fields` after the user had to be asked."""
_MAX_ROWS_WITHOUT_SEARCH = 10
_MAX_MATCHES_SHOWN = 5


def list_response(request: Request, callback: Callback) -> list[object]:
    """Return who gave the organisation's response to the callback's record, and when."""
    subject = subject_of(callback)
    organisation_id = getattr(callback, FIELD)
    load = partial(request.store.responses.list_for, subject)
    for response in request.load_once(("responses", subject), load):
        if response.organisation_id == organisation_id and response.answered_at:
            at = response.answered_at.timestamp()
            return [describe_entry(request, organisation_id, response.answered_by, at)]
    return []


@dataclass(frozen=True)
class Acting:
    """Declares that a route acts for an organisation."""

    among: Callable[..., Collection[int]] | None = None
    """Returns the ids of the organisations concerned; None for all. Called like the handler."""
    by_contacts: bool = False
    """Whether a contact may do it too, and not only those who may act for the organisation."""
    with_former: bool = False
    """Whether staff may also act for those of `among` that have since left or been merged."""
    secret_fields: tuple[str, ...] = ()
    """The callback's fields to hide if the user must be asked, since that question is stored."""
    quote: Callable[..., Screen] | None = None
    """Returns what a chat must show with that question, whose answer does the action."""
    rests_on: Callable[..., Sequence[object]] = list_response
    """Returns the entry that a press by staff would replace or remove, for the button's stamp.

    It is called for each button of a list, so it loads with `request.load_once`.
    """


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


def is_entry(context: Context, acting: Acting, callback: Callback) -> bool:
    """Return whether a button is an organiser's, and names an organisation that is not her own."""
    organisation_id = getattr(callback, FIELD)
    if not (organisation_id and isinstance(context, Request) and context.actor.is_organiser):
        return False
    own_ids = context.list_own_ids() if acting.by_contacts else context.list_acting_ids()
    return organisation_id not in own_ids


def list_candidates(
    request: Request, acting: Acting, concerned_ids: Collection[int] | None
) -> list[ActingFor]:
    """Return the organisations for which the user may act: their own, then for staff all others.

    `concerned_ids` narrows the result to these organisations; None does not narrow it.
    """
    candidates = []
    acting_ids = request.list_acting_ids()
    for organisation in request.list_own_organisations():
        if acting.by_contacts or organisation.id in acting_ids:
            candidates.append(ActingFor(organisation.id, organisation.name, is_entered=False))

    if request.actor.is_organiser:
        own_ids = {candidate.organisation_id for candidate in candidates}
        for organisation in _list_for_staff(request, acting, concerned_ids):
            if organisation.id not in own_ids:
                candidates.append(ActingFor(organisation.id, organisation.name, is_entered=True))

    if concerned_ids is None:
        return candidates
    return [candidate for candidate in candidates if candidate.organisation_id in concerned_ids]


def _list_for_staff(
    request: Request, acting: Acting, concerned_ids: Collection[int] | None
) -> Sequence[NamedOrganisation]:
    if acting.with_former:
        concerned = request.store.organisations.get_many(concerned_ids or ())
        return sorted(concerned.values(), key=lambda organisation: pad_numbers(organisation.name))
    return request.store.organisations.list_participants()


def resolve(candidates: Sequence[ActingFor], chosen_id: int) -> ActingFor | None:
    """Return the chosen candidate or else the user's only own one; None if they must be asked.

    Raises:
        Refusal: If the user may not act for the chosen organisation, or for any.
    """
    if not candidates:
        raise Refusal("acting-for-nobody")
    if chosen_id:
        for candidate in candidates:
            if candidate.organisation_id == chosen_id:
                return candidate
        raise Refusal("acting-for-nobody")
    own_candidates = [candidate for candidate in candidates if not candidate.is_entered]
    if len(own_candidates) == 1:
        return own_candidates[0]
    return None


def show_picker(request: Request, callback: PickOrganisation, words: str = "") -> Screen:
    """List the organisations for which the action can be done; `words` filter them."""
    action = decode_and_authorise(request, callback.action)
    route = request.app.routes[type(action)]
    if route.list_acting is None:
        raise Refusal("button-expired")
    candidates = route.list_acting(request, action)
    matches = [candidate for candidate in candidates if contains_words(candidate.name, words)]

    def to_row(candidate: ActingFor) -> Row:
        link = replace(action, **{FIELD: candidate.organisation_id})
        return Row(candidate.name, link=link, lead=Avatar(candidate.name, is_organisation=True))

    summary = None
    if any(candidate.is_entered for candidate in candidates):
        summary = Text("acting-entered")
    search = None
    if len(candidates) > _MAX_ROWS_WITHOUT_SEARCH:
        search = Text("page-filter")
    blocks: list[Block] = [Heading(Text("acting-which"), summary=summary)]
    if route.quote_acting:
        blocks.append(ChatOnly(*route.quote_acting(request, action).blocks))
    if words and len(matches) > _MAX_MATCHES_SHOWN:  # a filtered list has no pages
        blocks.append(Table(matches[:_MAX_MATCHES_SHOWN], to_row))
        blocks.append(Text.of("pick-fitting", count=len(matches)))
    elif matches:
        blocks.append(Table(matches, to_row, search=search))
    else:
        blocks.append(Text("pick-no-match"))
        blocks.append(Table(candidates, to_row))

    if search and not words:
        blocks.append(ChatOnly(Closing(Text("pick-hint"))))

    buttons = []
    origin = route.read_only_handler(request, action).source
    if origin:
        buttons.append(Button(Text("form-back"), origin).as_back())

    # The callback does not hold the words, so it cannot show a filtered list again.
    source = None if words and matches else callback
    picker = screen(*blocks, buttons=buttons, source=source, text_input=TextInput(callback))
    return picker.marked(route.marker)
