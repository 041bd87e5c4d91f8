"""Lists of non-responders with phone contacts, and screens for recording responses."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, tzinfo

from bot.people import callbacks
from bot.people.non_responders.rules import SOURCES, Contact
from bot.ui.pagination import numbered
from bot.ui.parsing.contacts import shown_phone
from bot.ui.pending_responses import Awaited, Matter, Owed
from bot.ui.screen import PAGE_SIZE, Button, Screen, Tappable, Text, in_rows, pages, screen

MOST = 12
"""Further contacts are only counted, to leave room for the rest of the card."""

ON_PAGE = 20


def whom_to_phone(found: Sequence[Contact]) -> tuple[Text, ...]:
    """Return one paragraph listing whom to phone (the first 12), or () if nobody."""
    if not found:
        return ()
    rest = len(found) - MOST
    more = (Text.of("silent-more", count=rest),) if rest > 0 else ()
    lines = (*(contact_line(each) for each in found[:MOST]), *more)
    return (Text.of("silent-whom-to-phone", count=len(found), lines=lines),)


def contact_line(one: Contact) -> Text:
    """Return the organisation, person and phone number, or say there is nobody to phone."""
    if not one.phone:
        return Text.of("silent-nobody", name=one.name)
    return Text.of("silent-line", name=one.name, person=one.person, phone=shown_phone(one.phone))


def without_messenger(what: str, pages: str, organisers: Sequence[Contact]) -> tuple[Text, ...]:
    """Return paragraphs on how to "reply", "vote" or "read" without Telegram.

    They point to `web_url` and the organisers' phones, or, with neither, ask for a reply by email.
    """
    by_page = (Text.of(f"letters-by-page-{what}", address=Tappable(pages)),) if pages else ()
    lines = tuple(contact_line(each) for each in organisers)
    by_phone = (Text.of(f"letters-by-phone-{what}", lines=lines),) if lines else ()
    return (*by_page, *by_phone) or (Text(f"letters-by-mail-{what}"),)


def source_text(source: str) -> Text:
    """Return the label of one of RESPONSE_SOURCES, or a free-text source unchanged."""
    return Text(f"source-{source}") if source in SOURCES else Text.of("as-is", text=source)


def said_by(answer: Text, source: str) -> Text:
    """Quote a response recorded by staff together with how it was received."""
    return Text.of("silent-answer", answer=answer, source=source_text(source))


def with_source(name: Text, source: str) -> Text:
    """Add to a name how its response was received; unchanged if `source` is empty."""
    return Text.of("silent-name", name=name, source=source_text(source)) if source else name


def silent_button(matter: Matter, subject: int, label: str = "silent-button") -> Button:
    return Button(Text(label), callbacks.OpenSilent(matter, subject, 0))


def silent(
    callback: callbacks.OnMatter,
    awaited: Awaited,
    found: Sequence[tuple[Owed, Contact]],
    *,
    page: int,
    people: int,
    may_enter: bool,
    zone: tzinfo,
) -> Screen:
    """Return a page of non-responders, with the unreachable ones listed first.

    Without `can_record` there are no contacts or actions. The reminder button appears if
    `recipient_count` is not 0; its label counts the reachable entries, not people.
    """
    shown = list(enumerate(found, start=1))[page * ON_PAGE : (page + 1) * ON_PAGE]
    days = {_day(owed, zone) for owed, _ in found}
    since = days.pop() if len(days) == 1 else None
    head = Text.of("silent-list", title=awaited.title, count=len(found))
    lost = [(n, pair) for n, pair in shown if pair[1].is_lost and may_enter]
    rest = [(n, pair) for n, pair in shown if (n, pair) not in lost]
    able = sum(not contact.is_lost for _, contact in found)

    def lines(part: list[tuple[int, tuple[Owed, Contact]]]) -> tuple[Text, ...]:
        return tuple(
            Text.of("list-line", number=n, what=_line(*pair, since, zone, may_enter=may_enter))
            for n, pair in part
        )

    return screen(
        head,
        *([Text.of("silent-since", day=since)] if since else []),
        *([Text.of("silent-lost", lines=lines(lost))] if lost else []),
        *([Text.of("silent-reached" if lost else "lines", lines=lines(rest))] if rest else []),
        *([] if found else [Text("silent-none")]),
        buttons=[
            pages(
                page,
                is_more=len(found) > (page + 1) * ON_PAGE,
                to=lambda at: callbacks.OpenSilent(callback.matter, callback.subject, at),
            ),
            *(_acts(callback, awaited, able if people else 0) if may_enter else []),
            [awaited.back],
        ],
    )


def _line(
    owed: Owed, contact: Contact, since: date | None, zone: tzinfo, *, may_enter: bool
) -> Text:
    who = contact_line(contact) if may_enter else Text.of("as-is", text=contact.name)
    if owed.about is not None:
        who = Text.of("silent-about", about=owed.about, who=who)
    day = _day(owed, zone)
    return Text.of("silent-line-since", who=who, day=day) if day and not since else who


def _day(owed: Owed, zone: tzinfo) -> date | None:
    return owed.since.astimezone(zone).date() if owed.since else None


def _acts(callback: callbacks.OnMatter, awaited: Awaited, able: int) -> list[list[Button]]:
    remind = Button(
        Text.of("silent-remind", count=able),
        callbacks.RemindSilent(callback.matter, callback.subject),
    )
    enter = Button(Text("silent-enter"), callbacks.ChooseOwed(callback.matter, callback.subject, 0))
    return [
        [remind] if able else [],
        [enter] if awaited.answers and awaited.owed else [],
        [awaited.instead] if awaited.instead else [],
    ]


def choose_owed(
    callback: callbacks.OnMatter,
    awaited: Awaited,
    found: Sequence[tuple[Owed, Contact]],
    *,
    page: int,
) -> Screen:
    """Ask on whose behalf to record a response. Recorded ones are listed for correction."""
    shown = found[page * PAGE_SIZE : (page + 1) * PAGE_SIZE]
    callbacks_ = [
        callbacks.ChooseAnswer(callback.matter, callback.subject, owed.id) for owed, _ in shown
    ]
    said, rows = numbered([_named(*pair) for pair in shown], callbacks_, first=page * PAGE_SIZE + 1)
    turn = pages(
        page,
        is_more=len(found) > (page + 1) * PAGE_SIZE,
        to=lambda at: callbacks.ChooseOwed(callback.matter, callback.subject, at),
    )
    back = Button(Text("form-back"), callbacks.OpenSilent(callback.matter, callback.subject, 0))
    head = Text.of("silent-choose", title=awaited.title)
    return screen(head, said, buttons=[*rows, turn, [back]])


def _named(owed: Owed, contact: Contact) -> Text:
    name = Text.of("as-is", text=contact.name)
    named = Text.of("silent-about", about=owed.about, who=name) if owed.about else name
    if owed.entered is None:
        return named
    return Text.of("silent-entered-before", name=named, answer=owed.entered)


def choose_answer(
    callback: callbacks.OnMatter, awaited: Awaited, owed: Owed, contact: Contact
) -> Screen:
    rows = in_rows(
        [
            Button(label, callbacks.EnterAnswer(callback.matter, callback.subject, owed.id, answer))
            for answer, label in awaited.answers.items()
        ]
    )
    back = Button(Text("form-back"), callbacks.ChooseOwed(callback.matter, callback.subject, 0))
    head = Text.of("silent-what", name=_named(owed, contact), title=awaited.title)
    return screen(head, buttons=[*rows, [back]])


def entered(contact: Contact, answer: Text, source: str) -> Text:
    """Confirm a recorded response and say whether the organisation can be notified."""
    key = "silent-entered-lost" if contact.is_lost else "silent-entered"
    return Text.of(key, name=contact.name, answer=said_by(answer, source))
