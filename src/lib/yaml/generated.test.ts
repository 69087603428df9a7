/** Compares our YAML reader and writers with the `yaml` package on seeded random values. */
import { expect, it } from 'vitest';
import { type ToStringOptions, parse, stringify } from 'yaml';
import { SeededRandom } from '../../kernel/index.ts';
import type { Json, JsonObject } from '../json.ts';
import { readYaml } from './index.ts';
import { yamlText } from './print.ts';
import { writeSortedYaml, writeYaml } from './write.ts';

const documents = 150;

/** Strings are joined from these: indicators, white space, and words that look like other types. */
const fragments = [
  ...'web nginx:1.27 /var/log a.b/c é 中文 😀 true No y off null ~ 0 12 -3 010 0x1F 1.5 1e3 1_000'.split(
    ' ',
  ),
  ...'.inf 2025-01-02 1:30 --- ... - ? : # & * ! | > % @ ` , [ ] { } \' " \\'.split(' '),
  ...[' ', ' ', '  ', ': ', ' #', '- ', '\n', '\n', '\n\n', '\t'],
  'a sentence that is long enough to be folded when it comes twice',
];

const listOf = <T>(random: SeededRandom, most: number, item: () => T): T[] =>
  Array.from({ length: random.below(most + 1) }, item);

const randomString = (random: SeededRandom): string =>
  listOf(random, random.pick([1, 2, 6]), () => random.pick(fragments)).join('');

const randomMap = (random: SeededRandom, depth: number): JsonObject =>
  Object.fromEntries(listOf(random, 4, () => [randomString(random), randomValue(random, depth)]));

function randomValue(random: SeededRandom, depth: number): Json {
  const choice = random.below(depth === 0 ? 5 : 9);
  if (choice === 0) return random.pick([null, true, false, 0, -7, 8080, 0.25, 2 ** 40]);
  if (choice < 5) return randomString(random);
  if (choice < 7) return randomMap(random, depth - 1);
  return listOf(random, 3, () => randomValue(random, depth - 1));
}

const randomStyle = (random: SeededRandom): ToStringOptions => ({
  collectionStyle: random.pick(['any', 'any', 'flow']),
  defaultStringType: random.pick([
    'PLAIN',
    'QUOTE_SINGLE',
    'QUOTE_DOUBLE',
    'BLOCK_LITERAL',
    'BLOCK_FOLDED',
  ]),
  defaultKeyType: 'PLAIN',
  indent: random.pick([2, 4]),
  indentSeq: random.pick([true, false]),
  lineWidth: random.pick([0, 40, 80]),
});

it.each([
  ['yamlText', yamlText],
  ['writeYaml', writeYaml],
  ['writeSortedYaml', writeSortedYaml],
])('both readers read back what %s writes', (name, write: (value: JsonObject) => string) => {
  const random = new SeededRandom(1, name);
  for (let i = 0; i < documents; i++) {
    const value = randomMap(random, 2);
    const text = write(value);
    expect(parse(text), text).toEqual(value);
    expect(readYaml(text), text).toEqual(value);
  }
});

/**
 * Whether the text has YAML 1.2 syntax that go-yaml rejects, and so our reader: a tab at the start
 * of a block scalar, or an unquoted `?` or leading `:` in a flow collection. Errs towards true.
 */
const isBeyondGoYaml = (text: string): boolean =>
  /^ *\t/m.test(text) || (text.startsWith('{') && /\?|\s:/.test(text));

it('reads what the yaml package writes, in every style', () => {
  const random = new SeededRandom(1, 'reader');
  let compared = 0;
  for (let i = 0; i < 2 * documents; i++) {
    const text = stringify(randomMap(random, 2), {
      // Kubernetes reads YAML 1.1, in which `No` and `010` need quotes.
      compat: 'yaml-1.1',
      ...randomStyle(random),
    });
    if (isBeyondGoYaml(text)) continue;
    expect(readYaml(text), text).toEqual(parse(text));
    compared += 1;
  }
  expect(compared).toBeGreaterThan(1.5 * documents);
});
