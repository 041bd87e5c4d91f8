"""Saving, answering and closing a poll. Its notice, reminders and call list are the platform's."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime

from bot.features.assembly import callbacks
from bot.features.assembly.polls import rules, views
from bot.features.assembly.polls.models import NONE_SUITS, DroppedAnswer, Poll, PollAnswer
from bot.framework.acting import ActingFor
from bot.framework.messages import MessageKind
from bot.framework.records import copies, responses
from bot.framework.records.filing import Reply
from bot.framework.records.models import Audience, Response, Subject
from bot.framework.request import Context, Request
from bot.framework.screen import Text
from bot.lib.refusal import Refusal

CLOSING_JOB = "close poll"
REFRESH_JOB = "refresh poll"
MIN_REFRESH_SECONDS = 3


def _is_still_closed(context: Context, _person_id: int, subject: Subject) -> bool:
    poll = context.store.polls.find(subject.id)
    return bool(poll and not poll.cancel_reason and not poll.is_open(context.now))


CLOSED = MessageKind("poll closed", before_send=_is_still_closed, is_bulk=True)


def audience(context: Context, poll: Poll) -> Audience:
    return Audience(
        [answer.organisation_id for answer in context.store.polls.list_answers(poll.id)]
    )


def is_answered(context: Context, poll: Poll) -> bool:
    return any(answer.keys for answer in context.store.polls.list_answers(poll.id))


def list_member_ids(context: Context, body_id: int) -> list[int]:
    """Return whom a poll of this body asks; in the general assembly, observers too."""
    return [member.organisation_id for member in context.store.bodies.list_members(body_id)]


def add(context: Context, poll: Poll) -> int:
    poll = replace(poll, id=context.store.polls.add(poll))
    save(context, poll, poll)
    return poll.id


def save(context: Context, old: Poll, poll: Poll) -> None:
    """Store a poll, which is open again if its deadline has moved into the future.

    An open one asks its body's present members, and again those whose answer the edit removed.
    Such an answer returns with its option, unless the organisation has answered since.
    """
    repository, is_open = context.store.polls, poll.is_open(context.now)
    old_answers = {each.organisation_id: each for each in repository.list_answers(poll.id)}
    given = {each.organisation_id: each for each in responses.list_for(context, poll)}
    asked_ids = list_member_ids(context, poll.body_id) if is_open else list(old_answers)
    answers = {
        id_: _carry_over(context, old, poll, old_answers[id_], given.get(id_))
        if id_ in old_answers
        else PollAnswer(id_, "", frozenset())
        for id_ in asked_ids
    }
    repository.update(poll)
    repository.replace_answers(poll.id, answers.values())
    answered_ids = {id_ for id_, each in answers.items() if each.keys}
    context.store.responses.clear(Subject.of(poll), {*old_answers, *answers} - answered_ids)
    if is_open:
        responses.ask(context, poll, asked_ids, poll.closes_at)
        context.store.jobs.schedule(CLOSING_JOB, str(poll.id), poll.closes_at)
    else:
        responses.stop_asking(context, poll)
    if poll != old:
        _schedule_refresh(context, poll, len(asked_ids))


def _carry_over(
    context: Context, old: Poll, poll: Poll, answer: PollAnswer, response: Response | None
) -> PollAnswer:
    """Return an answer under the edited options. One that returns counts as given again."""
    keys, dropped = rules.surviving_marks(old, poll, answer.keys), answer.dropped
    if dropped:
        keys |= rules.restored_marks(poll, dropped)
        if keys and not answer.keys:
            _restore_response(context, poll, answer.organisation_id, dropped)
        is_whole = dropped.marked and len(keys) >= len(dropped.marked)
        return replace(answer, keys=keys, dropped=None if is_whole else dropped)
    is_affected = keys != answer.keys or NONE_SUITS in keys  # that one is about every date
    if is_affected and response and response.answered_at and response.answered_by:
        titles = rules.folded_titles(old)
        dropped = DroppedAnswer(
            offered=[*titles.values()],
            marked=[title for key, title in titles.items() if key in answer.keys],
            answered_by=response.answered_by,
            answered_at=response.answered_at,
            is_entered=response.is_entered,
        )
    return replace(answer, keys=keys, dropped=dropped)


def _restore_response(
    context: Context, poll: Poll, organisation_id: int, dropped: DroppedAnswer
) -> None:
    repository, subject = context.store.responses, Subject.of(poll)
    repository.add_all(subject, [organisation_id], poll.closes_at)  # a closed poll awaits nobody
    repository.mark_answered(
        subject,
        organisation_id,
        dropped.answered_by,
        dropped.answered_at,
        is_entered=dropped.is_entered,
    )


def delete(request: Request, poll: Poll) -> None:
    request.store.polls.delete(poll.id)


def cancel(request: Request, poll: Poll, reason: str) -> None:
    request.store.polls.update(replace(poll, cancel_reason=reason))


def list_answerable(request: Request, poll: Poll, answers: Sequence[PollAnswer]) -> set[int]:
    """Return for whom the user may answer now. Staff never replace an organisation's own answer."""
    if not poll.is_open(request.now):
        return set()
    asked_ids = {answer.organisation_id for answer in answers}
    ids = {organisation.id for organisation in request.list_own_organisations()}
    if request.actor.is_organiser:
        given = (each for each in responses.list_for(request, poll) if each.answered_at)
        ids |= asked_ids - {each.organisation_id for each in given if not each.is_entered}
    return ids & asked_ids


