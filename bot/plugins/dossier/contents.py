"""Reads everything that goes into the dossier, with a fixed number of statements."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from enum import Enum, auto
from functools import partial

from bot.features.assembly.models import ASSEMBLY_ID, Body, Decision, Verdict
from bot.features.decisions.wording import decision_source
from bot.features.minutes.files import IssuedMinutes, list_valid_minutes
from bot.features.people.models import Organisation
from bot.features.roadmap.lateness import stage_on_paper
from bot.features.roadmap.models import ActionItem
from bot.framework.i18n import Language
from bot.framework.letterhead import cluster_letterhead
from bot.framework.request import Context
from bot.framework.screen import TableDate, Value
from bot.lib.reports.models import Translate
from bot.lib.reports.paper import Letterhead
from bot.lib.reports.spreadsheet_writer import render_xlsx
from bot.plugins.cooperation import connectedness, exports
from bot.plugins.cooperation.models import Project
from bot.plugins.cooperation.repository import ProjectRepository
from bot.plugins.cooperation.rules import Connectedness
from bot.plugins.documents.repository import DocumentRepository
from bot.plugins.dossier.decision_table import list_printed
from bot.plugins.dossier.models import ClusterProfile
from bot.plugins.dossier.proceedings import Proceedings, load_proceedings
from bot.plugins.dossier.register import register_table
from bot.plugins.dossier.repository import DossierRepository
from bot.plugins.figures.columns.printed import PrintedColumn, load_printed_columns


@dataclass(frozen=True)
class AnnexFile:
    name: str
    """Its original name, of which only the extension is used."""
    read: Callable[[], bytes | None]
    """Renders or reads the file without using the store; returns None if a stored one is lost."""
    note: str = ""
    """Words added to its name, to tell it from the annex's other files."""


class AnnexKind(Enum):
    """The kinds of annexes, in the order in which they are numbered."""

    MINUTES = auto()
    DOCUMENT = auto()
    REGISTER = auto()
    MATRIX = auto()
    PASSPORT = auto()


@dataclass(frozen=True)
class Annex:
    kind: AnnexKind
    title: str
    files: Sequence[AnnexFile]
    remark: str = ""
    """Words that follow the title in the list of annexes, but not in file names."""


@dataclass(frozen=True)
class LegalFormVote:
    """The general assembly's ballot on the legal form, while it has no final result."""

    last_day: date | None
    """None unless it is an absentee vote that still takes votes."""


@dataclass(frozen=True, kw_only=True)
class Contents:
    """What the Word file prints and the archive holds. Nothing in it uses the store."""

    letterhead: Letterhead
    country: str
    """The cluster's ISO 3166-1 code."""
    profile: ClusterProfile
    today: date
    translate: Translate
    preparer: str | None
    """The name of the organiser who asked for the dossier; None from the console."""
    has_russian_identifiers: bool
    """Whether the cluster's tax and registration numbers are INN and OGRN."""
    voters: list[Organisation]
    """The participants that have a vote, in the order of their names."""
    columns: list[PrintedColumn]
    """What may be printed of the register's own columns, for the voters."""
    legal_form_vote: LegalFormVote | None
    organisations: dict[int, Organisation]
    """All organisations, present and former, by id, in the order of their names."""
    bodies: list[Body]
    """All bodies, including the dissolved ones."""
    milestones: list[ActionItem]
    """The cluster's milestones. A project's are in its passport."""
    has_project_milestones: bool
    entered_share_ids: set[int]
    """The organisations whose share of output staff entered or imported."""
    connectedness: Connectedness
    projects: list[Project]
    minutes: list[IssuedMinutes]
    """The valid minutes. They are the first annexes, in this order."""
    proceedings: Proceedings
    """The meetings, absentee votes and final decisions, with their counts."""
    decisions: dict[int, Decision]
    """The whole register, by id, oldest first."""
    annexes: list[Annex]

    @property
    def title(self) -> tuple[str, str]:
        """What the paper is, and what time it covers."""
        return self.translate("dossier-title"), self.translate("dossier-as-of", day=self.today)

    @property
    def name(self) -> str:
        return " ".join(self.title)

    def plain(self, *lines: Value) -> str:
        """Translate the values that are not empty, one on each line."""
        return "\n".join(self.translate("as-is", text=line) for line in lines if line)

    def table_date(self, day: date) -> str:
        """Return a date as tables have it: "11.01.2027" or "11 Jan 2027"."""
        return self.plain(TableDate(day))

    def list_annex_numbers(self, kind: AnnexKind) -> list[int]:
        """Return the numbers of the annexes of a kind, which follow one another."""
        return [number for number, annex in enumerate(self.annexes, 1) if annex.kind is kind]

    def cite_annexes(self, kind: AnnexKind) -> str:
        """Return "annex 6" or "annexes 7–14", to stand in brackets; "" if there is none."""
        numbers = self.list_annex_numbers(kind)
        if not numbers:
            return ""
        return self.translate(
            "dossier-cite-annexes", count=len(numbers), first=str(numbers[0]), last=str(numbers[-1])
        )


