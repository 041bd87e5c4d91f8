# The application form.

menu-apply = Подать заявку
menu-own-application = Моя заявка
form-name-application = заявка
form-send-application = Отправить заявку
question-applicant_organisation = <b>Как называется организация?</b>

    Например: ООО «Ромашка»
field-applicant_organisation = <b>Название организации</b>

    Сюда можно вставить реквизиты целиком.
question-applicant_full_name = <b>Полное название</b>
question-applicant_inn = <b>Какой ИНН у организации?</b>

    Можно вставить реквизиты целиком: тогда вопросов будет меньше.
field-applicant_inn = <b>ИНН организации</b>

    Оставьте поле пустым, если вставите реквизиты ниже.
question-applicant_ogrn = <b>ОГРН</b>
question-applicant_kpp = <b>КПП</b>
question-applicant_address = <b>Адрес организации</b>
question-applicant_role = <b>Какая у неё роль в кластере?</b>
question-applicant_specialisation = <b>Чем занимается организация?</b>
question-applicant_name = <b>Как вас зовут и кем вы работаете?</b>

    Например: Иванова Анна Петровна, директор
field-applicant_name = <b>Ваши фамилия, имя и отчество</b>
question-applicant_position = <b>Ваша должность</b>
question-applicant_phone = <b>По какому телефону вам звонить?</b>

    Лучше рабочий. Другие организации его не увидят.
question-applicant_email = <b>Ваша почта — для организаторов</b>
label-applicant_email = Почта
label-applicant_organisation = Название
label-applicant_full_name = Полное название
label-applicant_inn = ИНН
label-applicant_ogrn = ОГРН
label-applicant_kpp = КПП
label-applicant_address = Адрес
label-applicant_role = Роль
label-applicant_specialisation = Специализация
label-applicant_name = Имя
label-applicant_position = Должность
label-applicant_phone = Телефон
application-head = В реквизитах: { $head }
application-me = Это я
application-inn-absent = Здесь нет ИНН. Пришлите 10 или 12 цифр или реквизиты целиком. Если ИНН у организации нет, отмените заявку и напишите организаторам: они добавят вас сами.
application-name-first = Напишите сначала имя, а после запятой — должность.
application-full-name-kept = Присланное записано как «Полное название».
application-full-name-later = Полное название смогут добавить организаторы, когда примут заявку.
application-several-inns = В реквизитах несколько ИНН. Пришлите тот, который принадлежит вашей организации.
application-inn-wrong = В ИНН { $number } ошибка: не сходится контрольное число или количество цифр. Сверьте его с документом и исправьте номер.
application-not-read = В этом тексте не нашлось ни названия, ни верного ИНН. Напишите только название, например: ООО «Ромашка»
application-review = Отправить заявку?
application-edit-company = Название
application-edit-name = Имя
application-waits = Заявка отправлена
application-waits-body = О решении вам придёт сообщение.
application-add-email = Добавить почту

# The card.

application-number = Заявка № { $number }
application-title = Заявка № { $number }: { $name }
application-dated = Заявка № { $number } от { $day }
application-of = { $name } · заявка № { $number }
application-sent-on = подана { $at }
application-applicant = Заявитель
application-reason = Почему заявка отклонена
application-status-pending = Ждёт решения
application-status-accepted = Принята
application-status-refused = Отклонена
application-status-withdrawn = Отозвана
application-open = Моя заявка
application-edit = Исправить заявку
application-withdraw = Отозвать заявку
application-organisation = Открыть карточку
application-none = Такой заявки нет, или она вам не видна.
application-is-accepted = Эта заявка уже принята.
application-is-refused = Эта заявка уже отклонена.
application-is-withdrawn = Эта заявка отозвана.

# The decision.

menu-applications = Заявки
applications-pending = Заявки ждут решения
applications-none = Новых заявок нет
applicants-invite = Пригласить подать заявку
applicants-invite-toast = Перешлите это приглашение
applicants-invite-copy = Скопируйте это приглашение и разошлите его.
applicants-invitation = { $cluster } приглашает участников
applicants-invitation-body = Чтобы вступить, подайте заявку{ $needs_inn ->
        [True] : понадобится ИНН
       *[False] {""}
    }.
