"""The forms for a person's own name and email. A code is not asked by a form: drafts are stored."""

from __future__ import annotations

from dataclasses import replace

from bot.framework.forms.draft import Answers
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Suggestions, Widget
from bot.framework.forms.questions import single_question_form, text_question
from bot.framework.screen import Linkified, Text
from bot.lib.parsing.phone_and_email import parse_email, reject_contacts
from bot.lib.parsing.text import name_parser

UNCONFIRMED = "unconfirmed_email"
"""An entry of the draft, not a question: the address that the user's card or application has."""


def _offer_unconfirmed(answers: Answers) -> Suggestions:
    email = answers.get(UNCONFIRMED)
    if not email:
        return Suggestions()
    hint = Text.of("account-offered-email", email=Linkified(email))
    return Suggestions(((Text("account-send-code"), email),), hint)


_EMAIL_QUESTION = replace(
    text_question("text", parse_email, Widget.EMAIL),
    suggest=_offer_unconfirmed,
    prompt_key=lambda answers: "confirm_email" if UNCONFIRMED in answers else "own_email",
)

OWN_NAME_FORM = single_question_form("own_name", reject_contacts(name_parser(100)), Widget.LINE)
OWN_EMAIL_FORM = Form("own_email", (_EMAIL_QUESTION,))
