/** Draws a Pod with its containers, above the pause container that they share. */
import { box, changedValue, column, grid, row, text } from '../../../../lib/picture/items.ts';
import type { Group, Item, Link } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/pod.ts';
import type { FormContext } from '../../form.ts';
import { heading, partOf, podState, shorten, shortImage, tones } from '../../object-items.ts';
import { logCards } from './container-logs.ts';
import { Details } from './details.ts';
import { type ContainerFacts, momentOfContainer, type PodFacts } from './facts.ts';
import { mountLinks, mountPaths, volumeCard, volumesOf } from './volumes.ts';

export interface InsideOptions {
  /** Whether a container that was replaced has a box of its own, beside the new one. */
  readonly hasOldBoxes: boolean;
  /** Whether the kubelet has a box and arrows. If not, the containers name it. */
  readonly hasKubelet: boolean;
  readonly maxContainers: number;
  readonly isTight: boolean;
  /** The number of characters in a line of the events or the log. Other values are a little shorter. */
  readonly lineLength: number;
  /** Leaves out the images, and the state of a container that runs. */
  readonly isBare?: boolean;
}

const oldWidth = 150;

export class Inside {
  /** The containers that there is room for. Those that fail or have changed are kept. */
  readonly containers: readonly ContainerFacts[];
  private readonly facts: PodFacts;
  private readonly context: FormContext;
  private readonly options: InsideOptions;
  private readonly padding: Group['padding'];

  constructor(facts: PodFacts, context: FormContext, options: InsideOptions) {
    this.facts = facts;
    this.context = context;
    this.options = options;
    this.padding = options.isTight ? [9, 5] : undefined;
    const rankOf = ({ restart, exit, look, role }: ContainerFacts): number =>
      restart ? 4 : tones[look] === 'failed' ? 3 : exit ? 2 : Number(role !== 'initContainer');
    const debuggers = facts.containers.filter(({ role }) => role === 'ephemeralContainer');
    // Of the ephemeral containers, only the newest is drawn.
    const kept = facts.containers
      .filter((each) => !debuggers.slice(0, -1).includes(each))
      .toSorted((a, b) => rankOf(b) - rankOf(a))
      .slice(0, options.maxContainers);
    this.containers = facts.containers.filter((each) => kept.includes(each));
  }

  get box(): Group {
    const { facts, context, containers, padding } = this;
    const hidden = facts.containers.length - containers.length;
    const cards = containers.flatMap((each) => [this.container(each), this.oldContainer(each)]);
    const title = [
      heading(facts.pod),
      this.note(),
      hidden > 0 && text('caption', common('more', hidden)),
    ];
    const volumes = this.volumeCards(false);
    const pod = box(
      'pod',
      [
        grid(this.options.isBare && facts.prefix ? 1 : title.length, title, { gap: [12, 0] }),
        column(
          [
            row(cards, this.targetLinks.length > 0 ? { gap: padding ? 24 : 84 } : {}),
            volumes.length > 0 && row(volumes),
            this.hasNetwork && row([this.network(), this.oldPause()]),
          ],
          { gap: padding ? 12 : 20 },
        ),
      ],
      {
        ...partOf(facts.pod, context),
        tone: facts.isNodeOff ? 'quiet' : podState(facts.pod, context).tone,
        removedIn: this.removedIn,
        gap: padding ? 7 : 9,
        padding: padding ? [10, 8] : [16, 12],
      },
    );
    const onNode = this.volumeCards(true);
    return onNode.length > 0 ? column([pod, row(onNode)], { gap: 16 }) : pod;
  }

  get links(): Link[] {
    const mounts = this.context.fields.has('volumes')
      ? this.containers.flatMap((each) => mountLinks(each, this.facts))
      : [];
    // The lines to the address would cross the volumes.
    return [...(mounts.length > 0 ? mounts : this.networkLinks), ...this.targetLinks];
  }

