"""The routes and jobs that all record types share."""

from __future__ import annotations

from collections.abc import Callable

from bot.ui.callbacks import Callback
from bot.ui.confirmation import confirm_first
from bot.ui.feature import Feature, Handler, Route
from bot.ui.permissions import Permission
from bot.ui.records import access, callbacks, copies, editing, files, history, responses
from bot.ui.records.models import Subject
from bot.ui.request import Request
from bot.ui.screen import Screen


def _route(
    trigger: type[Callback],
    handler: Handler,
    check: Callable[[Request, Subject], None],
    refresh: Handler | None = None,
    *,
    allows_email_link: bool = False,
) -> Route:
    """Route a button for any registered user; `check` applies the policy of the record's type."""
    return Route(
        trigger,
        handler,
        Permission.USE_OWN_DATA,
        refresh,
        authorise=lambda request, callback: check(request, callback.subject),
        allows_email_link=allows_email_link,
    )


def _show_card(request: Request, callback: callbacks.RecordCallback) -> Screen:
    return access.show_card(request, callback.subject)


def _check_may_erase(request: Request, subject: Subject) -> None:
    access.check_may_see_history(request, subject)
    access.check_may_edit(request, subject)


FEATURE = Feature(
    routes=(
        _route(callbacks.EditRecord, editing.start_editing, access.check_may_edit, _show_card),
        confirm_first(
            _route(callbacks.RemoveRecord, editing.remove, access.check_may_remove, _show_card),
            editing.warn_of_deletion,
        ),
        _route(callbacks.ShowHistory, history.show_history, access.check_may_see_history),
        confirm_first(
            _route(
                callbacks.EraseOldValues,
                history.erase_old_values,
                _check_may_erase,
                history.show_history,
            ),
            history.warn_of_erasure,
        ),
        _route(callbacks.ShowCallList, responses.show_call_list, access.check_may_follow_up),
        _route(
            callbacks.RemindByHand,
            responses.remind_by_hand,
            access.check_may_follow_up,
            responses.show_call_list,
        ),
        _route(
            callbacks.GetStoredFile,
            files.send_stored_file,
            access.check_may_read,
            _show_card,
            allows_email_link=True,
        ),
        _route(
            callbacks.GetGeneratedFile,
            files.show_generated_file,
            access.check_may_read,
            allows_email_link=True,
        ),
    ),
    jobs={
        copies.UPDATE_COPIES_JOB: copies.update_outdated_copies,
        editing.TELL_CHANGES_JOB: editing.tell_changes,
        responses.REMIND_JOB: responses.remind,
    },
    tasks=(responses.list_tasks,),
)
