"""The record types and the routes of the road map, action items and reports."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import timedelta
from functools import partial

from bot.features.home.views import menu_button
from bot.features.roadmap import callbacks, forms, lifecycle, news, policies, rules, services, views
from bot.features.roadmap.callbacks import Place
from bot.features.roadmap.chart import gantt_chart
from bot.features.roadmap.models import ActionItem, Report, Stage, State
from bot.framework.acting import Acting, ActingFor
from bot.framework.feature import Feature, Task
from bot.framework.forms.engine import HIDDEN_KEY, Answers, ParseContext
from bot.framework.forms.fields import as_typed
from bot.framework.forms.questions import list_participants
from bot.framework.i18n import Language
from bot.framework.permissions import Permission
from bot.framework.records import editing
from bot.framework.records.cards import card
from bot.framework.records.declaration import (
    Editing,
    Messages,
    RecordType,
    Removal,
    Responding,
)
from bot.framework.records.filing import Filing, Reply
from bot.framework.records.models import Audience
from bot.framework.records.responses import OVERDUE_TASK_TTL
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Facts,
    Heading,
    Markup,
    Row,
    Screen,
    Table,
    Text,
    Value,
    screen,
)
from bot.lib.refusal import Refusal
from bot.lib.reports import spreadsheet_writer

MAX_NEXT_MILESTONES = 3
CLOSED_ITEMS_SHOWN_FOR = timedelta(days=60)
"""After its due date. Then its meeting and the search lead to it. A done milestone stays."""


def _list_editable(request: Request, item: ActionItem) -> Collection[str]:
    """Only staff make an item a milestone."""
    return forms.to_answers(item).keys() - (() if request.actor.is_organiser else {forms.PHASE})


def _show_parent(item: ActionItem) -> callbacks.ShowActionItems | callbacks.ShowRoadmap:
    if item.agenda_item_id and not item.is_milestone:
        return callbacks.ShowActionItems(item.agenda_item_id)
    return callbacks.ShowRoadmap()


ACTION_ITEM = RecordType[ActionItem](
    model=ActionItem,
    load=lambda context, item_id: context.store.action_items.find(item_id),
    policy=policies.ITEM_POLICY,
    title=lambda item: item.text,
    show=callbacks.ShowActionItem,
    show_list=callbacks.ShowRoadmap(),
    show_parent=_show_parent,
    editing=Editing(
        permission=Permission.RUN_MEETING,
        form=forms.ITEM_FORM,
        to_answers=forms.to_answers,
        editable=_list_editable,
        save=services.save_edit,
    ),
    removal=Removal(
        delete=services.delete,
        is_relied_on=services.is_relied_on,
        cancel=services.cancel,
    ),
    messages=Messages(audience=lambda context, item: Audience(news.list_owner_ids(context, item))),
    responding=Responding(
        answered_label="reports",
        entry_button=views.entry_button,
        filing=Filing(services.list_filing_options, services.file_reply),
    ),
)
REPORT = RecordType[Report](
    model=Report,
    load=lambda context, report_id: context.store.action_items.find_report(report_id),
    policy=policies.REPORT_POLICY,
    title=views.report_title,
    show=callbacks.ShowReport,
    show_list=callbacks.ShowRoadmap(),
    show_parent=lambda report: callbacks.ShowActionItem(report.action_item_id),
    editing=Editing(
        permission=Permission.REPRESENT,
        form=forms.REPORT_FORM,
        to_answers=lambda report: {
            forms.REPORT_TEXT: report.html,
            forms.REPORT_FILES: report.files,
        },
        save=services.save_report,
    ),
    removal=Removal(delete=services.delete_report),
    files=lambda report: report.files.split(),
)

routes = Routes(Permission.MANAGE, section=callbacks.ShowRoadmap)
routes.job(news.JOB)(news.tell)


# The road map


@routes.page(
    callbacks.ShowRoadmap,
    permission=Permission.READ,
    path="/roadmap",
    command="roadmap",
    menu=("menu-roadmap", 3),
)
def show_roadmap(request: Request) -> Screen:
    today, is_staff = request.today, request.actor.is_organiser
    items = rules.by_urgency(
        request.store.action_items.list_current(today - CLOSED_ITEMS_SHOWN_FOR)
    )
    items = [item for item in items if is_staff or item.state is not State.CANCELLED]
    milestones = [item for item in items if item.is_milestone]
    standing = [item for item in milestones if item.state is not State.CANCELLED]
    others = [item for item in items if not item.is_milestone]
    build_table = partial(views.item_table, today=today)
    if is_staff:
        participants = list_participants(request)
        build_table = partial(views.editable_table, today=today, participants=participants)
    new = Button(Text("roadmap-new"), callbacks.NewRoadmapItem())
    from_template = list(filter(rules.is_from_template, standing))
    template_label = Text("roadmap-redate" if from_template else "roadmap-template")
    template = Button(template_label, callbacks.ApplyTemplate())
    return screen(
        Heading(Text("menu-roadmap")),
        views.progress_facts(standing, today) if standing else Text("roadmap-empty"),
        gantt_chart(standing, today) if standing else None,
        replace(build_table(milestones), caption=Text("roadmap-milestones")),
        replace(build_table(others), caption=Text("roadmap-action-items")),
        buttons=[
            new if is_staff else None,
            template if is_staff and all(item.is_open for item in from_template) else None,
            menu_button(),
        ],
        source=callbacks.ShowRoadmap(),
    )


@routes.page(
    callbacks.ShowProgress,
    permission=Permission.READ,
    path="/roadmap/progress",
    dashboard=("menu-roadmap", 40),
)
def show_progress(request: Request) -> Screen:
    """Summarise the road map for the dashboard."""
    milestones = request.store.action_items.list_milestones()
    if not milestones:
        raise Refusal("roadmap-empty")
    coming = [item for item in milestones if item.is_open][:MAX_NEXT_MILESTONES]
    table = views.item_table(coming, request.today)
    return screen(
        Heading(Text("menu-roadmap")),
        views.progress_facts(milestones, request.today),
        replace(table, columns=table.columns[: table.main_columns]),
        buttons=[Button(Text("roadmap-all"), callbacks.ShowRoadmap()), menu_button()],
        source=callbacks.ShowProgress(),
    )


def _list_from_template(request: Request) -> list[ActionItem]:
    """Raise Refusal once one of them is done: their dates are no longer an estimate."""
    items = list(filter(rules.is_from_template, request.store.action_items.list_milestones()))
    if not all(item.is_open for item in items):
        raise Refusal("roadmap-has-template")
    return items


def _initial_template_answers(request: Request) -> Answers:
    return {HIDDEN_KEY: " ".join(forms.TEMPLATE_OWNERS)} if _list_from_template(request) else {}


@routes.form(
    callbacks.ApplyTemplate,
    forms.TEMPLATE_FORM,
    refresh=show_roadmap,
    initial=_initial_template_answers,
)
def submit_template(request: Request, answers: Answers) -> Screen:
    """Add the template's milestones or, if they are there, count their dates from another day."""
    if items := _list_from_template(request):
        services.redate_template(request, items, answers)
    else:
        services.apply_template(request, answers)
    milestones = request.store.action_items.list_milestones()
    past = sum(rules.is_from_template(item) and item.is_backdated for item in milestones)
    return show_roadmap(request).prepend(Text.of("roadmap-template-applied", past=past))


