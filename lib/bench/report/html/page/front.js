"use strict";

// The top of the page: the verdict, the figures, what went wrong, and what to do next. It is there before the journal
// is unpacked.

const HEAD = JSON.parse(byId("head").textContent);

function showFront(head) {
  showHeading(head);
  if (head.leftOut.length > 0) {
    byId("left-out").hidden = false;
    byId("left-out").textContent = "This run is too large for one page, so the page leaves out "
        + `${head.leftOut.join("; ")}. journal.jsonl has it all.`;
  }
  new Stories(null, head).show();
  const advice = head.stories[0]?.hint ?? [];
  byId("next").hidden = head.steps.length + advice.length === 0;
  byId("advice").replaceChildren(...advice.map(line => element("span", {}, `${line} `)));
  byId("steps").replaceChildren(...head.steps.flatMap(({words, command}) =>
      [element("dt", {}, words), element("dd", {}, copyButton(command),
          element("code", {title: visible(command)}, ...wordsOf(command)))]));
}

/** A longer word may break, so that it fits. */
const LONGEST_WHOLE_WORD = 30;

function wordsOf(command) {
  return command.split(/( )/).map(word =>
      word.length > LONGEST_WHOLE_WORD ? word : element("span", {class: "whole"}, word));
}

/** Copies the text as it is, also where the page shows it otherwise, and where a browser has no clipboard for pages. */
function copyButton(text) {
  const copy = event => {
    event.clipboardData.setData("text/plain", text);
    event.preventDefault();
  };
  const press = ({target}) => {
    getSelection().selectAllChildren(target.nextSibling);
    document.addEventListener("copy", copy, {once: true});
    target.textContent = document.execCommand("copy") ? "Copied" : "Press Ctrl+C";
    setTimeout(() => target.textContent = "Copy", 2000);
  };
  return element("button", {type: "button", class: "copy", "aria-label": `Copy: ${text}`, onclick: press}, "Copy");
}

function isMissedLimit(story) {
  return story.code === "limits";
}

/** Whether the run is a broadcast that passes or only misses a limit. A scenario that passes opens on its steps. */
function opensOnCluster({title, ending, stories, pass}) {
  const errors = stories.filter(({severity = "error"}) => severity === "error");
  const onlyMissesLimits = errors.length > 0 && errors.every(isMissedLimit);
  const isPassingScenario = pass !== null;
  return title === "broadcast" && !isPassingScenario && (ending === "valid" || onlyMissesLimits);
}

/** Moves the cluster view to the top of the page, and the explanation of a missed limit beside it. */
function openOnCluster({stories}) {
  const opening = byId("opening");
  opening.append(byId("cluster"));
  if (stories.some(isMissedLimit)) {
    opening.append(byId("first"));
  }
  // The style sheet gives the view the part of the first screen that is left below this height.
  const measureHeightAbove = () => opening.style.setProperty("--above", `${opening.offsetTop}px`);
  new ResizeObserver(measureHeightAbove).observe(document.body);
  measureHeightAbove();
}

// The route of a slow value through dozens of nodes is unreadable as a sequence diagram.
HEAD.stories.filter(isMissedLimit).forEach(story => delete story.trace);
showFront(HEAD);
if (opensOnCluster(HEAD)) {
  openOnCluster(HEAD);
}
