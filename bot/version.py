"""The version of this release."""

VERSION = "0.10.0"
