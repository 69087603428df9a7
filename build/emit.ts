/**
 * Writes the first file and the chunks of a split bundle. They are classic scripts, so the chunks see the
 * first file's top-level variables. Deferred code is reached through numbered slots, with the globals
 * that src/worker/deferred/chunk-loader.ts defines.
 */
import { returns, yields } from './blocks.ts';
import type { Movable, Reference } from './bundle.ts';
import type { Chunk } from './chunks.ts';
import type { Split, Unit } from './split.ts';
import { isFunction, type Node, type Span, spansIn, usesThis } from './syntax.ts';

export interface Scripts {
  readonly first: string;
  /** The script of each chunk. */
  readonly chunks: readonly string[];
  /** The number of slots of each chunk. */
  readonly sizes: readonly number[];
}

interface Edit extends Span {
  readonly text: string;
}

export function emit(split: Split, chunks: readonly Chunk[]): Scripts {
  const writer = new ScriptWriter(split, chunks);
  return {
    first: writer.firstFile(),
    chunks: chunks.map((chunk, index) => writer.chunkFile(chunk, index)),
    sizes: chunks.map((chunk) => writer.exportsOf(chunk).length),
  };
}

class ScriptWriter {
  private readonly split: Split;
  private readonly chunkOf = new Map<Unit, Chunk>();
  /** The top-level functions that another file mentions. */
  private readonly shared = new Set<Unit>();
  /** The functions that another file uses as a value. All such uses get the same wrapper. */
  private readonly wrapped = new Set<Unit>();
  /** For each deferred unit, its variables that other units use. */
  private readonly usedNames = new Map<Unit, string[]>();
  private readonly slots = new Map<Unit, number>();
  private readonly shortNames: ReadonlyMap<string, string>;

  constructor(split: Split, chunks: readonly Chunk[]) {
    this.split = split;
    for (const chunk of chunks) for (const unit of chunk.units) this.chunkOf.set(unit, chunk);
    for (const unit of [...split.startup, ...split.deferred]) {
      for (const reference of split.referencesIn(unit)) this.noteUse(reference, unit);
    }
    for (const unit of chunks.flatMap((chunk) => this.exportsOf(chunk))) {
      this.slots.set(unit, this.slots.size);
    }
    this.shortNames = shortNames(split);
  }

  /** Returns the units of a chunk that have a slot: first the functions, then the values. */
  exportsOf({ units }: Chunk): Unit[] {
    return [
      ...units.filter((unit) => unit.kind === 'function' && (unit.site || this.shared.has(unit))),
      ...units.filter(({ kind }) => kind === 'value'),
    ];
  }

  firstFile(): string {
    return [...this.split.startup]
      .flatMap((unit) => unit.spans.map((span) => ({ unit, span })))
      .toSorted((a, b) => a.span.start - b.span.start)
      .map(({ unit, span }) => this.rewrite(span, unit))
      .join('\n');
  }

  chunkFile(chunk: Chunk, index: number): string {
    const declarations = chunk.units
      .filter(({ kind, site }) => kind === 'function' && site === undefined)
      .map((unit) => this.textOf(unit));
    const list = (kind: Unit['kind']): string =>
      this.exportsOf(chunk)
        .filter((unit) => unit.kind === kind)
        .map((unit) => this.slotExpression(unit))
        .join(',\n');
    const define = `$define(${index},[${list('function')}],[${list('value')}])`;
    return `(()=>{${declarations.join('\n')}\n${define}})();`;
  }

  private noteUse(reference: Reference, from: Unit): void {
    const owner = this.split.ownerOf(reference);
    if (owner === from) return;
    const names = this.usedNames.get(owner) ?? [];
    if (!names.includes(reference.name)) this.usedNames.set(owner, [...names, reference.name]);
    if (this.chunkOf.get(owner) === this.chunkOf.get(from)) return;
    this.shared.add(owner);
    if (reference.use !== 'call') this.wrapped.add(owner);
  }

  /** Returns a function, or for a value a function that evaluates it. */
  private slotExpression(unit: Unit): string {
    const { site, kind } = unit;
    if (site !== undefined) {
      return 'node' in site ? this.movedFunction(site, unit) : `()=>(${this.textOf(unit)})`;
    }
    const names = this.usedNames.get(unit) ?? [];
    const result = names.length === 1 ? names.join() : `[${names.join()}]`;
    return kind === 'function' ? result : `()=>{${this.textOf(unit)}\nreturn ${result}}`;
  }

  private textOf(unit: Unit): string {
    return unit.spans.map((span) => this.rewrite(span, unit)).join('\n');
  }

  /** Returns a span of a unit with its references rewritten and stubs for its parts. */
  private rewrite(span: Span, unit: Unit): string {
    const { code } = this.split.bundle;
    const edits: Edit[] = spansIn(this.split.referencesIn(unit), span).map((reference) => {
      const key = reference.use === 'shorthand' ? `${reference.name}:` : '';
      return { ...reference, text: key + this.expressionFor(reference, unit) };
    });
    for (const part of unit.parts) {
      const { start, end } = part.site as Span;
      if (start >= span.start && end <= span.end) {
        edits.push({ start, end, text: this.stub(part, unit) });
      }
    }
    let text = '';
    let copied = span.start;
    for (const edit of edits.toSorted((a, b) => a.start - b.start)) {
      // A stub already has the references in its method's computed key.
      if (edit.start < copied) continue;
      text += code.slice(copied, edit.start) + edit.text;
      copied = edit.end;
    }
    return text + code.slice(copied, span.end);
  }

