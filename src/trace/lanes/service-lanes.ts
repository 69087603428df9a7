/** The lanes of a Service's ready endpoints, and of the addresses in each node's rules. */
import { keyOf } from '../../api/object.ts';
import type { Service } from '../../api/types.gen.ts';
import type { Ms } from '../../kernel/index.ts';
import type { Cause, Lane, Sign } from '../../lib/picture/lanes.ts';
import { say } from '../../lib/picture/words/tracks.ts';
import type { Failure } from './failures.ts';
import type { PodLife } from './pod-life.ts';
import { slicesOf } from './scope.ts';
import {
  arrow,
  barsOf,
  endOf,
  followsAtOnce,
  type FoundGap,
  laneIdOf,
  laneOf,
  lastAt,
  reactionMs,
  type Sketch,
  type Source,
  timesOf,
} from './sketch.ts';
import type { Track } from './tracks.ts';

type Addresses = readonly { readonly at: Ms; readonly ips: readonly string[] }[];

interface AddressChange {
  readonly at: Ms;
  readonly ip: string;
  readonly isAdded: boolean;
}

/** A fleet has too many nodes to draw. */
const maxRuleLanes = 6;

const split = (ips: string | undefined): string[] => (ips ? ips.split(' ') : []);

const changesOf = (history: Addresses): AddressChange[] =>
  history.flatMap(({ at, ips }, index) => {
    const before = history[index - 1]?.ips ?? ips;
    return [
      ...before.filter((ip) => !ips.includes(ip)).map((ip) => ({ at, ip, isAdded: false })),
      ...ips.filter((ip) => !before.includes(ip)).map((ip) => ({ at, ip, isAdded: true })),
    ];
  });

function endpointsOf(service: Track, source: Source): Addresses {
  const slices = slicesOf(service, source);
  const times = slices.flatMap(({ versions, end }) =>
    timesOf([...versions, ...(end ? [end] : [])]),
  );
  return times
    .filter((at) => at >= service.createdAt && at <= source.now)
    .sort((a, b) => a - b)
    .map((at) => ({
      at,
      ips: slices.flatMap(({ versions, end }) =>
        at < (end?.at ?? Infinity) ? split(lastAt(versions, at)?.facts.ips) : [],
      ),
    }));
}

/** Returns the addresses in the rules for its first port, by node. The workers come first. */
function rulesOf({ object }: Track<Service>, { tracks, all, now }: Source): [string, Addresses][] {
  const name = object.spec?.ports?.[0]?.name;
  const reports = (tracks.rules.get(keyOf(object) + (name ? `:${name}` : '')) ?? []).filter(
    ({ at }) => at <= now,
  );
  const isControlPlane = ({ object: node }: Track): number =>
    Number(node.metadata.labels?.['node-role.kubernetes.io/control-plane'] !== undefined);
  return all
    .filter((track) => track.object.kind === 'Node')
    .sort((a, b) => isControlPlane(a) - isControlPlane(b))
    .slice(0, maxRuleLanes)
    .map(({ object: { metadata } }): [string, Addresses] => [
      metadata.name,
      reports.flatMap(({ at, record: { machine, ips } }) =>
        machine === metadata.name ? { at, ips: split(ips) } : [],
      ),
    ])
    .filter(([, history]) => history.length > 0);
}

/** Whether two nodes' rules have had the same addresses at about the same times. */
const areInStep = (a: Addresses, b: Addresses): boolean =>
  [...a, ...b].every(
    ({ at }) => `${lastAt(a, at + reactionMs)?.ips}` === `${lastAt(b, at + reactionMs)?.ips}`,
  );

