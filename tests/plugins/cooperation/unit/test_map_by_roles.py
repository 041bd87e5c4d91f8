"""The cluster map: whom it shows and how, and that it is legible for any cluster."""

from __future__ import annotations

import re
from dataclasses import replace
from functools import cache
from itertools import pairwise
from random import Random
from zoneinfo import ZoneInfo

import pytest

from bot.features.people.models import Organisation, OrganisationDetails, OrganisationStatus
from bot.features.people.organisations.rules import CLUSTER_ROLES
from bot.framework.i18n import Language, Translator
from bot.framework.rendered import RenderedBlock, RenderedScreen
from bot.lib.charts.drawing import Box, Drawing, Line, Rectangle
from bot.lib.charts.png import build_png
from bot.lib.charts.text import SMALL
from bot.plugins.cooperation import rules
from bot.plugins.cooperation.cluster_map.plan import BOX_WIDTH, MAX_PAIRS
from bot.plugins.cooperation.map_by_roles import STAGES, map_for_members, map_for_staff
from bot.plugins.cooperation.models import Link, LinkKind, LinkState
from bot.sandbox.telegram.api_objects import image_size
from tests.support.drawings import assert_legible, list_labels, list_texts, overlap
from tests.support.labels import ru

ROLE_MIXES = {
    "usual": ["core_manufacturer"] * 6 + ["supplier"] * 4 + list(CLUSTER_ROLES),
    "some missing": [*CLUSTER_ROLES, None, None, None, None],
    "none": [None],
    "one role": ["supplier"],
    "two columns": ["supplier", "medical"],
    "last column": ["medical", "finance", "distribution", "association", "authority", None],
}
NAME_PATTERNS = {
    "short": "ООО «Лаборатория {}»",
    "long": "Федеральное государственное учреждение " * 3 + "№ {} имени академика Щ. Ш. Жукова",
    "unbreakable": "Ш" * 80 + "{}",
    "identical": "Луч",
    "undrawable": "汉字🚀",
}


def party(id_: int, role: str | None = "supplier", name: str = "") -> Organisation:
    name = name or f"Завод {id_}"
    details = OrganisationDetails(full_name=name, short_name=name, cluster_role=role)
    return Organisation(id_, details, OrganisationStatus.VOTES)


def link(supplier_id: int, customer_id: int, **changes: object) -> Link:
    active = Link(
        supplier_id=supplier_id,
        customer_id=customer_id,
        kind=LinkKind.SUPPLY,
        subject="Титан",
        is_active=True,
        state=LinkState.CONFIRMED,
    )
    return replace(active, **changes)


def make_cluster(size: int, link_count: int, roles: list, pattern: str) -> rules.Connectedness:
    chance = Random(size + link_count)
    ids = range(1, size + 1)
    parties = [party(id_, chance.choice(roles), pattern.format(id_)) for id_ in ids]
    links = []
    for number in range(link_count):
        links.append(
            link(*chance.sample(ids, 2), is_active=number % 4 != 2, has_contract=bool(number % 2))
        )
    return rules.measure(parties, links)


@cache
def translator(language: Language):
    translate = Translator(ZoneInfo("UTC")).for_language(language)
    return lambda label: translate("as-is", text=label)


def draw(figures: rules.Connectedness, language: Language = Language.RU) -> Drawing:
    return map_for_staff(figures).translate(translator(language)).lay_out()


def list_lines(drawing: Drawing) -> list[Line]:
    return [shape for shape in drawing.shapes if isinstance(shape, Line)]


def list_boxes(drawing: Drawing) -> list[Box]:
    boxes = [shape.box for shape in drawing.shapes if isinstance(shape, Rectangle)]
    return [box for box in boxes if box.width == pytest.approx(BOX_WIDTH)]


def assert_arrows_keep_clear(drawing: Drawing) -> None:
    """No arrow runs through a box or a label, other than a number on an arrow."""
    obstacles = [box.expand(-0.01) for box in list_boxes(drawing)]
    obstacles += [label.box for label in list_labels(drawing) if not label.text.isdigit()]
    for line in list_lines(drawing):
        xs, ys = zip(*line.points, strict=True)
        reach = Box(min(xs), min(ys), max(xs), max(ys))
        for obstacle in obstacles:
            if overlap(reach, obstacle):
                for start, end in pairwise(line.points):
                    left, right = sorted([start.x, end.x])
                    top, bottom = sorted([start.y, end.y])
                    assert not overlap(Box(left, top, right, bottom), obstacle)


