"""What the folder of a mechanism has, although no check may run it."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import TypeAlias

from tidegauge.model._sources import source_text
from tidegauge.model.errors import SourceLocation
from tidegauge.model.kafka._staging.custom_mechanism import load_mechanisms

Offer: TypeAlias = tuple[str, str, SourceLocation, bool]


def offers(paths: Sequence[Path], chosen: Mapping[str, str]) -> Iterator[Offer]:
    """A function or a file counts as used if the folder mentions it anywhere else, outside comments."""
    for path, mechanism in zip(paths, load_mechanisms(paths), strict=True):
        for name, choice in ((each.name, choice) for each in mechanism.features for choice in each.choices[1:]):
            text = f'No spec selects {name} = "{choice}", so that choice is not checked.'
            yield f"{name}={choice}", text, SourceLocation(str(path), 0), chosen.get(name) == choice
        beside = sorted((*path.parent.glob("*.py"), *path.parent.glob("*.toml")))
        texts = {file: re.sub(r"(?<!\S)#.*", "", source_text(file)) for file in beside}
        words = Counter(re.findall(r"\w+", " ".join(texts.values())))
        for file, source in texts.items():
            for found in re.finditer(r"^def (\w+)\(", source, re.MULTILINE):
                name = found[1]
                line_number = source.count("\n", 0, found.start()) + 1
                place = SourceLocation(str(file), line_number)
                if name == "install":
                    mention = re.compile(rf"{re.escape(file.name)}|(from|import) \.?{re.escape(file.stem)}\b")
                    is_used = file in paths or any(mention.search(texts[each]) for each in texts if each != file)
                    yield name, f"{file.name} is not installed. List it under mechanisms.", place, is_used
                elif file == path and words[name] == 1:
                    yield name, f"Nothing mentions {name}. To check it, add it to the model in install.", place, False
