"""Warns of those in the hall who cannot vote secretly by phone. Nobody can enter such a vote."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_wording
from bot.features.assembly.counting.rules import count_box
from bot.features.assembly.models import Procedure, RollEntry
from bot.features.assembly.views import sentences
from bot.features.ballots.verdict_and_bars import has_threshold
from bot.features.meetings.hall.callbacks import SendAnyway, VoteOnPaper
from bot.features.meetings.hall.state import Hall
from bot.features.people.callbacks import Invite
from bot.features.people.listings.rules import filter_representatives
from bot.features.people.models import Listing
from bot.framework.request import Request
from bot.framework.screen import Button, Callout, Heading, Marker, Row, Screen, Table, Text, screen


def list_unable(request: Request, hall: Hall) -> list[RollEntry]:
    """Return those awaited in a secret ballot by phone of whom no representative has joined."""
    if hall.ballot.procedure is not Procedure.SECRET:
        return []
    listings = request.store.listings.list_by_organisation()
    return [
        entry
        for entry in hall.box.awaited_in_hall
        if not any(map(_can_vote, listings.get(entry.organisation_id, ())))
    ]


def _can_vote(listing: Listing) -> bool:
    return listing.has_signed_in and listing.channel != "none" and not listing.is_contact


def describe_unable(unable: Sequence[RollEntry]) -> Text:
    names = "; ".join(entry.name for entry in unable)
    return Text.of("hall-unable", names=names, count=len(unable))


def warning_screen(request: Request, hall: Hall, unable: Sequence[RollEntry]) -> Screen:
    """Offer paper, an invitation or the phones all the same, for a ballot that is prepared."""
    ballot = hall.ballot
    present = len(hall.present)
    able = present - len(unable)
    reason = Text.of("hall-unable-why", count=len(unable))

    on_paper = Button(Text("hall-all-on-paper"), VoteOnPaper(ballot.id), row=1)
    online_note = None
    if online_names := _list_online_names(request, hall):
        online_note = Text.of("hall-online-no-paper", names="; ".join(online_names))
    else:
        on_paper = on_paper.as_primary()
    buttons = [on_paper]
    invitations = _list_invitations(request, unable)
    if invitations and len(unable) == 1:  # the title has its name
        buttons += invitations.pop().buttons
    anyway = Text.of("hall-send-anyway", able=able, present=present)
    buttons.append(Button(anyway, SendAnyway(ballot.id), row=3))
    return screen(
        Heading(describe_unable(unable), summary=show_wording(ballot)),
        sentences(reason, _describe_outlook(hall, able)),
        Table(invitations, lambda row: row),
        online_note,
        Callout("warning", Text("hall-paper-instead"), None, Text("hall-nothing-sent"), buttons),
        buttons=[Button(Text("form-back"), callbacks.ShowHands(ballot.id)).as_back()],
    ).marked(Marker.ERROR)


def _describe_outlook(hall: Hall, able: int) -> Text | None:
    if able < hall.quorum:
        return Text.of("hall-would-fail", able=able, quorum=hall.quorum)
    # A secret ballot without votes would have its numbers withheld.
    ballot = replace(hall.ballot, terms=hall.terms, procedure=Procedure.OPEN)
    outcome = count_box(ballot, hall.box)
    if has_threshold(ballot) and outcome.base:
        return Text.of("hall-still-needed", needed=outcome.needed, base=outcome.base)
    return None


def _list_online_names(request: Request, hall: Hall) -> list[str]:
    seats = request.store.seats.list_for(hall.meeting.id)
    online_ids = {seat.organisation_id for seat in seats if seat.is_online}
    return [entry.name for entry in hall.present if entry.organisation_id in online_ids]


def _list_invitations(request: Request, unable: Sequence[RollEntry]) -> list[Row]:
    """Return a row for each that has a representative to invite. Only staff can do that."""
    if not request.actor.is_organiser:
        return []
    listings = request.store.listings.list_by_organisation()
    rows = []
    for entry in unable:
        representatives = filter_representatives(listings.get(entry.organisation_id, ()))
        if representatives:
            invite = Button(Text("hall-invite"), Invite(representatives[0].id), row=2)
            rows.append(Row(entry.name, buttons=[invite]))
    return rows