  private volumeCards(isOnNode: boolean): Group[] {
    return (this.context.fields.has('volumes') ? volumesOf(this.facts) : [])
      .filter(({ hostPath }) => (hostPath !== undefined) === isOnNode)
      .map((volume) => volumeCard(volume, this.facts, this.options.lineLength));
  }

  /** The arrow from an ephemeral container to the one whose processes it sees. */
  private get targetLinks(): Link[] {
    return this.containers.flatMap(({ id, spec }): Link[] => {
      const target = this.containers.find(({ name }) => name === spec.targetContainerName);
      const label = this.padding ? undefined : text('value', '--target', { tone: 'accent' });
      return target ? [{ from: id, to: target.id, style: 'path', axis: 'x', label }] : [];
    });
  }

  /** The lines from the containers to the address that they share. */
  private get networkLinks(): Link[] {
    if (!this.hasNetwork || this.facts.address === '' || this.facts.isStopped) return [];
    return this.containers
      .filter(({ status, role }) => status === 'Running' || role === 'ephemeralContainer')
      .map((each) => ({
        from: each.id,
        to: `${this.facts.prefix}network`,
        style: 'relation',
        axis: 'y',
        tone: 'network',
        addedIn: this.hasOldBox(each) ? 'restarted' : undefined,
      }));
  }

  private get hasNetwork(): boolean {
    return ['address', 'pause', 'ports'].some((field) => this.context.fields.has(field));
  }

  private get removedIn(): string | undefined {
    return this.facts.isStopped ? 'stopped' : undefined;
  }

  private hasOldBox({ restart }: ContainerFacts): boolean {
    return this.options.hasOldBoxes && restart !== undefined;
  }

  /** Says that the Pod is the same one, or else gives the state that no container shows. */
  private note(): Item | false {
    const { facts, context } = this;
    const { word, tone } = podState(facts.pod, context);
    if (facts.isGone || facts.view.look === 'terminating')
      return {
        ...word,
        addedIn: 'deleted',
        badge: context.fields.has('record') ? undefined : 'deleted',
      };
    if (facts.isNodeOff) return text('caption', say('nodeIsOff'), { tone: 'failed' });
    if (context.fields.has('ready') && tone === 'ready') return text('title', '✓ Ready', { tone });
    if (context.fields.has('phase'))
      return row([
        text('caption', 'phase'),
        text('title', facts.pod.status?.phase ?? '', { tone }),
      ]);
    if (facts.containers.some(({ restart }) => restart))
      return text('title', say('samePod'), { tone: 'ready', addedIn: 'restarted' });
    return (
      tone !== 'ready' &&
      !this.containers.some(({ status }) => status === facts.view.status) &&
      word
    );
  }

  private title({ role, name, path }: ContainerFacts): Item {
    // `kubectl run` names the container like its Pod. Its image then says more.
    if (this.facts.containers.length === 1 && name === this.facts.view.name)
      return text('title', say(role));
    const items = [
      text('caption', say(role)),
      text('name', shorten(name, 18), { field: { path: `${path}.name` } }),
    ];
    return grid(this.containers.length > 1 && this.options.isTight ? 1 : 2, items);
  }

  private oldContainer(container: ContainerFacts): Item | false {
    const { earlier } = container;
    if (earlier && this.options.hasOldBoxes && !container.restart)
      return box(
        'card',
        [
          text('caption', say('image')),
          text('name', shortImage(earlier.image)),
          earlier.problem !== undefined &&
            text('title', `✕ ${earlier.problem}`, { tone: 'failed' }),
        ],
        { id: `old/${container.id}`, removedIn: 'new-image', padding: this.padding },
      );
    const removedIn = this.facts.killedPause ? 'restarted' : 'exited';
    return (
      this.hasOldBox(container) &&
      box(
        'card',
        [
          this.title(container),
          grid(
            this.options.isTight ? 1 : 2,
            [
              text('caption', say('image')),
              text('name', shortImage(container.exit?.record.image ?? container.image)),
            ],
            { gap: [7, 0] },
          ),
          text('title', say(this.facts.killedPause ? 'stopped' : 'exited'), {
            badge: this.exitBadge,
            addedIn: removedIn,
          }),
          this.exitReason(container),
        ],
        {
          id: `old/${container.id}`,
          removedIn,
          minWidth: oldWidth,
          padding: this.padding,
        },
      )
    );
  }

