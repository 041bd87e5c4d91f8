"""What organisers decide for their cluster. The operator's settings are in `bot.config`."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class ClusterSettings:
    """The cluster's description. The field names are those of table columns."""

    name: str
    time_zone: str
    """A key of the tz database."""
    country: str
    """An ISO 3166-1 code, for the working days and for telephone numbers without "+"."""
    language: str
    """The language for people whose own is unknown, and for texts stored for everybody."""
    operator_name: str
    """The operator of personal data, as named in the consent text; "" until it is given."""
    operator_address: str
    logo: str = ""
    """The reference of a PNG or JPEG file; "" if there is none."""
    requires_identifiers: bool = True
    """Whether applicants must give an INN."""
    has_had_organiser: bool = False
    """Whether an organiser has signed in. Until then, this database may replace a lost one."""
    front_text: str = ""
    """What the website tells visitors about the cluster; "" shows a general sentence."""
    shows_figures: bool = False
    """Whether visitors see the `PublicFigures` too."""

    @property
    def is_described(self) -> bool:
        """Whether a consent can name the operator. Everything else has a default."""
        return bool(self.operator_name and self.operator_address)

    @property
    def is_open(self) -> bool:
        """Whether anybody but an organiser may sign in."""
        return self.is_described and self.has_had_organiser
