"""The page for a request that no running cluster can answer."""

from __future__ import annotations

from functools import cache
from http import HTTPStatus
from zoneinfo import ZoneInfo

from starlette.responses import HTMLResponse

from bot.channels.web.rendering import template_environment
from bot.framework.i18n import Language, Translator

RETRY_SOON = {"Retry-After": "2"}


@cache
def unavailable_page() -> HTMLResponse:
    """Return a 503 in every language. It needs no other file, since none could be fetched."""
    translator = Translator(ZoneInfo("UTC"))
    translators = {language: translator.for_language(language) for language in Language}
    page = template_environment().get_template("unavailable.html").render(translators=translators)
    return HTMLResponse(page, HTTPStatus.SERVICE_UNAVAILABLE, headers=RETRY_SOON)
