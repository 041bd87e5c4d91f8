"""The version of this release."""

VERSION = "0.13.0"
