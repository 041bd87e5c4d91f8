"""The parts of an organisation's card, and the words that name it elsewhere."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.people.callbacks import ShowOrganisation, ShowPeople
from bot.features.people.labels import CLUSTER_ROLE_LABELS
from bot.features.people.models import Organisation, OrganisationStatus, Participation
from bot.features.people.organisations.sameness import Match, Reason
from bot.framework.phones import contact_text, phone_text
from bot.framework.screen import (
    Avatar,
    Block,
    Button,
    ChatOnly,
    Facts,
    Figure,
    Figures,
    Folded,
    Group,
    Heading,
    Icon,
    Meta,
    NotInChat,
    Status,
    Text,
    Value,
    by_channel,
    joined,
    lines,
)

MAX_FOUND = 7
"""How many matches of typed words a chat lists. Such a list has no pages."""

_CARD_BADGES = {
    OrganisationStatus.VOTES: Status(Text("organisation-is-voter"), "good"),
    OrganisationStatus.OBSERVES: Status(Text("organisation-is-observer")),
    OrganisationStatus.FORMER: Status(Text("organisation-is-former")),
}


def avatar(organisation: Organisation) -> Avatar:
    return Avatar(organisation.name, is_organisation=True)


def people_buttons(organisation_id: int) -> list[Button]:
    """Return the way from a notice to the organisation's people."""
    return [
        Button(Text("organisation-people"), ShowPeople(organisation_id)).chat_only(),
        Button(Text("record-open"), ShowOrganisation(organisation_id)).not_in_chat(),
    ]


def inn_text(organisation: Organisation) -> Text | None:
    return describe_numbers(inn=organisation.details.inn)


def describe_numbers(
    *, inn: str | None = None, ogrn: str | None = None, kpp: str | None = None
) -> Text | None:
    """Return the given registration numbers in one line; None if there are none."""
    return joined(
        inn and Text.of("organisation-inn", inn=inn),
        ogrn and Text.of("organisation-ogrn", ogrn=ogrn),
        kpp and Text.of("organisation-kpp", kpp=kpp),
    )


def role_text(organisation: Organisation) -> Text | None:
    role = organisation.details.cluster_role
    return CLUSTER_ROLE_LABELS[role] if role else None


def describe_votes(voting_count: int, total: int) -> Text:
    """Say how many of some organisations vote and how many observe, without a zero."""
    if voting_count == total:
        return Text.of("directory-all-vote", count=total)
    if voting_count == 0:
        return Text.of("directory-none-vote", count=total)
    return Text.of("directory-totals", voting=voting_count, observing=total - voting_count)


def warn_of_dropped_reason(organisation: Organisation, new_reason: str) -> list[Text]:
    """Quote the reason for the present status, if a change of the status would delete it."""
    if organisation.status_reason in {None, new_reason}:
        return []
    reason = Text.of("record-reason", reason=organisation.status_reason)
    return [Text.of("record-edit-drops", answers=reason)]


def card_heading(
    organisation: Organisation,
    bodies: Sequence[Text],
    change_status: Button | None,
    *,
    is_insider: bool,
) -> Heading:
    """Return the head of a card. Only insiders see the reason for the status."""
    meta = [Meta(Icon.BODY, by_channel(elsewhere=body)) for body in bodies]
    if is_insider and organisation.status_reason:
        meta.append(Meta(Icon.INFO, Text.of("record-reason", reason=organisation.status_reason)))
    badge = _CARD_BADGES[organisation.status]
    if organisation.votes:  # a chat has the usual status in its fold
        badge = Status(by_channel(elsewhere=badge.text), badge.tone)
    specialisation = organisation.details.specialisation
    meta.insert(0, Meta(Icon.INFO, by_channel(chat=specialisation)))
    return Heading(
        organisation.name,
        eyebrow=role_text(organisation),
        summary=by_channel(elsewhere=specialisation),
        status=badge,
        meta=meta,
        lead=avatar(organisation),
        link=change_status,
    )


