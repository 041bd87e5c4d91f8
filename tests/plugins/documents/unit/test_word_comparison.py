"""Comparing versions of a Word file, and the DOCX that shows the result."""

from __future__ import annotations

from datetime import date
from functools import cache
from io import BytesIO

import docx
from hypothesis import given
from hypothesis import strategies as st

from bot.plugins.documents.word.changes import render_changes
from bot.plugins.documents.word.comparison import _equal_pairs, compare_word, compare_words
from bot.plugins.documents.word.rules import MAX_TEXT_CHARS, ChangedParagraph, Comparison
from tests.support.samples.word import FIXTURES, Heading, long_text, pdf_file, word_file

STRATEGY = (FIXTURES / "strategy.docx").read_bytes()
REVIEWED = (FIXTURES / "strategy-reviewed.docx").read_bytes()
MARKUP = {"same": "{}", "removed": "[-{}]", "added": "[+{}]"}


def marked(old: bytes, new: bytes) -> list[tuple[str, str]]:
    return [
        (paragraph.section, "".join(MARKUP[kind].format(text) for kind, text in paragraph.parts))
        for paragraph in compare_word(old, new).paragraphs
    ]


def test_files_saved_by_libreoffice_are_compared_with_changes_accepted():
    assert marked(STRATEGY, REVIEWED) == [
        ("1. Общие положения", "Справка: [-23][+25] участника."),
        ("1. Общие положения", "Участие добровольное.[- Решения принимает собрание.]"),
        ("1. Общие положения", "[+Решения принимает собрание.]"),
        ("2.1. Цели", "[+Создать центр испытаний.]"),
        ("2.1. Цели", "[+Открыть учебный центр.]"),
        ("2.2. Показатели", "[+Рабочие места | 300]"),
        ("2.2. Показатели", "[-Патенты | 12]"),
        ("3. Финансирование", "Взнос составляет [-100][+50] тыс. руб. в год."),
        ("3. Финансирование", "[-Без учёта][+С учётом] налога."),
        ("3. Финансирование", "[-Взнос не возвращается.]"),
    ]


def test_automatic_renumbering_is_not_a_change():
    file, content = docx.Document(BytesIO(STRATEGY)), BytesIO()
    first = next(each for each in file.paragraphs if each.text == "Общие положения")
    first.insert_paragraph_before("Введение", first.style)
    file.element.xpath("//w:t[.='900']")[0].text = "950,5"
    file.save(content)
    assert marked(STRATEGY, content.getvalue()) == [
        ("1. Введение", "[+Введение]"),
        ("3.2. Показатели", "Выручка, млн руб. | [-900][+950,5]"),
    ]


def test_removed_section_keeps_its_title_and_a_typed_number_changes_alone():
    old = word_file(
        Heading("1. Риски"), "Их нет.", Heading("2. Цели кластера"), "Рост.", "Экспорт."
    )
    new = word_file(Heading("1. Цели кластера"), "Рост.")
    assert marked(old, new) == [
        ("1. Риски", "[-1. Риски]"),
        ("1. Риски", "[-Их нет.]"),
        ("1. Цели кластера", "[-2][+1]. Цели кластера"),
        ("1. Цели кластера", "[-Экспорт.]"),
    ]


def test_spacing_and_empty_paragraphs_are_not_changes():
    assert compare_word(word_file("а б"), word_file("", "а \xa0б ")) == Comparison((), 0, 0)


def test_unreadable_version_gives_no_comparison():
    assert compare_word(STRATEGY, pdf_file()) is None
    assert compare_word(b"", STRATEGY) is None


def test_hundred_pages_with_an_edit_in_every_paragraph():
    old = [block for block in long_text(100) if isinstance(block, str)]
    new = ["Новый абзац", *(f"Итак {text}" for text in old)]
    comparison = compare_word(word_file(*old), word_file(*new))
    assert (comparison.words_added, comparison.words_removed) == (1502, 0)


WORDS = st.lists(st.sampled_from(["а", "б", "в,", "1,5", "(г)", "—"]), max_size=12)


@given(WORDS.map(" ".join), WORDS.map(" ".join))
def test_parts_spell_both_versions(old, new):
    parts = compare_words(old, new)
    assert "".join(text for kind, text in parts if kind != "added") == old
    assert "".join(text for kind, text in parts if kind != "removed") == new


@given(WORDS, WORDS)
def test_common_subsequence_is_a_longest_one(old, new):
    @cache
    def length(i: int, j: int) -> int:
        if i == len(old) or j == len(new):
            return 0
        return max(length(i + 1, j), length(i, j + 1), length(i + 1, j + 1) + (old[i] == new[j]))

    pairs = _equal_pairs(old, new)
    assert len(pairs) == length(0, 0)
    assert all(old[i] == new[j] for i, j in pairs)
    assert all(list(side) == sorted(set(side)) for side in zip(*pairs, strict=True))


def render(comparison: Comparison) -> list:
    content = render_changes(
        "Стратегия", comparison, lambda key, **_: key, author="", created_on=date(2026, 12, 1)
    )
    return docx.Document(BytesIO(content)).paragraphs


def test_changes_are_grouped_by_section_and_marked_without_relying_on_colour():
    edit = ChangedParagraph("Цели", (("same", "Взнос "), ("removed", "100"), ("added", "50")))
    *_, heading, first, second = render(Comparison((edit, edit), 2, 2))
    assert (heading.text, heading.style.style_id) == ("Цели", "Heading1")
    assert first.text == second.text
    assert [(run.text, run.font.strike, run.font.underline) for run in first.runs] == [
        ("Взнос ", None, None),
        ("100", True, None),
        (" ", None, None),
        ("50", None, True),
    ]


def test_equal_versions_are_said_to_be_equal():
    assert render(Comparison((), 0, 0))[1].text == "doc-changes-none"


def test_long_comparison_is_cut_and_says_so():
    comparison = compare_word(word_file("Текст"), word_file("Текст", *["слово " * 2000] * 100))
    assert len(comparison.to_json()) < 1.1 * MAX_TEXT_CHARS
    assert len(comparison.paragraphs) + comparison.omitted_paragraphs == 100
    assert comparison.words_added == 200_000
    assert render(comparison)[-1].text == "doc-changes-omitted"
    assert Comparison.from_json(comparison.to_json()) == comparison


def test_a_repeated_row_is_compared_within_its_own_section():
    def chapter(title: str, figure: str) -> list[Heading | list[list[str]]]:
        return [Heading(title), [["Выручка за год", figure]]]

    old = word_file(*chapter("Кадры", "40"))
    new = word_file(*chapter("Кадры", "55"), *chapter("Экспорт", "40"))
    assert marked(old, new) == [
        ("Кадры", "Выручка за год | [-40][+55]"),
        ("Экспорт", "[+Экспорт]"),
        ("Экспорт", "[+Выручка за год | 40]"),
    ]


def test_text_under_a_new_heading_is_not_a_change():
    old, new = word_file("Один", "Два"), word_file("Один", Heading("Итоги"), "Два")
    assert marked(old, new) == [("Итоги", "[+Итоги]")]
