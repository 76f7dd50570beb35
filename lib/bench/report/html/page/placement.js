"use strict";

// Where the circles of the cluster view stand. Their places follow from the number of messages on each link, so that a
// hub looks like a hub, and a grid like a grid. Nothing here is random, so a run always gets the same picture.

/** A link shapes the picture if it carries this share of the messages of the busiest link at one of its ends. */
const MAIN_LINK_SHARE = 0.25;
/** With a larger share of all possible links, a cluster is a mesh, and is drawn as a ring. */
const MESH_DENSITY = 2 / 3;
/** Bounds the work for hundreds of nodes: the pairs of nodes, times the steps that move them. */
const MAX_PAIR_STEPS = 3e6;
const MAX_STEPS = 300;
/** How much wider than high a picture may be drawn, or higher than wide. */
const MAX_STRETCH = 1.7;
const MAX_HOP_PIXELS = 420;

/** Returns the links between the rows of a run, each with `a`, `b` and the `count` of messages in both directions. */
function linksOf(run, totals) {
  const directed = Object.entries(totals).flatMap(([src, counts]) =>
      Object.entries(counts).map(([dest, count]) => ({ends: [run.rowOf.get(src), run.rowOf.get(dest)], count})))
      .filter(({ends: [a, b]}) => a !== undefined && b !== undefined && a !== b);
  const sums = d3.flatRollup(directed, both => d3.sum(both, link => link.count),
      link => Math.min(...link.ends), link => Math.max(...link.ends));
  return sums.map(([a, b, count]) => ({a, b, count}));
}

/** Returns a point for each of `size` rows. The unit of length is one hop. */
function placeByLinks(size, links) {
  const main = mainLinks(size, links);
  const isMesh = main.length > MESH_DENSITY * size * (size - 1) / 2;
  if (isMesh || main.length === 0 || size <= 3) { // in a row of three, messages would pass through the middle one
    return ring(size);
  }
  const hops = hopCounts(size, main);
  const hub = hops.findIndex(row => d3.max(row) === 1);
  if (hub >= 0) { // springs would put some leaves behind others
    return ring(size - 1).toSpliced(hub, 0, {x: 0, y: 0});
  }
  const points = unfolded(hops);
  relax(points, hops);
  return upright(points, main);
}

function ring(size) {
  const angles = d3.range(size).map(i => 2 * Math.PI * i / size);
  return angles.map(angle => ({x: -Math.cos(angle), y: -Math.sin(angle)}));
}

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
  const reached = d3.range(size).map(start => {
    const hops = new Map([[start, 0]]);
    for (const [row, count] of hops) { // breadth first: the loop also visits the entries that it adds
      neighbours[row].filter(next => !hops.has(next)).forEach(next => hops.set(next, count + 1));
    }
    return hops;
  });
  const unreachable = d3.max(reached, hops => d3.max(hops.values())) + 1;
  return reached.map(hops => d3.range(size).map(row => hops.get(row) ?? unreachable));
}

/**
 * Returns first guesses from each row's distance to four rows that are far apart, such as the corners of a grid. From
 * any other start, a grid may end up folded. A small ring separates rows with equal distances, as in a tree.
 */
function unfolded(hops) {
  const farthestFrom = row => d3.maxIndex(hops[row]);
  const west = farthestFrom(0);
  const east = farthestFrom(west);
  // Of the rows that are furthest from both, the least central one. The second term is below 1.
  const north = d3.maxIndex(hops, row => Math.min(row[west], row[east]) + d3.mean(row) / hops.length);
  const south = farthestFrom(north);
  return ring(hops.length).map(({x, y}, i) => ({
    x: (hops[i][west] - hops[i][east]) / 2 + x / 10,
    y: (hops[i][north] - hops[i][south]) / 2 + y / 10,
  }));
}

/** Moves the points until their distances are close to their hops. Near pairs count most, as in stress majorization. */
function relax(points, hops) {
  const pairs = hops.flatMap((row, source) => d3.range(source).map(target => ({source, target, hops: row[target]})));
  const springs = d3.forceLink(pairs).distance(pair => pair.hops).strength(pair => 0.5 / pair.hops ** 2);
  const steps = Math.min(MAX_STEPS, Math.ceil(MAX_PAIR_STEPS / pairs.length));
  d3.forceSimulation(points).force("springs", springs).stop().tick(steps);
}

/** Turns the points so that their links run as nearly along the axes as possible. */
function upright(points, links) {
  // Four times its angle is the same for a link in each of the four directions of a grid.
  const angles = links.map(({a, b}) => 4 * Math.atan2(points[b].y - points[a].y, points[b].x - points[a].x));
  const turn = -Math.atan2(d3.sum(angles, Math.sin), d3.sum(angles, Math.cos)) / 4;
  const [cos, sin] = [Math.cos(turn), Math.sin(turn)];
  return points.map(({x, y}) => ({x: x * cos - y * sin, y: x * sin + y * cos}));
}

/** Returns the points in pixels, enlarged to fill a box, and centred in it. */
function fitted(points, {left, top, width, height}) {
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
function separated(points, sides, box, gap) {
  const places = [];
  const services = d3.range(points.length).filter(row => !sides.some(side => side.includes(row)));
  services.forEach((row, i) => places[row] = {x: box.left + box.width * (i + 1) / (services.length + 1), y: box.top});

  const top = box.top + (services.length > 0 ? 2 * gap : 0);
  const shares = sides.map(side => Math.sqrt(side.length));
  const unit = (box.width - 2 * gap * (sides.length - 1)) / d3.sum(shares);
  const walls = [];
  let left = box.left;
  sides.forEach((side, i) => {
    const column = {left, top, width: unit * shares[i], height: box.top + box.height - top};
    fitted(side.map(row => points[row]), column).forEach((place, j) => places[side[j]] = place);
    walls.push(left + column.width + gap);
    left += column.width + 2 * gap;
  });
  return {places, walls: walls.slice(0, -1), wallTop: top - gap};
}
