/** Draws the Service itself. */
import { isDeepEqual } from '../../../../api/equal.ts';
import type { Service, ServicePort } from '../../../../api/types.gen.ts';
import {
  box,
  briefText,
  changedValue,
  column,
  foldable,
  grid,
  type Items,
  row,
  text,
} from '../../../../lib/picture/items.ts';
import type { Group, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/service.ts';
import { outlineCard, serviceCard } from '../../cards.ts';
import { isDeleted, labelPair } from '../../object-items.ts';
import type { ServiceFacts } from './facts.ts';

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
const portPath = (facts: ServiceFacts): Group =>
  row(
    (Object.keys(portTerms) as PortName[])
      .filter((name) => facts.port?.[name])
      .map((name) => portTexts(name, facts))
      .flatMap((texts, index) => [
        index > 0 && text('caption', '→', { priority: 'high' }),
        foldable('medium', row(texts), column(texts)),
      ]),
    { verticalAlign: 'end' },
  );

function addressLines({ spec: { clusterIP } }: Service, { context }: ServiceFacts): Items {
  if (clusterIP === 'None')
    return [text('caption', say('headless'), { names: ['headless-service'] })];
  if (!clusterIP || !context.fields.has('address')) return [];
  const part = { names: [clusterIP, 'cluster-ip', 'ClusterIP'], field: { path: 'spec.clusterIP' } };
  const [isMain, isVirtual] = [context.path === undefined, context.fields.has('virtual')];
  return [
    row([
      text('caption', 'ClusterIP', { ...part, priority: 'medium' }),
      text(isMain ? 'focus' : 'name', clusterIP, { ...part, tone: 'network' }),
      isVirtual && !isMain && briefText('caption', say('virtual'), say('virtualShort')),
    ]),
    isVirtual && isMain && text('caption', say('virtual'), { tone: 'network' }),
  ];
}

function selectorLine(service: Service, previous: Service | undefined, badge?: string): Group {
  const [now = {}, before = now] = [service.spec.selector, previous?.spec.selector];
  const pairs = [
    ...Object.entries(before)
      .filter(([key, value]) => now[key] !== value)
      .map(([key, value]) => labelPair(key, value, { removedIn: 'changed' })),
    ...Object.entries(now).map(([key, value]) =>
      labelPair(key, value, {
        field: { path: `spec.selector.${key}` },
        addedIn: before[key] === value ? undefined : 'changed',
      }),
    ),
  ];
  return row([
    text('caption', say(pairs.length > 0 ? 'selector' : 'noSelector'), { names: ['selector'] }),
    grid(pairs.length === 2 ? 2 : 1, pairs, { wraps: 'whole' }),
    badge !== undefined && text('caption', '', { badge }),
  ]);
}

/** Returns the old and the new `targetPort`, if it has just changed. */
function changedTarget(before: Service | undefined, facts: ServiceFacts): Group | undefined {
  const { port, rule, context } = facts;
  const old = before?.spec.ports?.find(({ name }) => name === port?.name)?.targetPort;
  if (rule || !context.fields.has('ports') || !port || !old || old === port.targetPort)
    return undefined;
  const [name, value] = portTexts('targetPort', facts);
  return column([name, changedValue(value, String(old), 'changed')]);
}

export function subjectCard(facts: ServiceFacts, lastRows: Items = []): Group {
  const { service, context, port, rule, endpoints, call, ping } = facts;
  const { fields, outlines, changes, hidesCauses } = context;
  if (service === undefined) {
    const outline = outlines.find(({ kind }) => kind === 'Service');
    return outline
      ? outlineCard(outline)
      : box('outline', [text('caption', say('noService'))], { id: 'service' });
  }
  if (isDeleted(service, context))
    return serviceCard(service, context, [text('caption', common('deleted'))], { tone: 'quiet' });
  const before = changes.before(service);
  const { type = '', ports = [], selector } = service.spec;
  const target = changedTarget(before, facts);
  const isRetyped = before !== undefined && before.spec.type !== type && !call;
  // The selector explains a rule without endpoints.
  const hasSelector = fields.has('selector') || (!!rule && !endpoints.now.length && !hidesCauses);
  const isReselected = hasSelector && !!before && !isDeepEqual(before.spec.selector, selector);
  const badge = isRetyped || target ? undefined : 'changed';
  const rows = [
    isRetyped &&
      changedValue(
        text('value', type, { field: { path: 'spec.type' } }),
        before.spec.type,
        'changed',
      ),
    ...addressLines(service, facts),
    hasSelector && selectorLine(service, before, isReselected ? badge : undefined),
    port &&
      fields.has('ports') &&
      row(
        [
          rule ? portPath(facts) : row(portTexts('port', facts)),
          ports.length > 1 && text('caption', `+${ports.length - 1}`, { priority: 'high' }),
        ],
        { priority: ping && 'high' },
      ),
    target,
    ...lastRows,
  ];
  return serviceCard(service, context, rows, {
    beside: [
      facts.changedAt !== undefined && !!badge && !isReselected && text('caption', '', { badge }),
    ],
    tone: 'network',
    badge: 'created',
    addedIn: 'created',
  });
}
