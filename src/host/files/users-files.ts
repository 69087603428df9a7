/** Tracks which of a machine's files the user has written, as opposed to its programs. Nothing is hashed. */
import { currentProcess } from '../processes/command-tracer.ts';
import { type Files, parentOf } from './files.ts';
import type { FileAttributes } from '../../lib/file-attributes.ts';

/** How the user wrote a file, from the most to the least effort. */
export const fileOrigins = ['editor', 'command', 'import'] as const;
export type FileOrigin = (typeof fileOrigins)[number];

export interface FileState {
  /** A link's text is its target. */
  readonly text: string;
  readonly attributes: FileAttributes;
}

export interface UsersFile {
  readonly path: string;
  readonly origin: FileOrigin;
  readonly length: number;
  /** Undefined if the text is longer than the reader wants. */
  readonly state: FileState | undefined;
}

/** Programs whose files, and whose children's, are the system's state, even if the user runs them. */
const systemProgram =
  /^(?:kubeadm|kubelet|containerd|minikube|etcd(?:ctl|utl)?|apt(?:-get|-mark)?|dpkg|dnf|yum|rpm|snap|systemctl)$/;
const editor = /^(?:vim?|nano)$/;
const systemPaths = [
  /^\/(?:proc|sys|dev|run|var\/cache|var\/log\/(?:pods|containers))(?:\/|$)/,
  /^\/var\/lib\/(?:containerd|containers|docker|kubelet\/pods)(?:\/|$)/,
  /\/(?:\.cache|\.npm|\.kube\/cache|\.ssh\/known_hosts|\.local\/share\/containers|member\/(?:snap|wal))(?:\/|$)/,
  /^\/tmp\/kubectl-edit-/,
];
const usualModes = { file: 0o644, directory: 0o755 };

export const isSystemProgram = (name: string): boolean => systemProgram.test(name);

export class UsersFiles {
  private readonly files: Files;
  private readonly origins = new Map<string, FileOrigin>();
  private inputOrigin: FileOrigin | undefined;

  /** @param home a folder whose visible files are the user's, whichever program writes them. */
  constructor(files: Files, home?: string) {
    this.files = files;
    files.watch((path) => {
      const isInHome = home !== undefined && parentOf(path) === home && !path.includes('/.');
      const origin = this.inputOrigin ?? originOfProcess() ?? (isInHome ? 'command' : undefined);
      if (origin !== undefined || this.origins.has(path)) this.update(path, origin);
    });
  }

  /** Counts what an input writes as the user's. */
  attribute(origin: FileOrigin, write: () => void): void {
    this.inputOrigin = origin;
    try {
      write();
    } finally {
      this.inputOrigin = undefined;
    }
  }

  /** Returns the files and links, and the folders that these do not imply. */
  list(maxLength: number): UsersFile[] {
    const parents = new Set([...this.origins.keys()].map(parentOf));
    return [...this.origins].flatMap(([path, origin]) => {
      const state = readFileState(this.files, path);
      if (state === undefined) return [];
      if (parents.has(path) && Object.keys(state.attributes).length === 1) return [];
      const { length } = state.text;
      return { path, origin, length, state: length > maxLength ? undefined : state };
    });
  }

  private update(path: string, origin: FileOrigin | undefined): void {
    const known = this.origins.get(path);
    if (known === undefined && systemPaths.some((pattern) => pattern.test(path))) return;
    if (this.files.entry(path) === undefined) this.origins.delete(path);
    else if (origin !== undefined && known !== 'editor') this.origins.set(path, origin);
  }
}

function originOfProcess(): FileOrigin | undefined {
  const process = currentProcess();
  if (!process?.isUsers || isSystemProgram(process.program.name)) return undefined;
  return editor.test(process.program.name) ? 'editor' : 'command';
}

/** Returns undefined if nothing is at the path, or if a program computes its content. */
export function readFileState(files: Files, path: string): FileState | undefined {
  const entry = files.entry(path);
  if (entry === undefined || 'isGenerated' in entry) return undefined;
  if (entry.type === 'link') return { text: entry.target, attributes: { type: 'link' } };
  const { type, mode, owner, group } = entry;
  const attributes = {
    ...(type === 'directory' && { type }),
    ...(mode !== usualModes[type] && { mode }),
    ...(owner && { owner }),
    ...(group && { group }),
  };
  return { text: entry.type === 'file' ? entry.text : '', attributes };
}

/** Writes an entry into an existing folder. A file does not replace a folder, nor a folder a file. */
export function writeFileState(files: Files, path: string, { text, attributes }: FileState): void {
  const { type = 'file', mode, owner = 0, group = 0 } = attributes;
  const old = files.entry(path);
  if (old !== undefined && (old.type === 'directory') !== (type === 'directory')) return;
  if (type === 'link') return void files.link(path, text);
  if (old?.type === 'link') files.remove(path);
  if (type === 'file') files.write(path, text);
  else files.makeDirectory(path);
  const hasOwner = owner !== 0 || group !== 0 || (old !== undefined && 'owner' in old);
  files.setAttributes(path, { mode: mode ?? usualModes[type], ...(hasOwner && { owner, group }) });
}
