"""The forms for a person's own name and email. A code is not asked by a form: drafts are stored."""

from __future__ import annotations

from bot.framework.forms.engine import Widget
from bot.framework.forms.questions import single_question_form
from bot.lib.parsing.phone_and_email import parse_email, reject_contacts
from bot.lib.parsing.text import name_parser

OWN_NAME_FORM = single_question_form("own_name", reject_contacts(name_parser(100)), Widget.LINE)
OWN_EMAIL_FORM = single_question_form("own_email", parse_email, Widget.EMAIL)
