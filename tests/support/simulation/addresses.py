"""An office's email address that passes to a successor, in the product and in the model.

The model's rule: an address has one holder, and moves only when staff pass it from somebody who is
not an organiser. Nothing else moves with it, which the other invariants then check: the predecessor
and the successor stay two people, each with their own rights and votes.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.features.people import callbacks as people
from bot.features.people.accounts.codes import issue_code
from bot.framework.request import Context
from tests.support.labels import has_text
from tests.support.simulation.actions import Actions, DisagreementError

if TYPE_CHECKING:
    from tests.support.simulation.machine import Simulation


class Addresses:
    def __init__(self, actions: Actions) -> None:
        self.actions = actions
        self.cluster = actions.cluster
        self.model = actions.model
        self._count = 0

    def pass_address(
        self, user: int, organisation: int, holder: int, successor: int, is_passed_at_once: bool
    ) -> None:
        """Replace somebody who has an address, and let the successor prove it.

        If it is not passed at once, her proof must be refused, and the user passes it by the task.
        """
        model = self.model
        listing = model.organisations[organisation].people.get(holder)
        if listing is None or not model.manages_people(min(model.staff), organisation):
            return
        email = model.addresses.get(holder) or self._give_address(holder)
        person_ids = [self.actions.person_id(each) for each in (holder, successor)]
        may_pass = user in model.staff and holder not in model.staff
        passed_email = email if is_passed_at_once else None
        self.actions.list_person(
            user, organisation, successor, listing.role, replaced=holder, passed_email=passed_email
        )
        if self.actions.was_accepted:
            self._prove(successor, email, must_accept=is_passed_at_once)
            if not is_passed_at_once:
                self._decide(user, successor, may_pass=may_pass)
            if may_pass:
                model.addresses[successor] = model.addresses.pop(holder)
        if [self.actions.person_id(each) for each in (holder, successor)] != person_ids:
            raise DisagreementError(f"{holder} and {successor} have changed their records")
        self._check_holders()

    def _give_address(self, person: int) -> str:
        self._count += 1
        email = f"office{self._count}@firm.example"
        self._prove(person, email, must_accept=True)
        self.model.addresses[person] = email
        return email

    def _prove(self, user: int, email: str, *, must_accept: bool) -> None:
        """Type the code that a mail server would have brought."""

        def issue(context: Context) -> str:
            return issue_code(context, context.app.hash_address(str(user)), email)

        shown = self.cluster.say(user, self.cluster.write(issue)).rendered.html
        if has_text(shown, "account-address-of-another", email=...) == must_accept:
            raise DisagreementError(f"must be {'proved' if must_accept else 'refused'}: {shown}")

    def _decide(self, user: int, successor: int, *, may_pass: bool) -> None:
        person_id = self.actions.person_id(successor)
        reply = self.cluster.press(user, people.PassAddress(person_id))
        self.actions.was_accepted = not reply.refused
        if self.actions.was_accepted != may_pass:
            raise DisagreementError(f"may_pass={may_pass}: {reply.rendered.html}")
        if not may_pass:
            self.cluster.press(min(self.model.staff), people.LeaveAddress(person_id))

    def _check_holders(self) -> None:
        rows = self.cluster.rows("SELECT * FROM identities WHERE channel = 'email'")
        stored = {row["person_id"]: row["address"] for row in rows}
        expected = {
            self.actions.person_id(person): email for person, email in self.model.addresses.items()
        }
        if stored != expected:
            raise DisagreementError(f"the addresses must be {expected}, and are {stored}")


def pass_an_address(simulation: Simulation, candidates: set[int]) -> None:
    """Draw the move: one of the `candidates` succeeds somebody, who may be an organiser."""
    organisation = simulation.pick_organisation()
    listed = simulation.model.organisations[organisation].people
    if not listed:
        return
    holder = simulation.pick(listed)
    successor = simulation.pick(candidates - {holder})
    is_passed_at_once = not simulation.one_in(3)
    action = simulation.addresses.pass_address
    simulation.do(
        action, simulation.pick_user(), organisation, holder, successor, is_passed_at_once
    )
