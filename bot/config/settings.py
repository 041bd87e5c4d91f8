"""The operator's settings, read and validated once at start-up."""

from __future__ import annotations

import os
from collections.abc import Mapping
from datetime import date, timedelta
from pathlib import Path
from typing import Any, Literal, Self
from urllib.parse import urlsplit
from zoneinfo import ZoneInfo

from pydantic import (
    Field,
    SecretStr,
    ValidationError,
    ValidationInfo,
    field_validator,
    model_validator,
)
from pydantic_core import ErrorDetails
from pydantic_settings import (
    BaseSettings,
    DotEnvSettingsSource,
    EnvSettingsSource,
    PydanticBaseSettingsSource,
    SettingsConfigDict,
)

from bot.config import validators
from bot.config.env_file import check_env_file, read_filled_values, resolve_secret_files
from bot.config.errors import SettingsError, program_name
from bot.lib.address import EMAIL, TELEGRAM
from bot.lib.pace import Pace
from bot.lib.vocabulary.organisations import DEFAULT_CLUSTER_NAME

MESSAGE_BY_ERROR_TYPE = {
    "int_parsing": "this is not a whole number",
    "greater_than_equal": "the number is too small",
    "less_than_equal": "the number is too large",
    "string_too_long": "the text is too long",
    "literal_error": "unknown value",
}

POSTGRES_SCHEMA = "veche_default"
SANDBOX_DIR = "sandbox"
EMPTY_SANDBOX_DIR = "sandbox-empty"
DEMO_LANGUAGE_FILE = "language"
SANDBOX_MAIL_PACE = Pace(100_000, timedelta(days=1))
"""No provider limits the emails of the sandbox."""
EMAIL_SETTINGS_HINT = "allowed: MAIL_URL, MAIL_FROM and PUBLIC_URL together, or none of them"
_RESET_IN_SANDBOX = (
    "bot_token",
    "database_url",
    "webhook_url",
    "webhook_secret",
    "proxy_url",
    "mail_url",
    "mail_from",
    "mailbox_url",
    "cluster_created",
    "operator_contact",
    "heartbeat_url",
)
"""The settings that would connect the sandbox to a real cluster."""


