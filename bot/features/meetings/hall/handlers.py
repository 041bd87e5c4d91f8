"""The routes of a ballot in the hall: the motion, the show of hands, the count, the next round."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_wording
from bot.features.assembly.counting.choices import selected_keys
from bot.features.assembly.counting.rules import count_box
from bot.features.assembly.models import (
    ABSTAIN,
    FOR,
    AgendaItem,
    Ballot,
    BallotKind,
    Meeting,
    MeetingStage,
    Procedure,
)
from bot.features.assembly.operations import ballots, votes
from bot.features.assembly.operations.agenda import make_current
from bot.features.assembly.operations.corrections import changes_ballot, changing_facts
from bot.features.assembly.operations.roll import list_in_hall_ids
from bot.features.ballots import forms, hall_form
from bot.features.ballots.hall_form import BALLOT_FORM
from bot.features.ballots.new_body import add_new_body
from bot.features.ballots.record import BALLOT
from bot.features.ballots.review import review_for_item
from bot.features.ballots.sending_to_phones import send_ballot
from bot.features.bodies import force
from bot.features.meetings.agenda import cards, services
from bot.features.meetings.agenda.handlers import show_item, take_note
from bot.features.meetings.agenda.item_state import is_on_web
from bot.features.meetings.hall import grounds, rules, secret_warning
from bot.features.meetings.hall.callbacks import (
    AskForHands,
    CloseInHall,
    EnterHand,
    EnterOtherHands,
    EnterSelectedHands,
    HandMark,
    NewAmendment,
    PutToVote,
    SelectUnmarked,
    SelectVoter,
    SendAnyway,
    VoteOnPaper,
)
from bot.features.meetings.hall.hands_in_chat import ask_about_selected, chat_screen, describe_entry
from bot.features.meetings.hall.hands_page import hall_page
from bot.features.meetings.hall.selection import Selection, save_selection
from bot.features.meetings.hall.state import Hall, load_hall
from bot.framework.confirmation import Confirmation, UnconfirmedError
from bot.framework.feature import Feature, FreeMessage
from bot.framework.forms.draft import Answers, Draft, FormState
from bot.framework.forms.engine import answers_to_submit
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Widget
from bot.framework.forms.questions import text_question
from bot.framework.forms.reviews import Review
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.menu import is_menu_label
from bot.framework.permissions import Permission
from bot.framework.records import access
from bot.framework.records.editing import created, edit_record
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Heading,
    Marker,
    ReplyKind,
    Screen,
    Text,
    lines,
    screen,
)
from bot.lib.parsing.rich_text import html_to_text_with_urls
from bot.lib.parsing.text_folding import contains_words
from bot.lib.refusal import Refusal

MAX_MATCHES = 5
"""How many organisations are offered for a typed name."""
MAX_NAME_WORDS = 2
"""The longest typed text that counts as a failed search for a name. A longer one is a note."""


_WORDING_QUESTION = text_question("text", forms.parse_question, Widget.TEXTAREA)
MOTION_FORM = Form("motion", (replace(_WORDING_QUESTION, suggest=hall_form.suggest_title),))
AMENDMENT_FORM = Form("amendment", (_WORDING_QUESTION,))

routes = Routes(Permission.RUN_MEETING, section=callbacks.ShowMeetings, marker=Marker.BALLOT)


@routes.page(callbacks.ShowHands, path="/ballots/{}/hands")
def show_hands(request: Request, ballot: Ballot) -> Screen:
    return _show_hall(request, ballot, "")


@routes.page(AskForHands)
def ask_for_hands(request: Request, ballot: Ballot, mark: HandMark) -> Screen:
    """Follow a ballot. In a chat it ends as the result, whoever has counted it."""
    meeting = request.store.meetings.get(ballot.meeting_id)
    if ballot.verdict and _takes_entries(meeting, ballot) and not is_on_web(request):
        return show_result(request, ballot)
    return _show_hall(request, ballot, mark)


def show_voters(request: Request, ballot: Ballot) -> Screen:
    return _show_hall(request, ballot, rules.UNMARKED)


def _show_hall(request: Request, ballot: Ballot, mark: str) -> Screen:
    """Show the hall's screen, or the card if nothing can be entered."""
    meeting = request.store.meetings.get(ballot.meeting_id)
    if not _takes_entries(meeting, ballot):
        return access.show_card(request, ballot)
    if ballot.verdict and ballot.is_secret:  # it has no hands to correct
        return show_result(request, ballot)
    hall = load_hall(request, meeting, ballot)
    if is_on_web(request):
        return hall_page(request, hall, mark)
    return chat_screen(request, hall, mark)


