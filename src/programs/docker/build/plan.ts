/** Decides which stages a build needs, and what each starts from. Follows BuildKit's dockerfile2llb. */
import { parseReference } from '../../../host/runtime/reference.ts';
import { goQuote } from '../../../lib/go/text.ts';
import { BuildError, didYouMean, type LineRange, notSimulated } from './build-error.ts';
import { expand, type Variables } from './expand.ts';
import type { Dockerfile, Instruction, Stage } from './instructions.ts';

/** An earlier stage, the name of an image, or undefined for `scratch`. */
export type Origin = Stage | string | undefined;

export interface BuildPlan {
  /** The stages that the target needs, in order. The last is the target. */
  readonly stages: readonly Stage[];
  /** The origin of each `FROM`, and of each `COPY --from`. */
  readonly origins: ReadonlyMap<Instruction, Origin>;
  /** The values of the `ARG` instructions before the first `FROM`, and the predefined ones. */
  readonly globalArgs: Variables;
}

/** Runs `work`, and gives its BuildError the lines of an instruction. */
function atLine<Result>(range: LineRange, work: () => Result): Result {
  try {
    return work();
  } catch (problem) {
    if (problem instanceof BuildError) problem.range ??= range;
    throw problem;
  }
}

export const isSimulatedPlatform = (platform: string): boolean =>
  /^(linux|(linux\/)?(amd64|x86_64)(\/v1)?)$/i.test(platform);

function checkPlatform(platform: string): void {
  if (!isSimulatedPlatform(platform))
    throw notSimulated(`the platform ${platform}: all its machines are linux/amd64`);
}

export function planBuild(
  { stages, escape, globalArgs: declared }: Dockerfile,
  buildArgs: Variables,
  targetName: string | undefined,
): BuildPlan {
  const globalArgs = new Map<string, string>();
  const platform = { PLATFORM: 'linux/amd64', OS: 'linux', ARCH: 'amd64', VARIANT: '' };
  for (const side of ['BUILD', 'TARGET'])
    for (const [name, value] of Object.entries(platform)) globalArgs.set(side + name, value);
  for (const instruction of declared) {
    for (const [name, written] of instruction.pairs) {
      const value =
        buildArgs.get(name) ??
        (written && atLine(instruction, () => expand(written, globalArgs, escape)));
      if (value !== undefined) globalArgs.set(name, value);
    }
  }
  const named = (name: string, among = stages): Stage | undefined =>
    among.findLast((stage) => stage.name === name.toLowerCase());
  const target = targetName ? named(targetName) : stages.at(-1);
  if (target === undefined) {
    const advice = didYouMean(
      targetName ?? '',
      stages.flatMap(({ name }) => name ?? []),
    );
    throw new BuildError(`target stage "${targetName}" could not be found${advice}`, undefined, {
      podman: `The target "${targetName}" was not found in the provided Dockerfile`,
    });
  }

  const baseOf = ({ from, index }: Stage): Origin => {
    const [written = ''] = from.args;
    const name = expand(written, globalArgs, escape);
    if (name === '') throw new BuildError(`base name (${written}) should not be blank`);
    for (const each of from.options.get('platform') ?? [])
      checkPlatform(expand(each, globalArgs, escape));
    return named(name, stages.slice(0, index)) ?? imageOrigin(name);
  };
  const sourceOf = (name: string, user: Stage): Origin => {
    if (name.includes('$')) {
      throw new BuildError(
        'variable expansion is not supported for --from, define a new stage with FROM using ARG from global scope as a workaround',
      );
    }
    const isIndex = /^\d+$/.test(name);
    const stage = isIndex ? stages[Number(name)] : named(name);
    if (stage === undefined && isIndex) throw new BuildError(`invalid stage index ${name}`);
    if (stage === user)
      throw new BuildError(`circular dependency detected on stage: ${stageNameOf(user)}`);
    if (stage === undefined || stage.index < user.index) return stage ?? imageOrigin(name);
    throw new BuildError(
      `cannot copy from stage "${name}", it needs to be defined before current stage "${stageNameOf(user)}"`,
    );
  };

  const origins = new Map<Instruction, Origin>();
  const needed = new Set([target]);
  for (const stage of needed) {
    for (const instruction of [stage.from, ...stage.instructions]) {
      const [name] = instruction.options.get('from') ?? [];
      if (instruction !== stage.from && !name) continue;
      const origin = atLine(instruction, () => (name ? sourceOf(name, stage) : baseOf(stage)));
      origins.set(instruction, origin);
      if (typeof origin === 'object') needed.add(origin);
    }
  }
  return { stages: stages.filter((stage) => needed.has(stage)), origins, globalArgs };
}

export const stageNameOf = ({ name, index }: Stage): string => name ?? `stage-${index}`;

function imageOrigin(name: string): Origin {
  if (name === 'scratch') return undefined;
  const reference = parseReference(name);
  if (typeof reference !== 'string') return name;
  throw new BuildError(`failed to parse stage name ${goQuote(name)}: ${reference}`, undefined, {
    podman: `creating build container: parsing reference ${goQuote(name)}: ${reference}`,
  });
}
