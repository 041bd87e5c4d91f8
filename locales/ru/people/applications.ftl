# Application form.

question-inn = <b>Пришлите ИНН организации или вставьте её реквизиты целиком.</b>
question-requisites = Проверьте, что прочитано
question-ogrn = <b>ОГРН и КПП</b> одним сообщением.
question-ogrnip = <b>ОГРНИП:</b> 15 цифр.
question-kpp = <b>КПП:</b> 9 знаков, рядом с ИНН.
question-full_name = <b>Название с правовой формой.</b> Например: ООО «Ромашка».
question-short_name = <b>Краткое название</b> для списков и протоколов.
question-legal_form = <b>Правовая форма?</b>
question-cluster_role = <b>Роль организации в кластере?</b> Орган власти — наблюдатель, без голоса.
question-specialisation = <b>Что вы делаете и что предлагаете участникам?</b>
question-offers = <b>Что вы предлагаете</b> другим участникам?
question-needs = <b>Что вам нужно от других участников?</b> Например: стерильная упаковка, клиническая база.
question-address = <b>Адрес организации</b>
question-name = <b>Ваши фамилия, имя, отчество и должность</b>
question-own_name = <b>Ваши фамилия, имя и отчество</b>
question-position = <b>Ваша должность</b>
question-phone = <b>Рабочий телефон</b>
question-email = <b>Рабочая почта</b>
question-basis = <b>Вы действуете как руководитель или по доверенности?</b>
question-proxy_number = <b>Доверенность:</b> номер, дата и срок. Например: № 3/16 от 05.07.2016 до 31.12.2030. Нет номера — напишите «б/н».
question-proxy_date = <b>Дата выдачи доверенности.</b> Например: 05.07.2016.
question-proxy_until = <b>По какой день действует доверенность?</b> Если срок не указан — год со дня выдачи.
question-scan = <b>Скан или фото доверенности:</b> PDF, JPG или PNG до 20 МБ.

requisites-yes = Всё верно
requisites-which-inn = В тексте несколько ИНН. Какой — вашей организации?
requisites-no-inn = Остальное прочитано, не хватает ИНН.
offer-head = В реквизитах: { $head }.
offer-of-head = Руководитель
offer-me = Это я
offer-known-email = Почта из реквизитов
offer-head-needs-none = Я руководитель

label-inn = ИНН
label-ogrn = ОГРН
label-kpp = КПП
label-full_name = Полное название
label-short_name = Краткое название
label-legal_form = Правовая форма
label-cluster_role = Роль в кластере
label-specialisation = Специализация
label-offers = Предложения
label-needs = Потребности
label-address = Адрес
label-name = ФИО
label-position = Должность
label-phone = Телефон
label-email = Почта
label-basis = Полномочия
label-proxy_number = Номер доверенности
label-proxy_date = Дата доверенности
label-proxy_until = Действует по
label-scan = Скан доверенности

application-known = Организация с ИНН { $inn } уже в кластере. Вы можете стать её представителем
application-known-body = Заявку рассмотрит её основной представитель. Если вы его не знаете или это вы, но вход потерян, нажмите «Представитель нам неизвестен»: решат организаторы.
application-namesake = В кластере уже есть { $name }. Это ваша организация?
application-namesake-details = Если да, заявку с вашими контактами получит её основной представитель. Если нет, заявку рассмотрят организаторы.
application-namesake-other = У нас другая организация
application-claim = Представитель нам неизвестен
application-another = Добавить организацию
application-you-act = <b>Ваша организация уже участник кластера.</b> Новая заявка не нужна.
application-join = Стать представителем
application-other-inn = Указать другой ИНН

application-draft-pending = Черновик не отправлен: { $form }
application-draft-pending-body = Продолжите с того же места или удалите его.
application-too-many = За сутки можно отправить не больше { $limit } { $limit ->
        [one] заявки
       *[other] заявок
    }. Отправьте эту завтра: черновик сохранён.
application-already-pending = Вторую заявку отправить нельзя: ваша первая ещё на проверке. Дождитесь решения; состояние заявки смотрите в /organisation.
application-already-acts = Заявитель уже представляет эту организацию, ещё одна заявка не нужна. Карточка организации: /organisation.
application-cannot-join = Эта организация сейчас не участвует в кластере, поэтому стать её представителем нельзя. Обратитесь к организаторам кластера.
form-proxy-number = В номере доверенности нет цифр. Напишите номер, дату и срок, а если номера нет, «б/н» вместо него.
form-proxy-date-future = Дата доверенности ({ $date }) ещё не наступила. Проверьте её в документе и отправьте ещё раз.
form-proxy-too-old = Проверьте дату доверенности ({ $date }): принимаются доверенности, выданные с 1990 года.
form-proxy-before-date = Срок доверенности ({ $date }) раньше даты её выдачи ({ $given }). Проверьте обе даты: к предыдущему вопросу ведёт «Назад».
form-proxy-expired = Срок доверенности ({ $date }) истёк. Оформите новую и укажите её номер, дату и срок: к предыдущим вопросам ведёт «Назад».

