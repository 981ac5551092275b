"""Generates the JSON Schema of spec files, for editors that complete and check TOML.

A spec checks either a custom protocol or a variant of the Kafka model, which is a choice for each of its features. For
Kafka, the schema also lists the valid names of properties and actions (the vocabulary). It is made from the code, so
that the two cannot differ:

    python -m tidegauge.checker.study.spec.schema > docs/spec.schema.json

In the descriptions, a machine is a user's edited copy of the one-file model of Kafka. Mechanisms are a user's files
that add to the configurable model. `SUFFIX` is `.py`, and `SPEC_SUFFIX` is `.toml`.
"""

from __future__ import annotations

import contextlib
import itertools
import json
import re
import sys
from collections.abc import Iterator
from dataclasses import Field, asdict, fields, replace
from typing import Any, Final, TypeAlias

from tidegauge.checker.base.shipped_files import EXAMPLES, shipped_specs
from tidegauge.checker.base.shipped_files import SUFFIX as SPEC_SUFFIX
from tidegauge.checker.base.verdict import UNEXERCISED
from tidegauge.checker.options import METHODS
from tidegauge.checker.spec import EXACT, HOLDS, KEYS, LEAST_COUNT, SWEEP, VIOLATED
from tidegauge.checker.spec.expectations import VIOLATED_BY
from tidegauge.checker.spec.keys import FEATURES, INITIAL, MECHANISMS, SCENARIOS, TESTGEN, VARIANT
from tidegauge.checker.spec.proof import ALL_SIZES
from tidegauge.checker.spec.protocol_source import MOST_INDIVIDUALS, Vocabulary
from tidegauge.checker.spec.toml_file import COUNTS, DEADLOCK, EXPECT, EXTENDS, INVARIANTS, PROGRESS
from tidegauge.checker.spec.user_invariants import OWN_INVARIANTS
from tidegauge.checker.spec.user_protocol import LARGEST, PROTOCOL, REFERENCE
from tidegauge.checker.study.spec.initial import EPOCH, IN_LOG, RECORD
from tidegauge.checker.study.spec.vocabulary import kafka_vocabulary
from tidegauge.model.errors import ModelError, UsageError
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, Variant
from tidegauge.model.kafka.bounds import LARGEST_BOUND
from tidegauge.model.kafka.feature import WITH
from tidegauge.model.language.domains import individual_name
from tidegauge.model.study.extension.assembly import name_of
from tidegauge.model.study.staging.build import assemble
from tidegauge.model.user_code import SUFFIX

Schema: TypeAlias = dict[str, Any]

DIALECT: Final = "https://json-schema.org/draft/2020-12/schema"

_COUNT_DESCRIPTIONS: Final = {
    "distinct": "States, without any reduction.",
    "orbits": "States up to symmetry.",
    "depth": "Breadth-first levels; the initial state is at depth 1.",
    "generated": "Successors, the initial state not included.",
}
_BOUND_DESCRIPTIONS: Final = {
    "replicas": "How many replicas there are.",
    "log_size": "How many records one log can hold.",
    "records": "How many records producers may write.",
    "epochs": "How many leader epochs there are: 0, 1, and so on.",
    "crashes": "How often brokers may go down, all together. Only for variants with crashes.",
    "losses": "In how many of these crashes records may be lost. Only with KRaft's controller and power failures.",
    "min_insync": "min.insync.replicas. Only for variants that observe producers.",
}

_REPLICA_PATTERN: Final = f"^[{individual_name(0)}-{individual_name(MOST_INDIVIDUALS - 1)}]$"
_SINGLE_REPLICA_KEYS: Final = {
    "leader": "The leader, if any.",
    "last_leader": "The last known leader, if there is no leader.",
}
_REPLICA_LIST_KEYS: Final = {
    "isr": "The in-sync replicas.",
    "eligible": "The eligible leader replicas (KIP-966).",
    "fenced": "Fenced brokers.",
    "removed": "Replicas that are no longer assigned.",
    "adding": "Replicas that were assigned in place of others, which are still to be removed.",
}


