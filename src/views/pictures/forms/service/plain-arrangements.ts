/** Draws a Service without a rule. */
import { box, column, row, space, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Link } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/service.ts';
import { shorten } from '../../object-items.ts';
import {
  backendBox,
  backendLinks,
  backendList,
  emptyBox,
  outcomeText,
  tallyItem,
} from './backend-items.ts';
import type { Backend } from './backends.ts';
import { callerBox, nodeHeading, sentLink } from './caller-items.ts';
import type { ServiceFacts } from './facts.ts';
import { portTexts, serviceBox, type Width } from './service-box.ts';
import { noTally } from './tallies.ts';

/** The Service above its Pods, without a caller. */
export function arrangeTree(
  facts: ServiceFacts,
  shown: readonly Backend[],
  width: Width,
): Arrangement {
  const { observer, fields } = facts.context;
  const gap = width === 'narrow' ? 6 : 14;
  const service = { ...serviceBox(facts, width), keepsSize: true };
  const nodeOf = ({ pod }: Backend): string =>
    pod && fields.has('node') ? observer.machineOf(pod) : '';
  const countOf = ({ receiver }: Backend): Group =>
    row([
      text('caption', say('answers')),
      tallyItem(facts.tallies.get(receiver) ?? noTally, 1, 'narrow'),
    ]);
  const groups = [...new Set(shown.map(nodeOf))].toSorted().map((node) => {
    const own = shown.filter((each) => nodeOf(each) === node);
    const pods = row(
      own.map((each) =>
        column(
          [
            { ...backendBox(each, facts, width), keepsSize: true },
            fields.has('count') && countOf(each),
          ],
          { gap: 3 },
        ),
      ),
      { gap },
    );
    if (node === '') return pods;
    const ip = fields.has('address') ? observer.machines.get(node)?.description.ip : undefined;
    const title = column(
      [nodeHeading(node), ip !== undefined && text('value', ip, { tone: 'node' })],
      { gap: 0 },
    );
    return box('machine', [pods, title], {
      id: `machine/${node}`,
      key: `machine/${node}`,
      names: [node],
      gap: 4,
    });
  });
  const hidden = facts.backends.length - shown.length;
  const footer = hidden > 0 && text('caption', common('more', hidden));
  const root = column(
    [
      column([service], { minHeight: 100 }),
      space({ height: width === 'narrow' ? 34 : 48 }),
      row(groups.length > 0 ? groups : [emptyBox()], { gap }),
      footer,
    ],
    { gap: 3 },
  );
  return { root, links: backendLinks(service.id ?? '', shown, facts, 'y') };
}

function nodePortBox(facts: ServiceFacts): Group {
  const {
    access: { node },
    port,
    context,
  } = facts;
  const [name, number] = portTexts('nodePort', facts);
  const opening = port?.nodePort
    ? row([context.fields.has('ports') ? name : { ...name, text: say('port') }, number])
    : text('caption', say('noNodePort'));
  return box('machine', [node ? nodeHeading(node) : text('title', say('anyNode')), opening], {
    id: 'node',
    key: node && `machine/${node}`,
    names: [node ?? 'node'],
    keepsSize: true,
    minWidth: 150,
  });
}

/** Caller, node, Service and Pods in the order of their ports. */
export function arrangeChain(
  facts: ServiceFacts,
  shown: readonly Backend[],
  width: Width,
): Arrangement {
  const { access, call, chosen, port } = facts;
  const axis = width === 'wide' ? 'x' : 'y';
  const service = serviceBox(facts, width === 'wide' ? 'medium' : width);
  const id = service.id ?? '';
  const node = access.by === 'NodePort' && nodePortBox(facts);
  const links = [sentLink(facts, node ? 'node' : id, axis)];
  const hasPassed = chosen !== undefined || call?.obstacle === 'noEndpoints';
  if (node && port?.nodePort)
    links.push({
      from: 'node',
      to: id,
      axis,
      style: hasPassed ? 'path' : 'possible',
      badge: 'forwarded',
      addedIn: 'forwarded',
    });
  const fan = backendLinks(id, shown, facts, 'x');
  const marked = fan.findLast(({ style }) => style === 'possible');
  const badgeOf = (link: Link): string | undefined =>
    link === marked ? 'endpoints' : link.style === 'path' && !node ? 'forwarded' : undefined;
  links.push(...fan.map((link) => ({ ...link, badge: badgeOf(link) })));
  const stops = [
    callerWithFailure(facts),
    node,
    { ...service, keepsSize: true, minWidth: 150, minHeight: 60 },
  ];
  const way =
    axis === 'x' ? row(stops, { gap: 56 }) : column(stops, { gap: width === 'narrow' ? 28 : 40 });
  return {
    root: row([way, backendList(shown, facts, width)], { gap: width === 'narrow' ? 44 : 70 }),
    links,
  };
}

/** The caller shows the failure of a request that was sent to no Pod. */
function callerWithFailure({ access, call }: ServiceFacts): Group {
  const caller = callerBox(access.caller);
  const failure = call?.obstacle && outcomeText(call);
  return failure
    ? { ...caller, items: [...caller.items, { ...failure, badge: 'failed' }] }
    : caller;
}

/** The caller learns the Pods' addresses and connects to one itself: a headless Service's client, or a proxy. */
export function arrangeDirect(
  facts: ServiceFacts,
  shown: readonly Backend[],
  width: Width,
): Arrangement {
  const service = serviceBox(facts, width === 'wide' ? 'medium' : width);
  const caller = { ...callerWithFailure(facts), badge: 'sent', keepsSize: false };
  const label = text('caption', say('podAddresses'), { tone: 'network' });
  return {
    root: row([column([service, caller], { gap: 50 }), backendList(shown, facts, width)], {
      gap: width === 'narrow' ? 36 : 80,
    }),
    links: [
      {
        from: service.id ?? '',
        to: 'caller',
        style: 'dashed',
        axis: 'y',
        tone: 'network',
        label,
        badge: 'endpoints',
      },
      ...backendLinks('caller', shown, facts, 'x'),
    ],
  };
}

/** An ExternalName Service is only a DNS record. */
export function arrangeAlias(facts: ServiceFacts, name: string): Arrangement {
  const service = serviceBox({ ...facts, port: undefined }, 'medium');
  const field = { path: 'spec.externalName', uid: service.key ?? '' };
  const target = box(
    'card',
    [text('caption', 'externalName'), text('name', shorten(name, 44), { names: [name], field })],
    { id: 'alias' },
  );
  return {
    root: column([service, target], { gap: 56 }),
    links: [
      {
        from: service.id ?? '',
        to: 'alias',
        style: 'dashed',
        tone: 'network',
        label: text('caption', say('alias')),
      },
    ],
  };
}
