"""Checks, before the long steps, that the packages load and that the encoder can be downloaded."""

import sys
from importlib import import_module
from pathlib import Path

MIN_VERSION = (3, 15)
REQUIREMENTS = Path(__file__).with_name("requirements.txt")


def check(needs_encoder: bool) -> None:
    if sys.version_info[:2] < MIN_VERSION:
        sys.exit(f"Training needs Python 3.15 or later, and this is {sys.version.split()[0]}.")
    for requirement in REQUIREMENTS.read_text().split():
        name = requirement.split("==")[0]
        try:
            import_module(name)
        except (ImportError, OSError) as error:
            sys.exit(f"Cannot load {name}: {error}\nRun: {sys.executable} -m pip install -r {REQUIREMENTS}")
    if not needs_encoder:
        return
    word_vectors = import_module("word_vectors")
    try:
        word_vectors.encoder_files()
    except Exception as error:
        sys.exit(f"Cannot download {word_vectors.ENCODER} from Hugging Face. Check the connection.\n{error}")


if __name__ == "__main__":
    check(needs_encoder="continued" not in sys.argv)
