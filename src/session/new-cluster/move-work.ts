/** Starts a session of this release with the files and objects of another one. It consists of ordinary inputs. */
import { type Ms, minute, second } from '../../kernel/index.ts';
import { worldAt } from '../../lib/kubernetes/world-name.ts';
import { homeOf } from '../../host/files/home.ts';
import { type HomeFile, replacedFolder } from '../../lib/file-import.ts';
import { storeFiles } from '../../lib/import/stored-files.ts';
import { type MoveReport, waitingObjectsFile } from '../../lib/new-cluster.ts';
import type { Input, TimedInput } from '../../world/inputs/input.ts';
import { HeadlessEngine, type HeadlessOptions } from '../headless-engine.ts';
import { isUnchanged } from '../migration/compare-states.ts';
import { selectFiles } from '../migration/recorded-files.ts';
import { listsOf, restoreInputs } from '../migration/restore-inputs.ts';
import { type RecordedFiles, type SessionFile, sessionHeader } from '../session-file.ts';
import { inputsOf, nextInputTime } from '../timeline-entry.ts';
import { type OwnObject, OwnObjects } from './own-objects.ts';
import { moveLimits, placeFiles } from './placed-files.ts';
import { standInInputs } from './stand-in-inputs.ts';
import { nameOf } from '../migration/recorded-object.ts';

export interface MovedWork {
  readonly session: SessionFile;
  readonly report: MoveReport;
}

type History = Pick<
  HeadlessOptions,
  'definition' | 'seed' | 'epoch' | 'inputs' | 'book' | 'descriptions'
>;

/** An object may need a definition or a webhook that is not ready at first. */
const maxRounds = 4;
const retryMs: Ms = 30 * second;
const scriptTimeoutMs: Ms = 5 * minute;

/**
 * Yields the time that the replay of the old history has reached, after each simulated second.
 * @param history one that needs no more migration.
 * @param target the new world. The new session names its release, also if the old one did not.
 */
export function* moveWork(
  history: History,
  until: Ms,
  target = history.definition,
): Generator<Ms, MovedWork> {
  const definition = { ...target, name: worldAt(target.name, target.release) };
  const { seed, descriptions } = history;
  const own = new OwnObjects(history.definition);
  const old = new HeadlessEngine({ ...history, sink: (entry) => own.handleEntry(entry) });
  for (; old.now < until; yield old.now) old.advance(Math.min(until, old.now + second));
  const files = selectFiles(old, moveLimits);
  const { placed, setAside } = placeFiles(files, definition);
  const downloads = inputsOf(history.inputs).flatMap(({ at, input }) =>
    at <= until && input.type === 'download' ? input : [],
  );

  // The clock goes on, so that the user's certificates are already valid.
  const epoch = history.epoch + Math.ceil((until - definition.openAt) / second) * second;
  const world = new NewWorld({ definition, seed, epoch, ...(descriptions && { descriptions }) });
  const needsCluster = definition.setup !== 'kubeadm' && definition.setup !== 'rig';
  let waiting = own.list(old.observer.cluster);

  function* fill(): Generator<void> {
    yield* world.wait(definition.openAt);
    yield* world.enter([
      ...fileInputs(placed, history),
      ...downloads,
      ...standInInputs(old.machines.values()),
    ]);
    for (let round = 0; round < (needsCluster ? 0 : maxRounds) && waiting.length > 0; round++) {
      if (round > 0) yield* world.wait(retryMs);
      yield* world.create(waiting);
      waiting = waiting.filter((object) => !world.has(object));
    }
    const lists = listsOf(waiting.map(({ manifest }) => manifest));
    yield* world.enter(
      lists.map(([cluster, list]) => ({
        type: 'file',
        path: waitingObjectsFile(cluster),
        text: `${JSON.stringify(list, undefined, 2)}\n`,
      })),
    );
  }
  for (const _ of fill()) yield until;

  const { inputs, engine } = world;
  const objects = waiting.map(({ manifest }) => nameOf(manifest));
  return {
    session: { ...sessionHeader(definition.name), seed, epoch, inputs, until: engine.now },
    report: { needsCluster, objects, setAside, leftOut: files.leftOut },
  };
}

