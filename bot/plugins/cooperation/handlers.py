"""The routes of links, connectedness, needs and joint projects, and their record types."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from bot.features.home.my_tasks import staff_only
from bot.features.home.views import menu_button
from bot.features.people.callbacks import MergeOrganisations, ShowOrganisation
from bot.features.people.exports import export_file_screen
from bot.features.people.models import Organisation
from bot.features.people.own_records import load_own_organisations
from bot.features.roadmap import forms as item_forms
from bot.features.roadmap import news as roadmap_news
from bot.features.roadmap.callbacks import ShowActionItem
from bot.features.roadmap.lateness import visible_stages
from bot.features.roadmap.models import ActionItem
from bot.features.roadmap.services import create as create_item
from bot.features.roadmap.services import review_item
from bot.features.roadmap.views import item_table
from bot.framework.acting import Acting, ActingFor
from bot.framework.confirmation import Confirmation
from bot.framework.feature import Feature, MenuSection, NoticePart, Task
from bot.framework.forms.draft import Answers, FormState
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.menu import list_tabs
from bot.framework.permissions import Permission
from bot.framework.records import responses
from bot.framework.records.callbacks import EditRecord, GetGeneratedFile
from bot.framework.records.cards import card
from bot.framework.records.declaration import (
    Editing,
    Messages,
    Publicity,
    RecordType,
    Removal,
    Responding,
    Searching,
)
from bot.framework.records.editing import announce_created, created
from bot.framework.records.models import Audience, Response
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    Callout,
    ChatOnly,
    Figure,
    Folded,
    Group,
    Heading,
    Icon,
    LazyFile,
    Marker,
    NotInChat,
    Options,
    Row,
    Screen,
    Section,
    Table,
    Text,
    by_channel,
    screen,
)
from bot.lib.refusal import Refusal
from bot.plugins.cooperation import (
    callbacks,
    connectedness,
    exports,
    forms,
    map_by_roles,
    pasted_links,
    policies,
    reviews,
    rules,
    services,
    views,
)
from bot.plugins.cooperation.models import Link, LinkState, Need, Project
from bot.plugins.cooperation.needs import find_suppliers
from bot.plugins.cooperation.policies import LINK_POLICY, PROJECT_POLICY, is_insider
from bot.plugins.cooperation.repository import LinkRepository, ProjectRepository
from storage.store import Store

MAX_LIKELY_PARTNERS = 3
MAX_SECTION_ROWS = 5


def _entry_button(link: Link, _response: Response) -> Button:
    return Button(Text("record-open"), callbacks.ShowLink(link.id))


def _is_link_relied_on(_context: Context, link: Link) -> bool:
    """Return whether a side has confirmed it, so that it can only be ended and not deleted."""
    return link.is_changed or link.is_agreed


def _list_editable_in_link(_request: Request, link: Link) -> Collection[str]:
    """Return nothing for an ended link. One that a merge ended has no cancellation to stop this."""
    if link.state is LinkState.ENDED:
        return ()
    return forms.link_to_answers(link).keys()


def _becomes_card(request: Request, link: Link) -> bool:
    """Return whether the reader's side has answered. The other side keeps the news of that."""
    if link.state is LinkState.ENDED:
        return True
    return not responses.load_answered(request, link).keys().isdisjoint(request.list_own_ids())


LINK = RecordType[Link](
    model=Link,
    wording=forms.link_to_answers,
    load=lambda context, link_id: context.store.use(LinkRepository).find(link_id),
    policy=LINK_POLICY,
    title=views.link_title,
    show=callbacks.ShowLink,
    show_list=callbacks.ShowCooperation(),
    editing=Editing(
        permission=Permission.REPRESENT,
        form=forms.LINK_FORM,
        to_answers=forms.link_to_answers,
        editable=_list_editable_in_link,
        save=services.save_link,
        warn_of_edit=services.warn_of_link_edit,
    ),
    removal=Removal(
        delete=lambda request, link: request.store.use(LinkRepository).delete(link.id),
        is_relied_on=_is_link_relied_on,
        cancel=services.end_link,
        is_permanent=lambda _context, link: link.state is LinkState.ENDED,
        cancel_wording="link",
    ),
    messages=Messages(
        audience=services.link_audience,
        notice=views.link_notice,
        becomes_card=_becomes_card,
        cancellation_notice=lambda _context, link: views.link_ended_notice(link),
    ),
    responding=Responding(entry_button=_entry_button, has_turnout=False),
)


