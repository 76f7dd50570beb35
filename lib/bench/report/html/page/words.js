"use strict";

// What happened, in words: for the tip under the mouse, the panel beside the diagram, and screen readers.

/** Such as `n0's client`, and with the name that it has in the trace `n0's client T1`. */
function clientOf({node, clientName}) {
  return `${node}'s client${clientName === undefined ? "" : ` ${clientName}`}`;
}

function senderOf(message) {
  return partyOf(message, message.src);
}

function receiverOf(message) {
  return partyOf(message, message.dest);
}

/** A client is called what the trace calls it. One that the trace does not have keeps its id. */
function partyOf({operation, isSetup}, id) {
  if (!isClient(id)) {
    return id;
  }
  return isSetup ? "bench" : operation?.clientName ?? id;
}

function describeOperation(operation, length = 60) {
  const value = operation.value === undefined || operation.outcome !== "ok" ? operation.asked : operation.value;
  return `${operation.f}${value === null || value === undefined ? "" : ` ${shorten(JSON.stringify(value), length)}`}`;
}

const OUTCOMES = {ok: "ok", no: "answered no", fail: "failed", info: "outcome unknown", open: "never ended"};

/** A message, operation, change, log line or fault in one line. */
function describe(of) {
  if (of.sent !== undefined) {
    const end = of.fate === RECEIVED ? `took ${duration(of.ended - of.sent)}`
        : of.fate === LOST ? `lost at ${seconds(of.ended)} (${of.why})` : "still in flight at the end";
    const again = of.again ? ", duplicated by the network" : "";
    return `${senderOf(of)} → ${receiverOf(of)}: ${of.type}, sent at ${seconds(of.sent)}, ${end}${again}`;
  }
  if (of.f !== undefined) {
    const took = of.ended === null ? "" : ` after ${duration(of.ended - of.begun)}`;
    const begun = `begun at ${seconds(of.begun)}`;
    return `${clientOf(of)}: ${describeOperation(of)}, ${begun}, ${OUTCOMES[of.outcome]}${took}`;
  }
  if (of.text !== undefined) {
    return `${of.node} logged: ${of.text}`;
  }
  if (of.state !== undefined) {
    return `${of.node} ${of.state}${of.why ? `: ${of.why}` : ""} at ${seconds(of.time)}`;
  }
  return `${of.words}, ${seconds(of.begun)} to ${of.ended === null ? "the end" : seconds(of.ended)}`;
}

/** An event in one line: what began or ended there. */
function describeEvent(event) {
  const of = event.of;
  switch (event.kind) {
    case "send": return `${senderOf(of)} sends ${of.type} to ${receiverOf(of)}`;
    case "receive":
      return `${receiverOf(of)} receives ${of.type} from ${senderOf(of)}, `
          + `${duration(of.ended - of.sent)} after it was sent`;
    case "lose": return `${of.type} from ${senderOf(of)} to ${receiverOf(of)} is lost (${of.why})`;
    case "invoke": {
      const asked = of.asked === null ? "" : ` ${shorten(JSON.stringify(of.asked), 60)}`;
      return `${clientOf(of)} begins ${of.f}${asked}`;
    }
    case "complete": {
      const took = `${duration(of.ended - of.begun)} after it began`;
      return `${clientOf(of)}: ${describeOperation(of)} ${OUTCOMES[of.outcome]}, ${took}`;
    }
    case "fault": return `${of.words} begins`;
    case "mend": return `${of.words} ends`;
    default: return describe(of);
  }
}

/** More of a message is too much for a side panel. */
const MAX_JSON_LENGTH = 5_000;

/** The journal's own text of what was sent, asked or answered. */
function jsonOf(of, run) {
  return run.raw(of.lastLine ?? of.line);
}
