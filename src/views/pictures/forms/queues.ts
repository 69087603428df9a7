/** Draws held components with their work queues: what one took, what it wrote, and whose queue that fills. */
import { type ApiObject, keyOf } from '../../../api/object.ts';
import type { Deployment, Pod } from '../../../api/types.gen.ts';
import { queues as keys } from '../../../lesson/subject/forms/queues.ts';
import {
  controllerByKind,
  type HoldView,
  kubeletComponent,
  machineOfKubelet,
  schedulerComponent,
} from '../../../lib/holds.ts';
import { box, column, foldable, row, text } from '../../../lib/picture/items.ts';
import type { Phrase } from '../../../lib/picture/phrase.ts';
import type { Arrangement, Group, Link } from '../../../lib/picture/picture.ts';
import { say } from '../../../lib/picture/words/queues.ts';
import { objectCard, outlineCard, podCard } from '../cards.ts';
import type { Form, FormContext } from '../form.ts';
import { partOf, shorten, shortName } from '../object-items.ts';

/** How many objects, and how many items of a queue, are drawn. */
const maxObjects = 4;
const maxItems = 3;

const idOf = (component: string): string => `component/${component}`;
const holdOf = (component: string, { observer }: FormContext): HoldView | undefined =>
  observer.holds.find((each) => each.component === component);
const isPod = (object: ApiObject): object is Pod => object.kind === 'Pod';

/** Returns the components that the fields name. `kubelet` is those of the subject's nodes, or else of its Pods. */
function componentsOf({ fields, machines, objects, observer }: FormContext): string[] {
  const hosts = objects.filter(isPod).flatMap((pod) => observer.machineOf(pod) || []);
  const kubelets = [...new Set(machines.length > 0 ? machines : hosts)].map(kubeletComponent);
  return keys.fields
    .filter((field) => fields.has(field))
    .flatMap((field) => (field === 'kubelet' ? kubelets : field));
}

