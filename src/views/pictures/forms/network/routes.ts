/** Draws the way of HTTP requests: through a proxy and the rules of its routes, to Services. */
import type { ReferenceGrant } from '../../../../addons/gateway/api/types.ts';
import type { Ingress, Service } from '../../../../api/types.gen.ts';
import { box, column, foldable, row, text } from '../../../../lib/picture/items.ts';
import type { Group, Link, Moment } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/network.ts';
import { objectCard, serviceCard } from '../../cards.ts';
import type { FormContext } from '../../form.ts';
import { partOf, shorten } from '../../object-items.ts';
import { specChangedAt } from '../service/facts.ts';
import { sumOf } from '../service/tallies.ts';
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
  changeMoment,
  missingBox,
  namedOf,
  namespaceText,
  networkForm,
  readyCountOf,
  requestMoments,
  verdictText,
  wayOf,
} from './shared.ts';

interface Facts {
  readonly context: FormContext;
  readonly hasProxy: boolean;
  readonly request: ProxiedRequest | undefined;
  /** The rule that the request matched. */
  readonly chosen: RouteRule | undefined;
}

const endingOf = ({ status = 0 }: ProxiedRequest): string => (status < 400 ? 'answered' : 'failed');

function clientCard({ request }: Facts): Group {
  const { host = '', path = '', status = 0 } = request ?? {};
  const ending = request && endingOf(request);
  const [mark, tone] = status < 400 ? (['✓', 'ready'] as const) : (['✕', 'failed'] as const);
  const rows = [
    text('title', say('laptop')),
    request && text('value', shorten(host, 20)),
    request && text('name', shorten(path, 20)),
    request?.isEncrypted && text('caption', say('encrypted'), { tone: 'accent' }),
    status > 0 && text('name', `${mark} ${status}`, { tone, addedIn: ending, badge: ending }),
  ];
  return box('machine', rows, { id: 'client', keepsSize: true });
}

function ruleCard(rule: RouteRule, id: string, { context, chosen, request }: Facts): Group {
  const isChosen = rule === chosen;
  const to = rule.service && partOf(rule.service, context).id;
  const way = wayOf(isChosen ? request?.forwardedPath !== undefined : undefined, 'matched');
  const weight =
    rule.weight !== undefined && text('value', `weight ${rule.weight}`, { tone: 'accent' });
  return row(
    [text('name', shorten(rule.path, 16), { badge: isChosen ? 'matched' : undefined }), weight],
    {
      id,
      frame: 'card',
      padding: 'slim',
      links: to ? [{ from: id, to, axis: 'x', ...way }] : [],
      tone: isChosen ? 'accent' : undefined,
    },
  );
}

function routeCard({ object, rules, isUsed, reason }: RouteFacts, facts: Facts): Group {
  const { context, chosen, hasProxy } = facts;
  const { fields, hidesCauses } = context;
  const isIngress = object.kind === 'Ingress';
  const className = (object as Ingress).spec.ingressClassName;
  const hasStatus = fields.has('status') && !hidesCauses;
  const isIgnored = hasStatus && isUsed === false;
  const rows = [
    object.metadata.namespace !== 'default' && {
      ...namespaceText(object),
      priority: 'high' as const,
    },
    isIngress &&
      fields.has('class') &&
      text('caption', className ? say('className', className) : say('noClass'), {
        tone: className || hidesCauses ? undefined : 'failed',
      }),
    ...rules.flatMap((rule, index) => [
      rule.host !== rules[index - 1]?.host && text('value', shorten(rule.host, 22)),
      ruleCard(rule, `${object.metadata.uid}/${index}`, facts),
    ]),
    isIgnored && verdictText(false, say(isIngress ? 'ignored' : 'notAccepted')),
    hasStatus && reason !== undefined && verdictText(false, reason),
  ];
  const way = isIgnored
    ? wayOf(false)
    : wayOf(rules.some((rule) => rule === chosen) || undefined, 'matched');
  const link: Link = { from: 'proxy', to: partOf(object, context).id, ...way };
  return objectCard(object, context, rows, { gap: 3, links: hasProxy ? [link] : [] });
}

