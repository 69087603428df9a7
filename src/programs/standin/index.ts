/** `standin`: Kubarium's own command, which replaces images that cannot be pulled. */
import type { Process, Program } from '../../host/index.ts';
import { findPublicImage } from '../../host/runtime/distribution/hub.ts';
import { type Published, publishedOf } from '../../host/runtime/published.ts';
import { type ImageReference, fullNameOf, parseReference } from '../../host/runtime/reference.ts';
import { type StandInOptions, standInPrefix } from '../../host/runtime/stand-ins.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { type OptionProblem, parseOptions } from '../../lib/flags/getopt.ts';
import { TabWriter, tableTabs } from '../../lib/go/tab-writer.ts';
import { failWith, reportError } from '../../shell/command.ts';
import { UsageError } from '../../shell/numbers.ts';
import {
  behaviourOptions,
  formatLiveOptions,
  formatStartOptions,
  help,
  optionSpec,
  readStandInOptions,
} from './options.ts';
import { listWaitingImages } from './waiting-images.ts';

const maxStandIns = 500;

/** Words that users type for an option. Without this table they would name an image. */
const verbs: Readonly<Record<string, string>> = {
  list: '--list',
  ls: '--list',
  remove: '--remove',
  rm: '--remove',
  delete: '--remove',
  all: '--all',
  help: '--help',
};

export const standin: Program = {
  name: 'standin',
  *main(process) {
    try {
      return yield* run(process);
    } catch (problem) {
      return reportError(process, problem);
    }
  },
};

const usageError = (message: string): UsageError =>
  new UsageError(`${message}\nTry 'standin --help' for more information.`, 2);

function describeProblem({ problem, written }: OptionProblem): string {
  if (problem === 'missing value') return `option ${written} needs a value`;
  return problem === 'extra value'
    ? `option ${written} takes no value`
    : `unknown option ${written}`;
}

function* run(process: Process): Coroutine<number> {
  const [first = '--list', ...rest] = process.args.slice(1);
  const verb = Object.hasOwn(verbs, first) ? verbs[first] : undefined;
  const words = parseOptions([verb ?? first, ...rest], optionSpec, () => []);
  if ('problem' in words) throw usageError(describeProblem(words));
  if (words.has('help')) {
    process.print(help);
    return 0;
  }
  const published = publishedOf(process.machine);
  if (published === undefined) throw new UsageError('this machine has no registries');
  const { operands, given, has } = words;
  if (has('list')) {
    if (operands.length > 0 || given.length > 1)
      throw usageError('--list takes no other arguments');
    return list(process, published);
  }
  if (has('all') === operands.length > 0) throw usageError('give either image names or --all');
  const references = operands.map(readReference);
  if (has('remove')) {
    const extra = behaviourOptions.find(has);
    if (extra !== undefined) throw usageError(`--remove cannot be used with --${extra}`);
    const all = published.list(standInPrefix).map(([name]) => name);
    return remove(process, published, has('all') ? all : references.map(fullNameOf));
  }
  const options = readStandInOptions(words);
  if (!has('all')) return create(process, published, references, options);
  const missing = missingImages(process, published, yield* listWaitingImages(process));
  if (missing.length === 0) process.print('No Pod is waiting for an image that has no stand-in.\n');
  return create(process, published, missing, options);
}

