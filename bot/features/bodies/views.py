"""A body's row in the list, and the parts of its card: its members and its rules in plain words."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cache

from bot.features.assembly.counting.majorities import quorum_needed
from bot.features.assembly.models import Body, Member
from bot.features.assembly.operations.ballots import decision_date
from bot.features.assembly.views import body_name
from bot.features.bodies.callbacks import ShowBody
from bot.framework.records.callbacks import EditRecord
from bot.framework.request import Context
from bot.framework.screen import (
    Avatar,
    Block,
    Button,
    Callout,
    Capitalised,
    Heading,
    Icon,
    Meta,
    NotInChat,
    Row,
    Status,
    Table,
    Text,
    joined,
    lines,
)


def _status(body: Body) -> Status | None:
    if body.cancel_reason:
        return Status(Text("body-dissolved"))
    return None


def list_row(body: Body, participant_count: int) -> Row:
    size = Text.of("body-size", count=len(body.member_ids))
    origin = None
    if body.is_assembly:
        size = Text.of("body-size", count=participant_count)
        origin = Text("body-of-all")
    elif body.election_ids:
        origin = Text("body-is-elected")
    return Row(
        body_name(body),
        [Capitalised(joined(size, origin))],
        link=ShowBody(body.id),
        lead=Icon.BODY,
        status=_status(body),
    )


def heading(body: Body, members: Sequence[Member]) -> Heading:
    if not members:
        return Heading(body_name(body), status=_status(body))
    size = Text.of("body-size", count=len(members))
    if not body.is_assembly:
        return Heading(body_name(body), status=_status(body), meta=[Meta(Icon.PEOPLE, size)])
    voters = Text.of("body-voters", count=sum(member.votes for member in members))
    return Heading(
        body_name(body),
        summary=Text("body-list-register"),
        meta=[Meta(Icon.PEOPLE, size), Meta(Icon.VOTE, voters)],
    )


def member_blocks(
    context: Context, body: Body, members: Sequence[Member], elect: Button | None
) -> list[Block]:
    """Return the members with how each of them came, or say that there are none yet."""
    if not members:
        if elect is None:
            return [Callout("neutral", Text("body-list-empty"))]
        hint = Text("body-list-empty-hint")
        return [Callout("neutral", Text("body-list-empty"), text=hint, buttons=[elect])]

    @cache  # one election seats many
    def describe_origin(election_id: int | None) -> Text:
        if election_id is None:
            return Text("body-member-added")
        election = context.store.ballots.get(election_id)
        day = decision_date(context, election)
        if election.is_by_election:
            return Text.of("body-member-by-elected", day=day)
        return Text.of("body-member-elected", day=day)

    def to_row(member: Member) -> Row:
        origin = describe_origin(body.election_ids.get(member.organisation_id))
        return Row(member.name, [origin], lead=Avatar(member.name, is_organisation=True))

    def to_chat_row(member: Member) -> Row:
        return Row(member.name, group=to_row(member).details[0])

    by_origin = sorted(members, key=lambda each: body.election_ids.get(each.organisation_id, 0))
    table = Table(members, to_row, in_chat=Table(by_origin, to_chat_row))
    edit = elect and Button(Text("body-change-members"), EditRecord.at(body, "body_members"))
    return [NotInChat(Heading(Text("label-body_members"), link=edit)), table]


def no_meetings_callout() -> Callout:
    return Callout("neutral", Text("body-meetings-none"), text=Text("body-meetings-none-hint"))


def list_rules(body: Body, voter_count: int) -> list[Text]:
    """Return three paragraphs: what a decision needs, the time limits, and its legal force."""
    terms = body.terms
    needed = quorum_needed(terms.quorum, voter_count) if voter_count else 0
    quorum = Text.of("body-rule-quorum", rule=str(terms.quorum), needed=needed, voters=voter_count)
    majority = Text.of("body-rule-majority", threshold=str(terms.threshold), base=str(terms.base))
    notice = Text.of("body-rule-notice", days=body.notice_days)
    ballot = Text.of("body-rule-ballot", days=body.min_ballot_days)
    return [lines(quorum, majority), lines(notice, ballot), describe_force(body)]


def describe_force(body: Body) -> Text:
    return Text.of("body-rule-force", force=str(body.terms.legal_force))
