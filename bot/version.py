"""The version of this release."""

VERSION = "0.12.0"