function readReference(name: string): ImageReference {
  // A name that is pasted from a manifest or an event may keep its quotes, or a line end.
  const reference = parseReference(name.trim().replace(/^(["'“])(.*)["'”]$/, '$2'));
  if (typeof reference !== 'string') return reference;
  throw new UsageError(`${JSON.stringify(name)} is not an image name: ${reference}`);
}

/** Returns the images for `--all`: those without a stand-in that have failed, or that will fail. */
function missingImages(
  { machine }: Process,
  published: Published,
  waiting: ReadonlyMap<string, boolean>,
): readonly ImageReference[] {
  return [...waiting].flatMap(([image, hasFailed]) => {
    const reference = parseReference(image);
    if (typeof reference === 'string') return [];
    if (published.get(standInPrefix + fullNameOf(reference)) !== undefined) return [];
    const found = findPublicImage(
      { machine, registry: published.registry },
      reference.repository,
      reference,
    );
    return hasFailed || typeof found === 'string' ? reference : [];
  });
}

function list(process: Process, published: Published): number {
  const entries = published.list(standInPrefix) as readonly (readonly [string, StandInOptions])[];
  if (entries.length === 0) {
    process.printError("No stand-ins. 'standin --help' shows how to create one.\n");
    return 0;
  }
  const table = new TabWriter(tableTabs);
  table.write('IMAGE\tOPTIONS\n');
  for (const [name, options] of entries) {
    const text = [...formatLiveOptions(options), ...formatStartOptions(options)].join(' ');
    table.write(`${name}\t${text || '<none>'}\n`);
  }
  process.print(table.flush());
  return 0;
}

function remove(process: Process, published: Published, names: readonly string[]): number {
  let status = 0;
  let count = 0;
  for (const name of new Set(names)) {
    if (published.get(standInPrefix + name) === undefined) {
      status = failWith(process, `there is no stand-in for ${name}`);
      continue;
    }
    published.publish(standInPrefix + name, undefined);
    process.print(`stand-in for ${name} removed\n`);
    count += 1;
  }
  if (count > 0) process.print('Running containers keep running. New ones need the real image.\n');
  else if (status === 0) process.print('No stand-ins to remove.\n');
  return status;
}

/** Creates stand-ins or replaces their options, and says when each change takes effect. */
function create(
  process: Process,
  published: Published,
  references: readonly ImageReference[],
  given: StandInOptions,
): number {
  let status = 0;
  const notes = new Set<string>();
  for (const [name, reference] of new Map(references.map((one) => [fullNameOf(one), one]))) {
    const before = published.get(standInPrefix + name) as StandInOptions | undefined;
    const found = findPublicImage(
      { machine: process.machine, registry: published.registry },
      reference.repository,
      reference,
    );
    const options = before?.replacesImage === true ? { ...given, replacesImage: true } : given;
    if (typeof found !== 'string' && options.replacesImage !== true) {
      const advice = 'To use one in Pods anyway, add --replace.';
      status = failWith(process, `the registry has ${name}, so it gets no stand-in. ${advice}`);
    } else if (before === undefined && published.list(standInPrefix).length >= maxStandIns) {
      return failWith(process, `Kubarium keeps at most ${maxStandIns} stand-ins`);
    } else {
      const effects = effectsOf(before, options);
      if (effects.length > 0) published.publish(standInPrefix + name, options);
      const verb = before === undefined ? 'created' : effects.length > 0 ? 'changed' : 'unchanged';
      const isTypo = before === undefined && (found === 'denied' || found === 'not-found');
      const warning = isTypo ? ' (the registry has no such image: check the name)' : '';
      process.print(`stand-in for ${name} ${verb}${warning}\n`);
      for (const effect of effects) notes.add(effect);
    }
  }
  for (const note of notes) process.print(`${note}\n`);
  return status;
}

/** Returns a sentence for each way in which new options take effect. */
function effectsOf(before: StandInOptions | undefined, options: StandInOptions): readonly string[] {
  if (before === undefined && options.replacesImage === true)
    return ['Containers get the stand-in when they next start.'];
  if (before === undefined) return ['Pods that are waiting for a stand-in start in a moment.'];
  const differs = (format: (options: StandInOptions) => readonly string[]) =>
    format(before).join() !== format(options).join();
  const effects: string[] = [];
  if (differs(formatLiveOptions))
    effects.push(
      'Running containers change now. Those in CrashLoopBackOff wait for their restart.',
    );
  if (differs(formatStartOptions))
    effects.push('--start-delay, --port and --replace take effect when a container next starts.');
  return effects;
}
