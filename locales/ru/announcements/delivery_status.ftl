# Delivery reports.

reports-finished = <b>Рассылка объявления № { $number } завершена.</b>
reports-by-organisation = По организациям
reports-heading = <b>Объявление № { $number }: кто получил</b>
    Число людей по организациям. Кто действует за две организации, посчитан в каждой.
reports-counts = { $name }: доставлено { $sent } из { $people }{ $emails ->
        [0] {""}
       *[other] , из них письмом { $emails }
    }{ $waiting ->
        [0] {""}
       *[other] , отправляется { $waiting }
    }{ $blocked ->
        [0] {""}
       *[other] , вне связи { $blocked }
    }{ $never_started ->
        [0] {""}
       *[other] , ещё не входили { $never_started }
    }{ $failed ->
        [0] {""}
       *[other] , не доставлено { $failed }
    }{ $cancelled ->
        [0] {""}
       *[other] , отменено { $cancelled }
    }{ $maybe_duplicated ->
        [0] {""}
       *[other] , возможно дважды { $maybe_duplicated }
    }{ $acknowledged ->
        [0] {""}
       *[other] , ознакомились { $acknowledged }
    }{ $notified }
reports-noted = {""}, отмечено организатором: { $source }

reports-whom = Кому позвонить
reports-table = Таблица (XLSX)
reports-letter = Текст для письма

reports-holders = <b>Прежний текст остался, убрать его нельзя. Позвоните:</b>
reports-holder = { $name }, { $organisation }: { $phone }
reports-holder-told = { $name }, { $organisation }: { $phone } (сообщение об отзыве дошло)
reports-holder-chat = { $name }: удалите там объявление сами
reports-no-phone = телефона у нас нет
reports-all-holders = У кого остался текст
reports-table-caption = Отчёт о доставке объявления № { $number }: по строке на каждого получателя.
reports-sheet = Объявление { $number }
reports-column-organisation = Организация
reports-column-person = Человек
reports-column-state = Состояние
reports-column-door = Как доставлено
reports-column-when = Когда
reports-column-acknowledged = Ознакомлен
reports-column-told = Как сообщено иначе
reports-column-told-at = Когда сообщено иначе
reports-fate-delivered = доставлено
reports-fate-twice = доставлено, возможно дважды
reports-fate-waiting = отправляется
reports-fate-blocked = вне связи: сообщения не доходят
reports-fate-never-started = входа ещё не было
reports-fate-cancelled = не отправлено: отозвано или остановлено
reports-fate-failed = не доставлено
reports-fate-nobody = не отправлялось: нет представителя или тема отключена

reports-letter-text = <b>Объявление № { $number }: текст для письма</b>

    <pre>{ $text }</pre>
reports-letter-file = { $files ->
        [1] К объявлению приложен файл: вложите его в письмо отдельно.
       *[other] К объявлению приложены файлы ({ $files }): вложите их в письмо отдельно.
    }

# Acknowledgements.

acknowledgements-acknowledge = Ознакомлен
acknowledgements-done = ✓ Ознакомлен: { $day }, { $clock }
acknowledgements-noted = Отмечено: вы прочитали { $subject }. Спасибо.
acknowledgements-noted-before = Вы уже отметили { $subject }.
acknowledgements-owed = Подтвердите, что прочитали { $subject }
acknowledgements-shown = Объявление пришло ещё раз: оно в ваших сообщениях.
acknowledgements-withdrawn = Объявление отозвано: отмечать его не нужно.

acknowledgements-are-asked = Кнопка «Ознакомлен»: есть
acknowledgements-are-not-asked = Кнопка «Ознакомлен»: нет
acknowledgements-count = Ознакомились организаций: { $informed } из { $organisations }{ $noted ->
        [0] {""}
       *[other] , из них со слов: { $noted }
    }.
acknowledgements-who-has-not = Кто не ознакомился

announcement-silent = Объявление № { $number }
acknowledgements-knows = Знают об объявлении
acknowledgements-told = <b>Организатор отметил, что ваша организация знает об объявлении № { $number } ({ $at }): { $source }.</b>
acknowledgements-reminder = Организаторы просят подтвердить, что вы ознакомились с объявлением № { $number } ({ $at }).
acknowledgements-show = Показать объявление
