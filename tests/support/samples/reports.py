"""The assembly of 5 July 2016 as its papers tell it, and `say` for both languages."""

from __future__ import annotations

from datetime import date
from zoneinfo import ZoneInfo

from bot.reports.models import (
    Annex,
    Attendee,
    Briefing,
    BriefingDecision,
    DissentingOpinion,
    MinutesItem,
    MinutesReport,
    PhaseProgress,
    Quorum,
    ReportTask,
    Resolution,
    RollCallVote,
    Signatory,
)
from bot.sandbox.demo.cluster import Participant
from bot.ui.i18n import Language, Translator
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
TEXTS = Translator(ZoneInfo("Asia/Novosibirsk"))
CHOICES = {"for": "за", "against": "против", "abstain": "воздержались"}


RUSSIAN, ENGLISH = TEXTS.for_language(Language.RU), TEXTS.for_language(Language.EN)


def present(who: Participant) -> Attendee:
    issued = date.fromisoformat(who.proxy_date or "2016-06-01")
    proxy = f"доверенность № {who.proxy_number} от {issued:%d.%m.%Y}"
    return Attendee(
        organisation=who.short_name,
        person=who.name,
        position=who.position,
        authority=proxy if who.proxy_number else "устав",
        has_vote=who.voting,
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
        roll_call=tuple(
            RollCallVote(who.short_name, CHOICES.get(votes.get(who.number, ""), ""))
            for who in voting
        ),
    )


NOTED = Resolution("Принять информацию к сведению.")
COURSE: dict[int, dict[str, object]] = {
    1: {"resolutions": (voted("ballot-01", "Избрать председательствующего и секретаря."),)},
    2: {
        "report": "Медицинские изделия разрабатывают и выпускают двадцать организаций области.",
        "discussion": ("Демидова А.: кластеру нужен общий испытательный центр.",),
        "resolutions": (NOTED,),
    },
    3: {"resolutions": (NOTED,)},
    5: {
        "resolutions": (voted("ballot-04", "Утвердить «дорожную карту»."),),
        "dissents": (DissentingOpinion("ООО «Лазер-Мед»", "сроки второго этапа не обеспечены."),),
    },
    6: {
        "resolutions": (
            voted("ballot-02", "Сформировать специализированную организацию и выбрать её форму."),
        )
    },
    8: {"is_added": True, "change_reason": "просьба министерства экономического развития"},
}


def items() -> tuple[MinutesItem, ...]:
    lines = (line.rsplit(" — ", 2) for line in AGENDA.splitlines())
    return tuple(
        MinutesItem(number, title, speaker, **COURSE.get(number, {}))
        for number, (title, speaker, _) in enumerate(lines, start=1)
    )


TASKS = (
    ReportTask("Провести опрос о форме организации", "Центр кластерного развития", DAY),
    ReportTask("Направить данные о кооперационных связях", "Все участники", date(2016, 7, 22)),
    ReportTask("Подготовить проект устава", "АО «Медицинский технопарк»"),
)
MINUTES = MinutesReport(
    cluster=CLUSTER,
    body=TITLE,
    number=1,
    held_on=DAY,
    hours="10:00–12:30 (НСК)",
    place=PLACE,
    form="очно, с дистанционным участием",
    chair=Signatory("Демидова А. П.", "генеральный директор технопарка"),
    secretary=Signatory("Садовая М. И."),
    vote_counters=(Signatory("Лугов Е. В."), Signatory("Полевая В. С.", "инженер")),
    attendees=tuple(present(who) for who in members() if who.number not in ABSENT),
    quorum=Quorum(16, 20, is_met=True),
    items=items(),
    action_items=TASKS,
    annexes=(Annex.ACTION_ITEMS, Annex.ATTENDANCE, Annex.VOTES),
    remarks=("Решения носят рекомендательный характер.",),
)
SUMMARY = Briefing(
    cluster=CLUSTER,
    created_on=DAY,
    participant_counts=(("с правом голоса", 20), ("наблюдатели", 3)),
    decisions=(
        BriefingDecision(
            "№ 2 от 5 июля 2016 г.",
            "Сформировать специализированную организацию и выбрать её форму.",
        ),
        BriefingDecision("№ 1 от 5 июля 2016 г.", "Утвердить «дорожную карту»."),
    ),
    next_meeting="Учредительное собрание, 18 октября 2016 г., 10:00 (НСК), Медицинский технопарк",
    phases=(
        PhaseProgress("Инициирование", 3, 3),
        PhaseProgress("Общее собрание", 1, 2, TASKS[0]),
        PhaseProgress("Стратегические документы", 0, 4, TASKS[1]),
    ),
    overdue_milestones=TASKS[:1],
)