def _list_editable(request: Request, project: Project) -> Collection[str]:
    keys = list(forms.project_to_answers(project))
    if not request.actor.is_organiser:
        keys.remove(forms.LEAD)
        keys.remove(forms.PRIORITY)
    return keys


def _passport(request: Request, project: Project) -> LazyFile:
    return exports.passport_files(request, [project], request.language, visible_stages(request))[0]


def _has_milestones(context: Context, project: Project) -> bool:
    return context.store.use(ProjectRepository).has_milestones(project.id)


def _count_open_projects(store: Store) -> Figure:
    count = sum(project.is_open for project in store.use(ProjectRepository).list_all())
    return Figure(Text("front-in-progress"), count, Text.of("front-projects-unit", count=count))


PROJECT = RecordType[Project](
    model=Project,
    load=lambda context, project_id: context.store.use(ProjectRepository).find(project_id),
    policy=PROJECT_POLICY,
    title=lambda project: project.title,
    wording=lambda project: project.title,
    show=callbacks.ShowProject,
    show_list=callbacks.ShowProjects(),
    editing=Editing(
        permission=Permission.REPRESENT,
        form=forms.PROJECT_FORM,
        to_answers=forms.project_to_answers,
        editable=_list_editable,
        save=services.save_project,
        warn_of_edit=services.warn_of_project_edit,
    ),
    removal=Removal(
        delete=lambda request, project: request.store.use(ProjectRepository).delete(project.id),
        is_relied_on=_has_milestones,
    ),
    messages=Messages(
        audience=lambda _context, project: Audience([project.lead_id, *project.participants]),
        notice=views.project_notice,
        news_job=roadmap_news.JOB,
        amend_recall=lambda _context, _project, message: message.append(Text("project-recalled")),
    ),
    publicity=Publicity(
        benefit=Row(Text("front-projects"), [Text("front-projects-text")], lead=Icon.MILESTONE),
        count=_count_open_projects,
    ),
    downloads={"passport": _passport},
    searching=Searching(
        list_entries=lambda request: request.store.use(ProjectRepository).list_search_entries(),
        label="search-kind-project",
        position=50,
        icon=Icon.COOPERATION,
    ),
)

routes = Routes(Permission.READ, section=callbacks.ShowCooperation, marker=Marker.ORGANISATION)
routes.tab(MenuSection.PARTICIPANTS, callbacks.ShowCooperation(), "menu-cooperation", 4)


def _may_create(request: Request, *, min_participants: int) -> bool:
    """Return whether the user may add a link or a project, and has enough participants to pick.

    A contact may not: contacts are only informed.
    """
    may_act = request.actor.is_organiser or bool(request.list_acting_ids())
    return may_act and len(request.store.organisations.list_participants()) >= min_participants


