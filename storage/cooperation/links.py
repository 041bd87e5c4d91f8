"""Storage of links, declared shares, benchmarks and surveys of links."""

from __future__ import annotations

import json
from collections.abc import Collection
from dataclasses import asdict
from datetime import date, datetime

from bot.cooperation.connectedness.rules import Benchmarks
from bot.cooperation.links.rules import Link, LinkSurvey, Party
from storage.sql import Repository, from_row


class LinkRepository(Repository):
    """A link is returned only while both of its sides are participants."""

    def add(self, link: Link) -> Link:
        """Insert a link and return it with its id and the names of its sides."""
        return self.get(self._sql.value("insert_link", **asdict(link)))

    def save(self, link: Link) -> None:
        self._sql.change("update_link", **asdict(link))

    def get(self, link_id: int) -> Link:
        return self._sql.get("get_link", Link, "links-missing", id=link_id)

    def find(self, link_id: int) -> Link | None:
        return self._sql.find("get_link", Link, id=link_id)

    def count_confirmed(self) -> int:
        return int(self._sql.value("count_confirmed_links"))

    def list_open(self) -> list[Link]:
        """Return all proposed and confirmed links, oldest first."""
        return self._sql.list_of("list_open_links", Link)

    def list_for_organisation(self, organisation_id: int) -> list[Link]:
        """Return its proposed and confirmed links, those that await an answer first."""
        return self._sql.list_of("list_open_links_for_organisation", Link, id=organisation_id)

    def list_awaiting(self, organisation_ids: Collection[int]) -> list[Link]:
        ids = json.dumps(list(organisation_ids))
        return self._sql.list_of("list_links_awaiting_organisations", Link, ids=ids)

    def list_awaiting_unreachable(self) -> list[Link]:
        """Return the links whose awaited side has no representative who gets messages."""
        return self._sql.list_of("list_links_awaiting_unreachable", Link)

    def list_parties(self) -> list[Party]:
        """Return all participants by name."""
        return self._sql.list_of("list_link_parties", Party)

    def find_share(self, organisation_id: int) -> int | None:
        """Return the declared share in per cent, or None if there is none."""
        percent: int | None = self._sql.value("find_declared_share", id=organisation_id)
        return percent

    def save_share(self, organisation_id: int, percent: int) -> None:
        self._sql.change("upsert_declared_share", id=organisation_id, percent=percent)

    def get_benchmarks(self) -> Benchmarks:
        return from_row(Benchmarks, self._sql.one("get_cluster_settings"))

    def save_benchmarks(self, benchmarks: Benchmarks) -> None:
        self._sql.change("update_benchmarks", **asdict(benchmarks))


class LinkSurveyRepository(Repository):
    def add(self, due: date, now: datetime) -> LinkSurvey:
        return LinkSurvey(self._sql.value("insert_link_survey", due=due, at=now), due, now)

    def save_due(self, survey: LinkSurvey) -> None:
        self._sql.change("update_link_survey_due", id=survey.id, due=survey.due)

    def find_open(self, today: date) -> LinkSurvey | None:
        survey = self._sql.find("find_latest_link_survey", LinkSurvey)
        return survey if survey and survey.is_open(today) else None

    def add_answer(self, survey_id: int, organisation_id: int) -> bool:
        """Record that an organisation has answered; return False if it already had."""
        params = {"survey_id": survey_id, "organisation_id": organisation_id}
        return self._sql.change("insert_link_survey_answer", **params) > 0

    def filter_unanswered(self, survey_id: int, organisation_ids: Collection[int]) -> set[int]:
        """Return those of the organisations that have not answered the survey."""
        ids = json.dumps(list(organisation_ids))
        rows = self._sql.all("list_link_survey_answers", survey_id=survey_id, ids=ids)
        return set(organisation_ids) - {row["organisation_id"] for row in rows}

    def list_non_responder_ids(self, survey_id: int) -> list[int]:
        rows = self._sql.all("list_link_survey_non_responders", survey_id=survey_id)
        return [row["id"] for row in rows]
