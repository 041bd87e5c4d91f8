"""Applies a record type's policy to the buttons that all types share."""

from __future__ import annotations

from typing import Any

from bot.framework.messages import MessageKind
from bot.framework.permissions import Permission
from bot.framework.policies import authorise
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Action, Record, Subject
from bot.framework.request import Context, Request
from bot.framework.screen import Screen
from bot.lib.refusal import Refusal, is_refused


def load(context: Context, subject: Subject) -> Any:  # noqa: ANN401 - any declared type
    """Return a record without authorising; raise Refusal if it is gone."""
    return type_of(context, subject).get(context, subject.id)


def check_may_read(request: Request, subject: Subject) -> None:
    """Raise Refusal unless the user may open the record's card."""
    card = type_of(request, subject).show(subject.id)
    authorise(request, request.app.routes[type(card)].permission, {subject.type: subject.id})


def check_may_receive(request: Request, kind: MessageKind, subject: Subject | None) -> None:
    """Raise Refusal unless the user may now be sent such a message; see `MessageKind.permission`.

    The subject's policy is applied if it covers that permission. For example, a message about
    minutes needs SEE_MEETINGS, which their policy narrows to the guests of that very meeting.
    """
    features = request.app.features
    if subject and subject.type in features.record_types and kind.permission is None:
        check_may_read(request, subject)
        return
    permission = kind.permission or Permission.READ
    objects = {}
    if subject and (policy := features.policies.get(subject.type)) and policy.covers(permission):
        objects[subject.type] = subject.id
    authorise(request, permission, objects)


def check_may_edit(request: Request, subject: Subject) -> None:
    authorise(request, type_of(request, subject).editing.permission, {subject.type: subject.id})


def check_may_remove(request: Request, subject: Subject) -> None:
    permission = type_of(request, subject).remove_permission
    authorise(request, permission, {subject.type: subject.id})


def may_edit(request: Request, record: Record) -> bool:
    return not is_refused(lambda: check_may_edit(request, Subject.of(record)))


def may_see_history(request: Request, record: Record) -> bool:
    """Return whether `check_may_see_history` lets the user through."""
    return not is_refused(lambda: check_may_see_history(request, Subject.of(record)))


def check_may_see_history(request: Request, subject: Subject) -> None:
    """Raise Refusal unless the user is an organiser, or its author who may still edit it."""
    type_of(request, subject)  # refuses an unknown type
    changes = request.store.changes
    is_deleted = changes.find(subject, Action.DELETED) is not None
    if not request.actor.is_organiser:
        creation = changes.find(subject, Action.CREATED)
        is_author = creation is not None and creation.author_id == request.actor.id
        if is_deleted or not is_author:
            raise Refusal("button-expired")
        check_may_edit(request, subject)
    if not is_deleted:
        check_may_read(request, subject)


def check_may_follow_up(request: Request, subject: Subject) -> None:
    """Raise Refusal unless the user is staff: the call list has telephone numbers."""
    authorise(request, Permission.MANAGE, {})
    check_may_read(request, subject)


def is_cancelled(context: Context, record: Record) -> bool:
    return context.store.changes.find(Subject.of(record), Action.CANCELLED) is not None


def show_card(request: Request, record: Record) -> Screen:
    """Return the card of a record or `Subject`; raise Refusal unless the user may read it."""
    subject = Subject.of(record)
    check_may_read(request, subject)
    callback = type_of(request, subject).show(subject.id)
    return request.app.routes[type(callback)].handler(request, callback)
