"""Delivery reports, their exports, and acknowledgement buttons and reminders."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import datetime
from functools import partial

from bot.announcements import callbacks
from bot.announcements.composing.views import card_button, copy_buttons, named, subject
from bot.announcements.delivery_status.rules import Copy, Holder, Line
from bot.announcements.group_chats.views import posts_button
from bot.announcements.overview.rules import Announcement
from bot.announcements.sending import views as sending_views
from bot.announcements.sending.rules import Progress
from bot.home.menu.views import menu_button
from bot.people.non_responders.views import silent_button, source_text
from bot.reports.spreadsheet_writer import Cell, Table, workbook
from bot.ui.feature import Task
from bot.ui.parsing.contacts import shown_phone
from bot.ui.pending_responses import Matter
from bot.ui.screen import Button, LazyFile, Screen, Text, TextFile, pages, screen

LINES = 15
HOLDERS = 5
COLUMNS = ("organisation", "person", "state", "door", "when", "acknowledged", "told", "told-at")


def by_organisation_button(announcement: Announcement) -> Button:
    return Button(Text("reports-by-organisation"), callbacks.OpenReport(announcement.id, 0))


def by_organisation(announcement: Announcement, found: Sequence[Line], *, page: int) -> Screen:
    """Return a page of counts by organisation; one extra row signals a next page."""
    heading = Text.of("reports-heading", number=announcement.number)
    lines = Text.of("lines", lines=tuple(map(_counts, found[:LINES])))
    is_more = len(found) > LINES
    buttons = [
        pages(page, is_more=is_more, to=lambda at: callbacks.OpenReport(announcement.id, at)),
        [_whom_button(announcement)],
        [
            Button(Text("reports-table"), callbacks.TakeTable(announcement.id)),
            _letter(announcement),
        ],
        [posts_button(announcement)],
        [card_button(announcement)],
        [menu_button()],
    ]
    return screen(heading, lines, buttons=buttons)


def finished(announcement: Announcement, progress: Progress) -> Screen:
    """Tell the sender that the broadcast has finished, with the final delivery counts.

    The other details are left out because the card is often directly above.
    """
    heading = Text.of("reports-finished", number=announcement.number)
    lines = Text.of("lines", lines=tuple(sending_views.counted(announcement, progress)))
    below = [[by_organisation_button(announcement)], [card_button(announcement)]]
    return screen(heading, *sending_views.lines(announcement), lines, buttons=below)


def _counts(line: Line) -> Text:
    did = line.progress
    return Text.of(
        "reports-counts",
        name=line.name,
        people=did.people,
        sent=did.sent,
        letters=did.by_mail,
        waiting=did.waiting,
        blocked=did.blocked,
        silent=did.never_started,
        failed=did.failed,
        cancelled=did.cancelled,
        unsure=did.unsure,
        acknowledged=did.acknowledged,
        told=Text.of("reports-noted", source=source_text(line.told)) if line.told else "",
    )


def _whom_button(announcement: Announcement) -> Button:
    return silent_button(Matter.ANNOUNCEMENT, announcement.id, "reports-whom")


def _letter(announcement: Announcement) -> Button:
    return Button(Text("reports-letter"), callbacks.TakeLetter(announcement.id))


def holder_lines(found: Sequence[Holder]) -> list[Text]:
    """Return card lines naming the first recipients left with an outdated or withdrawn text."""
    if not found:
        return []
    lines = tuple(map(_holder, found[:HOLDERS]))
    return [Text("reports-holders"), Text.of("lines", lines=lines)]


def holders_button(announcement: Announcement, found: Sequence[Holder]) -> list[Button]:
    """Return the button to the full list, or nothing if the card already shows everybody."""
    all_ = Button(Text("reports-all-holders"), callbacks.OpenHolders(announcement.id, 0))
    return [all_] if len(found) > HOLDERS else []


def holders(announcement: Announcement, found: Sequence[Holder], *, page: int) -> Screen:
    """Return a page of the recipients whose copy could not be corrected or withdrawn.

    An item beyond REPORT_PAGE_SIZE signals a next page.
    """
    lines = Text.of("lines", lines=tuple(map(_holder, found[:LINES])))
    is_more = len(found) > LINES
    turn = pages(page, is_more=is_more, to=lambda at: callbacks.OpenHolders(announcement.id, at))
    return screen(Text("reports-holders"), lines, buttons=[turn, [card_button(announcement)]])


def _holder(holder: Holder) -> Text:
    if holder.is_chat:
        return Text.of("reports-holder-chat", name=holder.name)
    phone = shown_phone(holder.phone) if holder.phone else Text("reports-no-phone")
    key = "reports-holder-told" if holder.is_told else "reports-holder"
    return Text.of(key, name=holder.name, organisation=holder.organisation, phone=phone)


def table(
    announcement: Announcement,
    copies: Sequence[Copy],
    *,
    say: Callable[[Text], str],
    now: datetime,
) -> Screen:
    """Return a message with an XLSX file, one row per recipient, in the time zone of `now`."""
    made = Table(
        title=say(Text.of("reports-sheet", number=announcement.number)),
        head=tuple(say(Text(f"reports-column-{name}")) for name in COLUMNS),
        rows=tuple(_row(copy, say=say, now=now) for copy in copies),
        made_at=now,
    )
    drawing = LazyFile(f"announcement-{announcement.id}.xlsx", partial(workbook, made))
    text = Text.of("reports-table-caption", number=announcement.number)
    return Screen((text,), file=drawing)


def table_of_all(
    found: Sequence[tuple[Announcement, Sequence[Copy]]], say: Callable[[Text], str], now: datetime
) -> Table:
    """Return one table with a row for each recipient of each announcement."""
    head = (say(Text("table-announcement")), *(say(Text(f"reports-column-{c}")) for c in COLUMNS))
    rows = tuple(
        (say(named(announcement)), *_row(copy, say=say, now=now))
        for announcement, copies in found
        for copy in copies
    )
    opens = tuple(
        callbacks.OpenReport(announcement.id, 0) for announcement, copies in found for _ in copies
    )
    return Table(say(Text("table-deliveries")), head, rows, now, opens=opens)


def _row(copy: Copy, *, say: Callable[[Text], str], now: datetime) -> tuple[Cell, ...]:
    told = copy.told
    return (
        copy.organisation,
        copy.person,
        say(Text(f"reports-fate-{copy.fate}")),
        copy.door and say(Text(f"door-name-{copy.door}")),
        copy.at and copy.at.astimezone(now.tzinfo),
        copy.acknowledged_at and copy.acknowledged_at.astimezone(now.tzinfo),
        say(source_text(told.source)) if told else "",
        told.at.astimezone(now.tzinfo) if told else None,
    )


def letter(announcement: Announcement, written: str) -> Screen:
    """Return the text both inline and as a .txt file, for staff to email by hand."""
    text = Text.of("reports-letter-text", number=announcement.number, text=written)
    files = len(announcement.file.split())
    file = (Text.of("reports-letter-file", files=files),) if files else ()
    paper = TextFile(f"announcement-{announcement.id}.txt", written)
    return Screen((*file, text), file=paper)


def choice(announcement: Announcement) -> list[Button]:
    """Return a row with the staff's button that turns the acknowledgement request on or off."""
    is_on = announcement.asks_acknowledgement
    label = "acknowledgements-are-asked" if is_on else "acknowledgements-are-not-asked"
    return [Button(Text(label), callbacks.AskToAcknowledge(announcement.id, 0 if is_on else 1))]


