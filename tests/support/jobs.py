"""Kinds of scheduled job for tests."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.framework.feature import UNKNOWN_JOB, JobHandler, JobType
from tests.support.plugins import ALL_FEATURES


def make_job_type(handler: JobHandler) -> JobType:
    return replace(UNKNOWN_JOB, handler=handler)


def patch_job(monkeypatch: pytest.MonkeyPatch, kind: str, handler: JobHandler) -> None:
    """Give a kind of job another handler, or declare a new kind."""
    job_type = ALL_FEATURES.jobs.get(kind, UNKNOWN_JOB)
    monkeypatch.setitem(ALL_FEATURES.jobs, kind, replace(job_type, handler=handler))