@routes.form(
    callbacks.NewRoadmapItem,
    forms.ITEM_FORM,
    refresh=show_roadmap,
    initial=lambda _request: {HIDDEN_KEY: forms.DONE_ON},
)
def submit_item(request: Request, answers: Answers) -> Screen:
    return services.create(request, forms.from_answers(request, answers))


@routes.button(callbacks.SetOwner, refresh=show_roadmap)
def set_owner(request: Request, action_item: ActionItem, option: int) -> Screen:
    if option and option not in list_participants(request):
        raise Refusal("button-expired")
    answers = {forms.ASSIGNEE: "organisation", forms.ORGANISATION: str(option)}
    editing.edit_record(request, action_item, answers if option else {forms.ASSIGNEE: "staff"})
    return show_roadmap(request).prepend(Text("record-saved"))


@routes.button(callbacks.SetDue, refresh=show_roadmap)
def set_due(request: Request, action_item: ActionItem, day: callbacks.Day) -> Screen:
    question = forms.DUE_QUESTION
    due = question.parse(as_typed(question, day), ParseContext({}, request.local_now))
    editing.edit_record(request, action_item, {forms.DUE: due})
    return show_roadmap(request).prepend(Text("record-saved"))


# One item


@routes.page(
    callbacks.ShowActionItem,
    permission=Permission.SEE_MEETINGS,
    path="/action-items/{}",
    allows_email_link=True,
)
def show_action_item(request: Request, action_item: ActionItem) -> Screen:
    item, repository, is_staff = action_item, request.store.action_items, request.actor.is_organiser
    own_ids = {organisation.id for organisation in request.list_own_organisations()}
    reports = [
        report
        for report in repository.list_reports(item.id)
        if request.has_permission(Permission.READ)
        and policies.may_read_report(request, item, report, own_ids)
    ]
    decision = repository.find_citation(item.decision_id) if item.decision_id else None
    facts: dict[str, Value] = {
        "action-state": views.status(item, request.today),
        "action-who": views.assignee_text(item),
        "label-action_due": item.due,
        "label-action_done_on": item.done_on,
        "action-decision": Text.of(
            "decision-number", number=str(decision.number), on=decision.decided_on
        )
        if decision
        else None,
        "label-action_phase": views.phase_text(item),
        "label-action_result": item.result,
    }
    buttons = _report_buttons(request, item)
    if is_staff and item.published_on:
        buttons += views.state_buttons(item, Place.CARD)
    if decision:
        ballot = request.app.features.record_types["ballot"].show(decision.ballot_id)
        buttons.append(Button(Text("action-open-decision"), ballot))
    if item.project_id:
        project = request.app.features.record_types["project"].show(item.project_id)
        buttons.append(Button(Text("action-open-project"), project))
    return card(
        request,
        item,
        Facts(facts),
        None if item.published_on else Text("action-told-with-minutes"),
        _report_table(request, reports),
        buttons=buttons,
        has_progress=item.is_open and not (item.is_reported or item.is_backdated),
    )