@routes.page(
    callbacks.ShowCooperation,
    path="/cooperation",
    command="cooperation",
)
def show_cooperation(request: Request) -> Screen:
    links = request.store.use(LinkRepository).list_current()
    confirmed = [link for link in links if link.is_confirmed]
    total = views.count_links(confirmed)
    rows = [
        Row(Text("connectedness-title"), [total], callbacks.ShowConnectedness(), lead=Icon.PEOPLE)
    ]
    own_organisations = request.list_own_organisations()
    label_key = "links-own" if len(own_organisations) == 1 else "links-of"
    for organisation in own_organisations:
        own_links = [link for link in confirmed if organisation.id in link.side_ids]
        rows.append(
            Row(
                Text.of(label_key, organisation=organisation.name),
                [views.count_links(own_links)],
                callbacks.ShowLinks(organisation.id),
                lead=Icon.COOPERATION,
            )
        )

    projects = Section(Text("projects"), callbacks.ShowProjects(), MAX_SECTION_ROWS)
    needs = Section(Text("needs"), callbacks.ShowNeeds(), MAX_SECTION_ROWS)
    buttons = []
    if _may_create(request, min_participants=2):
        buttons.append(views.NEW_LINK)
        if request.actor.is_organiser:
            buttons.append(views.PASTE_LINKS)
    buttons += [projects.button, needs.button]  # in a chat, before the tabs
    buttons += list_tabs(request, callbacks.ShowCooperation())
    return screen(
        Heading(by_channel(chat=Text("menu-cooperation"), elsewhere=Text("menu-participants"))),
        Aside(Table(rows, lambda row: row, caption=Text("cooperation-links-caption"))),
        projects,
        needs,
        buttons=[*buttons, menu_button()],
        source=callbacks.ShowCooperation(),
    )


# Connectedness


@routes.page(
    callbacks.ShowConnectedness, path="/connectedness", found_as=("connectedness-title", 50)
)
def show_connectedness(request: Request) -> Screen:
    """Show the cluster's figures and its map, what each arrow carries, and who has links."""
    is_staff = request.actor.is_organiser
    links = request.store.use(LinkRepository).list_current()
    figures = rules.measure(request.store.organisations.list_participants(), links)
    unconfirmed = [link for link in links if is_staff and not link.is_confirmed]

    blocks: list[Block | None] = [Heading(Text("connectedness-title"))]
    buttons = []
    if figures.links:
        blocks.append(Folded(connectedness.main_figures(figures)))
        blocks.append(views.count_by_basis(figures.links))
        buttons.append(Button(Text("connectedness-matrix"), callbacks.DownloadLinkMatrix()))
    else:
        blocks.append(Callout("neutral", Text("connectedness-none"), text=Text("links-how")))
    if is_staff:
        blocks.append(map_by_roles.map_for_staff(figures))
    else:
        blocks.append(map_by_roles.map_for_members(figures))
    supplies = views.supplies_table(figures.links)
    *unlinked, linked = views.participant_tables(figures, is_staff=is_staff)
    blocks += [
        NotInChat(supplies),
        connectedness.background(figures, is_staff=is_staff),
        views.unconfirmed_links_table(unconfirmed),
        *unlinked,
        ChatOnly(supplies),  # a chat's first page is for what staff must see to
        linked,
    ]

    if is_staff and len(figures.participants) > 1:
        buttons.append(Button(Text("link-survey"), callbacks.StartLinkSurvey()).as_primary())
        buttons.insert(0, views.PASTE_LINKS)
    buttons.append(views.TO_COOPERATION)
    return screen(*blocks, buttons=buttons, source=callbacks.ShowConnectedness())


@routes.page(callbacks.DownloadLinkMatrix, is_download=True)
def download_matrix(request: Request) -> Screen:
    return export_file_screen(exports.matrix_table(request, request.language))


@routes.button(callbacks.StartLinkSurvey, permission=Permission.MANAGE, refresh=show_connectedness)
def start_link_survey(request: Request) -> Screen:
    """Open the form of an action item that asks every participant to state its links."""
    translate = request.app.in_default_language
    text = translate(Text("link-survey-text"))
    result = translate(Text("link-survey-result"))
    answers = item_forms.answers_for_everybody(text, result, services.SURVEY_CODE)
    return open_form_with_defaults(request, item_forms.ITEM_FORM, answers=answers)


# Links


