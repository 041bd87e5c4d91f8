"""Hints for whoever opens the page for the first time: which person to play, what to try."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from bot.sandbox.demo import cluster

NEWCOMER, ENGLISH_NEWCOMER = cluster.NEWCOMERS
ORGANISER = next(iter(cluster.ORGANISERS))
REQUISITES = (
    "ООО «Ромашка», ИНН 5499000272, КПП 549901001, ОГРН 1165499000270, "
    "630000, г. Новосибирск, ул. Примерная, д. 1"
)
"""Of an organisation that is not in the cluster yet."""


@dataclass(frozen=True)
class Hint:
    """A person to begin with and what to do as this person, by language."""

    person: int
    ru: str
    en: str


_APPLY = Hint(
    NEWCOMER,
    "Подайте заявку новой организации: нажмите «Начать», согласитесь и вставьте реквизиты. "
    f"Для пробы подойдут эти: {REQUISITES}",
    "Apply for a new organisation: press Start, agree and paste its particulars. "
    f"These will do for a try: {REQUISITES}",
)
_DECIDE = Hint(
    ORGANISER,
    "Рассмотрите её как организатор: заявка придёт сюда сама.",
    "Decide on it as the organiser: the application arrives here by itself.",
)
_JOIN = Hint(
    cluster.COLLEAGUE,
    "Присоединитесь к ООО «Обь-Имплант» (ИНН 5499000025). Подтвердит Борис Заречный.",
    "Join Ob-Implant LLC (INN 5499000025). Борис Заречный approves.",
)
_TAKE_PART = Hint(
    cluster.FIRST_REPRESENTATIVE + 20,
    "Посмотрите, что ждёт участника: отправьте /desk. Собрание ждёт ответа, голосование — голоса. "
    "Потом переведите часы в пульте справа вверху: придут напоминания, голосование закроется.",
    "See what waits for a participant: send /desk. The meeting wants a reply, the ballot a vote. "
    "Then turn the clock in the panel at the top right: reminders come, the ballot closes.",
)
_IN_ENGLISH = Hint(ENGLISH_NEWCOMER, "То же самое по-английски.", "The same in English.")
_TAKE_THE_SEAT = Hint(
    ORGANISER,
    "Сначала станьте организатором: нажмите «Начать» и дайте согласие.",
    "First become the organiser: press Start and consent.",
)


_WHOLE = (_APPLY, _DECIDE, _TAKE_PART, _JOIN, _IN_ENGLISH)


def guide(*, is_empty: bool) -> Sequence[Hint]:
    return (_TAKE_THE_SEAT, _APPLY) if is_empty else _WHOLE
