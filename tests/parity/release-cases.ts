/** The cases for kubectl 1.34 on a 1.34 cluster: those of the base release, and what 1.34 added. */
import { block } from './block.ts';
import { type ParityCase, states } from './cases.ts';

const preference = 'apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\n';

const additions: ParityCase = {
  name: 'additions',
  files: {
    rc: `${preference}defaults:
- {command: get, options: [{name: output, default: name}]}
- {command: delete, options: [{name: interactive, default: "true"}]}
- {command: create namespace, options: [{name: dry-run, default: client}]}
- {command: describe, options: [{name: nosuch, default: x}]}
- {command: logs, options: [{name: tail, default: x}]}
aliases:
- {name: getn, command: get, prependArgs: [namespace], options: [{name: no-headers, default: "true"}]}
- {name: runx, command: run, appendArgs: [--, date], options: [{name: image, default: busybox}]}
- {name: lost, command: nosuch}
- {name: wrong, command: get, options: [{name: nosuch, default: x}]}
- {name: version, command: get}
`,
    'rc-alpha': `${preference.replace('beta', 'alpha')}overrides: [{command: get, flags: [{name: output, default: name}]}]\n`,
    'rc-unknown': `${preference}alias: []\n`,
    'rc-command': `${preference}defaults: [{command: nosuch}]\n`,
    'rc-name': `${preference}aliases: [{name: a-b, command: get}]\n`,
    'rc-twice': `${preference}aliases: [{name: a, command: get}, {name: a, command: get}]\n`,
    'rc-dashes': `${preference}defaults: [{command: get, options: [{name: --watch}]}]\n`,
    'rc-type': `${preference}defaults: [{command: get, options: [{name: watch, default: true}]}]\n`,
    'odd.yaml': String.raw`---
{
  apiVersion: "v1", kind: "ConfigMap", # a comment
  metadata: {name: "odd", finalizers: [],},
  data: {
    "no": "yes", "1_0": "1", "0x1f": "", "2020-01-02": "<é中>", "-a": "a\tb\e\x01", a.b: "\"\\",
    "T": "a\n  b\n\n\tc", "1e3": "end\n",
  },
}
`,
    'class.yaml':
      'apiVersion: storage.k8s.io/v1\nkind: VolumeAttributesClass\nmetadata: {name: gold}\ndriverName: a.example\nparameters: {iops: "5"}\n',
  },
  setup: `kubectl create deployment web --image=nginx:1.25 --port=80
kubectl expose deployment web
kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
kubectl patch deploy metrics-server -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'`,
  settleMs: 120_000,
  commands: block(String.raw`
kubectl autoscale deploy web --max=3 --cpu=50% --memory=200Mi --dry-run=client -o yaml
kubectl autoscale deploy web --max=3 --cpu=0.5 --memory=1024 --dry-run=client -o json
kubectl autoscale deploy web --max=3 --cpu=1000m --memory=70% -n default --dry-run=client -o yaml
kubectl autoscale deploy web --max=3 --cpu-percent=0 --dry-run=client -o yaml
kubectl autoscale deploy web --max=3 --cpu=50% --cpu-percent=50
kubectl autoscale deploy web --max=3 --cpu=1.5%
kubectl autoscale deploy web --max=3 --memory=1GB
kubectl autoscale deploy web --max=3 --cpu=50%
kubectl autoscale deploy web --max=3 --cpu=50%
kubectl autoscale deploy web --max=3 --cpu=500m
kubectl autoscale deploy web --max=3
kubectl api-resources --api-group=batch -o json
kubectl api-resources --api-group= --categories=all -o yaml
kubectl api-resources --api-group=nosuch -o json
kubectl api-resources -o jsonpath={.kind}
kubectl top node --show-swap | sed -E 's/[0-9]+/N/g'
kubectl top pod --show-swap --sum | sed -E 's/ [0-9]+(m|Mi)/ N\1/g'
kubectl get pod nosuch -w --ignore-not-found
kubectl explain pod.kind -o nosuch
kubectl patch svc web -p '{"spec":{"trafficDistribution":"PreferClose"}}'
kubectl describe svc web
kubectl create -f class.yaml 2>/dev/null
kubectl describe vac gold
kubectl get ns default -o kyaml
kubectl edit ns default -o kyaml
KUBECTL_KYAML=true kubectl get svc web -o kyaml
KUBECTL_KYAML=true kubectl run a --image=nginx -l z=1,a=2 --dry-run=client -o kyaml -- a b
KUBECTL_KYAML=true kubectl create -f odd.yaml --dry-run=client -o kyaml
KUBECTL_KYAML=true kubectl create -f odd.yaml --dry-run=client -o kyaml | kubectl create -f - -o jsonpath={.data}
KUBECTL_KYAML=true KUBE_EDITOR=cat kubectl edit ns default -o kyaml
KUBECTL_KYAML=true KUBE_EDITOR='sed -i s/PreferClose/PreferSameZone/' kubectl edit svc web -o kyaml
kubectl replace --force -f odd.yaml
kubectl get deploy --kuberc rc
kubectl --kuberc=rc get deploy -owide
kubectl getn default --kuberc=rc
kubectl getn default --no-headers=false --kuberc=rc
kubectl runx a --dry-run=client -o yaml --kuberc=rc
kubectl create ns a --kuberc=rc
echo n | kubectl delete deploy web --kuberc=rc
kubectl describe deploy --kuberc=rc
kubectl logs a --kuberc=rc
kubectl lost --kuberc=rc
kubectl wrong --kuberc=rc
kubectl version --client --kuberc=rc | tail -1
KUBERC=rc kubectl get deploy
KUBERC=off kubectl get deploy --kuberc=rc
kubectl get deploy --kuberc
kubectl get deploy --kuberc=nosuch
kubectl get deploy --kuberc=rc-alpha
kubectl get deploy --kuberc=rc-unknown
kubectl get deploy --kuberc=rc-command
kubectl get deploy --kuberc=rc-name
kubectl get deploy --kuberc=rc-twice
kubectl get deploy --kuberc=rc-dashes
kubectl get deploy --kuberc=rc-type
cp rc-type ~/.kube/kuberc; kubectl get deploy
cp rc ~/.kube/kuberc; kubectl get deploy
KUBERC=off kubectl get deploy
KUBECTL_KUBERC=false kubectl get deploy
kubectl kuberc view
`),
};

/** With these, the real kubectl would connect to an address that is not the test's cluster. */
const leavesTheCluster = new Set<unknown>([
  'KUBECONFIG=nosuch.yaml kubectl get pods',
  'kubectl get cm a -s http://localhost:1',
  'kubectl get cm a --server=http://nosuch.example',
]);

export const casesOf134: readonly ParityCase[] = [...states, additions]
  .filter(({ kubectl }) => kubectl === undefined)
  .map((state) => ({
    ...state,
    name: `1.34/${state.name}`,
    kubectl: '1.34',
    world: 'three-nodes@1.34',
    commands: state.commands.filter((line) => !leavesTheCluster.has(line)),
  }));