  private expressionFor(reference: Reference, from: Unit): string {
    const { name, use } = reference;
    const owner = this.split.ownerOf(reference);
    if (this.split.startup.has(owner)) return this.shortNames.get(name) as string;
    const slot = this.slots.get(owner);
    if (owner.kind === 'function') {
      const isDeclaration = reference === this.split.referencesIn(owner)[0];
      if (use !== 'call' && !isDeclaration && this.wrapped.has(owner)) return `$$(${slot})`;
      return this.chunkOf.get(owner) === this.chunkOf.get(from) ? name : `$(${slot})`;
    }
    if (owner === from) return name;
    const names = this.usedNames.get(owner) ?? [];
    return names.length === 1 ? `($(${slot}))` : `($(${slot})[${names.indexOf(name)}])`;
  }

  /** Returns the code that replaces a part. Its own variables start with `$`, so that none is hidden. */
  private stub(part: Unit, parent: Unit): string {
    const site = part.site as NonNullable<Unit['site']>;
    const target = `$(${this.slots.get(part)})`;
    if (!('node' in site)) return `get ${this.rewrite(site.key, parent)}(){return ${target}}`;
    const { node, member } = site;
    const captured = site.captured.map((name) => `${name},`).join('');
    if (!isFunction(node)) {
      const call = `${target}${usesThis(node) ? '.call(this,' : '('}${captured})`;
      const value = yields(node) ? `(yield*${call})` : call;
      if (node.type !== 'BlockStatement') return value;
      return `{${returns(node) ? 'return ' : ''}${value}}`;
    }
    if (node.type === 'ArrowFunctionExpression') {
      return usesThis(node)
        ? `(...$args)=>${target}.call(this,${captured}...$args)`
        : `(...$args)=>${target}(${captured}...$args)`;
    }
    const parameters = member['kind'] === 'set' ? '($value)' : '()';
    const call = captured === '' ? 'apply(this,arguments)' : `call(this,${captured}...arguments)`;
    const rest = `${parameters}{return ${target}.${call}}`;
    if (member === node) {
      const name = String((node['id'] as Node | null)?.['name'] ?? '');
      const isTopLevel = parent.spans.includes(node) && this.split.startup.has(parent);
      return `function ${isTopLevel ? this.shortNames.get(name) : name}${rest}`;
    }
    const accessor = /^[gs]et$/.test(String(member['kind'])) ? `${String(member['kind'])} ` : '';
    const name = this.rewrite(member['key'] as Node, { ...parent, parts: [] });
    const key = member['computed'] === true ? `[${name}]` : name;
    return `${member['static'] === true ? 'static ' : ''}${accessor}${key}${rest}`;
  }

  /** Returns a part as a function expression whose first parameters are the captured variables. */
  private movedFunction({ node, captured }: Movable, unit: Unit): string {
    if (!isFunction(node)) {
      const keyword = yields(node) ? 'function*' : usesThis(node) ? 'function' : '';
      const head = `${keyword}(${captured.join()})${keyword === '' ? '=>' : ''}`;
      const text = this.textOf(unit);
      return head + (node.type === 'BlockStatement' ? `{${text}}` : `{return(${text})}`);
    }
    const own = (node['params'] as Node[]).map((parameter) => this.rewrite(parameter, unit));
    const parameters = `(${[...captured, ...own].join()})`;
    const text = this.rewrite(node['body'] as Node, unit);
    const body = (node['body'] as Node).type === 'BlockStatement' ? text : `{return(${text})}`;
    const prefix = node['async'] === true ? 'async ' : '';
    if (node.type === 'ArrowFunctionExpression' && !usesThis(node)) {
      return `${prefix}${parameters}=>${body}`;
    }
    const id = node.type === 'FunctionExpression' ? (node['id'] as Node | null) : null;
    const star = node['generator'] === true ? '*' : '';
    return `${prefix}function${star} ${String(id?.['name'] ?? '')}${parameters}${body}`;
  }
}

/**
 * Gives the first file's variables short names, which the minifier cannot do across files. Neighbouring
 * declarations get similar names, which compresses better.
 */
function shortNames({ startup, bundle }: Split): ReadonlyMap<string, string> {
  const letters = 'etnrioaslcudfpmhgvybxwkjqzETNRIOASLCUDFPMHGVYBXWKJQZ_'.split('');
  const digits = '0123456789'.split('');
  const pairs = [...letters, ...digits].flatMap((second) => letters.map((first) => first + second));
  // With a digit at the end, a longer name is neither a keyword nor one of the browser's globals.
  const free = [...pairs, ...digits.flatMap((digit) => pairs.map((pair) => pair + digit))].filter(
    (name) => !bundle.identifiers.has(name) && !/^(do|if|in|of|as|gc)$/.test(name),
  );
  const kept = new Set([...startup].flatMap(({ names }) => names));
  const names = new Set(bundle.references.map(({ name }) => name).filter((name) => kept.has(name)));
  return new Map([...names].map((name, index) => [name, free[index] as string]));
}
