"""Reading sections, text, comments and changes from Word files.

The files in `tests/fixtures/word` were typed, reviewed and saved by LibreOffice Writer 7.4, driven
by the macro `make.bas` beside them. The other tests spell out the markup that Word writes.
"""

from __future__ import annotations

from io import BytesIO
from zipfile import ZipFile

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bot.plugins.documents.word import package, rules
from bot.plugins.documents.word.outline import find_headings
from bot.plugins.documents.word.paragraphs import Line, TextReader
from bot.plugins.documents.word.reader import read_returned, read_word
from bot.plugins.documents.word.rules import Readability, RemarkKind, ReturnedFile, WordContent
from tests.support.samples import word
from tests.support.samples.word import FIXTURES, replace_parts

STRATEGY = (FIXTURES / "strategy.docx").read_bytes()
REVIEWED = (FIXTURES / "strategy-reviewed.docx").read_bytes()
TRANSITIONAL = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
RELATIONS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
NAMESPACES = (
    f'xmlns:w="{TRANSITIONAL}" '
    'xmlns:w14="http://schemas.microsoft.com/office/word/2010/wordml" '
    'xmlns:w15="http://schemas.microsoft.com/office/word/2012/wordml" '
    'xmlns:mc="http://schemas.openxmlformats.org/markup-compatibility/2006"'
)


def build(body: str, **parts: str) -> bytes:
    """Return a DOCX with the given body, and the content of other parts by kind of relation."""
    relations = "".join(
        f'<Relationship Type="{RELATIONS}/{kind}" Target="/word/{kind}.xml"/>' for kind in parts
    )
    files = {
        f"word/{kind}.xml": f"<w:{kind} {NAMESPACES}>{content}</w:{kind}>".encode()
        for kind, content in {**parts, "document": f"<w:body>{body}</w:body>"}.items()
    }
    files["word/_rels/document.xml.rels"] = f"<Relationships>{relations}</Relationships>".encode()
    return replace_parts(STRATEGY, files)


def tag(name: str, *children: str, **attributes: object) -> str:
    listed = "".join(f' w:{key}="{value}"' for key, value in attributes.items())
    return f"<w:{name}{listed}>{''.join(children)}</w:{name}>"


def runs(*content: str) -> str:
    return "".join(each if each.startswith("<") else tag("r", tag("t", each)) for each in content)


def p(*content: str, style: str = "", mark: str = "", properties: str = "") -> str:
    """Return a paragraph; `mark` is "ins" or "del" if its paragraph mark is tracked."""
    named = tag("pStyle", val=style) if style else ""
    tracked = tag("rPr", tag(mark, author="A")) if mark else ""
    return tag("p", tag("pPr", named, tracked, properties), runs(*content))


def heading(*content: str, mark: str = "") -> str:
    return p(*content, style="Heading1", mark=mark)


def inserted(*content: str) -> str:
    return tag("ins", runs(*content), author="A")


def deleted(text: str) -> str:
    return tag("del", tag("r", tag("delText", text)), author="A")


def row(*cells: str, revision: str = "") -> str:
    properties = tag("trPr", tag(revision)) if revision else ""
    return tag("tr", properties, *(tag("tc", cell) for cell in cells))


def style(style_id: str, name: str, properties: str = "", based_on: str = "") -> str:
    parent = tag("basedOn", val=based_on) if based_on else ""
    return tag("style", tag("name", val=name), parent, tag("pPr", properties), styleId=style_id)


def field_char(kind: str) -> str:
    return tag("r", tag("fldChar", fldCharType=kind))


def open_field(*instruction: str) -> str:
    parts = (part if "<" in part else tag("r", tag("instrText", part)) for part in instruction)
    return field_char("begin") + "".join(parts) + field_char("separate")


def start(number: int) -> str:
    return tag("commentRangeStart", id=number)


def end(number: int) -> str:
    return tag("commentRangeEnd", id=number) + tag("r", tag("commentReference", id=number))


