/** The inputs of a world: everything that can be done to it from outside. */
import type { EditRequest } from '../../host/terminals/editing.ts';
import { parseReference } from '../../host/runtime/reference.ts';
import type { AssumedField } from '../../lib/assumptions.ts';
import { type HoldAction, isHoldVerb, isValidHold } from '../../lib/holds.ts';
import { areStoredFiles, type StoredFile } from '../../lib/import/stored-files.ts';
import { isObject } from '../../lib/json.ts';
import { hasVisitorsShape } from '../../lib/traffic/visitor-input.ts';
import type { VisitorsInput } from '../../lib/traffic/visitors.ts';
import { type GoalRequestInput, isGoalRequest } from '../../trace/goal-request.ts';
import { areFileAttributes, type FileAttributes } from '../../lib/file-attributes.ts';

/** An external input to the world. A world, a seed and its inputs determine a history. */
export type Input =
  /** A line typed on a terminal: a command, or input for a running program. */
  | {
      readonly type: 'line';
      readonly terminal: string;
      readonly text: string;
      /** The terminal's width until the next line, if it is shown beside another. */
      readonly columns?: number;
    }
  /** Ctrl-C. With `hangsUp`, the terminal is closed instead. */
  | { readonly type: 'interrupt'; readonly terminal: string; readonly hangsUp?: true }
  /** Ctrl-D. */
  | { readonly type: 'end-of-file'; readonly terminal: string }
  /** Sets a terminal's width. The page opens a terminal with it. */
  | { readonly type: 'resize'; readonly terminal: string; readonly columns: number }
  /** A file saved by the editor or by a lesson's setup. */
  | {
      readonly type: 'file';
      readonly path: string;
      readonly text: string;
      /** Defaults to the console's machine. */
      readonly machine?: string;
      /** A different file at this path is first copied to `PATH.bak`. */
      readonly keepsBackup?: true;
      /** Set for a restored entry, which may also be a folder or a link. */
      readonly attributes?: FileAttributes;
    }
  /** The user's own files, copied to the home folder on the console's machine. */
  | { readonly type: 'files'; readonly files: readonly StoredFile[] }
  /** A real file, which the simulated internet serves at this URL from now on. */
  | { readonly type: 'download'; readonly url: string; readonly text: string }
  /** Stand-ins for all tags of these images. Without `images`, for every image that Kubarium lacks. */
  | {
      readonly type: 'stand-ins';
      readonly images?: readonly string[];
      /** Only lets builds make stand-ins, as `standin --builds` does. */
      readonly isForBuilds?: boolean;
    }
  /** The description of an image, in YAML, as for `standin -f`. Without `text`, it is removed. */
  | {
      readonly type: 'assumptions';
      readonly image: string;
      readonly text?: string;
      /** The fields whose options of `standin` are removed, because they would win. */
      readonly replaces?: readonly AssumedField[];
    }
  /** A request to the editor that has this file open, such as to write it or to exit. */
  | (EditRequest & {
      readonly type: 'edited';
      readonly machine: string;
      readonly path: string;
      /** Chooses among several editors of the same file. */
      readonly pid?: number;
      /** The keys that the user has edited with. */
      readonly keys?: 'ordinary' | 'vim' | 'nano';
    })
  | { readonly type: 'fault'; readonly fault: Fault }
  /**
   * A URL opened in the browser on the console's machine. `way` is set for back and forward;
   * `isTrusted` if the user accepted an untrusted certificate. A posted form has a `method` and a `body`.
   */
  | {
      readonly type: 'visit';
      readonly url: string;
      readonly way?: 'back' | 'forward';
      readonly isTrusted?: true;
      readonly method?: 'POST';
      /** The form's fields, as application/x-www-form-urlencoded. */
      readonly body?: string;
    }
  /** A script from the command line, run in its own bash on the console's machine. */
  | {
      readonly type: 'script';
      readonly run: number;
      readonly script: string;
      readonly stdin?: string;
    }
  /** A later release continues the history. Its revision of the simulation applies from here on. */
  | { readonly type: 'revision'; readonly revision: number }
  | GoalRequestInput
  | VisitorsInput
  /** Ctrl-C for a script. */
  | { readonly type: 'interrupt-script'; readonly run: number }
  /** A real client's message to the API server, through the bridge. */
  | {
      readonly type: 'api';
      readonly client: number;
      readonly message: unknown;
      /** One of the world's clusters. Defaults to the first. */
      readonly cluster?: string;
    };

interface FaultPod {
  readonly namespace: string;
  readonly pod: string;
  /** One of the world's clusters. Without it, the Pods of this name in all of them are meant. */
  readonly cluster?: string;
}