function itemName(key: string, { objects }: FormContext): string {
  const object = objects.find((each) => keyOf(each) === key);
  return object ? shortName(object) : shorten(key.replace(/^default\//, ''));
}

function componentCard(component: string, context: FormContext): Group {
  const hold = holdOf(component, context);
  const { items = [], size = 0, taken } = hold ?? {};
  const state = hold ? (hold.machine ? 'held' : 'notRunning') : 'works';
  const queue = [
    text('caption', say('queue')),
    ...items
      .slice(0, maxItems)
      .map((key) => text('value', itemName(key, context), { tone: 'waiting' })),
    size > maxItems && text('caption', say('more', size - maxItems)),
    size === 0 && text('value', say('empty'), { tone: 'quiet' }),
  ];
  const rows = [
    row(
      [text('name', component), text('caption', say(state), { tone: hold ? 'warning' : 'ready' })],
      { wraps: 'whole' },
    ),
    taken &&
      taken.at >= context.changes.start &&
      row([
        text('caption', say('took')),
        text('value', itemName(taken.item, context), { tone: 'accent' }),
      ]),
    hold &&
      foldable(
        'low',
        box('area', queue, { padding: 'slim' }),
        row(queue, { frame: 'area', padding: 'slim', wraps: 'whole' }),
      ),
  ];
  return box('card', rows, { id: idOf(component), names: [component], keepsSize: true });
}

function cardOf(object: ApiObject, context: FormContext): Group {
  if (!isPod(object)) {
    const replicas = (object as Deployment).spec?.replicas;
    return objectCard(object, context, [
      replicas !== undefined && text('value', `replicas: ${replicas}`),
    ]);
  }
  const { nodeName } = object.spec;
  const node = nodeName
    ? text('value', nodeName, { tone: 'node', field: { path: 'spec.nodeName' } })
    : text('caption', say('noNode'));
  const apiPhase = text('value', `phase: ${object.status?.phase ?? 'Pending'}`, {
    field: { path: 'status.phase' },
  });
  const runs =
    hasRunningContainer(object, context) &&
    text('caption', say('containerRuns'), { tone: 'ready' });
  return podCard(object, context, [row([node, apiPhase], { wraps: 'whole' })], { state: runs });
}

const hasRunningContainer = ({ metadata }: Pod, { observer }: FormContext): boolean =>
  [...(observer.runtime.get(metadata.uid)?.containers.values() ?? [])].some(
    ({ state }) => state === 'running',
  );

/** Returns what a component has done to an object since the last action, apart from a workload's status. */
function deedOf(component: string, object: ApiObject, context: FormContext): Phrase | undefined {
  const machine = machineOfKubelet(component);
  const user = machine === undefined ? component : context.observer.nodeOn(machine)?.metadata.name;
  const writes = context.changes
    .writesOf(object)
    .filter(({ record }) => record.user.endsWith(`:${user}`));
  if (writes.some(({ record }) => record.verb === 'create')) return say('created');
  if (
    writes.some(
      ({ record }) => record.object.metadata.deletionTimestamp || record.verb === 'delete',
    )
  )
    return say('deleted');
  if (!isPod(object)) {
    const hasNewSpec = writes.some(
      ({ record, previous }) => record.object.metadata.generation !== previous?.metadata.generation,
    );
    return hasNewSpec ? say('changed') : undefined;
  }
  if (component === schedulerComponent)
    return writes.length > 0 && object.spec.nodeName ? say('bound') : undefined;
  const hasStarted = context.changes
    .ofType('container')
    .some(
      ({ record }) =>
        record.machine === machine &&
        record.uid === object.metadata.uid &&
        record.state === 'running',
    );
  if (hasStarted) return say('started');
  if (writes.length === 0) return undefined;
  return say(machine === undefined ? 'changed' : 'reported');
}

function isQueued(object: ApiObject, component: string, context: FormContext): boolean {
  const isOfKind = isPod(object)
    ? component === schedulerComponent || machineOfKubelet(component) !== undefined
    : component === controllerByKind[object.kind];
  return isOfKind && holdOf(component, context)?.items.includes(keyOf(object)) === true;
}

function arrange(context: FormContext): Arrangement {
  const components = componentsOf(context);
  const actors = context.path === 'fill' ? [] : components.splice(0, 1);
  const all = context.objects.filter(({ kind }) => kind !== 'Node');
  const objects = all.slice(0, maxObjects);
  const linkOf = (from: string, to: string, label: Phrase, style: Link['style']): Link => ({
    from,
    to,
    style,
    label: text('caption', label),
    ...(style === 'path' && { tone: 'accent' }),
  });
  const written = [...actors, ...components].flatMap((actor) =>
    objects.flatMap((object) => {
      const deed = deedOf(actor, object, context);
      return deed ? linkOf(idOf(actor), partOf(object, context).id, deed, 'path') : [];
    }),
  );
  const watched = components.flatMap((component) =>
    objects
      .filter((object) => isQueued(object, component, context))
      .map((object) => linkOf(partOf(object, context).id, idOf(component), say('watch'), 'dashed')),
  );
  const hidden = all.length - objects.length;
  const cards = [
    ...objects.map((object) => cardOf(object, context)),
    ...context.outlines.map((outline) => outlineCard(outline)),
    ...(hidden > 0 ? [text('caption', say('more', hidden))] : []),
  ];
  const stages = [
    actors.map((name) => componentCard(name, context)),
    cards,
    components.map((name) => componentCard(name, context)),
  ].filter((stage) => stage.length > 0);
  const groups = stages.map((stage) => column(stage, { keepsSize: true, wraps: 'whole' }));
  return { root: row(groups, { gap: [84, 40], wraps: 'whole' }), links: [...written, ...watched] };
}

export const queues: Form = {
  title: say('title'),
  appliesTo: () => false,
  draw: (context) => ({ ...arrange(context), moments: [] }),
};
