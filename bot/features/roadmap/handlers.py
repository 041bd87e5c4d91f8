"""The record types and the routes of the road map, action items and reports."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import timedelta
from functools import partial

from bot.features.home.views import menu_button
from bot.features.people.callbacks import DownloadExport
from bot.features.roadmap import (
    callbacks,
    forms,
    gantt,
    lifecycle,
    news,
    notices,
    overview,
    pasted_plan,
    policies,
    repeals,
    rules,
    services,
    staff_tasks,
    template,
    typed_text,
    views,
)
from bot.features.roadmap.callbacks import Place
from bot.features.roadmap.cards import item_card, reached_card
from bot.features.roadmap.coming import build_overview
from bot.features.roadmap.labels import STAGE_LABELS
from bot.features.roadmap.lateness import stage_on_paper
from bot.features.roadmap.models import ActionItem, ActionItemStage, Milestone, Report, State
from bot.framework.acting import Acting, ActingFor
from bot.framework.confirmation import Confirmation
from bot.framework.dates import local_day, short_day
from bot.framework.feature import CommandPlace, Feature, MenuSection, merge_features
from bot.framework.forms.draft import Answers, Control, Draft, FormState
from bot.framework.forms.fields import as_typed
from bot.framework.forms.question_types import ParseContext
from bot.framework.forms.questions import list_participants
from bot.framework.forms.rehearsal import commonest_notice
from bot.framework.forms.reviews import Review
from bot.framework.forms.services import open_form_with_defaults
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
    Searching,
)
from bot.framework.records.filing import Filing, Reply
from bot.framework.records.models import Audience, Change
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Block,
    Button,
    Callout,
    ChatOnly,
    Figures,
    Folded,
    Heading,
    Icon,
    Marker,
    Markup,
    Meta,
    NotInChat,
    Row,
    Screen,
    Table,
    Text,
    by_channel,
    lines,
    screen,
)
from bot.lib.refusal import Refusal
from bot.lib.reports import spreadsheet_writer

CLOSED_ITEMS_SHOWN_FOR = timedelta(days=60)
"""How long after its due date a closed item stays on the road map.

