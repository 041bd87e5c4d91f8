"""Reads everything that goes into the dossier or a report, with a fixed number of statements."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import partial

from bot.features.assembly.minutes.files import IssuedMinutes, list_valid_minutes
from bot.features.assembly.models import Body, Decision
from bot.features.cooperation import connectedness, exports
from bot.features.cooperation.models import Project
from bot.features.cooperation.rules import Connectedness
from bot.features.dossier import rules
from bot.features.dossier.models import ALL_TIME, ClusterProfile, Period
from bot.features.people.models import Organisation
from bot.features.roadmap.models import ActionItem
from bot.framework.i18n import Language
from bot.framework.request import Context
from bot.lib.reports.models import Translate
from bot.lib.reports.spreadsheet_writer import render_xlsx


@dataclass(frozen=True)
class AnnexFile:
    name: str
    """Its original name, of which only the extension is used."""
    read: Callable[[], bytes | None]
    """Renders or reads it without using the store; returns None if a stored file is lost."""
    note: str = ""
    """Tells its name from those of the annex's other files."""


@dataclass(frozen=True)
class Annex:
    title: str
    files: Sequence[AnnexFile]
    remark: str = ""
    """Follows the title in the list of annexes, but not in file names."""


@dataclass(frozen=True, kw_only=True)
class Contents:
    """What the summary prints and the archive holds. Nothing in it uses the store."""

    cluster: str
    profile: ClusterProfile
    period: Period
    today: date
    translate: Translate
    organisations: dict[int, Organisation]
    """Present and former ones, by id, in the order of their names."""
    participants: list[Organisation]
    """Today's, like the links and bodies. A report adds those of its period that have left."""
    bodies: list[Body]
    """Dissolved ones too."""
    milestones: list[ActionItem]
    """The cluster's that were due or reached in the period. A project's are in its passport."""
    connectedness: Connectedness
    projects: list[Project]
    minutes: list[IssuedMinutes]
    """Those of the period. They are the first annexes, in this order."""
    has_omitted_minutes: bool
    """Whether an absentee vote that adopted nothing leaves a gap in their numbers."""
    decisions: dict[int, Decision]
    """The whole register, by id, oldest first."""
    annexes: list[Annex]

    @property
    def title(self) -> tuple[str, str]:
        """What the paper is, and what time it covers."""
        period, translate = self.period, self.translate
        if period == ALL_TIME:
            return translate("dossier-title"), translate("dossier-as-of", day=self.today)
        if period == Period.of_year(period.first.year):
            return translate("dossier-report-annual"), translate(
                "dossier-report-year", year=str(period.first.year)
            )
        return translate("dossier-report"), translate(
            "dossier-report-days", first=period.first, last=period.last
        )

    @property
    def name(self) -> str:
        return " ".join(self.title)


def load_contents(context: Context, period: Period, language: Language) -> Contents:
    """Read the database, but no file. Nobody's address or telephone number is included."""
    store, translate = context.store, context.app.renderer.translator.for_language(language)
    decisions = {each.id: each for each in reversed(store.decisions.list_all())}
    deciding_ids = {decision.meeting_id for decision in decisions.values()}
    issued = [each for each in list_valid_minutes(context, language) if each.content.day in period]
    minutes = [
        each
        for each in issued
        if not each.content.is_remote or each.edition.meeting_id in deciding_ids
    ]
    organisations = {each.id: each for each in store.organisations.list_all()}
    projects = [
        each
        for each in store.projects.list_all()
        if period.overlaps(each.starts_on, each.ends_on) and (each.is_open or each.participants)
    ]
    milestones = [
        each
        for each in store.action_items.list_milestones()
        if each.phase and (each.due in period or (each.done_on or each.due) in period)
    ]
    figures = connectedness.load(context)
    annexes = _minutes_annexes(context, minutes, translate)
    annexes += _document_annexes(context, period, translate)
    if figures.links:
        matrix = exports.matrix_table(context, language)
        annexes.append(Annex(matrix.title, [AnnexFile(".xlsx", partial(render_xlsx, matrix))]))
    passports = exports.passport_files(context, projects, language)
    for project, file in zip(projects, passports, strict=True):
        title = translate("dossier-annex-passport", title=project.title)
        annexes.append(Annex(title, [AnnexFile(file.name, file.render)]))
    return Contents(
        cluster=context.app.cluster_name,
        profile=store.dossier.get_profile(),
        period=period,
        today=context.today,
        translate=translate,
        organisations=organisations,
        participants=_list_participants(context, period, organisations, minutes),
        bodies=store.bodies.list_all(),
        milestones=milestones,
        minutes=minutes,
        has_omitted_minutes=len(minutes) < len(issued),
        decisions=decisions,
        connectedness=figures,
        projects=projects,
        annexes=annexes,
    )


def _list_participants(
    context: Context,
    period: Period,
    organisations: dict[int, Organisation],
    minutes: Sequence[IssuedMinutes],
) -> list[Organisation]:
    if period == ALL_TIME:
        return [each for each in organisations.values() if each.is_participant]
    changes = context.store.dossier.list_status_changes()
    ids = rules.list_present_ids(changes, period, context.app.zone)
    # A meeting can be recorded after the event, and its participants entered only then.
    ids |= {seat.organisation_id for each in minutes for seat in each.content.attendance}
    return [each for each in organisations.values() if each.is_participant or each.id in ids]


def _load_files(context: Context, references: Sequence[str]) -> dict[str, AnnexFile]:
    stored = context.store.dossier.list_files(references)
    files = {}
    for reference in references:
        name, sha256 = stored.get(reference, ("", ""))
        read = partial(context.app.read_file_content, sha256) if sha256 else lambda: None
        files[reference] = AnnexFile(name or "photo.jpg", read)
    return files


def _minutes_annexes(
    context: Context, minutes: Sequence[IssuedMinutes], translate: Translate
) -> list[Annex]:
    scans = _load_files(context, [ref for each in minutes for ref in each.edition.scan.split()])
    annexes = []
    for each in minutes:
        title = translate(
            "dossier-annex-minutes",
            number=str(each.edition.number),
            day=each.content.day,
            body=each.content.body or translate("body-assembly"),
        )
        references = each.edition.scan.split()
        files = [AnnexFile("minutes.docx", each.render_minutes)]
        for number, reference in enumerate(references, 1):
            note = translate("dossier-scan", number=number, count=len(references))
            files.append(replace(scans[reference], note=note))
        annexes.append(Annex(title, files, translate("dossier-with-scan") if references else ""))
    return annexes


def _document_annexes(context: Context, period: Period, translate: Translate) -> list[Annex]:
    """The dossier has the documents in force; a report has all that its period adopted."""
    documents = [
        each
        for each in context.store.documents.list_adopted()
        if (each.is_in_force if period == ALL_TIME else each.decided_on in period)
    ]
    files = _load_files(context, [each.file for each in documents])
    annexes = []
    for each in documents:
        key = "dossier-adopted" if each.is_in_force else "dossier-no-longer-in-force"
        remark = translate(key, number=str(each.decision_number), day=each.decided_on)
        annexes.append(Annex(each.title, [files[each.file]], remark))
    return annexes
