import type { Referent } from './referent.ts';

/** The objects that the user has selected, points at, focuses or has expanded. All views share them. */
class Selection {
  selected = $state<string>();
  /** The thing that the user points at, with the pointer, a tap or the keyboard. */
  pointed = $state.raw<Referent>();
  /** The key of the object or label that is pointed at. */
  readonly hovered = $derived(this.pointed?.key);
  focused = $state<string>();
  expanded = $state.raw<ReadonlySet<string>>(new Set());
  #source: object | undefined;
  #pointedJson: string | undefined;

  select(key: string | undefined): void {
    this.selected = key;
  }

  hover(key: string | undefined): void {
    this.point(key === undefined ? undefined : { key });
  }

  /** @param source the part of the page that points. It can end only its own pointing. */
  point(referent: Referent | undefined, source?: object): void {
    if (referent === undefined && source !== undefined && source !== this.#source) return;
    const json = JSON.stringify(referent);
    if (json !== this.#pointedJson || source !== this.#source)
      this.pointed = referent && { ...referent };
    this.#source = source;
    this.#pointedJson = json;
  }

  isPointedFrom(source: object): boolean {
    return this.pointed !== undefined && this.#source === source;
  }

  focus(key: string | undefined): void {
    this.focused = key;
  }

  expandOnly(keys: Iterable<string> = []): void {
    this.expanded = new Set(keys);
  }

  toggleExpanded(key: string): void {
    const next = new Set(this.expanded);
    this.expanded = next.delete(key) ? next : next.add(key);
  }
}

export const selection: Readonly<Selection> = new Selection();