def spec_schema() -> Schema:
    """Return the whole schema.

    It allows the names of all variants together, since which names a spec may use is known only once it is loaded.
    """
    vocabulary = _merge_vocabularies()
    keys = _top_level_schemas() | {TESTGEN: _testgen_schema()}
    return {
        "$schema": DIALECT,
        "title": "tidegauge spec",
        "description": "A variant of the protocol, bounds, what is checked, and what is expected of it.",
        "type": "object",
        "properties": {key: keys[key] for key in KEYS},
        "additionalProperties": False,
        # A spec that extends another may take any key from there.
        "anyOf": [
            {"required": [EXTENDS]},
            # A Python file without a function's name may be a machine, for which all other keys have defaults.
            {"required": [PROTOCOL], "properties": {PROTOCOL: _string_schema(f"{re.escape(SUFFIX)}$")}},
            {"required": [PROTOCOL], "properties": dict.fromkeys((INVARIANTS, PROGRESS, DEADLOCK), False)},
            *(
                {"required": ["title", model_key, goal_key]}
                for model_key in (VARIANT, PROTOCOL)
                for goal_key in (INVARIANTS, PROGRESS, DEADLOCK)
            ),
        ],
        # Only the user's code knows the names and bounds that it defines, so those are checked only for plain Kafka.
        "if": {"anyOf": [{"required": [PROTOCOL]}, {"required": [MECHANISMS]}, _may_inherit_protocol()]},
        "then": {
            "not": {
                "required": [PROTOCOL],
                "anyOf": [{"required": [key]} for key in (VARIANT, MECHANISMS, FEATURES, INITIAL)],
            }
        },
        "else": {
            "properties": _kafka_bounds_and_actions(vocabulary)
            | {FEATURES: {"propertyNames": {"enum": list(_feature_schemas())}}},
            "if": {"required": [OWN_INVARIANTS]},
            "else": {"properties": _kafka_properties(vocabulary)},
        },
    }


def render() -> str:
    """The text of the schema's file."""
    return json.dumps(spec_schema(), indent=2, ensure_ascii=False) + "\n"


def _top_level_schemas() -> dict[str, Schema]:
    line = {"type": "string", "pattern": "^[^\\u0000-\\u001f\\u007f-\\u009f]*$"}
    return {
        "title": line | {"minLength": 1, "description": "What the spec is, in one line."},
        "source": line | {"description": "Where the rule comes from: a KIP, an issue, a paper."},
        "notes": {"type": "string", "description": "Further notes, on one or more lines."},
        EXTENDS: {
            "type": "string",
            "minLength": 1,
            "description": "Another spec, whose keys count unless this one gives them: a shipped name, or the path of "
            "a .toml file relative to this one. If the protocol or bounds differ, [expect] is not inherited.",
        },
        VARIANT: {"enum": list(NAMED_VARIANTS), "description": "A named combination of rules of the Kafka protocol."},
        PROTOCOL: {
            "type": "string",
            "pattern": REFERENCE,
            "description": "A custom protocol: FILE:FUNCTION, in or below the spec's directory. The "
            "function's parameters are the bounds. A FILE alone has one protocol, or is an edited machine.",
        },
        MECHANISMS: _name_list_schema(
            "Python files beside the spec or below its folder that add to the Kafka protocol."
        )
        | {"items": _string_schema(f"{re.escape(SUFFIX)}$")},
        OWN_INVARIANTS: {
            "type": "string",
            "pattern": f"{re.escape(SUFFIX)}$",
            "description": "A Python file with custom invariants, in or below the spec's directory.",
        },
        INVARIANTS: _name_list_schema("The invariants to check."),
        PROGRESS: _name_list_schema("The liveness properties to check."),
        DEADLOCK: {
            "type": "boolean",
            "description": "Also check NoDeadlock: every non-terminal state has an enabled step.",
        },
        "reachable": _name_list_schema("Witnesses: predicates that must be reachable."),
        "never_enabled": _name_list_schema("Actions that may stay disabled at these bounds."),
        **_declaration_schemas(),
        "bounds": _any_bounds_schema("How large the model is."),
        FEATURES: _table_schema("Single rules in which the spec differs from its variant.", _feature_schemas())
        | {"additionalProperties": {"type": "string"}},
        INITIAL: _initial_schema(),
        EXPECT: _expect_table_schema(),
        "gate": _table_schema("Additional checks for `tidegauge gate`.", {COUNTS: _exact_counts_schema()}),
        "quick": _any_bounds_schema("Smaller bounds for overviews, where they differ from [bounds]."),
        SWEEP: {
            "type": "object",
            "description": "Bounds with several values each: check goes through all combinations.",
            "additionalProperties": {"type": "array", "items": _integer_schema(0), "minItems": 1, "uniqueItems": True},
            "minProperties": 1,
        },
        "certify": _certify_schema(),
        SCENARIOS: {"type": "object", "additionalProperties": _scenario_schema()},
        "method": {
            "enum": [*METHODS, ALL_SIZES],
            "description": "auto tries induction; quick also stops at the first counterexample; "
            "all-sizes chooses the bounds, and tries a proof for all sizes.",
        },
    }