class Settings(BaseSettings):
    """One field per environment variable; descriptions are quoted in error messages.

    A field's docstring has an English and a Russian line, from which `make docs` writes
    `.env.example` and the settings reference.

    The environment overrides `.env`. An empty value counts as absent in both, because Compose
    passes on the empty lines of a copied example.
    """

    model_config = SettingsConfigDict(
        frozen=True,
        extra="ignore",
        hide_input_in_errors=True,
        env_file_encoding="utf-8-sig",
        env_ignore_empty=True,
    )

    bot_token: validators.BotToken = Field(
        SecretStr(""), description="a token from BotFather: digits, a colon and letters"
    )
    """The token from @BotFather. Without it and MAIL_URL, the sandbox starts.
    Токен от @BotFather. Если нет ни его, ни MAIL_URL, запускается песочница."""
    telegram_api_url: validators.ApiUrl = Field(
        "https://api.telegram.org", description="an address that starts with https:// or http://"
    )
    """The address of the Bot API. Your own server must serve /file/; --local is not supported.
    Адрес Bot API. Собственный сервер должен отдавать /file/; режим --local не поддерживается."""
    proxy_url: validators.ProxyUrl = Field(
        SecretStr(""),
        description="http://, https://, socks5:// or socks5h:// with host and port, or nothing",
    )
    """A proxy for Telegram only: socks5://host:port or http://host:port.
    Прокси только для Telegram: socks5://хост:порт или http://хост:порт."""
    data_dir: validators.Folder = Field(Path("data"), description="a writable folder")
    """The folder for the database, files and backups.
    Папка для базы, файлов и резервных копий."""
    database_url: validators.DatabaseUrl = Field(
        SecretStr(""),
        description="sqlite:///path/to/file, postgresql://user:password@host/database, or nothing",
    )
    """sqlite:///path, or postgresql://… with the extra veche[postgres]. Empty: DATA_DIR/veche.db.
    sqlite:///путь или postgresql://… с дополнением veche[postgres]. Пусто: DATA_DIR/veche.db."""
    cluster_created: date | None = Field(None, description="a date such as 2027-01-31, or nothing")
    """The bot writes it. While it is set, a lost database is never replaced with an empty one.
    Эту дату пишет сам бот. Пока она задана, он не создаст пустую базу вместо пропавшей."""
    secret_key: validators.SecretKey = Field(
        SecretStr(""), description='32 or more characters, such as from "openssl rand -hex 32"'
    )
    """The signing key, required with PostgreSQL: openssl rand -hex 32.
    Ключ подписей, обязателен с PostgreSQL: openssl rand -hex 32."""
    # It stays because links and sessions are signed with the keys that it selects.
    secret_key_salt: str = Field("default", max_length=40, description="up to 40 characters")
    """Mixed into SECRET_KEY. Leave it as it is: emailed links and sessions depend on it.
    Добавка к SECRET_KEY. Не меняйте: от неё зависят ссылки в письмах и сеансы на сайте."""
    organisers: validators.AddressList = Field(
        (), description="comma-separated Telegram user ids and email addresses, or nothing"
    )
    """Telegram ids and emails of the first organisers, separated by commas.
    Номера учётных записей Telegram и адреса почты первых организаторов, через запятую."""
    operator_contact: validators.AddressList = Field(
        (), description="comma-separated Telegram user ids and email addresses, or nothing"
    )
    """Who is told of problems: emails and Telegram ids, separated by commas. Press Start first.
    Кому сообщать о неполадках: почта и номера в Telegram через запятую. Сначала нажмите «Старт»."""
    heartbeat_url: validators.HeartbeatUrl = Field(
        SecretStr(""), description="the https:// or http:// address from your monitor, or nothing"
    )
    """An outside monitor's address, fetched every minute while the bot is ready. Keep it secret.
    Адрес внешней службы наблюдения: бот запрашивает его раз в минуту, пока исправен. Это секрет."""
    plugins: validators.PluginList = Field(
        ("all",), description="all, none, or comma-separated names of plug-ins"
    )
    """The plug-ins to load: all, none, or their names separated by commas.
    Какие модули загружать: all (все), none (никаких) или их имена через запятую."""
    cluster_name: str = Field(
        DEFAULT_CLUSTER_NAME, max_length=100, description="up to 100 characters"
    )
    """The cluster's initial name. Once an organiser has signed in, it is changed in /settings.
    Начальное название кластера. После первого входа организатора его меняют в /settings."""
    time_zone: validators.TimeZone = Field(
        ZoneInfo("Asia/Novosibirsk"), description="a name of the tz database such as Europe/Moscow"
    )
    """The initial time zone. Changing it here later moves nothing.
    Начальный часовой пояс, например Europe/Moscow. Поздняя правка здесь ничего не сдвигает."""
    country: validators.Country = Field(
        "RU", description="a two-letter ISO 3166 code such as RU or KZ"
    )
    """The initial country, for holidays. If unset, the set-up form proposes the time zone's.
    Начальная страна для праздников: RU, KZ… Не задана: при настройке предложим страну пояса."""
    default_language: Literal["ru", "en"] = Field("ru", description="ru or en")
    """The initial common language. If unset, the set-up form proposes the first organiser's.
    Начальный общий язык: ru или en. Не задан: при настройке предложим язык организатора."""
    operator_name: str = Field("", max_length=300, description="up to 300 characters")
    """The operator of personal data, until one is stored. Empty: the first organiser is asked.
    Оператор персональных данных, пока он не сохранён в базе. Пусто: укажет первый организатор."""
    operator_address: str = Field("", max_length=300, description="up to 300 characters")
    """The operator's postal address, on the same terms.
    Почтовый адрес оператора, на тех же условиях."""
    public_url: validators.PublicUrl = Field(
        "", description="the https:// address of the members' pages, without a path, or nothing"
    )
    """The https address of the website. Empty: no website.
    Адрес сайта: https://домен. Пусто: сайта нет."""
    mail_url: validators.SmtpUrl = Field(
        SecretStr(""), description="smtps://user:password@host:465 or smtp://host:587, or nothing"
    )
    """The SMTP server: smtps://user:password@host:465. Needs MAIL_FROM and PUBLIC_URL.
    Сервер SMTP: smtps://имя:пароль@хост:465. Нужны также MAIL_FROM и PUBLIC_URL."""
    mail_from: validators.FromAddress = Field(
        "", description='an email address, also as "Name <address>", or nothing'
    )
    """The sender of emails: Name <address>.
    Отправитель писем: Название <адрес>."""
    mail_pace: validators.MailPace = Field(
        Pace(60, timedelta(minutes=1)),
        description="a number and a period, such as 60/min, 50/15min, 100/hour or 500/day",
    )
    """How many emails your provider lets the mailbox send: 60/min, 50/15min, 500/day.
    Сколько писем провайдер разрешает отправлять из ящика: 60/min, 50/15min, 500/day."""
    mailbox_url: validators.ImapUrl = Field(
        SecretStr(""),
        description="imaps://user:password@host:993 or imap://user:password@host:143, or nothing",
    )
    """The sender's mailbox, for replies and bounces: imaps://user:password@host:993.
    Ящик отправителя, куда приходят ответы и возвраты: imaps://имя:пароль@хост:993."""
    mailbox_authserv_id: str = Field(
        "", pattern=r"^[\w.-]*$", description="a server name such as mx.google.com, or nothing"
    )
    """Your mail server's name in Authentication-Results. Empty: no sender is verified.
    Имя вашего сервера в Authentication-Results. Пусто: отправители не подтверждаются."""
    webhook_url: validators.WebhookUrl = Field(
        "", description="a public https:// address on port 443, 80, 88 or 8443, or nothing"
    )
    """The https address to which Telegram sends updates. Empty: long polling.
    Адрес https, на который Telegram шлёт обновления. Пусто: бот запрашивает их сам."""
    webhook_secret: validators.WebhookSecret = Field(
        SecretStr(""), description="16 to 256 of A-Z a-z 0-9 _ -, or nothing"
    )
    """The webhook's secret. Empty: the bot makes one.
    Секрет вебхука. Пусто: бот создаст его сам."""
    http_host: str = Field("127.0.0.1", description="an address of this computer")
    """The address that the web server listens on: website, webhook, health, sandbox.
    Адрес, который слушает веб-сервер: сайт, вебхук, проверки состояния, песочница."""
    http_port: int = Field(8080, ge=1, le=65535, description="a whole number from 1 to 65535")
    """The port of the web server. If it is not set, PORT from the environment is used.
    Порт веб-сервера. Если не задан, берётся PORT из окружения."""
    messages_per_second: int = Field(
        28, ge=1, le=10_000, description="a whole number from 1 to 10000"
    )
    """New Telegram messages per second, across all chats.
    Сколько новых сообщений в секунду отправлять во все чаты Telegram вместе."""
    log_level: validators.LogLevel = Field("INFO", description="DEBUG, INFO, WARNING or ERROR")
    """How much is logged.
    Подробность журнала работы: DEBUG, INFO, WARNING или ERROR."""
    log_format: Literal["console", "json"] = Field("console", description="console or json")
    """The format of the log.
    Формат журнала работы: console или json."""
    veche_env: Literal["production", "test"] = Field("production", description="production or test")
    """The value test enables TEST_CLOCK_FILE and FAIL_POINT.
    Значение test включает TEST_CLOCK_FILE и FAIL_POINT."""
    test_clock_file: Path | None = Field(None, description="the path of a file, or nothing")
    """For tests only: a file with the current time.
    Только для тестов: файл с текущим временем."""
    fail_point: str = Field("", description="a name from `check --fail-points`, or nothing")
    """For tests only: where to simulate a crash.
    Только для тестов: где имитировать падение."""

    @field_validator("*", mode="before")
    @classmethod
    def _empty_means_default(cls, value: object, field: ValidationInfo) -> object:
        if not isinstance(value, str):
            return value
        return value.strip() or cls.model_fields[str(field.field_name)].default

    @model_validator(mode="after")
    def _check_test_only_settings(self) -> Self:
        for name in ("test_clock_file", "fail_point"):
            if getattr(self, name) and self.veche_env != "test":
                raise ValueError(f"{name.upper()}: for tests only; allowed: with VECHE_ENV=test")
        return self

    @model_validator(mode="after")
    def _check_email_settings(self) -> Self:
        """Require a server, a sender and a website together, since emails link to its pages."""
        is_set_by_name = {
            "MAIL_URL": bool(self.mail_url.get_secret_value()),
            "MAIL_FROM": bool(self.mail_from),
            "PUBLIC_URL": bool(self.public_url),
        }
        missing = [name for name, is_set in is_set_by_name.items() if not is_set]
        if missing and (is_set_by_name["MAIL_URL"] or is_set_by_name["MAIL_FROM"]):
            raise ValueError(f"{missing[0]}: it is empty but required; {EMAIL_SETTINGS_HINT}")
        if self.has_mailbox and missing:
            raise ValueError("MAILBOX_URL: outgoing email is not set up; allowed: with MAIL_URL")
        return self

    @classmethod
    def settings_customise_sources(
        cls,
        settings_cls: type[BaseSettings],
        *args: PydanticBaseSettingsSource,
        **sources: PydanticBaseSettingsSource,
    ) -> tuple[PydanticBaseSettingsSource, ...]:
        """Take `.env` literally, fall back on PORT, and read secrets from `<NAME>_FILE`."""
        default_sources = super().settings_customise_sources(settings_cls, *args, **sources)
        for source in default_sources:
            if isinstance(source, DotEnvSettingsSource) and isinstance(source.env_file, Path):
                host_port = {"http_port": os.environ.get("PORT", "")}
                source.env_vars = host_port | read_filled_values(source.env_file)
            if isinstance(source, EnvSettingsSource):
                source.env_vars = resolve_secret_files(
                    source.env_vars, secrets=secret_field_names()
                )
        return default_sources

    @classmethod
    def from_values(cls, values: Mapping[str, object]) -> Self:
        """Validate `values`, ignoring the environment; raise SettingsError as `read_settings`."""
        fields: dict[str, Any] = {
            name: values.get(name, field.default) for name, field in cls.model_fields.items()
        }
        try:
            return cls(**fields)
        except ValidationError as error:
            raise _settings_error(error) from None

    def check_secret_key(self) -> None:
        """Raise SettingsError if PostgreSQL is used without the key that its processes share."""
        if self.uses_postgres and not self.secret_key.get_secret_value():
            allowed = Settings.model_fields["secret_key"].description
            raise SettingsError(f"SECRET_KEY: it is required with PostgreSQL; allowed: {allowed}")

    @property
    def own_url(self) -> str:
        """The address that the web server listens on."""
        host = self.http_host.strip("[]")
        if ":" in host:  # an IPv6 address
            host = f"[{host}]"
        return f"http://{host}:{self.http_port}"

    @property
    def uses_postgres(self) -> bool:
        return self.database_url.get_secret_value().startswith(validators.POSTGRES_SCHEMES)

    @property
    def has_database(self) -> bool:
        return self.uses_postgres or self.database_path.exists()

    @property
    def database_path(self) -> Path:
        """The SQLite file named by DATABASE_URL, or `veche.db` in the data folder."""
        path = self.database_url.get_secret_value().removeprefix("sqlite:///")
        if path and not self.uses_postgres:
            return Path(path)
        return self.data_dir / "veche.db"

    @property
    def backups_dir(self) -> Path:
        """The folder of the archives and the erasure log.

        Together with the settings, it is a complete copy of the cluster.
        """
        return self.data_dir / "backups"

    @property
    def webhook_path(self) -> str:
        return urlsplit(self.webhook_url).path or "/"

    @property
    def has_bot_token(self) -> bool:
        return bool(self.bot_token.get_secret_value())

    @property
    def has_channel(self) -> bool:
        """Whether the bot can reach anybody, by Telegram or by email."""
        return self.has_bot_token or self.has_email

    @property
    def has_email(self) -> bool:
        """Whether outgoing email, and with it sign-in by email, is configured."""
        return bool(self.mail_url.get_secret_value())

    @property
    def has_mailbox(self) -> bool:
        """Whether an IMAP mailbox is configured for reading replies."""
        return bool(self.mailbox_url.get_secret_value())

    @property
    def channels(self) -> tuple[str, ...]:
        """The enabled channels. Telegram is left out only if there is email and no bot token."""
        if not self.has_email:
            return (TELEGRAM,)
        if not self.has_bot_token:
            return (EMAIL,)
        return (TELEGRAM, EMAIL)


