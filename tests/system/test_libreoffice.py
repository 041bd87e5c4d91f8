"""The minutes of 2016 as LibreOffice lays them out: a PDF with all their words."""

from __future__ import annotations

import subprocess
from pathlib import Path

from bot.reports.minutes import render_minutes
from tests.support.programs import require_program
from tests.support.samples.reports import MINUTES, RUSSIAN


def test_an_office_program_turns_the_minutes_into_a_pdf(tmp_path: Path):
    (tmp_path / "minutes.docx").write_bytes(render_minutes(MINUTES, RUSSIAN))
    profile = f"-env:UserInstallation=file://{tmp_path}/profile"
    how = ("--headless", "--convert-to", "pdf", "--outdir", tmp_path)
    _run(require_program("soffice"), profile, *how, tmp_path / "minutes.docx")
    said = " ".join(
        _run(require_program("pdftotext"), "-layout", tmp_path / "minutes.pdf", "-").split()
    )
    assert "ПРОТОКОЛ № 1 от 5 июля 2016 г." in said
    assert "СЛУШАЛИ: О мероприятиях и сроках «дорожной карты»" in said
    assert "РЕШИЛИ: Утвердить «дорожную карту»." in said
    assert "Голосовали: «за» — 14, «против» — 1, «воздержались» — 1. Решение принято." in said


def _run(*command: str | Path) -> str:
    done = subprocess.run(list(map(str, command)), capture_output=True, text=True, check=True)
    return done.stdout
