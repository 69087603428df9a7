/** The grammar of the `rewrite` directive. The messages are those of CoreDNS's plugin/rewrite. */
import { CorefileError } from './corefile.ts';

/** The words read so far, by their meaning. `first` is the directive's first word as written. */
export type Fields = Record<
  'first' | 'mode' | 'type' | 'how' | 'from' | 'to' | 'item' | 'pattern' | 'replacement',
  string
>;

/** A terminal matches one word, by default any, and may store it in a field. */
interface Terminal {
  readonly field?: keyof Fields;
  readonly oneOf?: readonly string[];
  readonly ignoresCase?: true;
}

type State = 'start' | 'type' | 'question' | 'answers';

/** The words to match, then the next state or an error message in which `<field>` is filled in. */
type Production = readonly [
  words: readonly (Terminal | 'end')[],
  result: State | 'done' | { readonly error: string },
];

const mode: Terminal = { field: 'mode', oneOf: ['stop', 'continue'], ignoresCase: true };
const type = (...oneOf: string[]): Terminal => ({ field: 'type', oneOf, ignoresCase: true });
const how: Terminal = { field: 'how', ignoresCase: true };
const from: Terminal = { field: 'from' };
const to: Terminal = { field: 'to' };
const item = (...oneOf: string[]): Terminal => ({ field: 'item', oneOf });
const anyWord: Terminal = {};

/** In each state, the first production that matches applies. One always does. */
const grammar: Readonly<Record<State, readonly Production[]>> = {
  start: [
    [['end'], { error: 'no rule type specified for rewrite' }],
    [[mode, 'end'], { error: '<mode> rule must begin with a rule type' }],
    [[mode], 'type'],
    [[], 'type'],
  ],
  type: [
    [[type('name')], 'question'],
    [[type('class', 'cname', 'edns0', 'rcode', 'ttl', 'type')], 'done'],
    [[type('answer')], { error: 'response rewrites must begin with a name rule' }],
    [[], { error: 'invalid rule type "<first>"' }],
  ],
  question: [
    [[from, to, 'end'], 'done'],
    [[how, from, to, 'end'], 'done'],
    [[how, from, to, anyWord, 'end'], { error: 'invalid arguments for <how> rule' }],
    [[how, from, to, item('answer')], 'answers'],
    [
      [how, from, to],
      { error: 'exceeded the number of arguments for a non-answer rule argument for <how> rule' },
    ],
    [[], { error: 'too few arguments for a name rule' }],
  ],
  answers: [
    [['end'], 'done'],
    [[item('answer', 'auto')], 'answers'],
    [[item('name', 'value'), { field: 'pattern' }, { field: 'replacement' }], 'answers'],
    [[item('name', 'value')], { error: '<item> answer rule for <how> rule: 2 arguments required' }],
    [[{ field: 'item' }], { error: 'invalid type "<item>" for answer rule for <how> rule' }],
  ],
};

const defaults = {
  mode: 'stop',
  type: '',
  how: 'exact',
  from: '',
  to: '',
  item: '',
  pattern: '',
  replacement: '',
};

/** Reads a directive's words. Calls back for each item at once, so that the leftmost error wins. */
export function readFields(words: readonly string[], onItem: (fields: Fields) => void): Fields {
  const fields: Fields = { ...defaults, first: words[0] ?? '' };
  let state: Production[1] = 'start';
  let at = 0;
  while (typeof state === 'string') {
    if (state === 'done') return fields;
    const productions: readonly Production[] = grammar[state];
    for (const [terminals, result] of productions) {
      const found = match(terminals, words.slice(at, at + terminals.length));
      if (found === undefined) continue;
      Object.assign(fields, found);
      if (result === 'answers') onItem(fields);
      at += terminals.length;
      state = result;
      break;
    }
  }
  throw new CorefileError(state.error.replace(/<(\w+)>/g, (_, name: keyof Fields) => fields[name]));
}

/** Returns the fields that the words set, or undefined if they do not match. */
function match(terminals: Production[0], words: readonly string[]): Partial<Fields> | undefined {
  const found: Partial<Fields> = {};
  for (const [at, terminal] of terminals.entries()) {
    if (terminal === 'end') return at === words.length ? found : undefined;
    const word = terminal.ignoresCase ? words[at]?.toLowerCase() : words[at];
    if (word === undefined || terminal.oneOf?.includes(word) === false) return undefined;
    if (terminal.field !== undefined) found[terminal.field] = word;
  }
  return found;
}
