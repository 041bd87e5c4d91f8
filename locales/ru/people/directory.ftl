# Participant directory.

directory-list = <b>Участники кластера{ $among }</b>
directory-among = {": "}{ $role }
directory-found = <b>«{ $words }»{ $among }: вот кто подходит</b>
directory-near = <b>«{ $words }»{ $among }: точно так никого нет, вот похожие</b>
directory-who-needs-it = <b>Кому может быть нужно то, что вы предлагаете</b>
directory-who-offers-it = <b>Кто предлагает то, что вам нужно</b>
directory-line = <b>{ $name }</b> — { $about }
directory-line-name = <b>{ $name }</b>
directory-line-offers = <b>{ $name }</b> — предлагает: { $about }
directory-line-needs = <b>{ $name }</b> — ищет: { $about }
directory-how-to-search = Нажмите номер или напишите, кого или что ищете: «стерилизация», название, ИНН, город.

directory-not-found = <b>«{ $words }»{ $among }: никого не нашлось.</b> Напишите другое слово или выберите роль в кластере.
directory-no-partners = Пока таких участников нет. Напишите одно слово — например, «стерилизация», — и мы поищем по всем карточкам.
directory-which-role = <b>Участников с какой ролью в кластере показать?</b>
directory-role = { $role }: { $count }
directory-no-role = Роль не указана
directory-no-roles = Роли этих участников пока не указаны.
directory-roles = По ролям
directory-all = Все участники
directory-back = К списку
directory-none = Участников пока нет: ни одна заявка ещё не принята.
directory-missing = Такого участника нет. Список участников: /participants.
directory-search-gone = Этот поиск забыт. Напишите, кого ищете, ещё раз: /participants.

directory-card = <b>{ $name }</b>
    { $role }, { $vote }
directory-speaker = Представляет: { $name }, { $position }
directory-inn = { $full_name }
    ИНН { $inn }
directory-numbers = { $full_name }
    ИНН { $inn }, ОГРН { $ogrn }
directory-contacts = { $count ->
        [0] Знакомств пока нет.
       *[other] Знакомств: { $count }.
    }

directory-who-needs = Кому это нужно
directory-who-offers = Кто это предлагает

# Contact requests.

contact-ask = Попросить связаться
question-introduction = <b>Что добавить к просьбе?</b> Напишите одним сообщением, чем вы можете быть полезны друг другу. Или нажмите «Пропустить»: просьба уйдёт без слов, с карточкой вашей организации.
form-name-introduction = просьба связаться
contact-sent = <b>Просьба передана всем, кто представляет { $organisation }.</b> Ответ придёт сюда.
contact-text = Слова из просьбы: { $words }

contact-request = <b>{ $organisation } просит связаться. Дадите свой контакт?</b>
    Спрашивает { $name }, { $position }.
contact-what-goes = По кнопке «Дать мой контакт» { $name } получит: { $person }, { $position }, { $phone }, { $email }
contact-give = Дать мой контакт
contact-not-now = Не сейчас
contact-given = <b>Контакт передан: { $name }, { $organisation }.</b>
contact-declined = <b>{ $organisation } узнает, что сейчас связаться не получится.</b> Если передумаете, дайте контакт кнопкой ниже.
contact-pending = { $organisation } просит связаться
contact-open = Ответить на просьбу

contact-got = <b>{ $organisation } ждёт вашего звонка или письма.</b>
    { $person }, { $position }
    { $phone }, { $email }
contact-not-now-notice = <b>{ $organisation }: сейчас связаться не получится.</b> Попросить снова можно через 30 дней. Если дело срочное, помогут организаторы.
contact-not-heard = <b>Ответа может не быть: { $organisation } сейчас не получает сообщений.</b> Связаться помогут организаторы.

contact-contact = <b>Вам дали контакт:</b> { $person }, { $position }, { $phone }, { $email }
contact-asked-since = Вы просили связаться: { $at }. Ответа пока нет.
contact-not-now-since = Вы просили связаться: { $at }. Сейчас не получится; снова можно через 30 дней после просьбы.
contact-contact-gone = Контакт вам давали, но этот человек больше не представляет организацию. Попросить снова можно через 30 дней после прошлой просьбы: { $at }.
contact-out-of-reach = Эта организация сейчас не получает сообщений. Связаться помогут организаторы.

contact-asked-already = Ваша организация уже просила { $organisation } связаться: { $at }. Снова можно через 30 дней.
contact-made-already = Контакт для { $name } уже дали.
contact-over = Просьба уже не действует: { $organisation } больше не участвует, или тот, кто просил, её больше не представляет.
contact-own = Эту организацию представляете вы сами.
contact-none = Такой просьбы нет, или она не к вашей организации.

data-searches = Что вы искали среди участников
data-search = { $looked_at }: { $words }
data-contacts = Просьбы связаться
data-contact-asked = { $asked_at }: { $asking } просит { $asked } связаться. Слова: { $words }
data-contact-answered = { $asked_at }: { $asking } просит { $asked } связаться, вы ответили
data-no-text = нет
