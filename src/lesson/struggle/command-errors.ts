/** Sorts failed commands by their kind of error, so that they can be counted without their text. */

/** The first pattern that matches the output decides. */
const patterns = {
  'not-simulated': /(is|are) not simulated|does not simulate/,
  'unknown-program': /command not found|executable file not found|sh: .*: not found/,
  'unknown-subcommand': /unknown command|is not a docker command|Unknown command verb/,
  'unknown-flag': /unknown (shorthand )?flag|(invalid|unrecognized|unknown) option/,
  'unknown-type': /doesn't have a resource type/,
  'unknown-kind': /no matches for kind|(apiVersion|kind) not set|Object 'Kind' is missing/,
  yaml: /error (parsing|converting YAML)|yaml: line \d/,
  'unknown-field': /unknown field|field ".*" does not exist/,
  immutable: /field is immutable|updates may not change|updates to .* are forbidden/,
  invalid: /is invalid|cannot unmarshal|cannot be handled as|error validating/,
  'already-exists': /already (exists|has a|in use)|still in use/,
  forbidden: /\(Forbidden\)|is forbidden|Unauthorized|denied (the )?request/,
  'not-found': /\(NotFound\)|No such (container|image|object)|release: not found|" not found/,
  'no-file': /[Nn]o such file|path ".*" does not exist/,
  'not-started': /is waiting to start|container not found|is not running|unable to upgrade conn/,
  'not-root': /[Pp]ermission denied|[Aa]ccess denied|as root|are you root|authentication required/,
  'no-connection':
    /was refused|onnection refused|(Failed|Unable|[Cc]ould ?n.t|can't) (to )?(connect|resolve)|bad address|NXDOMAIN|No route to host/,
  timeout: /timed out|[Tt]imeout|deadline exceeded|exceeded its progress deadline/,
  usage:
    /required flag|is required|must (be )?specif|requires |--help'|-h' for help|[Uu]sage:|invalid argument|needs an argument|syntax error/,
} as const;

export type CommandError = keyof typeof patterns | 'other';

const kinds = Object.keys(patterns) as (keyof typeof patterns)[];

export const commandErrorOf = (output: string): CommandError =>
  kinds.find((kind) => patterns[kind].test(output)) ?? 'other';

/** The programs that a table names. Any other word may be a learner's own. */
const programs = /^(kubectl|docker|helm|kubeadm|crictl|etcdctl|systemctl|curl|ssh|minikube)$/;

const kubectlVerbs =
  `annotate apply auth autoscale config cordon cp create debug delete describe diff
  drain edit exec explain expose get label logs patch port-forward replace rollout run scale set taint
  top uncordon wait`.split(/\s+/);

/** Returns a line's program, and for kubectl its verb, if they are well known. */
export function knownCommandOf(line: string): string | undefined {
  const [first = '', ...words] = line.replace(/^\s*sudo\s+/, '').split(/\s+/);
  const program = first === 'k' ? 'kubectl' : first;
  if (!programs.test(program)) return undefined;
  const verb = program === 'kubectl' && words.find((word) => kubectlVerbs.includes(word));
  return verb ? `${program} ${verb}` : program;
}
