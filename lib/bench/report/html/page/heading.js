"use strict";

// The heading of a report, and the title of its tab.

const BADGES = {valid: "✓ valid", invalid: "✗ invalid", unknown: "? unknown", broken: "✗ aborted"};

function showHeading(head) {
  document.title = `${BADGES[head.ending]} ${head.title}`;
  byId("title").textContent = head.title;
  const badge = byId("verdict-badge");
  badge.textContent = BADGES[head.ending];
  badge.className = `badge ${head.ending}`;
  byId("facts").append(...head.facts.flatMap(([name, value]) =>
      [element("div", {}, element("dt", {}, name), element("dd", {}, value))]));
}
