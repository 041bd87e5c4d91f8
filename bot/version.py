"""The version of this release."""

VERSION = "0.9.0"
