"""Sample report models based on the assembly of 5 July 2016."""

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
from bot.sandbox.demo.cluster import DemoParticipant
from bot.ui.i18n import Language, Translator
from tests.support.samples.assembly_of_2016 import (
    ABSENT,
    AGENDA,
    ONLINE,
    PLACE,
    TITLE,
    load_ballot,
    members,
)

CLUSTER = "Медико-технологический кластер Новосибирской области"
DAY = date(2016, 7, 5)
TEXTS = Translator(ZoneInfo("Asia/Novosibirsk"))
CHOICE_LABELS = {"for": "за", "against": "против", "abstain": "воздержались"}


RUSSIAN, ENGLISH = TEXTS.for_language(Language.RU), TEXTS.for_language(Language.EN)


def make_attendee(participant: DemoParticipant) -> Attendee:
    issued = date.fromisoformat(participant.proxy_date or "2016-06-01")
    proxy = f"доверенность № {participant.proxy_number} от {issued:%d.%m.%Y}"
    return Attendee(
        organisation=participant.short_name,
        person=participant.name,
        position=participant.position,
        authority=proxy if participant.proxy_number else "устав",
        has_vote=participant.voting,
        is_online=participant.number in ONLINE,
    )


def make_voted_resolution(name: str, text: str) -> Resolution:
    """Return an adopted resolution with the votes of the reference ballot `name`."""
    tallies, votes = load_ballot(name).expected["tallies"], load_ballot(name).votes()
    voting = [participant for participant in members() if participant.voting]
    return Resolution(
        text,
        tallies=tuple((label, tallies[choice]) for choice, label in CHOICE_LABELS.items()),
        outcome="Решение принято.",
        against=tuple(
            participant.short_name
            for participant in voting
            if votes.get(participant.number) == "against"
        ),
        roll_call=tuple(
            RollCallVote(
                participant.short_name, CHOICE_LABELS.get(votes.get(participant.number, ""), "")
            )
            for participant in voting
        ),
    )


NOTED = Resolution("Принять информацию к сведению.")
NOTES_BY_ITEM: dict[int, dict[str, object]] = {
    1: {
        "resolutions": (
            make_voted_resolution("ballot-01", "Избрать председательствующего и секретаря."),
        )
    },
    2: {
        "report": "Медицинские изделия разрабатывают и выпускают двадцать организаций области.",
        "discussion": ("Демидова А.: кластеру нужен общий испытательный центр.",),
        "resolutions": (NOTED,),
    },
    3: {"resolutions": (NOTED,)},
    5: {
        "resolutions": (make_voted_resolution("ballot-04", "Утвердить «дорожную карту»."),),
        "dissents": (DissentingOpinion("ООО «Лазер-Мед»", "сроки второго этапа не обеспечены."),),
    },
    6: {
        "resolutions": (
            make_voted_resolution(
                "ballot-02", "Сформировать специализированную организацию и выбрать её форму."
            ),
        )
    },
    8: {"is_added": True, "change_reason": "просьба министерства экономического развития"},
}


def make_agenda_items() -> tuple[MinutesItem, ...]:
    lines = (line.rsplit(" — ", 2) for line in AGENDA.splitlines())
    return tuple(
        MinutesItem(number, title, speaker, **NOTES_BY_ITEM.get(number, {}))
        for number, (title, speaker, _) in enumerate(lines, start=1)
    )


ACTION_ITEMS = (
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
    attendees=tuple(
        make_attendee(participant) for participant in members() if participant.number not in ABSENT
    ),
    quorum=Quorum(16, 20, is_met=True),
    items=make_agenda_items(),
    action_items=ACTION_ITEMS,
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
        PhaseProgress("Общее собрание", 1, 2, ACTION_ITEMS[0]),
        PhaseProgress("Стратегические документы", 0, 4, ACTION_ITEMS[1]),
    ),
    overdue_milestones=ACTION_ITEMS[:1],
)