def comment(number: int, *lines: str) -> str:
    """Word identifies a comment by its last paragraph."""
    last = f'<w:p w14:paraId="P{number}">{runs(lines[-1])}</w:p>'
    return tag("comment", *map(p, lines[:-1]), last, id=number)


def lines_of(content: bytes) -> list[Line]:
    return TextReader(package.Package(content, "a.docx")).read_body()


def titles(body: str, **parts: str) -> list[str]:
    return list(find_headings(lines_of(build(body, **parts))).values())


def text_of(body: str, **parts: str) -> str:
    return read_word(build(body, **parts), "a.docx").text


def remarks(content: bytes, sent: bytes) -> list[tuple[int | None, str, str]]:
    result = read_returned(content, "a.docx", sent)
    assert result.readability is Readability.READ
    return [(remark.section_index, remark.quotation, remark.text) for remark in result.remarks]


def comments_on(body: str, **parts: str) -> list[tuple[int | None, str, str]]:
    return remarks(build(body, **parts), build(body))


def unpack(content: bytes) -> dict[str, bytes]:
    with ZipFile(BytesIO(content)) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


# Files saved by LibreOffice


@pytest.mark.parametrize("content", [STRATEGY, REVIEWED], ids=["sent", "reviewed"])
def test_saved_file_has_numbered_headings_without_title_and_contents(content):
    assert list(find_headings(lines_of(content)).values()) == [
        "1. Общие положения",
        "2. Цели и задачи",
        "2.1. Цели",
        "2.2. Показатели",
        "3. Финансирование",
    ]


def test_saved_review_gives_every_open_comment_and_change():
    """The comment on the title was in the file sent out."""
    assert remarks(REVIEWED, STRATEGY) == [
        # LibreOffice loses the end of a range in a paragraph with a text box.
        (0, "Кластер объединяет производителей медицинских изделий.", "Добавить вузы и клиники"),
        (0, "Справка: 23 участника.", "Справка: 25 участника."),
        (
            0,
            "Участие добровольное. Решения принимает собрание.",
            "Участие добровольное.\nРешения принимает собрание.",
        ),
        (2, "выпуск продукции. Выйти на рынки", "Нужны сроки"),
        (2, "", "Создать центр испытаний.\nОткрыть учебный центр."),
        (3, "", "Рабочие места | 300"),
        (3, "Выручка, млн руб. | 900", "Откуда цифра?"),
        (3, "Патенты | 12", ""),
        (4, "Взнос составляет 100 тыс. руб. в год.", "Взнос составляет 50 тыс. руб. в год."),
        (4, "Без учёта налога.", "С учётом налога."),
        (4, "Взнос не возвращается.", ""),
        (4, "Отчёт публикуется ежегодно.", "Где именно?"),
    ]


@pytest.mark.parametrize("content", [STRATEGY, REVIEWED], ids=["clean", "with changes"])
def test_file_returned_as_it_was_sent_has_no_remarks(content):
    assert read_returned(content, "a.docx", content) == ReturnedFile(Readability.READ)


def test_strict_format_reads_like_the_usual_one():
    strict = {
        name: part.replace(
            TRANSITIONAL.encode(), b"http://purl.oclc.org/ooxml/wordprocessingml/main"
        ).replace(RELATIONS.encode(), b"http://purl.oclc.org/ooxml/officeDocument/relationships")
        for name, part in unpack(REVIEWED).items()
    }
    assert remarks(replace_parts(REVIEWED, strict), STRATEGY) == remarks(REVIEWED, STRATEGY)


# Headings


def test_headings_are_found_by_name_inheritance_and_outline_level():
    styles = (
        style("1", "heading 1")
        + style("a3", "Заголовок 2")
        + style("own", "Раздел", based_on="a3")
        + style("third", "Пункт", tag("outlineLvl", val=2))
        + style("plain", "Врезка", tag("outlineLvl", val=9), based_on="1")
        + style("loop", "Цикл", based_on="loop")
    )
    body = "".join(p(name, style=name) for name in ("1", "a3", "own", "third", "plain", "loop"))
    body += p("direct", properties=tag("outlineLvl", val=3)) + p(" ", style="1")
    lines = lines_of(build(body, styles=styles))
    assert {title: lines[index].level for index, title in find_headings(lines).items()} == {
        "1": 1,
        "a3": 2,
        "own": 2,
        "third": 3,
        "direct": 4,
    }


