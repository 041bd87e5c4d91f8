menu-cooperation = Кооперация
command-cooperation = связи, потребности и совместные проекты
