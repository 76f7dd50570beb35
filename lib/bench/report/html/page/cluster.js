"use strict";

// Draws the cluster at one moment: nodes and services as circles, the links between them, and the messages in flight.

/** More dots would hide the nodes, and slow the playback down. */
const MAX_DOTS = 400;
/** How far outside its node a client stands, in radii. */
const CLIENT_DISTANCE = 2.3;
/** How far before the edge of its receiver a lost message stops, in pixels. */
const LOST_PIXELS = 9;
const MOVE_MILLIS = 300;
const MAX_NAME_LENGTH = 8;
const MAX_RADIUS = 26;
const UNREMARKABLE_STATES = new Set(["started", "resumed", "service"]);

class ClusterPicture {

  /** @param totals the number of messages on each link: by sender, and then by receiver */
  constructor(run, totals) {
    this.run = run;
    this.links = linksOf(run, totals);
    this.points = placeByLinks(run.rows.length, this.links);
    this.svg = d3.select("#cluster-picture");
    /** Where each row is drawn now, and the walls between the sides of a partition. Set by `arrange`. */
    this.layout = null;
    this.partition = undefined;
    new ResizeObserver(() => this.arrange(0)).observe(byId("cluster-box"));
  }

  /** @param frame has the `time`, the followed value's `spread` or null, and the `traffic` */
  show(frame) {
    this.frame = frame;
    const partition = this.run.faults.findLast(({separates, begun, ended}) =>
        separates && begun <= frame.time && frame.time < (ended ?? Infinity));
    if (this.layout === null || partition !== this.partition) {
      this.partition = partition;
      const mayMove = this.layout !== null && !matchMedia("(prefers-reduced-motion: reduce)").matches;
      this.arrange(mayMove ? MOVE_MILLIS : 0);
    }
    this.draw();
  }

  /** Moves the circles to their places, which depend on the size of the picture and on the partition. */
  arrange(millis) {
    const {clientWidth: width, clientHeight: height} = byId("cluster-box");
    this.svg.attr("viewBox", `0 0 ${width} ${height}`);
    this.centre = {x: width / 2, y: height / 2};
    this.radius = radiusOf(this.run.rows.length, Math.min(width, height));
    const margin = this.radius * CLIENT_DISTANCE + 6;
    const box = {left: margin, top: margin, width: width - 2 * margin, height: height - 2 * margin};
    const sides = (this.partition?.sides ?? []).map(side => side.map(name => this.run.rowOf.get(name)));
    const meanX = side => d3.mean(side, row => this.points[row].x);
    sides.sort((a, b) => meanX(a) - meanX(b)); // so that the sides move apart, and not through each other
    const target = sides.length > 1 ? separated(this.points, sides, box, margin)
        : {places: fitted(this.points, box), walls: [], wallTop: 0};

    const placesAt = d3.interpolate(this.layout?.places ?? target.places, target.places);
    const moveTo = share => {
      this.layout = {...target, places: placesAt(share)};
      this.draw();
    };
    this.svg.interrupt();
    moveTo(millis === 0 ? 1 : 0);
    if (millis > 0) {
      this.svg.transition().duration(millis).tween("move", () => moveTo);
    }
  }

  draw() {
    const {time, spread, traffic} = this.frame;
    const spans = spread?.spansAt(time) ?? [];
    const lit = new Set(spans.map(({row}) => row));
    this.drawLinks();
    this.drawPartition();
    this.drawArrivals(spans);
    this.drawNodes(time, lit, spread?.addition.node);
    // A followed value's cross stays for as long as the receiver lacks the value.
    this.drawLosses(traffic.lostAt(time, message => spread !== null && !lit.has(message.to)));
    this.drawMessages(traffic.inFlightAt(time), spread);
  }

  /** Returns one element of this tag for each item, in the layer of that name. */
  layer(name, tag, items) {
    return this.svg.select(`.${name}`).selectAll(tag).data(items).join(tag);
  }

  drawLinks() {
    const most = d3.max(this.links, link => link.count);
    // The more busy links there are, the fainter each is, so that a mesh does not hide what happens on it.
    const busyLinks = d3.sum(this.links, link => link.count) / most;
    const strongest = Math.min(0.35, 2.5 / Math.sqrt(busyLinks));
    const {places} = this.layout;
    this.layer("links", "path", this.links)
        .attr("d", ({a, b}) => lineBetween(places[a], places[b]))
        .attr("opacity", ({count}) => 0.03 + strongest * count / most);
  }

  /** A partition that has no sides, such as a ring, is shown by the links that it cuts. */
  drawPartition() {
    const {places, walls, wallTop} = this.layout;
    const placeOfName = name => places[this.run.rowOf.get(name)];
    this.layer("walls", "path", walls).attr("d", x => lineBetween({x, y: wallTop}, {x, y: 2 * this.centre.y}));
    this.layer("cut-links", "path", this.partition?.cutLinks ?? [])
        .attr("d", ([src, dest]) => lineBetween(placeOfName(src), placeOfName(dest)));
  }

