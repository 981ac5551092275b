"""Decides whether a shell command in a Docker Compose file could change the Kafka settings that `assess` judges.

`tidegauge assess` predicts data loss from settings such as acks and min.insync.replicas, so it must notice a script
that might change them. Commands are parsed and never run. One is "understood" only if the allowlists below accept it.
For example, `sleep 5; kafka-topics --create --topic orders --replication-factor 3` is understood, and adds `orders` to
the topics to assess. `./setup.sh` is not, since it could do anything.

`compose_checks.py` uses a `CommandReader`, whose `read_script` splits shell text into simple commands for
`read_command` to judge. Two imported patterns recur. `MODELLED_NAME` finds the name of a judged setting, in any
spelling. `MULTIPLE_VALUES` finds a value that carries a further option or line, as `orders --config x=y` does.
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import dropwhile, pairwise
from typing import Final

from tidegauge.checker.study.operations.assess.facts import TOPIC_NAME, Inputs, Unknown
from tidegauge.checker.study.operations.assess.harmless import MODELLED_NAME, MULTIPLE_VALUES, are_safe_jvm_options
from tidegauge.checker.study.operations.assess.settings import REPLICATION, TOPIC_SETTINGS
from tidegauge.checker.study.operations.configuration import Setting
from tidegauge.model.errors import SourceLocation, UsageError

#: The scripts that turn variables into properties and start Kafka. Their arguments override the variables.
START_SCRIPT: Final = r"/etc/(?:confluent|kafka)/docker/run|/opt/bitnami/scripts/kafka/run\.sh"
# These only run the command that follows them.
_WRAPPERS: Final = ("/__cacert_entrypoint.sh", "/opt/bitnami/scripts/kafka/entrypoint.sh", "exec", "time")
#: The variables by which bash, the dynamic linker and kafka-run-class.sh find code or split words.
_LAUNCHER_VARIABLE: Final = r"(?:CLASS)?PATH|(?:BASH_)?ENV|BASH_FUNC.*|IFS|PS4|LD_\w+|JAVA_HOME|EXTRA_ARGS"
_KEYWORDS: Final = ("if", "then", "elif", "else", "fi", "while", "until", "do", "done", "!", "{", "}")
# Captures a program's bare name, in either of two groups.
_PROGRAM: Final = re.compile(
    r"(?:(?:/usr)?/bin/)?([^/.]+)"  # `sleep` or `/bin/sleep`
    r"|(?:(?:/opt/(?:bitnami/)?kafka|/usr)?/bin/|\$\S+/|\./)?(kafka-[a-z-]+)(?:\.sh)?"  # `./kafka-topics.sh`
)
_HARMLESS_PROGRAM: Final = re.compile(
    r"echo|printf|sleep|true|false|:|exit|break|continue|for|test|\[\[?|set|cd|wait|seq|date|cat|grep|head|tail|wc|ls"
    r"|mkdir|chown|chmod|ss|netstat|ps|pgrep"
    r"|kafka-(?:acls|broker-api-versions|console-consumer|consumer-groups|get-offsets|log-dirs)"
)
# An option's value, which must not begin like another option or a shell wildcard.
_VALUE = r"[^-\s*?[{]\S*"
_FACTOR = "--replication-factor"
_ASSIGNMENT = "--replica-assignment"
_CONNECTION_OPTION: Final = rf"--?(?:bootstrap-server|bootstrap-controller|command-config|topic) {_VALUE}"
# A setting, as `name`, `name=value` or `name=[a,b]`. Confluent's own settings are not accepted.
_PAIR: Final = r"(?!confluent)[\w.-]++(?:=(?>\[[^\]\s]*\]|[^\s,=]*))?"
#: The arguments that each program may have. Forbidden options are not listed instead, since Kafka's tools accept any
#: prefix of an option's name. A variable may stand for a value, but not for a name.
_ALLOWED_ARGUMENTS: Final = {
    "kafka-topics": rf"{_CONNECTION_OPTION}"
    r"|--(?:create|list|describe|if-not-exists|exclude-internal|[a-z-]+-partitions)"
    rf"|(?:--partitions|{_FACTOR}|{_ASSIGNMENT}) (?:-1|{_VALUE})|--config {_PAIR}(?:,{_PAIR})*",
    "kafka-configs": rf"{_CONNECTION_OPTION}|--(?:describe|alter|all|entity-default)"
    rf"|--(?:entity-type|entity-name|user) {_VALUE}"
    rf"|--(?:add|delete)-config {_PAIR}(?:,{_PAIR})*",
    "kafka-console-producer": rf"--?(?:bootstrap-server|broker-list|topic|property) {_VALUE}",
    "kafka-features": rf"{_CONNECTION_OPTION}|describe",
    "kafka-cluster": rf"{_CONNECTION_OPTION}|(?:-[bc]|--config) {_VALUE}|cluster-id|list-endpoints",
    "kafka-metadata-quorum": rf"{_CONNECTION_OPTION}|describe|--(?:status|replication|human-readable)",
    "kafka-storage": "random-uuid",
    "nc": r"-v?z\w*(?: [^-\s]\S*| -[vw]\d*)*|-[vw]\d*|\d+",
    **dict.fromkeys(("cub", "ub"), r"(?:kafka|sr)-ready(?: \S+)*+"),
    "curl": r"-[afiklLsS]+|--(?:fail|silent|insecure)|(?:-o|--output) /dev/null|(?:http|localhost)\S*",
    "wget": r"-q|--(?:spider|quiet|no-verbose|tries \d+)|(?:http|localhost)\S*",
}
# A shell token: a comment, a redirection, a command's end, a word, or a stray character such as an unclosed quote.
_TOKEN: Final = re.compile(
    r"""\#[^\n]*|(?P<redirect>[0-9&]?[<>]+&?)|(?P<end>[;&|()\n])"""
    r"""|(?P<word>(?:[^\s'"\\;&|()<>]|\\.|'[^']*'|"(?:[^"\\]|\\.)*+")++)|(?P<stray>\S)""",
    re.DOTALL,
)
# Matches `$((sum))`, `${variable}`, `$(command)` or a command in backticks. The groups capture the commands.
_INNERMOST_SUBSTITUTION: Final = re.compile(r"\$\(\([^()]*\)\)|\$\{[^{}();&|`\n]*\}|\$\(([^()]*)\)|`([^`]*)`")
# Finds `--topic $X`, which the shell may split into further options, but not `--topic "$X"`.
_UNQUOTED_VARIABLE: Final = re.compile(r"\s--(?:topic|partitions|entity-name|[a-z-]*config|property)[ =][\w.=-]*+\$")
# The targets of a redirection that write no file, as in `>&2`, `>/proc/1/fd/1` and `>/dev/null`.
_OUTPUT_STREAM: Final = r"(?:/(?:dev|proc/(?:1|self))/fd/)?[12]$|/dev/(?:null|stdout|stderr|tty)$"
# The targets that cannot replace a program. `/usr/bin/sleep` and `setup.sh` are rejected.
_STREAM_OR_DATA_FILE: Final = (
    rf"{_OUTPUT_STREAM}"
    r"|/(?!dev|proc|opt|usr|s?bin|etc|lib)\w[^.]*$"  # outside the system's folders, such as /tmp/ready
    r"|.*\.(?:properties|conf|txt|log|json)$"
)
#: A test whether a port is open, such as `echo > /dev/tcp/kafka/9092`. `echo $REQUEST > …` does not match, since it
#: sends data. Group 1 is all that comes before the `>`.
_PORT_PROBE: Final = re.compile(
    r"((?:^|[;&|(!\n]|\b(?:if|do|then|while|until) ) *+"  # the start of a command
    r"(?:(?:echo(?: -n)?|printf)(?: ''| \"\")?|:|true|cat *< */dev/null|exec [3-9]<)? *+)"  # that prints no text,
    r"> *+(\"?)/dev/tcp/[\w.$/-]++\2"  # the socket, perhaps in quotes,
    r"(?=(?: *+[2&]?>[\w/&]{1,11}+){0,2}"  # up to two redirections such as `2>&1`,
    r" *+(?:[;&|)\n]|$))"  # and the end of the command
)
# Stands in for shell text that cannot be judged. No allowlist accepts it.
_UNKNOWN_COMMAND: Final = "?"
_DEPTH_LIMIT: Final = 8


