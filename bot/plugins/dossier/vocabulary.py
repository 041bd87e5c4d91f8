"""The words that the dossier recognises in what people have typed, in Russian and English."""

from __future__ import annotations

CONTRACT_WORDS = ("договор", "дог.", "контракт", "соглашени", "contract", "agreement")
"""Parts of the words with which a typed contract says what it is: "contract", "agreement"."""
