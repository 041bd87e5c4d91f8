# The list of participants, their cards and the activity log.

record-name-organisation = Организация
search-kind-participant = Участники
search-former-name = Ранее:
search-needs = Ищет:
form-name-organisation = новая организация
form-send-organisation = Добавить
organisation-new = Добавить организацию
organisation-new-another = Добавить ещё одну
organisation-new-review = Добавить организацию?
organisation-new-completes = Дополним карточку, которая уже есть. Если в ней есть люди, новый человек не получит права голоса.
organisation-added = Организация добавлена в реестр.
organisation-exists = Такая организация уже есть: { $name }, { $status }. Найдите её в реестре. Если это другая, укажите ИНН у обеих или уточните название.
organisation-may-exist = { $match }
question-organisation_same = <b>Это та же организация?</b>
label-organisation_same = Похожая организация
organisation-same-same = Та же самая
organisation-same-another = Другая
organisation-completed = Карточка организации дополнена.
organisation-unused-words = <b>Не вошло:</b> «{ $words }»
organisation-mistyped-number = ⚠️ В номере { $number } ошибка, поэтому он не сохранится.
organisation-name-unclear = Непонятно, где здесь название организации. Напишите только его.
organisation-one-at-a-time = Похоже на список, а загрузка списков здесь отключена. Добавьте организации по одной.
organisation-add-typed = Добавить участников
organisation-file-not-read = Этот файл не прочитать как список. Скопируйте из него названия и пришлите текстом.
organisation-person = Представитель
organisation-person-question = <b>Кто её руководитель или представитель?</b>
    
    Например: Орлова Анна Петровна, директор, anna@example.org
organisation-person-prompt = <b>ФИО руководителя или представителя</b>
organisation-email-prompt = <b>Почта представителя</b>
organisation-phone-prompt = <b>Телефон представителя</b>
organisation-position-prompt = <b>Должность представителя</b>
likely-match = <b>Возможно, это { $name }</b> ({ $reasons }).
likely-former-name = прежнее название — { $value }
likely-similar-name = почти то же название
likely-other-legal-form = то же название с другой правовой формой
likely-spelling = то же название в другом написании
likely-abbreviation = одно название похоже на сокращение другого
likely-part-of-name = одно название входит в другое
likely-namesake = то же название
likely-shared-word = в обоих названиях есть «{ $value }»
likely-other-town = но город другой: { $value }
likely-other-domain = но люди и домен почты другие: { $value }
likely-email = та же почта: { $value }
likely-phone = тот же телефон: { $value }
likely-person = тот же человек: { $value }
likely-domain = тот же домен: { $value }
organisation-several-inns = В этом тексте несколько ИНН: { $numbers }. Отправьте его ещё раз, оставив только ИНН самой организации.
organisation-inn-taken = Этот ИНН уже у другой организации: { $name }. Проверьте номер. Если это одна организация, объедините записи.
organisation-with-inn = { $name }, ИНН { $inn }
organisation-without-inn = { $name }, без ИНН
organisation-inn = ИНН { $inn }
organisation-kpp = КПП { $kpp }
organisation-ogrn = ОГРН { $ogrn }
organisation-is-merged = Запись { $name } объединена с другой: { $survivor }.
organisation-not-listed = Вы не указаны ни в одной организации.
organisation-has-nobody = Представителей нет, и сообщения не приходят
organisation-people = Представители
organisation-people-button = Люди
organisation-edit-phone = Основной телефон
organisation-edit-people = Люди, телефоны и почта
organisation-is-voter = Участник с правом голоса
organisation-is-observer = Наблюдатель
organisation-is-former = Выбыла из кластера
organisation-in-body = Входит в состав: { $name }
organisation-profile = Возможности и потребности
organisation-offers = Предлагает
organisation-needs = Ищет
organisation-share = Доля в кластере
organisation-share-is = { $share } % продукции и услуг. Печатается в досье для органов власти; другим участникам не видна
organisation-participation = Участие за год
organisation-meetings = Собрания
organisation-ballots = Заочные голосования
organisation-requisites = Реквизиты
organisation-background = Реквизиты и представители
organisation-official-name = Наименование
organisation-contact-only = Вы контактное лицо: получаете сообщения и отвечаете на приглашения, но не голосуете. Роль меняет основной представитель или организатор.
question-new_organisation = <b>Как называется организация?</b>
    
    Можно вставить её реквизиты или подпись из письма.
field-new_organisation = <b>Название организации</b>
    Можно вставить её реквизиты или подпись из письма.
