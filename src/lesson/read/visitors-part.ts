/** Parses visitors: the key of a setup, and the action `{visitors: svc/web, rate: 10}`. */
import {
  defaultVisitorRate,
  maxVisitorRate,
  type VisitorTarget,
} from '../../lib/traffic/visitors.ts';
import type { Visitors } from '../lesson.ts';
import { readNumber } from './request-part.ts';
import type { YamlPart } from './yaml-part.ts';
import { maxPaths } from '../../lib/traffic/visitor-input.ts';

const optionKeys = ['rate', 'namespace', 'port', 'host', 'paths'] as const;
type Options = Partial<Record<(typeof optionKeys)[number], YamlPart>>;

/** `svc/web` or `{to: ingress/shop, rate: 5}` */
export function readSetupVisitors(part: YamlPart): Visitors {
  if (part.isText()) return readVisitors(part, {});
  const fields = part.fields(['to'], optionKeys);
  return readVisitors(fields.to, fields);
}

/** @param otherKeys the keys that the caller reads. */
export function readVisitorsAction(
  part: YamlPart,
  otherKeys: readonly ('when' | 'after')[] = [],
): Visitors {
  const fields = part.fields(['visitors'], [...optionKeys, ...otherKeys]);
  return readVisitors(fields.visitors, fields);
}

function readVisitors(target: YamlPart, options: Options): Visitors {
  const rate = options.rate?.count() ?? defaultVisitorRate;
  if (rate > maxVisitorRate)
    options.rate?.report(`rate must be at most ${maxVisitorRate} requests a second`);
  return { to: readTarget(target, options), rate };
}

function readTarget(part: YamlPart, { namespace, port, host, paths }: Options): VisitorTarget {
  const [, type, name = ''] =
    /^(svc|ingress)\/([a-z\d.-]+)$/.exec(part.isText() ? String(part.data()) : '') ?? [];
  if (type === undefined)
    part.report('visitors request a Service or an Ingress: write svc/NAME or ingress/NAME');
  if (type === 'svc' && name.includes('.')) part.report('write the namespace under "namespace"');
  if (host && !/^[\w.-]*$/.test(host.text()))
    host.report('host must be a name, such as shop.example.com');
  return {
    kind: type === 'ingress' ? 'Ingress' : 'Service',
    namespace: namespace?.id() ?? 'default',
    name,
    ...(port && { port: readNumber(port, 1, 65_535) }),
    ...(host && { host: host.text() }),
    ...(paths && { paths: readPaths(paths) }),
  };
}

function readPaths(part: YamlPart): string[] {
  const paths = part.items().map((each) => each.text());
  if (part.isList() && (paths.length === 0 || paths.length > maxPaths))
    part.report(`paths needs from 1 to ${maxPaths} paths`);
  if (paths.some((path) => !/^\/\S*$/.test(path)))
    part.report('each path must start with /, and have no spaces');
  return paths;
}
