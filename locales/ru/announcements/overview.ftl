# Announcement list and card.

announcements-list = <b>Объявления</b>
    Выберите объявление, чтобы увидеть, кто его получил, или напишите новое.
announcements-none = Объявлений пока нет. Чтобы написать первое, нажмите «Новое объявление».
announcements-row = № { $number } · { $state } · { $start }
announcements-state-composed = черновик
announcements-state-planned = назначено
announcements-state-sent = отправлено
announcements-state-withdrawn = отозвано

announcements-compose = Новое объявление
announcements-open = К объявлению
announcements-back = Все объявления
announcements-show = Показать текст
announcements-refresh = Обновить
announcements-pending-open = Объявление № { $number }

announcements-composed = <b>Объявление № { $number } ещё никому не отправлено.</b> Выберите, кому оно предназначено.
announcements-planned = <b>Объявление № { $number } будет отправлено: { $at }.</b>
announcements-draft = <b>Объявление № { $number } готово к отправке. Проверьте, кто его получит.</b>
announcements-sent = <b>Объявление № { $number } отправлено: { $at }.</b>
announcements-withdrawn = <b>Объявление № { $number } отозвано.</b> Отправлено: { $at }.

announcements-is-planned = Объявление уже назначено к отправке. Чтобы изменить его, сначала нажмите «Не отправлять».
announcements-already-sent = Объявление уже отправлено. Показываем, как обстоят дела сейчас.
announcements-not-sent = Объявление ещё никому не отправлено, отзывать нечего.
announcements-dropped = Этого объявления нет: его удалили. Все объявления — в меню, кнопка «Объявления».
announcements-subject = объявление № { $number } «{ $start }»
announcements-not-got = Это объявление вам не приходило. Чтобы написать организаторам о другом, нажмите в меню «Спросить организаторов».
