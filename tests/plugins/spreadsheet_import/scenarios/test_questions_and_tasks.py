"""Likely duplicates, doubtful rows and unread values, in the chat and on the website."""

from __future__ import annotations

import pytest

from tests.plugins.spreadsheet_import.steps import (
    import_list,
    make_xlsx,
    paste_list,
    upload_spreadsheet,
)
from tests.scenarios.features.people.test_nothing_lost_or_invented import BAD_INN, STATUSES
from tests.support.labels import ru
from tests.support.steps.people import finish_adding, register_organisers
from tests.support.users import ORGANISER, participant
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

OLD_LIST = "АО «Луч» — Орлова Анна, anna@luch.ru"


@pytest.fixture
async def cluster(world: World) -> World:
    await register_organisers(world)
    return world


async def edit(world: World, label: str, text: str) -> str:
    """From a card, answer one field again and save."""
    await world.presses(ORGANISER, ru("record-edit"), ru(label))
    await world.says(ORGANISER, text)
    return await world.presses(ORGANISER, ru("record-save"))


@pytest.mark.parametrize("old_list", [OLD_LIST, "Луч", "Акционерное общество «Луч»"])
async def test_an_old_list_finds_a_renamed_organisation(cluster: World, old_list: str) -> None:
    await import_list(cluster, OLD_LIST)
    await cluster.says(ORGANISER, "/participants")
    await cluster.presses(ORGANISER, "Луч")
    await edit(cluster, "label-organisation_short_name", "Заря")
    preview = await paste_list(cluster, f"{old_list}\nООО «Лад»")
    assert "Возможно, это Заря (прежнее название — АО «Луч»" in preview
    await cluster.presses(ORGANISER, ru("import-confirm"))
    assert await cluster.rows(STATUSES) == [("Заря", "votes"), ("ООО «Лад»", "votes")]


@pytest.mark.parametrize("is_page", [False, True])
@pytest.mark.parametrize(
    ("label", "added"),
    [
        ("import-make-same-organisation", []),
        ("import-make-other-organisation", [("НИИТО", "votes")]),
    ],
)
async def test_staff_answer_about_a_likely_match(
    cluster: World, label: str, added: list[tuple[str, str]], is_page: bool
) -> None:
    await import_list(cluster, "ФГБУ Институт травматологии")
    text = "НИИТО — Ким Олег, kim@niito.ru"
    if is_page:
        browser = await telegram_user_browser(cluster, ORGANISER)
        await browser.opens("/participants")
        await browser.presses(ru("directory-import"))
        await browser.fills(import_source=text)
        await browser.presses(ru(label), ru("import-confirm"))
    else:
        assert ru("import-questions", count=1) in await paste_list(cluster, text)
        await cluster.presses(ORGANISER, ru(label), ru("import-confirm"))
    assert (await cluster.rows(STATUSES))[1:] == added
    assert await cluster.rows("SELECT name FROM current_listings") == [("Ким Олег",)]
    assert await cluster.rows("SELECT id FROM import_tasks") == []


@pytest.mark.parametrize("is_page", [False, True])
async def test_one_press_makes_a_doubtful_row_a_participant(cluster: World, is_page: bool) -> None:
    text = f"{OLD_LIST}\nРоснано"
    labels = [ru("import-make-participant"), ru("import-make-subheading")]
    labels += [ru("import-make-participant"), ru("import-confirm")]
    if is_page:
        browser = await telegram_user_browser(cluster, ORGANISER)
        await browser.opens("/participants")
        await browser.presses(ru("directory-import"))
        await browser.fills(import_source=text)
        await browser.presses(*labels)
    else:
        await paste_list(cluster, text)
        await cluster.presses(ORGANISER, *labels)
    assert await cluster.rows(STATUSES) == [("АО «Луч»", "votes"), ("Роснано", "votes")]
    assert await cluster.rows("SELECT id FROM import_tasks") == []


