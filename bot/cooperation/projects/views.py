"""The list of projects, a project's card, and the screens of roles."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date

from bot.cooperation import callbacks
from bot.cooperation.links.views import TO_COOPERATION
from bot.cooperation.needs.rules import Need
from bot.cooperation.needs.views import need_link, project_button
from bot.cooperation.projects.rules import Ending, Project, ProjectRole, RoleState, Viewer
from bot.people.callbacks import ShowOrganisation
from bot.roadmap.milestones.rules import Milestone
from bot.roadmap.milestones.views import milestones_table
from bot.ui.callbacks import Callback
from bot.ui.feature import Task
from bot.ui.screen import Button, Facts, Heading, Row, Screen, Status, Table, Text, Value, screen

FACT_LABELS = (
    "label-project_goal",
    "project-lead",
    "label-project_stage",
    "project-priority",
    "label-project_budget",
    "label-project_start",
    "label-project_end",
    "label-project_result",
)
PROJECTS_BUTTON = Button(Text("projects-all"), callbacks.ShowProjects()).as_back()


def stage_text(project: Project) -> Text:
    return Text(f"project-stage-{project.stage}")


def projects_screen(projects: Sequence[Project], buttons: Sequence[Button | None]) -> Screen:
    def to_row(project: Project) -> Row:
        priority = project.priority and Text.of("project-place", place=project.priority)
        stage = Status(stage_text(project), "active" if project.is_open else "neutral")
        cells = (priority or None, stage, project.lead_name, len(project.participants))
        return Row(project.title, cells, callbacks.ShowProject(project.id))

    columns = ("project-column", "project-priority", "label-project_stage", "project-lead")
    return screen(
        Heading(Text("projects")),
        Table(projects, to_row, (*columns, "project-participants"), main_columns=4),
        None if projects else Text("projects-none"),
        buttons=[*buttons, TO_COOPERATION],
        source=callbacks.ShowProjects(),
    )


def project_facts(project: Project) -> dict[str, Value]:
    """Return {label key: value} for the card, the passport and the export."""
    values: tuple[Value, ...] = (
        project.goal,
        project.lead_name,
        stage_text(project),
        project.priority,
        project.budget,
        project.starts_on,
        project.ends_on,
        project.result,
    )
    return dict(zip(FACT_LABELS, values, strict=True))


def role_line(role: ProjectRole) -> Text:
    return Text.of("project-role-line", name=role.organisation_name, role=role_description(role))


def role_description(role: ProjectRole) -> Text:
    return Text.of("as-is", text=role.description or Text("project-role-lead"))


def project_screen(
    project: Project,
    viewer: Viewer,
    needs: Sequence[Need],
    *,
    milestones: Sequence[Milestone],
    own_names: Mapping[int, str],
    today: date,
) -> Screen:
    """Show a project; `own_names` are those of the viewer's organisations, by id."""
    participants = tuple(
        Text.of("project-bullet", line=role_line(each)) for each in project.participants
    )
    pending = [role for role in project.roles if role.is_pending and viewer.is_party(role)]
    unmarked = [replace(milestone, project_title=None) for milestone in milestones]
    return screen(
        Heading(project.title),
        Facts(project_facts(project)),
        None if project.has_active_lead else Text("project-no-lead"),
        Text.of("project-participant-lines", lines=participants) if participants else None,
        Text.of("project-pending", count=len(pending)) if pending else None,
        Table(needs, lambda need: Row(need.text, link=need_link(need)), caption=Text("needs")),
        milestones_table(unmarked, today, Text("project-milestones")),
        buttons=[*_card_buttons(project, viewer, own_names), PROJECTS_BUTTON],
        source=callbacks.ShowProject(project.id),
    )


def _card_buttons(project: Project, viewer: Viewer, own_names: Mapping[int, str]) -> list[Button]:
    """Return the actions, the most urgent first and primary."""
    buttons, may_edit = [], viewer.acts_for(project.lead_id)

    def add(key: str, callback: Callback, **values: str) -> None:
        buttons.append(Button(Text(key, values), callback))

    if role := next(filter(viewer.may_answer, project.roles), None):
        add(f"project-answer-{role.state}", callbacks.ShowProjectRole(role.id))
    for own_id, name in own_names.items():
        if project.is_open and project.has_active_lead and not project.find_role(own_id):
            key = "project-join-as" if len(own_names) > 1 else "project-join"
            add(key, callbacks.AskToJoinProject(project.id, own_id), name=name)
    if may_edit and project.is_open:
        add("project-invite", callbacks.ChooseProjectInvitee(project.id))
    if may_edit:
        add("project-edit", callbacks.EditProject(project.id))
    buttons[:1] = [button.as_primary() for button in buttons[:1]]
    add("project-participants", callbacks.ShowProjectRoles(project.id))
    add("project-passport", callbacks.DownloadPassport(project.id))
    if may_edit and project.is_open:
        add("need-add", callbacks.AddProjectNeed(project.id))
        add("project-add-milestone", callbacks.AddProjectMilestone(project.id))
    return buttons


