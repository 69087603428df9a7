/** Random ids and names. Users type them again, so a session records them. */
import type { Site } from '../../../kernel/index.ts';

/** Returns 64 random hexadecimal digits. */
export function newId(site: Site, kind: string): string {
  const random = site.randomFor('id', kind);
  const words = Array.from({ length: 8 }, () => random.next().toString(16).padStart(8, '0'));
  return site.choices.choose(`id ${kind} on ${site.name}`, words.join(''));
}

/** Returns the first 12 digits of an id, as tables show it. */
export const shortId = (id: string): string => id.replace(/^sha256:/, '').slice(0, 12);

/** The names that containers and volumes may have. */
export const validName = /^[a-zA-Z0-9][a-zA-Z0-9_.-]+$/;

const adjectives =
  'admiring bold brave busy clever cool eager elegant festive focused friendly gifted happy jolly ' +
  'keen kind lucid modest nifty peaceful quirky relaxed serene sharp upbeat vibrant wizardly zen';
const surnames =
  'babbage bohr curie darwin dijkstra einstein euler faraday franklin galileo gauss hamilton hopper ' +
  'hypatia kepler knuth lamport liskov lovelace meitner newton noether ritchie shannon turing wu';

/** Returns an unused container name such as `brave_hopper`. */
export function newName(site: Site, isFree: (name: string) => boolean): string {
  const pick = (list: string) => {
    const words = list.split(' ');
    return words[site.randomFor('name', 'container').below(words.length)];
  };
  const base = `${pick(adjectives)}_${pick(surnames)}`;
  let name = base;
  for (let number = 1; !isFree(name); number++) name = `${base}${number}`;
  return site.choices.choose(`name of a container on ${site.name}`, name, isFree);
}
