"""Sentences: both languages, escaped once, with dates and numbers as people write them."""

from __future__ import annotations

import html
import re
from datetime import UTC, date, datetime
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest
from fluent.syntax import FluentParser
from fluent.syntax.ast import Message
from hypothesis import given
from hypothesis import strategies as st

from bot.refusal import Refusal
from bot.ui.i18n import (
    Language,
    MissingTextError,
    Translator,
    format_long_date,
    language_from_code,
    match_label,
    refusal_text,
)
from bot.ui.screen import Linkified, Text
from tests.support.paths import ROOT
from tests.support.telegram_oracles import found_by_telegram

RU, EN = Language.RU, Language.EN
SAYING = Translator(ZoneInfo("Asia/Novosibirsk"))
LOCALES = ROOT / "locales"

SENTENCES = """\
greeting = Здравствуйте, <b>{ $name }</b> &amp; коллеги
count = { $n } { $n ->
    [one] участник
    [few] участника
   *[many] участников
 }
on = { $day }
until = Действует до <b>{ $day }</b>. Затем всё.
reason = Причина: { $reason }.
quoted = «{ $inner }»
lines = Список: { $lines }
bare =
    .attribute = only this
zone-asia-novosibirsk = НСК
"""


@pytest.fixture
def texts(tmp_path: Path) -> Translator:
    for language in Language:
        (tmp_path / language).mkdir()
        (tmp_path / language / "all.ftl").write_text(SENTENCES, encoding="utf-8")
    return Translator(ZoneInfo("Asia/Novosibirsk"), tmp_path)


def test_what_people_typed_is_escaped_and_our_own_marks_are_kept(texts: Translator):
    text = Text.of("greeting", name='<b>ООО</b> & "Рога"')

    said = texts.to_html(text, RU)
    assert said == 'Здравствуйте, <b>&lt;b&gt;ООО&lt;/b&gt; &amp; "Рога"</b> &amp; коллеги'


@given(
    st.spreadsheet_importer(
        st.sampled_from(
            [*"ООО a1.@/#$:-_", "ru", "com", "рф", "evil.com", "http://", "tg://resolve?a="]
        ),
        max_size=9,
    )
)
def test_nothing_in_what_people_typed_can_be_tapped(parts: list[str]) -> None:
    said = SAYING.to_html(Text.of("as-is", text="".join(parts)), RU)
    tapped = {"url", "email", "mention", "hashtag", "bot_command"}
    assert tapped.isdisjoint(entity["type"] for entity in found_by_telegram(html.unescape(said)))


def test_an_address_that_we_asked_for_can_be_tapped() -> None:
    said = SAYING.to_html(Text.of("as-is", text=Linkified("https://ya.ru/?a=1&b=2")), RU)
    assert said == "https://ya.ru/?a=1&amp;b=2"
    typed = SAYING.to_plain_text(Text.of("as-is", text="ya.ru"), RU)
    assert typed == "ya.ru", "a label cannot be tapped: it stays as it was typed"


def test_a_button_shows_what_people_typed_as_they_typed_it(texts: Translator):
    text = Text.of("greeting", name='<b>ООО</b> & "Рога" &amp; копыта')

    plain = texts.to_plain_text(text, RU)
    assert plain == 'Здравствуйте, <b>ООО</b> & "Рога" &amp; копыта & коллеги'


def test_a_sentence_in_a_sentence_is_escaped_once(texts: Translator):
    text = Text.of("quoted", inner=Text.of("quoted", inner="A & B"))

    assert texts.to_html(text, RU) == "««A &amp; B»»"
    assert texts.to_plain_text(text, RU) == "««A & B»»"


def test_several_sentences_stand_one_under_another(texts: Translator):
    lines = (Text.of("quoted", inner="<1>"), Text.of("quoted", inner="2"))

    assert texts.to_html(Text.of("lines", lines=lines), RU) == "Список: «&lt;1&gt;»\n«2»"


@pytest.mark.parametrize(
    ("count", "said"),
    [(1, "1 участник"), (2, "2 участника"), (5, "5 участников"), (21, "21 участник")],
)
def test_russian_counts_agree(texts: Translator, count: int, said: str):
    assert texts.to_html(Text.of("count", n=count), RU) == said


def test_a_calendar_day_is_written_as_in_each_language(texts: Translator):
    day = date(2016, 7, 5)

    assert texts.to_html(Text.of("on", day=day), RU) == "5 июля 2016 г."
    assert format_long_date(day, EN) == "5 July 2016"


