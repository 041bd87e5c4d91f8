### The picture of the cluster map. A role's title has room for about 25 characters.

map-alt = The cluster map: who supplies whom, by the participants’ roles. The text gives the same facts.
map-stage-resources = Research and resources
map-stage-production = Production
map-stage-market = Market and support
map-role-science = Research
map-role-engineering = Engineering and testing
map-role-supplier = Suppliers
map-role-infrastructure = Infrastructure
map-role-education = Education
map-role-core_manufacturer = Manufacturers
map-role-medical = Medical organisations
map-role-finance = Finance
map-role-distribution = Sales and service
map-role-association = Industry associations
map-role-authority = Public authorities
map-role-supplies = Supplying
map-role-supplies_and_receives = Supplying and receiving
map-role-receives = Receiving
map-role-other = Other participants
map-planned = planned
map-active = active link
map-contract = active, contract stated
map-counted = { $planned ->
        [0] number of links from suppliers to customers
       *[other] number of links from suppliers to customers, including planned ones
    }

## The number is put in after translation, so it cannot select a plural form.

map-more = and { $number } more
map-unnamed = { $number } in this role
map-inside = links in the group: { $number }
map-left-out = only the main directions are shown; other links between groups: { $number }
