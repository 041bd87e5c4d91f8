"""Tells somebody who has just joined of the meetings, votes and polls that are still open."""

from __future__ import annotations

from collections import defaultdict

from bot.framework.messages import MessageKind
from bot.framework.records import copies
from bot.framework.records.declaration import marker_of, type_of
from bot.framework.records.models import Copy, Record, Subject
from bot.framework.request import Context, JobContext, Notification
from bot.framework.screen import Heading, Row, Table, Text, by_channel, screen

MAX_SEPARATE_NOTICES = 2
OPEN_ITEMS = MessageKind("open items", is_bulk=True)


def tell_newcomers(job: JobContext) -> None:
    """Send the notices that people have missed; if they are many, one list that leads to them.

    `copies.catch_up` schedules this job for each record, and the first to run does the work of all.
    A listed notice counts as sent, so that its reader hears of a correction or a cancellation.
    """
    jobs = job.store.jobs
    keys = [job.key, *(other.key for other in jobs.list_waiting(copies.TELL_NEWCOMERS_JOB))]
    jobs.cancel_all(copies.TELL_NEWCOMERS_JOB, job.now)
    notices: dict[int, list[Copy]] = defaultdict(list)
    rows: dict[int, list[Row]] = defaultdict(list)
    for subject in map(Subject.from_key, keys):
        record = type_of(job, subject).load(job, subject.id)
        if record is None:
            continue
        row = _to_row(job, record)
        for notice in _queue_missed_notices(job, record):
            notices[notice.person_id].append(notice)
            rows[notice.person_id].append(row)

    lists = []
    listed_ids = []
    for person_id, missed in notices.items():
        if len(missed) > MAX_SEPARATE_NOTICES:
            listed_ids += [notice.id for notice in missed]
            heading = Heading(Text("record-open-items"))
            message = screen(heading, Table(rows[person_id], lambda row: row))
            lists.append(Notification(missed[0], message, OPEN_ITEMS, job.app.new_ref()))
    job.store.copies.mark_listed(listed_ids, job.now)
    job.notify_each(lists)


def _queue_missed_notices(context: Context, record: Record) -> list[Copy]:
    """Queue the record's notice for those who lack it, and return the new copies."""
    waiting_ids = copies.list_uncontacted_ids(context, record)
    informed_ids = copies.send_notice_to_newcomers(context, record, except_ids=waiting_ids)
    notices = copies.list_notices(context, record)
    return [notice for notice in notices if notice.person_id not in informed_ids]


def _to_row(context: Context, record: Record) -> Row:
    record_type = type_of(context, record)
    title = record_type.title(record)
    marked = Text.of("with-marker", marker=marker_of(context, record_type), text=title)
    return Row(by_channel(chat=marked, elsewhere=title), link=record_type.show(record.id))
