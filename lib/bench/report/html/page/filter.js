"use strict";

// What the diagram shows of a run.

/** What to show: messages of a type, of a node, that mention a value; empty strings for all. */
class Filter {

  constructor(type = "", node = "", value = "") {
    this.type = type;
    this.node = node;
    this.value = value;
    this.mentions = new Map();
  }

  get none() {
    return this.type === "" && this.node === "" && this.value === "";
  }

  /** What a story marks is always shown. */
  admitsMessage(message) {
    return message.marked || (this.type === "" || message.type === this.type)
        && (this.node === "" || message.src === this.node || message.dest === this.node)
        && (this.value === "" || this.mentionedIn(message.line, message.body));
  }

  admitsOperation(operation) {
    return operation.marked || (this.node === "" || operation.node === this.node)
        && (this.type === "" || operation.f === this.type)
        && (this.value === "" || this.mentionedIn(operation.line, [operation.asked, operation.value]));
  }

  admitsEvent(event) {
    switch (event.kind) {
      case "send": case "receive": case "lose": return this.admitsMessage(event.of);
      case "invoke": case "complete": return this.admitsOperation(event.of);
      default: return this.type === "" && this.value === "" && (this.node === "" || event.of.node === this.node);
    }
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
