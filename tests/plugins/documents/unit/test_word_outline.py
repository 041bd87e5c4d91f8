"""Outlines of documents that are formatted by hand, as most charters are."""

from __future__ import annotations

from io import BytesIO

import docx
import pytest
from docx.enum.style import WD_STYLE_TYPE
from docx.enum.text import WD_ALIGN_PARAGRAPH

from bot.plugins.documents.word.outline import find_headings
from bot.plugins.documents.word.package import Package
from bot.plugins.documents.word.paragraphs import TextReader
from bot.plugins.documents.word.reader import read_returned

TEXT = "Ассоциация действует на основании закона, настоящего устава и решений общего собрания."
TITLE_PAGE = [
    "Приложение № 1 к протоколу",
    "b:УТВЕРЖДЁН",
    "bc:УСТАВ",
    "bc:Ассоциации «Кластер»",
    "c:2026 год",
]
NAMES = ("Общие положения", "Взносы", "Выход из кластера")
CHAPTERS = [f"{number}. {name}" for number, name in enumerate(NAMES, 1)]


def document(*lines: str) -> bytes:
    """Return a DOCX. Letters before a colon format the line.

    They are b (bold), c (centred), u (shown in capitals), n (automatic number), s (a style that is
    bold), t (in a table, with "|" between cells), and 1 or 2 (a heading style).
    """
    file, content = docx.Document(), BytesIO()
    file.styles.add_style("Глава", WD_STYLE_TYPE.PARAGRAPH).font.bold = True
    styles = {"n": "List Number", "s": "Глава", "1": "Heading 1", "2": "Heading 2"}
    for line in lines:
        flags, _, text = line.partition(":") if ":" in line[:4] else ("", "", line)
        parts = text.split("|")
        cells = file.add_table(1, len(parts)).rows[0].cells if "t" in flags else ()
        paragraphs = [cell.paragraphs[0] for cell in cells] or [file.add_paragraph()]
        for paragraph, part in zip(paragraphs, parts, strict=True):
            paragraph.style = next((styles[flag] for flag in flags if flag in styles), None)
            paragraph.alignment = WD_ALIGN_PARAGRAPH.CENTER if "c" in flags else None
            font = paragraph.add_run(part).font
            font.bold, font.all_caps = "b" in flags or None, "u" in flags or None
    file.save(content)
    return content.getvalue()


def outline(*lines: str) -> list[str]:
    body = TextReader(Package(document(*lines), "a.docx")).read_body()
    return list(find_headings(body).values())


def with_text(flags: str, titles: list[str]) -> list[str]:
    return [line for title in titles for line in (f"{flags}:{title}", TEXT)]


def test_three_bold_centred_lines_are_three_sections():
    assert outline(*(f"bc:{title}" for title in CHAPTERS)) == CHAPTERS


@pytest.mark.parametrize("flags", ["b", "c", "u", "s", "bc", "tb", "1", "2"])
def test_any_formatting_marks_a_chapter(flags):
    assert outline(*TITLE_PAGE, *with_text(flags, CHAPTERS)) == CHAPTERS


@pytest.mark.parametrize(
    ("flags", "titles"),
    [
        ("", ["1. ОБЩИЕ ПОЛОЖЕНИЯ", "2.ВЗНОСЫ.", "3 ВЫХОД"]),
        ("", ["Статья 1. Общие положения", "Статья 2. Взносы", "Статья 3 Выход"]),
        ("c", ["Глава I. Общие положения", "ГЛАВА II ВЗНОСЫ", "Глава III – Выход", "Глава IV"]),
        ("b", ["Раздел 1: Цели", "Раздел № 2. Взносы"]),
        ("b", ["Article 1 Name", "Article 2. Dues"]),
        ("b", ["§ 1. Цели", "§ 2. Взносы"]),
        ("bc", ["I. Цели", "II. Взносы", "3. Выход", "4. Споры"]),
        ("bc", ["VIII. Цели", "IХ. Взносы", "Х. Выход"]),
        ("bc", ["1. Цели", "2. Взносы", "2. Выход", "3. Споры", "5. Ликвидация"]),
        ("b", ["Введение", "Цели", "Взносы"]),
    ],
)
def test_ways_of_numbering(flags, titles):
    assert outline(*TITLE_PAGE[:-2], *with_text(flags, titles)) == titles


def test_automatic_numbers():
    assert outline(*with_text("nb", list(NAMES))) == CHAPTERS


def test_number_on_a_line_of_its_own():
    lines = [line for title in CHAPTERS for line in (f"bc:{title[:2]}", f"bc:{title[3:]}", TEXT)]
    assert outline(*lines) == CHAPTERS


