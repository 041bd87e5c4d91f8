# Milestone reminders and tasks.

reminder-soon = { $days ->
        [one] Через { $days } день, { $due }, срок вехи № { NUMBER($number, useGrouping: 0) } «{ $title }»
        [few] Через { $days } дня, { $due }, срок вехи № { NUMBER($number, useGrouping: 0) } «{ $title }»
       *[other] Через { $days } дней, { $due }, срок вехи № { NUMBER($number, useGrouping: 0) } «{ $title }»
    }
reminder-today = Сегодня, { $due }, срок вехи № { NUMBER($number, useGrouping: 0) } «{ $title }»
reminder-overdue = Срок вехи № { NUMBER($number, useGrouping: 0) } «{ $title }» истёк: { $due }
reminder-summary = Напоминаем о вехах: { $count }
reminder-summary-hint = Откройте веху и сообщите, как идёт работа.
reminder-more = И ещё { $count }: их показывает дорожная карта.
task-milestone = веха № { NUMBER($number, useGrouping: 0) }: { $title }
task-report-done = подтвердить выполнение вехи № { NUMBER($number, useGrouping: 0) }
task-report-postponement = ответить на просьбу о переносе вехи № { NUMBER($number, useGrouping: 0) }

task-overdue = { $count ->
        [one] просрочена веха
        [few] просрочены { $count } вехи, самая ранняя —
       *[other] просрочено { $count } вех, самая ранняя —
    } № { NUMBER($number, useGrouping: 0) }: { $title }
task-overdue-button = Просроченные: { $count }

milestones-pending = Вехи дорожной карты
milestone-named = Веха № { $number } «{ $title }»
milestone-entered-started = В работе
milestone-entered-done = Выполнена
milestone-entered = Организатор отметил со слов вашей организации: веха № { $number } «{ $title }» — { $answer }
milestone-entered-hint = Если это не так, откройте веху и исправьте.
