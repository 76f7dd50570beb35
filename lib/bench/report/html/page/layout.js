"use strict";

// Where things stand in the diagram: rows from top to bottom, time from left to right.

const GUTTER = 76;
const RIGHT_MARGIN = 24;
const FAULT_LANE = 20;
const AXIS = 26;
/** So that 25 nodes fit into a window. */
const LOWEST_ROW = 20;
const HIGHEST_ROW = 76;
const TOLD_ROW = 60;
/** The height of all rows together, if their limits allow it. */
const ROWS_HEIGHT = 430;
/** So many keep their usual order. */
const FEW_ROWS = 7;
/** The node's line in its row; above it is the band for operations. */
const LINE_AT = 0.7;
/** How far before its receiver's line the arrow of a lost message breaks off. The next line is further away. */
const LOST_GAP = 8;
/** The closest view: 0.1 ms from left to right. */
const CLOSEST_NANOS = 1e5;

class Layout {

  /** @param marks the operations and messages that the stories tell of */
  constructor(run, marks) {
    this.run = run;
    /** Of many rows, those of the stories stand on top, where they are in view, and have room for their marks. */
    this.told = new Set(run.rows.length <= FEW_ROWS ? []
        : marks.flatMap(of => of.sent === undefined ? [run.rowOf.get(of.node)] : [of.from, of.to]));
    this.transform = d3.zoomIdentity;
    this.faultLanes = [...new Set(run.faults.map(fault => fault.name))];
    /** The lanes of Raft's terms are between those of the faults and the rows. */
    this.termsTop = 8 + FAULT_LANE * this.faultLanes.length;
  }

  fit(width) {
    const rows = [...this.run.rows.keys()];
    const usual = Math.max(LOWEST_ROW, Math.min(HIGHEST_ROW, Math.round(ROWS_HEIGHT / Math.max(rows.length, 1))));
    this.width = Math.max(300, width);
    this.top = this.termsTop + TERM_LANE * (this.run.terms?.lanes.length ?? 0);
    this.heights = rows.map(row => this.told.has(row) ? Math.max(usual, TOLD_ROW) : usual);
    this.tops = [];
    let bottom = this.top;
    for (const row of rows.sort((a, b) => this.told.has(b) - this.told.has(a))) {
      this.tops[row] = bottom;
      bottom += this.heights[row];
    }
    this.height = bottom + AXIS;
  }

  get length() {
    return this.run.end - this.run.begin;
  }

  /** The corners of the part that shows time. */
  get area() {
    return [[GUTTER, 0], [this.width - RIGHT_MARGIN, this.height]];
  }

  /** How much of the width the whole run may take, in widths. */
  get scales() {
    return [1, Math.max(1, this.length / CLOSEST_NANOS)];
  }

  get plotWidth() {
    return this.width - GUTTER - RIGHT_MARGIN;
  }

  /** Where a time stands while the whole run is in view. */
  place(time) {
    return GUTTER + (time - this.run.begin) / this.length * this.plotWidth;
  }

  x(time) {
    return this.transform.applyX(this.place(time));
  }

  timeAt(x) {
    return this.run.begin + (this.transform.invertX(x) - GUTTER) / this.plotWidth * this.length;
  }

  /** The times at the left and right edge. */
  get view() {
    return [this.timeAt(GUTTER), this.timeAt(this.width - RIGHT_MARGIN)];
  }

  /** The transform that shows the run from one time to another, but nothing before its begin or after its end. */
  transformTo(from, to) {
    const [least, most] = this.scales;
    const scale = Math.max(least, Math.min(this.length / Math.max(to - from, 1), most));
    const start = Math.max(this.run.begin, Math.min(from, this.run.end - this.length / scale));
    return d3.zoomIdentity.translate(GUTTER - scale * this.place(start), 0).scale(scale);
  }

  rowTop(row) {
    return this.tops[row];
  }

  rowHeight(row) {
    return this.heights[row];
  }

  lineY(row) {
    return this.rowTop(row) + this.rowHeight(row) * LINE_AT;
  }

  /** The box of an operation, in the band above its node's line. */
  bar(operation) {
    const row = this.run.rowOf.get(operation.node);
    const height = (this.rowHeight(row) * LINE_AT - 9) / this.run.lanes[row];
    const left = this.x(operation.begun);
    const right = operation.ended === null ? this.width : this.x(operation.ended);
    return {
      x: left,
      y: this.rowTop(row) + 4 + operation.lane * height,
      width: Math.max(2, right - left),
      height: Math.max(2, height - 1),
    };
  }

  /** The two ends of a message's arrow; a lost one ends where it was lost, one under way at the right edge. */
  arrow(message) {
    let from = this.lineY(message.from);
    let to = this.lineY(message.to);
    if (message.client) { // between the bar of the operation and the line of the node
      const edge = this.rowTop(message.from) + 4;
      [from, to] = isClient(message.src) ? [edge, to] : [from, edge];
    }
    if (message.from === message.to && !message.client) { // a node to itself
      from -= 8;
    }
    if (message.fate === LOST) {
      to -= Math.sign(to - from) * Math.min(LOST_GAP, Math.abs(to - from) / 2);
    }
    return [this.x(message.sent), from, this.x(message.ended ?? this.run.end), to];
  }

  /** Whether something that lasts from one time to another (null: to the end) is in view, at least in part. */
  shows(begun, ended) {
    const [from, to] = this.view;
    return begun <= to && (ended ?? this.run.end) >= from;
  }
}

/** Draws only where time is shown, not over the names. */
function clipped(pen, layout, draw) {
  pen.save();
  pen.beginPath();
  pen.rect(GUTTER, 0, layout.width - GUTTER, layout.height);
  pen.clip();
  draw();
  pen.restore();
}
