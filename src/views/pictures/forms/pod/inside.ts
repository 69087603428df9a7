/** Draws a Pod with its containers, above the pause container that they share. */
import {
  box,
  changedValue,
  column,
  foldable,
  grid,
  row,
  shrinking,
  space,
  text,
} from '../../../../lib/picture/items.ts';
import { moreText } from '../../../../lib/picture/list.ts';
import type { Group, Item, Link } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/pod.ts';
import { podCard } from '../../cards.ts';
import type { FormContext } from '../../form.ts';
import { podState, shorten, shortImage, tones } from '../../object-items.ts';
import { logCards } from './container-logs.ts';
import { Details } from './details.ts';
import { type ContainerFacts, momentOfContainer, type PodFacts } from './facts.ts';
import { mountLinks, mountPaths, volumeCard, volumesOf } from './volumes.ts';

interface InsideOptions {
  /** Whether a container that was replaced has a box of its own, beside the new one, while there is room. */
  readonly hasOldBoxes: boolean;
  /** Whether the kubelet has a card and arrows. If not, the containers name it. */
  readonly hasKubelet: boolean;
}

const maxContainers = 4;
const oldWidth = 150;

const rankOf = ({ restart, exit, look, role }: ContainerFacts): number =>
  restart ? 4 : tones[look] === 'failed' ? 3 : exit ? 2 : Number(role !== 'initContainer');

/** Keeps those that fail or have changed. Of the ephemeral containers, only the newest is drawn. */
function chooseContainers(all: readonly ContainerFacts[], count: number): ContainerFacts[] {
  const older = all.filter(({ role }) => role === 'ephemeralContainer').slice(0, -1);
  const kept = all
    .filter((each) => !older.includes(each))
    .toSorted((a, b) => rankOf(b) - rankOf(a))
    .slice(0, count);
  return all.filter((each) => kept.includes(each));
}

export class Inside {
  readonly containers: readonly ContainerFacts[];
  private readonly facts: PodFacts;
  private readonly context: FormContext;
  private readonly options: InsideOptions;

  constructor(facts: PodFacts, context: FormContext, options: InsideOptions) {
    this.facts = facts;
    this.context = context;
    this.options = options;
    this.containers = chooseContainers(facts.containers, maxContainers);
  }

  get card(): Group {
    const { facts, context } = this;
    const volumes = this.volumeCards(false);
    const layers = [
      shrinking([maxContainers, maxContainers, maxContainers, 2], (count) => this.row(count)),
      volumes.length > 0 && row(volumes),
      this.hasNetwork && this.networkRow(),
    ];
    const pod = podCard(facts.pod, context, [column(layers, { gap: 16 })], {
      beside: [this.note()],
      state: false,
      ...(facts.isNodeOff && { tone: 'quiet' }),
      removedIn: this.removedIn,
      links: this.links,
      gap: 8,
      grows: true,
    });
    const onNode = this.volumeCards(true);
    return onNode.length > 0 ? column([pod, row(onNode)], { gap: 16, grows: true }) : pod;
  }

  get hasLinks(): boolean {
    return this.links.length > 0;
  }

  private get links(): Link[] {
    const mounts = this.context.fields.has('volumes')
      ? this.containers.flatMap((each) => mountLinks(each, this.facts))
      : [];
    // The lines to the address would cross the volumes.
    return [...(mounts.length > 0 ? mounts : this.networkLinks), ...this.targetLinks];
  }

  private row(count: number): Group {
    const shown = chooseContainers(this.facts.containers, count);
    const [link] = this.targetLinks;
    const cards = shown.flatMap((each, index) => {
      const gap = link && index > 0 && space({ link, width: 14 });
      const [old, alone] = [this.oldContainer(each), this.container(each, false)];
      if (!old) return [gap, alone];
      const both = row([this.container(each, each.restart !== undefined), old], { grows: true });
      return [gap, foldable('medium', both, alone)];
    });
    return column([
      row(cards, { wraps: this.hasLinks ? undefined : 'whole', wrapsFrom: 'high' }),
      moreText(this.facts.containers.length - shown.length),
    ]);
  }

  private volumeCards(isOnNode: boolean): Group[] {
    return (this.context.fields.has('volumes') ? volumesOf(this.facts) : [])
      .filter(({ hostPath }) => (hostPath !== undefined) === isOnNode)
      .map((volume) => volumeCard(volume, this.facts));
  }

