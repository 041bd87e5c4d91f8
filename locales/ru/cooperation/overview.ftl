menu-cooperation = Кооперация
command-cooperation = связи, потребности и совместные проекты
cooperation-links = Подтверждённых связей: { $count }
cooperation-needs = Открытых: { $count }
cooperation-projects = Всего: { $count }
