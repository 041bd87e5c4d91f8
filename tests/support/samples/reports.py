"""The assembly of 5 July 2016 as its papers tell it, and `say` for both languages."""

from __future__ import annotations

from datetime import date
from zoneinfo import ZoneInfo

from bot.reports.models import (
    Annex,
    Assignment,
    Decided,
    Item,
    Minutes,
    NamedVote,
    Opinion,
    Person,
    Phase,
    Present,
    Quorum,
    Resolution,
    Summary,
)
from bot.sandbox.demo.cluster import Participant
from bot.ui.i18n import Language, Texts
from tests.support.samples.assembly_of_2016 import (
    ABSENT,
    AGENDA,
    ONLINE,
    PLACE,
    TITLE,
    members,
    paper,
)

CLUSTER = "Медико-технологический кластер Новосибирской области"
DAY = date(2016, 7, 5)
TEXTS = Texts(ZoneInfo("Asia/Novosibirsk"))
CHOICES = {"for": "за", "against": "против", "abstain": "воздержались"}


RUSSIAN, ENGLISH = TEXTS.wording(Language.RU), TEXTS.wording(Language.EN)


def present(who: Participant) -> Present:
    issued = date.fromisoformat(who.proxy_date or "2016-06-01")
    proxy = f"доверенность № {who.proxy_number} от {issued:%d.%m.%Y}"
    return Present(
        organisation=who.short_name,
        person=who.name,
        position=who.position,
        authority=proxy if who.proxy_number else "устав",
        votes=who.voting,
        is_online=who.number in ONLINE,
    )


def voted(name: str, text: str) -> Resolution:
    """Return a ballot of the assembly as it was counted."""
    counted, votes = paper(name).expected["tallies"], paper(name).votes()
    voting = [who for who in members() if who.voting]
    return Resolution(
        text,
        tallies=tuple((word, counted[choice]) for choice, word in CHOICES.items()),
        outcome="Решение принято.",
        against=tuple(who.short_name for who in voting if votes.get(who.number) == "against"),
        by_name=tuple(
            NamedVote(who.short_name, CHOICES.get(votes.get(who.number, ""), "")) for who in voting
        ),
    )


NOTED = Resolution("Принять информацию к сведению.")
COURSE: dict[int, dict[str, object]] = {
    1: {"resolved": (voted("ballot-01", "Избрать председательствующего и секретаря."),)},
    2: {
        "heard": "Медицинские изделия разрабатывают и выпускают двадцать организаций области.",
        "spoke": ("Демидова А.: кластеру нужен общий испытательный центр.",),
        "resolved": (NOTED,),
    },
    3: {"resolved": (NOTED,)},
    5: {
        "resolved": (voted("ballot-04", "Утвердить «дорожную карту»."),),
        "opinions": (Opinion("ООО «Лазер-Мед»", "сроки второго этапа не обеспечены."),),
    },
    6: {
        "resolved": (
            voted("ballot-02", "Сформировать специализированную организацию и выбрать её форму."),
        )
    },
    8: {"is_added": True, "added": "просьба министерства экономического развития"},
}


def items() -> tuple[Item, ...]:
    lines = (line.rsplit(" — ", 2) for line in AGENDA.splitlines())
    return tuple(
        Item(number, title, speaker, **COURSE.get(number, {}))
        for number, (title, speaker, _) in enumerate(lines, start=1)
    )


TASKS = (
    Assignment("Провести опрос о форме организации", "Центр кластерного развития", DAY),
    Assignment("Направить данные о кооперационных связях", "Все участники", date(2016, 7, 22)),
    Assignment("Подготовить проект устава", "АО «Медицинский технопарк»"),
)
MINUTES = Minutes(
    cluster=CLUSTER,
    body=TITLE,
    number=1,
    held_on=DAY,
    hours="10:00–12:30 (НСК)",
    place=PLACE,
    form="очно, с дистанционным участием",
    chair=Person("Демидова А. П.", "генеральный директор технопарка"),
    secretary=Person("Садовая М. И."),
    counting=(Person("Лугов Е. В."), Person("Полевая В. С.", "инженер")),
    present=tuple(present(who) for who in members() if who.number not in ABSENT),
    quorum=Quorum(16, 20, is_there=True),
    items=items(),
    assignments=TASKS,
    annexes=(Annex.DUTIES, Annex.ATTENDANCE, Annex.VOTES),
    remarks=("Решения носят рекомендательный характер.",),
)
SUMMARY = Summary(
    cluster=CLUSTER,
    made_on=DAY,
    participants=(("с правом голоса", 20), ("наблюдатели", 3)),
    decisions=(
        Decided(
            "№ 2 от 5 июля 2016 г.",
            "Сформировать специализированную организацию и выбрать её форму.",
        ),
        Decided("№ 1 от 5 июля 2016 г.", "Утвердить «дорожную карту»."),
    ),
    meeting="Учредительное собрание, 18 октября 2016 г., 10:00 (НСК), Медицинский технопарк",
    phases=(
        Phase("Инициирование", 3, 3),
        Phase("Общее собрание", 1, 2, TASKS[0]),
        Phase("Стратегические документы", 0, 4, TASKS[1]),
    ),
    overdue=TASKS[:1],
)
