"""The story in a few frames. Each has a caption, and under it screens side by side."""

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
SITE_WIDTH_PX = 830
FRAME_WIDTH_PX = PHONE["width"] + SITE_WIDTH_PX + 3 * GAP_PX
FRAME_HEIGHT_PX = CAPTION_HEIGHT_PX + PHONE["height"] + GAP_PX
BACKGROUND_COLOUR = "#dfe8e3"
CAPTION_COLOUR = "#113d32"
FRAME_DURATION_MS = 4500
WEBP_EFFORT = 4
"""From 0 to 6. The default, 0, makes the file three times as large."""
MAX_BYTES = 2_000_000


@dataclass(frozen=True)
class Frame:
    pictures: tuple[str, ...]
    """Their names, from the left: three phones, or a phone and the secretary's website."""
    english: str
    """The caption in English."""
    russian: str
    """The caption in Russian."""


FRAMES = (
    Frame(
        ("sentence-chat", "review-chat", "invitation-chat"),
        "The secretary’s own words become the invitation",
        "Слова секретаря становятся приглашением",
    ),
    Frame(
        ("answered-chat", "meeting-site"),
        "The members answer, and she sees who will come",
        "Участники отвечают, и видно, кто придёт",
    ),
    Frame(
        ("vote", "result-site"),
        "They vote on the legal form",
        "Собрание выбирает правовую форму",
    ),
    Frame(
        ("sign-chat", "minutes-site"),
        "The chair signs the minutes",
        "Председатель подписывает протокол",
    ),
    Frame(
        ("milestone-chat", "road-map-site"),
        "Everybody hears that a milestone is reached",
        "Все узнают, что пункт плана выполнен",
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
    screens = [_load_screen(name, language) for name in frame.pictures]
    free_width = FRAME_WIDTH_PX - 2 * GAP_PX - sum(screen.width for screen in screens)
    image = Image.new("RGB", (FRAME_WIDTH_PX, FRAME_HEIGHT_PX), BACKGROUND_COLOUR)
    left = GAP_PX
    for screen in screens:
        image.paste(screen, (left, CAPTION_HEIGHT_PX + (PHONE["height"] - screen.height) // 2))
        left += screen.width + free_width // (len(screens) - 1)

    caption = frame.english
    if language is Language.RU:
        caption = frame.russian
    draw = ImageDraw.Draw(image)
    font = ImageFont.truetype(FONT, FONT_SIZE_PX)
    middle = CAPTION_HEIGHT_PX // 2
    draw.text((GAP_PX, middle), caption, CAPTION_COLOUR, font, anchor="lm")
    position = f"{number} / {len(FRAMES)}"
    draw.text((FRAME_WIDTH_PX - GAP_PX, middle), position, CAPTION_COLOUR, font, anchor="rm")
    return image


def _load_screen(name: str, language: Language) -> Image.Image:
    """Return a picture without its edge, at its size in a frame."""
    with Image.open(picture_path(name, language)) as saved:
        picture = ImageOps.crop(saved.convert("RGB"), 1)
    picture.thumbnail((SITE_WIDTH_PX, PHONE["height"]))
    return picture
