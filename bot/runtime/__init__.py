"""What runs the features, whatever the channel.

`inbound` handles each event in one transaction, `delivery` sends the queued messages, and `workers`
run jobs, downloads and clean-ups.

Features never import this package, and it reaches them through the hooks of `Feature`. Where a hook
would have only one user, it imports that feature instead. A contract in pyproject.toml lists those
imports, each with its reason, and forbids any other.
"""
