/** Finds duplicate fields in a JSON text. `JSON.parse` silently keeps the last one. */

/** The JSON tokens that determine the position: strings and punctuation. */
const parts = /"(?:[^"\\]|\\.)*"|[{}[\]:,]/g;

interface Level {
  /** The keys seen so far. Undefined in a list. */
  readonly names: Set<string> | undefined;
  /** The key or index of the next value. */
  position: string | number;
  isKey: boolean;
}

/**
 * Returns messages such as `duplicate field "spec.replicas"`, like sigs.k8s.io/json.
 * @param text must be valid JSON.
 */
export function duplicateFields(text: string): readonly string[] {
  const levels: Level[] = [];
  const found = new Set<string>();
  for (const [part] of text.matchAll(parts)) {
    const level = levels.at(-1);
    if (part === '{') levels.push({ names: new Set(), position: '', isKey: true });
    else if (part === '[') levels.push({ names: undefined, position: 0, isKey: false });
    else if (part === '}' || part === ']') levels.pop();
    else if (level === undefined || part === ':') continue;
    else if (part === ',') {
      if (typeof level.position === 'number') level.position += 1;
      else level.isKey = true;
    } else if (level.isKey) {
      level.isKey = false;
      level.position = JSON.parse(part) as string;
      if (level.names?.has(level.position) === true) found.add(pathOf(levels));
      level.names?.add(level.position);
    }
  }
  return [...found].map((path) => `duplicate field ${JSON.stringify(path)}`);
}

const pathOf = (levels: readonly Level[]): string =>
  levels
    .map(({ position }, i) =>
      typeof position === 'number' ? `[${position}]` : i === 0 ? position : `.${position}`,
    )
    .join('');
