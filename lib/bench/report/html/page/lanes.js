"use strict";

// Where the lanes of the sequence diagram stand: clients on the left, then nodes, then stores.

/** With more clients than this, a later one takes the column of one that has finished. */
const CLIENT_COLUMNS = 6;
/** The least widths of columns in pixels. A diagram that has more room stretches them. */
const CLIENT_PIXELS = 26;
const SERVER_PIXELS = 56;
/** Few servers share this width, so that a label fits above the arrow between two of them. */
const ALL_SERVERS_PIXELS = 480;

class Lanes {

  constructor(steps, run) {
    const visits = steps.flatMap(({from, to, index}) => [...from, ...to].map(name => ({name, index})));
    const byLane = d3.group(visits, ({name}) => name);
    this.servers = run.rows.filter(({name}) => byLane.has(name));
    this.clients = [...byLane].filter(([name]) => !run.rowOf.has(name))
        .map(([name, own]) => ({name, first: own[0].index, last: own.at(-1).index}));

    const pixels = new Map();
    const lastSteps = [];
    for (const {name, first, last} of this.clients) {
      const oldest = d3.minIndex(lastSteps);
      const column = lastSteps.length >= CLIENT_COLUMNS && lastSteps[oldest] < first ? oldest : lastSteps.length;
      lastSteps[column] = last;
      pixels.set(name, (column + 1.3) * CLIENT_PIXELS);
    }
    const left = (lastSteps.length + 2) * CLIENT_PIXELS;
    const apart = Math.max(SERVER_PIXELS, ALL_SERVERS_PIXELS / Math.max(1, this.servers.length));
    this.servers.forEach(({name}, i) => pixels.set(name, left + (i + 0.5) * apart));

    this.pixels = pixels;
    this.minPixels = left + Math.max(1, this.servers.length) * apart;
    /** The distance between two servers, in per cent of the width. */
    this.gap = 100 * apart / this.minPixels;
  }

  /** In per cent of the width. */
  x(name) {
    return 100 * this.pixels.get(name) / this.minPixels;
  }

  isClient(name) {
    return this.clients.some(client => client.name === name);
  }
}
