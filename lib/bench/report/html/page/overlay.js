"use strict";

// What moves above the picture: the cursor, what is chosen or under the mouse, marks, and the spread of a value.

const FLAG_RADIUS = 8;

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
    const flags = this.flags.filter(({of}) => this.layout.shows(begin(of), of.ended));
    flags.forEach(({of}) => this.drawMark(pen, of));
    this.drawFlags(pen, flags);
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

  /** A flag covers neither another one, nor the cross of a lost message. */
  drawFlags(pen, flags) {
    const taken = flags.filter(({of}) => of.fate === LOST).map(({of}) => this.layout.arrow(of))
        .map(([, , x, y]) => ({x, y}));
    for (const flag of flags) {
      const [wanted, y] = this.placeOf(flag);
      const start = Math.max(wanted, GUTTER + FLAG_RADIUS);
      const step = start > GUTTER + 8 * FLAG_RADIUS ? -2 * FLAG_RADIUS : 2 * FLAG_RADIUS; // words are on the right
      let x = start;
      while (taken.some(other => Math.hypot(other.x - x, other.y - y) < 2 * FLAG_RADIUS - 1)) {
        x += step;
      }
      taken.push({x, y});
      drawFlag(pen, flag, x, y);
    }
  }

  /** On an arrow, or on top of a bar. */
  placeOf({of, time}) {
    return of.sent === undefined ? [this.layout.x(time), this.layout.bar(of).y - 1]
        : besideEnd(this.layout.arrow(of), time === of.sent);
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

function drawFlag(pen, {number}, x, y) {
  pen.fillStyle = Style.mark;
  pen.beginPath();
  pen.arc(x, y, FLAG_RADIUS, 0, 2 * Math.PI);
  pen.fill();
  pen.fillStyle = Style.paper;
  pen.textAlign = "center";
  pen.font = BOLD_FONT;
  pen.fillText(String(number), x, y, 2 * FLAG_RADIUS - 2);
}
