"""What a final election or by-election does to a body's list.

Results become final in the order in which their minutes are signed, which may not be the order in
which they were voted. The list is always the one that the order of voting gives.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import date, datetime

from bot.features.assembly.models import WINNER_PLACE, Ballot, BallotSubjectKind, Bilingual, Outcome
from bot.features.assembly.operations.ballots import decision_date, list_earlier_rounds
from bot.features.assembly.views import body_as_object
from bot.features.bodies import services
from bot.features.bodies.winners import elected_body_id, has_winners, list_winner_ids
from bot.features.people.models import Act
from bot.framework.i18n import Language
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.refusal import Refusal


def check_may_elect(context: Context, ballot: Ballot) -> None:
    """Raise Refusal if the election is for the general assembly or for a dissolved body."""
    body = context.store.bodies.get(elected_body_id(ballot))
    if body.is_assembly:
        raise Refusal("body-assembly-not-elected")
    body.check_is_not_dissolved()


def word_resolution(context: Context, ballot: Ballot) -> Bilingual | None:
    """Return an election's resolution, which names the body and says whether its members stay.

    It is never made from the question. Those words are free, and most votes are enough for an
    election even where a body needs more for anything else.
    """
    if ballot.is_procedural:
        return None
    is_addition = ballot.is_by_election
    for earlier in list_earlier_rounds(context, ballot):
        is_addition |= has_winners(context, earlier)
    body = context.store.bodies.get(elected_body_id(ballot))
    key = "resolution-elect-more" if is_addition else "resolution-elect-all"
    text = Text.of(key, body=body_as_object(body.name or ""), winners=WINNER_PLACE)
    translator = context.app.renderer.translator
    return Bilingual(
        ru=translator.to_plain_text(text, Language.RU),
        en=translator.to_plain_text(text, Language.EN),
    )


def seat_winners(context: Context, ballot: Ballot, outcome: Outcome) -> None:
    """Put the winners of a round that has just become final on the body's list.

    A by-election only adds them. An election of the whole body first removes everybody else, except
    those whom a later by-election has already seated. It does so once, so that its next round keeps
    what staff have changed meanwhile.

    Nothing changes if the round elected nobody, the body is dissolved, or the whole body has been
    elected again since.
    """
    body = context.store.bodies.get(elected_body_id(ballot))
    winner_ids = list_winner_ids(ballot, outcome)
    if body.cancel_reason or not winner_ids:
        return

    order = _voting_order(context, ballot)
    replaces_list = ballot.subject_kind == BallotSubjectKind.BODY
    for other in context.store.ballots.list_for_subject(BallotSubjectKind.BODY, body.id):
        if other.id == ballot.id or not other.final_at or not has_winners(context, other):
            continue
        other_order = _voting_order(context, other)
        if other_order > order:
            return
        if other_order == order:  # another round of the same election
            replaces_list = False

    seated_later_ids = set()
    for member_id, election_id in body.election_ids.items():
        if _voting_order(context, context.store.ballots.get(election_id)) > order:
            seated_later_ids.add(member_id)
    election_ids = dict(body.election_ids)
    new_ids = _follow_merges(context, winner_ids) - seated_later_ids
    for member_id in new_ids:
        election_ids[member_id] = ballot.id

    staying_ids = seated_later_ids if replaces_list else set(body.member_ids)
    body = replace(body, election_ids=election_ids)
    services.change_members(context, body, staying_ids | new_ids, Act.BODY_ELECTED)


def _voting_order(context: Context, ballot: Ballot) -> tuple[date, datetime, int]:
    """Return the key by which elections are sorted. All rounds of one election have the same.

    The day comes first, because a meeting may be entered, and its ballots counted, weeks later.
    """
    first, *_later = [*list_earlier_rounds(context, ballot), ballot]
    return decision_date(context, first), first.closed_at or context.now, first.id


def _follow_merges(context: Context, organisation_ids: Collection[int]) -> set[int]:
    """Return the participants that these organisations are now, after any merges."""
    participant_ids = set()
    for organisation in context.store.organisations.get_many(organisation_ids).values():
        if organisation.is_participant:
            participant_ids.add(organisation.id)
        elif organisation.merged_into_id is not None:
            participant_ids |= _follow_merges(context, [organisation.merged_into_id])
    return participant_ids
