"""The screen of an agenda item, and the current item on the meeting's card.

A page has room for more than a chat: the agenda and the turnout beside the item, and the last
result.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_question, show_wording
from bot.features.assembly.models import AgendaItem, Ballot, Meeting, MeetingStage, filter_open
from bot.features.assembly.operations.agenda import find_current, list_considered_ids
from bot.features.assembly.operations.ballots import count, list_counted
from bot.features.assembly.policies import runs_meeting
from bot.features.assembly.views import card_status, speaker_meta
from bot.features.ballots import status_and_terms
from bot.features.ballots.links import list_correction_buttons
from bot.features.ballots.verdict_and_bars import (
    chat_numbers,
    chat_verdict,
    count_unfilled,
    election_aloud,
    verdict_callout,
    worded_result,
)
from bot.features.decisions.typed import find_final, lacks_quorum, split_resolutions
from bot.features.decisions.views import ask_when_decided, record_vote_button
from bot.features.meetings.agenda import item_buttons, rules, services
from bot.features.meetings.agenda.item_state import ItemState, is_on_web, load_item_state
from bot.features.meetings.agenda.overview import short_agenda
from bot.features.meetings.attendance.cards import who_came_button
from bot.features.meetings.attendance.quorum import (
    quorum_figures,
    short_quorum_sentence,
)
from bot.features.meetings.attendance.seats import count_quorum
from bot.features.roadmap.callbacks import ShowActionItems
from bot.features.roadmap.views import item_line
from bot.framework.records.callbacks import EditRecord
from bot.framework.records.cards import card
from bot.framework.request import Request
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    Callout,
    Closing,
    Facts,
    Heading,
    Icon,
    Marker,
    Meta,
    Row,
    Screen,
    Status,
    Table,
    Text,
    TextInput,
    Value,
    by_channel,
    joined,
    lines,
    screen,
)

MAX_CHAT_NOTES_CHARS = 700
"""How much of each section of the notes a chat shows. Of a longer one it shows the end."""

_SECTION_LABELS = {
    rules.NoteSection.HEARD: Text("label-item_heard"),
    rules.NoteSection.SPOKE: Text("label-item_spoke"),
    rules.NoteSection.REMARKS: Text("label-item_remarks"),
    rules.NoteSection.DECIDED: Text("item-decided-heading"),
}


# For the meeting's card


def current_item_part(request: Request, meeting: Meeting) -> Screen:
    """Return the item under discussion with the ways to it; nothing unless it is being minuted.

    Without an agenda, whoever runs the meeting is offered to add an item.
    """
    items = request.store.agenda.list_for(meeting.id)
    item = find_current(items, meeting)
    is_runner = runs_meeting(request, meeting)
    if not services.is_being_minuted(request, meeting):
        return screen()
    if item is None:
        add = Button(Text("item-new"), callbacks.NewAgendaItem(meeting.id), row=1)
        return screen(buttons=[add] if is_runner else [])
    show_item = callbacks.ShowAgendaItem(item.id)
    if meeting.stage(request.now) is not MeetingStage.RUNNING:
        if is_runner:
            return screen(buttons=[Button(Text("item-run"), show_item)])
        return screen()

    open_ballots = filter_open(services.list_ballots(request, item))
    if is_runner:
        buttons = [Button(Text("item-run"), show_item).as_primary()]
        if issue := item_buttons.issue_after_end_button(request, meeting):
            buttons.append(issue.in_row(3))
        buttons.append(item_buttons.finish_button(meeting))
    elif open_ballots:
        to_vote = Button(Text("item-to-vote"), callbacks.ShowBallot(open_ballots[-1].id))
        buttons = [to_vote.as_primary(), Button(Text("item-current"), show_item)]
    else:
        buttons = [Button(Text("item-current"), show_item).as_primary()]
    votes = [Text.of("item-voting-on", question=_wording(ballot)) for ballot in open_ballots]
    title = Text.of("item-now", number=item.number, total=len(items))
    return screen(Callout("active", title, item.title, lines(*votes), buttons))


# The item's screen


def item_screen(request: Request, item: AgendaItem) -> Screen:
    """Return the one screen of an item, for any reader at any stage of its meeting."""
    state = load_item_state(request, item)
    blocks: list[Block | None] = [_other_item_note(state)]
    business = [*_ballot_blocks(request, state), *_action_item_blocks(request, state)]
    notes = notes_blocks(request, state)
    if not is_on_web(request):
        return item_card(request, state, [*blocks, *business, *notes])
    blocks += [*_last_result(request, state), *business]
    if not any(blocks):
        blocks.append(_nothing_yet(request, state))
    blocks.append(item_aside(request, state))
    if state.is_minuting:  # the notes stand next to their field, which is at the top
        return item_card(request, state, [*notes, *blocks])
    return item_card(request, state, [*blocks, *notes])


def result_screen(request: Request, item: AgendaItem, ballot: Ballot) -> Screen:
    """Return a count as a chat shows it, above its item's other ballots and buttons."""
    state = load_item_state(request, item)
    outcome = count(request, ballot)
    others = [each for each in (*state.ballots, *state.ballots_left_open) if each.id != ballot.id]
    words = status_and_terms.mark_if_procedural(ballot, show_question(ballot.question))
    blocks: list[Block] = [
        Heading(chat_verdict(ballot, outcome)),
        lines(words, status_and_terms.round_note(request, ballot)),
    ]
    if ballot.seats > 1 and outcome.winners and not ballot.is_ranked:
        silent = request.store.votes.load_box(ballot).awaited_in_hall
        blocks += election_aloud(ballot, outcome, [entry.name for entry in silent])
    else:
        quote = verdict_callout(ballot, outcome).quote if ballot.options else None
        blocks += [lines(quote), chat_numbers(ballot, outcome)]
    blocks.append(Table(others, ballot_row, caption=Text("item-ballots")))

    result = item_card(request, state, ())
    next_round = callbacks.NextRoundInHall(ballot.id)
    steps = [each for each in result.buttons if each.callback == next_round]
    unfilled = count_unfilled(ballot, outcome)
    if steps and unfilled and state.is_current:
        blocks.append(Closing(Text.of("hall-round-question", count=unfilled)))
        steps = [
            Button(Text.of("hall-round-for-seats", count=unfilled), next_round).as_primary(),
            replace(
                item_buttons.onwards_button(state),
                label=Text.of("hall-leave-empty", count=unfilled),
            ),
        ]
    else:
        steps.insert(0, result.buttons[0])
    leading = [step.in_row(row) for row, step in enumerate(steps, 1)]
    leading += [button.in_row(3) for button in list_correction_buttons(ballot)]
    leading.append(Button(Text("item-result-votes"), callbacks.ShowBallot(ballot.id), row=4))
    leading.append(who_came_button(state.meeting).in_row(4))
    buttons = item_buttons.merge_buttons(leading, result.buttons, is_runner=state.is_runner)
    return replace(result, blocks=tuple(blocks), buttons=buttons, live=None, marker=Marker.BALLOT)