  /** After the pause container was killed, the exits are only a part of the restart. */
  private get exitBadge(): string | undefined {
    return this.facts.killedPause ? undefined : 'exited';
  }

  private container(container: ContainerFacts): Group {
    const { name, image, path, look, status, role, exitCode, restart, variables, earlier } =
      container;
    const { facts, context } = this;
    const { fields } = context;
    const { isBare, lineLength } = this.options;
    const moment = momentOfContainer(container, facts);
    const { isNodeOff, stoppedAt } = this.facts;
    const isNew = this.hasOldBox(container);
    const isAdded = isNew || (moment.id === 'debugged' && moment.at !== undefined);
    const isStopped = this.facts.isStopped || isNodeOff;
    const tone = isStopped ? 'quiet' : tones[look];
    const state = isStopped ? say('stopped') : look === 'running' ? common('notReady') : status;
    const counts = [
      !isStopped && exitCode !== undefined && text('caption', say('exitCode', exitCode), { tone }),
      fields.has('restarts') && this.restarts(container),
    ];
    const term = {
      container: [],
      initContainer: ['init-container'],
      sidecar: ['sidecar-container'],
      ephemeralContainer: ['ephemeral-container'],
    }[role];
    return box(
      'card',
      [
        row([isAdded && text('title', common('added'), { tone: 'accent' }), this.title(container)]),
        (!isBare || earlier !== undefined) &&
          row([
            text('caption', say('image')),
            text('pair', shortImage(image), {
              names: [image, 'image'],
              ...(earlier && { badge: 'new-image', addedIn: 'new-image' }),
              field: { path: `${path}.image` },
            }),
          ]),
        fields.has('env') &&
          variables.length > 0 &&
          row(
            [
              text('caption', 'env'),
              text('value', shorten(variables.join(' '), 20), {
                tone:
                  earlier && earlier.variables.join() !== variables.join() ? 'accent' : undefined,
              }),
            ],
            {
              names: ['env', ...variables],
              field: { path: `${path}.env` },
            },
          ),
        ...new Details(facts, container, context, lineLength - 4).items,
        (!isBare || look !== 'ready' || isStopped) &&
          text('title', state, {
            tone,
            addedIn: this.removedIn,
            badge: stoppedAt && !this.options.hasKubelet ? 'stopped' : undefined,
          }),
        !isStopped && !isNew && (exitCode ?? restart) !== undefined && this.exitReason(container),
        counts.some(Boolean) && grid(this.containers.length > 1 ? 1 : 2, counts, { gap: [12, 3] }),
        restart && this.actor('restarted'),
        fields.has('container-logs') && logCards(container, facts, context, lineLength - 4),
        ...(fields.has('volumes') ? mountPaths(container, facts, lineLength) : []),
      ],
      {
        id: container.id,
        gap: this.options.isTight ? 0 : 3,
        names: [name, 'container', ...term],
        tone: isAdded ? 'accent' : tone,
        addedIn: isNew ? 'restarted' : undefined,
        removedIn: this.removedIn,
        badge: moment.at === undefined || isNew || facts.killedPause ? undefined : moment.id,
        grows: true,
        padding: this.padding,
        minWidth: this.containers.length > 1 || facts.prefix ? 0 : this.options.isTight ? 180 : 210,
      },
    );
  }

  private exitReason({ wasOomKilled, status }: ContainerFacts): Item | false {
    return (
      wasOomKilled &&
      status !== 'OOMKilled' &&
      !this.context.hidesCauses &&
      text('caption', 'OOMKilled', { tone: 'failed', names: ['OOMKilled'] })
    );
  }