applicants-invitation-website = Без Telegram: { $link }
application-notice = { $name } хочет вступить в кластер
application-decide = Принять заявку?
application-prompt = <b>Принять?</b> { $effect }
application-effect = Организация сразу получит право голоса, а заявитель станет её основным представителем.
application-authority = <b>Наблюдателем или с правом голоса?</b>
application-may-vote = <b>Сможет ли заявитель голосовать за эту организацию?</b> Представитель голосует, контактное лицо — нет.
application-joined = { $name } теперь в кластере
application-person-joined = { $name }: добавлен человек
application-receipt = <b>✓ Заявка принята{ $status ->
        [votes] , с правом голоса
        [contact] , заявитель — контактное лицо
       *[other] , без права голоса
    }</b>
application-toast = Заявка принята
task-application = { $name } хочет вступить в кластер
task-application-button = Рассмотреть
task-application-sent = Заявка от { $day }
application-match = <b>Эта организация уже есть: { $name }</b>{ $inn ->
        [none] , без ИНН
       *[other] , ИНН { $inn }
    }.
application-match-votes = У организации останется один голос.
application-match-observes = Организация останется наблюдателем.
application-match-former = Организация выбыла из кластера и вернётся в него с правом голоса.
application-match-former-authority = Этот орган власти выбыл из кластера. Он вернётся с правом голоса, если не нажать «Вернуть наблюдателем».
application-match-main = { $is_asked ->
        [True] Если принять заявителя представителем, он станет основным.
       *[False] Заявитель станет её основным представителем.
    }
application-accept = Принять
application-accept-existing = Принять в эту организацию
application-accept-observer = Принять наблюдателем
application-accept-voter = Принять с правом голоса
application-accept-representative = Принять представителем
application-accept-contact = Принять контактным лицом
application-return-observer = Вернуть наблюдателем
application-accept-as = Принять как…
application-accept-how = Как принять заявку?
application-as-observer = Наблюдателем, без голоса
application-as-other-voter = Это другая: с голосом
application-as-other-observer = Это другая: наблюдателем
application-as-person = Представителем участника
application-refuse = Отклонить
application-write = Написать заявителю
application-changed = Заявитель исправил заявку. Прочитайте её и решите заново.
application-match-changed = Список организаций изменился. Прочитайте заявку и решите заново.

form-name-application_participant = представитель участника
form-send-application_participant = Принять
question-applicant_participant = <b>Какую организацию представляет заявитель?</b>
label-applicant_participant = Организация
application-list-sure = { $name }: принять в организацию { $organisation }?
application-as-listed = Этот человек уже в списке
application-person-namesake = ⚠️ <b>В списке уже есть { $name } ({ $organisation }).</b> Если это и есть заявитель, нажмите в заявке «Этот человек уже в списке», иначе записей станет две.
question-applicant_listed = <b>Кто из списка подал эту заявку?</b>
label-applicant_listed = Человек из списка
application-listed-place = К заявителю перейдёт место, которое занимает { $name }.
application-listed-signed-in = ⚠️ { $name } уже пользуется другой учётной записью, и она потеряет это место. Убедитесь, что это один и тот же человек.
application-listed-other-email = ⚠️ В карточке указана почта { $listed }, а в заявке — { $given }. В карточке останется прежняя; там её можно исправить.
form-name-application_refusal = отказ по заявке
form-send-application_refusal = Отклонить заявку
application-refuse-sure = Отклонить заявку?
question-application_refusal = <b>Причина отказа</b>

    Заявитель прочитает её и сможет исправить заявку.
form-name-application_message = сообщение заявителю
form-send-application_message = Отправить

# Notices.

application-accepted-voter = { $name } — участник кластера с правом голоса.
application-accepted-observer = { $name } участвует в кластере как наблюдатель.
application-accepted = Заявка принята. Добро пожаловать!
application-describe = Рассказать об организации
application-colleague-listed = У организации { $organisation } { $role ->
        [contact] новое контактное лицо
       *[other] новый представитель
    } — { $name }
application-colleague-listed-body = Организаторы приняли заявку этого человека. Если это ошибка, напишите им.
application-refused = Заявка на вступление отклонена
application-refused-body = Причина: { $reason }

    Заявку можно исправить и подать снова.
