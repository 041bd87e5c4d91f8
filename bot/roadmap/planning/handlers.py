"""Handlers that add milestones, one at a time or from the template."""

from __future__ import annotations

from collections import Counter
from datetime import date

from bot.meetings.callbacks import MakeMilestone
from bot.people.directory.handlers import page_of_participants
from bot.people.organisations.rules import Organisation
from bot.refusal import Refusal
from bot.roadmap import callbacks
from bot.roadmap.milestones.handlers import record_event, set_reminder, show_card
from bot.roadmap.milestones.rules import Kind, Phase
from bot.roadmap.milestones.views import notice
from bot.roadmap.overview.rules import MOST
from bot.roadmap.overview.views import coming
from bot.roadmap.planning import rules, views
from bot.roadmap.planning.forms import ANCHOR, LONGEST_TITLE, MILESTONE, inn_in
from bot.roadmap.planning.rules import Part, Typical
from bot.ui.callbacks import Callback
from bot.ui.feature import Feature, FormRoute, Route, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, dated


def show_roadmap(request: Request, _asked: Callback | int) -> Screen:
    """Show the main roadmap screen with the planning buttons."""
    milestones = request.store.roadmap.list_all(many=MOST)
    return coming(milestones, today=request.today, may_plan=True)


def choose_owner(request: Request, callback: callbacks.NewMilestone) -> Screen:
    return views.choose_owner(page_of_participants(request, callback.page), page=callback.page)


def new_milestone(request: Request, callback: callbacks.NewFor) -> Screen:
    """Open the milestone form for the chosen organisation, offering a saved draft if any."""
    organisation = _owner(request, callback.organisation_id)
    known = request.store.drafts.find(request.actor.id, MILESTONE.name, organisation.id)
    p = organisation.particulars
    given = None if known else {"responsible": f"{p.short_name}, {p.inn}"}
    return open_form(request, MILESTONE, subject=organisation.id, given=given)


def from_assignment(request: Request, callback: MakeMilestone) -> Screen:
    """Open the milestone form prefilled with an action item's organisation, text and date."""
    duty = request.store.duties.get(callback.duty_id)
    if duty.organisation_id is None:
        raise Refusal("duties-of-everybody")
    p = _owner(request, duty.organisation_id).particulars
    known = {
        "responsible": f"{p.short_name}, {p.inn}",
        "milestone_title": duty.text[:LONGEST_TITLE],
        "milestone_due": max(duty.due, request.today).isoformat(),
    }
    return open_form(request, MILESTONE, subject=duty.organisation_id, answers=known)


def check_responsible(request: Request, _draft: Draft, typed: str) -> Screen | None:
    """Raise Refusal unless the answer ends in the ИНН of a confirmed organisation."""
    _by_inn(request, typed)
    return None


def check_needs(request: Request, _draft: Draft, typed: str) -> Screen | None:
    """Raise Refusal if the answer names a milestone that does not exist."""
    if typed:
        _needed(request, typed)
    return None


def submit_milestone(request: Request, draft: Draft) -> Screen:
    """Add a milestone, schedule its first reminder and notify the responsible organisation."""
    answers, roadmap = draft.answers, request.store.roadmap
    organisation = _by_inn(request, answers["responsible"])
    if roadmap.count(many=MOST) >= MOST:
        raise Refusal("roadmap-full", most=MOST)
    number = roadmap.add(
        Phase(answers["phase"]),
        date.fromisoformat(answers["milestone_due"]),
        organisation.id,
        title=answers["milestone_title"],
        yields=answers["yields"],
        offsets=rules.offsets(answers["offsets"]) if answers.get("offsets") else (),
        needs=_needed(request, answers.get("needs_done", "")),
    )
    milestone = roadmap.get(_added(request, number))
    about = request.audit("milestone added", milestone=milestone.id)
    name = organisation.particulars.short_name
    said = notice("milestone-assigned", milestone, name=name, due=dated(milestone.due))
    _tell(request, organisation.id, said, about)
    return show_card(request, milestone.id)


def take_template(request: Request, _callback: callbacks.TakeTemplate) -> Screen:
    """Ask for the assembly date; refuse if the roadmap template was already applied."""
    _check_no_template(request)
    return open_form(request, ANCHOR)


def submit_anchor(request: Request, draft: Draft) -> Screen:
    """Continue the template setup by asking for the first responsible organisation."""
    anchor = date.fromisoformat(draft.answers["text"]).toordinal()
    return pick(request, callbacks.Pick(anchor, 0, 0, 0))


def pick(request: Request, callback: callbacks.Pick) -> Screen:
    """Ask which organisation takes the next template role: host, centre, then authority."""
    _check_no_template(request)
    part = Part.CENTRE if callback.host else Part.HOST
    part = Part.AUTHORITY if callback.centre else part
    return views.pick(callback, part, page_of_participants(request, callback.page))


