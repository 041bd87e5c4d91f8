"""A database harness and sample data for storage tests."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import MappingProxyType
from typing import Any

from bot.address import telegram_address
from bot.people.applications.rules import ApplicationKind
from bot.people.models import Authority, Basis, OrganisationDetails
from storage.database import Database
from storage.sql import RawConnection
from storage.store import Store
from tests.support import engines

NOW = datetime(2026, 11, 25, 3, 0, tzinfo=UTC)
MINUTE = timedelta(minutes=1)
MICROSECOND = timedelta(microseconds=1)
INN = "5499000018"
OTHER_INN = "5499000025"
APPLICATION_ANSWERS: Mapping[str, str] = MappingProxyType(
    {
        "inn": INN,
        "ogrn": "1165499000017",
        "short_name": "АО «Обской медтехнопарк»",
        "offers": "Чистые помещения\nОфисы — 100 м²",
    }
)
TECHNOPARK = OrganisationDetails(
    inn=INN,
    ogrn="1165499000017",
    kpp="549901001",
    full_name="Акционерное общество «Обской медицинский технопарк»",
    short_name="АО «Обской медтехнопарк»",
    legal_form="nao",
    cluster_role="infrastructure",
    specialisation="Управление технопарком",
    offers="Чистые помещения",
    needs="Резиденты",
    address="630000, г. Новосибирск, ул. Примерная, д. 1",
)
HEAD_AUTHORITY = Authority(Basis.HEAD)


class DatabaseHarness:
    """An open database with raw SQL access and shortcuts that insert test data."""

    def __init__(self, database: Database, path: Path) -> None:
        self.database = database
        self.path = path

    async def run(self, work: Callable[[Store], Any]) -> Any:
        """Call `work(store)` in a transaction and return its result."""
        return await self.database.transaction(work)

    def connect(self) -> AbstractContextManager[RawConnection]:
        """Open a separate autocommit connection."""
        return engines.current.connect(self.path)

    def rows(self, query: str) -> list[tuple[Any, ...]]:
        """Run a query on a separate connection, which sees only committed data."""
        with self.connect() as connection:
            return connection.execute(query).fetchall()

    def execute(self, *statements: str) -> None:
        """Run raw SQL statements, bypassing the repositories."""
        with self.connect() as connection:
            for statement in statements:
                connection.execute(statement)

    async def add_people(self, count: int) -> list[int]:
        """Add people with Telegram accounts 1000, 1001, … and return their person ids."""

        def work(store: Store) -> list[int]:
            people = [
                store.people.add_with_identity(
                    telegram_address(1000 + n),
                    ref=f"ref-{n}",
                    name=f"Имя-{n}",
                    language="ru",
                    now=NOW,
                )
                for n in range(count)
            ]
            return [person.id for person in people if person]

        return await self.run(work)

    async def add_application(self, person_id: int, inn: str = INN, **overrides: Any) -> int | None:
        """Submit an application, by default for a new organisation.

        Returns its id, or None if the repository rejects it.
        """
        fields = {"answers": {**APPLICATION_ANSWERS, "inn": inn}, "now": NOW} | overrides
        kind = fields.pop("kind", ApplicationKind.ORGANISATION)
        return await self.run(lambda s: s.applications.add(kind, person_id, inn=inn, **fields))

    async def add_organisation(self, inn: str = INN) -> int:
        """Add a voting organisation and return its id."""
        details = replace(TECHNOPARK, inn=inn)
        return await self.run(lambda s: s.organisations.add(details, votes=True))

    async def add_representative(
        self, organisation_id: int, person_id: int, **overrides: Any
    ) -> int | None:
        """Add a representative, by default the head; return the id, or None if rejected."""
        fields = {
            "position": "Директор",
            "phone": "+73830000001",
            "email": "org01@example.org",
            "authority": HEAD_AUTHORITY,
            "now": NOW,
        } | overrides
        return await self.run(
            lambda s: s.organisations.add_representative(organisation_id, person_id, **fields)
        )
