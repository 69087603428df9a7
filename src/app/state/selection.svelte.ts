/** The objects that the user has selected, points at, focuses or has expanded. All views share them. */
class Selection {
  selected = $state<string>();
  hovered = $state<string>();
  focused = $state<string>();
  expanded = $state.raw<ReadonlySet<string>>(new Set());

  select(key: string | undefined): void {
    this.selected = key;
  }

  hover(key: string | undefined): void {
    this.hovered = key;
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
