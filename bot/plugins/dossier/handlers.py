"""The dossier's page, the cluster's profile, and the download. All of it is for staff."""

from __future__ import annotations

from dataclasses import replace

from bot.features.home.views import menu_button
from bot.features.people.callbacks import ExportParticipants
from bot.framework.feature import Feature, MenuSection
from bot.framework.forms.draft import Answers
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.menu import list_tabs
from bot.framework.permissions import Permission
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Callout,
    Capitalised,
    Folded,
    Heading,
    LazyFile,
    Marker,
    NotInChat,
    ReplyKind,
    Row,
    Screen,
    Text,
    screen,
)
from bot.lib.archives import file_name
from bot.plugins.dossier import callbacks, profile
from bot.plugins.dossier.archive import pack
from bot.plugins.dossier.contents import load_contents
from bot.plugins.dossier.models import GapKind
from bot.plugins.dossier.page import columns, views
from bot.plugins.dossier.page.checks import list_gaps
from bot.plugins.dossier.repository import DossierRepository

routes = Routes(Permission.MANAGE, section=callbacks.ShowDossier, marker=Marker.DOCUMENT)
routes.tab(MenuSection.DOCUMENTS, callbacks.ShowDossier(), "dossier", 2)


@routes.part(ExportParticipants)
def recommend_annexes(_request: Request) -> Screen:
    dossier = Button(Text("dossier-title"), callbacks.ShowDossier())
    return screen(Callout("neutral", Text("dossier-instead-of-tables"), buttons=[dossier]))


@routes.page(callbacks.ShowDossier, path="/dossier")
def show_dossier(request: Request) -> Screen:
    participants = request.store.organisations.list_participants()
    column_states = columns.load_states(request)
    gaps = list_gaps(request, participants, column_states)
    page = screen(
        NotInChat(Heading(Text("menu-documents"))),
        Heading(Text("dossier-title")),
        Folded(Text("dossier-about")),
        *views.list_blocks(gaps, request.store.use(DossierRepository).get_profile(), column_states),
        buttons=[
            Button(Text("dossier-download"), callbacks.DownloadDossier()).as_primary(),
            views.EDIT_TEXTS,
            *list_tabs(request, callbacks.ShowDossier()),
            menu_button(),
        ],
        source=callbacks.ShowDossier(),
    )
    return replace(page, is_checklist=True)


@routes.page(callbacks.ShowDossierColumns)
def show_columns(request: Request) -> Screen:
    return views.columns_screen(columns.load_states(request))


@routes.page(callbacks.ShowDossierGap)
def show_gap(request: Request, gap: GapKind) -> Screen:
    participants = request.store.organisations.list_participants()
    gaps = list_gaps(request, participants, columns.load_states(request))
    gaps_by_kind = {each.kind: each for each in gaps}
    return replace(views.gap_screen(gap, gaps_by_kind.get(gap)), is_checklist=True)


@routes.page(callbacks.DownloadDossier, path="/dossier/archive", is_download=True)
def download_dossier(request: Request) -> Screen:
    contents = load_contents(request, request.language)
    file = LazyFile(file_name(contents.name, ".zip"), lambda: pack(contents).content)
    back = Button(Text("form-back"), callbacks.ShowDossier()).as_back()
    return Screen(
        (Heading(contents.name), Text("dossier-archive"), file), (back,), kind=ReplyKind.HANDOUT
    )


@routes.button(callbacks.EditClusterProfile, only_opens=True, refresh=show_dossier)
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


def _cite_profile(_context: Context, _id: int) -> Row:
    """Lead staff to the dossier's texts, if an erasure has found somebody in them."""
    return Row(Capitalised(Text("form-name-cluster_profile")), link=callbacks.ShowDossier())


FEATURE = routes.feature(hooks=Feature(citations={"cluster_profile": _cite_profile}))