@pytest.mark.parametrize("mix", ROLE_MIXES)
def test_map_is_legible_for_any_number_of_organisations(mix: str):
    patterns = list(NAME_PATTERNS.values())
    for size in [*range(2, 101), 300]:
        link_count = [1, size // 2, size, 3 * size][size % 4]
        figures = make_cluster(size, link_count, ROLE_MIXES[mix], patterns[size % len(patterns)])
        drawing = draw(figures, list(Language)[size // 4 % 2])
        assert_legible(drawing)
        assert_arrows_keep_clear(drawing)


@pytest.mark.parametrize("language", Language)
@pytest.mark.parametrize("mix", ROLE_MIXES)
def test_map_of_thousands_of_links_fits_a_page(mix: str, language: Language):
    drawing = draw(make_cluster(300, 3000, ROLE_MIXES[mix], NAME_PATTERNS["long"]), language)
    assert_legible(drawing)
    assert_arrows_keep_clear(drawing)


@pytest.mark.parametrize("language", Language)
def test_every_role_has_a_title_that_fits(language: Language):
    titles = {}
    for _stage_title, role_titles in STAGES:
        titles.update(role_titles)
    assert set(CLUSTER_ROLES) <= set(titles)
    for title in titles.values():
        assert SMALL.measure(translator(language)(title)) <= BOX_WIDTH


def test_arrow_runs_from_the_supplier_to_the_customer_and_is_dashed_if_planned():
    parties = [party(1), party(2, "core_manufacturer"), party(3, "medical")]
    links = [link(1, 2), link(1, 2, is_active=False), link(3, 2, is_active=False)]
    active, planned = sorted(
        list_lines(draw(rules.measure(parties, links)))[:2], key=lambda line: line.is_dashed
    )
    assert (active.is_dashed, planned.is_dashed) == (False, True)
    assert active.points[0].x < active.points[-1].x < planned.points[-1].x < planned.points[0].x


def test_unlinked_voters_are_only_counted_and_unlinked_observers_left_out():
    observers = [replace(party(id_), status=OrganisationStatus.OBSERVES) for id_ in (2, 6)]
    parties = [party(1), party(3), party(4), party(5, "finance"), *observers]
    figures = rules.measure(parties, [link(1, 2), link(3, 4, state=LinkState.PROPOSED)])
    texts = list_texts(draw(figures))
    assert {text for text in texts if "Завод" in text} == {"Завод 1", "Завод 2"}
    assert {"и ещё 2", "организаций: 1"} <= set(texts)


def test_nothing_is_red():
    drawing = draw(make_cluster(20, 8, ROLE_MIXES["usual"], NAME_PATTERNS["short"]))
    colours = re.findall(r"'#(\w\w)(\w\w)\w\w'", repr(drawing))
    assert colours
    for red, green in colours:
        assert int(red, 16) <= int(green, 16)


def test_only_the_map_for_staff_depends_on_contracts():
    parties = [party(1), party(2), party(3)]
    without = rules.measure(parties, [link(1, 2), link(2, 3, contract="нет")])
    with_contract = rules.measure(
        parties, [link(1, 2), link(2, 3, has_contract=True, contract="Д-17")]
    )
    assert map_for_members(with_contract) == map_for_members(without)
    assert ru("map-contract") in list_texts(draw(with_contract))
    assert ru("map-contract") not in list_texts(draw(without))
    assert "Д-17" not in repr(map_for_staff(with_contract))


def test_missing_roles_are_guessed_from_the_links():
    parties = [party(id_, None) for id_ in range(1, 5)]
    texts = list_texts(draw(rules.measure(parties, [link(1, 2), link(2, 3)])))
    assert texts[:-1] == [
        *("Поставляют", "Завод 1"),
        *("Поставляют и получают", "Завод 2"),
        *("Получают", "Завод 3"),
        *("Другие участники", "организаций: 1"),
    ]


@pytest.mark.parametrize(("pair_count", "box_count"), [(MAX_PAIRS, 14), (MAX_PAIRS + 1, 2)])
def test_roles_become_boxes_above_forty_pairs(pair_count: int, box_count: int):
    parties = [party(id_, "supplier" if id_ < 7 else "medical") for id_ in range(14)]
    links = [link(number % 7, 7 + (number + number // 7) % 7) for number in range(pair_count)]
    drawing = draw(rules.measure(parties, links))
    assert len(list_boxes(drawing)) == box_count


def test_map_by_whole_roles_accounts_for_every_organisation_and_link():
    texts = list_texts(draw(make_cluster(300, 700, ROLE_MIXES["usual"], NAME_PATTERNS["short"])))

    def add_up(pattern: str) -> int:
        return sum(int(match[1]) for text in texts if (match := re.fullmatch(pattern, text)))

    named = [text for text in texts if text.startswith("Лаборатория")]
    assert len(named) + add_up(r"(?:и ещё|организаций:) (\d+)") == 300
    assert add_up(r"(?:связей в группе: |.*между группами — )?(\d+)") == 700


def test_map_survives_the_outbox_and_is_a_small_photo_that_telegram_takes():
    figures = make_cluster(100, 180, ROLE_MIXES["usual"], NAME_PATTERNS["short"])
    chart = map_for_staff(figures).translate(translator(Language.RU))
    queued = RenderedScreen("", blocks=(RenderedBlock("chart", chart=chart),)).to_json()
    restored = RenderedScreen.from_json(queued).chart
    assert restored.content_hash() == chart.content_hash()
    png = build_png(restored.lay_out())
    assert image_size(png) == chart.size()
    assert max(chart.size()) <= 2560
    assert len(png) < 300_000
