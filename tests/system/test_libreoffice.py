"""LibreOffice can open the generated minutes."""

from __future__ import annotations

import subprocess
from pathlib import Path

from bot.reports.minutes import render_minutes
from tests.support.programs import require_program
from tests.support.samples.reports import MINUTES, RUSSIAN


def test_libreoffice_converts_the_minutes_to_pdf(tmp_path: Path):
    (tmp_path / "minutes.docx").write_bytes(render_minutes(MINUTES, RUSSIAN))
    profile = f"-env:UserInstallation=file://{tmp_path}/profile"
    options = ("--headless", "--convert-to", "pdf", "--outdir", tmp_path)
    _run(require_program("soffice"), profile, *options, tmp_path / "minutes.docx")
    text = " ".join(
        _run(require_program("pdftotext"), "-layout", tmp_path / "minutes.pdf", "-").split()
    )
    assert "ПРОТОКОЛ № 1 от 5 июля 2016 г." in text
    assert "СЛУШАЛИ: О мероприятиях и сроках «дорожной карты»" in text
    assert "РЕШИЛИ: Утвердить «дорожную карту»." in text
    assert "Голосовали: «за» — 14, «против» — 1, «воздержались» — 1. Решение принято." in text


def _run(*command: str | Path) -> str:
    result = subprocess.run(list(map(str, command)), capture_output=True, text=True, check=True)
    return result.stdout
