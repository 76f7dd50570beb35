"use strict";

// Where the circles of the cluster view stand. Their places follow from the number of messages on each link, so that a
// hub looks like a hub, and a grid like a grid. Nothing here is random, so a run always gets the same picture.
// A "row" is the index of a node or a service in `run.rows`.

/** A link shapes the picture if it carries this share of the messages of the busiest link at one of its ends. */
const MAIN_LINK_SHARE = 0.25;
/** With a larger share of all possible links, a cluster is a mesh, and is drawn as a ring. */
const MESH_DENSITY = 2 / 3;
/** Bounds the work for hundreds of nodes: the pairs of nodes, times the steps that move them. */
const MAX_PAIR_STEPS = 3e6;
/** The default of d3, whose simulation has come to rest by then. */
const MAX_STEPS = 300;
/** How much wider than high a picture may be drawn, or higher than wide. */
const MAX_STRETCH = 1.7;
/** Keeps a small cluster together in a large picture. */
const MAX_HOP_PIXELS = 420;

/** Returns the links between the rows of a run, each with `a`, `b` and the `count` of messages in both directions. */
function linksOf(run, totals) {
  const directed = [];
  for (const [src, countsByDest] of Object.entries(totals)) {
    for (const [dest, count] of Object.entries(countsByDest)) {
      const [from, to] = [run.rowOf.get(src), run.rowOf.get(dest)];
      if (from !== undefined && to !== undefined && from !== to) {
        directed.push({a: Math.min(from, to), b: Math.max(from, to), count});
      }
    }
  }
  const sumOfCounts = bothDirections => d3.sum(bothDirections, link => link.count);
  return d3.flatRollup(directed, sumOfCounts, link => link.a, link => link.b).map(([a, b, count]) => ({a, b, count}));
}

/** Returns a point for each of `size` rows. The unit of length is one hop. */
function placeByLinks(size, links) {
  const main = mainLinks(size, links);
  const possibleLinks = size * (size - 1) / 2;
  const isMesh = main.length > MESH_DENSITY * possibleLinks;
  if (isMesh || main.length === 0 || size <= 3) { // in a line of three, messages would pass through the middle one
    return ring(size);
  }
  const hops = hopCounts(size, main);
  const hub = hops.findIndex(distances => d3.max(distances) === 1);
  if (hub >= 0) { // springs would put some leaves behind others
    return ring(size - 1).toSpliced(hub, 0, {x: 0, y: 0});
  }
  const points = initialPoints(hops);
  relaxSprings(points, hops);
  return alignWithAxes(points, main);
}

/** Returns points on the unit circle, clockwise from the left. */
function ring(size) {
  const angles = d3.range(size).map(i => 2 * Math.PI * i / size);
  return angles.map(angle => ({x: -Math.cos(angle), y: -Math.sin(angle)}));
}

/** Returns the links that shape the picture: see MAIN_LINK_SHARE. */
function mainLinks(size, links) {
  const busiest = new Array(size).fill(0);
  for (const {a, b, count} of links) {
    busiest[a] = Math.max(busiest[a], count);
    busiest[b] = Math.max(busiest[b], count);
  }
  return links.filter(({a, b, count}) => count >= MAIN_LINK_SHARE * Math.min(busiest[a], busiest[b]));
}

/** Returns the hops between any two rows. Rows without a path count as one hop further apart than any others. */
function hopCounts(size, links) {
  const neighbours = d3.range(size).map(() => []);
  for (const {a, b} of links) {
    neighbours[a].push(b);
    neighbours[b].push(a);
  }
  const reached = d3.range(size).map(start => breadthFirstHops(start, neighbours));
  const unreachable = d3.max(reached, hops => d3.max(hops.values())) + 1;
  return reached.map(hops => d3.range(size).map(row => hops.get(row) ?? unreachable));
}

/** Returns a map from each row that can be reached from `start` to the number of hops. */
function breadthFirstHops(start, neighbours) {
  const hops = new Map([[start, 0]]);
  for (const [row, count] of hops) { // the map is also the queue, because the loop visits the entries that it adds
    for (const next of neighbours[row]) {
      if (!hops.has(next)) {
        hops.set(next, count + 1);
      }
    }
  }
  return hops;
}