def item_card(request: Request, state: ItemState, blocks: Sequence[Block | None]) -> Screen:
    """Put an item's heading, buttons and field for notes around these blocks."""
    item = state.item
    record_card = card(
        request,
        item,
        *blocks,
        heading=_heading(request, state),
        buttons=item_buttons.other_buttons(request, state),
    )
    if state.is_minuting:
        leading = item_buttons.minuting_buttons(request, state)
        note_input = TextInput(
            callbacks.AddNote(item.id),
            Text("item-note-field"),
            Text("item-note-save"),
            is_first=not state.ballots,  # a vote or its result comes first
        )
    else:
        leading = item_buttons.reading_buttons(request, state)
        if state.meeting.stage(request.now) is MeetingStage.BEFORE:  # items are still being written
            edit = EditRecord.of(item)
            leading = [each for each in record_card.buttons if each.callback == edit] + leading
        note_input = None
    buttons = item_buttons.merge_buttons(leading, record_card.buttons, is_runner=state.is_runner)
    live = record_card.source if state.is_running else None
    return replace(record_card, buttons=buttons, live=live, text_input=note_input)


def _heading(request: Request, state: ItemState) -> Heading:
    item = state.item
    position = Text.of("item-position", number=item.number, total=len(state.agenda))
    duration = None
    if item.duration_minutes:
        duration = Text.of("item-minutes", count=item.duration_minutes)
    meta = [Meta(Icon.INFO, by_channel(chat=joined(position, duration)))]
    if state.is_minuting:
        meta.append(Meta(Icon.PEOPLE, _quorum_text(request, state.meeting)))
    meta += speaker_meta(item)
    meta.append(Meta(Icon.CLOCK, by_channel(elsewhere=duration)))
    if item.is_late:
        meta.append(Meta(Icon.INFO, Text("item-late")))
    return Heading(item.title, eyebrow=position, status=_status(request, state), meta=meta)


