/** Reads and draws incidents, without playing them. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { incidentsToCheck } from '../../src/cli/lesson/incidents.ts';
import { hexIdFrom } from '../../src/kernel/fnv.ts';
import { valueOf } from '../../src/lesson/exam/read/read-exam.ts';
import {
  areCompatible,
  causesOf,
  drawVariants,
  readEditions,
} from '../../src/lesson/incident/editions.ts';
import { readIncident } from '../../src/lesson/incident/read-incident.ts';
import { idOfVariants } from '../../src/lesson/incident/selection.ts';
import { Problems } from '../../src/lesson/read/problems.ts';
import { setupInputs, stepSetupInputs } from '../../src/lesson/setup-inputs.ts';
import {
  incidentCodeOf,
  incidentIdOf,
  incidentLevels,
  newestIncidentEdition,
  parseIncidentCode,
  parseIncidentId,
} from '../../src/lib/incident-name.ts';

const read = readerOf('lessons');
const editions = readEditions(read, new Problems());
const newest = editions.at(-1);
const numbers = (count) => Array.from({ length: count }, (_, i) => `${i}`);
const draw = (seed, level, edition = editions.length) =>
  drawVariants(editions[edition - 1], { seed, level, edition });

// Since 1.36, kubectl describe leaves out the events of several objects, such as the ReplicaSets of two releases.
it('a hint that describes objects by label asks for their events', () => {
  const folder = 'lessons/incidents/causes';
  const looks = readdirSync(folder).flatMap(
    (name) => readFileSync(`${folder}/${name}`, 'utf8').match(/look: .* describe .* -l .*/g) ?? [],
  );
  expect(looks).not.toEqual([]);
  expect(looks.filter((look) => !look.includes('--show-events'))).toEqual([]);
});

describe('a code', () => {
  it.each([
    ['42', '42', 'incident-1-1-42'],
    [' MonDay.1 ', 'monday', 'incident-1-1-monday'],
    ['Class 3_b.2', 'class-3-b.2', 'incident-1-2-class-3-b'],
    ['４２。３', '42.3', 'incident-1-3-42'],
    ['一', '一', 'incident-1-1u-feo'],
    ['feo.1.2', 'feo.1.2', 'incident-2-1-feo'],
  ])('"%s" is %s', (typed, code, id) => {
    const name = parseIncidentCode(typed);
    expect([incidentCodeOf(name), incidentIdOf(name), parseIncidentId(id)]).toEqual([
      code,
      id,
      name,
    ]);
  });

  it.each(['', '--', 'a.4', 'a.1.0', '<b>', 'a;ls', 'a'.repeat(25)])('"%s" is invalid', (code) => {
    expect(parseIncidentCode(code)).toBeUndefined();
  });

  it.each(['incident-1-1-A', 'incident-01-1-a', 'incident-1-1u-2p', 'incident-report'])(
    'never has the id %s',
    (id) => {
      expect(parseIncidentId(id)).toBeUndefined();
    },
  );
});

describe('a seed', () => {
  it('chooses causes and places evenly', () => {
    const drawn = numbers(20_000).flatMap((seed) => draw(seed, 1));
    for (const variant of newest) {
      const places = newest.filter(({ cause }) => cause === variant.cause).length;
      const mean = drawn.length / causesOf(newest).length / places;
      const count = drawn.filter((each) => each === variant).length;
      expect(Math.abs(count - mean), idOfVariants([variant])).toBeLessThan(4 * Math.sqrt(mean));
    }
  });

  it.each([
    [2, 'shop'],
    [3, 'cluster'],
  ])('at level %i combines a cause in the shop with one in the %s', (level, layer) => {
    for (const [a, b] of numbers(500).map((seed) => draw(seed, level)))
      expect([a.layer, b.layer, areCompatible(a, b)]).toEqual(['shop', layer, true]);
  });

  it('shows in the title, and nothing else that the learner first sees differs', () => {
    const seen = numbers(10).map((seed) => {
      const { lesson, words } = valueOf(readIncident(read, `incident-1-1-${seed}`));
      expect(words.en.title).toBe(`Incident ${seed}`);
      const texts = [words.en, words.zh].map(({ about, steps }) => [
        about,
        { ...steps.repair, hints: null },
      ]);
      return JSON.stringify([
        lesson.setup,
        { ...lesson.steps[0], setup: null, earlierSetups: null, goals: null },
        texts,
      ]);
    });
    expect(new Set(seen).size).toBe(1);
  });
});