question-organisation_short_name = <b>Название организации</b>
label-organisation_short_name = Название
question-organisation_full_name = <b>Полное название</b>
label-organisation_full_name = Полное название
organisation-full-name-stays = ⚠️ Полное название останется прежним: { $name }. Если оно тоже изменилось, исправьте и его.
organisation-short-name-stays = ⚠️ Краткое название останется прежним: { $name }. Если оно тоже изменилось, исправьте и его.
organisation-form-differs = ⚠️ Название { $name } расходится с правовой формой в карточке: { $form }.
organisation-name-too-long = Напишите краткое название: здесь помещается до { $limit } знаков. { $advice }
organisation-full-name-field = Для длинного дальше есть поле «Полное название».
question-organisation_inn = <b>ИНН</b>
label-organisation_inn = ИНН
question-organisation_ogrn = <b>ОГРН</b>
label-organisation_ogrn = ОГРН
question-organisation_kpp = <b>КПП</b>
label-organisation_kpp = КПП
question-organisation_legal_form = <b>Правовая форма</b>
label-organisation_legal_form = Правовая форма
question-organisation_cluster_role = <b>Роль в кластере</b>
label-organisation_cluster_role = Роль в кластере
question-organisation_vote = <b>Будет ли у организации право голоса?</b>
label-organisation_vote = Участие
organisation-vote-observes = Без права голоса
organisation-vote-votes = С правом голоса
question-organisation_specialisation = <b>Чем занимается организация?</b>
label-organisation_specialisation = Специализация
question-organisation_offers = <b>Что она предлагает другим участникам?</b>
label-organisation_offers = Предложения
question-organisation_needs = <b>Что она ищет?</b>

    По одной потребности в строке.
label-organisation_needs = Потребности
question-organisation_partner_contact = <b>Открытый контакт для партнёров</b>
    
    Его увидят все участники кластера.
label-organisation_partner_contact = Контакт для партнёров
# The promise names the dossier even while that plug-in is off: switched on, it prints the answer.
question-organisation_cluster_share = <b>Какую долю продукции и услуг используют другие участники?</b>

    В процентах, например 25. Её увидят сама организация и организаторы. Она будет напечатана в досье кластера, которое направляют в органы власти. Другим участникам мы её не показываем.
label-organisation_cluster_share = Доля в кластере, %
organisation-percent-shape = Нужно целое число от 0 до 100, например 25.
question-organisation_address = <b>Адрес</b>
label-organisation_address = Адрес
organisation-change-status = Изменить статус
form-name-status = статус организации
form-send-status = Сохранить
question-organisation_status = <b>Новый статус</b>
label-organisation_status = Статус
question-organisation_reason = <b>Причина</b>

    Её увидят организаторы и сама организация.
label-organisation_reason = Причина
organisation-status-votes = Голосует
organisation-status-observes = Наблюдатель
organisation-status-former = Выбыла
status-word-votes = с правом голоса
status-word-observes = наблюдатель
status-word-former = выбыла из кластера
status-review = { $name }: { $status ->
        [votes] дать право голоса
        [observes] сделать наблюдателем
       *[former] вывести из кластера
    }?
status-review-same = { $name }: оставить прежний статус?
status-review-change = Было: <s>{ $old }</s>
    Станет: { $new }
status-review-effect = { $new ->
        [votes] Организация получит голос в новых голосованиях.
        [former] Организация не будет участвовать в новых голосованиях и получать сообщения.
       *[observes] { $old ->
            [votes] Организация потеряет голос в новых голосованиях.
           *[former] Организация снова будет получать сообщения, но голосовать не сможет.
        }
    }
status-keep-vote = Не менять
status-remove-vote = Изменить статус
status-changed = { $name } { $status ->
        [votes] получает право голоса
        [observes] теперь наблюдатель
       *[former] больше не участвует в кластере
    }.
status-notice = { $name } { $status ->
        [votes] получает право голоса
        [observes] получает статус наблюдателя
       *[former] больше не участвует в кластере
    }
status-notice-body = { $status ->
        [votes] Организация участвует в голосованиях, которые откроются с этого момента.
        [observes] Организация получает сообщения и участвует в собраниях, но в новых голосованиях права голоса не имеет.
       *[former] Новые приглашения и объявления приходить не будут.
    } Если это ошибка, свяжитесь с организаторами.
merge-button = Объединить записи
merge-title = Какая запись останется?
merge-which = Запись «{ $name }» войдёт в ту, которую вы выберете. Самые похожие идут первыми.
merge-search = Название или ИНН
merge-sure = Объединить записи?
merge-body = <b>Исчезнет:</b> { $duplicate }
    <b>Останется:</b> { $survivor }. Статус: { $status }

    Люди, места в органах и открытые задачи перейдут в оставшуюся запись. В прошлых голосованиях и протоколах останутся оба названия. Отменить объединение нельзя.
merge-yes = Да, объединить
merge-takes-full-name = ⚠️ { $name } получит полное название из записи, которая уйдёт: { $full_name }.
merge-adds = <b>В оставшуюся запись добавится:</b>
    { $lines }
merge-drops = ⚠️ <b>Не перейдёт:</b>
    { $lines }
