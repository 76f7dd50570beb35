"use strict";

// The heading of a report, and the title of its tab: which run this is, its metrics, and links to related pages.

function showHeading(head) {
  const identity = JSON.parse(byId("identity").textContent); // from RunIdentity.java
  const run = identity.runs.find(({folder}) => folder === identity.folder);
  const name = run.script ?? head.title;
  // A valid run must not look like a passed level while its test has no verdict, or has failed.
  const verdict = head.ending === "valid" ? run.testVerdict ?? head.ending : head.ending;
  const details = [
    identity.level === null ? null : `level ${identity.level}`,
    identity.level === null && run.script !== null ? head.title : null,
    isSingleOfficialRun(identity.runs) ? null : roleOf(run, identity.runs),
    verdict === head.ending ? null : "this run is valid, but the test has not passed",
    run.began,
  ].filter(detail => detail !== null);

  const fileName = name.split("/").at(-1); // a tab has room for only a few words
  document.title = visible([`${VERDICTS[verdict]} ${fileName}`, ...details].join(" · "));
  byId("verdict-badge").textContent = VERDICTS[verdict];
  byId("verdict-badge").className = `badge ${verdict}`;
  byId("title").textContent = visible(name);
  byId("subtitle").textContent = visible(details.join(" · "));
  byId("related").append(...linksToOtherRuns(run, identity.runs), ...linksToFiles(identity.hasLogs));
  byId("facts").append(...head.facts.map(factElement));
}

function linksToOtherRuns(run, runsOfTest) {
  // The page is at store/WORKLOAD/TIME, unless it was opened through the link store/latest.
  const isBelowWorkload = decodeURIComponent(location.pathname.split("/").at(-3) ?? "") === run.workload;
  const store = isBelowWorkload ? "../.." : "..";
  return runsOfTest.filter(other => other !== run).map(other => {
    const role = roleOf(other, runsOfTest);
    const address = `${store}/${encodePath(other.folder)}/report.html`;
    return element("span", {}, verdictSign(other), " ", other.hasReport ? element("a", {href: address}, role) : role);
  });
}

function linksToFiles(hasLogs) {
  const links = [
    hasLogs ? element("a", {href: "node-logs/"}, "logs") : element("span", {}, "no logs"),
    element("a", {href: "./"}, "files"),
  ];
  const isServed = location.protocol !== "file:";
  return isServed ? [...links, element("a", {href: "/"}, "all runs")] : links;
}

function factElement([name, value, missesLimit]) {
  return element("div", {class: missesLimit ? "missed" : null},
      element("dt", {}, name), element("dd", {}, missesLimit ? `✗ ${value}` : value));
}
