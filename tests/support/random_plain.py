"""Seeded random programs in plain Python, over the state of `plain_programs`."""

import random
import re
import textwrap

from plain_programs import HEAD

#: For each type, its leaves and its other forms. N is a number, K one that fits the state, O one or None, B a bool,
#: C any condition, W a node, S a set of nodes, R a record, Q a sequence, and I numbers to iterate. `@` is a new
#: variable of a loop, and `$` a type that may use it.
FORMS = {
    "K": ("s.n; s.m; 0; k; own.n", "(<K> if <C> else <K>); min(<K>, <K>); <R>.n; (<O> or 0); max(s.cache, default=0)"),
    "N": (
        "s.n; s.m; a; b; 1; 2; -1",
        """<K>; <K>; (<N> + <N>); (<N> - <N>); (<N> if <C> else <N>); max(<N>, <N>); min(<N>, <N>, <N>); abs(<N>);
        len(<Q>); len(<S>); len(s.cache); <Q>[<K> - s.m]; <Q>[-1]; s.cache[<K>]; s.cache.get(<N>, <N>); (<O> + 1);
        (<N> or <N>); (<N> and <N>); (<B> + <N>); max(<I>, default=<N>); min(<I>); sum(<$B> for @ in <I>); sum(<I>);
        min((<$N> for @ in <I> if <$C>), default=<N>); next((<$N> for @ in <I> if <$C>), <N>); helper(s, <N>, <O>);
        [<$N> for @ in <I> if <$C>][-1]; (2, 0, 1)[<N>]; pair[1]; (lambda z: z + <N>)(<N>); len(xs);
        max(s.nodes[w].n + <N> for w in s.nodes); max(<I>, key=lambda @: <$N>, default=<N>);
        min(<N>, <N>, key=abs); min(s.cache, key=s.cache.get, default=<N>); <Q>.count(<N>); <Q>.count(<O>);
        <Q>.index(<K>); (q.index(o) if o in q else <N>); xs.count(<N>); (xs + [a]).index(a)""",
    ),
    "O": (
        "s.opt; o; own.opt",
        """<K>; (None if <C> else <K>); (<O> if <C> else <O>); s.cache.get(<N>); <R>.opt; (<O> or <O>); (<O> and <O>);
        max(<Q>, default=None); next((@ for @ in s.cache if <$C>), None)""",
    ),
    "B": (
        "s.flag; f; (s.n < s.m); (a == s.m); (s.role == 'busy')",
        """(<N> < <N>); (<N> >= <N>); (<N> != <N>); (<N> <= <N> < <N>); (not <C>); (<B> and <B>); (<B> or <B>);
        (<O> is None); (<O> is not None); (<O> == <O>); (<O> == <N>); (o is not None and o > <N>); (<W> in <S>);
        (s.who not in <S>); (s.who == <W>); (<N> in <I>); (<O> in s.cache); (<O> in (None, <N>)); (<S> <= <S>);
        (<S> == <S>); (<Q> == <Q>); any(<$C> for @ in <I>); all(<$C> for @ in <I> if <$C>); (<Q> == []);
        ((<N>, <N>) < pair); (pair == (<N>, <O>)); (<B> if <C> else <B>); s.marks[<K>]; (<B> == <B>);
        all(s.nodes[w].n < s.n for w in <S>); any(x < y for x in xs for y in xs); (<B> & <B>)""",
    ),
    "C": (
        "s.flag; f; s.log; s.opt; s.who; s.isr; s.cache; xs",
        "<B>; <B>; <B>; <N>; <O>; <S>; (<C> and <C>); (<C> or <C>)",
    ),
    "W": ("s.me", "(s.who or <W>); next((w for w in s.nodes if w in <S>), <W>)"),
    "S": (
        "s.isr; s.up; members",
        """(<S> | <S>); (<S> & <S>); (<S> - {<W>}); {<W>}; (<S> or <S>); (<S> if <C> else set()); set(<S>);
        {w for w in <S> if s.nodes[w].n > <N>}""",
    ),
    "R": ("own; s.nodes[s.me]", "s.nodes[<W>]; (<R> if <C> else <R>)"),
    "Q": ("s.log; s.queue; q", "<Q>[:<N>]; <Q>[<N>:]; <Q>[<O>:<N>]; (<Q> if <C> else <Q>)"),
    "I": (
        "s.log; s.cache; xs; (1, s.n)",
        """<Q>; range(<K>); range(<K>, len(<Q>)); range(<K>, -1, -1); reversed(<Q>); s.cache.values(); sorted(s.seen);
        sorted(s.cache, reverse=True); [<$N> for @ in <I> if <$C>]; [i + x for i, x in enumerate(<I>)]; [<N>, <N>];
        [i + e - x for i, (e, x) in enumerate(s.cache.items())];
        [e for e, x in s.cache.items() if x <= <N>]; list(<I>)""",
    ),
}
LOCAL = """a = <N>; b = <N>; a += <N>; k = <K>; o = <O>; f = <B>; a, b = b, <N>; pair = <N>, <N>; own = <R>;
    members = s.up; q = s.queue; xs = [<$N> for @ in <Q> if <$C>]; xs = xs + [<N>]; a, b = pair; assert <C> or <C>;
    a, b = EpochEnd(<N>, <N>); k, (a, b) = <K>, pair; a = b = <N>; b = a + (a := <N>) - a"""
