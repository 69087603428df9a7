/**
 * Removes imported files from the sessions in a link, an export or a hand-in: those that Git ignores, and
 * those that nothing has read. Each changed branch is replayed, and gets the saved state of that replay.
 * So no copy of a file remains, as in a Helm release, and the receiver sees no differences.
 */
import type { Descriptions } from '../../api/open-api.ts';
import { homeOf } from '../../host/files/home.ts';
import { foldersOf, type HomeFile, replacedFolder } from '../../lib/file-import.ts';
import { findIgnored } from '../../lib/import/ignored-files.ts';
import {
  type FileChoice,
  hasImports,
  mapSessions,
  type SharedDocument,
  type SharedFile,
} from '../../lib/import/shared-files.ts';
import { restoreFiles, type StoredFile } from '../../lib/import/stored-files.ts';
import type { Input, TimedInput } from '../../world/inputs/input.ts';
import { compareCommands } from '../migration/compare-commands.ts';
import { compareStates } from '../migration/compare-states.ts';
import {
  readSession,
  isSessionProblem,
  type SavedState,
  type SessionFile,
} from '../session-file.ts';
import { manifestPrefix } from '../migration/recorded-files.ts';
import { withoutCopiedSecrets } from './copied-secrets.ts';
import { placeholderCopy } from './placeholder-copy.ts';
import { type History, replayForSharing, type SharingReplay } from './replay-for-sharing.ts';

type Form = SharedFile['form'];
type Forms = ReadonlyMap<string, Form>;

/** Ordered by how much of the file others get. */
const forms: readonly Form[] = ['left-out', 'placeholder', 'included'];

/** @param document a session, or any JSON value that contains sessions. Throws if one is damaged. */
export function leaveOutFiles<Document>(
  document: Document,
  choice: FileChoice,
  descriptions: () => Descriptions,
): SharedDocument<Document> {
  const files = new Map<string, SharedFile>();
  const affected = new Set<string>();
  const changed = mapSessions(document, (stored) => {
    // A result lacks the branch from which its working cluster got the files.
    if (!hasImports(stored) && !('result' in stored)) return stored;
    const session = readSession(stored);
    if (isSessionProblem(session)) throw new Error(session.detail);
    const shared = new SharedSession(session, choice, descriptions).choose();
    for (const name of shared.affected) affected.add(name);
    for (const file of shared.files) {
      const known = files.get(file.path);
      if (!known || forms.indexOf(file.form) > forms.indexOf(known.form))
        files.set(file.path, file);
    }
    return shared.document;
  });
  const sorted = [...files.values()].sort((a, b) => (a.path < b.path ? -1 : 1));
  return { document: changed, files: sorted, affected: [...affected] };
}

const inHome = (path: string): string => path.replace(`${homeOf('workstation')}/`, '');

/** Returns the path of the file that an editor saves, in the home folder if it is there. */
const editedPathOf = (input: Input): string | undefined =>
  (input.type === 'file' || input.type === 'edited') && input.text !== undefined
    ? inHome(input.path)
    : undefined;

class SharedSession {
  private readonly session: SessionFile;
  private readonly choice: FileChoice;
  private readonly descriptions: () => Descriptions;
  private readonly histories: readonly History[];
  /** By the branch's index. Undefined for one without imports. */
  private readonly replays: readonly (SharingReplay | undefined)[];
  private readonly imported: readonly HomeFile[];
  private readonly paths: readonly string[];
  private readonly ignored: ReadonlySet<string>;
  private readonly edited: ReadonlySet<string | undefined>;

  constructor(session: SessionFile, choice: FileChoice, descriptions: () => Descriptions) {
    this.session = session;
    this.choice = choice;
    this.descriptions = descriptions;
    this.histories = [session, ...(session.branches ?? [])];
    this.replays = this.histories.map((history) =>
      hasImports({ inputs: history.inputs })
        ? replayForSharing(session, history, descriptions)
        : undefined,
    );
    const inputs = this.histories.flatMap((history) => history.inputs.map(({ input }) => input));
    const imported = inputs.flatMap((input): HomeFile[] =>
      input.type === 'files' ? restoreFiles(input.files) : [],
    );
    this.imported = imported;
    const folders = imported.flatMap(({ path }) => foldersOf(path).map((each) => `${each}/`));
    this.ignored = findIgnored([
      ...imported,
      ...[...new Set(folders)].map((path) => ({ path, text: '' })),
    ]);
    this.paths = [...new Set(imported.map(({ path }) => path))].filter(
      (path) => !path.endsWith('/'),
    );
    this.edited = new Set(inputs.map(editedPathOf));
  }

  /** Returns the first variant whose replay ends as the original does, or else the nearest. */
  choose(): SharedDocument<SessionFile> {
    const { chosen = {}, isExact = false } = this.choice;
    const isWanted = (path: string): boolean =>
      Object.hasOwn(chosen, path)
        ? chosen[path] === true
        : this.isWatched(path) || (this.isUsed(path) && !this.ignored.has(path));
    const isSeen = (path: string): boolean => this.usesOf(path).length > 0;
    const isRead = (path: string): boolean => this.usesOf(path).includes('read');
    const variants: ((path: string) => Form)[] = [
      () => 'left-out',
      (path) => (this.isUsed(path) ? 'placeholder' : 'left-out'),
      (path) => (isSeen(path) ? 'placeholder' : 'left-out'),
      () => 'placeholder',
    ];
    if (isExact) {
      variants.push(
        (path) => (isRead(path) ? 'included' : 'placeholder'),
        (path) => (this.isUsed(path) ? 'included' : 'placeholder'),
        () => 'included',
      );
    }
    const finalForm = (path: string, form: Form): Form => {
      if (isWanted(path)) return 'included';
      return form === 'included' && Object.hasOwn(chosen, path) ? 'placeholder' : form;
    };
    const tried = new Map<string, SharedDocument<SessionFile>>();
    for (const formOf of variants) {
      const all = new Map(this.paths.map((path) => [path, finalForm(path, formOf(path))]));
      const key = [...all.values()].join();
      const shared = tried.get(key) ?? this.withForms(all);
      if (shared.affected.length === 0) return shared;
      tried.set(key, shared);
    }
    return [...tried.values()].reduce((a, b) => (b.affected.length < a.affected.length ? b : a));
  }

