"use strict";

// The sequence diagram of a trace. All words are in the rows of a list, one for each step. The lines are an SVG behind
// it, with x in per cent and y in pixels, so a new width needs no new drawing.

/** A row has a line of text, its arrow, the arrow of a folded reply, and another line of text. */
const STEP_PIXELS = 44;
const ARROW_Y = 19;
const REPLY_Y = 25;
/** How far a message to its own sender goes out, in per cent of the width. */
const LOOP_WIDTH = 4;
const DOWN_STATES = new Set(["killed", "paused", "crashed", "deaf"]);

class Sequence {

  /** @param choose is called with the index of a step that somebody clicks */
  constructor(steps, run, choose) {
    this.steps = steps;
    this.run = run;
    this.lanes = new Lanes(steps, run);
    this.height = steps.length * STEP_PIXELS;
    this.lines = d3.select("#sequence-lines").attr("height", this.height);
    this.rows = steps.map(step => this.row(step, () => choose(step.index)));
    d3.select("#sequence").style("--step", `${STEP_PIXELS}px`).style("--lanes", `${this.lanes.minPixels}px`);
    byId("sequence-steps").replaceChildren(...this.rows);
    this.drawPartitions();
    this.drawLanes();
    this.drawOutages();
    steps.forEach(step => this.drawStep(step));
  }

  // Words

  row(step, onclick) {
    const {lanes} = this;
    const names = [...step.from, ...step.to];
    const leftmost = d3.least(names, name => lanes.x(name)) ?? lanes.servers[0]?.name;
    const left = leftmost === undefined ? 0 : lanes.x(leftmost);
    const words = (...parts) => element("p", {}, space(`${left}%`), ...parts);
    const classes = [step.role.toLowerCase(), step.isFault && "fault", step.kind === "SETUP" && "setup"]
        .filter(Boolean).join(" ");
    return element("li", {id: `step-${step.index + 1}`, role: "option", class: classes, onclick},
        element("b", {}, `${step.role === "FAILURE" ? "✗ " : ""}${step.index + 1}`),
        element("time", {}, clock(step.nanos)),
        element("div", {class: "over-lanes"},
            ...names.filter(name => lanes.isClient(name)).map(name => this.name(name, "client")),
            words(element("span", {class: "what"}, step.text)), words(...this.results(step, left))));
  }

  /** What stands below the arrow: the reply, the remarks, and the changed fields at the lane of their node. */
  results(step, left) {
    const before = [...(step.reply === "" ? [] : [element("span", {class: "reply"}, step.reply)]), ...remarksOf(step)];
    const node = this.lanes.servers.find(({name}) => step.changes[0]?.startsWith(`${name}.`));
    const distance = node === undefined ? 0 : this.lanes.x(node.name) - left;
    return [...before, space(`calc(${distance}% - ${d3.sum(before, part => part.textContent.length + 1)}ch)`),
      ...step.changes.map(change => element("ins", {}, change))];
  }

  name(text, kind, x = this.lanes.x(text)) {
    return element("span", {class: `lane-name ${kind}`, style: `left: ${x}%`}, shorten(text, 16));
  }

  // Lines

  line(kind, x1, y1, x2, y2) {
    this.lines.append("line").attr("class", kind)
        .attr("x1", `${x1}%`).attr("y1", y1).attr("x2", `${x2}%`).attr("y2", y2);
  }

  dot(kind, x, y, radius) {
    this.lines.append("circle").attr("class", kind).attr("cx", `${x}%`).attr("cy", y).attr("r", radius);
  }

  /** The border between the steps before an event of the journal and those after it. */
  yBefore(time, line) {
    const next = this.steps.find(({nanos, position}) => nanos > time || nanos === time && position >= line);
    return next === undefined ? this.height : next.index * STEP_PIXELS;
  }

  /** Where a fault begins or ends: in the row of its step if it has one. Without an event, at the bottom. */
  yOfFault(event) {
    if (event === undefined) {
      return this.height;
    }
    const own = d3.least(this.steps.filter(({kind, nanos}) => kind === "FAULT" && nanos === event.time),
        ({position}) => Math.abs(position - event.line));
    return own === undefined ? this.yBefore(event.time, event.line) : (own.index + 0.5) * STEP_PIXELS;
  }

