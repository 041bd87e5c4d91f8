"""Forms for claiming authority (as head or by power of attorney) and rejecting a claim."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.people.applications.forms import REPRESENTATIVE
from bot.people.organisations.rules import Basis
from bot.ui.forms.engine import Form
from bot.ui.forms.questions import choice, one_question
from bot.ui.parsing.text import paragraph

_ASKED = {question.key: question for question in REPRESENTATIVE}


def _is_proxy(answers: Mapping[str, str]) -> bool:
    return answers.get("basis") == Basis.PROXY


POWER = Form(
    "power",
    (
        choice("basis", (Basis.HEAD, Basis.PROXY)),
        *(
            replace(_ASKED[key], when=_is_proxy)
            for key in ("proxy_number", "proxy_date", "proxy_until", "scan")
        ),
    ),
)
REFUSAL = one_question("power_refusal", paragraph(500))