def edit_effects(
    before: Project, after: Project, cancelled: Sequence[Milestone]
) -> tuple[Text, ...]:
    """Return what an edit does besides changing the details."""
    effects = (
        Text("project-loses-priority") if before.priority != after.priority else None,
        Text.of("project-cancels-milestones", count=len(cancelled)) if cancelled else None,
    )
    return tuple(filter(None, effects))


def edit_notice(before: Project, after: Project, cancelled: Sequence[Milestone]) -> Screen | None:
    """Report a new title, goal or budget, or the closing; None if there is none of these."""
    compared: dict[str, tuple[Value, Value]] = {
        "label-project_title": (before.title, after.title),
        "label-project_goal": (before.goal, after.goal),
        "label-project_budget": (before.budget, after.budget),
    }
    if not after.is_open:
        compared["label-project_stage"] = (stage_text(before), stage_text(after))
    changes = {
        key: Text.of("project-change", old=old, new=new)
        for key, (old, new) in compared.items()
        if old != new
    }
    if not changes:
        return None
    return screen(
        Heading(Text.of("project-news-edited", title=before.title)),
        Facts(changes),
        *edit_effects(before, after, cancelled),
        buttons=[project_button(after.id)],
    )


def _state_badge(role: ProjectRole) -> Status:
    if role.is_confirmed:
        return Status(
            Text("project-role-lead" if role.is_lead else "project-state-confirmed"), "good"
        )
    if role.is_pending:
        return Status(Text(f"project-state-{role.state}"), "warning")
    is_declined = role.state is RoleState.DECLINED
    return Status(Text("project-state-declined" if is_declined else "project-state-ended"))


def roles_screen(project: Project, viewer: Viewer) -> Screen:
    def to_row(role: ProjectRole) -> Row:
        cells = (role.description, _state_badge(role))
        return Row(role.organisation_name, cells, callbacks.ShowProjectRole(role.id))

    columns = ("directory-organisation", "project-role", "table-status")
    return screen(
        Heading(Text.of("project-participants-of", title=project.title)),
        Table([role for role in project.roles if viewer.may_see(role)], to_row, columns),
        buttons=[project_button(project.id).as_back()],
        source=callbacks.ShowProjectRoles(project.id),
    )


def _role_card(heading: Value, role: ProjectRole, buttons: Sequence[Button | None]) -> Screen:
    facts: dict[str, Value] = {
        "project-column": role.project_title,
        "project-lead": role.lead_name,
        "directory-organisation": role.organisation_name,
        "project-role": role.description,
        "table-status": _state_badge(role),
    }
    back = project_button(role.project_id).as_back()
    return screen(Heading(heading), Facts(facts), buttons=[*buttons, back])


def _answer_buttons(role: ProjectRole) -> list[Button]:
    confirm = Button(Text(f"project-confirm-{role.state}"), callbacks.ConfirmProjectRole(role.id))
    decline = Button(Text(f"project-decline-{role.state}"), callbacks.DeclineProjectRole(role.id))
    return [confirm.as_option(), decline.as_option()]


def role_screen(role: ProjectRole, viewer: Viewer) -> Screen:
    end_label = Text(f"project-end-{viewer.ending_of(role)}")
    end = Button(end_label, callbacks.AskToEndProjectRole(role.id)).as_destructive()
    make_lead = Button(Text("project-make-lead"), callbacks.MakeProjectLead(role.id))
    profile = Button(Text("project-open-profile"), ShowOrganisation(role.organisation_id))
    buttons = [
        *(_answer_buttons(role) if viewer.may_answer(role) else ()),
        profile if role.is_current else None,
        make_lead if viewer.may_make_lead(role) else None,
        end if viewer.may_end(role) else None,
    ]
    card = _role_card(Text("project-role-heading"), role, buttons)
    return replace(card, source=callbacks.ShowProjectRole(role.id))


def confirm_end_screen(role: ProjectRole, ending: Ending) -> Screen:
    label = Text(f"project-end-{ending}")
    end = Button(label, callbacks.EndProjectRole(role.id)).as_destructive()
    card = _role_card(Text.of("project-end-sure", action=label), role, [end])
    return card.append(Text("project-end-effect"))


def role_notice(role: ProjectRole, event: RoleState | Ending | None = None) -> Screen:
    """Tell a party of the role's new state; a proposal comes with the buttons that answer it."""
    heading = Text("project-news-lead" if role.is_lead else f"project-news-{event or role.state}")
    return _role_card(heading, role, _answer_buttons(role) if role.is_pending else ())


def role_task(role: ProjectRole) -> Task:
    confirm, decline = _answer_buttons(role)
    text = Text.of(f"project-task-{role.state}", title=role.project_title, line=role_line(role))
    return Task(None, text, confirm, decline, needs_authority=True)
