/** Lanes for the tests of their layout. */
import { column } from '../../src/lib/picture/items.ts';
import type { Lane, Run, Sign } from '../../src/lib/picture/lanes.ts';
import type { NumberedMoment, Picture } from '../../src/lib/picture/picture.ts';

export const pictureOfRuns = (
  runs: readonly Run[],
  moments: readonly NumberedMoment[] = [],
): Picture => ({
  title: 'lanes',
  root: column([{ type: 'lanes', runs }]),
  links: [],
  moments,
});

/** A Pod is deleted after five minutes. It gets SIGTERM after `preStop` ms, and kube-proxy needs 0.3 s. */
export function shutdown(preStop: number, label?: string): Run {
  const zero = 400_000 + preStop;
  const [from, to, stop] = [zero - 300_000, zero + preStop + 3000, zero + preStop];
  const visits = [-200_000, -100_000, -500, 100, 200, 600, 1200, 2000].map((after): Sign => ({
    at: zero + after,
    shape: zero + after > stop && after < 300 ? 'failure' : 'success',
  }));
  const lanes: Lane[] = [
    {
      id: 'pod',
      caption: 'Pod',
      name: 'web-7d9f8b6c5d-x2k4p',
      bars: [
        { from, to: zero, tone: 'ready', label: 'Ready' },
        { from: zero, to: stop + 1000, tone: 'warning', label: 'Terminating' },
      ],
      signs: [{ at: stop, shape: 'event', label: 'SIGTERM' }],
    },
    {
      id: 'proxy',
      name: 'kube-proxy',
      bars: [{ from, to: zero + 300, tone: 'network', label: '10.244.1.5' }],
      signs: [],
    },
    { id: 'visitors', name: 'visitors', bars: [], signs: visits },
  ];
  return {
    label,
    from,
    to,
    zero,
    isSeekable: true,
    lanes,
    arrows: [{ from: { lane: 'pod', at: zero }, to: { lane: 'proxy', at: zero + 300 } }],
    gaps: [{ lane: 'proxy', from: zero, to: zero + 300, label: 'old rules' }],
  };
}

const labels = [
  'Ready',
  'CrashLoopBackOff',
  'SIGTERM',
  'terminationGracePeriodSeconds',
  '就绪探针失败',
];
const names = ['db-0', 'web-7d9f8b6c5d-x2k4p', 'kube-controller-manager', '访客'];

/** One run of up to six lanes, or two of up to two, with times from milliseconds to hours. */
export function randomLanes(seed: number): { picture: Picture; runs: Run[] } {
  let state = seed * 7919;
  const below = (limit: number): number => {
    state = (state * 48_271) % 2_147_483_647;
    return state % limit;
  };
  const oneOf = <Value>(values: readonly Value[]): Value => values[below(values.length)] as Value;
  const some = <Value>(most: number, create: (index: number) => Value): Value[] =>
    Array.from({ length: below(most + 1) }, (_, index) => create(index));
  const count = 1 + below(2);
  const runs = Array.from({ length: count }, (_, number): Run => {
    const times = [below(100_000)];
    for (let left = 2 + below(14); left > 0; left--)
      times.push((times.at(-1) ?? 0) + 1 + below(oneOf([20, 500, 5000, 60_000, 4_000_000])));
    const [from = 0, to = 0] = [times[0], times.at(-1)];
    const lane = (index: number): Lane => {
      const own = times.filter(() => below(2) === 0);
      const isQuantity = index === 1 && below(2) === 0;
      const requests = some(index === 0 ? 200 : 0, (): Sign => ({
        at: from + below(to - from),
        shape: below(9) === 0 ? 'failure' : 'success',
      }));
      const events = some(3, (): Sign => ({
        at: oneOf(times),
        shape: 'event',
        label: oneOf(labels),
      }));
      const numbered: Sign[] =
        index + number === 0
          ? [{ at: oneOf(times), shape: 'event', label: oneOf(labels), badge: 'first' }]
          : [];
      return {
        id: `lane-${index}`,
        caption: oneOf(['Pod', undefined]),
        name: oneOf(names),
        bars: (isQuantity ? [] : own.slice(1)).map((end, at) => ({
          from: own[at] ?? end,
          to: end,
          tone: oneOf(['ready', 'waiting', 'failed'] as const),
          label: oneOf(labels),
        })),
        signs: [...requests, ...events, ...numbered].sort((a, b) => a.at - b.at),
        values: (isQuantity ? own : [])
          .map((at) => ({ at, value: below(9) }))
          .map((each) => ({ ...each, label: `${each.value}` })),
        isMinor: index > (count === 1 ? 4 : 1),
      };
    };
    const lanes = [lane(0), ...some(count === 1 ? 12 : 4, (index) => lane(index + 1))];
    const point = () => ({ lane: oneOf(lanes).id, at: oneOf(times) });
    return {
      label: count === 1 ? undefined : oneOf(labels),
      from,
      to,
      zero: oneOf(times),
      isSeekable: true,
      lanes,
      arrows: some(3, () => ({ from: point(), to: point() })),
      gaps: some(3 - count, () => {
        const [start = 0, end = 0] = [oneOf(times), oneOf(times)].sort((a, b) => a - b);
        return { lane: oneOf(lanes.slice(0, 2)).id, from: start, to: end, label: oneOf(labels) };
      }),
    };
  });
  return {
    runs,
    picture: pictureOfRuns(runs, [{ id: 'first', at: 0, sentence: 'first', number: 1 }]),
  };
}