def _takes_entries(meeting: Meeting, ballot: Ballot) -> bool:
    return services.is_changeable(meeting) and not ballot.is_final_or_cancelled


def find_voter(request: Request, callback: AskForHands, message: FreeMessage) -> Screen | None:
    """List the organisations that a typed text names, or else take the text as a note.

    It never enters a vote. It returns None for a text that other handlers should have.
    """
    ballot = request.store.ballots.get(callback.ballot_id)
    meeting = request.store.meetings.get(ballot.meeting_id)
    text = html_to_text_with_urls(message.content.html)
    if not _takes_entries(meeting, ballot) or is_menu_label(request, text):
        return None
    hall = load_hall(request, meeting, ballot)
    if hall.has_table:
        matches = [entry for entry in hall.box.voters if contains_words(entry.name, text)]
        if matches:
            found_ids = [entry.organisation_id for entry in matches[:MAX_MATCHES]]
            return chat_screen(request, hall, rules.UNMARKED, found_ids)
        if len(text.split()) <= MAX_NAME_WORDS:
            return show_voters(request, ballot).prepend(Text("hall-nobody-found"))
    return take_note(request, callbacks.AddNote(ballot.agenda_item_id), message)


# A prepared ballot


def offer_title(request: Request, agenda_item: AgendaItem) -> Answers:
    services.check_is_changeable(request, agenda_item)
    return {hall_form.ITEM_TITLE: agenda_item.title}


@routes.form(callbacks.NewMotion, MOTION_FORM, refresh=show_item, initial=offer_title)
def submit_motion(request: Request, agenda_item: AgendaItem, answers: Answers) -> Screen:
    meeting = services.get_meeting(request, agenda_item)
    motion = Ballot(meeting_id=meeting.id, agenda_item_id=agenda_item.id, question=answers["text"])
    return show_new(request, request.store.ballots.add(motion))


def start_ballot(request: Request, agenda_item: AgendaItem) -> FormState:
    meeting = services.get_meeting(request, agenda_item)
    return hall_form.initial_answers(request, meeting, agenda_item)


def _skip_review_of_motion(request: Request, draft: Draft, kind: str) -> Screen | None:
    """Once the meeting has begun, let the text of a motion lead straight to the hands.

    It does not if the form has yet to ask the force of the body's decisions.
    """
    if kind != BallotKind.MOTION or forms.QUESTION in draft.answers:
        return None
    meeting = services.get_meeting(request, request.store.agenda.get(draft.subject))
    if meeting.stage(request.now) is MeetingStage.BEFORE or force.is_asked_in_hall(
        request, meeting
    ):
        return None
    request.store.drafts.delete(request.actor.id, draft)
    # It replaces the answered question, whose buttons would do nothing.
    return open_form_with_defaults(request, MOTION_FORM, draft.subject).shown_as(ReplyKind.STEP)


def _read_ballot(request: Request, item: AgendaItem, answers: Answers) -> Ballot:
    blank = Ballot(meeting_id=item.meeting_id, agenda_item_id=item.id, question="")
    return forms.from_answers(request, answers, blank)


def review_ballot(request: Request, agenda_item: AgendaItem, draft: Draft) -> Review:
    answers = answers_to_submit(BALLOT_FORM, draft.state)
    ballot = _read_ballot(request, agenda_item, answers)
    return review_for_item(request, agenda_item, ballot, answers)


@routes.form(
    callbacks.NewBallot,
    BALLOT_FORM,
    refresh=show_item,
    initial=start_ballot,
    preview=review_ballot,
    checks={forms.KIND: _skip_review_of_motion},
)
def submit_ballot(request: Request, agenda_item: AgendaItem, answers: Answers) -> Screen:
    force.save_hall_answer(request, services.get_meeting(request, agenda_item), answers)
    ballot = _read_ballot(request, agenda_item, add_new_body(request, answers))
    return show_new(request, request.store.ballots.add(ballot))


@routes.button(callbacks.NextRoundInHall, refresh=show_hands)
def prepare_next_round(request: Request, ballot: Ballot) -> Screen:
    services.check_is_changeable(request, ballot)
    return show_new(request, ballots.add_next_round(request, ballot))


def show_new(request: Request, ballot: Ballot) -> Screen:
    """Record the creation of a ballot, and show the hall's screen instead of its card."""
    created(request, BALLOT, ballot.id)
    return show_hands(request, ballot)


def check_may_amend(request: Request, ballot: Ballot) -> Answers:
    if not _load(request, ballot).may_be_amended:
        raise Refusal("button-expired")
    return {}