def profile_blocks(organisation: Organisation, *, is_insider: bool) -> list[Block]:
    """Return what it offers and needs. Only insiders see the share of its output."""
    details = organisation.details
    facts: dict[str, Value] = {
        "organisation-offers": details.offers,
        "organisation-needs": details.needs,
        "label-organisation_partner_contact": contact_text(details.partner_contact),
    }
    in_chat: list[Block] = [
        _bulleted(Text("organisation-offers"), details.offers),
        _bulleted(Text("organisation-needs"), details.needs),
    ]
    if details.partner_contact:
        in_chat += [
            Heading(Text("label-organisation_partner_contact")),
            lines(contact_text(details.partner_contact)),
        ]
    if is_insider and details.cluster_share:
        facts["organisation-share"] = Text.of("organisation-share-is", share=details.cluster_share)
        in_chat.append(Folded(Facts({"organisation-share": facts["organisation-share"]})))
    caption = Heading(Text("organisation-profile"))
    if any(facts.values()):
        return [NotInChat(caption, Facts(facts)), ChatOnly(*in_chat)]
    return []


def _bulleted(caption: Text, text: str | None) -> Group:
    """Return a caption and a bullet for each line. Unlike a list, it is folded and not paged."""
    if not text:
        return Group()
    items = [f"• {line.lstrip('•-–—* ')}" for line in text.splitlines() if line]
    return Group(Heading(caption), lines(*items))


def background(
    organisation: Organisation, bodies: Sequence[Text], people: Sequence[Value]
) -> Folded:
    """Return what opens the fold of a chat's card."""
    details = organisation.details
    text = lines(
        describe_numbers(inn=details.inn, kpp=details.kpp),
        describe_numbers(ogrn=details.ogrn),
        details.distinct_full_name,
        details.address,
        joined(role_text(organisation), _CARD_BADGES[organisation.status]),
        *bodies,
        *people,
    )
    return Folded(Heading(Text("organisation-background")), text)


def participation_blocks(participation: Participation) -> list[Block]:
    """Return how many of the last year's meetings and remote ballots it took part in."""
    figures = []
    if participation.meeting_count:
        label = Text("organisation-meetings")
        figures.append(_share(label, participation.attended_count, participation.meeting_count))
    if participation.ballot_count:
        label = Text("organisation-ballots")
        figures.append(_share(label, participation.voted_count, participation.ballot_count))
    if not figures:
        return []
    return [
        Heading(Text("organisation-participation")),
        NotInChat(Figures(figures, as_bars=True)),
        ChatOnly(Figures(figures)),
    ]


def _share(label: Text, done: int, total: int) -> Figure:
    return Figure(label, done, Text.of("of-total", total=total), done=done, total=total)


def requisites_blocks(organisation: Organisation) -> list[Block]:
    details = organisation.details
    facts = {
        "organisation-official-name": details.distinct_full_name,
        "label-organisation_inn": details.inn,
        "label-organisation_kpp": details.kpp,
        "label-organisation_ogrn": details.ogrn,
        "label-organisation_address": details.address,
    }
    if not any(facts.values()):
        return []
    return [Heading(Text("organisation-requisites")), Facts(facts)]


def describe(organisation: Organisation) -> Text:
    """Name an organisation with its INN, which tells it from a namesake."""
    inn = organisation.details.inn
    key = "organisation-with-inn" if inn else "organisation-without-inn"
    return Text.of(key, name=organisation.name, inn=inn)


_REASON_TEXT_KEYS = {
    Reason.NAMESAKE: "likely-namesake",
    Reason.FORMER_NAME: "likely-former-name",
    Reason.SIMILAR_NAME: "likely-similar-name",
    Reason.OTHER_LEGAL_FORM: "likely-other-legal-form",
    Reason.SPELLING: "likely-spelling",
    Reason.ABBREVIATION: "likely-abbreviation",
    Reason.PART_OF_NAME: "likely-part-of-name",
    Reason.SHARED_WORD: "likely-shared-word",
    Reason.EMAIL: "likely-email",
    Reason.PHONE: "likely-phone",
    Reason.PERSON: "likely-person",
    Reason.DOMAIN: "likely-domain",
    Reason.OTHER_TOWN: "likely-other-town",
    Reason.OTHER_DOMAIN: "likely-other-domain",
}


def describe_likely_match(match: Match) -> Text:
    """Name an organisation that may be the same one, with the reasons. Only staff may see this."""
    reasons = []
    for reason, value in match.reasons.items():
        shown = phone_text(value) if reason is Reason.PHONE else value
        reasons.append(Text.of(_REASON_TEXT_KEYS[reason], value=shown))
    return Text.of("likely-match", name=match.organisation.name, reasons=joined(*reasons))
