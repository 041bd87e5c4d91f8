"""Reads everything that the report on one year says, with a fixed number of statements."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime

from bot.features.assembly.models import ASSEMBLY_ID
from bot.features.minutes.files import IssuedMinutes, list_valid_minutes
from bot.features.people.models import MembershipChange, OrganisationStatus
from bot.features.roadmap.models import ActionItem
from bot.framework.letterhead import cluster_letterhead
from bot.framework.records.models import type_name
from bot.framework.request import Context, Request
from bot.framework.screen import TableDate
from bot.lib.reports.models import Translate
from bot.lib.reports.paper import Letterhead
from bot.plugins.cooperation.models import Link, Project
from bot.plugins.cooperation.repository import ProjectRepository
from bot.plugins.dossier.annual_report import forms, history, membership
from bot.plugins.dossier.annual_report.comparison import Comparison, compare
from bot.plugins.dossier.annual_report.membership import Move, Statuses, select_ids
from bot.plugins.dossier.annual_report.models import YearTexts
from bot.plugins.dossier.annual_report.repository import AnnualReportRepository
from bot.plugins.dossier.models import ClusterProfile, Period
from bot.plugins.dossier.proceedings import Proceedings, load_proceedings
from bot.plugins.dossier.repository import DossierRepository
from bot.plugins.figures.columns.models import Cell, ColumnKind, Printing
from bot.plugins.figures.columns.printed import load_printed_columns
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.figures.columns.rules import is_additive


@dataclass(frozen=True)
class Standing:
    """The size of the cluster at the end of a year."""

    participant_count: int
    """The organisations with a vote."""
    observer_count: int
    link_count: int | None
    """The confirmed links. None until somebody has stated one, as there surely were some."""
    minutes_day: date | None = None
    """The date of the minutes whose roll was counted, if the register was begun only later."""


@dataclass(frozen=True, kw_only=True)
class Report:
    """What the report prints. Nothing in it uses the store."""

    year: int
    today: date
    translate: Translate
    letterhead: Letterhead
    profile: ClusterProfile
    preparer: str | None
    """The name of the organiser who asked for it."""
    texts: YearTexts
    standing: Standing | None
    """None if no participant is known for the year."""
    previous_standing: Standing | None
    """None if the register had not been begun by the end of the year before."""
    moves: Sequence[Move]
    """Their times are in the cluster's zone."""
    names: Mapping[int, str]
    """The present names of the organisations in `moves`, by id."""
    comparisons: Sequence[Comparison]
    uncompared_names: Sequence[str]
    """The printed columns that have both years but no totals. Only the preparer is told."""
    proceedings: Proceedings
    projects: Sequence[Project]
    """Those that began in the year, each with that day."""
    planned: Sequence[ActionItem]
    """The cluster's milestones that were due in the year, as they stood at its end."""
    also_reached: Sequence[ActionItem]
    """Those that were reached in the year, but due in another."""
    next_milestones: Sequence[ActionItem]
    """Those left unfinished, and those that the road map has for the year after, by due date."""

    @property
    def is_finished(self) -> bool:
        return self.year < self.today.year

    @property
    def last_day(self) -> date:
        """The day as of which it reports."""
        return min(self.today, date(self.year, 12, 31))

    def table_date(self, day: date) -> str:
        """Return a date as tables have it: "11.01.2027" or "11 Jan 2027"."""
        return self.translate("as-is", text=TableDate(day))


def load_report(request: Request, year: int) -> Report:
    store = request.store
    period = Period.of_year(year)
    changes = store.use(AnnualReportRepository).list_register_changes()
    valid_minutes = list_valid_minutes(request, request.language)
    standings = _load_standings(request, changes, [year - 1, year])

    participant_ids = {}
    for each_year in range(forms.list_years(request).start, year + 1):
        statuses = membership.find_statuses(changes, _end_of(request, each_year))
        if not statuses and (minutes := _find_last_assembly(valid_minutes, each_year)):
            statuses = _read_roll(minutes)
            if each_year == year:
                standings[year] = replace(_count(statuses, None), minutes_day=minutes.content.day)
        participant_ids[each_year] = select_ids(statuses, OrganisationStatus.VOTES)

    moves = []
    for move in membership.list_moves(changes, _end_of(request, year - 1), _end_of(request, year)):
        moves.append(replace(move, at=move.at.astimezone(request.app.zone)))
    moved = store.organisations.get_many({move.organisation_id for move in moves})

    present_milestones = store.action_items.list_cluster_milestones()
    planned = []
    also_reached = []
    past_milestones = _rewind_milestones(request, present_milestones, year)
    for milestone in past_milestones:
        if milestone.due in period:
            planned.append(milestone)
        elif milestone.done_on and milestone.done_on in period:
            also_reached.append(milestone)
    last_day = min(period.last, request.today)

    proceedings = load_proceedings(request, store.decisions.list_all(), valid_minutes, period)
    comparisons, uncompared_names = _load_comparisons(request, participant_ids)
    return Report(
        year=year,
        today=request.today,
        translate=request.app.renderer.translator.for_language(request.language),
        letterhead=cluster_letterhead(request.app),
        profile=store.use(DossierRepository).get_profile(),
        preparer=request.actor.name,
        texts=store.use(AnnualReportRepository).load_texts().get(year, YearTexts(year)),
        standing=standings.get(year),
        previous_standing=standings.get(year - 1),
        moves=moves,
        names={organisation.id: organisation.name for organisation in moved.values()},
        comparisons=comparisons,
        uncompared_names=uncompared_names,
        proceedings=proceedings,
        projects=_list_begun_projects(request, year),
        planned=planned,
        also_reached=also_reached,
        next_milestones=_list_next_milestones(past_milestones, present_milestones, last_day),
    )


