/**
 * Loads the directories of a build before it starts. Loading has no visible effect: it downloads
 * nothing, and keeps each warning and error until the build reaches its place.
 */
import { fail } from './failures.ts';
import {
  type Kustomization,
  deprecationWarnings,
  readKustomization,
  typeMetaProblems,
} from './kustomization.ts';
import type { Loader } from './loader.ts';

/** An outcome returns the result of an action, or throws its error. */
type Outcome<T> = () => T;

function settle<T>(action: () => T): Outcome<T> {
  try {
    const result = action();
    return () => result;
  } catch (error) {
    return () => {
      throw error;
    };
  }
}

const entryFields = [
  'resources',
  'bases',
  'generators',
  'components',
  'transformers',
  'validators',
] as const;

/** The most directories to load at once. Symbolic links can give one directory countless paths. */
const batchSize = 200;

/** A directory, with links to those that its entries name. The links may form cycles. */
export class Directory {
  readonly loader: Loader;
  private readonly fields: Outcome<Kustomization>;
  private readonly links = new Map<string, Outcome<Directory>>();
  private entries: readonly string[] = [];
  private warnings: readonly string[] = [];

  private constructor(loader: Loader) {
    this.loader = loader;
    this.fields = settle(() => {
      const fields = readKustomization(findKustomization(loader));
      this.warnings = deprecationWarnings(fields);
      checkKustomization(fields, loader);
      this.entries = entryFields.flatMap((name) => fields[name] ?? []);
      return fields;
    });
  }

  /** Loads a directory and those that it leads to, breadth first and each once. */
  static loadTree(start: Loader): Directory {
    const top = new Directory(start);
    const byRoot = new Map([[start.root, top]]);
    const share = (loader: Loader): Directory => {
      const directory = byRoot.get(loader.root) ?? new Directory(loader);
      byRoot.set(loader.root, directory);
      return directory;
    };
    for (const { entries, links, loader } of byRoot.values()) {
      for (const entry of entries) {
        if (byRoot.size === batchSize) return top;
        const link = settle(() => share(loader.child(entry)));
        links.set(entry, link);
      }
    }
    return top;
  }

  /** Returns the directory that an entry names. Throws if the loader refuses it. */
  follow(entry: string): Directory {
    return this.links.get(entry)?.() ?? Directory.loadTree(this.loader.child(entry));
  }

  /** Gives the kustomization's warnings, and returns its fields. Throws if it is invalid. */
  open(warn: (line: string) => void): Kustomization {
    for (const line of this.warnings) warn(line);
    return this.fields();
  }
}

const fileNames = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

/** Returns the text of the only kustomization file in a loader's directory. */
function findKustomization(loader: Loader): string {
  const { root } = loader;
  const [text, second] = fileNames.flatMap((name) => loader.find(name) ?? []);
  if (text === undefined) {
    fail(
      "unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' " +
        `in directory '${root}'`,
    );
  }
  if (second !== undefined) fail(`Found multiple kustomization files under: ${root}\n`);
  return text;
}

function checkKustomization(fields: Kustomization, { root }: Loader): void {
  if (Object.keys(fields).every((key) => key === 'kind' || key === 'apiVersion')) {
    fail('kustomization.yaml is empty');
  }
  const problems = typeMetaProblems(fields).join('\n');
  if (problems) fail(`Failed to read kustomization file under ${root}:\n${problems}`);
}