After that, its meeting and the search lead to it. A milestone that is done always stays.
"""


def _list_editable(request: Request, item: ActionItem) -> Collection[str]:
    """Return the keys of the questions that the user may answer. Only staff can set a phase."""
    keys = set(forms.to_answers(item))
    if not request.actor.is_organiser:
        keys.discard(forms.PHASE)
    return keys


def _amend_correction(
    _context: Context, item: ActionItem, _changes: Sequence[Change], message: Screen
) -> Screen:
    """Add the date by which the corrected item is due."""
    return message.append(Text.of("action-corrected-due", due=item.due))


def _audience(context: Context, item: ActionItem) -> Audience:
    return Audience(news.list_asked_ids(context, item))


def _show_parent(item: ActionItem) -> callbacks.ShowActionItems | callbacks.ShowRoadmap:
    if item.agenda_item_id and not item.is_milestone:
        return callbacks.ShowActionItems(item.agenda_item_id)
    return callbacks.ShowRoadmap()


ACTION_ITEM = RecordType[ActionItem](
    model=ActionItem,
    load=lambda context, item_id: context.store.action_items.find(item_id),
    policy=policies.ITEM_POLICY,
    title=lambda item: item.text,
    wording=lambda item: item.text,
    show=callbacks.ShowActionItem,
    show_list=callbacks.ShowRoadmap(),
    show_parent=_show_parent,
    editing=Editing(
        permission=Permission.RUN_MEETING,
        form=forms.EDITED_FORM,
        to_answers=forms.to_answers,
        editable=_list_editable,
        save=services.save_edit,
        move_key=forms.DUE,
    ),
    removal=Removal(
        delete=services.delete,
        kind=lambda item: "milestone" if item.is_milestone else "action_item",
        is_relied_on=services.is_relied_on,
        cancel=services.cancel,
        cancel_wording="plan",
    ),
    messages=Messages(
        audience=_audience,
        amend_correction=_amend_correction,
        news_job=news.JOB,
        offer_to_tell_more=services.offer_to_tell_everybody,
        tell_more=services.keep_telling_choice,
    ),
    responding=Responding(
        answered_label="reports",
        entry_button=views.entry_button,
        reminder_news="action-reminder-news",
        reminder_part=notices.reminder_part,
        has_own_reminders=lambda item: item.is_milestone,
        filing=Filing(services.list_filing_options, services.file_reply),
        has_turnout=False,
    ),
    searching=Searching(
        list_entries=lambda request: request.store.action_items.list_search_entries(),
        label="search-kind-action_item",
        position=60,
        icon=Icon.MILESTONE,
        capitalises_titles=True,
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
        to_answers=forms.report_to_answers,
        editable=services.list_editable_in_report,
        save=services.save_report,
    ),
    removal=Removal(delete=services.delete_report),
    files=lambda report: report.files.split(),
)

_EXPORT_COLUMNS = (
    Text("action-what"),
    Text("label-action_due"),
    Text("action-state"),
    Text("action-who"),
    Text("label-action_phase"),
    Text("label-action_done_on"),
)

routes = Routes(Permission.MANAGE, section=callbacks.ShowRoadmap, marker=Marker.MILESTONE)
routes.shortcut(callbacks.ShowMilestonesInProgress(), "shortcut-milestone", 5)
routes.tab(
    MenuSection.ROADMAP, callbacks.ShowRoadmap(), "menu-roadmap", 1, permission=Permission.READ
)
routes.job(
    news.JOB,
    lambda job: news.tell_changes(job, job.key),
    Text("failed-job-tell-action-items"),
    is_digest=True,
)
routes.job(news.REMIND_JOB, news.remind, Text("failed-job-tell-action-items"), is_digest=True)
routes.job(lifecycle.UPDATE_OWNERS_JOB, lifecycle.update_owners, Text("failed-job-update-owners"))


# The road map


@routes.page(
    callbacks.ShowRoadmap,
    permission=Permission.READ,
    path="/roadmap",
    command="roadmap",
    command_place=CommandPlace(23),
)
def show_roadmap(request: Request) -> Screen:
    is_staff = request.actor.is_organiser
    items = request.store.action_items.list_current(request.today - CLOSED_ITEMS_SHOWN_FOR)
    uncancelled = [item for item in items if item.state is not State.CANCELLED]
    milestones = [item for item in uncancelled if item.is_milestone]

    blocks: list[Block] = [
        Heading(Text("menu-roadmap"), summary=by_channel(elsewhere=Text("roadmap-summary")))
    ]
    if milestones:
        blocks.append(NotInChat(overview.figures(request, milestones)))
        blocks.append(ChatOnly(overview.progress_bar(milestones)))
    else:
        blocks.append(_empty_callout(is_staff=is_staff))

    buttons = []
    if is_staff:
        blocks.append(overview.timeline(request, items))
        buttons += _staff_buttons(milestones)
    else:
        blocks.append(overview.timeline(request, uncancelled))
    if milestones:
        buttons.append(Button(Text("gantt-open"), callbacks.ShowGantt(1)).in_row(1).chat_only())
    return screen(*blocks, buttons=[*buttons, menu_button()], source=callbacks.ShowRoadmap())


def _empty_callout(*, is_staff: bool) -> Callout:
    if not is_staff:
        return Callout("neutral", Text("roadmap-empty"), text=Text("roadmap-empty-for-members"))
    start = Button(Text("roadmap-template"), callbacks.ApplyTemplate()).as_primary()
    text = Text("roadmap-empty-for-staff")
    return Callout("neutral", Text("roadmap-empty"), text=text, buttons=[start])


def _staff_buttons(milestones: Sequence[Milestone]) -> list[Button]:
    """Return the buttons that add an item, apply the template or move its dates, and export."""
    label = by_channel(chat=Text("roadmap-add"), elsewhere=Text("roadmap-new"))
    add = Button(label, callbacks.NewRoadmapItem())
    if not milestones:
        return [add]
    buttons = [add.as_primary().in_row(1)]
    from_template = rules.filter_from_template(milestones)
    if not from_template:
        buttons.append(Button(Text("roadmap-template"), callbacks.ApplyTemplate()))
    elif rules.may_redate(from_template):
        buttons.append(Button(Text("roadmap-redate"), callbacks.ApplyTemplate()))
    buttons.append(Button(Text("roadmap-export"), DownloadExport("roadmap")).as_rare())
    return buttons


@routes.page(callbacks.ShowMilestonesInProgress, path="/roadmap/in-progress")
def show_milestones_in_progress(request: Request) -> Screen:
    """Ask which milestone is done: an open one, or something that was not planned.

    Those in progress come first, and then the others by date: any of them may be done early.
    """
    milestones = request.store.action_items.list_milestones()
    open_items = [item for item in milestones if item.is_open]
    open_items.sort(key=lambda item: not rules.is_under_way(item, milestones, request.today))

    def to_row(item: ActionItem) -> Row:
        stage = item.stage(request.today)
        if stage is ActionItemStage.SOON:  # its date tells them apart, and "in progress" does not
            stage = ActionItemStage.PLANNED
        return views.short_row(request, item, stage)

    return screen(
        Heading(Text("roadmap-which-done")),
        Table(open_items, to_row),
        buttons=[
            Button(Text("roadmap-something-else"), callbacks.NewReachedMilestone()),
            Button(Text("roadmap-whole"), callbacks.ShowRoadmap()),
            menu_button(),
        ],
        source=callbacks.ShowMilestonesInProgress(),
    )


@routes.page(callbacks.ShowGantt, permission=Permission.READ, path="/roadmap/chart/{}")
def show_gantt(request: Request, page: int) -> Screen:
    all_milestones = request.store.action_items.list_milestones()
    milestones = [milestone for milestone in all_milestones if milestone.published_on]
    if not milestones:
        raise Refusal("roadmap-empty")
    return gantt.chart_screen(request, milestones, page)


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
    link = Button(Text("record-open"), callbacks.ShowRoadmap())
    return screen(
        Heading(Text("menu-roadmap"), link=link),
        Figures([overview.progress_figure(milestones)]),
        buttons=[menu_button()],
        source=callbacks.ShowProgress(),
    )


def _list_from_template(request: Request) -> list[ActionItem]:
    """Return the milestones that were made from the template.

    Raises:
        Refusal: If their dates are no longer estimates.
    """
    milestones = request.store.action_items.list_milestones()
    items = rules.filter_from_template(milestones)
    if not rules.may_redate(items):
        raise Refusal("roadmap-has-template")
    return items


def _initial_template_answers(request: Request) -> Answers:
    """Hide the questions about owners if the form will only move the dates."""
    if _list_from_template(request):
        return FormState().hiding(*forms.TEMPLATE_OWNERS.values())
    return {}


def _review_template(request: Request, answers: Answers) -> Review:
    """List every step as it will be, since the quoted message has only one owner's."""
    if items := _list_from_template(request):
        question = Text("roadmap-redate-review")
        steps = template.describe_redating(request, items, answers)
    else:
        question = Text("roadmap-template-review")
        steps = template.describe_creation(request, answers)
    told = Text("roadmap-template-told")
    return Review(question, lines(*steps), cards=commonest_notice, under_answers=told)