def _report_buttons(request: Request, item: ActionItem) -> list[Button]:
    if not item.is_open or item.is_reported:
        return []
    owner_ids, button = news.list_owner_ids(request, item), views.report_button(item)
    if {*owner_ids} & {*request.list_acting_ids()}:
        action = request.app.features.action_item_buttons.get(item.code or "")
        return [action, button] if action else [button.as_primary()]
    if owner_ids and request.actor.is_organiser:
        entry = views.report_button(item, item.organisation_id or 0)
        return [replace(entry, label=Text("report-enter"))]
    return []


def _report_table(request: Request, reports: Sequence[Report]) -> Table[Report]:
    def to_row(report: Report) -> Row:
        details = (report.at.astimezone(request.app.zone).date(), views.report_excerpt(report))
        return Row(views.report_title(report), details, callbacks.ShowReport(report.id))

    return Table(reports, to_row, caption=Text("reports"), min_chat_rows=2)


def show_place(request: Request, action_item: ActionItem, place: Place) -> Screen:
    return show_roadmap(request) if place is Place.TABLE else show_action_item(request, action_item)


@routes.button(callbacks.SetDone, refresh=show_place)
def set_done(request: Request, action_item: ActionItem, enabled: int, place: Place) -> Screen:
    if not action_item.published_on:
        raise Refusal("button-expired")
    if enabled:
        services.mark_done(request, action_item)
    else:
        lifecycle.reopen(request, action_item)
    item = ACTION_ITEM.get(request, action_item.id)
    is_announced = item.state is State.DONE and item.is_milestone and not item.is_backdated
    receipt = Text("action-will-be-announced" if is_announced else "record-saved")
    is_late = item.done_on is not None and item.due < item.done_on
    hint = [Text.of("action-done-late", day=item.done_on)] if is_late else []
    return show_place(request, item, place).prepend(receipt, *hint)


# Reports


@routes.form(
    callbacks.NewReport,
    forms.REPORT_FORM,
    permission=Permission.REPRESENT,
    refresh=show_action_item,
    acting=Acting(among=services.list_reporting_ids),
)
def submit_report(
    request: Request, action_item: ActionItem, acting_for: ActingFor, answers: Answers
) -> Screen:
    files = tuple(answers[forms.REPORT_FILES].split())
    reply = Reply(answers[forms.REPORT_TEXT], files, request.now)
    report = services.add_report(request, action_item, acting_for, reply)
    shown = editing.created(request, REPORT, report.id)
    return shown.prepend(Text("report-to-confirm" if action_item.is_milestone else "report-saved"))


@routes.page(callbacks.ShowReport, permission=Permission.READ, path="/reports/{}")
def show_report(request: Request, report: Report) -> Screen:
    item = ACTION_ITEM.get(request, report.action_item_id)
    return card(
        request,
        report,
        Facts({"action-what": item.text, "report-at": report.at}),
        Text.of("as-is", text=Markup(report.html)) if report.html else None,
        Text("report-is-entered") if report.is_entered else None,
    )


def list_tasks(request: Request) -> list[Task]:
    """Return the staff's own items, and those that only they can close or give to another."""
    if not request.actor.is_organiser:
        return []
    tasks = []
    for item in request.store.action_items.list_open():
        button = Button(Text("record-open"), callbacks.ShowActionItem(item.id))
        is_own = item.is_for_staff and (
            item.person_id in {None, request.actor.id} or item.stage(request.today) is Stage.OVERDUE
        )
        is_forgotten = lifecycle.deadline(request, item) < request.now - OVERDUE_TASK_TTL
        if item.is_reported or item.is_backdated or item.has_owner_left or is_forgotten:
            unattended = "task-owner-left" if item.has_owner_left else "task-unattended"
            key = "task-reported" if item.is_reported else unattended
            tasks.append(Task(None, Text.of(key, text=item.text), button))
        elif is_own:
            text = Text.of("as-is", text=item.text)
            tasks.append(Task(lifecycle.deadline(request, item), text, button))
    return tasks


def export_roadmap(context: Context, language: Language) -> spreadsheet_writer.Table:
    translate = partial(context.app.renderer.translator.to_plain_text, language=language)
    rows = tuple(
        (
            item.text,
            item.due,
            translate(Text(f"action-stage-{item.stage(context.today)}")),
            translate(views.assignee_text(item)),
            translate(Text.of("as-is", text=views.phase_text(item))),
            item.done_on,
        )
        for item in context.store.action_items.list_milestones()
    )
    headers = tuple(translate(Text(key)) for key in (*views.COLUMNS, "label-action_done_on"))
    title = translate(Text("table-roadmap"))
    return spreadsheet_writer.Table(title, headers, rows, context.local_now)


FEATURE = routes.feature(
    ACTION_ITEM,
    REPORT,
    hooks=Feature(
        tasks=(list_tasks,),
        exports={"roadmap": export_roadmap},
    ),
)
