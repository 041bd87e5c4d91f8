"""Screens and generated spreadsheets for importing and exporting participants."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.onboarding.views import invite_all_button
from bot.people.organisations.rules import Basis, Organisation, Representative
from bot.people.second_approval.views import waits
from bot.people.spreadsheets.rules import (
    CHOICES,
    COLUMNS,
    CONTACT,
    EXAMPLE_INN,
    LABELS,
    OBSERVES,
    VOTES,
    Difference,
    Entry,
    Flaw,
    Listing,
    Plan,
    Renewal,
    Upload,
)
from bot.reports.spreadsheet_writer import Cell, Table, workbook
from bot.ui.feature import Task
from bot.ui.parsing.contacts import shown_phone
from bot.ui.screen import Button, LazyFile, Screen, Text, screen

_LONGEST_CELL = 40

Say = Callable[[Text], str]

SHOWN, CARDS, CHANGES = 12, 6, 4
"""Limits of a preview message; the downloadable report has everything."""
People = Mapping[int, Sequence[Representative]]

PEOPLE = ("short_name", "inn", *CONTACT)
"""Import columns in the export of representatives, so that it can be imported again."""


def send_button() -> Button:
    return Button(Text("list-send"), callbacks.SendList())


def template_button() -> Button:
    return Button(Text("list-take-template"), callbacks.TakeTemplate())


def with_template(question: Screen) -> Screen:
    return replace(question, buttons=((template_button(),), *question.buttons))


def template(say: Say, now: datetime) -> Screen:
    """Return a screen with the XLSX import template: an example row and drop-down lists."""
    head = tuple(say(Text(f"list-heading-{key}")) for key in COLUMNS)
    example = tuple(_example(key, say) for key in COLUMNS)
    title, values = say(Text("list-title")), say(Text("list-values"))
    table = Table(title, head, (example,), now, choices(say), values)
    drawing = LazyFile(f"{title}.xlsx", partial(workbook, table))
    return Screen((Text("list-template"),), ((menu_button(),),), file=drawing)


def choices(say: Say) -> dict[int, tuple[str, ...]]:
    """Return the drop-down labels of each choice column, by zero-based column index."""
    return {COLUMNS.index(key): tuple(known.values()) for key, known in labels(say).items()}


def labels(say: Say) -> dict[str, dict[str, str]]:
    """Return `{column key: {stored value: translated label}}` for the choice columns."""
    return {
        key: {one: say(Text(f"{LABELS[key]}-{one}")) for one in ids} for key, ids in CHOICES.items()
    }


def _example(key: str, say: Say) -> str:
    if key == "inn":
        return EXAMPLE_INN
    if key in CHOICES:
        return say(Text(f"{LABELS[key]}-{CHOICES[key][0]}"))
    return say(Text(f"list-example-{key}"))


def faulty(listing: Listing) -> Screen:
    send = [send_button()], [template_button()]
    return screen(Text(f"list-fault-{listing.fault}"), buttons=[*send, [menu_button()]])


def faulty_rows(listing: Listing, say: Say, now: datetime) -> LazyFile:
    """Return an XLSX of the rejected rows and their errors, to fix and upload again."""
    title = say(Text("list-faulty"))
    head = (*(say(Text(f"list-heading-{key}")) for key in COLUMNS), say(Text("list-to-correct")))
    rows = tuple(
        (*(one.typed.get(key, "") for key in COLUMNS), _reasons(listing, one.row, say))
        for one in listing.faulty
    )
    table = Table(title, head, rows, now, choices(say), say(Text("list-values")))
    return LazyFile(f"{title}.xlsx", partial(workbook, table))


def _reasons(listing: Listing, row: int, say: Say) -> str:
    found = [why_of(flaw) for flaw in listing.flaws if flaw.row == row]
    return "; ".join(f"{say(each['column'])}: {say(each['why'])}" for each in found)


def flaw_line(flaw: Flaw) -> Text:
    """Describe an invalid cell: its row, organisation, column, text and what is wrong."""
    key = "list-flaw" if flaw.typed else "list-flaw-missing"
    name = short(flaw.name) if flaw.name else Text("list-nameless")
    return Text.of(key, row=flaw.row, name=name, typed=short(flaw.typed), **why_of(flaw))


def why_of(flaw: Flaw) -> dict[str, Text]:
    """Return the locale variables `column` (its heading) and `why` (the error message)."""
    column = Text(f"list-heading-{flaw.column}")
    return {"column": column, "why": Text(flaw.why, flaw.details)}


def shown(column: str, value: str) -> Text:
    """Format a stored value as a choice label, a phone number or truncated text."""
    if column in LABELS and value:
        return Text(f"{LABELS[column]}-{value}")
    if column == "phone" and value:
        return shown_phone(value)
    return Text.of("as-is", text=short(value))


def short(text: str) -> str:
    """Cut text longer than 40 characters and append an ellipsis."""
    return text if len(text) <= _LONGEST_CELL else f"{text[:_LONGEST_CELL].rstrip()}…"


def reading() -> Screen:
    """Say that the uploaded file is being parsed; the result is sent separately."""
    return screen(Text("list-reading"), buttons=[[menu_button()]])


def flawed(upload: Upload, listing: Listing) -> Screen:
    """List the first cell errors; offer to upload again or import only the valid rows."""
    flaws, others = listing.flaws, len(listing.entries)
    rows = len({flaw.row for flaw in flaws})
    lines = _some([flaw_line(flaw) for flaw in flaws])
    file = [Button(Text("list-take-flaws"), callbacks.TakeCheck(upload.id))]
    head = Text.of("list-flawed", rows=rows)
    rest = [Button(Text.of("list-load-rest", count=others), callbacks.OpenRest(upload.id))]
    below = [
        [send_button()],
        *([rest] if others else []),
        *([file] if len(flaws) > SHOWN else []),
        [menu_button()],
    ]
    mend = Text.of("list-mend", rows=rows)
    return screen(head, Text.of("lines", lines=lines), mend, buttons=below)


def checked(upload: Upload, listing: Listing, plan: Plan) -> Screen:
    """Summarise what an import would change, with buttons to confirm or discard it."""
    unknown, left_out = listing.unknown, len(listing.faulty)
    counts = {"new": len(plan.new), "renewed": len(plan.renewed), "same": plan.same}
    head = Text.of("list-checked-rest" if left_out else "list-checked", **counts, rows=left_out)
    new = [Text.of("list-new-line", name=entry.name, inn=entry.inn) for entry in plan.new]
    renewed = [_renewal(renewal) for renewal in plan.renewed]
    parts = [
        *([Text.of("list-new", lines=_some(new))] if new else []),
        *([Text.of("list-renewed", lines=_some(renewed, CARDS))] if renewed else []),
        *([Text.of("list-out", names=", ".join(plan.out[:SHOWN]))] if plan.out else []),
        *([Text.of("list-unknown", names=", ".join(unknown[:SHOWN]))] if unknown else []),
        *([Text("list-what-follows")] if new else []),
        *([Text("list-who-is-told")] if renewed else []),
    ]
    is_cut = len(new) > SHOWN or len(renewed) > CARDS
    is_cut |= any(len(renewal.differences) > CHANGES for renewal in plan.renewed)
    file = [[Button(Text("list-take-check"), callbacks.TakeCheck(upload.id))]] if is_cut else []
    return screen(head, *parts, buttons=[*_decisions(upload, plan), *file, [menu_button()]])


def _decisions(upload: Upload, plan: Plan) -> list[list[Button]]:
    new, renewed = len(plan.new), len(plan.renewed)
    both = Text.of("list-keep-all", count=new + renewed)
    only = Text.of("list-renew", count=renewed)
    rows = [
        (new, Text.of("list-keep-new", count=new), 0),
        (renewed, both if new else only, 1),
    ]
    keep = [
        [Button(label, callbacks.KeepList(upload.id, renews, plan.mark))]
        for many, label, renews in rows
        if many
    ]
    return [*keep, [Button(Text("list-drop"), callbacks.DropList(upload.id))]] if keep else []


def _renewal(renewal: Renewal) -> Text:
    changes = _some([_difference(each) for each in renewal.differences], CHANGES)
    name = renewal.organisation.particulars.short_name
    return Text.of("list-renewal", name=name, changes=changes)


def _difference(difference: Difference) -> Text:
    column = _column(difference)
    key = "list-difference" if difference.before else "list-addition"
    before, after = (shown(difference.column, v) for v in (difference.before, difference.after))
    return Text.of(key, column=column, before=before, after=after)


def _column(difference: Difference) -> Text:
    heading = Text(f"list-heading-{difference.column}")
    if not difference.whose:
        return heading
    return Text.of("list-heading-of", column=heading, name=difference.whose)


def _some(lines: Sequence[Text], many: int = SHOWN) -> tuple[Text, ...]:
    """Return the first `limit` lines, then a count of any that were left out."""
    more = [Text.of("list-more", count=len(lines) - many)] if len(lines) > many else []
    return (*lines[:many], *more)


def check_file(listing: Listing, plan: Plan, say: Say, now: datetime) -> Screen:
    """Return a screen with an XLSX of every error, new organisation and changed value."""
    columns = ("row", "name", "column", "before", "after")
    head = tuple(say(Text(f"list-finding-{key}")) for key in columns)
    wrong = [
        (str(f.row), f.name, say(why_of(f)["column"]), f.typed, say(why_of(f)["why"]))
        for f in listing.flaws
    ]
    new = [(str(e.row), e.name, say(Text("list-is-new")), "", e.inn) for e in plan.new]
    renewed = [
        _found(renewal.entry, each, say) for renewal in plan.renewed for each in renewal.differences
    ]
    title = say(Text("list-check"))
    table = Table(title, head, (*wrong, *new, *renewed), now)
    drawing = LazyFile(f"{title}.xlsx", partial(workbook, table))
    return Screen((Text("list-check-file"),), ((menu_button(),),), file=drawing)


def _found(entry: Entry, each: Difference, say: Say) -> tuple[str, ...]:
    column = say(_column(each))
    before, after = (say(shown(each.column, value)) for value in (each.before, each.after))
    return str(entry.row), entry.name, column, before, after


def loaded(
    new: Sequence[int], renewed: int, *, votes_at: datetime | None, faulty: LazyFile | None = None
) -> Screen:
    """Report how many organisations were added and updated, attaching any rejected rows.

    `votes_effective_at` is when the proposed voting rights begin if no organiser responds.
    """
    head = Text.of("list-loaded", new=len(new), renewed=renewed)
    votes = [Text("list-votes-wait"), waits(votes_at)] if votes_at else []
    left = [Text("list-left-out")] if faulty else []
    said = screen(head, *votes, *left, buttons=[*next_steps(new), [menu_button()]])
    return replace(said, file=faulty)


def next_steps(new: Sequence[int]) -> list[list[Button]]:
    """Return button rows: "invite all" if organisations were added, and the directory."""
    invite = [[invite_all_button()]] if new else []
    return [*invite, [Button(Text("menu-participants"), callbacks.OpenList(0))]]


def settled(upload: Upload) -> Screen:
    """Say whether an upload was imported or discarded."""
    text = Text.of(f"list-is-{upload.state}", at=upload.sent_at, new=len(upload.organisations))
    return screen(
        text, buttons=[[Button(Text("menu-participants"), callbacks.OpenList(0))], [menu_button()]]
    )


def card_renewed(renewal: Renewal) -> Screen:
    """Return the notice to representatives of what an import changed on their card."""
    return screen(Text.of("list-card-renewed", change=_renewal(renewal)), buttons=[[menu_button()]])


def of_console(upload_id: int, new: int, renewed: int, *, votes: bool) -> Screen:
    """Return the notice to organisers about a command-line import.

    With `ask_about_votes` it offers to propose voting rights for the new organisations.
    """
    head = Text.of("list-of-console", new=new, renewed=renewed)
    if not votes:
        return screen(head, buttons=[[menu_button()]])
    propose = Button(Text("list-propose-votes"), callbacks.ProposeVotes(upload_id))
    leave = Button(Text("list-leave-observers"), callbacks.LeaveObservers(upload_id))
    return screen(
        head, Text("list-of-console-votes"), buttons=[[propose], [leave], [menu_button()]]
    )


def votes_proposed(many: int, at: datetime | None) -> Screen:
    follows = [waits(at)] if at else []
    return screen(Text.of("list-votes-proposed", count=many), *follows, buttons=[[menu_button()]])


def left_observers(many: int) -> Screen:
    return screen(Text.of("list-left-observers", count=many), buttons=[[menu_button()]])


def to_decide(upload: Upload) -> Task:
    text = Text.of("desk-list", count=len(upload.listing.entries))
    return Task(None, text, Button(Text("desk-open-list"), callbacks.OpenUpload(upload.id)))


def votes_to_propose(upload: Upload) -> Task:
    """Return the task of deciding on voting rights after a command-line import."""
    text = Text.of("desk-list-votes", count=len(upload.organisations))
    return Task(None, text, Button(Text("desk-open-votes"), callbacks.OpenUpload(upload.id)))


def own(upload: Upload) -> Text:
    return Text.of("kept-list", at=upload.sent_at, state=Text(f"kept-list-{upload.state}"))


Make = Callable[[Sequence[Organisation], People, Say, datetime], Table]


def tables(names: Sequence[str]) -> Screen:
    take = [[Button(Text(f"table-{name}"), callbacks.TakeTable(name))] for name in names]
    return screen(Text("tables"), buttons=[*take, [send_button()], [menu_button()]])


def tables_button() -> Button:
    return Button(Text("tables-take"), callbacks.OpenTables())


def drawn(table: Table) -> Screen:
    """Return a screen with the table attached as `<title> <DD.MM.YYYY>.xlsx`."""
    drawing = LazyFile(f"{table.title} {table.made_at:%d.%m.%Y}.xlsx", partial(workbook, table))
    text = Text.of("table-drawn", title=table.title, rows=len(table.rows))
    return Screen((text,), ((menu_button(),),), file=drawing)


def participants(found: Sequence[Organisation], people: People, say: Say, now: datetime) -> Table:
    """Return a row per organisation with its first person, in the import's columns."""
    known = labels(say)
    rows = tuple(_participant(each, people.get(each.id, ()), known, say) for each in found)
    title, values = say(Text("table-participants")), say(Text("list-values"))
    opens = tuple(callbacks.OpenParticipant(each.id) for each in found)
    return Table(title, _head(COLUMNS, say), rows, now, choices(say), values, opens)


