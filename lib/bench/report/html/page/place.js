"use strict";

// A "place" is what a report shows: a filter, a step, a moment, and a part of the diagram. These functions turn it into
// the parameters of an address, such as `value=7&step=3&at=1.25&from=1.2&to=1.4`, and back.
//
// A place has the strings `type`, `node` and `value` of the filter. Its other fields may be undefined:
//   step   the index of the chosen step; the address counts from 1, as the page does
//   event  the index of the chosen event, likewise
//   at     the moment, if no event is chosen; in nanoseconds, which the address has as seconds
//   from   the time at the left edge of the diagram, and `to` that at the right edge

const FILTER_FIELDS = ["type", "node", "value"];
const INDEX_FIELDS = ["step", "event"];
const TIME_FIELDS = ["at", "from", "to"];

function paramsOfPlace(place, run) {
  const params = new URLSearchParams();
  for (const name of FILTER_FIELDS.filter(name => place[name] !== "")) {
    params.set(name, place[name]);
  }
  for (const name of INDEX_FIELDS.filter(name => place[name] !== undefined)) {
    params.set(name, place[name] + 1);
  }
  for (const name of TIME_FIELDS.filter(name => place[name] !== undefined)) {
    const nanos = Math.max(run.begin, Math.min(place[name], run.end)); // the slider has a margin around the run
    params.set(name, Math.floor(nanos) / NANOS_PER_SECOND);
  }
  return params;
}

/** Returns the place that the parameters name, or null if the run has no such place. */
function placeOfParams(params, run, knowledge, stepCount) {
  const place = {type: "", node: "", value: ""};
  for (const [name, text] of params) {
    const number = text.trim() === "" ? NaN : Number(text);
    if (FILTER_FIELDS.includes(name)) {
      place[name] = text;
    } else if (INDEX_FIELDS.includes(name)) {
      place[name] = number - 1;
    } else if (TIME_FIELDS.includes(name)) {
      place[name] = Math.round(number * NANOS_PER_SECOND);
    } else {
      return null;
    }
  }

  const {type, node, value, step, event, at, from, to} = place;
  const isIndex = (index, count) => index === undefined || Number.isInteger(index) && 0 <= index && index < count;
  const isTime = nanos => nanos === undefined || run.begin <= nanos && nanos <= run.end;
  const checks = [
    type === "" || typesToFilterBy(run).includes(type),
    node === "" || run.rowOf.has(node),
    value === "" || knowledge.values.includes(value) || isMentioned(value, run),
    isIndex(step, stepCount),
    isIndex(event, run.events.length),
    [at, from, to].every(isTime),
    from === undefined && to === undefined || from < to,
  ];
  return checks.every(Boolean) ? place : null;
}
