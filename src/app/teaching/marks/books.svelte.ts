/** The teacher's gradebooks, one for each class, and which of them this tab shows. */
import type { CoursePlan } from '../../../worker/for-plans.ts';
import { library } from '../../learning/packs/library.svelte.ts';
import { storageKey } from '../../storage/profile.ts';
import { StoredValue } from '../../storage/stored-value.ts';
import { ownPlans } from '../plan/own-plans.ts';
import { markMessages } from './messages.ts';
import { type Book, loadStores, stores } from './store.ts';

/** The id of the gradebook that a live class's board fills. */
export const boardBook = 'board';

const lastOpened = new StoredValue<string>({
  key: () => storageKey('kubarium.gradebook'),
  empty: '',
  parse: (json) => (typeof json === 'string' ? json : undefined),
});

/** Returns a gradebook that is not stored yet. Ids sort by age. */
export const newBook = (fields: Partial<Book> = {}): Book => ({
  id: `${Date.now().toString(36)}${Math.random().toString(36).slice(2, 8)}`,
  title: '',
  learners: [],
  ...fields,
});

class Books {
  isLoaded = $state(false);
  #openId = $state(lastOpened.read());
  /** Shown while there is no gradebook. Its first change stores it. */
  #blank = $state.raw(newBook());
  readonly all = $derived(
    [...stores.books.all.values()].toSorted((a, b) => (a.id < b.id ? -1 : 1)),
  );
  readonly open = $derived(stores.books.all.get(this.#openId) ?? this.all[0] ?? this.#blank);

  async load(): Promise<void> {
    await Promise.all([loadStores(), library.load()]);
    this.isLoaded = true;
  }

  select(id: string): void {
    this.#openId = id;
    lastOpened.update(() => id);
  }

  /** Stores a gradebook, and shows it. */
  async save(book: Book): Promise<void> {
    const saved = stores.books.set([[book.id, book]]);
    this.select(book.id);
    if (book.id === this.#blank.id) this.#blank = newBook();
    await saved;
  }

  change(fields: Partial<Book>): Promise<void> {
    return this.save({ ...this.open, ...fields });
  }

  /** Gradebooks of one name are numbered. */
  titleOf(book: Book): string {
    const words = markMessages.current;
    const nameOf = ({ id, title, plan }: Book): string =>
      title ||
      (id === boardBook ? words.boardBook : (findPlan(plan?.id) ?? plan)?.title) ||
      words.untitledBook;
    const number = this.all.filter((each) => each.id < book.id && nameOf(each) === nameOf(book));
    return number.length === 0 ? nameOf(book) : `${nameOf(book)} (${number.length + 1})`;
  }
}

export const books = new Books();

/** Returns the plans that a gradebook can follow. The teacher's own copy hides a received one. */
export const knownPlans = (): CoursePlan[] => [
  ...ownPlans.all.map(({ plan }) => plan),
  ...library.plans.filter(({ id }) => ownPlans.find(id) === undefined),
];

export const findPlan = (id: string | undefined): CoursePlan | undefined =>
  knownPlans().find((plan) => plan.id === id);