def read_settings(env_file: Path = Path(".env")) -> Settings:
    """Read the environment and `.env`; raise SettingsError with a line per invalid value."""
    check_env_file(env_file, allowed_names=allowed_env_names(), secrets=secret_field_names())
    try:
        return Settings(_env_file=env_file)
    except ValidationError as error:
        raise _settings_error(error) from None


def describe_missing_channel(settings: Settings) -> str:
    """Return what to tell the operator if neither Telegram nor email is set up; otherwise ""."""
    if settings.has_channel:
        return ""
    env_file = Path(".env").absolute()
    if env_file.exists():
        return "BOT_TOKEN: it is empty, and so is MAIL_URL; allowed: either or both; run `init`"
    return (
        f"there is no {env_file}, and BOT_TOKEN and MAIL_URL are empty: run this in the folder "
        "with the cluster's .env, or set up a cluster with `init`"
    )


def check_sandbox_fallback_allowed(settings: Settings) -> None:
    """Raise SettingsError if a container, PUBLIC_URL or a database suggests a real deployment.

    Called when no channel is configured, so that a lost token does not silently start the demo.
    """
    if start_command := os.environ.get("VECHE_START_COMMAND"):
        raise SettingsError(
            "BOT_TOKEN and MAIL_URL are empty: put the token from @BotFather into .env beside "
            f'compose.yml, as in .env.example, and type "{start_command}"; '
            'the demo is "docker compose up demo"'
        )
    if not validators.is_loopback(settings.http_host):  # as in the image
        raise SettingsError("BOT_TOKEN and MAIL_URL are empty: set either, or run `init`")
    if settings.public_url:
        raise SettingsError(
            "MAIL_URL: it is empty, and so is BOT_TOKEN: nobody could log in to the pages; "
            "allowed: MAIL_URL with MAIL_FROM, or the token"
        )
    if settings.has_database:
        database = "DATABASE_URL" if settings.uses_postgres else settings.database_path
        raise SettingsError(
            f"BOT_TOKEN: it is empty, and {database} holds real data; "
            f'allowed: the token, or start the demo with "{program_name()} sandbox"'
        )


