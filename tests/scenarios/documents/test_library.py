"""Adding documents and versions, and adopting one version by ballot."""

from __future__ import annotations

from hashlib import sha256

import pytest

from bot.ballots.callbacks import EnterManualVote
from bot.ballots.voting.rules import VoteSource
from tests.support.samples import word
from tests.support.steps.ballots import add_voters, cast_votes
from tests.support.steps.callbacks import dispatch_callbacks
from tests.support.steps.documents import (
    DOCX_MIME,
    STRATEGY_TITLE,
    add_document,
    add_version,
    draft_adoption,
    last_file,
    open_document,
    open_review,
    strategy_file,
    write_comment,
)
from tests.support.steps.meeting_ballots import (
    VOTERS,
    close_voting,
    confirm_results,
    open_check_in,
    put_to_vote,
    vote_on_motion,
)
from tests.support.steps.meetings import docx_text, schedule_meeting, set_up_members
from tests.support.steps.roadmap import ASSEMBLY_TIME, HEAD, create_roadmap, open_milestone
from tests.support.users import ORGANISER
from tests.support.world import World

OWNER, MEMBER = 501, 502
STATUSES = "SELECT status FROM document_versions ORDER BY id"


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 1, 2)
    return world


async def vote(world: World, choice: str = "За") -> None:
    """Open the previewed ballot, have both organisations vote, and wait for the result."""
    await world.presses(ORGANISER, "Открыть сейчас")
    await cast_votes(world, {1: choice, 2: choice})
    await wait_for_result(world)


async def wait_for_result(world: World) -> None:
    world.clock.tick(days=8)
    await world.settle()


async def test_a_draft_and_its_differences_stay_private(cluster: World):
    assert "сохранена как черновик" in await add_document(cluster, strategy_file(), person=OWNER)
    assert "Обской медтехнопарк" in await open_document(cluster, ORGANISER)
    assert "Документов пока нет" in await cluster.says(MEMBER, "/documents")

    await add_version(cluster, strategy_file(75), person=OWNER)
    await open_review(cluster, person=OWNER)

    assert "Редакция 1" not in await open_document(cluster, MEMBER)
    await cluster.presses(MEMBER, "Редакция 2")
    assert cluster.labels(MEMBER) == ["К документу"]


async def test_staff_can_rename_a_document_and_hand_it_to_an_organisation(cluster: World):
    await add_document(cluster, word.pdf_file(), name="draft_v3.pdf")
    await open_document(cluster, title="draft v3")
    await cluster.presses(
        ORGANISER, "Сменить разработчика", "Обь-Имплант", "Название и вид", "Название"
    )
    await cluster.says(ORGANISER, "Стратегия 2030")
    await cluster.presses(ORGANISER, "Сохранить")

    await open_document(cluster, MEMBER, "Стратегия 2030")
    assert "Разослать на обсуждение" in cluster.labels(MEMBER)


async def test_a_new_version_shows_the_changed_words(cluster: World):
    await add_document(cluster, strategy_file())

    notice = await add_version(cluster, strategy_file(75))

    assert "добавлено: 1, удалено: 1" in notice
    assert "2. Взносы\nЕжегодный взнос участника составляет 100 75 тыс." in notice
    await cluster.presses(ORGANISER, "Все изменения")
    assert "вносится до 1 марта" in docx_text(last_file(cluster, ORGANISER))
    assert "совпадает с редакцией 2" in await add_version(cluster, strategy_file(75))


@pytest.mark.parametrize(
    ("make_file", "message"),
    [(word.damaged_file, "повреждён"), (word.oversized_file, "слишком велик")],
)
async def test_a_bad_file_takes_no_number_and_its_note_is_kept(cluster: World, make_file, message):
    await add_document(cluster, strategy_file())

    assert message in await add_version(cluster, make_file(), note="Снижен взнос")

    await cluster.presses(ORGANISER, "Загрузить редакцию")
    await cluster.sends_file(ORGANISER, "Стратегия.docx", strategy_file(75), mime=DOCX_MIME)
    await cluster.presses(ORGANISER, "Готово")
    editions = await cluster.rows("SELECT edition, note FROM material_editions")
    assert editions == [(1, ""), (2, "Снижен взнос")]


@pytest.mark.parametrize(
    ("name", "make_file", "message"),
    [
        ("Устав.pdf", word.pdf_file, "Это не DOCX"),
        ("Устав.docx", word.encrypted_file, "защищён паролем"),
        ("Устав.docx", lambda: word.word_file("Текст"), "нет заголовков"),
    ],
)
async def test_a_file_without_sections_takes_general_comments(
    cluster: World, name, make_file, message
):
    assert message in await add_document(cluster, make_file(), name=name, kind="Устав")
    await open_review(cluster, title="Устав")
    assert "Сократить · В целом" in await write_comment(cluster, MEMBER, "Сократить")


async def test_an_upload_is_read_after_a_restart(cluster: World, monkeypatch: pytest.MonkeyPatch):
    async def skip_reading() -> None:
        """Simulate a process that exits before reading the upload."""

    monkeypatch.setattr(cluster.app.upload_reader, "read_pending", skip_reading)
    assert "Файл получен" in await add_document(cluster, strategy_file())
    restarted = await cluster.restart()
    await restarted.settle()
    assert "редакция 1" in restarted.screen(ORGANISER)