  private restarts({ restarts, restart }: ContainerFacts): Item {
    const count = restart
      ? text('value', `${restarts - 1} → ${restarts}`, { tone: 'accent', addedIn: 'restarted' })
      : text('value', String(restarts));
    return row([text('caption', say('restartCount')), count], { names: ['RESTARTS'] });
  }

  /** Takes the place of the kubelet's arrow. */
  private actor(moment: string): Item | false {
    const word = this.context.fields.has('kubelet') ? 'byKubelet' : 'startedAgain';
    return (
      !this.options.hasKubelet &&
      text('caption', say(word), { tone: 'accent', badge: moment, addedIn: moment })
    );
  }

  private get hasOldPause(): boolean {
    return (
      this.options.hasOldBoxes &&
      this.context.fields.has('pause') &&
      this.facts.newPauseAt !== undefined &&
      this.containers.length === 1
    );
  }

  private oldPause(): Item | false {
    const removedIn = 'pause-killed';
    return (
      this.hasOldPause &&
      box(
        'card',
        [
          text('title', say('pause')),
          text('value', this.facts.killedPause?.address ?? '', { tone: 'network', removedIn }),
          text('title', say('killed'), { badge: removedIn, addedIn: removedIn }),
        ],
        { id: 'old-pause', removedIn, minWidth: oldWidth, padding: this.padding },
      )
    );
  }

  private network(): Group {
    const { killedPause, newPauseAt } = this.facts;
    const { hasOldPause } = this;
    const hasPause = this.context.fields.has('pause');
    const isKilled = hasPause && killedPause !== undefined && !hasOldPause;
    const isAbsent = this.facts.address === '' && !this.facts.view.pausePid && !killedPause;
    return box(
      isAbsent ? 'outline' : 'card',
      [
        hasPause &&
          row([
            hasOldPause && text('title', common('added'), { tone: 'accent' }),
            text('title', say('pause')),
            isAbsent && text('caption', say('notRunning')),
            isKilled &&
              text('title', say(newPauseAt ? 'killedAndReplaced' : 'killed'), {
                tone: 'failed',
                badge: 'pause-killed',
                addedIn: 'pause-killed',
              }),
          ]),
        this.context.fields.has('address') && this.address(),
        this.context.fields.has('ports') && this.ports(),
        newPauseAt !== undefined && this.actor('new-address'),
      ],
      {
        id: `${this.facts.prefix}network`,
        names: hasPause ? ['pause', 'pause-container'] : ['IP'],
        tone: isAbsent ? 'quiet' : 'network',
        addedIn: hasOldPause ? 'new-address' : undefined,
        removedIn: this.removedIn,

        grows: true,
        padding: this.padding,
      },
    );
  }

  private ports(): Item {
    const ports = this.context.observer.runtime.get(this.facts.view.uid)?.listening ?? [];
    return row([
      text('caption', say('listensOn')),
      text('focus', ports.slice(0, 4).join(' ') || say('none'), { tone: 'network' }),
    ]);
  }

  private address(): Item {
    const { address, killedPause, keptAddressAt, view } = this.facts;
    if (address === '') return text('caption', say('noAddress'));
    const before = killedPause?.address ?? address;
    const value = text('focus', address, {
      tone: before === address ? 'network' : 'accent',
      names: [address, 'IP'],
      field: { path: 'status.podIP' },
      removedIn: this.removedIn,
    });
    const shown = this.hasOldPause ? value : changedValue(value, before, 'new-address');
    const label = view.hostNetwork
      ? say('nodeAddress')
      : say(this.context.fields.has('pause') ? 'holdsAddress' : 'address');
    return column([
      text('caption', label),
      row(
        [
          shown,
          keptAddressAt !== undefined &&
            text('title', say('sameAddress'), {
              tone: 'ready',
              badge: 'address-kept',
              addedIn: 'address-kept',
            }),
        ],
        { gap: 12 },
      ),
    ]);
  }
}
