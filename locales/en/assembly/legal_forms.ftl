# Labels for the legal form guide; the content is in a data file.

guide = Legal forms
guide-body = Legal forms for the cluster’s specialised organisation.
guide-form = <b>{ $fit }:</b> { $reason }.
guide-fit-high = Good fit
guide-fit-medium = Possible
guide-fit-low = Poor fit
guide-fit-none = Not suitable
guide-pros = Advantages
guide-cons = Disadvantages
guide-founders = Founders
guide-governance = Governing bodies
guide-profit = Profit
guide-member_liability = Liability
guide-exit = Leaving
guide-laws = Law
guide-back = All forms
guide-column-form = Legal form
guide-column-fit = Suitability
guide-column-reason = Why
guide-put-to-vote = Put to the vote
guide-add-ballot = Ballot on the legal form
guide-compare = Compare forms
guide-comparison = The legal forms compared
guide-labelled = { $label }: { $text }
guide-back-to-comparison = To the comparison
guide-question = In what legal form should the cluster’s specialised organisation be created?
guide-agenda-item = The legal form of the cluster's specialised organisation
guide-option-association = Association
guide-option-ano = Non-profit (ANO)
guide-option-ooo = LLC (OOO)
guide-option-nao = Non-public JSC (AO)
guide-option-fund = Foundation
guide-option-economic_partnership = Economic partnership
guide-option-existing_organisation = Existing organisation
guide-option-other = Another form

# These are stored with a ballot when it is prepared.

guide-hint-association = One member, one vote; free to leave
guide-hint-ano = Founders govern; no members
guide-hint-ooo = Votes and profit follow stakes
guide-hint-nao = Votes follow shares
guide-hint-fund = For grants; no membership
guide-hint-economic_partnership = Rare; flexible rules
guide-hint-existing_organisation = No new legal entity
guide-hint-other = It is chosen by a separate decision
guide-resolution-association = To create the cluster's specialised organisation in the form of an association (union).
guide-resolution-ano = To create the cluster's specialised organisation in the form of an autonomous non-profit organisation.
guide-resolution-ooo = To create the cluster's specialised organisation in the form of a limited liability company.
guide-resolution-nao = To create the cluster's specialised organisation in the form of a non-public joint-stock company.
guide-resolution-fund = To create the cluster's specialised organisation in the form of a foundation.
guide-resolution-economic_partnership = To create the cluster's specialised organisation in the form of an economic partnership.
guide-resolution-existing_organisation = To assign the functions of the cluster's specialised organisation to an existing organisation, without creating a new legal entity. That organisation is to be named by a separate decision.
guide-resolution-other = To create the cluster's specialised organisation in a legal form other than those put to the vote. That form is to be chosen by a separate decision.
