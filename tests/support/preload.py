"""All of the product, imported and warmed up once: what processes of tests are forked from."""

from __future__ import annotations

import gc
from pathlib import Path

import uvicorn.lifespan.off
import uvicorn.protocols.http.h11_impl

import bot.config.doctor
import bot.sandbox.run
import bot.serve
import tests.support.chaos.telegram_server
import tests.support.fork_server
from bot.registry import build_app_context
from storage.database import load_queries
from tests.support.timeouts import PRODUCT_TIMEOUTS, extend_timeouts
from tests.support.world import settings_for

__all__ = ["bot", "tests", "uvicorn"]

extend_timeouts(*PRODUCT_TIMEOUTS)
load_queries()
build_app_context(settings_for(Path()))
gc.freeze()  # else the collector of each process would touch, and so copy, all of it