def test_plain_titles_above_their_clauses():
    lines = [line for title in CHAPTERS for line in (title, f"{title[0]}.1. {TEXT}")]
    assert outline(*lines) == CHAPTERS


def test_text_pasted_with_line_breaks():
    assert outline("\n".join(f"{title.upper()}\n{TEXT}" for title in CHAPTERS)) == [
        title.upper() for title in CHAPTERS
    ]


@pytest.mark.parametrize(
    "contents",
    [
        [f"bc:{title}" for title in CHAPTERS],
        [f"bc:{title}\t{page}" for page, title in enumerate(CHAPTERS, 3)],
        [line for title in CHAPTERS for line in (f"b:{title}……… 3", "1.1. Пункт … 3")],
        ["bc:Содержание", *(line for title in CHAPTERS for line in (f"bc:{title} 3", "Пункт 3"))],
        [f"tb:{title}|3" for title in CHAPTERS],
    ],
    ids=["bare", "pages", "dots", "titled", "table"],
)
def test_typed_table_of_contents_is_skipped(contents):
    sent = document(*contents, *with_text("bc", CHAPTERS), "Срок — год.")
    assert outline(*contents, *with_text("bc", CHAPTERS), "Срок — год.") == CHAPTERS
    returned = document(*contents, *with_text("bc", CHAPTERS), "Срок — месяц.")
    [remark] = read_returned(returned, "a.docx", sent).remarks
    assert (remark.section_index, remark.section) == (2, CHAPTERS[2])


@pytest.mark.parametrize("chapter", [1, 2, 3])
@pytest.mark.parametrize(
    "inner",
    [
        ["1. Собрание", "2. Совет", "3. Директор", "4. Ревизор"],
        ["bc:1. Собрание", "bc:2. Совет", "bc:3. Директор", "bc:4. Ревизор"],
        with_text("b", ["1. Собрание", "2. Совет", "3. Директор", "4. Ревизор"]),
        ["tbc:1|2|3", "tbc:1. Мероприятия", "tbc:2|Форум", "tbc:3. Итого|5"],
        ["b:2.1. Права членов", "b:25 участников", "Статья 5 закона применяется.", "Глава 2 тоже."],
        ["Приложение № 1 является частью устава."],
    ],
    ids=["plain list", "list like chapters", "bold items", "table", "clauses", "mention"],
)
def test_numbered_lines_inside_a_chapter_are_not_chapters(chapter, inner):
    lines = with_text("bc", CHAPTERS)
    lines[2 * chapter : 2 * chapter] = [*inner, TEXT]
    assert outline(*lines) == CHAPTERS


def test_annex_is_one_section_whatever_its_own_numbers():
    listed = ["Приложение № 1. Положение", "Приложение № 2. Заявление", TEXT]
    annex = with_text("bc", [f"{number}. Правило" for number in range(1, 7)])
    lines = [*with_text("bc", CHAPTERS), *listed, "Приложение № 1", "к уставу", *annex]
    assert outline(*lines, "ПРИЛОЖЕНИЕ Б", TEXT) == [*CHAPTERS, "Приложение № 1", "ПРИЛОЖЕНИЕ Б"]


def test_numbers_restart_under_a_new_title():
    chapters = with_text("bc", CHAPTERS)
    assert outline(*chapters, "bc:ПОЛОЖЕНИЕ О СОВЕТЕ", *chapters) == CHAPTERS * 2


def test_articles_and_chapters_are_sections_and_a_title_may_take_two_lines():
    first = ["bc:Глава I", "bc:Общие положения", *with_text("b", ["Статья 1. А", "Статья 2. Б"])]
    second = ["bc:Глава II. ОРГАНЫ", "bc:управления", *with_text("b", ["Статья 3. В"])]
    assert outline(*first, *second) == [
        "Глава I Общие положения",
        "Статья 1. А",
        "Статья 2. Б",
        "Глава II. ОРГАНЫ управления",
        "Статья 3. В",
    ]


def test_styles_used_for_the_title_page_some_chapters_and_clauses():
    lines = ["1:УСТАВ", "1:Ассоциации", "c:Тверь"]
    for flags, title in zip(("1", "bc", "2"), CHAPTERS, strict=True):
        lines += [f"{flags}:{title}", f"2:{title[0]}.1. {TEXT}", f"2:{title[0]}.2. {TEXT}"]
    assert outline(*lines) == CHAPTERS


def test_proper_styles_win_over_bold_numbered_lines():
    priorities = with_text("b", ["1. Кадры", "2. Экспорт"])
    lines = [*with_text("1", ["Введение", "Цели"]), *priorities, *with_text("1", ["Итоги"])]
    assert outline(*lines) == ["Введение", "Цели", "Итоги"]


def test_letter_with_a_list_has_no_sections():
    assert outline("bc:Уважаемые коллеги!", TEXT, "1. Срок", "2. Взнос", "b:Директор") == []


