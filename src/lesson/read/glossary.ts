/** Parses `glossary.yaml`, and finds its terms in a text. */
import type { Term } from '../words.ts';
import type { Problems } from './problems.ts';
import { openText, type ReadFile } from './text.ts';
import { parseYamlFile, type YamlPart } from './yaml-part.ts';
import type { LessonLanguage } from '../../lib/languages.ts';

export interface TermMatch {
  readonly id: string;
  readonly index: number;
  readonly text: string;
}

interface Entry extends Term {
  readonly id: string;
  /** Other spellings of its name. */
  readonly forms: readonly string[];
  /** Longer words that contain its name and mean something else. */
  readonly except?: readonly string[];
}

/** The terms of one language. */
export class Glossary {
  readonly terms: ReadonlyMap<string, Term>;
  /** Term ids by each spelling. */
  private readonly ids = new Map<string, string>();
  private readonly pattern: RegExp | undefined;

  constructor(entries: readonly Entry[]) {
    this.terms = new Map(entries.map(({ id, name, definition }) => [id, { name, definition }]));
    for (const { id, name, forms } of entries) {
      for (const spelling of [name, ...forms].flatMap(spellingsOf)) this.ids.set(spelling, id);
    }
    // The longest wins: "pause container" is not "container".
    const exceptions = entries.flatMap(({ except = [] }) => except.flatMap(spellingsOf));
    const spellings = [...this.ids.keys(), ...exceptions].toSorted((a, b) => b.length - a.length);
    if (spellings.length > 0) this.pattern = patternOfAll(spellings);
  }

  find(text: string): TermMatch[] {
    if (this.pattern === undefined) return [];
    return [...text.matchAll(this.pattern)].flatMap(({ 0: found, index }) => {
      const id = this.ids.get(found);
      return id === undefined ? [] : [{ id, index, text: found }];
    });
  }
}

/** Returns a name as it may be written: at the start of a sentence, and in the plural. */
function spellingsOf(name: string): string[] {
  const both = [name, name.charAt(0).toUpperCase() + name.slice(1)];
  return /[a-z]$/.test(name) ? [...both, ...both.map((each) => `${each}s`)] : both;
}

/** A Latin name is a whole word: `node` is not in `node-1`. Chinese has no word boundaries. */
function patternOfAll(spellings: readonly string[]): RegExp {
  const latin = spellings.filter((each) => /^\w/.test(each)).map(patternOf);
  const others = spellings.filter((each) => !/^\w/.test(each)).map(patternOf);
  // One lookbehind for all is much faster than one for each.
  const words = latin.length > 0 ? [`(?<![\\w-])(?:${latin.join('|')})`] : [];
  return new RegExp([...words, ...others].join('|'), 'g');
}

function patternOf(spelling: string): string {
  const after = /\w$/.test(spelling) ? '(?![\\w-])' : '';
  return `${spelling.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&')}${after}`;
}

export type Glossaries = Readonly<Record<LessonLanguage, Glossary>>;

const file = 'glossary.yaml';
/** Keys of the earlier glossary, a list of translations without definitions. */
const earlierKeys: ReadonlySet<string> = new Set(['keep', 'terms']);

/** Every lesson of a folder reads the same glossary, so the last valid one is cached. */
let cached: { readonly text: string; readonly glossaries: Glossaries } | undefined;

/** Returns the folder's glossary; an empty one if it has none. */
export function readGlossary(read: ReadFile, problems: Problems): Glossaries {
  const text = read(file) === undefined ? '' : (openText(read, file, problems) ?? '');
  if (cached?.text === text) return cached.glossaries;
  const whole = parseYamlFile(file, text, problems);
  const entries = (whole.data() ? whole.entries() : [])
    .filter(([id]) => !earlierKeys.has(id))
    .map(([id, part]) => ({ id, ...part.fields(['en', 'zh']) }));
  const glossaries = {
    en: new Glossary(entries.map(({ id, en }) => readEntry(id, en))),
    zh: new Glossary(entries.map(({ id, zh }) => readEntry(id, zh))),
  };
  if (!problems.found.some((problem) => problem.file === file)) cached = { text, glossaries };
  return glossaries;
}

function readEntry(id: string, part: YamlPart): Entry {
  const { name, definition, forms, except } = part.fields(
    ['name', 'definition'],
    ['forms', 'except'],
  );
  return {
    id,
    name: name.text() || id,
    definition: definition.text(),
    forms: (forms?.items() ?? []).map((each) => each.text() || id),
    except: (except?.items() ?? []).map((each) => each.text() || id),
  };
}