@pytest.mark.parametrize(
    ("text", "said"),
    [
        (Text.of("until", day=date(2027, 6, 2)), "Действует до 2 июня 2027 г. Затем всё."),
        (Text.of("reason", reason=Text.of("on", day=date(2027, 6, 2))), "Причина: 2 июня 2027 г."),
        (Text.of("reason", reason="нет кворума."), "Причина: нет кворума."),
        (Text.of("reason", reason="нет кворума"), "Причина: нет кворума."),
        (Text.of("reason", reason="зал занят?"), "Причина: зал занят?"),
        (Text.of("reason", reason="ждём.. ещё"), "Причина: ждём.. ещё."),
        (Text.of("quoted", inner="2027 г."), "«2027 г.»"),
    ],
)
def test_a_sentence_has_one_full_stop(texts: Translator, text: Text, said: str):
    assert texts.to_plain_text(text, RU) == said


@pytest.mark.parametrize(
    ("instant", "said"),
    [
        (datetime(2016, 7, 5, 4, 0, tzinfo=UTC), "5 июля 2016 г., вторник, 10:00 (НСК)"),
        (datetime(2016, 8, 5, 4, 0, tzinfo=UTC), "5 августа 2016 г., пятница, 11:00 (НСК)"),
    ],
)
def test_a_moment_names_weekday_and_zone_by_the_clock_of_that_day(
    texts: Translator, instant: datetime, said: str
):
    assert texts.to_html(Text.of("on", day=instant), RU) == said


def test_a_zone_without_a_name_of_ours_shows_its_letters_or_its_offset(tmp_path: Path):
    for language in Language:
        (tmp_path / language).mkdir()
    noon = datetime(2026, 1, 5, 12, 0, tzinfo=UTC)

    berlin = Translator(ZoneInfo("Europe/Berlin"), tmp_path)
    yakutsk = Translator(ZoneInfo("Asia/Yakutsk"), tmp_path)
    assert berlin.format_datetime(noon, EN) == "5 January 2026, Monday, 13:00 (CET)"
    assert yakutsk.format_datetime(noon, EN) == "5 January 2026, Monday, 21:00 (UTC+0900)"


@pytest.mark.parametrize("key", ["no-such-sentence", "bare", "greeting"])
def test_a_missing_sentence_or_value_is_a_bug_and_says_which(texts: Translator, key: str):
    with pytest.raises(MissingTextError) as missing:
        texts.to_html(Text(key), RU)
    assert missing.value.args[0] == key


def test_a_refusal_is_said_with_its_details():
    texts = Translator(ZoneInfo("Asia/Novosibirsk"))
    refusal = Refusal("answers-inn-length", count=9)

    assert "Вы ввели 9" in texts.to_html(refusal_text(refusal), RU)
    assert "You entered 9" in texts.to_html(refusal_text(refusal), EN)


@pytest.mark.parametrize(
    ("code", "language"),
    [("ru", RU), ("ru-RU", RU), ("EN", EN), ("en-GB", EN), ("de", RU), ("", RU), (None, RU)],
)
def test_the_language_is_guessed_from_telegram_or_is_that_of_the_cluster(
    code: str | None, language: Language
):
    assert language_from_code(code, default=RU) is language


def test_a_label_typed_by_hand_is_as_good_as_its_button():
    labels = {"core": "Ядро / производитель", "nao": "АО (непубличное)", "all": "Всё"}

    assert match_label("ядро /  Производитель ", labels) == "core"
    assert match_label("NAO", labels) == "nao"
    assert match_label("все", labels) == "all"
    assert match_label("АО", labels) is None


def _lacks(key: str, texts: Translator, language: Language) -> list[str]:
    """What a sentence lacks besides its variables when it is said without any."""
    try:
        texts.to_html(Text(key), language)
    except MissingTextError as missing:
        lacking = list(map(str, missing.args[1:])) or ["the sentence itself"]
        return [one for one in lacking if not one.startswith("Unknown external: ")]
    return []


@pytest.mark.parametrize("language", Language)
def test_every_sentence_is_found_alone_and_refers_to_no_other(language: Language) -> None:
    texts = Translator(ZoneInfo("Asia/Novosibirsk"))
    files = sorted((LOCALES / language).rglob("*.ftl"))
    entries = [e for file in files for e in FluentParser().parse(file.read_text("utf-8")).body]
    keys = [entry.id.name for entry in entries if isinstance(entry, Message)]
    assert len(keys) > 100
    assert {key: lacks for key in keys if (lacks := _lacks(key, texts, language))} == {}


def test_english_sentences_are_set_as_english_is():
    """A number is "No. 5", and words are quoted “so”."""
    for path in (LOCALES / "en").rglob("*.ftl"):
        for line in path.read_text(encoding="utf-8").splitlines():
            said = re.sub(r'\{ ?"[^"]*" ?\}', "", line)
            assert line.startswith("#") or not {"№", '"'} & set(said), f"{path.name}: {line}"