def test_heading_is_bold_if_most_of_it_is():
    def bold(text: str) -> str:
        return tag("r", tag("rPr", tag("b")), tag("t", text))

    chapters = (p(f"{n}. ", bold("Общие положения"), " (ред.)") + p("Текст") for n in (1, 2))
    terms = (p(f"{n}. ", bold("Член"), " — организация") + p("Текст") for n in (1, 2, 3))
    assert titles("".join((*chapters, *terms))) == [f"{n}. Общие положения (ред.)" for n in (1, 2)]


def test_table_of_contents_gives_no_headings_and_no_text():
    styles = style("ab", "TOC Heading", based_on="Heading1") + style("11", "toc 1")
    body = (
        p("Оглавление", style="ab")
        + heading(open_field(" TO", "C \\o "), "Цели", deleted("2"), inserted("3"))
        + heading(field_char("end"), "Цели")
        + p("Цели", inserted("3"), style="11")
    )
    assert titles(body, styles=styles) == ["Цели"]
    assert text_of(body, styles=styles) == "Цели"


@pytest.mark.parametrize("field", [field_char("begin"), open_field("TOC")], ids=["begin", "toc"])
def test_unclosed_field_does_not_hide_the_document(field):
    assert titles(p(field) + heading("Цели")) == ["Цели"]


def level(index: int, text: str, kind: str = "decimal", extra: str = "", first: int = 1) -> str:
    settings_ = tag("start", val=first) + tag("numFmt", val=kind) + tag("lvlText", val=text)
    return tag("lvl", settings_, extra, ilvl=index)


def numbered(list_id: int, index: int = 0, *, is_heading: bool = True) -> str:
    position = tag("numPr", tag("ilvl", val=index), tag("numId", val=list_id))
    return p("x", style="Heading1" if is_heading else "", properties=position)


def num(list_id: int, definition: int = 0, override: str = "") -> str:
    overrides = tag("lvlOverride", override, ilvl=0) if override else ""
    return tag("num", tag("abstractNumId", val=definition), overrides, numId=list_id)


@pytest.mark.parametrize(
    ("kind", "first", "expected"),
    [
        ("upperRoman", 14, "XIV"),
        ("lowerLetter", 28, "bb"),
        ("russianUpper", 10, "К"),
        ("decimalZero", 7, "07"),
        ("upperRoman", 999_999_999, "999999999"),
        ("ordinalText", 3, "3"),
    ],
)
def test_number_formats(kind, first, expected):
    numbering = tag("abstractNum", level(0, "Глава %1.", kind, first=first), abstractNumId=0)
    assert titles(numbered(1), numbering=numbering + num(1)) == [f"Глава {expected}. x"]


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        (numbered(1) + numbered(1, 1) + numbered(1) + numbered(1, 1), "I 1.1 II 2.1"),
        (numbered(1, 1) + numbered(1), "1.1 II"),
        (numbered(1, is_heading=False) + numbered(1), "II"),
        (numbered(1) + numbered(2), "I II"),
        (numbered(1) + numbered(3) + numbered(3), "I V VI"),
        (numbered(1) + numbered(4), "I 2)"),
        (numbered(1) + numbered(5), "I II"),
        (numbered(1, 2) + numbered(1) + numbered(1, 2), "(1) II (2)"),
        (numbered(0) + numbered(1, 3) + numbered(1, 8), ""),
    ],
    ids=["levels", "skipped", "body", "shared", "restart", "override", "linked", "running", "none"],
)
def test_list_counters(body, expected):
    levels = (
        level(0, "%1", "upperRoman"),
        level(1, "%1.%2", extra=tag("isLgl")),
        level(2, "(%3)", extra=tag("lvlRestart", val=0)),
        level(3, "•", "bullet"),
    )
    numbering = (
        tag("abstractNum", tag("styleLink", val="list"), *levels, abstractNumId=0)
        + tag("abstractNum", tag("numStyleLink", val="list"), abstractNumId=1)
        + num(1)
        + num(2)
        + num(3, override=tag("startOverride", val=5))
        + num(4, override=level(0, "%1)"))
        + num(5, definition=1)
    )
    assert " ".join(titles(body, numbering=numbering)).replace("x", "").split() == expected.split()


