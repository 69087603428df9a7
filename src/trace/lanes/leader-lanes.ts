/** The lanes of elections: the holders of a Lease, and the members of etcd. */
import type { Ms } from '../../kernel/index.ts';
import type { Lane, Sign } from '../../lib/picture/lanes.ts';
import { say } from '../../lib/picture/words/tracks.ts';
import { type Outage, outagesOf } from './machine-state.ts';
import type { Scope } from './scope.ts';
import {
  barsOf,
  endOf,
  type FoundGap,
  laneIdOf,
  lastAt,
  type Sketch,
  type Source,
  type State,
  timesOf,
} from './sketch.ts';

const outageState = (outage: Outage): State => ({
  tone: 'failed',
  label: say(outage),
  badge: 'silent',
});

/** client-go's identities are `HOST_UUID`. */
const hostOf = (holder: string | undefined): string => holder?.split('_')[0] ?? '';

export function leaseSketch(lease: Scope['leases'][number], { tracks, now }: Source): Sketch {
  const versions = lease.versions.filter(({ at }) => at <= now);
  const { metadata, spec } = lease.object;
  const idOf = (host: string): string => `${laneIdOf(lease)}/${host}`;
  const holderAt = (at: Ms): string => hostOf(lastAt(versions, at)?.facts.holder);
  const hosts = new Set(versions.flatMap(({ facts }) => hostOf(facts.holder) || []));
  const lanes = [...hosts].sort().map((host): Lane => {
    const outages = outagesOf(tracks, host);
    const times = timesOf([...versions, ...outages]).filter((at) => at >= lease.createdAt);
    return {
      id: idOf(host),
      key: tracks.machines.has(host) ? `machine/${host}` : metadata.uid,
      names: [host],
      caption: metadata.name,
      name: host,
      bars: barsOf(times, endOf(lease, now), (at) => {
        const outage = lastAt(outages, at)?.outage;
        if (holderAt(at) !== host)
          return outage ? outageState(outage) : { tone: 'quiet', label: say('notLeader') };
        return outage
          ? { tone: 'warning', label: say('downButHolds'), badge: 'silent' }
          : { tone: 'ready', label: say('holdsLease'), badge: 'elected' };
      }),
      signs: lease.renewals.flatMap((at): Sign[] =>
        at <= now && holderAt(at) === host ? [{ at, shape: 'success' }] : [],
      ),
    };
  });
  const seconds = spec?.leaseDurationSeconds ?? Infinity;
  const gaps = versions.flatMap(({ at, facts, previousWriteAt: from }, index): FoundGap[] => {
    const hasExpired = from !== undefined && at - from >= seconds * 1000;
    if (!hasExpired || !facts.holder || !versions[index - 1]?.facts.holder) return [];
    const lane = idOf(hostOf(facts.holder));
    return [{ kind: 'lease', lane, from, to: at, label: say('leaseExpires', seconds) }];
  });
  return { lanes, gaps };
}

export function etcdSketch({ tracks, machines, now, fields }: Source): Sketch {
  const members = [...tracks.machines]
    .filter(([name]) => machines.length === 0 || machines.includes(name))
    .map(([name, records]) => ({
      name,
      id: `etcd/${name}`,
      outages: outagesOf(tracks, name, 'etcd'),
      reports: records.flatMap(({ at, record }) =>
        record.type === 'raft' && at <= now ? { ...record, at } : [],
      ),
    }))
    .filter(({ reports }) => reports.length > 0)
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  const lanes = members.map(({ name, id, outages, reports }): Lane => ({
    id,
    key: `machine/${name}`,
    names: [name],
    caption: 'etcd',
    name,
    bars: barsOf(timesOf([...reports, ...outages]), now, (at) => {
      const report = lastAt(reports, at);
      const outage = lastAt(outages, at)?.outage;
      if (report === undefined) return undefined;
      if (outage) return outageState(outage);
      if (report.role === 'leader')
        return { tone: 'ready', label: say('leader', report.term), badge: 'elected' };
      if (report.leader) return { tone: 'quiet', label: say('follower') };
      return { tone: 'warning', label: say('noLeader') };
    }),
    signs: [],
  }));
  const terms = members
    .flatMap((member) =>
      member.reports.flatMap(({ at, role }) => (role === 'leader' ? { at, member } : [])),
    )
    .sort((a, b) => a.at - b.at);
  const gaps = terms.flatMap(({ at, member }, index): FoundGap[] => {
    const before = terms[index - 1];
    const lost = before && lastAt(before.member.outages, at);
    if (!lost?.outage || lost.at < (before?.at ?? 0)) return [];
    return [{ kind: 'election', lane: member.id, from: lost.at, to: at, label: say('election') }];
  });
  return { lanes: fields.has('quorum') ? [...lanes, quorumLane(lanes, now)] : lanes, gaps };
}

/** Counts the leader and its followers in the members' lanes. */
function quorumLane(members: readonly Lane[], now: Ms): Lane {
  const times = members.flatMap(({ bars }) => bars.map(({ from }) => from));
  const bars = barsOf(times, now, (at) => {
    const tones = members.flatMap(
      ({ bars: own }) => own.findLast(({ from }) => from <= at)?.tone ?? [],
    );
    const count = tones.filter((tone) => tone === 'ready' || tone === 'quiet').length;
    if (tones.includes('ready') && 2 * count > tones.length)
      return { tone: 'ready', label: say('hasQuorum', count, tones.length) };
    const running = tones.filter((tone) => tone !== 'failed').length;
    return 2 * running > tones.length
      ? { tone: 'warning', label: say('noLeader') }
      : { tone: 'failed', label: say('noQuorum', running, tones.length) };
  });
  return { id: 'etcd', name: say('quorum'), bars, signs: [] };
}
