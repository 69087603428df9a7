import { get, post, watch } from './api.mjs';

const pods = '/api/v1/namespaces/default/pods';
watch(pods, schedule);

function choose(nodes) {
  return nodes[0];
}

async function schedule(name) {
  const pod = await get(`${pods}/${name}`);
  if (!pod || pod.spec.nodeName) return;
  const { schedulerName } = pod.spec;
  if (schedulerName !== 'my-scheduler') return;

  const nodes = await get('/api/v1/nodes');
  const node = choose(nodes.items);
  if (!node) throw Error(`no node for ${name}`);
  console.log(name, '->', node.metadata.name);

  const path = `${pods}/${name}/binding`;
  await post(path, {
    apiVersion: 'v1',
    kind: 'Binding',
    metadata: { name: pod.metadata.name },
    target: { name: node.metadata.name },
  });
}
