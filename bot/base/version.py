"""The version of this release."""

VERSION = "0.18.0"
