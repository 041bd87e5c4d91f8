"""The annexed register of participants, in Excel.

It has no people, notes or reasons, and of shares and staff's own columns only the values that may
stand beside a name.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal

from bot.features.people.labels import CLUSTER_ROLE_LABELS
from bot.features.people.models import Organisation
from bot.framework.request import Context
from bot.lib.reports.models import Translate
from bot.lib.reports.paper import UNKNOWN
from bot.lib.reports.spreadsheet_writer import Cell, PaperLayout, Table
from bot.plugins.dossier.roles import sort_by_role
from bot.plugins.figures.columns.labels import column_label, value_text
from bot.plugins.figures.columns.models import ColumnKind
from bot.plugins.figures.columns.printed import PrintedColumn, load_printed_columns

_NUMBER_CHARS = 7
_FIGURE_CHARS = 16
_TEXT_CHARS = 30
_STANDARD_CHARS = {
    "dossier-register-full-name": 40,
    "dossier-register-short-name": 26,
    "sheet-heading-inn": 16,
    "sheet-heading-ogrn": 19,
    "dossier-register-status": 15,
    "sheet-heading-cluster_role": 18,
    "sheet-heading-specialisation": _TEXT_CHARS,
    "sheet-heading-address": _TEXT_CHARS,
    "dossier-links-share": _FIGURE_CHARS,
}
"""The width of each column that any register may have, by the locale key of its heading."""


@dataclass(frozen=True)
class _Column:
    heading: str
    width_chars: int
    cells: Mapping[int, Cell]
    """The cells that have a value, by organisation id."""


def register_table(
    context: Context, participants: Sequence[Organisation], translate: Translate
) -> Table:
    """Return a row for each participant, numbered as in the dossier, and then the observers.

    Empty columns are left out.
    """
    columns = _list_standard_columns(participants, translate)
    for printed in load_printed_columns(context, {each.id for each in participants}):
        columns.append(_to_column(printed, translate))
    columns = [column for column in columns if column.cells]

    rows = []
    voters_first = sorted(sort_by_role(participants), key=lambda each: not each.votes)
    for number, participant in enumerate(voters_first, 1):
        cells = [column.cells.get(participant.id, UNKNOWN) for column in columns]
        rows.append((Decimal(number), *cells))

    remark = ""
    if any(UNKNOWN in row for row in rows):
        remark = translate("dossier-register-remark")
    layout = PaperLayout(
        subtitle=translate(
            "paper-annex-subtitle", cluster=context.app.cluster_name, day=context.today
        ),
        column_chars=(_NUMBER_CHARS, *(column.width_chars for column in columns)),
        remark=remark,
    )
    header = (translate("doc-column-number"), *(column.heading for column in columns))
    title = translate("dossier-register")
    return Table(title, header, tuple(rows), context.local_now, paper=layout)


def _list_standard_columns(
    participants: Sequence[Organisation], translate: Translate
) -> list[_Column]:
    cells: dict[str, dict[int, Cell]] = {key: {} for key in _STANDARD_CHARS}
    for participant in participants:
        for key, value in _describe(participant, translate).items():
            if value is not None:
                cells[key][participant.id] = value
    if cells["dossier-register-short-name"] == cells["dossier-register-full-name"]:
        cells["dossier-register-short-name"] = {}
    return [_Column(translate(key), chars, cells[key]) for key, chars in _STANDARD_CHARS.items()]


def _describe(participant: Organisation, translate: Translate) -> dict[str, Cell]:
    details = participant.details
    values: dict[str, Cell] = {
        "dossier-register-full-name": details.full_name,
        "dossier-register-short-name": details.short_name,
        "sheet-heading-inn": details.inn,
        "sheet-heading-ogrn": details.ogrn,
        "dossier-register-status": translate(
            "dossier-register-takes-part", status=str(participant.status)
        ),
        "sheet-heading-specialisation": details.specialisation,
        "sheet-heading-address": details.address,
    }
    if details.cluster_role:
        role = CLUSTER_ROLE_LABELS[details.cluster_role]
        values["sheet-heading-cluster_role"] = translate(role.key)
    if details.cluster_share:
        values["dossier-links-share"] = Decimal(details.cluster_share)
    return values


def _to_column(printed: PrintedColumn, translate: Translate) -> _Column:
    cells: dict[int, Cell] = {}
    for organisation_id, value in printed.values.items():
        if isinstance(value, bool):
            cells[organisation_id] = translate(value_text(value).key)
        else:
            cells[organisation_id] = value
    width_chars = _FIGURE_CHARS
    if printed.column.kind is ColumnKind.TEXT:
        width_chars = _TEXT_CHARS
    heading = translate("as-is", text=column_label(printed.column, printed.year))
    return _Column(heading, width_chars, cells)
