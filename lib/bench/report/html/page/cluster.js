"use strict";

// Draws the cluster at one moment: nodes and services as circles, the links between them, and the messages in flight.
// A "row" is the index of a node or a service in `run.rows`. A node is "lit" if it has the followed value. A "wall" is
// the dashed line between two sides of a partition.

/** More dots would hide the nodes, and slow the playback down. */
const MAX_DOTS = 400;
/** How far outside its node a client stands, in radii. */
const CLIENT_DISTANCE = 2.3;
/** How long the circles take to move when a partition begins or heals. */
const MOVE_MILLIS = 300;
/** A longer name would be too small to read in a circle. */
const MAX_NAME_LENGTH = 8;
/** The states that get no caption. */
const UNREMARKABLE_STATES = new Set(["started", "resumed", "service"]);

// Sizes in pixels. A carrier is a message that first brings the followed value to a node.
const MIN_RADIUS = 4;
const MAX_RADIUS = 26;
const DOT_RADIUS = 4;
const CARRIER_RADIUS = 6;
const CROSS_SIZE = 12;
/** How far before the edge of its receiver a lost message stops. */
const LOST_PIXELS = 9;
/** How far before the edge of its receiver an arrow ends, which leaves room for its head. */
const ARROWHEAD_GAP = 3;
/** From the edge of a circle to the middle of the caption below it. */
const CAPTION_OFFSET = 12;

/** Even a link with a single message is faintly visible. */
const BASE_LINK_OPACITY = 0.03;
/** What the busiest link gets on top of that. Links stay pale, because messages are drawn over them. */
const MAX_EXTRA_LINK_OPACITY = 0.35;

class ClusterPicture {

  /** @param totals the number of messages on each link: by sender, and then by receiver */
  constructor(run, totals) {
    this.run = run;
    this.links = linksOf(run, totals);
    this.points = placeByLinks(run.rows.length, this.links);
    this.svg = d3.select("#cluster-picture");
    /** Where each row is drawn now, and the walls between the sides of a partition. Set by `arrange`. */
    this.layout = null;
    /** The fault that partitions the cluster in the current frame; undefined if there is none. */
    this.partition = undefined;
    /** The argument of the last call of `show`. */
    this.frame = null;
    /** How many messages are in flight in the current frame, and how many of them are drawn. */
    this.inFlight = {all: 0, drawn: 0};
    byId("cut-key").hidden = !run.faults.some(fault => fault.cutLinks?.length > 0);
    new ResizeObserver(() => this.arrange(0)).observe(byId("cluster-box"));
  }

  /**
   * Draws a moment. If a partition has begun or healed since the last one, the circles also start to move.
   *
   * @param frame has the `time`, the followed value's `spread` or null, and the `traffic`
   */
  show(frame) {
    this.frame = frame;
    const partition = faultsAt(this.run, frame.time).findLast(fault => fault.separates);
    if (this.layout === null || partition !== this.partition) {
      this.partition = partition;
      const mayMove = this.layout !== null && !matchMedia("(prefers-reduced-motion: reduce)").matches;
      this.arrange(mayMove ? MOVE_MILLIS : 0);
    }
    this.draw();
  }

  /**
   * Moves the circles to their places, which depend on the size of the picture and on the partition.
   *
   * @param millis how long the move takes; 0 for no animation
   */
  arrange(millis) {
    const {clientWidth: width, clientHeight: height} = byId("cluster-box");
    this.svg.attr("viewBox", `0 0 ${width} ${height}`);
    this.centre = {x: width / 2, y: height / 2};
    this.radius = radiusOf(this.run.rows.length, Math.min(width, height));
    const target = this.targetLayout(width, height);

    const placesAt = d3.interpolate(this.layout?.places ?? target.places, target.places);
    const moveTo = share => {
      this.layout = {...target, places: placesAt(share)};
      this.draw();
    };
    this.svg.interrupt();
    if (millis === 0) {
      moveTo(1);
    } else {
      moveTo(0);
      this.svg.transition().duration(millis).tween("move", () => moveTo);
    }
  }