@pytest.mark.parametrize("is_page", [False, True])
async def test_the_task_of_a_doubtful_row_adds_it_without_typing(
    cluster: World, is_page: bool
) -> None:
    await import_list(cluster, f"{OLD_LIST}\nРоснано")
    if is_page:
        browser = await telegram_user_browser(cluster, ORGANISER)
        await browser.opens("/tasks")
        await browser.presses(ru("organisation-new"))
        await browser.fills(organisation_vote="votes")
    else:
        await cluster.presses(ORGANISER, ru("menu-tasks"), ru("organisation-new"))
        await finish_adding(cluster)
    assert await cluster.rows(STATUSES) == [("АО «Луч»", "votes"), ("Роснано", "votes")]
    assert "Роснано" not in await cluster.says(ORGANISER, "/desk")


async def test_each_of_many_doubtful_rows_can_be_answered_in_the_chat(cluster: World) -> None:
    names = ["Роснано", "Siemens Healthineers", "Татнефть", "Ростех", "Химград", "Яндекс", "Нэфис"]
    fuller = [f"ООО «Завод {number}» — a{number}@z{number}.ru" for number in range(5)]
    await paste_list(cluster, "\n".join([*fuller, *names, "Вузы и НИИ"]))
    for number, name in enumerate(names, 1):
        if f"{number}. {name}" not in cluster.screen(ORGANISER):
            await cluster.presses(ORGANISER, "→")
        answered = await cluster.presses(ORGANISER, f"{number}. {ru('import-make-participant')}")
        assert f"{number}. {name}" in answered  # no other row has moved under the finger
    await cluster.presses(ORGANISER, ru("import-confirm"))
    assert (await cluster.rows(STATUSES))[len(fuller) :] == [(name, "votes") for name in names]
    assert "Вузы и НИИ" in await cluster.presses(ORGANISER, ru("menu-tasks"))


async def test_an_unanswered_match_observes_until_its_task_is_done(cluster: World) -> None:
    await paste_list(cluster, "АО «Вектор-Бест»\nВектор\nМинпромторг НСО")
    preview = await cluster.presses(ORGANISER, ru("import-make-voters"))
    assert "2 с правом голоса и 1 наблюдатель" in preview
    await cluster.presses(ORGANISER, ru("import-confirm"))
    assert "возможно, одна организация" in await cluster.presses(ORGANISER, ru("menu-tasks"))
    await cluster.presses(ORGANISER, ru("import-task-open"), ru("merge-button"), "Вектор-Бест")
    await cluster.presses(ORGANISER, ru("merge-yes"))
    assert "возможно, одна организация" not in await cluster.says(ORGANISER, "/desk")


@pytest.mark.parametrize(
    ("heading", "bad", "label", "good"),
    [
        ("ИНН", BAD_INN, "label-organisation_inn", "5499000018"),
        ("Телефон", "12-34", "label-listing_phone", "8 913 000-00-01"),
        ("Почта", "anna.lad.ru", "label-listing_email", "anna@lad.ru"),
    ],
)
async def test_an_unread_value_is_a_task_until_it_is_mended(
    cluster: World, heading: str, bad: str, label: str, good: str
) -> None:
    sheet = make_xlsx(("Название", "ФИО", heading), ("ООО «Лад»", "Орлова Анна", bad))
    for _ in range(2):
        assert "Не удалось прочитать 1 значение" in await upload_spreadsheet(cluster, sheet)
        await cluster.presses(ORGANISER, ru("import-confirm"))
    assert (await cluster.says(ORGANISER, "/desk")).count(bad) == 1
    await cluster.presses(ORGANISER, ru("import-task-open"))
    await edit(cluster, label, good)
    assert bad not in await cluster.says(ORGANISER, "/desk")


@pytest.mark.parametrize("row", [("", "Ким Олег", "kim@lad.ru"), ("Луч", "", "kim(lad)")])
async def test_a_task_can_be_dismissed(cluster: World, row: tuple[str, ...]) -> None:
    await import_list(cluster, make_xlsx(("Название", "ФИО", "Почта"), row, ("ООО «Лад»",)))
    assert row[2] in await cluster.says(ORGANISER, "/desk")
    assert row[2] not in await cluster.presses(ORGANISER, ru("import-task-dismiss"))
    assert await cluster.rows("SELECT id FROM import_tasks") == []


