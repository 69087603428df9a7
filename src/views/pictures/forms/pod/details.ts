/** Draws a container's settings and processes. A changed setting keeps its old value beside the new one. */
import { quantityValue } from '../../../../api/quantity.ts';
import type { Container, Pod } from '../../../../api/types.gen.ts';
import { box, column, grid, type Items, row, text } from '../../../../lib/picture/items.ts';
import { moreText } from '../../../../lib/picture/list.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Item, ItemPart } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/pod.ts';
import type { FormContext } from '../../form.ts';
import { causeIn, fixedError, startErrorIn } from '../../pod-failures.ts';
import { type ContainerFacts, containerIn, type PodFacts, statusIn } from './facts.ts';
import { clip, clipped, fitted, wrapped } from './sources.ts';

/** A label, and its value if it is set. An unknown value is not compared. */
type Setting = readonly [label: Phrase, value: Phrase | undefined, isUnknown?: boolean];
type SettingsReader = (container: Container, pod: Pod) => readonly Setting[];

const maxProcesses = 3;

const settingsByField: Readonly<Record<string, SettingsReader>> = {
  command: ({ command = [], args = [] }) => [
    ['command', command.join(' ') || undefined],
    ['args', args.join(' ') || undefined],
  ],
  variables: ({ env = [] }) =>
    env.flatMap(({ name, value }): Setting[] => (value ? [[name, value]] : [])).slice(0, 2),
  resources: ({ resources: { requests, limits } = {} }) =>
    ['cpu', 'memory'].flatMap((name): Setting[] => [
      // A request that equals its limit is the default.
      [
        say('request', name),
        requests?.[name] === limits?.[name] ? undefined : requests?.[name]?.toString(),
      ],
      [say('limit', name), limits?.[name]?.toString()],
    ]),
  security: ({ name, securityContext: own = {} }, pod) => {
    const uid =
      statusIn(pod, name)?.user?.linux?.uid ?? own.runAsUser ?? pod.spec.securityContext?.runAsUser;
    return [
      [say('user'), uid === 0 ? '0 (root)' : uid?.toString(), uid === undefined],
      [say('rootFiles'), say(own.readOnlyRootFilesystem ? 'readOnly' : 'writable')],
      ['capabilities.drop', own.capabilities?.drop?.join(' ')],
      ['capabilities.add', own.capabilities?.add?.join(' ')],
      ['privileged', own.privileged ? 'true' : undefined],
    ];
  },
};

export class Details {
  private readonly facts: PodFacts;
  private readonly container: ContainerFacts;
  private readonly context: FormContext;

  constructor(facts: PodFacts, container: ContainerFacts, context: FormContext) {
    this.facts = facts;
    this.container = container;
    this.context = context;
  }

