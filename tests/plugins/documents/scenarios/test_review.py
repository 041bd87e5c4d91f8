"""Reviews: comments, returned files, filed replies, answers and the table of comments."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.features.inbox.callbacks import ShowInbox
from bot.framework.acting import ActingFor
from bot.framework.records.callbacks import RemoveRecord
from bot.framework.records.filing import Reply
from bot.framework.request import Request
from bot.lib.refusal import Refusal
from bot.plugins.documents import callbacks
from bot.plugins.documents.review import services
from tests.plugins.documents.steps import (
    add_document,
    add_version,
    answer_comments,
    open_document,
    open_review,
    return_file,
    show_review,
    write_comment,
)
from tests.support.labels import ru, ru_prefix
from tests.support.samples import word
from tests.support.samples.word import strategy_file
from tests.support.snapshots import cached_step
from tests.support.steps.callbacks import press, press_old
from tests.support.steps.files import docx_text, last_file
from tests.support.steps.live_cards import stop_redrawing
from tests.support.steps.people import as_organiser
from tests.support.steps.records import delayed_delivery, texts, wait
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER, SECOND_ORGANISER, participant
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

FIRST, SECOND, THIRD = 501, 502, 503


@cached_step
async def start_review(world: World) -> None:
    await add_voters(world, 1, 2, 3)
    await add_document(world, strategy_file())
    await open_review(world)


@pytest.fixture
async def cluster(world: World) -> World:
    await start_review(world)
    return world


async def read_table(world: World) -> str:
    await show_review(world)
    await world.presses(ORGANISER, ru("review-table"))
    return docx_text(last_file(world, ORGANISER))


async def file_reply(world: World, type_name: str, reply: Reply, number: int) -> None:
    """File a reply of the first organisation, as the inbox does."""

    def work(request: Request) -> None:
        record_type = request.app.features.record_types[type_name]
        record, acting_for = record_type.get(request, 1), ActingFor(1, "Технопарк", is_entered=True)
        assert record_type.responding.filing
        assert number in record_type.responding.filing.options(request, record)
        record_type.responding.filing.file(request, record, acting_for, reply, number)

    await as_organiser(world, work)
    await world.settle()


@pytest.mark.essential
async def test_only_those_who_have_not_answered_are_reminded(cluster: World):
    stop_redrawing(cluster)
    assert last_file(cluster, THIRD) == strategy_file()
    await write_comment(cluster, FIRST, "Сократить")
    await cluster.presses(SECOND, ru("review-no-comments"))
    for _ in range(20):
        await wait(cluster, days=1)

    people = (FIRST, SECOND, THIRD)
    assert [len(texts(cluster, each, ru_prefix("reminder-news", "by"))) for each in people] == [
        0,
        0,
        2,
    ]
    tasks = [await cluster.says(each, "/desk") for each in people]
    assert ["срок прошёл" in text for text in tasks] == [False, False, True]
    staff_tasks = await cluster.says(ORGANISER, "/desk")
    assert "Не ответила 1 организация" in staff_tasks
    assert ru("review-answer-task-count", count=1) in staff_tasks


async def test_staff_enter_no_comments_or_a_comment_for_an_organisation(cluster: World):
    await cluster.presses(ORGANISER, ru("comment-new"), "медтехнопарк")
    await cluster.says(ORGANISER, "Сократить")
    assert "Внесено организаторами" in await cluster.presses(ORGANISER, ru("form-send-comment"))
    assert "внесли ваш ответ" in cluster.screen(FIRST)

    await show_review(cluster)
    await cluster.presses(ORGANISER, ru("call-list-button"), "Обь-Имплант")
    assert "внесли ваш ответ" in cluster.screen(SECOND)
    assert "2 из 3\n\nУ 1 организации замечаний нет" in await show_review(cluster, THIRD)
    await cluster.presses(ORGANISER, ru("review-undo"))
    card = await show_review(cluster)
    assert "Ответили 1 из 3" in card
    assert "замечаний нет" not in card


async def test_late_comments_count_until_staff_close_and_a_new_deadline_reopens(cluster: World):
    await wait(cluster, days=14)
    assert "Замечание записано" in await write_comment(cluster, FIRST, "Сократить")

    await show_review(cluster)
    await cluster.presses(ORGANISER, ru("review-close"))
    assert "завершён" in await press_old(cluster, SECOND, callbacks.ConfirmNoComments(1, 0))
    assert "Не ответил" not in await cluster.says(ORGANISER, "/desk")
    assert "Не ответили (2)" in await read_table(cluster)

    await show_review(cluster)
    await cluster.presses(ORGANISER, ru("record-edit"), ru("label-review_due"))
    await cluster.says(ORGANISER, "20.03.2026")
    await cluster.presses(ORGANISER, ru("record-save"))
    await wait(cluster, minutes=11)
    assert "Стало: 20 марта" in cluster.screen(SECOND)
    assert "✓ Замечаний нет: " in await cluster.presses(SECOND, ru("review-no-comments"))


@pytest.mark.parametrize(
    ("name", "make_file"),
    [
        ("Правки.doc", lambda: b"\xd0\xcf\x11\xe0 old"),
        ("Правки.odt", lambda: b"PK\x03\x04 open"),
        ("Правки.rtf", lambda: b"{\\rtf1 text}"),
        ("Правки.docx", word.damaged_file),
        ("Правки.docx", strategy_file),
    ],
)
async def test_a_file_of_any_format_is_kept_as_the_comment(cluster: World, name, make_file):
    await return_file(cluster, FIRST, make_file(), name)
    assert f"Файл: {name}" in await read_table(cluster)
    await cluster.presses(ORGANISER, ru("review-answer"), name)
    assert last_file(cluster, ORGANISER) == make_file()


async def test_a_comment_that_was_never_sent_stops_taking_messages_and_is_kept(cluster: World):
    await cluster.presses(FIRST, ru("comment-new"))
    await cluster.says(FIRST, "Взнос велик")
    await wait(cluster, hours=23)
    assert "Взнос велик" in await cluster.says(FIRST, "И срок мал")

    await wait(cluster, days=1)
    assert "Взнос велик" not in await cluster.says(FIRST, "Опаздываю на полчаса")
    assert ru("inbox-send") in cluster.labels(FIRST)

    await cluster.says(FIRST, "/desk")
    card = await cluster.presses(FIRST, ru("form-resume"), ru("form-send-comment"))
    assert "И срок мал" in card
    assert "Опаздываю" not in card


async def test_a_comment_needs_a_text_or_a_file_and_takes_a_caption(cluster: World):
    await cluster.presses(FIRST, ru("comment-new"))
    assert cluster.labels(FIRST) == [ru("form-cancel")]
    await cluster.says(FIRST, ru("form-skip").lower())
    reply = await cluster.presses(FIRST, ru("form-send-comment"))
    assert "Напишите замечание или приложите файл" in reply
    cluster.telegram.send_file(
        FIRST, "a.pdf", word.pdf_file(), mime="application/pdf", caption="См. письмо"
    )
    await cluster.settle()
    card = await cluster.presses(FIRST, ru("form-send-comment"))
    assert "См. письмо" in card
    assert "a.pdf" in card


async def test_deleting_a_wrong_file_takes_back_the_response(cluster: World):
    await return_file(cluster, FIRST, strategy_file(50))
    await cluster.presses(FIRST, ru("record-delete"), ru("record-delete-yes"))
    assert await cluster.rows("SELECT id FROM review_comments") == []
    assert ("Замечания.docx",) not in await cluster.rows("SELECT name FROM files")
    assert "0 из 3" in cluster.screen(FIRST)
    assert "Дать замечания до" in await cluster.says(FIRST, "/desk")


async def test_an_answer_is_refused_once_the_file_has_been_replaced(cluster: World):
    stop_redrawing(cluster)
    await return_file(cluster, FIRST, strategy_file(50))
    await show_review(cluster)
    await cluster.presses(ORGANISER, ru("review-answer"))
    other_file = await cluster.app.file_store.add("Другие.pdf", word.pdf_file())
    await cluster.execute(f"UPDATE review_comments SET files = '{other_file}'")

    assert "Другие.pdf" in await cluster.presses(ORGANISER, ru("comment-conclusion-accepted"))
    assert await cluster.rows("SELECT conclusion FROM review_comments") == [(None,)]


async def test_an_organisation_has_a_limited_number_of_comments(cluster: World, monkeypatch):
    monkeypatch.setattr(services, "MAX_COMMENTS", 1)
    await write_comment(cluster, FIRST, "Сократить")
    await write_comment(cluster, FIRST, "Ещё")
    assert "удалите лишние" in cluster.alert(FIRST)


@pytest.mark.parametrize("type_name", ["review", "document_version", "document"])
async def test_a_filed_reply_counts_even_after_the_review_was_closed(cluster: World, type_name):
    file = await cluster.app.file_store.add("Письмо.docx", strategy_file(50))
    reply = Reply("Взнос велик. " * 400 + "Конец.", (file,), cluster.clock.now())
    await wait(cluster, days=14)
    await show_review(cluster)
    await cluster.presses(ORGANISER, ru("review-close"))

    await file_reply(cluster, type_name, reply, services.AS_COMMENT)

    assert "Ответили: 1 из 3" in await show_review(cluster)
    await cluster.presses(ORGANISER, ru("review-all-comments"), "Взнос велик")
    assert texts(cluster, ORGANISER, "Конец.")
    table = await read_table(cluster)
    assert "Конец." in table
    assert "Файл: Письмо.docx" in table


@pytest.mark.parametrize("is_closed", [False, True])
@pytest.mark.parametrize(
    "notice", ["Обсуждение: Стратегия", "Стратегия кластера, редакция 1\nРазослали"]
)
async def test_a_late_reply_to_either_notice_is_filed_from_the_inbox(
    cluster: World, notice: str, is_closed: bool
):
    await cluster.presses(SECOND, ru("review-no-comments"))
    await open_document(cluster)
    await cluster.presses(ORGANISER, ru("version-publish"), ru("version-publish-yes"))
    await wait(cluster, days=12)
    message_id = next(
        m["message_id"] for m in cluster.messages(FIRST) if m["text"].startswith(notice)
    )
    cluster.telegram.say(FIRST, "Взнос велик", reply_to=message_id)
    await wait(cluster, minutes=5)
    await wait(cluster, hours=12)
    if is_closed:
        await show_review(cluster)
        await cluster.presses(ORGANISER, ru("review-close"))

    await press(cluster, ORGANISER, ShowInbox())
    await cluster.presses(ORGANISER, "Взнос велик", ru("record-name-comment"))

    card = await show_review(cluster)
    assert "2 из 3" in card
    assert "Взнос велик" in await cluster.presses(ORGANISER, ru("review-all-comments"))


async def test_filing_never_replaces_a_later_answer_of_the_organisation(cluster: World):
    reply = Reply("Сократить", (), cluster.clock.now() - timedelta(minutes=1))
    await cluster.presses(FIRST, ru("review-no-comments"))
    with pytest.raises(Refusal, match="filing-answered-since"):
        await file_reply(cluster, "review", reply, services.AS_COMMENT)
    await write_comment(cluster, FIRST, "Всё же сократить")
    with pytest.raises(Refusal, match="review-has-comments"):
        await file_reply(cluster, "review", reply, services.AS_NO_COMMENTS)


async def test_answers_reach_the_author_in_one_message_and_fill_the_table(cluster: World):
    for number in range(3):
        await write_comment(cluster, FIRST, f"Общее {number}")
    await return_file(cluster, FIRST, strategy_file(50))
    await cluster.presses(SECOND, ru("review-no-comments"))
    answers = (
        ru("comment-conclusion-accepted"),
        ru("comment-conclusion-noted"),
        (ru("comment-conclusion-partly"), "Только срок"),
    )
    assert "Вы ответили на все" in await answer_comments(
        cluster, *answers, (ru("comment-conclusion-rejected"), "Не хватит")
    )
    await wait(cluster, hours=1)

    assert len(texts(cluster, FIRST, "ответил на ваши замечания")) == 1
    await cluster.presses(ORGANISER, ru("review-close"))
    await add_voters(cluster, 4)
    table = await read_table(cluster)
    assert table.index("Общее 2") < table.index("Только срок") < table.index("Замечания.docx")
    assert "Отклонено. Не хватит" in table
    assert "Замечаний не имеют (1): ООО «Обь-Имплант»" in table
    assert "Не ответили (1): ООО «Приобская биокерамика»" in table


async def test_a_colleague_cannot_overwrite_an_answer_unseen(cluster: World):
    await write_comment(cluster, FIRST, "Сократить")
    await answer_comments(cluster, ru("comment-conclusion-rejected"), person=SECOND_ORGANISER)
    await answer_comments(cluster, ru("comment-conclusion-accepted"))

    assert "уже ответили" in await cluster.says(SECOND_ORGANISER, "Нельзя")
    assert await cluster.rows("SELECT conclusion FROM review_comments") == [("accepted",)]


async def test_no_comments_shows_on_the_notice_that_was_pressed(cluster: World):
    count = len(cluster.messages(FIRST))
    await cluster.presses(FIRST, ru("review-no-comments"))
    assert len(cluster.messages(FIRST)) == count
    assert cluster.labels(FIRST)[:2] == [ru("comment-new"), f"✓ {ru('review-no-comments')}"]


async def test_no_comments_cannot_hide_a_comment(cluster: World):
    stop_redrawing(cluster)
    await write_comment(cluster, FIRST, "Сократить")
    await cluster.presses(FIRST, ru("review-no-comments"))
    assert "уже есть замечания" in cluster.alert(FIRST)


async def test_only_staff_delete_an_answered_comment_and_its_author_is_told(cluster: World):
    await write_comment(cluster, FIRST, "Сократить")
    assert "Своё замечание" in await press_old(cluster, SECOND, RemoveRecord(1, "comment"))
    await answer_comments(cluster, ru("comment-conclusion-accepted"))
    assert "пока на него не ответили" in await press_old(cluster, FIRST, RemoveRecord(1, "comment"))
    await cluster.presses(
        ORGANISER,
        ru("review-all-comments"),
        "Сократить",
        ru("record-delete"),
        ru("record-delete-yes"),
    )
    assert "Организаторы удалили замечание" in cluster.screen(FIRST)


async def test_erasure_keeps_the_comments_and_their_files(cluster: World):
    await return_file(cluster, FIRST, strategy_file(50))
    await cluster.says(FIRST, "/forget")
    await cluster.presses(FIRST, ru("erase-yes"))
    await show_review(cluster)
    await cluster.presses(ORGANISER, ru("review-answer"), "Замечания.docx")
    assert last_file(cluster, ORGANISER) == strategy_file(50)


async def test_a_second_review_closes_the_first(cluster: World):
    await return_file(cluster, FIRST, strategy_file(50))
    await add_version(cluster, strategy_file(75))
    await open_review(cluster)
    await wait(cluster)

    assert (await cluster.says(SECOND, "/desk")).count("Дать замечания до") == 1
    await write_comment(cluster, FIRST, "Теперь лучше")
    reviews = await cluster.rows("SELECT review_id FROM review_comments ORDER BY id")
    assert reviews == [(1,), (2,)]


async def test_a_contact_is_informed_but_cannot_answer(world: World):
    await add_voters(world, 1, 2)
    await world.execute("UPDATE listings SET role = 'contact' WHERE organisation_id = 1")
    await add_document(world, word.pdf_file(), name="Устав.pdf")
    await open_review(world, title="Устав")
    assert world.labels(FIRST) == [ru("review-all-comments")]
    assert "не можете" in await press_old(world, FIRST, callbacks.ConfirmNoComments(1, 1))


async def test_a_review_works_on_the_web_page(world: World):
    await add_voters(world, 1, 2)
    staff, drafter, member = [
        await telegram_user_browser(world, each) for each in (ORGANISER, FIRST, SECOND)
    ]
    await staff.opens("/documents")
    await staff.presses(ru("document-new"))
    await staff.fills(document_title="Устав", document_drafter="1")
    await staff.presses(ru("form-send-document"))
    await drafter.opens("/documents/1")
    await drafter.presses(ru("version-new"))
    await drafter.attaches("a.docx", content=strategy_file(), version_note="Первый проект")
    await drafter.presses(ru("form-send-document_version"))
    await staff.opens("/documents/1")
    assert "файл «a.docx»" in await staff.presses(ru("review-new"))
    await staff.presses(ru("form-send-review"))

    await member.opens("/reviews/1")
    await member.presses(ru("comment-new"))
    await member.attaches("b.docx", content=strategy_file(50), comment_text="Всё ещё много")
    await member.presses(ru("form-send-comment"))
    await wait(world)
    assert "b.docx" in await member.reloads()
    await member.opens("/reviews/1")
    await member.presses(ru("comment-new"))
    await member.fills(comment_text="Нереально")
    await member.presses(ru("form-send-comment"))

    await drafter.opens("/reviews/1")
    await drafter.presses(ru("review-answer"), ru("comment-conclusion-rejected"))
    assert "Нереально" in await drafter.fills(comment_explanation="Так решил совет")
    await wait(world, days=21)
    assert "ждёт 1 замечание" in world.screen(FIRST)
    assert "На обсуждении" in await open_document(world, SECOND, "Устав")


async def test_late_notice_does_not_offer_no_comments_after_a_comment(world: World):
    await add_voters(world, 1, 2)
    await add_document(world, strategy_file())
    with delayed_delivery(world):
        await open_review(world)
        await file_reply(
            world, "review", Reply("Нереально", (), world.clock.now()), services.AS_COMMENT
        )
    for _ in range(3):
        await wait(world, seconds=10)
    assert ru("review-no-comments") in str(world.messages(SECOND))
    assert ru("review-no-comments") not in str(world.messages(FIRST))


async def test_the_table_says_what_staff_entered(cluster: World) -> None:
    def enter(request: Request) -> None:
        review = services.get(request, 1)
        services.add_comment(request, review, ActingFor(1, "", is_entered=True), "Против", "")
        services.confirm_no_comments(request, review, ActingFor(2, "", is_entered=True))

    await cluster.presses(THIRD, ru("review-no-comments"))
    await as_organiser(cluster, enter)

    table = await read_table(cluster)
    assert ru("comment-entered-for", name=participant(1).short_name) in table
    assert f"{ru('review-table-entered', count=1)} {participant(2).short_name}" in table
