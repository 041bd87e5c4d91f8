"""Turns a resolution that was typed in the notes into a motion, to record its vote."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.models import (
    AgendaItem,
    Ballot,
    Meeting,
    Timing,
    Verdict,
)
from bot.features.assembly.operations.cards import redraw_business
from bot.features.assembly.operations.roll import load_turnout
from bot.features.ballots import forms
from bot.features.decisions import typed
from bot.features.decisions.views import choose_hall_button, describe_doubt, typed_resolution_rows
from bot.features.meetings.agenda import services
from bot.features.meetings.agenda.handlers import show_item
from bot.features.meetings.hall import rules
from bot.features.meetings.hall.handlers import show_new
from bot.features.meetings.hall.paper_count import PAPER_COUNT_FORM, TOTALS
from bot.features.meetings.hall.state import load_hall
from bot.features.minutes.draft import is_typed_up_on_page
from bot.features.minutes.forms import ISSUE_FORM
from bot.features.minutes.page import minutes_screen
from bot.framework.confirmation import Confirmation, require_agreement
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.i18n import refusal_text
from bot.framework.permissions import Permission
from bot.framework.records import access
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Heading,
    Marker,
    Screen,
    Table,
    Text,
    screen,
)
from bot.lib.refusal import Refusal

routes = Routes(Permission.RUN_MEETING, section=callbacks.ShowMeetings, marker=Marker.BALLOT)


@routes.page(callbacks.ChooseTypedResolution)
def choose_typed_resolution(request: Request, meeting: Meeting) -> Screen:
    rows = typed_resolution_rows(request.store.agenda.list_for(meeting.id))
    if not rows or meeting.cancel_reason or request.store.decisions.list_typed(meeting.id):
        return access.show_card(request, meeting)
    if is_typed_up_on_page(request, meeting):
        return minutes_screen(request, meeting)
    return screen(
        Heading(Text("typed-which-was-voted")),
        Table(rows, lambda row: row),
        buttons=[Button(Text("form-back"), callbacks.ShowMeeting(meeting.id)).as_back()],
        source=callbacks.ChooseTypedResolution(meeting.id),
    )


@routes.button(callbacks.VoteOnTyped, refresh=show_item)
def vote_on_typed(request: Request, agenda_item: AgendaItem, digest: int) -> Screen:
    """Move a typed resolution from the notes into a motion, and ask how people voted.

    The motion keeps the resolution's moment: those who have joined or come since are not in it,
    and those who have left since are. If that hall had no quorum, the motion waits for one.
    """
    store = request.store
    meeting = services.get_meeting(request, agenda_item)
    place = typed.find_place(agenda_item, digest)
    if ballot := _find_adopted_motion(request, agenda_item, place):
        return _drop_repeated_resolution(request, agenda_item, place, ballot)
    item = typed.take_up_drafts(request, agenda_item)
    if nearest := typed.list_in_doubt(request, item).get(place):
        doubt, explanation = describe_doubt(request, item, item.moments[place], nearest)
        blocks = (Heading(doubt), explanation)
        yes = Text("typed-was-before")
        choose = [choose_hall_button(item, digest)]
        require_agreement(request, Confirmation(blocks, yes, is_destructive=False, instead=choose))
        item = typed.save_moment(request, item, place, nearest)

    text, moment = typed.list_typed(item)[place]
    words, remarks = typed.split_off_vote(text)
    question = forms.parse_question(words)
    motion = Ballot(meeting_id=meeting.id, agenda_item_id=item.id, question=question)
    is_void = moment.hall_ids is not None and not load_turnout(request, meeting).has_quorum(moment)
    if moment.timing is not Timing.DRAFT and not is_void:
        motion = replace(motion, typed_moment=moment.encode())
    motion = store.ballots.add(motion)  # first, or the roll would lose the moment's newcomers
    typed.take_out_resolution(request, item, place)
    redraw_business(request, meeting.id)
    # A form of minutes that was begun before this vote would be refused at its last press.
    if draft := store.drafts.find(request.actor.id, ISSUE_FORM.name, meeting.id):
        store.drafts.delete(request.actor.id, draft)
    shown = show_new(request, motion)
    shown = _offer_totals(request, motion, remarks, shown)
    if remarks:
        return shown.prepend(Text.of("typed-vote-left-out", words="; ".join(remarks)))
    return shown


def _offer_totals(
    request: Request, motion: Ballot, remarks: Sequence[str], hands: Screen
) -> Screen:
    """Return the review of the numbers that were typed with a resolution, or else `hands`.

    Nothing is counted until she saves that review. Numbers that cannot be true are not offered.
    """
    hall = load_hall(request, services.get_meeting(request, motion), motion)
    typed_totals = ", ".join(remarks)
    try:
        totals = rules.parse_totals(motion, typed_totals)
    except Refusal:  # words such as "unanimously"
        return hands
    if not hall.takes_totals:
        return hands
    try:
        rules.check_totals(motion, totals, len(hall.present))
    except Refusal as refusal:
        return hands.prepend(refusal_text(refusal))
    return open_form_with_defaults(request, PAPER_COUNT_FORM, motion.id, {TOTALS: typed_totals})


def _find_adopted_motion(request: Request, item: AgendaItem, place: int) -> Ballot | None:
    """Return the item's adopted motion that has the very words of a typed resolution."""
    words, _remarks = typed.split_off_vote(typed.split_resolutions(item)[place])
    for ballot in request.store.ballots.list_for_meeting(item.meeting_id):
        is_standing = ballot.agenda_item_id == item.id and not ballot.cancel_reason
        has_same_words = ballot.question.casefold().rstrip(".") == words.casefold().rstrip(".")
        if is_standing and has_same_words and ballot.verdict is Verdict.ADOPTED:
            return ballot
    return None


def _drop_repeated_resolution(
    request: Request, item: AgendaItem, place: int, ballot: Ballot
) -> Screen:
    """Offer to keep only the ballot. A second one would stay in the minutes even if cancelled."""
    question = Heading(Text("typed-is-voted-already"), summary=ballot.question)
    yes = Text("typed-keep-only-vote")
    require_agreement(request, Confirmation([question], yes, is_destructive=False))
    typed.take_out_resolution(request, item, place)
    redraw_business(request, item.meeting_id)
    return show_item(request, request.store.agenda.get(item.id))


FEATURE = routes.feature()