def sandbox_settings(
    settings: Settings, *, port: int | None = None, empty: bool = False
) -> Settings:
    """Return a copy isolated from real data: its own folder, no Telegram, proxy or email.

    The `empty` sandbox has another folder than the demo, so that neither opens the other's data.

    Raises:
        SettingsError: If HTTP_HOST is not a loopback address, since the sandbox has no sign-in.
    """
    if not validators.is_loopback(settings.http_host):
        raise SettingsError(
            "HTTP_HOST: the sandbox has no login and opens on this computer only; "
            "allowed: 127.0.0.1, ::1 or localhost, or set up a cluster with `init`"
        )
    http_port = port or settings.http_port
    folder = EMPTY_SANDBOX_DIR if empty else SANDBOX_DIR
    overrides = {
        "data_dir": settings.data_dir / folder,
        "http_port": http_port,
        "public_url": f"http://localhost:{http_port}",
        "mail_pace": SANDBOX_MAIL_PACE,
    }
    defaults = {name: Settings.model_fields[name].default for name in _RESET_IN_SANDBOX}
    return settings.model_copy(update=defaults | overrides)


def demo_settings(sandbox: Settings, language: str | None = None) -> Settings:
    """Narrow `sandbox_settings` to the demo in one language, by default the one opened last."""
    last_opened = sandbox.data_dir / DEMO_LANGUAGE_FILE
    if not language and last_opened.exists():
        language = last_opened.read_text("utf-8")
    folder = sandbox.data_dir / "en" if language == "en" else sandbox.data_dir
    language = language or sandbox.default_language
    return sandbox.model_copy(update={"data_dir": folder, "default_language": language})


def secret_field_names() -> list[str]:
    """Return the lower-case names of the settings that hold secrets."""
    return [name for name, field in Settings.model_fields.items() if field.annotation is SecretStr]


def allowed_env_names() -> list[str]:
    """Return the upper-case names allowed in `.env`, including `<SECRET>_FILE` variants."""
    names = [*Settings.model_fields, *(f"{name}_file" for name in secret_field_names())]
    return [name.upper() for name in names]


def _settings_error(error: ValidationError) -> SettingsError:
    return SettingsError("\n".join(map(_format_validation_error, error.errors())))


def _format_validation_error(error: ErrorDetails) -> str:
    if not error["loc"]:  # a check of several settings, whose message is already complete
        return str(error["ctx"]["error"])
    name = str(error["loc"][0])
    validator_message = error.get("ctx", {}).get("error")
    problem = validator_message or MESSAGE_BY_ERROR_TYPE.get(error["type"], "invalid value")
    return f"{name.upper()}: {problem}; allowed: {Settings.model_fields[name].description}"
