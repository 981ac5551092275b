"""Output for people and programs: console reports, counterexamples and result documents."""
