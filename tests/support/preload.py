"""Imports and warms up the product in the fork server."""

from __future__ import annotations

import gc
from pathlib import Path

import uvicorn.lifespan.off
import uvicorn.protocols.http.httptools_impl

import bot.app.server.serve
import bot.cli.main
import tests.support.chaos.telegram_server
import tests.support.fork_server
from bot.app.registry import build_app_context
from storage.database import load_queries
from tests.support import sandbox_date
from tests.support.timeouts import PRODUCT_TIMEOUTS, extend_timeouts
from tests.support.world import make_settings

__all__ = ["bot", "tests", "uvicorn"]

extend_timeouts(*PRODUCT_TIMEOUTS)
sandbox_date.install()
load_queries()
build_app_context(make_settings(Path()))
gc.freeze()  # otherwise garbage collection in each child would copy the shared pages
