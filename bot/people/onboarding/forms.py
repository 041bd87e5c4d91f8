"""The form in which an invited person supplies their missing details."""

from __future__ import annotations

from bot.people.applications.forms import COLLEAGUE_QUESTIONS
from bot.ui.forms.engine import Form

INVITEE_FORM = Form("invited", COLLEAGUE_QUESTIONS, is_long=True)
