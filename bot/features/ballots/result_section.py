"""The page of a counted ballot below its title, and its section on who voted how."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.counting.ballot_file import check_code
from bot.features.assembly.counting.models import NO_VOTE, CountSummary
from bot.features.assembly.counting.rules import is_unsettled
from bot.features.assembly.models import (
    Ballot,
    BallotKind,
    Decision,
    Meeting,
    MeetingStage,
    Outcome,
)
from bot.features.assembly.operations.ballots import check_may_be_shown, get_summary
from bot.features.assembly.views import altered_callout, sentences
from bot.features.ballots import question_heading, status_and_terms, verdict_and_bars
from bot.features.ballots.callbacks import ShowBallotVotes
from bot.features.ballots.links import card_button, details_button
from bot.features.decisions.wording import decision_source
from bot.framework.chat_layout.pages import MAX_ITEMS_PER_PAGE
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    Callout,
    ChatOnly,
    Facts,
    Figure,
    Figures,
    Group,
    Heading,
    Mark,
    NotInChat,
    Row,
    Screen,
    Section,
    Table,
    Text,
    Value,
    joined,
    lines,
    screen,
)
from bot.lib.batches import load_by_position
from bot.lib.refusal import Refusal

_Groups = list[tuple[Text, list[str]]]
"""Each choice with the ids of the organisations that made it."""


def result_part(request: Request, meeting: Meeting, ballot: Ballot) -> Screen:
    """Return the resolution, the bars, the votes by name, and the facts of the count."""
    store = request.store
    if ballot.mismatches:
        return screen(question_heading.full_words(ballot), altered_callout())
    summary = get_summary(request, ballot)
    outcome = summary.outcome
    decision = None
    if ballot.final_at and request.has_permission(Permission.READ):
        decision = store.decisions.find_for_ballot(ballot.id)

    ballot = replace(ballot, file_sha256=summary.file_sha256)
    verdict = _verdict(request, meeting, ballot, outcome)
    in_chat = Callout(
        verdict.tone, verdict_and_bars.chat_verdict(ballot, outcome), text=verdict.quote
    )
    blocks: list[Block | None] = [
        NotInChat(verdict),
        ChatOnly(in_chat, question_heading.summary(ballot)),
    ]
    if ballot.options:
        blocks.append(question_heading.full_words(ballot))
    blocks.append(NotInChat(lines(*status_and_terms.list_rule_notes(request, ballot))))
    blocks.append(ChatOnly(status_and_terms.round_note(request, ballot)))
    blocks.append(Group(status_and_terms.left_out_line(request, meeting, ballot)))
    blocks.append(verdict_and_bars.chat_numbers(ballot, outcome))
    if not outcome.is_withheld:
        blocks.append(ChatOnly(Group(_describe_recount(request, ballot))))
        blocks.append(
            NotInChat(Heading(Text("result-bars")), *verdict_and_bars.bar_blocks(ballot, outcome))
        )
    if summary.vote_count and not ballot.is_secret:
        blocks.append(Section(Text("ballot-votes"), ShowBallotVotes(ballot.id)))
    blocks.append(
        NotInChat(Aside(_turnout(ballot, outcome), *_describe_count(ballot, summary, decision)))
    )

    buttons = [
        Button(each.label, each.callback, row=each.row).chat_only() for each in verdict.buttons
    ]
    if meeting.stage(request.now) is MeetingStage.AFTER and not meeting.cancel_reason:
        buttons.append(Button(Text("ballot-to-minutes"), callbacks.ShowMinutes(meeting.id)))
    if decision:
        buttons.append(Button(Text("ballot-to-decision"), callbacks.ShowDecision(decision.id)))
    return screen(*blocks, buttons=buttons)


def _describe_recount(request: Request, ballot: Ballot) -> Text | None:
    earlier = request.store.ballots.find_earlier_count(ballot.id)
    if earlier is None:
        return None
    verdict, tallies = earlier
    parts = [status_and_terms.verdict_text(ballot, verdict)]
    for key in ballot.keys:
        if votes := tallies.get(key):
            label = verdict_and_bars.tally_label(ballot, key)
            parts.append(Text.of("result-tally", choice=label, votes=votes))
    return Text.of("card-recounted", earlier=joined(*parts))


def _verdict(request: Request, meeting: Meeting, ballot: Ballot, outcome: Outcome) -> Callout:
    """Return the verdict, and the way to what follows from it."""
    callout = verdict_and_bars.verdict_callout(ballot, outcome)
    buttons = []
    next_round = request.store.ballots.find_next_round(ballot.id)
    if next_round:
        show_next = callbacks.ShowBallot(next_round.id)
        buttons.append(Button(Text("ballot-to-next-round"), show_next, row=2).as_primary())
    if ballot.final_at and request.store.minutes.find_latest(meeting.id):
        get_file = callbacks.GetMinutesFile(meeting.id, 0, request.language)
        download = Button(Text("ballot-get-minutes"), get_file)
        if not (next_round or is_unsettled(ballot, outcome)):
            download = download.as_primary()
        buttons.append(download)
    return replace(callout, buttons=buttons)


def _turnout(ballot: Ballot, outcome: Outcome) -> Figures:
    mark = None
    if outcome.quorum:
        mark = Mark(outcome.quorum, Text.of("ballot-mark-quorum", needed=outcome.quorum))
    count = verdict_and_bars.count_towards_quorum(outcome)
    label = Text("ballot-voted" if outcome.is_withheld else "result-took-part")
    if verdict_and_bars.count_silent(ballot, outcome):
        label = Text("result-present")
    figure = Figure(
        label,
        count,
        unit=Text.of("ballot-of-organisations", count=outcome.eligible),
        note=sentences(*verdict_and_bars.list_turnout_notes(ballot, outcome)),
        done=count,
        total=outcome.eligible,
        mark=mark,
    )
    if count < outcome.quorum:
        figure = replace(figure, tone="warning")
    return Figures([figure])


def _describe_count(
    ballot: Ballot, summary: CountSummary, decision: Decision | None
) -> list[Block]:
    facts: dict[str, Value] = {}
    if decision and decision.clause:
        facts["result-fact-recorded"] = decision_source(decision)
    if summary.vote_count:
        facts["result-fact-votes"] = _describe_sources(summary)
    facts["result-fact-code"] = Text.of("result-code", code=check_code(str(ballot.file_sha256)))
    return [Heading(Text("result-count"), link=details_button(ballot)), Facts(facts)]


def _describe_sources(summary: CountSummary) -> Text:
    total = summary.vote_count
    if summary.own_count == total:
        return Text("result-all-own")
    if summary.hand_count == total:
        return Text("ballot-source-hand")
    return Text.of("result-not-own", count=total - summary.own_count, total=total)


def votes_screen(request: Request, ballot: Ballot) -> Screen:
    """Return the organisations of a counted open ballot, grouped by what they voted for.

    Raises:
        Refusal: If its votes are not public, or differ from the journal.
    """
    if not ballot.has_public_votes:
        raise Refusal("ballot-votes-not-public")
    check_may_be_shown(ballot)
    groups = _group_by_choice(ballot, get_summary(request, ballot))
    list_names = _names_in_rows if request.is_in_chat else _names_in_lines
    note = None
    if ballot.kind is BallotKind.RANKING:
        note = Text("ballot-votes-first-places")
    return screen(
        Heading(Text("ballot-votes")),
        note,
        list_names(request, ballot, groups),
        buttons=[card_button(ballot).as_back()],
        source=ShowBallotVotes(ballot.id),
    )


def _group_by_choice(ballot: Ballot, summary: CountSummary) -> _Groups:
    keys = [*verdict_and_bars.list_ordered_keys(ballot, summary.outcome), *ballot.built_in_choices]
    labels = {key: verdict_and_bars.tally_label(ballot, key) for key in keys}
    labels[NO_VOTE] = Text("ballot-votes-none")
    groups = []
    for key, label in labels.items():
        if key in summary.voters_by_key:
            groups.append((label, summary.voters_by_key[key].split()))
    return groups


def _names_in_lines(request: Request, ballot: Ballot, groups: _Groups) -> Block:
    all_ids = {int(id_) for _label, ids in groups for id_ in ids}
    names = request.store.votes.list_roll_names(ballot.id, all_ids)
    facts = []
    for label, ids in groups:
        facts.append((label, ", ".join(names[int(id_)] for id_ in ids)))
    return Facts(facts)


def _names_in_rows(request: Request, ballot: Ballot, groups: _Groups) -> Block:
    """Return a list that reads only the names on the page that is shown."""
    labels: list[Text] = []
    all_ids: list[str] = []
    for label, ids in groups:
        labels += [label] * len(ids)
        all_ids += ids

    def load_rows(start: int, size: int) -> list[Row]:
        ids = list(map(int, all_ids[start : start + size]))
        names = request.store.votes.list_roll_names(ballot.id, ids)
        return [Row(names[id_], group=labels[position]) for position, id_ in enumerate(ids, start)]

    return Table(range(len(all_ids)), load_by_position(load_rows, MAX_ITEMS_PER_PAGE))