def _declaration_schemas() -> dict[str, Schema]:
    """Return the schemas of the keys that declare what a design is meant to block or assume."""
    return {
        "restricts": _name_list_schema(
            "The restrictions that an edit or custom code is meant to have, by the names that check prints; "
            "a check fails on any other."
        ),
        "durable": _name_list_schema(
            "For a machine: the new variables of a broker that a crash keeps, or takes for the disk."
        ),
        "reliable": _name_list_schema(
            "For a machine: the kinds of message whose loss would leave the partition stuck."
        ),
        "within_bounds": _name_list_schema(
            "For a machine: the properties that may pass although they hold only within bounds that tidegauge chose."
        ),
    }


def _testgen_schema() -> Schema:
    actions = {"type": "array", "items": {"type": "string"}, "uniqueItems": True}
    groups = {"type": "array", "items": actions}
    return {
        "type": "object",
        "description": "How an implementation differs from the model, for `tidegauge testgen`.",
        "properties": {
            "eager": {**actions, "description": "Actions that the code takes by itself, as soon as it can."},
            "same_call": {**groups, "description": "Groups of actions that are one call of the code."},
            "never_refused": {**actions, "description": "Actions with a condition that only the model checks."},
        },
        "additionalProperties": False,
    }


def _scenario_schema() -> Schema:
    steps = {"type": "array", "items": {"type": "string"}}
    description = "A run: its steps, a condition that is true after them, and steps that are then refused."
    return _table_schema(description, {"steps": steps, "then": _string_schema(r"\S"), "refused": steps}) | {
        "minProperties": 1
    }


def _certify_schema() -> Schema:
    keys = {
        "bounds": _any_bounds_schema("The proof's bounds, where they differ from [bounds]."),
        "invariants": _name_list_schema(
            "What to prove; by default every invariant that is not expected to be violated."
        ),
        "all_sizes": {
            "description": "true: prove them for all sizes instead. A list: also prove these for all sizes.",
            "anyOf": [{"type": "boolean"}, _name_list_schema("Invariants that are expected to hold.")],
        },
        "fixed": _name_list_schema("Of crashes and losses, those that keep their values in the proof for all sizes."),
    }
    return _table_schema("An inductive proof that `tidegauge gate` requires. Only `fixed` is inherited.", keys)


def _may_inherit_protocol() -> Schema:
    """Specs that may inherit a custom protocol from the spec that they extend: a file, or a shipped example."""
    examples = [name for name in shipped_specs() if name.startswith(EXAMPLES)]
    short_names = [name.rpartition("/")[2] for name in examples]
    base_pattern = "|".join([rf".*{re.escape(SPEC_SUFFIX)}", *map(re.escape, (*examples, *short_names))])
    return {
        "required": [EXTENDS],
        "properties": {EXTENDS: {"pattern": f"^(?:{base_pattern})$"}},
        "not": {"required": [VARIANT]},
    }


def _kafka_bounds_and_actions(vocabulary: Vocabulary) -> dict[str, Schema]:
    sweep_schema = {"propertyNames": {"enum": list(asdict(Bounds()))}}
    actions = {"items": {"enum": list(vocabulary.actions)}}
    return {
        "never_enabled": actions,
        "bounds": _kafka_bounds_schema(),
        # A bound that `[quick]` leaves out comes from `[bounds]`, so the model's defaults would mislead.
        "quick": _kafka_bounds_schema(defaults=False),
        SWEEP: sweep_schema,
    }


