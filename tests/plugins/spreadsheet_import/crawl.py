"""What the route crawl needs to know about imported lists."""

from __future__ import annotations

from bot.plugins.spreadsheet_import.callbacks import AddLeftOutRow
from tests.plugins.spreadsheet_import.steps import import_list, make_xlsx, upload_spreadsheet
from tests.support.crawl.cluster import PARTICIPANTS, Cluster, Stage
from tests.support.crawl.rights import (
    BY_STAFF,
    INSIDERS,
    STAFF,
    Grant,
)
from tests.support.crawl.roles import (
    Role,
)
from tests.support.crawl.steps import State


async def import_organisations(cluster: Cluster) -> None:
    rows = [(each.short_name, each.inn, "с правом голоса") for each in PARTICIPANTS.values()]
    await import_list(cluster, make_xlsx(("Название", "ИНН", "Участие"), *rows))


async def _upload_lists(cluster: Cluster) -> None:
    """Each organiser has sent a list and not confirmed it."""
    for role, secret in ((Role.ORGANISER, "UploadedRow"), (Role.SECOND_ORGANISER, "ForeignRow")):
        rows = [
            (f"ООО «{secret}»", name, "office@example.org")
            for name in ("Анна Орлова", "Олег Котов")
        ]
        sheet = make_xlsx(("Название", "ФИО", "Почта"), *rows)
        await upload_spreadsheet(cluster, sheet, person=role.value)


STEPS = {Stage.REQUESTS_PENDING: _upload_lists}
STATES = (
    State(
        [AddLeftOutRow(1)],
        sql="""INSERT INTO import_tasks (id, row_number, note, created_at)
            VALUES (1, 2, '{"key": "doubtful", "column": "", "values": {"cell": "Роснано"}}', 0)""",
    ),
)
OBJECTS = {
    "import": "SELECT id FROM imports",
}


SECRETS = {
    "UploadedRow": {Role.ORGANISER},  # a list is its sender's until it is imported
    "ForeignRow": {Role.SECOND_ORGANISER},
}
PUBLICATIONS = [(["ConfirmImport"], "UploadedRow", INSIDERS)]
TABLES = {
    "import_tasks": [BY_STAFF],
    "imports": [Grant(STAFF, "person", "sent_by")],
}
ROUTE_GRANTS = {
    ("ConfirmImport", "identities"): [Grant(STAFF, "newcomer", "person_id")],
}

KNOWN_GAPS = {
    route: {"import-changed", "import-gone", "button-expired"}
    for route in ("AnswerAboutAddress", "AnswerAboutColumn", "ConfirmImport", "DiscardImport")
}
"""A preview is not redrawn. Like a form's review, it is checked when it is answered."""


UNCHECKED = ("AddLeftOutRow", "AnswerAboutColumn", "AnswerAboutOrganisation", "DismissImportTask")
"""These change no record in the crawl of cards."""
UNANNOUNCED_DELETION = dict.fromkeys(
    ("form import import_source", "ConfirmImport", "DiscardImport"),
    "An uploaded list is no record's file. It is kept only until it is imported or given up.",
)
