# Contact requests.

contact-ask = Попросить связаться
question-introduction = <b>Что добавить к просьбе?</b> Напишите, чем вы можете быть полезны друг другу. Без текста просьба уйдёт только с карточкой вашей организации.
form-name-introduction = просьба связаться
contact-sent = <b>Просьба передана всем, кто представляет { $organisation }.</b> Ответ придёт сюда.
contact-text = Слова из просьбы: { $words }

contact-request = { $organisation } просит связаться. Дадите свой контакт?
contact-request-note = Спрашивает { $name }, { $position }.
contact-what-goes = По кнопке «Дать мой контакт» { $name } получит: { $person }, { $position }, { $phone }, { $email }
contact-give = Дать мой контакт
contact-not-now = Не сейчас
contact-given = <b>Контакт передан: { $name }, { $organisation }.</b>
contact-declined = <b>{ $organisation } узнает, что сейчас связаться не получится.</b> Если передумаете, дайте контакт кнопкой ниже.
contact-pending = { $organisation } просит связаться
contact-open = Ответить на просьбу

contact-got = { $organisation } ждёт вашего звонка или письма
contact-got-note = { $person }, { $position }
    { $phone }, { $email }
contact-not-now-notice = { $organisation }: сейчас связаться не получится
contact-not-now-notice-note = Попросить снова можно через 30 дней. Если дело срочное, помогут организаторы.
contact-not-heard = Ответа может не быть: { $organisation } сейчас не получает сообщений
contact-not-heard-note = Связаться помогут организаторы.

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
