"""Says in people's words what a scheduled job that failed was meant to do, and to which record."""

from __future__ import annotations

from bot.framework.feature import ANY_RECORD, UNKNOWN_JOB, JobType
from bot.framework.records.models import Subject
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.refusal import Refusal


def describe(context: Context, kind: str, key: str) -> Text:
    """Return a line such as "Remind of the meeting: General meeting"."""
    job_type = context.app.features.jobs.get(kind, UNKNOWN_JOB)
    if not job_type.about:
        return job_type.description
    try:
        title = _find_title(context, _parse_subject(job_type, key))
    except (Refusal, ValueError, LookupError, TypeError):  # a damaged record may be why it failed
        return job_type.description
    if title is None:
        return Text.of("failed-job-about-deleted", action=job_type.description)
    return Text.of("failed-job-about", action=job_type.description, title=title)


def _parse_subject(job_type: JobType, key: str) -> Subject:
    if job_type.about == ANY_RECORD:
        return Subject.from_key(key)
    return Subject.from_key(f"{job_type.about}:{key}")


def _find_title(context: Context, subject: Subject) -> str | Text | None:
    """Return the record's title, or None if it has been deleted."""
    record_type = context.app.features.record_types[subject.type]
    record = record_type.load(context, subject.id)
    if record is not None:
        return record_type.title(record)
    if subject.type == "meeting":  # an absentee vote has minutes too, and shares its ids
        return _find_title(context, Subject("absentee_vote", subject.id))
    return None
