"""Reviews: organisations comment on one version of a document, and the drafter answers them."""
