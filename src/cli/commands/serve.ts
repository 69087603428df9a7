/** `kubarium serve`: a world in real time, its API for real clients, and the app. */
import { migrateSession } from '../../worker/sessions/migrate-session.ts';
import { withRecord } from '../../worker/sessions/with-record.ts';
import { roundTime, type TraceEntry } from '../../kernel/index.ts';
import { serveApp } from '../bridge/app-server.ts';
import type { KeyPair } from '../bridge/certificates.ts';
import { execPaths } from '../bridge/serve-exec.ts';
import { type ApiOptions, validateApiOptions, serveApi } from '../bridge/serve-api.ts';
import { readUser } from '../bridge/users.ts';
import { UsageError, numberFlag, textFlag, type ParsedArguments } from '../command.ts';
import { usages } from '../usages.ts';
import { crashed } from '../crash.ts';
import { descriptions } from '../descriptions.ts';
import { Present } from '../live/present.ts';
import { SharedWorld } from '../live/shared-world.ts';
import { readSessionFile, saveSession, sessionOf, worldOf } from '../open-world.ts';
import { PacedWorld } from '../paced-world.ts';
import { lastRunIn, Scripts } from '../scripts.ts';
import { type WorldDefinition, worldByName } from '../../world/index.ts';

export async function run(words: ParsedArguments): Promise<number> {
  const [saved, ...more] = words.positional;
  if (more.length > 0) throw new UsageError(`usage: kubarium ${usages.serve.usage}`);
  const options = apiOptions(words);
  validateApiOptions(options);
  const past = saved === undefined ? undefined : await readPast(saved, words);
  const { definition, seed } = past ?? worldOf(words);
  const epoch = past?.epoch ?? Math.floor(Date.now() - definition.openAt);
  const sink = (entry: TraceEntry) => scripts.take(entry);
  const opening = { definition, seed, epoch, sink, book: past?.book };
  // Both need the other: the world answers, and what comes in enters it. Whom a saved world answered
  // has gone.
  let listening: PacedWorld | undefined;
  const scripts: Scripts = new Scripts((input) => paced.enter(input), lastRunIn(past?.inputs));
  const world = new SharedWorld(
    { ...opening, answer: (client, message) => listening?.answer(client, message) },
    descriptions,
    past?.inputs,
  );
  // To open it has taken a while: its clock is to be ours. A saved one's stood still meanwhile.
  world.runUntil(past?.until ?? roundTime(Date.now() - epoch));
  const file = textFlag(words, 'save');
  const speed = numberFlag(words, 'speed', 1);
  const paced = new PacedWorld(world, speed, file !== undefined, past?.inputs);
  listening = paced;
  const present = new Present(world, paced, speed);
  const api = await serveApi(options, paced, execPaths(scripts));
  const { host } = options;
  const guard = api.token === undefined ? {} : { token: api.token, ...tlsOf(api) };
  const app = await serveApp({ host, port: numberFlag(words, 'port', 8080), present, ...guard });
  paced.start();
  const lines = [
    `world       ${definition.name}, seed ${seed}`,
    `API         ${api.url}`,
    `kubeconfig  ${api.kubeconfig}`,
    ...options.users.map(({ commonName }) => `user        --context ${commonName}@kubarium`),
    ...(api.token === undefined ? [] : [`token       ${api.token}`]),
    `app         ${app}`,
    'Ctrl-C ends it.',
  ];
  // Whoever reads the last line may end it at once.
  const ending = interrupted();
  console.log(lines.join('\n'));
  const problem = await ending;
  api.stop();
  paced.stop();
  present.stop();
  if (problem !== undefined) {
    return await crashed(problem, sessionOf(opening, paced.inputs, paced.now));
  }
  if (file !== undefined) {
    const played = sessionOf(opening, paced.inputs, paced.now);
    await saveSession(file, await withRecord(played, descriptions, world.engine));
  }
  return 0;
}

/** The history that a served world goes on with. */
async function readPast(file: string, words: ParsedArguments) {
  const other = ['world', 'rig', 'seed'].find((flag) => words.flags[flag] !== undefined);
  if (other !== undefined) throw new UsageError(`${file} has its own world: leave --${other} out`);
  const session = migrateSession(await readSessionFile(file), descriptions);
  const { world, seed, epoch, inputs, until, book } = session;
  const definition = worldByName(world) as WorldDefinition;
  const end = Math.max(until, inputs.at(-1)?.at ?? 0);
  return { definition, seed, epoch, inputs, until: end, book };
}

function apiOptions(words: ParsedArguments): ApiOptions {
  return {
    host: textFlag(words, 'host') ?? '127.0.0.1',
    port: numberFlag(words, 'api-port', 6443),
    isHttp: words.flags['http'] === true,
    certs: textFlag(words, 'certs'),
    kubeconfig: textFlag(words, 'kubeconfig'),
    users: (words.values['user'] ?? []).map(readUser),
  };
}

const tlsOf = ({ tls }: { tls: KeyPair | undefined }) => (tls === undefined ? {} : { tls });

/** Until somebody ends it, or the simulation throws: then what it threw. */
const interrupted = (): Promise<unknown> =>
  new Promise((resolve) => {
    const end = (problem?: unknown): void => {
      // What goes wrong from now on ends the process, as it does everywhere.
      process.off('uncaughtException', end);
      resolve(problem);
    };
    process.once('SIGINT', () => end());
    process.once('SIGTERM', () => end());
    process.once('uncaughtException', end);
  });
