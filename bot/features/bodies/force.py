"""Saving the force of a body's decisions, and carrying a change of it to a meeting (rule 2)."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly.models import Body, LegalForce, Meeting
from bot.features.assembly.operations.cards import redraw_business
from bot.features.bodies import services
from bot.features.bodies.callbacks import ApplyForce
from bot.features.bodies.force_question import FORCE, FORCE_LABELS, apply_answer
from bot.framework.dates import local_day
from bot.framework.forms.draft import Answers
from bot.framework.request import Context, Request
from bot.framework.screen import Block, Button, Callout, Text
from bot.lib.refusal import Refusal


def save_answer(context: Context, body_id: int, answers: Answers) -> None:
    body = context.store.bodies.get(body_id)
    chosen = apply_answer(body, answers)
    if chosen != body:
        services.save(context, body, chosen)


def is_asked_in_hall(request: Request, meeting: Meeting) -> bool:
    """Return whether the form of a ballot at this meeting asks the force."""
    body = request.store.bodies.get(meeting.body_id)
    if body.has_chosen_force or body.cancel_reason or not request.actor.is_organiser:
        return False
    return request.store.minutes.find_last_signed(meeting.id) is None


def save_hall_answer(request: Request, meeting: Meeting, answers: Answers) -> None:
    """Save the first choice, also for this meeting if it began with a force that nobody chose.

    Its opened ballots keep their own.
    """
    if not (answers.get(FORCE) and is_asked_in_hall(request, meeting)):
        return
    save_answer(request, meeting.body_id, answers)
    if meeting.legal_force:
        chosen = LegalForce(answers[FORCE])
        request.store.meetings.save_roll_state(replace(meeting, legal_force=chosen))


def may_reach(context: Context, body: Body, meeting: Meeting) -> bool:
    """Return whether a meeting has unsigned typed resolutions that a change has not reached."""
    if meeting.legal_force in {None, body.terms.legal_force} or meeting.is_remote_or_cancelled:
        return False
    if context.store.minutes.find_last_signed(meeting.id):
        return False
    return any(item.decided for item in context.store.agenda.list_for(meeting.id))


def offer_to_apply(context: Context, body: Body, meetings: Sequence[Meeting]) -> list[Block]:
    """Offer to carry a change of the force to each meeting that it may still reach."""
    offers: list[Block] = []
    for meeting in meetings:
        if meeting.legal_force and may_reach(context, body, meeting):
            force = FORCE_LABELS[meeting.legal_force]
            title = Text.of("body-force-not-applied", title=meeting.title)
            text = Text.of("body-force-earlier", force=force)
            label = Text.of("body-force-apply", day=local_day(context, meeting.held_at))
            apply = Button(label, ApplyForce(meeting.id))
            offers.append(Callout("warning", title, text=text, buttons=[apply]))
    return offers


def apply_to(context: Context, body: Body, meeting: Meeting) -> None:
    """Give a meeting its body's present force. Opened ballots keep their own."""
    if not may_reach(context, body, meeting):
        raise Refusal("body-force-cannot-apply")
    context.store.meetings.save_roll_state(replace(meeting, legal_force=body.terms.legal_force))
    redraw_business(context, meeting.id)
