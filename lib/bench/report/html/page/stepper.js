"use strict";

// Chooses a step of the sequence diagram by a click or a key, and shows its code and the nodes' fields beside it.

class Stepper {

  /**
   * Opens at the failing step. A scenario that passes opens at its first mishap, or else at its first request.
   *
   * @param listener has clicked(index) and pressed(index), which are called when the user asks for a step
   */
  constructor(run, {trace, source = []}, listener) {
    this.run = run;
    this.listener = listener;
    this.code = trace.listing;
    this.raftTables = trace.raft ?? [];
    this.findingSource = source.filter(excerpt => excerpt.messages.length === 0);
    this.steps = readSteps(trace, run);
    byId("trace").hidden = false;
    byId("trace").style.setProperty("--above", `${byId("trace").offsetTop}px`);
    this.sequence = new Sequence(this.steps, run, listener.clicked);
    byId("trace-extent").textContent = describeExtent(trace);
    document.addEventListener("keydown", event => this.press(event));
    this.show(openingStep(this.steps).index);
    byId("sequence").focus({preventScroll: true});
  }

  /** The messages of the proof, for the diagram of the whole run. That of a client stands for its operation. */
  flags() {
    return this.steps.filter(({isProof, message}) => isProof && message !== undefined)
        .map(({message, index, nanos}) => ({of: message.operation ?? message, number: index + 1, time: nanos}));
  }

  /** Keys that scroll a page count only in the diagram. The timeline and the cluster view keep their own keys. */
  press(event) {
    const [back, on] = [this.index - 1, this.index + 1];
    const inside = {arrowup: back, arrowdown: on, home: 0, end: this.steps.length - 1};
    const keys = {arrowleft: back, arrowright: on, p: back, n: on, ...(event.target.id === "sequence" ? inside : {})};
    const index = keys[event.key.toLowerCase()];
    const isPlain = !event.ctrlKey && !event.metaKey && !event.altKey;
    if (index !== undefined && isPlain && !event.target.closest("#timeline, #cluster")) {
      event.preventDefault();
      this.listener.pressed(Math.max(0, Math.min(this.steps.length - 1, index)));
    }
  }

  get time() {
    return this.steps[this.index].nanos;
  }

  /** When the run has failed; undefined if it passes. */
  get failureTime() {
    return this.steps.findLast(step => step.role === "FAILURE")?.nanos;
  }

  /** Shows the last step up to a time, unless the current step has the same time as that one. */
  moveTo(time) {
    const step = this.steps.findLast(({nanos}) => nanos <= time) ?? this.steps[0];
    if (step.nanos !== this.time) {
      this.show(step.index);
    }
  }

  show(index) {
    const step = this.steps[index];
    this.index = index;
    this.sequence.rows.forEach((row, i) => row.setAttribute("aria-selected", String(i === index)));
    byId("sequence").setAttribute("aria-activedescendant", this.sequence.rows[index].id);
    byId("step-title").textContent = `Step ${index + 1} of ${this.steps.length}, at ${seconds(step.nanos)}`;
    byId("step-text").replaceChildren(element("b", {}, step.actors),
        element("span", {}, step.reply === "" ? step.text : `${step.text} ⇒ ${step.reply}`), ...remarksOf(step),
        ...step.changes.map(change => changeWithPlace(change, step["changed-at"])));
    byId("step-raft").replaceChildren(...this.raftTables.slice(index, index + 1).map(raftTable));
    this.showSource(step);
    byId("step-fields").replaceChildren(...this.fields(index));
    byId("step-messages").replaceChildren(...this.messages(step));
    this.reveal(step);
  }

  /** The failing step also has the lines of the finding, such as those of a crash or of a failed check. */
  showSource(step) {
    const box = byId("step-source");
    const isElsewhere = excerpt => !step.lines.some(({file, line}) => file === excerpt.file && line === excerpt.line);
    const ofFinding = step.role === "FAILURE" ? this.findingSource.filter(isElsewhere) : [];
    box.replaceChildren(...ofFinding.map(excerpt => sourceFigure(excerpt)), ...stepFigures(step, this.code));
    box.scrollTop = (box.querySelector("mark")?.offsetTop ?? 0) - box.clientHeight / 2;
  }

