import { beforeAll, describe, expect, it } from 'vitest';
import { observedPlayer } from '../diagnosis/testing.ts';
import { explainLastCommand } from './explain.ts';
import { lastCommandOf } from './last-command.ts';
import { ordinaryUserSetup } from '../../lesson/exam/ordinary-user.ts';

function consoleIn(name: string) {
  const { player, world } = observedPlayer(name);
  const explain = (showsCauses = true) => explainLastCommand(world, 'console', showsCauses);
  /** Runs a line up to the next prompt, also that of an inner shell. */
  async function run(line: string) {
    let output = player.command('console', line, 500);
    for (
      let waited = 0;
      waited < 200 && !/[$#>] $/.test(world.observer.terminals.find('console')?.text ?? '');
      waited += 1
    )
      player.advance(500);
    const last = await lastCommandOf(world, 'console');
    output = last?.output ?? output;
    const note = await explain();
    if (last?.isUnfinished) player.answer('console', '^C');
    const problems = note?.problems.map(({ is }) => is).join(' ');
    return {
      note,
      problems,
      output,
      hasSucceeded: last?.status === 0 && !last.hasFailed && !last.isUnfinished,
    };
  }
  return { player, explain, run };
}

/** Reads a table whose columns are separated by `→`. */
const rows = (table: string) =>
  table
    .trim()
    .split('\n')
    .map((row) => row.trim().split(' → ') as [string, string, string, string]);

let shared: ReturnType<typeof consoleIn>;
const run = (line: string) => shared.run(line);

beforeAll(async () => {
  shared = consoleIn('three-nodes');
  shared.player.write('site/Dockerfile', 'FROM busybox\n');
  shared.player.write(
    'base/kustomization.yaml',
    'configMapGenerator:\n- name: generated\n  literals: [a=b]\n',
  );
  for (const line of [
    'kubectl create deployment web --image=nginx --dry-run=client -o yaml > web.yaml',
    'kubectl apply -f web.yaml; kubectl create service nodeport web --tcp=80 --node-port=30080',
    'kubectl run solo --image=nginx; kubectl run broken --image=nginx:none',
    'kubectl create namespace shop; kubectl run db -n shop --image=nginx',
    'kubectl create secret generic key -n shop; echo true > job.sh',
    'for name in old settings data-1 app; do kubectl create configmap $name; done',
    'docker run -d --name proxy -p 8080:80 nginx; docker tag nginx learner/site',
    'helm create chart; helm install blog ./chart -n shop --set replicaCount=0',
    'sleep 30',
  ])
    await run(line);
}, 120_000);

describe('a line that can be corrected', () => {
  it.each(
    rows(`
    curl -s worker-1:80 → diagnosis → curl -s worker-1:30080
    ssh worker-1 ss -tnp ｜ grep kubelet → characters → ssh worker-1 ss -tnp | grep kubelet
    kubectl apply -f base → kustomizationAsManifest → kubectl apply -k base
    kubectl apply -f base/kustomization.yaml → kustomizationAsManifest → kubectl apply -k base
    kubectl create cronjob a --image=busybox --schedule=0 2 * * * -- date → unquotedValue → kubectl create cronjob a --image=busybox --schedule='0 2 * * *' -- date
    Kubectl get pods → wrongCase → kubectl get pods
    k Get pods → wrongCase → k get pods
    kubectl get pods -a → wrongCase → kubectl get pods -A
    kubectl get pod Solo → wrongCase → kubectl get pod solo
    kubectl get pods -o wdie → misspelt → kubectl get pods -o wide
    kubctl get pods → misspelt → kubectl get pods
    sudo kubeclt get pods → misspelt → sudo kubectl get pods
    kubectl get pods | gerp solo → misspelt → kubectl get pods | grep solo
    kubectl get pdos | wc -l → misspelt → kubectl get pods | wc -l
    kubectl -n shop descibe pod db → misspelt → kubectl -n shop describe pod db
    kubectl aply -f web.yaml → misspelt → kubectl apply -f web.yaml
    kubectl list pods → misspelt → kubectl get pods
    kubectl history deploy/web → misspelt → kubectl rollout history deploy/web
    kubectl rollout staus deploy/web → misspelt → kubectl rollout status deploy/web
    kubectl create deploymnt a --image=nginx --replicas=0 → misspelt → kubectl create deployment a --image=nginx --replicas=0
    kubectl --namspace shop get pods → misspelt → kubectl --namespace shop get pods
    kubectl get pods --all → misspelt → kubectl get pods --all-namespaces
    kubectl get pods,servces → misspelt → kubectl get pods,services
    kubectl get deploy/wbe → misspeltName → kubectl get deploy/web
    kubectl delete cm setings → misspeltName → kubectl delete cm settings
    kubectl get pods -n shpo → misspeltName → kubectl get pods -n shop
    kubectl uncordon worker1 → misspeltName → kubectl uncordon worker-1
    kubectl logs deploy/web -c ngnix → misspelt → kubectl logs deploy/web -c nginx
    kubectl set image deploy/web web=nginx → unknownWord → kubectl set image deploy/web nginx=nginx
    kubectl apply -f web.yml → misspelt → kubectl apply -f web.yaml
    cat stie/dockerfile → misspelt → cat site/Dockerfile
    cat Dockerfile → fileElsewhere → cat site/Dockerfile
    ls --recursiv-e site → misspelt → ls --recursive site
    ./job.sh → notExecutable → bash ./job.sh
    web.yaml → manifestAsCommand → kubectl apply -f web.yaml
    kubectl describe solo → missingType → kubectl describe pod solo
    kubectl delete old → missingType → kubectl delete configmap old
    kubectl scale web --replicas=1 → missingType → kubectl scale deployment web --replicas=1
    get pods → missingWord → kubectl get pods
    kubectl pods → missingWord → kubectl get pods
    kubectl pods get → verbFirst → kubectl get pods
    kubectl getpods → missingSpace → kubectl get pods
    kubectl get pods-A → missingSpace → kubectl get pods -A
    kubectl kubectl get pods → extraWord → kubectl get pods
    kubectl get logs solo → extraWord → kubectl logs solo
    kubectl uncordon node worker-1 → extraWord → kubectl uncordon worker-1
    kubectl get pods svc → typeList → kubectl get pods,svc
    kubectl get pods wide → missingWord → kubectl get pods -o wide
    kubectl apply web.yaml → missingWord → kubectl apply -f web.yaml
    kubectl logs pod solo → typeWithSlash → kubectl logs pod/solo
    kubectl logs web → ownerAsPod → kubectl logs web-*
    kubectl logs web-7c5ddbdf54-x2x9q → replacedPod → kubectl logs web-*
    kubectl logs <solo> → placeholder → kubectl logs solo
    kubectl logs <pod-name> -n shop → placeholder → kubectl logs db -n shop
    kubectl get pods [flags] → optionalPart → kubectl get pods
    kubectl exec db -- ls → otherNamespace → kubectl exec db -n shop -- ls
    kubectl get secrets → otherNamespace → kubectl get secrets -n shop
    $ kubectl get pods → copiedPrompt → kubectl get pods
    learner@laptop:~$ ls → copiedPrompt → ls
    [root@master ~]# kubectl get nodes → copiedPrompt → kubectl get nodes
    # kubectl get pods → comment → kubectl get pods
    kubectl get pods \\ -A → backslash → kubectl get pods -A
    kubectl get pods —all-namespaces –o wide → characters → kubectl get pods --all-namespaces -o wide
    kubectl get pods ——show-labels → characters → kubectl get pods --show-labels
    kubectl exec solo — ls → characters → kubectl exec solo -- ls
    kubectl get pods -l “app=web” → characters → kubectl get pods -l "app=web"
    kubectl get pods | grep ‘solo’ → characters → kubectl get pods | grep 'solo'
    ｋｕｂｅｃｔｌ get pods，svc ｜ cat → characters → kubectl get pods,svc | cat
    kubectl apply -f web。yaml → characters → kubectl apply -f web.yaml
    kubectl patch deploy web -p '{“spec”：{}}' → characters → kubectl patch deploy web -p '{"spec":{}}'
    echo -n “secret” | base64 → characters → echo -n "secret" | base64
    kubectl\u3000get pods → invisibleCharacter → kubectl get pods
    kubectl get\u200b pods → invisibleCharacter → kubectl get pods
    $ Kubectl gte pdo db —namespace shpo → copiedPrompt characters wrongCase misspelt misspelt misspeltName → kubectl get pod db --namespace shop
    kubectl get pods -namespace shop → dashes → kubectl get pods --namespace shop
    kubectl get pods -show-labels → dashes → kubectl get pods --show-labels
    kubectl get pods --o wide → dashes → kubectl get pods -o wide
    kubectl scale deploy web replicas=1 → dashes → kubectl scale deploy web --replicas=1
    kubectl scale deploy web --replicas = 1 → extraSpace → kubectl scale deploy web --replicas=1
    kubectl get pods - n shop → extraSpace → kubectl get pods -n shop
    kubectl get pods, svc → extraSpace → kubectl get pods,svc
    kubectl label pod solo a = b → extraSpace → kubectl label pod solo a=b
    kubectl label pod solo c:d → keyValue → kubectl label pod solo c=d
    kubectl label pod solo run=x → overwrite → kubectl label pod solo run=x --overwrite
    kubectl scale deploy web 1 → missingFlag → kubectl scale deploy web --replicas=1
    kubectl create pod b nginx --dry-run=client → createPod missingFlag → kubectl run b --image=nginx --dry-run=client
    kubectl create secret c --from-literal=a=b -n shop → missingWord → kubectl create secret generic c --from-literal=a=b -n shop
    kubectl exec solo ls -l → missingDash → kubectl exec solo -- ls -l
    kubectl exec solo -- "ls /" → quotedCommand → kubectl exec solo -- sh -c "ls /"
    kubectl exec solo -- cta /etc/hosts → misspelt → kubectl exec solo -- cat /etc/hosts
    kubectl exec solo -- sh -c 'cat /etc/hotss' → misspelt → kubectl exec solo -- sh -c 'cat /etc/hosts'
    kubectl exec solo -- kubectl get pods → runOnLaptop → kubectl get pods
    kubectl get pods -l "app=web → unclosedQuote → kubectl get pods -l "app=web"
    kubectl create -f web.yaml → alreadyExists → kubectl apply -f web.yaml
    kubectl create cm My_Map → invalidName → kubectl create cm my-map
    kubectl expose pod solo --name=d --port=80 --type=nodeport → wrongCase → kubectl expose pod solo --name=d --port=80 --type=NodePort
    kubectl drain control-plane --dry-run=client → drain → kubectl drain control-plane --dry-run=client --ignore-daemonsets
    ssh worker1 hostname → misspelt → ssh worker-1 hostname
    ssh worker-1 kubectl get pods → runOnLaptop → kubectl get pods
    ssh worker-1 sudo crictl imges → misspelt → ssh worker-1 sudo crictl images
    ssh worker-1 'systemctl staus kublet' → misspelt misspelt → ssh worker-1 'systemctl status kubelet'
    ssh worker-1 journalctl -u kublet → misspelt → ssh worker-1 journalctl -u kubelet
    ssh control-plane kubeadm tokn lst → misspelt misspelt → ssh control-plane kubeadm token list
    kubectl get pods --all namespaces → misspelt → kubectl get pods --all-namespaces
    kubectl get pods --wide → misspelt → kubectl get pods -o wide
    kubectl get replica sets → extraSpace → kubectl get replicasets
    kubectl get pods app=web → missingWord → kubectl get pods -l app=web
    kubectl apply f web.yaml → dashes → kubectl apply -f web.yaml
    "kubectl get pods" → quotedLine → kubectl get pods
    kubectl label pod broken -run → removeKey → kubectl label pod broken run-
    kubectl explain pod.spec.container.imgae → misspelt misspelt → kubectl explain pod.spec.containers.image
    kubectl patch deploy web -p {"spec":{}} → unquotedJson → kubectl patch deploy web -p '{"spec":{}}'
    apt-get update → needsRoot → sudo apt-get update
    docker biuld -t site → misspelt buildContext noDockerfile → docker build -t site site
    docker build -t Site:V1 site → imageCase → docker build -t site:V1 site
    docker ps -all --quite → dashes misspelt → docker ps --all --quiet
    docker logs porxy → misspelt → docker logs proxy
    kubectl get pods -l app=web -l run=x → repeatedFlag → kubectl get pods -l app=web,run=x
    kubectl get discovery.k8s.io/v1 EndpointSlice → versionAsType → kubectl get EndpointSlice
    kubectl get deploy apps/v1 → versionAsType → kubectl get deploy
    kubectl get pod pod/solo → extraWord → kubectl get pod/solo
    ssh worker-1 echo 1 > /proc/sys/net/ipv4/ip_forward → localRedirect → ssh worker-1 'echo 1 > /proc/sys/net/ipv4/ip_forward'
    kubectl exec solo -- echo hi > /tmp/hi → localRedirect → kubectl exec solo -- sh -c 'echo hi > /tmp/hi'
    helm lsit → misspelt → helm list
    helm get valeus blog -n shop → misspelt → helm get values blog -n shop
    helm status blog → otherNamespace → helm status blog -n shop
    minikube verison → misspelt → minikube version
  `),
  )('%s', async (line, problems, corrected) => {
    const result = await run(line);
    const offered = result.note?.corrected ?? '';
    expect([result.problems, offered.replace(/web-\w+-\w+/, 'web-*')], result.output).toEqual([
      problems,
      corrected,
    ]);
    expect(await run(offered)).toMatchObject({ hasSucceeded: true, note: undefined });
  });
});

describe('a line that is explained without a guess', () => {
  it.each(
    rows(`
    kubectl describe pod NAME → placeholder
    kubectl describe serviceaccount NAME → placeholder
    kubectl logs POD → placeholder
    kubectl logs {x} → placeholder
    kubectl get pods -n <namespace> → placeholder
    kubectl delete pod <pod-name> -n shop → placeholder
    kubectl delete web → missingType
    kubectl delete pod web → ownerAsPod
    kubectl delete pod db → otherNamespace
    kubectl delete cm data-2 → noObject
    kubectl delete cm api → noObject
    kubectl delete pods -a → unknownFlag
    kubectl get deployment solo → otherKind
    sudo poweroff → runOnNode
    kubectl logs worker-1 → otherKind
    kubectl create job late --image=busybox -- echo --dry-run=client → flagAfterDash
    ssh worker-1 true && systemctl restart kubelet → afterSsh
    kubectl get pods -n nowhere → noNamespace
    kubectl create cm e -n nowhere → noNamespace
    kubectl get pod db -A → nameInAllNamespaces
    kubectl config use-context prod → unknownWord
    kubectl get bananas → unknownWord
    kubectl get pods -n → missingValue
    kubectl logs → usage
    kubectl delete pod → usage
    kubectl run e → missingFlag
    kubectl run e --image=nginx --replicas=2 → runReplicas
    kubectl run solo --image=nginx → alreadyExists
    kubectl scale pod solo --replicas=2 → wrongKindForVerb
    kubectl scale deploy web --replicas=two → wholeNumber
    kubectl set image deploy/web nginx:1.27 → keyValue
    kubectl label pod solo "e=a b" → invalidLabel
    kubectl logs broken → notStarted
    kubectl top pods → noMetrics
    kubectl apply -f app.yaml → noFile
    kubectl create cm quoted --from-literal=a=“b” → characters
    kubectl expose deploy web --name=e --port=99999 → outOfRange
    kubectl patch pod solo -p '{"spec":{"restartPolicy":"Never"}}' → immutablePod
    sed 's/app: web/app: x/' web.yaml | kubectl apply -f - → immutableField
    sed 's/^      app: web/      app: x/' web.yaml | kubectl apply -f - → selectorMismatch
    sed s,apps/v1,v1, web.yaml | kubectl apply -f - → wrongApiVersion
    sed s/Deployment/Deploymnet/ web.yaml | kubectl apply -f - → misspelt
    sed s/Deployment/deployment/ web.yaml | kubectl create -f - → wrongCase
    sed s/replicas/replica/ web.yaml | kubectl apply -f - → unknownField
    sed 's/image: nginx/image: ""/' web.yaml | kubectl apply -f - → requiredField
    sed 's/name: web/name:web/' web.yaml > bad.yaml; kubectl apply -f bad.yaml → yaml
    curl -s -m 2 localhost:9999 → diagnosis
    kubectl exec db -n shop -- curl -s web → diagnosis
    curl https://worker-1:30080 → plainHttpPort
    kubectl events --for solo → format
    kubectl patch deploy web -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"a","tolerationSeconds":5}]}}}}' → invalidField
    kubectl logs $POD → emptyVariable
    kubectl taint node worker-1 a=b → taintForm
    kubectl run pod e --image=nginx → typeAsName
    ls /etc/kubernetes/manifests → fileOnNode
    rm /usr/share/nginx/html/index.html → fileInPod
    ls /var/log/pods → fileOnNode
    apiVersion: v1 → pastedYaml
    crictl ps → runOnNode
    kubeadm token list → runOnNode
    sudo systemctl restart kubelet → runOnNode
    ssh solo → sshToPod
    nginx -s stop → runInPod
    kubectl exec solo -- jq → notInImage
    docker push learner/site → notLoggedIn
    docker push nginx → pushWithoutAccount
    docker run -d --name proxy nginx → containerExists
    docker run -d -p 8080:80 nginx → portInUse
    docker run nginx -p 80:80 → flagAfterImage
    docker rm proxy → containerRuns
    helm install blog ./chart -n shop → releaseExists
    helm install e charts/nginx → noRepository
    kubectl get daemonsets -o custom-columns=NAME:.metadata.name → otherNamespace
    kubectl delete pods -l app=blog -l env=test → repeatedFlag
    kubectl get pods -l run=a -l run=b → repeatedFlag
    sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd——first#' job.sh → characters
    ssh control-plane sudo mv /root/etcd.yaml /tmp/ → fileElsewhere
    mv /tmp/nothing.yaml . → noFile
    ssh control-plane kubeadm init → kubeadmHasRun
    ssh worker-1 kubeadm join control-plane:6443 → joinFlag
    ssh worker-1 kubeadm join control-plane:6443 --token abcdef.0123456789abcdef → joinFlag
    ssh control-plane etcdctl member list → etcdCertificates
    ssh control-plane 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /tmp/a.db; etcdutl snapshot restore /tmp/a.db --data-dir=/var/lib/etcd' → dataDirectoryInUse
    helm install e nginx → chartReference
    helm search repo nginx → noRepository
    helm repo add bitnami https://charts.bitnami.com/bitnami; helm install e bitnami/ngnix → noChart
    helm install e bitnami/nginx --version 1.27 → noChart
    helm install e ./chart --set replicaCount:2 → keyValue
    helm install e ./chart --set fullnameOverride=web → notInRelease
    printf 'a: 1\\nb:2\\n' > v.yaml; helm install e ./chart -f v.yaml → yaml
    helm rollback blog 9 -n shop → noRevision
    helm upgrade blog ./chart -n shop --set service.port=81 → droppedValues
    helm upgrade blog ./chart -n shop --set replicas=0 → misspeltValue
    helm install ./chart → usage
  `),
  )('%s', async (line, problems) => {
    const result = await run(line);
    expect([result.problems, result.note?.corrected], result.output).toEqual([problems, undefined]);
  });
});

describe('a line that gets no note', () => {
  it.each(
    rows(`
    kubectl get pods
    kubectl get pods | grep nothing
    kubectl get pods -o custom-columns=NAME:.metadata.name | grep NAME; false
    kubectl get jobs
    ssh worker-1 cat /etc/hosts > /tmp/hosts
    kubectl get nodes -o jsonpath={.kind}
    kubectl get daemonsets -A -o jsonpath={.kind}
    sed -i 's#etcd——first#etcd-first#' job.sh
    rm -rf /tmp/etcd——first
    helm upgrade blog ./chart -n shop --set replicaCount=0
    kubectl get daemonsets
    kubectl get pods -l app=nothing
    kubectl auth can-i get pods --as=nobody
    sed 's/replicas: 1/replicas: 2/' web.yaml | kubectl diff -f -
    diff web.yaml job.sh
    kubectl exec solo -- cat /data/missing
    kubectl exec solo -- sh -c 'exit 3'
    kubectl create cm apps; kubectl delete cm apps; kubectl get cm apps
    kubectl annotate pod solo note=你好，世界！
    kubectl annotate pod solo text='it’s “fine” — really'
    echo “hello”
    echo 'error: unknown flag: --x'
    echo '<h1>NAME</h1>' > page.html
    # kubectl is the client
    cat <<EOF
    for name in a b; do
    xyzzy
    kind create cluster
    python3 app.py
    docker compose up
    ssh worker-1 crictl stats
    ssh worker-1 systemctl is-active nothing
  `),
  )('%s', async (line) => {
    expect((await run(line)).note).toBeUndefined();
  });

  it('is one that was interrupted', async () => {
    shared.player.answer('console', 'kubctl; sleep 60');
    shared.player.answer('console', '^C');
    expect(await shared.explain()).toBeUndefined();
  });
});

it.each(['ssh worker-1', 'kubectl exec -it solo -- sh'])(
  'explains commands inside %s, but not its end',
  async (line) => {
    expect((await run(line)).note).toBeUndefined();
    expect((await run('cat /etc/hotss')).note?.corrected).toBe('cat /etc/hosts');
    expect((await run('kubectl get pods')).note).toMatchObject({
      problems: [{ is: 'runOnLaptop' }],
      next: 'exit',
    });
    expect((await run('exit')).note).toBeUndefined();
  },
);

it("explains a typo but withholds the cluster's state", async () => {
  await run('Kubectl logs db');
  const note = await shared.explain(false);
  expect(note).toMatchObject({ isWithheld: true, corrected: 'kubectl logs db' });
  expect(JSON.stringify(note)).not.toContain('shop');
});

it('drops a note when it becomes untrue', async () => {
  const { player, explain } = shared;
  expect((await run('kubectl create cm f -n later')).problems).toBe('noNamespace');
  player.command('second', 'kubectl create namespace later');
  expect(await explain()).toBeUndefined();
  expect((await run('kubectl apply -f later.yaml')).problems).toBe('noFile');
  player.write('later.yaml', 'apiVersion: v2\nkind: ConfigMap\nmetadata:\n  name: f\n');
  expect(await explain()).toBeUndefined();
  expect((await run('kubectl apply -f later.yaml')).problems).toBe('yaml');
  player.write('later.yaml', 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: f\n');
  expect(await explain()).toBeUndefined();
});

it('names the line of a here-document', async () => {
  const { note } = await run(
    'kubectl apply -f - <<EOF\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name：g\nEOF',
  );
  expect(note?.problems).toMatchObject([{ is: 'yaml', line: 4, cause: { key: 'character' } }]);
});

it('finds an object in the cluster of another context', async () => {
  const clusters = consoleIn('two-clusters');
  await clusters.run('kubectl create cm far --context member2');
  const { note, problems } = await clusters.run('kubectl get cm far --context membre1');
  expect([problems, note?.corrected]).toEqual([
    'misspelt otherContext',
    'kubectl get cm far --context member2',
  ]);
}, 60_000);

it('adds sudo on a server', async () => {
  const servers = consoleIn('prepared');
  await servers.run('ssh learner@control-plane');
  expect((await servers.run('kubectl get nodes')).problems).toBe('noKubeconfig');
  const { note } = await servers.run('systemctl restart containerd');
  expect(note?.corrected).toBe('sudo systemctl restart containerd');
  expect((await servers.run(note?.corrected ?? '')).hasSucceeded).toBe(true);
}, 60_000);

it('explains what an ordinary user may not do under strict permissions', async () => {
  const node = consoleIn('three-nodes');
  await node.run(ordinaryUserSetup(['control-plane']).join('; '));
  await node.run('ssh control-plane');
  for (const line of [
    'ls /var/lib/etcd',
    'yq . /etc/kubernetes/admin.conf',
    'etcdutl snapshot status /var/lib/etcd/member/snap/db',
    'ip link set eth0 down',
    'journalctl -u kubelet',
    'reboot',
  ])
    expect((await node.run(line)).note?.corrected).toBe(`sudo ${line}`);
  expect((await node.run('cd /root')).problems).toBe('rootDirectory');
  expect((await node.run('sudo cd /root')).note).toBeUndefined();
  await node.run('cd /etc');
  expect((await node.run('sudo echo x >> hosts')).problems).toBe('rootRedirect');
}, 60_000);

it("explains a background job's error, and the command after it", async () => {
  shared.player.answer('console', 'kubectl port-forward svc/web 9090 &');
  expect((await shared.explain())?.corrected).toBe('kubectl port-forward svc/web 9090:80 &');
  expect((await run('Kubectl version')).problems).toBe('wrongCase');
});

it('names the context as the source of a namespace that does not exist', async () => {
  await run('kubectl config set-context --current --namespace=nowhere');
  const { problems } = await run('kubectl get pods');
  await run('kubectl config set-context --current --namespace=default');
  expect(problems).toBe('contextNamespace');
});

it('explains Forbidden until the permission is granted', async () => {
  await run('kubectl create rolebinding near --clusterrole=view --user=bob -n shop');
  const { note } = await run('kubectl get pods --as=bob');
  expect(note?.problems).toMatchObject([{ diagnosis: { cause: { is: 'accessBoundElsewhere' } } }]);
  expect(await shared.explain(false)).toMatchObject({ problems: [], isWithheld: true });
  shared.player.command('second', 'kubectl create rolebinding near --clusterrole=view --user=bob');
  expect(await shared.explain()).toBeUndefined();
});

it.each(
  rows(`
  kubectl create quota q --hard=pods=0 -n shop → kubectl run e --image=nginx -n shop → quotaExceeded → kubectl delete quota q -n shop
  kubectl create quota q --hard=limits.cpu=1 -n shop; kubectl run e --image=nginx -n shop --dry-run=client -o yaml > e.yaml → kubectl apply -f e.yaml → quotaNeedsResources → kubectl delete quota q -n shop
  kubectl label ns shop pod-security.kubernetes.io/enforce=restricted → kubectl apply -f e.yaml → podSecurity → kubectl label ns shop pod-security.kubernetes.io/enforce-
  echo '{"apiVersion":"v1","kind":"LimitRange","metadata":{"name":"r"},"spec":{"limits":[{"type":"Container","max":{"cpu":"1"}}]}}' | kubectl create -n shop -f - → sed 's/resources: {}/resources: {limits: {cpu: 2}}/' e.yaml | kubectl apply -n shop -f - → outsideLimitRange → kubectl delete limitrange r -n shop
  docker rm -f proxy; mv .kube/config saved → kubectl get pods → noContext → cp saved .kube/config
  mv .kube/config .kube/admin.conf → kubectl get pods → misnamedKubeconfig → cp ~/.kube/admin.conf ~/.kube/config
  sed -i s/6443/6444/ .kube/config → helm list → diagnosis → cp saved .kube/config
  ssh control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /root; sleep 40 → kubectl apply -f web.yaml → diagnosis → ssh control-plane mv /root/kube-apiserver.yaml /etc/kubernetes/manifests
`),
)(
  'after %s, explains %s until the cause is gone',
  async (cause, line, problems, repair) => {
    await run(`${cause}; sleep 2`);
    const result = await run(line);
    shared.player.command('second', `${repair}; sleep 2`);
    expect(result.problems, result.output).toBe(problems);
    expect(await shared.explain()).toBeUndefined();
  },
  60_000,
);

it("explains kubeadm's preflight errors, and kubectl with sudo", async () => {
  const servers = consoleIn('prepared');
  await servers.run('ssh learner@control-plane');
  for (const [line, problems] of rows(`
    sudo sysctl -w net.ipv4.ip_forward=0; sudo kubeadm init → kernelSetting
    sudo sysctl -w net.ipv4.ip_forward=1; sudo systemctl stop containerd; sudo kubeadm init → noRuntime
    echo 'disabled_plugins = ["cri"]' | sudo tee /etc/containerd/config.toml; sudo systemctl start containerd; sudo kubeadm init → criDisabled
    kubectl config set-context a; kubectl config use-context a; sudo kubectl get nodes → rootKubeconfig
  `)) {
    const result = await servers.run(line);
    expect(result.problems, result.output).toBe(problems);
  }
}, 60_000);

it('names the members that etcd lacks for a quorum', async () => {
  const cluster = consoleIn('ha');
  await cluster.run('ssh control-plane-2 poweroff; ssh control-plane-3 poweroff; sleep 20');
  const { note, output } = await cluster.run('kubectl create cm a');
  expect(note?.problems, output).toEqual([
    { is: 'noQuorum', machines: ['control-plane-2', 'control-plane-3'] },
  ]);
}, 60_000);

it("corrects a line only to flags that kubectl's release has", async () => {
  const newer = consoleIn('one-node@latest');
  for (const [line, corrected] of rows(`
    kubectl explain pod --recursive --max-dept=1 → kubectl explain pod --recursive --max-depth=1
    kubectl get nodes -o kyamll → kubectl get nodes -o kyaml
    kubectl kubrc --help → kubectl kuberc --help
  `)) {
    expect((await newer.run(line)).note?.corrected).toBe(corrected);
    expect((await run(line)).note?.corrected).not.toBe(corrected);
    const { note, output } = await run(corrected);
    expect(output).toContain('needs Kubernetes');
    expect(note).toBeUndefined();
  }
  // The flag is valid in a later release, so it is no second mistake.
  expect((await run('kubectl autoscal deploy web --max=2 --cpu=50%')).problems).toBe('misspelt');
  expect((await run('kubectl gte nodes -o kyaml')).problems).toBe('misspelt');
}, 60_000);

it('leads to kubectl exec once a Pod runs the program', async () => {
  const own = consoleIn('three-nodes');
  expect((await own.run('nginx -s stop')).note).toBeUndefined();
  await own.run('kubectl run web --image=nginx:1.27; sleep 20');
  for (const line of ['nginx -s stop', 'sudo nginx -s stop'])
    expect((await own.run(line)).note?.corrected).toBe('kubectl exec web -- nginx -s stop');
});
