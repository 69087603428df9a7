/** Reads the import graph from the source text, and finds its cycles. */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';

export interface Import {
  /** The imported file, relative to the repository's root. */
  readonly path: string;
  /** `value` is loaded before the importing file runs. `later` is a dynamic `import()`. */
  readonly sort: 'value' | 'type' | 'later';
}

const named = /^\s*(?:import|export)\s+(type\s+)?([^;'"]*?)\s*from\s*'(\.[^'?]*)/gm;
const bare = /^\s*import\s*'(\.[^'?]*)/gm;
const later = /\bimport\(\s*'(\.[^'?]*)/g;

/** Returns a file's relative imports. */
export function importsOf(file: string): readonly Import[] {
  const text = readFileSync(file, 'utf8');
  const at = (path: string) => posix.join(posix.dirname(file), path);
  const found: Import[] = [];
  for (const [, type, names = '', path = ''] of text.matchAll(named)) {
    const list = /^\{([\s\S]*)\}$/
      .exec(names)?.[1]
      ?.split(',')
      .map((name) => name.trim());
    const isType = type !== undefined || list?.every((name) => /^(type |$)/.test(name)) === true;
    found.push({ path: at(path), sort: isType ? 'type' : 'value' });
  }
  for (const [, path = ''] of text.matchAll(bare)) found.push({ path: at(path), sort: 'value' });
  for (const [, path = ''] of text.matchAll(later)) found.push({ path: at(path), sort: 'later' });
  return found;
}

/**
 * Returns the strongly connected components with more than one file, largest first (Tarjan, 1972).
 */
export function findCycles(graph: ReadonlyMap<string, readonly string[]>): string[][] {
  const order = new Map<string, number>();
  const lowest = new Map<string, number>();
  const open: string[] = [];
  const found: string[][] = [];
  const visit = (node: string): void => {
    order.set(node, order.size);
    let low = order.get(node) ?? 0;
    open.push(node);
    for (const next of graph.get(node) ?? []) {
      if (!graph.has(next)) continue;
      if (!order.has(next)) visit(next);
      if (open.includes(next)) low = Math.min(low, lowest.get(next) ?? order.get(next) ?? 0);
    }
    lowest.set(node, low);
    if (low === order.get(node)) found.push(open.splice(open.indexOf(node)));
  };
  for (const node of graph.keys()) if (!order.has(node)) visit(node);
  return found.filter(({ length }) => length > 1).toSorted((a, b) => b.length - a.length);
}
