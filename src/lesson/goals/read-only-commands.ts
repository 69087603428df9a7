/**
 * Reads the purpose of a line from its text: for a button, a solution, `allow`, or an attempt that
 * failed. Whether a command that has run changed something is in `trace/command-history.ts`.
 */
const readingPrograms: readonly RegExp[] = [
  /^(ls|cat|cd|pwd|clear|exit|logout|help|history|less|head|tail|tree|man|grep|sort|uniq|cut|tr|column|base64|diff|wc|jq|awk|echo|sleep|free|lsmod|journalctl)( |$)/,
  /^(sed|yq) (?!(.* )?(-\w*i|--in-?place))/,
  /^curl (?!(.* )?(-\w*[XdFOT]|-\w*o (?!\/dev\/null)|--(data|json|output|request)))/,
  /^kubectl (get|describe|logs|events|explain|top|wait|rollout (status|history)|auth (can-i|whoami)|config (view|current-context|get-contexts)|api-(resources|versions)|cluster-info|version|diff|kustomize)\b/,
  /^helm (list|ls|template|version|repo (list|update)|status|history|get|show|search)\b/,
  /^kubeadm (version|token list|upgrade plan|config (print|images list))\b/,
  /^((systemctl|nodepool) status|(docker|crictl) (ps|images|logs|inspect)|minikube (status|ip|node list|service (list|.*--url))|git (status|log|diff|show))\b/,
  / (--help|-h)$|^(hostname)?$/,
];

/** Matches the start of a command that runs the rest of its words. */
const wrapper = /^(ssh( -\w+)* \S+|sudo|watch( -n ?[\d.]+| -\w+)*)( +|$)/;
const harmlessRedirection = /[\d&]?> ?(&\d|\/dev\/null)/g;
const quotedText = /"[^"]*"|'[^']*'/g;

/** Splits a line at the operators outside quotes. The commands of `$(…)` come last. */
export function splitCommands(line: string): readonly string[] {
  const substitution = /\$\(([^()]*)\)/g;
  const outer = line.replace(substitution, '_').replace(harmlessRedirection, '');
  return [
    ...(outer.match(/(?:"[^"]*"|'[^']*'|[^;|&\n])+/g) ?? []).map((part) => part.trim()),
    ...[...line.matchAll(substitution)].flatMap(([, inner = '']) => splitCommands(inner)),
  ];
}

/** Whether every command of a line is known to only read. */
export const isReadOnlyLine = (line: string): boolean =>
  splitCommands(line).every((command) => {
    if (wrapper.test(command))
      return isReadOnlyLine(command.replace(wrapper, '').replace(/^(["'])(.*)\1$/s, '$2'));
    const plain = command
      .replace(quotedText, '_')
      .replace(/^(k|kubectl) +((-n|--namespace|--context|--kubeconfig)[= ]\S+ )*/, 'kubectl ');
    return !plain.includes('>') && readingPrograms.some((pattern) => pattern.test(plain));
  });

/** Whether a line is meant to look at something. `curl` is not: it tries whether something works. */
export const isLooking = (line: string): boolean =>
  isReadOnlyLine(line) && !/(^|[;|&("']|ssh .*) *curl /.test(line);
