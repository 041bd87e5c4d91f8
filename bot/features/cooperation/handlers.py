"""The routes of links, connectedness, needs and joint projects, and their record types."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection
from dataclasses import replace

from bot.features.cooperation import (
    callbacks,
    connectedness,
    exports,
    forms,
    rules,
    services,
    views,
)
from bot.features.cooperation.models import Link, LinkState, Need, Project
from bot.features.cooperation.policies import LINK_POLICY, PROJECT_POLICY, is_insider
from bot.features.home.views import menu_button
from bot.features.people.callbacks import ShowOrganisation
from bot.features.people.models import Organisation
from bot.features.people.organisations.partners import find_suppliers
from bot.features.people.spreadsheets.exports import export_file_screen
from bot.features.roadmap import forms as item_forms
from bot.features.roadmap.services import create as create_item
from bot.features.roadmap.views import item_table
from bot.framework.acting import Acting, ActingFor
from bot.framework.confirmation import Confirmation
from bot.framework.feature import Feature
from bot.framework.forms.engine import HIDDEN_KEY, Answers
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.permissions import Permission
from bot.framework.records.callbacks import EditRecord, GetGeneratedFile
from bot.framework.records.cards import card
from bot.framework.records.declaration import (
    Editing,
    Messages,
    RecordType,
    Removal,
    Responding,
)
from bot.framework.records.editing import created
from bot.framework.records.models import Audience, Response
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Facts, Heading, LazyFile, Row, Screen, Table, Text, screen

MAX_LIKELY_PARTNERS = 3


def _entry_button(link: Link, _response: Response) -> Button:
    return Button(Text("record-open"), callbacks.ShowLink(link.id))


LINK = RecordType[Link](
    model=Link,
    load=lambda context, link_id: context.store.links.find(link_id),
    policy=LINK_POLICY,
    title=views.link_title,
    show=callbacks.ShowLink,
    show_list=callbacks.ShowCooperation(),
    editing=Editing(
        permission=Permission.REPRESENT,
        form=forms.LINK_FORM,
        to_answers=forms.link_to_answers,
        save=services.save_link,
    ),
    removal=Removal(
        delete=lambda request, link: request.store.links.delete(link.id),
        is_relied_on=lambda _context, link: link.is_confirmed and not link.is_entered,
        cancel=services.end_link,
        cancel_wording="link",
    ),
    messages=Messages(
        audience=services.link_audience,
        notice=views.link_notice,
        cancellation_notice=views.link_ended_notice,
    ),
    responding=Responding(entry_button=_entry_button),
)


def _list_editable(request: Request, project: Project) -> Collection[str]:
    staff_keys = () if request.actor.is_organiser else (forms.LEAD, forms.PRIORITY)
    return [key for key in forms.project_to_answers(project) if key not in staff_keys]


def _passport(request: Request, project: Project) -> LazyFile:
    return exports.passport_files(request, [project], request.language)[0]


PROJECT = RecordType[Project](
    model=Project,
    load=lambda context, project_id: context.store.projects.find(project_id),
    policy=PROJECT_POLICY,
    title=lambda project: project.title,
    show=callbacks.ShowProject,
    show_list=callbacks.ShowProjects(),
    editing=Editing(
        permission=Permission.REPRESENT,
        form=forms.PROJECT_FORM,
        to_answers=forms.project_to_answers,
        editable=_list_editable,
        save=services.save_project,
    ),
    removal=Removal(
        delete=lambda request, project: request.store.projects.delete(project.id),
        is_relied_on=lambda context, project: context.store.projects.has_milestones(project.id),
    ),
    messages=Messages(
        audience=lambda _context, project: Audience([project.lead_id, *project.participants]),
        notice=views.project_notice,
        recall_notice=lambda _context, _project: screen(Text("project-recalled")),
    ),
    downloads={"passport": _passport},
)

routes = Routes(Permission.READ, section=callbacks.ShowCooperation)


def _may_create(request: Request, *, min_participants: int) -> bool:
    """Contacts are only informed, and an empty cluster has nobody to choose."""
    may_act = request.actor.is_organiser or bool(request.list_acting_ids())
    return may_act and len(services.list_participants(request)) >= min_participants


@routes.page(
    callbacks.ShowCooperation,
    path="/cooperation",
    menu=("menu-cooperation", 7),
    command="cooperation",
)
def show_cooperation(request: Request) -> Screen:
    link_count = sum(link.is_confirmed for link in request.store.links.list_current())
    links = Text.of("cooperation-links", count=link_count)
    needs = Text.of("cooperation-needs", count=len(services.list_needs(request)))
    projects = Text.of("cooperation-projects", count=len(request.store.projects.list_all()))
    sections = [
        Row(Text("connectedness-title"), [links], callbacks.ShowConnectedness()),
        Row(Text("needs"), [needs], callbacks.ShowNeeds()),
        Row(Text("projects"), [projects], callbacks.ShowProjects()),
    ]
    own = request.list_own_organisations()
    own_key = "links-own" if len(own) == 1 else "links-of"
    return screen(
        Heading(Text("menu-cooperation")),
        Table(sections, lambda row: row),
        buttons=[
            views.NEW_LINK if _may_create(request, min_participants=2) else None,
            *(
                Button(Text.of(own_key, organisation=o.name), callbacks.ShowLinks(o.id))
                for o in own
            ),
            menu_button(),
        ],
        source=callbacks.ShowCooperation(),
    )


# Connectedness


@routes.page(callbacks.ShowConnectedness, path="/connectedness")
def show_connectedness(request: Request) -> Screen:
    """The lists, which open each organisation's links, are the text version of the map."""
    links, is_staff = request.store.links.list_current(), request.actor.is_organiser
    figures = rules.measure(services.list_participants(request), links)
    active = [link for link in figures.links if link.is_active]
    given = Counter(link.supplier_id for link in active)
    received = Counter(link.customer_id for link in active)
    linked = [each for each in figures.participants if given[each.id] or received[each.id]]
    unconfirmed = [link for link in links if is_staff and not link.is_confirmed]

    def to_row(each: Organisation) -> Row:
        counts = Text.of("connectedness-counts", given=given[each.id], received=received[each.id])
        has_links = given[each.id] or received[each.id]
        return Row(each.name, [counts] if has_links else [], callbacks.ShowLinks(each.id))

    def to_link_row(link: Link) -> Row:
        return Row(views.link_title(link), [views.link_status(link)], callbacks.ShowLink(link.id))

    unlinked_caption = Text.of("connectedness-unlinked", count=len(figures.unlinked))
    unconfirmed_caption = Text.of("connectedness-unconfirmed", count=len(unconfirmed))
    matrix = Button(Text("connectedness-matrix"), callbacks.DownloadLinkMatrix())
    survey = Button(Text("link-survey"), callbacks.StartLinkSurvey())
    return screen(
        Heading(Text("connectedness-title")),
        connectedness.figures_facts(figures),
        connectedness.share_facts(figures) if is_staff else None,
        Text("connectedness-basis"),
        connectedness.cluster_map(figures, request.list_acting_ids()),
        Table(unconfirmed, to_link_row, caption=unconfirmed_caption),
        Table(figures.unlinked, to_row, caption=unlinked_caption),
        Table(linked, to_row, caption=Text.of("connectedness-linked", count=len(linked))),
        buttons=[
            matrix if figures.links else None,
            survey if is_staff and len(figures.participants) > 1 else None,
            views.TO_COOPERATION,
        ],
        source=callbacks.ShowConnectedness(),
    )


