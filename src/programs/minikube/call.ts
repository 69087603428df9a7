/** One run of minikube: its arguments, its styled output and its errors. Follows pkg/minikube/out. */
import type { Process } from '../../host/index.ts';
import { isStdoutTerminal } from '../../host/terminals/terminal.ts';
import { parseBool } from '../../lib/go/strconv.ts';
import { type MinikubeBuild, minikubeBuilds } from '../../lib/kubernetes/builds.ts';
import { minorOf } from '../../lib/kubernetes/releases.ts';
import { releaseOf } from '../../k8s/client/release.ts';

/** Each style's emoji, and the prefix that replaces it if the output is not a terminal. */
const styles = {
  addonDisable: ['🌑', '*'],
  addonEnable: ['🌟', '*'],
  celebrate: ['🎉', '*'],
  cni: ['🔗', '*'],
  containerd: ['📦', '*'],
  deleted: ['💀', '*'],
  enabling: ['🔌', '*'],
  failure: ['❌', 'X'],
  fire: ['🔥', '*'],
  happy: ['😄', '*'],
  healthCheck: ['🔎', '*'],
  internet: ['🌐', '*'],
  kubectl: ['💗', '*'],
  launch: ['🚀', '*'],
  meh: ['🙄', '!'],
  notice: ['📌', '*'],
  pulling: ['🚜', '*'],
  ready: ['🏄', '*'],
  restarting: ['🔄', '*'],
  running: ['🏃', '*'],
  sad: ['😿', '*'],
  shrug: ['🤷', '*'],
  sparkle: ['✨', '*'],
  stopped: ['🛑', '*'],
  stopping: ['✋', '*'],
  subStep: ['    ▪', '  -'],
  success: ['✅', '*'],
  thumbsUp: ['👍', '*'],
  tip: ['💡', '*'],
  verifying: ['🤔', '*'],
  warning: ['❗', '!'],
  workaround: ['👉', ' '],
} as const;

export type Style = keyof typeof styles;

/** The exit code of each reason that minikube gives for an error (pkg/minikube/reason). */
const exitCodes = {
  DRV_AS_ROOT: 57,
  GUEST_IMAGE_LOAD: 80,
  GUEST_NODE_DELETE: 80,
  GUEST_NODE_RETRIEVE: 85,
  GUEST_START: 80,
  GUEST_STATUS: 80,
  HOST_KUBECONFIG_UPDATE: 38,
  HOST_KUBECTL_PROXY: 30,
  K8S_DOWNGRADE_UNSUPPORTED: 106,
  MK_ADDON_DISABLE: 10,
  MK_ADDON_ENABLE: 10,
  MK_USAGE: 14,
  MK_USAGE_NO_PROFILE: 14,
  RSRC_INSUFFICIENT_CORES: 29,
  RSRC_INSUFFICIENT_REQ_MEMORY: 23,
  SVC_ADDON_UNSUPPORTED: 116,
  SVC_CHECK_TIMEOUT: 114,
  SVC_NOT_FOUND: 115,
  SVC_TUNNEL_START: 110,
  SVC_UNREACHABLE: 115,
  SVC_URL_TIMEOUT: 114,
  TUNNEL_ALREADY_RUNNING: 111,
} as const;

/** Ends the command with an exit code. Its message has already been printed. */
export class MinikubeExitError extends Error {
  readonly code: number;

  constructor(code: number) {
    super(`exit ${code}`);
    this.code = code;
  }
}

export class MinikubeCall {
  readonly process: Process;
  /** The subcommand's words, such as `node add`. */
  subcommand = '';
  readonly operands: string[] = [];
  /** The values of the given flags, by long name. */
  readonly flags = new Map<string, string[]>();

  constructor(process: Process) {
    this.process = process;
  }

  get build(): MinikubeBuild {
    return minikubeBuilds[minorOf(releaseOf(this.process))];
  }

  value(flag: string): string | undefined {
    return this.flags.get(flag)?.at(-1);
  }

  isSet(flag: string): boolean {
    return parseBool(this.value(flag) ?? '') === true;
  }

  /** Prints a line with a style's prefix. */
  say(style: Style, text: string): void {
    this.process.print(this.styled(style, text));
  }

  /** Prints a line with a style's prefix to standard error. */
  warn(text: string, style: Style = 'warning'): void {
    this.process.printError(this.styled(style, text));
  }

  /** Prints an error, and returns the exception that ends the command. */
  exit(reason: keyof typeof exitCodes, message: string, advice?: string): MinikubeExitError {
    const error = this.styled('failure', `Exiting due to ${reason}: ${message}`);
    const suggestion = advice === undefined ? '' : this.styled('tip', `Suggestion: ${advice}`);
    this.process.printError(`\n${error}${suggestion}\n`);
    return new MinikubeExitError(exitCodes[reason]);
  }

  /** Prints that something is not simulated, and returns the exception that ends the command. */
  notSimulated(what: string, advice = ''): MinikubeExitError {
    const message = `minikube: ${what} is not simulated in Kubarium`;
    this.process.printError(`${message}${advice && `. ${advice}`}\n`);
    return new MinikubeExitError(1);
  }

  private styled(style: Style, text: string): string {
    const { process } = this;
    const [emoji, plain] = styles[style];
    const hasEmoji = parseBool(process.env['MINIKUBE_IN_STYLE'] ?? '') ?? isStdoutTerminal(process);
    return `${hasEmoji ? emoji.padEnd(emoji.length + (style === 'subStep' ? 0 : 1)) : plain} ${text}\n`;
  }
}
