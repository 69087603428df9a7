/** Decides which learner of a class list handed in a file. A doubt is left to the teacher. */
import type { ListedLearner, NameMatch, Sender, UnclearReason } from './learner.ts';
import { isSameName, nameDistance, plainId, wordsOf } from './name-forms.ts';
import { senderInPath } from './platform-path.ts';

type Learners = readonly ListedLearner[];

const maxCandidates = 5;
/** Names further apart than this only share a word. */
const maxSpellingDistance = 0.5;

/** Returns the name, or else the user name, that a learning platform has put into a path. */
export function nameInPath(path: string): string | undefined {
  const sender = senderInPath(path);
  return sender?.name ?? sender?.id;
}

/** A match is sure if every clue that fits anyone fits the same learner, and no other clue speaks against it. */
export function matchLearner(sender: Sender, learners: Learners): NameMatch {
  const typed = typedClues(sender);
  const platform = senderInPath(sender.path);
  const byPlatform = [withId(platform?.id, learners), withName(platform?.name, learners)];
  const byTyping = [withId(typed.id, learners), withName(typed.name, learners)];
  const clues = [...byPlatform, ...byTyping].filter(({ length }) => length > 0);
  const byPath = platform ? [] : namedInPath(sender.path, learners);
  if (clues.length === 0) {
    const [only, other] = byPath;
    if (only && !other && !typed.name && !typed.id) return { is: 'sure', key: only.key };
    const similar = [platform?.name, typed.name].flatMap((name) => similarTo(name, learners));
    return unclear([...byPath, ...similar], 'similar');
  }
  const fitting = learners.filter((learner) => clues.every((clue) => clue.includes(learner)));
  const named = fitting.filter((learner) => byPath.includes(learner));
  const [learner, other] = named.length === 1 ? named : fitting;
  if (learner === undefined) return unclear(clues.flat(), 'conflict');
  if (other !== undefined) return unclear(fitting, 'several');
  // A platform knows who was signed in, so a nickname or a mistyped number does not matter then.
  const isDoubted =
    byPlatform.every(({ length }) => length === 0) &&
    ([platform?.name, typed.name].some((name) => name && !resembles(name, learner)) ||
      hasOtherId(learner, typed.id));
  return isDoubted
    ? unclear([learner, ...similarTo(platform?.name ?? typed.name, learners)], 'conflict')
    : { is: 'sure', key: learner.key };
}

/** Learners also type their number or their email address into the field for the name. */
function typedClues({ name = '', id = '' }: Sender): Pick<Sender, 'name' | 'id'> {
  const text = name.normalize('NFKC').slice(0, 200);
  const inName = /[\w.+-]+@[\w.-]+|[A-Za-z]{0,3}\d{4,}[A-Za-z]?\b/.exec(text)?.[0];
  const rest = inName === undefined ? text : text.replace(inName, ' ');
  return { name: wordsOf(rest).length > 0 ? rest : undefined, id: id.trim() || inName };
}

const idsOf = ({ id, email, otherIds = [] }: ListedLearner): string[] =>
  [id, email, email?.split('@')[0], ...otherIds].flatMap((each) => (each ? plainId(each) : []));

const withId = (id: string | undefined, learners: Learners): Learners =>
  id ? learners.filter((learner) => idsOf(learner).includes(plainId(id))) : [];

const withName = (name: string | undefined, learners: Learners): Learners =>
  name ? learners.filter((learner) => isSameName(name, learner.name)) : [];

const resembles = (name: string, learner: ListedLearner): boolean =>
  (nameDistance(name, learner.name) ?? 1) <= maxSpellingDistance;

/** Whether the list has a number for the learner, and another one was typed. A private address is no such doubt. */
const hasOtherId = (learner: ListedLearner, id: string | undefined): boolean =>
  id !== undefined &&
  !id.includes('@') &&
  learner.id !== undefined &&
  !idsOf(learner).includes(plainId(id));

function similarTo(name: string | undefined, learners: Learners): Learners {
  return learners
    .flatMap((learner) => {
      const distance = name ? nameDistance(name, learner.name) : undefined;
      return distance === undefined ? [] : { learner, distance };
    })
    .toSorted((a, b) => a.distance - b.distance)
    .map(({ learner }) => learner);
}

/** Returns the learners whose number or whole name is in a path such as `2027001_张三/work.json`. */
function namedInPath(path: string, learners: Learners): Learners {
  const runs = path.split('/').flatMap((part) => {
    const words = wordsOf(part.replaceAll(/\p{sc=Han}+/gu, ' $& '));
    return words.flatMap((_, i) => [1, 2, 3, 4].map((count) => words.slice(i, i + count).join('')));
  });
  const numbers = runs.filter((run) => /\d{4}/.test(run)).map(plainId);
  const byNumber = learners.filter(({ id }) => id && numbers.includes(plainId(id)));
  if (byNumber.length > 0) return byNumber;
  const known = new Set(runs);
  return learners.filter(({ name }) => {
    const words = wordsOf(name);
    return [words, words.toReversed()].some((order) => known.has(order.join('')));
  });
}

function unclear(learners: Learners, why: UnclearReason): NameMatch {
  const candidates = [...new Set(learners.map(({ key }) => key))].slice(0, maxCandidates);
  return candidates.length > 0 ? { is: 'unclear', candidates, why } : { is: 'unlisted' };
}