  get items(): Items {
    const { fields } = this.context;
    const distribution = this.container.run?.distribution?.replace(/ \(.*| LTS|GNU\/Linux /g, '');
    const cells = [...this.settings(), ...(fields.has('probes') ? this.probes() : [])];
    return [
      fields.has('distribution') && !!distribution && text('title', clip(distribution, 24)),
      cells.length > 0 && grid(2, cells, { align: 'start', keepsSize: true, gap: [10, 1] }),
      ...this.files(),
      fields.has('memory') && this.memory(),
      fields.has('processes') && this.processes(),
      fields.has('start-error') && this.startError(),
    ];
  }

  private startError(): Item | false {
    const { pod, containers } = this.facts;
    const { message } = startErrorIn([statusIn(pod, this.container.name)]) ?? {};
    if (message === undefined) return containers.length === 1 && fixedError(pod, this.context);
    return !this.context.hidesCauses && wrapped(causeIn(message), { tone: 'failed' });
  }

  private settings(): Item[] {
    const { pod, replaced } = this.facts;
    const { name, spec, run } = this.container;
    const old = replaced && containerIn(replaced, name);
    const value = (phrase: Phrase | undefined, part?: ItemPart): Item =>
      typeof phrase === 'string'
        ? clipped(phrase, part)
        : text('value', phrase ?? say('none'), part);
    const cells = Object.entries(settingsByField).flatMap(([field, read]) => {
      if (!this.context.fields.has(field)) return [];
      const before = old && read(old, replaced);
      return read(spec, pod).flatMap(([label, now, isUnknown]) => {
        const [, oldValue, wasUnknown] =
          before?.find(([other]) => JSON.stringify(other) === JSON.stringify(label)) ?? [];
        const was = before && !isUnknown && !wasUnknown ? oldValue : now;
        if (JSON.stringify(was) === JSON.stringify(now))
          return now === undefined ? [] : [text('caption', label), value(now)];
        const added = { tone: 'accent', addedIn: 'changed' } as const;
        return [
          text('caption', label),
          row(
            [
              value(was, { removedIn: 'changed' }),
              row([text('value', '→', added), value(now, { ...added, badge: 'changed' })]),
            ],
            { wraps: 'whole' },
          ),
        ];
      });
    });
    return this.context.fields.has('command') && run && !spec.command
      ? [...cells, text('caption', say(spec.args ? 'runs' : 'imageCommand')), value(run.command)]
      : cells;
  }

  /** Each probe with its last result. */
  private probes(): Item[] {
    const { name, spec } = this.container;
    const entries = this.context.observer.tracks.objects.get(this.facts.view.uid)?.probes ?? [];
    return (['startup', 'readiness', 'liveness'] as const).flatMap((type) => {
      if (spec[`${type}Probe`] === undefined) return [];
      const last = entries.findLast(
        ({ record }) => record.name === name && record.probe === type,
      )?.record;
      const result =
        last && !last.failure
          ? text('value', say('passes'), { tone: 'ready' })
          : text('value', say(last ? 'fails' : 'notProbed'), { tone: last ? 'failed' : 'quiet' });
      return [text('caption', `${type}Probe`), result];
    });
  }

  /** Says whether each of the subject's files exists. */
  private files(): Item[] {
    const { run, status } = this.container;
    if (run === undefined || status !== 'Running') return [];
    return (this.context.files ?? []).map(({ path }) => {
      const exists = run.paths.includes(path);
      const tone = exists ? 'ready' : 'failed';
      const name = clip(path.slice(path.lastIndexOf('/') + 1), 24);
      return box(
        'area',
        [text('name', name), text('title', say(exists ? 'exists' : 'missing'), { tone })],
        {
          names: [path],
          tone,
          padding: 'slim',
          gap: 0,
        },
      );
    });
  }

  private memory(): Item | false {
    const { spec, run, status, wasOomKilled } = this.container;
    const limit = spec.resources?.limits?.['memory'];
    const isFull = wasOomKilled && status !== 'Running' && !this.context.hidesCauses;
    if (!isFull && (!run || status !== 'Running')) return false;
    const bytes = run?.memoryBytes ?? 0;
    const share = isFull ? 1 : bytes / (quantityValue(String(limit ?? 0)) || Infinity);
    const tone = isFull ? 'failed' : 'ready';
    return column([
      limit !== undefined &&
        fitted((length) => ({ type: 'meter', share: Math.min(1, share), width: length * 5, tone })),
      text('caption', isFull ? say('outOfMemory') : say('uses', Math.ceil(bytes / 2 ** 20)), {
        tone,
      }),
    ]);
  }

  /** The processes in its PID namespace. One that has ended lists the command that it ran. */
  private processes(): Item | false {
    const { run } = this.container;
    if (run === undefined) return false;
    const seen = this.facts.containers.flatMap((other) =>
      other.run?.pidNamespace === run.pidNamespace
        ? other.run.processes.map((each) => ({ ...each, isOwn: other.run === run }))
        : [],
    );
    const lines = seen
      .slice(0, maxProcesses)
      .map(({ pid, command, isOwn }) =>
        processLine(pid, command, { tone: isOwn ? undefined : 'accent' }),
      );
    return box(
      'area',
      [
        text('caption', say(seen.every(({ isOwn }) => isOwn) ? 'ownProcesses' : 'sharedProcesses')),
        ...lines,
        moreText(seen.length - lines.length),
        run.processes.length === 0 && clipped(run.command),
      ],
      { id: processesId(this.container), padding: 'slim', gap: 0, names: ['linux-namespace'] },
    );
  }
}

export const processLine = (pid: number, command: string, part?: ItemPart): Item =>
  fitted((length) => text('value', `PID ${pid}  ${clip(command, length - 4)}`, part));

export const processesId = ({ id }: ContainerFacts): string => `${id}/processes`;
