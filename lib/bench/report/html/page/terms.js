"use strict";

// For --invariants raft: a lane for each node with its role and term over time, and the logs side by side at a moment.

const TERM_LANE = 18;
/** Logs with more entries get ranges, and only their last ones. RaftTable.java has the same rule. */
const MAX_LOG_COLUMNS = 10;
const ROLES = ["leader", "candidate", "follower"];

class Terms {

  /** Takes what TermLanes.java has gathered. */
  constructor({changes, hasLogs, base, beginnings}) {
    this.hasLogs = hasLogs;
    this.base = base;
    this.beginnings = beginnings;
    this.lanes = Object.keys(changes).sort(byName).map(node => {
      const states = changes[node].map(([time, role, term, vote, commit, lastTerm, lastIndex]) =>
          ({node, time, role, term, vote, commit, lastTerm, lastIndex}));
      const begins = (state, i) => i === 0 || state.role !== states[i - 1].role || state.term !== states[i - 1].term;
      return {node, states, spans: states.filter(begins)};
    });
  }

  /** @param top where the first lane begins */
  draw(pen, layout, top) {
    pen.font = SMALL_FONT;
    this.lanes.forEach(({spans}, lane) => spans.forEach(({time, role, term}, i) => {
      const end = spans[i + 1]?.time ?? layout.run.end;
      if (role !== "down" && term > 0 && layout.shows(time, end)) {
        const left = Math.max(GUTTER, layout.x(time));
        const width = Math.max(1, Math.min(layout.width - RIGHT_MARGIN, layout.x(end)) - left);
        const y = top + lane * TERM_LANE;
        drawRole(pen, role, left, y, width, TERM_LANE - 3);
        const words = [`${role}, term ${term}`, String(term)].find(text => pen.measureText(text).width + 6 <= width);
        pen.fillStyle = role === "leader" ? Style.paper : Style.ink;
        pen.textAlign = "left";
        pen.fillText(words ?? "", left + 3, y + TERM_LANE / 2 - 1);
      }
    }));
    pen.font = FONT;
  }

  /** Returns a node's role, term and log at a time; undefined if it has no lane. */
  stateOf(node, time) {
    const states = this.lanes.find(lane => lane.node === node)?.states;
    return states?.[Math.max(0, d3.bisector(state => state.time).right(states, time) - 1)];
  }

  tableAt(time) {
    const states = this.lanes.map(lane => this.stateOf(lane.node, time));
    const longest = Math.max(this.base, ...states.map(state => state.lastIndex));
    const borders = states.flatMap(state => [state.commit, ...this.endsOfTerms(state).map(([, index]) => index)]);
    const single = longest - this.base <= MAX_LOG_COLUMNS ? d3.range(this.base, longest + 1) : [this.base];
    const all = d3.sort(new Set([...single, ...borders.map(index => Math.max(this.base, Math.min(index, longest)))]));
    const columns = d3.pairs(all, (before, end) => ({first: before + 1, end})).slice(-MAX_LOG_COLUMNS);
    return raftTable({
      indexes: columns.map(({first, end}) => first < end ? `${first}-${end}` : String(end)),
      rows: states.map(state => {
        const own = columns.filter(({end}) => end <= state.lastIndex);
        return {...state, terms: own.map(({end}) => this.termAt(state, end)),
          committed: own.filter(({end}) => end <= state.commit).length};
      }),
    });
  }

  /** The term and index of the last entry of each term in a log, the newest first. */
  endsOfTerms({lastTerm, lastIndex}) {
    const ends = [];
    for (let end = [lastTerm, lastIndex]; end !== undefined; end = this.beginnings[end[0]]) {
      ends.push(end);
    }
    return ends;
  }

  termAt(state, index) {
    const [term, end] = this.endsOfTerms(state).findLast(([, last]) => index <= last);
    return index === end || Object.hasOwn(this.beginnings, term) ? String(term) : "?";
  }
}

/** A leader is filled, a candidate is hatched, and a follower is pale. */
function drawRole(pen, role, x, y, width, height) {
  pen.fillStyle = role === "candidate" ? hatching(pen, Style.accent, 4) : Style.accent;
  pen.globalAlpha = {leader: 1, candidate: 0.5, follower: 0.12}[role];
  pen.fillRect(x, y, width > 2 ? width - 1 : width, height);
  pen.globalAlpha = 1;
}

/** The nodes' states with their logs side by side. */
function raftTable({indexes, rows}) {
  const entry = ({terms, committed}, i) =>
      i < terms.length ? element("span", {class: i < committed ? "entry committed" : "entry"}, terms[i]) : "";
  const box = table("What the messages imply. Entries show their term, and are filled if committed.",
      ["node", "role", "term", "vote", "commit", "log", ...indexes],
      rows.map(row => [row.node, row.role, String(row.term), row.vote || "–", String(row.commit), "",
        ...indexes.map((_, i) => entry(row, i))]));
  box.classList.add("raft");
  return box;
}
