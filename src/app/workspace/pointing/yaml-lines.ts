/** Finds the field of each line of YAML by its indentation, so that fragments and broken files work too. */

export interface YamlLine {
  /** Counted from 1. */
  readonly line: number;
  /** The index of its document in the text. */
  readonly document: number;
  /** Such as `spec.ports.0.port`. */
  readonly path: string;
  readonly key: string | undefined;
  /** Without quotes and comment. */
  readonly value: string;
}

interface Level {
  readonly indent: number;
  readonly step: string | number;
}

const LINE = /^( *)((?:-(?: +|$))*)(?:["']?([\w./-]+)["']?:(?: +|$))?(.*)$/;

/** Returns the lines that have content. Those of a block of text have the block's path. */
export function yamlLines(text: string): YamlLine[] {
  const found: YamlLine[] = [];
  let levels: Level[] = [];
  let document = 0;
  let blockIndent = Infinity;
  const enter = (indent: number, step: Level['step']): void => {
    levels = [...levels.filter((level) => level.indent < indent), { indent, step }];
  };
  for (const [index, content] of text.split(/\r?\n/).entries()) {
    if (/^\s*(#|$|\.\.\.|…)/.test(content)) continue;
    if (content.startsWith('---')) {
      [levels, document, blockIndent] = [[], document + 1, Infinity];
      continue;
    }
    const [, space = '', dashes = '', key, rest = ''] = LINE.exec(content) ?? [];
    const isText = space.length > blockIndent;
    const value = isText
      ? ''
      : rest
          .replace(/(^|\s)#.*/, '')
          .trim()
          .replace(/^(["'])(.*)\1$/, '$2');
    if (!isText) {
      for (const dash of dashes.matchAll(/-/g)) {
        // A list may have the same indentation as its key, and still lies in it.
        const indent = space.length + dash.index + 0.5;
        enter(indent, Number(levels.find((level) => level.indent === indent)?.step ?? -1) + 1);
      }
      if (key !== undefined) enter(space.length + dashes.length, key);
      blockIndent = /^[|>]/.test(rest) ? (levels.at(-1)?.indent ?? 0) : Infinity;
    }
    const path = levels.map(({ step }) => step).join('.');
    if (/[a-z]/i.test(path))
      found.push({ line: index + 1, document, path, key: isText ? undefined : key, value });
  }
  return found;
}
