"""Rolling back a refused command."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

from bot.framework.feature import Command, Feature, Route
from bot.framework.i18n import Language
from bot.framework.permissions import Actor, Permission
from bot.framework.request import Request, Sender
from bot.framework.screen import Screen
from bot.lib.address import telegram_address
from bot.lib.refusal import Refusal
from bot.runtime.inbound.events import IncomingUpdate
from bot.runtime.inbound.router import Router
from storage.migrate import migrate
from storage.readonly import read_database
from storage.store import Store
from tests.support.outbox import APP_CONTEXT


def test_refused_command_leaves_no_receipt_to_cancel(tmp_path: Path) -> None:
    def refuse(request: Request, _command: Command) -> Screen:
        request.receipt_ids.append(1)
        raise Refusal("form-out-of-date")

    def run_command(store: Store) -> list[int]:
        features = Feature(routes=(Route("test", refuse, Permission.PUBLIC),))
        app = replace(APP_CONTEXT, features=features, show_home=lambda *_: Screen(()))
        sender = Sender(telegram_address(1), "Ann")
        now = datetime(2026, 3, 2, tzinfo=UTC)
        request = Request(now, store, app, Actor(sender.address), Language.EN, sender)
        Router(app).route(request, IncomingUpdate(1, 1, sender, Command("test")), None, is_new=True)
        return request.receipt_ids

    migrate(tmp_path / "veche.db")
    assert read_database(tmp_path / "veche.db", run_command) == []
