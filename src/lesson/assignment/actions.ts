/** Lists what a user did in a session, as actions that a lesson can repeat on a new cluster. */
import { restoreFiles } from '../../lib/import/stored-files.ts';
import type { ApiObject } from '../../api/object.ts';
import { createMergePatch } from '../../api/patch/index.ts';
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import type { JsonObject } from '../../lib/json.ts';
import { terminalNumber } from '../../lib/terminal/terminal-name.ts';
import { replay } from '../../session/replay.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { ClusterState } from '../../trace/cluster-state.ts';
import { recordOf } from '../../trace/records.ts';
import { describeInput, type Fault, type Input } from '../../world/inputs/input.ts';
import { faultForms } from '../../world/inputs/parse-fault.ts';
import { assumptionsCommand } from '../../world/inputs/set-assumptions.ts';
import { isHeartbeat } from '../check/settled.ts';
import { isReadOnlyLine } from '../goals/read-only-commands.ts';
import { quote, withInput, writeCommand } from './shell-text.ts';

export type Repetition =
  /** With `keepsRunning`, the next step does not wait for the command's end. */
  | { readonly command: string; readonly keepsRunning?: boolean }
  | { readonly write: string; readonly text: string }
  | { readonly fault: Readonly<Record<string, string>> };

export interface RecordedAction {
  readonly at: Ms;
  readonly endAt: Ms;
  /** When the cluster last changed before the next action. */
  readonly settledAt: Ms;
  readonly type: 'command' | 'file' | 'fault' | 'form';
  /** The command as it was typed, the file's path, or the fault. */
  readonly label: string;
  readonly hasFailed: boolean;
  /** Set for a command that kept its terminal busy while the user went on elsewhere. */
  readonly concurrent?: { readonly terminal: string; readonly endsByItself: boolean };
  /** The steps that repeat it, or the reason why it is left out. */
  readonly repeat:
    | readonly Repetition[]
    | 'reads'
    | 'failed'
    | 'visitors'
    | 'unsupported'
    | 'generated-name';
}

type Draft = { -readonly [Key in keyof RecordedAction]: RecordedAction[Key] };

/** A command that has not returned to the prompt. */
interface Running {
  readonly action: Draft;
  /** Lines that continue the command, or that were typed into its program. */
  readonly lines: string[];
  readonly edits: { readonly machine: string; readonly path: string; readonly text: string }[];
  /** A command that repeats each update of an object. */
  readonly patches: string[];
  /** An expression for each generated Pod name that existed when the command was typed. */
  readonly pods: ReadonlyMap<string, string>;
  /** How many of the lines continue the command. */
  continued: number;
  hasWritten: boolean;
  isInterrupted: boolean;
  /** Whether another action has started since. */
  isOverlapped?: boolean;
  /** Whether it still ran at the session's end. */
  isUnfinished?: boolean;
}

/** How long a command that is still running at the end of the session may take. */
const lastCommandMs = 60_000;

const componentUser = /^system:(kube-|node:|apiserver|serviceaccount:kube-)/;

export const isByUser = (user: string): boolean => !user.startsWith('system:');

export function listActions(session: SessionFile): RecordedAction[] {
  const recorder = new ActionRecorder();
  const inputs = session.inputs.filter(({ at }) => at <= session.until);
  const world = replay({ ...session, inputs: [] }, 0, { sink: (entry) => recorder.trace(entry) });
  if (world === undefined) return [];
  for (const timed of inputs) world.enter(timed);
  for (const { at, input } of inputs) {
    if (at - 1 > world.now) world.runUntil(at - 1);
    recorder.input(at, input);
  }
  world.runUntil((inputs.at(-1)?.at ?? 0) + lastCommandMs);
  return recorder.finish(world.now);
}

class ActionRecorder {
  private readonly actions: Draft[] = [];
  private readonly cluster = new ClusterState();
  /** By terminal, or by the run number of a script. */
  private readonly running = new Map<string | number, Running>();
  /** Whether the last output was the shell's prompt for a further line. */
  private asksForMore = false;

  input(at: Ms, input: Input): void {
    const add = (type: Draft['type'], label: string, repeat: Draft['repeat']): void =>
      void this.add(at, type, label, repeat);
    switch (input.type) {
      case 'line': {
        const running = this.running.get(input.terminal);
        const lines = input.text.split('\n');
        if (running === undefined) this.startLines(at, input.terminal, lines);
        else running.lines.push(...lines);
        return;
      }
      case 'script':
        return this.start(at, input.run, input.script.trim());
      case 'interrupt':
      case 'interrupt-script': {
        const running = this.running.get('run' in input ? input.run : input.terminal);
        if (running !== undefined) running.isInterrupted = true;
        return;
      }
      case 'edited': {
        const { machine, text = input.stdin, target: path = input.path } = input;
        if (text !== undefined)
          [...this.running.values()].at(-1)?.edits.push({ machine, path, text });
        return;
      }
      case 'file':
        return add('file', input.path, [savedFile(input)]);
      case 'files':
        return add(
          'file',
          describeInput(input).slice(2),
          restoreFiles(input.files).flatMap((file) => [
            ...(file.path.endsWith('/') ? [] : [savedFile(file)]),
            ...(file.isExecutable ? [{ command: `chmod +x ~/${quote(file.path)}` }] : []),
          ]),
        );
      case 'fault':
        return add('fault', describeInput(input), this.repeatFault(input.fault));
      case 'download':
        return add('file', input.url, 'unsupported');
      case 'stand-ins':
        return add('command', describeInput(input), [{ command: describeInput(input) }]);
      case 'assumptions':
        return add('command', describeInput(input), [{ command: assumptionsCommand(input) }]);
      case 'visitors':
        return add('command', describeInput(input), 'visitors');
      case 'visit':
        if (input.method === 'POST') add('form', input.url, 'reads');
        return;
      default:
    }
  }