  /** The lane of a client lasts from its first step to its last. */
  drawLanes() {
    const {lanes} = this;
    for (const {name, first, last} of lanes.clients) {
      this.line("lane", lanes.x(name), first * STEP_PIXELS + ARROW_Y, lanes.x(name), last * STEP_PIXELS + REPLY_Y);
    }
    if (lanes.clients.length > 0) {
      byId("lane-names").append(this.name("clients", "clients", d3.mean(lanes.clients, ({name}) => lanes.x(name))));
    }
    for (const {name, service} of lanes.servers) {
      this.line("lane", lanes.x(name), 0, lanes.x(name), this.height);
      byId("lane-names").append(this.name(name, service ? "store" : "node"));
    }
  }

  /** The smaller side is shaded, and has a wall towards the other nodes. A partition without sides shades all nodes. */
  drawPartitions() {
    const {lanes} = this;
    const nodes = lanes.servers.filter(({service}) => !service).map(({name}) => name);
    const events = this.run.events.filter(({of}) => of.name === "partition");
    for (const [event, next] of d3.pairs([...events, undefined]).filter(([{kind}]) => kind === "fault")) {
      const [top, bottom] = [this.yOfFault(event), this.yOfFault(next)];
      const isHit = node => event.of.nodes.includes(node) || event.of.nodes.length === 0 && event.of.separates;
      for (const node of nodes.filter(isHit)) {
        this.lines.append("rect").attr("class", "partition").attr("x", `${lanes.x(node) - lanes.gap / 2}%`)
            .attr("width", `${lanes.gap}%`).attr("y", top).attr("height", bottom - top);
      }
      for (const [left] of d3.pairs(nodes).filter(([a, b]) => isHit(a) !== isHit(b))) {
        const x = lanes.x(left) + lanes.gap / 2;
        this.line("wall", x, top, x, bottom);
      }
    }
  }

  drawOutages() {
    for (const {name} of this.lanes.servers) {
      const x = this.lanes.x(name);
      const events = this.run.events.filter(({kind, of}) => kind === "change" && of.node === name);
      for (const [event, next] of d3.pairs([...events, undefined]).filter(([{of}]) => DOWN_STATES.has(of.state))) {
        this.line("down", x, this.yOfFault(event), x, this.yOfFault(next));
      }
    }
  }

  drawStep(step) {
    const top = step.index * STEP_PIXELS;
    if (step.to.length === 0) {
      step.from.forEach(name => this.dot(step.isFault ? "fault" : "", this.lanes.x(name), top + STEP_PIXELS / 2, 4.5));
    }
    step.to.forEach(receiver => this.drawMessage(step, receiver, top));
  }

  /** A late message comes down from where it was sent. One that never arrives ends before its receiver. */
  drawMessage({from: [sender], message, kind, reply, isLost, isLate}, receiver, top) {
    const {lanes} = this;
    const style = isLost ? "lost" : isLate ? "late" : kind === "SETUP" ? "setup" : "";
    const head = name => lanes.isClient(name) ? "arrow to-client" : "arrow";
    const [from, to, y] = [lanes.x(sender), lanes.x(receiver), top + ARROW_Y];
    const sentY = isLate ? this.yBefore(message.sent, message.line) : y;
    this.dot(style, from, sentY, 2.5);
    if (from === to) {
      this.line(style, from, sentY, from + LOOP_WIDTH, y);
      this.line(style, from + LOOP_WIDTH, y, from + LOOP_WIDTH, top + REPLY_Y);
      this.line(`arrow ${style}`, from + LOOP_WIDTH, top + REPLY_Y, to, top + REPLY_Y);
      return;
    }
    const missing = isLost || message?.fate === UNDERWAY ? Math.min(lanes.gap, Math.abs(to - from)) / 2 : 0;
    this.line(`${head(receiver)} ${style}`, from, sentY, to - Math.sign(to - from) * missing, y);
    if (reply !== "") {
      this.line(`${head(sender)} back ${kind === "SETUP" ? "setup" : ""}`, to, top + REPLY_Y, from, top + REPLY_Y);
    }
  }
}

/** Room before words, which they take if they need it. */
function space(width) {
  return element("span", {class: "space", style: `flex-basis: ${width}`});
}

function remarksOf({remarks}) {
  return remarks.map(({text, isFault}) => element("em", {class: isFault ? "fault" : null}, `(${text})`));
}