  /** Scrolls the diagram as little as possible, and never the page. */
  reveal({index, from, to}) {
    const box = byId("sequence");
    const names = byId("lane-names");
    const {offsetTop: top, offsetHeight: height} = this.sequence.rows[index];
    box.scrollTop = Math.min(top, Math.max(box.scrollTop, top + height + names.offsetHeight - box.clientHeight));
    const left = d3.min([...from, ...to], name => this.sequence.lanes.x(name)) ?? 0;
    box.scrollLeft = left / 100 * names.offsetWidth - box.clientWidth / 3;
  }

  /** Each node's fields after the last step in which it took part. Those that this step has changed are marked. */
  fields(index) {
    const latest = new Map(this.steps.slice(0, index + 1)
        .flatMap((step, i) => Object.entries(step.fields).map(([node, fields]) => [node, {fields, i}]))
        .filter(([, {fields}]) => Object.keys(fields).length > 0));
    const changed = this.steps[index].changes.map(change => change.split(/[.[:]/, 2).join("."));
    const newestFirst = (a, b) => latest.get(b).i - latest.get(a).i || byName(a, b);
    return [...latest.keys()].sort(newestFirst).map(node => element("dl", {},
        element("dt", {}, `${node} after step ${latest.get(node).i + 1}`),
        ...Object.entries(latest.get(node).fields).map(([name, value]) =>
            element("dd", {class: changed.includes(`${node}.${name}`) ? "changed" : null}, `${name} = ${value}`))));
  }

  /** The step's text abridges a message or a log line. This has them as the journal does. */
  messages({kind, messages, nanos, from}) {
    const logs = this.run.logs.filter(log => kind === "LOG" && log.time === nanos && from.includes(log.node));
    const entry = (title, text) => [element("dt", {}, title), element("dd", {}, text)];
    if (logs.length > 0) {
      return entry(`${from[0]} logged`, shorten(logs.map(log => log.text).join("\n"), MAX_JSON_LENGTH));
    }
    return messages.map(id => this.run.messagesById.get(id)).filter(message => message !== undefined)
        .flatMap(message => entry(describe(message), shortenJson(jsonOf(message, this.run), MAX_JSON_LENGTH)));
  }
}

function openingStep(steps) {
  return steps.findLast(step => step.role === "FAILURE")
      ?? steps.findLast(step => step.isProof)
      ?? steps.find(step => step.remarks.some(remark => remark["is-fault"]))
      ?? steps.find(step => step.role === "CAUSE")
      ?? steps.at(-1);
}

/** Each step gets the fields of its flow. A node that only a fault has hit gets no lane. */
function readSteps({steps}, run) {
  const flows = steps.map(step => step.flow ?? flowOfReleased(step, steps, run));
  const active = new Set(flows.filter((_, i) => steps[i].actors !== "").flatMap(({from, to}) => [...from, ...to]));
  return steps.map((step, index) => ({
    ...step, ...flows[index], index,
    from: flows[index].from.filter(name => active.has(name)),
    message: run.messagesById.get(step.messages[0]),
    isProof: step.role === "PROOF" || step.role === "FAILURE",
  }));
}

function changeWithPlace(change, places) {
  return element("ins", {}, change,
      element("small", {}, Object.hasOwn(places, change) ? ` at ${placeOf(places[change])}` : ""));
}

function describeExtent({extent, steps, "message-count": messageCount}) {
  return extent === "WHOLE" ? ""
      : `${extent === "LONG" ? "The run is long, so this may be only" : "This is"} a selection: `
          + `${plural(steps.length, "step")} of a run with ${plural(messageCount, "message")}.`;
}
