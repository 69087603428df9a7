/** The marks of the files that a teacher has added. They are kept until the page is closed. */
import {
  CopyGroups,
  type ExamEntry,
  examMarkOf,
  maxReplaySeconds,
  oneLine,
  type ResultRow,
  sanitize,
  type TaskScore,
  withFailedReplay,
} from '../../../worker/for-lessons.ts';
import type { LessonModule } from '../../../worker/protocol.ts';
import { fetchLesson } from '../../learning/library/fetch-lesson.ts';
import { library } from '../../learning/packs/library.svelte.ts';
import { packMessages } from '../../learning/packs/messages.ts';
import { examEntries, loadExam } from '../../learning/practice/library.ts';
import { readFileText, FILE_MAX } from '../../session/read-file.ts';
import { refusalText } from '../../session/refusals.ts';
import { notify } from '../../ui/notices.svelte.ts';
import { type ClassFile, maxFiles } from './class-files.ts';
import { TaskWorker, TimeLimitError } from '../../state/connection/task-worker.ts';
import { markMessages } from './messages.ts';

export class MarkEntry {
  readonly source: ClassFile;
  row: ResultRow;
  /** The stored mark, in case the replay fails. */
  claim: Pick<ResultRow, 'mark' | 'exam'> = {};
  state = $state<'new' | 'read' | 'replaying' | 'done'>('new');
  module = $state.raw<LessonModule | undefined>();
  /** Set instead of `module` for the file of an exam. */
  exam = $state.raw<ExamEntry | undefined>();
  /** Returns the row's problem in the page's language. The row itself has it in English, for the CSV file. */
  explain = $state.raw<(() => string) | undefined>();

  constructor(source: ClassFile) {
    this.source = source;
    this.row = $state.raw({ file: source.path });
  }

  fail(message: string, explain: () => string): void {
    this.row = withFailedReplay({ ...this.row, ...this.claim }, message);
    this.explain = explain;
    this.state = 'done';
  }
}

/** One core is left for the page. */
const maxWorkers = Math.max(1, Math.min(4, navigator.hardwareConcurrency - 1));

class MarkBook {
  entries = $state.raw<readonly MarkEntry[]>([]);
  readonly #busy = new Set<TaskWorker>();
  #copies = new CopyGroups<MarkEntry>();
  #isReading = false;

  /** Adds the packs to the catalogue, and starts to mark the other files. */
  async add(files: readonly ClassFile[]): Promise<void> {
    if (files.length >= maxFiles) notify(markMessages.current.tooMany(maxFiles), 'bad');
    for (const pack of files) if (pack.kind === 'pack') await this.#addPack(pack);
    const known = new Set(this.entries.map(({ source }) => keyOf(source)));
    const added = files.filter((file) => file.kind !== 'pack' && !known.has(keyOf(file)));
    this.entries = [...this.entries, ...added.map((file) => new MarkEntry(file))];
    if (this.#busy.size < maxWorkers) void this.#work();
  }

  clear(): void {
    this.entries = [];
    this.#copies = new CopyGroups();
    for (const worker of this.#busy) worker.stop();
  }

  async #addPack({ path, file }: ClassFile): Promise<void> {
    const text = await readFileText(file);
    if (text === undefined) return;
    const contents = await library.add(text);
    const words = packMessages.current;
    if ('problem' in contents)
      return notify(words.unreadable(path, contents.problem.slice(0, 300)), 'bad');
    notify(words.added(contents.lessons.length), 'good');
    // The files of these lessons are marked again.
    const ids = contents.lessons.map(({ entry }) => entry.id);
    this.entries = this.entries.map((entry) =>
      ids.includes(entry.row.lesson ?? '') ? new MarkEntry(entry.source) : entry,
    );
  }

  /** Runs one worker until nothing is left. Files are read first and in order, so that names appear at once. */
  async #work(): Promise<void> {
    const worker = new TaskWorker();
    this.#busy.add(worker);
    for (;;) {
      const unread = this.#isReading ? undefined : this.#next('new');
      const entry = unread ?? this.#next('read');
      if (entry === undefined) break;
      if (unread) {
        this.#isReading = true;
        await this.#read(entry, worker).catch((error: unknown) => failWith(entry, error));
        this.#isReading = false;
      } else {
        entry.state = 'replaying';
        if (this.#busy.size < maxWorkers && this.#next('read')) void this.#work();
        const replay = entry.exam ? verifyExam : verify;
        await replay(entry, worker).catch((error: unknown) => failWith(entry, error));
      }
    }
    worker.stop();
    this.#busy.delete(worker);
  }

  #next(state: MarkEntry['state']): MarkEntry | undefined {
    return this.entries.find((entry) => entry.state === state);
  }

