"""Staff file a message from the inbox as a comment."""

from __future__ import annotations

import pytest

from tests.plugins.documents import steps as documents
from tests.support.labels import ru
from tests.support.samples.word import strategy_file
from tests.support.steps.announcements import ANNA, ORGANISER, set_up_audience
from tests.support.steps.inbox import (
    let_staff_hear,
    open_inbox,
)
from tests.support.steps.records import pdf, wait
from tests.support.world import World

UNDO = ru("inbox-unfile")
RESPONSES = "SELECT subject_type, is_entered FROM responses WHERE answered_at IS NOT NULL"


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


async def test_filed_comment_is_never_doubled_and_goes_with_its_item(cluster: World) -> None:
    await documents.add_document(cluster, strategy_file(100))
    await documents.open_review(cluster)
    await wait(cluster)
    file = pdf("Договор.pdf")
    notice_id = cluster.messages(ANNA)[-1]["message_id"]
    cluster.telegram.send_file(
        ANNA, file.name, file.content, mime=file.mime, caption="Замечания", reply_to=notice_id
    )
    await cluster.settle()
    assert "Обсуждение: Стратегия" in await let_staff_hear(cluster)
    await cluster.presses(ORGANISER, ru("review-no-comments"), UNDO)
    assert await cluster.rows(RESPONSES) == []
    await cluster.presses(ORGANISER, ru("record-name-comment"), UNDO, ru("record-name-comment"))
    assert len(await cluster.rows("SELECT 1 FROM review_comments")) == 1
    await open_inbox(cluster)
    await cluster.presses(ORGANISER, "1", ru("record-delete"), ru("record-delete-yes"))
    assert await cluster.rows("SELECT 1 FROM review_comments") == []
    assert await cluster.rows(RESPONSES) == []
    assert (file.name,) not in await cluster.rows("SELECT name FROM files")
