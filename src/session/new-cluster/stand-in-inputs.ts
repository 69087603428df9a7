import type { Machine } from '../../host/index.ts';
import { publishedOf } from '../../host/runtime/published.ts';
import {
  anyBuild,
  anyImage,
  descriptionPrefix,
  type StandInOptions,
  standInPrefix,
} from '../../host/runtime/stand-ins.ts';
import { writeYaml } from '../../lib/yaml/write.ts';
import { formatLiveOptions, formatStartOptions } from '../../programs/standin/options.ts';
import type { Input } from '../../world/inputs/input.ts';
import { restoringRun } from '../migration/restore-inputs.ts';

/** Returns the inputs that give another world the user's stand-ins and image descriptions. */
export function standInInputs([machine]: Iterable<Machine>): Input[] {
  const published = machine && publishedOf(machine);
  if (published === undefined) return [];
  const stdin = published
    .list(descriptionPrefix)
    .map(([, description]) => writeYaml(description as object))
    .join('---\n');
  const standIns = published.list(standInPrefix) as readonly (readonly [string, StandInOptions])[];
  const lines = standIns
    // A downloaded controller gets its stand-in by itself again.
    .filter(([, { downloads }]) => downloads === undefined)
    .map(([name, options]) =>
      [
        'standin',
        name === anyImage ? '--auto' : name === anyBuild ? '--builds' : `'${name}'`,
        ...formatLiveOptions(options),
        ...formatStartOptions(options),
      ].join(' '),
    );
  if (stdin !== '') lines.unshift('standin -f -');
  return lines.length === 0
    ? []
    : [{ type: 'script', run: restoringRun, script: lines.join('\n'), stdin }];
}