  /** Returns the `places` of the rows in a picture of this size, the x of the `walls`, and the y of their top. */
  targetLayout(width, height) {
    const margin = this.radius * CLIENT_DISTANCE + CARRIER_RADIUS; // room for the dot of a client's message
    const box = {left: margin, top: margin, width: width - 2 * margin, height: height - 2 * margin};
    const sides = (this.partition?.sides ?? []).map(side => side.map(name => this.run.rowOf.get(name)));
    if (sides.length <= 1) {
      return {places: fitIntoBox(this.points, box), walls: [], wallTop: 0};
    }
    const meanX = side => d3.mean(side, row => this.points[row].x);
    sides.sort((a, b) => meanX(a) - meanX(b)); // so that the sides move apart, and not through each other
    return separateSides(this.points, sides, box, margin);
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
    const maxCount = d3.max(this.links, link => link.count);
    // With more than about 50 busy links, each gets fainter, so that a mesh does not hide what happens on it.
    const busyLinks = d3.sum(this.links, link => link.count) / maxCount;
    const extraOpacity = Math.min(MAX_EXTRA_LINK_OPACITY, 2.5 / Math.sqrt(busyLinks));
    const {places} = this.layout;
    this.layer("links", "path", this.links)
        .attr("d", ({a, b}) => lineBetween(places[a], places[b]))
        .attr("opacity", ({count}) => BASE_LINK_OPACITY + extraOpacity * count / maxCount);
  }

  /**
   * Draws the walls. A partition that has no sides, such as a ring, is shown by the links that it blocks. Such a link
   * has a head at each end that does not hear the other one.
   */
  drawPartition() {
    const {places, walls, wallTop} = this.layout;
    const placeOfName = name => places[this.run.rowOf.get(name)];
    this.layer("walls", "path", walls).attr("d", x => lineBetween({x, y: wallTop}, {x, y: 2 * this.centre.y}));

    const endsOf = link => link.map(name => this.run.rowOf.get(name)).sort(d3.ascending).join();
    const directionsByLink = [...d3.group(this.partition?.cutLinks ?? [], endsOf).values()];
    const besideNode = (name, other) => towards(placeOfName(name), placeOfName(other), this.radius + LOST_PIXELS);
    this.layer("cut-links", "path", directionsByLink)
        .classed("both-ways", directions => directions.length > 1)
        .attr("d", ([[src, dest]]) => lineBetween(besideNode(src, dest), besideNode(dest, src)));
  }

  /** Draws an arrow to each node that has the followed value, from the sender of that value if it is known. */
  drawArrivals(spans) {
    const {places} = this.layout;
    const withSender = spans.filter(({sender}) => this.run.rowOf.has(sender));
    this.layer("arrivals", "path", withSender).attr("d", ({sender, row}) => {
      const from = places[this.run.rowOf.get(sender)];
      return lineBetween(from, towards(places[row], from, this.radius + ARROWHEAD_GAP));
    });
  }

  /** @param origin the name of the node to which a client gave the followed value, if any */
  drawNodes(time, lit, origin) {
    const {places} = this.layout;
    const names = this.run.rows.map(({name}) => visible(shorten(name, MAX_NAME_LENGTH)));
    const states = this.run.rows.map(({name, service}) => service ? "service" : this.run.stateOf(name, time));
    const raftStates = this.run.rows.map(({name}) => this.run.terms?.stateOf(name, time));
    const isLeader = row => raftStates[row]?.role === "leader";
    const classesOf = row => [states[row], lit.has(row) ? "lit" : "", isLeader(row) ? "leader" : ""].join(" ");
    const rows = [...this.run.rows.keys()];
    const at = row => `translate(${places[row].x} ${places[row].y})`;

    this.layer("circles", "circle", rows).attr("transform", at).attr("r", this.radius)
        .attr("class", classesOf);
    this.layer("names", "text", rows).attr("transform", at).attr("font-size", row => this.fontPixels(names[row]))
        .attr("class", classesOf).text(row => names[row]);
    this.layer("captions", "text", rows).attr("transform", at).attr("y", this.radius + CAPTION_OFFSET)
        .text(row => captionOf(states[row], raftStates[row], this.run.rows[row].name === origin));
  }

