"use strict";

// Puts the page together: reads what is embedded, fills in the words, and connects keys, buttons and diagram.
// All pictures share one filter and one moment, which the address keeps.

/** Unpacks the journal that is embedded as gzip in base64. */
async function readJournal() {
  const packed = Uint8Array.from(atob(byId("journal").textContent), letter => letter.charCodeAt(0));
  const stream = new Blob([packed]).stream().pipeThrough(new DecompressionStream("gzip"));
  return new Response(stream).text();
}

/** While the cluster view plays, the side panel is drawn only this often, because it takes longer than a frame. */
const PANEL_MILLIS = 250;
/** The room between a chosen arrow and the bottom of the window. */
const HOP_MARGIN_PIXELS = 60;

/** The hint with which the side panel begins in the HTML. */
const NO_EVENT_CHOSEN = byId("now-text").textContent;

class Page {

  constructor(head, text) {
    this.head = head;
    const traced = head.pass ?? head.stories[0];
    const trace = traced?.trace;
    this.run = new Run(text, trace?.clients);
    this.run.faults.forEach((fault, i) => Object.assign(fault, head.faults[i]));
    this.run.isStopped = head.isStopped;
    this.run.terms = head.terms === null ? null : new Terms(head.terms);
    document.body.classList.toggle("with-terms", head.terms !== null);
    this.stepper = trace === undefined ? null : new Stepper(this.run, traced, {
      clicked: this.choice(index => this.showStep(index)),
      pressed: index => this.showStep(index),
    });
    showCost(this.run, head);
    showLatencies(head);
    const isAllInTrace = !head.hasRates && trace?.extent === "WHOLE" && head.pass === null;
    byId("rates").hidden = !head.hasRates;
    byId("slowest").hidden = isAllInTrace;
    byId("timeline").hidden = isAllInTrace && this.run.terms === null;
    addEventListener("beforeprint", () => document.querySelectorAll("details").forEach(each => each.open = true));
    this.showPictures(head);
    this.address = new Address({
      read: () => paramsOfPlace(this.place, this.run),
      show: params => this.showParams(params),
    });
    new ResizeObserver(letKeysScrollWideTables).observe(document.body);
  }

  /** The diagram of all messages, the cluster view, and the parts of the page that lead into them. */
  showPictures(head) {
    this.knowledge = new Knowledge(this.run, head);
    this.filter = new Filter();
    this.current = -1;
    this.time = this.run.end;
    this.panelDrawnAtMillis = 0;
    head.stories = head.stories.map(story => withClues(story, this.run, this.knowledge))
        .map(story => withMissingCount(story, this.knowledge));
    this.stories = new Stories(this.run, head, this.choice(of => this.goToMark(of)));
    this.flags = this.stepper !== null && head.pass === null ? this.stepper.flags() : this.stories.flags;
    this.marks = [...new Set(this.flags.map(flag => flag.of))];
    this.marks.forEach(of => of.marked = true);
    Style.read();
    this.stories.show();
    this.views = new Views(this.run, this.knowledge);
    this.diagram = new Diagram(this.run, this.knowledge, this.flags, {
      chosen: this.choice(event => this.choose(event)),
      zoomed: () => this.updateAddress(),
      viewed: () => this.viewed(),
    });
    this.player = new Player(this.run, this.knowledge, head, {
      moved: (time, isPlaying) => this.moveTo(time, isPlaying),
      valueChosen: this.choice(value => this.followValue(value)),
    });
    if (this.hasOnlySteps) {
      this.player.failureTime = this.stepper.failureTime ?? Infinity;
    }
    this.charts = head.hasRates ? new Charts(this.run, head, this.choice(time => this.goTo(time))) : null;
    this.charts?.draw();
    this.fillFilters();
    showLegend(this.run);
    showSlowest(this.run, this.knowledge, head.stories, {
      operationChosen: this.choice(operation => this.goToMark(operation)),
      valueChosen: this.choice(value => this.goToValue(value)),
      hopChosen: this.choice((value, message) => this.goToHop(value, message)),
    });
    this.views.show(this.time, this.filter);
    this.player.moveTo(this.time);
    this.showTitle();
    this.listen();
    this.showOpeningMoment(head);
  }

  /**
   * Opens on the spread of a value if the cluster view comes first, and otherwise on the failure, if any. If the page
   * shows steps, all pictures open at the chosen step.
   */
  showOpeningMoment(head) {
    const opensOnSpread = opensOnCluster(head) && this.knowledge.isSet;
    if (opensOnSpread) {
      const slowValue = head.stories.find(isMissedLimit)?.value;
      this.followValue(slowValue ?? this.knowledge.typicalValue ?? this.knowledge.values[0]);
    } else {
      this.openAtFailure();
    }
    if (this.stepper !== null && (this.hasOnlySteps || !opensOnSpread)) {
      this.showStep(this.stepper.index);
    }
  }

