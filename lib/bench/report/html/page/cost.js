"use strict";

// The profile of a run: its messages by type and line, by phase and by sender, and the latencies of requests.

const MAX_SENDERS = 30;
/** Only a node that puts data into its types has more rows, and then as many as it has messages. */
const MAX_PROFILE_ROWS = 500;
const MAX_TYPE_LENGTH = 80;
const MAX_CODE_LENGTH = 200;

/** The messages that the profile counts, by phase or by sender. */
class Account {

  /** @param total how many the profile counts: the first ones of the run that involve no client */
  constructor(run, omitted, total) {
    const shown = run.messages.filter(message => !message.client && !message.again)
        .map(({sent, src}) => ({sent, src, count: 1}));
    // Of an omitted message only the second is known, so it counts in the middle of that.
    const left = omitted.map(({second, src, count}) => ({sent: (second + 0.5) * NANOS_PER_SECOND, src, count}));
    this.entries = [];
    let rest = total;
    for (const {sent, src, count} of d3.sort(shown.concat(left), entry => entry.sent)) {
      if (rest > 0) {
        this.entries.push({src, phase: run.phaseAt(sent).name, count: Math.min(count, rest)});
      }
      rest -= count;
    }
  }

  /** Pairs of a name and its number of messages, the largest first. */
  sums(keyOf) {
    return d3.rollups(this.entries, group => d3.sum(group, entry => entry.count), keyOf).sort((a, b) => b[1] - a[1]);
  }
}

function meter(share) {
  const bar = element("span", {class: "bar"});
  bar.style.width = `${(share * 90).toFixed(1)}px`;
  const percent = `${(share * 100).toFixed(share < 0.1 ? 1 : 0)} %`;
  return element("span", {class: "meter"}, bar, element("span", {class: "share"}, percent));
}

/** `hasRates` says whether figures per operation describe the node. They do not in a shrunk run. */
function showCost(run, {profile, omitted, hasRates}) {
  const total = d3.sum(profile.messages, row => row.count);
  if (total === 0) {
    byId("cost-sum").textContent = "No message went between nodes, or between a node and a service.";
    return;
  }
  const rate = number => hasRates && profile.operations > 0 ? figure(number) : "";
  const counts = count => [figure(count), meter(count / total), rate(count / profile.operations)];
  const bytes = rows => rate(d3.sum(rows, row => row["bytes-per-operation"]));
  const each = rate(total / profile.operations);
  byId("cost-sum").textContent = `${plural(total, "message")} between nodes and services`
      + (each === "" ? "" : ` for ${plural(profile.operations, "operation")}: ${each} messages and `
          + `${bytes(profile.messages)} bytes per operation`)
      + ". Messages to and from clients do not count, as in Maelstrom.";

  const rows = profile.messages.slice(0, MAX_PROFILE_ROWS).map(row =>
      [typeOf(row), ...counts(row.count), bytes([row]), sendingLines(row["sent-at"]),
        list(fateOf(row, hasRates))]);
  const rest = profile.messages.slice(MAX_PROFILE_ROWS);
  if (rest.length > 0) {
    rows.push([plural(rest.length, "more row"), ...counts(d3.sum(rest, row => row.count)), bytes(rest), "", ""]);
  }
  byId("profile").replaceChildren(compactTable("By type",
      ["type", "messages", "share", "per op", "bytes/op", "sent at", "what became of them"], rows, [1, 3, 4]));

  const account = new Account(run, omitted, total);
  const by = (name, keyOf) => compactTable(`By ${name}`, [name, "messages", "share", "per op"],
      account.sums(keyOf).slice(0, MAX_SENDERS).map(([key, count]) => [key, ...counts(count)]), [1, 3]);
  byId("cost").replaceChildren(by("phase", entry => entry.phase), by("sender", entry => entry.src));
}

function typeOf({type, service, "is-reply": isReply}) {
  return shorten(type, MAX_TYPE_LENGTH) + (service === "" ? "" : ` ${isReply ? "from" : "to"} ${service}`);
}

function sendingLines(lines) {
  return list(lines.map(line => element("span", {class: "sent-at"}, placeOf(line), " ",
      element("code", {}, shorten(line.text, MAX_CODE_LENGTH)))));
}

/** What became of the messages of a row, in the words of CostSection in the bench. It leaves no share out. */
function fateOf(row, hasRates) {
  const afterLoss = row["after-loss"] ?? 0; // earlier releases did not count these
  const ofAll = (count, words) => count === 0 ? [] : [`${figure(count)} (${percent(count, row.count)}) ${words}`];
  const ofSample = ({count, sampled}, words) =>
      count === 0 ? [] : [`${percent(count, sampled)} of a sample of ${figure(sampled)} ${words}`];
  return [
    ...Object.entries(row.refused)
        .flatMap(([code, count]) => ofAll(count, `got error ${shorten(code, MAX_TYPE_LENGTH)}`)),
    ...ofAll(row.lost, row.lost === 1 ? "was lost" : "were lost"),
    ...ofAll(row.repeated, `${row.repeated === 1 ? "repeats" : "repeat"} the body of an earlier one`),
    ...ofAll(afterLoss, `${afterLoss === 1 ? "follows" : "follow"} a lost copy`),
    ...ofSample(row.useless, "changed nothing"),
    ...ofSample(row["timed-out"], "came after their timeout"),
    ...ofAll(row["after-retry"], "came after a retry"),
    ...Object.entries(hasRates ? row["per-request"] : {}).map(([type, count]) => `${figure(count)} per ${type}`),
  ];
}

/** Only all are 100 %. */
function percent(part, all) {
  const rounded = Math.min(Math.round(100 * part / all), part < all ? 99 : 100);
  return rounded === 0 ? "below 1 %" : `${rounded} %`;
}

function showLatencies({profile: {requests, "poll-lag": lag}, hasRates}) {
  const times = latency => ["median-millis", "worst-millis"]
      .map(name => latency.failed === latency.count ? "–" : figure(latency[name]));
  const headers = ["median (ms)", "worst (ms)"];
  byId("latency").hidden = !hasRates || requests.length === 0;
  byId("lag-text").hidden = lag === null;
  byId("latencies").replaceChildren(
      table("Requests of clients", ["type", "requests", "failed", ...headers],
          requests.map(each => [each.type, figure(each.count), figure(each.failed), ...times(each)]), [1, 2, 3, 4]),
      lag === null ? ""
          : table("Lag of polls", ["polls", ...headers], [[figure(lag.count), ...times(lag)]], [0, 1, 2]));
}
