# Labels for the legal form guide; the content is in a data file.

guide = <b>Guide to legal forms</b>
    Legal forms for the cluster’s specialised organisation: first those in the ballot, then the others and why they are less suitable.
guide-form = <b>{ $name }</b>
    { $fit }: { $reason }.
guide-fit-high = Good fit
guide-fit-medium = Possible
guide-fit-low = Poor fit
guide-fit-none = Not suitable
guide-pros = <b>Advantages:</b> { $text }
guide-cons = <b>Disadvantages:</b> { $text }
guide-founders = <b>Founders:</b> { $text }
guide-governance = <b>Governing bodies:</b> { $text }
guide-profit = <b>Profit:</b> { $text }
guide-member_liability = <b>Liability:</b> { $text }
guide-exit = <b>Leaving:</b> { $text }
guide-laws = <b>Law:</b> { $laws }
guide-to-ballot = View ballot
guide-back = All forms
guide-no-such-form = There is no such page in the guide. Open the guide again.
