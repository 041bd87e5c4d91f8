"""Addresses stand beside people: one may have several, or none yet."""

from __future__ import annotations

from bot.address import telegram_address
from bot.people.organisations.rules import Authority, Basis
from tests.support.database import NOW, Cabinet


async def test_a_contact_has_no_address_until_they_come_and_never_the_vote(
    cabinet: Cabinet,
) -> None:
    organisation = await cabinet.enter_organisation()
    contact = await cabinet.do(lambda s: s.people.add(ref="r", name="Вера", language="ru", now=NOW))
    held = {"position": "", "phone": "+73830000001", "email": "", "source": "список"}
    await cabinet.do(
        lambda s: s.organisations.add_representative(
            organisation, contact.id, authority=Authority(Basis.CONTACT), now=NOW, **held
        )
    )
    assert await cabinet.do(lambda s: s.people.list_identities(contact.id)) == []
    [listed] = await cabinet.do(lambda s: s.non_responders.list_contacts([organisation]))
    assert (listed.person, listed.is_unreachable) == ("Вера", True)
    assert not await cabinet.do(lambda s: s.organisations.reassign_vacant_vote(organisation))

    assert await cabinet.do(
        lambda s: s.people.add_verified_identity(contact.id, telegram_address(555), NOW)
    )
    [listed] = await cabinet.do(lambda s: s.non_responders.list_contacts([organisation]))
    assert not listed.is_unreachable
    assert await cabinet.do(lambda s: s.people.find_by_address(telegram_address(555))) == contact
    assert not await cabinet.do(
        lambda s: s.people.add_verified_identity(contact.id, telegram_address(556), NOW)
    )
