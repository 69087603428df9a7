/** Draws the Service itself. */
import { isDeepEqual } from '../../../../api/equal.ts';
import type { Service, ServicePort } from '../../../../api/types.gen.ts';
import { box, changedValue, column, type Items, row, text } from '../../../../lib/picture/items.ts';
import type { Group, Item, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/service.ts';
import { outlineCard } from '../../cards.ts';
import { heading, isDeleted, labelPair, partOf, shorten } from '../../object-items.ts';
import type { ServiceFacts } from './facts.ts';

/** The room that an arrangement is for: a whole pane, half of one, or a phone. */
export type Width = 'wide' | 'medium' | 'narrow';

const portTerms = { nodePort: 'node-port', port: 'port', targetPort: 'target-port' } as const;
type PortName = keyof typeof portTerms;

/** Returns a port's field name and its number. */
export function portTexts(
  name: PortName,
  { service, port }: ServiceFacts,
  value = String(port?.[name]),
): [Text, Text] {
  const index = service?.spec.ports?.indexOf(port as ServicePort);
  const part = {
    names: [name, portTerms[name]],
    field: service && { path: `spec.ports.${index}.${name}`, uid: service.metadata.uid },
  };
  return [text('caption', name, part), text('name', value, { ...part, tone: 'network' })];
}

/** `nodePort 30080 → port 80 → targetPort 8080` */
function portPath(facts: ServiceFacts, width: Width): Group {
  const names = (Object.keys(portTerms) as PortName[]).filter((name) => facts.port?.[name]);
  return row(
    names.flatMap((name, index) => [
      index > 0 && text('caption', '→'),
      (width === 'wide' ? row : column)(portTexts(name, facts), { gap: [7, 0] }),
    ]),
    { gap: width === 'wide' ? 7 : 3, verticalAlign: 'end' },
  );
}

function addressLines(
  { spec: { clusterIP } }: Service,
  { context: { fields, path } }: ServiceFacts,
  width: Width,
): Items {
  if (clusterIP === 'None')
    return [text('caption', say('headless'), { names: ['headless-service'] })];
  if (!clusterIP || !fields.has('address')) return [];
  const part = { names: [clusterIP, 'cluster-ip', 'ClusterIP'], field: { path: 'spec.clusterIP' } };
  const isMain = path === undefined;
  return [
    row([
      (isMain || width === 'wide') && text('caption', 'ClusterIP', part),
      text(isMain ? 'focus' : 'name', clusterIP, { ...part, tone: 'network' }),
      !isMain &&
        fields.has('virtual') &&
        text('caption', say(width === 'wide' ? 'virtual' : 'virtualShort')),
    ]),
    isMain && fields.has('virtual') && text('caption', say('virtual'), { tone: 'network' }),
  ];
}

function selectorLine(service: Service, { context }: ServiceFacts, width: Width): Item {
  const [now = {}, before = now] = [service, context.changes.before(service)].map(
    (each) => each?.spec.selector,
  );
  const removed = Object.entries(before).filter(([key, value]) => now[key] !== value);
  const pairs = [
    ...removed.map(([key, value]) => labelPair(key, value, { removedIn: 'changed' })),
    ...Object.entries(now).map(([key, value]) =>
      labelPair(key, value, {
        field: { path: `spec.selector.${key}` },
        addedIn: before[key] === value ? undefined : 'changed',
      }),
    ),
  ];
  const isOneLine = pairs.length < 3 && (width === 'wide' || context.path === undefined);
  return row([
    text('caption', say(pairs.length > 0 ? 'selector' : 'noSelector'), { names: ['selector'] }),
    (isOneLine ? row : column)(pairs),
  ]);
}

/** Returns the old and the new `targetPort`, if it has just changed. */
function changedTarget(before: Service | undefined, facts: ServiceFacts): Group | undefined {
  const { port, rule, context } = facts;
  const old = before?.spec.ports?.find(({ name }) => name === port?.name)?.targetPort;
  if (rule || !context.fields.has('ports') || !port || !old || old === port.targetPort)
    return undefined;
  const [name, value] = portTexts('targetPort', facts);
  return column([name, changedValue(value, String(old), 'changed')], { gap: 0 });
}

export function serviceBox(facts: ServiceFacts, width: Width): Group {
  const { service, context, port, rule, endpoints, call } = facts;
  const { fields, outlines, changes, path, hidesCauses } = context;
  if (service === undefined) {
    const outline = outlines.find(({ kind }) => kind === 'Service');
    const size = { minWidth: 150, minHeight: 60 };
    return outline
      ? outlineCard(outline, size)
      : box('outline', [text('caption', say('noService'))], { id: 'service', ...size });
  }
  const part = partOf(service, context);
  if (isDeleted(service, context))
    return box('virtual', [heading(service), text('caption', common('deleted'))], {
      ...part,
      tone: 'quiet',
    });
  const before = changes.before(service);
  const { type = '', ports = [] } = service.spec;
  const explainsEmptyRule =
    rule && endpoints.now.length === 0 && !hidesCauses && width !== 'narrow';
  const isRetyped =
    before !== undefined && before.spec.type !== type && width !== 'narrow' && !call;
  const hasSelector = fields.has('selector') || explainsEmptyRule;
  const isReselected =
    hasSelector &&
    before !== undefined &&
    !isDeepEqual(before.spec.selector, service.spec.selector);
  // On a phone, a ping takes the ports' room.
  const hasPorts = fields.has('ports') && !(facts.ping && width === 'narrow');
  const target = changedTarget(before, facts);
  const items = [
    row([
      text('caption', 'Service'),
      text('name', shorten(service.metadata.name, width === 'wide' ? 32 : 16), {
        field: { path: 'metadata.name' },
        badge: isRetyped || isReselected || target ? undefined : 'changed',
      }),
    ]),
    isRetyped &&
      changedValue(
        text('value', type, { field: { path: 'spec.type' } }),
        before.spec.type,
        'changed',
      ),
    ...addressLines(service, facts, width),
    hasSelector &&
      row(
        [
          selectorLine(service, facts, width),
          isReselected && text('caption', '', { badge: 'changed' }),
        ],
        { gap: 0 },
      ),
    port &&
      hasPorts &&
      row([
        rule ? portPath(facts, width) : row(portTexts('port', facts)),
        ports.length > 1 &&
          !(rule && port.nodePort && width === 'narrow') &&
          text('caption', `+${ports.length - 1}`),
      ]),
    target,
    path === undefined &&
      text('title', say('endpoints', endpoints.now.length), {
        names: ['endpoint', 'Endpoints'],
        badge: 'endpoints',
        addedIn: 'endpoints',
        tone: endpoints.now.length === 0 ? 'failed' : undefined,
      }),
  ];
  return box('virtual', items, {
    ...part,
    tone: 'network',
    badge: 'created',
    addedIn: 'created',
    padding: rule && width === 'narrow' ? [14, 8] : undefined,
  });
}
