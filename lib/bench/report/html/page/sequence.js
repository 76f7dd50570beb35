"use strict";

// The sequence diagram of a trace. All words are in the rows of a list, one for each step. The lines are an SVG behind
// it, with x in per cent and y in pixels. A row is as high as its words need, so a new width needs a new drawing.

/** An arrow lies this far above the middle of the gap between a row's words, and a folded reply as far below. */
const ARROW_OFFSET = 3;
/** A longer reply does not share its line with the changed fields. */
const SHORT_REPLY = 24;
/** How far a message to its own sender goes out, in per cent of the width. */
const LOOP_WIDTH = 4;
const DOWN_STATES = new Set(["killed", "paused", "crashed", "deaf"]);

class Sequence {

  /** @param choose is called with the index of a step that somebody clicks */
  constructor(steps, run, choose) {
    this.steps = steps;
    this.run = run;
    this.lanes = new Lanes(steps, run);
    this.lines = d3.select("#sequence-lines").append("g");
    this.rows = steps.map(step => this.row(step, () => choose(step.index)));
    d3.select("#sequence").style("--lanes", `${this.lanes.minPixels}px`);
    byId("sequence-steps").replaceChildren(...this.rows);
    this.nameLanes();
    this.draw();
    new ResizeObserver(() => this.draw()).observe(byId("sequence-steps"));
    matchMedia("print").addEventListener("change", () => this.draw());
  }

  // Words

  row(step, onclick) {
    const {lanes} = this;
    const names = [...step.from, ...step.to];
    const clients = names.filter(name => lanes.isClient(name));
    const leftmost = d3.least(names, name => lanes.x(name)) ?? lanes.servers[0]?.name;
    const left = leftmost === undefined ? 0 : lanes.x(leftmost);
    const margin = d3.max(clients, name => lanes.x(name)) ?? 0; // words never reach under a client's name
    const line = (...parts) => element("p", {style: `padding-left: ${margin}%`}, space(left - margin), ...parts);
    const classes = [step.role.toLowerCase(), step["is-fault"] && "fault", step.kind === "SETUP" && "setup"]
        .filter(Boolean).join(" ");
    return element("li", {id: `step-${step.index + 1}`, role: "option", class: classes, onclick},
        element("b", {}, `${step.role === "FAILURE" ? "✗ " : ""}${step.index + 1}`),
        element("time", {}, clock(step.nanos)),
        element("div", {class: "over-lanes"},
            line(words([element("span", {class: "what"}, step.text)])),
            element("div", {class: "arrows"}, ...clients.map(name => this.name(name, "client"))),
            ...this.results(step, left).map(parts => line(...parts))));
  }

  /** The lines below the arrow: the reply, the remarks, and the changed fields at the lane of their node. */
  results(step, left) {
    const said = [...(step.reply === "" ? [] : [element("span", {class: "reply"}, step.reply)]), ...remarksOf(step)];
    const length = d3.sum(said, part => part.textContent.length + 2);
    const node = this.lanes.servers.find(({name}) => step.changes[0]?.startsWith(`${name}.`));
    const changes = taken => [space(node === undefined ? 0 : this.lanes.x(node.name) - left, taken),
      words(step.changes.map(change => element("ins", {}, change)), taken)];
    return length > SHORT_REPLY ? [[words(said)], changes(0)] : [[words(said), ...changes(length)]];
  }

  nameLanes() {
    const {lanes} = this;
    if (lanes.clients.length > 0) {
      byId("lane-names").append(this.name("clients", "clients", d3.mean(lanes.clients, ({name}) => lanes.x(name))));
    }
    byId("lane-names").append(...lanes.servers.map(({name, service}) => this.name(name, service ? "store" : "node")));
  }

  name(text, kind, x = this.lanes.x(text)) {
    return element("span", {class: `lane-name ${kind}`, style: `left: ${x}%`}, shorten(text, 16));
  }

  // Lines