def test_sections_and_their_numbers_are_those_with_changes_accepted():
    in_list = tag("numPr", tag("numId", val=1))
    styles = style("Heading1", "heading 1", in_list) + style("Heading2", "heading 2", in_list)
    levels = level(0, "%1.") + level(1, "%1.%2.", extra=tag("pStyle", val="Heading2"))
    body = (
        heading(inserted("Новый"), mark="ins")
        + heading("Цели", inserted(" и задачи"))
        + p("Был текстом", style="Heading1", properties=tag("pPrChange", tag("pPr")))
        + p(deleted("Удалённый"), style="Heading2", mark="del")
        + p("Ито", style="Heading2", mark="del")
        + p("ги")
    )
    numbering = tag("abstractNum", levels, abstractNumId=0) + num(1)
    expected = ["1. Новый", "2. Цели и задачи", "3. Был текстом", "3.1. Итоги"]
    assert titles(body, styles=styles, numbering=numbering) == expected


# Text and changes


def test_text_of_links_controls_fields_tabs_and_breaks():
    nested = open_field("REF a") + runs("скрыто") + field_char("end")
    body = p(
        tag("hyperlink", runs("сайт")),
        tag("r", tag("tab")),
        tag("sdt", tag("sdtPr"), tag("sdtContent", runs("поле"))),
        tag("r", tag("br"), tag("sym", font="Symbol", char="F0B3")),
        open_field("IF ", nested) + runs("5") + field_char("end"),
        tag("r", tag("noBreakHyphen"), tag("softHyphen")),
        inserted("й"),
        properties=tag("tabs", tag("tab", val="left")),
    )
    assert text_of(body) == "сайт поле\n≥5-й"


def test_text_box_and_nested_table_are_read_once():
    box = tag("txbxContent", heading(inserted("врезка")))
    branches = f"<mc:Choice>{box}</mc:Choice><mc:Fallback>{box}</mc:Fallback>"
    inner = tag("tbl", row(p("ячейка", inserted("!"))))
    body = heading("Цели", tag("r", f"<mc:AlternateContent>{branches}</mc:AlternateContent>"))
    body += tag("sdt", tag("sdtContent", tag("tbl", row(inner + p()))))
    assert text_of(body, header=p("Проект")) == "Цели\nврезка\nячейка!"


TRACKED = {
    "split": (p("а", mark="ins") + p("б"), "а\nб"),
    "merge": (p("а", mark="del") + p(inserted(" "), "б"), "а б"),
    "merge as Google Docs wraps it": (
        "".join(tag("sdt", tag("sdtContent", each)) for each in (p("а", mark="del"), p("б"))),
        "аб",
    ),
    "replaced block": (p(deleted("а"), mark="del") + p(deleted("б"), inserted("в")), "в"),
    "move": (p(tag("moveFrom", runs("а"))) + p("б") + p(tag("moveTo", runs("а"))), "б\nа"),
    "rows": (
        tag("tbl", *(row(p(kind), p("б"), revision=kind) for kind in ("ins", "del"))),
        "ins | б",
    ),
    "cells": (tag("tbl", row(p(deleted("1"), inserted("2")), p("3"))), "2 | 3"),
    "last mark of a cell": (tag("tbl", row(p("а", mark="del"), p("б"))), "а | б"),
    "inserted, then deleted": (p("а", inserted(deleted("б"))), "а"),
    "formatting": (p(tag("r", tag("rPr", tag("b"), tag("rPrChange")), tag("t", "а"))), "а"),
}


@pytest.mark.parametrize(("body", "expected"), TRACKED.values(), ids=TRACKED)
def test_tracked_changes_are_accepted(body, expected):
    assert text_of(body) == expected


