"use strict";

// Lines of the user's program, as SourceExcerpt and Trace in the bench store them.

/** How many lines are shown before and after one that a step has executed. */
const CONTEXT_LINES = 2;

/** A sentence, and below it the numbered lines with one of them highlighted. */
function sourceFigure(excerpt, ...buttons) {
  const lines = excerpt.code.map((text, i) => ({line: excerpt["first-line"] + i, text}));
  return listing([element("span", {}, excerpt.text), ...buttons], lines, excerpt.line, new Set());
}

/**
 * For each file, the lines that a step has executed. The file of its main line comes first.
 *
 * @param code the text of the trace's lines; empty in the traces of earlier releases, whose steps have only an excerpt
 */
function stepFigures({source, lines, "changed-at": changedAt}, code) {
  if (code.length === 0) {
    return source === null ? [] : [sourceFigure(source)];
  }
  const executed = [...(source === null ? [] : [source]), ...Object.values(changedAt), ...lines];
  return [...d3.group(executed, ({file}) => file)].map(([file, frames]) => {
    const numbers = frames.map(({line}) => line);
    const near = code.filter(each =>
        each.file === file && numbers.some(number => Math.abs(number - each.line) <= CONTEXT_LINES));
    const main = file === source?.file ? source : null;
    return listing([main?.text ?? file], unindented(near), main?.line, new Set(numbers));
  });
}

function unindented(lines) {
  const indent = d3.min(lines.map(({text}) => text.search(/\S/)).filter(column => column >= 0));
  return lines.map(({line, text}) => ({line, text: text.slice(indent)}));
}

/** Numbered lines below a caption, with a sign where some are missing. `main` and `executed` are line numbers. */
function listing(caption, lines, main, executed) {
  const width = String(lines.at(-1)?.line).length;
  const number = text => element("span", {class: "line-number"}, text.padStart(width));
  const indentOf = text => `--indent: ${width + text.search(/\S|$/)}ch`; // for the rest of a wrapped line
  const rows = lines.flatMap(({line, text}, i) => [
    ...(i > 0 && line > lines[i - 1].line + 1 ? [element("span", {class: "gap"}, number("⋮"))] : []),
    element(line === main ? "mark" : "span", {class: executed.has(line) ? "executed" : null, style: indentOf(text)},
        number(String(line)), `${text}\n`),
  ]);
  return element("figure", {class: "source"},
      element("figcaption", {}, ...caption), element("pre", {tabindex: 0}, ...rows));
}

/** Such as `node.java:24`. */
function placeOf({file, line}) {
  return `${file}:${line}`;
}

/** Whether an excerpt is about this operation or message. */
function isSourceOf(excerpt, of, run) {
  return excerpt.messages.some(id => run.messagesById.get(id) === of)
      || excerpt.operations.some(index => run.byIndex.get(index) === of);
}
