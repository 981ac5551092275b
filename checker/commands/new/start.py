"""Writes the starter projects of `tidegauge new`, each a working example that the user then edits.

There is one `start` function for each kind of project. The files come from the templates in `skeleton/`, which have
placeholders such as `$NAME`. A spec is the TOML file that says what to check.
"""

from __future__ import annotations

import json
import os
import re
from dataclasses import dataclass
from importlib import metadata
from importlib.resources import files
from pathlib import Path
from string import Template
from typing import Final

from tidegauge.checker.base.files import work_tree, write_folder, write_text
from tidegauge.checker.commands.new import skeleton
from tidegauge.checker.kafka.machine.originals.messages import MESSAGES
from tidegauge.checker.kafka.machine.originals.small import SMALL
from tidegauge.checker.kafka.machine.originals.storage import STORAGE
from tidegauge.model.errors import OutputError, UsageError

#: For each template of a policy's project, the name of the file that it becomes.
_POLICY_FILE_NAMES: Final = {
    "README.md.txt": "README.md",
    "spec.toml.txt": "$NAME.toml",
    "broken.toml.txt": "$NAME-broken.toml",
    "policy.py.txt": "policy.py",
    "invariants.py.txt": "invariants.py",
    "test.py.txt": "$TEST.py",
    "gitignore.txt": ".gitignore",
}
_VALID_NAME: Final = re.compile(r"[A-Za-z][A-Za-z0-9]*([-_][A-Za-z0-9]+)*")

#: GitHub reads workflows of this folder at the top of a repository, and no others.
_WORKFLOWS: Final = Path(".github/workflows")
#: GitHub evaluates `${{` even in quotes, and a line of YAML cannot have a control character or an undecodable byte.
_UNFIT_FOR_WORKFLOW: Final = re.compile(r"\$\{\{|[\x00-\x1f\x7f-\x9f\u2028\u2029\ud800-\udfff\ufffe\uffff]")
#: The characters that have a meaning in the patterns of `upload-artifact`, unless a backslash precedes them.
_PATTERN_SYNTAX: Final = re.compile(r"[*?\[\\]|^[!#~\s]")


@dataclass(frozen=True, slots=True)
class Started:
    """A project that has been written.

    `names` are its files, and `workflow` is its CI job, if it has one. `package` is what that job installs. If it is
    empty, the user has to fill it in. `_workflow_warning` says why the job has not been written, if it has not.
    """

    names: tuple[str, ...]
    workflow: Path | None = None
    package: str = ""
    _workflow_warning: str = ""


def start_policy(folder: Path) -> Started:
    """Create a project with a log truncation policy, specs, an invariant, a test and a CI job.

    The folder must be missing or empty, and is written completely or not at all. Inside a repository, the CI job goes
    to the repository's root. Raises `UsageError` for a name that files and tests cannot have, and `OutputError` if
    something is in the way.
    """
    name = require_usable_folder(folder)
    substitutions = {"NAME": name, "TEST": f"test_{name.replace('-', '_')}"}
    texts = {
        Template(target).substitute(substitutions): render_template(source, substitutions)
        for source, target in _POLICY_FILE_NAMES.items()
    }
    return _write_with_workflow(folder, name, texts, needs_new_workflow=True)


def _write_with_workflow(folder: Path, name: str, texts: dict[str, str], *, needs_new_workflow: bool) -> Started:
    """Write a project's files and its CI job. An existing job is never replaced.

    The project works without the job, so a failure to write the job is only a warning.
    """
    # This is the root of the Git repository around the folder, if any. Without one, the folder is its own root.
    repository = work_tree(folder)
    root = Path(os.path.relpath(repository or folder))
    workflow = root / _WORKFLOWS / f"{name}.yml"
    is_workflow_new = not os.path.lexists(workflow)
    if needs_new_workflow and not is_workflow_new:
        raise OutputError(f"{workflow} is there already", instead="Take another name, or move that job away")
    package = installed_from(metadata.distribution("tidegauge").read_text("direct_url.json"))
    workflow_text = _render_workflow(name, Path(os.path.relpath(folder, root)).as_posix(), package)
    write_folder(folder, texts if repository else {**texts, (_WORKFLOWS / workflow.name).as_posix(): workflow_text})
    warning = ""
    if not is_workflow_new:
        warning = f"{workflow} is there already, and is unchanged. Make sure that it checks {folder}."
    elif repository:
        try:
            write_text(workflow, workflow_text)
        except OutputError as error:
            warning = f"{error.what}. So the project has no CI job."
    return Started(tuple(texts), workflow, package, warning)


