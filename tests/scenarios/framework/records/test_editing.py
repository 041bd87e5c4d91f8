"""What editing a record does to the messages that were sent, shown on announcements."""

from __future__ import annotations

from unittest.mock import patch

import pytest

from bot.sandbox.telegram.faults import Fault
from bot.sandbox.telegram.text import plain_spaces
from tests.support.labels import has_text, ru
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    BORIS,
    ORGANISER,
    SECOND_ORGANISER,
    schedule_announcement,
    set_up_audience,
)
from tests.support.steps.records import (
    ANNAS_ORGANISATION,
    BORISS_ORGANISATION,
    NOTICE,
    ONLY_ANNA,
    RECALLED,
    announce,
    attach,
    delayed_delivery,
    delete,
    edit,
    file_names,
    list_person,
    make_former,
    open_card,
    texts,
    wait,
)
from tests.support.world import World


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


NEW_TEXT = "Собрание переносится на субботу."
CHANGED = ru("announcement-corrected-news")
"""The start of the message about changes."""


@pytest.mark.essential
async def test_a_correction_changes_the_notice_silently(cluster: World) -> None:
    await announce(cluster, ru("label-announcement_confirm"))
    await cluster.presses(ANNA, ru("announcement-acknowledge"))
    notice_id = cluster.messages(ANNA)[-1]["message_id"]
    assert "Прочитали 1 из 2" in await edit(cluster, text=NEW_TEXT)
    await wait(cluster, hours=1)
    notice = cluster.messages(ANNA)[-1]
    assert notice["message_id"] == notice_id
    assert notice["text"].startswith(f"{NEW_TEXT}\n\nИсправлено 2 марта")


async def test_an_edit_without_changes_touches_nothing(cluster: World) -> None:
    await announce(cluster)
    await open_card(cluster, ru("record-edit"), ru("label-announcement_text"))
    await cluster.says(ORGANISER, ANNOUNCEMENT_TEXT)
    assert ru("record-save") not in cluster.labels(ORGANISER)
    await wait(cluster, hours=1)
    assert cluster.screen(ANNA) == NOTICE


async def test_a_queued_copy_goes_out_corrected(cluster: World) -> None:
    cluster.telegram.faults.add(Fault("429", method="sendmessage", chat_id=BORIS, retry_after=900))
    await announce(cluster)
    await edit(cluster, ru("record-save-and-tell"), text=NEW_TEXT)
    await wait(cluster, minutes=10)
    await wait(cluster, minutes=10)
    [notice] = [a.text for a in cluster.telegram.accepted_messages if a.chat_id == BORIS][-1:]
    assert NEW_TEXT in plain_spaces(notice)
    assert CHANGED not in notice
    assert not texts(cluster, BORIS, ANNOUNCEMENT_TEXT)


async def test_the_last_of_two_delayed_corrections_wins(cluster: World) -> None:
    await announce(cluster)
    cluster.telegram.faults.add(Fault("429", chat_id=ANNA, retry_after=120))
    await edit(cluster, text="Черновик")
    await edit(cluster, text=NEW_TEXT)
    restarted = await cluster.restart()
    await wait(restarted, minutes=5)
    assert restarted.screen(ANNA).startswith(NEW_TEXT)


@pytest.mark.parametrize(
    ("old", "new"), [("а" * 10, "б" * 1100), ("а" * 1100, "б" * 10)], ids=["longer", "shorter"]
)
async def test_a_text_beside_a_file_is_corrected_at_any_length(
    cluster: World, old: str, new: str
) -> None:
    await announce(cluster, text=old, files=("agenda.pdf",))
    notice_id = cluster.messages(ANNA)[-1]["message_id"]
    await edit(cluster, text=new)
    assert cluster.screen(ANNA).startswith(new)
    assert cluster.messages(ANNA)[-1]["message_id"] == notice_id
    assert (file_names(cluster, ANNA), texts(cluster, ANNA, old)) == (["agenda.pdf"], [])
    await delete(cluster)
    assert (file_names(cluster, ANNA), texts(cluster, ANNA, new)) == ([], [])


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ((), ("b.pdf",)),
        (("a.pdf",), ()),
        (("a.pdf",), ("b.pdf",)),
        (("a.pdf", "b.pdf"), ("b.pdf",)),
    ],
    ids=["added", "removed", "replaced", "one of an album removed"],
)
async def test_with_other_files_the_notice_is_replaced(
    cluster: World, old: tuple[str, ...], new: tuple[str, ...]
) -> None:
    await announce(cluster, files=old)
    await open_card(
        cluster,
        ru("record-edit"),
        ru("label-announcement_files"),
        *(ru("files-remove", name=n) for n in old if n not in new),
    )
    await cluster.presses(ORGANISER, ru("form-complete"))
    for name in {*new} - {*old}:
        await attach(cluster, name)
    await cluster.presses(ORGANISER, ru("record-save"))
    await wait(cluster)
    if {*old} < {*new}:
        await wait(cluster, minutes=10)
    assert file_names(cluster, ANNA) == list(new)
    assert len(texts(cluster, ANNA, ANNOUNCEMENT_TEXT)) == 1
    assert not texts(cluster, ANNA, RECALLED)


