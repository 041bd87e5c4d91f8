"""The chapter on the bodies of the cluster: their members and rules."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence

from bot.features.assembly.models import Body, VotingTerms
from bot.features.assembly.views import body_name
from bot.features.decisions.wording import decision_source
from bot.features.people.models import Organisation
from bot.framework.screen import Capitalised, Text
from bot.lib.reports.docx_model import Cell, Row, RuledColumn, RuledTable, Strong, cell
from bot.plugins.dossier.contents import Contents
from bot.plugins.dossier.paper import Chapters

MAX_MEMBER_LINES = 15
"""The members of a larger body are run together, or a list of 100 would take three pages."""


def add_chapter(chapters: Chapters, contents: Contents) -> None:
    """Describe the bodies that exist and have members. Dissolved ones are only named."""
    if not contents.voters:  # no body can act
        return
    translate = contents.translate
    bodies = []
    for body in contents.bodies:
        if not body.cancel_reason and _list_members(contents, body):
            bodies.append(body)

    columns = [
        RuledColumn(translate("bodies-column-body"), 58),
        RuledColumn(translate("bodies-column-members")),
    ]
    rows: list[Row] = []
    for body in bodies:
        name = Strong(contents.plain(body_name(body)))
        row = [
            cell(name, notes=[_describe_election(contents, body)]),
            _members_cell(contents, body),
        ]
        rows.append(tuple(row))

    chapters.start(translate("bodies-chapter"))
    chapters.add_lead(translate("bodies-lead", others=len(bodies) - 1))
    chapters.add_table(translate("bodies-table"), RuledTable(tuple(columns), tuple(rows)))
    remarks = _describe_rules(contents, bodies)
    if dissolved := _list_dissolved_names(contents):
        names = "; ".join(dissolved)
        remarks.append(translate("bodies-dissolved", count=len(dissolved), names=names))
    chapters.add_remark(*remarks)


def _list_members(contents: Contents, body: Body) -> list[Organisation]:
    participants = contents.connectedness.participants
    return [each for each in participants if body.is_assembly or each.id in body.member_ids]


def _members_cell(contents: Contents, body: Body) -> Cell:
    members = _list_members(contents, body)
    if body.is_assembly:
        notes = []
        if not all(member.votes for member in members):
            notes.append(contents.translate("bodies-observers"))
        return cell(contents.translate("bodies-all-participants"), notes=notes)
    names = [member.name for member in members]
    if len(names) <= MAX_MEMBER_LINES:
        return cell("\n".join(names))
    size = contents.translate("body-size", count=len(names))
    return cell(f"{size}:", "; ".join(names))


def _describe_election(contents: Contents, body: Body) -> str | None:
    """Cite the decisions that elected the present members; None if staff listed them all."""
    members = _list_members(contents, body)
    ballot_ids = [body.election_ids[each.id] for each in members if each.id in body.election_ids]
    elections = []
    for decision in contents.decisions.values():
        if decision.ballot and decision.ballot.id in ballot_ids:
            elections.append(decision)
    if not elections:
        return None
    sources = "; ".join(contents.plain(decision_source(election)) for election in elections)
    if len(ballot_ids) < len(members):
        return contents.translate(
            "bodies-partly-elected", count=len(ballot_ids), total=len(members), sources=sources
        )
    if any(election.body for election in elections):  # each source then names its body
        return contents.translate("bodies-elected", sources=sources)
    return contents.translate("bodies-elected-by-assembly", sources=sources)


def _describe_rules(contents: Contents, bodies: Sequence[Body]) -> list[str]:
    """Return a sentence for each set of rules, which names its bodies unless all have it."""
    names_by_terms: dict[VotingTerms, list[str]] = defaultdict(list)
    for body in bodies:
        names_by_terms[body.terms].append(contents.plain(body_name(body)))

    sentences = []
    for terms, names in names_by_terms.items():
        rules = Text.of(
            "bodies-rules",
            quorum=str(terms.quorum),
            threshold=str(terms.threshold),
            base=str(terms.base),
            force=str(terms.legal_force),
        )
        if len(bodies) == 1:
            sentences.append(contents.plain(Capitalised(rules)))
        elif len(names) == len(bodies):
            sentences.append(contents.translate("bodies-rules-of-all", rules=rules))
        else:
            sentences.append(f"{'; '.join(names)}: {contents.plain(rules)}")
    return sentences


def _list_dissolved_names(contents: Contents) -> list[str]:
    """Return the dissolved bodies that the reader meets in the chapter on decisions."""
    active_ids = {meeting.body_id for meeting in contents.proceedings.meetings}
    names = []
    for body in contents.bodies:
        if body.cancel_reason and body.id in active_ids:
            names.append(contents.plain(body_name(body)))
    return names
