"""What people are asked who come by an invitation: only what is not known of them."""

from __future__ import annotations

from bot.people.applications.forms import COLLEAGUE
from bot.ui.forms.engine import Form

INVITED = Form("invited", COLLEAGUE, takes_a_while=True)
