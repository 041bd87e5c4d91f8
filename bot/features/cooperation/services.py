"""Saving and answering links, saving and leaving projects, and collecting needs."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, time

from bot.features.cooperation import forms, rules, views
from bot.features.cooperation.models import Link, LinkState, Need, Project
from bot.features.people.models import Organisation
from bot.features.people.organisations.rules import split_needs
from bot.features.roadmap import lifecycle
from bot.features.roadmap.services import mark_reported
from bot.framework.acting import ActingFor
from bot.framework.forms.engine import Answers
from bot.framework.messages import MessageKind
from bot.framework.records import copies, responses
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Action, Audience, Subject
from bot.framework.request import Context, Request
from bot.lib.refusal import Refusal

CONFIRMATION_WORKING_DAYS = 10
CONFIRMATION_TIME = time(18)
LINK_QUOTA = 10
"""How often in a day a member may state or answer links between the same two organisations."""
PROJECT_QUOTA = 10
"""How often in a day a member may create a project or add participants to one."""
SURVEY_CODE = "link survey"
"""The code of the action item that asks everybody for their links."""

PARTICIPANT_LEFT = MessageKind("project participant left")


def list_participants(context: Context) -> list[Organisation]:
    return [each for each in context.store.organisations.list_all() if each.is_participant]


# Links


def add_link(request: Request, link: Link) -> int:
    link = rules.state_link(link, request.list_acting_ids(), is_staff=request.actor.is_organiser)
    link_id = request.store.links.add(link)
    _ask_for_confirmation(request, replace(link, id=link_id))
    return link_id


def answer_survey(request: Request, link: Link) -> None:
    """Count a stated link as the answer of its author's side to any open survey."""
    own_ids = {*request.list_acting_ids()} & {*link.side_ids}
    surveys = [each for each in request.store.action_items.list_open() if each.code == SURVEY_CODE]
    for own in request.store.organisations.get_many(own_ids).values():
        for survey in surveys:
            mark_reported(request, survey, ActingFor(own.id, own.name, is_entered=False))


def save_link(request: Request, old: Link, answers: Answers) -> None:
    """A side that must confirm it anew gets the notice again, as a new side does from the edit."""
    new, own_ids = forms.link_from_answers(answers, old.id), request.list_acting_ids()
    new = rules.edit_link(old, new, own_ids, is_staff=request.actor.is_organiser)
    request.store.links.update(new)
    if (new.state, new.asked_id) != (old.state, old.asked_id):
        request.store.responses.delete_all(Subject.of(old))
        _ask_for_confirmation(request, new)
        if new.state is LinkState.PROPOSED and new.asked_id in old.side_ids:
            stored = type_of(request, new).get(request, new.id)  # with the names of its sides
            copies.send_notice(request, stored, except_ids=copies.list_guest_ids(request, stored))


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
    own_id = acting_for.organisation_id
    answered = replace(link, state=state, asked_id=own_id, is_entered=acting_for.is_entered)
    if answered == link or (state is link.state and link.asked_id is None):
        return link
    _use_link_quota(request, link)
    request.store.links.update(answered)
    request.audit(f"link {state}", link=link.id, organisation=own_id)
    responses.mark_answered(request, link, acting_for)
    copies.update_copies(request, answered)
    if state is not link.state:
        colleague_ids = [each.person_id for each in request.store.listings.list_for(own_id)]
        copies.send_notice(request, answered, except_ids=colleague_ids)
    return answered


def list_answering_ids(_context: Context, link: Link) -> tuple[int, ...]:
    """Return the sides that may confirm or dispute a link; refuse if it has ended."""
    if link.state is LinkState.ENDED:
        raise Refusal("link-is-ended")
    return link.answering_ids


def link_audience(context: Context, link: Link) -> Audience:
    """Both sides get the notice, and only those who may answer get its buttons."""
    people = [each for side in link.side_ids for each in context.store.listings.list_for(side)]
    return Audience(
        link.answering_ids,
        person_ids=[
            each.person_id for each in people if each.organisation_id not in link.answering_ids
        ],
        informed_ids=[
            each.person_id
            for each in people
            if each.is_contact and each.organisation_id in link.answering_ids
        ],
    )


def end_link(request: Request, link: Link, _reason: str) -> None:
    request.store.links.update(replace(link, state=LinkState.ENDED))


def end_doubled_links(context: Context, organisation_id: int) -> None:
    """Of the links that a merge has made equal, keep one: confirmed and active, if any is."""
    own = [link for link in context.store.links.list_current() if organisation_id in link.side_ids]
    own.sort(key=lambda link: (not link.is_confirmed, not link.is_active, link.is_entered))
    for index, link in enumerate(own):
        if rules.find_duplicate(link, own[:index]):
            context.store.links.update(replace(link, state=LinkState.ENDED))
            responses.stop_asking(context, link)


# Projects and needs


def add_project(request: Request, answers: Answers) -> int:
    request.use_daily_quota("project", str(request.actor.id), PROJECT_QUOTA)
    project = forms.project_from_answers(answers)
    is_staff = request.actor.is_organiser
    return request.store.projects.add(project if is_staff else replace(project, priority=None))


def save_project(request: Request, old: Project, answers: Answers) -> None:
    new = forms.project_from_answers(answers, old.id)
    if new.participants.keys() - old.participants.keys():
        request.use_daily_quota("project", str(request.actor.id), PROJECT_QUOTA)
    _update_project(request, old, new)


def _update_project(request: Request, old: Project, new: Project) -> None:
    """The milestones of those who leave go to staff, and come back with them."""
    request.store.projects.update(new)
    for item in request.store.action_items.list_for_project(old.id):
        if item.is_open and item.organisation_id in old.member_ids ^ new.member_ids:
            has_left = item.organisation_id not in new.member_ids
            lifecycle.save(request, replace(item, has_owner_left_project=has_left))


def leave_project(request: Request, project: Project, acting_for: ActingFor) -> Project:
    """Take a participant off a project, tell the lead, and return the project as stored."""
    staying = {k: v for k, v in project.ticked.items() if k != acting_for.organisation_id}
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
    key = request.audit("project left", project=project.id, organisation=acting_for.organisation_id)
    copies.update_copies(request, changed)
    request.notify_all(
        request.store.copies.list_addressees(Audience([project.lead_id])),
        views.leaving_notice(project, acting_for.name),
        kind=PARTICIPANT_LEFT,
        key=key,
        about=project,
        exclude_id=request.actor.id,
        not_before=request.app.calendar.next_sending_time(request.now),
    )
    return changed


def list_needs(context: Context) -> list[Need]:
    """Return the needs on the participants' cards, then those of the open projects they lead."""
    participants = list_participants(context)
    participant_ids = {each.id for each in participants}
    of_cards = [
        Need(text, each.id, each.name)
        for each in participants
        for text in split_needs(each.details.needs)
    ]
    return of_cards + [
        Need(text, project.lead_id, project.lead_name, project)
        for project in context.store.projects.list_all()
        if project.is_open and project.lead_id in participant_ids
        for text in split_needs(project.needs)
    ]
