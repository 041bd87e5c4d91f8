"""The dossier's page, the cluster's profile, and the downloads. All of it is for staff."""

from __future__ import annotations

from bot.features.dossier import callbacks, profile
from bot.features.dossier.annual_report.forms import REPORT_FORM
from bot.features.dossier.annual_report.handlers import make_report
from bot.features.dossier.archive import pack
from bot.features.dossier.contents import load_contents
from bot.features.dossier.labels import profile_facts
from bot.features.dossier.models import ClusterProfile
from bot.features.home.views import menu_button
from bot.framework.feature import MenuSection
from bot.framework.forms.engine import Answers
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.menu import list_tabs
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    Callout,
    Facts,
    Heading,
    LazyFile,
    Screen,
    Text,
    lines,
    screen,
)
from bot.lib.archives import file_name

routes = Routes(Permission.MANAGE, section=callbacks.ShowDossier)
routes.tab(MenuSection.DOCUMENTS, callbacks.ShowDossier(), "dossier", 2)


@routes.page(callbacks.ShowDossier, path="/dossier")
def show_dossier(request: Request) -> Screen:
    stored = request.store.dossier.get_profile()
    edit = Button(Text("dossier-edit-profile"), callbacks.EditClusterProfile())
    details: Block = Text("dossier-no-profile")
    if stored.cluster_type is not None:
        details = Facts(profile_facts(stored))
    state = Callout("good", Text("dossier-complete"))
    if gaps := _list_gaps(request, stored):
        state = Callout("warning", Text("dossier-lacks"), text=lines(*gaps))
    return screen(
        Heading(Text("menu-documents")),
        Heading(Text("dossier-title")),
        Text("dossier-about"),
        state,
        Aside(Heading(Text("dossier-profile"), link=edit), details),
        buttons=[
            Button(Text("dossier-download"), callbacks.DownloadDossier()).as_primary(),
            Button(Text("dossier-report-new"), callbacks.NewAnnualReport()),
            edit,
            *list_tabs(request, callbacks.ShowDossier()),
            menu_button(),
        ],
        source=callbacks.ShowDossier(),
    )


def _list_gaps(request: Request, stored: ClusterProfile) -> list[Text]:
    """Say what the dossier would lack if it were made now."""
    store = request.store
    needs_inn = store.cluster_settings.get().requires_identifiers
    without_inn = 0
    without_role = 0
    for organisation in store.organisations.list_all():
        if needs_inn and organisation.is_participant and not organisation.details.inn:
            without_inn += 1
        if organisation.votes and not organisation.details.cluster_role:
            without_role += 1
    counts = {
        "dossier-lacks-profile": int(stored.cluster_type is None),
        "dossier-lacks-inn": without_inn,
        "dossier-lacks-role": without_role,
        "dossier-lacks-minutes": len(store.minutes.list_unfinished_meetings()),
    }
    return [Text.of(key, count=count) for key, count in counts.items() if count]


@routes.page(callbacks.DownloadDossier, path="/dossier/archive")
def download_dossier(request: Request) -> Screen:
    contents = load_contents(request, request.language)
    file = LazyFile(file_name(contents.name, ".zip"), lambda: pack(contents).content)
    back = Button(Text("form-back"), callbacks.ShowDossier()).as_back()
    return Screen((Heading(contents.name), Text("dossier-archive"), file), (back,), permanent=True)


@routes.form(callbacks.NewAnnualReport, REPORT_FORM, refresh=show_dossier)
def submit_report(request: Request, answers: Answers, initial_answers: Answers) -> Screen:
    return make_report(request, answers, initial_answers)


@routes.button(callbacks.EditClusterProfile, refresh=show_dossier)
def edit_profile(request: Request, callback: callbacks.EditClusterProfile) -> Screen:
    return open_form_with_defaults(request, profile.FORM, step=callback.question_key)


@routes.form(
    None, profile.FORM, refresh=show_dossier, initial=profile.load_answers, checks=profile.CHECKS
)
def submit_profile(request: Request, answers: Answers, initial_answers: Answers) -> Screen:
    receipt = Text("form-unchanged")
    if profile.save_changes(request, answers, initial_answers):
        receipt = Text("record-saved")
    return show_dossier(request).prepend(receipt)


FEATURE = routes.feature()
