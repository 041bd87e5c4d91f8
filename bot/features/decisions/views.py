"""Dissents as they stand beside a result, and the buttons that add and withdraw them."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.models import AgendaItem, Ballot, BallotBox, Dissent, Moment
from bot.features.assembly.operations.roll import list_voting_seats
from bot.features.decisions.callbacks import WithdrawDissent
from bot.features.decisions.typed import (
    list_in_doubt,
    resolution_digest,
    split_resolutions,
)
from bot.framework.callbacks import Callback
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Button,
    Callout,
    Row,
    Text,
    by_channel,
    lines,
)


def list_dissents(context: Context, subject: Ballot | AgendaItem) -> list[Dissent]:
    """Return the dissents to a ballot, or to what was resolved without one under an item."""
    dissents = context.store.dissents.list_for_meeting(subject.meeting_id)
    return [dissent for dissent in dissents if dissent.is_about(subject)]


def dissent_text(dissent: Dissent) -> Text:
    key = "dissent-entered-line" if dissent.is_entered else "dissent-line"
    return Text.of(key, name=dissent.organisation, text=dissent.text)


def dissent_blocks(context: Context, subject: Ballot | AgendaItem) -> list[Text]:
    return [dissent_text(dissent) for dissent in list_dissents(context, subject)]


def dissent_buttons(request: Request, ballot: Ballot, box: BallotBox) -> list[Button]:
    """Return the buttons that add and withdraw a dissent.

    They are for staff, and for whoever acts for an organisation on the ballot's roll. `box` is the
    user's part of the ballot box, from `load_own_box`.
    """
    roll_ids = {entry.organisation_id for entry in box.roll}
    add = callbacks.AddDissent(ballot.id, 0)
    return _list_buttons(
        request, ballot, roll_ids, add, WithdrawDissent, has_roll=bool(ballot.opened_at)
    )


def item_dissent_buttons(request: Request, item: AgendaItem) -> list[Button]:
    """Return the same buttons for what was resolved without a vote under an agenda item."""
    roll_ids = set(list_item_roll_ids(request, item))
    add = callbacks.AddItemDissent(item.id, 0)
    return _list_buttons(
        request, item, roll_ids, add, callbacks.WithdrawItemDissent, has_roll=bool(roll_ids)
    )


def list_item_roll_ids(context: Context, agenda_item: AgendaItem) -> list[int]:
    """Return who can dissent from an item's typed resolutions: the voters of its meeting.

    Members learn of such resolutions from the minutes, so nobody can until those are issued.
    """
    is_typed = agenda_item.decided and context.store.minutes.find_latest(agenda_item.meeting_id)
    if not (is_typed or list_dissents(context, agenda_item)):
        return []
    seats = context.store.seats.list_for(agenda_item.meeting_id)
    return [seat.organisation_id for seat in seats if seat.votes]


def _list_buttons(
    request: Request,
    subject: Ballot | AgendaItem,
    roll_ids: set[int],
    add: Callback,
    withdraw: Callable[[int, int], Callback],
    *,
    has_roll: bool,
) -> list[Button]:
    own_ids = roll_ids & set(request.list_acting_ids())
    is_staff = request.actor.is_organiser
    if not (own_ids or (has_roll and is_staff)):
        return []
    buttons = [Button(Text("dissent-button"), add)]
    dissents = list_dissents(request, subject)
    for dissent in dissents:
        if dissent.organisation_id in own_ids or (is_staff and dissent.is_entered):
            label = withdraw_label(dissent, dissents)
            buttons.append(Button(label, withdraw(subject.id, dissent.organisation_id)))
    return buttons


def withdraw_label(dissent: Dissent, shown: Sequence[Dissent]) -> Text:
    """Name the organisation or, in a chat, the dissent's place among those on the screen."""
    return by_channel(
        chat=Text.of("dissent-withdraw-nth", number=shown.index(dissent) + 1, count=len(shown)),
        elsewhere=Text.of("dissent-withdraw", name=dissent.organisation),
    )


def typed_resolution_rows(items: Sequence[AgendaItem]) -> list[Row]:
    """Return a row for each typed resolution of the items, which leads to a vote on it."""
    rows = []
    for item in items:
        texts = split_resolutions(item)
        for place, text in enumerate(texts):
            vote = callbacks.VoteOnTyped(item.id, resolution_digest(text, texts[:place]))
            rows.append(Row(text, [item.title], link=vote))
    return rows


def describe_doubt(
    context: Context, item: AgendaItem, moment: Moment, nearest: Moment
) -> tuple[Text, Text]:
    """Return the question about one of `list_in_doubt`, and whom its "yes" would count or drop."""
    question = Text("typed-before-they-left")
    changes = []
    seats = list_voting_seats(context, context.store.meetings.get(item.meeting_id))
    roll_ids = {seat.organisation_id for seat in seats if seat.roll_version <= nearest.roll_version}
    if away_ids := nearest.select_hall(roll_ids) - moment.select_for_quorum(roll_ids):
        names = [seat.name for seat in seats if seat.organisation_id in away_ids]
        changes.append(Text.of("typed-leavers", names="; ".join(names)))
    if versions := range(nearest.roll_version + 1, moment.roll_version + 1):
        question = Text("typed-before-they-joined")
        names = [seat.name for seat in seats if seat.roll_version in versions]
        changes.append(Text.of("typed-newcomers", names="; ".join(names)))
    return question, lines(*changes)


def choose_hall_button(item: AgendaItem, digest: int) -> Button:
    return Button(Text("typed-choose-hall"), callbacks.ShowTypedHall(item.id, digest))


def ask_when_decided(context: Context, item: AgendaItem) -> Callout | None:
    """Ask who was there for a resolution whose quorum hangs on that.

    It asks about one resolution at a time. Once all are answered, a "no" can still be corrected.
    """
    doubts = list_in_doubt(context, item)
    if not doubts:
        return None
    unanswered = [place for place in doubts if not item.moments[place].is_answered]
    place = min(unanswered or doubts)
    *earlier, text = split_resolutions(item)[: place + 1]
    question, changes = describe_doubt(context, item, item.moments[place], doubts[place])
    before = callbacks.SayWhenDecided(item.id, resolution_digest(text, earlier), 1)
    choose = choose_hall_button(item, before.digest).as_option()
    if not unanswered:
        correct = Button(Text("typed-was-before-after-all"), before).as_option()
        return Callout("neutral", Text("typed-is-no-decision"), text, changes, [correct, choose])
    answers = [
        Button(Text("typed-was-before"), before).as_option(),
        Button(Text("typed-was-after"), replace(before, is_before=0)).as_option(),
        choose,
    ]
    explanation = lines(changes, Text("typed-awaits-answer"))
    return Callout("warning", question, text, explanation, answers)


def record_vote_button(context: Context, items: Sequence[AgendaItem]) -> Button | None:
    """Return the way to a vote on what is typed under these items of one meeting.

    There is none if nothing is typed, or once a signature has made typed resolutions final.
    """
    rows = typed_resolution_rows(items)
    if not rows or context.store.decisions.list_typed(items[0].meeting_id):
        return None
    label = Text("typed-record-vote")
    if len(rows) == 1:
        return Button(label, rows[0].link)
    return Button(label, callbacks.ChooseTypedResolution(items[0].meeting_id))