/** A fault or its repair. Machines and Pods are identified by name. */
export type Fault =
  | { readonly do: 'power-off' | 'power-on' | 'cut-cable' | 'mend-cable'; readonly machine: string }
  /** Blocks or restores traffic between two machines. Other machines still reach both. */
  | { readonly do: 'partition' | 'reunite'; readonly machine: string; readonly other: string }
  | { readonly do: 'slow-disk'; readonly machine: string; readonly fsyncMs: number }
  | { readonly do: 'mend-disk'; readonly machine: string }
  | { readonly do: 'kill-process'; readonly machine: string; readonly pid: number }
  | (FaultPod & { readonly do: 'kill-pause' })
  | (FaultPod & { readonly do: 'kill-container'; readonly container: string })
  | { readonly do: 'stop-unit' | 'start-unit'; readonly machine: string; readonly unit: string }
  | HoldAction;

/** Whether an input holds, steps or releases a component. */
export const isHoldInput = (input: Input): boolean =>
  input.type === 'fault' && isHoldVerb(input.fault.do);

export interface TimedInput {
  readonly at: number;
  readonly input: Input;
}

const shapes: Readonly<Record<string, readonly string[]>> = {
  line: ['terminal', 'text'],
  interrupt: ['terminal'],
  'end-of-file': ['terminal'],
  resize: ['terminal'],
  file: ['path', 'text'],
  files: [],
  download: ['url', 'text'],
  edited: ['machine', 'path'],
  fault: [],
  visit: ['url'],
  script: ['script'],
  'interrupt-script': [],
  api: [],
};

/** Validates one untrusted input. */
export const isInput = (value: unknown): value is Input => isObject(value) && hasShape(value);

function hasShape(input: Record<string, unknown>): boolean {
  if (input['type'] === 'goal-request') return isGoalRequest(input);
  if (input['type'] === 'visitors') return hasVisitorsShape(input);
  if (input['type'] === 'revision') return Number.isInteger(input['revision']);
  if (input['type'] === 'stand-ins')
    return input['images'] === undefined || areImageNames(input['images']);
  if (input['type'] === 'assumptions')
    return (
      areImageNames([input['image']]) &&
      typeof (input['text'] ?? '') === 'string' &&
      input['text'] !== null &&
      Array.isArray(input['replaces'] ?? [])
    );
  const fields = shapes[String(input['type'])];
  if (fields === undefined) return false;
  if (input['type'] === 'fault') return isFault(input['fault']);
  if (input['attributes'] !== undefined && !areFileAttributes(input['attributes'])) return false;
  if (input['type'] === 'visit' && typeof (input['body'] ?? '') !== 'string') return false;
  if (input['type'] === 'line' && !isWidth(input['columns'] ?? 1)) return false;
  const isText = (field: string): boolean =>
    input[field] === undefined || typeof input[field] === 'string';
  if (input['type'] === 'edited' && !['text', 'target', 'stdin'].every(isText)) return false;
  if (input['type'] === 'files') return areStoredFiles(input['files']);
  return fields.every((field) => typeof input[field] === 'string');
}

const isFault = (fault: unknown): boolean =>
  isObject(fault) && (!isHoldVerb(fault['do']) || (isValidHold(fault) && !('machine' in fault)));

const isWidth = (columns: unknown): boolean =>
  Number.isInteger(columns) && Number(columns) > 0 && Number(columns) <= 10_000;

const areImageNames = (names: unknown): boolean =>
  Array.isArray(names) &&
  names.length > 0 &&
  names.every((name) => typeof name === 'string' && typeof parseReference(name) !== 'string');

/** Describes an input by its typed text or its fault. Returns '' if it has no description. */
export function describeInput(input: Input): string {
  switch (input.type) {
    case 'line':
      return `${input.text}`.trim().slice(0, 200);
    case 'file':
    case 'edited':
      return `> ${input.path}`;
    case 'files':
      return `> ${input.files[0]?.path ?? ''}${input.files.length > 1 ? ', …' : ''}`;
    case 'visit':
    case 'download':
      return input.url.slice(0, 200);
    case 'stand-ins':
      if (input.isForBuilds) return 'standin --builds';
      return input.images ? `standin --all-tags ${input.images.join(' ')}` : 'standin --auto';
    case 'assumptions':
      return `standin -f (${input.image.slice(0, 200)})`;
    case 'visitors':
      return `visitors ${input.to.kind === 'Service' ? 'svc' : 'ingress'}/${input.to.name.slice(0, 200)} ${input.rate}/s`;
    case 'fault': {
      const { do: what, ...target } = input.fault;
      return [what.replaceAll('-', ' '), ...Object.values(target).toReversed()].join(' ');
    }
    default:
      return '';
  }
}
