# The list of participants, their cards and the activity log.

record-name-organisation = Организация
form-name-organisation = новая организация
form-send-organisation = Добавить
organisation-new = Добавить организацию
organisation-added = Организация добавлена.
organisation-exists = Такая организация уже есть: { $name }, { $status }. Найдите её в списке участников. Если это другая, укажите ИНН у обеих или уточните название.
organisation-may-exist = { $match }
question-organisation_same = <b>Это та же организация?</b> Если да, её карточка дополнится, а вторая не появится.
label-organisation_same = Похожая организация
organisation-same-same = Та же самая
organisation-same-another = Другая
organisation-completed = Вторая организация не добавлена. Недостающие сведения внесены в эту карточку.
organisation-person-not-saved = В карточку организации не попадёт: { $details }. Людей и их контакты добавьте в ней после сохранения.
likely-match = <b>Возможно, это { $name }</b> ({ $reasons }).
likely-reasons = { $first }; { $second }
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
organisation-is-merged = Запись { $name } объединена с другой: { $survivor }.
organisation-not-listed = Вы не указаны ни в одной организации.
organisation-has-nobody = В организации никто не указан: сообщения ей не приходят.
organisation-people = Люди
organisation-contact-only = Вы контактное лицо: получаете сообщения и отвечаете на приглашения. Голосуют и действуют за организацию её представители. Роль меняет основной представитель или организатор.
question-organisation_short_name = <b>Название организации.</b> Например: ООО «Ромашка». Можно вставить реквизиты целиком.
field-organisation_short_name = <b>Название</b> для списков и протоколов
label-organisation_short_name = Название
question-organisation_full_name = <b>Полное название</b>
label-organisation_full_name = Полное название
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
question-organisation_specialisation = <b>Специализация:</b> чем занимается организация
label-organisation_specialisation = Специализация
question-organisation_offers = <b>Предложения</b> другим участникам
label-organisation_offers = Предложения
question-organisation_needs = <b>Потребности,</b> по одной в строке
label-organisation_needs = Потребности
question-organisation_partner_contact = <b>Контакт для партнёров:</b> имя и телефон или почта. Его увидят все участники кластера.
label-organisation_partner_contact = Контакт для партнёров
question-organisation_cluster_share = <b>Какую долю продукции и услуг используют другие участники?</b> В процентах, например 25. Её увидят только сама организация и организаторы.
label-organisation_cluster_share = Доля в кластере, %
organisation-percent-shape = Нужно целое число от 0 до 100, например 25.
question-organisation_address = <b>Адрес</b>
label-organisation_address = Адрес
organisation-change-status = Статус
form-name-status = статус организации
form-send-status = Сохранить
question-organisation_status = <b>Новый статус.</b> Он действует сразу; состав уже идущих голосований не меняется.
label-organisation_status = Статус
question-organisation_reason = <b>Причина.</b> Её увидят организаторы и сама организация.
label-organisation_reason = Причина
organisation-status-votes = Голосует
organisation-status-observes = Наблюдатель
organisation-status-former = Выбыла
status-notice = { $name }: { $status ->
        [votes] право голоса
        [observes] статус наблюдателя
       *[former] участие в кластере прекращено
    }
status-notice-body = { $status ->
        [votes] Организация участвует в голосованиях, которые откроются с этого момента.
        [observes] Организация получает сообщения и участвует в собраниях, но в новых голосованиях не участвует.
       *[former] Сообщения кластера больше не будут приходить.
    } Если это ошибка, ответьте на это сообщение.
merge-button = Это дубль
merge-title = Объединить: { $name }
merge-which = Выберите запись, которая останется. Самые похожие идут первыми.
merge-sure = Объединить записи?
merge-body = <b>Исчезнет:</b> { $duplicate }
    <b>Останется:</b> { $survivor }. Статус: { $status }

    Люди, связи, проекты и открытые задачи перейдут в оставшуюся запись. В прошлых голосованиях и протоколах останутся оба названия. Отменить объединение нельзя.
merge-yes = Да, объединить
merge-done = Записи объединены.
merge-not-now = Сейчас объединить нельзя: идёт «{ $title }» с участием этой организации. Повторите после завершения.
merge-notice = Записи объединены: { $name } → { $survivor }
merge-notice-body = Теперь это одна организация с общим списком людей. Если это ошибка, ответьте на это сообщение.
directory-totals = Голосуют: { $voting }. Наблюдателей: { $observing }.
directory-import = Загрузить список
directory-export = Выгрузить
directory-applications = Заявки
directory-changed = Сохранено. { $name }: { $value }.
choice-empty = Выбрать
choice-date = Новая дата
activity-log = Журнал изменений
activity-none = Изменений пока не было.
activity-by = { $at }, { $name }
activity-organisation_added = { $organisation }: новый участник, { $value ->
        [votes] с правом голоса
        [observes] наблюдатель
       *[former] выбыла
    }
activity-organisation_renamed = { $organisation }: прежнее название — { $value }
activity-organisation_deleted = { $organisation }: запись удалена
activity-organisations_merged = { $organisation }: запись объединена с { $other }
activity-status_changed = { $organisation }: новый статус — { $value ->
        [votes] с правом голоса
        [observes] наблюдатель
       *[former] выбыла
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
activity-organiser_added = Новый организатор: { $person }
activity-organiser_removed = { $person } больше не организатор
activity-rules_changed = Общее собрание: изменены правила
directory-list = Участники кластера
directory-organisation = Организация
directory-joined = Подключились
directory-joined-yes = да
directory-joined-no = ещё нет
directory-none = Участников пока нет.
directory-missing = Такого участника нет. Список участников: /participants.
directory-speaker = Представляет: { $name }, { $position }
organisation-which = Какую организацию показать?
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
organisation-none = Эту организацию вы не представляете. Ваша организация: /organisation.
activity-by-organiser = { $at }, организатор { $name }
