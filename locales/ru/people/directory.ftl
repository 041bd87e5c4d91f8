# Participant directory.

participants-list = <b>Участники кластера{ $among }</b>
participants-among = {": "}{ $role }
participants-found = <b>«{ $words }»{ $among }: вот кто подходит</b>
participants-near = <b>«{ $words }»{ $among }: точно так никого нет, вот похожие</b>
participants-who-needs-it = <b>Кому может быть нужно то, что вы предлагаете</b>
participants-who-offers-it = <b>Кто предлагает то, что вам нужно</b>
participants-line = <b>{ $name }</b> — { $about }
participants-line-name = <b>{ $name }</b>
participants-line-offers = <b>{ $name }</b> — предлагает: { $about }
participants-line-needs = <b>{ $name }</b> — ищет: { $about }
participants-how-to-search = Нажмите номер или напишите, кого или что ищете: «стерилизация», название, ИНН, город.

participants-not-found = <b>«{ $words }»{ $among }: никого не нашлось.</b> Напишите другое слово или выберите роль в кластере.
participants-no-partners = Пока таких участников нет. Напишите одно слово — например, «стерилизация», — и мы поищем по всем карточкам.
participants-which-role = <b>Участников с какой ролью в кластере показать?</b>
participants-role = { $role }: { $count }
participants-no-role = Роль не указана
participants-no-roles = Роли этих участников пока не указаны.
participants-roles = По ролям
participants-all = Все участники
participants-back = К списку
participants-none = Участников пока нет: ни одна заявка ещё не принята.
participants-none-such = Такого участника нет. Список участников: /participants.
participants-search-gone = Этот поиск забыт. Напишите, кого ищете, ещё раз: /participants.

participants-card = <b>{ $name }</b>
    { $role }, { $vote }
participants-speaker = Представляет: { $name }, { $position }
participants-inn = { $full_name }
    ИНН { $inn }
participants-numbers = { $full_name }
    ИНН { $inn }, ОГРН { $ogrn }
participants-acquaintances = { $count ->
        [0] Знакомств пока нет.
       *[other] Знакомств: { $count }.
    }

participants-who-needs = Кому это нужно
participants-who-offers = Кто это предлагает

# Contact requests.

acquaintance-ask = Попросить связаться
question-introduction = <b>Что добавить к просьбе?</b> Напишите одним сообщением, чем вы можете быть полезны друг другу. Или нажмите «Пропустить»: просьба уйдёт без слов, с карточкой вашей организации.
form-name-introduction = просьба связаться
acquaintance-sent = <b>Просьба передана всем, кто представляет { $organisation }.</b> Ответ придёт сюда.
acquaintance-words = Слова из просьбы: { $words }

acquaintance-request = <b>{ $organisation } просит связаться. Дадите свой контакт?</b>
    Спрашивает { $name }, { $position }.
acquaintance-what-goes = По кнопке «Дать мой контакт» { $name } получит: { $person }, { $position }, { $phone }, { $email }
acquaintance-give = Дать мой контакт
acquaintance-not-now = Не сейчас
acquaintance-given = <b>Контакт передан: { $name }, { $organisation }.</b>
acquaintance-declined = <b>{ $organisation } узнает, что сейчас связаться не получится.</b> Если передумаете, дайте контакт кнопкой ниже.
acquaintance-waits = { $organisation } просит связаться
acquaintance-open = Ответить на просьбу

acquaintance-got = <b>{ $organisation } ждёт вашего звонка или письма.</b>
    { $person }, { $position }
    { $phone }, { $email }
acquaintance-not-now-told = <b>{ $organisation }: сейчас связаться не получится.</b> Попросить снова можно через 30 дней. Если дело срочное, помогут организаторы.
acquaintance-not-heard = <b>Ответа может не быть: { $organisation } сейчас не получает сообщений.</b> Связаться помогут организаторы.

acquaintance-contact = <b>Вам дали контакт:</b> { $person }, { $position }, { $phone }, { $email }
acquaintance-asked-since = Вы просили связаться: { $at }. Ответа пока нет.
acquaintance-not-now-since = Вы просили связаться: { $at }. Сейчас не получится; снова можно через 30 дней после просьбы.
acquaintance-contact-gone = Контакт вам давали, но этот человек больше не представляет организацию. Попросить снова можно через 30 дней после прошлой просьбы: { $at }.
acquaintance-out-of-reach = Эта организация сейчас не получает сообщений. Связаться помогут организаторы.

acquaintance-asked-already = Ваша организация уже просила { $organisation } связаться: { $at }. Снова можно через 30 дней.
acquaintance-made-already = Контакт для { $name } уже дали.
acquaintance-over = Просьба уже не действует: { $organisation } больше не участвует, или тот, кто просил, её больше не представляет.
acquaintance-own = Эту организацию представляете вы сами.
acquaintance-none = Такой просьбы нет, или она не к вашей организации.