  drawArrivals(spans) {
    const {places} = this.layout;
    const explained = spans.filter(({sender}) => this.run.rowOf.has(sender));
    this.layer("arrivals", "path", explained).attr("d", ({sender, row}) => {
      const from = places[this.run.rowOf.get(sender)];
      return lineBetween(from, towards(places[row], from, this.radius + 3));
    });
  }

  /** @param origin the name of the node to which a client gave the followed value, if any */
  drawNodes(time, lit, origin) {
    const {places} = this.layout;
    const names = this.run.rows.map(({name}) => visible(shorten(name, MAX_NAME_LENGTH)));
    const states = this.run.rows.map(({name, service}) => service ? "service" : this.run.stateOf(name, time));
    const roles = this.run.rows.map(({name}) => this.run.terms?.stateOf(name, time));
    const classesOf = row => [states[row], lit.has(row) ? "lit" : "", roles[row]?.role === "leader" ? "leader" : ""];
    const rows = [...this.run.rows.keys()];
    const at = row => `translate(${places[row].x} ${places[row].y})`;

    this.layer("circles", "circle", rows).attr("transform", at).attr("r", this.radius)
        .attr("class", row => classesOf(row).join(" "));
    this.layer("names", "text", rows).attr("transform", at).attr("font-size", row => this.fontPixels(names[row]))
        .attr("class", row => classesOf(row).join(" ")).text(row => names[row]);
    this.layer("captions", "text", rows).attr("transform", at).attr("y", this.radius + 12)
        .text(row => captionOf(states[row], roles[row], this.run.rows[row].name === origin));
  }

  /** Returns the size at which a name fits into its circle. A letter is about 0.6 times as wide as that size. */
  fontPixels(name) {
    return Math.min(0.85 * this.radius, 1.8 * this.radius / (0.6 * name.length));
  }

  drawLosses(messages) {
    const ways = messages.slice(-MAX_DOTS).map(message => this.wayOf(message));
    this.layer("lost-ways", "path", ways).attr("d", ([from, to]) => lineBetween(from, to));
    this.layer("crosses", "path", ways).attr("d", ([, {x, y}]) => `M${x - 6} ${y - 6} l12 12 m0 -12 l-12 12`);
  }

  drawMessages(inFlight, spread) {
    const isCarrier = ({message}) => spread?.carriers.has(message) ?? false;
    const others = inFlight.filter(dot => !isCarrier(dot));
    const oneIn = Math.ceil(others.length / MAX_DOTS); // chosen by id, so that a dot stays from frame to frame
    const dots = [...inFlight.filter(isCarrier), ...others.filter(({message}) => message.id % oneIn === 0)];
    this.inFlight = {all: inFlight.length, drawn: dots.length};
    this.layer("dots", "circle", dots)
        .attr("class", dot => dot.message.client ? "client" : isCarrier(dot) ? "carrier" : null)
        .attr("r", dot => isCarrier(dot) ? 6 : 4)
        .attr("transform", ({message, share}) => {
          const {x, y} = d3.interpolate(...this.wayOf(message))(share);
          return `translate(${x} ${y})`;
        });
  }

  /** Returns where a message starts and ends. A lost one ends at a wall, or else just before its receiver. */
  wayOf(message) {
    const {places, walls} = this.layout;
    const [sender, receiver] = [places[message.from], places[message.to]];
    if (message.from === message.to) { // a client's message, or one that a node sends to itself
      const [outside, edge] = [CLIENT_DISTANCE, 1].map(radii => towards(sender, this.centre, -radii * this.radius));
      return isClient(message.dest) ? [edge, outside] : [outside, edge];
    }
    const start = towards(sender, receiver, this.radius);
    if (message.fate !== LOST) {
      return [start, towards(receiver, sender, this.radius)];
    }
    const crossed = walls.filter(x => (x - sender.x) * (x - receiver.x) < 0);
    if (message.why !== "partition" || crossed.length === 0) {
      return [start, towards(receiver, sender, this.radius + LOST_PIXELS)];
    }
    const wall = d3.least(crossed, x => Math.abs(x - sender.x));
    return [start, d3.interpolate(sender, receiver)((wall - sender.x) / (receiver.x - sender.x))];
  }
}

/** Returns a radius that grows with the picture, as on a projector, and leaves room for this many circles. */
function radiusOf(circles, pixels) {
  return Math.max(4, Math.min(MAX_RADIUS, (30 + 0.1 * pixels) / Math.sqrt(circles)));
}

/** Returns the words below a node: its state unless it runs, and otherwise its part in the spread or in Raft. */
function captionOf(state, raft, isOrigin) {
  if (!UNREMARKABLE_STATES.has(state)) {
    return state;
  }
  if (isOrigin) {
    return "origin";
  }
  return raft === undefined || raft.role === "down" ? "" : `${raft.role}, term ${raft.term}`;
}

function lineBetween(from, to) {
  return `M${from.x} ${from.y} L${to.x} ${to.y}`;
}

/** Returns the point at this distance from `from` in the direction of `to`; straight down if the two are the same. */
function towards(from, to, pixels) {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  if (length < 1) {
    return {x: from.x, y: from.y + pixels};
  }
  return {x: from.x + (to.x - from.x) * pixels / length, y: from.y + (to.y - from.y) * pixels / length};
}
