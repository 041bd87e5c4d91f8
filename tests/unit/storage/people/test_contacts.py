"""Contacts: people who are listed for an organisation but have not signed in."""

from __future__ import annotations

from bot.address import telegram_address
from bot.people.organisations.rules import Authority, Basis
from tests.support.database import NOW, DatabaseHarness


async def test_contact_cannot_vote_and_has_no_address_until_linked(
    db: DatabaseHarness,
) -> None:
    organisation = await db.add_organisation()
    contact = await db.run(lambda s: s.people.add(ref="r", name="Вера", language="ru", now=NOW))
    details = {"position": "", "phone": "+73830000001", "email": "", "source": "список"}
    await db.run(
        lambda s: s.organisations.add_representative(
            organisation, contact.id, authority=Authority(Basis.CONTACT), now=NOW, **details
        )
    )
    assert await db.run(lambda s: s.people.list_identities(contact.id)) == []
    [listed] = await db.run(lambda s: s.non_responders.list_contacts([organisation], ["telegram"]))
    assert (listed.person, listed.is_unreachable) == ("Вера", True)
    assert not await db.run(lambda s: s.organisations.reassign_vacant_vote(organisation))

    assert await db.run(
        lambda s: s.people.add_verified_identity(contact.id, telegram_address(555), NOW)
    )
    [listed] = await db.run(lambda s: s.non_responders.list_contacts([organisation], ["telegram"]))
    assert not listed.is_unreachable
    assert await db.run(lambda s: s.people.find_by_address(telegram_address(555))) == contact
    assert not await db.run(
        lambda s: s.people.add_verified_identity(contact.id, telegram_address(556), NOW)
    )


async def test_only_latin_letters_of_an_address_are_case_insensitive(db: DatabaseHarness) -> None:
    organisation, contact = await db.add_organisation(), Authority(Basis.CONTACT)
    ids = []
    for email in ("Вера@пример.рф", "Ivan@x.example"):
        person = await db.run(
            lambda s, e=email: s.people.add(ref=e, name=e, language="ru", now=NOW)
        )
        ids += [
            await db.add_representative(organisation, person.id, email=email, authority=contact)
        ]
    assert await db.run(lambda s: s.invitations.list_contact_ids("Вера@пример.рф")) == ids[:1]
    assert await db.run(lambda s: s.invitations.list_contact_ids("IVAN@x.example")) == ids[1:]