  /** The rest of the run is a key away. A small run needs no filter. */
  openAtFailure() {
    const [story] = this.head.stories;
    const marks = story === undefined || this.stepper !== null ? this.marks
        : this.stories.places(story).map(({of}) => of);
    if (marks.length > 0) {
      const scene = new Scene(this.run, story, marks);
      const isFound = isMentioned(scene.value, this.run); // JavaScript rounds large numbers
      this.setFilter(new Filter("", "", isFound ? scene.value : ""));
      this.diagram.show(...scene.view(this.run));
      this.choose(this.decisiveEvent(scene.first));
    }
  }

  /** Where it began; but of a lost message, where it was lost. */
  decisiveEvent(of) {
    const own = this.run.events.filter(event => event.of === of);
    return of.fate === LOST ? own.at(-1) : own[0];
  }

  fillFilters() {
    const options = names => ["", ...names].map(name => element("option", {value: name}, name === "" ? "all" : name));
    byId("filter-type").replaceChildren(...options(typesToFilterBy(this.run)));
    byId("filter-node").replaceChildren(...options(this.run.rows.map(row => row.name)));
  }

  // The address

  /** What the page shows: see place.js. */
  get place() {
    const {type, node, value} = this.filter;
    const place = {type, node, value, step: this.stepper?.index};
    if (!this.hasOnlySteps && this.diagram.chosen !== null) {
      place.event = this.current;
    } else {
      place.at = this.time;
    }
    if (!this.hasOnlySteps && this.diagram.layout.transform.k > 1) {
      // The edges are computed from pixels, so their last digits would change with the width of the window.
      const toMicros = time => Math.round(time / NANOS_PER_MICRO) * NANOS_PER_MICRO;
      [place.from, place.to] = this.diagram.layout.view.map(toMicros);
    }
    return place;
  }

  /** Shows the place that an address names. Returns false if the run has no such place. */
  showParams(params) {
    const place = placeOfParams(params, this.run, this.knowledge, this.stepper?.steps.length ?? 0);
    if (place === null) {
      return false;
    }
    const {type, node, value, step, event, at, from, to} = place;
    this.followValue(value, type, node);
    if (step !== undefined) {
      this.showStep(step);
    }
    if (event !== undefined) {
      this.choose(this.run.events[event]);
    } else if (at !== undefined) {
      this.moveTo(at, /* isPlaying= */ false);
    }
    const isOnlyFilter = event === undefined && at === undefined; // typed by hand: the zoom to the value stays
    if (from !== undefined) {
      this.diagram.show(from, to);
    } else if (!isOnlyFilter) {
      this.diagram.showAll();
    }
    return true;
  }

  /** Makes a listener of an action that Back undoes, such as a click on a step. A move of the slider is not one. */
  choice(act) {
    return (...args) => this.address.choose(() => act(...args));
  }

  /** Notes a change in the address, unless the page is still opening, or the cluster view is playing. */
  updateAddress() {
    if (!this.player.isPlaying) {
      this.address?.update();
    }
  }

  // Moving about

  viewed() {
    this.charts?.setView(this.diagram.layout.view);
    const {visible, drawn} = this.diagram.picture.counts;
    const [from, to] = this.diagram.layout.view;
    const isPart = this.diagram.layout.transform.k > 1 || !this.filter.none;
    byId("shown").replaceChildren(`${seconds(from)} to ${seconds(to)}: ${plural(visible, "message")}`
        + (this.filter.none ? "" : " that pass the filter") + "."
        + (drawn === visible ? "" : " Too many to draw. Zoom in to see them all"
            + (drawn === 0 ? "." : `; ${figure(drawn)} of those between nodes are shown, and the bars below the lines `
                + "count all messages.")),
    element("span", {class: "screen"}, isPart ? " Press 0 for the whole run." : ""));
  }

  /** Whether the diagram of all messages is hidden, because the sequence diagram has the whole run. */
  get hasOnlySteps() {
    return byId("timeline").hidden;
  }

  /** Shows a step of the sequence diagram, and its moment in all pictures. Its message is chosen, if it has one. */
  showStep(index) {
    const {message, nanos} = this.stepper.steps[index];
    const event = this.run.events.findLast(({of, time}) => of === message && time === nanos);
    this.player.pause();
    if (event === undefined || this.hasOnlySteps) {
      this.moveTo(nanos, /* isPlaying= */ false);
    } else {
      this.choose(event);
    }
    this.stepper.show(index);
  }