PIECES = st.tuples(st.sampled_from([runs, inserted, deleted]), st.text("аб ", min_size=1))
PARAGRAPHS = st.lists(st.tuples(st.lists(PIECES, max_size=3), st.sampled_from(["", "ins", "del"])))


@given(PARAGRAPHS)
def test_accepted_text_is_complete_however_runs_are_divided(paragraphs):
    whole = "".join(p(*(f(text) for f, text in pieces), mark=mark) for pieces, mark in paragraphs)
    divided = "".join(
        p(*(f(letter) for f, text in pieces for letter in text), mark=mark)
        for pieces, mark in paragraphs
    )
    kept = "".join(text for pieces, _ in paragraphs for f, text in pieces if f is not deleted)
    assert text_of(whole) == text_of(divided)
    assert "".join(text_of(whole).split()) == kept.replace(" ", "")


PREAMBLE = p("Устав кластера принят общим собранием его участников и действует без срока")
FEE = "Взнос составляет 100 тыс. руб."
LOWER_FEE = FEE.replace("100", "50")
CHANGES = {
    "tracking off": (p(FEE), p(LOWER_FEE), [(FEE, LOWER_FEE)]),
    "tracking on": (
        p(FEE),
        p("Взнос составляет ", deleted("100"), inserted("50"), " тыс. руб."),
        [(FEE, LOWER_FEE)],
    ),
    "tracking switched on later": (
        p(FEE),
        p(LOWER_FEE, inserted(" в год")),
        [(FEE, f"{LOWER_FEE} в год")],
    ),
    "the drafter's change is rejected": (
        p("Срок ", deleted("год"), inserted("месяц")),
        p("Срок год"),
        [("Срок месяц", "Срок год")],
    ),
    "punctuation": (
        p("Казнить, нельзя"),
        p("Казнить нельзя"),
        [("Казнить, нельзя", "Казнить нельзя")],
    ),
    "split": (p("а б"), p("а") + p("б"), [("а б", "а\nб")]),
    "merge": (p("а") + p("б"), p("а б"), [("а\nб", "а б")]),
    "inserted block": (p("в"), p("а") + p() + p("б") + p("в"), [("", "а\nб")]),
    "replaced block": (p("а") + p("б"), p("в"), [("а\nб", "в")]),
    "neighbours edited": (
        p("Срок 1") + p("Взнос 2"),
        p("Срок 3") + p("Взнос 4"),
        [("Срок 1", "Срок 3"), ("Взнос 2", "Взнос 4")],
    ),
    "move": (p("а") + p("б") + p("в"), p("б") + p("в") + p("а"), [("а", ""), ("", "а")]),
    "cell": (
        tag("tbl", row(p("Год"), p("1"))),
        tag("tbl", row(p("Год"), p("2"))),
        [("Год | 1", "Год | 2")],
    ),
    "clauses renumbered after an insertion": (
        p("1.1. Срок равен году.") + p(f"1.2. {FEE}"),
        p("1.1. Новое.") + p("1.2. Срок равен году.") + p(f"1.3. {FEE}"),
        [("", "1.1. Новое.")],
    ),
    "number corrected": (p("1.3. Срок."), p("1.2. Срок."), [("1.3. Срок.", "1.2. Срок.")]),
    "saved by another program": (p("Мой\xa0взнос"), p("Мои\u0306  вз\xadнос\u200b") + p(), []),
}


@pytest.mark.parametrize(("sent", "returned", "expected"), CHANGES.values(), ids=CHANGES)
def test_changes_come_from_comparing_with_the_file_sent(sent, returned, expected):
    found = remarks(build(PREAMBLE + returned), build(PREAMBLE + sent))
    assert [(old, new) for _, old, new in found] == expected


