"""When staff may preview the email that tells of an edit or a cancellation."""

from __future__ import annotations

from functools import partial
from typing import Any

from bot.framework.email_preview import EmailPreview
from bot.framework.forms.engine import Draft
from bot.framework.records import copies, editing
from bot.framework.records.declaration import RecordType
from bot.framework.records.models import Subject
from bot.framework.request import Request


def for_edit(record_type: RecordType[Any]) -> EmailPreview:
    return EmailPreview(
        job=editing.TELL_CHANGES_JOB,
        further_job=record_type.messages.news_job,
        when=partial(_may_be_told, record_type),
        no_email_key="email-preview-silent-edit",
    )


def for_cancellation(record_type: RecordType[Any]) -> EmailPreview:
    return EmailPreview(
        job=record_type.messages.news_job, when=partial(_has_reached_several, record_type)
    )


def _has_reached_several(record_type: RecordType[Any], request: Request, draft: Draft) -> bool:
    notices = copies.list_notices(request, Subject(record_type.name, draft.subject))
    return sum(copy.may_have_arrived and not copy.is_group for copy in notices) > 1


def _may_be_told(record_type: RecordType[Any], request: Request, draft: Draft) -> bool:
    """Return whether recipients will hear of this edit, if the editor says so."""
    if not _has_reached_several(record_type, request, draft):
        return False
    keys = editing.list_keys_to_tell(record_type, draft)
    return any(draft.answers.get(key) != draft.initial_answers.get(key) for key in keys)