function grantCard(service: Service, context: FormContext): Group | undefined {
  const grant = allOf<ReferenceGrant>('ReferenceGrant', context).find(
    ({ metadata }) => metadata.namespace === service.metadata.namespace,
  );
  if (!grant) return undefined;
  const from = grant.spec.from.map(({ namespace }) => namespace).join(', ');
  const rows = [
    text('caption', grant.kind),
    text('caption', say('grants', from), { tone: 'accent' }),
  ];
  return box('card', rows, {
    key: grant.metadata.uid,
    names: [grant.metadata.name],
    padding: 'slim',
  });
}

function backendCard(service: Service, { context, request, chosen }: Facts): Group {
  const { fields, observer, world, since } = context;
  const ready = readyCountOf(service, context);
  const received = chosen?.service === service ? request?.forwardedPath : undefined;
  const { tallies } = observer.serviceCalls.trafficOf(service.metadata.uid, world.now, since);
  const news = { tone: 'accent', addedIn: 'forwarded' } as const;
  const rows = [
    service.metadata.namespace !== 'default' && {
      ...namespaceText(service),
      priority: 'high' as const,
    },
    ready === 0
      ? verdictText(false, say('readyPods', ready))
      : !fields.has('count') && text('caption', say('readyPods', ready), { priority: 'medium' }),
    fields.has('count') &&
      text('title', say('answers', sumOf(tallies.values()).answered), { tone: 'ready' }),
    received !== undefined &&
      fields.has('received') &&
      column([text('caption', say('received')), text('name', shorten(received, 18), news)]),
    received !== undefined && fields.has('tls') && text('caption', say('plain'), news),
    fields.has('grants') && grantCard(service, context),
  ];
  return serviceCard(service, context, rows, { tone: 'network', badge: received && 'forwarded' });
}

/** The routes beside their Services, which are in the order of the rules so that no links cross. */
function routesAndBackends(
  routes: readonly RouteFacts[],
  named: readonly Service[],
  facts: Facts,
): Group {
  const services = new Set([
    ...routes.flatMap(({ rules }) => rules.flatMap(({ service }) => service ?? [])),
    ...named,
  ]);
  const cards = routes.map((route) => routeCard(route, facts));
  const rules = column(cards.length > 0 ? cards : [missingBox('routes', say('noRoutes'))], {
    keepsSize: true,
  });
  const backends = column(
    [...services].map((each) => backendCard(each, facts)),
    { keepsSize: true },
  );
  return row([rules, backends], { gap: 'links' });
}

function proxyMoments({ request, chosen }: Facts): Moment[] {
  if (!request) return [];
  const { at, host, path, status = 0, forwardedPath } = request;
  return requestMoments(at, {
    sent: say('requested', host + path),
    matched: chosen && say('matched', chosen.path),
    forwarded: chosen?.service && forwardedPath && say('proxied', chosen.service.metadata.name),
    [endingOf(request)]: say('responded', status),
  });
}

export const routes = networkForm(say('routesTitle'), (context) => {
  const all = routesOf(context);
  const request = latestProxied(context);
  const { namespace, name, path, service } = request?.route ?? {};
  const chosen = all
    .filter(
      ({ object: { metadata } }) => metadata.name === name && metadata.namespace === namespace,
    )
    .flatMap(({ rules }) => rules)
    .find((each) => each.path === path && each.serviceName === (service ?? each.serviceName));
  const [proxy, hasProxy] = proxyBox(all, context);
  const facts = { context, hasProxy, request, chosen };
  const client = clientCard(facts);
  const sent: Link = {
    from: 'client',
    to: 'proxy',
    ...wayOf(request && true, 'sent'),
    badge: 'sent',
  };
  const layout = { gap: 'links', links: hasProxy ? [sent] : [] } as const;
  const named = namedOf<Service>('Service', context);
  const main = all.find(({ rules }) => rules.some((each) => each === chosen)) ?? all[0];
  const [gateway] = allOf('Gateway', context);
  return {
    root: foldable(
      'medium',
      row([client, proxy, routesAndBackends(all, named, facts)], layout),
      column(
        [
          row([proxy, client], { gap: 'links', verticalAlign: 'end' }),
          routesAndBackends(main ? [main] : [], main ? [] : named, facts),
        ],
        layout,
      ),
    ),
    moments: [
      ...changeMoment(gateway, gateway && specChangedAt(gateway, context)),
      ...proxyMoments(facts),
    ],
  };
});
