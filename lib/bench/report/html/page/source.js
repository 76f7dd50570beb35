"use strict";

// Lines of the user's program, as SourceExcerpt in the bench stores them.

/** A sentence, and below it the numbered lines with one of them highlighted. */
function sourceFigure(excerpt, ...buttons) {
  const first = excerpt["first-line"];
  const width = String(first + excerpt.code.length - 1).length;
  const lines = excerpt.code.map((code, i) => element(first + i === excerpt.line ? "mark" : "span", {},
      element("span", {class: "line-number"}, String(first + i).padStart(width)), `${code}\n`));
  return element("figure", {class: "source"},
      element("figcaption", {}, element("span", {}, excerpt.text), ...buttons),
      element("pre", {tabindex: 0}, ...lines));
}

/** Whether an excerpt is about this operation or message. */
function isSourceOf(excerpt, of, run) {
  return excerpt.messages.some(id => run.messagesById.get(id) === of)
      || excerpt.operations.some(index => run.byIndex.get(index) === of);
}
