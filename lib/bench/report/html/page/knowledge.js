"use strict";

// Who has been told what, when, and by which message; and the paths on which something slow came.

/** The states of a node that learns nothing more. */
const ENDED = new Set(["killed", "crashed"]);

/**
 * The values of a set (broadcast, g-set), and when each node was first told each of them. A node has been told a value
 * when it received a message that has it in a field for values, and at the latest when it shows it in a read. A killed
 * node forgets.
 */
class Knowledge {

  /**
   * @param hearsAll whether the journal here has all that nodes received; otherwise nothing can be said
   * @param fields   the names of the fields in which messages carry values
   */
  constructor(run, hearsAll, fields) {
    this.run = run;
    this.fields = new Set(fields);
    this.additions = new Map(run.operations.filter(Knowledge.adds).map(each => [String(each.asked), each]));
    this.isSet = hearsAll && this.additions.size > 0
        && run.operations.some(operation => operation.f === "read" && Array.isArray(operation.value));
    this.values = [...this.additions.keys()];
    this.lives = run.rows.map(() => [{begun: -Infinity, told: new Map()}]);
    if (this.isSet) {
      this.collect();
      this.values = this.values.filter(value => this.lives.some(row => row.some(life => life.told.has(value))));
    }
  }

  static adds(operation) {
    return (operation.f === "broadcast" || operation.f === "add") && operation.asked !== null;
  }

  collect() {
    for (const event of this.run.events) {
      if (event.kind === "receive" && !isClient(event.of.dest)) {
        this.valuesIn(event.of).forEach(value => this.tell(event.of.dest, value, event.time, event.of));
      } else if (event.kind === "complete" && event.of.f === "read" && Array.isArray(event.of.value)) {
        event.of.value.forEach(value => this.tell(event.of.node, String(value), event.time, null));
      } else if (event.kind === "change" && ENDED.has(event.of.state)) {
        this.lives[this.run.rowOf.get(event.of.node)].push({begun: event.time, told: new Map()});
      }
    }
  }

  valuesIn(message) {
    const values = [];
    walk(message.body, (scalar, field) => this.fields.has(field) && values.push(String(scalar)));
    return values;
  }

  /** @param message by which the node was told; null if only a read shows it */
  tell(node, value, time, message) {
    const told = this.lives[this.run.rowOf.get(node)].at(-1).told;
    if (this.additions.has(value) && !told.has(value) && !ENDED.has(this.run.stateOf(node, time))) {
      told.set(value, {time, message});
    }
  }

  /** What a node had been told in the life that it led at this time: a map from values to when and by what. */
  lifeAt(row, time) {
    return this.lives[row].findLast(life => life.begun <= time).told;
  }

  has(row, value, time) {
    const telling = this.lifeAt(row, time).get(value);
    return telling !== undefined && telling.time <= time;
  }

  /** When and by what this row was first told the value, in whichever life; undefined if it never was. */
  firstTelling(row, value) {
    return this.lives[row].find(life => life.told.has(value))?.told.get(value);
  }

  /** How this value first came to this row: the hops from the client on. */
  pathTo(row, value) {
    const hops = [];
    let telling = this.firstTelling(row, value);
    while (telling?.message && hops.length < this.run.rows.length) {
      hops.unshift(telling.message);
      const sender = this.run.rowOf.get(telling.message.src);
      if (sender === undefined) {
        break;
      }
      const sent = telling.message.sent;
      telling = this.lifeAt(sender, sent).get(value);
      if (telling !== undefined && telling.time > sent) {
        break;
      }
    }
    return hops;
  }

  /** When this row had been told the value in a life before its last, or undefined. */
  toldBefore(row, value) {
    return this.lives[row].slice(0, -1).findLast(life => life.told.has(value))?.told.get(value).time;
  }

  /** The messages with this value that set out to this row and got lost. */
  lostOnTheWayTo(row, value) {
    return this.run.messages.filter(each =>
        each.fate === LOST && each.to === row && !each.client && this.valuesIn(each).includes(value));
  }

  /**
   * For each value, how long it took until the last node was first told. The values that some node lacks at the end
   * come first.
   */
  slowest(count) {
    const nodes = this.run.rows.map((row, i) => i).filter(i =>
        !this.run.rows[i].service && !ENDED.has(this.run.stateOf(this.run.rows[i].name, this.run.end)));
    return this.values
        .map(value => {
          const operation = this.additions.get(value);
          const known = operation.ended ?? operation.begun;
          const times = nodes.map(row =>
              this.has(row, value, this.run.end) ? this.firstTelling(row, value).time : Infinity);
          const last = nodes[times.indexOf(Math.max(...times))];
          const missing = nodes.filter((row, i) => times[i] === Infinity);
          return {value, operation, last, missing, took: Math.max(...times) - known};
        })
        .filter(slow => slow.operation.outcome === "ok" && slow.took > 0)
        .sort((a, b) => b.took - a.took || a.operation.begun - b.operation.begun)
        .slice(0, count);
  }
}

/**
 * What the reply of an operation waited for: the last message that its node received before it replied, then the last
 * that the sender of that one had received, and so on back to the client's request. What other clients asked is no part
 * of it.
 */
function pathOfOperation(run, operation) {
  const hops = [];
  const within = message => message.fate === RECEIVED
      && message.sent >= operation.begun && message.ended <= operation.ended;
  const during = run.messages.slice(run.firstMessageAt(operation.begun)).filter(within);
  let hop = during.findLast(message => message.dest === operation.client);
  while (hop !== undefined && hops.length < 20) {
    hops.unshift(hop);
    const {src, sent} = hop;
    if (src === operation.client) {
      break;
    }
    const before = each => each.dest === src && each.ended <= sent
        && (!isClient(each.src) || each.src === operation.client);
    hop = d3.greatest(during.filter(before), each => each.ended)
        // A live bench that is late notes the arrival of a request after the reply to it.
        ?? during.find(each => each.src === operation.client && each.dest === src);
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
    return `${i === 0 ? hop.src : ""}${waited} → ${hop.dest} (${duration(hop.ended - hop.sent)})`;
  }).join("");
}