@routes.form(
    callbacks.ApplyTemplate,
    forms.TEMPLATE_FORM,
    refresh=show_roadmap,
    initial=_initial_template_answers,
    preview=_review_template,
    sending_jobs=[news.JOB],
)
def submit_template(request: Request, answers: Answers) -> Screen:
    """Add the template's milestones or, if they are there, count their dates from another day."""
    if items := _list_from_template(request):
        template.redate(request, items, answers)
    else:
        template.create_milestones(request, answers)
    milestones = request.store.action_items.list_milestones()
    items = rules.filter_from_template(milestones)
    notes = []
    if len(items) < len(rules.TEMPLATE):
        notes.append(Text("roadmap-template-omitted"))
    if done_count := sum(not item.is_open for item in items):
        notes.append(Text.of("roadmap-template-done", count=done_count))
    roadmap = show_roadmap(request).append(ChatOnly(Folded(*notes)))
    return roadmap.prepend(Text("roadmap-template-applied"), NotInChat(*notes))


@routes.form(
    callbacks.NewRoadmapItem,
    forms.ITEM_FORM,
    refresh=show_roadmap,
    preview=services.review_item,
    is_reviewed_on_page=False,
    sending_jobs=[news.JOB],
)
def submit_item(request: Request, draft: Draft) -> Screen:
    answers = draft.answers
    if not forms.is_list(answers):
        item = forms.from_answers(request, answers)
        return services.create(request, replace(item, code=draft.control.preset or None))
    new_rows = pasted_plan.read_plan(request, answers[forms.TEXT]).new_rows
    services.create_all(request, [row.item for row in new_rows])
    return show_roadmap(request).prepend(Text.of("roadmap-rows-added", count=len(new_rows)))


