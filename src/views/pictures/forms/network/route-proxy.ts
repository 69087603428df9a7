/** Draws the proxy in front of the routes: an Ingress controller, or a Gateway. */
import type { Gateway } from '../../../../addons/gateway/api/types.ts';
import type { ApiObject } from '../../../../api/object.ts';
import type { Ingress, Pod, Service } from '../../../../api/types.gen.ts';
import { box, changedValue, column, row, text } from '../../../../lib/picture/items.ts';
import type { Group } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/network.ts';
import { objectCard } from '../../cards.ts';
import type { FormContext } from '../../form.ts';
import { podState } from '../../object-items.ts';
import { isBehind } from '../service/backends.ts';
import { type Condition, controllerOf, type RouteFacts } from './route-facts.ts';
import { allOf, missingBox, namespaceText, verdictText } from './shared.ts';

const options = { id: 'proxy', keepsSize: true };

function controllerBox(pod: Pod, routes: readonly RouteFacts[], context: FormContext): Group {
  const { fields, observer } = context;
  const { tone, word } = podState(pod, context);
  const [ingressClass] = fields.has('class') ? allOf('IngressClass', context) : [];
  const ports = allOf<Service>('Service', context)
    .filter((each) => fields.has('ports') && isBehind(each, pod))
    .flatMap(({ spec }) => spec.ports ?? [])
    .filter(({ nodePort }) => nodePort);
  const secret = routes
    .flatMap(({ object, isUsed }) => (isUsed ? ((object as Ingress).spec.tls ?? []) : []))
    .map(({ secretName = '' }) => secretName)
    .find(() => fields.has('tls'));
  const secretUid = routes
    .map(({ object }) => observer.cluster.find('Secret', secret ?? '', object.metadata.namespace))
    .find(Boolean)?.metadata.uid;
  const items = [
    text('title', say('controller'), { names: ['ingress-controller'] }),
    ports.length > 0 && text('caption', 'Pod ingress-nginx', { priority: 'medium' }),
    ingressClass && text('caption', say('className', ingressClass.metadata.name)),
    ...ports.map(({ name, nodePort }) => text('value', `${name} nodePort ${nodePort}`)),
    secret !== undefined &&
      text('title', say('tlsEnds'), { tone: 'accent', names: ['tls-termination'] }),
    secret !== undefined &&
      row([text('caption', 'Secret'), text('name', secret)], { key: secretUid }),
    tone !== 'ready' && word,
  ];
  return box('pod', items, { ...options, key: pod.metadata.uid, tone });
}

function gatewayBox(gateway: Gateway, context: FormContext): Group {
  const [listener] = gateway.spec.listeners;
  const fromOf = (each: Gateway | undefined): string | undefined =>
    each?.spec.listeners[0]?.allowedRoutes.namespaces.from;
  const allowed = context.fields.has('allowed') && [
    text('caption', say('routesFrom')),
    changedValue(
      text('name', fromOf(gateway) ?? ''),
      fromOf(context.changes.before(gateway)),
      'changed',
    ),
  ];
  const items = [
    namespaceText(gateway),
    listener && !allowed && text('value', `${listener.protocol} :${listener.port}`),
    ...(allowed || []),
  ];
  return objectCard(gateway, context, items, { ...options, tone: 'network' });
}

function classBox(gatewayClass: ApiObject, context: FormContext): Group {
  const { spec, status } = gatewayClass as ApiObject & {
    spec: { controllerName: string };
    status?: { conditions?: Condition[] };
  };
  const isAccepted = status?.conditions?.find(({ type }) => type === 'Accepted')?.status === 'True';
  const items = [
    text('caption', spec.controllerName.replace(/^.*\//, '')),
    verdictText(isAccepted, say(isAccepted ? 'accepted' : 'notAccepted')),
  ];
  return objectCard(gatewayClass, context, items);
}

/** Returns the proxy's box, and whether the proxy exists. */
export function proxyBox(routes: readonly RouteFacts[], context: FormContext): [Group, boolean] {
  const controller = controllerOf(context);
  const [gateway] = allOf<Gateway>('Gateway', context);
  const [gatewayClass] = allOf('GatewayClass', context);
  if (gateway) return [gatewayBox(gateway, context), true];
  if (controller) return [controllerBox(controller, routes, context), true];
  if (!gatewayClass) return [missingBox('proxy', say('noController')), false];
  const missing = missingBox('proxy', say('missing', 'Gateway'));
  return [
    context.fields.has('class')
      ? column([missing, classBox(gatewayClass, context)], { keepsSize: true })
      : missing,
    false,
  ];
}
