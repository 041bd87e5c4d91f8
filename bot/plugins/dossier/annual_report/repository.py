"""The texts of annual reports, and the history from which a report rebuilds a past year."""

from __future__ import annotations

import json
from dataclasses import asdict
from datetime import datetime

from bot.features.people.models import MembershipChange
from bot.plugins.cooperation.models import Link
from bot.plugins.dossier.annual_report.models import (
    LinkAnswer,
    RecordChange,
    StartOfRecords,
    YearTexts,
)
from storage.sql import Repository, from_row


class AnnualReportRepository(Repository):
    def save_texts(self, texts: YearTexts) -> None:
        self._sql.change("save_annual_report_texts", **asdict(texts))

    def load_texts(self) -> dict[int, YearTexts]:
        """Return the texts by year. A year for which nothing was ever written is missing."""
        rows = self._sql.list_of("list_annual_report_texts", YearTexts)
        return {texts.year: texts for texts in rows}

    def get_start_of_records(self) -> StartOfRecords:
        return from_row(StartOfRecords, self._sql.one("find_start_of_records"))

    def list_register_changes(self) -> list[MembershipChange]:
        """Return the log of the register, oldest first, without deleted organisations."""
        return self._sql.list_of("list_register_changes", MembershipChange)

    def load_histories(self, type_name: str) -> dict[int, list[RecordChange]]:
        """Return the history of each record of a type by its id, oldest entry first."""
        histories: dict[int, list[RecordChange]] = {}
        for change in self._sql.list_of("list_changes_of_type", RecordChange, type=type_name):
            histories.setdefault(change.subject_id, []).append(change)
        return histories

    def list_links(self) -> list[Link]:
        """Return the links in any state, also those of former participants."""
        return self._sql.list_of("list_links_ever_stated", Link)

    def load_link_answers(self) -> dict[int, list[LinkAnswer]]:
        """Return the answers to each link by its id, oldest first. Scans the journal."""
        answers: dict[int, list[LinkAnswer]] = {}
        for row in self._sql.all("list_link_answers"):
            entry = json.loads(row["entry"])
            answer = LinkAnswer(
                at=datetime.fromisoformat(entry["at"]),
                is_confirmation=entry["action"] == "link confirmed",
            )
            answers.setdefault(entry["details"]["link"], []).append(answer)
        return answers
