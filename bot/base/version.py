"""The version of this release."""

VERSION = "0.19.0"