/**
 * Returns first guesses from each row's distance to four rows that are far apart, such as the corners of a grid. From
 * any other start, a grid may end up folded. A small ring separates rows with equal distances, as in a tree.
 */
function initialPoints(hops) {
  const farthestFrom = row => d3.maxIndex(hops[row]);
  const west = farthestFrom(0);
  const east = farthestFrom(west);
  const north = d3.maxIndex(hops, distances => {
    const tieBreaker = d3.mean(distances) / hops.length; // below 1, and largest for the least central row
    return Math.min(distances[west], distances[east]) + tieBreaker;
  });
  const south = farthestFrom(north);
  return ring(hops.length).map((offset, row) => ({
    x: (hops[row][west] - hops[row][east]) / 2 + offset.x / 10,
    y: (hops[row][north] - hops[row][south]) / 2 + offset.y / 10,
  }));
}

/** Moves the points until their distances are close to their hops. Near pairs count most, as in stress majorization. */
function relaxSprings(points, hops) {
  const pairs = [];
  for (let source = 0; source < hops.length; source++) {
    for (let target = 0; target < source; target++) {
      pairs.push({source, target, hops: hops[source][target]});
    }
  }
  const springs = d3.forceLink(pairs).distance(pair => pair.hops).strength(pair => 0.5 / pair.hops ** 2);
  const steps = Math.min(MAX_STEPS, Math.ceil(MAX_PAIR_STEPS / pairs.length));
  d3.forceSimulation(points).force("springs", springs).stop().tick(steps);
}

/** Turns the points so that their links run as nearly along the axes as possible. */
function alignWithAxes(points, links) {
  // The four directions of a grid are 90° apart. Multiplied by four, they coincide, so their circular mean is defined.
  const angles = links.map(({a, b}) => 4 * Math.atan2(points[b].y - points[a].y, points[b].x - points[a].x));
  const turn = -Math.atan2(d3.sum(angles, Math.sin), d3.sum(angles, Math.cos)) / 4;
  const [cos, sin] = [Math.cos(turn), Math.sin(turn)];
  return points.map(({x, y}) => ({x: x * cos - y * sin, y: x * sin + y * cos}));
}

/** Returns the points in pixels, enlarged to fill a box, and centred in it. */
function fitIntoBox(points, {left, top, width, height}) {
  const [minX, maxX] = d3.extent(points, point => point.x);
  const [minY, maxY] = d3.extent(points, point => point.y);
  const fillsWidth = Math.min(MAX_HOP_PIXELS, Math.max(1, width) / (maxX - minX));
  const fillsHeight = Math.min(MAX_HOP_PIXELS, Math.max(1, height) / (maxY - minY));
  const scaleX = Math.min(fillsWidth, MAX_STRETCH * fillsHeight);
  const scaleY = Math.min(fillsHeight, MAX_STRETCH * fillsWidth);
  return points.map(({x, y}) => ({
    x: left + width / 2 + (x - (minX + maxX) / 2) * scaleX,
    y: top + height / 2 + (y - (minY + maxY) / 2) * scaleY,
  }));
}

/**
 * Returns the places in pixels during a partition, and the x of each wall between its sides. Each side gets a column of
 * the box. The rows that no side has, which are services, stand above the walls.
 *
 * @param sides the rows of each side
 * @param gap   the free space on both sides of a wall, and below the services
 */
function separateSides(points, sides, box, gap) {
  const places = [];
  const services = d3.range(points.length).filter(row => !sides.some(side => side.includes(row)));
  services.forEach((row, i) => places[row] = {x: box.left + box.width * (i + 1) / (services.length + 1), y: box.top});

  const top = box.top + (services.length > 0 ? 2 * gap : 0);
  const height = box.top + box.height - top;
  const weights = sides.map(side => Math.sqrt(side.length)); // n circles stand about √n abreast
  const widthPerWeight = (box.width - 2 * gap * (sides.length - 1)) / d3.sum(weights);
  const walls = [];
  let left = box.left;
  sides.forEach((side, i) => {
    const width = widthPerWeight * weights[i];
    const placesOfSide = fitIntoBox(side.map(row => points[row]), {left, top, width, height});
    side.forEach((row, j) => places[row] = placesOfSide[j]);
    if (i < sides.length - 1) {
      walls.push(left + width + gap);
    }
    left += width + 2 * gap;
  });
  return {places, walls, wallTop: top - gap};
}