  showTitle() {
    const end = this.head.isStopped ? "When the run was stopped" : "At the end";
    byId("now-title").textContent = this.time >= this.run.end ? end : `At ${seconds(Math.max(0, this.time), 4)}`;
  }

  /** Shows a moment in all pictures, without choosing an event. */
  moveTo(time, isPlaying) {
    this.time = time;
    this.player.moveTo(time);
    this.updateAddress();
    if (this.hasOnlySteps) {
      this.stepper.moveTo(time);
      return;
    }
    this.current = d3.bisector(event => event.time).right(this.run.events, time) - 1;
    this.diagram.moveCursor(time, null);
    this.showTitle();
    byId("now-json").hidden = true;
    byId("now-text").textContent = NO_EVENT_CHOSEN;
    byId("now-source").replaceChildren();
    const isPanelDue = performance.now() - this.panelDrawnAtMillis > PANEL_MILLIS;
    if (!isPlaying || isPanelDue) {
      this.panelDrawnAtMillis = performance.now();
      this.views.show(time, this.filter);
    }
  }

  /** Filters by a value. If a client has added it to a set, this also zooms to its spread, and shows its end. */
  followValue(value, type = "", node = "") {
    this.setFilter(new Filter(type, node, value));
    const {spread} = this.player;
    if (spread !== null) {
      this.diagram.show(...spread.view(this.run));
      const afterLastArrival = spread.end + NANOS_PER_MICRO; // arrivals are known only to the microsecond
      this.moveTo(afterLastArrival, /* isPlaying= */ false);
    }
  }

  goToValue(value) {
    this.followValue(value);
    byId("cluster").scrollIntoView({block: "start"});
    byId("play").focus({preventScroll: true});
  }

  /** Shows the spread of a value in the diagram, and chooses one of the messages that carried it. */
  goToHop(value, message) {
    this.followValue(value);
    this.choose(this.decisiveEvent(message));
    this.scrollToDiagram();

    // With many nodes, the diagram is higher than the window.
    const lowerEnd = this.diagram.layout.lineY(Math.max(message.from, message.to)) + HOP_MARGIN_PIXELS;
    scrollBy(0, Math.max(0, byId("diagram").getBoundingClientRect().top + lowerEnd - innerHeight));
  }

  scrollToDiagram() {
    byId("diagram-title").scrollIntoView({block: "start"});
    byId("diagram").focus({preventScroll: true});
  }

  choose(event) {
    this.player.pause();
    this.time = event.time;
    this.player.moveTo(event.time);
    this.current = this.run.events.indexOf(event);
    this.diagram.choose(event);
    this.updateAddress();
    byId("now-title").textContent = `At ${seconds(event.time, 4)}`;
    byId("now-text").textContent = visible(describeEvent(event));
    const json = this.run.raw(event.kind === "receive" || event.kind === "lose" ? event.of.line : event.line);
    byId("now-json").hidden = json === "";
    byId("now-json").replaceChildren(...breakable(shortenJson(json, MAX_JSON_LENGTH)));
    byId("now-source").replaceChildren(...HEAD.stories.flatMap(story => story.source ?? [])
        .filter(excerpt => isSourceOf(excerpt, event.of, this.run)).map(excerpt => sourceFigure(excerpt)));
    this.views.show(event.time, this.filter);
  }

  /** Goes to the next event that the filter admits (direction 1), or the one before (-1). */
  step(direction) {
    const {events} = this.run;
    if (this.current < 0) {
      const first = d3.bisector(event => event.time).left(events, this.diagram.layout.view[0]);
      this.current = direction > 0 ? first - 1 : first;
    }
    for (let i = this.current + direction; i >= 0 && i < events.length; i += direction) {
      if (this.filter.admits(events[i].of)) {
        this.choose(events[i]);
        return;
      }
    }
  }

  stepMark(direction) {
    if (this.marks.length > 0) {
      const at = this.marks.indexOf(this.run.events[this.current]?.of);
      const next = at < 0 ? (direction > 0 ? 0 : this.marks.length - 1) : at + direction;
      this.goToMark(this.marks[(next + this.marks.length) % this.marks.length]);
    }
  }

  /** Shows an operation or a message with what happened around it, and chooses it. */
  goToMark(of) {
    if (!this.filter.admits(of)) {
      this.setFilter(new Filter());
    }
    const end = of.ended ?? this.run.end;
    const around = Math.max((end - begin(of)) * 3, Math.min(this.run.usualTravel * 20, 250e6));
    this.diagram.show(begin(of) - around / 2, end + around / 2);
    this.choose(this.decisiveEvent(of));
    this.scrollToDiagram();
  }

