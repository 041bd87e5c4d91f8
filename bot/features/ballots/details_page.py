"""The details page of a ballot: its rules, roll, votes by name and file."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import cache, partial
from itertools import combinations
from typing import NamedTuple

from cachetools import cached

from bot.features.assembly import callbacks
from bot.features.assembly.counting.majorities import apply_body_terms, quorum_needed
from bot.features.assembly.counting.models import CountSummary
from bot.features.assembly.models import (
    Ballot,
    BallotBox,
    Body,
    LegalForce,
    Meeting,
    Outcome,
    Procedure,
    VoteSource,
)
from bot.features.assembly.operations.ballots import get_body_terms, get_summary
from bot.features.assembly.operations.roll import build_roll
from bot.features.assembly.operations.votes import load_own_box
from bot.features.assembly.policies import runs_meeting
from bot.features.assembly.views import altered_callout, body_name, join_texts, load_named_body
from bot.features.ballots import (
    downloads,
    question_heading,
    roll_changes,
    status_and_terms,
    verdict_and_bars,
)
from bot.features.ballots.callbacks import ShowBallotDetails
from bot.features.ballots.links import resolutions_button
from bot.features.ballots.options_panel import takes_several
from bot.features.ballots.voting_section import turnout_figure, turnout_in_chat
from bot.features.decisions.views import dissent_blocks, dissent_buttons
from bot.framework.chat_layout.pages import MAX_ITEMS_PER_PAGE
from bot.framework.i18n import Language
from bot.framework.records import access
from bot.framework.records.callbacks import GetGeneratedFile, ShowHistory
from bot.framework.records.files import file_table
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    ChatOnly,
    Column,
    Facts,
    Folded,
    Heading,
    NotInChat,
    Row,
    Screen,
    Table,
    Text,
    TextInput,
    Value,
    lines,
    screen,
)
from bot.lib.batches import BATCH_SIZE, load_by_position
from bot.lib.reports import spreadsheet_writer

_VOTE_COLUMNS = (
    Column(Text("ballot-column-organisation")),
    Column(Text("ballot-column-vote")),
    Column(Text("ballot-column-source")),
)
_LEGAL_FORCE_LABELS = {
    LegalForce.ADVISORY: Text("ballot-force-advisory"),
    LegalForce.FOUNDING_PREPARATORY: Text("ballot-force-founding_preparatory"),
    LegalForce.STATUTORY: Text("ballot-force-statutory"),
}
_SOURCE_TEXT_KEYS = {
    VoteSource.OWN: "ballot-source-own",
    VoteSource.ENTERED: "ballot-source-entered",
    VoteSource.HAND: "ballot-source-hand",
    VoteSource.LISTED_LATE: "ballot-source-listed_late",
    VoteSource.EXPIRED_POWER: "ballot-source-expired_power",
    VoteSource.ORGANISER: "ballot-source-organiser",
}


class _VoteLine(NamedTuple):
    organisation: str
    vote: Text
    source: Text | None
    """How and by whom the vote was cast; None if there is no vote."""


def _rules_aside(ballot: Ballot, eligible: int, body: Body) -> Aside:
    facts: dict[str, Value] = {
        "ballot-fact-body": body_name(body),
        **_describe_rules(ballot, eligible),
        "ballot-fact-opened": ballot.opened_at,
        "ballot-fact-closed": ballot.closed_at,
        "ballot-fact-final": ballot.final_at,
    }
    rules: list[Block] = [Heading(Text("ballot-rules")), Facts(facts)]
    if not ballot.has_public_votes:
        rules.append(status_and_terms.publicity_text(ballot))
    if ballot.procedure is Procedure.SECRET:
        rules.append(Text("ballot-secrecy-limits"))
    return Aside(*rules)


def show_details(request: Request, ballot: Ballot) -> Screen:
    """Show a ballot's rules, roll and count.

    Before the opening, these are the rules and the roll that the ballot would get now.
    """
    store = request.store
    meeting = store.meetings.get(ballot.meeting_id)
    body = load_named_body(request, meeting)
    heading = Heading(
        Text.of("ballot-details-heading", number=str(ballot.id)),
        summary=lines(question_heading.title(ballot), question_heading.summary(ballot)),
    )
    back = Button(Text("form-back"), callbacks.ShowBallot(ballot.id)).as_back()
    source = ShowBallotDetails(ballot.id)
    if ballot.mismatches:
        return screen(heading, altered_callout(), buttons=[back], source=source)

    if ballot.opened_at:
        voted, eligible = store.votes.count_turnout(ballot.id)
        roll_tables = _roll_tables(request, meeting, ballot, eligible)
    else:
        ballot = replace(ballot, terms=apply_body_terms(ballot, get_body_terms(request, ballot)))
        voters = BallotBox(tuple(build_roll(request, meeting, ballot)), {}).voters
        voted = 0
        eligible = len(voters)
        roll_tables = [Table(voters, lambda entry: Row(entry.name), caption=Text("ballot-roll"))]
    blocks: list[Block | None] = [
        heading,
        question_heading.full_words(ballot),
        _rules_aside(ballot, eligible, body),
    ]
    if draft := status_and_terms.find_draft_resolution(ballot):
        blocks.append(Text.of("ballot-resolution", text=draft))
    if meeting.is_remote and meeting.files:  # on the card, their numbers would look like options
        blocks.append(ChatOnly(file_table(request, meeting)))
    if ballot.verdict:
        blocks += _describe_count(ballot, get_summary(request, ballot))
    elif ballot.is_open_electronically:  # a voter's card in a chat leaves it out
        blocks.append(turnout_in_chat(turnout_figure(request, meeting, ballot)))
    blocks.append(Table(dissent_blocks(request, ballot), Row, caption=Text("ballot-dissents")))
    blocks += roll_tables
    left_out = status_and_terms.list_left_out_names(request, meeting, ballot)
    caption = Text.of("ballot-left-out", reason=ballot.left_out_reason)
    blocks.append(Table(left_out, Row, caption=caption))

    code_input = None
    if ballot.verdict and voted:
        code_input = TextInput(source, Text("ballot-code-field"))
    buttons = _list_buttons(ballot)
    if ballot.is_open:  # the card is kept short
        box = load_own_box(request, ballot)
        buttons += dissent_buttons(request, ballot, box)
    if access.may_see_history(request, ballot):  # its page may have that of its absentee vote
        buttons.append(Button(Text("record-history"), ShowHistory.of(ballot)).as_rare())
    buttons.append(back)
    return screen(*blocks, buttons=buttons, source=source, text_input=code_input)


def _list_buttons(ballot: Ballot) -> list[Button]:
    buttons = []
    if ballot.verdict:
        buttons.append(Button(Text("ballot-file"), GetGeneratedFile.of(ballot, downloads.FILE)))
    if ballot.has_option_resolutions:
        buttons.append(resolutions_button(ballot).chat_only())
    if ballot.previous_id is not None:
        show_previous = callbacks.ShowBallot(ballot.previous_id)
        buttons.append(Button(Text("ballot-previous-round"), show_previous))
    return buttons


def _describe_rules(ballot: Ballot, eligible: int) -> dict[str, Value]:
    terms = ballot.terms
    quorum = Text.of(
        "ballot-rule-quorum",
        rule=terms.quorum.value,
        needed=quorum_needed(terms.quorum, eligible),
        eligible=eligible,
    )
    facts: dict[str, Value] = {
        "ballot-fact-quorum": quorum,
        "ballot-fact-majority": status_and_terms.describe_majority(ballot),
    }
    if ballot.seats > 1:
        facts["ballot-fact-seats"] = ballot.seats
    if takes_several(ballot):
        facts["ballot-fact-marks"] = ballot.max_marks
    if ballot.is_procedural:
        facts["ballot-fact-force"] = Text("ballot-force-procedural")
    else:
        facts["ballot-fact-force"] = _LEGAL_FORCE_LABELS[terms.legal_force]
    return facts


def _describe_count(ballot: Ballot, summary: CountSummary) -> list[Block | None]:
    outcome = summary.outcome
    keys = verdict_and_bars.list_ordered_keys(ballot, outcome)
    file_lines = [Text.of("ballot-file-hash", sha256=summary.file_sha256)]
    if summary.vote_count and not outcome.is_withheld:
        file_lines.append(Text("ballot-code-hint"))

    blocks: list[Block | None] = [Folded(Heading(Text("ballot-verify")), lines(*file_lines))]
    if keys:
        blocks.append(
            Folded(
                Heading(Text("ballot-all-options")), verdict_and_bars.bars(ballot, outcome, keys)
            )
        )
    if outcome.pairwise:
        blocks.append(_pairwise_table(ballot, outcome, keys))
    return blocks


def _pairwise_table(ballot: Ballot, outcome: Outcome, keys: list[str]) -> Table[tuple[str, str]]:
    """Return a row with the score of every two options. A matrix would not fit a phone."""

    def to_row(pair: tuple[str, str]) -> Row:
        first, second = pair
        score = f"{outcome.pairwise[first, second]} : {outcome.pairwise[second, first]}"
        option = status_and_terms.key_text(ballot, first)
        rival = status_and_terms.key_text(ballot, second)
        return Row(Text.of("ballot-pair", option=option, rival=rival, score=score))

    return Table(list(combinations(keys, 2)), to_row, caption=Text("ballot-pairwise"))


def _roll_tables(request: Request, meeting: Meeting, ballot: Ballot, eligible: int) -> list[Block]:
    """Return the roll with the votes that the user may see, and what the notice says of it.

    Until the count, only those who run the meeting see who has voted, and nobody sees how.
    """
    load_page = cache(partial(request.store.votes.load_page, ballot.id))
    page_size = MAX_ITEMS_PER_PAGE if request.is_in_chat else BATCH_SIZE

    def paged_table(list_rows: Callable[[BallotBox], list[Row]], caption: Text) -> Table[int]:
        to_row = load_by_position(lambda start, size: list_rows(load_page(start, size)), page_size)
        return Table(range(eligible), to_row, caption=caption)

    def list_votes(page: BallotBox) -> list[Row]:
        lines = _describe_votes(request, meeting, ballot, page)
        return [Row(line.organisation, (line.vote, line.source)) for line in lines]

    def list_names(page: BallotBox) -> list[Row]:
        return [Row(entry.name) for entry in page.roll]

    def list_representatives(page: BallotBox) -> list[Row]:
        return roll_changes.representative_rows(request, page.roll)

    sees_turnout = ballot.verdict or (ballot.is_open and runs_meeting(request, meeting))
    shows_votes = sees_turnout and not (ballot.is_on_paper or ballot.paper_count)
    if shows_votes:
        roll = replace(paged_table(list_votes, Text("ballot-roll")), columns=_VOTE_COLUMNS)
    else:
        roll = paged_table(list_names, Text("ballot-roll"))

    last = roll_changes.find_last_counted(request, ballot)
    if last:
        return [roll_changes.roll_changes_table(request, ballot, last), roll]
    caption = Text("roll-with-representatives")
    representatives = paged_table(list_representatives, caption)
    if shows_votes:  # a chat has one list for both, since it pages through all its lists
        both = paged_table(partial(_list_votes_with_people, request, meeting, ballot), caption)
        return [NotInChat(roll, representatives), ChatOnly(both)]
    return [representatives]


def _list_votes_with_people(
    context: Context, meeting: Meeting, ballot: Ballot, page: BallotBox
) -> list[Row]:
    """Return each voter with its vote and its representatives, naming each person once.

    For example: "For · by its representative, Nina Newman · also represented by Tom Reed".
    """
    representatives = roll_changes.name_representatives(context, page.voters)
    rows = []
    for entry, line in zip(
        page.voters, _describe_votes(context, meeting, ballot, page), strict=True
    ):
        names = representatives[entry.organisation_id]
        vote = page.votes.get(entry.organisation_id)
        source = line.source
        people: Text | None = Text("roll-no-representative")
        if vote and vote.source.is_pressed and vote.person_id in names:
            source = Text.of(_SOURCE_TEXT_KEYS[vote.source], person=names.pop(vote.person_id))
            people = None
            if names:
                people = Text.of("roll-also-represented-by", names=join_texts(names.values()))
        elif names:
            people = Text.of("roll-represented-by", names=join_texts(names.values()))
        rows.append(Row(entry.name, (line.vote, source, people)))
    return rows


def _describe_votes(
    context: Context, meeting: Meeting, ballot: Ballot, box: BallotBox
) -> list[_VoteLine]:
    """Return a line for each voter on the roll. Only a counted open ballot shows the choices."""
    person_names = context.store.votes.list_voter_names(ballot.id, box.votes)
    lines = []
    for entry in box.voters:
        vote = box.votes.get(entry.organisation_id)
        if vote is None:
            if meeting.is_remote or entry.is_present:
                lines.append(_VoteLine(entry.name, Text("ballot-roll-none"), None))
            else:
                lines.append(_VoteLine(entry.name, Text("ballot-roll-absent"), None))
            continue
        if ballot.has_public_votes:
            choice = status_and_terms.choice_text(ballot, vote.choice)
        else:
            choice = Text("ballot-roll-voted")
        source = Text.of(_SOURCE_TEXT_KEYS[vote.source], person=person_names[entry.organisation_id])
        lines.append(_VoteLine(entry.name, choice, source))
    return lines


def export_votes(context: Context, language: Language) -> spreadsheet_writer.Table:
    """Build a row for each voter of each counted ballot, the latest first, unless by totals."""
    translate = partial(context.app.renderer.translator.to_plain_text, language=language)
    # The same few choices and voters fill most of the rows.
    translate_once = cached({}, key=repr)(translate)
    store = context.store
    rows = []
    for ballot_id in reversed(store.ballots.list_opened_ids()):
        ballot = store.ballots.get(ballot_id)
        if ballot.verdict is None or ballot.paper_count:
            continue
        meeting = store.meetings.get(ballot.meeting_id)
        box = store.votes.load_box(ballot)
        result = translate(Text.of("as-is", text=status_and_terms.status(ballot)))
        for line in _describe_votes(context, meeting, ballot, box):
            vote = translate_once(line.vote)
            source = translate_once(line.source) if line.source else ""
            rows.append((str(ballot.id), ballot.question, result, line.organisation, vote, source))
    labels: list[Value] = [
        Text("table-vote-number"),
        Text("table-vote-question"),
        Text("table-vote-result"),
    ]
    labels += [column.label for column in _VOTE_COLUMNS]
    header = tuple(translate(Text.of("as-is", text=label)) for label in labels)
    title = translate(Text("table-votes"))
    return spreadsheet_writer.Table(title, header, tuple(rows), context.local_now)
