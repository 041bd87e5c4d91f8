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
    meeting: str
    """The meeting's title."""
    first_item: str
    """The agenda item that is only discussed."""
    second_item: str
    """The agenda item that has the ballot."""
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
        meeting="Первое общее собрание участников кластера",
        first_item="Цели и задачи кластера",
        second_item="Правовая форма специализированной организации",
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
        meeting="First general assembly of the cluster",
        first_item="The aims of the cluster",
        second_item="The legal form of the specialised organisation",
        note="The participants proposed to begin with a shared testing centre.",
        resolution="in the form of an association",
        subject="We are founding an association",
        announcement="The assembly has chosen the cluster’s legal form. We are starting on "
        "the draft charter, and welcome your proposals until the end of April.",
        addressee="Regional Ministry of Economic Development",
    ),
}
