"""The imports of the benchmark of every feature: 300 rows at the usual size."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from io import BytesIO
from itertools import cycle, islice
from xml.sax.saxutils import escape
from zipfile import ZIP_DEFLATED, ZipFile

from xlsxwriter import Workbook

from bot.plugins.spreadsheet_import.callbacks import ConfirmImport, ImportList, ShowImport
from bot.plugins.spreadsheet_import.forms import MAX_PASTED_CHARS
from bot.plugins.spreadsheet_import.parser import MAX_ROWS
from tests.bench.features.clusters import Size
from tests.bench.features.scripts import CHAT, Paste, Script, Step, Upload
from tests.bench.features.seeded import list_companies
from tests.plugins.spreadsheet_import.steps import make_xlsx
from tests.support.crawl.roles import Role

HEADER = ("Наименование", "ИНН", "ФИО", "Должность", "Телефон", "E-mail", "Адрес")
IMPORT_ID = 3
"""That of the next list: the crawl has sent two."""
ROWS_PER_ITEM = 30
PASTED_ROWS_PER_ITEM = 6
"""At ten times the items, that is nearly the longest list that can be pasted."""


def list_rows(count: int) -> list[tuple[str, ...]]:
    """Return the header and the companies from the end of the list, which the cluster lacks."""
    rows = [
        (each.name, each.inn, each.person, each.position, each.phone, each.email, each.address)
        for each in list_companies()[-count:]
    ]
    return [HEADER, *rows]


def _make_workbook(size: Size) -> bytes:
    return make_xlsx(*list_rows(size.items * ROWS_PER_ITEM))


def _make_list(size: Size) -> str:
    text = "\n".join("\t".join(row[:3]) for row in list_rows(size.items * PASTED_ROWS_PER_ITEM))
    assert len(text) <= MAX_PASTED_CHARS
    return text


def _make_longest_workbook(size: Size) -> bytes:
    return make_xlsx(*list_rows((MAX_ROWS - 1) * size.items // 100))


def _make_sparse_workbook(_size: Size) -> bytes:
    """Return three rows, and a space in the last row that a sheet can have."""
    buffer = BytesIO()
    with Workbook(buffer, {"in_memory": True}) as workbook:
        sheet = workbook.add_worksheet()
        for number, cells in enumerate(list_rows(3)):
            sheet.write_row(number, 0, cells)
        sheet.write("Z1048576", " ")
    return buffer.getvalue()


def _make_oversized_workbook(size: Size) -> bytes:
    """Return 100,000 rows at ten times the items."""
    rows = [
        (f"ООО «Завод {number}»", 5_400_000_000 + number) for number in range(size.items * 1000)
    ]
    return make_xlsx(HEADER[:2], *rows)


def _make_ods(rows: Iterable[tuple[str, ...]]) -> bytes:
    namespaces = " ".join(
        f'xmlns:{name}="urn:oasis:names:tc:opendocument:xmlns:{name}:1.0"'
        for name in ("office", "table", "text")
    )
    xml = [f"<office:document-content {namespaces}><office:body><office:spreadsheet>"]
    xml.append('<table:table table:name="1">')
    cell = '<table:table-cell office:value-type="string"><text:p>{}</text:p></table:table-cell>'
    for row in rows:
        xml += ["<table:table-row>", *map(cell.format, map(escape, row)), "</table:table-row>"]
    xml.append("</table:table></office:spreadsheet></office:body></office:document-content>")
    buffer = BytesIO()
    with ZipFile(buffer, "w", ZIP_DEFLATED) as archive:
        archive.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        archive.writestr("META-INF/manifest.xml", "<manifest/>")
        archive.writestr("content.xml", "".join(xml))
    return buffer.getvalue()


def _make_oversized_ods(size: Size) -> bytes:
    """Return 100,000 full rows at ten times the items."""
    return _make_ods(islice(cycle(list_rows(MAX_ROWS)), size.items * 1000))


def _send(name: str, make: Callable[[Size], bytes], *steps: Step, suffix: str = "xlsx") -> Script:
    return Script(
        name,
        Role.ORGANISER,
        [Upload(f"list.{suffix}", make), *steps],
        setup=[(Role.ORGANISER, ImportList())],
        interfaces=[CHAT],
    )


_CONFIRM = (ShowImport(IMPORT_ID), ConfirmImport)
LARGE_FILES = [
    _send("the longest sheet", _make_longest_workbook, *_CONFIRM),
    _send("a sheet with a far cell", _make_sparse_workbook),
]
OVERSIZED_FILES = [
    _send("an oversized sheet", _make_oversized_workbook),
    _send("an oversized ODS sheet", _make_oversized_ods, suffix="ods"),
]
SCRIPTS = [
    Script(
        "import of a file",
        Role.ORGANISER,
        [ImportList(), Upload("list.xlsx", _make_workbook), *_CONFIRM],
        form="import",
    ),
    Script("import of a pasted list", Role.ORGANISER, [ImportList(), Paste(_make_list), *_CONFIRM]),
]
