/** Marks the requests of a user's program, so that the views can name it. Nothing is hashed, and no server acts on it. */
export interface SendingProgram {
  /** The script's file name, or the command: `controller.js`, `curl`. */
  readonly name: string;
  readonly machine: string;
  /** The id of its container, if it has one. */
  readonly container: string | undefined;
}

interface SendingProcess {
  readonly program: { readonly name: string };
  readonly args: readonly string[];
  readonly machine: { readonly name: string };
  readonly container: string | undefined;
}

/** The clients that a container's script uses. Outside a container, they act for the user. */
const scriptClients = new Set(['curl', 'wget', 'kubectl']);

/** Returns undefined for a process that runs none of the user's code. */
export function sendingProgramOf(process: SendingProcess): SendingProgram | undefined {
  const { program, args, machine, container } = process;
  const isNode = program.name === 'node';
  if (!isNode && (container === undefined || !scriptClients.has(program.name))) return undefined;
  const script = isNode ? args.find((word) => /^[^\s=]{1,200}\.[cm]?js$/.test(word)) : undefined;
  return { name: script?.split('/').at(-1) ?? program.name, machine: machine.name, container };
}

/** Adds the program to an HTTP or HTTPS request. A request that a proxy passes on keeps its program. */
export function markRequest(payload: unknown, sentBy: SendingProgram): unknown {
  const message = payload as { type?: string; request?: { sentBy?: SendingProgram } } | undefined;
  if (message?.type === 'http-request') return { ...message, sentBy };
  if (message?.type !== 'request' || message.request?.sentBy) return payload;
  return { ...message, request: { ...message.request, sentBy } };
}