it('the surroundings vary with the seed', () => {
  const surroundings = numbers(5).map((seed) =>
    JSON.stringify(valueOf(readIncident(read, `incident-1-1-${seed}`)).surroundings),
  );
  expect(new Set(surroundings).size).toBe(5);
});

it('new incidents use the last bank edition', () => {
  expect(newestIncidentEdition).toBe(editions.length);
});

// Stored results depend on these files. Add an edition instead of updating one.
it.each(editions.map((_, i) => i + 1))(
  'bank edition %i gives the incidents that it always gave',
  async (edition) => {
    const digest = (value) => hexIdFrom(JSON.stringify(value)).slice(0, 16);
    const seeds = numbers(2_000);
    const draws = incidentLevels.flatMap((level) => [
      ...['1', 'monday', '星期一'].map(
        (seed) => `${seed}.${level} ${idOfVariants(draw(seed, level, edition))}`,
      ),
      `level ${level} ${digest(seeds.map((seed) => idOfVariants(draw(seed, level, edition))))}`,
    ]);
    const setups = editions[edition - 1].map((variant) => {
      const seed = seeds.find((each) => draw(each, 1, edition)[0] === variant);
      const { lesson } = valueOf(readIncident(read, incidentIdOf({ seed, level: 1, edition })));
      const [
        {
          earlierSetups: [setup],
          earlierGoals: [goals],
        },
      ] = lesson.steps;
      const played = [lesson.world.seed, setupInputs(lesson, 0), stepSetupInputs(setup, 0), goals];
      return `${seed} ${idOfVariants([variant])} ${digest(played)}`;
    });
    await expect(`${[...draws, ...setups].join('\n')}\n`).toMatchFileSnapshot(
      `incident-edition-${edition}.txt`,
    );
  },
);

// Once this step edition is released, stored results depend on it too.
it('step edition 2 has the setups and goals that it always had', async () => {
  const lines = causesOf(editions[0]).map((cause) => {
    const [{ setup, goals }] = valueOf(readIncident(read, `incidents/${cause}`)).lesson.steps;
    return `${cause} ${hexIdFrom(JSON.stringify([stepSetupInputs(setup, 0), goals])).slice(0, 16)}\n`;
  });
  await expect(lines.join('')).toMatchFileSnapshot('incident-step-edition-2.txt');
});

it.each([
  ['incidents/bad-relase', 'did you mean "bad-release"'],
  ['incidents/bad-release@dns', 'unknown place "dns"'],
  ['incidents/bad-release@web+wrong-selector@web', 'cannot be combined'],
  ['incident-99-1-a', 'no edition 99'],
])('%s is refused', (id, message) => {
  expect(readIncident(read, id).problems[0].cause).toContain(message);
});

it("--all checks a cause's places and pairs", () => {
  const ids = incidentsToCheck('lessons', 'incidents/overlay-blocked', true);
  expect(ids.filter((id) => !id.includes('+'))).toHaveLength(2);
  expect(ids.filter((id) => id.includes('bad-release'))).toHaveLength(1);
});

it('the examples of FORMAT.md are valid', () => {
  const [cause, list] = readFileSync('lessons/incidents/FORMAT.md', 'utf8').match(
    /(?<=```yaml\n).*?(?=```)/gs,
  );
  const files = { 'incidents/causes/scaled-to-zero.yaml': cause, 'incidents/editions.yaml': list };
  const withExamples = (path) => (path in files ? Buffer.from(files[path]) : read(path));
  expect(readIncident(withExamples, 'incidents/scaled-to-zero').problems).toEqual([]);
});
