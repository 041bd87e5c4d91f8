"""Screens and notices about proposals that need a second approval."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.organisations.rules import Organisation
from bot.people.second_approval.rules import Act, Proposal
from bot.ui.feature import Task
from bot.ui.screen import Button, Screen, Text, screen

AT_ONCE = 40


@dataclass(frozen=True)
class Subject:
    """A proposal with the related data needed to display it."""

    proposal: Proposal
    organisation: Organisation
    proposed_by: str
    answers: Mapping[str, str]
    """The applicant's form answers for a mandate; otherwise empty."""


@dataclass(frozen=True)
class Prospect:
    """An open proposal as one organiser sees it."""

    proposal: Proposal
    seconds: Sequence[str]
    at: datetime
    may_confirm: bool
    may_drop: bool


def answers(proposal: Proposal) -> list[list[Button]]:
    """Return the confirm and drop rows; [] for a mandate, which is decided on its application."""
    if proposal.act is Act.MANDATE:
        return []
    where, which = proposal.organisation_id, proposal.id
    confirm = Button(Text(f"proposal-confirm-{proposal.act}"), callbacks.Confirm(where, which))
    return [[confirm], [drop_button(proposal)]]


def drop_button(proposal: Proposal) -> Button:
    where, which = proposal.organisation_id, proposal.id
    return Button(Text(f"proposal-drop-{proposal.act}"), callbacks.Drop(where, which))


def answers_of(prospect: Prospect) -> list[list[Button]]:
    """Return those of the confirm and drop rows that this organiser may use."""
    rows = answers(prospect.proposal)
    return rows if prospect.may_confirm else rows[1:] if prospect.may_drop else []


def outlook(prospect: Prospect) -> list[Text]:
    """Describe a proposal; a reader who cannot confirm it also sees who can, and the deadline."""
    proposal = prospect.proposal
    said = Text.of(f"proposal-open-{proposal.act}", reason=proposal.reason)
    if prospect.may_confirm:
        return [said]
    names = ", ".join(prospect.seconds)
    seconds = [Text.of("proposal-seconds", names=names)] if names else []
    return [said, *seconds, waits(prospect.at)]


def proposed(organisation: Organisation, proposal: Proposal, *, at: datetime) -> Screen:
    """Tell the proposer when the proposal takes effect automatically, and offer to drop it."""
    name = organisation.particulars.short_name
    text = Text.of(f"proposal-made-{proposal.act}", name=name, reason=proposal.reason)
    return screen(text, waits(at), buttons=[[drop_button(proposal)], [menu_button()]])


def waits(at: datetime) -> Text:
    """Say that a second organiser decides, and when the proposal takes effect otherwise."""
    return Text.of("proposal-waits", at=at)


def dropped(organisation: Organisation, proposal: Proposal) -> Screen:
    name = organisation.particulars.short_name
    text = Text.of(f"proposal-dropped-{proposal.act}", name=name)
    return screen(text, buttons=[[menu_button()]])


def votes_to_confirm(found: Sequence[Subject]) -> Screen:
    """List up to `MAX_LISTED_PROPOSALS` proposals, with one button that confirms them all."""
    if not found:
        return screen(Text("proposal-no-votes"), buttons=[[menu_button()]])
    shown = found[:AT_ONCE]
    lines = tuple(map(_line, shown))
    head = Text.of("proposal-votes", count=len(shown), lines=lines)
    confirm = Button(
        Text.of("proposal-confirm-votes", count=len(shown)),
        callbacks.ConfirmVotes(shown[-1].proposal.id),
    )
    return screen(head, buttons=[[confirm], [menu_button()]])


def given_votes(given: Sequence[Subject]) -> Text:
    names = [one.organisation.particulars.short_name for one in given]
    lines = tuple(Text.of("as-is", text=f"— {name}") for name in names)
    return Text.of("proposal-votes-given", count=len(names), lines=lines)


def votes_confirmed(given: Sequence[Subject]) -> Screen:
    """Tell the proposer which organisations have received their voting right."""
    return screen(given_votes(given), buttons=[[menu_button()]])


def _line(one: Subject) -> Text:
    p, by = one.organisation.particulars, one.proposed_by
    if one.proposal.act is Act.VOTE:
        return Text.of("proposal-vote-line", name=p.short_name, inn=p.inn, by=by)
    who = ", ".join(one.answers.get(key, "") for key in ("name", "position"))
    return Text.of("proposal-guest-line", name=p.short_name, inn=p.inn, who=who, by=by)


def votes_waiting(found: Sequence[Subject], until: datetime) -> Task:
    """Return an organiser's task to approve these voting right proposals."""
    text = Text.of("desk-votes", count=len(found))
    return Task(until, text, Button(Text("desk-open-votes"), callbacks.OpenVotes()))


def notice(found: Sequence[Subject], at: datetime) -> Screen:
    """Tell the whole cluster which proposals will take effect automatically, and when."""
    lines = tuple(
        Text.of(
            f"proposal-notice-{one.proposal.act}",
            name=one.organisation.particulars.short_name,
            inn=one.organisation.particulars.inn,
        )
        for one in found[:AT_ONCE]
    )
    return screen(Text.of("proposal-notice", at=at, lines=lines), buttons=[[menu_button()]])
