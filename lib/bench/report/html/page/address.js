"use strict";

// Keeps what a page shows in the fragment of its address, so that reload, Back and a bookmark return there. Only the
// fragment may change if the page is a file.

/** How long a change waits to be written. Browsers refuse more than about 100 writes in 30 seconds. */
const ADDRESS_MILLIS = 300;

/** Returns what an entry of the history keeps besides its address. */
function windowState() {
  return {scrollY, unfolded: [...document.querySelectorAll("details")].map(list => list.open)};
}

class Address {

  /**
   * Shows what the address names. Call this when the page has its default view, which gets an empty fragment.
   *
   * @param view has `read()`, which returns what is shown as URLSearchParams, and `show(params)`. That returns false,
   *     and changes nothing, if the parameters are mistyped
   */
  constructor(view) {
    this.view = view;
    this.defaults = view.read();
    /** Runs while a change waits to be written, and is null otherwise. */
    this.timer = null;

    history.scrollRestoration = "manual"; // the browser would scroll before the page is drawn, while it is too short
    addEventListener("popstate", () => this.restore());
    addEventListener("scroll", () => this.update());
    addEventListener("toggle", () => this.flush(), {capture: true});
    for (const endOfGesture of ["click", "keyup"]) {
      addEventListener(endOfGesture, () => this.flush());
    }
    if (location.hash === "") {
      this.restoreScroll();
    } else {
      this.restore();
    }
  }

  restore() {
    const params = new URLSearchParams(location.hash.slice(1));
    const isShown = params.size > 0 && this.view.show(params);
    if (!isShown) {
      this.view.show(this.defaults);
    }
    this.restoreScroll();
  }

  /** The position is only right with the same lists unfolded. */
  restoreScroll() {
    if (history.state !== null) {
      document.querySelectorAll("details").forEach((list, i) => list.open = history.state.unfolded?.[i] ?? list.open);
      scrollTo(0, history.state.scrollY);
    }
  }

  /** Notes a small change, such as a notch of a slider. Back does not return to the view before it. */
  update() {
    this.timer ??= setTimeout(() => this.replaceEntry(), ADDRESS_MILLIS);
  }

  /** Carries out a choice of the user. If that changes the view, Back returns to the one before. */
  choose(act) {
    this.replaceEntry();
    act();
    const url = this.urlOfView();
    if (url !== location.href) {
      history.pushState(windowState(), "", url);
    }
  }

  /**
   * Writes any change at once, because the user's next action may be to reload. A change may have no timer yet: a
   * browser reports a scroll only with its next frame.
   */
  flush() {
    if (this.urlOfView() !== location.href || JSON.stringify(windowState()) !== JSON.stringify(history.state)) {
      this.replaceEntry();
    }
  }

  replaceEntry() {
    clearTimeout(this.timer);
    this.timer = null;
    history.replaceState(windowState(), "", this.urlOfView());
  }

  urlOfView() {
    const fragment = this.view.read().toString();
    const url = new URL(location.href);
    url.hash = fragment === this.defaults.toString() ? "" : fragment;
    return url.href;
  }
}
