"""Finds code in and beside a user's mechanism that may never be checked, so that `tidegauge gate` can warn of it.

A mechanism is a Python file whose function `install` adds state, actions and options (features) to the Kafka model. A
user may forget to list the file in a spec, to add a function in `install`, or to select a feature's choice. CI would
then pass without ever running that code.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import TypeAlias

from tidegauge.model.errors import SourceLocation
from tidegauge.model.sources import source_text
from tidegauge.model.study.staging.custom_mechanism import load_mechanisms

# A name, the warning to give if no spec uses it, its location, and whether it counts as used for this spec.
CodeUsage: TypeAlias = tuple[str, str, SourceLocation, bool]


def list_code_usage(paths: Sequence[Path], chosen_features: Mapping[str, str]) -> Iterator[CodeUsage]:
    """Yield the usage of each choice but a default, of each `install` in the folder, and of unmentioned functions.

    A function or a file counts as used if the folder mentions it anywhere else, outside comments.
    """
    for path, mechanism in zip(paths, load_mechanisms(paths), strict=True):
        # A feature's first choice is its default. Line 0 stands for the file as a whole.
        for name, choice in (
            (feature.name, choice) for feature in mechanism.features for choice in feature.choices[1:]
        ):
            warning = f'No spec selects {name} = "{choice}", so that choice is not checked.'
            yield f"{name}={choice}", warning, SourceLocation(str(path), 0), chosen_features.get(name) == choice
        sibling_files = sorted((*path.parent.glob("*.py"), *path.parent.glob("*.toml")))
        # Remove comments but keep the line breaks, so that line numbers stay right.
        texts = {file: re.sub(r"(?<!\S)#.*", "", source_text(file)) for file in sibling_files}
        word_counts = Counter(re.findall(r"\w+", " ".join(texts.values())))
        for file, source in texts.items():
            for match in re.finditer(r"^def (\w+)\(", source, re.MULTILINE):
                name = match[1]
                line_number = source.count("\n", 0, match.start()) + 1
                location = SourceLocation(str(file), line_number)
                if name == "install":
                    # A spec may list the file, or another mechanism may import it.
                    mention = re.compile(rf"{re.escape(file.name)}|(from|import) \.?{re.escape(file.stem)}\b")
                    is_used = file in paths or any(mention.search(texts[other]) for other in texts if other != file)
                    yield name, f"{file.name} is not installed. List it under mechanisms.", location, is_used
                # its definition is the only mention
                elif file == path and word_counts[name] == 1:
                    yield (
                        name,
                        f"Nothing mentions {name}. To check it, add it to the model in install.",
                        location,
                        False,
                    )
