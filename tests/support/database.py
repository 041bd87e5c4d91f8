"""A database harness and sample data for storage tests."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import AbstractContextManager
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

from bot.features.people.models import (
    ListingDetails,
    ListingRole,
    OrganisationDetails,
    OrganisationStatus,
)
from bot.lib.address import telegram_address
from storage.database import Database
from storage.sql import RawConnection
from storage.store import Store
from tests.support import engines

NOW = datetime(2026, 11, 25, 3, 0, tzinfo=UTC)
MINUTE = timedelta(minutes=1)
MICROSECOND = timedelta(microseconds=1)
INN = "5499000018"
OTHER_INN = "5499000025"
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

    async def add_organisation(self, inn: str = INN) -> int:
        """Add a voting organisation and return its id."""
        details = replace(TECHNOPARK, inn=inn)
        return await self.run(lambda s: s.organisations.add(details, OrganisationStatus.VOTES))

    async def add_representative(
        self, organisation_id: int, person_id: int, role: ListingRole = ListingRole.MAIN
    ) -> int:
        """List a person for an organisation and return the listing's id."""
        details = ListingDetails(position="Директор", phone="+73830000001")
        return await self.run(
            lambda s: s.listings.add(
                organisation_id, person_id, role, details, listed_by=None, now=NOW
            )
        )
