"use strict";

// What the diagram shows of a run.

/** What to show: messages of a type, of a node, that mention a value; empty strings for all. */
class Filter {

  constructor(type = "", node = "", value = "") {
    this.type = type;
    this.node = node;
    this.value = value;
    this.mentions = new Map();
    /** Messages that are known to carry the value, even if their bodies are left out or encode it. */
    this.carriers = new Set();
  }

  get none() {
    return this.type === "" && this.node === "" && this.value === "";
  }

  /** What a story marks is always shown. */
  keeps(of) {
    return of.marked;
  }

  admits(of) {
    if (of.sent !== undefined) {
      return this.admitsMessage(of);
    }
    return of.f !== undefined ? this.admitsOperation(of)
        : this.keeps(of) || this.type === "" && this.value === "" && (this.node === "" || of.node === this.node);
  }

  admitsMessage(message) {
    return this.keeps(message) || (this.type === "" || message.type === this.type)
        && (this.node === "" || message.src === this.node || message.dest === this.node)
        && (this.value === "" || this.carriers.has(message) || this.mentionedIn(message.line, message.body));
  }

  admitsOperation(operation) {
    return this.keeps(operation) || (this.node === "" || operation.node === this.node)
        && (this.type === "" || operation.f === this.type)
        && (this.value === "" || this.mentionedIn(operation.line, [operation.asked, operation.value]));
  }

  mentionedIn(line, value) {
    let found = this.mentions.get(line);
    if (found === undefined) {
      found = false;
      walk(value, (scalar, field) => found ||= String(scalar) === this.value || field === this.value);
      this.mentions.set(line, found);
    }
    return found;
  }
}

/** Returns the types of the messages, and then the other kinds of operations. */
function typesToFilterBy(run) {
  return [...new Set([...run.typeNames, ...run.operations.map(operation => operation.f)])];
}

/** Whether any message of a run mentions a value. */
function isMentioned(value, run) {
  const filter = new Filter("", "", value);
  return run.messages.some(message => filter.mentionedIn(message.line, message.body));
}
