"""The version of this release."""

VERSION = "0.16.0"
