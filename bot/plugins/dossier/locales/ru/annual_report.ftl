# The annual report: its form, and the Word file. A year is passed as a text, so that it has no separator.

form-name-report_period = годовой отчёт
form-send-report_period = Составить отчёт
annual-form-year = Год отчёта
annual-form-year-prompt = <b>За какой год отчёт?</b> Цифры, решения и мероприятия этого года войдут в него сами.
annual-form-results = Итоги года
annual-form-results-prompt = <b>Итоги { $year } года.</b> Один-два абзаца, с которых начнётся отчёт: что удалось и что осталось нерешённым.
annual-form-plans = Планы
annual-form-plans-prompt = <b>Планы на { $year } год.</b> Несколько предложений. Незавершённые и предстоящие мероприятия добавятся к ним сами.
annual-ready = Отчёт готов. В нём показано положение на конец года.
annual-ready-unfinished = Год ещё не закончился, поэтому отчёт составлен по состоянию на { $day }.
annual-not-compared = Нет сравнения с предыдущим годом: { $names }. Ответов за оба года слишком мало, либо итоги выдали бы конфиденциальный ответ. Запросите сведения заново, в том числе за прошлые годы, чтобы за каждый год ответили одни и те же участники, не меньше трёх.

## The paper

annual-name = Годовой отчёт за { $year } год
annual-title = ОТЧЁТ
    о работе кластера за { $year } год
annual-as-of = по состоянию на { $day }
annual-empty = Сведения о работе кластера за этот год не внесены.
annual-has-annex = Приложение: перечень решений за { $year } год.
annual-annex = Приложение
    к отчёту за { $year } год
annual-annex-title = Перечень решений за { $year } год

annual-figures = Год в цифрах
annual-size = { $participants } { $participants ->
        [one] участник
        [few] участника
       *[many] участников
    }{ $observers ->
        [0] {""}
        [one] {" "}и { $observers } наблюдатель
        [few] {" "}и { $observers } наблюдателя
       *[many] {" "}и { $observers } наблюдателей
    }
annual-only-observers = { $count } { $count ->
        [one] наблюдатель
        [few] наблюдателя
       *[many] наблюдателей
    }, участников с правом голоса нет
annual-standing = На { $day } в кластере { $size }.
annual-standing-by-minutes = По протоколу общего собрания от { $day } в кластере { $size }.
annual-links = Подтверждённых связей, включая планируемые, — { $count }.
annual-participants = Участники
annual-observers = Наблюдатели
annual-confirmed-links = Подтверждённые связи
annual-at-year-end = { $label } на конец года
annual-tile-newcomers = Новые участники
annual-tile-left = { $count ->
        [0] выбывших нет
       *[other] выбывших — { $count }
    }
annual-tile-decisions = Принятые решения
annual-tile-minutes = протоколов — { $count }
annual-tile-projects = Начатые проекты
annual-tile-plan = План года
annual-tile-not-due = выполнено; { $count } впереди
annual-comparison = Сравнение с предыдущим годом
annual-column-indicator = Показатель
annual-column-change = Изменение
annual-percent = { $number }{"\u00A0"}%
annual-coverage = по { $count } { $count ->
        [one] участнику
       *[other] участникам
    } из { $total }
annual-comparison-unfinished = Состав кластера за { $year } год показан на { $day }, за предыдущий — на конец года.
annual-comparison-basis = В суммах учтены только участники, которые сообщили сведения за оба года.

annual-bodies = Работа органов
annual-bodies-table = Заседания и решения за год
annual-column-body = Орган
annual-column-meetings = Заседаний
annual-column-absentee = Заочных голосований
annual-column-decisions = Решений
annual-column-turnout = Средняя явка

annual-chronicle = Хроника года
annual-move-named = { $sentence }: { $names }.
annual-move-counted = { $sentence }: всего { $count }.
annual-entered = { $count ->
        [1] В реестр внесён участник
       *[other] В реестр внесены участники
    }
annual-admitted = { $count ->
        [1] Принят участник
       *[other] Приняты участники
    }
annual-observers-added = { $count ->
        [1] В реестр внесён наблюдатель
       *[other] В реестр внесены наблюдатели
    }
annual-became-observers = { $count ->
        [1] Участник стал наблюдателем
       *[other] Участники стали наблюдателями
    }
annual-left = { $count ->
        [1] Выбыл участник
       *[other] Выбыли участники
    }
annual-merged = { $count ->
        [1] В реестре объединён с другим участник
       *[other] В реестре объединены с другими участники
    }
annual-project-begun = Начат проект: { $title }.
annual-projects-begun = Начаты проекты: всего { $count }.
annual-assembly = { $body }, { $day }: «{ $words }»
annual-repealed = (позднее отменено)

annual-plan = План и его выполнение
annual-plan-table = Мероприятия дорожной карты в { $year } году
annual-also-reached = Выполнены в { $year } году, срок — в другом
annual-column-milestone = Мероприятие
annual-column-due = Срок
annual-column-done = Выполнение
annual-done = выполнено
annual-reported = есть отчёт
annual-not-done = не завершено
annual-not-due = срок не истёк

annual-next = Задачи на { $year } год
annual-next-table = Незавершённые мероприятия и мероприятия { $year } года
annual-no-new-date = не назначен
annual-column-phase = Этап
