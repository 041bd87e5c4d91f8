"""What runs the features, whatever the channel.

`inbound` handles each event in one transaction, `delivery` sends the queued messages, and `workers`
run jobs, downloads and clean-ups. Features never import this package.
"""
