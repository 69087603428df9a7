/** `standin`: Kubarium's own command, which replaces images that cannot be pulled. */
import type { Process, Program } from '../../host/index.ts';
import { classifyImage } from '../../host/runtime/classify-image.ts';
import { findPublicImage } from '../../host/runtime/distribution/hub.ts';
import { type Published, publishedOf } from '../../host/runtime/published.ts';
import {
  type ImageReference,
  familiarName,
  fullNameOf,
  parseReference,
} from '../../host/runtime/reference.ts';
import {
  type StandInOptions,
  allTagsOf,
  anyBuild,
  anyImage,
  describedOptionsPrefix,
  describesImage,
  descriptionPrefix,
  maxStandIns,
  standInNamed,
  standInOptionsOf,
  standInPrefix,
} from '../../host/runtime/stand-ins.ts';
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
import { addDescriptions, publishDescription, showDescriptions } from './descriptions.ts';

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

/** A stand-in's name, and the image that was given for it. `--auto` has none. */
interface Target {
  readonly name: string;
  readonly reference?: ImageReference;
}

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
  if (has('file')) {
    if (given.length > words.values('file').length)
      throw usageError('--file takes no other options');
    return yield* addDescriptions(process, published, [...words.values('file'), ...operands]);
  }
  if (has('show')) {
    if (given.length > 1) throw usageError('--show takes no other options');
    return showDescriptions(
      process,
      published,
      operands.flatMap((one) => readTarget(one, false).reference ?? []),
    );
  }
  if (has('builds')) {
    if (operands.length > 0 || given.length > (has('remove') ? 2 : 1))
      throw usageError('--builds takes no other arguments, except --remove');
    return allowBuilds(process, published, !has('remove'));
  }
  if (has('auto') && (has('all') || has('all-tags') || operands.length > 0))
    throw usageError('--auto cannot be used with image names, --all or --all-tags');
  if (!has('auto') && has('all') === operands.length > 0)
    throw usageError('give either image names or --all');
  const isAllTags = has('all-tags');
  const targets = has('auto')
    ? [{ name: anyImage }]
    : operands.map((operand) => readTarget(operand, isAllTags));
  if (has('remove')) {
    const extra = behaviourOptions.find(has);
    if (extra !== undefined) throw usageError(`--remove cannot be used with --${extra}`);
    if (!has('all')) return remove(process, published, targets);
    const all = [standInPrefix, descriptionPrefix]
      .flatMap((prefix) => published.list(prefix))
      .map(([name]) => ({ name }));
    return remove(
      process,
      published,
      all.filter(({ name }) => !isAllTags || name.endsWith(':*')),
    );
  }
  const options = readStandInOptions(words);
  if (has('replace') && (isAllTags || targets.some(isWildcard)))
    throw usageError('--replace cannot be used with --all-tags or --auto');
  if (!has('all')) return create(process, published, targets, options);
  const missing = missingImages(process, published, yield* listWaitingImages(process));
  if (missing.length === 0) process.print('No Pod is waiting for an image that has no stand-in.\n');
  return create(
    process,
    published,
    missing.map((one) => targetOf(one, isAllTags)),
    options,
  );
}

function allowBuilds(process: Process, published: Published, isAllowed: boolean): number {
  published.publish(standInPrefix + anyBuild, isAllowed ? {} : undefined);
  process.print(
    isAllowed
      ? 'Builds now skip what Kubarium cannot do, and make stand-ins. Run your build again.\n'
      : '--builds is off. The images that you have built stay.\n',
  );
  return 0;
}

const targetOf = (reference: ImageReference, isAllTags: boolean): Target => ({
  name: isAllTags ? allTagsOf(reference) : fullNameOf(reference),
  reference,
});

const isWildcard = ({ name }: Target): boolean => name.endsWith('*');

const distinct = (targets: readonly Target[]): Iterable<Target> =>
  new Map(targets.map((target) => [target.name, target])).values();

const displayName = (name: string): string =>
  name === anyImage
    ? 'every missing image (--auto)'
    : name === anyBuild
      ? 'every build that needs one (--builds)'
      : name;

