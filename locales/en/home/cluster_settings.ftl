# The cluster's settings.

command-settings = cluster settings
cluster-settings = Cluster settings
settings-identifiers = Russian taxpayer number (INN) in applications
settings-identifiers-required = required
settings-identifiers-optional = optional
settings-identifiers-hint = If it is optional, a foreign company or a working group applies with a name, a person and a phone number. You can always add or import participants without an INN.
settings-switch-from-required = Make it optional
settings-switch-from-optional = Require it
settings-saved = Saved.
