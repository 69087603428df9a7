/** Lists the views that may have changed, for a reader other than the page. */

export const panes = ['openFiles', 'notSimulated', 'browser'] as const;
export type Pane = (typeof panes)[number];

/** Beyond this many characters, a terminal's new text is not collected. */
const maxPrinted = 200_000;

export class ViewChanges {
  isEmpty = true;
  /** Whether an object, a terminal or a pane has changed. Machines and traffic can change all the time. */
  hasEvents = false;
  /** By uid, including deleted ones. */
  readonly objects = new Set<string>();
  readonly machines = new Set<string>();
  readonly hollowNodes = new Set<string>();
  /** The new text of each terminal. Undefined if its whole text must be read. */
  readonly terminals = new Map<string, string | undefined>();
  readonly parts = new Set<Pane | 'story' | 'traffic'>();

  add(list: 'objects' | 'machines' | 'hollowNodes', key: string): void {
    this[list].add(key);
    this.mark(list === 'objects');
  }

  addPart(part: Pane | 'story' | 'traffic'): void {
    this.parts.add(part);
    this.mark(part !== 'traffic');
  }

  addText(terminal: string, text: string | undefined): void {
    const known = this.terminals.has(terminal) ? this.terminals.get(terminal) : '';
    const isWhole =
      known === undefined || text === undefined || known.length + text.length > maxPrinted;
    this.terminals.set(terminal, isWhole ? undefined : known + text);
    this.mark(true);
  }

  clear(): void {
    const { objects, machines, hollowNodes, terminals, parts } = this;
    for (const list of [objects, machines, hollowNodes, terminals, parts])
      if (list.size > 0) list.clear();
    this.isEmpty = true;
    this.hasEvents = false;
  }

  private mark(isEvent: boolean): void {
    this.isEmpty = false;
    this.hasEvents ||= isEvent;
  }
}

/** The keys of the views that the page's next update needs. A listener hears of each too. */
export class ChangedKeys extends Set<string> {
  private listener: ((key: string) => void) | undefined;

  /** Sets the listener, and passes it the keys that exist. */
  listen(existing: Iterable<string>, listener: ((key: string) => void) | undefined): void {
    this.listener = listener;
    if (listener) for (const key of existing) listener(key);
  }

  override add(key: string): this {
    this.listener?.(key);
    return super.add(key);
  }
}
