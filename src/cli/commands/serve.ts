/** `kubarium serve`: runs a world in real time, and serves its API and the app. */
import { openSession } from '../open-session.ts';
import { roundTime, type TraceEntry } from '../../kernel/index.ts';
import { worldAt } from '../../lib/kubernetes/world-name.ts';
import { serveApp } from '../bridge/app-server.ts';
import { isLoopback } from '../bridge/host-names.ts';
import { execPaths } from '../bridge/serve-exec.ts';
import { type ApiOptions, validateApiOptions, serveApi } from '../bridge/serve-api.ts';
import { newToken, readUser } from '../bridge/users.ts';
import { UsageError, numberFlag, textFlag, type ParsedArguments } from '../command.ts';
import { usages } from '../usages.ts';
import { reportCrash } from '../crash.ts';
import { descriptions } from '../descriptions.ts';
import { LivePlayback } from '../live/live-playback.ts';
import { SharedWorld } from '../live/shared-world.ts';
import { announceLongReplay, sessionOf, worldOf } from '../open-world.ts';
import { PacedWorld } from '../paced-world.ts';
import { lastRunIn, ScriptRunner } from '../script-runner.ts';
import { InlineEngine } from '../../worker/engine.ts';
import type { ApiResponder } from '../../world/index.ts';
import { inNewCluster, offerNewCluster } from '../new-cluster.ts';
import { keepSaving, type PastSession, readPastSession } from '../served-session.ts';
import { onStopSignal } from '../stop-signals.ts';

export async function run(args: ParsedArguments): Promise<number> {
  if (args.positional.length > 1) throw new UsageError(`usage: kubarium ${usages.serve.usage}`);
  const saved = await readPastSession(args);
  if (saved === undefined && args.flags['new-cluster'] === true)
    throw new UsageError('--new-cluster needs a session file');
  const options = apiOptions(args);
  validateApiOptions(options);
  // The world and the pacer need each other. Responses to clients of a saved session are dropped.
  let listening: PacedWorld | undefined;
  const answer: ApiResponder = (client, message) => listening?.answer(client, message);
  const past = saved === undefined ? undefined : playPast(saved, args, answer);
  const { definition, seed } = past ?? worldOf(args);
  const epoch = past?.epoch ?? Math.floor(Date.now() - definition.openAt);
  const sink = (entry: TraceEntry) => scripts.handleEntry(entry);
  const opening = { definition, seed, epoch, sink, book: past?.book };
  const scripts: ScriptRunner = new ScriptRunner(
    (input) => paced.enter(input),
    lastRunIn(past?.inputs),
  );
  const world = new SharedWorld({ ...opening, answer }, descriptions, past);
  // Catch up with the real clock after booting. A saved session continues from its own end.
  world.runUntil(past?.until ?? roundTime(Date.now() - epoch));
  const file = textFlag(args, 'save');
  const speed = numberFlag(args, 'speed', 1);
  const paced = new PacedWorld(world, speed, file !== undefined, past?.inputs, past?.book);
  listening = paced;
  const live = new LivePlayback(world, paced, speed);
  const api = await serveApi(options, paced, execPaths(scripts), definition);
  const { host, token } = options;
  const app = await serveApp({
    host,
    port: numberFlag(args, 'port', 8080),
    live,
    token,
    // A browser would warn about the certificate.
    tls: isLoopback(host) ? undefined : api.tls,
  });
  paced.start();
  const lines = [
    `world       ${worldAt(definition.name, definition.release)}, seed ${seed}`,
    ...api.clusters.map(
      ({ name, server }) => `API         ${server}${name ? `  --context ${name}` : ''}`,
    ),
    `kubeconfig  ${api.kubeconfig}`,
    ...options.users.flatMap(({ commonName }) =>
      api.clusters.map(({ name = 'kubarium' }) => `user        --context ${commonName}@${name}`),
    ),
    `token       ${token}`,
    `app         ${app}`,
    ...(file === undefined
      ? []
      : [`session     ${file}${saved?.file === file ? ', continued' : ''}`]),
    'Press Ctrl-C to stop.',
  ];
  // Install the signal handlers before printing: a reader may send a signal at once.
  const ending = interrupted();
  console.log(lines.join('\n'));
  const history = () => sessionOf(opening, paced.inputs, paced.now);
  const saving = file === undefined ? undefined : keepSaving(file, history, world.engine);
  const problem = await ending;
  api.stop();
  paced.stop();
  live.stop();
  await saving?.stop();
  if (problem !== undefined) return await reportCrash(problem, history());
  await saving?.finish();
  return 0;
}

/** Plays the saved session that the served world continues. */
function playPast(
  { file, session: saved }: PastSession,
  args: ParsedArguments,
  answer: ApiResponder,
) {
  announceLongReplay(file, saved);
  const { session, engine } = openSession(
    args.flags['new-cluster'] === true ? inNewCluster(saved) : saved,
    (history) => new InlineEngine({ ...history, descriptions, answer }),
  );
  offerNewCluster(session);
  const { seed, epoch, inputs, until, book } = session;
  const end = Math.max(until, inputs.at(-1)?.at ?? 0);
  return { engine, definition: engine.definition, seed, epoch, inputs, until: end, book };
}

function apiOptions(args: ParsedArguments): ApiOptions {
  return {
    host: textFlag(args, 'host') ?? '127.0.0.1',
    port: numberFlag(args, 'api-port', 6443),
    portFlag: 'api-port',
    token: newToken(),
    isHttp: args.flags['http'] === true,
    certs: textFlag(args, 'certs'),
    kubeconfig: textFlag(args, 'kubeconfig'),
    users: (args.values['user'] ?? []).map(readUser),
  };
}

/** Resolves on a signal to stop, or with the error if the simulation throws. */
const interrupted = (): Promise<unknown> =>
  new Promise((resolve) => {
    const end = (problem?: unknown): void => {
      // From now on, an uncaught exception ends the process as usual.
      process.off('uncaughtException', end);
      resolve(problem);
    };
    onStopSignal(() => end());
    process.once('uncaughtException', end);
  });