async def test_at_night_a_notice_with_other_files_is_replaced_at_once(cluster: World) -> None:
    await announce(cluster, files=("payroll.pdf",))
    cluster.clock.tick(hours=13)
    await edit(
        cluster,
        ru("label-announcement_files"),
        ru("files-remove", name="payroll.pdf"),
        ru("form-complete"),
    )
    assert file_names(cluster, ANNA) == []
    assert cluster.screen(ANNA).startswith(ANNOUNCEMENT_TEXT)
    assert has_text(cluster.screen(ANNA), "announcement-corrected", at=...)


# The audience


async def test_narrowing_recalls_everything_from_those_taken_off(cluster: World) -> None:
    await announce(cluster, files=("agenda.pdf",))
    await edit(cluster, ru("record-save-and-tell"), text=NEW_TEXT)
    await wait(cluster, minutes=10)
    await open_card(cluster, "agenda.pdf", person=BORIS)
    annas_chat = cluster.messages(ANNA)
    await edit(cluster, *ONLY_ANNA)
    assert cluster.screen(BORIS).startswith("Отозвано\nОбъявление № 1")
    assert ru("record-no-longer-yours") in cluster.screen(BORIS)
    assert (file_names(cluster, BORIS), texts(cluster, BORIS, CHANGED)) == ([], [])
    assert cluster.messages(ANNA) == annas_chat


async def test_widening_sends_only_the_notice_and_only_to_those_added(cluster: World) -> None:
    await announce(cluster, *ONLY_ANNA)
    await edit(
        cluster,
        ru("label-announcement_audience"),
        ru("announcement-audience-everybody"),
        ru("record-save-and-tell"),
        text=NEW_TEXT,
    )
    await wait(cluster, minutes=10)
    assert [len(texts(cluster, person, NEW_TEXT)) for person in (ANNA, BORIS)] == [1, 1]
    assert [len(texts(cluster, person, CHANGED)) for person in (ANNA, BORIS)] == [1, 0]


async def test_widening_sends_the_notice_to_some_and_its_correction_to_others(
    cluster: World,
) -> None:
    await announce(cluster, *ONLY_ANNA)
    cluster.clock.tick(hours=13)
    await edit(
        cluster,
        ru("label-announcement_audience"),
        ru("announcement-audience-everybody"),
        ru("record-save-and-tell"),
        text=NEW_TEXT,
    )
    await wait(cluster, minutes=10)
    assert cluster.screen(BORIS).startswith(NEW_TEXT)
    assert cluster.screen(ANNA).startswith(CHANGED)


async def test_an_organisation_taken_off_by_mistake_gets_it_again(cluster: World) -> None:
    await announce(cluster)
    await edit(cluster, *ONLY_ANNA)
    await edit(cluster, ru("label-announcement_audience"), ru("announcement-audience-everybody"))
    assert cluster.screen(BORIS) == NOTICE


async def test_the_only_option_is_saved_when_an_edit_makes_it_apply(cluster: World) -> None:
    await make_former(cluster, BORISS_ORGANISATION)
    cluster.clock.tick(hours=13)
    await schedule_announcement(cluster, "03.03.2026 09:00")
    await open_card(
        cluster,
        ru("record-edit"),
        ru("label-announcement_audience"),
        ru("announcement-audience-0"),
        ANNAS_ORGANISATION,
        ru("form-complete"),
    )
    assert f"· {ANNAS_ORGANISATION}" in await cluster.presses(ORGANISER, ru("record-save"))


# Telling the recipients


async def test_corrections_within_ten_minutes_make_one_message(cluster: World) -> None:
    await announce(cluster)
    assert ru("record-changes-told-at", time="10:10") in await edit(
        cluster, ru("record-save-and-tell"), text="Черновик"
    )
    await wait(cluster, minutes=8)
    await edit(cluster, ru("record-save-and-tell"), ru("label-announcement_confirm"), text=NEW_TEXT)
    await wait(cluster, minutes=8)
    assert not texts(cluster, ANNA, CHANGED)
    await wait(cluster, minutes=3)
    assert texts(cluster, ANNA, CHANGED) == [
        (
            f"{CHANGED}\n{NEW_TEXT}\n\nИсправлено 2 марта, 10:08\n\n"
            "Подтвердите, что прочитали, до 5 марта, 18:00."
        )
    ]