  trace(entry: TraceEntry): void {
    const previous = this.cluster.apply(entry);
    const { at } = entry;
    const record = recordOf(entry);
    if (entry.record.type === 'ran')
      this.end(at, Number(entry.record['run']), entry.record['code'] !== 0);
    if (entry.record.type === 'terminal') this.asksForMore = entry.record['text'] === '> ';
    if (record?.type === 'prompt' && record.isAtPrompt) {
      const running = this.running.get(record.terminal);
      if (running !== undefined && this.asksForMore && !record.isClosed) running.continued += 1;
      else this.end(at, record.terminal, record.last.status !== 0);
    }
    if (record?.type !== 'write' || isHeartbeat(record.object)) return;
    const last = this.actions.at(-1);
    if (last !== undefined) last.settledAt = at;
    if (last?.type === 'form' && at < last.at + 1_000 && !componentUser.test(record.user))
      last.repeat = 'unsupported';
    if (!isByUser(record.user)) return;
    // A watch in another terminal has not made the change.
    const all = [...this.running.values()];
    const writers = all.filter(({ action }) => !onlyReads(action.label.replace(/^k /, 'kubectl ')));
    for (const running of writers.length > 0 ? writers : all) {
      running.hasWritten = true;
      if (previous !== undefined && running.edits.length > 0)
        running.patches.push(patchCommand(previous, record.object, record.clusterName));
    }
  }

