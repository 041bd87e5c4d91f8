"""A renderer that dies is tried again, and then given up."""

from __future__ import annotations

import os

import pytest
from structlog.testing import capture_logs

from bot.lib.reports.render_process import MAX_ATTEMPTS, RenderError, RenderProcess


class FatalContent:
    """Ends the process that receives it, with the exit code 3."""

    def __reduce__(self) -> tuple[object, ...]:
        return os._exit, (3,)


def test_each_death_of_the_renderer_is_logged_with_its_exit_code() -> None:
    with capture_logs() as logs, pytest.raises(RenderError):
        RenderProcess().render(FatalContent())
    assert [entry["reason"] for entry in logs] == ["3"] * MAX_ATTEMPTS
