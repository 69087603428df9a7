/** The class `Headers` of the Fetch standard. */
import { httpToken } from './outgoing-message.ts';

export type HeadersInit = Iterable<readonly [string, unknown]> | Readonly<Record<string, unknown>>;

const inspectCustom = Symbol.for('nodejs.util.inspect.custom');
type Inspect = (value: unknown, options: object) => string;

function normalName(name: unknown): string {
  const text = String(name);
  if (!httpToken.test(text))
    throw new TypeError(`Headers.append: "${text}" is an invalid header name.`);
  return text.toLowerCase();
}

function normalValue(value: unknown): string {
  const text = String(value).trim();
  if (text.includes('\n') || text.includes('\r') || text.includes('\0'))
    throw new TypeError(`Headers.append: "${text}" is an invalid header value.`);
  return text;
}

export class Headers {
  readonly #values = new Map<string, string[]>();

  constructor(init: HeadersInit = []) {
    for (const [name, value] of Symbol.iterator in init ? init : Object.entries(init))
      this.append(name, value);
  }

  append(name: string, value: unknown): void {
    const key = normalName(name);
    this.#values.set(key, [...(this.#values.get(key) ?? []), normalValue(value)]);
  }

  set(name: string, value: unknown): void {
    this.#values.set(normalName(name), [normalValue(value)]);
  }

  get(name: string): string | null {
    return this.#values.get(name.toLowerCase())?.join(', ') ?? null;
  }

  has(name: string): boolean {
    return this.#values.has(name.toLowerCase());
  }

  delete(name: string): void {
    this.#values.delete(name.toLowerCase());
  }

  getSetCookie(): string[] {
    return [...(this.#values.get('set-cookie') ?? [])];
  }

  *entries(): Generator<[string, string]> {
    for (const name of [...this.#values.keys()].sort()) {
      if (name === 'set-cookie') for (const cookie of this.getSetCookie()) yield [name, cookie];
      else yield [name, this.get(name) ?? ''];
    }
  }

  *keys(): Generator<string> {
    for (const [name] of this) yield name;
  }

  *values(): Generator<string> {
    for (const [, value] of this) yield value;
  }

  forEach(visit: (value: string, name: string, headers: this) => void, self?: unknown): void {
    for (const [name, value] of this) visit.call(self, value, name, this);
  }

  [Symbol.iterator](): Generator<[string, string]> {
    return this.entries();
  }

  [inspectCustom](_depth: number, options: object, inspect: Inspect): string {
    const pairs = Array.from(this.#values.keys(), (name) => [name, this.get(name)]);
    return `Headers ${inspect(Object.fromEntries(pairs), options)}`;
  }
}
