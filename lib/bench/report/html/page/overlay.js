"use strict";

// What moves above the picture: the cursor, what is chosen or under the mouse, marks, and the spread of a value.

const FLAG_RADIUS = 8;
/** Among more flags than this, one outside the proof is left out if it would stand too far from its place. */
const FEW_FLAGS = 30;
const MAX_FLAG_SHIFT = 6 * FLAG_RADIUS;

class Overlay {

  constructor(run, layout, knowledge, flags) {
    this.run = run;
    this.layout = layout;
    this.knowledge = knowledge;
    this.flags = flags;
  }

  /** @param shown what to highlight, and `cursor`, the time of the line across */
  draw(pen, {cursor, chosen, hovered, filter}) {
    this.drawSpread(pen, filter.value);
    this.drawCursor(pen, cursor);
    for (const of of new Set([hovered, chosen])) {
      if (of !== null) {
        this.highlight(pen, of);
      }
    }
    const flags = this.flags.filter(({of}) =>
        filter.admits(of) && this.layout.shows(begin(of) ?? of.time, of.time ?? of.ended));
    flags.filter(flag => flag.isProof).forEach(({of}) => this.drawMark(pen, of));
    this.drawFlags(pen, flags, chosen);
  }

  /** Where the filter names a value of a set: each node's line is thick while it has the value. */
  drawSpread(pen, value) {
    pen.strokeStyle = pen.fillStyle = Style.accent;
    pen.lineWidth = 4;
    for (const row of this.run.rows.keys()) {
      for (const {from, to} of this.knowledge.spans(row, value)) {
        const y = this.layout.lineY(row);
        const begin = this.layout.x(from);
        const end = this.layout.x(Math.min(to, this.run.end));
        pen.beginPath();
        pen.moveTo(begin, y);
        pen.lineTo(Math.max(begin, Math.min(end, this.layout.width - RIGHT_MARGIN)), y);
        pen.stroke();
        pen.beginPath();
        pen.arc(begin, y, 5, 0, 2 * Math.PI);
        pen.fill();
      }
    }
  }

  drawCursor(pen, time) {
    const x = Math.round(this.layout.x(time)) + 0.5;
    pen.strokeStyle = Style.accent;
    pen.lineWidth = 1;
    pen.setLineDash([4, 3]);
    pen.beginPath();
    pen.moveTo(x, this.layout.top);
    pen.lineTo(x, this.layout.height - AXIS + 6);
    pen.stroke();
    pen.setLineDash([]);
  }

  /** The operations and messages of the proof are bold. */
  drawMark(pen, of) {
    pen.strokeStyle = pen.fillStyle = Style.mark;
    if (of.sent !== undefined) {
      pen.lineWidth = 3;
      this.drawMessage(pen, of);
    } else if (of.f !== undefined) {
      const {x, y, width, height} = this.layout.bar(of);
      pen.lineWidth = 2;
      pen.strokeRect(x - 1, y - 1, width + 2, height + 2);
    }
  }

  /** A flag covers neither another one, nor the cross of a lost message. The proof has the first choice of places. */
  drawFlags(pen, flags, chosen) {
    const taken = flags.filter(({of}) => of.fate === LOST).map(({of}) => this.layout.arrow(of))
        .map(([, , x, y]) => ({x, y}));
    for (const flag of d3.sort(flags, ({of, isProof}) => isProof ? 0 : of === chosen ? 1 : 2)) {
      const [wanted, y] = this.placeOf(flag);
      const start = Math.max(wanted, GUTTER + FLAG_RADIUS);
      const step = start > GUTTER + 8 * FLAG_RADIUS ? -2 * FLAG_RADIUS : 2 * FLAG_RADIUS; // words are on the right
      let x = start;
      while (taken.some(other => Math.hypot(other.x - x, other.y - y) < 2 * FLAG_RADIUS - 1)) {
        x += step;
      }
      if (flag.isProof || flag.of === chosen || flags.length <= FEW_FLAGS || Math.abs(x - start) <= MAX_FLAG_SHIFT) {
        taken.push({x, y});
        drawFlag(pen, flag, x, y);
      }
    }
  }

  /** On an arrow, on top of a bar, above the line of a node, or else before the name of a fault. */
  placeOf({of, time}) {
    const x = this.layout.x(time);
    if (of.sent !== undefined) {
      return besideEnd(this.layout.arrow(of), time === of.sent);
    } else if (of.f !== undefined) {
      return [x, this.layout.bar(of).y - 1];
    } else if (this.run.rowOf.has(of.node)) {
      return [x, this.layout.lineY(this.run.rowOf.get(of.node)) - 2 * FLAG_RADIUS];
    }
    return [x - FLAG_RADIUS, 2 + FAULT_LANE * (Math.max(0, this.layout.faultLanes.indexOf(of.name)) + 0.5)];
  }

  /** Something that somebody chose or points to. */
  highlight(pen, of) {
    pen.strokeStyle = pen.fillStyle = Style.accent;
    pen.lineWidth = 3;
    if (of.sent !== undefined) {
      this.drawMessage(pen, of);
    } else if (of.begun !== undefined && of.node !== undefined) {
      const {x, y, width, height} = this.layout.bar(of);
      pen.strokeRect(x - 2, y - 2, width + 4, height + 4);
    } else if (of.time !== undefined && this.run.rowOf.has(of.node)) {
      pen.beginPath();
      pen.arc(this.layout.x(of.time), this.layout.lineY(this.run.rowOf.get(of.node)), 9, 0, 2 * Math.PI);
      pen.stroke();
    }
  }

  drawMessage(pen, message) {
    const ends = this.layout.arrow(message);
    pen.beginPath();
    pen.moveTo(ends[0], ends[1]);
    pen.lineTo(ends[2], ends[3]);
    pen.stroke();
    if (message.fate === RECEIVED) {
      pen.beginPath();
      arrowhead(pen, ...ends, 9);
      pen.fill();
    } else if (message.fate === LOST) {
      drawBreaks(pen, [{why: "", ends}]); // the picture below says why
    }
  }
}

/** A point on an arrow that leaves its begin or its end free. */
function besideEnd([x1, y1, x2, y2], atBegin) {
  const share = Math.min(0.5, 2 * FLAG_RADIUS / Math.hypot(x2 - x1, y2 - y1));
  const at = atBegin ? share : 1 - share;
  return [x1 + (x2 - x1) * at, y1 + (y2 - y1) * at];
}

/** Filled for the proof, and a ring for any other step. */
function drawFlag(pen, {number, isProof}, x, y) {
  pen.strokeStyle = Style.mark;
  pen.fillStyle = isProof ? Style.mark : Style.paper;
  pen.lineWidth = 1;
  pen.beginPath();
  pen.arc(x, y, FLAG_RADIUS - 0.5, 0, 2 * Math.PI);
  pen.fill();
  pen.stroke();
  pen.fillStyle = isProof ? Style.paper : Style.mark;
  pen.textAlign = "center";
  pen.font = isProof ? BOLD_FONT : SMALL_FONT;
  pen.fillText(String(number), x, y, 2 * FLAG_RADIUS - 2);
}
