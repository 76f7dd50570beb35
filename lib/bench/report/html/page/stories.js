"use strict";

// What went wrong, in words, with a numbered button for each operation and each message that shows it.

/** So that the diagram is not far below; the others unfold. */
const STORIES_SHOWN = 3;

class Stories {

  /**
   * @param run null until the journal is unpacked; then there are no buttons yet
   * @param go  is called with an operation or a message when somebody wants to see it
   */
  constructor(run, head, go) {
    this.run = run;
    this.head = head;
    this.go = go;
    this.marks = [...new Set(head.stories.flatMap(story => this.places(story)).map(({of}) => of))];
    this.flags = this.marks.map((of, i) => ({of, number: i + 1, time: begin(of)}));
  }

  /** What the first one suggests stands among the next steps: see front.js. */
  show() {
    const asFirst = story => ({...story, lines: [...this.head.remarks, ...story.lines], hint: []});
    const stories = this.head.stories.map((story, i) => this.story(i === 0 ? asFirst(story) : story));
    if (this.head.why !== null) {
      const {sentence} = this.head.why;
      stories.splice(1, 0, this.story({title: "When it went wrong", lines: [sentence], hint: [], operations: []}));
    }
    if (this.head.stories[0]?.trace !== undefined) { // its sentences stand above the sequence diagram, the rest below
      const lead = stories.shift();
      const evidence = lead.querySelectorAll(".log, .source");
      stories.unshift(...(evidence.length === 0 ? [] : [element("article", {class: lead.className}, ...evidence)]));
      byId("headline").replaceChildren(lead);
    } else if (this.head.pass !== null) {
      byId("headline").replaceChildren(element("article", {class: "story pass"},
          element("h2", {}, this.head.pass.title)));
    }
    const [first, more] = [stories.slice(0, STORIES_SHOWN), stories.slice(STORIES_SHOWN)];
    byId("stories").replaceChildren(...first, ...(more.length === 0 ? []
        : [element("details", {}, element("summary", {}, `${figure(more.length)} more`), ...more)]));
  }

  story(story) {
    const {title, lines, hint, log = [], source = [], severity = "error"} = story;
    const items = [title, ...lines].map((line, i) => element(i === 0 ? "h2" : "li", {}, element("span", {}, line)));
    const buttons = this.places(story).map(({index, of}) => this.markButton(of, index));
    return element("article", {class: `story ${severity}`}, items[0], element("ol", {}, ...items.slice(1)),
        ...(buttons.length === 0 ? [] : [element("p", {}, "In the diagram:", ...buttons)]),
        ...(log.length === 0 ? [] : [element("pre", {class: "log"}, log.join("\n"))]),
        ...(hint.length === 0 ? [] : [element("p", {class: "hint"}, hint.join(" "))]),
        ...source.filter(excerpt => story.trace === undefined || excerpt.messages.length === 0)
            .map(excerpt => sourceFigure(excerpt, ...this.places(story)
                .filter(({of}) => isSourceOf(excerpt, of, this.run)).map(({index, of}) => this.markButton(of, index)))));
  }

  /** The operations and messages of a story. If the run has a trace, its steps are numbered instead. */
  places({operations, messages = []}) {
    return this.run === null || this.head.stories[0].trace !== undefined ? []
        : [...operations.map(index => ({index, of: this.run.byIndex.get(index)})),
          ...messages.map(id => ({index: null, of: this.run.messagesById.get(id)}))].filter(({of}) => of !== undefined);
  }

  markButton(of, index) {
    const number = this.marks.indexOf(of) + 1;
    return element("button", {
      type: "button", class: "mark", "data-index": index, onclick: () => this.go(of),
      title: describe(of), "aria-label": `Show mark ${number}: ${describe(of)}`,
    }, String(number));
  }
}
