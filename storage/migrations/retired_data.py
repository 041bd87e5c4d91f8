"""Reads what people entered and an upgrade takes off the screens, just before it does so.

The queries fit only the schema that the migration BEFORE_VERSION finds, on either engine. Drafts
and unsent answers are dropped too, but are their writers' alone, and are never read here.
"""

from __future__ import annotations

import json
from dataclasses import dataclass

from storage.sql import RawConnection

BEFORE_VERSION = 27

_SELECT_REPORTS = """
SELECT year, results, plans FROM annual_report_texts
WHERE results <> '' OR plans <> '' ORDER BY year
"""
_SELECT_POLL_ANSWERS = """
SELECT p.question, o.short_name, p.options, a.marks
FROM poll_answers a JOIN polls p ON p.id = a.poll_id
JOIN organisations o ON o.id = a.organisation_id
WHERE a.marks <> '' AND p.hides_names = 0 AND 'former' = (
    SELECT CASE
        WHEN e.act IN ('organisation_added', 'status_changed') THEN e.value ELSE 'former'
    END
    FROM activity e
    WHERE e.organisation_id = a.organisation_id AND e.at <= p.closes_at AND e.act IN (
        'organisation_added', 'status_changed', 'organisation_deleted', 'organisations_merged'
    )
    ORDER BY e.id DESC LIMIT 1
)
ORDER BY p.id, o.id
"""
# Only the migrations have made such entries without an author.
_SELECT_SHARE_HOLDERS = """
SELECT o.short_name FROM changes c JOIN organisations o ON o.id = c.subject_id
WHERE c.field = 'organisation_cluster_share' AND c.author_id IS NULL AND c.new_value = ''
ORDER BY c.id
"""
_SELECT_CONTRACT_LINKS = """
SELECT supplier.short_name || ' → ' || customer.short_name || ': ' || l.subject
FROM changes c JOIN links l ON l.id = c.subject_id
JOIN organisations supplier ON supplier.id = l.supplier_id
JOIN organisations customer ON customer.id = l.customer_id
WHERE c.field = 'link_contract' AND c.author_id IS NULL AND c.new_value = ''
ORDER BY c.id
"""


@dataclass(frozen=True)
class AnnualReport:
    year: int
    results: str
    plans: str


@dataclass(frozen=True)
class PollAnswer:
    question: str
    organisation: str
    options: list[str]


@dataclass(frozen=True)
class RetiredData:
    """What a cluster is about to lose, or no longer show."""

    language: str
    """The cluster's; "" if it was never stored."""
    reports: list[AnnualReport]
    poll_answers: list[PollAnswer]
    """Those of organisations that left before the close. Never one from an anonymous poll."""
    share_holders: list[str]
    """The organisations whose share of output was given in confidence, and is in their history."""
    contract_links: list[str]
    """The links with such a contract, each as "supplier → customer: subject"."""


def read_retired_data(connection: RawConnection) -> RetiredData:
    reports = [AnnualReport(*row) for row in connection.execute(_SELECT_REPORTS).fetchall()]
    answers = []
    for question, name, options, marks in connection.execute(_SELECT_POLL_ANSWERS).fetchall():
        titles = [title for key, title in json.loads(options) if str(key) in marks.split()]
        answers.append(PollAnswer(question, name, titles))
    return RetiredData(
        language=connection.execute("SELECT language FROM cluster_settings").fetchone()[0],
        reports=reports,
        poll_answers=answers,
        share_holders=[row[0] for row in connection.execute(_SELECT_SHARE_HOLDERS).fetchall()],
        contract_links=[row[0] for row in connection.execute(_SELECT_CONTRACT_LINKS).fetchall()],
    )