@routes.button(callbacks.SetOwner, refresh=show_roadmap)
def set_owner(request: Request, action_item: ActionItem, option: int) -> Screen:
    if option:
        if option not in list_participants(request):
            raise Refusal("button-expired")
        answers = {
            forms.ASSIGNEE: forms.AssigneeKind.ORGANISATION.value,
            forms.ORGANISATION: str(option),
        }
    else:
        answers = {forms.ASSIGNEE: forms.AssigneeKind.STAFF.value}
    editing.edit_record(request, action_item, answers)
    return show_roadmap(request).prepend(Text("record-saved"))


@routes.button(callbacks.SetDue, refresh=show_roadmap)
def set_due(request: Request, action_item: ActionItem, day: callbacks.Day) -> Screen:
    """Change the date that an item's row shows: when it is due or, once it is done, when it was."""
    question = forms.DONE_ON_QUESTION if action_item.done_on else forms.DUE_QUESTION
    answer = question.parse(as_typed(question, day), ParseContext({}, request.local_now))
    editing.edit_record(request, action_item, {question.key: answer})
    return show_roadmap(request).prepend(Text("record-saved"))


# One item


@routes.page(
    callbacks.ShowActionItem,
    permission=Permission.SEE_MEETINGS,
    path="/action-items/{}",
    allows_email_link=True,
)
def show_action_item(request: Request, action_item: ActionItem) -> Screen:
    return item_card(request, action_item)


def show_place(request: Request, action_item: ActionItem, place: Place) -> Screen:
    """Return the screen that a button was on."""
    if place is Place.TABLE:
        return show_roadmap(request)
    return show_action_item(request, action_item)


def _confirm_reopening(
    _request: Request, action_item: ActionItem, enabled: int
) -> Confirmation | None:
    """Ask first if a milestone was reached with a result, which reopening deletes."""
    if enabled or not action_item.achieved_result:
        return None
    [reopen] = views.state_buttons(action_item, Place.CARD)
    heading = Heading(Text("action-reopen-sure"), summary=action_item.text)
    result = Text.of("news-result", result=action_item.achieved_result)
    return Confirmation([heading, Text.of("record-edit-drops", answers=result)], reopen.label)


@routes.button(callbacks.SetDone, refresh=show_place, confirm=_confirm_reopening)
def set_done(request: Request, action_item: ActionItem, enabled: int, place: Place) -> Screen:
    if not action_item.published_on:
        raise Refusal("button-expired")
    if not enabled:
        lifecycle.reopen(request, action_item)
    elif action_item.is_milestone:  # papers print its day, so she reviews it
        return open_form_with_defaults(request, forms.RESULT_FORM, action_item.id)
    else:
        lifecycle.close(request, action_item)
    item = ACTION_ITEM.get(request, action_item.id)
    return show_place(request, item, place).prepend(Text("record-saved"))


def prepare_result(request: Request, action_item: ActionItem) -> Answers:
    """Refuse a closed milestone; give the form its title and expected result, and propose a day.

    That is the day in the latest report, or else today. The review states it.
    """
    if not action_item.published_on:
        raise Refusal("button-expired")
    services.check_is_open(action_item)
    reports = request.store.action_items.list_reports(action_item.id)
    days = [report.done_on.isoformat() for report in reports if report.done_on]
    answers = {
        forms.TEXT: action_item.text,
        forms.REPORTED_DAY: max(days, default=""),
        forms.DONE_ON: max(days, default=request.today.isoformat()),
    }
    return FormState(answers, Control(preset=action_item.result or ""))


@routes.form(
    callbacks.MarkReached,
    forms.RESULT_FORM,
    refresh=show_action_item,
    initial=prepare_result,
    preview=services.review_result,
    submit_label=services.label_confirmation,
    sending_jobs=[news.JOB],
)
def submit_result(request: Request, action_item: ActionItem, answers: Answers) -> Screen:
    prepare_result(request, action_item)
    services.mark_reached(request, action_item, answers)
    return reached_card(request, action_item.id)


@routes.button(callbacks.KeepDone, refresh=show_action_item)
def keep_done(request: Request, action_item: ActionItem) -> Screen:
    """Let a milestone stay done, and no longer cite the decision that was repealed."""
    if not repeals.is_affected(request, action_item):
        raise Refusal("button-expired")
    item = lifecycle.save(request, replace(action_item, decision_id=None))
    request.audit("action_item kept done", action_item=item.id, decision=action_item.decision_id)
    return show_action_item(request, item).prepend(Text("record-saved"))


def _review_unplanned(request: Request, answers: Answers) -> Review:
    review = services.review_result(request, forms.to_unplanned(request, answers), answers)
    return replace(review, quoted_keys=(forms.TEXT, *review.quoted_keys))