@dataclass(frozen=True, slots=True)
class CommandReader:
    """Reads the commands at one place of a Compose file.

    With `has_node_files`, a redirection could overwrite a Kafka node's files. With `starts_node`, an assignment could
    change the node's variables.
    """

    # Collects the topics to assess, and the notes for the report.
    inputs: Inputs
    where: SourceLocation
    has_node_files: bool
    starts_node: bool
    #: If the service has mounts, a program under a relative path may be the project's own.
    has_mounts: bool = False

    def read_command(self, words: Sequence[str], depth: int = 0) -> bool:
        """Return whether a program with its arguments is understood, and declare any topic that it creates."""
        words = list(dropwhile(self._is_harmless_prefix, words))
        if not words or re.fullmatch(START_SCRIPT, " ".join(words)):
            return True
        match = _PROGRAM.fullmatch(words[0])
        program = (match[1] or match[2]) if match else ""
        arguments = words[1:]
        # A path such as `./kafka-topics.sh` or `$DIR/kafka-topics.sh` may lead to a mounted script of that name.
        if self.has_mounts and re.match(r"[.$]", words[0]):
            return False
        # For `timeout 30 COMMAND` and `bash -c SCRIPT`, judge what they run.
        if program == "timeout" and re.fullmatch(r"\d+[sm]?", "".join(arguments[:1])):
            return depth < _DEPTH_LIMIT and self.read_command(arguments[1:], depth + 1)
        if program in ("sh", "bash") and re.fullmatch(r"(?:-[euxc]+ )*-[eux]*c[eux]*", " ".join(arguments[:-1])):
            return depth < _DEPTH_LIMIT and self.read_script(arguments[-1], depth + 1)
        # Split `--topic=orders` in two, so that both ways to write an option look the same.
        arguments = [
            part for argument in arguments for part in (argument.split("=", 1) if argument[:2] == "--" else [argument])
        ]
        # The allowlists expect one space after each argument, and none inside it.
        text = "".join(f"{argument.replace(' ', '_')} " for argument in arguments)
        settings = [*_option_values(arguments, "--config"), *_option_values(arguments, "--add-config")]
        if any("$" in setting for setting in settings):
            self.inputs.note(self.where, "a variable in these settings is assumed to hold no further setting")
        if program == "kafka-topics" and "--create" in arguments:
            self._declare_topic(arguments)
        # These could change or pass on a setting that the model uses, by naming it or inside a word of several values.
        elif program in ("kafka-configs", "for", "set") and (
            MODELLED_NAME.search(text) or any(map(MULTIPLE_VALUES.search, words))
        ):
            return False
        if program in _ALLOWED_ARGUMENTS:
            return bool(re.fullmatch(rf"(?:(?:{_ALLOWED_ARGUMENTS[program]}) |$)*+", text))
        return bool(_HARMLESS_PROGRAM.fullmatch(program)) or (program == "unset" and not self.starts_node)

    def read_script(self, text: str, depth: int = 0) -> bool:
        """Return whether a shell script is understood. Every command is read, since a later one may create a topic."""
        inner_scripts: list[str] = []

        def extract_substitution(match: re.Match[str]) -> str:
            substitution, in_parentheses, in_backticks = match.group(0, 1, 2)
            if substitution.startswith("${") and MULTIPLE_VALUES.search(substitution):
                inner_scripts.append(_UNKNOWN_COMMAND)  # a default with options, as in `${TOPIC:-a --config b=c}`
            else:
                inner_scripts.append(in_parentheses or in_backticks or "")
            return "$X"

        # Undo Compose's `$$` for `$`, and drop comment lines. Then replace each substitution by `$X`, innermost first,
        # and keep its command to be judged as a script of its own.
        text = re.sub(r"(?m)^[ \t]*#[^\n\"']*$", "", text.replace("$$", "$"))
        for _ in range(_DEPTH_LIMIT):
            text = _INNERMOST_SUBSTITUTION.sub(extract_substitution, text)
        results = [
            self.read_command(words, depth)
            for script in (*inner_scripts, text)
            for words in self._split_commands(script)
        ]
        # In `--topic $(cat name)`, the output may hold further options. Only `date` and `seq` are trusted not to.
        is_output_harmless = all(re.match(r"\s*(?:date|seq|$)", script) for script in inner_scripts)
        may_inject_options = not is_output_harmless and _UNQUOTED_VARIABLE.search(text)
        # A substitution that is still in the text was too deep or too complex to be read.
        return all(results) and not may_inject_options and not re.search(r"\$\(|`|\$\{", text)

    def _split_commands(self, script: str) -> Iterator[list[str]]:
        """Yield the words of each simple command, and `_UNKNOWN_COMMAND` for anything that could hide an effect."""
        words: list[str] = []
        redirect = ""
        allowed_targets = _OUTPUT_STREAM if self.has_node_files else _STREAM_OR_DATA_FILE
        without_probes = _PORT_PROBE.sub(r"\1>/dev/null", script)
        for token in _TOKEN.finditer(without_probes + "\n"):
            # As the shell would, drop each backslash with its line break, keep other escapes, and remove the quotes.
            quoted_word = re.sub(r"(\\.)|\\\n", r"\1", token["word"] or "")
            word = "".join(shlex.split(quoted_word)).strip()
            # Reject broken quoting, and output to any file that is not known to be harmless.
            if token["stray"] or (">" in redirect and word and not re.match(allowed_targets, word)):
                yield [_UNKNOWN_COMMAND]
            if token["end"]:
                yield words
                words = []
            if word and not redirect:
                words.append(word)
            redirect = token["redirect"] or ""

    def _is_harmless_prefix(self, word: str) -> bool:
        """Return whether a word before the program's name can be skipped, as `exec`, `then` and `tries=3` can."""
        # Kafka's images are configured by upper-case variables, so a node's start may set only lower-case ones.
        is_assignment = re.match(r"[a-z_]+=" if self.starts_node else r"\w+=|export$", word)
        name, _, value = word.partition("=")
        is_harmless = is_assignment and not MODELLED_NAME.search(word) and is_one_value(name, value)
        return word in (*_WRAPPERS, *_KEYWORDS) or bool(is_harmless)

    def _declare_topic(self, words: list[str]) -> None:
        """Add the topic of a `kafka-topics --create` to those to assess, with the settings that the command gives."""
        inputs = self.inputs
        where = self.where
        # A replication factor of -1 asks for the broker's default.
        stated_settings = [(REPLICATION, count) for count in _option_values(words, _FACTOR) if count != "-1"]
        stated_settings += [
            pair.partition("=")[::2] for pairs in _option_values(words, "--config") for pair in pairs.split(",")
        ]
        values: dict[str, Setting] = {}
        for key, text in (pair for pair in stated_settings if pair[0] in (REPLICATION, *TOPIC_SETTINGS)):
            if values.setdefault(key, Setting(key, text, where)).text != text:
                raise UsageError(f"this command gives {key} two values", where=where, instead="Remove one of them")
        factor = values.pop(REPLICATION, None)
        if _ASSIGNMENT in words:
            factor = Unknown(REPLICATION, "", where, reason=f"assess does not read {_ASSIGNMENT}")
        name = "".join(_option_values(words, "--topic")[:1])
        # If the name is not literal, as with `$TOPIC`, the report identifies the topic by its place in the file.
        label = name if re.fullmatch(TOPIC_NAME, name) else f"(topic {len(inputs.declared) + 1}, at {where})"
        inputs.declare(label, factor, values, where)
        # Clients may also create topics with the defaults. The empty name stands for those.
        if not any(topic_name == "" for topic_name, _ in inputs.declared):
            inputs.declare("", None, {}, where)


def is_one_value(name: str, text: str) -> bool:
    """Whether a variable can neither bring a tool further options nor make it, or the shell, load other code."""
    if name.endswith(("_OPTS", "_OPTIONS")):
        return are_safe_jvm_options(text)
    return not (
        MODELLED_NAME.search(text) or MULTIPLE_VALUES.search(text.strip()) or re.fullmatch(_LAUNCHER_VARIABLE, name)
    )


def _option_values(words: list[str], option: str) -> list[str]:
    return [word for previous_word, word in pairwise(words) if previous_word == option]