  /** Returns the font size at which a name fits into its circle. */
  fontPixels(name) {
    const maxHeight = 0.85 * this.radius;
    const maxWidth = 1.8 * this.radius;
    const widthInEms = 0.6 * name.length; // the usual width of a letter
    return Math.min(maxHeight, maxWidth / widthInEms);
  }

  drawLosses(messages) {
    const segments = messages.slice(-MAX_DOTS).map(message => this.segmentOf(message));
    this.layer("lost-ways", "path", segments).attr("d", ([from, to]) => lineBetween(from, to));
    this.layer("crosses", "path", segments).attr("d", ([, to]) => crossAt(to));
  }

  /** Draws a dot for each carrier, and for a sample of the other messages in flight. */
  drawMessages(inFlight, spread) {
    const isCarrier = ({message}) => spread?.carriers.has(message) ?? false;
    const others = inFlight.filter(dot => !isCarrier(dot));
    const oneIn = Math.ceil(others.length / MAX_DOTS);
    const sampled = others.filter(({message}) => message.id % oneIn === 0); // by id, so that a dot does not flicker
    const dots = [...inFlight.filter(isCarrier), ...sampled];
    this.inFlight = {all: inFlight.length, drawn: dots.length};

    const classOf = dot => {
      if (dot.message.client) {
        return "client";
      }
      return isCarrier(dot) ? "carrier" : null;
    };
    this.layer("dots", "circle", dots)
        .attr("class", classOf)
        .attr("r", dot => isCarrier(dot) ? CARRIER_RADIUS : DOT_RADIUS)
        .attr("transform", ({message, share}) => {
          const {x, y} = d3.interpolate(...this.segmentOf(message))(share);
          return `translate(${x} ${y})`;
        });
  }

  /** Returns where a message starts and ends. A lost one ends at a wall, or else just before its receiver. */
  segmentOf(message) {
    const {places, walls} = this.layout;
    const [sender, receiver] = [places[message.from], places[message.to]];
    if (message.from === message.to) { // a client's message, or one that a node sends to itself
      const awayFromCentre = pixels => towards(sender, this.centre, -pixels);
      const edge = awayFromCentre(this.radius);
      const outside = awayFromCentre(CLIENT_DISTANCE * this.radius);
      return isClient(message.dest) ? [edge, outside] : [outside, edge];
    }
    const start = towards(sender, receiver, this.radius);
    if (message.fate !== LOST) {
      return [start, towards(receiver, sender, this.radius)];
    }
    const wallsBetween = walls.filter(x => Math.min(sender.x, receiver.x) < x && x < Math.max(sender.x, receiver.x));
    if (message.why !== "partition" || wallsBetween.length === 0) {
      return [start, towards(receiver, sender, this.radius + LOST_PIXELS)];
    }
    const nearestWall = d3.least(wallsBetween, x => Math.abs(x - sender.x));
    const shareBeforeWall = (nearestWall - sender.x) / (receiver.x - sender.x);
    return [start, d3.interpolate(sender, receiver)(shareBeforeWall)];
  }
}

/** Returns the faults that are in effect at a time. */
function faultsAt(run, time) {
  return run.faults.filter(({begun, ended}) => begun <= time && time < (ended ?? Infinity));
}

/** Returns a radius that grows with the picture, as on a projector, and leaves room for this many circles. */
function radiusOf(circles, pixels) {
  const radiusOfSingleCircle = 30 + 0.1 * pixels;
  const radius = radiusOfSingleCircle / Math.sqrt(circles); // the total area is the same for any number of circles
  return Math.max(MIN_RADIUS, Math.min(MAX_RADIUS, radius));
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

function crossAt({x, y}) {
  const size = CROSS_SIZE;
  return `M${x - size / 2} ${y - size / 2} l${size} ${size} m0 ${-size} l${-size} ${size}`;
}

/** Returns the point at this distance from `from` in the direction of `to`; straight down if the two are the same. */
function towards(from, to, pixels) {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  if (length < 1) {
    return {x: from.x, y: from.y + pixels};
  }
  return {x: from.x + (to.x - from.x) * pixels / length, y: from.y + (to.y - from.y) * pixels / length};
}
