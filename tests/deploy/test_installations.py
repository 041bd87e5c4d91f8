"""A new cluster as a service and with Compose. The tests of each share one installation."""

from __future__ import annotations

import os
import re
import signal
from collections.abc import AsyncIterator
from zipfile import ZipFile

import pytest
import pytest_asyncio

from tests.deploy.guide import quoted
from tests.deploy.installations import Compose, Service
from tests.deploy.machine import find_bot
from tests.deploy.people import Cluster, admit, announce, become_organiser
from tests.deploy.server import Server, open_server
from tests.support import users
from tests.support.plugins import collect

pytestmark = pytest.mark.asyncio(loop_scope="module")

FOUNDER = users.participant(2)
LATECOMER = users.participant(7)


@pytest_asyncio.fixture(scope="module", loop_scope="module", params=[Service, Compose])
async def server(request: pytest.FixtureRequest) -> AsyncIterator[Server]:
    async with open_server(request.param) as opened:
        yield opened


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def cluster(server: Server) -> Cluster:
    """Installed by the guide. The first organiser has opened the link and admitted a member."""
    code = await server.installation.install(server.settings)
    organiser = await become_organiser(server.telegram, code)
    await server.installation.finish_installing()
    return Cluster(organiser, await admit(organiser, FOUNDER))


async def export_participants(server: Server) -> str:
    """Return the XML of the workbook that the operator gets into her home folder."""
    with ZipFile(await server.installation.export_participants()) as workbook:
        return "".join(workbook.read(name).decode() for name in workbook.namelist())


async def test_member_gets_the_first_organisers_announcement(cluster):
    await announce(cluster.organiser, "Кластер начал работу")
    await cluster.member.gets("Кластер начал работу")


async def test_check_finds_no_problem(server, cluster):
    await server.operator.runs(quoted("veche check"))


@pytest.mark.parametrize("check", collect("installation", "import_during_restart"))
async def test_restart_spoils_no_import(server, cluster, check):
    await check(cluster.organiser, server.installation)


async def test_export_reaches_the_operator(server, cluster):
    assert FOUNDER.short_name in await export_participants(server)


async def test_killed_bot_comes_back_with_the_draft(cluster):
    await cluster.organiser.says("/announce", "Написано до сбоя")

    os.kill(find_bot(), signal.SIGKILL)

    await cluster.organiser.presses("send-now")
    await cluster.member.gets("Написано до сбоя")


async def test_restore_returns_to_the_backup(server, cluster):
    output = await server.operator.runs(quoted("veche backup"))
    archive = re.search(r"/var/lib/veche/backups/\S+\.zip", output)[0]
    await admit(cluster.organiser, LATECOMER)
    assert LATECOMER.short_name in await export_participants(server)

    await server.installation.restore(archive)

    participants = await export_participants(server)
    assert FOUNDER.short_name in participants
    assert LATECOMER.short_name not in participants
    await announce(cluster.organiser, "Данные восстановлены")
    await cluster.member.gets("Данные восстановлены")