def _render_workflow(name: str, folder: str, package: str) -> str:
    """Return the CI job, in which the folder's path is only text. Raises `UsageError` if no escape achieves that."""
    if unfit := _UNFIT_FOR_WORKFLOW.search(folder):
        message = f"a GitHub workflow cannot name the folder {folder!r}, which has {unfit[0]!r}"
        raise UsageError(message, instead="Choose another parent folder")
    substitutions = {
        "NAME": name,
        "QUOTED_FOLDER": json.dumps(folder, ensure_ascii=False),  # a string of JSON is also a string of YAML
        "FOLDER_PATTERN": _PATTERN_SYNTAX.sub(r"\\\g<0>", folder),
        "PACKAGE": package,
    }
    return render_template("workflow.yml.txt", substitutions)


def start_mechanism(folder: Path) -> Started:
    """Create a project with an example of a mechanism (further state and actions), and a spec that lists it."""
    texts = {
        "mechanism.py": render_template("mechanism.py.txt", {}),
        f"{require_usable_folder(folder)}.toml": render_template("mechanism.toml.txt", {}),
    }
    write_folder(folder, texts)
    return Started(tuple(texts))


def start_machine(folder: Path, messages: bool = False, storage: bool = False) -> Started:
    """Create a project with a copy of a one-file Kafka state machine, the small one by default, a spec and a CI job."""
    if messages and storage:
        instead = "Choose one of --messages and --storage. You can add messages of your own to either"
        raise UsageError("no machine has both late messages and storage", instead=instead)
    original = STORAGE if storage else SMALL
    original_file = (MESSAGES if messages else original).path
    name = require_usable_folder(folder)
    # The table has dotted keys and no header, so that a key which a user or a script appends stays at the top level.
    testgen_table = render_template(f"testgen-{original_file.stem}.toml.txt", {})
    texts = {
        "machine.py": original_file.read_text(encoding="utf-8"),
        "machine.toml": render_template("machine.toml.txt", {"TESTGEN": testgen_table}),
        ".gitignore": render_template("gitignore.txt", {}),
    }
    # Users delete a copy to start again, which leaves its job behind.
    return _write_with_workflow(folder, name, texts, needs_new_workflow=False)


def start_protocol(folder: Path) -> Started:
    """Create a project with a small typed protocol that is not Kafka, its spec, a test and a CI job."""
    name = require_usable_folder(folder)
    templates = {
        "design.py": "design.py.txt",
        "design.toml": "design.toml.txt",
        f"test_{name.replace('-', '_')}.py": "design-test.py.txt",
        ".gitignore": "gitignore.txt",
    }
    texts = {file: render_template(template, {}) for file, template in templates.items()}
    return _write_with_workflow(folder, name, texts, needs_new_workflow=False)


def require_usable_folder(folder: Path) -> str:
    """Return the project's name, after checking that it is valid and that the folder is missing or empty."""
    name = folder.absolute().name
    if _VALID_NAME.fullmatch(name) is None:
        message = f"{name!r} cannot be the name of a project: specs and tests are called after it"
        raise UsageError(
            message,
            instead="Start with a letter from A to Z, and join letters and digits by a single - or _, as in our-policy",
        )
    if os.path.lexists(folder) and not (folder.is_dir() and not any(folder.iterdir())):
        raise OutputError(f"{folder} is there already", instead="Name a folder that is new or empty")
    return name


def render_template(template_name: str, substitutions: dict[str, str]) -> str:
    return Template(files(skeleton).joinpath(template_name).read_text(encoding="utf-8")).substitute(substitutions)


def installed_from(record: str | None) -> str:
    """Return the pip requirement `git+https://…@revision` from which tidegauge was installed, or else "".

    `record` is pip's `direct_url.json` (PEP 610). The package's name alone will not do, since it would install whatever
    a third party has uploaded under that name.
    """
    origin = json.loads(record or "{}")
    revision = origin.get("vcs_info", {})
    return f"{revision['vcs']}+{origin['url']}@{revision['commit_id']}" if revision else ""
