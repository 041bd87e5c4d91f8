"""What the crawl observes of one request: the output and the changed rows."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache, partial
from inspect import getclosurevars, ismethod
from io import BytesIO
from itertools import chain
from sqlite3 import Connection
from typing import Any
from zipfile import ZipFile

from bot.framework.forms.draft import Draft
from bot.framework.rendered import RenderedScreen
from bot.framework.screen import LazyFile, TextFile
from bot.lib.charts.chart import Chart
from bot.runtime.inbound.events import InboundEvent
from bot.runtime.inbound.reply import Reply
from bot.sandbox.telegram.text import plain_spaces
from tests.support.crawl.roles import Role

_BOOKKEEPING = {
    "cards",
    "handled_updates",
    "pending_replies",
    "restore_times",
    "text_targets",
    "typed_messages",
}
"""Tables that any request may change: what has been handled or shown, and where text goes."""
_rendered_files: dict[str, bytes] = {}


@dataclass(frozen=True)
class Change:
    """A row that was added or removed. An update is one of each."""

    table: str
    row: Mapping[str, Any]
    is_added: bool


@dataclass
class Visit:
    """One request and its effects."""

    role: Role
    route: str
    """The name of the callback class, "/command", "form <name>" or the path of a web page."""
    request: object
    """What was sent."""
    history: tuple[Visit, ...] = ()
    """The visits that changed the cluster's state before this one."""
    text: str = ""
    """Everything that the person got: screen, buttons, alert and files."""
    changes: Sequence[Change] = ()
    error: str = ""
    """The traceback, if the request raised."""
    is_repeat: bool = False
    """Whether this was a duplicate update or a GET, which must only show the current state."""
    reply: Reply | None = None
    """The reply in the chat; None on the web."""
    event: InboundEvent | None = None
    """What the bot received in the chat, such as a press with its stamp; None on the web."""
    draft: Draft | None = None
    """The open draft, if the request saved or resumed one in the chat."""
    known: str = ""
    """Text that the crawl itself gave the person, which is therefore no disclosure."""
    flipped_texts: dict[str, str] = field(default_factory=dict)
    """By table, `text` of the same request under `Cluster.flipped`."""
    confirmed_route: str = ""
    """For a "Yes", the route that had asked for it."""

    @property
    def buttons(self) -> list[str]:
        """The callback data of the reply's buttons, including those under "More"."""
        return list_button_data(self.reply.rendered) if self.reply else []

    @property
    def is_accepted(self) -> bool:
        return self.reply is not None and not self.reply.refused and not self.is_repeat


class ChangeLog:
    """Records changed rows with temporary triggers, so a rolled-back change leaves no entry."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        connection.execute("PRAGMA temp_store = MEMORY")
        connection.execute("CREATE TEMP TABLE IF NOT EXISTS change_log (name, sign, content)")
        tables = "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite%'"
        for table in {name for (name,) in connection.execute(tables)} - _BOOKKEEPING:
            removed, added = self._log_row(table, "old", -1), self._log_row(table, "new", 1)
            for event, body in ("INSERT", added), ("DELETE", removed), ("UPDATE", removed + added):
                connection.execute(
                    f"CREATE TEMP TRIGGER IF NOT EXISTS log_{event}_{table} "
                    f"AFTER {event} ON main.{table} BEGIN {body} END"
                )

    def _log_row(self, table: str, row: str, sign: int) -> str:
        columns = self._connection.execute(f"PRAGMA table_info({table})")
        names = [name for _, name, type_, *_ in columns if type_ != "BLOB"]
        # Whoever checks in first fixes the hall's numbers, which is no edit of the meeting.
        pairs = (f"'{name}', {row}.{name}" for name in names if name != "hall_order")
        return f"INSERT INTO change_log VALUES ('{table}', {sign}, json_object({','.join(pairs)}));"

    def is_empty(self) -> bool:
        """Return whether no row was written since the last `take`."""
        return self._connection.execute("SELECT 1 FROM change_log LIMIT 1").fetchone() is None

    def take(self) -> list[Change]:
        """Return the net changes since the last call."""
        rows = self._connection.execute(
            "SELECT name, content, sum(sign) FROM change_log GROUP BY 1, 2 HAVING sum(sign) <> 0"
        ).fetchall()
        self._connection.execute("DELETE FROM change_log")
        return [Change(table, json.loads(row), sign > 0) for table, row, sign in rows]


def list_button_data(shown: RenderedScreen) -> list[str]:
    """Return the data of all that can be pressed. A reply to an email's owner has no keyboard."""
    found = [button.data for button in chain(*shown.buttons, shown.actions)]
    for row in chain.from_iterable(block.rows for block in shown.blocks):
        found += [row.link, row.chat_link, *(button.data for button in row.buttons)]
    return [data.lstrip("=#") for data in found if data]


def reply_text(reply: Reply) -> str:
    """Return the screen, the references of its attachments and the text of its generated files."""
    shown = reply.rendered
    labels = (f"{label} {url}" for label, _, url, *_ in chain(*shown.buttons, shown.actions))
    cells = (cell for block in shown.blocks for row in block.rows for cell in row.cells)
    charts = (chart_text(block.chart) for block in shown.blocks if block.chart)
    return "\n".join(
        [
            shown.alert,
            plain_spaces(shown.html),
            shown.document,
            *labels,
            *cells,
            *charts,
            _file_text(reply.file),
        ]
    )


def chart_text(chart: Chart[str]) -> str:
    """Return all the labels of a chart, before any is shortened."""
    labels = []

    def collect(label: str) -> str:
        labels.append(label)
        return label

    chart.translate(collect)
    return " ".join(labels)


def _file_text(file: TextFile | LazyFile | None) -> str:
    if file is None:
        return ""
    if isinstance(file, TextFile):
        return f"{file.name} {file.content}"
    return f"{file.name} {extract_text(render_once(file))}"


def render_once(file: LazyFile) -> bytes:
    """Return a file's content. Rendering is slow, and many roles get the same file."""
    render = file.render
    if isinstance(render, partial) or ismethod(render):
        arguments = repr(render)  # it shows the arguments, or the dataclass that has the method
    else:
        arguments = repr(getclosurevars(render).nonlocals)
    key = re.sub(r" at 0x\w+", "", f"{file.name} {arguments}")
    if key not in _rendered_files:
        _rendered_files[key] = render()
    return _rendered_files[key]


@lru_cache(maxsize=64)
def extract_text(content: bytes) -> str:
    """Return the text of a DOCX, XLSX, ZIP or text file; "" for an image."""
    if content.startswith(b"PK"):
        with ZipFile(BytesIO(content)) as archive:
            parts = " ".join(extract_text(archive.read(name)) for name in archive.namelist())
        return re.sub(r"<dcterms:[^<]+|<[^>]+>", " ", parts)  # dcterms: when it was rendered
    return "" if content.startswith(b"\x89PNG") else content.decode(errors="ignore")