form-name-application = заявка организации
form-send-application = Отправить заявку
form-name-joining = заявка представителя
form-send-joining = Отправить заявку

# Application status, replies and withdrawal.

application-sent = <b>{ $kind ->
        [joining] Заявка представителя
       *[organisation] Заявка
    } отправлена на проверку: { $name }.</b> Ответим в течение двух рабочих дней. Заявка № { NUMBER($number, useGrouping: 0) }.
application-mine = Заявка № { NUMBER($number, useGrouping: 0) }: { $status }
application-subject-inn = ИНН { $inn }
application-nobody-decides = <b>Решить по ней сейчас некому.</b> По своей заявке организатор решать не может, а других организаторов нет. Назначьте ещё одного: /organisers.
application-reason = Причина
application-question = Вопрос к вам
application-reply = Ваш ответ
application-replied = <b>Ваш ответ передан тем, кто рассматривает заявку.</b> О решении вам придёт сообщение. До него ответ можно дополнить.

application-open = Карточка заявки
application-correct = Исправить
application-give-reply = Ответить
application-add-to-reply = Дополнить ответ
application-withdraw = Отозвать заявку
application-withdraw-sure = Отозвать заявку № { NUMBER($number, useGrouping: 0) }? Её больше не будут рассматривать. Подать новую можно в любое время.
application-withdraw-yes = Да, отозвать
application-withdraw-correct = Отозвать и исправить
application-withdrawn-to-correct = <b>Заявка № { NUMBER($number, useGrouping: 0) } отозвана, ответы сохранены.</b> Исправьте их и отправьте заявку снова: до этого её не рассматривают.
application-new = Новая заявка

application-status-sent = на проверке
application-status-asked = ждёт ответа заявителя
application-status-returned = возвращена на доработку
application-status-accepted = принята
application-status-refused = отклонена
application-status-withdrawn = отозвана

application-none = Такой заявки нет, или она вам не видна. Откройте меню и выберите нужное: /menu.
application-not-returned = Исправить можно заявку, которая возвращена или отозвана. Показываем, что с вашей сейчас.
application-correct-tomorrow = За сутки можно отправить не больше { $limit } { $limit ->
        [one] заявки
       *[other] заявок
    }. Эта остаётся на проверке; исправить её можно завтра.
application-nothing-asked = Вопроса, который ждёт ответа, сейчас нет. Показываем, что с заявкой сейчас.

question-reply = <b>Ваш ответ организатору.</b> Можно приложить скан: PDF или фото.
form-name-reply = ответ организатору
question-reply_supplement = <b>Чем дополнить ответ?</b>
form-name-reply_supplement = дополнение к ответу по заявке

task-reply = ответить на вопрос по заявке № { NUMBER($number, useGrouping: 0) }
task-correct = исправить и отправить снова заявку № { NUMBER($number, useGrouping: 0) }

application-is-yours = По вашей заявке решает другой человек. Дождитесь ответа; состояние заявки смотрите в /organisation.
application-for-others = По этой заявке решаете не вы: кто решает, сказано в её карточке.
applications-pending = Заявки, которые ждут ответа или исправлений от заявителя
applications-pending-about = Заявка № { $number }, { $state ->
        [asked] задан вопрос
       *[other] возвращена на исправление
    }
data-applications = Ваши заявки
question-organisation_name = <b>Название организации или группы</b>
question-optional_inn = <b>ИНН</b>, если есть
question-plain_name = <b>Ваши имя и фамилия</b>
question-international_phone = <b>Телефон</b> с плюсом и кодом страны
question-has_proxy = <b>Вы действуете по доверенности?</b>
basis-plain-head = Нет, как глава или лично
basis-plain-proxy = Да
basis-plain-contact = Я только контактное лицо
form-name-short_application = заявка организации
form-send-short_application = Отправить заявку
form-name-short_invited = анкета представителя
form-send-short_invited = Отправить
application-without-inn = Нет ИНН? Попросите организаторов добавить вас.
application-needs-inn = Этот кластер принимает заявки только с ИНН. Если его нет, напишите организаторам название организации и свою почту: они могут добавить и пригласить вас сами.
application-kind-organisation = Новая организация
application-kind-joining = Новый представитель организации
application-state = Состояние
application-sent-at = Отправлена