def answer(
    request: Request,
    poll: Poll,
    acting_for: ActingFor,
    key: int,
    *,
    is_ticked: bool,
    is_filed: bool = False,
) -> None:
    """Mark or unmark an option. An organisation with no mark left is awaited again.

    It is told what staff entered, except for several options that they tick one by one.

    Raises:
        Refusal: If the option is gone, or staff would replace the organisation's own answer.
    """
    answers, organisation_id = request.store.polls.list_answers(poll.id), acting_for.organisation_id
    if organisation_id not in list_answerable(request, poll, answers):
        raise Refusal("poll-own-answer-stands", name=acting_for.name)
    old = next(each.keys for each in answers if each.organisation_id == organisation_id)
    marks = rules.updated_marks(poll, old, key, is_ticked=is_ticked)
    request.store.polls.save_marks(poll.id, organisation_id, marks)
    if marks:
        is_whole = is_filed or not rules.takes_several(poll)
        if is_whole and marks != old:
            request.store.responses.clear_entered(Subject.of(poll), organisation_id)
        text = views.marks_text(poll, marks) if is_whole else None
        responses.mark_answered(request, poll, acting_for, text)
    elif acting_for.is_entered:
        responses.undo_entry(request, poll, organisation_id)
    else:
        request.store.responses.clear(Subject.of(poll), [organisation_id])
    _schedule_refresh(request, poll, len(answers))


def list_filing_options(context: Context, poll: Poll) -> Mapping[int, Text]:
    return views.answer_labels(poll) if poll.is_open(context.now) else {}


def file_answer(
    request: Request, poll: Poll, acting_for: ActingFor, reply: Reply, key: int
) -> None:
    """Where several options can be marked, the earlier marks stay."""
    responses.make_way_for_reply(request, poll, acting_for, reply.sent_at)
    answer(request, poll, acting_for, key, is_ticked=True, is_filed=True)


def list_marks(context: Context, poll: Poll, organisation_id: int) -> list[int]:
    answers = context.store.polls.list_answers(poll.id)
    return [key for each in answers if each.organisation_id == organisation_id for key in each.keys]


def restore_marks(request: Request, poll: Poll, earlier: Response, keys: Collection[int]) -> None:
    marks = frozenset(keys).intersection(rules.list_keys(poll))
    request.store.polls.save_marks(poll.id, earlier.organisation_id, marks)
    _schedule_refresh(request, poll, len(request.store.polls.list_answers(poll.id)))


def _schedule_refresh(context: Context, poll: Poll, asked_count: int) -> None:
    """Update all notices soon, at intervals that average one edit a second at any size."""
    copies.schedule_posts(context, poll)
    interval = max(asked_count, MIN_REFRESH_SECONDS)
    due = (context.now.timestamp() // interval + 1) * interval
    context.store.jobs.schedule(REFRESH_JOB, str(poll.id), datetime.fromtimestamp(due, UTC))


def close(context: Context, poll: Poll) -> None:
    """Stop taking answers, and tell those who were asked and the staff. There is no verdict."""
    store, poll = context.store, replace(poll, closes_at=min(poll.closes_at, context.now))
    context.store.polls.update(poll)
    responses.stop_asking(context, poll)
    store.jobs.cancel(CLOSING_JOB, str(poll.id), context.now)
    context.audit("poll closed", poll=poll.id)
    context.refresh_live_cards(callbacks.ShowPoll(poll.id))
    copies.schedule_posts(context, poll)
    recipients = replace(audience(context, poll), person_ids=store.organisers.list_ids())
    context.notify_all(
        store.copies.list_addressees(recipients),
        views.closing_notice(poll, context.store.polls.list_answers(poll.id)),
        kind=CLOSED,
        key=context.app.new_ref(),
        about=poll,
        exclude_id=context.actor_id,
        not_before=context.app.calendar.next_sending_time(context.now),
    )
