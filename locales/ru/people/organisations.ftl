# Organisation profile, representatives and history.

organisation-which = Какую организацию показать?
organisation-status = Состояние
organisation-participation = Участие
organisation-votes = с правом голоса
organisation-observes = наблюдатель, без голоса
organisation-status-confirmed = подтверждена
organisation-status-suspended = приостановлена
organisation-status-excluded = исключена
organisation-status-withdrawn = выбыла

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

organisation-needs = Что вам нужно?
form-name-needs = потребности организации
organisation-representatives = Представители: { $count }
organisation-people = Представители
representative-role = Роль
representative-source = Откуда сведения
representative-messages = Сообщения
representative-channel = { $channel ->
        [telegram] в Telegram
        [email] по почте
       *[none] сейчас не доходят
    }
organisation-contact = Контактное лицо, полномочий нет
organisation-contact-source = Откуда сведения: { $source }
contact-source-organiser = от организатора кластера
contact-source-list = из списка, загруженного { $day }
contact-source-console = из списка, загруженного { $day } администратором бота
contact-source-added-by = { $origin }, { $name }
representative-main = Основной представитель
representative-deputy = Заместитель
authority-proxy = доверенность № { $number } от { $issued }, действует по { $until }
authority-proxy-unnumbered = доверенность от { $issued }, действует по { $until }
authority-expired = { $authority } <b>— срок истёк</b>
authority-unchecked = { $authority } — организатор ещё не проверил

organisation-history = История
history = { $at }: { $what }.{ $why }{ $by }
history-why = {" "}Причина: { $reason }
history-by = {" "}Решение: { $name }
history-applied = подана заявка
history-came = принята в кластер участником
history-observes = принята в кластер наблюдателем
history-votes = получила право голоса
history-suspended = участие приостановлено
history-resumed = участие возобновлено
history-withdrawn = вышла из кластера
history-excluded = исключена
history-readmitted = принята снова
organisation-somebody = имя стёрто

organisation-vote-given = { $name } получает право голоса
organisation-vote-given-body = Подать голос может любой представитель организации, засчитывается последний. В голосованиях, которые уже идут, состав голосующих не меняется.
organisation-needs-no-vote = Дать голос нельзя: у организации он уже есть, или она не участник кластера.

organisation-none = Эту организацию вы не представляете. Ваша организация: /organisation.

basis-head = Руководитель
basis-self = Лично
basis-proxy = По доверенности
basis-contact = Доверенности нет
organisation-contact-only = Вы указаны как контактное лицо организации, без полномочий. Чтобы действовать от её имени, укажите, на каком основании вы её представляете: «Указать полномочия».

# Editing a profile and reviewing amendments.

amendment-correct = Исправить карточку
amendment-which = Что исправить в карточке организации { $name }?
amendment-which-note = Предложения, потребности, специализация и адрес меняются сразу. Название, номера, форму и роль в кластере проверит организатор.
amendment-which-over = Исправление сразу появится в карточке, представители организации узнают о нём.
question-card_line = Напишите, как должно быть: новый текст заменит прежний целиком.
question-own_detail = Напишите, как должно быть.
form-name-card_line = исправление карточки
form-name-card_line_or_none = исправление карточки
form-name-own_detail = исправление данных

amendment-line = <b>{ $label }</b>
amendment-now = <b>{ $label } сейчас:</b> { $value }
amendment-put-back = Вернуть прежнее
amendment-not-last = Эту строку с тех пор исправили ещё раз. Прежние значения — в истории организации.
amendment-difference = <b>{ $label }</b>
    было: { $was }
    станет: { $becomes }
amendment-change = <b>{ $label }</b>
    было: { $was }
    стало: { $becomes }
amendment-waiting = Проверяет организатор
amendment-accepted = Карточка исправлена: { $name }
amendment-done = <b>Карточка исправлена: { $name }.</b>
    { $difference }
amendment-by-organiser = Организатор исправил карточку вашей организации: { $name }
amendment-by-organiser-body = { $difference }

    Если это ошибка, исправьте карточку или напишите организаторам.
amendment-sent = <b>Исправление передано организаторам.</b>
    { $difference }
amendment-same = Так в карточке и написано: исправлять нечего.

amendment-asks = Проверьте исправление карточки: { $name }
amendment-asks-note = Его внёс представитель: { $author }.
amendment-accept = Принять
amendment-refuse = Отказать
amendment-open-card = Карточка организации
amendment-was-accepted = Принято: { $name }, { $at }.
amendment-was-refused = Отклонено: { $name }, { $at }. { $reason }
question-amendment_refusal = <b>Почему исправление не подходит?</b> Ответ получит тот, кто его внёс.
form-name-amendment_refusal = отказ в исправлении
amendment-turned-down = Исправление карточки не принято
amendment-turned-down-body = Причина: { $reason }
    { $difference }
amendment-history = { $at }: исправлена карточка ({ $name }). { $difference }
task-amendment = проверить исправление карточки: { $name }, { $label }
task-amendment-open = Проверить исправление

amendment-none = Такого исправления нет. Карточка организации: /organisation.
amendment-settled = По этому исправлению уже есть решение: { $name }.
amendment-stale = Эта строка карточки с тех пор изменилась. Откажите в исправлении или попросите внести его заново.
amendment-inn-taken = Этот ИНН уже у другой организации кластера: { $name }. Проверьте номер. Если организации объединились, напишите организаторам.
amendment-conflict = Пока вы писали, эту строку исправил другой человек: { $name }. Теперь там: «{ $value }». Если верен ваш вариант, отправьте его ещё раз.

data-organisations = Кого вы представляете
data-amendments = Что вы исправляли в карточках
data-amendment = { $at }. { $difference }
