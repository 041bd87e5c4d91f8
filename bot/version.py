"""The version of this release."""

VERSION = "0.15.0"
