/** Gives the URL classes of core-js the errors and the printed form that they have in Node. */
import CoreUrl from 'core-js-pure/stable/url/index.js';
import URLSearchParams from 'core-js-pure/stable/url-search-params/index.js';
import { inspect } from 'node-inspect-extracted';

const custom = Symbol.for('nodejs.util.inspect.custom');
const parts =
  'href origin protocol username password host hostname port pathname search searchParams hash';

export class URL extends CoreUrl {
  constructor(input: string, base?: string) {
    try {
      super(input, base);
    } catch {
      throw Object.assign(new TypeError('Invalid URL'), { code: 'ERR_INVALID_URL', input });
    }
  }

  static override parse(input: string, base?: string): URL | null {
    return CoreUrl.canParse(input, base) ? new URL(input, base) : null;
  }

  [custom](): string {
    const entries = parts.split(' ').map((name) => [name, Reflect.get(this, name)]);
    return `URL ${inspect(Object.fromEntries(entries))}`;
  }
}

Reflect.set(URLSearchParams.prototype, custom, function (this: Iterable<string[]>): string {
  const pairs = [...this].map(([name, value]) => `${inspect(name)} => ${inspect(value)}`);
  return pairs.length === 0 ? 'URLSearchParams {}' : `URLSearchParams { ${pairs.join(', ')} }`;
});

export { URLSearchParams };