async def test_a_change_that_is_reverted_makes_no_message(cluster: World) -> None:
    await announce(cluster)
    await edit(cluster, ru("record-save-and-tell"), text=NEW_TEXT)
    await edit(cluster, text=ANNOUNCEMENT_TEXT)
    await wait(cluster, hours=1)
    assert not texts(cluster, ANNA, CHANGED)


async def test_an_editor_is_told_only_of_what_another_changed(cluster: World) -> None:
    await list_person(cluster, SECOND_ORGANISER, ANNAS_ORGANISATION)
    await announce(cluster)
    await edit(cluster, ru("record-save-and-tell"), text="Черновик", person=SECOND_ORGANISER)
    await wait(cluster, minutes=10)
    assert not texts(cluster, SECOND_ORGANISER, CHANGED)
    await edit(
        cluster,
        ru("record-save-and-tell"),
        ru("label-announcement_confirm"),
        person=SECOND_ORGANISER,
    )
    await edit(cluster, ru("record-save-and-tell"), text=NEW_TEXT)
    await wait(cluster, minutes=10)
    assert len(texts(cluster, SECOND_ORGANISER, CHANGED)) == 1


async def test_a_correction_is_not_told_once_the_record_is_deleted(cluster: World) -> None:
    await announce(cluster)
    await edit(cluster, ru("record-save-and-tell"), text=NEW_TEXT)
    await delete(cluster)
    await wait(cluster, hours=1)
    assert not texts(cluster, ANNA, NEW_TEXT)


# History


async def test_history_shows_the_difference_until_it_is_erased(cluster: World) -> None:
    filler = "Слово " * 100
    await announce(cluster, text=f"{filler}пароль 1234 {filler}конец")
    await edit(cluster, text=f"{filler}пароль у секретаря {filler}конец", person=SECOND_ORGANISER)
    history = await open_card(cluster, ru("record-history"))
    assert "Пётр Кластеров\nТекст · Было: …Слово" in history
    assert "1234" in history
    assert "конец" not in history

    history = await cluster.presses(ORGANISER, ru("history-erase"), ru("history-erase-yes"))
    assert "Пётр Кластеров\nТекст: значения стёрты" in history
    for column in ("old_value FROM changes", "body FROM outbox", "entry FROM journal"):
        assert "пароль 1234" not in str(await cluster.rows(f"SELECT {column}"))


async def test_a_resent_notice_is_not_followed_by_a_message_about_the_change(
    cluster: World,
) -> None:
    await announce(cluster, files=("payroll.pdf",))
    await wait(cluster, minutes=1)
    await edit(
        cluster,
        ru("label-announcement_files"),
        ru("files-remove", name="payroll.pdf"),
        ru("form-complete"),
        ru("record-save-and-tell"),
    )
    await wait(cluster, minutes=10)
    assert cluster.screen(ANNA).startswith(ANNOUNCEMENT_TEXT)


async def test_erasing_old_values_takes_back_the_messages_that_quote_them(cluster: World) -> None:
    await announce(cluster)
    await edit(cluster, ru("record-save-and-tell"), text="Пароль 1234")
    await wait(cluster, minutes=10)
    await edit(cluster, ru("record-save-and-tell"), text=NEW_TEXT)
    await wait(cluster, minutes=10)
    assert texts(cluster, ANNA, CHANGED)
    await cluster.presses(
        ORGANISER, ru("record-history"), ru("history-erase"), ru("history-erase-yes")
    )
    assert not texts(cluster, ANNA, CHANGED)
    assert not texts(cluster, ANNA, "1234")
    assert texts(cluster, ANNA, NEW_TEXT), "the notice that had shrunk is back"


@pytest.mark.parametrize(("length", "is_in_place"), [(10, True), (1100, False)])
async def test_a_captioned_notice_is_corrected(
    cluster: World, length: int, is_in_place: bool
) -> None:
    with delayed_delivery(cluster):
        await announce(cluster, files=("agenda.pdf",))
    with patch("bot.channels.telegram.message_layout.inline_keyboard", return_value=None):
        await wait(cluster)
    notice = cluster.messages(ANNA)[-1]
    assert notice["kind"] == "document"
    await edit(cluster, text="б" * length)
    assert cluster.screen(ANNA).startswith("б" * length)
    assert (cluster.messages(ANNA)[-1]["message_id"] == notice["message_id"]) == is_in_place
    assert file_names(cluster, ANNA) == ["agenda.pdf"]
