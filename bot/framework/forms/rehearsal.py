"""Finds out what a form would send, so that its review can quote the recipient's real card.

The form's own submit handler runs inside a savepoint, its messages are collected instead of being
queued, and all is rolled back. So a review cannot differ from what is sent (product rule 10).
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from itertools import chain

from bot.framework.confirmation import start_watches
from bot.framework.feature import FormRoute
from bot.framework.forms import engine
from bot.framework.forms.draft import Draft
from bot.framework.policies import form_object_ids
from bot.framework.records.copies import UPDATE_POSTS_JOB
from bot.framework.rendering import Viewport
from bot.framework.request import JobContext, Notification, Request
from bot.framework.rollback import rolled_back
from bot.framework.screen import ButtonKind, Screen, Text
from bot.lib.refusal import Refusal

_QUOTATION_TAG = re.compile(r"(\n?)</?blockquote[^>]*>(\n?)")


@dataclass(frozen=True)
class Rehearsal:
    """A submitted form, before it is rolled back."""

    request: Request
    """Its store has all that the form has saved."""
    reply: Screen
    """What the submit handler returned. Its `source` names the record that it created."""
    notifications: Sequence[Notification]
    """The messages to people that would have been queued, in order."""


CardChooser = Callable[[Rehearsal], Sequence[Screen]]
"""Returns the cards that a review quotes. It may build them from the records just saved."""


@dataclass(frozen=True)
class QuotedCard:
    """A message as its recipient will see it in a chat, in the language of the review."""

    html: str
    """Its text. Folds and quotations are plain paragraphs, since Telegram nests none."""
    answers: Sequence[str]
    """The labels of the buttons that answer it."""
    recipients: Text | None = None
    """Who gets it, for a card of `every_notice`. Otherwise the review words its audience."""


@dataclass(frozen=True)
class Outgoing:
    """What a review says that its form will send."""

    cards: Sequence[QuotedCard] = ()
    group_posts: Sequence[Text] = ()
    """One phrase that names all the connected groups that get a new post; none if none does."""
    consequences: Sequence[Text] = ()
    """The warnings of `Feature.watches`, if `rehearse` was asked for them."""


def list_notices(rehearsal: Rehearsal) -> list[Screen]:
    """Return the message of each recipient."""
    return [notification.screen for notification in rehearsal.notifications]


def commonest_notice(rehearsal: Rehearsal) -> list[Screen]:
    """Return the message that most people get; [] if nobody gets one. The usual `CardChooser`."""
    screens = list_notices(rehearsal)
    counts = Counter(id(screen) for screen in screens)
    screens.sort(key=lambda screen: counts[id(screen)], reverse=True)
    return screens[:1]


def every_notice(rehearsal: Rehearsal) -> list[Screen]:
    """Return each of the messages once, for a form that tells different people different things.

    The review says under each who gets it.
    """
    screens = {id(each.screen): each.screen for each in rehearsal.notifications}
    return list(screens.values())


def describe_recipients(request: Request, notifications: Sequence[Notification]) -> Text:
    """Say how many people get a message, and when. Staff are told the name of a single one.

    A member is not: she may know a person only by the address that she has listed.
    """
    first = notifications[0]
    delayed = int(first.rehearsed_at != request.now)
    name = request.store.people.get(first.recipient.person_id).name
    if name and len(notifications) == 1 and request.actor.is_organiser:
        return Text.of("record-goes-to", name=name, delayed=delayed)
    return Text.of("record-goes", count=len(notifications), delayed=delayed)


def rehearse(
    request: Request,
    route: FormRoute,
    draft: Draft,
    choose: CardChooser,
    *,
    is_silent: bool = False,
    is_watched: bool = False,
) -> Outgoing:
    """Return the cards and group posts of a complete draft, and change nothing.

    There are none if submitting would be refused or ask another question, which the user learns
    on pressing the button, or if the request may only read.

    With `is_watched`, the same run also gives what `rehearse_consequences` would.
    """
    if request.store.sql.read_only:
        return Outgoing()
    notifications: list[Notification] = []
    collecting = replace(request, rehearsed=notifications, receipt_ids=[])
    submission = engine.to_submission(route.form, draft, is_silent=is_silent)
    watches = start_watches(collecting, form_object_ids(route, draft.subject)) if is_watched else []
    consequences: list[Text] = []

    def submit() -> Screen:
        reply = route.submit(collecting, submission)
        for list_consequences in watches:
            consequences.extend(list_consequences())
        return reply

    send = partial(_run_with_jobs, collecting, route.sending_jobs, submit)
    groups = {chat.id: chat.title for chat in request.store.group_chats.list_all()}
    try:
        with rolled_back(collecting):
            # Posts come last, since the form's own jobs may schedule them.
            reply = _run_with_jobs(collecting, [UPDATE_POSTS_JOB], send)
            personal = [each for each in notifications if each.recipient.person_id not in groups]
            screens = choose(Rehearsal(collecting, reply, personal))
            cards = []
            for screen in screens:
                card = render_card(collecting, screen)
                if choose is every_notice:
                    copies = [each for each in personal if each.screen is screen]
                    card = replace(card, recipients=describe_recipients(collecting, copies))
                cards.append(card)
    except (Refusal, engine.QuestionNeededError):
        return Outgoing(consequences=consequences)
    told_ids = {each.recipient.person_id for each in notifications if not each.replaces_message_id}
    names = [groups[chat_id] for chat_id in sorted(told_ids & groups.keys())]
    group_posts = []
    if names:
        group_posts.append(Text.of("review-group-post", names=", ".join(names), count=len(names)))
    return Outgoing(cards, group_posts, consequences)


def _run_with_jobs(request: Request, kinds: Sequence[str], send: Callable[[], Screen]) -> Screen:
    """Call `send`, then the jobs of these kinds that it schedules. Only inside `rolled_back`."""
    store = request.store
    for kind in kinds:  # those of other records must not run below
        store.jobs.cancel_all(kind, request.now)
    reply = send()
    for job in list(chain.from_iterable(map(store.jobs.list_waiting, kinds))):
        context = JobContext(
            job.due_at, store, request.app, job.key, job.due_at, rehearsed=request.rehearsed
        )
        request.app.features.jobs[job.kind].handler(context)
    return reply


def rehearse_consequences(request: Request, route: FormRoute, draft: Draft) -> list[Text]:
    """Return the warnings of `Feature.watches` for a complete draft, and change nothing."""
    if request.store.sql.read_only:
        return []
    collecting = replace(request, rehearsed=[], receipt_ids=[])
    watches = start_watches(collecting, form_object_ids(route, draft.subject))
    consequences: list[Text] = []
    if watches:
        with suppress(Refusal, engine.QuestionNeededError), rolled_back(collecting):
            route.submit(collecting, engine.to_submission(route.form, draft))
            for list_consequences in watches:
                consequences += list_consequences()
    return consequences


def render_card(request: Request, screen: Screen) -> QuotedCard:
    rendered = request.render_for_chat(screen, request.language, Viewport(is_notice=True))
    answers = []
    for button in chain.from_iterable(rendered.buttons):
        callback = request.app.renderer.codec.find(button.data)
        is_answer = callback is not None and request.app.routes[type(callback)].is_answer
        if is_answer or button.kind == ButtonKind.OPTION:  # a single answer may be blue
            answers.append(button.label)
    return QuotedCard(_QUOTATION_TAG.sub(r"\1\1\2\2", rendered.html).strip(), answers)