def _kafka_properties(vocabulary: Vocabulary) -> dict[str, Schema]:
    """The property names allowed in specs of the Kafka protocol that define none of their own."""
    return {
        INVARIANTS: {"items": {"enum": list(vocabulary.invariants)}},
        PROGRESS: {"items": {"enum": list(vocabulary.progress)}},
        "reachable": {"items": {"enum": list(vocabulary.witnesses)}},
        EXPECT: {"propertyNames": {"enum": [*vocabulary.properties, COUNTS]}},
    }


def _table_schema(description: str, properties: dict[str, Schema]) -> Schema:
    return {
        "type": "object",
        "description": description,
        "properties": properties,
        "additionalProperties": False,
    }


def _name_list_schema(description: str) -> Schema:
    return {"type": "array", "items": {"type": "string"}, "uniqueItems": True, "description": description}


def _any_bounds_schema(description: str) -> Schema:
    return {
        "type": "object",
        "description": description,
        "additionalProperties": _integer_schema(0) | {"type": ["integer", "boolean"], "maximum": LARGEST},
    }


def _kafka_bounds_schema(defaults: bool = True) -> Schema:
    properties: dict[str, Schema] = {}
    for name, default in asdict(Bounds()).items():
        integer = _integer_schema(_least_bound(name)) | {
            "maximum": LARGEST_BOUND,
            "description": _BOUND_DESCRIPTIONS[name],
        }
        properties[name] = integer | ({"default": default} if defaults else {})
    return {"properties": properties, "additionalProperties": False}


def _least_bound(name: str) -> int:
    """Return 0 or 1, by trying whether `Bounds` accepts 0."""
    try:
        replace(Bounds(), **{name: 0})
    except UsageError:
        return 1
    return 0


def _feature_schemas() -> dict[str, Schema]:
    return {feature.name: _feature_schema(feature) for feature in fields(Variant)}


def _feature_schema(feature: Field[Any]) -> Schema:
    doc = feature.metadata["doc"]
    choices = {"enum": list(feature.metadata["choices"])}
    # A feature marked "own" also takes a user's `file.py:function`, and `truncation` takes a whole `file.py`.
    user_code = _string_schema(re.escape(SUFFIX) + (r":\w+$" if feature.metadata["own"] else "$"))
    allowed = {"anyOf": [choices, user_code]} if feature.name == "truncation" or feature.metadata["own"] else choices
    return {**allowed, "default": feature.default, "description": f"{doc[:1].upper()}{doc[1:]}."}


def _initial_schema() -> Schema:
    replica_name = {"type": "string", "pattern": _REPLICA_PATTERN}
    partition_keys = {
        "leader_epoch": _integer_schema(0) | {"description": "The last leader epoch that the controller gave."},
        **{key: replica_name | {"description": text} for key, text in _SINGLE_REPLICA_KEYS.items()},
        **{key: _name_list_schema(text) | {"items": replica_name} for key, text in _REPLICA_LIST_KEYS.items()},
        "committed": _name_list_schema("Records that were acknowledged, and could be read.")
        | {"items": _string_schema(RECORD)},
    }
    table = _table_schema("The state that everything starts from, instead of the variant's own.", partition_keys)
    return table | {"patternProperties": {_REPLICA_PATTERN: _initial_replica_schema()}}


def _initial_replica_schema() -> Schema:
    starts = {"type": "object", "additionalProperties": False, "patternProperties": {EPOCH: _integer_schema(0)}}
    parts: dict[str, Schema] = {
        "log": {
            "type": "array",
            "items": _string_schema(IN_LOG),
            "description": "A record and its epoch at each offset.",
        },
        "high_watermark": _integer_schema(0)
        | {"description": "The offset up to which it knows records to be committed."},
        "epoch_cache": starts | {"description": "Where epochs start, if not as the log has it."},
        "up": {"type": "boolean", "description": "The broker has started but has no metadata yet."},
        "clean": {"type": "boolean", "description": "The broker shut down cleanly."},
    }
    return _table_schema("What one replica has.", parts)


