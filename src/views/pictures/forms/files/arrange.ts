/** Arranges the machines and containers, and the API server beside them. */
import type { Pod } from '../../../../api/types.gen.ts';
import { box, column, grid, itemsIn, row, space, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Link } from '../../../../lib/picture/picture.ts';
import { say as sayCommon } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/files.ts';
import { heading, partOf, podState } from '../../object-items.ts';
import { changeOf, filesIn } from '../../read-files.ts';
import { fileId } from './file-items.ts';
import type { FileHost } from './places.ts';
import { apiServerBox, mirrorCard, mirrorOf, objectCard, staticPodId } from './pod-items.ts';
import { drawnStaticPods, isMachine, type Row, rowsOf } from './rows.ts';
import { line, type Sheet } from './sheet.ts';

export interface Shape {
  /** Whether the places are side by side. */
  readonly isRow: boolean;
  /** Whether the cards without a file are beside the files of their place, or below them. */
  readonly isWide: boolean;
}

export function arrange(sheet: Sheet, places: readonly FileHost[], shape: Shape): Arrangement {
  const boxes = [
    ...places.map((place) => placeBox(sheet, place, shape)),
    ...storedObjects(sheet, places),
  ];
  const copies = copiesIn(places);
  const gap = sheet.links.some(({ style }) => style === 'relation') || copies.length > 0;
  const root = grid(shape.isRow ? boxes.length : 1, boxes, {
    id: 'files',
    gap: [copies.length > 0 ? 60 : gap ? 30 : 16, 8],
  });
  const ids = new Set(itemsIn(root).map(({ id }) => id));
  // From one place down to the next, a link would cross other cards.
  const links = shape.isRow
    ? [...sheet.links, ...copies]
    : sheet.links.filter(({ style }) => style !== 'relation');
  return { root, links: links.filter(({ from, to }) => ids.has(from) && ids.has(to)) };
}

function placeBox(sheet: Sheet, place: FileHost, { isWide }: Shape): Group {
  const { context, density } = sheet;
  const { id, pod, machine } = place;
  const title = pod ? podTitle(sheet, pod, place) : machineTitle(sheet, place);
  const { rows, more } = rowsOf(sheet, place);
  const paired = rows.filter(({ files, reader }) => files.length > 0 && reader);
  const files = rows.flatMap((each) => (each.reader ? [] : each.files));
  const cards = rows.flatMap((each) => (each.files.length > 0 ? [] : (each.reader ?? [])));
  const cellsOf = ({ files: own, reader }: Row) => [column(own, { gap: 4 }), reader ?? space()];
  const sections = [
    files.length > 0 && column(files, { gap: 5, grows: isWide }),
    paired.length > 0 && grid(2, paired.flatMap(cellsOf), { gap: [density.isNarrow ? 22 : 40, 6] }),
    cards.length > 0 && column(cards, { gap: 5, grows: isWide }),
  ];
  return box(
    pod ? 'pod' : 'machine',
    [
      title,
      (isWide ? row : column)(sections, { gap: [18, 6] }),
      more > 0 && text('caption', sayCommon('more', more)),
    ],
    {
      ...(pod
        ? { ...partOf(pod, context), tone: podState(pod, context).tone }
        : { key: id, names: [machine], tone: place.system?.isOn === false ? 'failed' : undefined }),
      id,
      padding: [pod ? 16 : 12, 8],
      gap: 6,
      verticalAlign: 'start',
    },
  );
}

const podTitle = ({ context, density }: Sheet, pod: Pod, { container }: FileHost): Group =>
  line([
    heading(pod),
    podState(pod, context).word,
    container !== undefined &&
      !density.isNarrow &&
      pod.spec.containers.length > 1 &&
      text('caption', say('container', container)),
  ]);

function machineTitle(sheet: Sheet, { machine, system }: FileHost): Group {
  const { isOn = true, bootedAt = -1 } = system ?? {};
  const hasRebooted = isOn && bootedAt >= sheet.context.changes.start;
  return line([
    machine !== 'laptop' && text('caption', say('machine')),
    text('title', machine === 'laptop' ? say('laptop') : machine),
    !isOn && text('title', say('poweredOff'), { tone: 'failed' }),
    hasRebooted &&
      text('title', say('rebooted'), {
        ...sheet.sign('rebooted', bootedAt, say('hasRebooted', machine)),
        tone: 'accent',
      }),
  ]);
}

/** The mirror Pods, and the subject's objects that no place has drawn. */
function storedObjects(sheet: Sheet, places: readonly FileHost[]): Group[] {
  const { context, density } = sheet;
  const machines = places.filter(isMachine);
  const mirrors = machines.flatMap((machine) =>
    (sheet.has('mirror-pods') && !density.isLeast ? drawnStaticPods(sheet, machine) : []).flatMap(
      (pod) => {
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
      },
    ),
  );
  // A Pod on a machine that is not drawn is left out.
  const others = context.objects.filter(
    (object) =>
      !(object as Pod).spec?.nodeName ||
      (machines.length === 0 && !places.some(({ pod }) => pod === object)),
  );
  const cards = [
    ...mirrors,
    ...others.slice(0, density.maxEntries).map((each) => objectCard(sheet, each)),
  ];
  const areWaiting =
    mirrors.length === 0 &&
    others.every((each) => each.kind === 'Pod' && !(each as Pod).spec.nodeName);
  return cards.length > 0 ? [apiServerBox(say(areWaiting ? 'noNode' : 'apiServer'), cards)] : [];
}

/** Links each new file to one with the same text in the place next to it. */
export function copiesIn(places: readonly FileHost[]): Link[] {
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