  async #read(entry: MarkEntry, worker: TaskWorker): Promise<void> {
    const { file } = entry.row;
    const megabytes = FILE_MAX / 2 ** 20;
    if (entry.source.size > FILE_MAX) {
      return entry.fail(`${file} is too large: the limit is ${megabytes} MB`, () =>
        markMessages.current.tooLarge(megabytes),
      );
    }
    const bytes = await bytesIn(entry);
    const found = await worker.call(async (marker) => await marker.read(file, bytes));
    if ('refusal' in found) {
      const { refusal, message } = found;
      return entry.fail(message, () =>
        refusal.limit || refusal.error === 'other-version'
          ? refusalText(refusal, 'file')
          : markMessages.current.damaged(oneLine(refusal.detail).slice(0, 120)),
      );
    }
    const { lines, lesson, name, at } = found;
    if (lesson === undefined) {
      const message = `${file} is a session without a lesson`;
      return entry.fail(message, () => markMessages.current.noLesson);
    }
    entry.row = { file, name, lesson, at };
    this.#copies.add(entry, lesson, lines);
    // A pack replaces the entries of its lessons.
    const group = this.#copies.groupOf(entry).filter((one) => this.entries.includes(one));
    const copies = group.map(({ row }) => row.file);
    for (const one of group) one.row = { ...one.row, copies };
    if (found.isExam) entry.exam = examEntries.find(({ id }) => id === lesson);
    else entry.module = await fetchLesson(lesson);
    entry.state = 'read';
    if (entry.module ?? entry.exam) return;
    if (found.isExam)
      return entry.fail(
        `${file}: unknown exam "${lesson}"`,
        () => markMessages.current.unknownExam,
      );
    const message = `${file}: unknown lesson "${sanitize(lesson)}"; add its pack`;
    entry.fail(message, () => markMessages.current.unknownLesson);
  }
}

async function verify(entry: MarkEntry, worker: TaskWorker): Promise<void> {
  const { lesson } = entry.module as LessonModule;
  const bytes = await bytesIn(entry);
  entry.claim = { mark: await worker.call((marker) => marker.readMark(bytes, lesson)) };
  const mark = await worker.call((marker) => marker.verify(bytes, lesson));
  entry.row = { ...entry.row, mark };
  entry.state = 'done';
}

/** Each task has the time limit for itself. The first that exceeds it ends the file's replay. */
async function verifyExam(entry: MarkEntry, worker: TaskWorker): Promise<void> {
  const bytes = await bytesIn(entry);
  const file = await worker.call(async (marker) => await marker.readExam(bytes));
  if (file === undefined || 'error' in file) throw new Error('the file has changed');
  const exam = await loadExam(file.exam, file.seed, file);
  entry.claim = { exam: examMarkOf(file, exam) };
  const scores: Record<string, TaskScore> = {};
  for (const task of exam.tasks) {
    const session = file.sessions[task.id];
    if (!markBook.entries.includes(entry)) return;
    if (session) scores[task.id] = await worker.call((marker) => marker.judge(session, task));
  }
  entry.row = { ...entry.row, exam: examMarkOf(file, exam, scores) };
  entry.state = 'done';
}

function failWith(entry: MarkEntry, error: unknown): void {
  const { file } = entry.row;
  if (error instanceof TimeLimitError) {
    const message = `${file} was not verified within the limit of ${maxReplaySeconds} s`;
    return entry.fail(message, () => markMessages.current.tooSlow(maxReplaySeconds));
  }
  entry.fail(`${file} cannot be replayed: ${String(error)}`, () =>
    markMessages.current.failed(oneLine(String(error)).slice(0, 120)),
  );
}

const bytesIn = async ({ source }: MarkEntry): Promise<Uint8Array> =>
  new Uint8Array(await source.file.arrayBuffer());

/** A file that is added twice gets one row. */
const keyOf = ({ path, size, file }: ClassFile): string => `${size} ${file.lastModified} ${path}`;

export const markBook = new MarkBook();
