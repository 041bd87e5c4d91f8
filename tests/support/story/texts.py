"""What the people of the story type. Their own names are those of the demo's accounts."""

from __future__ import annotations

from dataclasses import dataclass

from bot.framework.i18n import Language


@dataclass(frozen=True)
class Texts:
    cluster: str
    """The cluster's name."""
    operator: str
    """The operator of personal data."""
    poll: str
    """The question of the poll on dates."""
    sentence: str
    """The message with which the secretary calls the meeting; `{day}` is such as "1 April"."""
    meeting: str
    """The meeting's title, as the bot reads it from that message."""
    first_item: str
    """The agenda item that is only discussed, as the bot reads it."""
    second_item: str
    """The agenda item that has the ballot, as the bot reads it."""
    note: str
    """The secretary's note on the first item."""
    resolution: str
    """Words of the ready-made resolution for an association; nobody types these."""
    subject: str
    """The announcement's subject."""
    announcement: str
    """The announcement's text."""
    addressee: str
    """Whom the dossier is for."""


TEXTS = {
    Language.RU: Texts(
        cluster="Медико-технологический кластер",
        operator="АО «Обской медтехнопарк»",
        poll="Когда провести первое общее собрание?",
        sentence="Первое общее собрание кластера {day} в 11:00 в конференц-зале технопарка. "
        "Повестка: цели и задачи; выбор правовой формы.",
        meeting="Первое общее собрание кластера",
        first_item="Цели и задачи",
        second_item="Выбор правовой формы",
        note="Участники предложили начать с общего испытательного центра.",
        resolution="в форме ассоциации",
        subject="Создаём ассоциацию",
        announcement="Собрание выбрало правовую форму кластера. Приступаем к проекту устава "
        "и ждём ваших предложений до конца апреля.",
        addressee="Министерство экономического развития области",
    ),
    Language.EN: Texts(
        cluster="Medical Technology Cluster",
        operator="Riverside Medical Park JSC",
        poll="When shall we hold the first general assembly?",
        sentence="First general assembly of the cluster on {day} at 11:00 in the Medical Park. "
        "Agenda: our aims; the choice of a legal form.",
        meeting="First general assembly of the cluster",
        first_item="Our aims",
        second_item="The choice of a legal form",
        note="The participants proposed to begin with a shared testing centre.",
        resolution="in the form of an association",
        subject="We are founding an association",
        announcement="The assembly has chosen the cluster’s legal form. We are starting on "
        "the draft charter, and welcome your proposals until the end of April.",
        addressee="Regional Ministry of Economic Development",
    ),
}