@routes.page(callbacks.ShowLinks, path="/participants/{}/links")
def show_links(request: Request, organisation: Organisation) -> Screen:
    """Show an organisation's links and projects, which is also a section of its card.

    Only its sides and staff see a link that is not confirmed.
    """
    links = []
    for link in request.store.use(LinkRepository).list_current():
        if organisation.id in link.side_ids and policies.may_read_link(request, link):
            links.append(link)
    projects = [
        project
        for project in request.store.use(ProjectRepository).list_all()
        if project.is_open and organisation.id in project.member_ids
    ]

    to_map = None
    if any(link.is_confirmed for link in links):
        to_map = Button(Text("links-on-map"), callbacks.ShowConnectedness())
    blocks: list[Block] = [
        Heading(Text("menu-cooperation"), summary=organisation.name, link=to_map)
    ]
    if not links:
        blocks.append(Callout("neutral", Text("links-none"), text=Text("links-how")))
    blocks.append(views.partner_table(organisation.id, links, projects))

    buttons = []
    if _may_create(request, min_participants=2):
        buttons.append(Button(Text("link-new"), callbacks.NewLink()))
    to_card = Button(Text("links-open-card"), ShowOrganisation(organisation.id))
    buttons += [to_card.as_back().not_in_chat(), to_card.chat_only(), views.TO_COOPERATION]
    return screen(*blocks, buttons=buttons, source=callbacks.ShowLinks(organisation.id))


def _offer_new_link(_context: Context, item: ActionItem) -> Screen:
    """Lead from the action item that asks for links to the form that states one."""
    if item.code != services.SURVEY_CODE:
        return screen()
    return screen(buttons=[views.NEW_LINK])


@routes.part(ShowOrganisation)
def add_links_section(_request: Request, organisation_id: int) -> Screen:
    return screen(Section(Text("menu-cooperation"), callbacks.ShowLinks(organisation_id)))


@routes.part(MergeOrganisations)
def add_to_merge_warning(request: Request, organisation_id: int, survivor_id: int) -> Screen:
    links = request.store.use(LinkRepository).list_with(organisation_id, survivor_id)
    between = [link for link in links if set(link.side_ids) == {organisation_id, survivor_id}]
    doubled = rules.plan_merge(links, organisation_id, survivor_id)
    return screen(*views.describe_merge(between, doubled))


@routes.page(callbacks.ShowLink, path="/links/{}", allows_email_link=True)
def show_link(request: Request, link: Link) -> Screen:
    """Show a link. The contract is hidden from a visitor by email, which may be forwarded."""
    is_asked = not set(link.answering_ids).isdisjoint(request.list_acting_ids())
    may_enter = request.actor.is_organiser and rules.may_enter_answer(link)
    question = None
    if (is_asked or may_enter) and link.state is not LinkState.ENDED:
        question = views.link_question(link)
    has_receipt = isinstance(question, Options) and question.receipt is not None
    with_contract = is_insider(request, link) and request.actor.link_subject is None
    return card(
        request,
        link,
        Group(views.link_facts(link, with_contract=with_contract)),
        question,
        heading=views.link_heading(link, has_receipt=has_receipt),
        has_progress=link.state is LinkState.PROPOSED,
    )


@routes.form(
    callbacks.NewLink, forms.LINK_FORM, refresh=show_cooperation, preview=reviews.review_link
)
def submit_link(request: Request, answers: Answers) -> Screen:
    link = forms.link_from_answers(answers)
    services.answer_survey(request, link)
    duplicate = rules.find_duplicate(link, request.store.use(LinkRepository).list_current())
    if duplicate and is_insider(request, duplicate):
        return show_link(request, duplicate).prepend(Text("link-exists"))
    link_card = created(request, LINK, services.add_link(request, link))
    return link_card.append_buttons(
        Button(Text("link-new-another"), callbacks.NewLink()).as_primary()
    )


@routes.form(
    callbacks.PasteLinks,
    forms.LINK_TABLE_FORM,
    permission=Permission.MANAGE,
    refresh=show_cooperation,
    preview=reviews.review_table,
)
def submit_link_table(request: Request, answers: Answers) -> Screen:
    new_rows = pasted_links.read_table(request, answers).new_rows
    if not new_rows:
        raise Refusal("links-pasted-none-new")
    for row in new_rows:
        services.answer_survey(request, row.link)
        announce_created(request, LINK, services.add_link(request, row.link))
    return show_connectedness(request).prepend(Text.of("links-pasted", count=len(new_rows)))


