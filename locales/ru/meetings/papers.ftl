# A meeting's papers: the invitation in Word, and the archive with the materials.

papers = Скачать
papers-invitation = Приглашение
papers-agenda = Повестка дня
papers-in-word = Word, на бланке кластера
papers-word-only = { $paper } в Word
papers-all = Всё одним архивом
papers-all-short = Всё архивом
papers-archive-size = { $paper } и { $count } { $count ->
        [one] файл
        [few] файла
       *[many] файлов
    }, ZIP
papers-will-lack = { $count ->
        [1] Один файл в архив не войдёт: его копии нет на сервере.
        [one] { $count } файл в архив не войдёт: копий нет на сервере.
        [few] { $count } файла в архив не войдут: их копий нет на сервере.
       *[many] { $count } файлов в архив не войдут: их копий нет на сервере.
    }
papers-general = Общие материалы
papers-missing = Не вошло в архив
papers-missing-note = Этих файлов в архиве нет: они не поместились или их копий нет на сервере. Скачайте их по одному из повестки собрания или попросите у секретариата.
papers-too-large = { $has_site ->
        [0] Возьмите
       *[other] Скачайте архив на сайте, на странице собрания, или возьмите
    } приглашение отдельно, а материалы — по одному из повестки.
papers-meeting-cancelled = Собрание отменено, поэтому приглашения на него больше нет.

## The invitation

papers-greeting = Уважаемые коллеги!
papers-moved = Обращаем внимание: собрание перенесено. Ниже указаны действующие дата и время.
papers-body = Орган
papers-online = Участие онлайн
papers-reply = Ответ об участии
papers-reply-open = Просим сообщить в секретариат кластера
papers-reply-by = Просим сообщить до { $day }, { $time }
papers-way-email = Почта: { $email }
papers-way-site = Сайт: { $link }
papers-way-chat = Telegram: { $link }
papers-column-time = Время
papers-column-item = Вопрос
papers-column-speaker = Докладчик
papers-enclosures = { $count ->
        [1] Приложение
       *[other] Приложения
    }
papers-for-item = К вопросу { $number }: { $name }
papers-sent-separately = { $name } — направляется отдельно
papers-regards = С уважением,
papers-secretary = секретарь собрания
papers-secretariat = секретариат кластера