def _end_of(context: Context, year: int) -> datetime:
    """Return the first moment that is no longer in a year, by the cluster's clock."""
    return datetime(year + 1, 1, 1, tzinfo=context.app.zone)


def _load_standings(
    context: Context, changes: Sequence[MembershipChange], years: Sequence[int]
) -> dict[int, Standing]:
    """Return the standing of each of these years by whose end the register had been begun."""
    repository = context.store.use(AnnualReportRepository)
    links = repository.list_links()
    histories = repository.load_histories(type_name(Link))
    answers = repository.load_link_answers()
    standings = {}
    for year in years:
        end = _end_of(context, year)
        statuses = membership.find_statuses(changes, end)
        if not statuses:
            continue
        former_ids = select_ids(statuses, OrganisationStatus.FORMER)
        link_count = None
        if any(history.was_entered(histories.get(link.id, ()), end) for link in links):
            link_count = 0
            for link in links:
                is_confirmed = history.was_confirmed(
                    link, histories.get(link.id, ()), answers.get(link.id, ()), changes, end
                )
                if is_confirmed and former_ids.isdisjoint(link.side_ids):
                    link_count += 1
        standings[year] = _count(statuses, link_count)
    return standings


def _count(statuses: Statuses, link_count: int | None) -> Standing:
    participant_ids = select_ids(statuses, OrganisationStatus.VOTES)
    observer_ids = select_ids(statuses, OrganisationStatus.OBSERVES)
    return Standing(len(participant_ids), len(observer_ids), link_count)


def _find_last_assembly(minutes: Sequence[IssuedMinutes], year: int) -> IssuedMinutes | None:
    for issued in reversed(minutes):
        if issued.edition.body_id == ASSEMBLY_ID and issued.content.day.year == year:
            return issued
    return None


def _read_roll(minutes: IssuedMinutes) -> Statuses:
    statuses = {}
    for seat in minutes.content.attendance:
        statuses[seat.organisation_id] = OrganisationStatus.OBSERVES
        if seat.votes:
            statuses[seat.organisation_id] = OrganisationStatus.VOTES
    return statuses


def _load_comparisons(
    context: Context, participant_ids: Mapping[int, set[int]]
) -> tuple[list[Comparison], list[str]]:
    """Return the comparisons, and the names of the columns whose totals may not be printed."""
    store = context.store
    columns = []
    for column in store.use(RegisterColumnRepository).list_all():
        if column.is_yearly and column.kind is ColumnKind.NUMBER and is_additive(column):
            columns.append(column)
    cells: dict[int, dict[int, dict[int, Cell]]] = defaultdict(dict)
    column_ids = [column.id for column in columns]
    for key, cell in store.use(RegisterColumnRepository).load_cells_of_columns(column_ids).items():
        if cell.value is not None:
            cells[key.column_id].setdefault(key.year, {})[key.organisation_id] = cell

    voter_ids = set(store.organisations.list_voter_ids())
    dossier_ids = {}
    for printed in load_printed_columns(context, voter_ids):
        if printed.total is not None:
            dossier_ids[printed.column.id] = {printed.year: voter_ids}

    year = max(participant_ids)
    comparisons = []
    uncompared_names = []
    for column in columns:
        has_both_years = cells[column.id].keys() >= {year - 1, year}
        in_dossier = dossier_ids.get(column.id, {})
        if comparison := compare(column, cells[column.id], participant_ids, in_dossier):
            comparisons.append(comparison)
        elif column.printing is not Printing.NOT_PRINTED and has_both_years:
            uncompared_names.append(column.name)
    return comparisons, uncompared_names


def _list_begun_projects(context: Context, year: int) -> list[Project]:
    histories = context.store.use(AnnualReportRepository).load_histories(type_name(Project))
    projects = []
    for project in context.store.use(ProjectRepository).list_all():
        changes = histories.get(project.id, ())
        first_day = history.find_first_day(project, changes, context.app.zone)
        if first_day and first_day.year == year and first_day <= context.today:
            projects.append(replace(project, starts_on=first_day))
    return projects


def _list_next_milestones(
    past: Sequence[ActionItem], present: Sequence[ActionItem], last_day: date
) -> list[ActionItem]:
    """Return those that were due but unfinished on the report's last day, then next year's."""
    by_id = {each.id: each for each in past if each.is_open and each.due <= last_day}
    for milestone in present:
        is_reached = milestone.done_on is not None and milestone.done_on <= last_day
        if milestone.due.year == last_day.year + 1 and not is_reached:
            by_id.setdefault(milestone.id, milestone)
    return list(by_id.values())


def _rewind_milestones(
    context: Context, present: Sequence[ActionItem], year: int
) -> list[ActionItem]:
    """Return the cluster's milestones as they stood at the end of a year, by due date."""
    store = context.store
    histories = store.use(AnnualReportRepository).load_histories(type_name(ActionItem))
    items = store.action_items.get_many(list(histories))  # the cancelled ones are among these
    items.update({milestone.id: milestone for milestone in present})
    milestones = []
    for item in items.values():
        if item.phase is None:
            continue
        past = history.rewind_milestone(item, histories.get(item.id, ()), _end_of(context, year))
        if past is not None:
            milestones.append(past)
    return sorted(milestones, key=lambda milestone: (milestone.due, milestone.id))
