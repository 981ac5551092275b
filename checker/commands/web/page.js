// A walk through a model. Every state and every choice comes from the server, which forgets it at once; this page keeps
// the tree of all walks, and the address has the one that is shown. When the design is saved, the page loads itself
// again, and asks the server what is left of each walk.
(() => {
  const byId = (id) => document.getElementById(id);
  const model = JSON.parse(byId("model").textContent);
  const { make, within, diagram } = drawing({});

  // The tree. Below its root are the initial states, below those the steps taken from them. `ahead` is the child that
  // was visited last: the one that redo takes.

  const root = recall(model.model);
  let here = root;
  let picks = []; // what each numbered step does here
  let widest = 1; // blocks in the longest lane so far, so that lanes do not jump

  function child(parent, step, sentence = "") {
    const known = parent.children.find((each) => each.step === step);
    const found = known ?? { parent, step, sentence, children: [], ahead: null, view: null };
    if (!known) parent.children.push(found);
    return found;
  }

  const nodeOf = (walk, tree = root) => walk.reduce((node, step) => child(node, step), tree);
  const pathTo = (node) => (node.parent ? [...pathTo(node.parent), node] : []);
  const walkTo = (node) => pathTo(node).map((each) => each.step);
  const depth = (node) => pathTo(node).length - 1;
  const onward = (node) => (node.ahead ? [node.ahead, ...onward(node.ahead)] : []);
  const endOf = (node) => onward(node).at(-1) ?? node;
  const leavesOf = (node) => (node.children.length ? node.children.flatMap(leavesOf) : [node]);
  const sizeOf = (node) => node.children.reduce((sum, each) => sum + sizeOf(each), 1);
  const addressOf = (node) => `#${[model.model, ...walkTo(node)].join(".")}`;

  // Give the steps up to a node their sentences, and make them the ones that redo takes.
  function lead(node, sentences) {
    pathTo(node).slice(1).forEach((each, number) => (each.sentence = sentences[number]));
    for (const each of pathTo(node)) each.parent.ahead = each;
  }

  // The server

  const SILENT = "tidegauge is not responding. Restart it; the part of the URL after # restores this trace.";
  const RESTARTED = "tidegauge was restarted. Open the URL that it has printed, and add the part of this URL from # on.";

  // A restarted server has another token, and refuses this page's.
  async function request(what, options) {
    const answer = await fetch(what, options).catch(() => null);
    if (answer?.status === 403) throw new Error(RESTARTED);
    const document = await answer?.json().catch(() => null);
    if (!document) throw new Error(SILENT);
    return { isAccepted: answer.ok, document };
  }

  async function ask(what, node, { version = model.model, action = "" } = {}) {
    const body = JSON.stringify(walkTo(node));
    const headers = { Model: encodeURIComponent(version), Action: encodeURIComponent(action) };
    const { isAccepted, document } = await request(what, { method: "POST", headers, body });
    if (!isAccepted) {
      forget(node);
      throw new Error(document.error);
    }
    return document;
  }

  function forget(node) {
    if (!node.parent || node.view || node.children.length) return;
    node.parent.children = node.parent.children.filter((each) => each !== node);
    forget(node.parent);
  }

  // "unloaded" has the state of the server and the files, and "trouble" what went wrong with the user's last input.
  function tell(trouble, place = "trouble") {
    if ([SILENT, RESTARTED].includes(trouble) && place === "trouble" && model.revision !== null) return tell(trouble, "unloaded");
    if (byId(place).textContent !== trouble) byId(place).textContent = trouble; // a screen reader repeats an alert
    byId(place).hidden = !trouble;
  }

  async function attempt(work) {
    try {
      tell("");
      await work();
    } catch (error) {
      tell(error.message);
    }
  }

  // Navigation

  const go = (node) => attempt(() => visit(node));

  async function visit(node, { replacesAddress = !location.hash } = {}) {
    const held = ["choices", "steps", "properties", "broken", "state"].find((id) => byId(id).contains(document.activeElement));
    node.view ??= await ask("view", node);
    lead(node, node.view.steps);
    const end = endOf(node);
    end.view ??= await ask("view", end).catch(() => null); // it may have a cause to show
    here = node;
    show();
    const isNew = !replacesAddress && location.hash !== addressOf(node);
    history[isNew ? "pushState" : "replaceState"](model.revision, "", addressOf(node));
    remember();
    if (held) focusAfter(held);
    await showDisabled();
  }

  // The focused element is redrawn, so a keyboard user would have to start again at the top of the page.
  // In one column the page has scrolled to the new state, and the focus follows it there.
  function focusAfter(held) {
    if (held === "state") return byId("state").focus({ preventScroll: true });
    const selector = held === "choices" ? "#choices button" : "#steps [aria-current]";
    const next = held !== "broken" && matchMedia("(min-width: 62rem)").matches && document.querySelector(selector);
    (next || byId("sentence")).focus();
  }

  const undo = () => here.parent !== root && go(here.parent);
  const redo = () => here.ahead && go(here.ahead);

  // Requests run in order, however fast the user types.

  let busy = Promise.resolve();
  const soon = (work) => () => (busy = busy.then(work));

  // Each entry of the browser's history has the revision of the design that it showed.
  const fromAddress = () =>
    attempt(async () => {
      const [version, ...walk] = location.hash.slice(1).split(".");
      if (!version) return visit(nodeOf(model.begin));
      try {
        if (!walk.length || !walk.every((step) => /^\d+$/.test(step))) throw new Error("This link names no trace.");
        const isCurrent = version === model.model && (history.state ?? model.revision) === model.revision;
        await (isCurrent ? visit(nodeOf(walk.map(Number))) : keepWalks(version, walk.map(Number)));
      } catch (error) {
        await visit(here === root ? nodeOf(model.begin) : here, { replacesAddress: true });
        tell(`The link cannot be followed: ${error.message}`);
      }
    });

  // Following the design's files

  // Take the tree of an earlier version over, and go to what is left of the walk that was shown.
  async function keepWalks(version, walk) {
    const tree = recall(version);
    const shown = nodeOf(walk, tree);
    let shortened = 0;
    for (const leaf of leavesOf(tree).filter((each) => each !== endOf(shown))) {
      const { node } = await keepWalk(version, leaf);
      if (depth(node) < depth(leaf)) shortened += 1;
    }
    const { notes } = await keepWalk(version, endOf(shown));
    if (shortened) notes.push(`Steps were dropped from ${shortened} other ${shortened === 1 ? "branch" : "branches"}.`);
    await visit((await keepWalk(version, shown)).node, { replacesAddress: true });
    byId("reloaded").replaceChildren(...notes.map((note) => within(make("p"), ...quoted(note))));
  }

  async function keepWalk(version, earlier) {
    const kept = await ask("kept", earlier, { version });
    if (kept.model !== model.model) return reload(); // it was saved once more
    const node = nodeOf(kept.walk);
    lead(node, kept.steps);
    return { node, notes: kept.notes };
  }

  // The promise is never kept, so that nothing else happens to this page.
  const reload = () => new Promise(() => location.reload());

  const POLL_MILLISECONDS = 700;

  async function watchSaves() {
    const saves = await request("saves").then(({ document }) => document, ({ message }) => ({ error: message }));
    tell(saves.error, "unloaded");
    if (saves.revision > model.revision) soon(reload)();
    else setTimeout(watchSaves, POLL_MILLISECONDS);
  }

  // The tree survives a reload of the page, for as long as its tab is open. So does what the user has opened.

  function remember() {
    const lastAhead = ({ children, ahead }) => [...children].sort((one, other) => (one === ahead) - (other === ahead));
    const plain = (node) => [node.step, node.sentence, lastAhead(node).map(plain)];
    try {
      sessionStorage.setItem(`tree ${model.model}`, JSON.stringify(lastAhead(root).map(plain)));
      sessionStorage.setItem("open", JSON.stringify(isOpen));
    } catch {
      // Storage is full or blocked: the walk itself is in the address.
    }
  }

  function recall(version) {
    const tree = { parent: null, children: [], ahead: null };
    const grow = (parent) => ([step, sentence, children]) => {
      parent.ahead = child(parent, step, sentence);
      children.forEach(grow(parent.ahead));
    };
    JSON.parse(sessionStorage.getItem(`tree ${version}`) ?? "[]").forEach(grow(tree));
    return tree;
  }

  // Drawing

  // Each step draws the page anew, so what the user has opened or closed is kept by name.
  const isOpen = JSON.parse(sessionStorage.getItem("open")) ?? { cause: true };

  const disclosure = (name, classes, ...content) => keepOpen(name, within(make("details", classes), ...content));

  function keepOpen(name, element) {
    element.open = Boolean(isOpen[name]);
    element.firstElementChild.addEventListener("click", () => {
      isOpen[name] = !element.open;
      remember();
    });
    return element;
  }

  function show() {
    const { view } = here;
    byId("sentence").textContent = view.frame.sentence;
    byId("position").textContent = depth(here) ? `after ${depth(here)} ${depth(here) === 1 ? "step" : "steps"}` : "at the start";
    byId("undo").disabled = here.parent === root;
    byId("redo").disabled = !here.ahead;
    byId("kept").textContent = "";
    byId("reloaded").replaceChildren();
    byId("broken").replaceChildren(...notes(view));
    const spaceTime = view.diagram && diagram(view.diagram);
    byId("state").replaceChildren(...state(view, spaceTime?.element));
    spaceTime?.mark(depth(here));
    byId("properties").replaceChildren(...properties(view));
    byId("choices").replaceChildren(...choices(view));
    byId("impossible").hidden = !view.actions.some((each) => each.disabled);
    byId("steps").replaceChildren(...past());
    keepInView();
  }

  // In one column the page scrolls, and the state comes first. Otherwise each part scrolls by itself.
  function keepInView() {
    const { top } = byId("here").getBoundingClientRect();
    if (top < 0 || top > innerHeight / 2) byId("here").scrollIntoView();
    const list = byId("past").getBoundingClientRect();
    const step = byId("steps").querySelector("[aria-current]").getBoundingClientRect();
    byId("past").scrollTop += Math.min(step.top - list.top, 0) + Math.max(step.bottom - list.bottom, 0);
  }

  const notes = (view) => [...banner(view.broken), ...lost(view), ...(view.seen ? [make("p", "seen", view.seen)] : [])];

  const lost = (view) => (view.broken.length ? view.lost.map((text) => make("p", "lost", text)) : []);

  const DIFF_CLASSES = { "- ": "diff", "+ ": "diff new", "  ": "diff context" };

  // The cause of a violation stays while the user goes back through the steps that lead to it.
  function findCause() {
    const violating = [here, ...onward(here).reverse()].find(({ view }) => view?.broken.length && view.cause.length);
    const [, heading, texts, marked = []] = violating?.view.cause ?? [];
    return { heading, texts, marked };
  }

  // The cause can be long, so it goes below the logs, which show the loss.
  function cause() {
    const { heading, texts } = findCause();
    if (!heading) return [];
    const paragraphs = texts.map((text) => {
      const classes = DIFF_CLASSES[text.slice(0, 2)];
      return classes ? make("p", classes, text) : within(make("p"), ...quoted(text));
    });
    return [disclosure("cause", "reason cause", make("summary", "", heading), ...paragraphs)];
  }

  function state(view, spaceTime) {
    widest = Math.max(widest, view.width);
    const { messages, lanes, inFlight, changed } = drawing({ ...view, width: widest });
    const { frame } = view;
    const exactly = frame.step && within(make("section"), make("h2", "", "What changed"), make("p", "step", frame.step), changed(frame.changes));
    const panel = within(make("div"), messages(frame), lanes(frame), inFlight(view.in_flight), legend(view), ...cause());
    return [within(make("div", "picture"), panel, spaceTime), exactly, whole(view)].filter((each) => each);
  }

  function legend(view) {
    const items = [...view.legend, ...view.signs].map(([label, name]) => make("li", "", `${label}: ${name}`));
    return items.length ? within(make("ul", "legend"), ...items) : null;
  }

  function whole(view) {
    const list = make("dl", "changes");
    for (const [path, value] of view.values) within(list, make("dt", "path", path), make("dd", "path", value));
    return disclosure("state", "", make("summary", "", "Full state"), list);
  }

  // Properties and witnesses

  const isFeatured = (name) => !model.featured.length || model.featured.includes(name);

  function properties(view) {
    const items = (all, draw, featured) => all.filter(({ name }) => isFeatured(name) === featured).map(draw);
    const list = (drawn) => within(make("ul", "standings"), ...drawn);
    const sections = [
      ["Invariants", items(view.invariants, invariant, true)],
      ["Liveness", items(view.progress, progress, true)],
      ["Witnesses", items(view.witnesses, witness, true)],
    ].filter(([, drawn]) => drawn.length).map(([title, drawn]) => within(make("section"), make("h2", "", title), list(drawn)));
    const others = [...items(view.invariants, invariant, false), ...items(view.progress, progress, false), ...items(view.witnesses, witness, false)];
    if (others.length) sections.push(disclosure("properties", "", make("summary", "", `Other properties (${others.length})`), list(others)));
    return sections.concat(meanings([...view.invariants, ...view.progress, ...view.witnesses].filter((each) => each.summary)));
  }

  // One disclosure for all items, since one for each would be slow to tab through.
  function meanings(predicates) {
    if (!predicates.length) return [];
    const list = within(make("dl"), ...predicates.flatMap(({ name, summary }) => [make("dt", "", name), make("dd", "", summary)]));
    return [disclosure("definitions", "meanings", make("summary", "", "Definitions"), list)];
  }

  const when = (step) => (step ? `step ${step}` : "the start");

  function invariant(one) {
    if (one.since === null) return standing(one, "good", "holds", "", "violated");
    if (one.is_true) return standing(one, "good", "holds", `violated at ${when(one.since)}`);
    return standing(one, "bad", "violated", `since ${when(one.since)}`);
  }

  function progress(one) {
    if (one.is_true) return standing(one, "good", "not pending", "", "violated");
    return standing(one, "", "pending", `pending since ${when(one.since)}`, "violated");
  }

  function witness(one) {
    if (one.since === null) return standing(one, "", "not reached", "", "reached");
    return standing(one, "good", "reached", `at ${when(one.since)}`);
  }

  const SIGNS = { good: "✓", bad: "✗", "": "·" };

  // `label` is the sign's accessible name; with a `goal`, a stored walk there is offered.
  function standing({ name, summary }, look, label, since, goal) {
    const sign = make("span", "sign", SIGNS[look]);
    sign.setAttribute("role", "img");
    sign.setAttribute("aria-label", label);
    const item = within(make("li", look), sign, ...breakable(name));
    item.title = summary;
    if (since) within(item, make("small", "", since));
    const way = goal && model.ways[name];
    return within(item, way && way.join() !== walkTo(here).join() && jump(name, way, goal));
  }

  // Long names may be broken between their words.
  const breakable = (name) => name.split(/(?<=[a-z])(?=[A-Z])/).flatMap((word) => [make("wbr"), word]);

  function jump(name, way, goal) {
    const steps = way.length - 1;
    const element = button("jump", `Load the stored trace in which ${name} is ${goal}`, () => go(nodeOf(way)));
    return within(element, `${goal} in ${steps} ${steps === 1 ? "step" : "steps"}`);
  }

  // One banner, headed by the first violation; opening it shows the reasons for all of them.
  function banner([first, ...rest]) {
    if (!first) return [];
    const summary = make("summary", "", first[0]);
    if (rest.length) within(summary, make("small", "", " (and others)"));
    const others = rest.flatMap((each) => [make("h3", "", each[0]), reasons(each)]);
    return [disclosure("violation", "reason", summary, reasons(first), ...others)];
  }

  function reasons([, summaries, reason, ending]) {
    const list = make("dl");
    const row = (term, text) => text && within(list, make("dt", "", term), within(make("dd"), text));
    const code = (text) => text && make("code", "", text);
    for (const text of summaries) row("property", text);
    row("behaviour", ending);
    row("fails for", code(reason.bindings));
    row("failing", code(reason.condition));
    row("in", code(reason.where));
    row("false", reason.comparison && within(make("span"), ...quoted(reason.comparison)));
    for (const [path, value] of reason.readings) row(path, code(value));
    return list;
  }

  // What can happen next, and why the rest cannot

  function choices(view) {
    picks = [];
    const possible = view.actions.filter((each) => each.choices.length);
    const groups = possible.map((each) => within(make("section", "group"), title(each), ...each.choices.map(choice)));
    byId("onward").textContent = picks.length ? `${picks.length} next ↓` : "no next step";
    if (!groups.length) groups.push(make("p", "", "No step is enabled."));
    const others = view.beginnings.map(beginning);
    if (others.length) groups.push(within(make("section", "group"), make("h3", "", "Other initial states"), ...others));
    return groups;
  }

  function choice(one) {
    if (one.fault) return within(make("p", "fault"), make("b", "", "Model error: "), one.fault);
    const from = here; // the page may have moved on before a click has its turn
    const pick = () => go(child(from, one.step, one.sentence));
    const element = button("choice", one.text, pick);
    within(element, make("span", "number", picks.push(pick)), make("span", "", one.sentence));
    return within(element, within(make("span", "news"), ...news(one)));
  }

  function* news(one) {
    for (const name of one.breaks.filter(isFeatured)) yield make("span", "badge down", `violates ${name}`);
    for (const name of one.reaches) yield make("span", "badge member", `reaches ${name}`);
    if (here.children.some((each) => each.step === one.step)) yield make("span", "badge", "visited");
  }

  function button(classes, title, work) {
    const element = make("button", classes);
    element.type = "button";
    element.title = title;
    // The second click of a double click would hit whatever has taken this button's place.
    element.addEventListener("click", (event) => event.detail > 1 || soon(work)());
    return element;
  }

  function title({ name, summary }) {
    const element = make("h3", "", name);
    element.title = summary;
    return element;
  }

  const beginning = ([start, text]) => within(button("choice other", "", () => go(child(root, start))), text);

  // The reasons take longer than the rest of a view, so they are fetched only for a list that is open.
  async function showDisabled() {
    const list = byId("impossible").lastElementChild;
    if (!byId("impossible").open || !here.view) return list.replaceChildren();
    const nearest = await ask("obstacles", here);
    const actions = here.view.actions.filter((each) => each.disabled);
    const blocked = actions.filter((each) => !each.choices.length).map((each, number) => obstacles(each, nearest[number]));
    const others = actions.filter((each) => each.choices.length).map((each) => obstacles(each));
    const rest = disclosure("other steps", "others", make("summary", "", "Other steps of enabled actions"), ...others);
    list.replaceChildren(...blocked, ...(others.length ? [rest] : []));
  }

  // An action's disabled steps. If none of its steps is enabled, the one that is `nearest` to that is always shown.
  function obstacles(action, nearest) {
    const node = here;
    const list = make("ul", "obstacles");
    const summary = within(make("summary"), title(action), ...(nearest ? obstacle(nearest) : []));
    const element = disclosure(`why ${action.name}`, "", summary, list);
    onToggle(element, async () => {
      if (!element.open || node !== here) return;
      const all = await ask("obstacles", node, { action: action.name });
      list.replaceChildren(...all.slice(nearest ? 1 : 0).map((each) => within(make("li"), ...obstacle(each))));
      if (action.disabled > all.length) within(list, make("li", "", `and ${action.disabled - all.length} more`));
    });
    return element;
  }

  const onToggle = (element, work) => element.addEventListener("toggle", soon(() => work().catch((error) => tell(error.message))));

  const obstacle = ([step, reason]) => [make("code", "step", step), within(make("span"), ...quoted(reason))];

  const quoted = (text) => text.split("`").map((part, number) => (number % 2 ? make("code", "", part) : part));

  // The walk so far, the undone steps, and where other walks branch off

  function past() {
    const { marked } = findCause();
    return [...pathTo(here), ...onward(here)].flatMap((node, number) => [entry(node, number, marked.includes(number)), ...forks(node)]);
  }

  function entry(node, number, isCause) {
    const link = within(make("a"), make("span", "number", number), make("span", "", number ? node.sentence : "Initially."));
    link.href = addressOf(node);
    if (node === here) link.setAttribute("aria-current", "step");
    return within(make("li", `${number > depth(here) ? "undone" : ""} ${isCause ? "turning" : ""}`.trim()), link);
  }

  function forks(node) {
    return node.parent.children.filter((each) => each !== node).map((other) => {
      const link = make("a", "", `↳ ${other.sentence || "another initial state"}`);
      link.href = addressOf(endOf(other));
      const further = sizeOf(other) - 1;
      return within(make("li", "fork"), further ? within(link, make("small", "", ` and ${further} more`)) : link);
    });
  }

  // Saving

  function save(what) {
    return attempt(async () => {
      const { name, text, then } = await ask(what, here);
      const link = make("a");
      link.href = URL.createObjectURL(new Blob([text]));
      link.download = name;
      link.click();
      URL.revokeObjectURL(link.href);
      byId("kept").textContent = then;
    });
  }

  async function copyLink() {
    const copied = await navigator.clipboard.writeText(location.href).then(() => "Copied.", () => "Copy the address of this page.");
    byId("kept").textContent = `${copied} The part after # restores this trace in any explorer of the same model.`;
  }

  // Input

  function move(by) {
    const buttons = [...byId("choices").querySelectorAll("button:enabled")];
    const next = buttons.indexOf(document.activeElement) + by;
    buttons[Math.min(Math.max(next, 0), buttons.length - 1)]?.focus();
  }

  const KEYS = {
    ArrowLeft: undo,
    Backspace: undo,
    ArrowRight: redo,
    ArrowDown: () => move(1),
    ArrowUp: () => move(-1),
    Home: () => go(pathTo(here)[0]),
    End: () => go(endOf(here)),
  };

  const SCROLLING_KEYS = ["ArrowDown", "ArrowUp", "Home", "End"];

  // A step's number may have several digits, so digits only select a step, and Enter takes it.
  let digits = "";

  function select(number) {
    const element = byId("choices").querySelectorAll(".choice:not(.other)")[number - 1];
    tell(element || !number ? "" : `No step has the number ${number}.`);
    (element ?? byId("sentence")).focus();
  }

  function readKey({ key, target }) {
    const typed = digits;
    digits = "";
    if (typed && key === "Enter") return () => picks[typed - 1]?.();
    if (/^\d$/.test(key) || (typed && key === "Backspace")) {
      digits = key === "Backspace" ? typed.slice(0, -1) : typed + key;
      const number = Number(digits);
      return () => select(number);
    }
    return SCROLLING_KEYS.includes(key) && target.closest("#state, #broken") ? null : KEYS[key];
  }

  function pressed(event) {
    if (event.ctrlKey || event.metaKey || event.altKey || event.key === "Shift") return; // some keyboards shift digits
    const work = readKey(event);
    if (!work) return;
    event.preventDefault();
    soon(work)();
  }

  const BUTTONS = {
    undo,
    redo,
    onward: () => byId("next").scrollIntoView(),
    link: copyLink,
    trace: () => save("trace"),
    scenario: () => save("scenario"),
    story: () => save("story"),
  };

  for (const [id, work] of Object.entries(BUTTONS)) byId(id).addEventListener("click", soon(work));
  onToggle(keepOpen("disabled", byId("impossible")), showDisabled);
  addEventListener("keydown", pressed);
  addEventListener("click", () => (digits = ""));
  addEventListener("popstate", soon(fromAddress));
  soon(fromAddress)();
  if (model.revision !== null) watchSaves();
})();
