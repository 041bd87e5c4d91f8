"""The product itself: one package for each section that a user would name.

A feature declares its pages, buttons, forms and jobs in `handlers.FEATURE`, with the help of
`bot.framework`. A large one merges that from subpackages and from files with their own `routes`.

It knows no channel and never waits for the network. It may import the features below it (the order
is in pyproject.toml), and reaches those above through the hooks of `Feature`.
"""