/** Imported files stay an import, so that a link or an export can leave them out. */
function fileInputs(placed: RecordedFiles, { inputs }: History): Input[] {
  const paths = new Set(
    inputsOf(inputs).flatMap(({ input }) =>
      input.type === 'files' ? input.files.map(({ path }) => path) : [],
    ),
  );
  const imported: HomeFile[] = [];
  const others = restoreInputs({ objects: [], ...placed }).filter((input) => {
    if (input.type !== 'file' || input.machine !== undefined) return true;
    const path = input.path.replace(`${homeOf('workstation')}/`, '');
    const { mode, ...unusual } = input.attributes ?? {};
    const isPlain = Object.keys(unusual).length === 0 && (mode ?? 0o755) === 0o755;
    if (!isPlain || !paths.has(path.replace(`${replacedFolder}/`, ''))) return true;
    imported.push({ path, text: input.text, ...(mode !== undefined && { isExecutable: true }) });
    return false;
  });
  return imported.length === 0
    ? others
    : [{ type: 'files', files: storeFiles(imported) }, ...others];
}

class NewWorld {
  readonly inputs: TimedInput[] = [];
  readonly engine: HeadlessEngine;

  constructor(options: Omit<History, 'inputs'>) {
    this.engine = new HeadlessEngine({ ...options, inputs: this.inputs });
  }

  *wait(ms: Ms): Generator<void> {
    const { engine } = this;
    for (const end = engine.now + ms; engine.now < end; yield)
      engine.advance(Math.min(end, engine.now + second));
  }

  /** Enters inputs, and waits for their scripts. */
  *enter(inputs: readonly Input[]): Generator<void> {
    const { engine } = this;
    const at = nextInputTime(engine.now);
    const added = inputs.map((input) => ({ at, input }));
    this.inputs.push(...added);
    do yield* this.wait(second);
    while (
      engine.now < at + scriptTimeoutMs &&
      engine.outcomes.of(added, engine.now).some(({ isRunning }) => isRunning)
    );
  }

  /** Keeps the objects' order, so that a quota or a policy does not refuse what is older than it. */
  *create(objects: readonly OwnObject[]): Generator<void> {
    const batches: { readonly command: string; readonly objects: OwnObject['manifest'][] }[] = [];
    for (const object of objects) {
      const command = commandFor(object, this.find(object) !== undefined);
      if (batches.at(-1)?.command !== command) batches.push({ command, objects: [] });
      batches.at(-1)?.objects.push(object.manifest);
    }
    for (const batch of batches)
      yield* this.enter(restoreInputs({ objects: batch.objects, files: {} }, batch.command));
  }

  has(object: OwnObject): boolean {
    const found = this.find(object);
    const { cluster: _, ...manifest } = object.manifest;
    const isToken = found?.kind === 'Secret' && !('data' in manifest);
    return found !== undefined && (isToken || isUnchanged(manifest, found));
  }

  private find({ manifest: { kind, metadata, cluster } }: OwnObject) {
    return this.engine.observer.cluster
      .forCluster(cluster)
      .find(kind, metadata.name, metadata.namespace);
  }
}

/** Chooses the command after which the user's own `kubectl apply` and `helm upgrade` still work. */
function commandFor({ manifest, isNew }: OwnObject, exists: boolean): string {
  if (manifest.metadata.annotations?.['meta.helm.sh/release-name'])
    return 'apply --server-side --force-conflicts --field-manager=helm';
  return isNew && !exists
    ? 'create'
    : 'apply --server-side --force-conflicts --field-manager=kubectl-edit';
}
