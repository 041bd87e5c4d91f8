"""The version of this release."""

VERSION = "0.14.0"