def _quorum_text(request: Request, meeting: Meeting) -> Text:
    """Say whether there is a quorum; in a chat with the numbers, which a page has in its aside."""
    quorum = count_quorum(request, meeting)
    if not is_on_web(request):
        return short_quorum_sentence(quorum)
    if quorum.missing:
        return Text("item-no-quorum")
    return Text("item-has-quorum")


def _status(request: Request, state: ItemState) -> Status | None:
    meeting = state.meeting
    if meeting.cancel_reason:
        return Status(Text("meeting-cancelled-heading"))
    if meeting.stage(request.now) is not MeetingStage.AFTER:
        return card_status(meeting, request.now)
    if list_considered_ids(request, meeting, [state.item]):
        return Status(Text("label-item_reached"), "good")
    return Status(Text("item-not-considered"))


def _other_item_note(state: ItemState) -> Callout | None:
    if not state.is_running or state.is_current:
        return None
    title = Text.of("item-now", number=state.current.number, total=len(state.agenda))
    return Callout("neutral", title, text=state.current.title)


def _nothing_yet(request: Request, state: ItemState) -> Callout:
    if state.meeting.stage(request.now) is MeetingStage.AFTER:
        return Callout("neutral", Text("item-empty-past"))
    return Callout("neutral", Text("item-empty"), text=Text("item-empty-hint"))


def item_aside(request: Request, state: ItemState, *more: Block) -> Aside:
    """Return the column beside an item on a page: the turnout while minuting, and the agenda."""
    blocks: list[Block] = []
    if state.is_minuting:
        check_in = Button(Text("item-check-in"), callbacks.ShowAttendance(state.meeting.id))
        blocks.append(Heading(Text("item-turnout"), link=check_in))
        blocks.append(quorum_figures(count_quorum(request, state.meeting)))
    return Aside(*blocks, short_agenda(request, state.meeting, state.agenda), *more)


def _last_result(request: Request, state: ItemState) -> list[Block]:
    """Return the result of the ballot that was counted last; nothing while another is open."""
    counted = list_counted(state.ballots)
    if not counted or filter_open(state.ballots):
        return []
    last = counted[-1]
    verdict, numbers = worded_result(last, count(request, last))
    if state.is_runner:
        verdict = replace(verdict, buttons=list_correction_buttons(last))
    return [verdict, *numbers]


