"""The form in which an invited person supplies their missing details."""

from __future__ import annotations

from bot.people.applications.forms import COLLEAGUE
from bot.ui.forms.engine import Form

INVITED = Form("invited", COLLEAGUE, takes_a_while=True)