def _string_schema(pattern: str) -> Schema:
    return {"type": "string", "pattern": pattern}


def _expect_table_schema() -> Schema:
    counts = {
        name: _integer_schema(minimum) | {"description": _COUNT_DESCRIPTIONS[name]}
        for name, minimum in LEAST_COUNT.items()
    }
    table = _table_schema("Exact sizes of the state space.", counts) | {"minProperties": 1}
    return {
        "type": "object",
        "description": "What is expected of each invariant at these bounds.",
        "properties": {COUNTS: table},
        "minProperties": 1,
        "additionalProperties": _expectation_schema(),
    }


def _expectation_schema() -> Schema:
    violated = _table_schema(
        "Violated, with a shortest counterexample of this many steps.", {VIOLATED: _integer_schema(1)}
    )
    steps = {"type": "array", "items": {"type": "string"}, "minItems": 1}
    replayed = _table_schema("Violated by these steps, which are replayed in place of a search.", {VIOLATED_BY: steps})
    holds = {"enum": [HOLDS, UNEXERCISED]}
    return {"oneOf": [holds, violated | {"required": [VIOLATED]}, replayed | {"required": [VIOLATED_BY]}]}


def _exact_counts_schema() -> Schema:
    return {"const": EXACT, "description": "Compare every count given, with a second search if necessary."}


def _integer_schema(minimum: int) -> Schema:
    return {"type": "integer", "minimum": minimum}


def _merge_vocabularies() -> Vocabulary:
    """Return the names that any variant offers to a spec."""
    # Include the properties that are built only if a spec selects them.
    vocabularies = [vocabulary._with_optional_properties for vocabulary in _sample_vocabularies()]
    return Vocabulary(
        tuple(dict.fromkeys(name for vocabulary in vocabularies for name in vocabulary.invariants)),
        tuple(dict.fromkeys(name for vocabulary in vocabularies for name in vocabulary.witnesses)),
        {name: parameters for vocabulary in vocabularies for name, parameters in vocabulary.actions.items()},
        progress=tuple(dict.fromkeys(name for vocabulary in vocabularies for name in vocabulary.progress)),
    )


def _sample_vocabularies() -> Iterator[Vocabulary]:
    """Yield the vocabularies of variants that differ from a named variant in one feature, and in what that needs.

    There are too many variants to try them all, but this leaves out no choice of any feature.
    """
    seen_variants = set[Variant]()
    seen_names = set[str]()
    for base_variant, change in itertools.product(NAMED_VARIANTS.values(), list(_single_feature_changes())):
        with contextlib.suppress(UsageError, ModelError):  # these rules do not go together
            variant = base_variant.changed(change)
            if variant not in seen_variants:
                seen_variants.add(variant)
                # `assemble` only collects the variant's Python functions (`parts`), which is cheap.
                names = set(map(name_of, assemble(variant, Bounds()).parts))
                if not names <= seen_names:  # building the protocol is slow, so do it only for new names
                    yield kafka_vocabulary(variant)
                    seen_names |= names


def _single_feature_changes() -> Iterator[dict[str, str]]:
    """Yield each choice of each feature, alone and with each of the settings that it may need."""
    for feature in fields(Variant):
        # `needs` lists alternative prerequisites of the feature, and `choice_needs` those of single choices.
        needs = [_parse_settings(need) for need in feature.metadata["needs"]]
        for choice, prerequisites in itertools.product(feature.metadata["choices"], [{}, *needs]):
            yield {**prerequisites, feature.name: choice}
            for choice_need in feature.metadata["choice_needs"].get(choice, ()):
                yield {**prerequisites, **_parse_settings(choice_need), feature.name: choice}
    # Some actions exist only where these meet.
    yield _parse_settings(
        "batches=up-to-two with retention=delete with fetch_answers=may-be-late with consumer=from-leader"
    )


def _parse_settings(text: str) -> dict[str, str]:
    """Turn a text such as `a=x with b=y` into a dict."""
    return dict(pair.split("=") for pair in text.split(WITH))


if __name__ == "__main__":
    sys.stdout.write(render())
