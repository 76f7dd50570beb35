"use strict";

// How one value of a set has spread: which node got it when, and from whom.

class Spread {

  /** @param filter names the value, which a client must have added */
  constructor(run, knowledge, filter) {
    this.value = filter.value;
    this.addition = knowledge.additions.get(this.value);
    const spansByRow = run.rows.map((_, row) => knowledge.spans(row, this.value).map(span => ({...span, row})));
    /** When each node had the value, and its `sender`. That is null if no message explains the arrival. */
    this.spans = spansByRow.flat();
    /** When the client's request arrived at the first node. */
    this.added = d3.min(this.spans, span => span.from);
    this.hasUnexplainedArrivals =
        this.spans.some(({sender, row}) => sender === null && run.rows[row].name !== this.addition.node);
    const neverHas = row => run.rows[row]?.service === false && spansByRow[row].length === 0;
    this.hasReachedAll = ![...run.rows.keys()].some(neverHas);

    const firstLoss = run.messages.find(({fate, to, line, body}) =>
        fate === LOST && neverHas(to) && filter.mentionedIn(line, body));
    /** From the client's request until the last node first had the value, or it was lost on its way to a node. */
    this.begin = this.addition.begun;
    this.end = d3.max([this.begin, firstLoss?.ended, ...spansByRow.map(spans => spans[0]?.from)]);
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

  /** Returns the spans of the nodes that have the value at this time. */
  spansAt(time) {
    return this.spans.filter(({from, to}) => from <= time && time < to);
  }

  /** Returns the first and the last time of a picture of the spread, with some room on both sides. */
  view(run) {
    const room = Math.max((this.end - this.begin) / 8, run.usualTravel / 2, CLOSEST_NANOS);
    return [this.begin - room, this.end + room];
  }
}
