"""Saving, answering and closing a poll.

Its notice, reminders and call list come from `bot.framework.records`.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace

from bot.features.polls import rules, tally, views, wording
from bot.features.polls.callbacks import REPLACE, TICK, UNTICK
from bot.features.polls.models import NONE_SUITS, DroppedAnswer, Poll, PollAnswer, Withheld
from bot.framework.acting import ActingFor
from bot.framework.messages import MessageKind
from bot.framework.records import copies, responses
from bot.framework.records.filing import Reply
from bot.framework.records.models import Audience, Response, Subject
from bot.framework.request import Context, JobContext, Request
from bot.framework.screen import Screen, Text
from bot.lib.refusal import Refusal

CLOSING_JOB = "close poll"
REDRAW_JOB = "redraw closed poll"
MEMBERS_JOB = "update poll members"


def _is_still_closed(context: Context, _person_id: int, subject: Subject) -> bool:
    poll = context.store.polls.find(subject.id)
    return bool(poll and not poll.cancel_reason and not poll.is_open(context.now))


def _redraw_closing(request: Request, poll: Poll) -> Screen | None:
    if poll.cancel_reason or poll.is_open(request.now):
        return None
    return views.closing_notice(request, poll, is_for_staff=request.actor.is_organiser)


CLOSED = MessageKind(
    "poll closed", before_send=_is_still_closed, is_bulk=True, redraw=_redraw_closing
)


def audience(context: Context, poll: Poll) -> Audience:
    return Audience(context.store.polls.list_asked_ids(poll.id))


def is_closed(context: Context, poll_id: int) -> bool:
    poll = context.store.polls.find(poll_id)
    return poll is None or not poll.is_open(context.now)


def is_answered(context: Context, poll: Poll) -> bool:
    return rules.count_answered(context.store.polls.list_answers(poll.id)) > 0


def list_member_ids(context: Context, body_id: int) -> list[int]:
    """Return whom a poll of this body asks; in the general assembly, observers too."""
    return context.store.bodies.list_member_ids(body_id)


def warn_of_no_totals(context: Context, poll: Poll) -> list[Text]:
    """Warn if an anonymous poll asks so few people that it can have no totals."""
    if not poll.is_anonymous:
        return []
    staff_ids = set(context.store.organisers.list_ids())
    listings = context.store.listings.list_by_organisation()
    people_by_organisation = []
    for member_id in list_member_ids(context, poll.body_id):
        person_ids = {listing.person_id for listing in listings.get(member_id, ())}
        people_by_organisation.append(person_ids - staff_ids)
    if rules.can_have_totals(people_by_organisation):
        return []
    return [Text("poll-can-have-no-totals")]


def warn_of_late_deadline(context: Context, poll: Poll) -> list[Text]:
    """Warn if a poll on dates is still open when its first date comes."""
    first = rules.find_first_start(poll.titles, context.local_now)
    if poll.is_on_dates and first and first < poll.closes_at:
        return [Text.of("poll-closes-too-late", day=first.date(), at=poll.closes_at)]
    return []


def add(context: Context, poll: Poll) -> int:
    poll = replace(poll, id=context.store.polls.add(poll))
    save(context, poll, poll)
    return poll.id


def save(context: Context, old: Poll, poll: Poll) -> None:
    """Store a poll, which is open again if its deadline has moved into the future.

    An open one asks its body's present members, and again those whose answer the edit removed.
    Such an answer returns with its option, unless the organisation has answered since.
    """
    repository = context.store.polls
    is_open = poll.is_open(context.now)
    old_answers = repository.load_answers_by_id(poll.id)
    old_responses = {
        response.organisation_id: response for response in responses.list_for(context, poll)
    }
    asked = list(old_answers.values())
    if is_open:
        asked = _match_to_members(context, poll, old_answers)
    asked_ids = [answer.organisation_id for answer in asked]
    answers = [
        _carry_over(context, old, poll, answer, old_responses.get(answer.organisation_id))
        for answer in asked
    ]
    repository.update(poll)
    repository.replace_answers(poll.id, answers)

    answered_ids = {answer.organisation_id for answer in answers if answer.keys}
    context.store.responses.clear(Subject.of(poll), {*old_answers, *asked_ids} - answered_ids)
    if is_open:
        responses.ask(context, poll, asked_ids, poll.closes_at)
        context.store.jobs.schedule(CLOSING_JOB, str(poll.id), poll.closes_at, is_automatic=True)
    else:
        responses.stop_asking(context, poll)
    if is_open and not old.is_open(context.now):
        copies.resend_expired_notices(context, poll)
    if poll != old:
        copies.schedule_posts(context, poll)


def _match_to_members(
    context: Context, poll: Poll, answers: Mapping[int, PollAnswer]
) -> list[PollAnswer]:
    """Return an answer for each present member of the poll's body. A newcomer's is empty."""
    matched = []
    for member in context.store.bodies.list_members(poll.body_id):
        empty = PollAnswer(member.organisation_id, member.name, frozenset())
        matched.append(replace(answers.get(member.organisation_id, empty), has_vote=member.votes))
    return matched


def _carry_over(
    context: Context, old: Poll, poll: Poll, answer: PollAnswer, response: Response | None
) -> PollAnswer:
    """Return an organisation's answer under the edited options.

    Marks that the edit removes are remembered in `dropped`. Marks that an earlier edit removed come
    back with their options, and the organisation then counts as having answered again.
    """
    keys = rules.surviving_marks(old, poll, answer.keys)
    dropped = answer.dropped
    if dropped:
        keys |= rules.restored_marks(poll, dropped)
        if keys and not answer.keys:
            _restore_response(context, poll, answer.organisation_id, dropped)
        if dropped.marked and len(keys) >= len(dropped.marked):  # all its marks are back
            dropped = None
        return replace(answer, keys=keys, dropped=dropped)

    # "None suits" is about every date, so any edit affects it.
    is_affected = keys != answer.keys or NONE_SUITS in keys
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
    context.store.responses.mark_answered(
        Subject.of(poll),
        organisation_id,
        dropped.answered_by,
        dropped.answered_at,
        is_entered=dropped.is_entered,
    )


def schedule_member_updates(context: Context) -> None:
    for poll_id in context.store.polls.list_open_ids(context.now):
        context.store.jobs.schedule(MEMBERS_JOB, str(poll_id), context.now)


def update_members(job: JobContext) -> None:
    """Send an open poll to its body's new members, and stop asking and counting those who left.

    A closed poll keeps the members that it had, so its numbers never follow the register.
    """
    repository = job.store.polls
    poll = repository.find(int(job.key))
    if poll is None or not poll.is_open(job.now):
        return
    old_answers = repository.load_answers_by_id(poll.id)
    answers = _match_to_members(job, poll, old_answers)
    member_ids = [answer.organisation_id for answer in answers]
    repository.replace_answers(poll.id, answers)
    job.store.responses.clear(Subject.of(poll), old_answers.keys() ^ set(member_ids))
    responses.update_asked(job, poll, member_ids, poll.closes_at)
    copies.schedule_posts(job, poll)
    look_again_at = copies.catch_up(job, poll)
    if look_again_at:
        job.store.jobs.schedule(MEMBERS_JOB, job.key, look_again_at)


def delete(request: Request, poll: Poll) -> None:
    request.store.polls.delete(poll.id)


def cancel(request: Request, poll: Poll, reason: str) -> None:
    request.store.polls.update(replace(poll, cancel_reason=reason))


def list_own_answers(
    request: Request, poll: Poll, answers: Collection[PollAnswer]
) -> list[PollAnswer]:
    """Return the answers of the user's organisations, as far as the user may see them.

    They are in the order of "For which organisation?", so that the numbers agree.
    """
    by_id = {answer.organisation_id: answer for answer in answers}
    own_ids = [own.id for own in request.list_own_organisations() if own.id in by_id]
    return [as_shown(request, poll, by_id[own_id]) for own_id in own_ids]


def as_shown(request: Request, poll: Poll, answer: PollAnswer) -> PollAnswer:
    is_by_link = request.actor.link_subject is not None
    return rules.as_shown_to(poll, answer, request.actor.id, is_by_link=is_by_link)


def list_answerable(request: Request, poll: Poll, answers: Collection[PollAnswer]) -> set[int]:
    """Return for whom the user may answer now.

    Staff never replace an organisation's own answer, and enter none in an anonymous poll.
    """
    if not poll.is_open(request.now):
        return set()
    asked_ids = {answer.organisation_id for answer in answers}
    own_ids = set(request.list_own_ids())
    if poll.is_anonymous or not request.actor.is_organiser:
        return own_ids & asked_ids
    self_answered_ids = set()
    for response in responses.list_for(request, poll):
        if response.answered_at and not response.is_entered:
            self_answered_ids.add(response.organisation_id)
    return (own_ids & asked_ids) | (asked_ids - self_answered_ids)


def answer(
    request: Request,
    poll: Poll,
    acting_for: ActingFor,
    key: int,
    effect: int,
    *,
    is_filed: bool = False,
) -> None:
    """Mark or unmark an option. An organisation with no mark left is awaited again.

    The organisation is told what staff entered for it, unless the poll takes several options and
    staff tick them one by one. An answer that `is_filed` from the inbox is always told.

    Raises:
        Refusal: If the option is gone, or staff would replace the organisation's own answer.
            See also `_marks_to_build_on`.
    """
    answers = request.store.polls.load_answers_by_id(poll.id)
    organisation_id = acting_for.organisation_id
    if organisation_id not in list_answerable(request, poll, answers.values()):
        raise Refusal("poll-own-answer-stands", name=acting_for.name)
    old_marks = _marks_to_build_on(request, poll, answers[organisation_id], effect)
    marks = rules.updated_marks(poll, old_marks, key, is_ticked=effect != UNTICK)
    request.store.polls.save_marks(poll.id, organisation_id, marks)
    if marks:
        is_complete = is_filed or not rules.takes_several(poll)
        if is_complete and marks != old_marks:
            request.store.responses.clear_entered(Subject.of(poll), organisation_id)
        text = wording.marks_text(poll, marks) if is_complete else None
        responses.mark_answered(request, poll, acting_for, text)
    elif acting_for.is_entered:
        responses.undo_entry(request, poll, organisation_id)
    else:
        request.store.responses.clear(Subject.of(poll), [organisation_id])
        request.redraw_answers(poll, [organisation_id])
    copies.schedule_posts(request, poll)


def _marks_to_build_on(
    request: Request, poll: Poll, present: PollAnswer, effect: int
) -> frozenset[int]:
    """Return the marks that a press changes: none, if it replaces a colleague's anonymous answer.

    Raises:
        Refusal: If the button did not say that there is such an answer. Also if an emailed link
            unticks: the poll would await an answer again only if that was the one mark.
    """
    withheld = as_shown(request, poll, present).withheld
    if withheld is Withheld.GIVEN_BY_ANOTHER:
        if effect != REPLACE:
            raise Refusal("poll-answered-meanwhile")
        return frozenset()
    if withheld is Withheld.EMAILED_LINK and effect == UNTICK:
        raise Refusal("press-outdated")
    return present.keys


def list_filing_options(context: Context, poll: Poll) -> Mapping[int, Text]:
    if poll.is_anonymous or not poll.is_open(context.now):
        return {}
    return wording.answer_labels(poll)


def file_answer(
    request: Request, poll: Poll, acting_for: ActingFor, reply: Reply, key: int
) -> None:
    """Enter a reply from the inbox as the organisation's answer.

    Where several options can be marked, the earlier marks stay.
    """
    responses.make_way_for_reply(request, poll, acting_for, reply.sent_at)
    answer(request, poll, acting_for, key, TICK, is_filed=True)


def list_marks(context: Context, poll: Poll, organisation_id: int) -> list[int]:
    answer = context.store.polls.load_answers_by_id(poll.id).get(organisation_id)
    return list(answer.keys) if answer else []


def restore_marks(request: Request, poll: Poll, earlier: Response, keys: Collection[int]) -> None:
    marks = frozenset(keys).intersection(rules.list_keys(poll))
    request.store.polls.save_marks(poll.id, earlier.organisation_id, marks)
    copies.schedule_posts(request, poll)


def end(context: Context, poll: Poll) -> Poll:
    """Stop taking answers and reminding, settle whether there are totals, and return the poll."""
    store = context.store
    poll = replace(poll, closes_at=min(poll.closes_at, context.now))
    store.polls.update(poll)
    store.polls.settle_totals(poll.id, has_totals=tally.has_enough_respondents(context, poll))
    responses.stop_asking(context, poll)
    store.jobs.cancel(CLOSING_JOB, str(poll.id), context.now)
    context.audit("poll closed", poll=poll.id)
    context.redraw_cards(poll)
    _await_next_date(context, poll)
    copies.schedule_posts(context, poll)
    return poll


def note_meeting(context: Context, poll: Poll, meeting_id: int) -> None:
    """Let a poll lead to the meeting that was called from it, and end it if it is open.

    The invitation stands in for the notice of its result.
    """
    context.store.polls.save_meeting(poll.id, meeting_id)
    context.redraw_cards(poll)
    if poll.is_open(context.now):
        end(context, poll)


def _await_next_date(context: Context, poll: Poll) -> None:
    marks = rules.count_marks(context.store.polls.list_answers(poll.id))
    if starts := rules.future_starts(poll, marks, context.local_now):
        context.store.jobs.schedule(REDRAW_JOB, str(poll.id), min(starts.values()))


def drop_past_date(job: JobContext) -> None:
    """Redraw the staff's cards, which offer to call a meeting on a date that has now come."""
    if poll := job.store.polls.find(int(job.key)):
        job.store.cards.mark_stale_for_people(
            Subject.of(poll), job.store.organisers.list_ids(), job.now
        )
        _await_next_date(job, poll)


def close(context: Context, poll: Poll) -> None:
    """End a poll, and tell those who were asked and the staff. There is no verdict."""
    store = context.store
    poll = end(context, poll)
    staff_ids = store.organisers.list_ids()
    recipients = store.copies.list_addressees(
        replace(audience(context, poll), person_ids=staff_ids)
    )
    for is_staff in (False, True):
        context.notify_all(
            [person for person in recipients if (person.person_id in staff_ids) == is_staff],
            views.closing_notice(context, poll, is_for_staff=is_staff),
            kind=CLOSED,
            key=context.app.new_ref(),
            about=poll,
            exclude_id=context.actor_id,
            expires_at=rules.result_useful_until(poll, context.local_now),
        )
