"""Reads the corpus of designs in `tests/designs/`, whose README has the format."""

import tomllib
from functools import cache

from source_tree import ROOT

FOLDER = ROOT / "tests/designs"


def list_designs():
    return sorted(path.relative_to(FOLDER).with_suffix("").as_posix() for path in FOLDER.rglob("*.diff"))


@cache
def describe_design(name):
    return tomllib.loads((FOLDER / f"{name}.toml").read_text(encoding="utf-8"))


def summarise_gate(entry):
    """Return the part of one spec's JSON that the corpus pins. It has no sentence, and nothing about a trace.

    After a violation, what else is known depends on which search came first, and is left out.
    """
    result = entry["result"]
    verdicts = {name: _describe_verdict(verdict) for name, verdict in result["invariants"].items()}
    findings = [finding for finding in entry["findings"] if finding["kind"] != "as wished"]
    findings = [finding for finding in findings if finding["about"] != "invariant"]
    requirements = {row["name"]: row["status"] for row in result.get("requirements", []) if row["status"] != "shown"}
    if "violated" in verdicts.values():
        verdicts = {name: verdict for name, verdict in verdicts.items() if verdict == "violated"}
        findings = [finding for finding in findings if finding["kind"] != "inconclusive"]
        requirements = {}
    return {
        "exit_code": entry["exit_code"],
        "verdicts": verdicts,
        "findings": sorted({f"{finding['kind']}: {finding['name']}" for finding in findings}),
        "requirements": requirements,
    }


def _describe_verdict(verdict):
    if verdict["verdict"] != "holds":
        return verdict["verdict"]
    scope = "within bounds"
    if verdict.get("scope", {}).get("records") == "unbounded":
        scope = "for all sizes and any cluster" if verdict.get("any_cluster") else "for all sizes"
    return f"holds {scope}, not exercised" if verdict.get("exercised") is False else f"holds {scope}"