merge-line = • { $line }
merge-role = • Роль ({ $name }): { $role }
merge-conflict = • { $label }: { $dropped }. <i>Останется:</i> { $kept }
merge-detail-of = { $label } ({ $name })
merge-drops-vote = • Право голоса ({ $name }): у оставшейся записи его нет
merge-drops-main = • Роль главного представителя ({ $name }). <i>Главным останется:</i> { $main }
merge-drops-answer = • Ответ по теме «{ $title }». <i>Останется</i> ответ, который дала организация { $name }
merge-done = Записи объединены.
merge-not-now = Сейчас объединить нельзя: идёт «{ $title }» с участием этой организации. Повторите после завершения.
status-is-in-hall = { $name } сейчас на собрании «{ $title }». Чтобы отметить выбытие, завершите собрание или отметьте, что организация с него ушла.
merge-notice = { $name } и { $survivor } теперь одна запись
merge-notice-body = Список людей у них теперь общий. Если это ошибка, свяжитесь с организаторами.
directory-totals = { $voting } с правом голоса и { $observing } { $observing ->
        [one] наблюдатель
        [few] наблюдателя
       *[many] наблюдателей
    }
directory-all-vote = { $count ->
        [1] С правом голоса
       *[other] Все с правом голоса
    }
directory-none-vote = { $count ->
        [1] Наблюдатель
       *[other] Все — наблюдатели
    }
directory-register = Реестр
directory-title = В кластере { $count } { directory-organisations }
directory-size = В реестре
directory-organisations = { $count ->
        [one] организация
        [few] организации
       *[many] организаций
    }
directory-search = Название, ИНН или фамилия
directory-found = Найдено в реестре: { $count }
directory-type-to-search = Чтобы найти, напишите название, ИНН или услугу.
directory-search-people = Фамилия или организация
directory-filter-all = Все
directory-filter-observers = Наблюдатели
directory-filter-not-joined = Не подключились
directory-filter-former = Выбыли
directory-specialisation = Чем занимается
directory-colleagues = также { $names }
directory-no-main = Не указан
directory-no-role = Роль не указана
directory-invite = Подключить остальных
directory-write = { $count ->
        [1] Написать этой организации
       *[other] Написать этим { $count }
    }
directory-export = Скачать в Excel
directory-role-changed = Теперь у организации { $name } роль «{ $value }».
choice-empty = Выбрать
choice-date = Новая дата
activity-log = Журнал изменений
activity-log-body = Кто и когда менял реестр, списки представителей, совет, группы и правила. Журнал видят все участники.
activity-none = Изменений пока не было
activity-organisation_added = { $organisation } — { $value ->
        [votes] новый участник с правом голоса
        [observes] новый наблюдатель
       *[former] бывший участник
    }
activity-organisation_renamed = { $organisation } — новое название организации { $value }
activity-organisation_deleted = Запись { $organisation } удалена
activity-organisations_merged = Запись { $organisation } объединена с { $other }
activity-status_changed = { $organisation } { $value ->
        [votes] получает право голоса
        [observes] теперь наблюдатель
       *[former] больше не участвует в кластере
    }
activity-person_listed = { $organisation }: в списке { $person }, { $value ->
        [main] основной представитель
        [representative] представитель
       *[contact] контактное лицо
    }
activity-person_renamed = { $organisation }: исправлено имя — { $person }
activity-role_changed = { $organisation }: { $person } теперь { $value ->
        [main] основной представитель
        [representative] представитель
       *[contact] контактное лицо
    }
activity-power_changed = { $organisation }: изменены сведения о доверенности — { $person }
activity-listing_ended = { $organisation }: { $person } больше не в списке
activity-invitation_taken = { $organisation }: приглашение принято, { $person }
activity-organiser_added = { $person } теперь организатор
activity-organiser_removed = { $person } больше не организатор
activity-rules_changed = Изменены правила общего собрания
directory-organisation = Организация
directory-joined = Подключились
directory-joined-yes = Да
directory-joined-no = Ещё нет
directory-none = Участников пока нет
directory-none-body = Добавьте организации кластера.
directory-missing = Такого участника нет. Поищите его в реестре.
organisation-which = Ваши организации
legal-form-ooo = ООО
legal-form-nao = АО (непубличное)
legal-form-pao = ПАО
legal-form-ip = ИП
legal-form-ano = АНО
legal-form-association = Ассоциация (союз)
legal-form-fund = Фонд
legal-form-fgbu = ФГБУ
legal-form-fgbnu = ФГБНУ
legal-form-fgbou = ФГБОУ
legal-form-gbuz = ГБУЗ
legal-form-gau = ГАУ
legal-form-gapou = ГАПОУ
legal-form-authority = Орган власти
legal-form-other = Другая
cluster-role-core_manufacturer = Ядро / производитель
cluster-role-supplier = Поставщик
cluster-role-science = Наука
cluster-role-education = Образование
cluster-role-medical = Медицинская организация
cluster-role-infrastructure = Инфраструктура
cluster-role-engineering = Инжиниринг и испытания
cluster-role-distribution = Сбыт и сервис
cluster-role-finance = Финансы
cluster-role-authority = Орган власти
cluster-role-association = Отраслевое объединение
organisation-none = Эту организацию вы не представляете.
activity-by-organiser = { $at } · организатор { $name }

directory-filter-empty = Таких организаций нет.
