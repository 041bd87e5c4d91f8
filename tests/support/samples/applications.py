"""Sample answers to the application forms, for unit tests."""

from __future__ import annotations

from datetime import date, datetime, time
from zoneinfo import ZoneInfo

from bot.people.application_review.forms import (
    QUESTION_FORM,
    REFUSAL_REASON_FORM,
    RETURN_REASON_FORM,
)
from bot.people.applications.forms import APPLICATION_FORM, REPLY_FORM
from bot.ui.forms.engine import Draft, Form, apply_answer, new_draft
from bot.ui.i18n import Translator

TODAY = date(2026, 11, 25)
TEXTS = Translator(ZoneInfo("Asia/Novosibirsk"))
ONE_QUESTION_FORMS = [RETURN_REASON_FORM, REFUSAL_REASON_FORM, QUESTION_FORM, REPLY_FORM]
QUESTIONS = {question.key: question for question in APPLICATION_FORM.questions}
MAX_ANSWER_CHARS = {
    "full_name": 300,
    "short_name": 100,
    "specialisation": 200,
    "offers": 500,
    "needs": 500,
    "address": 300,
    "name": 100,
    "position": 100,
    "proxy_number": 50,
}

ORGANISATION_STEPS = [
    ("inn", "5499 000 018", "5499000018"),
    ("ogrn", "1165499000017", "1165499000017"),
    ("kpp", "5499 01 001", "549901001"),
    ("full_name", "Акционерное общество «Обской медицинский технопарк»", None),
    ("address", "630000, г. Новосибирск, ул. Примерная, д. 1", None),
    ("cluster_role", "infrastructure", "infrastructure"),
    ("specialisation", "Управление медицинским технопарком", None),
]
CONTACT_STEPS = [
    ("phone", "8 (383) 000-00-01 доб. 12", "+73830000001;ext=12"),
    ("email", "org01@Example.org", "org01@example.org"),
]
HEAD_STEPS = [
    ("name", "Образцова Ольга Олеговна", None),
    ("position", "Генеральный директор", None),
]
PROXY_STEPS = [
    ("name", "Образцова Ольга Олеговна", None),
    ("position", "Главный инженер", None),
    ("proxy_number", "3/16", "3/16"),
    ("proxy_date", "1 июля 2026 г.", "2026-07-01"),
    ("proxy_until", "31.12.2026", "2026-12-31"),
    ("scan", "document:BQACAgIAAxkBAAI-_x", "document:BQACAgIAAxkBAAI-_x"),
]
ENTREPRENEUR_STEPS = [
    ("inn", "549900001242", "549900001242"),
    ("ogrn", "316549900000122", "316549900000122"),
    ("address", "630000, г. Новосибирск, ул. Примерная, д. 1", None),
    ("cluster_role", "supplier", "supplier"),
    ("specialisation", "Мелкие серии", None),
    ("name", "Образцов Олег Олегович", None),
]


def noon_on(day: date) -> datetime:
    return datetime.combine(day, time(12), tzinfo=ZoneInfo("Asia/Novosibirsk"))


NOW = noon_on(TODAY)


def fill_form(
    form: Form, steps: list[tuple[str, str, str | None]], draft: Draft | None = None
) -> Draft:
    """Answer a form, asserting the order of the questions and the stored values.

    Each step is (question key, typed text, stored value or None if it equals the text).
    """
    draft = draft or new_draft(form)
    for key, typed, stored in steps:
        assert draft.step == key
        draft = apply_answer(form, draft, typed, now=NOW)
        assert draft.answers[key] == (typed if stored is None else stored)
    return draft
