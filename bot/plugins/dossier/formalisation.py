"""The facts in the dossier's summary that tell how far the cluster's formalisation has got."""

from __future__ import annotations

from dataclasses import dataclass
from enum import IntEnum, auto

from bot.features.assembly.ballot_words import show_stored_title
from bot.features.assembly.views import body_name
from bot.features.decisions.wording import decision_source, signed_words
from bot.features.roadmap.models import ActionItem
from bot.features.roadmap.rules import LEGAL_FORM_CODE, REGISTRATION_CODE
from bot.framework.screen import Text
from bot.lib.parsing.text import shorten_line
from bot.plugins.dossier import legal_form
from bot.plugins.dossier.contents import Contents
from bot.plugins.dossier.labels import CLUSTER_TYPE_LABELS
from bot.plugins.dossier.progress import count_progress
from bot.plugins.figures.columns.labels import column_label
from bot.plugins.figures.columns.models import ColumnKind

MAX_TYPED_CHARS = 150
"""How much of a typed name or title the summary prints."""
MAX_BODY_NAMES_CHARS = 130
MAX_YES_NO_COLUMNS = 3


class Importance(IntEnum):
    """The order in which facts give way if the page is full."""

    SPECIALISATION = auto()
    FURTHER_COLUMN = auto()
    FINAL_MILESTONE = auto()
    NEXT_MILESTONE = auto()
    CONTRACTS = auto()
    FIRST_COLUMN = auto()
    BODIES = auto()
    CLUSTER_TYPE = auto()
    SPECIALISED_ORGANISATION = auto()


@dataclass(frozen=True)
class Fact:
    label: str
    text: str
    importance: Importance


@dataclass(frozen=True)
class ChapterNumbers:
    """The chapters that the summary cites. One that is not printed has None."""

    bodies: int | None
    connectedness: int | None


def list_facts(contents: Contents, numbers: ChapterNumbers) -> list[Fact]:
    """Return the facts that are known, in the order in which they are printed."""
    profile = contents.profile
    facts = []

    def add(label_key: str, text: str, importance: Importance) -> None:
        if text:
            facts.append(Fact(contents.translate(label_key), text, importance))

    if profile.cluster_type:
        cluster_type = contents.plain(CLUSTER_TYPE_LABELS[profile.cluster_type])
        add("label-cluster_type", cluster_type, Importance.CLUSTER_TYPE)
    specialisation = shorten_line(profile.specialisation or "", MAX_TYPED_CHARS)
    add("label-cluster_specialisation", specialisation, Importance.SPECIALISATION)
    if numbers.bodies:
        add("summary-bodies", _name_bodies(contents, numbers.bodies), Importance.BODIES)
    organisation = _describe_specialised_organisation(contents)
    add("label-specialised_organisation", organisation, Importance.SPECIALISED_ORGANISATION)
    if numbers.connectedness:
        contracts = _describe_contracts(contents, numbers.connectedness)
        add("summary-contracts", contracts, Importance.CONTRACTS)
    facts += _list_yes_no_facts(contents)

    progress = count_progress(contents.milestones, contents.today)
    if progress.next and progress.next is not progress.last:
        add("summary-next", _describe_milestone(contents, progress.next), Importance.NEXT_MILESTONE)
    if progress.last and progress.last.due >= contents.today:
        final = _describe_milestone(contents, progress.last)
        add("summary-final", final, Importance.FINAL_MILESTONE)
    return facts


def _name_bodies(contents: Contents, chapter_number: int) -> str:
    """Name the first bodies that have members, and count the others."""
    names = []
    for body in contents.bodies:
        if not body.cancel_reason and (body.is_assembly or body.member_ids):
            names.append(contents.plain(body_name(body)))
    shown = names[:1]
    for name in names[1:]:
        if len("; ".join([*shown, name])) > MAX_BODY_NAMES_CHARS:
            break
        shown.append(name)
    return contents.translate(
        "summary-body-names",
        names="; ".join(shown),
        others=len(names) - len(shown),
        chapter=chapter_number,
    )


