"""Reads the shell commands of a Compose service for `compose.py`, to find those that may change Kafka's settings.

Commands are parsed and never run. A command is understood if an allowlist shows it harmless, or if it creates a topic,
which is then assessed too. Kafka's tools accept any prefix of an option's name, so a tool that can change a setting has
its allowed options listed.
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import dropwhile, pairwise
from typing import Final

from tidegauge.checker._operations.assess.facts import TOPIC_NAME, Inputs, Unknown
from tidegauge.checker._operations.assess.harmless import SETTING, SEVERAL, are_usual_options
from tidegauge.checker._operations.assess.settings import REPLICATION, TOPIC_SETTINGS
from tidegauge.checker._operations.configuration import Setting
from tidegauge.model.errors import SourceLocation, UsageError

#: The scripts that turn variables into properties and start Kafka. Their arguments override the variables.
START: Final = r"/etc/(?:confluent|kafka)/docker/run|/opt/bitnami/scripts/kafka/run\.sh"
_WRAPPERS: Final = ("/__cacert_entrypoint.sh", "/opt/bitnami/scripts/kafka/entrypoint.sh", "exec", "time")
#: The variables by which bash, the dynamic linker and kafka-run-class.sh find code or split words.
_OF_LAUNCHERS: Final = r"(?:CLASS)?PATH|(?:BASH_)?ENV|BASH_FUNC.*|IFS|PS4|LD_\w+|JAVA_HOME|EXTRA_ARGS"
_KEYWORDS: Final = ("if", "then", "elif", "else", "fi", "while", "until", "do", "done", "!", "{", "}")
_PROGRAM: Final = re.compile(
    r"(?:(?:/usr)?/bin/)?([^/.]+)|(?:(?:/opt/(?:bitnami/)?kafka|/usr)?/bin/|\$\S+/|\./)?(kafka-[a-z-]+)(?:\.sh)?"
)
_ANY_ARGUMENTS: Final = re.compile(
    r"echo|printf|sleep|true|false|:|exit|break|continue|for|test|\[\[?|set|cd|wait|seq|date|cat|grep|head|tail|wc|ls"
    r"|mkdir|chown|chmod|ss|netstat|ps|pgrep"
    r"|kafka-(?:acls|broker-api-versions|console-consumer|consumer-groups|get-offsets|log-dirs)"
)
_VALUE = r"[^-\s*?[{]\S*"
_FACTOR = "--replication-factor"
_ASSIGNMENT = "--replica-assignment"
_CONNECT: Final = rf"--?(?:bootstrap-server|bootstrap-controller|command-config|topic) {_VALUE}"
_PAIR: Final = r"(?!confluent)[\w.-]++(?:=(?>\[[^\]\s]*\]|[^\s,=]*))?"
#: What the arguments of each program may be made of. A variable may stand for a value, but not for a name.
_ARGUMENTS: Final = {
    "kafka-topics": rf"{_CONNECT}|--(?:create|list|describe|if-not-exists|exclude-internal|[a-z-]+-partitions)"
    rf"|(?:--partitions|{_FACTOR}|{_ASSIGNMENT}) (?:-1|{_VALUE})|--config {_PAIR}(?:,{_PAIR})*",
    "kafka-configs": rf"{_CONNECT}|--(?:describe|alter|all|entity-default)|--(?:entity-type|entity-name|user) {_VALUE}"
    rf"|--(?:add|delete)-config {_PAIR}(?:,{_PAIR})*",
    "kafka-console-producer": rf"--?(?:bootstrap-server|broker-list|topic|property) {_VALUE}",
    "kafka-features": rf"{_CONNECT}|describe",
    "kafka-cluster": rf"{_CONNECT}|(?:-[bc]|--config) {_VALUE}|cluster-id|list-endpoints",
    "kafka-metadata-quorum": rf"{_CONNECT}|describe|--(?:status|replication|human-readable)",
    "kafka-storage": "random-uuid",
    "nc": r"-v?z\w*(?: [^-\s]\S*| -[vw]\d*)*|-[vw]\d*|\d+",
    **dict.fromkeys(("cub", "ub"), r"(?:kafka|sr)-ready(?: \S+)*+"),
    "curl": r"-[afiklLsS]+|--(?:fail|silent|insecure)|(?:-o|--output) /dev/null|(?:http|localhost)\S*",
    "wget": r"-q|--(?:spider|quiet|no-verbose|tries \d+)|(?:http|localhost)\S*",
}
_TOKEN: Final = re.compile(
    r"""\#[^\n]*|(?P<redirect>[0-9&]?[<>]+&?)|(?P<end>[;&|()\n])"""
    r"""|(?P<word>(?:[^\s'"\\;&|()<>]|\\.|'[^']*'|"(?:[^"\\]|\\.)*+")++)|(?P<stray>\S)""",
    re.DOTALL,
)
_INNERMOST: Final = re.compile(r"\$\(\([^()]*\)\)|\$\{[^{}();&|`\n]*\}|\$\(([^()]*)\)|`([^`]*)`")
_UNQUOTED: Final = re.compile(r"\s--(?:topic|partitions|entity-name|[a-z-]*config|property)[ =][\w.=-]*+\$")
_OUTPUT: Final = r"(?:/(?:dev|proc/(?:1|self))/fd/)?[12]$|/dev/(?:null|stdout|stderr|tty)$"
_NO_PROGRAM: Final = rf"{_OUTPUT}|/(?!dev|proc|opt|usr|s?bin|etc|lib)\w[^.]*$|.*\.(?:properties|conf|txt|log|json)$"
#: A test whether a port is open, which sends no request.
_PROBE: Final = re.compile(
    r"((?:^|[;&|(!\n]|\b(?:if|do|then|while|until) ) *+(?:(?:echo(?: -n)?|printf)(?: ''| \"\")?|:|true"
    r"|cat *< */dev/null|exec [3-9]<)? *+)> *+(\"?)/dev/tcp/[\w.$/-]++\2"
    r"(?=(?: *+[2&]?>[\w/&]{1,11}+){0,2} *+(?:[;&|)\n]|$))"
)
_DEPTH_LIMIT: Final = 8