@routes.page(callbacks.DownloadLinkMatrix)
def download_matrix(request: Request) -> Screen:
    return export_file_screen(exports.matrix_table(request, request.language))


@routes.button(callbacks.StartLinkSurvey, permission=Permission.MANAGE, refresh=show_connectedness)
def start_link_survey(request: Request) -> Screen:
    translate = request.app.in_default_language
    text, result = translate(Text("link-survey-text")), translate(Text("link-survey-result"))
    answers = item_forms.answers_for_everybody(text, result, services.SURVEY_CODE)
    return open_form_with_defaults(request, item_forms.ITEM_FORM, answers=answers)


# Links


@routes.page(callbacks.ShowLinks, path="/participants/{}/links")
def show_links(request: Request, organisation: Organisation) -> Screen:
    """Links that are not confirmed are listed only for their sides and for staff."""
    own_ids = {each.id for each in request.list_own_organisations()}
    links = [
        link
        for link in request.store.links.list_current()
        if organisation.id in link.side_ids
        and (link.is_confirmed or request.actor.is_organiser or own_ids & {*link.side_ids})
    ]
    confirmed = [link for link in links if link.is_confirmed]
    groups = {
        "links-customers": [link for link in links if link.supplier_id == organisation.id],
        "links-suppliers": [link for link in links if link.customer_id == organisation.id],
    }
    return screen(
        Heading(Text.of("links-of", organisation=organisation.name)),
        connectedness.map_around(organisation.id, organisation.name, confirmed)
        if confirmed
        else None,
        *(
            Table(group, lambda link: views.link_row(link, organisation.id), caption=Text(key))
            for key, group in groups.items()
        ),
        None if links else Text("links-none"),
        buttons=[
            views.NEW_LINK if _may_create(request, min_participants=2) else None,
            Button(Text("links-open-card"), ShowOrganisation(organisation.id)),
            views.TO_COOPERATION,
        ],
        source=callbacks.ShowLinks(organisation.id),
    )


