menu-cooperation = Cooperation
command-cooperation = links, needs and joint projects
cooperation-links = Confirmed links: { $count }
cooperation-needs = Open: { $count }
cooperation-projects = In total: { $count }
