// Records which line of a Node.js program makes each message. JavaScriptHook.java is the other side.
//
// Node.js loads this module before the program. It records where a message is encoded as JSON, and not where it is
// written, because a stream may write it later. Only what is no message is recorded where it is written.
"use strict";

const asyncHooks = require("node:async_hooks");
const fs = require("node:fs");

const MAX_FRAMES = 30;

/**
 * The stack of whoever called this function, one frame a line.
 *
 * @param {Function} callee
 * @returns {string}
 */
function stack(callee) {
  const { stackTraceLimit } = Error;
  const holder = { stack: "" };
  Error.stackTraceLimit = MAX_FRAMES;
  Error.captureStackTrace(holder, callee);
  Error.stackTraceLimit = stackTraceLimit;
  return String(holder.stack);
}

/** The stack that has set the timer which fired last. */
let timerStack = "";

/** Follows timers of all kinds: the global ones, and those of node:timers and node:timers/promises. */
function watchTimers() {
  const setAt = new WeakMap();
  asyncHooks.createHook({
    init: function init(_id, type, _trigger, resource) {
      if (type === "Timeout") {
        setAt.set(resource, stack(init));
      }
    },
    before() {
      timerStack = setAt.get(asyncHooks.executionAsyncResource()) ?? timerStack;
    },
  }).enable();
}

/**
 * @param {string | undefined} text
 * @returns {boolean}
 */
function looksLikeMessage(text) {
  return text?.includes('"dest"') ?? false;
}

const path = process.env.MAELSTROM_STACK_TRACE;
delete process.env.MAELSTROM_STACK_TRACE; // programs that the node starts must not write to the same file
if (path) {
  const trace = fs.openSync(path, "r+");
  watchTimers();
  const record = (text, callee) => fs.writeSync(trace, `${text}\n\0${stack(callee)}\0\0${timerStack}\0`);

  const plainWrite = process.stdout.write;
  process.stdout.write = function write(chunk, ...rest) {
    const text = String(chunk).replaceAll("\0", "").trimEnd();
    if (text && !looksLikeMessage(text)) {
      record(text, write);
    }
    return plainWrite.call(this, chunk, ...rest);
  };

  const plain = JSON.stringify;
  JSON.stringify = function stringify(...args) {
    const text = plain(...args);
    if (looksLikeMessage(text)) {
      record(text, stringify);
    }
    return text;
  };
}