def add_links_button(_request: Request, organisation_id: int) -> Screen:
    return screen(buttons=[Button(Text("links-button"), callbacks.ShowLinks(organisation_id))])


@routes.page(callbacks.ShowLink, path="/links/{}", allows_email_link=True)
def show_link(request: Request, link: Link) -> Screen:
    """An emailed link may have been forwarded, so it does not show the contract."""
    is_asked = not {*link.answering_ids}.isdisjoint(request.list_acting_ids())
    may_enter = request.actor.is_organiser and rules.may_enter_answer(link)
    may_answer = (is_asked or may_enter) and link.state is not LinkState.ENDED
    with_contract = is_insider(request, link) and request.actor.link_subject is None
    return card(
        request,
        link,
        views.link_facts(link, with_contract=with_contract),
        heading=LINK.label,
        buttons=views.answer_buttons(link) if may_answer else (),
        has_progress=link.state is LinkState.PROPOSED,
    )


@routes.form(callbacks.NewLink, forms.LINK_FORM, refresh=show_cooperation)
def submit_link(request: Request, answers: Answers) -> Screen:
    link = forms.link_from_answers(answers)
    services.answer_survey(request, link)
    same = rules.find_duplicate(link, request.store.links.list_current())
    if same and is_insider(request, same):
        return show_link(request, same).prepend(Text("link-exists"))
    shown = created(request, LINK, services.add_link(request, link))
    return shown.append_buttons(Button(Text("link-new-another"), callbacks.NewLink()))


_ANSWERING = Acting(among=services.list_answering_ids)


@routes.button(
    callbacks.ConfirmLink, permission=Permission.REPRESENT, refresh=show_link, acting=_ANSWERING
)
def confirm_link(request: Request, link: Link, acting_for: ActingFor) -> Screen:
    return show_link(request, services.answer_link(request, link, acting_for, LinkState.CONFIRMED))


@routes.button(
    callbacks.DisputeLink, permission=Permission.REPRESENT, refresh=show_link, acting=_ANSWERING
)
def dispute_link(request: Request, link: Link, acting_for: ActingFor) -> Screen:
    disputed = services.answer_link(request, link, acting_for, LinkState.DISPUTED)
    return show_link(request, disputed).prepend(Text("link-disputed"))


# Needs


@routes.page(callbacks.ShowNeeds, path="/needs")
def show_needs(request: Request) -> Screen:
    """The user's own needs come first, then those that their organisation may meet."""
    participants, own = services.list_participants(request), request.list_own_organisations()
    own_ids, acting_ids = {each.id for each in own}, request.list_acting_ids()
    needs = sorted(
        services.list_needs(request),
        key=lambda need: (need.owner_id not in own_ids, not find_suppliers(need.text, own)),
    )

    def to_row(need: Need) -> Row:
        others = [each for each in participants if each.id != need.owner_id]
        return views.need_row(need, find_suppliers(need.text, others)[:MAX_LIKELY_PARTNERS])

    edit_key = "needs-edit" if len(acting_ids) == 1 else "needs-edit-of"
    edit_buttons = [
        Button(Text.of(edit_key, name=each.name), EditRecord.at(each, "organisation_needs"))
        for each in own
        if each.id in acting_ids
    ]
    return screen(
        Heading(Text("needs")),
        Text("needs-hint" if needs else "needs-none"),
        Table(needs, to_row, ("need-column", "need-owner", "need-partners")),
        buttons=[*edit_buttons, views.TO_COOPERATION],
        source=callbacks.ShowNeeds(),
    )


