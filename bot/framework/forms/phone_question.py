"""The question about a telephone number, which follows the cluster's country."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.framework.forms.draft import Answers
from bot.framework.forms.question_types import ParseContext, Question, Widget
from bot.framework.phones import phone_text
from bot.lib.parsing.phone_and_email import parse_email, parse_phone, split_off_contacts

if TYPE_CHECKING:
    from bot.framework.request import Context

COUNTRY = "phone_country"
"""An entry of the draft, not a question: the country of a number that is typed without "+"."""


def _look_up_country(context: Context) -> Answers:
    return {COUNTRY: context.store.cluster_settings.get().country}


def parse_local_phone(text: str, context: ParseContext) -> str:
    """Parse a number as it is dialled in the cluster's country, in a form with `phone_question`."""
    return parse_phone(text, region=context.answers.get(COUNTRY))


def phone_question(key: str) -> Question:
    return Question(
        key, parse_local_phone, widget=Widget.PHONE, display=phone_text, look_up=_look_up_country
    )


def parse_address(text: str) -> str:
    return parse_email(text).lower()


@dataclass(frozen=True)
class ContactFields:
    """The keys of a form's private questions for an email address and a telephone."""

    email_key: str
    phone_key: str

    def read(self, text: str, context: ParseContext) -> tuple[str, dict[str, str]]:
        """Return a text without the address and telephone in it, and these as answers.

        Raises:
            Refusal: If one of them is invalid, or there is a second one.
        """
        words, email, phone = split_off_contacts(text)
        answers = {}
        if email:
            answers[self.email_key] = parse_address(email)
        if phone:
            answers[self.phone_key] = parse_local_phone(phone, context)
        return words, answers

    def accept_both(self, question: Question) -> Question:
        """Let the question for one of them take a telephone and an address that come together."""

        def parse_many(text: str, context: ParseContext) -> Answers:
            found = split_off_contacts(text)
            if found.email and found.phone:
                return self.read(text, context)[1]
            return {question.key: question.parse(text, context)}

        return replace(question, parse_many=parse_many)
