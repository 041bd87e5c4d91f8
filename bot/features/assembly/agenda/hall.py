"""The routes of a ballot in the hall: the motion, the show of hands, the count, the next round."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.agenda import cards, rules, services
from bot.features.assembly.agenda.hall_views import Hall, hall_screen, load_hall
from bot.features.assembly.agenda.handlers import show_item, take_note
from bot.features.assembly.ballots.forms import (
    BALLOT_FORM,
    from_answers,
    initial_answers,
    parse_question,
)
from bot.features.assembly.ballots.hall import send_ballot
from bot.features.assembly.ballots.record import BALLOT
from bot.features.assembly.ballots.views import result_blocks
from bot.features.assembly.callbacks import HandMark
from bot.features.assembly.decisions.wording import starts_with_verb
from bot.features.assembly.models import ABSTAIN, FOR, AgendaItem, Ballot, Procedure, Stage
from bot.features.assembly.operations import ballots, votes
from bot.features.assembly.operations.agenda import make_current
from bot.framework.confirmation import Confirmation
from bot.framework.feature import Feature, FreeMessage
from bot.framework.forms.engine import Answers, Form, Suggestions, Widget
from bot.framework.forms.questions import text_question
from bot.framework.permissions import Permission
from bot.framework.records import access
from bot.framework.records.editing import created
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Screen, Text
from bot.lib.parsing.rich_text import html_to_text_with_urls
from bot.lib.parsing.text_folding import contains_words
from bot.lib.refusal import Refusal

MAX_NAME_WORDS = 2
"""A longer text that names no organisation is a note."""


def _suggest_title(answers: Answers) -> Suggestions:
    """Offer the item's subject only if it can stand after "Resolved:"."""
    title = answers.get("title", "")
    offered = ((Text("hall-use-title"), title),) if starts_with_verb(title) else ()
    return Suggestions(offered, Text.of("hall-title", title=title))


MOTION_FORM = Form(
    "motion",
    (replace(text_question("text", parse_question, Widget.TEXTAREA), suggest=_suggest_title),),
)
AMENDMENT_FORM = Form("amendment", (text_question("text", parse_question, Widget.TEXTAREA),))

routes = Routes(Permission.RUN_MEETING)


@routes.page(callbacks.ShowHands, path="/ballots/{}/hands")
def show_hands(request: Request, ballot: Ballot) -> Screen:
    return ask_for_hands(request, ballot, "")


@routes.page(callbacks.AskForHands)
def ask_for_hands(request: Request, ballot: Ballot, mark: HandMark) -> Screen:
    """A ballot in which nothing can be entered has only its card."""
    meeting = request.store.meetings.get(ballot.meeting_id)
    if ballot.final_at or ballot.cancel_reason or not services.is_changeable(meeting):
        return access.show_card(request, ballot)
    return hall_screen(request, load_hall(request, meeting, ballot), mark)


def find_voter(
    request: Request, callback: callbacks.AskForHands, message: FreeMessage
) -> Screen | None:
    """List the organisations that a typed text names. It never enters a vote."""
    ballot = request.store.ballots.get(callback.ballot_id)
    meeting = request.store.meetings.get(ballot.meeting_id)
    text = html_to_text_with_urls(message.content.html)
    is_finished = ballot.final_at or ballot.cancel_reason or not services.is_changeable(meeting)
    if is_finished or request.app.find_menu_entry(text, request.language):
        return None
    hall = load_hall(request, meeting, ballot)
    if hall.has_table:
        found = [e.organisation_id for e in hall.box.voters if contains_words(e.name, text)]
        if found:
            return hall_screen(request, hall, callback.mark, found)
        if len(text.split()) <= MAX_NAME_WORDS:
            return hall_screen(request, hall, callback.mark).prepend(Text("hall-nobody-found"))
    return take_note(request, callbacks.AddNote(ballot.agenda_item_id), message)


# A prepared ballot


def offer_title(request: Request, agenda_item: AgendaItem) -> Answers:
    services.get_meeting(request, agenda_item)
    return {"title": agenda_item.title}


@routes.form(callbacks.NewMotion, MOTION_FORM, refresh=show_item, initial=offer_title)
def submit_motion(request: Request, agenda_item: AgendaItem, answers: Answers) -> Screen:
    meeting = services.get_meeting(request, agenda_item)
    motion = Ballot(meeting_id=meeting.id, agenda_item_id=agenda_item.id, question=answers["text"])
    return _show_new(request, request.store.ballots.add(motion))


def hide_unused_fields(request: Request, agenda_item: AgendaItem) -> Answers:
    services.get_meeting(request, agenda_item)
    return initial_answers(request)


@routes.form(callbacks.NewBallot, BALLOT_FORM, refresh=show_item, initial=hide_unused_fields)
def submit_ballot(request: Request, agenda_item: AgendaItem, answers: Answers) -> Screen:
    meeting = services.get_meeting(request, agenda_item)
    blank = Ballot(meeting_id=meeting.id, agenda_item_id=agenda_item.id, question="")
    return _show_new(request, request.store.ballots.add(from_answers(request, answers, blank)))


@routes.button(callbacks.NextRoundInHall, refresh=show_hands)
def prepare_next_round(request: Request, ballot: Ballot) -> Screen:
    services.get_meeting(request, ballot)
    return _show_new(request, ballots.add_next_round(request, ballot))