@routes.form(NewAmendment, AMENDMENT_FORM, refresh=show_hands, initial=check_may_amend)
def submit_amendment(request: Request, ballot: Ballot, answers: Answers) -> Screen:
    """Prepare an amendment as a ballot of its own.

    The motion stays as it is, and is offered again after the amendment is counted.
    """
    services.check_is_changeable(request, ballot)
    amendment = Ballot(
        meeting_id=ballot.meeting_id,
        agenda_item_id=ballot.agenda_item_id,
        question=answers["text"],
        is_procedural=True,
    )
    return show_new(request, request.store.ballots.add(amendment))


@routes.button(PutToVote, refresh=show_hands, rests_on=grounds.list_rules)
def put_to_vote(request: Request, ballot: Ballot) -> Screen:
    hall = _load(request, ballot)
    unable = secret_warning.list_unable(request, hall)
    if unable and ballot.is_prepared and hall.stage is MeetingStage.RUNNING:
        return secret_warning.warning_screen(request, hall, unable)
    return open_and_send(request, ballot)


@routes.button(VoteOnPaper, refresh=show_hands, rests_on=grounds.list_rules)
def vote_on_paper(request: Request, ballot: Ballot) -> Screen:
    if not ballot.is_prepared:
        raise Refusal("ballot-is-opened")
    edit_record(request, ballot, {forms.PROCEDURE: str(Procedure.PAPER)})
    return open_and_send(request, request.store.ballots.get(ballot.id))


@routes.button(SendAnyway, refresh=show_hands, rests_on=grounds.list_rules)
@changes_ballot
def open_and_send(request: Request, ballot: Ballot) -> Screen:
    hall = _load(request, ballot)
    if hall.stage is MeetingStage.RUNNING and not ballot.is_on_paper:
        # People will vote now, even if the words were typed earlier.
        hall = replace(hall, ballot=replace(ballot, typed_moment=None))
    hall = _open(request, hall)
    send_ballot(request, hall.meeting, hall.ballot)
    return show_hands(request, hall.ballot)


def _load(request: Request, ballot: Ballot) -> Hall:
    return load_hall(request, services.get_meeting(request, ballot), ballot)


def _open(request: Request, hall: Hall) -> Hall:
    """Open a prepared ballot, and move the meeting to its item. Nothing is sent."""
    if hall.stage is MeetingStage.BEFORE:
        raise Refusal("item-not-begun")
    if hall.stage is MeetingStage.AFTER and hall.ballot.procedure is Procedure.SECRET:
        raise Refusal("hall-secret-too-late", is_open=str(hall.ballot.is_open))
    ballot = ballots.open_ballot(request, hall.ballot)
    make_current(request, hall.meeting, request.store.agenda.get(ballot.agenda_item_id))
    return load_hall(request, hall.meeting, ballot)


def _open_if_prepared(request: Request, hall: Hall) -> Hall:
    if hall.ballot.opened_at:
        return hall
    return _open(request, hall)


def open_for_totals(request: Request, ballot: Ballot) -> Ballot:
    """Open a show of hands if it is only prepared, as its first hand would."""
    if ballot.opened_at:
        return ballot
    return _open(request, _load_for_hands(request, ballot)).ballot


# Hands. The first that is entered opens a prepared ballot, without sending it to anybody.


@routes.button(EnterHand, refresh=ask_for_hands, rests_on=grounds.list_hand)
@changes_ballot
def enter_hand(
    request: Request, ballot: Ballot, voter: int, is_ticked: int, mark: HandMark
) -> Screen:
    """Tick or untick one mark for the organisation whose id is `voter`."""
    hall = _load(request, ballot)
    _check_mark(ballot, mark)
    hall = _open_if_prepared(request, hall)
    if mark == rules.ABSENT:
        votes.mark_absent(request, hall.ballot, voter)
        return _show_after_hand(request, ballot)

    if hall.box.has_pressed(voter):
        raise Refusal("hall-has-pressed")
    old_choice = hall.get_choice(hall.box.get_voter(voter))
    choice = rules.apply_mark(ballot, old_choice, mark, is_ticked=bool(is_ticked))
    votes.enter_hands(request, hall.ballot, {voter: choice})
    return _show_after_hand(request, ballot)


def _show_after_hand(request: Request, ballot: Ballot) -> Screen:
    """Show the hands again. A browser gets an empty reply, and so keeps its filter and search."""
    if is_on_web(request):
        return screen()
    return show_voters(request, request.store.ballots.get(ballot.id))


