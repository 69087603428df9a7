/** Draws the Pods behind a Service, their counts and the links to them. */
import type { Pod } from '../../../../api/types.gen.ts';
import { findPort } from '../../../../k8s/controllers/endpoints/backends.ts';
import { box, column, grid, type Items, row, space, text } from '../../../../lib/picture/items.ts';
import type { Group, Item, Link, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/service.ts';
import { heading, labelPair, partOf, podState, shortName } from '../../object-items.ts';
import type { Backend } from './backends.ts';
import type { ServiceCall } from './call.ts';
import { type ServiceFacts, wasEndpoint } from './facts.ts';
import { portTexts, type Width } from './service-box.ts';
import { noTally, type Tally } from './tallies.ts';

/** Returns at most `limit` backends in their order. The chosen and the failing ones are kept first. */
export function shownBackends(
  { backends, chosen, tallies, context }: ServiceFacts,
  limit: number,
): Backend[] {
  function rank(backend: Backend): number {
    if (backend === chosen) return 0;
    if (backend.pod && context.objects.includes(backend.pod)) return 1;
    return backend.port === undefined || tallies.get(backend.receiver)?.failed ? 2 : 3;
  }
  const kept = new Set(backends.toSorted((a, b) => rank(a) - rank(b)).slice(0, limit));
  return backends.filter((each) => kept.has(each));
}

export function outcomeText({ outcome, status }: ServiceCall): Text | undefined {
  if (outcome === 'waiting') return undefined;
  if (outcome === 'answered')
    return text('caption', say('hasAnswered'), { tone: 'ready', addedIn: 'answered' });
  return text('caption', outcome === 'error' ? `✕ HTTP ${status}` : say(outcome), {
    tone: 'failed',
    addedIn: 'failed',
  });
}

/** Returns the reason why a Pod cannot answer, although it may be ready. */
function faultOf(pod: Pod, port: string | undefined, facts: ServiceFacts): Text | undefined {
  const { observer, hidesCauses } = facts.context;
  if (hidesCauses) return undefined;
  const { isOn = true, isCableCut = false } = observer.machines.get(observer.machineOf(pod)) ?? {};
  if (!isOn || isCableCut)
    return text('caption', say(isOn ? 'cableCut' : 'nodeOff'), { tone: 'failed' });
  if (
    !port &&
    typeof facts.port?.targetPort === 'string' &&
    findPort(pod, facts.port) === undefined
  )
    return text('caption', say('noNamedPort', facts.port.targetPort), { tone: 'failed' });
  const runtime = observer.runtime.get(pod.metadata.uid);
  // A stand-in answers on any port.
  const open = runtime?.hasFallback ? [] : (runtime?.listening ?? []);
  const isWrong =
    port && facts.port?.protocol === 'TCP' && open.length > 0 && !open.includes(Number(port));
  return isWrong
    ? text('caption', say('listensOn', open.slice(0, 3).join(', ')), { tone: 'failed' })
    : undefined;
}

/** Returns the labels that the selector asks about, or else the Pod's first. */
function labelsOf({ metadata: { labels = {} } }: Pod, { service }: ServiceFacts): Text[] {
  const all = Object.entries(labels);
  const asked = all.filter(([key]) => service?.spec.selector?.[key] !== undefined);
  return (asked.length > 0 ? asked : all.slice(0, 1)).map(([key, value]) =>
    labelPair(key, value, { field: { path: `metadata.labels.${key}` } }),
  );
}

export function backendBox(backend: Backend, facts: ServiceFacts, width: Width): Group {
  const { id, pod, ip, port } = backend;
  const { context, call, chosen, rule } = facts;
  const { fields, path } = context;
  const badge =
    backend === chosen ? (call?.outcome === 'answered' ? 'answered' : 'failed') : undefined;
  const address =
    ip !== undefined &&
    text('value', port && width !== 'narrow' ? `${ip}:${port}` : ip, {
      names: port ? [ip, 'endpoint'] : [ip],
      tone: 'network',
    });
  if (pod === undefined) return box('card', [address], { id, badge });
  const { tone, word } = podState(pod, context);
  const items: Items = [
    width === 'narrow' ? text('name', shortName(pod, 13)) : heading(pod),
    fields.has('address') && address,
    ...(fields.has('selector') ? labelsOf(pod, facts) : []),
    fields.has('ports') && !rule && Boolean(port) && row(portTexts('targetPort', facts, port)),
    fields.has('node') &&
      path !== undefined &&
      text('caption', pod.spec.nodeName ?? '', { tone: 'node' }),
    faultOf(pod, port, facts) ?? (tone !== 'ready' && word),
  ];
  return box('pod', items, { ...partOf(pod, context), tone, badge, gap: 1 });
}

export function backendLinks(
  from: string,
  shown: readonly Backend[],
  facts: ServiceFacts,
  axis: Link['axis'],
): Link[] {
  const { call, chosen, access, context } = facts;
  const isMain = context.path === undefined;
  return shown.flatMap((backend): Link | [] => {
    const ends = { from, to: backend.id, axis };
    const isOld = wasEndpoint(backend, facts);
    if (backend === chosen) {
      const isBroken = call?.outcome === 'unanswered' || call?.outcome === 'refused';
      return {
        ...ends,
        style: 'path',
        isBroken,
        addedIn: access.by === 'endpoints' ? 'sent' : 'forwarded',
      };
    }
    if (backend.port === undefined)
      return isOld && isMain
        ? { ...ends, style: 'dashed', isBroken: true, addedIn: 'endpoints' }
        : [];
    return {
      ...ends,
      style: 'possible',
      tone: isMain ? 'network' : undefined,
      addedIn: isOld ? undefined : 'endpoints',
    };
  });
}

export function tallyItem({ answered, failed }: Tally, most: number, width: Width): Group {
  const places = { wide: 7, medium: 5, narrow: 0 }[width];
  const bar: Item =
    most <= places
      ? { type: 'dots', count: answered, places, tone: 'ready' }
      : { type: 'meter', share: answered / most, width: places * 14, tone: 'ready' };
  return column(
    [
      row(
        [
          text('focus', String(answered).padStart(String(most).length, '\u00A0')),
          places > 0 && bar,
        ],
        { align: 'start' },
      ),
      failed > 0 &&
        text('caption', places > 0 ? say('failures', failed) : `✕ ${failed}`, { tone: 'failed' }),
    ],
    { align: 'start', gap: 0 },
  );
}

export const emptyBox = (): Group =>
  box('outline', [text('caption', say('noPods'))], { id: 'no-pods', minWidth: 120, minHeight: 58 });

/** Returns the rows for all that has no box, so that the counts add up. */
function foldedRows(
  shown: readonly Backend[],
  { backends, tallies, context }: ServiceFacts,
  width: Width,
): Item[] {
  const sum = (keys: readonly string[]): Tally =>
    keys
      .map((key) => tallies.get(key) ?? noTally)
      .reduce(
        (a, b) => ({ answered: a.answered + b.answered, failed: a.failed + b.failed }),
        noTally,
      );
  const known = new Set(['', ...backends.map(({ receiver }) => receiver)]);
  const hidden = backends.filter((each) => !shown.includes(each)).map(({ receiver }) => receiver);
  const counted = context.fields.has('count') ? [...tallies.keys()] : [];
  const rows = [
    [common('more', hidden.length), hidden],
    [say('formerPods'), counted.filter((key) => !known.has(key))],
    [say('noPodReached'), counted.filter((key) => key === '')],
  ] as const;
  return rows
    .filter(([, keys]) => keys.length > 0)
    .flatMap(([label, keys]) => {
      const { answered, failed } = counted.length > 0 ? sum(keys) : noTally;
      const numbers = [
        answered > 0 && text('name', String(answered)),
        failed > 0 &&
          text('caption', width === 'narrow' ? `✕ ${failed}` : say('failures', failed), {
            tone: 'failed',
          }),
      ];
      return [
        text('caption', label),
        (width === 'narrow' ? column : row)(numbers, { align: 'start' }),
      ];
    });
}

/** A column of Pods, each with its count or with the result of the latest request. */
export function backendList(shown: readonly Backend[], facts: ServiceFacts, width: Width): Group {
  const { context, tallies, call, chosen, rule } = facts;
  const counts = context.fields.has('count');
  const tallyOf = ({ receiver }: Backend): Tally => tallies.get(receiver) ?? noTally;
  const most = Math.max(1, ...shown.map((each) => tallyOf(each).answered));
  const rows = shown.flatMap((backend) => {
    const pod = backendBox(backend, facts, width);
    if (counts)
      return [pod, { ...tallyItem(tallyOf(backend), most, width), id: `${backend.id} count` }];
    const outcome = backend === chosen && call ? outcomeText(call) : undefined;
    if (width !== 'narrow') return [pod, row([outcome], { minWidth: 90, align: 'start' })];
    return [outcome ? { ...pod, items: [...pod.items, outcome] } : pod, space()];
  });
  const folded = foldedRows(shown, facts, width);
  // As high as the header, so that the Pods are in the middle.
  const balance = [space({ height: 19 }), space()];
  const header = [
    space(),
    row([shown.length > 0 && text('caption', width === 'narrow' && rule ? '✓' : say('answers'))], {
      align: 'start',
    }),
  ];
  return grid(
    2,
    [
      ...(counts ? header : []),
      ...(shown.length > 0 ? rows : [emptyBox(), space()]),
      ...(folded.length > 0 || !counts ? folded : balance),
    ],
    {
      id: 'backends',
      gap: [width === 'narrow' ? 5 : 12, 7],
    },
  );
}
