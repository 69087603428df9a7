/** The ids that select causes: an incident's own, or an author's `incidents/CAUSE@PLACE+CAUSE@PLACE`. */
import { parseIncidentId } from '../../lib/incident-name.ts';
import { suggestName } from '../read/problems.ts';
import {
  areCompatible,
  causesOf,
  drawVariants,
  type BankEdition,
  type Variant,
} from './editions.ts';

const prefix = 'incidents/';

export const isIncident = (id: string): boolean =>
  id.startsWith(prefix) || parseIncidentId(id) !== undefined;

export const idOfVariants = (variants: readonly Variant[]): string =>
  prefix + variants.map(({ cause, place }) => `${cause}@${place}`).join('+');

/** Returns the variants that an id selects, or an error message. */
export function selectVariants(editions: readonly BankEdition[], id: string): Variant[] | string {
  const name = parseIncidentId(id);
  if (name === undefined) return namedVariants(editions.at(-1) ?? [], id);
  const edition = editions[name.edition - 1];
  if (edition === undefined) return `this release has no edition ${name.edition} of the incidents`;
  const drawn = drawVariants(edition, name);
  return drawn.length > 0 ? drawn : `there are too few causes for level ${name.level}`;
}

function namedVariants(edition: BankEdition, id: string): Variant[] | string {
  const found: Variant[] = [];
  for (const item of id.slice(prefix.length).split('+')) {
    const [cause = '', place] = item.split('@');
    const all = edition.filter((each) => each.cause === cause);
    if (all.length === 0) return unknownName('cause', cause, causesOf(edition));
    const places = all.map((each) => each.place);
    if (place !== undefined && !places.includes(place)) return unknownName('place', place, places);
    const variant = all.find(
      (each) =>
        each.place === (place ?? each.place) && found.every((other) => areCompatible(each, other)),
    );
    if (variant === undefined) return `${item} cannot be combined with ${idOfVariants(found)}`;
    found.push(variant);
  }
  return edition.filter((each) => found.includes(each));
}

const unknownName = (what: string, name: string, known: readonly string[]): string =>
  `unknown ${what} "${name}"${suggestName(name, known) || `; available: ${known.join(', ')}`}`;

/** Returns each cause at one place. With `isComplete`, returns every place, and every pair of causes once. */
export function variantsToCheck(edition: BankEdition, isComplete: boolean): Variant[][] {
  const groups = causesOf(edition).map((cause) => edition.filter((each) => each.cause === cause));
  if (!isComplete) return groups.map((group, i) => inTurn(group, i));
  const pairs = groups.flatMap((first, i) =>
    groups.slice(i + 1).flatMap((second, j) =>
      inTurn(
        first.flatMap((a) => second.filter((b) => areCompatible(a, b)).map((b) => [a, b])),
        i + j,
      ),
    ),
  );
  return [...edition.map((variant) => [variant]), ...pairs];
}

/** Returns at most one item, and another one for the next turn. */
const inTurn = <Item>(items: readonly Item[], turn: number): Item[] =>
  items.filter((_, i) => i === turn % items.length);