def _describe_specialised_organisation(contents: Contents) -> str:
    """Name it if the profile does. Until it is registered, say what is decided and planned."""
    profile = contents.profile
    name = shorten_line(profile.specialised_organisation or "", MAX_TYPED_CHARS)
    form = _name_legal_form(contents)
    if profile.registration_number:
        key = "summary-registration-number"
        if contents.has_russian_identifiers:
            key = "summary-ogrn"
        sentences = [name, contents.translate(key, number=profile.registration_number), form]
    elif name or form:
        sentences = [name, form, _describe_registration(contents)]
    else:
        sentences = [_describe_coming_choice(contents), _describe_registration(contents)]
    sentences = [sentence for sentence in sentences if sentence]
    return ". ".join([*(each.removesuffix(".") for each in sentences[:-1]), *sentences[-1:]])


def _name_legal_form(contents: Contents) -> str:
    """Name the form that the general assembly or, failing that, staff have chosen; "" if none."""
    decision = legal_form.find_decision(contents.decisions.values(), contents.milestones)
    if decision is None:
        form = contents.profile.legal_form
        return contents.translate("summary-form-named", form=form) if form else ""
    source = decision_source(decision)
    if decision.winners:
        titles = [contents.plain(show_stored_title(each)) for each in decision.winners.splitlines()]
        words = "; ".join(titles)
    else:
        words = contents.plain(signed_words(decision)).removesuffix(".")
    if decision.ballot is None:
        source = Text.of("summary-without-ballot", source=source)
    form = shorten_line(words, MAX_TYPED_CHARS)
    return contents.translate("summary-form-chosen", form=form, source=source)


def _describe_coming_choice(contents: Contents) -> str:
    translate = contents.translate
    if vote := contents.legal_form_vote:
        if vote.last_day is None:
            return translate("summary-form-put-to-vote")
        return translate("summary-form-voting", day=contents.table_date(vote.last_day))
    milestone = _find_milestone(contents, LEGAL_FORM_CODE)
    if milestone and milestone.is_open:
        return _describe_plan(contents, "summary-form-planned", milestone)
    return ""


def _describe_registration(contents: Contents) -> str:
    milestone = _find_milestone(contents, REGISTRATION_CODE)
    if milestone is None:
        return ""
    if milestone.is_open:
        return _describe_plan(contents, "summary-registration-planned", milestone)
    return contents.translate("summary-registered")


def _describe_plan(contents: Contents, key: str, milestone: ActionItem) -> str:
    """Say for what day a step is planned, in the past tense if that day has passed."""
    tense = "past" if milestone.due < contents.today else "present"
    return contents.translate(key, day=contents.table_date(milestone.due), tense=tense)


def _find_milestone(contents: Contents, code: str) -> ActionItem | None:
    for milestone in contents.milestones:
        if milestone.code == code:
            return milestone
    return None


def _describe_contracts(contents: Contents, chapter_number: int) -> str:
    """Say how many industrial participants have an active link with a contract; "" if none."""
    industrial = contents.connectedness.industrial
    count = len(contents.connectedness.industrial_with_contract)
    if not count:
        return ""
    return contents.translate(
        "summary-contracts-stated", count=count, total=len(industrial), chapter=chapter_number
    )


def _list_yes_no_facts(contents: Contents) -> list[Fact]:
    """Count the participants with a "yes". An unknown answer is not passed off as a "no"."""
    facts: list[Fact] = []
    for printed in contents.columns:
        total = printed.total
        is_plan = printed.year > contents.today.year
        if printed.column.kind is not ColumnKind.YES_NO or total is None or is_plan:
            continue
        text = contents.translate(
            "summary-yes-count",
            count=total.amount,
            total=len(contents.voters),
            known=total.known_count,
            unknown=len(contents.voters) - total.known_count,
        )
        importance = Importance.FURTHER_COLUMN if facts else Importance.FIRST_COLUMN
        label = contents.plain(column_label(printed.column, printed.year))
        facts.append(Fact(label, text, importance))
    return facts[:MAX_YES_NO_COLUMNS]


def _describe_milestone(contents: Contents, milestone: ActionItem) -> str:
    return f"{contents.table_date(milestone.due)} — {shorten_line(milestone.text, MAX_TYPED_CHARS)}"
