"use strict";

// What a report and the page of all runs both call verdicts and stored runs. A run is what RunSummary.java has written.

const VERDICTS = {
  valid: "✓ valid", invalid: "✗ invalid", unknown: "? unknown", broken: "✗ aborted", unfinished: "… unfinished",
};

const KINDS_OF_RUNS = {
  official: "official run", quiet: "quiet run", shrunk: "shrunk run", scenario: "scenario", other: "other run",
};

/** Says what a run is among the runs of its test, such as "official run on jepsen" or "official run 2". */
function roleOf(run, runsOfTest) {
  const role = unnumberedRoleOf(run, runsOfTest);
  const alike = runsOfTest.filter(other => unnumberedRoleOf(other, runsOfTest) === role);
  return alike.length === 1 ? role : `${role} ${alike.indexOf(run) + 1}`;
}

function unnumberedRoleOf(run, runsOfTest) {
  const wasShrunk = runsOfTest.some(other => other.wholeRun === run.folder);
  const role = wasShrunk ? "whole run" : KINDS_OF_RUNS[run.kind];
  const hasSeveralEngines = runsOfTest.some(other => other.engine !== run.engine);
  return hasSeveralEngines ? `${role} on ${run.engine}` : role;
}

/** Whether a test has stored nothing but its official run, whose role then goes without saying. */
function isSingleOfficialRun(runsOfTest) {
  return runsOfTest.length === 1 && runsOfTest[0].kind === "official";
}

/** Returns the sign of a run's verdict, such as ✓, with the verdict as its tooltip. */
function verdictSign({verdict}) {
  const [sign, word] = VERDICTS[verdict].split(" ");
  return element("span", {class: `verdict ${verdict}`, title: word}, sign);
}

/** Makes a folder of the store a part of an address. */
function encodePath(folder) {
  return folder.split("/").map(encodeURIComponent).join("/");
}
