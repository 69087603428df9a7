/** `inspect`, for one kind of object or for any. */
import { CommandError } from '../../lib/command-error.ts';
import type { JsonObject } from '../../lib/json.ts';
import {
  clientError,
  type CommandContext,
  type DockerCommand,
  forEachArgument,
} from './command.ts';
import { describeContainer } from './containers/describe.ts';
import { EngineError, NotSimulatedError } from './engine/errors.ts';
import { formatInspected } from './format.ts';
import { describeImage } from './images/inspect.ts';
import { describeNetwork } from './networks.ts';
import { describeVolume } from './volumes.ts';

/** Describes the object with a name. Throws an `EngineError` if there is none. */
type Describe = (context: CommandContext, name: string) => JsonObject;

const kinds: Readonly<Record<string, Describe>> = {
  container: ({ engine }, name) => describeContainer(engine, engine.get(name)),
  image: ({ engine }, name) => describeImage(engine, engine.images.get(name)),
  network: ({ engine }, name) => describeNetwork(engine, engine.networks.get(name)),
  volume: ({ engine }, name) => describeVolume(engine.volumes.get(name)),
};

function describeAny(context: CommandContext, name: string): JsonObject {
  for (const describe of Object.values(kinds)) {
    try {
      return describe(context, name);
    } catch (error) {
      if (!(error instanceof EngineError)) throw error;
    }
  }
  throw clientError(context.flavor, `Error: No such object: ${name}`, `no such object: "${name}"`);
}

function inspectCommand(kind: 'container' | 'network' | 'volume' | undefined): DockerCommand {
  const noun = kind?.toUpperCase() ?? 'NAME|ID';
  return {
    names: [kind === undefined ? 'inspect' : `${kind} inspect`],
    usage: `[OPTIONS] ${noun} [${noun}...]`,
    summary: `Print all details of ${kind ?? 'object'}s as JSON`,
    flags: {
      'f,format=string': "How to print: a Go template or 'json'",
      ...(kind === undefined && {
        'type=string': 'Look only for this type, such as container or image',
      }),
    },
    notSimulated: 's,size v,verbose l,latest',
    argumentCount: [1, Infinity],
    completes: `${kind ?? 'container'}s`,
    *run(context) {
      const { flags, flavor, process } = context;
      const type = kind ?? flags.value('type');
      if (/^(config|node|plugin|pod|secret|service|task)$/.test(type ?? ''))
        throw new NotSimulatedError(`the type ${type}`);
      if (type !== undefined && !Object.hasOwn(kinds, type))
        throw clientError(flavor, `"${type}" is not a valid value for --type`);
      const describe = kinds[type ?? ''] ?? describeAny;
      const found: JsonObject[] = [];
      const missing: string[] = [];
      for (const name of context.args) {
        try {
          found.push(describe(context, name));
        } catch (error) {
          if (!(error instanceof EngineError || error instanceof CommandError)) throw error;
          missing.push(name);
        }
      }
      process.print(formatInspected(flavor, flags.value('format'), found));
      return yield* forEachArgument(
        { ...context, args: missing },
        (name) => void describe(context, name),
      );
    },
  };
}

export const inspectCommands = (): readonly DockerCommand[] =>
  ([undefined, 'container', 'network', 'volume'] as const).map(inspectCommand);