_ANSWERING = Acting(among=services.list_answering_ids)


@routes.button(
    callbacks.ConfirmLink,
    permission=Permission.REPRESENT,
    refresh=show_link,
    acting=_ANSWERING,
    is_answer=True,
)
def confirm_link(request: Request, link: Link, acting_for: ActingFor) -> Screen:
    confirmed = services.answer_link(request, link, acting_for, LinkState.CONFIRMED)
    return show_link(request, confirmed).with_toast(Text("record-saved"))


@routes.button(
    callbacks.DisputeLink,
    permission=Permission.REPRESENT,
    refresh=show_link,
    acting=_ANSWERING,
    is_answer=True,
)
def dispute_link(request: Request, link: Link, acting_for: ActingFor) -> Screen:
    disputed = services.answer_link(request, link, acting_for, LinkState.DISPUTED)
    answered = show_link(request, disputed).prepend(NotInChat(Text("link-disputed")))
    return answered.with_toast(Text("record-saved"))


# Needs


@routes.page(callbacks.ShowNeeds, path="/needs", found_as=("needs", 40))
def show_needs(request: Request) -> Screen:
    """List all needs: the user's own first, then those that their organisation may meet."""
    participants = request.store.organisations.list_participants()
    own_organisations = load_own_organisations(request)
    own_ids = request.list_own_ids()
    acting_ids = request.list_acting_ids()

    def sort_key(need: Need) -> tuple[bool, bool]:
        is_own = need.owner_id in own_ids
        may_meet = bool(find_suppliers(need.text, own_organisations))
        return not is_own, not may_meet

    def to_row(need: Need) -> Row:
        others = [participant for participant in participants if participant.id != need.owner_id]
        return views.need_row(need, find_suppliers(need.text, others)[:MAX_LIKELY_PARTNERS])

    def to_chat_row(need: Need) -> Row:
        """Name the partners only to those who would approach them."""
        if request.actor.is_organiser or need.owner_id in own_ids:
            return to_row(need)
        return views.need_row(need, [])

    needs = sorted(services.list_needs(request), key=sort_key)
    buttons = []
    edit_key = "needs-edit" if len(acting_ids) == 1 else "needs-edit-of"
    for organisation in own_organisations:
        if organisation.id in acting_ids:
            label = Text.of(edit_key, name=organisation.name)
            buttons.append(Button(label, EditRecord.at(organisation, "organisation_needs")))

    edits = None
    if len(buttons) > 1:  # their labels have names, which a chat lists
        edits = ChatOnly(Table(buttons, lambda edit: Row(edit.label, chat_link=edit.callback)))
        buttons = [button.not_in_chat() for button in buttons]

    heading = Heading(Text("needs"), link=next(iter(buttons), None))
    listing: Block = Callout("neutral", Text("needs-none"), text=Text("needs-how"))
    if needs:
        heading = replace(heading, summary=by_channel(elsewhere=Text("needs-hint")))
        listing = Table(needs, to_row, in_chat=Table(needs, to_chat_row))
    return screen(
        heading,
        edits,
        listing,
        buttons=[*buttons, views.TO_COOPERATION],
        source=callbacks.ShowNeeds(),
    )


# Projects


@routes.page(callbacks.ShowProjects, path="/projects", found_as=("projects", 30))
def show_projects(request: Request) -> Screen:
    projects = request.store.use(ProjectRepository).list_all()
    none_yet = Callout("neutral", Text("projects-none"), text=Text("projects-how"))
    listing = views.project_table(projects).or_if_empty(none_yet)
    new = None
    if _may_create(request, min_participants=1):
        new = Button(Text("project-new"), callbacks.NewProject())
    return screen(
        Heading(Text("projects"), link=new),
        listing,
        buttons=[views.TO_COOPERATION],
        source=callbacks.ShowProjects(),
    )


