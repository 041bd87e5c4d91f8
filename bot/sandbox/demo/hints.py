"""Getting-started hints on the sandbox page."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from bot.sandbox.demo import cluster

NEWCOMER, ENGLISH_NEWCOMER = cluster.NEWCOMERS
ORGANISER = next(iter(cluster.ORGANISERS))
SAMPLE_REQUISITES = (
    "ООО «Ромашка», ИНН 5499000272, КПП 549901001, ОГРН 1165499000270, "
    "630000, г. Новосибирск, ул. Примерная, д. 1"
)
"""Legal details of an organisation that is not in the demo cluster."""


@dataclass(frozen=True)
class Hint:
    """Something to try, in both languages. Field names are JSON keys read by the page."""

    person: int
    """Telegram id of the account to try it with."""
    ru: str
    en: str


_APPLY = Hint(
    NEWCOMER,
    "Подайте заявку новой организации: нажмите «Начать», согласитесь и вставьте реквизиты. "
    f"Для пробы подойдут эти: {SAMPLE_REQUISITES}",
    "Apply for a new organisation: press Start, agree and paste its details. "
    f"You can use these: {SAMPLE_REQUISITES}",
)
_REVIEW = Hint(
    ORGANISER,
    "Рассмотрите её как организатор: заявка придёт сюда сама.",
    "Review it as the organiser: the application arrives here automatically.",
)
_JOIN = Hint(
    cluster.COLLEAGUE_ID,
    "Присоединитесь к ООО «Обь-Имплант» (ИНН 5499000025). Подтвердит Борис Заречный.",
    "Join Ob-Implant LLC (INN 5499000025). Борис Заречный approves.",
)
_TAKE_PART = Hint(
    cluster.REPRESENTATIVE_ID_BASE + 20,
    "Посмотрите, что ждёт участника: отправьте /desk. Собрание ждёт ответа, голосование — голоса. "
    "Потом переведите часы в пульте справа вверху: придут напоминания, голосование закроется.",
    "See a participant's tasks: send /desk. A meeting needs an RSVP and a ballot needs a vote. "
    "Then advance the clock in the panel at the top right: reminders arrive, the ballot closes.",
)
_IN_ENGLISH = Hint(ENGLISH_NEWCOMER, "То же самое по-английски.", "The same in English.")
_BECOME_ORGANISER = Hint(
    ORGANISER,
    "Сначала станьте организатором: нажмите «Начать» и дайте согласие.",
    "First become the organiser: press Start and consent.",
)


_DEMO_HINTS = (_APPLY, _REVIEW, _TAKE_PART, _JOIN, _IN_ENGLISH)


def list_hints(*, is_empty: bool) -> Sequence[Hint]:
    """Return the getting-started hints for an empty sandbox or for the demo cluster."""
    return (_BECOME_ORGANISER, _APPLY) if is_empty else _DEMO_HINTS