def load_contents(context: Context, language: Language) -> Contents:
    """Read the database, but no file. No person's contacts are included."""
    store = context.store
    translate = context.app.renderer.translator.for_language(language)
    all_decisions = store.decisions.list_all()
    oldest_first = sorted(
        all_decisions, key=lambda decision: (decision.decided_on, decision.meeting_id)
    )
    decisions = {decision.id: decision for decision in oldest_first}
    valid_minutes = list_valid_minutes(context, language)
    proceedings = load_proceedings(context, all_decisions, valid_minutes)
    minutes = [meeting.minutes for meeting in list_printed(proceedings) if meeting.minutes]
    organisations = {
        organisation.id: organisation for organisation in store.organisations.list_all()
    }
    projects = list_projects(context)
    figures = connectedness.load(context)
    voters = [participant for participant in figures.participants if participant.votes]

    annexes = _minutes_annexes(context, minutes, translate)
    annexes += _document_annexes(context, decisions, translate)
    if figures.participants:
        register = register_table(context, figures.participants, translate)
        register_file = AnnexFile(".xlsx", partial(render_xlsx, register))
        annexes.append(Annex(AnnexKind.REGISTER, register.title, [register_file]))
    if figures.links:
        matrix = exports.matrix_table(context, language)
        matrix_file = AnnexFile(".xlsx", partial(render_xlsx, matrix))
        annexes.append(Annex(AnnexKind.MATRIX, matrix.title, [matrix_file]))
    passports = exports.passport_files(
        context, projects, language, lambda milestone: stage_on_paper(milestone, context.today)
    )
    for project, file in zip(projects, passports, strict=True):
        title = translate("dossier-annex-passport", title=project.title)
        annexes.append(Annex(AnnexKind.PASSPORT, title, [AnnexFile(file.name, file.render)]))

    project_ids = {project.id for project in projects}
    all_milestones = store.action_items.list_milestones()
    return Contents(
        letterhead=cluster_letterhead(context.app),
        country=context.app.cluster.get().country,
        profile=store.use(DossierRepository).get_profile(),
        today=context.today,
        translate=translate,
        preparer=_name_preparer(context),
        has_russian_identifiers=store.cluster_settings.get().requires_identifiers,
        voters=voters,
        columns=load_printed_columns(context, {voter.id for voter in voters}),
        legal_form_vote=_find_legal_form_vote(context),
        organisations=organisations,
        bodies=store.bodies.list_all(),
        milestones=store.action_items.list_cluster_milestones(),
        has_project_milestones=any(each.project_id in project_ids for each in all_milestones),
        minutes=minutes,
        proceedings=proceedings,
        decisions=decisions,
        connectedness=figures,
        projects=projects,
        entered_share_ids=context.store.use(DossierRepository).list_entered_share_ids(),
        annexes=annexes,
    )


def _name_preparer(context: Context) -> str | None:
    if not context.actor_id:
        return None
    return context.store.people.get(context.actor_id).name


def _find_legal_form_vote(context: Context) -> LegalFormVote | None:
    """Return the latest such ballot. A counted one that failed is no longer a vote."""
    for ballot in reversed(context.store.ballots.list_unfinished()):
        if not ballot.is_on_legal_form or ballot.verdict not in {None, Verdict.ADOPTED}:
            continue
        meeting = context.store.meetings.get(ballot.meeting_id)
        if meeting.body_id != ASSEMBLY_ID:
            continue
        if meeting.is_remote and ballot.is_open and context.now <= meeting.ends_at:
            return LegalFormVote(meeting.ends_at.astimezone(context.app.zone).date())
        return LegalFormVote(None)
    return None


def list_projects(context: Context) -> list[Project]:
    """Return the projects, except closed ones in which only the lead ever took part."""
    repository = context.store.use(ProjectRepository)
    changed_ids = repository.list_ids_with_changed_partners()
    projects = []
    for project in repository.list_all():
        if project.is_open or project.partners_on_record or project.id in changed_ids:
            projects.append(project)
    return projects


def _load_files(context: Context, references: Sequence[str]) -> dict[str, AnnexFile]:
    files = dict.fromkeys(references, AnnexFile("", _read_lost_file))
    for stored in context.store.files.list_by_reference(references):
        if stored.sha256:
            read = partial(context.app.read_file_content, stored.sha256)
            files[stored.reference] = AnnexFile(stored.name, read)
    return files


def _read_lost_file() -> bytes | None:
    return None


def _minutes_annexes(
    context: Context, minutes: Sequence[IssuedMinutes], translate: Translate
) -> list[Annex]:
    scan_references = []
    for issued in minutes:
        scan_references += issued.edition.scan.split()
    scans = _load_files(context, scan_references)
    annexes = []
    for issued in minutes:
        title = translate(
            "dossier-annex-minutes",
            number=str(issued.edition.number),
            day=issued.content.day,
            body=issued.content.body or translate("body-assembly"),
        )
        references = issued.edition.scan.split()
        files = [AnnexFile("minutes.docx", issued.read_file)]
        for number, reference in enumerate(references, 1):
            note = translate("dossier-scan", number=number, count=len(references))
            files.append(replace(scans[reference], note=note))
        remark = translate("dossier-with-scan") if references else ""
        annexes.append(Annex(AnnexKind.MINUTES, title, files, remark))
    return annexes


def _document_annexes(
    context: Context, decisions: Mapping[int, Decision], translate: Translate
) -> list[Annex]:
    """Return the documents in force."""
    documents = context.store.use(DocumentRepository).list_in_force()
    files = _load_files(context, [document.file for document in documents])
    annexes = []
    for document in documents:
        decision = decisions[document.decision_id]
        remark = translate("dossier-adopted", source=decision_source(decision))
        annexes.append(Annex(AnnexKind.DOCUMENT, document.title, [files[document.file]], remark))
    return annexes
