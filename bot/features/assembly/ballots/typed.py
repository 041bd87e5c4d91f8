"""Typed tracking codes and typed votes. Words never cast a vote, and a secret one is not stored."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.ballots import cards, views
from bot.features.assembly.ballots.voters import list_own_voters
from bot.features.assembly.counting.rules import count_box
from bot.features.assembly.counting.tracking_codes import find_tracking_code, looks_like_only_a_code
from bot.features.assembly.models import Ballot
from bot.features.assembly.operations import integrity
from bot.features.inbox.services import is_follow_up
from bot.framework.feature import FreeMessage
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.screen import Row, Screen, Table, Text, screen
from bot.lib.parsing.rich_text import strip_html
from bot.lib.parsing.text_folding import fold_case
from bot.lib.refusal import Refusal

_OPENING = r"(?:\d+\W+)?(?:(?:я|мы|голосу\w+|наш голос|i|we|vote)\W+)*"
_TYPED_VOTE = re.compile(
    _OPENING + r"(?:за|против(?: всех)?|воздерж\w+|for|against(?: all)?|abstain)\W*"
)
_VOTE_FOR_SOMEBODY = re.compile(_OPENING + r"(?:за|против|for|against)\W+(.+)")
_STEM_CHARS = 3


def is_typed_vote(text: str) -> bool:
    """Return whether the whole text is just a vote, such as «за» or "We vote against!"."""
    return _TYPED_VOTE.fullmatch(fold_case(text).strip()) is not None


def names_a_choice(ballot: Ballot, text: str) -> bool:
    """Return whether a text is a vote, an option's title, or «голосую за» and part of one."""
    text = fold_case(text).strip(' .!«»"')
    titles = [fold_case(option.title).strip(' .!«»"') for option in ballot.options]
    if is_typed_vote(text) or text in titles:
        return True
    match = _VOTE_FOR_SOMEBODY.fullmatch(text)
    return match is not None and not _stems(match[1]).isdisjoint(_stems(" ".join(titles)))


def _stems(text: str) -> set[str]:
    """They are short because Russian inflects names: «Анна», «за Анну»."""
    return {word[:_STEM_CHARS] for word in re.findall(r"\w{3,}", text)}


def _list_named_ballots(request: Request, text: str) -> list[Ballot]:
    """Return the open ballots of the user's organisations in which the text reads like a vote."""
    return [
        ballot
        for ballot in request.store.ballots.list_unfinished()
        if ballot.is_open
        and names_a_choice(ballot, text)
        and list_own_voters(request, ballot, request.store.votes.load_box(ballot))
    ]


def _link_table(ballots: Sequence[Ballot]) -> Table[Ballot]:
    return Table(
        ballots, lambda each: Row(views.short_question(each), link=callbacks.ShowBallot(each.id))
    )


def _secret_warning(ballots: Sequence[Ballot]) -> Screen | None:
    if not any(ballot.is_secret for ballot in ballots):
        return None
    return replace(screen(Text("ballot-secret-not-by-text"), _link_table(ballots)), is_refusal=True)


def answer_typed_vote(request: Request, message: FreeMessage) -> Screen | None:
    """Answer a message such as «за» with the ballot's buttons."""
    text = strip_html(message.content.html)
    ballots = _list_named_ballots(request, text)
    if warning := _secret_warning(ballots):
        return warning
    if not (ballots and is_typed_vote(text)):
        return None
    if len(ballots) > 1:
        return screen(Text("ballot-not-by-text"), _link_table(ballots))
    return cards.show_card(request, ballots[0]).prepend(Text("ballot-not-by-text"))


def keep_vote_secret(request: Request, message: FreeMessage) -> Screen | None:
    """Keep out of the inbox a reply or follow-up whose first line reads like a secret vote."""
    if not (message.quote or is_follow_up(request, message)):
        return None
    first_line = strip_html(message.content.html).strip().partition("\n")[0]
    return _secret_warning(_list_named_ballots(request, first_line))


def look_up_tracking_code(request: Request, message: FreeMessage) -> Screen | None:
    """Answer a message that holds a tracking code, so that nothing stores it with its sender.

    An unknown code is recognised only by its looks, and so not while a form awaits an answer.
    """
    store, text = request.store, strip_html(message.content.html)
    if not (code := find_tracking_code(text)):
        return None
    ballot = store.ballots.find(store.votes.find_ballot_id_by_code(code) or 0)
    if ballot is None and (
        not looks_like_only_a_code(text) or store.drafts.find_open(request.actor.id)
    ):
        return None
    if not (ballot and ballot.verdict and request.has_permission(Permission.READ)):
        return screen(Text("ballot-code-not-published"))
    if integrity.find_mismatches(store, ballot.id):
        raise Refusal("ballot-altered")
    box = store.votes.load_box(ballot)
    choices = {vote.tracking_code: vote.choice for vote in box.votes.values()}
    found = Text("result-withheld")
    if not count_box(ballot, box).is_withheld:
        found = views.choice_text(ballot, box.secret_choices.get(code) or choices[code])
    heading = Text.of(
        "ballot-code-found", number=str(ballot.id), question=views.short_question(ballot)
    )
    return screen(views.lines(heading, found), buttons=[views.card_button(ballot)])


def refuse_other_than_code(_request: Request, _target: object, message: FreeMessage) -> None:
    """A code never gets here from the field of the details page: the lookup takes it first."""
    if message.is_from_field:
        raise Refusal("ballot-code-not-published")
