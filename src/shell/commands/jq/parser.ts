/** The jq parser. Follows the jq 1.6 manual, without `label`, `?//` and modules. */
import { checkDepth } from '../../../lib/depth.ts';
import { Nesting } from '../../../kernel/limits.ts';
import type { Definition, Filter, Pattern } from './filter.ts';
import { type Token, tokenize, FilterError } from './tokens.ts';

const identity: Filter = { type: 'identity' };
/** Binary operators by precedence, lowest first, with their associativity. */
const levels: readonly (readonly [readonly string[], 'left' | 'right' | 'none'])[] = [
  [['//'], 'right'],
  [['=', '|=', '+=', '-=', '*=', '/=', '%=', '//='], 'none'],
  [['or'], 'left'],
  [['and'], 'left'],
  [['==', '!=', '<', '<=', '>', '>='], 'none'],
  [['+', '-'], 'left'],
  [['*', '/', '%'], 'left'],
];

class Parser {
  private at = 0;
  private readonly tokens: readonly Token[];
  private readonly nesting: Nesting;

  constructor(text: string, nesting = new Nesting()) {
    this.nesting = nesting;
    this.tokens = tokenize(text);
  }

  get isAtEnd(): boolean {
    return this.at >= this.tokens.length;
  }

  private get token(): Token | undefined {
    return this.tokens[this.at];
  }

  fail(): FilterError {
    const what = this.token === undefined ? '$end' : `'${this.token.text}'`;
    return new FilterError(`syntax error, unexpected ${what} (Unix shell quoting issues?)`);
  }

  private is(...texts: readonly string[]): boolean {
    const { token } = this;
    return token !== undefined && token.type !== 'string' && texts.includes(token.text);
  }

  private take(text: string): boolean {
    if (!this.is(text)) return false;
    this.at += 1;
    return true;
  }

  private expect(text: string): void {
    if (!this.take(text)) throw this.fail();
  }

  private word(type: Token['type']): string {
    const { token } = this;
    if (token?.type !== type) throw this.fail();
    this.at += 1;
    return token.text;
  }

  pipe(): Filter {
    return this.nesting.within(() => this.pipeline());
  }

  private pipeline(): Filter {
    if (this.is('def')) {
      const definition = this.definition();
      return { type: 'def', definition, body: this.pipe() };
    }
    const left = this.comma();
    if (this.take('as')) {
      const pattern = this.pattern();
      this.expect('|');
      return { type: 'as', of: left, pattern, body: this.pipe() };
    }
    return this.take('|') ? { type: 'binary', operator: '|', left, right: this.pipe() } : left;
  }

  private definition(): Definition {
    this.expect('def');
    const name = this.word('word');
    const params: string[] = [];
    if (this.take('(')) {
      do
        params.push(
          this.token?.type === 'variable' ? `$${this.word('variable')}` : this.word('word'),
        );
      while (this.take(';'));
      this.expect(')');
    }
    this.expect(':');
    const body = this.pipe();
    this.expect(';');
    return { name, params, body };
  }

  private comma(): Filter {
    const all = [this.operation(0)];
    while (this.take(',')) all.push(this.operation(0));
    return inSequence(all);
  }

  private operation(level: number): Filter {
    const [operators, side] = levels[level] ?? [];
    if (operators === undefined) return this.postfix();
    let left = this.operation(level + 1);
    while (this.is(...operators)) {
      const operator = this.token?.text ?? '';
      this.at += 1;
      const right =
        side === 'right'
          ? this.nesting.within(() => this.operation(level))
          : this.operation(level + 1);
      left = { type: 'binary', operator, left, right };
      if (side !== 'left') break;
    }
    return left;
  }

  private postfix(): Filter {
    let of = this.term();
    for (;;) {
      if (this.take('?')) of = { type: 'try', of };
      else if (this.token?.type === 'field') {
        of = { type: 'index', of, key: { type: 'literal', value: this.word('field') } };
      } else if (this.is('.') && this.tokens[this.at + 1]?.type === 'string') {
        this.at += 1;
        of = { type: 'index', of, key: this.term() };
      } else if (this.is('.') && this.tokens[this.at + 1]?.text === '[') this.at += 1;
      else if (this.take('[')) of = this.bracket(of);
      else if (this.is('as') && of.type !== 'identity') return this.bound(of);
      else return of;
    }
  }

  /** `term as $x | …` binds tighter than a comma before it. */
  private bound(of: Filter): Filter {
    this.expect('as');
    const pattern = this.pattern();
    this.expect('|');
    return { type: 'as', of, pattern, body: this.pipe() };
  }

  private bracket(of: Filter): Filter {
    if (this.take(']')) return { type: 'each', of };
    if (this.take(':')) {
      const to = this.pipe();
      this.expect(']');
      return { type: 'slice', of, to };
    }
    const key = this.pipe();
    if (!this.take(':')) {
      this.expect(']');
      return { type: 'index', of, key };
    }
    const to = this.is(']') ? undefined : this.pipe();
    this.expect(']');
    return { type: 'slice', of, from: key, ...(to === undefined ? {} : { to }) };
  }

  private term(): Filter {
    const { token } = this;
    if (token === undefined) throw this.fail();
    this.at += 1;
    switch (token.type) {
      case 'number':
        return { type: 'literal', value: Number(token.text) };
      case 'string':
        return this.text('text', token);
      case 'variable':
        return { type: 'variable', name: token.text };
      case 'format':
        return this.token?.type === 'string'
          ? this.text(token.text, this.tokens[this.at++] as Token)
          : { type: 'format', name: token.text };
      case 'field':
        return { type: 'index', of: identity, key: { type: 'literal', value: token.text } };
      case 'word':
        return this.named(token.text);
      default:
        return this.punctuated(token.text);
    }
  }

