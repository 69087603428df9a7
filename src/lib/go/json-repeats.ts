/** Fields that stand twice in an object of a JSON text: `JSON.parse` takes the last and says nothing. */

/** What of JSON tells where one is: texts, and the signs around them. */
const parts = /"(?:[^"\\]|\\.)*"|[{}[\]:,]/g;

interface Level {
  /** Undefined in a list. */
  readonly names: Set<string> | undefined;
  /** Where the next value stands in it. */
  place: string | number;
  isKey: boolean;
}

/** `duplicate field "spec.replicas"`, as sigs.k8s.io/json has it. @param text must be JSON. */
export function repeatedFields(text: string): readonly string[] {
  const levels: Level[] = [];
  const found = new Set<string>();
  for (const [part] of text.matchAll(parts)) {
    const level = levels.at(-1);
    if (part === '{') levels.push({ names: new Set(), place: '', isKey: true });
    else if (part === '[') levels.push({ names: undefined, place: 0, isKey: false });
    else if (part === '}' || part === ']') levels.pop();
    else if (level === undefined || part === ':') continue;
    else if (part === ',') {
      if (typeof level.place === 'number') level.place += 1;
      else level.isKey = true;
    } else if (level.isKey) {
      level.isKey = false;
      level.place = JSON.parse(part) as string;
      if (level.names?.has(level.place) === true) found.add(pathOf(levels));
      level.names?.add(level.place);
    }
  }
  return [...found].map((path) => `duplicate field ${JSON.stringify(path)}`);
}

const pathOf = (levels: readonly Level[]): string =>
  levels
    .map(({ place }, i) =>
      typeof place === 'number' ? `[${place}]` : i === 0 ? place : `.${place}`,
    )
    .join('');