  draw() {
    const list = byId("sequence-steps").getBoundingClientRect();
    this.height = list.height;
    this.tops = this.rows.map(row => row.getBoundingClientRect().top - list.top);
    this.middles = this.rows.map(row => row.querySelector(".arrows").getBoundingClientRect())
        .map(({top, bottom}) => (top + bottom) / 2 - list.top);
    d3.select("#sequence-lines").attr("height", this.height);
    this.lines.selectAll("*").remove();
    this.drawPartitions();
    this.drawLanes();
    this.drawOutages();
    this.steps.forEach(step => this.drawStep(step));
  }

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
    return next === undefined ? this.height : this.tops[next.index];
  }

  /** Where a fault begins or ends: in the row of its step if it has one. Without an event, at the bottom. */
  yOfFault(event) {
    if (event === undefined) {
      return this.height;
    }
    const own = d3.least(this.steps.filter(({kind, nanos}) => kind === "FAULT" && nanos === event.time),
        ({position}) => Math.abs(position - event.line));
    return own === undefined ? this.yBefore(event.time, event.line) : this.middles[own.index];
  }

  /** The lane of a client lasts from its first step to its last. */
  drawLanes() {
    const {lanes} = this;
    for (const {name, first, last} of lanes.clients) {
      this.line("lane", lanes.x(name), this.middles[first], lanes.x(name), this.middles[last]);
    }
    lanes.servers.forEach(({name}) => this.line("lane", lanes.x(name), 0, lanes.x(name), this.height));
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
    if (step.to.length === 0) {
      const style = step["is-fault"] ? "fault" : "";
      step.from.forEach(name => this.dot(style, this.lanes.x(name), this.middles[step.index], 4.5));
    }
    step.to.forEach(receiver => this.drawMessage(step, receiver));
  }

  /** A message comes down from where it was sent. One that never arrives ends before its receiver. */
  drawMessage({from: [sender], index, kind, reply, fate, "sent-before": sentBefore}, receiver) {
    const {lanes} = this;
    const style = {LOST: "lost", LATE: "late", DUPLICATED: "late"}[fate] ?? (kind === "SETUP" ? "setup" : "");
    const head = name => lanes.isClient(name) ? "arrow to-client" : "arrow";
    const [from, to] = [lanes.x(sender), lanes.x(receiver)];
    const [y, replyY] = [this.middles[index] - ARROW_OFFSET, this.middles[index] + ARROW_OFFSET];
    const sentY = sentBefore > 0 ? this.tops[sentBefore - 1] : y;
    this.dot(style, from, sentY, 2.5);
    if (from === to) {
      this.line(style, from, sentY, from + LOOP_WIDTH, y);
      this.line(style, from + LOOP_WIDTH, y, from + LOOP_WIDTH, replyY);
      this.line(`arrow ${style}`, from + LOOP_WIDTH, replyY, to, replyY);
      return;
    }
    const missing = fate === "LOST" || fate === "IN_FLIGHT" ? Math.min(lanes.gap, Math.abs(to - from)) / 2 : 0;
    this.line(`${head(receiver)} ${style}`, from, sentY, to - Math.sign(to - from) * missing, y);
    if (reply !== "") {
      this.line(`${head(sender)} back ${kind === "SETUP" ? "setup" : ""}`, to, replyY, from, replyY);
    }
  }
}

/** Room before words, which they take if they need it: a share of the diagram's width, less some characters. */
function space(percent, taken = 0) {
  return element("span", {class: "space", style: `flex-basis: calc(${percent}cqw - ${taken}ch)`});
}

/** Words wrap only once they fill the line, of which others have taken some characters. */
function words(parts, taken = 0) {
  return element("span", {class: "words", style: `max-width: calc(100% - ${taken}ch)`}, ...parts);
}

function remarksOf({remarks}) {
  return remarks.map(remark => element("em", {class: remark["is-fault"] ? "fault" : null}, `(${remark.text})`));
}