def _load_for_hands(request: Request, ballot: Ballot) -> Hall:
    ballots.check_is_unfinished(ballot)
    hall = _load(request, ballot)
    if not hall.has_table:
        raise Refusal("button-expired")
    return hall


@routes.button(SelectVoter, refresh=show_voters, rests_on=grounds.list_hand)
def select_voter(request: Request, ballot: Ballot, voter: int) -> Screen:
    hall = _load_for_hands(request, ballot)
    if hall.has_pressed(hall.box.get_voter(voter)):
        return show_voters(request, ballot).with_toast(Text("hall-has-pressed"))
    return _select(request, hall, hall.selected_ids ^ {voter})


@routes.button(SelectUnmarked, refresh=show_voters, rests_on=grounds.list_unmarked)
def select_unmarked(request: Request, ballot: Ballot) -> Screen:
    """Select those without a vote and, where it has several marks, those with some left."""
    hall = _load_for_hands(request, ballot)
    selected_ids = hall.selected_ids
    for mark in rules.list_marks(ballot):
        selected_ids |= {entry.organisation_id for entry in hall.list_others(mark)}
    return _select(request, hall, selected_ids)


def _select(request: Request, hall: Hall, selected_ids: frozenset[int]) -> Screen:
    seen = hall.selection.seen - hall.checksum_marks(hall.selected_ids - selected_ids)
    seen |= hall.checksum_marks(selected_ids - hall.selected_ids)
    hall = replace(hall, selection=replace(hall.selection, selected=selected_ids, seen=seen))
    save_selection(request, hall.ballot, hall.selection)
    request.redraw_answers(hall.ballot, ())
    toast = Text("hall-nobody-selected")
    if selected_ids:
        toast = ask_about_selected(request, hall)
    return show_voters(request, hall.ballot).with_toast(toast)


@routes.button(
    EnterSelectedHands, refresh=show_voters, rests_on=grounds.list_changed_since_selected
)
def enter_selected_hands(request: Request, ballot: Ballot, mark: HandMark) -> Screen:
    """Give a mark to the organisations that the user has selected, and clear the selection."""
    hall = _load_for_hands(request, ballot)
    selected_ids = hall.selected_ids
    if not selected_ids:
        return show_voters(request, ballot).with_toast(Text("hall-nobody-selected"))
    try:
        with request.savepoint(), changing_facts(request, ballot):
            hall = _open_if_prepared(request, hall)
            ballot = _write_selected(request, hall, mark)
    except UnconfirmedError as error:  # it would leave the record impossible
        save_selection(request, ballot, Selection(silent=hall.selection.silent))
        back = Button(Text("form-back"), callbacks.ShowHands(ballot.id)).as_back()
        return error.to_screen(EnterSelectedHands(ballot.id, mark)).append_buttons(back)

    silent_ids = hall.selection.silent - selected_ids
    if mark == rules.SILENT:
        silent_ids |= selected_ids
    selection = Selection(silent=silent_ids)
    if mark.startswith(rules.UNDO):  # the hand usually goes to another candidate next
        seen = _load(request, ballot).checksum_marks(selected_ids)
        selection = replace(selection, selected=selected_ids, seen=seen)
    save_selection(request, ballot, selection)
    return show_voters(request, ballot).with_toast(describe_entry(request, hall, mark))


def _write_selected(request: Request, hall: Hall, mark: str) -> Ballot:
    ballot = hall.ballot
    voters = sorted(hall.selected_ids)
    if mark == rules.ABSENT:
        for voter in voters:
            ballot = votes.mark_absent(request, ballot, voter)
        return ballot
    if mark == rules.UNMARKED:
        return _clear_marks(request, ballot, voters)
    if mark == rules.SILENT:
        return votes.mark_not_voting(request, ballot, voters)
    is_ticked = not mark.startswith(rules.UNDO)
    mark = mark.removeprefix(rules.UNDO)
    _check_mark(ballot, mark)
    choices = {}
    for voter in voters:
        old_choice = hall.get_choice(hall.box.get_voter(voter))
        choice = rules.apply_mark(ballot, old_choice, mark, is_ticked=is_ticked)
        if choice and len(selected_keys(ballot, choice)) > ballot.max_marks:
            raise Refusal("hall-marks-are-used", most=ballot.max_marks)
        choices[voter] = choice
    return votes.enter_hands(request, ballot, choices)