export function serviceSketch(
  service: Track<Service>,
  lives: readonly PodLife[],
  failures: readonly Failure[],
  source: Source,
): Sketch {
  const { fields, now } = source;
  const id = laneIdOf(service);
  const lifeAt = (ip: string, at: Ms): PodLife | undefined =>
    lives.findLast(
      ({ track }) => track.createdAt <= at && track.versions.some(({ facts }) => facts.ip === ip),
    );
  const nameAt = (ip: string, at: Ms): string => {
    const metadata = lifeAt(ip, at)?.track.object.metadata;
    const isRandom = metadata?.generateName && !metadata.labels?.['apps.kubernetes.io/pod-index'];
    return isRandom ? `…${metadata.name.slice(-5)}` : (metadata?.name ?? ip);
  };
  const contentOf = (history: Addresses, isRules: boolean): Pick<Lane, 'bars' | 'signs'> => ({
    bars: barsOf(timesOf(history), endOf(service, now), (at) => {
      const ips = lastAt(history, at)?.ips ?? [];
      if (ips.length === 0) return { tone: 'failed', label: say('noAddress') };
      const names = ips.map((ip) => nameAt(ip, at)).sort();
      return {
        tone: 'network',
        label: ips.length > 3 ? say('pods', ips.length) : names.join(', '),
      };
    }),
    signs: changesOf(history).map(({ at, isAdded }): Sign => {
      const own = isAdded ? 'endpoint-added' : 'endpoint-removed';
      return { at, shape: 'event', badge: isRules ? (isAdded ? undefined : 'rules-changed') : own };
    }),
  });
  const endpoints = endpointsOf(service, source);
  const byNode = rulesOf(service, source);
  const isShared =
    byNode.length > 1 && byNode.every(([, each]) => areInStep(each, byNode[0]?.[1] ?? []));
  const rules = isShared ? byNode.slice(0, 1) : byNode;
  const lanes: Lane[] = [];
  if (fields.has('endpoints'))
    lanes.push({ ...laneOf(service), caption: say('endpoints'), ...contentOf(endpoints, false) });
  if (fields.has('rules'))
    lanes.push(
      ...rules.map(([node, history], index) => ({
        id: `${id}/${node}`,
        key: `machine/${node}`,
        caption: say('rules'),
        name: isShared ? say('allNodes') : node,
        isMinor: index > 0,
        ...contentOf(history, true),
      })),
    );
  const arrows: Cause[] = [];
  const gaps: FoundGap[] = [];
  const ruleChanges = rules.map(([node, history]) => ({ node, changes: changesOf(history) }));
  for (const { at, ip, isAdded } of changesOf(endpoints)) {
    const life = lifeAt(ip, at);
    if (life === undefined) continue;
    const pod = laneIdOf(life.track);
    const causes = life.readiness.filter(({ isReady }) => isReady === isAdded);
    const from = [...(isAdded || !life.deletion ? [] : [life.deletion]), ...causes].find((each) =>
      followsAtOnce(each.at, at),
    )?.at;
    if (isAdded || from === undefined) continue;
    arrows.push(arrow(pod, from, id, at));
    const applied = ruleChanges.flatMap(({ node, changes }) => {
      const change = changes.find((each) => each.ip === ip && each.at >= at);
      return change && !change.isAdded ? { lane: `${id}/${node}`, at: change.at } : [];
    });
    const [first] = applied;
    if (first === undefined) continue;
    arrows.push(arrow(fields.has('endpoints') ? id : pod, at, first.lane, first.at));
    const harm = failures.find((each) => each.life === life && each.cause === 'sentToStopped');
    const isHarmful = harm !== undefined;
    gaps.push({
      kind: 'rules-delay',
      lane: fields.has('rules') ? first.lane : pod,
      // The rules keep a Service's last Pod during its preStop hook, while it still answers.
      from: Math.max(from, harm?.exitAt ?? from),
      to: fields.has('rules') ? first.at : Math.max(...timesOf(applied)),
      label: say(isHarmful ? 'stoppedButInRules' : 'untilRulesChange'),
      isHarmful,
    });
  }
  return { lanes, arrows, gaps };
}
