/** Finds the words of a query in English and Chinese texts, and says where they are. */

/** The start and the end of a match in the original text. */
export type Range = readonly [from: number, to: number];

/** A word of a query: Latin letters and digits without a plural ending, or a run of Chinese characters. */
export interface QueryWord {
  readonly text: string;
  readonly isChinese: boolean;
  /** Whether it also matches longer words that start with it. */
  readonly isPrefix: boolean;
}

export interface Hit {
  readonly ranges: readonly Range[];
  /** Whether a whole word matched, and not only its start. */
  readonly isExact: boolean;
}

/** The short names of `kubectl api-resources`, and two that everyone uses. */
const SHORT_NAMES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    cj: 'cronjob',
    cm: 'configmap',
    crd: 'customresourcedefinition',
    csr: 'certificatesigningrequest',
    deploy: 'deployment',
    ds: 'daemonset',
    ep: 'endpoint',
    ev: 'event',
    hpa: 'horizontalpodautoscaler',
    ing: 'ingress',
    k: 'kubectl',
    k8s: 'kubernetes',
    netpol: 'networkpolicy',
    no: 'node',
    ns: 'namespace',
    pc: 'priorityclass',
    pdb: 'poddisruptionbudget',
    po: 'pod',
    pv: 'persistentvolume',
    pvc: 'persistentvolumeclaim',
    quota: 'resourcequota',
    rc: 'replicationcontroller',
    rs: 'replicaset',
    sa: 'serviceaccount',
    sc: 'storageclass',
    sts: 'statefulset',
    svc: 'service',
  }),
);

/** Words of a question that say nothing about its subject. */
const FILLERS = new Set('a an and are do does how i in is my of the to what with'.split(' '));
const CHINESE_FILLERS = /什么是|是什么|怎么样|怎么|怎样|如何|一个|[的吗呢]/g;
const WORDS = /[a-z\d]+|\p{Script=Han}+|\p{L}+/gu;

/** Lowercases a text and turns full-width characters into ordinary ones, keeping every position. */
const fold = (text: string): string =>
  text.replaceAll(/[^]/g, (unit) => {
    const folded = unit.normalize('NFKC').toLowerCase();
    return folded.length === 1 ? folded : unit;
  });

function singular(word: string): string {
  if (word.length <= 3) return word;
  if (word.endsWith('ies')) return `${word.slice(0, -3)}y`;
  if (/(?:ss|tch|x)es$/.test(word)) return word.slice(0, -2);
  return /[^s]s$/.test(word) ? word.slice(0, -1) : word;
}

/** Returns the full name of a resource's short name, which may be a plural (`pvcs`). */
const fullName = (word: string): string | undefined =>
  SHORT_NAMES.get(word) ?? SHORT_NAMES.get(singular(word));

export function parseQuery(query: string): QueryWord[] {
  const folded = fold(query);
  const meaningful = (folded.replaceAll(CHINESE_FILLERS, ' ').match(WORDS) ?? []).filter(
    (word) => !FILLERS.has(word),
  );
  const all = meaningful.length > 0 ? meaningful : (folded.match(WORDS) ?? []);
  return [...new Set(all)].map((word) => ({
    text: SHORT_NAMES.has(word) ? word : singular(word),
    isChinese: !/^[a-z\d]/.test(word),
    // `po` means Pod and not "port"; the `o` of `-o wide` is not the start of a word.
    isPrefix: fullName(word) === undefined && (word.length > 1 || all.length === 1),
  }));
}

interface TextWord {
  readonly text: string;
  readonly from: number;
}

/** A text that is prepared for being searched many times. */
export class SearchText {
  readonly text: string;
  readonly #folded: string;
  readonly #words: TextWord[] = [];
  readonly #isCommand: boolean;

  /** Only in a command is `no` or `po` a short name: in a sentence it is not. */
  constructor(text: string, isCommand = false) {
    this.text = text;
    this.#folded = fold(text);
    this.#isCommand = isCommand;
    for (const { 0: word, index } of this.#folded.matchAll(/[a-z\d]+/g)) {
      this.#words.push({ text: word, from: index });
      // "ConfigMap" is found by "map", too.
      for (const part of text.slice(index, index + word.length).matchAll(/[a-z][A-Z]/g)) {
        this.#words.push({ text: word.slice(part.index + 1), from: index + part.index + 1 });
      }
    }
  }

  find(word: QueryWord): Hit | undefined {
    return word.isChinese ? this.#findChinese(word.text) : this.#findLatin(word);
  }

  #findLatin({ text: asked, isPrefix }: QueryWord): Hit | undefined {
    const full = fullName(asked);
    const meant = singular(full ?? asked);
    const ranges: Range[] = [];
    let isExact = false;
    for (const { text, from } of this.#words) {
      const name = singular((this.#isCommand ? fullName(text) : undefined) ?? text);
      const isSame = name === meant || text === asked;
      if (isSame) ranges.push([from, from + text.length]);
      else if (isPrefix && text.startsWith(asked)) ranges.push([from, from + asked.length]);
      // "no" in a sentence is a weaker match than "node".
      isExact ||= full === undefined ? isSame : name === meant;
    }
    return ranges.length > 0 ? { ranges, isExact } : undefined;
  }

  /** Chinese has no spaces: a run also matches if all its parts, of two characters or more, are there. */
  #findChinese(run: string): Hit | undefined {
    for (let length = run.length; length >= Math.min(2, run.length); length -= 1) {
      const ranges = this.#rangesOf(run.slice(0, length));
      if (ranges.length === 0 || run.length - length === 1) continue;
      if (length === run.length) return { ranges, isExact: true };
      const rest = this.#findChinese(run.slice(length));
      return rest && { ranges: [...ranges, ...rest.ranges], isExact: false };
    }
    return undefined;
  }

  #rangesOf(part: string): Range[] {
    const ranges: Range[] = [];
    let at = this.#folded.indexOf(part);
    for (; at !== -1; at = this.#folded.indexOf(part, at + part.length)) {
      ranges.push([at, at + part.length]);
    }
    return ranges;
  }
}

export interface Piece {
  readonly text: string;
  readonly isMatch: boolean;
}

/** Splits a text into the pieces that match a query and those between them. */
export function highlight(text: string, query: readonly QueryWord[], isCommand = false): Piece[] {
  if (query.length === 0) return [{ text, isMatch: false }];
  const searched = new SearchText(text, isCommand);
  const ranges = query.flatMap((word) => searched.find(word)?.ranges ?? []);
  const pieces: Piece[] = [];
  let at = 0;
  for (const [from, to] of ranges.toSorted((a, b) => a[0] - b[0] || b[1] - a[1])) {
    if (to <= at) continue;
    if (from > at) pieces.push({ text: text.slice(at, from), isMatch: false });
    pieces.push({ text: text.slice(Math.max(at, from), to), isMatch: true });
    at = to;
  }
  if (at < text.length) pieces.push({ text: text.slice(at), isMatch: false });
  return pieces;
}