EFFECTS = """s.n = <K>; s.m = <K>; s.out += <N>; s.out = <N>; s.opt = <O>; s.flag = <B>; <R>.n = <K>; own.opt = <O>;
    s.who = <W> if <C> else None; s.role = 'idle' if <C> else 'busy'; members.add(<W>); s.up.discard(s.who);
    s.isr.remove(<W>); members |= <S>; s.up -= <S>; s.marks[<K>] = <B>; s.cache[<K>] = <K>; s.cache.pop(<N>, None);
    del q[<N>:]; k = q.pop() if q else 0; k = q.pop(0); require(<C> or <C>); s.seen.add(<K>); s.seen.discard(<O>);
    f = bool(q and q.pop()); _ = len(q) < 3 and q.append(s.n); s.n, s.m = s.m, <K>; q.clear()"""
START = "b, k, f, pair, xs = s.m, s.n, s.flag, (s.n, 1), [x for x in s.queue if x]\n"
START += "own, members, q = s.nodes[s.me], s.isr, s.log\n"
TOTAL = "a + 2 * b + 3 * k + 5 * f + (7 if o is None else o) + pair[0] + len(xs) + own.n + len(members) + len(q)"


class Writer:
    def __init__(self, seed):
        self.rng, self.loops, self.in_helper = random.Random(seed), 0, True

    def pick(self, forms, *more):
        listed = [each.strip() for each in forms.split(";") if not (self.in_helper and "helper" in each)]
        return self.rng.choice([*listed, *more])

    def filled(self, form, depth, names):
        self.loops += 1
        new = f"v{self.loops}"

        def part(found):
            known = [*names, new] if found[1] else names
            leaves, others = FORMS[found[2]]
            if depth <= 0 or self.rng.random() < 0.3:
                more = known if found[2] == "N" else [f"({each} > s.n)" for each in known if found[2] in "BC"]
                more = more or [key for each in known if each[0] + found[2] == "eK" for key in (each, f"(2 - {each})")]
                return self.pick(leaves, *more * 4)
            return self.filled(self.pick(others), depth - 1, known)

        return re.sub(r"<(\$?)([A-Z])>", part, form.replace("@", new))

    def block(self, depth, names, may_jump=True):
        lines = [self.statement(depth, names) for _ in range(self.rng.randint(1, 3 if depth > 1 else 2))]
        if may_jump and self.rng.random() < 0.4:
            jumps = "return <N>" if self.in_helper else "return; return; require(False)"
            lines.append(self.filled(self.pick(jumps, *["break", "continue"] * 2 * bool(names)), 1, names))
        return textwrap.indent("\n".join(lines), "    ")

    def statement(self, depth, names):
        kind = self.rng.random() if depth else 1
        if kind > 0.55:
            return self.filled(self.pick(LOCAL if self.in_helper or self.rng.random() < 0.6 else EFFECTS), 2, names)
        if kind < 0.35 or depth > 2:
            test = self.pick("(o := <O>) is not None and <C>", *["<C>"] * 7)
            text = f"if {self.filled(test, 2, names)}:\n{self.block(depth - 1, names)}"
        elif kind < 0.42:
            head = f"for e{depth}, t{depth} in {self.pick('s.cache.items(); enumerate(q); list(s.cache.items())')}"
            text = f"{head}:\n{self.block(depth - 1, [*names, f'e{depth}', f't{depth}'], False)}"
        else:
            head = f"for t{depth} in {self.filled('<I>', 1, names)}"
            text = f"{head}:\n{self.block(depth - 1, [*names, f't{depth}'], self.rng.random() < 0.2)}"
        return text + (f"\nelse:\n{self.block(depth - 1, names)}" if self.rng.random() < 0.4 else "")


def random_program(seed):
    writer, start = Writer(seed), textwrap.indent(START, "    ")
    helper = f"def helper(s, a, o):\n{start}{writer.block(2, [], False)}\n    return a - b\n"
    writer.in_helper = False
    first = writer.pick("s.n; s.n; helper(s, s.m, s.opt)")
    act = f"def act(s):\n    a, o = {first}, s.opt\n{start}{writer.block(2 + (seed % 4 == 0), [], False)}\n"
    return f"{HEAD}{helper * ('helper' in act)}{act}    s.out += {TOTAL}\n"