@routes.form(
    callbacks.NewReachedMilestone,
    forms.REACHED_FORM,
    refresh=show_milestones_in_progress,
    preview=_review_unplanned,
    sending_jobs=[news.JOB],
)
def submit_unplanned(request: Request, answers: Answers) -> Screen:
    item = services.add(request, forms.to_unplanned(request, answers))
    editing.created(request, ACTION_ITEM, item.id)
    return submit_result(request, ACTION_ITEM.get(request, item.id), answers)


@routes.button(callbacks.TellNow, refresh=show_action_item)
def tell_now(request: Request, action_item: ActionItem) -> Screen:
    """Send a milestone's waiting news. An old button must not hurry that of another one."""
    if not news.find_telling_time(request, action_item):
        card = show_action_item(request, action_item).prepend(Text("action-no-news-waits"))
        return replace(card, is_refusal=True)
    news.tell_changes(request, news.choose_job_key(action_item))
    return show_action_item(request, action_item).prepend(Text("action-told"))


# Reports


def prepare_report(_request: Request, action_item: ActionItem) -> Answers:
    """Ask for the day only for a milestone: no paper prints that of an action item."""
    if not action_item.is_milestone:
        return FormState().hiding(forms.DONE_ON)
    if action_item.has_public_reports:
        return FormState(control=Control(preset=forms.PUBLIC_REPORT))
    return {}


@routes.form(
    callbacks.NewReport,
    forms.REPORT_FORM,
    permission=Permission.REPRESENT,
    refresh=show_action_item,
    initial=prepare_report,
    acting=Acting(among=services.list_reporting_ids),
)
def submit_report(
    request: Request, action_item: ActionItem, acting_for: ActingFor, draft: Draft
) -> Screen:
    answers = draft.answers
    files = tuple(answers[forms.REPORT_FILES].split())
    reply = Reply(answers[forms.REPORT_TEXT], files, request.now)
    # The item may have become a milestone since the form opened, so go by what the form said.
    is_public = draft.control.preset == forms.PUBLIC_REPORT
    report = services.add_report(
        request, action_item, acting_for, reply, forms.read_done_on(answers), is_public=is_public
    )
    awaits_staff = action_item.is_milestone and not request.actor.is_organiser
    receipt = Text("report-to-confirm") if awaits_staff else Text("report-saved")
    return editing.created(request, REPORT, report.id).prepend(receipt)


@routes.page(callbacks.ShowReport, permission=Permission.READ, path="/reports/{}")
def show_report(request: Request, report: Report) -> Screen:
    item = ACTION_ITEM.get(request, report.action_item_id)
    day = short_day(request, local_day(request, report.at))
    meta = [Meta(Icon.MILESTONE, item.text), Meta(Icon.CALENDAR, day)]
    if report.done_on:
        done = Text.of("action-done-on", day=short_day(request, report.done_on))
        meta.append(Meta(Icon.CLOCK, done))
    if report.is_entered:
        meta.append(Meta(Icon.INFO, Text("report-is-entered")))
    text = None
    if report.html:
        text = Text.of("as-is", text=Markup(report.html))
    return card(request, report, text, heading=Heading(views.report_title(report), meta=meta))


def export_roadmap(context: Context, language: Language) -> spreadsheet_writer.Table:
    """Return the spreadsheet of the milestones."""
    translate = partial(context.app.renderer.translator.to_plain_text, language=language)
    rows = []
    for item in context.store.action_items.list_milestones():
        stated = stage_on_paper(item, context.today)
        stage = translate(STAGE_LABELS[stated]) if stated else ""
        assignee = translate(views.assignee_text(item))
        phase = translate(Text.of("as-is", text=views.phase_text(item)))
        rows.append((item.text, item.due, stage, assignee, phase, item.done_on))
    headers = tuple(map(translate, _EXPORT_COLUMNS))
    title = translate(Text("table-roadmap"))
    return spreadsheet_writer.Table(title, headers, tuple(rows), context.local_now)


_OWN_FEATURE = routes.feature(
    ACTION_ITEM,
    REPORT,
    hooks=Feature(
        on_members_changed=(lifecycle.schedule_owner_update,),
        tasks=(staff_tasks.list_tasks, repeals.list_tasks),
        overviews=(build_overview,),
        exports={"roadmap": export_roadmap},
    ),
)
FEATURE = merge_features([_OWN_FEATURE, typed_text.FEATURE])
