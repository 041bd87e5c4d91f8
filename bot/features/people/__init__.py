"""The organisations that take part in the cluster, and the people who act for them.

A person (the table `people`) has at most one email address and one Telegram account (`identities`).
A row of `listings` ties them to an organisation as its main representative, a representative or a
contact. A row of `organisers` gives them the only staff role.

* `organisations`: the register, and each organisation's card, status and merging.
* `merge_choice`, `merge_review`: choosing the record that remains, and what a merge drops.
* `register_columns`: how a plug-in adds columns to the register.
* `listings`: who is listed for an organisation, their welcome email and their invitations.
* `accounts`: consent, emailed codes, sessions, and a person's own name and addresses.
* `applications`: requests to join the cluster, and the decisions of staff.
* `staff`: appointing and removing organisers.
* `exports`: spreadsheets to download, with `sheet_columns` and `sheet_labels`.
* `privacy`: a copy of a person's data, its erasure, and the task to check what that leaves.
* `activity`: the log of these changes, which all members can read.
* `own_records`: the user's own listings and organisations.
* `reachability`: the organisations that a message would miss.

`models`, `callbacks`, `policies` and `labels` are shared by these, and `handlers` registers them.

Three decisions may surprise:

* An address that somebody has listed gets messages from the start, although its owner has never
  signed in. It becomes verified only when they enter an emailed code.
* Nobody changes another person's address. A new address on a card ends that listing and opens
  another one, so staff cannot take over an account by editing it. They can pass an address to a
  successor, but she gets a record of her own, and the old one keeps its messages and rights.
* Changes take effect at once, without a second approval. Instead, services call `activity.record`,
  which journals the act and shows it to all members.
"""
