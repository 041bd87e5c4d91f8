"""Message rendering: escaping, plurals, dates and the locale files."""

from __future__ import annotations

import html
import re
from datetime import UTC, date, datetime
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest
from fluent.syntax import FluentParser
from fluent.syntax.ast import Message
from hypothesis import assume, given
from hypothesis import strategies as st

from bot.framework.i18n import (
    Language,
    MissingTextError,
    Translator,
    format_long_date,
    language_from_code,
    match_label,
    refusal_text,
)
from bot.framework.screen import Linkified, Text
from bot.lib.refusal import Refusal
from tests.support.paths import locale_files
from tests.support.telegram_oracles import tdlib_detect_entities

RU, EN = Language.RU, Language.EN
REAL_TEXTS = Translator(ZoneInfo("Asia/Novosibirsk"))

SAMPLE_FTL = """\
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
        (tmp_path / language / "all.ftl").write_text(SAMPLE_FTL, encoding="utf-8")
    return Translator(ZoneInfo("Asia/Novosibirsk"), tmp_path)


def test_user_input_is_escaped_and_template_markup_is_not(texts: Translator):
    text = Text.of("greeting", name='<b>ООО</b> & "Рога"')

    rendered = texts.to_html(text, RU)
    assert rendered == 'Здравствуйте, <b>&lt;b&gt;ООО&lt;/b&gt; &amp; "Рога"</b> &amp; коллеги'


@given(
    st.lists(
        st.sampled_from(
            [*"ООО a1.@/#$:-_", "ru", "com", "рф", "evil.com", "http://", "tg://resolve?a="]
        ),
        max_size=9,
    )
)
def test_user_input_is_never_auto_linked(parts: list[str]) -> None:
    # A value that is just an email address is left intact on purpose, so that it can be copied.
    assume(not re.fullmatch(r"[\w.-]+@[\w-]+(\.[\w-]+)+", "".join(parts)))
    rendered = REAL_TEXTS.to_html(Text.of("as-is", text="".join(parts)), RU)
    link_types = {"url", "email", "mention", "hashtag", "bot_command"}
    assert link_types.isdisjoint(
        entity["type"] for entity in tdlib_detect_entities(html.unescape(rendered))
    )


def test_url_marked_as_a_link_stays_clickable() -> None:
    rendered = REAL_TEXTS.to_html(Text.of("as-is", text=Linkified("https://ya.ru/?a=1&b=2")), RU)
    assert rendered == "https://ya.ru/?a=1&amp;b=2"
    label = REAL_TEXTS.to_plain_text(Text.of("as-is", text="ya.ru"), RU)
    assert label == "ya.ru", "a label cannot be tapped: it stays as it was typed"


def test_plain_text_shows_user_input_unescaped(texts: Translator):
    text = Text.of("greeting", name='<b>ООО</b> & "Рога" &amp; копыта')

    plain = texts.to_plain_text(text, RU)
    assert plain == 'Здравствуйте, <b>ООО</b> & "Рога" &amp; копыта & коллеги'


def test_nested_message_is_escaped_once(texts: Translator):
    text = Text.of("quoted", inner=Text.of("quoted", inner="A & B"))

    assert texts.to_html(text, RU) == "««A &amp; B»»"
    assert texts.to_plain_text(text, RU) == "««A & B»»"


def test_sequence_of_messages_is_joined_with_newlines(texts: Translator):
    lines = (Text.of("quoted", inner="<1>"), Text.of("quoted", inner="2"))

    assert texts.to_html(Text.of("lines", lines=lines), RU) == "Список: «&lt;1&gt;»\n«2»"


@pytest.mark.parametrize(
    ("count", "expected"),
    [(1, "1 участник"), (2, "2 участника"), (5, "5 участников"), (21, "21 участник")],
)
def test_russian_plural_forms_are_selected(texts: Translator, count: int, expected: str):
    assert texts.to_html(Text.of("count", n=count), RU) == expected


def test_date_is_formatted_per_language(texts: Translator):
    day = date(2016, 7, 5)

    assert texts.to_html(Text.of("on", day=day), RU) == "5 июля 2016 г."
    assert format_long_date(day, EN) == "5 July 2016"


@pytest.mark.parametrize(
    ("text", "expected"),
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
def test_final_punctuation_is_not_doubled(texts: Translator, text: Text, expected: str):
    assert texts.to_plain_text(text, RU) == expected


@pytest.mark.parametrize(
    ("instant", "expected"),
    [
        (datetime(2016, 7, 5, 4, 0, tzinfo=UTC), "5 июля 2016 г., вторник, 10:00 (НСК)"),
        (datetime(2016, 8, 5, 4, 0, tzinfo=UTC), "5 августа 2016 г., пятница, 11:00 (НСК)"),
    ],
)
def test_datetime_shows_weekday_zone_and_historical_local_time(
    texts: Translator, instant: datetime, expected: str
):
    assert texts.to_html(Text.of("on", day=instant), RU) == expected


def test_untranslated_zone_shows_its_abbreviation_or_offset(tmp_path: Path):
    for language in Language:
        (tmp_path / language).mkdir()
    noon = datetime(2026, 1, 5, 12, 0, tzinfo=UTC)

    berlin = Translator(ZoneInfo("Europe/Berlin"), tmp_path)
    yakutsk = Translator(ZoneInfo("Asia/Yakutsk"), tmp_path)
    assert berlin.format_datetime(noon, EN) == "Monday 5 January 2026, 13:00 (CET)"
    assert yakutsk.format_datetime(noon, EN) == "Monday 5 January 2026, 21:00 (UTC+9)"


@pytest.mark.parametrize("key", ["no-such-message", "bare", "greeting"])
def test_missing_message_or_variable_raises_with_the_key(texts: Translator, key: str):
    with pytest.raises(MissingTextError) as exc_info:
        texts.to_html(Text(key), RU)
    assert exc_info.value.args[0] == key


def test_refusal_is_rendered_with_its_details():
    texts = Translator(ZoneInfo("Asia/Novosibirsk"))
    refusal = Refusal("answers-inn-length", count=9)

    assert "Здесь их 9" in texts.to_html(refusal_text(refusal), RU)
    assert "This has 9" in texts.to_html(refusal_text(refusal), EN)


@pytest.mark.parametrize(
    ("code", "language"),
    [("ru", RU), ("ru-RU", RU), ("EN", EN), ("en-GB", EN), ("de", RU), ("", RU), (None, RU)],
)
def test_language_comes_from_telegram_or_the_default(code: str | None, language: Language):
    assert language_from_code(code, default=RU) is language


def test_typed_label_matches_its_choice():
    labels = {"core": "Ядро / производитель", "nao": "АО (непубличное)", "all": "Всё"}

    assert match_label("ядро /  Производитель ", labels) == "core"
    assert match_label("NAO", labels) == "nao"
    assert match_label("все", labels) == "all"
    assert match_label("АО", labels) is None


def _render_errors(key: str, texts: Translator, language: Language) -> list[str]:
    """Render a message without values; return errors other than missing variables."""
    try:
        texts.to_html(Text(key), language)
    except MissingTextError as exception:
        errors = list(map(str, exception.args[1:])) or ["the message itself"]
        return [error for error in errors if not error.startswith("Unknown external: ")]
    return []


@pytest.mark.parametrize("language", Language)
def test_every_message_resolves_without_referring_to_another(language: Language) -> None:
    texts = Translator(ZoneInfo("Asia/Novosibirsk"))
    files = sorted(locale_files(language))
    entries = [e for file in files for e in FluentParser().parse(file.read_text("utf-8")).body]
    keys = [entry.id.name for entry in entries if isinstance(entry, Message)]
    assert len(keys) > 100
    assert {key: errors for key in keys if (errors := _render_errors(key, texts, language))} == {}


def test_english_messages_use_english_typography():
    """English uses "No. 5" instead of the numero sign, and curly quotation marks."""
    for path in locale_files("en"):
        for line in path.read_text(encoding="utf-8").splitlines():
            without_literals = re.sub(r'\{ ?"[^"]*" ?(?:\}|->)', "", line)
            assert line.startswith("#") or not {"№", '"'} & set(without_literals), (
                f"{path.name}: {line}"
            )


@pytest.mark.parametrize(
    ("name", "email", "expected"),
    [
        ("Anna", None, "Anna"),
        (None, "anna@example.org", "name not provided, anna@example.org"),
        (None, None, "name not provided"),
    ],
)
def test_a_missing_value_is_left_out_after_a_comma_and_named_elsewhere(name, email, expected):
    text = Text.of("merge-person", name=name, email=email)
    assert Translator(ZoneInfo("UTC")).to_plain_text(text, Language.EN) == expected