def _clear_marks(request: Request, ballot: Ballot, voters: list[int]) -> Ballot:
    """Take hands back and, before the count, "Was not present" too. Nobody is checked in."""
    ballot = votes.enter_hands(request, ballot, dict.fromkeys(voters))
    if ballot.verdict:
        return ballot
    in_hall_ids = list_in_hall_ids(request, ballot.meeting_id)
    return votes.mark_not_voting(request, ballot, in_hall_ids.intersection(voters))


def _ask_for_selected_first(request: Request, hall: Hall) -> Screen | None:
    """Return what stops a count in the chat while a number is selected."""
    if is_on_web(request) or hall.ballot.verdict or not hall.selected_ids:
        return None
    return show_voters(request, hall.ballot).with_toast(Text("hall-say-vote-first"))


def show_hands_or_result(request: Request, ballot: Ballot) -> Screen:
    """Show the result to somebody whose colleague was first to count."""
    if ballot.awaits_signature and not request.store.meetings.get(ballot.meeting_id).is_remote:
        return show_result(request, ballot)
    return show_hands(request, ballot)


@routes.button(EnterOtherHands, refresh=show_hands_or_result, rests_on=grounds.list_others)
@changes_ballot
def enter_other_hands(request: Request, ballot: Ballot, mark: HandMark) -> Screen:
    """Give a mark to all who are present and have room for it, and count the ballot.

    Raises:
        Refusal: If the mark is impossible.
    """
    hall = _load(request, ballot)
    if reminder := _ask_for_selected_first(request, hall):
        return reminder
    _check_mark(ballot, mark)
    if mark == rules.ABSENT:
        raise Refusal("ballot-no-such-choice")
    if not ballot.opened_at:
        if not hall.has_table or (ballot.is_for_or_against and mark != FOR):
            raise Refusal("button-expired")
        hall = _open(request, hall)

    choices = {}
    for entry in hall.list_others(mark):
        old_choice = hall.get_choice(entry)
        choices[entry.organisation_id] = rules.apply_mark(ballot, old_choice, mark, is_ticked=True)
    ballot = votes.enter_hands(request, hall.ballot, choices)
    if rules.adds_up(ballot, mark):  # the marking goes on
        return show_hands(request, ballot)
    if not ballot.verdict:
        ballot = ballots.close_ballot(request, ballot)
    return show_result(request, ballot)


def _check_mark(ballot: Ballot, mark: str) -> None:
    if ballot.is_secret:
        raise Refusal("ballot-secret-no-entry")
    if mark not in rules.list_marks(ballot):
        raise Refusal("ballot-no-such-choice")


def warn_of_closing(request: Request, ballot: Ballot) -> Confirmation | None:
    """Ask before a count while somebody present has no vote.

    Only an open ballot by phone in which a quorum has voted is counted at once.
    """
    hall = _load(request, ballot)
    waiting = hall.list_others(ABSTAIN)
    if not (ballot.is_open and waiting) or _ask_for_selected_first(request, hall):
        return None
    if hall.hands or (hall.has_table and hall.has_too_few_votes):
        heading = Heading(Text("hall-unmarked-question"), summary=show_wording(ballot))
        names = lines(*(entry.name for entry in waiting))
        turnout = Text.of("hall-turnout", voted=len(hall.box.votes), present=len(hall.present))
        return Confirmation(
            [heading, names, turnout], Text("hall-close"), is_destructive=hall.has_too_few_votes
        )
    if ballot.procedure is not Procedure.SECRET:
        return None
    warning = Text("hall-close-sure")
    if count_box(ballot, hall.box).is_withheld:
        warning = Text.of("hall-close-fails-sure", quorum=hall.quorum)
    if unable := secret_warning.list_unable(request, hall):
        warning = lines(warning, secret_warning.describe_unable(unable))
    return Confirmation(
        [Heading(Text("hall-close-question"), summary=show_wording(ballot)), warning],
        Text("hall-close"),
    )


@routes.button(CloseInHall, refresh=show_hands_or_result, confirm=warn_of_closing)
def close_in_hall(request: Request, ballot: Ballot) -> Screen:
    if reminder := _ask_for_selected_first(request, _load(request, ballot)):
        return reminder
    return show_result(request, ballots.close_ballot(request, ballot))


def show_result(request: Request, ballot: Ballot) -> Screen:
    """Show a count above its item. The meeting stays there: an amendment may precede a motion."""
    item = request.store.agenda.get(ballot.agenda_item_id)
    if is_on_web(request):  # the item's page has its last result
        return show_item(request, item)
    return replace(cards.result_screen(request, item, ballot), source=AskForHands(ballot.id, ""))


FEATURE = routes.feature(hooks=Feature(text_handlers={AskForHands: find_voter}))