def test_remarks_name_the_sections_of_the_file_sent():
    sent = PREAMBLE + "".join(heading(name) + p(f"Текст {name}") for name in "АБВГ")
    returned = PREAMBLE + heading("Новый") + heading("А") + p("Текст А") + heading("Г")
    returned += p(start(1), "Текст Г", end(1))
    result = read_returned(build(returned, comments=comment(1, "Зачем?")), "a.docx", build(sent))
    assert [
        (each.section_index, each.section, each.quotation, each.text) for each in result.remarks
    ] == [
        (None, "", "", "Новый"),
        (1, "Б", "Б\nТекст Б", ""),
        (2, "В", "В\nТекст В", ""),
        (3, "Г", "Текст Г", "Зачем?"),
    ]


def test_long_context_is_shortened_but_not_the_change_or_the_clause_number():
    context, change = "слово " * 100, "новое " * 200
    sent = build(p("2.4. ", context, "а ", context, "х ", context))
    [(_, old, new)] = remarks(build(p("2.4. ", context, "а ", change, context, context)), sent)
    assert change in new
    assert len(old) < 500
    assert set(old.split()) == {"2.4.", "…", "слово", "а", "х"}


@pytest.mark.parametrize("sent", [STRATEGY, word.pdf_file()], ids=["docx", "pdf"])
def test_another_text_gives_its_comments_but_no_changes(sent):
    letter = build(p("Уважаемые ", start(1), "коллеги", end(1)), comments=comment(1, "Да"))
    result = read_returned(letter, "a.docx", sent)
    assert [(each.kind, each.section, each.text) for each in result.remarks] == [
        (RemarkKind.COMMENT, "", "Да")
    ]


# Comments


def test_comment_passages():
    body = (
        heading("Цели")
        + p("до ", start(1), "один", inserted(" новое"))
        + p("два", end(1), " после")
        + start(2)
        + heading("Итоги")
        + tag("commentRangeEnd", id=2)
        + tag("tbl", row(p(start(3), "а"), p("б", end(3))))
        + p("Точка ", tag("r", tag("commentReference", id=4)), mark="del")
        + p("в абзаце")
        + p("Текст ", start(5), inserted("вставка"), end(5), start(7), deleted("лишнее"), end(7))
    )
    comments = "".join(comment(n, f"к{n}") for n in (6, 5, 4, 3, 2, 7)) + comment(
        1, "к1", "", "ещё"
    )
    assert comments_on(body, comments=comments) == [
        (None, "", "к6"),
        (0, "один новое два", "к1\nещё"),
        (1, "Итоги", "к2"),
        (1, "а б", "к3"),
        (1, "Точка в абзаце", "к4"),
        (1, "вставка", "к5"),
        (1, "лишнее", "к7"),
    ]


def test_replies_share_the_passage_and_resolved_threads_are_skipped():
    body = p("до ", start(1), "один", end(1), end(2), start(3), "два", end(3), end(4))
    states = (
        '<w15:commentEx w15:paraId="P1" w15:done="0"/>'
        '<w15:commentEx w15:paraId="P2" w15:paraIdParent="P1" w15:done="0"/>'
        '<w15:commentEx w15:paraId="P3" w15:done="1"/>'
        '<w15:commentEx w15:paraId="P4" w15:paraIdParent="P3" w15:done="0"/>'
    )
    comments = comment(1, "Вопрос") + comment(2, "Ответ") + comment(3, "а", "б") + comment(4, "в")
    assert comments_on(body, comments=comments, commentsExtended=states) == [
        (None, "один", "Вопрос"),
        (None, "один", "Ответ"),
    ]


def test_long_passage_is_shortened():
    body = p(start(1), "а" * 5000, end(1))
    assert comments_on(body, comments=comment(1, "б" * 2000)) == [
        (None, "а" * 599 + "…", "б" * 2000)
    ]


# Limits on the output


@pytest.mark.parametrize(("count", "length"), [(1, 5_000), (1_000, 10), (1_500, 15_000)])
def test_remarks_of_a_small_file_cannot_fill_the_database(count, length):
    body = heading("Ц" * 200) + p(
        *map(start, range(count)), "текст " * 200, *map(end, range(count))
    )
    comments = "".join(comment(number, "я" * length) for number in range(count))
    result = read_returned(build(body, comments=comments), "a.docx", build(body))
    assert result.is_cut
    assert 0 < len(result.remarks) <= rules.MAX_REMARKS
    size = sum(len(each.section + each.quotation + each.text) for each in result.remarks)
    assert size <= rules.MAX_TOTAL_REMARK_CHARS


