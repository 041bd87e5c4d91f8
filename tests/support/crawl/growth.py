"""Finds requests that run more statements in a larger cluster.

The cluster is enlarged in whatever state the crawl has reached, by copying every organisation with
its people and with its rows in every table that names an organisation. A button that carries
a count of organisations is refused in the enlarged cluster, so it needs a test of its own.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Iterator
from graphlib import TopologicalSorter
from sqlite3 import Connection
from unittest.mock import patch

from bot.framework.forms import services as form_services
from bot.runtime.inbound.reply import Reply
from tests.support.crawl.cluster import Cluster, ignore_journal_mismatches
from tests.support.plugins import collect_items
from tests.support.statements import count_statements

Send = Callable[[], Reply | None]

_ID_STEP = 1000
"""Copy n of a row has the original's id plus n times this."""
_FULL_PAGE_COPIES = 30
"""So many copies of one row fill a page, in the chat and on the website."""
_PERSON_COLUMNS = {
    "people": "id",
    "identities": "person_id",
    "consents": "person_id",
}
"""Tables whose rows are copied for representatives, with the column that names the person."""
_ORGANISATION_COLUMNS = collect_items("crawl", "ORGANISATION_COLUMNS")
"""Each (table, column) that names an organisation without a foreign key."""
_ONCE_PER_ACTION = {"insert_journal_entry", "update_action_item"}


class GrowthCheck:
    """Repeats a request in enlarged clusters whenever its route runs a query for the first time."""

    def __init__(self, cluster: Cluster) -> None:
        self.findings: dict[str, str] = {}
        """Route -> the queries that ran more often."""
        self._cluster = cluster
        self._copy_statements = list(_build_copy_statements(cluster.copy))
        self._seen_queries: dict[str, set[str]] = defaultdict(set)

    def send(self, route: str, send: Send) -> Reply | None:
        """Return the result of `send`, with the effects of calling it once."""
        connection = self._cluster.copy
        connection.execute("SAVEPOINT growth")
        try:
            with count_statements() as counts:
                reply = send()
            if reply is None or reply.refused or counts.keys() <= self._seen_queries[route]:
                return reply
            self._seen_queries[route] |= counts.keys()
            connection.execute("ROLLBACK TO growth")
            self._check(route, send, counts)
            return send()
        finally:
            connection.execute("RELEASE growth")

    def _check(self, route: str, send: Send, counts: Counter[str]) -> None:
        if not self._count_enlarged(send, copies=1) - counts:
            return
        # A list may load the rows of one page one by one, so compare clusters whose pages are full.
        smaller = self._count_enlarged(send, copies=_FULL_PAGE_COPIES)
        extra = self._count_enlarged(send, copies=_FULL_PAGE_COPIES + 1) - smaller
        # A request that is journalled for each organisation is that many actions. So is one that
        # tells the news of each copy's own milestone.
        if extra and _ONCE_PER_ACTION.isdisjoint(extra):
            self.findings[route] = ", ".join(f"{name} +{count}" for name, count in extra.items())

    def _count_enlarged(self, send: Send, *, copies: int) -> Counter[str]:
        with self._cluster.rolled_back(), ignore_journal_mismatches():
            for statement in self._copy_statements:
                self._cluster.copy.execute(statement, {"copies": copies})
            # The copies change a review's number of recipients, which would stop every submission.
            with (
                patch.object(form_services, "_reads_the_same", return_value=True),
                count_statements() as counts,
            ):
                send()
        return counts


def _build_copy_statements(connection: Connection) -> Iterator[str]:
    """Yield statements that add `:copies` copies of every organisation."""
    tables = connection.execute("SELECT name FROM sqlite_master WHERE type = 'table'").fetchall()
    parents = {table: _list_parents(connection, table) for (table,) in tables}
    conditions = {
        table: " OR ".join(f"t.{column} IS NOT NULL" for column in columns)
        for table in parents
        if (columns := [name for name, to in parents[table].items() if to == "organisations"])
    }
    conditions["organisations"] = "1"
    for table in collect_items("crawl", "UNCOPIED_TABLES"):
        del conditions[table]
    for table, column in _PERSON_COLUMNS.items():
        conditions[table] = f"t.{column} IN (SELECT person_id FROM listings)"
    copied_parents = {
        table: {name: parent for name, parent in parents[table].items() if parent in conditions}
        for table in conditions
    }
    order = {table: {*copied_parents[table].values()} - {table} for table in conditions}
    for table in ("votes", "dissents"):
        order[table].add("ballot_rolls")  # a key of two columns
    for table in TopologicalSorter(order).static_order():
        values = ", ".join(_list_copied_values(connection, table, copied_parents[table]))
        yield f"""WITH RECURSIVE n (step) AS (
                SELECT {_ID_STEP} UNION SELECT step + {_ID_STEP} FROM n LIMIT :copies
            )
            INSERT OR IGNORE INTO {table} SELECT {values} FROM n, {table} t
            WHERE {conditions[table]}"""


def _list_parents(connection: Connection, table: str) -> dict[str, str]:
    """Map the columns of a table that hold ids to the tables that they refer to."""
    keys = connection.execute(f"PRAGMA foreign_key_list({table})")
    return {key["from"]: key["table"] for key in keys if key["to"] == "id"} | {
        column["name"]: "organisations"
        for column in connection.execute(f"PRAGMA table_info({table})")
        if column["name"] == "organisation_id" or (table, column["name"]) in _ORGANISATION_COLUMNS
    }


def _list_copied_values(
    connection: Connection, table: str, parents: dict[str, str]
) -> Iterator[str]:
    """Yield an SQL expression for each column of the copy of the row `t`."""
    for column in connection.execute(f"PRAGMA table_info({table})").fetchall():
        name = column["name"]
        if name == "id":
            yield "t.id + step"
        elif name in parents:
            copy = f"SELECT id FROM {parents[name]} WHERE id = t.{name} + step"
            yield f"COALESCE(({copy}), t.{name})"
        elif name == "ref" or (table, name) == ("identities", "address"):
            yield f"step || t.{name}"
        else:
            yield "NULL" if (table, name) == ("organisations", "inn") else f"t.{name}"
