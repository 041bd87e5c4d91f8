"""The list of decisions, among which stand the adopted results that await a signature.

The register grows with the years, so only the decisions of one page are loaded and worded.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import partial

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import with_correction
from bot.features.assembly.counting.choices import list_places, winning_options
from bot.features.assembly.counting.rules import count_totals
from bot.features.assembly.models import Body, RegisterEntry, Verdict
from bot.features.assembly.operations.ballots import decision_date
from bot.features.assembly.views import body_name
from bot.features.decisions import wording
from bot.features.home.views import menu_button
from bot.features.people.callbacks import DownloadExport
from bot.framework.callbacks import Callback
from bot.framework.dates import month_and_year, with_days_as_details
from bot.framework.forms.questions import in_user_language
from bot.framework.menu import list_tabs
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Block,
    Button,
    Callout,
    Capitalised,
    Heading,
    Row,
    Screen,
    Status,
    Table,
    Text,
    Value,
    by_channel,
    joined,
    screen,
)
from bot.lib.batches import load_in_batches
from bot.lib.parsing.text import shorten_line

EXPORT_NAME = "decisions"
MAX_CHAT_TITLE_CHARS = 72


@dataclass(frozen=True)
class _AwaitedResult:
    """A resolution that will enter the register when its minutes are signed."""

    words: Text
    outcome: Text
    link: Callback
    body_id: int
    decided_on: date


_Item = RegisterEntry | _AwaitedResult


def register_screen(request: Request, body: Body | None = None) -> Screen:
    """Return the decisions of all bodies or of one, the latest first."""
    bodies = request.store.bodies.load_by_id()
    items: list[_Item] = [*_list_awaited_ballots(request), *_list_awaited_typed(request)]
    items += request.store.decisions.list_entries()
    items.sort(key=lambda item: item.decided_on, reverse=True)
    body_ids = {item.body_id for item in items}

    source: Callback = callbacks.ShowDecisions()
    heading = Heading(Text("menu-decisions"))
    if body:
        heading = replace(heading, summary=by_channel(chat=body_name(body)))
        source = callbacks.ShowBodyDecisions(body.id)
        items = [item for item in items if item.body_id == body.id]
    filters = []
    if body or len(body_ids) > 1:
        filters = _list_filters([each for each in bodies.values() if each.id in body_ids], source)

    decision_ids = [item.id for item in items if isinstance(item, RegisterEntry)]
    get_row = load_in_batches(decision_ids, partial(_load_rows, request))

    def to_row(item: _Item) -> Row:
        if isinstance(item, RegisterEntry):
            row = get_row(item.id)
        else:
            row = _awaited_row(item, bodies[item.body_id])
        return replace(row, title=_shorten_in_chat(request, row.title))

    table = Table(items, to_row, filters=filters, search=Text("decisions-search"))
    blocks: list[Block] = [heading, with_days_as_details(table)]
    if not items:
        blocks.append(Callout("neutral", Text("decisions-none"), text=Text("decisions-none-hint")))

    buttons = list_tabs(request, callbacks.ShowDecisions())
    if request.actor.is_organiser and decision_ids:
        buttons.append(Button(Text("decisions-export"), DownloadExport(EXPORT_NAME)))
    buttons.append(menu_button())
    return screen(*blocks, buttons=buttons, source=source)


def _shorten_in_chat(request: Request, words: Value) -> Value:
    """Cut a long resolution, which its card has in full, unless a correction would be cut off."""
    if not (request.is_in_chat and isinstance(words, Text)) or "correction" in words.values:
        return words
    return shorten_line(in_user_language(request, words), MAX_CHAT_TITLE_CHARS)


def _detail(body: str | None, source: Value, outcome: Text) -> Text:
    """Return a row's second line. A chat leaves out the minutes, and the general assembly."""
    return by_channel(chat=joined(body, outcome), elsewhere=joined(source, outcome))