def test_text_of_a_small_file_cannot_fill_the_database():
    result = read_word(build(p("слово " * 100_000)), "a.docx")
    assert 0 < len(result.text) <= rules.MAX_TEXT_CHARS


# Files that cannot be read

OLE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
ROOT_RELATIONS = unpack(STRATEGY)["_rels/.rels"]
ENTITY = (
    f'<!DOCTYPE d [<!ENTITY e SYSTEM "{(FIXTURES / "make.bas").as_uri()}">]>'
    f"<w:document {NAMESPACES}><w:body>{heading('&e;')}</w:body></w:document>"
)
UNREADABLE = {
    "a.pdf": (word.pdf_file(), "other_format"),
    "pdf.docx": (word.pdf_file(), "other_format"),
    "rtf.docx": (rb"{\rtf1 text}", "other_format"),
    "a.txt": (b"text", "other_format"),
    "a.doc": (OLE + "WordDocument".encode("utf-16-le"), "other_format"),
    "odt.docx": (
        replace_parts(STRATEGY, {"_rels/.rels": b"<a/>", "mimetype": b""}),
        "other_format",
    ),
    "a.xlsx": (
        replace_parts(STRATEGY, {"_rels/.rels": ROOT_RELATIONS.replace(b"word/", b"xl/")}),
        "other_format",
    ),
    "encrypted.docx": (word.encrypted_file(), "encrypted"),
    "empty.txt": (b"", "damaged"),
    "noise.DOCX": (b"noise", "damaged"),
    "half.docx": (word.damaged_file(), "damaged"),
    "half.pdf": (word.pdf_file()[:100], "damaged"),
    "half.doc": (OLE, "damaged"),
    "xml.docx": (replace_parts(STRATEGY, {"word/document.xml": b"<a>"}), "damaged"),
    "entity.docx": (replace_parts(STRATEGY, {"word/document.xml": ENTITY.encode()}), "damaged"),
}


@pytest.mark.parametrize("name", UNREADABLE)
def test_unreadable_files(name):
    content, expected = UNREADABLE[name]
    assert read_word(content, name) == WordContent(Readability(expected))
    assert read_returned(content, name, STRATEGY) == ReturnedFile(Readability(expected))


def test_docx_is_read_whatever_its_name():
    assert read_word(STRATEGY, "a.doc").readability is Readability.READ


@pytest.mark.parametrize("limit", ["MAX_UNPACKED_BYTES", "MAX_XML_BYTES"])
def test_file_that_unpacks_to_too_much_is_not_read(monkeypatch, limit):
    monkeypatch.setattr(package, limit, 4)
    assert read_word(REVIEWED, "a.docx") == WordContent(Readability.TOO_LARGE)


@settings(max_examples=200)
@given(st.integers(0, len(REVIEWED) - 1), st.binary(max_size=4))
def test_corrupt_bytes_never_raise(position, noise):
    read_returned(REVIEWED[:position] + noise + REVIEWED[position + 4 :], "a.docx", STRATEGY)


@given(st.randoms())
def test_misplaced_elements_and_missing_attributes_never_raise(generator):
    parts = {}
    for name in ("document", "comments", "styles", "numbering", "footnotes"):
        root = package.etree.fromstring(unpack(REVIEWED)[f"word/{name}.xml"])
        elements = list(root.iterdescendants())
        for _ in range(10):
            moved, target = generator.choice(elements), generator.choice(elements)
            if moved is not target and moved not in target.iterancestors():
                target.append(moved)
            generator.choice(elements).attrib.clear()
        parts[f"word/{name}.xml"] = package.etree.tostring(root)
    content = replace_parts(REVIEWED, parts)
    read_word(content, "a.docx")
    read_returned(content, "a.docx", STRATEGY)
    read_returned(STRATEGY, "a.docx", content)
