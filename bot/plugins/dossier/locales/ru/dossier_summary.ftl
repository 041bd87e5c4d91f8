# The dossier's title page, summary, participants, projects and signature.

## The title page and the end

cover-topic-participants = участники
cover-topic-bodies = органы управления
cover-topic-decisions = решения
cover-topic-connectedness = кооперация
cover-topic-projects = совместные проекты
cover-topic-roadmap = дорожная карта
cover-topics = { $first } и { $last }
dossier-signing-date = «____» ______________ 20___ г.
dossier-preparer = Исполнитель: { $contacts }

## The summary

summary-no-participants = Сведения об участниках кластера пока не внесены.
summary-participants = Участники
summary-with-vote = с правом голоса
summary-observers = Наблюдатели
summary-without-vote = без права голоса
summary-industrial = промышленных — { $count }
summary-in-year = { $year } год, { $coverage }
summary-links = Действующие связи
summary-between-participants = между участниками
summary-with-contract = с договором — { $count }
summary-projects = Совместные проекты
summary-closed-projects = завершённых — { $count }
summary-roadmap = Дорожная карта
summary-part = { $count } из { $total }
summary-done = { $total ->
    [one] мероприятия
   *[other] мероприятий
} выполнено
summary-planned = { $count ->
    [one] мероприятие
    [few] мероприятия
   *[other] мероприятий
} в плане

summary-formalisation = Состояние оформления
summary-bodies = Органы управления
summary-body-names = { $names }{ $others ->
    [0] {""}
   *[other] {" "}и ещё { $others }
} (раздел { $chapter })
summary-ogrn = ОГРН { $number }
summary-registration-number = Регистрационный номер: { $number }
summary-form-chosen = Организационно-правовая форма выбрана: { $form } ({ $source })
summary-form-named = Организационно-правовая форма: { $form }
summary-without-ballot = { $source }, без голосования
summary-form-voting = Организационно-правовая форма выбирается: голосование идёт до { $day }
summary-form-put-to-vote = Выбор организационно-правовой формы вынесен на голосование
summary-form-planned = Выбор организационно-правовой формы { $tense ->
    [past] планировался на
   *[present] по плану —
} { $day }
summary-registration-planned = Регистрация { $tense ->
    [past] планировалась на
   *[present] по плану —
} { $day }
summary-registered = Организация зарегистрирована
summary-contracts = Договоры внутри кластера
summary-contracts-stated = Указаны у { $count } из { $total } { $total ->
    [one] промышленного участника
   *[other] промышленных участников
} (раздел { $chapter })
summary-yes-count = { $count } из { $total } { $total ->
    [one] участника
   *[other] участников
}{ $unknown ->
    [0] {""}
   *[other] {" "}(сведения есть по { $known })
}
summary-next = Ближайшее мероприятие
summary-final = Завершающее мероприятие
summary-priority-projects = Приоритетные проекты
summary-proposals = Предложения

## The register's own columns

dossier-total = Всего
dossier-total-yes = «да» — { $count }
dossier-total-covers = по { $count } { $count ->
    [one] участнику
   *[other] участникам
}
dossier-column-in-year = { $label } за { $year } год
dossier-sum-sentence = { $label } — { $amount } (всего { $coverage }).
dossier-answers-sentence = { $label }: ответов «да» — { $count } из { $known }.
dossier-column-of-plans = { $label } (план)

## Participants

participants-chapter = Участники
participants-lead = Участников с правом голоса — { $count }{ $industrial ->
    [0] {""}
   *[other] , из них промышленных (производители, поставщики, инжиниринг и испытания) — { $industrial }
}.
participants-no-voters = Участников с правом голоса пока нет.
participants-observer-count = Наблюдателей — { $count }.
participants-observers = Наблюдатели (без права голоса):
participants-table = Участники кластера
participants-table-by-role = Участники по ролям в кластере
participants-table-further = Дополнительные сведения об участниках
participants-table-totals = Сводные показатели участников
participants-column-name = Наименование
participants-column-name-and-specialisation = Наименование, специализация
participants-column-inn = ИНН, ОГРН
participants-column-identifiers = Налоговый и рег. номера
participants-column-figure = Показатель
participants-dash = Прочерк — сведений нет.
participants-dash-or-withheld = Прочерк — сведений нет или они получены без права указывать их по организациям.
participants-total-includes-withheld = Итог включает и значения, которые не указаны по организациям.
participants-only-known = Приведены только участники, по которым есть сведения.
participants-register = Подробные сведения — в реестре участников ({ $annex }).
participants-without-role = Другие участники

## Projects

projects-chapter = Совместные проекты
projects-lead = Совместных проектов — { $count }{ $closed ->
    [0] {""}
   *[other] , из них завершённых — { $closed }
}.
projects-lead-ideas = На стадии идеи — { $count }.
projects-lead-members = В проектной работе { $count ->
    [one] занят
   *[other] заняты
} { $count } из { $total } { $total ->
    [one] участника
   *[other] участников
}.
projects-lead-all-members = В проектной работе заняты все участники с правом голоса.
projects-lead-passports = Состав исполнителей указан в { $count ->
    [1] паспорте проекта
   *[other] паспортах проектов
} ({ $annexes }).
projects-column-project = Проект
projects-column-stage = Стадия
projects-column-stage-and-dates = Стадия, сроки
projects-column-budget = Бюджет
projects-former-lead = { $name } (выбыла из кластера)
projects-members = Ведущая организация: { $lead }{ $count ->
    [0] {""}
   *[other] ; партнёров{"\u00A0—\u00A0"}{ $count }
}
projects-goal = Цель: { $goal }
projects-result = Ожидаемый результат: { $result }
projects-needs = Требуется: { $needs }
projects-months = { $first }–{ $last }
projects-from = с { $first }
projects-until = по { $last }
