/** Chooses the few gaps that a run shows. */
import { type GapKind, gapKinds } from '../../lib/picture/lane-keys.ts';
import type { FoundGap } from './sketch.ts';

const maxKinds = 2;
/** The point of a back-off is that it grows, so several are shown. */
const maxBackOffs = 4;
/** Unless it is asked for, a gap that harmed nothing must last this long. */
const noticeableMs = 1_500;

function bestOf(kind: GapKind, found: readonly FoundGap[]): FoundGap[] {
  const all = found.filter((gap) => gap.kind === kind).sort((a, b) => a.from - b.from);
  const first = all.find(({ isHarmful }) => isHarmful) ?? all[0];
  if (first === undefined || kind !== 'back-off') return first ? [first] : [];
  const own = all.filter(({ lane }) => lane === first.lane);
  return (own.length > 1 ? own : all).slice(-maxBackOffs);
}

/** Returns one gap of each kind that the fields name. With the field `gaps` and no such kind, the most decisive ones. */
export function chooseGaps(found: readonly FoundGap[], fields: ReadonlySet<string>): FoundGap[] {
  const wanted = gapKinds.filter((kind) => fields.has(kind));
  if (wanted.length > 0 || !fields.has('gaps'))
    return wanted.flatMap((kind) => bestOf(kind, found));
  const noticeable = found.filter(
    ({ from, to, isHarmful }) => isHarmful || to - from >= noticeableMs,
  );
  const isHarmful = (gaps: readonly FoundGap[]): number => Number(gaps[0]?.isHarmful ?? false);
  return (
    gapKinds
      .map((kind) => bestOf(kind, noticeable))
      .filter((gaps) => gaps.length > 0)
      .sort((a, b) => isHarmful(b) - isHarmful(a))
      // The failures themselves show how long they lasted.
      .filter(([gap], index) => index === 0 || gap?.kind !== 'outage')
      .slice(0, maxKinds)
      .flat()
  );
}
