"""Saving and answering links, saving and leaving projects, and collecting needs."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, time

from bot.features.roadmap import lifecycle
from bot.features.roadmap.models import ActionItem
from bot.features.roadmap.services import mark_reported
from bot.framework.acting import ActingFor
from bot.framework.forms.draft import Answers
from bot.framework.forms.engine import QuestionNeededError
from bot.framework.messages import MessageKind
from bot.framework.permissions import Permission
from bot.framework.records import copies, editing, responses
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Action, Audience, Subject
from bot.framework.request import Context, Request
from bot.framework.screen import Text, lines
from bot.lib.refusal import Refusal
from bot.plugins.cooperation import forms, rules, views
from bot.plugins.cooperation.models import Link, LinkState, Need, Project, ProjectStage
from bot.plugins.cooperation.needs import split_needs
from bot.plugins.cooperation.repository import LinkRepository, ProjectRepository

CONFIRMATION_WORKING_DAYS = 10
CONFIRMATION_TIME = time(18)
LINK_QUOTA = 10
"""How often in a day a member may state or answer links between the same two organisations."""
PROJECT_QUOTA = 10
"""How often in a day a member may create a project or add participants to one."""
SURVEY_CODE = "link survey"
"""The code of the action item that asks everybody for their links."""

PARTICIPANT_LEFT = MessageKind("project participant left")
PROJECT_CREATED = MessageKind(
    "project created",
    permission=Permission.MANAGE,
    keeps_old_values=True,
    redraw=views.new_project_notice,
)


# Links


def add_link(request: Request, link: Link) -> int:
    """Store a link as the user states it, ask the other side to confirm it, and return its id."""
    link = rules.state_link(link, request.list_acting_ids(), is_staff=request.actor.is_organiser)
    link_id = request.store.use(LinkRepository).add(link)
    _ask_for_confirmation(request, replace(link, id=link_id))
    return link_id


def answer_survey(request: Request, link: Link) -> None:
    """Count a stated link as the answer of its author's side to any open survey."""
    own_side_ids = set(request.list_acting_ids()) & set(link.side_ids)
    if not own_side_ids:
        return
    surveys = [item for item in request.store.action_items.list_open() if item.code == SURVEY_CODE]
    for side in request.store.organisations.get_many(own_side_ids).values():
        for survey in surveys:
            mark_reported(request, survey, ActingFor(side.id, side.name, is_entered=False))


def _apply_edit(request: Request, old: Link, new: Link) -> Link:
    return rules.edit_link(old, new, request.list_acting_ids(), is_staff=request.actor.is_organiser)


def warn_of_link_edit(request: Request, old: Link, answers: Answers) -> list[Text]:
    """Say that a link which counts will stop counting until it is confirmed again."""
    try:
        edited = _apply_edit(request, old, forms.link_from_answers(answers, old.id))
    except (QuestionNeededError, Refusal):  # saving asks for the sides again
        return []
    if edited.is_agreed or not old.is_confirmed:
        return []
    if edited.asked_id is not None:
        name = request.store.organisations.get(edited.asked_id).name
        return [Text.of("link-edit-asks-again", name=name)]
    if old.asked_id is not None or old.is_confirmed_entry:
        return [Text("link-edit-becomes-entry")]
    return []


def save_link(request: Request, old: Link, answers: Answers) -> None:
    """Save an edited link, take its answer away, and ask for confirmation again.

    A side that was on the link before is sent the notice again here: the one that is asked or, if
    staff edit, both. A new side gets it from the framework, like any recipient that an edit adds.
    """
    new = _apply_edit(request, old, forms.link_from_answers(answers, old.id))
    request.store.use(LinkRepository).update(new)
    if (new.state, new.asked_id) != (old.state, old.asked_id):
        request.store.responses.delete_all(Subject.of(old))
        _ask_for_confirmation(request, new)
        if new.state is LinkState.PROPOSED and new.asked_id in old.side_ids:
            stored = type_of(request, new).get(request, new.id)  # with the names of its sides
            colleague_ids = copies.list_listed_ids(request, request.list_acting_ids())
            asked_ids = copies.list_listed_ids(request, new.answering_ids)
            copies.send_notice(request, stored, except_ids=colleague_ids - asked_ids)
    elif old.is_confirmed_entry and set(new.side_ids) == set(old.side_ids):
        copies.send_notice(request, type_of(request, new).get(request, new.id))


