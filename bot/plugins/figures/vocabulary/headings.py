"""The headings of the register's built-in columns, which an own column must not be taken for.

They are in lower case and without punctuation: "E-mail" is "e mail".
"""

from __future__ import annotations

_HEADING_PHRASES = {
    # Short name, name, organisation, participant, company, enterprise, counterparty.
    "short_name": (
        "краткое название, краткое наименование, сокращенное наименование, наименование, "
        "название, организация, участник, компания, предприятие, short name, name, "
        "organisation, organization, company, наименование организации, название организации, "
        "наименование участника, наименование предприятия, участники, контрагент, "
        "member, participant, institution, affiliation"
    ),
    "full_name": "полное название, полное наименование, full name",
    # The three numbers of an organisation; the long phrase is "taxpayer identification number".
    "inn": "инн, inn, tin, tax id, идентификационный номер налогоплательщика",
    "ogrn": "огрн, огрнип, ogrn",
    "kpp": "кпп, kpp",
    # Legal form, form of ownership.
    "legal_form": (
        "правовая форма, организационно правовая форма, форма собственности, опф, legal form"
    ),
    "cluster_role": "роль в кластере, роль, role in the cluster, role",
    # Specialisation, kind of activity, profile, what they do.
    "specialisation": (
        "специализация, вид деятельности, деятельность, профиль, чем занимаются, чем занимается, "
        "что делают, что делает, specialisation, specialization, what they do"
    ),
    # Offers, what they offer; needs, what they are looking for.
    "offers": "предложения, предлагает, предлагают, что предлагают, offers",
    "needs": "потребности, нужно, ищет, ищут, что нужно, что ищут, needs",
    # Address, legal address, location.
    "address": "адрес, юридический адрес, местонахождение, address",
    # Participation, vote, right to vote.
    "status": "участие, голос, право голоса, takes part, vote",
    # Contact person, full name, representative, person in charge, who, whom to talk to, head,
    # director, surname.
    "name": (
        "контактное лицо, контакт, контакты, фио, ф и о, представитель, ответственный, "
        "ответственное лицо, кто от них, от них, кто, с кем говорить, "
        "contact person, contact, representative, руководитель, директор, director, ceo, фамилия, "
        "person, first name"
    ),
    # Position, works as.
    "position": "должность, кем работает, кем, position, job title, contact position, title",
    # Telephone, contact telephone, mobile.
    "phone": (
        "телефон, тел, контактный телефон, мобильный телефон, моб, телефоны, телефона, phone, "
        "telephone, tel, mobile, contact phone, contact number"
    ),
    # Mail, email, email address.
    "email": (
        "почта, электронная почта, адрес электронной почты, эл почта, e mail, email, mail, "
        "contact email, contact e mail"
    ),
    # Role of the representative.
    "role": "роль представителя, role of the person",
}


HEADING_SYNONYMS = {key: tuple(words.split(", ")) for key, words in _HEADING_PHRASES.items()}
"""Recognised Russian and English headings by column key; of two exact matches the first wins."""
