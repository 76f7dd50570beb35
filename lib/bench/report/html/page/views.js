"use strict";

// What each node knows at a moment: a row for each node beside the diagram.

const STRIP_WIDTH = 80;
const STRIP_HEIGHT = 14;
/** So many of the values that a node lacks fit into its row, and so many into the row's tooltip. */
const MAX_NAMED_IN_ROW = 3;
const MAX_NAMED_IN_TOOLTIP = 200;

class Views {

  constructor(run, knowledge) {
    this.run = run;
    this.knowledge = knowledge;
    this.received = run.rows.map(() => []);
    for (const event of run.events) {
      if (event.kind === "receive" && run.rowOf.has(event.of.dest)) {
        this.received[run.rowOf.get(event.of.dest)].push(event);
      }
    }
  }

  show(time, filter) {
    const box = byId("views");
    if (this.run.terms?.hasLogs) {
      byId("now-raft").replaceChildren(this.run.terms.tableAt(time));
    }
    if (this.knowledge.isSet) {
      box.replaceChildren(this.sets(time));
    } else {
      box.replaceChildren(this.lastWords(time, filter));
    }
  }

  /** Which values each node has been told by then. A filled part of the strip is a value that it has. */
  sets(time) {
    const begun = this.knowledge.values.filter(value => this.knowledge.additions.get(value).begun <= time);
    // In a run that was stopped at its limit on messages, a missing value may still be in flight.
    const verb = this.run.isStopped ? "has yet to get" : "lacks";
    const gapColour = this.run.isStopped ? Style.muted : Style.lost;
    const rows = [];
    this.run.rows.forEach((row, i) => {
      const state = this.run.stateOf(row.name, time);
      if (ENDED.has(state)) {
        rows.push([row.name, "–", "", state]);
      } else if (!row.service) {
        const has = begun.map(value => this.knowledge.has(i, value, time));
        const lacks = begun.filter((value, j) => !has[j]);
        const named = lacks.length === 0 ? "–" : element("span",
            {title: visible(nameValues(lacks, MAX_NAMED_IN_TOOLTIP))}, nameValues(lacks, MAX_NAMED_IN_ROW));
        rows.push([row.name, `${begun.length - lacks.length} of ${begun.length}`, strip(has, gapColour), named]);
      }
    });
    return table("Values that each node had received by then", ["node", "has", "old … new", verb], rows, [1]);
  }

  /** For all other workloads: what each node heard last, and when it was told the filter's value. */
  lastWords(time, filter) {
    const wanted = filter.value !== "";
    const rows = this.run.rows.map((row, i) => {
      const heard = this.received[i].slice(0, d3.bisector(event => event.time).right(this.received[i], time));
      const last = wanted ? heard.find(event => filter.mentionedIn(event.of.line, event.of.body)) : heard.at(-1);
      return [row.name, figure(heard.length),
        last === undefined ? "–" : `${seconds(last.time)}: ${last.of.type} from ${senderOf(last.of)}`];
    });
    return table(wanted ? `When each node first heard of ${shorten(filter.value, 20)}` : "What each node received last",
        ["node", "received", wanted ? "first received" : "last"], rows, [1]);
  }
}

/** Returns a text such as "3, 7, 12 +35 more". */
function nameValues(values, maxNamed) {
  const named = values.slice(0, maxNamed).map(value => shorten(value, 20)).join(", ");
  return values.length > maxNamed ? `${named} +${figure(values.length - maxNamed)}\u00a0more` : named;
}

/** A row of cells, filled for true; many share a cell, which is then filled in part. */
function strip(has, gapColour) {
  const canvas = element("canvas", {class: "strip"});
  const ratio = window.devicePixelRatio || 1;
  canvas.width = STRIP_WIDTH * ratio;
  canvas.height = STRIP_HEIGHT * ratio;
  const pen = canvas.getContext("2d");
  pen.scale(ratio, ratio);
  const cells = Math.min(has.length, STRIP_WIDTH / 2);
  const width = Math.min(10, STRIP_WIDTH / Math.max(1, cells));
  for (let cell = 0; cell < cells; cell++) {
    const part = has.slice(Math.floor(cell * has.length / cells), Math.floor((cell + 1) * has.length / cells));
    const share = part.filter(Boolean).length / part.length;
    pen.fillStyle = Style.accent;
    pen.fillRect(cell * width, STRIP_HEIGHT * (1 - share), width - (width > 4 ? 1 : 0), STRIP_HEIGHT * share);
    if (share < 1) {
      pen.fillStyle = gapColour;
      pen.fillRect(cell * width, STRIP_HEIGHT / 2 - 1, width - (width > 4 ? 1 : 0), 2);
    }
  }
  return canvas;
}
