/** Draws the way of HTTP requests: through a proxy and the rules of its routes, to Services. */
import type { ReferenceGrant } from '../../../../addons/gateway/api/types.ts';
import type { Ingress, Service } from '../../../../api/types.gen.ts';
import { box, column, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/network.ts';
import type { Form, FormContext } from '../../form.ts';
import { heading, partOf, shorten } from '../../object-items.ts';
import {
  latestProxied,
  type ProxiedRequest,
  type RouteFacts,
  type RouteRule,
  routesOf,
} from './route-facts.ts';
import { proxyBox } from './route-proxy.ts';
import {
  allOf,
  missingBox,
  namedOf,
  namespaceText,
  onlyInLessons,
  readyCountOf,
  tight,
  verdictText,
  wayOf,
} from './shared.ts';

interface Facts {
  readonly context: FormContext;
  readonly routes: readonly RouteFacts[];
  readonly request: ProxiedRequest | undefined;
  /** The rule that the request matched. */
  readonly chosen: RouteRule | undefined;
}

const ruleId = ({ object }: RouteFacts, index: number): string => `${object.metadata.uid}/${index}`;

function clientBox({ request }: Facts): Group {
  const { host = '', path = '', status = 0 } = request ?? {};
  const items = [
    row([
      text('title', say('laptop')),
      status > 0 &&
        text('name', `${status < 400 ? '✓' : '✕'} ${status}`, {
          tone: status < 400 ? 'ready' : 'failed',
        }),
    ]),
    request && text('value', shorten(host, 20)),
    request && text('name', shorten(path, 20)),
    request?.isEncrypted && text('caption', say('encrypted'), { tone: 'accent' }),
  ];
  return box('machine', items, { id: 'client', ...tight, keepsSize: true });
}

function routeBox(route: RouteFacts, { context, chosen }: Facts): Group {
  const { object, rules, isUsed, reason } = route;
  const { fields, hidesCauses } = context;
  const isIngress = object.kind === 'Ingress';
  const className = (object as Ingress).spec.ingressClassName;
  const lines = rules.flatMap((rule, index) => [
    rule.host !== rules[index - 1]?.host && text('value', shorten(rule.host, 22)),
    row(
      [
        text('name', shorten(rule.path, 16)),
        rule.weight !== undefined && text('value', `weight ${rule.weight}`, { tone: 'accent' }),
      ],
      {
        id: ruleId(route, index),
        frame: 'card',
        padding: [8, 3],
        tone: rule === chosen ? 'accent' : undefined,
      },
    ),
  ]);
  const hasStatus = fields.has('status') && !hidesCauses;
  const items = [
    heading(object),
    object.metadata.namespace !== 'default' && namespaceText(object),
    isIngress &&
      fields.has('class') &&
      text('caption', className ? say('className', className) : say('noClass'), {
        tone: className || hidesCauses ? undefined : 'failed',
      }),
    ...lines,
    hasStatus && isUsed === false && verdictText(false, say(isIngress ? 'ignored' : 'notAccepted')),
    hasStatus && reason !== undefined && verdictText(false, reason),
  ];
  return box('card', items, { ...partOf(object, context), ...tight, gap: 2 });
}

function grantBoxes(service: Service, context: FormContext): Group[] {
  return allOf<ReferenceGrant>('ReferenceGrant', context)
    .filter(({ metadata }) => metadata.namespace === service.metadata.namespace)
    .slice(0, 1)
    .map((grant) => {
      const from = grant.spec.from.map(({ namespace }) => namespace).join(', ');
      return box(
        'card',
        [text('caption', grant.kind), text('caption', say('grants', from), { tone: 'accent' })],
        { ...tight, key: grant.metadata.uid, names: [grant.metadata.name] },
      );
    });
}

function serviceBox(service: Service, { context, request, chosen }: Facts): Group {
  const { fields, observer, world, since } = context;
  const ready = readyCountOf(service, context);
  const received = chosen?.service === service ? request?.forwardedPath : undefined;
  const { tallies } = observer.serviceCalls.trafficOf(service.metadata.uid, world.now, since);
  const answers = [...tallies.values()].reduce((sum, { answered }) => sum + answered, 0);
  const items = [
    heading(service),
    service.metadata.namespace !== 'default' && namespaceText(service),
    (ready === 0 || !fields.has('count')) &&
      text('caption', say('readyPods', ready), { tone: ready === 0 ? 'failed' : undefined }),
    fields.has('count') && text('title', say('answers', answers), { tone: 'ready' }),
    received !== undefined &&
      fields.has('received') &&
      column(
        [text('caption', say('received')), text('name', shorten(received, 18), { tone: 'accent' })],
        { gap: 0 },
      ),
    received !== undefined &&
      fields.has('tls') &&
      text('caption', say('plain'), { tone: 'accent' }),
    ...(fields.has('grants') ? grantBoxes(service, context) : []),
  ];
  return box('virtual', items, { ...partOf(service, context), ...tight, tone: 'network' });
}

function linksOf(route: RouteFacts, { context, chosen, request }: Facts, axis: 'x' | 'y'): Link[] {
  const isIgnored = route.isUsed === false && context.fields.has('status') && !context.hidesCauses;
  const isTaken = route.rules.some((rule) => rule === chosen);
  const { id } = partOf(route.object, context);
  const hasPassed = request?.forwardedPath !== undefined;
  return [
    { from: 'proxy', to: id, axis, ...wayOf(isIgnored ? false : isTaken || undefined) },
    ...route.rules.flatMap((rule, index): Link | [] => {
      if (rule.service === undefined) return [];
      const to = partOf(rule.service, context).id;
      const way = wayOf(rule === chosen ? hasPassed : undefined);
      return { from: ruleId(route, index), to, axis: 'x', ...way };
    }),
  ];
}

function arrange(facts: Facts, width: 'wide' | 'medium' | 'narrow'): Arrangement {
  const { context, routes, request } = facts;
  const [proxy, hasProxy] = proxyBox(routes, context);
  const client = clientBox(facts);
  // In the order of the rules, so that no links cross.
  const services = new Set([
    ...routes.flatMap(({ rules }) => rules.flatMap(({ service }) => service ?? [])),
    ...namedOf<Service>('Service', context),
  ]);
  const cards = routes.map((route) => routeBox(route, facts));
  const rules = column(cards.length > 0 ? cards : [missingBox('routes', say('noRoutes'))], {
    gap: 8,
    keepsSize: true,
  });
  const backends = column(
    [...services].map((each) => serviceBox(each, facts)),
    { gap: 8, keepsSize: true },
  );
  const links: Link[] = [
    ...(hasProxy ? [{ from: 'client', to: 'proxy', ...wayOf(request && true) }] : []),
    ...routes
      .flatMap((route) => linksOf(route, facts, width === 'narrow' ? 'y' : 'x'))
      // From above, a link to a later route would cross the first.
      .filter(
        ({ from }, index) => from !== 'proxy' || (hasProxy && (width !== 'narrow' || index === 0)),
      ),
  ];
  if (width === 'wide') return { root: row([client, proxy, rules, backends], { gap: 52 }), links };
  if (width === 'medium')
    return {
      root: row([column([client, proxy], { gap: 34, keepsSize: true }), rules, backends], {
        gap: 40,
      }),
      links,
    };
  return {
    root: column([row([proxy, client], { gap: 30 }), row([rules, backends], { gap: 34 })], {
      gap: 24,
    }),
    links,
  };
}

function readFacts(context: FormContext): Facts {
  const routes = routesOf(context);
  const request = latestProxied(context);
  const { name, rule = '', service } = request?.step ?? {};
  const chosen = routes
    .filter(({ object }) => object.metadata.name === name)
    .flatMap(({ rules }) => rules)
    .find(
      (each) => each.service?.metadata.name === service && rule.replace(/^[^/]*/, '') === each.path,
    );
  return { context, routes, request, chosen };
}

/** Keeps only the route that the request took, or else the first, and its Services. */
function withOneRoute(facts: Facts): Facts {
  const { routes, chosen, context } = facts;
  const route = routes.find(({ rules }) => rules.some((each) => each === chosen)) ?? routes[0];
  return route ? { ...facts, routes: [route], context: { ...context, objects: [] } } : facts;
}

export const routes: Form = {
  title: say('routesTitle'),
  appliesTo: onlyInLessons,
  draw(context) {
    const facts = readFacts(context);
    const arrangements = [
      ...(['wide', 'medium', 'narrow'] as const).map((width) => arrange(facts, width)),
      arrange(withOneRoute(facts), 'narrow'),
    ];
    return { arrangements, moments: [] };
  },
};
