"use strict";

// What the diagram shows first: the moment when it went wrong, and only what concerns the value of the first story.

/** What lies so close to the decisive message is in the first picture, too. */
const NEAR_NANOS = 250e6;

class Scene {

  /** @param story the first one */
  constructor(run, story, marks) {
    const messages = marks.filter(of => of.sent !== undefined);
    const operations = marks.filter(of => of.sent === undefined);
    const early = operations.filter(of => !of.final);
    const decisive = messages.length > 0 ? messages : early.length > 0 ? early : operations;
    this.first = decisive[0];
    this.value = story?.value ?? "";
    this.from = d3.min(decisive, begin);
    this.to = d3.max(decisive, of => of.ended ?? begin(of));
    for (const of of early) {
      if (begin(of) > this.from - NEAR_NANOS && begin(of) < this.to + NEAR_NANOS) {
        this.from = Math.min(this.from, begin(of));
        this.to = Math.max(this.to, of.ended ?? begin(of));
      }
    }
    const crash = run.changes.find(change => change.state === "crashed");
    this.to = crash !== undefined && crash.time < this.to + NEAR_NANOS ? Math.max(this.to, crash.time) : this.to;
  }

  /** The times at its edges, with some room for what happened before, and more for what followed. */
  view(run) {
    const span = this.to - this.from;
    const room = this.first.sent === undefined ? span / 2 : Math.max(span / 4, run.usualTravel);
    return [this.from - room / 2, this.to + Math.max(room, 1e5)];
  }
}

function begin(of) {
  return of.begun ?? of.sent;
}

/** A checker counts the lost values of one read. Other nodes may lack other values, so this adds the number of all. */
function withMissingCount(story, {missing}) {
  if (story.code !== "lost" || missing.length <= 1) {
    return story;
  }
  const line = `The checker names only the values that one read misses. ${plural(missing.length, "value")} are missing `
      + "at some node; the end of this page lists them.";
  return {...story, lines: [...story.lines, line]};
}

/** Stories of former releases name no value and no message: finds both for a value that was lost. */
function withClues(story, run, knowledge) {
  const first = run.byIndex.get(story.operations[0]);
  if (story.trace !== undefined || story.value !== undefined || first === undefined || !Knowledge.adds(first)) {
    return story;
  }
  const value = String(first.asked);
  const lost = knowledge.slowest.find(route => route.value === value)?.lost ?? [];
  return {...story, value, messages: lost.slice(0, 1)};
}