  /** The arrow from an ephemeral container to the one whose processes it sees. */
  private get targetLinks(): Link[] {
    return this.containers.flatMap(({ id, spec }): Link[] => {
      const target = this.containers.find(({ name }) => name === spec.targetContainerName);
      const label = text('value', '--target', { tone: 'accent', priority: 'low' });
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
    return row(items, { wraps: 'whole' });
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
        { id: `old/${container.id}`, removedIn: 'new-image' },
      );
    const removedIn = this.facts.killedPause ? 'restarted' : 'exited';
    return (
      this.hasOldBox(container) &&
      box(
        'card',
        [
          this.title(container),
          row(
            [
              text('caption', say('image')),
              text('name', shortImage(container.exit?.record.image ?? container.image)),
            ],
            { wraps: 'whole' },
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
        },
      )
    );
  }

  /** After the pause container was killed, the exits are only a part of the restart. */
  private get exitBadge(): string | undefined {
    return this.facts.killedPause ? undefined : 'exited';
  }

  /** @param isNew whether the container that it replaced is beside it. */
  private container(container: ContainerFacts, isNew: boolean): Group {
    const { name, image, path, look, status, role, exitCode, restart, variables, earlier } =
      container;
    const { facts, context } = this;
    const { fields } = context;
    const moment = momentOfContainer(container, facts);
    const { isNodeOff, stoppedAt } = this.facts;
    const isAdded = isNew || (moment.id === 'debugged' && moment.at !== undefined);
    const isStopped = this.facts.isStopped || isNodeOff;
    const tone = isStopped ? 'quiet' : tones[look];
    const state = isStopped ? say('stopped') : look === 'running' ? common('notReady') : status;
    const detail = this.containers.length > 2 ? 'medium' : 'high';
    const word = text('title', state, {
      tone,
      addedIn: this.removedIn,
      badge: stoppedAt && !this.options.hasKubelet ? 'stopped' : undefined,
      priority: look === 'ready' && !isStopped ? detail : undefined,
    });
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
        row(
          [
            text('caption', say('image')),
            text('pair', shortImage(image), {
              names: [image, 'image'],
              ...(earlier && { badge: 'new-image', addedIn: 'new-image' }),
              field: { path: `${path}.image` },
            }),
          ],
          { wraps: 'whole', priority: earlier ? undefined : detail },
        ),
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
        ...new Details(facts, container, context).items,
        word,
        !isStopped && !isNew && (exitCode ?? restart) !== undefined && this.exitReason(container),
        counts.some(Boolean) &&
          grid(this.containers.length > 1 ? 1 : 2, counts, { gap: [12, 3], wraps: 'whole' }),
        restart && this.actor('restarted'),
        fields.has('container-logs') && logCards(container, facts, context),
        ...(fields.has('volumes') ? mountPaths(container, facts) : []),
      ],
      {
        id: container.id,
        gap: 2,
        names: [name, 'container', ...term],
        tone: isAdded ? 'accent' : tone,
        addedIn: isNew ? 'restarted' : undefined,
        removedIn: this.removedIn,
        badge: moment.at === undefined || isNew || facts.killedPause ? undefined : moment.id,
        grows: true,
        minWidth: this.containers.length > 1 || facts.prefix ? 0 : 210,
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
    const part = { tone: 'accent', badge: moment, addedIn: moment } as const;
    return !this.options.hasKubelet && text('caption', say(word), part);
  }

  private networkRow(): Group {
    const { killedPause, newPauseAt } = this.facts;
    const hasOldPause =
      this.options.hasOldBoxes &&
      this.context.fields.has('pause') &&
      newPauseAt !== undefined &&
      this.containers.length === 1;
    if (!hasOldPause) return this.network(false);
    const removedIn = 'pause-killed';
    const old = box(
      'card',
      [
        text('title', say('pause')),
        text('value', killedPause?.address ?? '', { tone: 'network', removedIn }),
        text('title', say('killed'), { badge: removedIn, addedIn: removedIn }),
      ],
      { id: 'old-pause', removedIn, minWidth: oldWidth },
    );
    return foldable('medium', row([this.network(true), old]), this.network(false));
  }

  /** @param hasOldPause whether the pause container that was killed is beside it. */
  private network(hasOldPause: boolean): Group {
    const { killedPause, newPauseAt } = this.facts;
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
        this.context.fields.has('address') && this.address(hasOldPause),
        this.context.fields.has('ports') && this.ports(),
        newPauseAt !== undefined && this.actor('new-address'),
      ],
      {
        id: `${this.facts.prefix}network`,
        names: hasPause ? ['pause', 'pause-container'] : ['IP'],
        tone: isAbsent ? 'quiet' : 'network',
        addedIn: hasOldPause ? 'new-address' : undefined,
        grows: true,
        removedIn: this.removedIn,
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

  private address(hasOldPause: boolean): Item {
    const { address, killedPause, keptAddressAt, view } = this.facts;
    if (address === '') return text('caption', say('noAddress'));
    const before = killedPause?.address ?? address;
    const value = text('focus', address, {
      tone: before === address ? 'network' : 'accent',
      names: [address, 'IP'],
      field: { path: 'status.podIP' },
      removedIn: this.removedIn,
    });
    const shown = hasOldPause ? value : changedValue(value, before, 'new-address');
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
        { gap: [12, 1], wraps: 'whole' },
      ),
    ]);
  }
}