@dataclass(frozen=True, slots=True)
class Commands:
    """Reads the commands at one place of a Compose file.

    With `has_node_files`, a redirection could overwrite a Kafka node's files. With `starts_node`, an assignment could
    change the node's variables.
    """

    inputs: Inputs
    where: SourceLocation
    has_files: bool
    starts: bool
    #: If the service has mounts, a program under a relative path may be the project's own.
    has_mounts: bool = False

    def run(self, words: Sequence[str], depth: int = 0) -> bool:
        """Return whether a program with its arguments is understood, and declare any topic that it creates."""
        words = list(dropwhile(self._is_prefix, words))
        if not words or re.fullmatch(START, " ".join(words)):
            return True
        match = _PROGRAM.fullmatch(words[0])
        program = (match[1] or match[2]) if match else ""
        arguments = words[1:]
        if self.has_mounts and re.match(r"[.$]", words[0]):
            return False
        if program == "timeout" and re.fullmatch(r"\d+[sm]?", "".join(arguments[:1])):
            return depth < _DEPTH_LIMIT and self.run(arguments[1:], depth + 1)
        if program in ("sh", "bash") and re.fullmatch(r"(?:-[euxc]+ )*-[eux]*c[eux]*", " ".join(arguments[:-1])):
            return depth < _DEPTH_LIMIT and self.script(arguments[-1], depth + 1)
        arguments = [
            part for argument in arguments for part in (argument.split("=", 1) if argument[:2] == "--" else [argument])
        ]
        text = "".join(f"{argument.replace(' ', '_')} " for argument in arguments)
        if any("$" in argument for option in ("--config", "--add-config") for argument in _values(arguments, option)):
            self.inputs.note(self.where, "a variable in these settings is assumed to hold no further setting")
        if program == "kafka-topics" and "--create" in arguments:
            self._create(arguments)
        elif program in ("kafka-configs", "for", "set") and (SETTING.search(text) or any(map(SEVERAL.search, words))):
            return False
        if program in _ARGUMENTS:
            return bool(re.fullmatch(rf"(?:(?:{_ARGUMENTS[program]}) |$)*+", text))
        return bool(_ANY_ARGUMENTS.fullmatch(program)) or (program == "unset" and not self.starts)

    def script(self, text: str, depth: int = 0) -> bool:
        """Return whether a shell script is understood. Every command is read, since a later one may create a topic."""
        inner_scripts: list[str] = []

        def extract_substitution(match: re.Match[str]) -> str:
            inner_scripts.append("?" if match[0][1] == "{" and SEVERAL.search(match[0]) else match[1] or match[2] or "")
            return "$X"

        text = re.sub(r"(?m)^[ \t]*#[^\n\"']*$", "", text.replace("$$", "$"))
        for _ in range(_DEPTH_LIMIT):
            text = _INNERMOST.sub(extract_substitution, text)
        results = [self.run(words, depth) for script in (*inner_scripts, text) for words in self._split(script)]
        # What a command prints may hold options, if it reaches a tool without quotes.
        may_inject_options = not all(
            re.match(r"\s*(?:date|seq|$)", script) for script in inner_scripts
        ) and _UNQUOTED.search(text)
        return all(results) and not may_inject_options and not re.search(r"\$\(|`|\$\{", text)

    def _split(self, script: str) -> Iterator[list[str]]:
        """Yield the words of each simple command. Anything that could hide an effect becomes the unknown command
        `?`.
        """
        words: list[str] = []
        redirect = ""
        allowed_targets = _OUTPUT if self.has_files else _NO_PROGRAM
        for token in _TOKEN.finditer(_PROBE.sub(r"\1>/dev/null", script) + "\n"):
            word = "".join(shlex.split(re.sub(r"(\\.)|\\\n", r"\1", token["word"] or ""))).strip()
            if token["stray"] or (">" in redirect and word and not re.match(allowed_targets, word)):
                yield ["?"]
            if token["end"]:
                yield words
                words = []
            if word and not redirect:
                words.append(word)
            redirect = token["redirect"] or ""

    def _is_prefix(self, word: str) -> bool:
        is_assignment = re.match(r"[a-z_]+=" if self.starts else r"\w+=|export$", word)
        is_harmless = is_assignment and not SETTING.search(word) and is_one_value(*word.partition("=")[::2])
        return word in (*_WRAPPERS, *_KEYWORDS) or bool(is_harmless)

    def _create(self, words: list[str]) -> None:
        inputs = self.inputs
        where = self.where
        stated_settings = [(REPLICATION, count) for count in _values(words, _FACTOR) if count != "-1"]
        stated_settings += [
            pair.partition("=")[::2] for pairs in _values(words, "--config") for pair in pairs.split(",")
        ]
        values: dict[str, Setting] = {}
        for key, text in (pair for pair in stated_settings if pair[0] in (REPLICATION, *TOPIC_SETTINGS)):
            if values.setdefault(key, Setting(key, text, where)).text != text:
                raise UsageError(f"this command gives {key} two values", where=where, instead="Remove one of them")
        factor = values.pop(REPLICATION, None)
        if _ASSIGNMENT in words:
            factor = Unknown(REPLICATION, "", where, reason=f"assess does not read {_ASSIGNMENT}")
        name = "".join(_values(words, "--topic")[:1])
        label = name if re.fullmatch(TOPIC_NAME, name) else f"(topic {len(inputs.declared) + 1}, at {where})"
        inputs.declare(label, factor, values, where)
        # clients may also create topics with the defaults
        if not any(topic_name == "" for topic_name, _ in inputs.declared):
            inputs.declare("", None, {}, where)


def is_one_value(name: str, text: str) -> bool:
    """Whether a variable can neither bring a tool further options nor make it, or the shell, load other code."""
    if name.endswith(("_OPTS", "_OPTIONS")):
        return are_usual_options(text)
    return not (SETTING.search(text) or SEVERAL.search(text.strip()) or re.fullmatch(_OF_LAUNCHERS, name))


def _values(words: list[str], option: str) -> list[str]:
    return [word for previous_word, word in pairwise(words) if previous_word == option]