# Projects


@routes.page(callbacks.ShowProjects, path="/projects")
def show_projects(request: Request) -> Screen:
    projects = request.store.projects.list_all()
    columns = (
        "project-column",
        "label-project_priority",
        "label-project_stage",
        "label-project_lead",
        "label-project_participants",
    )
    new = Button(Text("project-new"), callbacks.NewProject()).as_primary()
    return screen(
        Heading(Text("projects")),
        Table(projects, views.project_row, columns, main_columns=4),
        None if projects else Text("projects-none"),
        buttons=[new if _may_create(request, min_participants=1) else None, views.TO_COOPERATION],
        source=callbacks.ShowProjects(),
    )


@routes.page(callbacks.ShowProject, path="/projects/{}", allows_email_link=True)
def show_project(request: Request, project: Project) -> Screen:
    lists = {"label-project_participants": [*project.participants.values()]}
    lists |= views.project_texts(project)
    takes_part = not project.participants.keys().isdisjoint(request.list_acting_ids())
    leave = Button(Text("project-leave"), callbacks.LeaveProject(project.id, 0))
    milestones = item_table(request.store.action_items.list_for_project(project.id), request.today)
    add = Button(Text("project-add-milestone"), callbacks.NewProjectMilestone(project.id))
    return card(
        request,
        project,
        Facts(views.project_facts(project)),
        *(views.captioned_list(key, lines) for key, lines in lists.items() if lines),
        replace(milestones, caption=Text("project-milestones")),
        buttons=[
            Button(Text("project-passport"), GetGeneratedFile.of(project, "passport")),
            add if request.actor.is_organiser and project.is_open else None,
            leave.as_destructive() if takes_part else None,
        ],
        has_progress=False,
    )


def hide_priority(request: Request) -> Answers:
    return {} if request.actor.is_organiser else {HIDDEN_KEY: forms.PRIORITY}


@routes.form(callbacks.NewProject, forms.PROJECT_FORM, refresh=show_projects, initial=hide_priority)
def submit_project(request: Request, answers: Answers) -> Screen:
    return created(request, PROJECT, services.add_project(request, answers))


def assign_to_lead(request: Request, project: Project) -> Answers:
    """A lead that has left the cluster is no default."""
    if not request.store.organisations.get(project.lead_id).is_participant:
        return {}
    return {item_forms.ASSIGNEE: "organisation", item_forms.ORGANISATION: str(project.lead_id)}


@routes.form(
    callbacks.NewProjectMilestone,
    item_forms.PROJECT_MILESTONE_FORM,
    permission=Permission.MANAGE,
    refresh=show_project,
    initial=assign_to_lead,
)
def submit_milestone(request: Request, project: Project, answers: Answers) -> Screen:
    milestone = item_forms.from_answers(request, answers)
    return create_item(request, replace(milestone, project_id=project.id))


def warn_of_leaving(_request: Request, project: Project) -> Confirmation:
    question = Heading(Text.of("project-leave-sure", title=project.title))
    return Confirmation([question, Text("project-leave-effect")], Text("project-leave"))


def list_participant_ids(_context: Context, project: Project) -> Collection[int]:
    return project.participants.keys()


@routes.button(
    callbacks.LeaveProject,
    refresh=show_project,
    confirm=warn_of_leaving,
    acting=Acting(among=list_participant_ids),
)
def leave_project(request: Request, project: Project, acting_for: ActingFor) -> Screen:
    left = Text.of("project-left-notice", name=acting_for.name, title=project.title)
    return show_project(request, services.leave_project(request, project, acting_for)).prepend(left)


FEATURE = routes.feature(
    LINK,
    PROJECT,
    hooks=Feature(
        participant_card=(add_links_button,),
        on_merged=(services.end_doubled_links,),
        action_item_buttons={services.SURVEY_CODE: views.NEW_LINK},
        exports={"links": exports.links_table},
    ),
)
