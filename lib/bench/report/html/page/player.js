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
    byId("value-choice").hidden = byId("value-key").hidden = !isSet;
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
    const millis = realMillis * Number(byId("speed").value);
    const idleNanos = Math.min(this.traffic.idleNanosAt(this.time), end - this.time);
    const nanos = Math.max(this.traffic.travel * millis / FLIGHT_MILLIS, idleNanos * Math.min(1, millis / IDLE_MILLIS));
    this.listener.moved(Math.min(end, this.time + nanos), true);
    if (this.time >= end) {
      this.pause();
    }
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
      facts.unshift(`only the ${plural(this.traffic.flights.length, "message")} that the filter admits`);
    }
    return [`At ${seconds(Math.max(0, this.time))}`, ...facts].join(" · ");
  }

  /** Returns a text such as "3 of 5 nodes have value 7 after 120 ms". */
  describeSpread() {
    const {value, begin} = this.spread;
    const nodes = this.run.rows.filter(row => !row.service).length;
    const count = this.spread.spansAt(this.time).length;
    const age = this.time > begin ? ` after ${duration(this.time - begin)}` : "";
    return `${count} of ${plural(nodes, "node")} ${count === 1 ? "has" : "have"} value ${value}${age}`;
  }

  describeOmissions() {
    const {all, drawn} = this.picture.inFlight;
    if (this.lacksMessages || this.lacksBodies && this.filter.value !== "") { // the filter needs a message's body
      return "The moving messages are only a sample, because this run is too large for one page.";
    }
    return drawn < all ? `A sample of the ${figure(all)} messages in flight is drawn.` : "";
  }
}