def _list_filters(bodies: Sequence[Body], current: Callback) -> list[Button]:
    buttons = [Button(Text("decisions-of-all"), callbacks.ShowDecisions())]
    for body in bodies:
        label = Text.of("as-is", text=body_name(body))
        buttons.append(Button(label, callbacks.ShowBodyDecisions(body.id)).not_in_chat())
    buttons.append(Button(Text("decisions-by-body"), callbacks.ShowBodies()).chat_only())
    return [button.as_tab(is_chosen=button.callback == current) for button in buttons]


def _list_awaited_ballots(context: Context) -> list[_AwaitedResult]:
    ballots = []
    for ballot in context.store.ballots.list_unfinished():
        if ballot.awaits_signature and not ballot.is_procedural:
            ballots.append(ballot)
    if not ballots:
        return []
    totals = context.store.votes.load_totals([ballot.id for ballot in ballots])
    results = []
    for ballot in ballots:
        outcome = count_totals(ballot, totals[ballot.id])
        if outcome.verdict is Verdict.ORDERED:
            words = wording.ordering_resolution(ballot.question, list_places(ballot, outcome))
        elif outcome.winners:
            words = wording.voted_resolution(ballot, winning_options(ballot, outcome))
        else:
            continue
        result = _AwaitedResult(
            words=with_correction(words, ballot.correction),
            outcome=wording.outcome_text(ballot, outcome),
            link=callbacks.ShowBallot(ballot.id),
            body_id=context.store.meetings.get(ballot.meeting_id).body_id,
            decided_on=decision_date(context, ballot),
        )
        results.append(result)
    return results


def _list_awaited_typed(context: Context) -> list[_AwaitedResult]:
    """Return the typed resolutions of unsigned minutes, except those that are final already."""
    store = context.store
    results = []
    for edition in store.minutes.list_unsigned():
        content = store.minutes.load_content(edition)
        texts = content.typed_texts
        for decision in store.decisions.list_typed(edition.meeting_id):
            texts.pop(str(decision.clause), None)
        for text in texts.values():
            result = _AwaitedResult(
                words=Text.of("as-is", text=wording.as_sentence(text)),
                outcome=Text("decision-without-vote"),
                link=callbacks.ShowMinutes(edition.meeting_id),
                body_id=edition.body_id,
                decided_on=content.day,
            )
            results.append(result)
    return results


def _awaited_row(result: _AwaitedResult, body: Body) -> Row:
    return Row(
        result.words,
        [_detail(body.name, body_name(body), result.outcome)],
        link=result.link,
        lead=result.decided_on,
        status=Status(Text("decision-awaits-signature"), "warning"),
        group=month_and_year(result.decided_on),
    )


def _load_rows(context: Context, decision_ids: Sequence[int]) -> dict[int, Row]:
    """Return the rows of these decisions by id."""
    store = context.store
    decisions = store.decisions.get_many(decision_ids).values()
    totals = store.votes.load_totals([each.ballot.id for each in decisions if each.ballot])
    ids_with_dissents = store.decisions.list_dissents(decision_ids).keys()

    rows = {}
    for decision in decisions:
        outcome = Text("decision-without-vote")
        if ballot := decision.ballot:
            outcome = wording.outcome_text(ballot, count_totals(ballot, totals[ballot.id]))
        source: Value = decision.body or Text("body-assembly")
        if decision.clause is not None:
            source = Capitalised(wording.decision_source(decision))
        badge = None
        if decision.repealed_by_id:
            badge = Status(Text("decision-repealed"))
        elif decision.id in ids_with_dissents:
            badge = Status(Text("decision-has-dissent"))
        rows[decision.id] = Row(
            wording.decision_title(decision),
            [_detail(decision.body, source, outcome)],
            link=callbacks.ShowDecision(decision.id),
            lead=decision.decided_on,
            status=badge,
            group=month_and_year(decision.decided_on),
        )
    return rows
