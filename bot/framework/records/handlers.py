"""The routes and jobs that all record types share."""

from __future__ import annotations

from collections.abc import Callable
from typing import TypeVar

from bot.framework.feature import ANY_RECORD, Feature
from bot.framework.permissions import Permission
from bot.framework.records import (
    access,
    call_list,
    callbacks,
    copies,
    copy_as_text,
    editing,
    files,
    history,
    newcomers,
    reminders,
    response_tasks,
)
from bot.framework.records.models import Subject
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Text
from bot.framework.stamps import list_wordings

T = TypeVar("T")

routes = Routes(Permission.USE_OWN_DATA)
"""The shared routes. Each one's `authorise` applies the policy of the record's type."""

_AnyCallback = callbacks.RecordCallback | callbacks.GetStoredFile | callbacks.GetGeneratedFile


def _on_subject(function: Callable[[Request, Subject], T]) -> Callable[..., T]:
    """Adapt a function that takes a `Subject` to a route, which gives it a callback."""

    def call(request: Request, callback: _AnyCallback) -> T:
        return function(request, callback.subject)

    return call


def _check_may_erase(request: Request, subject: Subject) -> None:
    access.check_may_see_history(request, subject)
    access.check_may_edit(request, subject)


def _list_wording(request: Request, subject: Subject) -> list[object]:
    return list_wordings(request, {subject.type: subject.id})


_show_card = _on_subject(access.show_card)
_may_read = _on_subject(access.check_may_read)
_may_follow_up = _on_subject(access.check_may_follow_up)

# The handlers live in modules that `routing` itself imports, so they cannot carry decorators.

# Editing and history
routes.button(
    callbacks.EditRecord,
    only_opens=True,
    refresh=_show_card,
    authorise=_on_subject(access.check_may_edit),
)(editing.start_editing)
routes.button(
    callbacks.RemoveRecord,
    refresh=_show_card,
    confirm=editing.warn_of_deletion,
    authorise=_on_subject(access.check_may_remove),
)(editing.remove)
routes.button(
    callbacks.CancelRecord,
    only_opens=True,
    refresh=_show_card,
    authorise=_on_subject(access.check_may_remove),
)(editing.start_cancelling)
routes.page(callbacks.ShowHistory, authorise=_on_subject(access.check_may_see_history))(
    history.show_history
)
routes.button(
    callbacks.EraseOldValues,
    rests_on=_on_subject(_list_wording),
    refresh=history.show_history,
    confirm=history.warn_of_erasure,
    authorise=_on_subject(_check_may_erase),
)(history.erase_old_values)

# Following up on a request
routes.page(callbacks.ShowCallList, authorise=_may_follow_up)(call_list.show_call_list)
routes.page(callbacks.CopyAsText, permission=Permission.MANAGE, authorise=_may_read)(
    copy_as_text.show_as_text
)
routes.button(
    callbacks.RemindByHand,
    refresh=call_list.show_call_list,
    authorise=_may_follow_up,
    rests_on=_on_subject(reminders.list_reminder_grounds),
)(call_list.remind_by_hand)

# Files
routes.button(
    callbacks.GetStoredFile,
    only_opens=True,
    refresh=_show_card,
    authorise=_may_read,
    allows_email_link=True,
)(files.send_stored_file)
routes.page(
    callbacks.GetGeneratedFile, authorise=_may_read, allows_email_link=True, is_download=True
)(files.show_generated_file)

# Jobs
routes.job(
    copies.TELL_NEWCOMERS_JOB,
    newcomers.tell_newcomers,
    Text("failed-job-tell-newcomers"),
    about=ANY_RECORD,
)
routes.job(
    copies.UPDATE_COPIES_JOB,
    copies.update_outdated_copies,
    Text("failed-job-update-copies"),
    about=ANY_RECORD,
)
routes.job(
    editing.TELL_CHANGES_JOB,
    editing.tell_changes,
    Text("failed-job-tell-changes"),
    about=ANY_RECORD,
)
routes.job(
    reminders.REMIND_JOB, reminders.remind, Text("failed-job-remind-of-request"), about=ANY_RECORD
)

_HOOKS = Feature(
    tasks=(response_tasks.list_tasks,),
    text_handlers={callbacks.ShowCallList: call_list.search_call_list},
)
FEATURE = routes.feature(hooks=_HOOKS)
