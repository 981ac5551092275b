"use strict";
// Draws states as lanes, for every page that shows some. All text goes in as text, never as markup.
// `timeline` says how many blocks wide its lanes are.
const drawing = (timeline) => {
  function make(tag, classes, text) {
    const element = document.createElement(tag);
    if (classes) element.className = classes;
    if (text !== undefined) element.textContent = text;
    return element;
  }

  function within(parent, ...children) {
    parent.append(...children.filter((child) => child));
    return parent;
  }

  const fresh = (is) => (is ? " fresh" : "");

  // One lane: its name, its track of blocks, and its facts.

  function lane(drawn) {
    const classes = `lane${drawn.dimmed ? " dimmed" : ""}${drawn.changed ? " changed" : ""}`;
    const who = within(make("div", "who"), make("span", "name", drawn.name), ...drawn.badges.map(badge));
    return within(make("div", classes), who, drawn.cells && track(drawn), facts(drawn));
  }

  function badge([text, role, isNew]) {
    return make("span", `badge ${role}${fresh(isNew)}`, text);
  }

  function facts(drawn) {
    if (!drawn.facts.length) return null;
    const said = (name, text) => (name === drawn.name ? text : `${name}: ${text}`);
    const item = ([name, text, isNew]) => make("li", isNew ? "fresh" : "", said(name, text));
    return within(make("ul", "facts"), ...drawn.facts.map(item));
  }

  function track(drawn) {
    const element = make("div", "track");
    element.setAttribute("role", "img");
    element.setAttribute("aria-label", drawn.says);
    element.style.setProperty("--labels", Math.max(1, drawn.marks.length));
    const empty = Math.max(0, timeline.width - drawn.cells.length);
    const slots = Array.from({ length: empty }, () => make("div", "slot"));
    const offsets = Array.from({ length: timeline.width }, (_, offset) => make("div", "offset", offset));
    // A label is to the right of its line. With the leftmost on top, no line crosses a label.
    const fromLeft = [...drawn.marks].sort(([one], [other]) => one - other);
    return within(
      element,
      within(make("div", "cells"), ...drawn.cells.map(cell), ...slots),
      within(make("div", "offsets"), ...offsets),
      ...drawn.marks.map((one, index) => mark(one, index, fromLeft.indexOf(one))),
    );
  }

  function cell([text, note, colour, sign, meaning, state]) {
    const look = state === "dropped" ? "" : ` c${note ? colour % 8 : "x"}`;
    const element = within(make("div", `cell${look} ${state}`), make("b", "", text), make("small", "", note));
    if (state === "dropped") element.title = "removed in this step";
    if (sign) within(element, make("span", "sign", sign)).title = meaning;
    return element;
  }

  function mark([offset, name, label, isMoved], index, row) {
    const element = make("div", `mark${index ? " other" : ""}${isMoved ? " moved" : ""}`);
    element.style.left = `calc(${offset} * var(--cell) + 1px)`;
    element.style.top = `${row * 1.1}rem`;
    element.title = `${name} ${offset}`;
    return within(element, make("span", "", `${label} ${offset}`));
  }

  // What a step consists of, and what it changes.

  function messages(shown) {
    if (!shown.arrows.length) return null;
    const name = (position) => shown.lanes[position].name;
    const item = ([sender, receiver, text]) => make("li", "", `${name(sender)} → ${name(receiver)}: ${text}`);
    return within(make("ul", "messages"), ...shown.arrows.map(item));
  }

  const lanes = (shown) => within(make("div", "lanes"), ...shown.lanes.map(lane));

  function inFlight(texts) {
    return texts.length ? within(make("ul", "flying"), ...texts.map((text) => make("li", "", `In flight: ${text}`))) : null;
  }

  // The space-time diagram is an image that the SVG export draws. A second copy keeps the names in view.

  function diagram({ svg, tops, legend }) {
    const image = (alt) => Object.assign(make("img"), { alt, src: `data:image/svg+xml,${encodeURIComponent(svg)}` });
    const width = Number(/width="(\d+)"/.exec(svg)[1]), height = tops.at(-1);
    const names = within(make("div", "names"), image("")), band = make("div", "band");
    const sheet = within(make("div", "sheet"), image("Space-time diagram of the steps"), band);
    const view = within(make("div", "view"), names, sheet);
    names.style.aspectRatio = `${width} / ${tops[0]}`;
    sheet.style.aspectRatio = `${width} / ${height}`;
    sheet.style.marginTop = `calc(max(100%, var(--least-width, 0px)) * ${-tops[0] / width})`;
    view.style.maxWidth = `${width}px`;
    view.tabIndex = 0;
    function mark(number) {
      band.style.top = `${(100 * tops[number]) / height}%`;
      band.style.height = `${(100 * (tops[number + 1] - tops[number])) / height}%`;
      view.scrollTop = band.offsetTop + band.offsetHeight - view.clientHeight * 0.8;
    }
    const element = within(make("figure", "diagram"), view, make("figcaption", "", `${legend}.`));
    element.style.setProperty("--width", `${width}px`);
    return { element, mark };
  }

  function changed(changes) {
    const list = make("dl", "changes");
    for (const [path, before, after] of changes) within(list, make("dt", "path", path), change(before, after));
    return list;
  }

  function change(before, after) {
    return within(make("dd", "path"), make("del", "", before), " → ", make("ins", "", after));
  }

  return { make, within, messages, lanes, inFlight, diagram, changed };
};