/** Reads an image's name, or `REPOSITORY:*` as `--list` prints it. */
function readTarget(operand: string, isAllTags: boolean): Target {
  // A name that is pasted from a manifest or an event may keep its quotes, or a line end.
  const name = operand.trim().replace(/^(["'“])(.*)["'”]$/, '$2');
  if (/^[^:]*\.ya?ml$/i.test(name))
    throw usageError(`for a file of descriptions, run: standin -f ${name}`);
  const reference = parseReference(name.replace(/:\*$/, ''));
  if (typeof reference !== 'string') return targetOf(reference, isAllTags || name.endsWith(':*'));
  throw new UsageError(`${JSON.stringify(operand)} is not an image name: ${reference}`);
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
    if (!hasFailed && standInOptionsOf(machine, image) !== undefined) return [];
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
  const described = published.list(descriptionPrefix);
  if (entries.length + described.length === 0) {
    process.printError("No stand-ins. 'standin --help' shows how to create one.\n");
    return 0;
  }
  const table = new TabWriter(tableTabs);
  table.write('IMAGE\tOPTIONS\n');
  for (const [name, options] of entries) {
    const text = [...formatLiveOptions(options), ...formatStartOptions(options)].join(' ');
    table.write(`${displayName(name)}\t${text || '<none>'}\n`);
  }
  for (const [name] of described) table.write(`${name}\t--file\n`);
  process.print(table.flush());
  return 0;
}

/** Explains why a name cannot be removed, which a wider stand-in may cover. */
function describeAbsence({ machine }: Process, { name, reference }: Target): string {
  if (reference !== undefined && standInNamed(machine, allTagsOf(reference)) !== undefined)
    return `${name} has no stand-in of its own. To remove the one for all tags, add --all-tags.`;
  return standInOptionsOf(machine, name) === undefined
    ? `there is no stand-in for ${displayName(name)}`
    : `${name} has no stand-in of its own. 'standin --remove --auto' turns --auto off.`;
}

function remove(process: Process, published: Published, targets: readonly Target[]): number {
  let status = 0;
  let count = 0;
  let corrections = 0;
  for (const target of distinct(targets)) {
    const { name } = target;
    const repository = target.reference?.repository ?? name;
    const isStandIn = published.get(standInPrefix + name) !== undefined;
    if (!isStandIn && published.get(descriptionPrefix + repository) === undefined) {
      status = failWith(process, describeAbsence(process, target));
      continue;
    }
    if (!isStandIn && !isWildcard(target) && (target.reference?.tag ?? target.reference?.digest)) {
      status = failWith(
        process,
        `a description covers all tags. To remove it, run: standin --remove ${familiarName(repository)}`,
      );
      continue;
    }
    if (!isStandIn && !describesImage(published.get(descriptionPrefix + repository)))
      corrections += 1;
    if (isStandIn) published.publish(standInPrefix + name, undefined);
    else publishDescription(published, repository, undefined);
    process.print(
      `${isStandIn ? `stand-in for ${displayName(name)}` : `description of ${repository}`} removed\n`,
    );
    count += 1;
  }
  const isCovered = targets.some(
    ({ name }) => standInOptionsOf(process.machine, name) !== undefined,
  );
  const isDescribed = targets.some(
    ({ reference }) => reference && published.get(describedOptionsPrefix + reference.repository),
  );
  if (count > 0 && count === corrections)
    process.print('Running stand-ins use their defaults again.\n');
  else if (count > 0 && isCovered && isDescribed)
    process.print("The image's description still gives it a stand-in.\n");
  else if (count > 0 && isCovered)
    process.print('The stand-in of --all-tags or --auto applies now.\n');
  else if (count > 0)
    process.print('Running containers keep running. New ones need the real image.\n');
  else if (status === 0) process.print('No stand-ins to remove.\n');
  return status;
}

/** Creates stand-ins or replaces their options, and says when each change takes effect. */
function create(
  process: Process,
  published: Published,
  targets: readonly Target[],
  given: StandInOptions,
): number {
  let status = 0;
  const notes = new Set<string>();
  const { machine } = process;
  for (const target of distinct(targets)) {
    const { name, reference } = target;
    const before = standInNamed(machine, name);
    const refusal =
      reference && isWildcard(target) ? allTagsRefusal(process, reference) : undefined;
    const found =
      reference === undefined || isWildcard(target)
        ? 'lacking'
        : findPublicImage(
            { machine, registry: published.registry },
            reference.repository,
            reference,
          );
    const options = before?.replacesImage === true ? { ...given, replacesImage: true } : given;
    if (refusal !== undefined) {
      status = failWith(process, refusal);
    } else if (
      typeof found !== 'string' &&
      !found.yieldsToStandIn &&
      found.standInFor === undefined &&
      options.replacesImage !== true
    ) {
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
      process.print(`stand-in for ${displayName(name)} ${verb}${warning}\n`);
      if (typeof found !== 'string' && found.yieldsToStandIn)
        notes.add(`Kubarium has ${familiarName(name)} itself. To use that, remove the stand-in.`);
      if (reference && isWildcard(target) && classifyImage(machine, reference) === 'available') {
        const image = familiarName(fullNameOf(reference));
        notes.add(
          `The registry has ${image}, so this does not apply to it. For that, use: standin --replace ${image}`,
        );
      }
      for (const effect of effects) notes.add(effect);
    }
  }
  for (const note of notes) process.print(`${note}\n`);
  return status;
}

/** Returns why a stand-in for all tags would not cover the image that was given for it. */
function allTagsRefusal({ machine }: Process, reference: ImageReference): string | undefined {
  const name = familiarName(fullNameOf(reference));
  const found = classifyImage(machine, reference);
  const advice = `For a stand-in anyway, run: standin ${name}`;
  if (found === 'misspelt') return `the registry has no ${name}: check the name. ${advice}`;
  return found === 'local' && reference.tag !== undefined
    ? `you have built ${name}: push it, or load it into the nodes. ${advice}`
    : undefined;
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
