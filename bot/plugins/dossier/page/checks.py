"""Finds what the dossier would lack if it were made now."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.assembly.ballot_words import show_question
from bot.features.assembly.callbacks import ShowMinutes
from bot.features.home.callbacks import EditClusterSettings, ShowChecklist
from bot.features.people.callbacks import NewOrganisation
from bot.features.people.models import Organisation
from bot.features.people.organisations import forms as organisation_forms
from bot.features.roadmap.callbacks import ApplyTemplate, ShowActionItem
from bot.features.roadmap.lateness import stage_on_paper
from bot.features.roadmap.models import ActionItemStage
from bot.features.roadmap.rules import REGISTRATION_CODE
from bot.framework.callbacks import Callback
from bot.framework.dates import local_day, short_day
from bot.framework.parts import page_parts
from bot.framework.records.callbacks import EditRecord
from bot.framework.request import Request
from bot.framework.screen import Button, Text, Value, joined
from bot.lib.parsing.legal_forms import expand_legal_form
from bot.plugins.cooperation import forms as cooperation_forms
from bot.plugins.cooperation.callbacks import NewLink, ShowLink
from bot.plugins.cooperation.models import LinkState
from bot.plugins.cooperation.repository import LinkRepository
from bot.plugins.documents.callbacks import ShowVersion
from bot.plugins.documents.repository import DocumentRepository
from bot.plugins.dossier import legal_form, profile
from bot.plugins.dossier.callbacks import EditClusterProfile
from bot.plugins.dossier.models import GapKind
from bot.plugins.dossier.page import columns
from bot.plugins.dossier.page.columns import ColumnState
from bot.plugins.dossier.page.gaps import Gap, GapItem
from bot.plugins.dossier.repository import DossierRepository

_TEXT_LABELS = {
    profile.ADDRESSEE: Text("label-dossier_addressee"),
    profile.ABOUT: Text("label-dossier_about"),
    profile.PROPOSALS: Text("label-dossier_proposals"),
    profile.CLUSTER_TYPE: Text("label-cluster_type"),
}
_SIGNER_LABELS = {
    profile.SIGNER_NAME: Text("label-dossier_signer_name"),
    profile.SIGNER_POST: Text("label-dossier_signer_post"),
}
_REGISTRATION_LABELS = {
    profile.SPECIALISED_ORGANISATION: Text("label-specialised_organisation"),
    profile.REGISTRATION_NUMBER: Text("label-registration_number"),
}


def list_gaps(
    request: Request, participants: Sequence[Organisation], column_states: Sequence[ColumnState]
) -> list[Gap]:
    """Return the gaps, the most important first."""
    answers = profile.load_answers(request)
    items = {
        GapKind.PARTICIPANTS: _find_empty_register(request, participants),
        GapKind.MINUTES: _list_unfinished_minutes(request),
        GapKind.FILES: _list_lost_files(request),
        GapKind.DOCUMENTS: _list_unadopted_documents(request),
        GapKind.LETTERHEAD: _find_bare_letterhead(request),
        GapKind.TEXTS: _find_unanswered(answers, _TEXT_LABELS, Text("gap-texts-mend")),
        GapKind.SIGNER: _find_unanswered(answers, _SIGNER_LABELS, Text("gap-signer-mend")),
        GapKind.REGISTRATION: _find_unnamed_organisation(request, answers),
        GapKind.CONTRACTS: _list_unstated_contracts(request),
        **_find_missing_details(request, participants),
        **_find_link_gaps(request, participants),
        **_find_road_map_gaps(request),
        **columns.find_gaps(request, column_states),
    }
    return [Gap(kind, items[kind]) for kind in GapKind if items.get(kind)]


def _item(name: Value, label: Text, target: Callback, note: Value = None) -> GapItem:
    return GapItem(name, [Button(label, target)], note)


def _find_empty_register(request: Request, participants: Sequence[Organisation]) -> list[GapItem]:
    """Offer the same ways to fill the register as the checklist of a new cluster does."""
    if participants:
        return []
    buttons = [
        *page_parts(request, ShowChecklist()).buttons,
        Button(Text("organisation-new"), NewOrganisation()),
    ]
    return [GapItem(None, buttons)]


def _list_unfinished_minutes(request: Request) -> list[GapItem]:
    """Return the meetings whose minutes are not issued or signed, or have a result to be signed."""
    items = []
    for meeting in request.store.minutes.list_unfinished_meetings():
        day = short_day(request, local_day(request, meeting.starts_at))
        title = show_question(meeting.title)
        items.append(_item(title, Text("gap-minutes-mend"), ShowMinutes(meeting.id), day))
    return items


def _list_lost_files(request: Request) -> list[GapItem]:
    """Return the annexed scans and adopted documents whose files are gone.

    A damaged file shows only when it is read, and the list of annexes then marks it.
    """
    label = Text("record-open")
    items_by_file = {}
    for scan in request.store.use(DossierRepository).list_scans():
        name = Text.of("gap-files-scan", title=show_question(scan.title))
        for reference in scan.files.split():
            items_by_file[reference] = _item(name, label, ShowMinutes(scan.meeting_id))
    for document in request.store.use(DocumentRepository).list_in_force():
        target = ShowVersion(document.version_id)
        items_by_file[document.file] = _item(document.title, label, target)
    if not items_by_file:
        return []

    stored = request.store.files.list_by_reference(list(items_by_file))
    digests = {file.reference: file.sha256 for file in stored}
    present_digests = set(request.app.list_file_digests())
    lost = []
    for reference, item in items_by_file.items():
        if digests.get(reference) not in present_digests and item not in lost:
            lost.append(item)
    return lost


def _list_unadopted_documents(request: Request) -> list[GapItem]:
    """Return the documents that members were asked about, and of which no version is adopted."""
    versions = request.store.use(DocumentRepository).list_all_versions()
    decided_ids = {version.document_id for version in versions if version.adopted_by_id}
    items = {}
    for version in sorted(versions, key=lambda version: version.edition):
        is_proposed = version.review_id is not None or version.is_on_ballot
        if is_proposed and version.is_undecided and version.document_id not in decided_ids:
            target = ShowVersion(version.id)
            items[version.document_id] = _item(version.title, Text("record-open"), target)
    return list(items.values())


def _find_bare_letterhead(request: Request) -> list[GapItem]:
    if request.app.cluster.get().is_described:
        return []
    return [_item(None, Text("gap-letterhead-mend"), EditClusterSettings())]


def _find_unanswered(
    answers: dict[str, str], labels: dict[str, Text], button_label: Text
) -> list[GapItem]:
    """Return one item for all of these questions that are empty: they are in one form."""
    empty_keys = [key for key in labels if not answers[key]]
    if not empty_keys:
        return []
    name = joined(*(labels[key] for key in empty_keys))
    return [_item(name, button_label, EditClusterProfile(empty_keys[0]))]


def _find_unnamed_organisation(request: Request, answers: dict[str, str]) -> list[GapItem]:
    items = _find_unanswered(answers, _REGISTRATION_LABELS, Text("gap-registration-mend"))
    return items if items and _may_be_registered(request, answers) else []


def _may_be_registered(request: Request, answers: dict[str, str]) -> bool:
    """Go by the road map's step of registration. Without one, ask once a legal form is chosen."""
    if answers[profile.REGISTRATION_NUMBER]:
        return True
    milestones = request.store.action_items.list_cluster_milestones()
    for milestone in milestones:
        if milestone.code == REGISTRATION_CODE:
            return not milestone.is_open
    if answers[profile.LEGAL_FORM]:
        return True
    return legal_form.find_decision(request.store.decisions.list_all(), milestones) is not None


