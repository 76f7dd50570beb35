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
    const places = head.stories.flatMap(story => this.places(story));
    places.forEach(({of, told}) => of.told ??= told);
    this.marks = [...new Set(places.map(({of}) => of))];
  }

  /** What the first one suggests stands among the next steps: see front.js. */
  show() {
    const stories = this.head.stories.map((story, i) => this.story(i === 0 ? {...story, hint: []} : story));
    if (this.head.why !== null) {
      const {sentence} = this.head.why;
      stories.splice(1, 0, this.story({title: "When it went wrong", lines: [sentence], hint: [], operations: []}));
    }
    const [first, more] = [stories.slice(0, STORIES_SHOWN), stories.slice(STORIES_SHOWN)];
    byId("stories").replaceChildren(...first, ...(more.length === 0 ? []
        : [element("details", {}, element("summary", {}, `${figure(more.length)} more`), ...more)]));
  }

  story(story) {
    const {title, lines, hint, log = [], source = [], severity = "error"} = story;
    const items = [title, ...lines].map((line, i) => element(i === 0 ? "h2" : "li", {}, element("span", {}, line)));
    this.places(story).forEach(({index, of, line}) => items[line + 1].append(this.markButton(of, index)));
    return element("article", {class: `story ${severity}`}, items[0], element("ol", {}, ...items.slice(1)),
        ...(log.length === 0 ? [] : [element("pre", {class: "log"}, log.join("\n"))]),
        ...(hint.length === 0 ? [] : [element("p", {class: "hint"}, hint.join(" "))]),
        ...source.map(excerpt => sourceFigure(excerpt, ...this.places(story)
            .filter(({of}) => isSourceOf(excerpt, of, this.run)).map(({index, of}) => this.markButton(of, index)))));
  }

  /**
   * The operations and messages of a story, each with the position of the line that gives its time, or else with -1,
   * the title. They are in the order of the lines. Without those that no text mentions, unless there are no others. The
   * real Maelstrom's journal may lack some.
   */
  places({title, lines, operations, messages = []}) {
    if (this.run === null) {
      return [];
    }
    const taken = new Set();
    const all = [...operations.map(index => ({index, of: this.run.byIndex.get(index)})),
      ...messages.map(id => ({index: null, of: this.run.messagesById.get(id)}))]
        .filter(({of}) => of !== undefined)
        .map(({index, of}) => {
          const own = this.linesAbout(of, title, lines);
          const line = own.find(i => !taken.has(i)) ?? own[0] ?? -1;
          taken.add(line);
          return {index, of, line, told: toldTime(lines[line] ?? title, of), isTold: line >= 0 || isTimed(title, of)};
        });
    const told = all.filter(({isTold}) => isTold);
    return (told.length > 0 ? told : all).sort((a, b) => a.line - b.line);
  }

  /** The positions of the lines that say when it began or ended; none if only the title says it. */
  linesAbout(of, title, lines) {
    const positions = [...lines.keys()];
    const own = positions.filter(i => isTimed(lines[i], of));
    // Other things may happen at the same time.
    const names = of.sent === undefined ? [of.node] : [of.type, of.src, of.dest];
    const fit = line => names.filter(name => line.split(/[\s(),.:;']+/).includes(name)).length;
    own.sort((a, b) => fit(lines[b]) - fit(lines[a]));
    return own.length > 0 || isTimed(title, of) || !of.final ? own
        : positions.filter(i => lines[i].startsWith("At the end "));
  }

  markButton(of, index) {
    const number = this.marks.indexOf(of) + 1;
    return element("button", {
      type: "button", class: "mark", "data-index": index, onclick: () => this.go(of),
      title: describe(of), "aria-label": `Show mark ${number}: ${describe(of)}`,
    }, String(number));
  }
}

/** Whether a text says when an operation or a message began or ended. */
function isTimed(text, of) {
  return timesIn(text, of).length > 0;
}

function timesIn(text, of) {
  return [of.begun ?? of.sent, of.ended].filter(time => time !== null && text.includes(` ${storyTime(time)}`));
}

/** The moment of which a text tells: that is where the diagram has the number. */
function toldTime(text, of) {
  const times = timesIn(text, of);
  return (of.sent === undefined ? times[0] : times.at(-1)) ?? of.ended ?? of.begun ?? of.sent;
}