def _ask_for_confirmation(request: Request, link: Link) -> None:
    _use_link_quota(request, link)
    if link.state is LinkState.PROPOSED:
        day = request.app.calendar.add_working_days(request.today, CONFIRMATION_WORKING_DAYS)
        due_at = datetime.combine(day, CONFIRMATION_TIME, request.app.zone)
        responses.ask(request, link, link.answering_ids, due_at)


def _use_link_quota(request: Request, link: Link) -> None:
    key = f"{request.actor.id}:{min(link.side_ids)}:{max(link.side_ids)}"
    request.use_daily_quota("link", key, LINK_QUOTA)


def answer_link(request: Request, link: Link, acting_for: ActingFor, state: LinkState) -> Link:
    """Confirm or dispute a link, tell the other side, and return the link as stored.

    Raises:
        Refusal: If staff would replace the organisation's own answer.
    """
    if acting_for.is_entered and not rules.may_enter_answer(link):
        raise Refusal("link-answered-itself")
    organisation_id = acting_for.organisation_id
    answered = rules.answer_link(link, organisation_id, state, is_entered=acting_for.is_entered)
    if answered == link:
        return link
    _use_link_quota(request, link)
    request.store.use(LinkRepository).update(answered)
    request.audit(f"link {state}", link=link.id, organisation=organisation_id)
    responses.mark_answered(request, link, acting_for)
    copies.update_copies(request, answered)
    if state is not link.state:
        colleague_ids = [
            listing.person_id for listing in request.store.listings.list_for(organisation_id)
        ]
        copies.send_notice(request, answered, except_ids=colleague_ids)
    return answered


def list_answering_ids(_context: Context, link: Link) -> tuple[int, ...]:
    """Return the sides that may confirm or dispute a link; refuse if it has ended."""
    if link.state is LinkState.ENDED:
        raise Refusal("link-is-ended")
    return link.answering_ids


def link_audience(context: Context, link: Link) -> Audience:
    """Return who gets a link's notice: both sides, with buttons only for those who may answer."""
    other_side_person_ids = []
    contact_ids = []
    for side_id in link.side_ids:
        for listing in context.store.listings.list_for(side_id):
            if side_id not in link.answering_ids:
                other_side_person_ids.append(listing.person_id)
            elif listing.is_contact:
                contact_ids.append(listing.person_id)
    return Audience(link.answering_ids, person_ids=other_side_person_ids, informed_ids=contact_ids)


def end_link(request: Request, link: Link, _reason: str) -> None:
    request.store.use(LinkRepository).update(replace(link, state=LinkState.ENDED))


def end_doubled_links(context: Context, duplicate_id: int, survivor_id: int) -> None:
    """End the links that a merge has doubled; see `rules.plan_merge`."""
    repository = context.store.use(LinkRepository)
    links = repository.list_with(duplicate_id, survivor_id)
    for ended, kept in rules.plan_merge(links, duplicate_id, survivor_id):
        repository.update(replace(ended, state=LinkState.ENDED))
        responses.stop_asking(context, ended)
        context.redraw_cards(ended)
        if kept.is_active:  # it may have been planned until now
            repository.update(kept)
            context.redraw_cards(kept)


# Projects and needs


def add_project(request: Request, answers: Answers) -> int:
    request.use_daily_quota("project", str(request.actor.id), PROJECT_QUOTA)
    project = forms.project_from_answers(answers)
    if not request.actor.is_organiser:
        project = replace(project, priority=None)
    return request.store.use(ProjectRepository).add(project)


