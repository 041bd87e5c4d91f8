"""Tables of the confirmed participants, their representatives and their open tasks."""

from __future__ import annotations

from dataclasses import asdict
from functools import partial

from bot.home.my_tasks import list_organisation_tasks
from bot.people.organisations.rules import Organisation, Representative
from bot.people.spreadsheets import views
from bot.people.spreadsheets.rules import COLUMN_CHOICES, COLUMNS, CONTACT_COLUMNS, OBSERVES, VOTES
from bot.reports.spreadsheet_writer import Table
from bot.ui.i18n import Language
from bot.ui.parsing.phone_and_email import phone_text
from bot.ui.request import Context
from bot.ui.screen import Text


def get_translator(context: Context, language: Language) -> views.Translator:
    return partial(context.app.renderer.translator.to_plain_text, language=language)


def participants_table(context: Context, language: Language) -> Table:
    """Return a row per organisation with its first person. It can be imported again."""
    translate = get_translator(context, language)
    rows = []
    for organisation, people in _list_participants(context):
        values = asdict(organisation.details)
        values["votes"] = VOTES if organisation.votes else OBSERVES
        values.update(zip(CONTACT_COLUMNS, _first_person_cells(people, translate), strict=True))
        for key, choices in COLUMN_CHOICES.items():
            if values[key] in choices:
                values[key] = translate(views.cell_value_text(key, values[key]))
        rows.append(tuple(values[key] for key in COLUMNS))
    return views.importable_table(Text("table-participants"), rows, translate, context.local_now)


def representatives_table(context: Context, language: Language) -> Table:
    """Return a row per representative or contact. It can be imported again."""
    translate = get_translator(context, language)
    header = views.column_headings(("short_name", "inn", *CONTACT_COLUMNS), translate)
    header += (translate(Text("table-standing")), translate(Text("table-valid-until")))
    rows = []
    for organisation, people in _list_participants(context):
        details = organisation.details
        for person in people:
            is_contact = person.is_contact
            status = "contact" if is_contact else "main" if person.is_voting else "deputy"
            label = translate(Text(f"table-standing-{status}"))
            cells = (details.short_name, details.inn, *_person_cells(person, translate))
            rows.append((*cells, label, person.authority.valid_until))
    return Table(translate(Text("table-representatives")), header, tuple(rows), context.local_now)


def organisation_tasks_table(context: Context, language: Language) -> Table:
    """Return a row per open task, with its deadline and the organisation's first person."""
    translate = get_translator(context, language)
    header = views.column_headings(("short_name",), translate)
    header += (translate(Text("table-task")), translate(Text("table-until")))
    header += views.column_headings(CONTACT_COLUMNS, translate)
    participants = _list_participants(context)
    tasks = list_organisation_tasks(context, [organisation.id for organisation, _ in participants])
    rows = []
    for organisation, people in participants:
        contact = _first_person_cells(people, translate)
        for task in tasks[organisation.id]:
            text = translate(task.text)
            description = text[:1].upper() + text[1:]
            deadline = task.deadline and task.deadline.astimezone(context.app.zone)
            rows.append((organisation.name, description, deadline, *contact))
    title = translate(Text("table-tasks"))
    return Table(title, header, tuple(rows), context.local_now)


def _list_participants(context: Context) -> list[tuple[Organisation, list[Representative]]]:
    people = context.store.organisations.list_representatives_by_organisation()
    return [
        (organisation, people.get(organisation.id, []))
        for organisation in context.store.organisations.list_all()
        if organisation.is_confirmed
    ]


def _first_person_cells(
    people: list[Representative], translate: views.Translator
) -> list[str | None]:
    return _person_cells(people[0], translate) if people else [None] * len(CONTACT_COLUMNS)


def _person_cells(person: Representative, translate: views.Translator) -> list[str | None]:
    phone = translate(phone_text(person.phone)) if person.phone else None
    return [person.name, person.position, phone, person.email]