def propose(request: Request, callback: callbacks.Propose) -> Screen:
    """Show the dates and owners that the template would produce, without saving anything."""
    _check_no_template(request)
    return views.proposal(callback, _parts(request, callback), today=request.today)


def make(request: Request, callback: callbacks.Make) -> Screen:
    """Create the template's milestones and notify each responsible organisation once.

    Milestones whose due date has passed are created as done.
    """
    _check_no_template(request)
    anchor, owners = rules.anchor_of(callback.anchor), _parts(request, callback)
    ids: dict[str, int] = {}
    for typical in rules.TEMPLATE:
        needs = [ids[code] for code in typical.needs]
        number = _add(request, typical, owners[typical.part], anchor=anchor, needs=needs)
        ids[typical.code] = _added(request, number)
    about = request.audit("road map made", anchor=anchor.isoformat())
    shares = Counter(owners[typical.part].id for typical in rules.TEMPLATE)
    for owner in {each.id: each for each in owners.values()}.values():
        _tell(request, owner.id, views.entrusted(owner, shares[owner.id]), about)
    said = show_roadmap(request, 0)
    return request.give_receipt(said, key=about)


def _add(
    request: Request, typical: Typical, owner: Organisation, *, anchor: date, needs: list[int]
) -> int | None:
    due = rules.due_date(typical, anchor)
    is_behind = rules.is_behind(typical, anchor, request.today)
    return request.store.roadmap.add(
        typical.phase,
        due,
        owner.id,
        code=typical.code,
        needs=needs,
        done_on=due if is_behind else None,
    )


def _added(request: Request, number: int | None) -> int:
    """Record the creation and schedule the first reminder; refuse if nothing was inserted."""
    if number is None:
        raise Refusal("roadmap-has-template")
    record_event(request, number, Kind.ADDED)
    set_reminder(request, number)
    return number


def _parts(
    request: Request, callback: callbacks.Propose | callbacks.Make
) -> dict[Part, Organisation]:
    return {
        Part.HOST: _owner(request, callback.host),
        Part.CENTRE: _owner(request, callback.centre),
        Part.AUTHORITY: _owner(request, callback.authority),
    }


def _check_no_template(request: Request) -> None:
    if any(m.code for m in request.store.roadmap.list_all(many=MOST)):
        raise Refusal("roadmap-has-template")


def _needed(request: Request, typed: str) -> list[int]:
    wanted = rules.numbers(typed) if typed else []
    found = {m.id for m in request.store.roadmap.list_of(wanted)}
    missing = next((number for number in wanted if number not in found), None)
    if missing is not None:
        raise Refusal("roadmap-number-unknown", number=missing)
    return wanted


def _by_inn(request: Request, typed: str) -> Organisation:
    return _confirmed(request.store.organisations.find_by_inn(inn_in(typed)))


def _owner(request: Request, organisation_id: int) -> Organisation:
    return _confirmed(request.store.organisations.find(organisation_id))


def _confirmed(organisation: Organisation | None) -> Organisation:
    if organisation is None or not organisation.is_confirmed:
        raise Refusal("roadmap-not-a-participant")
    return organisation


def _tell(request: Request, organisation_id: int, said: Screen, about: str) -> None:
    """Notify the representatives; someone who represents two owners gets both notices."""
    about = f"{organisation_id}:{about}"
    request.notify_representatives(
        organisation_id, said, kind="milestone entrusted", key=about, exclude_id=request.actor.id
    )


FEATURE = Feature(
    routes=(
        Route(callbacks.NewMilestone, choose_owner, Permission.KEEP_ROADMAP),
        Route(callbacks.NewFor, new_milestone, Permission.KEEP_ROADMAP, refresh=show_roadmap),
        Route(MakeMilestone, from_assignment, Permission.KEEP_ROADMAP, refresh=show_roadmap),
        Route(callbacks.TakeTemplate, take_template, Permission.KEEP_ROADMAP, refresh=show_roadmap),
        Route(callbacks.Pick, pick, Permission.KEEP_ROADMAP, refresh=show_roadmap),
        Route(callbacks.Propose, propose, Permission.KEEP_ROADMAP, refresh=show_roadmap),
        Route(callbacks.Make, make, Permission.KEEP_ROADMAP, refresh=show_roadmap),
    ),
    forms=(
        FormRoute(
            MILESTONE,
            Permission.KEEP_ROADMAP,
            submit_milestone,
            show_roadmap,
            checks={"responsible": check_responsible, "needs_done": check_needs},
        ),
        FormRoute(ANCHOR, Permission.KEEP_ROADMAP, submit_anchor, show_roadmap),
    ),
    before_send={"milestone entrusted": always_send},
)
