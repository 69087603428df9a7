/** Arranges the machines and containers, and the API server beside them. */
import type { Pod } from '../../../../api/types.gen.ts';
import {
  box,
  column,
  foldable,
  grid,
  itemsIn,
  row,
  shrinking,
  text,
} from '../../../../lib/picture/items.ts';
import { moreText } from '../../../../lib/picture/list.ts';
import type { Arrangement, Group, Link, Text } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/files.ts';
import { nodeCard, podCard } from '../../cards.ts';
import { podState } from '../../object-items.ts';
import { changeOf, filesIn } from '../../read-files.ts';
import { fileId } from './file-items.ts';
import { chooseLines } from './lines.ts';
import type { FileHost } from './places.ts';
import { mirrorCard, mirrorOf, staticPodId, storedCard } from './pod-items.ts';
import { drawnStaticPods, isMachine, type Row, rowsOf } from './rows.ts';
import { cardGap, entries, type Sheet } from './sheet.ts';

export function arrange(sheet: Sheet, places: readonly FileHost[]): Arrangement {
  const boxes = [
    ...places.map((place) => placeCard(sheet, place, places)),
    storedObjects(sheet, places),
  ];
  const stackable = row(boxes, { id: 'files', wraps: 'whole' });
  const ids = new Set(itemsIn(stackable).map(({ id }) => id));
  const isDrawn = ({ from, to }: Link): boolean => ids.has(from) && ids.has(to);
  const links = sheet.links.filter(isDrawn);
  const copies = copiesIn(places).filter(isDrawn);
  if (copies.length === 0 && links.every(({ style }) => style !== 'relation'))
    return { root: stackable, links };
  // From one place down to the next, a link would cross other cards.
  const linked = row(boxes, { id: 'files', gap: copies.length > 0 ? 60 : 26, links: copies });
  return { root: foldable(copies.length > 0 ? 'high' : 'medium', linked, stackable), links };
}

/** Draws the most important rows: files that nothing reads, files beside their readers, and other cards. */
function sectionsOf(rows: readonly Row[], count: number): Group {
  const ranked = rows.toSorted((a, b) => a.rank - b.rank);
  const kept = rows.filter((each) => ranked.indexOf(each) < count);
  const files = kept.flatMap((each) => (each.reader ? [] : each.files));
  const paired = kept.flatMap(({ files: own, reader }) =>
    reader && own.length > 0 ? [column(own, { gap: cardGap }), reader] : [],
  );
  const cards = kept.flatMap((each) => (each.files.length > 0 ? [] : (each.reader ?? [])));
  const sections = [
    files.length > 0 && column(files, { gap: cardGap }),
    paired.length > 0 && grid(2, paired, { gap: [30, 6] }),
    cards.length > 0 && column(cards, { gap: cardGap }),
  ];
  return column([
    column(sections, { gap: 'wide', wraps: 'whole' }),
    moreText(rows.length - kept.length),
  ]);
}

/** Draws a machine's address, if a drawn line has it and could mean another machine. */
function addressText(
  sheet: Sheet,
  { machine }: FileHost,
  places: readonly FileHost[],
): Text | false {
  const ip = sheet.context.observer.machines.get(machine)?.description.ip;
  if (!ip || places.length < 2 || !sheet.has('lines')) return false;
  const isNamed = places
    .flatMap(({ files }) => files.flatMap(({ reading, keys }) => chooseLines(reading, keys, true)))
    .some((line) => line.text.split(/[^\d.]/).includes(ip));
  return isNamed && text('value', ip, { tone: 'network', priority: 'high' });
}

function placeCard(sheet: Sheet, place: FileHost, places: readonly FileHost[]): Group {
  const { context } = sheet;
  const { id, pod, container, machine, system } = place;
  const { isOn = true, bootedAt = -1 } = system ?? {};
  const reboot =
    isOn &&
    bootedAt >= context.changes.start &&
    sheet.sign('rebooted', bootedAt, say('hasRebooted', machine));
  const rows = rowsOf(sheet, place);
  const content = shrinking([12, 12, 6, 2], (count) => sectionsOf(rows, count));
  const options = { id, gap: 6, align: 'start', verticalAlign: 'start' } as const;
  if (pod) {
    const named =
      container !== undefined &&
      pod.spec.containers.length > 1 &&
      text('caption', say('container', container), { priority: 'medium' });
    const beside = [podState(pod, context).word, named];
    return podCard(pod, context, [content], { ...options, beside, state: false });
  }
  if (machine === 'laptop')
    return box('machine', [text('title', say('laptop')), content], {
      ...options,
      key: id,
      names: [machine],
    });
  return nodeCard(machine, [content], {
    ...options,
    role: say('machine'),
    beside: [
      addressText(sheet, place, places),
      !isOn && text('title', say('poweredOff'), { tone: 'failed' }),
      reboot && text('title', say('rebooted'), { ...reboot, tone: 'accent' }),
    ],
    tone: isOn ? undefined : 'failed',
  });
}

/** The mirror Pods, and the subject's objects that no place has drawn. */
function storedObjects(sheet: Sheet, places: readonly FileHost[]): Group | false {
  const { context } = sheet;
  const machines = places.filter(isMachine);
  const mirrors = machines.flatMap((machine) =>
    (sheet.has('mirror-pods') ? drawnStaticPods(sheet, machine) : []).flatMap((pod) => {
      const mirror = mirrorOf(pod, context);
      if (mirror === undefined) return [];
      const card = mirrorCard(sheet, mirror);
      sheet.links.push({
        from: staticPodId(machine, pod),
        to: card.id ?? '',
        style: 'relation',
        axis: 'x',
      });
      return card;
    }),
  );
  // A Pod on a machine that is not drawn is left out.
  const others = context.objects.filter(
    (object) =>
      !(object as Pod).spec?.nodeName ||
      (machines.length === 0 && !places.some(({ pod }) => pod === object)),
  );
  const cards = others.map((each) => storedCard(sheet, each));
  const areWaiting =
    mirrors.length === 0 &&
    others.every((each) => each.kind === 'Pod' && !(each as Pod).spec.nodeName);
  const title = text('title', say(areWaiting ? 'noNode' : 'apiServer'));
  return (
    mirrors.length + cards.length > 0 &&
    box('area', [title, ...mirrors, cards.length > 0 && entries(cards)], {
      id: 'api-server',
      keepsSize: true,
      gap: cardGap,
      priority: cards.length > 0 ? undefined : 'medium',
    })
  );
}

/** Links each new file to one with the same text in the place next to it. */
function copiesIn(places: readonly FileHost[]): Link[] {
  const filesOf = (place: FileHost | undefined) =>
    place?.files.flatMap(({ reading }) => filesIn(reading).map((file) => ({ place, file }))) ?? [];
  return places.flatMap((place, index) =>
    filesOf(place).flatMap(({ file }): Link[] => {
      if (!changeOf(file) || !file.now?.text) return [];
      const source = [...filesOf(places[index - 1]), ...filesOf(places[index + 1])].find(
        ({ file: other }) =>
          other.now?.text === file.now?.text &&
          other.modifiedAt < file.modifiedAt &&
          !changeOf(other),
      );
      if (source === undefined) return [];
      const [from, to] = [fileId(source.place, source.file.path), fileId(place, file.path)];
      return [{ from, to, style: 'path', axis: 'x', label: text('caption', say('copy')) }];
    }),
  );
}
