"""The version of this release."""

VERSION = "0.11.0"
