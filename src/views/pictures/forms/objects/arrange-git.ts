/** Arranges the commits on the laptop and on the Git server beside the objects that follow them. */
import type { Machine } from '../../../../host/index.ts';
import { publishedOf } from '../../../../host/runtime/published.ts';
import { hostedCommits } from '../../../../internet/git-server.ts';
import { box, column, grid, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Item, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/objects.ts';
import {
  ancestry,
  type Commit,
  isCommit,
  parseJson,
  shortId,
  subjectOf,
} from '../../../../programs/git/objects.ts';
import type { FormContext } from '../../form.ts';
import { details, outlineBoxes, placeCards } from './arrange-cards.ts';
import { CardPainter } from './card-items.ts';
import type { Card } from './cards.ts';
import { relationsOf } from './relations.ts';

interface Clone {
  readonly url: string | undefined;
  readonly branch: string;
  /** Newest first. */
  readonly commits: readonly Commit[];
}

const home = '/home/learner';

/** Returns the first repository in the home directory. */
function readClone({ files }: Machine): Clone | undefined {
  const name = files.list(home)?.find((each) => files.read(`${home}/${each}/.git/HEAD`));
  if (name === undefined) return undefined;
  const read = (path: string): string => files.read(`${home}/${name}/.git/${path}`)?.trim() ?? '';
  const branch = read('HEAD').replace('ref: refs/heads/', '');
  const commits = ancestry(read(`refs/heads/${branch}`), (id) => {
    const commit = id && parseJson(read(`objects/${id.slice(0, 2)}/${id.slice(2)}`));
    return isCommit(commit) ? commit : undefined;
  });
  return { url: /url = (\S+)/.exec(read('config'))?.[1], branch, commits };
}

/** The newest commit is at the top, as in `git log`. */
function commitTable(commits: readonly Commit[], count: number, characters: number): Group {
  const cells = commits.slice(0, count).flatMap((commit, index): Item[] => {
    const subject = subjectOf(commit);
    const short = subject.length > characters ? `${subject.slice(0, characters - 1)}…` : subject;
    const tone = index === 0 ? 'plain' : 'quiet';
    const id = shortId(commit.id);
    return [
      text(index === 0 ? 'name' : 'value', id, { tone, names: [id] }),
      text('caption', short, { tone }),
    ];
  });
  return grid(2, cells, { align: 'start', keepsSize: true });
}

export function arrangeGit(cards: readonly Card[], context: FormContext): Arrangement[] {
  const laptop = [...context.world.machines.values()].find(
    ({ description }) => description.role === 'workstation',
  );
  const store = laptop && publishedOf(laptop);
  if (!laptop || !store) return [];
  const clone = readClone(laptop);
  const hosted = hostedCommits(store, clone?.url, clone?.branch);
  const isAhead = clone?.commits.some(({ id }) => !hosted.some((each) => each.id === id)) === true;
  const hasPushed = context.observer.actions
    .since(0)
    .some((action) => action.state === 'done' && /\bgit push\b/.test(action.text));
  const isPush = isAhead || hasPushed;
  const hasCluster = cards.length + context.outlines.length > 0;
  const isFetched = cards.some(({ object }) => object.apiVersion.includes('.fluxcd.io/'));
  const sizes = [
    { detail: details.full, flow: 'y', characters: 30, gap: 70 },
    { detail: details.medium, flow: 'y', characters: 18, gap: 46 },
    { detail: details.slim, flow: 'y', characters: 12, gap: 40 },
    { detail: details.slim, flow: 1, characters: 14, gap: 46 },
  ] as const;
  return sizes.map(({ detail, flow, characters, gap }) => {
    const place = (id: 'laptop' | 'gitServer', commits: readonly Commit[] | undefined): Group =>
      box(
        'machine',
        [
          text('title', say(id)),
          commits ? commitTable(commits, 3, characters) : text('caption', say('notCloned')),
        ],
        { id, names: [id === 'laptop' ? 'laptop' : 'git-repository'], gap: 4 },
      );
    const places = [place('laptop', clone?.commits), place('gitServer', hosted)];
    const transfer: Link = {
      ...(isPush ? { from: 'laptop', to: 'gitServer' } : { from: 'gitServer', to: 'laptop' }),
      style: clone && !isAhead ? 'path' : 'possible',
      axis: hasCluster ? 'y' : 'x',
      label: text('caption', isPush ? 'git push' : 'git clone'),
    };
    if (!hasCluster) return { root: row(places, { gap: 90 }), links: [transfer] };
    const painter = new CardPainter(context, detail, 2);
    const placed = placeCards(cards, painter, flow, relationsOf(cards), outlineBoxes(context));
    const cluster = box('area', [text('title', say('cluster')), placed.root], {
      id: 'cluster',
      gap: 4,
      padding: [8, 6],
    });
    const fetch: Link = {
      from: 'gitServer',
      to: 'cluster',
      axis: 'x',
      style: isFetched ? 'path' : 'possible',
      label: text('caption', 'Flux'),
    };
    return {
      root: row([column(places, { gap: 36 }), cluster], { gap }),
      links: [transfer, fetch, ...placed.links],
    };
  });
}
