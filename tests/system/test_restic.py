"""The commands of the operator's guide copy the backups with the real restic, and back."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from hashlib import sha256
from pathlib import Path

from bot.app.admin.backups import create_backup
from bot.app.admin.engine import select_engine
from bot.config.settings import allowed_env_names
from tests.support.paths import ROOT
from tests.support.programs import require_program
from tests.support.stopped_cluster import appoint, list_organisers
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.world import make_settings


def read_recipes(language: str) -> list[str]:
    guide = (ROOT / "docs" / f"operators.{language}.md").read_text(encoding="utf-8")
    return [each for each in re.findall(r"(?s)```sh\n(.*?)```", guide) if "restic" in each]


def run_recipe(script: str, root: Path) -> str:
    """Run commands with `root` for the server's disk, and a folder for the other machine."""
    script = re.sub(r"(?<= )/(?=etc/|var/)", f"{root}/", script)
    script = re.sub(r'sftp:[^"]+', f"{root}/repository", script)
    script = script.replace("chown -R veche:", f"chown -R {os.getuid()}")
    environment = {k: v for k, v in os.environ.items() if k not in allowed_env_names()}
    environment |= {"DATA_DIR": f"{root}/var/lib/veche", "PYTHONPATH": str(ROOT), "HOME": str(root)}
    result = subprocess.run(
        [require_program("sh"), "-ec", f'veche() {{ "{sys.executable}" -m bot "$@"; }}\n{script}'],
        cwd=root,
        env=environment,
        capture_output=True,
        text=True,
        timeout=HANG_TIMEOUT_SECONDS,
        check=False,
    )
    assert result.returncode == 0, result.stderr
    return result.stdout + result.stderr


def test_the_guides_recipe_expires_old_copies_and_restores_a_lost_server(tmp_path: Path) -> None:
    """O3."""
    require_program("restic")
    set_up, recover = read_recipes("en")
    assert read_recipes("ru") == [set_up, recover]
    (tmp_path / "etc" / "cron.daily").mkdir(parents=True)
    settings = make_settings(tmp_path / "var" / "lib" / "veche")
    settings.backups_dir.mkdir(parents=True)
    expired = settings.backups_dir / "veche-2020-01-01-000000-0a.zip"
    expired.write_text("erased since")
    run_recipe(set_up, tmp_path)

    expired.unlink()
    for number in (7, 8):
        appoint(settings, number)
    create_backup(settings, None)
    select_engine(settings).log_erasures(["ref8"])
    daily = " /etc/cron.daily/veche-restic\n"
    blobs = run_recipe(f"{daily * 2}. /etc/veche-restic; restic list blobs", tmp_path)
    assert sha256((settings.backups_dir / "erased").read_bytes()).hexdigest() in blobs
    assert sha256(b"erased since").hexdigest() not in blobs

    shutil.rmtree(settings.data_dir)
    assert "Warning" not in run_recipe(recover, tmp_path)
    assert list_organisers(settings) == [7]