  private text(format: string, { parts = [] }: Token): Filter {
    const inner = parts.map((part) =>
      typeof part === 'string' ? part : parseFilter(part.filter, this.nesting),
    );
    return { type: 'text', format, parts: inner };
  }

  private punctuated(text: string): Filter {
    if (text === '..') return { type: 'call', name: 'recurse', args: [] };
    if (text === '-') return { type: 'minus', of: this.nesting.within(() => this.postfix()) };
    if (text === '.') {
      if (this.token?.type === 'string') return { type: 'index', of: identity, key: this.term() };
      return identity;
    }
    if (text === '(') {
      const inner = this.pipe();
      this.expect(')');
      return inner;
    }
    if (text === '[') {
      if (this.take(']')) return { type: 'array' };
      const of = this.pipe();
      this.expect(']');
      return { type: 'array', of };
    }
    if (text === '{') return this.nesting.within(() => this.object());
    this.at -= 1;
    throw this.fail();
  }

  private object(): Filter {
    const entries: (readonly [Filter, Filter])[] = [];
    while (!this.take('}')) {
      entries.push(this.entry());
      if (!this.is('}')) this.expect(',');
    }
    return { type: 'object', entries };
  }

  private entry(): readonly [Filter, Filter] {
    const { token } = this;
    if (token?.type === 'variable') {
      this.at += 1;
      return [
        { type: 'literal', value: token.text },
        { type: 'variable', name: token.text },
      ];
    }
    const key: Filter =
      token?.type === 'word' ? { type: 'literal', value: this.word('word') } : this.term();
    if (this.take(':')) return [key, this.value()];
    return [key, { type: 'index', of: identity, key }];
  }

  /** Parses an object's value, which may contain pipes but not commas. */
  private value(): Filter {
    const left = this.operation(0);
    return this.take('|')
      ? { type: 'binary', operator: '|', left, right: this.nesting.within(() => this.value()) }
      : left;
  }

  private named(name: string): Filter {
    switch (name) {
      case 'if':
        return this.condition();
      case 'try': {
        const of = this.nesting.within(() => this.postfix());
        return this.take('catch')
          ? { type: 'try', of, otherwise: this.nesting.within(() => this.postfix()) }
          : { type: 'try', of };
      }
      case 'reduce':
      case 'foreach':
        return this.nesting.within(() => this.loop(name));
      case 'def':
        this.at -= 1;
        return this.pipe();
      case 'null':
      case 'true':
      case 'false':
        return { type: 'literal', value: name === 'null' ? null : name === 'true' };
      default: {
        const args: Filter[] = [];
        if (this.take('(')) {
          do args.push(this.pipe());
          while (this.take(';'));
          this.expect(')');
        }
        return { type: 'call', name, args };
      }
    }
  }

  private condition(): Filter {
    const condition = this.pipe();
    this.expect('then');
    const yes = this.pipe();
    if (this.take('elif'))
      return { type: 'if', condition, yes, no: this.nesting.within(() => this.condition()) };
    const no = this.take('else') ? this.pipe() : identity;
    this.expect('end');
    return { type: 'if', condition, yes, no };
  }

  private loop(type: 'reduce' | 'foreach'): Filter {
    const of = this.source();
    this.expect('as');
    const pattern = this.pattern();
    this.expect('(');
    const start = this.pipe();
    this.expect(';');
    const update = this.pipe();
    const extract = this.take(';') ? this.pipe() : identity;
    this.expect(')');
    return { type, of, pattern, start, update, extract };
  }

  /** Parses the term before `as` in `reduce` and `foreach`. */
  private source(): Filter {
    let of = this.term();
    for (;;) {
      if (this.take('?')) of = { type: 'try', of };
      else if (this.token?.type === 'field') {
        of = { type: 'index', of, key: { type: 'literal', value: this.word('field') } };
      } else if (this.take('[')) of = this.bracket(of);
      else return of;
    }
  }

  private pattern(): Pattern {
    if (this.take('[')) {
      const items: Pattern[] = [];
      do items.push(this.nesting.within(() => this.pattern()));
      while (this.take(','));
      this.expect(']');
      return { items };
    }
    if (!this.take('{')) return { name: this.word('variable') };
    const fields: (readonly [Filter, Pattern])[] = [];
    do {
      if (this.token?.type === 'variable') {
        const name = this.word('variable');
        fields.push([{ type: 'literal', value: name }, { name }]);
      } else {
        const key: Filter =
          this.token?.type === 'word' ? { type: 'literal', value: this.word('word') } : this.term();
        this.expect(':');
        fields.push([key, this.nesting.within(() => this.pattern())]);
      }
    } while (this.take(','));
    this.expect('}');
    return { fields };
  }
}

/** Joins filters with commas as a balanced tree, so that a long list is not deep. */
function inSequence(all: readonly Filter[]): Filter {
  if (all.length === 1) return all[0] as Filter;
  const half = all.length >> 1;
  const [left, right] = [inSequence(all.slice(0, half)), inSequence(all.slice(half))];
  return { type: 'binary', operator: ',', left, right };
}

/** Parses a filter. Throws a FilterError. */
export function parseFilter(text: string, nesting?: Nesting): Filter {
  const parser = new Parser(text, nesting);
  if (parser.isAtEnd) return identity;
  const filter = parser.pipe();
  if (!parser.isAtEnd) throw parser.fail();
  return checkDepth(filter);
}
