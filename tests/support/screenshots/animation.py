"""The story in a few frames. Each has a caption, a director's chat and the secretary's screen."""

from __future__ import annotations

from dataclasses import dataclass

from PIL import Image, ImageDraw, ImageFont, ImageOps

from bot.framework.i18n import Language
from tests.support.paths import ROOT
from tests.support.screenshots.camera import ALL_PICTURES_DIR, picture_path
from tests.support.story.tabs import PHONE

FONT = ROOT / "bot" / "lib" / "charts" / "fonts" / "DejaVuSans-Bold.ttf"
FONT_SIZE_PX = 32
CAPTION_HEIGHT_PX = 92
GAP_PX = 24
SITE_SCALE = 0.65
BACKGROUND_COLOUR = "#dfe8e3"
CAPTION_COLOUR = "#113d32"
FRAME_DURATION_MS = 3500
WEBP_EFFORT = 4
"""From 0 to 6. The default, 0, makes the file three times as large."""
MAX_BYTES = 2_000_000


@dataclass(frozen=True)
class Frame:
    site: str
    """The name of the picture on the right."""
    chat: str
    """The name of the picture on the left."""
    english: str
    """The caption in English."""
    russian: str
    """The caption in Russian."""


FRAMES = (
    Frame(
        "application-site",
        "apply-chat",
        "An organisation applies",
        "Организация подаёт заявку",
    ),
    Frame(
        "register-site",
        "accepted-chat",
        "The secretary accepts it into the register",
        "Секретарь принимает её в реестр",
    ),
    Frame(
        "poll-site",
        "poll-chat",
        "The members choose a date",
        "Участники выбирают дату",
    ),
    Frame(
        "meeting-site",
        "invitation-chat",
        "The meeting is called, and the members answer",
        "Собрание созвано, участники отвечают на приглашение",
    ),
    Frame(
        "result-site",
        "vote",
        "They vote on the legal form",
        "Собрание выбирает правовую форму",
    ),
    Frame(
        "minutes-site",
        "sign-chat",
        "The chair signs the minutes",
        "Председатель подписывает протокол",
    ),
    Frame(
        "road-map-site",
        "milestone-chat",
        "Everybody hears that a milestone is reached",
        "Все узнают, что пункт плана выполнен",
    ),
    Frame(
        "dossier-site",
        "announcement-chat",
        "The next step is announced, and the dossier is ready",
        "Следующий шаг объявлен, досье можно скачать",
    ),
)


def save_animation(language: Language) -> None:
    """Make the animation from the story's saved pictures."""
    images = []
    for number, frame in enumerate(FRAMES, 1):
        images.append(_draw_frame(frame, number, language))
    path = ALL_PICTURES_DIR / f"story.{language}.webp"
    images[0].save(
        path,
        save_all=True,
        append_images=images[1:],
        duration=FRAME_DURATION_MS,
        lossless=True,
        method=WEBP_EFFORT,
    )
    assert path.stat().st_size < MAX_BYTES


def _draw_frame(frame: Frame, number: int, language: Language) -> Image.Image:
    chat = _load_screen(frame.chat, language)
    site = ImageOps.scale(_load_screen(frame.site, language), SITE_SCALE)
    site_left = PHONE["width"] + 2 * GAP_PX
    width = site_left + site.width + GAP_PX
    height = CAPTION_HEIGHT_PX + PHONE["height"] + GAP_PX
    image = Image.new("RGB", (width, height), BACKGROUND_COLOUR)
    image.paste(chat, (GAP_PX, CAPTION_HEIGHT_PX))
    image.paste(site, (site_left, CAPTION_HEIGHT_PX + (chat.height - site.height) // 2))

    caption = frame.english
    if language is Language.RU:
        caption = frame.russian
    draw = ImageDraw.Draw(image)
    font = ImageFont.truetype(FONT, FONT_SIZE_PX)
    middle = CAPTION_HEIGHT_PX // 2
    draw.text((GAP_PX, middle), caption, CAPTION_COLOUR, font, anchor="lm")
    position = f"{number} / {len(FRAMES)}"
    draw.text((width - GAP_PX, middle), position, CAPTION_COLOUR, font, anchor="rm")
    return image


def _load_screen(name: str, language: Language) -> Image.Image:
    """Return a picture without its edge, at the height of a phone. Only a page may be cut."""
    with Image.open(picture_path(name, language)) as saved:
        picture = ImageOps.crop(saved.convert("RGB"), 1)
    if picture.width <= PHONE["width"]:
        picture.thumbnail((PHONE["width"], PHONE["height"]))
    background = picture.getpixel((0, picture.height - 1))
    screen = Image.new("RGB", (picture.width, PHONE["height"]), background)
    screen.paste(picture)
    return screen