  private usesOf(path: string): string[] {
    return this.replays.flatMap((replay) => replay?.reads.uses.get(path) ?? []);
  }

  private isUsed(path: string): boolean {
    return this.edited.has(path) || this.replays.some((replay) => replay?.reads.isUsed(path));
  }

  private isWatched(path: string): boolean {
    const { lesson } = this.session;
    if (lesson === undefined) return false;
    const watched = this.choice.watched?.[lesson.id];
    return watched ? watched.some((each) => inHome(each) === path) : !this.ignored.has(path);
  }

  private withForms(all: Forms): SharedDocument<SessionFile> {
    const affected: string[] = [];
    const isWhole = [...all.values()].every((form) => form === 'included');
    const change = <Own extends History>(history: Own, index: number): Own => {
      const before = this.replays[index];
      if (before === undefined || isWhole) return history;
      const inputs = history.inputs.map((timed) => this.changeInput(timed, all));
      const after = replayForSharing(this.session, { ...history, inputs }, this.descriptions);
      if (before.atEnd && after.atEnd)
        affected.push(...this.compare(before.atEnd, after.atEnd, inputs));
      const record = history.record && this.savedStateFor(history.record, before, after);
      return { ...history, inputs, ...(record && { record }) };
    };
    const own = change(this.session, 0);
    const branches = this.session.branches?.map((branch, index) => change(branch, index + 1));
    return {
      document: { ...own, ...(branches && { branches }) },
      files: [...all].map(([path, form]) => ({
        ...{ path, form, isIgnored: this.ignored.has(path) },
        isUsed: this.isUsed(path) || this.isWatched(path),
      })),
      affected,
    };
  }

  private changeInput({ at, input }: TimedInput, all: Forms): TimedInput {
    const edited = editedPathOf(input) ?? '';
    if ('text' in input && (all.get(edited) ?? 'included') !== 'included')
      return { at, input: { ...input, text: placeholderCopy(edited, input.text ?? '') } };
    if (input.type === 'file' && input.path.startsWith(manifestPrefix)) {
      const texts = this.imported.flatMap(({ path, text }) =>
        (all.get(path) ?? 'included') === 'included' ? [] : text,
      );
      return { at, input: { ...input, text: withoutCopiedSecrets(input.text, texts) } };
    }
    if (input.type !== 'files') return { at, input };
    const kept = input.files.flatMap((file): StoredFile[] => {
      const form = all.get(file.path) ?? (this.ignored.has(file.path) ? 'left-out' : 'included');
      if (form !== 'placeholder') return form === 'included' ? [file] : [];
      return restoreFiles([file]).map(({ text, ...rest }) => ({
        ...rest,
        text: this.isUsed(file.path) ? placeholderCopy(file.path, text) : '',
      }));
    });
    // A command may enter a folder whose files it does not read.
    const present = new Set(kept.flatMap(({ path }) => foldersOf(path)));
    const emptied = [...new Set(input.files.flatMap(({ path }) => foldersOf(path)))]
      .filter((folder) => !present.has(folder) && !this.ignored.has(`${folder}/`))
      .map((folder) => ({ path: `${folder}/`, text: '' }));
    return { at, input: { ...input, files: [...kept, ...emptied] } };
  }

  /** Returns what went wrong without the files. A mark also depends on every value. */
  private compare(before: SavedState, after: SavedState, inputs: readonly TimedInput[]): string[] {
    const failed = new Set(after.failed);
    const outcomes = inputs.map((timed) => ({
      ...{ ...timed, hasFailed: failed.has(timed.at), output: '' },
      isRunning: after.running?.includes(timed.at) === true,
    }));
    const commands = compareCommands({ ...before, outputs: [] }, outcomes);
    const states =
      before.end && after.end ? compareStates(this.withoutImports(before.end), after.end) : [];
    return [
      ...commands.flatMap((each) => ('command' in each ? each.command : [])),
      ...states
        .filter(({ what }) => this.choice.isExact === true || what === 'missing')
        .map(({ object }) => object),
    ];
  }

  private withoutImports(end: NonNullable<SavedState['end']>): NonNullable<SavedState['end']> {
    const imported = new Set(this.paths);
    const isOther = ([name]: readonly [string, unknown]): boolean =>
      !imported.has(inHome(name).replace(`${replacedFolder}/`, ''));
    return { ...end, files: Object.fromEntries(Object.entries(end.files).filter(isOther)) };
  }

  /** An earlier release's saved state stays, because the receiver's migration needs its random values and objects. */
  private savedStateFor(
    saved: SavedState,
    before: SharingReplay,
    after: SharingReplay,
  ): SavedState {
    const { end, outputs: _outputs, ...bare } = saved;
    if (before.atSave?.mark.hash === saved.mark.hash && after.atSave !== undefined) {
      const { end: replayed, ...rest } = after.atSave;
      return { ...rest, ...(end && replayed && { end: replayed }) };
    }
    if (end === undefined) return bare;
    const objects = end.objects.filter(({ kind }) => kind !== 'Secret');
    return { ...bare, end: { ...this.withoutImports(end), objects } };
  }
}
