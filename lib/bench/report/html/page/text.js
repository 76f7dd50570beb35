"use strict";

// Words, numbers and elements. Everything that comes from a run gets onto the page through here, as text.

const NANOS_PER_SECOND = 1e9;

/** A moment in seconds, cut off at the millisecond as a node's clock does; with more digits for a close view. */
function clock(nanos, digits = 3) {
  return (Math.floor(Math.round(nanos) / 10 ** (9 - digits)) / 10 ** digits).toFixed(digits);
}

function seconds(nanos, digits = 3) {
  return `${clock(nanos, digits)} s`;
}

/** How long something took. */
function duration(nanos) {
  const millis = nanos / 1e6;
  if (millis >= 10_000) {
    return `${(millis / 1000).toFixed(1)} s`;
  }
  return `${millis.toFixed(millis >= 100 ? 0 : millis >= 1 ? 1 : 2)} ms`;
}

/** At most three digits: 0.87, 12.3, 25,000. */
function figure(number) {
  return number >= 100 || Number.isInteger(number)
      ? Math.round(number).toLocaleString("en-US")
      : String(Number(number.toPrecision(3)));
}

function plural(count, noun) {
  return `${figure(count)} ${noun}${count === 1 ? "" : "s"}`;
}

function shorten(text, length) {
  return text.length <= length ? text : `${text.slice(0, length)}…`;
}

/** Matches a string, a number or a word, or a single other character. */
const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[\w.+-]+|[^]/g;

/** Less than this leaves nothing to recognize a string or a list by. */
const MIN_PART_LENGTH = 16;

/** The share of a shortened text that one string or list may take at first. The rest is for the other fields. */
const MAX_PART_SHARE = 0.9;

/**
 * Shortens a JSON text. It cuts strings and lists first, so that numbers and booleans stay, and it never cuts a number.
 * It works on tokens, because JSON.parse would round large integers.
 */
function shortenJson(json, maxLength) {
  if (json.length <= maxLength) {
    return json;
  }
  const tokens = json.match(JSON_TOKEN);
  const longestPart = Math.floor(maxLength * MAX_PART_SHARE);
  let kept = tokens;
  for (const objectLength of [Infinity, maxLength / 2]) { // inner objects are cut only if the other cuts are not enough
    for (let partLength = longestPart; partLength >= MIN_PART_LENGTH; partLength = Math.floor(partLength / 2)) {
      kept = cutParts(tokens, partLength, objectLength);
      const text = kept.join("");
      if (text.length <= maxLength) {
        return text;
      }
    }
  }
  return `${joinLeadingTokens(kept, maxLength)}…`;
}

/** Joins as many of the first tokens as fit. */
function joinLeadingTokens(tokens, maxLength) {
  let text = "";
  for (const token of tokens) {
    if (text.length + token.length > maxLength) {
      break;
    }
    text += token;
  }
  return text;
}

/** Returns the tokens with each string and list cut to about `partLength`, and each inner object to `objectLength`. */
function cutParts(tokens, partLength, objectLength) {
  const kept = [];
  let length = 0;
  const limits = []; // for each open list or object, the length at which the rest of it is left out
  let skippedDepth = 0; // how many lists and objects must end before tokens are kept again
  for (const token of tokens) {
    const opens = token === "[" || token === "{";
    const closes = token === "]" || token === "}";
    if (skippedDepth > 0) {
      skippedDepth += Number(opens) - Number(closes);
      if (skippedDepth > 0) {
        continue;
      }
    }
    let text = token;
    if (opens) {
      const isOutermost = limits.length === 0;
      const allowedLength = token === "[" ? partLength : objectLength;
      limits.push(isOutermost ? Infinity : length + allowedLength);
    } else if (closes) {
      limits.pop();
    } else if (token === "," && length > limits.at(-1)) {
      text = ",…";
      skippedDepth = 1;
    } else if (token.startsWith('"') && token.length > partLength) {
      text = `${token.slice(0, partLength).replace(/[\uD800-\uDBFF]$/, "")}…"`; // without half of a surrogate pair
    }
    kept.push(text);
    length += text.length;
  }
  return kept;
}

/** n2 before n10. */
function byName(a, b) {
  return a.localeCompare(b, "en", {numeric: true});
}

/** Characters that turn the letters around them: they are shown as on the console, and not obeyed. */
const TURNING = /[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/g;

function visible(text) {
  return text.replace(TURNING, mark => `\\u${mark.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

function byId(id) {
  return document.getElementById(id);
}

/**
 * Makes an element. Strings become text nodes, never markup.
 *
 * @param attributes names that begin with "on" are listeners
 */
function element(name, attributes = {}, ...children) {
  const made = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (key.startsWith("on")) {
      made.addEventListener(key.slice(2), value);
    } else if (value !== null) {
      made.setAttribute(key, value);
    }
  }
  made.append(...children.map(child => typeof child === "string" ? visible(child) : child));
  return made;
}

/** A text that may break after its commas; JSON has no spaces. */
function breakable(text) {
  return text.split(/(?<=,)/).flatMap(part => [part, element("wbr")]);
}

/** A table with a caption, in a box of its own; the columns that `numeric` names (by position) stand to the right. */
function table(caption, headers, rows, numeric = []) {
  const cell = (name, content, column, attributes = {}) =>
      element(name, {...attributes, class: numeric.includes(column) ? "number" : null}, content);
  return element("div", {class: "scroll"}, element("table", {},
      element("caption", {}, caption),
      element("thead", {}, element("tr", {}, ...headers.map((header, i) => cell("th", header, i, {scope: "col"})))),
      element("tbody", {}, ...rows.map(row => element("tr", {}, ...row.map((content, i) => cell("td", content, i)))))));
}

/** A box scrolls with the arrow keys only if it can get the focus. */
function letKeysScrollWideTables() {
  for (const box of document.querySelectorAll(".scroll")) {
    if (box.scrollWidth > box.clientWidth) {
      box.tabIndex = 0;
    }
  }
}

/** A table without the columns in which all cells are empty strings. */
function compactTable(caption, headers, rows, numeric) {
  const columns = [...headers.keys()].filter(column => rows.some(row => row[column] !== ""));
  const cells = row => columns.map(column => row[column]);
  return table(caption, cells(headers), rows.map(cells), numeric.map(column => columns.indexOf(column)));
}

/** The items of a cell, one below the other; an empty string if there are none. */
function list(items) {
  return items.length === 0 ? "" : element("ul", {class: "plain"}, ...items.map(item => element("li", {}, item)));
}
