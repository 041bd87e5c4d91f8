"""Fixtures that run each test in both channels, on a record of the type under test."""

from __future__ import annotations

from functools import partial

import pytest

from bot.framework.forms.question_types import Question
from bot.framework.records.declaration import RecordType
from tests.support.records.clients import ChatClient, Client, PageClient
from tests.support.records.every_type import (
    Connect,
    Create,
    create_with,
)
from tests.support.records.setup import prepare_for, set_up_cluster
from tests.support.world import World


@pytest.fixture(params=[ChatClient, PageClient], ids=["chat", "page"])
def channel(request: pytest.FixtureRequest) -> type[Client]:
    return request.param


@pytest.fixture
async def connect(world: World, channel: type[Client], record_type: RecordType) -> Connect:
    """Gives the channel's client for a Telegram account."""
    await set_up_cluster(world)
    await prepare_for(world, record_type.name)
    return partial(channel.connect, world)


@pytest.fixture
def create(
    world: World,
    channel: type[Client],
    connect: Connect,
    record_type: RecordType,
    question: Question,
) -> Create:
    """Creates a record to which the question applies; gives its id and its editable answers.

    Call it before `connect`: with a new session in the database, the cached step would run again.
    """
    return partial(create_with, world, channel, record_type, question)
