"""A pasted plan: which of its rows are new to the road map, and the review that says so."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass, field

from bot.features.roadmap import forms
from bot.features.roadmap.assignees import Assignees
from bot.features.roadmap.models import ActionItem
from bot.features.roadmap.rows import Row, read_rows
from bot.framework.forms.reviews import Review
from bot.framework.request import Context, Request
from bot.framework.screen import Text, Value, joined, lines
from bot.lib.parsing.text_folding import fold_words

_OWNER_KEYS = (forms.ASSIGNEE, forms.ORGANISATION, forms.PERSON)


class KnownMilestones:
    """The road map's milestones under their present and earlier titles, loaded once."""

    def __init__(self, context: Context) -> None:
        self._old_answers = context.store.action_items.load_old_answers()
        self._by_title: dict[tuple[str, ...], list[ActionItem]] = defaultdict(list)
        for milestone in context.store.action_items.list_milestones():
            self.add(milestone)

    def add(self, milestone: ActionItem) -> None:
        for title in {milestone.text, *self._list_old(milestone, forms.TEXT)}:
            self._by_title[tuple(fold_words(title))].append(milestone)

    def has(self, item: ActionItem) -> bool:
        """Return whether a milestone has, or had before an edit, this title, date and owner.

        An item without an owner fits any.
        """
        for known in self._list_namesakes(item):
            dues = {known.due.isoformat(), *self._list_old(known, forms.DUE)}
            is_reassigned = any(self._list_old(known, key) for key in _OWNER_KEYS)
            fits_owner = item.is_unassigned or is_reassigned or _owner(known) == _owner(item)
            if item.due.isoformat() in dues and fits_owner:
                return True
        return False

    def describe_namesake(self, item: ActionItem) -> Text | None:
        """Warn of a stored milestone with this title, which adding the item does not change."""
        for known in self._list_namesakes(item):
            if known.id:
                return Text.of("roadmap-has-namesake", text=known.text, due=known.due)
        return None

    def _list_namesakes(self, item: ActionItem) -> list[ActionItem]:
        return self._by_title[tuple(fold_words(item.text))]

    def _list_old(self, milestone: ActionItem, key: str) -> set[str]:
        return self._old_answers.get((milestone.id, key), set())


def _owner(item: ActionItem) -> tuple[int | None, int | None, bool]:
    return item.organisation_id, item.person_id, item.is_for_everybody


@dataclass(frozen=True)
class NewRow:
    """A row that becomes a milestone."""

    row: Row
    item: ActionItem
    unused: list[str]
    """Its cells that went nowhere."""
    warning: Text | None


@dataclass
class Plan:
    """What becomes of each line of a pasted plan."""

    new_rows: list[NewRow] = field(default_factory=list)
    known_titles: list[str] = field(default_factory=list)
    """Those of the rows that are on the road map already, or repeat an earlier row."""
    left_out: list[str] = field(default_factory=list)
    """The lines that are no milestone."""


def read_plan(request: Request, text: str) -> Plan:
    assignees = Assignees(request)
    known = KnownMilestones(request)
    plan = Plan()
    for row in read_rows(text, request.local_now):
        if not forms.is_milestone(row):
            plan.left_out.append(row.line)
            continue
        item, unused = forms.to_item(row, assignees)
        if known.has(item):
            plan.known_titles.append(item.text)
        else:
            plan.new_rows.append(NewRow(row, item, unused, known.describe_namesake(item)))
            known.add(item)
    return plan


def review(request: Request, text: str) -> Review:
    """List each new row as it was understood, and then the lines that add nothing."""
    plan = read_plan(request, text)
    warnings = []
    if plan.known_titles:
        warnings.append(Text.of("roadmap-rows-known", titles=lines(*plan.known_titles)))
    if plan.left_out:
        warnings.append(Text.of("roadmap-rows-left-out", lines=lines(*plan.left_out)))
    if not plan.new_rows:
        question = Text("roadmap-rows-none-new")
        return Review(question, quoted_keys=[forms.TEXT], warnings=warnings, refused_key=forms.TEXT)
    described = [_describe_row(request, *numbered) for numbered in enumerate(plan.new_rows, 1)]
    return Review(
        Text.of("roadmap-rows-review", count=len(described)),
        lines(*described),
        quoted_keys=(forms.TEXT,),
        warnings=[*warnings, Text("roadmap-is-public")],
        hint=Text("roadmap-rows-hint"),
    )


def _describe_row(context: Context, number: int, new: NewRow) -> Text:
    item = new.item
    due: Value = Text.of("as-is", text=item.due)
    if new.row.due_words:
        due = Text.of("roadmap-row-period", due=item.due, words=new.row.due_words)
    owner: Value = None
    if item.is_for_everybody:
        owner = Text("action-for-everybody")
    elif item.person_id:
        owner = context.store.people.get(item.person_id).name
    elif item.organisation_id:
        owner = context.store.organisations.get(item.organisation_id).name
    rest = None
    if new.unused:
        key = "roadmap-row-unused" if owner else "roadmap-row-no-owner"
        rest = Text.of(key, words="; ".join(new.unused))
    described = Text.of("roadmap-row", number=number, row=joined(item.text, due, owner, rest))
    return lines(described, new.warning)
