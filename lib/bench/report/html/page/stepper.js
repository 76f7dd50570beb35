"use strict";

// The trace of the first finding as a list. The chosen step moves the diagram, the source line and the nodes' fields.

/** Without the time before a pause of this length, the steps after it get the whole width of the diagram. */
const PAUSE_NANOS = 500e6;

class Stepper {

  /** @param go is called with the event of a step, and with the times that the diagram should show */
  constructor(run, steps, go) {
    this.steps = steps.map(step => ({...step, event: eventOf(step, run)}));
    this.run = run;
    this.go = go;
    this.index = -1;
    this.rows = this.steps.map((step, i) => this.row(step, i));
    byId("trace").hidden = steps.length === 0;
    byId("trace-steps").replaceChildren(...this.rows);
    byId("trace-back").addEventListener("click", () => this.move(-1));
    byId("trace-on").addEventListener("click", () => this.move(1));
  }

  row({role, nanos, actors, text, reply, outcome, changes, source}, i) {
    return element("tr", {class: role.toLowerCase(), onclick: () => this.choose(i)},
        element("td", {}, `${role === "FAILURE" ? "✗ " : ""}${i + 1}`), element("td", {}, seconds(nanos, 3)),
        element("td", {}, actors),
        element("td", {}, reply === "" ? text : `${text} ⇒ ${reply}`,
            element("em", {}, outcome === "" ? "" : ` (${outcome})`),
            ...changes.map(change => element("ins", {}, change))),
        element("td", {}, source === null ? "" : `${source.file}:${source.line}`));
  }

  /** The messages and operations of the proof, each with the number and the time of its step. */
  marks() {
    const marks = new Set();
    this.steps.forEach(({role, event}, i) => {
      const of = event?.of.client === true ? this.operationOf(event.of) : event?.of;
      if ((role === "PROOF" || role === "FAILURE") && (of?.sent !== undefined || of?.process !== undefined)) {
        marks.add(Object.assign(of, {number: i + 1, told: event.time}));
      }
    });
    return [...marks];
  }

  operationOf({src, dest, sent}) {
    return this.run.operations.findLast(({client, begun}) => (client === src || client === dest) && begun <= sent);
  }

  move(direction) {
    this.choose(Math.max(0, Math.min(this.steps.length - 1, this.index + direction)));
  }

  choose(index) {
    const step = this.steps[index];
    this.index = index;
    this.go(step.event, this.spanAround(index));
    this.rows.forEach((row, i) => row.setAttribute("aria-current", i === index ? "step" : "false"));
    const list = byId("trace-list");
    list.scrollTop = this.rows[index].offsetTop - list.clientHeight / 2;
    byId("now-title").textContent = `Step ${index + 1} of ${this.steps.length}, at ${seconds(step.nanos, 3)}`;
    byId("now-source").replaceChildren(...(step.source === null ? [] : [sourceFigure(step.source)]));
    byId("now-fields").replaceChildren(...this.fields(index));
  }

  spanAround(index) {
    const times = this.steps.map(step => step.nanos);
    const first = times.findLastIndex((time, i) => i <= index && (i === 0 || time - times[i - 1] > PAUSE_NANOS));
    const last = times.findIndex((time, i) => i >= index && (times[i + 1] ?? Infinity) - time > PAUSE_NANOS);
    const from = this.steps[first].event?.of.sent ?? times[first];
    const margin = Math.max((times[last] - from) / 5, 1e6);
    return [from - margin, times[last] + margin];
  }

  /** Each node's fields after the last step in which it took part. Those that this step has changed are marked. */
  fields(index) {
    const latest = new Map(this.steps.slice(0, index + 1)
        .flatMap((step, i) => Object.entries(step.fields).map(([node, fields]) => [node, {fields, i}])));
    const changed = this.steps[index].changes.map(change => change.split(/[.[:]/, 2).join("."));
    return [...latest.keys()].sort(byName).map(node => element("dl", {},
        element("dt", {}, `${node} after step ${latest.get(node).i + 1}`),
        ...Object.entries(latest.get(node).fields).map(([name, value]) =>
            element("dd", {class: changed.includes(`${node}.${name}`) ? "changed" : null}, `${name} = ${value}`))));
  }
}

/** The page of a very large run has only a part of the journal, whose lines then have other numbers. */
function eventOf(step, run) {
  const candidates = run.events.filter(event => event.time === step.nanos);
  return candidates.find(event => event.line === step.position)
      ?? candidates.findLast(event => event.of.id === step.messages[0]) ?? candidates[0];
}