  /** Shows a moment in all pictures, and zooms the diagram to it. */
  goTo(time) {
    const [from, to] = this.diagram.layout.view;
    const length = Math.min(to - from, (this.run.end - this.run.begin) / 20);
    this.diagram.show(time - length / 2, time + length / 2);
    this.player.pause();
    this.moveTo(time, /* isPlaying= */ false);
    this.scrollToDiagram();
  }

  showAll() {
    this.setFilter(new Filter());
    this.diagram.showAll();
  }

  setFilter(filter) {
    const spread = this.knowledge.values.includes(filter.value) ? new Spread(this.run, this.knowledge, filter) : null;
    filter.carriers = spread?.carriers ?? new Set();
    this.filter = filter;
    this.player.follow(filter, spread);
    byId("filter-type").value = filter.type;
    byId("filter-node").value = filter.node;
    byId("filter-value").value = filter.value;
    this.diagram.setFilter(filter);
    this.views.show(this.time, filter);
  }

  readFilter() {
    const [type, node, value] = ["filter-type", "filter-node", "filter-value"].map(id => byId(id).value.trim());
    if (value === this.filter.value) {
      this.setFilter(new Filter(type, node, value));
    } else {
      this.followValue(value, type, node);
    }
  }

  listen() {
    const on = (id, event, act) => byId(id).addEventListener(event, act);
    on("controls", "submit", event => event.preventDefault());
    FILTER_FIELDS.forEach(name => on(`filter-${name}`, "change", this.choice(() => this.readFilter())));
    on("step-back", "click", () => this.step(-1));
    on("step-on", "click", () => this.step(1));
    on("mark-back", "click", this.choice(() => this.stepMark(-1)));
    on("mark-on", "click", this.choice(() => this.stepMark(1)));
    on("zoom-in", "click", () => this.diagram.zoomBy(2));
    on("zoom-out", "click", () => this.diagram.zoomBy(0.5));
    on("zoom-all", "click", this.choice(() => this.showAll()));
    on("help-toggle", "click", () => this.toggleHelp());
    byId("mark-back").hidden = byId("mark-on").hidden = this.marks.length === 0;
    byId("reading-marks").hidden = this.flags.length === 0;
    if (!this.hasOnlySteps) {
      document.addEventListener("keydown", event => this.press(event));
    }
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => this.recolour());
  }

  toggleHelp() {
    byId("help").hidden = !byId("help").hidden;
    byId("help-toggle").setAttribute("aria-expanded", String(!byId("help").hidden));
  }

  /** Not while the page is printed: browsers drop what is drawn then. The style sheet turns dark pictures light. */
  recolour() {
    if (matchMedia("print").matches) {
      return;
    }
    Style.read();
    this.diagram.draw();
    this.charts?.draw();
    showLegend(this.run);
    this.views.show(this.time, this.filter);
  }

  press(event) {
    const typing = event.target instanceof HTMLInputElement || event.target instanceof HTMLSelectElement;
    const isInTable = event.target.matches?.(".scroll");
    if (event.key === "Escape") {
      this.address.choose(() => this.setFilter(new Filter()));
      byId("diagram").focus({preventScroll: true});
    } else if (!typing && !isInTable && !event.defaultPrevented && !event.ctrlKey && !event.metaKey && !event.altKey) {
      const act = this.keys[event.key] ?? this.keys[event.key.toLowerCase()];
      if (act !== undefined) {
        event.preventDefault();
        act();
      }
    }
  }

  keys = {
    ArrowLeft: () => this.step(-1),
    ArrowRight: () => this.step(1),
    p: this.choice(() => this.stepMark(-1)),
    n: this.choice(() => this.stepMark(1)),
    "+": () => this.diagram.zoomBy(2),
    "=": () => this.diagram.zoomBy(2),
    "-": () => this.diagram.zoomBy(0.5),
    a: () => this.diagram.moveBy(-0.3),
    d: () => this.diagram.moveBy(0.3),
    0: this.choice(() => this.showAll()),
    t: () => byId("filter-type").focus(),
    o: () => byId("filter-node").focus(),
    v: () => byId("filter-value").select(),
    "?": () => this.toggleHelp(),
  };
}

let page;
readJournal()
    .then(text => page = new Page(HEAD, text))
    .catch(error => {
      byId("shown").textContent = `This page could not read its journal: ${error}`;
      throw error;
    });