@routes.page(callbacks.ShowProject, path="/projects/{}", allows_email_link=True)
def show_project(request: Request, project: Project) -> Screen:
    add = None
    if request.actor.is_organiser and project.is_open:
        add = Button(Text("project-add-milestone"), callbacks.NewProjectMilestone(project.id))
    milestones = request.store.use(ProjectRepository).list_milestones(project.id)
    blocks: list[Block] = [
        views.describe_project(project),
        views.invite_partners(request, project),
        Heading(Text("project-roadmap"), link=add),
        item_table(request, milestones).or_if_empty(Text("project-no-milestones")),
        views.project_aside(request, project),
    ]

    passport = Button(Text("project-download-passport"), GetGeneratedFile.of(project, "passport"))
    buttons = [passport.as_primary(), add, views.ask_to_join_button(request, project)]
    takes_part = not project.participants.keys().isdisjoint(request.list_acting_ids())
    if takes_part:
        leave = Button(Text("project-leave"), callbacks.LeaveProject(project.id, 0))
        buttons.append(leave.as_destructive())
    heading = views.project_heading(project)
    return card(request, project, *blocks, heading=heading, buttons=buttons, has_progress=False)


def hide_priority(request: Request) -> Answers:
    """Hide the question about a project's priority from all but staff."""
    if request.actor.is_organiser:
        return {}
    return FormState().hiding(forms.PRIORITY)


@routes.form(
    callbacks.NewProject,
    forms.PROJECT_FORM,
    refresh=show_projects,
    initial=hide_priority,
    preview=reviews.review_project,
)
def submit_project(request: Request, answers: Answers) -> Screen:
    project_id = services.add_project(request, answers)
    project_card = created(request, PROJECT, project_id)
    services.tell_staff_of_project(request, PROJECT.get(request, project_id))
    return project_card


def assign_to_lead(request: Request, project: Project) -> Answers:
    """Suggest the project's lead as the owner of a milestone, unless it has left the cluster."""
    if not request.store.organisations.get(project.lead_id).is_participant:
        return {}
    return {item_forms.ASSIGNEE: "organisation", item_forms.ORGANISATION: str(project.lead_id)}


@routes.form(
    callbacks.NewProjectMilestone,
    forms.MILESTONE_FORM,
    permission=Permission.MANAGE,
    refresh=show_project,
    initial=assign_to_lead,
    preview=review_item,
    sending_jobs=[roadmap_news.JOB],
)
def submit_milestone(request: Request, project: Project, answers: Answers) -> Screen:
    if not project.is_open:
        raise Refusal("project-is-closed")
    milestone = item_forms.from_answers(request, answers)
    return create_item(request, replace(milestone, project_id=project.id))


@routes.part(ShowActionItem)
def add_project_button(_request: Request, action_item: ActionItem) -> Screen:
    if action_item.project_id is None:
        return screen()
    to_project = callbacks.ShowProject(action_item.project_id)
    return screen(buttons=[Button(Text("action-open-project"), to_project)])


def warn_of_leaving(_request: Request, project: Project) -> Confirmation:
    question = Heading(Text("project-leave-sure"), summary=project.title)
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
    changed = services.leave_project(request, project, acting_for)
    receipt = Text.of("project-left-notice", name=acting_for.name, title=project.title)
    return show_project(request, changed).prepend(receipt)


@staff_only
def list_tasks(request: Request) -> list[Task]:
    """Ask staff to give a project another lead, or to close it, once its lead has left."""
    tasks = []
    for project in request.store.use(ProjectRepository).list_without_lead():
        title = Text.of("as-is", text=project.title)
        button = Button(Text("record-open"), callbacks.ShowProject(project.id))
        detail = Text.of("project-lead-left", name=project.lead_name)
        tasks.append(Task(None, title, button, detail=detail, icon=Icon.COOPERATION))
    return tasks


FEATURE = routes.feature(
    LINK,
    PROJECT,
    hooks=Feature(
        tasks=(list_tasks,),
        on_merged=(services.end_doubled_links,),
        notice_parts=(NoticePart(ActionItem, _offer_new_link),),
        exports={"links": exports.links_table},
    ),
)
