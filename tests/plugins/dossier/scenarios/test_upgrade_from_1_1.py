"""The plug-in goes on with what version 1.1.0 stored."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.framework.forms.callbacks import SubmitForm
from bot.plugins.dossier.callbacks import NewAnnualReport
from tests.plugins.dossier.steps import download_dossier
from tests.support.records.clients import open_chat
from tests.support.releases.activity import SECRETARY
from tests.support.releases.saved import (
    start_release,
)
from tests.support.steps.files import docx_text, last_file
from tests.support.world import World


@pytest.fixture
async def upgraded(tmp_path: Path) -> AsyncIterator[World]:
    async with start_release("1.1.0", tmp_path) as world:
        yield world


async def test_dossier_and_annual_report_print_the_saved_texts_and_columns(upgraded: World):
    dossier = await download_dossier(upgraded, SECRETARY)
    assert "Просим дать замечания к досье" in dossier.text
    assert "Подписантов" in dossier.text
    assert "Работники" in dossier.text

    secretary = await open_chat(upgraded, SECRETARY)
    await secretary.send(NewAnnualReport())
    await secretary.press(SubmitForm)
    assert "Главное событие года" in docx_text(last_file(upgraded, SECRETARY))
