"use strict";

// The controls of the cluster view: play and pause, the speed, the slider, and the choice of a value.

/** At normal speed, a usual message travels for this long. */
const FLIGHT_MILLIS = 900;
/** What remains of an idle stretch shrinks by about two thirds in this time. */
const IDLE_MILLIS = 80;
/** After a slow frame, or a while in a hidden tab, the playback goes on where it was. */
const MAX_FRAME_MILLIS = 100;

class Player {

  /** @param listener has moved(time, isPlaying) and valueChosen(value), which are called for the user's actions */
  constructor(run, knowledge, head, listener) {
    this.run = run;
    this.listener = listener;
    this.picture = new ClusterPicture(run, head.links);
    this.lacksMessages = head.omitted.length > 0;
    this.lacksBodies = run.messages.some(({client, body}) => !client && Object.hasOwn(body, "left out"));
    this.time = run.begin;
    /** Runs while the view plays, and is null otherwise. */
    this.timer = null;
    this.slider = byId("cluster-time");
    this.follow(new Filter(), null);

    byId("play").addEventListener("click", () => this.timer === null ? this.play() : this.pause());
    byId("cluster-controls").addEventListener("submit", event => event.preventDefault());
    this.slider.addEventListener("input", () => this.slide());
    this.offerValues(knowledge);
  }

  offerValues({isSet, typical, slowestValue}) {
    byId("value-choice").hidden = !isSet;
    for (const [id, value] of [["typical-value", typical], ["slowest-value", slowestValue]]) {
      byId(id).hidden = value === undefined;
      byId(id).addEventListener("click", () => this.listener.valueChosen(value));
    }
    byId("cluster-value").addEventListener("change", ({target}) => this.listener.valueChosen(target.value.trim()));
  }

  /**
   * Shows the messages that a filter admits. The slider then covers the whole run, or the spread of the value.
   *
   * @param spread that of the filter's value; null if no client has added such a value to a set
   */
  follow(filter, spread) {
    this.pause();
    this.filter = filter;
    this.spread = spread;
    this.traffic = new Traffic(this.run, filter, spread);
    this.range = [this.run.begin, this.run.end];
    if (spread !== null) {
      const [from, to] = spread.view(this.run);
      this.range = [from, spread.hasReachedAll ? to : this.run.end];
    }
    byId("cluster-value").value = filter.value;
    byId("value-key").hidden = spread === null;
    this.draw();
  }

  /** Shows a moment. If the slider does not reach that far, it is extended. */
  moveTo(time) {
    this.time = time;
    this.range = d3.extent([...this.range, time]);
    this.draw();
  }

  slide() {
    const share = this.slider.valueAsNumber / Number(this.slider.max);
    this.pause();
    this.listener.moved(d3.interpolate(...this.range)(share), false);
  }

  /** Plays from the current moment, or from the beginning if the followed value or the run has come to its end. */
  play() {
    const [from, to] = this.range;
    const hasSpread = this.spread?.hasReachedAll && this.time >= this.spread.end;
    if (hasSpread || this.time >= to || this.time < from) {
      this.listener.moved(from, true);
    }
    let lastMillis = 0;
    this.timer = d3.timer(millis => {
      this.advance(Math.min(MAX_FRAME_MILLIS, millis - lastMillis));
      lastMillis = millis;
    });
    byId("play").textContent = "Pause";
  }

  /** Moves on by as much of the run as fits into this much real time. */
  advance(realMillis) {
    const end = this.range[1];
    this.listener.moved(Math.min(end, this.time + this.nanosIn(realMillis)), true);
    if (this.time >= end) {
      this.pause();
    }
  }

  /** Real time suits a run whose messages take no time to speak of: there are too many to watch each of them. */
  nanosIn(realMillis) {
    const speed = byId("speed").value;
    if (speed === "real") {
      return realMillis * NANOS_PER_SECOND / 1000;
    }
    const millis = realMillis * Number(speed);
    const idleNanos = Math.min(this.traffic.idleNanosAt(this.time), this.range[1] - this.time);
    return Math.max(this.traffic.travel * millis / FLIGHT_MILLIS, idleNanos * Math.min(1, millis / IDLE_MILLIS));
  }

  pause() {
    if (this.timer !== null) {
      this.timer.stop();
      this.timer = null;
      byId("play").textContent = "Play";
      this.listener.moved(this.time, false);
    }
  }

  draw() {
    const {time, spread, traffic} = this;
    this.picture.show({time, spread, traffic});
    const [from, to] = this.range;
    this.slider.value = Math.round(Number(this.slider.max) * (time - from) / (to - from));
    this.slider.setAttribute("aria-valuetext", seconds(time));
    byId("cluster-now").textContent = visible(this.describeMoment());
    byId("cluster-note").textContent = this.describeOmissions();
  }

  describeMoment() {
    const facts = this.run.faults.filter(({begun, ended}) => begun <= this.time && this.time < (ended ?? Infinity))
        .map(fault => fault.words);
    if (this.spread !== null) {
      facts.unshift(this.describeSpread());
    } else if (!this.filter.none) {
      facts.unshift(`the filter admits ${plural(this.traffic.flights.length, "message")}`);
    }
    return [`At ${seconds(Math.max(0, this.time))}`, ...facts].join(" · ");
  }

  /** Returns a text such as "value 7 is at 3 of 5 nodes after 120 ms". */
  describeSpread() {
    const {value, added} = this.spread;
    const nodes = this.run.rows.filter(row => !row.service).length;
    const count = this.spread.spansAt(this.time).filter(({row}) => !this.run.rows[row].service).length;
    const age = this.time > added ? ` after ${duration(this.time - added)}` : "";
    return `value ${value} is at ${count} of ${plural(nodes, "node")}${age}`;
  }

  describeOmissions() {
    const {all, drawn} = this.picture.inFlight;
    if (this.lacksMessages || this.lacksBodies && this.filter.value !== "") { // the filter needs a message's body
      return "The moving messages are only a sample, because this run is too large for one page.";
    }
    if (drawn < all) {
      return `A sample of the ${figure(all)} messages in flight is drawn.`;
    }
    return this.spread?.hasUnexplainedArrivals ? "A node without an arrow is filled once a read shows the value." : "";
  }
}
