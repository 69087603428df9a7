/** Creates stand-ins without a terminal, for the page's button and for `run --stand-ins`. */
import type { Machine } from '../../host/index.ts';
import { showNote } from '../../host/notes/not-simulated.ts';
import { publishedOf } from '../../host/runtime/published.ts';
import { parseReference } from '../../host/runtime/reference.ts';
import {
  allTagsOf,
  anyBuild,
  anyImage,
  maxStandIns,
  standInNamed,
  type StandInOptions,
  standInPrefix,
} from '../../host/runtime/stand-ins.ts';
import { describeInput, type Input } from './input.ts';

export function addStandIns(machine: Machine, input: Input & { readonly type: 'stand-ins' }): void {
  const published = publishedOf(machine);
  if (published === undefined) return;
  const names = input.images
    ?.map(parseReference)
    .flatMap((reference) => (typeof reference === 'string' ? [] : allTagsOf(reference))) ?? [
    input.isForBuilds ? anyBuild : anyImage,
  ];
  const added = new Set(names.filter((name) => standInNamed(machine, name) === undefined));
  if (published.list(standInPrefix).length + added.size > maxStandIns)
    return showNote(machine, 'tooManyStandIns', { count: String(maxStandIns) });
  for (const name of added) published.publish(standInPrefix + name, {} satisfies StandInOptions);
  const command = describeInput(input);
  machine.site.trace({ type: 'stand-ins', what: command });
  if (input.images !== undefined) showNote(machine, 'addedStandIns', { command });
  else if (input.isForBuilds) showNote(machine, 'addedStandInBuilds');
}
