# Roadmap overview.

roadmap = <b>Дорожная карта</b>
roadmap-empty = <b>Дорожной карты пока нет.</b> Организаторы составляют её по образцу из 14 типовых вех или добавляют вехи по одной.
roadmap-goal = { $days ->
        [0] Официальное оформление — сегодня, { $day }
        [one] До официального оформления { $days } день: { $day }
        [few] До официального оформления { $days } дня: { $day }
       *[other] До официального оформления { $days } дней: { $day }
    }
roadmap-goal-late = { $days ->
        [one] Срок официального оформления прошёл { $days } день назад: { $day }
        [few] Срок официального оформления прошёл { $days } дня назад: { $day }
       *[other] Срок официального оформления прошёл { $days } дней назад: { $day }
    }
roadmap-goal-reached = Официальное оформление завершено { $day }
roadmap-overdue-count = <b>Просрочено: { $count }</b>
roadmap-today = <b>Срок сегодня</b>
    { $lines }
roadmap-soon = <b>В ближайшие { $days } { $days ->
        [one] день
        [few] дня
       *[other] дней
    }</b>
    { $lines }
roadmap-later = В ближайшие { $days } { $days ->
        [one] день
        [few] дня
       *[other] дней
    } сроков нет. Следующая веха:
    { $lines }
roadmap-all-done = Незавершённых вех нет.
roadmap-tab-overdue = Просроченные: { $count }
roadmap-tab-phases = По этапам
roadmap-tab-mine = Моей организации
roadmap-new = Новая веха
roadmap-template = По образцу
roadmap-view-overdue = { $count ->
        [0] <b>Просроченных вех нет.</b>
       *[other] <b>Просроченные вехи: { $count }</b>
    }
roadmap-view-mine = { $count ->
        [0] <b>Ваша организация не отвечает ни за одну веху.</b>
       *[other] <b>Вехи моей организации: { $count }</b>
    }
roadmap-phases = <b>Дорожная карта по этапам</b>
    { $lines }
roadmap-phase = <b>{ $phase }</b>: выполнено { $done } из { $total }
roadmap-phase-line = { $phase }: выполнено { $done } из { $total }

# Executive summary.

menu-briefing = Сводка для руководства
briefing = <b>Сводка для руководства, { $day }</b>
    { $lines }
briefing-file = Сводка для руководства
briefing-voting = с правом голоса
briefing-observing = наблюдатели
briefing-count = Участники ({ $what }): { $count }
briefing-meeting = Ближайшее собрание: { $meeting }
briefing-decisions = <b>Последние решения</b>
    { $lines }
briefing-decision = { $source }: { $text }
briefing-decided = { $title }. { $text }
briefing-entry = № { NUMBER($number, useGrouping: 0) } от { $on }
briefing-entry-minuted = № { NUMBER($number, useGrouping: 0) } от { $on } (протокол № { NUMBER($minutes, useGrouping: 0) })
briefing-minuted = Протокол № { NUMBER($minutes, useGrouping: 0) } от { $on }
briefing-phases = <b>Дорожная карта</b>
    { $lines }
briefing-phase = { $name }: выполнено { $done } из { $planned }
briefing-overdue = <b>Просрочено</b>
    { $lines }
briefing-actions = <b>Поручения в работе</b>
    { $lines }
briefing-again = Обновить

table-roadmap = Дорожная карта