def counted(announcement: Announcement, progress: Progress) -> list[Text]:
    """Return a line counting informed organisations; nothing if no acknowledgement is asked."""
    if not announcement.asks_acknowledgement:
        return []
    done = {name: getattr(progress, name) for name in ("informed", "organisations", "noted")}
    return [Text.of("acknowledgements-count", **done)]


def look(announcement: Announcement) -> list[Button]:
    """Return a row with the button that lists who has not acknowledged or received it."""
    label = "acknowledgements-who-has-not" if announcement.asks_acknowledgement else "reports-whom"
    return [silent_button(Matter.ANNOUNCEMENT, announcement.id, label)]


def pressed(announcement: Announcement, at: datetime, *, said: Text | None = None) -> Screen:
    """Return an update of the pressed message's buttons only, showing the time it was read."""
    return Screen((), copy_buttons(announcement, at), alert=said)


def owed(announcement: Announcement) -> Task:
    """Return a recipient's task, with buttons to acknowledge or reread the announcement."""
    yes = Button(Text("acknowledgements-acknowledge"), callbacks.AcknowledgeHere(announcement.id))
    show = Button(Text("acknowledgements-show"), callbacks.ShowAgain(announcement.id))
    text = Text.of("acknowledgements-owed", subject=subject(announcement))
    return Task(None, text, yes, instead=show)


def reminder(announcement: Announcement) -> Screen:
    """Remind a recipient to acknowledge the announcement.

    The text is not quoted, because a withdrawal could not remove it from the reminder.
    """
    show = [Button(Text("acknowledgements-show"), callbacks.OpenCopy(announcement.id))]
    done = [Button(Text("acknowledgements-acknowledge"), callbacks.Acknowledge(announcement.id))]
    number, at = announcement.number, announcement.sent_at
    text = Text.of("acknowledgements-reminder", number=number, at=at)
    return screen(text, buttons=[show, done])


def knows(announcement: Announcement, source: str, *, may_see: bool) -> Screen:
    """Tell an organisation that staff recorded it as informed via `source`, such as phone.

    `may_see` adds a button that shows the announcement.
    """
    show = (
        [Button(Text("acknowledgements-show"), callbacks.OpenCopy(announcement.id))]
        if may_see
        else []
    )
    said = {"number": announcement.number, "at": announcement.sent_at}
    text = Text.of("acknowledgements-told", **said, source=source_text(source))
    return screen(text, buttons=[show])
