// Steps through the frames of one counterexample.
(() => {
  const timeline = JSON.parse(document.getElementById("timeline-data").textContent);
  const last = timeline.frames.length - 1;
  const goesOn = timeline.loop < last; // a lasso: after its last step comes the one after `loop`
  const PACE = 1800; // milliseconds a step while playing
  const byId = (id) => document.getElementById(id);
  const { make, within, messages, lanes, inFlight, diagram, changed } = drawing(timeline);
  const spaceTime = timeline.diagram && diagram(timeline.diagram);

  // One frame: its messages, its lanes, exactly what changed, and the whole state on demand.

  function frame(shown, number) {
    const element = make("section", "frame");
    element.setAttribute("aria-label", `State after step ${number}`);
    const title = make("h3", "", number ? `${number}. ${shown.sentence}` : shown.sentence);
    return within(element, title, messages(shown), lanes(shown), inFlight(timeline.in_flight[number]), changes(shown), whole(number));
  }

  function whole(number) {
    if (!timeline.values.length) return null;
    const element = within(make("details"), make("summary", "", "Full state"));
    const fill = () => element.append(values(number));
    element.addEventListener("toggle", fill, { once: true });
    return element;
  }

  function values(number) {
    const state = new Map(timeline.values);
    const list = make("dl", "changes");
    for (const shown of timeline.frames.slice(0, number + 1)) {
      for (const [path, , after] of shown.changes) state.set(path, after);
    }
    for (const [path, value] of state) within(list, make("dt", "path", path), make("dd", "path", value));
    return list;
  }

  function changes(shown) {
    if (!shown.step) return null;
    const summary = within(make("summary", "", "Action: "), make("span", "step", shown.step));
    return within(make("details"), summary, changed(shown.changes));
  }

  // The stepper.

  const frames = timeline.frames.map(frame);
  const links = [...byId("timeline").querySelectorAll("a")];
  let current = 0;
  let timer = 0;

  function show(number) {
    current = Math.min(Math.max(number, 0), last);
    frames.forEach((element, position) => element.classList.toggle("current", position === current));
    const { sentence } = timeline.frames[current];
    if (byId("sentence").textContent !== sentence) byId("sentence").textContent = sentence;
    byId("position").textContent = `${current} of ${last}`;
    byId("slider").value = current;
    byId("slider").setAttribute("aria-valuetext", `${current} of ${last}: ${sentence}`);
    for (const id of ["first", "back"]) byId(id).disabled = current === 0;
    byId("next").disabled = current === last && !goesOn;
    byId("last").disabled = current === last;
    byId("play").disabled = last === 0;
    if (byId("reason")) byId("reason").hidden = current !== last;
    if (byId("cause")) byId("cause").hidden = current !== timeline.turning && current !== last;
    if (byId("turning")) byId("turning").hidden = current < timeline.turning;
    if (byId("ending")) byId("ending").hidden = current !== last;
    markTimeline();
    spaceTime?.mark(current);
    if (location.hash !== `#${current}`) history.replaceState(null, "", `#${current}`);
    if (current === last && !goesOn) stop();
  }

  const following = () => (current === last && goesOn ? timeline.loop + 1 : current + 1);

  function markTimeline() {
    links.forEach((link, position) => {
      if (position === current) link.setAttribute("aria-current", "step");
      else link.removeAttribute("aria-current");
    });
    const list = document.querySelector("nav"), link = links[current];
    if (list.scrollHeight > list.clientHeight) list.scrollTop = link.offsetTop - list.clientHeight / 2;
  }

  function go(number) {
    stop();
    show(number);
    reveal();
  }

  // Scroll to the step's sentence and state, unless they are in view.
  function reveal() {
    const isAbove = byId("player").getBoundingClientRect().top < 0;
    const isBelow = byId("picture").getBoundingClientRect().bottom > innerHeight;
    if (isAbove || isBelow) byId("player").scrollIntoView();
  }

  function play() {
    if (timer) return stop();
    if (current === last && !goesOn) show(0);
    timer = setInterval(() => show(following()), PACE);
    label("❚❚ Pause", "Pause");
    reveal();
  }

  function stop() {
    clearInterval(timer);
    timer = 0;
    label("▶ Play", "Play");
  }

  function label(text, name) {
    byId("play").textContent = text;
    byId("play").setAttribute("aria-label", name);
  }

  const stepInAddress = () => (/^#\d+$/.test(location.hash) ? Number(location.hash.slice(1)) : 0);

  const KEYS = {
    ArrowLeft: () => go(current - 1),
    ArrowRight: () => go(following()),
    Home: () => go(0),
    End: () => go(last),
    " ": play,
  };

  function pressed(event) {
    const isOurs = event.key in KEYS && !event.ctrlKey && !event.metaKey && !event.altKey;
    const isForButton = event.key === " " && event.target.closest("button, a, summary");
    if (!isOurs || isForButton) return;
    event.preventDefault();
    KEYS[event.key]();
  }

  byId("frames").append(...frames);
  if (spaceTime) byId("picture").prepend(spaceTime.element);
  byId("first").addEventListener("click", KEYS.Home);
  byId("back").addEventListener("click", KEYS.ArrowLeft);
  byId("next").addEventListener("click", KEYS.ArrowRight);
  byId("last").addEventListener("click", KEYS.End);
  byId("play").addEventListener("click", play);
  byId("slider").addEventListener("input", (event) => go(Number(event.target.value)));
  addEventListener("keydown", pressed);
  addEventListener("hashchange", () => go(stepInAddress()));
  addEventListener("beforeprint", () => ["cause", "reason", "ending"].map(byId).forEach((part) => part && (part.hidden = false)));
  addEventListener("beforeprint", () => byId("settings")?.setAttribute("open", ""));
  addEventListener("afterprint", () => show(current));
  byId("player").hidden = false;
  document.body.classList.add("ready");
  show(stepInAddress());
  if (current) reveal();
})();
