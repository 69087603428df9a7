/** Reads the causes and places of each edition of the bank, and draws an incident from them. */
import type { IncidentName } from '../../lib/incident-name.ts';
import { drawNumber } from '../exam/shuffle.ts';
import type { Problems } from '../read/problems.ts';
import { openText, type ReadFile } from '../read/text.ts';
import { parseYamlFile } from '../read/yaml-part.ts';

export const editionsFile = 'incidents/editions.yaml';
const layers = ['shop', 'cluster'] as const;

/** A cause at one of its places. */
export interface Variant {
  readonly cause: string;
  readonly place: string;
  readonly layer: (typeof layers)[number];
  /** The parts that it breaks or relies on, including its place. */
  readonly touches: readonly string[];
}

/** All variants, in the order in which two of them strike. */
export type BankEdition = readonly Variant[];

export function readEditions(read: ReadFile, problems: Problems): BankEdition[] {
  const text = openText(read, editionsFile, problems) ?? '[]';
  return parseYamlFile(editionsFile, text, problems)
    .items()
    .map((edition) => {
      const fields = edition.fields(layers);
      return layers.flatMap((layer) =>
        fields[layer].entries().flatMap(([cause, part]) => {
          const { places, touches } = part.fields(['places'], ['touches']);
          const others = touches?.items().map((each) => each.id()) ?? [];
          const ids = places.items().map((each) => each.id());
          if (ids.length === 0) places.report('a cause needs at least one place');
          return ids.map((place) => ({ cause, place, layer, touches: [place, ...others] }));
        }),
      );
    });
}

export const causesOf = (variants: readonly Variant[]): string[] => [
  ...new Set(variants.map(({ cause }) => cause)),
];

/** Whether an incident may combine two variants. */
export const areCompatible = (a: Variant, b: Variant): boolean =>
  a.cause !== b.cause &&
  (a.layer === 'shop' || b.layer === 'shop') &&
  !a.touches.some((each) => b.touches.includes(each));

/** Returns an incident's variants; none if the edition has too few. Stored results depend on every draw. */
export function drawVariants(edition: BankEdition, { seed, level }: IncidentName): Variant[] {
  const pick = <Item>(items: readonly Item[], purpose: string): Item | undefined =>
    items[drawNumber(level, `${seed}/${purpose}`) % items.length];
  // The cause is drawn first, so that one with many places is not more likely.
  const draw = (variants: readonly Variant[], turn: string): Variant | undefined => {
    const cause = pick(causesOf(variants), `${turn}/cause`);
    return pick(
      variants.filter((each) => each.cause === cause),
      `${turn}/place`,
    );
  };
  const inLayer = (layer: Variant['layer']): Variant[] =>
    edition.filter((each) => each.layer === layer);
  const first = draw(level === 1 ? edition : inLayer(level === 2 ? 'shop' : 'cluster'), 'first');
  if (first === undefined) return [];
  if (level === 1) return [first];
  const second = draw(
    inLayer('shop').filter((each) => areCompatible(first, each)),
    'second',
  );
  return second === undefined ? [] : edition.filter((each) => each === first || each === second);
}
