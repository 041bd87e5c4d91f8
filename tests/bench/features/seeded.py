"""Varied names and texts that are the same in every run."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache
from itertools import product
from random import Random

from bot.lib.parsing.tax_numbers import is_valid_inn
from bot.sandbox.demo.cluster import load_participants
from tests.support.years import Texts

SEED = 131
_FORMS = ("ООО", "ООО", "ООО", "АО", "ПАО", "ФГБУ", "АНО", "ООО НПП")
_BEGINNINGS = (
    "Сиб Обь Алтай Урал Вектор Нова Био Мед Техно Гео Агро Нано Термо Опто Энерго Ангара Томь "
    "Полюс Мега Экс"
)
_ENDINGS = (
    "прибор синтез маш строй фарм лаб пласт сервис проект торг система кристалл оптика ресурс "
    "инвест контур сплав химия сенсор трейд"
)
_ADDITIONS = (
    "",
    " Плюс",
    " Групп",
    "-Восток",
    " Инжиниринг",
    "-М",
    " и партнёры",
    " Центр",
    "-НСК",
    " Холдинг",
    " Регион",
    "-Азия",
    " — научно-производственное объединение медицинской техники",
)


@dataclass(frozen=True)
class Company:
    name: str
    inn: str
    address: str
    offers: str
    person: str
    position: str
    phone: str
    email: str


@cache
def list_companies() -> list[Company]:
    """Return 5,200 companies with different names."""
    random, texts, models = Random(SEED), Texts(SEED), load_participants()
    names = list(map("".join, product(_BEGINNINGS.split(), _ENDINGS.split(), _ADDITIONS)))
    random.shuffle(names)
    companies = []
    for number, name in enumerate(names):
        surname = random.choice(_BEGINNINGS.split()) + random.choice(("ов", "ин", "ский", "енко"))
        first_name = random.choice(("Иван", "Олег", "Пётр", "Артём", "Тимур", "Лев", "Марк"))
        patronymic = random.choice(("Ильич", "Львович", "Сергеевич", "Юрьевич", "Павлович"))
        inns = (f"5477{number:05}{check_digit}" for check_digit in range(10))
        company = Company(
            name=f"{random.choice(_FORMS)} «{name}»",
            inn=next(filter(is_valid_inn, inns)),
            address=random.choice(models).address,
            offers=texts.sentence(random.randint(3, 20)),
            person=f"{surname} {first_name} {patronymic}",
            position=random.choice(models).position,
            phone=f"+7383{2_000_000 + number}",
            email=f"office{number}@example.org",
        )
        companies.append(company)
    return companies
