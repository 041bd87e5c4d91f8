"""End-to-end replay of 2016, from the notice of the July assembly to the dossier in December."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import AsyncIterator
from io import BytesIO
from pathlib import Path

import docx
import pytest
from python_calamine import CalamineWorkbook

from bot.app.admin.checks import verify_journal
from bot.plugins.dossier.console import export_dossier
from tests.plugins.dossier import formalisation_of_2016 as formalisation
from tests.plugins.dossier.tables import find_tables
from tests.support.samples.assembly_of_2016 import (
    members,
)
from tests.support.samples.minutes_of_2016 import (
    assert_docx_matches_reference,
)
from tests.support.samples.word import pdf_file
from tests.support.steps.replay_of_2016 import (
    create_cluster,
)
from tests.support.word_text import text_lines
from tests.support.world import World

SECTIONS = [
    "Участники",
    "Органы управления",
    "Заседания и решения",
    "Функциональная связанность",
    "Совместные проекты",
    "Дорожная карта",
]
REFERENCE_FIGURES = (
    "Участники\n20\nпромышленных — 12",
    "Действующие связи\n22\n",
    "есть у 19 из 20",
    "планируемых — 2",
    "Дорожная карта\n13 из 14",
)


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[World]:
    """Twenty voters and three observers, admitted before the meeting notice."""
    world = await create_cluster(tmp_path)
    yield world
    await world.app.close()


@pytest.mark.nightly
async def test_2016_from_the_notice_to_the_dossier(cluster: World, tmp_path: Path) -> None:
    dossier = await formalisation.play_2016(cluster)

    assert re.findall(r"^\d\. ([^\t\n]+)$", dossier.text, re.MULTILINE) == SECTIONS * 2
    register = _read_annex(".xlsx", dossier.annexes["10. Реестр участников.xlsx"])
    for member in members():
        assert member.inn in (dossier.text if member.voting else register)
    [bodies] = find_tables(dossier.summary, "Органы кластера")
    [council] = [row for row in bodies if row[0].startswith("Совет кластера\nСостав избран")]
    assert set(council[1].splitlines()) == set(formalisation.COUNCIL)
    for expected in (
        formalisation.ASSOCIATION,
        "в форме ассоциации (союза).",
        "Эндопротез",
        "20 из 20",
    ):
        assert expected in dossier.text
    for figure in REFERENCE_FIGURES:
        assert figure in dossier.text
    assert "Мероприятий в дорожной карте — 14: выполненных — 13," in dossier.text
    assert not re.search("[0-9a-f]{16}|@|Рентген-аппараты", dossier.text)
    summary = docx.Document(BytesIO(dossier.summary))
    _links, gantt = summary.inline_shapes
    assert round(gantt.width.mm) == 165
    assert all(each.page_width < each.page_height for each in summary.sections)

    listed = dossier.text.rpartition("\nПриложения\n")[2].splitlines()[: len(dossier.annexes)]
    texts = {name: _read_annex(name, content) for name, content in dossier.annexes.items()}
    for number, (line, name) in enumerate(zip(listed, texts, strict=True), 1):
        assert name.startswith(f"{number:02}. {line.partition(' (')[0][:40].rstrip('.')}")
    kinds = Counter(name.split()[1].partition(".")[0] for name in texts)
    assert kinds == {"Протокол": 6, "Паспорт": 8} | dict.fromkeys(
        ("Стратегия", "Устав", "Соглашение", "Реестр", "Матрица"), 1
    )
    assert all(texts.values())
    assert "составляет 50 тыс." in texts["07. Стратегия кластера.docx"]
    assert any("Опытная партия керамических головок" in text for text in texts.values())
    assert "ООО «СтериУпак»" in texts["11. Матрица связанности.xlsx"]
    assert_docx_matches_reference(
        dossier.annexes["01. Протокол № 1 от 5 июля 2016 г. (Общее собрание).docx"]
    )

    exported = export_dossier(cluster.settings, tmp_path / "dossier.zip")
    assert (exported.count, exported.missing) == (len(dossier.files), [])
    assert verify_journal(cluster.settings) == []


def _read_annex(name: str, content: bytes) -> str:
    if name.endswith(".docx"):
        return "\n".join(text_lines(content))
    if name.endswith(".xlsx"):
        return str(
            CalamineWorkbook.from_filelike(BytesIO(content)).get_sheet_by_index(0).to_python()
        )
    assert content == pdf_file()
    return name