def tell_staff_of_project(request: Request, project: Project) -> None:
    """Tell the organisers of a new project, except its author and those who get its notice."""
    told_ids = copies.list_addressees(request, project).keys()
    request.notify_all(
        [each for each in request.store.organisers.list_all() if each.person_id not in told_ids],
        views.new_project_notice(request, project),
        kind=PROJECT_CREATED,
        about=project,
        exclude_id=request.actor.id,
    )


def _list_cancelled_by_edit(context: Context, old: Project, answers: Answers) -> list[ActionItem]:
    """Return the milestones that an edit cancels by closing the project.

    One that has been reported stays, for staff to mark as done.
    """
    if not old.is_open or answers[forms.STAGE] != ProjectStage.CLOSED:
        return []
    milestones = context.store.use(ProjectRepository).list_milestones(old.id)
    return [item for item in milestones if item.awaits_report]


def warn_of_project_edit(request: Request, old: Project, answers: Answers) -> list[Text]:
    milestones = _list_cancelled_by_edit(request, old, answers)
    if not milestones:
        return []
    titles = [Text.of("project-milestone-line", text=item.text) for item in milestones]
    return [Text.of("project-closing-cancels", milestones=lines(*titles))]


def save_project(request: Request, old: Project, answers: Answers) -> None:
    new = forms.project_from_answers(answers, old.id)
    if new.participants.keys() - old.participants.keys():
        request.use_daily_quota("project", str(request.actor.id), PROJECT_QUOTA)
    _update_project(request, old, new)
    reason = request.app.in_default_language(Text("project-closed-reason"))
    for milestone in _list_cancelled_by_edit(request, old, answers):
        editing.cancel_record(request, milestone, reason)


def _update_project(request: Request, old: Project, new: Project) -> None:
    """Store a project, and hand the open milestones of those who leave it to staff.

    An organisation that rejoins gets its milestones back.
    """
    projects = request.store.use(ProjectRepository)
    projects.update(new)
    joined_or_left_ids = old.member_ids ^ new.member_ids
    for item in projects.list_milestones(old.id):
        if item.is_open and item.organisation_id in joined_or_left_ids:
            has_left = item.organisation_id not in new.member_ids
            lifecycle.save(request, replace(item, has_owner_left_project=has_left))


def leave_project(request: Request, project: Project, acting_for: ActingFor) -> Project:
    """Take a participant off a project, tell the lead, and return the project as stored."""
    staying = dict(project.ticked)
    del staying[acting_for.organisation_id]
    changed = replace(project, ticked=staying)
    _update_project(request, project, changed)
    request.store.changes.add(
        Subject.of(project),
        Action.EDITED,
        request.actor.id,
        request.now,
        field=forms.PARTICIPANTS,
        old_value=", ".join(project.ticked.values()),
        new_value=", ".join(staying.values()),
    )
    entry_hash = request.audit(
        "project left", project=project.id, organisation=acting_for.organisation_id
    )
    copies.update_copies(request, changed)
    request.notify_all(
        request.store.copies.list_addressees(Audience([project.lead_id])),
        views.leaving_notice(project, acting_for.name),
        kind=PARTICIPANT_LEFT,
        key=entry_hash,
        about=project,
        exclude_id=request.actor.id,
    )
    return changed


def list_needs(context: Context) -> list[Need]:
    """Return the needs on the participants' cards, then those of the open projects they lead."""
    participants = context.store.organisations.list_participants()
    needs = []
    for participant in participants:
        for text in split_needs(participant.details.needs):
            needs.append(Need(text, participant.id, participant.name))
    participant_ids = {participant.id for participant in participants}
    for project in context.store.use(ProjectRepository).list_all():
        if project.is_open and project.lead_id in participant_ids:
            for text in split_needs(project.needs):
                needs.append(Need(text, project.lead_id, project.lead_name, project))
    return needs
