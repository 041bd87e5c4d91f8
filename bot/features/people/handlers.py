"""Everything that the people domain registers."""

from __future__ import annotations

from bot.features.people import activity, exports
from bot.features.people.accounts import claims
from bot.features.people.accounts import handlers as accounts
from bot.features.people.applications import handlers as applications
from bot.features.people.listings import closed_addresses, invitations, welcome
from bot.features.people.listings import handlers as listings
from bot.features.people.organisations import adding, directory
from bot.features.people.organisations import handlers as organisations
from bot.features.people.policies import POLICIES
from bot.features.people.privacy import findings
from bot.features.people.privacy import handlers as privacy
from bot.features.people.staff import handlers as staff
from bot.framework.feature import Feature, merge_features

FEATURE = merge_features(
    (
        Feature(policies=POLICIES),
        accounts.FEATURE,
        claims.FEATURE,
        directory.FEATURE,
        adding.FEATURE,
        organisations.FEATURE,
        listings.FEATURE,
        invitations.FEATURE,
        welcome.FEATURE,
        applications.FEATURE,
        closed_addresses.FEATURE,
        exports.FEATURE,
        activity.FEATURE,
        staff.FEATURE,
        privacy.FEATURE,
        findings.FEATURE,
    )
)
