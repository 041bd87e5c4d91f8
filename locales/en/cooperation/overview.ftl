menu-cooperation = Cooperation
command-cooperation = links, needs and joint projects