def _list_notes(request: Request, item: AgendaItem) -> list[tuple[Value, Value]]:
    """Return the label and the text of each section that has notes."""
    if item.spoke and request.store.minutes.has_unsorted_notes(item.id):
        item = replace(item, spoke="", remarks=f"{item.spoke}\n{item.remarks}".strip())
    decided, corrections = _split_off_corrections(request, item)
    sections = rules.get_notes(replace(item, decided=decided))
    labelled = [(_SECTION_LABELS[section], text) for section, text in sections.items()]
    notes: list[tuple[Value, Value]] = []
    for label, text in [*labelled, *corrections]:
        if len(text) > MAX_CHAT_NOTES_CHARS and not is_on_web(request):
            notes.append((label, f"…{text[-MAX_CHAT_NOTES_CHARS:]}"))
        elif text:
            notes.append((label, text))
    return notes


def _split_off_corrections(
    request: Request, item: AgendaItem
) -> tuple[str, list[tuple[Text, str]]]:
    """Return the typed resolutions as signed, and the label and words of each correction.

    A correction can only stand beside a final resolution (product rule 2).
    """
    texts = split_resolutions(item)
    corrections = []
    for place, decision in find_final(request, item).items():
        if decision.text and texts[place] != decision.text:
            label = Text.of("item-correction-unsigned", clause=decision.clause)
            if texts[place] == decision.correction:
                label = Text.of("item-correction", clause=decision.clause)
            corrections.append((label, texts[place]))
            texts[place] = decision.text
    if not corrections:
        return item.decided, []
    return "\n".join(texts), corrections


def notes_blocks(request: Request, state: ItemState) -> list[Block]:
    """Return the notes for those who run the meeting, or else a hint on how to take them."""
    if not state.is_runner:
        return []
    notes = _list_notes(request, state.item)
    edit = Button(Text("record-edit"), EditRecord.of(state.item))
    caption = Heading(Text("item-notes"), link=edit)
    record_vote = record_vote_button(request, [state.item])
    if question := ask_when_decided(request, state.item):
        if record_vote:
            question = replace(question, buttons=[*question.buttons, record_vote])
        return [caption, Facts(notes), question]
    if record_vote:
        standing = Text("typed-has-no-vote")
        if lacks_quorum(request, state.item):
            standing = Text("typed-has-no-quorum")
        return [caption, Facts(notes), Callout("warning", standing, buttons=[record_vote])]
    if notes:
        return [caption, Facts(notes)]
    if state.is_minuting:
        hint = by_channel(chat=Text("item-notes-hint"), elsewhere=Text("item-notes-none"))
        return [caption, hint]
    return []


def ballot_row(ballot: Ballot) -> Row:
    show = callbacks.ShowBallot(ballot.id)
    words = _wording(ballot)
    if ballot.previous_id:
        words = Text.of("ballot-later-round", question=words)
    return Row(words, link=show, status=status_and_terms.status(ballot), lead=Icon.VOTE)


def _ballot_blocks(request: Request, state: ItemState) -> list[Block]:
    blocks: list[Block] = []
    add = None
    if state.is_runner:
        add = item_buttons.add_vote_button(state.item)
    title = Text("item-ballots")
    if state.ballots:
        caption = Heading(title, link=add)
        blocks += [caption, Table(state.ballots, ballot_row, is_numbered=len(state.ballots) > 1)]
    elif add and is_on_web(request):
        blocks += [Heading(title), Callout("neutral", Text("item-no-ballots"), buttons=[add])]
    if state.ballots_left_open:
        blocks.append(Table(state.ballots_left_open, ballot_row, caption=Text("item-left-open")))
    return blocks


def _action_item_blocks(request: Request, state: ItemState) -> list[Block]:
    title = Text("item-actions")
    if state.action_items:
        show = Button(Text("item-actions-open"), ShowActionItems(state.item.id))
        entries = [item_line(action_item) for action_item in state.action_items]
        return [Heading(title, link=show), lines(*entries)]
    if state.is_runner and is_on_web(request):
        add = Button(Text("item-actions-add"), callbacks.NewActionItems(state.item.id))
        return [Heading(title, link=add), Text("item-no-actions")]
    return []


def _wording(ballot: Ballot) -> Text:
    question = show_wording(ballot)
    return status_and_terms.mark_if_procedural(ballot, question)