async def test_namesakes_are_found_again_by_their_people(cluster: World) -> None:
    text = "ООО «Вектор» — Ким Олег, kim@one.ru\nООО «Вектор» — Ли Ян, li@two.ru"
    assert "но люди и домен почты другие: two.ru" in await paste_list(cluster, text)
    await cluster.presses(ORGANISER, ru("import-make-other-organisation"), ru("import-confirm"))
    await import_list(cluster, "ООО «Вектор» — Сомов Пётр, somov@two.ru")
    listed = await cluster.rows("SELECT organisation_id FROM current_listings ORDER BY id")
    assert listed == [(1,), (2,), (2,)]


async def test_a_stranger_with_a_copied_number_is_not_listed(cluster: World) -> None:
    await import_list(cluster, "ООО «Лад», ИНН 5499000018 — Ким Олег, kim@lad.ru")
    await import_list(cluster, "ООО «Заря», ИНН 5499000018 — Ли Ян, li@zarya.ru")
    assert await cluster.rows("SELECT name FROM current_listings") == [("Ким Олег",)]
    assert "тот же ИНН" in await cluster.says(ORGANISER, "/desk")


async def test_it_is_clear_which_organisation_a_button_is_about(cluster: World) -> None:
    await import_list(cluster, "Альфа\nДента")
    await paste_list(cluster, "НПО Альфа\nНПО Дента")
    answers = [label for label in cluster.labels(ORGANISER) if label.startswith("Это другая")]
    assert answers == ["Это другая: НПО Альфа (строка 1)", "Это другая: НПО Дента (строка 2)"]
    assert not any("Строка" in label for label in cluster.labels(ORGANISER))


async def test_a_task_names_the_person(cluster: World) -> None:
    await import_list(cluster, "ООО «Лад» — Сомов Пётр, somov@kp,ru")
    assert (await cluster.says(ORGANISER, "/desk")).count("ООО «Лад», Сомов Пётр") == 1


async def test_an_unread_sheet_is_a_task_until_it_is_imported(cluster: World) -> None:
    book = make_xlsx(("Название",), ("ООО «Лад»",), Вузы=[("Название",), ("НГУ",)])
    assert "Лист «Вузы» не загрузится" in await upload_spreadsheet(cluster, book)
    await cluster.presses(ORGANISER, ru("import-confirm"))
    assert "Лист «Вузы»" in await cluster.says(ORGANISER, "/desk")
    await import_list(cluster, "НГУ")
    assert "Лист «Вузы»" not in await cluster.says(ORGANISER, "/desk")


async def test_the_first_page_warns_of_each_doubt_once(cluster: World) -> None:
    book = make_xlsx(
        ("Организация", "ИНН", "ФИО", "Почта"),
        ("Производители", "", "", ""),
        ("ООО Лад", "123", "Орлова Анна", "o@example.org"),
        ("ООО Эйдос", "", "Петров Иван", "p@example.org"),
        ("ООО Луч", "", "Лосев Глеб", "o@example.org"),
    )
    await upload_spreadsheet(cluster, book)
    first_page = cluster.screen(ORGANISER)
    assert ru("import-is-subheading") in first_page
    assert "Не удалось прочитать 1 значение" in first_page
    assert ru("import-questions", count=3) in first_page


async def test_a_preview_folds_no_meaning_warning_or_question(cluster: World) -> None:
    headings = ("№", "Организация", "ИНН", "ФИО", "Должность", "Телефон", "Почта", "Адрес")
    rows = [("", "Промышленность", "", "", "", "", "", "")]
    names = ["Орлова Анна", "Петров Иван", "Лосев Глеб", "Ким Олег", "Сомов Пётр"]
    for number, name in enumerate(names, 1):
        member = participant(number + 1)
        person = (name, "Директор", member.phone, f"office{number % 4}@example.org")
        rows.append((str(number), member.short_name, member.inn, *person, member.address))
    await upload_spreadsheet(cluster, make_xlsx(headings, *rows))

    shown = cluster.unfolded(ORGANISER)
    assert shown.count(" → ") == len(headings)
    for key in ("import-warnings", "import-is-subheading", "import-is-shared"):
        assert ru(key) in shown


async def test_a_wide_sheet_shows_the_meaning_of_every_column(cluster: World) -> None:
    headings = ("Организация", *(f"Показатель {number}" for number in range(22)))
    await upload_spreadsheet(cluster, make_xlsx(headings, ("ООО Лад", *range(1, 23))))
    for heading in headings:
        assert f"{heading} → " in cluster.unfolded(ORGANISER)