WRAPPED_HEADINGS = [
    ("3. Требования к жалобе,", "содержащей сведения о нарушении"),
    ("3. Требования к жалобе,", "содержащей сведения,", "составляющие тайну"),
    ("3. Полномочия совета,", "Общего собрания и директора"),
    ("3. Сведения о", "Российской Федерации"),
    ("3. Права участников и", "Совета кластера"),
    ("3. Совет —", "Постоянный орган кластера"),
    ("3. Порядок выхода", "участника из кластера"),
    ("3. Порядок выхода", "(исключения) участника"),
    ("3. Изменения, принятые после", "15 марта 2020 года"),
    ("3. Изменения в редакции от", "15.03.2020 года"),
    ("3. ТРЕБОВАНИЯ К ЖАЛОБЕ,", "ПОДАННОЙ В СОВЕТ"),
    ("3. Rights of members,", "observers and guests"),
    ("3. Порядок уплаты взносов;", "ответственность"),
    ("3. Органы управления:", "совет и директор"),
    ("3. Fees;", "liability"),
    ("3. Взаимодействие с органами власти", "Новосибирской области"),
    ("3. Полномочия", "Наблюдательного совета"),
    ("3. Порядок работы по программе", "«Медтех-2030»"),
    ("3. Termination &", "Withdrawal"),
    ("3. Реорганизация и/или", "Ликвидация"),
    ("3. Powers of the", "General Assembly"),
]


@pytest.mark.parametrize("parts", WRAPPED_HEADINGS, ids=" / ".join)
@pytest.mark.parametrize("flags", ["b", "c", "bc", "1"])
@pytest.mark.parametrize("separator", ["line break", "paragraph"])
def test_a_wrapped_heading_is_one_section(parts, flags, separator):
    wrapped = [f"{flags}:{part}" for part in parts]
    if separator == "line break":
        wrapped = [f"{flags}:" + "\n".join(parts)]
    before = with_text(flags, CHAPTERS[:2])
    found = outline(*before, *wrapped, TEXT, *with_text(flags, ["4. Споры"]))
    assert found == [*CHAPTERS[:2], " ".join(parts), "4. Споры"]


@pytest.mark.parametrize(
    ("lines", "title"),
    [
        (["b:3. Полномочия\nОбщего собрания", TEXT], "3. Полномочия Общего собрания"),
        (["b:3. Организационно-", "b:правовая форма", TEXT], "3. Организационно-правовая форма"),
        (["3. Жалобы,", "поданные в совет", f"3.1. {TEXT}"], "3. Жалобы, поданные в совет"),
        (["b:3. Жалобы,", "поданные в совет", TEXT], "3. Жалобы, поданные в совет"),
        (["bc:3. Жалобы,", "c:поданные в совет.", TEXT], "3. Жалобы, поданные в совет."),
        (["b:3. Жалоба,", "b:приложение к ней", TEXT], "3. Жалоба, приложение к ней"),
        ([f"b:3. Жалобы,\nподанные в совет\n{TEXT}"], "3. Жалобы, поданные в совет"),
        (["b:3. Выход", "участник выходит по заявлению", TEXT], "3. Выход"),
        (["b:3. Выход\n\nЗаявление", TEXT], "3. Выход"),
        (["b:3. Выход из\n3.1. Заявление", TEXT], "3. Выход из"),
    ],
)
def test_where_a_heading_ends(lines, title):
    assert outline(*with_text("b", CHAPTERS[:2]), *lines) == [*CHAPTERS[:2], title]


def test_a_very_long_wrapped_heading_is_shortened():
    more = "b:необходимых в соответствии с нормативными правовыми актами для вступления в кластер,"
    lines = ["b:3. Перечень документов,", more, more, more, "b:и порядок их подачи", TEXT]
    *_, title = outline(*with_text("b", CHAPTERS[:2]), *lines)
    assert title.startswith("3. Перечень документов, необходимых")
    assert title.endswith("…")


@pytest.mark.parametrize(
    "lines",
    [
        ["3. Жалоба подаётся в совет,", "который рассматривает её за десять дней."],
        ["3. Жалоба подаётся в\nсовет кластера"],
        ["b:3. Устав,", "b:4. Протокол,", "b:5. Заявление,", "и другие документы"],
        ["b:3. Устав,", "b:заверенный нотариусом;"],
        ["b:3. Участники,", "не уплатившие взнос, не голосуют."],
        ["b:3. Документы,", "b:— устав"],
    ],
)
def test_wrapped_clauses_and_list_items_are_not_sections(lines):
    assert outline(*with_text("b", CHAPTERS[:2]), *lines, TEXT) == CHAPTERS[:2]
