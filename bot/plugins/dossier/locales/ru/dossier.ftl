# The dossier: the page, its form, and the summary in Word.

dossier = Досье
dossier-archive = В архиве — досье в Word и приложения к нему.

form-name-cluster_profile = тексты для досье
form-send-cluster_profile = Сохранить
dossier-texts-summary = Заполните то, что нужно: пустые поля в досье не попадут. Остальное мы возьмём из реестра, протоколов и дорожной карты.
dossier-texts-organisation = Организация
dossier-texts-long = Рассказ о кластере и предложения напечатаем целиком, но краткая справка может не уместиться на странице. Чтобы уместилась, сократите их на { $excess } { $excess ->
        [one] знак
        [few] знака
       *[other] знаков
    }.
question-dossier_addressee = <b>Кому адресовано досье?</b>

    Напечатаем на титульном листе, как вы напишете. Например: Министерство промышленности и торговли Томской области.
label-dossier_addressee = Адресат
question-dossier_about = <b>О кластере</b>

    Два-три предложения, с которых начнётся краткая справка: кого объединяет кластер и зачем. Например: «Кластер объединяет производителей медицинских изделий, клиники и вузы области. Его цель — серийный выпуск имплантатов».
label-dossier_about = О кластере
question-dossier_proposals = <b>Предложения</b>

    О чём вы просите адресата. Например: «Просим включить кластер в региональный реестр». Краткая справка уместится на одной странице, если здесь и в рассказе о кластере вместе не больше 1000 знаков.
label-dossier_proposals = Предложения
question-dossier_signer_post = <b>Должность того, кто подпишет</b>

    Например: Председатель совета кластера.
label-dossier_signer_post = Должность
question-dossier_signer_name = <b>Кто подпишет досье?</b>

    Имя напечатаем рядом с местом для подписи. Например: А. В. Смирнова.
label-dossier_signer_name = Кто подпишет
question-cluster_type = <b>Кластер какого типа вы оформляете?</b>
label-cluster_type = Тип кластера
cluster-type-industrial = Промышленный
cluster-type-innovative = Инновационный территориальный
cluster-type-regional = Региональный
question-cluster_specialisation = <b>Специализация кластера</b>

    Её можно убрать, если она названа в рассказе о кластере.
label-cluster_specialisation = Специализация
question-specialised_organisation = <b>Специализированная организация</b>

    Юридическое лицо, которое управляет кластером, если оно уже есть. Например: Ассоциация «Медицинский кластер».
label-specialised_organisation = Специализированная организация
question-registration_number = <b>ОГРН специализированной организации</b>

    Если она уже зарегистрирована.
label-registration_number = ОГРН организации
question-cluster_legal_form = <b>Организационно-правовая форма</b>

    Например: ассоциация. Если общее собрание выбрало форму здесь, досье сошлётся на его решение.
label-cluster_legal_form = Правовая форма


## The Word file

dossier-title = Досье кластера
dossier-as-of = по состоянию на { $day }

dossier-roadmap = Дорожная карта
dossier-roadmap-lead = Мероприятий в дорожной карте — { $total }: { $parts }.
dossier-roadmap-count = Мероприятий в дорожной карте — { $total }.
dossier-roadmap-done = выполненных — { $count }
dossier-roadmap-reported = с представленным отчётом — { $count }
dossier-roadmap-ahead = в плане — { $count }
dossier-roadmap-late = с прошедшим сроком — { $count }
dossier-roadmap-all-alike = { $total ->
        [1] В дорожной карте одно мероприятие, { $state ->
            [done] и оно выполнено
            [reported] и по нему представлен отчёт
            [late] и его срок прошёл
           *[ahead] и оно в плане
        }.
       *[other] Мероприятий в дорожной карте — { $total }, { $state ->
            [done] все они выполнены
            [reported] по всем представлены отчёты
            [late] сроки всех прошли
           *[ahead] все они в плане
        }.
    }
dossier-roadmap-last = { $total ->
        [1] Срок мероприятия
       *[other] Срок завершающего мероприятия
    } — { $day }.
dossier-roadmap-figure = Сроки мероприятий
dossier-roadmap-figure-part = Сроки мероприятий { $first }–{ $last }
dossier-roadmap-table = Мероприятия дорожной карты
dossier-roadmap-column-result = Мероприятие, результат
dossier-roadmap-expected = Ожидается: { $result }
dossier-roadmap-decided = Принято решение ({ $source })
dossier-roadmap-projects = Мероприятия совместных проектов здесь не учтены: они приведены в паспортах проектов.
dossier-roadmap-estimates = Где указан только месяц, дата выполнения приблизительная.

dossier-links = Функциональная связанность
dossier-column-supplier = Поставщик
dossier-column-customer = Получатель
dossier-column-subject = Предмет

dossier-annexes = Приложения
dossier-contents = Содержание
dossier-summary = Краткая справка
dossier-cite-annexes = { $count ->
    [1] приложение { $first }
    [2] приложения { $first } и { $last }
   *[other] приложения { $first }–{ $last }
}
dossier-annex-minutes = Протокол № { $number } от { $day } ({ $body })
dossier-annex-passport = Паспорт проекта — { $title }
dossier-scan = { $count ->
    [1] — скан
   *[other] — скан { $number }
}
dossier-with-scan = с копией подписанного экземпляра
dossier-adopted = (принятая редакция: { $source })
dossier-sent-separately = { $title } — представляется отдельно

# The CLDR pattern for a month in a table.
paper-month-pattern = MM.y
paper-table = Таблица { $number } — { $title }
paper-figure = Рисунок { $number } — { $title }
