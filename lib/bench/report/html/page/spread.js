"use strict";

// How one value of a set has spread: which node got it when, and from whom.

class Spread {

  /** @param filter names the value, which a client must have added */
  constructor(run, knowledge, filter) {
    this.value = filter.value;
    /** The operation with which a client has added the value. */
    this.addition = knowledge.additions.get(this.value);
    const spansByRow = run.rows.map((_, row) => knowledge.spans(row, this.value).map(span => ({...span, row})));
    /** `from` and `to` when each `row` had the value, and its `sender`. That is null if no message explains it. */
    this.spans = spansByRow.flat();
    /** When the client's request arrived at the first node. */
    this.addedAt = d3.min(this.spans, span => span.from);

    const isOrigin = row => run.rows[row].name === this.addition.node;
    this.hasUnexplainedArrivals = this.spans.some(({sender, row}) => sender === null && !isOrigin(row));

    const unreachedNodes = [...run.rows.keys()].filter(row => !run.rows[row].service && spansByRow[row].length === 0);
    this.hasReachedAll = unreachedNodes.length === 0;

    const firstLoss = run.messages.find(({fate, to, line, body}) =>
        fate === LOST && unreachedNodes.includes(to) && filter.mentionedIn(line, body));
    const firstArrivals = spansByRow.map(spans => spans[0]?.from);
    /** When the client sent its request. */
    this.begin = this.addition.begun;
    /** The last of the first arrivals. A later loss on the way to a node that never gets the value extends it. */
    this.end = d3.max([this.begin, firstLoss?.ended, ...firstArrivals]);
    this.carriers = this.findCarriers(run);
  }

  /** Returns the messages that first brought the value, as far as the page has them. Their bodies may be left out. */
  findCarriers(run) {
    const key = (src, row, nanos) => `${Math.floor(nanos / NANOS_PER_MICRO)} ${row} ${src}`;
    const arrivals = new Set(this.spans.filter(({sender}) => sender !== null)
        .map(({sender, row, from}) => key(sender, row, from)));
    return new Set(run.messages.filter(({fate, src, to, ended}) =>
        fate === RECEIVED && ended >= this.begin && arrivals.has(key(src, to, ended))));
  }

  /** Returns the spans through which the value came to the node that got it last, as far as messages show them. */
  pathToLastNode(run) {
    const firstSpans = d3.rollup(this.spans, spans => spans[0], span => span.row);
    const path = [];
    let span = d3.greatest([...firstSpans.values()].filter(({row}) => !run.rows[row].service), ({from}) => from);
    while (span !== undefined && !path.includes(span)) {
      path.unshift(span);
      span = firstSpans.get(run.rowOf.get(span.sender));
    }
    return path;
  }

  /** Returns the spans of the nodes that have the value at this time. */
  spansAt(time) {
    return this.spans.filter(({from, to}) => from <= time && time < to);
  }

  /** Returns the first and the last time of a picture of the spread, with a margin on both sides. */
  view(run) {
    const margin = Math.max((this.end - this.begin) / 8, run.usualTravel / 2, CLOSEST_NANOS);
    return [this.begin - margin, this.end + margin];
  }
}
