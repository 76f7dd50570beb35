"use strict";

// Which node has which value of a set at a moment, and the path on which the reply of an operation came.

/** The states of a node that learns nothing more. */
const ENDED = new Set(["killed", "crashed"]);
const NANOS_PER_MICRO = 1e3;

/**
 * The values of a set (broadcast, g-set), when each node got each of them, and the routes of the slow ones. The bench
 * has followed them through the whole journal, so this holds also where the page leaves messages out.
 */
class Knowledge {

  /** Takes the head of the page, with what ValuePropagation and Profile in the bench have put there. */
  constructor(run, {spread, profile}) {
    this.additions = new Map(run.operations.filter(Knowledge.adds).map(each => [String(each.asked), each]));
    this.indexes = new Map(spread.values.map((value, i) => [String(value), i]));
    this.values = [...this.indexes.keys()].filter(value => this.additions.has(value));
    this.isSet = this.values.length > 0;
    const lives = new Map(Object.entries(spread.lives));
    this.lives = run.rows.map(({name}) => {
      const ends = run.changes.filter(change => change.node === name && ENDED.has(change.state));
      return (lives.get(name) ?? []).map(life =>
          ({...life, ended: ends.find(change => change.time > life.begun)?.time ?? Infinity}));
    });
    const valueAt = index => index === null ? undefined : String(spread.values[index]);
    // The values that the cluster view offers. They are undefined if no value took any time to reach all nodes.
    this.typicalValue = valueAt(spread.typical);
    this.slowestValue = valueAt(spread.slowest);
    /** All values that some node lacks at the end, each with these `nodes`. */
    this.missing = spread.missing.map(({index, nodes}) => ({value: valueAt(index), nodes}));
    const named = route => ({...route, value: String(JSON.parse(route.value))});
    this.slowest = profile["slowest-values"].map(named);
    this.median = profile["median-value"] === null ? null : named(profile["median-value"]);
  }

  static adds(operation) {
    return (operation.f === "broadcast" || operation.f === "add") && operation.asked !== null;
  }

  /** The times `from` and `to` which a row had a value, and its `sender`: once for each life in which it got it. */
  spans(row, value) {
    const index = this.indexes.get(value);
    return this.lives[row].flatMap(({micros, senders, ended}) => {
      const from = (micros[index] ?? Infinity) * NANOS_PER_MICRO;
      return from < ended ? [{from, to: ended, sender: senders[index]}] : [];
    });
  }

  has(row, value, time) {
    return this.spans(row, value).some(({from, to}) => from <= time && time < to);
  }
}

/** More do not fit into a cell of a table. */
const MAX_HOPS = 20;

/**
 * The reply of an operation, the message that caused it, and so on back to the client's request. Where the cause is a
 * timer, another client's request, or not on the page, the path goes on with the message that was being handled.
 */
function pathOfOperation(run, operation) {
  const isDuring = message => message?.fate === RECEIVED && message.sent >= operation.begun
      && message.ended <= operation.ended && (!message.client || message.operation === operation);
  const hops = [];
  let hop = run.messages.findLast(message => isClient(message.dest) && isDuring(message));
  while (hop !== undefined && hops.length < MAX_HOPS) {
    hops.unshift(hop);
    hop = isClient(hop.src) ? undefined
        : [hop.cause, hop.task, hop.request].map(id => run.messagesById.get(id)).find(isDuring);
  }
  return hops;
}

/** A wait that is not worth a word. */
const SHORT_WAIT_NANOS = 1e6;

/** A path in words: where it waited and how long it travelled. */
function describePath(hops) {
  return hops.map((hop, i) => {
    const wait = i === 0 ? 0 : hop.sent - hops[i - 1].ended;
    const waited = wait >= SHORT_WAIT_NANOS ? ` waited ${duration(wait)}` : "";
    return `${i === 0 ? senderOf(hop) : ""}${waited} → ${receiverOf(hop)} (${duration(hop.ended - hop.sent)})`;
  }).join("");
}