def _participant(
    organisation: Organisation,
    people: Sequence[Representative],
    known: Mapping[str, Mapping[str, str]],
    say: Say,
) -> tuple[Cell, ...]:
    votes = {"votes": VOTES if organisation.votes else OBSERVES}
    contact = _person(people[0], say) if people else {}
    told = {**vars(organisation.particulars), **votes, **contact}
    return tuple(known.get(key, {}).get(told.get(key, ""), told.get(key, "")) for key in COLUMNS)


def _person(one: Representative, say: Say) -> dict[str, str]:
    phone = say(shown_phone(one.phone)) if one.phone else ""
    return {"name": one.name, "position": one.position, "phone": phone, "email": one.email}


def representatives(
    found: Sequence[Organisation], people: People, say: Say, now: datetime
) -> Table:
    """Return a row per representative or contact, with their status and expiry date."""
    head = (*_head(PEOPLE, say), say(Text("table-standing")), say(Text("table-valid-until")))
    rows = tuple(
        _representative(each, one, say) for each in found for one in people.get(each.id, ())
    )
    return Table(say(Text("table-representatives")), head, rows, now)


def _representative(organisation: Organisation, one: Representative, say: Say) -> tuple[Cell, ...]:
    card = organisation.particulars
    is_contact = one.authority.basis is Basis.CONTACT
    standing = "contact" if is_contact else "main" if one.is_voting else "deputy"
    told = _person(one, say)
    own = (card.short_name, card.inn, *(told[key] for key in CONTACT))
    return (*own, say(Text(f"table-standing-{standing}")), one.authority.valid_until)


def tasks(
    found: Sequence[tuple[Organisation, Task]], people: People, say: Say, now: datetime
) -> Table:
    """Return a row per task, with its deadline and the organisation's first person."""
    task = say(Text("table-task")), say(Text("table-until"))
    head = (*_head(("short_name",), say), *task, *_head(CONTACT, say))
    rows = tuple(_task(each, row, people.get(each.id, ()), say, now) for each, row in found)
    opens = tuple(callbacks.OpenParticipant(each.id) for each, _ in found)
    return Table(say(Text("table-tasks")), head, rows, now, opens=opens)


def _task(
    organisation: Organisation,
    row: Task,
    people: Sequence[Representative],
    say: Say,
    now: datetime,
) -> tuple[Cell, ...]:
    told = _person(people[0], say) if people else {}
    until = row.until and row.until.astimezone(now.tzinfo)
    what = say(row.text)
    name = organisation.particulars.short_name
    return (name, f"{what[:1].upper()}{what[1:]}", until, *(told.get(key, "") for key in CONTACT))


def _head(keys: Sequence[str], say: Say) -> tuple[str, ...]:
    return tuple(say(Text(f"list-heading-{key}")) for key in keys)