def _show_new(request: Request, ballot: Ballot) -> Screen:
    created(request, BALLOT, ballot.id)
    return show_hands(request, ballot)


def check_may_amend(request: Request, ballot: Ballot) -> Answers:
    if not _load(request, ballot).may_be_amended:
        raise Refusal("button-expired")
    return {}


@routes.form(callbacks.NewAmendment, AMENDMENT_FORM, refresh=show_hands, initial=check_may_amend)
def submit_amendment(request: Request, ballot: Ballot, answers: Answers) -> Screen:
    """Prepare a ballot of its own. The motion stays as it is, and is offered after the count."""
    services.get_meeting(request, ballot)
    amendment = Ballot(
        meeting_id=ballot.meeting_id,
        agenda_item_id=ballot.agenda_item_id,
        question=answers["text"],
        is_procedural=True,
    )
    return _show_new(request, request.store.ballots.add(amendment))


@routes.button(callbacks.PutToVote, refresh=show_hands)
def put_to_vote(request: Request, ballot: Ballot) -> Screen:
    hall = _open(request, _load(request, ballot))
    send_ballot(request, hall.meeting, hall.ballot)
    return hall_screen(request, hall)


def _load(request: Request, ballot: Ballot) -> Hall:
    return load_hall(request, services.get_meeting(request, ballot), ballot)


def _open(request: Request, hall: Hall) -> Hall:
    """Open a prepared ballot, and move the meeting to its item. Nothing is sent."""
    if hall.stage is Stage.BEFORE:
        raise Refusal("item-not-begun")
    if hall.stage is Stage.AFTER and hall.ballot.procedure is Procedure.SECRET:
        raise Refusal("hall-secret-too-late")
    ballot = ballots.open_ballot(request, hall.ballot)
    make_current(request, hall.meeting, request.store.agenda.get(ballot.agenda_item_id))
    return load_hall(request, hall.meeting, ballot)


# Hands. The first that is entered opens a prepared ballot, without sending it to anybody.


@routes.button(callbacks.EnterHand, refresh=ask_for_hands)
def enter_hand(
    request: Request, ballot: Ballot, voter: int, is_ticked: int, mark: HandMark
) -> Screen:
    hall = _load(request, ballot)
    _check_mark(ballot, mark)
    hall = hall if ballot.opened_at else _open(request, hall)
    if mark == rules.ABSENT:
        ballot = votes.mark_absent(request, hall.ballot, voter)
    else:
        vote = hall.box.votes.get(voter)
        if vote and vote.source.is_pressed:
            raise Refusal("hall-has-pressed")
        choice = rules.apply_mark(
            ballot, vote.choice if vote else None, mark, is_ticked=bool(is_ticked)
        )
        if vote and choice is None and mark != FOR and hall.is_counted_with_others_for:
            choice = FOR
        ballot = votes.enter_hands(request, hall.ballot, {voter: choice})
    return ask_for_hands(request, ballot, mark)


@routes.button(callbacks.EnterOtherHands, refresh=show_hands)
def enter_other_hands(
    request: Request, ballot: Ballot, attendance_checksum: int, mark: HandMark
) -> Screen:
    hall = _load(request, ballot)
    _check_mark(ballot, mark)
    if attendance_checksum != rules.attendance_checksum(hall.box.voters):
        raise Refusal("hall-attendance-changed")
    if mark == rules.ABSENT:
        raise Refusal("ballot-no-such-choice")
    if not ballot.opened_at:
        if not (hall.may_be_unanimous and mark == FOR):
            raise Refusal("button-expired")
        hall = _open(request, hall)
    choices = {
        entry.organisation_id: rules.apply_mark(
            ballot, hall.get_choice(entry), mark, is_ticked=True
        )
        for entry in hall.list_others(mark)
    }
    ballot = votes.enter_hands(request, hall.ballot, choices)
    if rules.adds_up(ballot, mark):  # the other options are still to be asked
        return ask_for_hands(request, ballot, mark)
    return show_result(request, ballot if ballot.verdict else ballots.close_ballot(request, ballot))


def _check_mark(ballot: Ballot, mark: str) -> None:
    if ballot.is_secret:
        raise Refusal("ballot-secret-no-entry")
    if mark not in rules.list_marks(ballot):
        raise Refusal("ballot-no-such-choice")


def warn_of_closing(request: Request, ballot: Ballot) -> Confirmation | None:
    """A hand can be entered after the count, but a secret vote cannot."""
    waiting = _load(request, ballot).list_others(ABSTAIN)
    if not (ballot.is_open and ballot.procedure is Procedure.SECRET and waiting):
        return None
    return Confirmation([Text("hall-close-sure")], Text("hall-close"))


@routes.button(callbacks.CloseInHall, refresh=show_hands, confirm=warn_of_closing)
def close_in_hall(request: Request, ballot: Ballot) -> Screen:
    return show_result(request, ballots.close_ballot(request, ballot))


def show_result(request: Request, ballot: Ballot) -> Screen:
    """Show a count above its item. The meeting stays there: an amendment may precede a motion."""
    shown = cards.item_screen(request, request.store.agenda.get(ballot.agenda_item_id))
    result = result_blocks(ballot, ballots.count(request, ballot))
    return replace(shown.prepend(*result), live=None)


FEATURE = routes.feature(hooks=Feature(text_handlers={callbacks.AskForHands: find_voter}))