  finish(now: Ms): RecordedAction[] {
    for (const [key, running] of this.running) {
      running.isInterrupted = running.isUnfinished = true;
      this.end(now, key, false);
    }
    return this.actions.filter(({ label }) => !/^(#.*)?$/.test(label));
  }

  private add(at: Ms, type: Draft['type'], label: string, repeat: Draft['repeat']): Draft {
    const action = { at, endAt: at, settledAt: at, type, label, hasFailed: false, repeat };
    this.actions.push(action);
    if (label !== '') for (const running of this.running.values()) running.isOverlapped = true;
    return action;
  }

  private start(at: Ms, key: string | number, text: string): void {
    this.running.set(key, {
      action: this.add(at, 'command', text, 'reads'),
      ...{ lines: [], edits: [], patches: [], pods: generatedPods(this.cluster) },
      ...{ continued: 0, hasWritten: false, isInterrupted: false },
    });
  }

  private end(at: Ms, key: string | number, hasFailed: boolean): void {
    const running = this.running.get(key);
    if (running === undefined) return;
    this.running.delete(key);
    const { action, lines } = running;
    action.label = [action.label, ...lines.splice(0, running.continued)].join('\n');
    // Lines that a command does not read were typed ahead, and are the next commands.
    const readsLines = running.continued === 0 && interactive.test(action.label);
    const ahead = readsLines ? [] : lines.splice(0);
    action.endAt = at;
    action.hasFailed = hasFailed;
    if (typeof key === 'string' && isConcurrent(running, key))
      action.concurrent = { terminal: key, endsByItself: !running.isInterrupted };
    action.repeat = repeatCommand(running, key);
    action.label = [action.label, ...lines].join('\n');
    if (ahead.length > 0) this.startLines(at, key, ahead);
  }

  private startLines(at: Ms, key: string | number, [first = '', ...rest]: readonly string[]): void {
    this.start(at, key, first.trim());
    this.running.get(key)?.lines.push(...rest);
  }

  private repeatFault(fault: Fault): Draft['repeat'] {
    if ('component' in fault) return 'unsupported';
    if (!faultForms.some((form) => form.startsWith(`${fault.do} `))) return 'unsupported';
    if (!('pod' in fault)) return [{ fault: fault as Record<string, string> }];
    if (generatedPods(this.cluster).has(fault.pod)) return 'generated-name';
    const { namespace, cluster: _, ...rest } = fault;
    return namespace === 'default' ? [{ fault: rest }] : 'unsupported';
  }
}

/** Matches commands that read what is typed while they run. */
const interactive =
  /^((minikube )?ssh( -\w+)*( \S+)?|bash|sh|cat\s*>.*)$|\s(-it|-ti|-i|--stdin)\b.*\b(ba|a)?sh$|\bkubeadm (reset|upgrade)\b/;

/** A later command may need the effect of `cd` or `helm repo update`. */
const onlyReads = (line: string): boolean =>
  /^ping [^>;&|]*$/.test(line) || (isReadOnlyLine(line) && !/\b(cd|repo update)\b/.test(line));

function isConcurrent(running: Running, terminal: string): boolean {
  const { edits, continued, isOverlapped = false, isUnfinished = false } = running;
  const number = terminalNumber(terminal);
  if (number === undefined || edits.length > 0 || continued > 0) return false;
  return isOverlapped || (isUnfinished && number > 1);
}

function repeatCommand(running: Running, key: string | number): Draft['repeat'] {
  const { action, lines, edits, patches, hasWritten, isInterrupted } = running;
  // A lesson's setup is a script, which has no aliases.
  const first = action.label.replace(/^k /, 'kubectl ');
  if (edits.length > 0) {
    if (/^kubectl\b.*\bedit\b/.test(first))
      return hasWritten ? patches.map((patch) => withPodsFound(patch, running)) : 'failed';
    // Where `:w NAME` and `:w !COMMAND` have written is not known.
    if (edits.some(({ path }) => !path.startsWith('/'))) return 'unsupported';
    return /^(ssh (-t )?\S+ )?(sudo )?(vim?|nano|edit|code)\b/.test(first)
      ? edits.map(savedFile)
      : 'unsupported';
  }
  const isSimple = lines.length === 0 && !first.includes('\n');
  if (!hasWritten && isSimple && (onlyReads(first) || /^(vim?|nano)\b/.test(first))) return 'reads';
  const seconds = Math.ceil((action.endAt - action.at) / 1_000);
  if (isSimple && action.concurrent?.endsByItself === false && !interactive.test(first)) {
    const { command } = withPodsFound(first, running);
    const limited = `timeout ${seconds} bash -c ${quote(command)}`;
    return [{ command: running.isUnfinished ? command : limited, keepsRunning: true }];
  }
  if (!hasWritten && (action.hasFailed || isInterrupted) && lines.length === 0) return 'failed';
  let command = withInput(first, lines);
  if (typeof key === 'number') command = `(\n${command}\n)`;
  // A terminal such as `worker-1/1` is on that machine.
  else if (key.includes('/')) command = withInput(`ssh ${key.split('/')[0]}`, [command]);
  if (isInterrupted && isSimple) {
    command = `timeout ${Math.min(60, seconds)} bash -c ${quote(command)}`;
    action.hasFailed = true;
  }
  return [withPodsFound(command, running)];
}

/** Replaces generated Pod names, which differ in each cluster, by commands that look them up. */
const withPodsFound = (command: string, { pods }: Running): { command: string } => ({
  command: command.replaceAll(/[a-z0-9][a-z0-9-]*/g, (word) => pods.get(word) ?? word),
});

function generatedPods(state: ClusterState): Map<string, string> {
  const found = new Map<string, string>();
  const counts = new Map<string, number>();
  for (const pod of state.of('Pod').values()) {
    const { name, namespace, generateName, labels = {}, ownerReferences } = pod.metadata;
    if (generateName === undefined || ownerReferences?.[0]?.kind === 'StatefulSet') continue;
    const selector = Object.entries(labels)
      .filter(([label]) => !label.endsWith('controller-uid'))
      .map(([label, value]) => `${label}=${value}`);
    const get = `kubectl${contextFlag(state.clusterOf(pod))} get pods -n ${namespace} -l ${selector.join(',')}`;
    const index = counts.get(get) ?? 0;
    if (pod.metadata.deletionTimestamp === undefined) counts.set(get, index + 1);
    found.set(name, `$(${get} -o jsonpath='{.items[${index}].metadata.name}')`);
  }
  return found;
}

const contextFlag = (cluster: string | undefined): string =>
  cluster === undefined ? '' : ` --context ${cluster}`;

/** Returns the `kubectl patch` that has the effect of a `kubectl edit`. */
function patchCommand(was: ApiObject, now: ApiObject, cluster: string | undefined): string {
  const editable = ({ metadata: { labels, annotations, finalizers }, ...rest }: ApiObject) =>
    JSON.parse(
      JSON.stringify({ ...rest, status: undefined, metadata: { labels, annotations, finalizers } }),
    ) as JsonObject;
  const patch = JSON.stringify(createMergePatch(editable(was), editable(now)));
  const { name, namespace } = now.metadata;
  const place = contextFlag(cluster) + (namespace === undefined ? '' : ` -n ${namespace}`);
  return `kubectl${place} patch ${now.kind.toLowerCase()} ${name} --type merge -p ${quote(patch)}`;
}

function savedFile(file: { path: string; text: string; machine?: string }): Repetition {
  const { path, text, machine = 'laptop' } = file;
  return machine === 'laptop'
    ? { write: path, text }
    : { command: `ssh ${machine} ${quote(writeCommand(path, text))}` };
}
