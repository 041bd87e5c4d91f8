"""The page of a counted ballot below its title, and its section on who voted how."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.counting.ballot_file import check_code, file_sha256, write_ballot_file
from bot.features.assembly.counting.choices import selected_keys
from bot.features.assembly.counting.rules import count_box, is_unsettled
from bot.features.assembly.models import (
    Ballot,
    BallotBox,
    BallotKind,
    Decision,
    Meeting,
    Outcome,
    Stage,
    VoteSource,
)
from bot.features.assembly.operations import integrity
from bot.features.assembly.operations.ballots import check_may_be_shown
from bot.features.assembly.views import lines, sentences
from bot.features.ballots import question_heading, status_and_terms, verdict_and_bars
from bot.features.ballots.callbacks import ShowBallotVotes
from bot.features.ballots.links import card_button, details_button
from bot.features.decisions.wording import decision_source
from bot.framework import dates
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
    screen,
)
from bot.lib.refusal import Refusal


def altered_callout() -> Callout:
    return Callout("bad", Text("ballot-altered-title"), text=Text("ballot-altered"))


def result_part(request: Request, meeting: Meeting, ballot: Ballot) -> Screen:
    """Return the resolution, the bars, the votes by name, and the facts of the count."""
    store = request.store
    if integrity.find_mismatches(store, ballot.id):
        return screen(question_heading.full_words(ballot), altered_callout())
    box = store.votes.load_box(ballot)
    outcome = count_box(ballot, box)
    decision = None
    if ballot.final_at and request.has_permission(Permission.READ):
        decision = store.decisions.find_for_ballot(ballot.id)

    ballot = replace(
        ballot, file_sha256=ballot.file_sha256 or file_sha256(write_ballot_file(ballot, box))
    )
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
    if box.votes and not ballot.is_secret:
        blocks.append(Section(Text("ballot-votes"), ShowBallotVotes(ballot.id)))
    blocks.append(
        NotInChat(Aside(_turnout(ballot, outcome), *_describe_count(ballot, box, decision)))
    )

    buttons = [
        Button(each.label, each.callback, row=each.row).chat_only() for each in verdict.buttons
    ]
    if meeting.stage(request.now) is Stage.AFTER and not meeting.cancel_reason:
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
    """Return the verdict with the day since when it holds, and the way to what follows from it."""
    callout = verdict_and_bars.verdict_callout(ballot, outcome)
    if ballot.final_at and outcome.winners and not ballot.is_procedural:
        since = Text.of("result-final-since", day=dates.local_day(request, ballot.final_at))
        callout = verdict_and_bars.verdict_callout(ballot, outcome, since)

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


def _describe_count(ballot: Ballot, box: BallotBox, decision: Decision | None) -> list[Block]:
    facts: dict[str, Value] = {}
    if decision and decision.clause:
        facts["result-fact-recorded"] = decision_source(decision)
    if box.votes:
        facts["result-fact-votes"] = _describe_sources(box)
    facts["result-fact-code"] = Text.of("result-code", code=check_code(str(ballot.file_sha256)))
    return [Heading(Text("result-count"), link=details_button(ballot)), Facts(facts)]


def _describe_sources(box: BallotBox) -> Text:
    sources = [vote.source for vote in box.votes.values()]
    own_count = sources.count(VoteSource.OWN)
    if own_count == len(sources):
        return Text("result-all-own")
    if set(sources) == {VoteSource.HAND}:
        return Text("ballot-source-hand")
    return Text.of("result-not-own", count=len(sources) - own_count, total=len(sources))


def votes_screen(request: Request, ballot: Ballot) -> Screen:
    """Return the organisations of a counted open ballot, grouped by what they voted for.

    Raises:
        Refusal: If its votes are not public, or differ from the journal.
    """
    if not ballot.has_public_votes:
        raise Refusal("ballot-votes-not-public")
    check_may_be_shown(request, ballot)
    box = request.store.votes.load_box(ballot)
    groups = _group_by_choice(ballot, box)
    silent_names = [entry.name for entry in box.voters if entry.organisation_id not in box.votes]
    if silent_names:
        groups.append((Text("ballot-votes-none"), silent_names))
    rows = []
    for label, names in groups:
        rows += [Row(name, group=label) for name in names]
    note = None
    if ballot.kind is BallotKind.RANKING:
        note = Text("ballot-votes-first-places")
    return screen(
        Heading(Text("ballot-votes")),
        note,
        NotInChat(Facts([(label, ", ".join(names)) for label, names in groups])),
        ChatOnly(Table(rows, lambda row: row)),
        buttons=[card_button(ballot).as_back()],
        source=ShowBallotVotes(ballot.id),
    )


def _group_by_choice(ballot: Ballot, box: BallotBox) -> list[tuple[Text, list[str]]]:
    """Return each choice with those who made it. A ranking counts for its first preference."""
    is_ranking = ballot.kind is BallotKind.RANKING
    names_by_key: dict[str, list[str]] = {key: [] for key in ballot.keys}
    for entry in box.voters:
        vote = box.votes.get(entry.organisation_id)
        if vote is None:
            continue
        keys = selected_keys(ballot, vote.choice)
        if is_ranking:
            keys = keys[:1]
        for key in keys:
            names_by_key[key].append(entry.name)

    options = verdict_and_bars.list_ordered_keys(ballot, count_box(ballot, box))
    groups: list[tuple[Text, list[str]]] = []
    for key in [*options, *ballot.built_in_choices]:
        if names_by_key[key]:
            groups.append((verdict_and_bars.tally_label(ballot, key), names_by_key[key]))
    return groups
