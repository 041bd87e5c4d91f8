"""Sending and closing a poll, and keeping its notices up to date."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime

from bot.ballots import callbacks
from bot.ballots.opening.rules import build_roll
from bot.ballots.overview.rules import CLOSING_GRACE, Ballot, is_open_at
from bot.ballots.overview.services import list_open_ballots
from bot.ballots.polls import rules, views
from bot.ballots.polls.rules import Tally
from bot.meetings.attendance.quorum import meeting_quorum
from bot.meetings.overview.rules import group_seats_by_person
from bot.refusal import Refusal
from bot.ui.feature import id_from_key
from bot.ui.request import Context, JobContext, Notification, Recipient
from bot.ui.screen import Screen

CLOSING_JOB = "poll closing"
REFRESH_JOB = "poll refresh"
_MAX_NAMES_PER_OPTION = 100


def list_open_polls(context: Context) -> list[Ballot]:
    return [ballot for ballot in list_open_ballots(context, with_polls=True) if ballot.is_poll]


def list_asked_ids(context: Context) -> list[int]:
    """Return who would be asked now: all participants, observers included."""
    ids = [seat.organisation_id for seat in context.store.meetings.list_seats()]
    if not ids:
        raise Refusal("poll-nobody-to-ask")
    return ids


def list_own_ids(context: Context, person_id: int) -> set[int]:
    """Return the participants that a person answers for. As for an RSVP, no proxy is needed."""
    organisations = context.store.organisations.list_for_person(person_id)
    return {organisation.id for organisation in organisations if organisation.is_participant}


def get_quorum(context: Context, poll: Ballot) -> int:
    """Return how many voters a meeting would need; 0 unless the poll is on dates."""
    if not rules.option_dates(poll):
        return 0
    rule = context.store.cluster_settings.get_rules().terms.quorum
    return meeting_quorum(rule, context.store.ballots.count_voting_organisations())


def load_tallies(context: Context, poll: Ballot) -> list[Tally]:
    """Return a tally for each option, in their order."""
    ballots, tallies = context.store.ballots, []
    counts = ballots.count_poll_choices(poll.id)
    for option in poll.options:
        own = [each for each in counts if option in rules.chosen_options(poll, each.choice)]
        total, voters = sum(each.total for each in own), sum(each.voters for each in own)
        limit = min(total, _MAX_NAMES_PER_OPTION)
        names = ballots.list_poll_names(poll.id, [each.choice for each in own], limit)
        tallies.append(Tally(option, total, voters, names))
    return tallies


def build_card(context: Context, poll: Ballot, tallies: list[Tally], own_ids: set[int]) -> Screen:
    own = context.store.ballots.list_poll_answers(poll.id, own_ids)
    return views.card_screen(poll, tallies, own, quorum=get_quorum(context, poll), now=context.now)


def send(context: Context, poll: Ballot) -> None:
    """Open an unsent poll, without a number, and send it to everyone asked but its sender."""
    ballots, now = context.store.ballots, context.now
    ends = rules.default_end(poll, context.local_now)
    ballots.publish(poll.id, opens_at=now, closes_at=ends, now=now)
    poll, asked_ids = ballots.get(poll.id), list_asked_ids(context)
    ballots.mark_opened(poll, build_roll(poll, asked_ids))
    context.store.jobs.schedule(CLOSING_JOB, str(poll.id), ends + CLOSING_GRACE)
    context.audit("poll opened", ballot=poll.id)
    poll, answers = ballots.get(poll.id), ballots.list_poll_answers(poll.id, asked_ids)
    by_id = {answer.organisation_id: answer for answer in answers}
    tallies, quorum, notifications = load_tallies(context, poll), get_quorum(context, poll), []
    for person, seats in group_seats_by_person(ballots.list_voters(poll.id)).items():
        if person.person_id != context.actor_id:
            own = [by_id[seat.organisation_id] for seat in seats]
            notice = _to_notice(poll, views.card_screen(poll, tallies, own, quorum=quorum, now=now))
            notifications.append(Notification(person, notice, "poll opened", str(poll.id)))
    context.notify_each(notifications)


def _to_notice(poll: Ballot, card: Screen) -> Screen:
    return replace(card, live=callbacks.ShowPoll(poll.id))


def refresh_queued_notice(context: Context, person_id: int, key: str) -> Screen | bool:
    """Rebuild a notice with the answers given while it waited; False if the poll has closed."""
    poll = context.store.ballots.get(id_from_key(key))
    own_ids = list_own_ids(context, person_id)
    if not (own_ids and is_open_at(poll, context.now)):
        return False
    return _to_notice(poll, build_card(context, poll, load_tallies(context, poll), own_ids))


def schedule_refresh(context: Context, poll: Ballot) -> None:
    """Update all notices soon, at intervals that average one edit a second at any size."""
    due = (context.now.timestamp() // poll.eligible + 1) * poll.eligible
    context.store.jobs.schedule(REFRESH_JOB, str(poll.id), datetime.fromtimestamp(due, UTC))


def refresh_sent_notices(job: JobContext) -> None:
    job.refresh_live_cards(callbacks.ShowPoll(int(job.key)))


def close_at_deadline(job: JobContext) -> None:
    close(job, job.store.ballots.get(int(job.key)))


def close(context: Context, poll: Ballot) -> None:
    """Stop taking answers, once, and tell those asked and the staff. There is no verdict."""
    ballots = context.store.ballots
    if not ballots.close(poll.id, at=min(context.now, poll.closes_at or context.now)):
        return
    context.audit("poll closed", ballot=poll.id)
    context.refresh_live_cards(callbacks.ShowPoll(poll.id))
    tallies = load_tallies(context, poll)
    people: list[Recipient] = [*ballots.list_voters(poll.id), *context.store.organisers.list_all()]
    notice, key = views.closing_notice(poll, tallies), str(poll.id)
    context.notify_all(people, notice, kind="poll closed", key=key, exclude_id=context.actor_id)