async def test_the_ballot_adopts_its_own_version_whatever_came_later(cluster: World):
    content = word.with_change(strategy_file(), "100", "50")
    await add_document(cluster, content)
    await open_review(cluster)
    await write_comment(cluster, MEMBER, "Сократить")
    preview = await draft_adoption(cluster)
    assert "непринятые исправления" in preview
    assert "Замечаний без ответа: 1" in preview
    assert sha256(content).hexdigest() in preview
    await cluster.presses(ORGANISER, "Открыть сейчас")
    await add_version(cluster, strategy_file(75))

    await cluster.presses(MEMBER, "Открыть документ")
    assert last_file(cluster, MEMBER) == content
    await cast_votes(cluster, {1: "За", 2: "За"})
    await wait_for_result(cluster)

    [adopted] = await cluster.app.database.read(lambda store: store.documents.list_adopted())
    assert (adopted.title, adopted.edition) == (STRATEGY_TITLE, 1)
    assert adopted.sha256 == sha256(content).hexdigest()
    assert "Приём замечаний завершён" in await open_document(cluster, MEMBER)


async def test_adoption_supersedes_the_earlier_version_and_the_earlier_strategy(cluster: World):
    await add_document(cluster, strategy_file())
    await draft_adoption(cluster)
    await vote(cluster)
    await add_version(cluster, strategy_file(75))
    await draft_adoption(cluster)
    await vote(cluster)
    assert await cluster.rows(STATUSES) == [("superseded",), ("adopted",)]

    await add_document(cluster, word.pdf_file(), name="Новая.pdf")
    assert f"утратит силу документ «{STRATEGY_TITLE}»" in await draft_adoption(cluster, "Новая")
    await vote(cluster)
    assert await cluster.rows(STATUSES) == [("superseded",), ("superseded",), ("adopted",)]


async def test_a_ballot_without_a_decision_changes_nothing_and_its_repeat_can_adopt(cluster: World):
    await add_document(cluster, word.pdf_file(), name=f"{STRATEGY_TITLE}.pdf")
    await draft_adoption(cluster)
    await vote(cluster, "Против")
    await draft_adoption(cluster)
    await cluster.presses(ORGANISER, "Открыть сейчас")
    await wait_for_result(cluster)
    assert await cluster.rows(STATUSES) == [("draft",)]

    await cluster.presses(ORGANISER, "Провести голосование снова")
    await vote(cluster)
    assert await cluster.rows(STATUSES) == [("adopted",)]


async def test_a_version_with_another_hash_is_not_adopted(cluster: World):
    await add_document(cluster, word.pdf_file(), name=f"{STRATEGY_TITLE}.pdf")
    await draft_adoption(cluster)
    await cluster.app.database._writer.execute(
        f"UPDATE document_versions SET sha256 = '{'a' * 64}'"
    )
    await vote(cluster)
    assert await cluster.rows(STATUSES) == [("draft",)]
    assert any("не совпадает" in message["text"] for message in cluster.messages(ORGANISER))


async def test_a_provisional_result_adopts_only_once_it_is_confirmed(cluster: World):
    await add_document(cluster, word.pdf_file(), name=f"{STRATEGY_TITLE}.pdf")
    await draft_adoption(cluster)
    await cluster.presses(ORGANISER, "Открыть сейчас")
    [(ballot_id,)] = await cluster.rows("SELECT id FROM ballots")
    entry = EnterManualVote(ballot_id, 1, VoteSource.PHONE, "for")
    await dispatch_callbacks(cluster, ORGANISER, [cluster.app.context.renderer.codec.encode(entry)])
    await wait_for_result(cluster)
    assert await cluster.rows("SELECT verdict, final_at FROM ballots") == [("adopted", None)]
    assert await cluster.rows(STATUSES) == [("draft",)]

    await confirm_results(cluster)
    assert await cluster.rows(STATUSES) == [("adopted",)]


async def test_the_ballot_can_be_moved_to_a_meeting(world: World):
    await set_up_members(world)
    await schedule_meeting(world)
    await add_document(world, word.pdf_file(), name=f"{STRATEGY_TITLE}.pdf")
    await draft_adoption(world)
    await world.presses(ORGANISER, "Изменить", "Открытие", "На собрании", "2. О создании кластера")
    await world.says(ORGANISER, "Закроет организатор")
    await open_check_in(world, *VOTERS)
    await put_to_vote(world)
    for person in VOTERS:
        await vote_on_motion(world, person, "За")
    await close_voting(world)
    assert await world.rows(STATUSES) == [("adopted",)]


async def test_the_question_of_the_ballot_cannot_be_edited(cluster: World):
    await add_document(cluster, word.pdf_file(), name=f"{STRATEGY_TITLE}.pdf")
    await draft_adoption(cluster)
    await cluster.presses(ORGANISER, "Изменить", "Вопрос")
    assert "верните прежние" in await cluster.says(ORGANISER, "Утвердить любую редакцию")


async def test_adoption_completes_the_chosen_milestone(world: World):
    world.clock.current_time = ASSEMBLY_TIME
    await create_roadmap(world)
    await add_voters(world, 2, 3)
    await add_document(world, word.pdf_file(), name=f"{STRATEGY_TITLE}.pdf")
    await open_document(world)
    await world.presses(ORGANISER, "Веха", "№ 9.")
    assert "будет выполнена веха № 9" in await draft_adoption(world)
    await world.presses(ORGANISER, "Открыть сейчас")
    await cast_votes(world, {2: "За", 3: "За"})
    await wait_for_result(world)

    assert await world.rows("SELECT status FROM milestones WHERE id = 9") == [("done",)]
    assert "утверждён решением № 1" in await open_milestone(world, HEAD, 9)