def _find_missing_details(
    request: Request, participants: Sequence[Organisation]
) -> dict[GapKind, list[GapItem]]:
    needs_inn = request.store.cluster_settings.get().requires_identifiers
    items: dict[GapKind, list[GapItem]] = {}

    def add(kind: GapKind, organisation: Organisation, field: str, label: Text) -> None:
        edit = EditRecord.at(organisation, organisation_forms.PREFIX + field)
        items.setdefault(kind, []).append(_item(organisation.name, label, edit))

    for participant in participants:
        details = participant.details
        if needs_inn and not details.inn:
            add(GapKind.INN, participant, "inn", Text("gap-inn-mend"))
        if participant.votes and not details.cluster_role:
            add(GapKind.ROLE, participant, "cluster_role", Text("gap-role-mend"))
        if _lacks_full_name(participant):
            add(GapKind.FULL_NAME, participant, "full_name", Text("gap-full-name-mend"))
        if not details.address:
            add(GapKind.ADDRESS, participant, "address", Text("gap-address-mend"))
    return items


def _lacks_full_name(organisation: Organisation) -> bool:
    """Return whether the short name stands in for it. Some organisations have only one name."""
    name = organisation.name
    return organisation.details.full_name == name and expand_legal_form(name) != name


def _find_link_gaps(
    request: Request, participants: Sequence[Organisation]
) -> dict[GapKind, list[GapItem]]:
    links = request.store.use(LinkRepository).list_current()
    unconfirmed = []
    for link in links:
        if link.state is LinkState.PROPOSED:
            name = Text.of("gap-link", supplier=link.supplier_name, customer=link.customer_name)
            label = Text("gap-unconfirmed-mend")
            unconfirmed.append(_item(name, label, ShowLink(link.id), link.subject))
    if unconfirmed:
        return {GapKind.UNCONFIRMED_LINKS: unconfirmed}
    if len(participants) > 1 and not any(link.is_confirmed for link in links):
        return {GapKind.LINKS: [_item(None, Text("gap-links-mend"), NewLink())]}
    return {}


def _list_unstated_contracts(request: Request) -> list[GapItem]:
    items = []
    for link in request.store.use(LinkRepository).list_current():
        if link.is_confirmed and link.contract and link.has_contract is None:
            name = Text.of("gap-link", supplier=link.supplier_name, customer=link.customer_name)
            edit = EditRecord.at(link, cooperation_forms.HAS_CONTRACT)
            items.append(_item(name, Text("gap-contracts-mend"), edit, link.subject))
    return items


def _find_road_map_gaps(request: Request) -> dict[GapKind, list[GapItem]]:
    milestones = request.store.action_items.list_cluster_milestones()
    if not milestones:
        return {GapKind.ROAD_MAP: [_item(None, Text("gap-road-map-mend"), ApplyTemplate())]}
    late = []
    for milestone in milestones:
        if stage_on_paper(milestone, request.today) is ActionItemStage.OVERDUE:
            due = short_day(request, milestone.due)
            target = ShowActionItem(milestone.id)
            late.append(_item(milestone.text, Text("gap-late-mend"), target, due))
    return {GapKind.LATE_MILESTONES: late}
