"""Typed tracking codes and typed votes. Words never cast a vote, and a secret one is not stored."""

from __future__ import annotations

import re
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import (
    title_words,
)
from bot.features.assembly.ballots import views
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
from bot.lib.vocabulary.ballots import (
    FOR_OR_AGAINST_PATTERN,
    VOTE_CHOICE_PATTERN,
    VOTE_OPENING_PATTERN,
)

_OPENING = rf"(?:\d+\W+)?(?:{VOTE_OPENING_PATTERN}\W+)*"
"""Matches what may precede a choice: the number of a question, and words such as "we vote"."""
_TYPED_VOTE = re.compile(rf"{_OPENING}{VOTE_CHOICE_PATTERN}\W*")
_VOTE_FOR_SOMEBODY = re.compile(rf"{_OPENING}{FOR_OR_AGAINST_PATTERN}\W+(.+)")
_CLAUSE_BREAK = re.compile(r"[\n.,;!]")
_STEM_CHARS = 3


def is_typed_vote(text: str) -> bool:
    """Return whether the whole text is just a vote, such as "for" or "We vote against!"."""
    return _TYPED_VOTE.fullmatch(fold_case(text).strip()) is not None


def names_a_choice(ballot: Ballot, text: str) -> bool:
    """Return whether a text is a vote, an option's title, or "I vote for" and part of a title."""
    text = _trim(text)
    return text in _list_titles(ballot) or _is_vote_in(ballot, text)


def gives_vote_away(ballot: Ballot, text: str) -> bool:
    """Return whether a message names a choice in its first line, or votes in any clause.

    Further down a bare title is no vote: a candidate's letter is signed with its name.
    """
    first_line = text.strip().partition("\n")[0]
    if names_a_choice(ballot, first_line):
        return True
    return any(_is_vote_in(ballot, _trim(clause)) for clause in _CLAUSE_BREAK.split(text))


def _trim(text: str) -> str:
    return fold_case(text).strip(' .!«»"')


def _list_titles(ballot: Ballot) -> list[str]:
    titles = []
    for option in ballot.options:
        words = title_words(option)
        titles += [_trim(words.ru), _trim(words.en)]
    return titles


def _is_vote_in(ballot: Ballot, text: str) -> bool:
    if is_typed_vote(text):
        return True
    match = _VOTE_FOR_SOMEBODY.fullmatch(text)
    if match is None:
        return False
    common_stems = _stems(match[1]) & _stems(" ".join(_list_titles(ballot)))
    return bool(common_stems)


def _stems(text: str) -> set[str]:
    """Return the first letters of each word.

    The stems are short because Russian inflects names: "for Anna" («Анна») is «за Анну».
    """
    return {word[:_STEM_CHARS] for word in re.findall(r"\w{3,}", text)}


def _list_ballots_given_away(request: Request, text: str) -> list[Ballot]:
    """Return the user's open secret ballots in which the text reads like a vote."""
    ballots = []
    for ballot in request.store.ballots.list_unfinished():
        if ballot.is_open and ballot.is_secret and gives_vote_away(ballot, text):
            box = request.store.votes.load_box(ballot)
            if list_own_voters(request, ballot, box):
                ballots.append(ballot)
    return ballots


def _to_row(ballot: Ballot) -> Row:
    return Row(views.short_question(ballot), link=callbacks.ShowBallot(ballot.id))


def refuse_typed_secret_vote(request: Request, message: FreeMessage) -> Screen | None:
    """Answer a text that reads like a vote in a secret ballot, so that it is not even held.

    A typed vote in an open ballot is an ordinary message, which gets the ballot's buttons.
    """
    ballots = _list_ballots_given_away(request, strip_html(message.content.html))
    if not ballots:
        return None
    warning = screen(Text("ballot-secret-not-by-text"), Table(ballots, _to_row))
    return replace(warning, is_refusal=True)


def keep_vote_secret(request: Request, message: FreeMessage) -> Screen | None:
    """Keep out of the inbox a reply or follow-up that reads like a secret vote."""
    if not (message.quote or is_follow_up(request, message)):
        return None
    return refuse_typed_secret_vote(request, message)


def look_up_tracking_code(request: Request, message: FreeMessage) -> Screen | None:
    """Answer a message that holds a tracking code, so that nothing stores it with its sender.

    An unknown code is recognised only by its looks, and so not while a form awaits an answer.
    """
    store = request.store
    text = strip_html(message.content.html)
    code = find_tracking_code(text)
    if not code:
        return None
    ballot_id = store.votes.find_ballot_id_by_code(code)
    if ballot_id is None:
        if not looks_like_only_a_code(text) or store.drafts.find_open(request.actor.id):
            return None
        return screen(Text("ballot-code-not-published"))
    ballot = store.ballots.get(ballot_id)
    if not (ballot.verdict and request.has_permission(Permission.READ)):
        return screen(Text("ballot-code-not-published"))
    return _show_vote_with_code(request, ballot, code)


def _show_vote_with_code(request: Request, ballot: Ballot, code: str) -> Screen:
    if integrity.find_mismatches(request.store, ballot.id):
        raise Refusal("ballot-altered")
    box = request.store.votes.load_box(ballot)
    if count_box(ballot, box).is_withheld:
        choice = Text("result-withheld")
    else:
        open_choices = {vote.tracking_code: vote.choice for vote in box.votes.values()}
        choice = views.choice_text(ballot, box.secret_choices.get(code) or open_choices[code])
    heading = Text.of("ballot-code-found", question=views.short_question(ballot))
    return screen(views.lines(heading, choice), buttons=[views.card_button(ballot)])


def refuse_other_than_code(_request: Request, _target: object, message: FreeMessage) -> None:
    """Refuse a text that was typed into the code field of the details page.

    A real code never gets here, because `look_up_tracking_code` takes it first.
    """
    if message.is_from_field:
        raise Refusal("ballot-code-not-published")
