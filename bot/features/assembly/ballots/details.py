"""The details page of a ballot: its rules, roll, votes by name and file."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from itertools import combinations

from bot.features.assembly import callbacks
from bot.features.assembly.ballots import downloads, views
from bot.features.assembly.ballots.roll_changes import roll_changes_table
from bot.features.assembly.counting.ballot_file import file_sha256, write_ballot_file
from bot.features.assembly.counting.majorities import apply_body_terms, quorum_needed
from bot.features.assembly.counting.rules import count_box
from bot.features.assembly.decisions.views import dissent_blocks
from bot.features.assembly.models import Ballot, BallotBox, BallotKind, Meeting, Outcome, RollEntry
from bot.features.assembly.operations import integrity
from bot.features.assembly.operations.roll import build_roll
from bot.features.assembly.policies import runs_meeting
from bot.features.assembly.views import body_name
from bot.framework.i18n import Language
from bot.framework.records.callbacks import GetGeneratedFile
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Block,
    Button,
    Facts,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    TextInput,
    Value,
    screen,
)
from bot.lib.reports import spreadsheet_writer

_VOTE_COLUMNS = ("ballot-column-organisation", "ballot-column-vote", "ballot-column-source")


def show_details(request: Request, ballot: Ballot) -> Screen:
    """Before the opening it shows the rules and the roll that the ballot would get now."""
    store = request.store
    meeting, box = store.meetings.get(ballot.meeting_id), store.votes.load_box(ballot)
    body = store.bodies.get(meeting.body_id)
    if not ballot.opened_at:
        ballot = replace(ballot, terms=apply_body_terms(ballot, body.terms))
        box = replace(box, roll=tuple(build_roll(request, meeting, ballot)))
    heading = Heading(Text.of("ballot-details-heading", number=str(ballot.id)))
    back = Button(Text("form-back"), callbacks.ShowBallot(ballot.id)).as_back()
    source = callbacks.ShowBallotDetails(ballot.id)
    if integrity.find_mismatches(store, ballot.id):
        return screen(heading, Text("ballot-altered"), buttons=[back], source=source)

    facts: dict[str, Value] = {
        "ballot-fact-body": body_name(body),
        **_describe_rules(ballot, box),
        "ballot-fact-opened": ballot.opened_at,
        "ballot-fact-closed": ballot.closed_at,
        "ballot-fact-final": ballot.final_at,
    }
    code_input = TextInput(source, Text("ballot-code-field"))
    is_electronic_secret = ballot.is_secret and not ballot.is_on_paper
    download = Button(Text("ballot-file"), GetGeneratedFile.of(ballot, downloads.FILE))
    previous = Button(Text("ballot-previous-round"), callbacks.ShowBallot(ballot.previous_id or 0))
    return screen(
        heading,
        *views.question_blocks(ballot, lists_options=not ballot.verdict),
        Facts(facts),
        None if ballot.verdict and not ballot.is_secret else views.publicity_text(ballot),
        Text("ballot-secrecy-limits") if is_electronic_secret else None,
        *(_describe_count(ballot, box) if ballot.verdict else ()),
        Table(dissent_blocks(request, ballot), Row, caption=Text("ballot-dissents")),
        roll_changes_table(request, ballot) if ballot.opened_at else None,
        _roll_table(request, meeting, ballot, box),
        Table(
            [entry for entry in box.roll if entry.is_left_out],
            lambda entry: Row(entry.name),
            caption=Text.of("ballot-left-out", reason=ballot.left_out_reason),
        ),
        buttons=[
            download if ballot.verdict else None,
            previous if ballot.previous_id else None,
            back,
        ],
        source=source,
        text_input=code_input if ballot.verdict and box.votes else None,
    )


def _describe_rules(ballot: Ballot, box: BallotBox) -> dict[str, Value]:
    terms, eligible = ballot.terms, len(box.voters)
    quorum = Text.of(
        "ballot-rule-quorum",
        rule=terms.quorum.value,
        needed=quorum_needed(terms.quorum, eligible),
        eligible=eligible,
    )
    majority = Text.of("ballot-rule-majority", rule=terms.threshold.value, base=terms.base.value)
    if ballot.kind is BallotKind.RANKING and ballot.has_selection:
        majority = Text("ballot-rule-schulze")
    force = "procedural" if ballot.is_procedural else terms.legal_force
    return {
        "ballot-fact-quorum": quorum,
        "ballot-fact-majority": majority if ballot.seats else Text("ballot-rule-order-only"),
        "ballot-fact-seats": ballot.seats if ballot.seats > 1 else None,
        "ballot-fact-marks": ballot.max_marks if views.takes_several(ballot) else None,
        "ballot-fact-force": Text(f"ballot-force-{force}"),
    }


def _describe_count(ballot: Ballot, box: BallotBox) -> list[Block | None]:
    outcome = count_box(ballot, box)
    keys = views.list_ordered_keys(ballot, outcome)
    has_codes = bool(box.votes) and not outcome.is_withheld
    return [
        views.lines(
            Text.of("ballot-file-hash", sha256=file_sha256(write_ballot_file(ballot, box))),
            Text("ballot-code-hint") if has_codes else None,
        ),
        Table(
            keys,
            lambda key: Row(views.tally(ballot, outcome, key)),
            caption=Text("ballot-all-options"),
        ),
        _pairwise_table(ballot, outcome, keys) if outcome.pairwise else None,
    ]


def _pairwise_table(ballot: Ballot, outcome: Outcome, keys: list[str]) -> Table[tuple[str, str]]:
    """A row for every two options fits a phone, unlike a matrix."""

    def to_row(pair: tuple[str, str]) -> Row:
        first, second = pair
        score = f"{outcome.pairwise[first, second]} : {outcome.pairwise[second, first]}"
        option, rival = views.key_text(ballot, first), views.key_text(ballot, second)
        return Row(Text.of("ballot-pair", option=option, rival=rival, score=score))

    return Table(list(combinations(keys, 2)), to_row, caption=Text("ballot-pairwise"))


def _roll_table(request: Request, meeting: Meeting, ballot: Ballot, box: BallotBox) -> Block:
    """Until the count, only those who run the meeting see who has voted, and nobody sees how."""
    caption = Text("ballot-roll")
    sees_turnout = ballot.verdict or (ballot.is_open and runs_meeting(request, meeting))
    if ballot.is_on_paper or not sees_turnout:
        return Table(box.voters, lambda entry: Row(entry.name), caption=caption)
    votes = _describe_votes(request, meeting, ballot, box)
    return Table(votes, lambda vote: Row(vote[0], vote[1:]), _VOTE_COLUMNS, caption=caption)


def _describe_votes(
    context: Context, meeting: Meeting, ballot: Ballot, box: BallotBox
) -> list[tuple[str, Text, Text | None]]:
    """Return (organisation, vote, how it was cast) for each voter on the roll."""
    names = context.store.votes.list_voter_names(ballot.id)

    def describe(entry: RollEntry) -> tuple[str, Text, Text | None]:
        vote = box.votes.get(entry.organisation_id)
        if vote is None:
            is_absent = not (meeting.is_remote or entry.is_present)
            return entry.name, Text("ballot-roll-absent" if is_absent else "ballot-roll-none"), None
        is_public = ballot.verdict and not ballot.is_secret
        choice = views.choice_text(ballot, vote.choice) if is_public else Text("ballot-roll-voted")
        person = names[entry.organisation_id]
        return entry.name, choice, Text.of(f"ballot-source-{vote.source}", person=person)

    return list(map(describe, box.voters))


def export_votes(context: Context, language: Language) -> spreadsheet_writer.Table:
    """Build a row for each voter of each counted ballot, the latest first, except on paper."""
    translate = partial(context.app.renderer.translator.to_plain_text, language=language)
    store, rows = context.store, []
    for ballot in map(store.ballots.get, reversed(store.ballots.list_opened_ids())):
        if ballot.verdict is None or ballot.is_on_paper:
            continue
        meeting, box = store.meetings.get(ballot.meeting_id), store.votes.load_box(ballot)
        result = translate(Text.of("as-is", text=views.status(ballot)))
        rows += [
            (
                str(ballot.id),
                ballot.question,
                result,
                name,
                translate(vote),
                translate(how) if how else "",
            )
            for name, vote, how in _describe_votes(context, meeting, ballot, box)
        ]
    columns = ("table-vote-number", "table-vote-question", "table-vote-result", *_VOTE_COLUMNS)
    header = tuple(translate(Text(key)) for key in columns)
    title = translate(Text("table-votes"))
    return spreadsheet_writer.Table(title, header, tuple(rows), context.local_now)
