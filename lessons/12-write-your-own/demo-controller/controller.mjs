import { apply, get, watch } from './api.mjs';

const ns = 'namespaces/default';
const sites = `/apis/example.com/v1/${ns}/sites`;
const deploys = `/apis/apps/v1/${ns}/deployments`;

watch(sites, reconcile);
watch(deploys, reconcile);

async function reconcile(name) {
  const site = await get(`${sites}/${name}`);
  if (!site) return;
  console.log('reconcile', name, site.spec);

  const labels = { site: name };
  const image = site.spec.image;
  const metadata = { name };
  metadata.ownerReferences = [{
    apiVersion: site.apiVersion,
    kind: site.kind,
    name: site.metadata.name,
    uid: site.metadata.uid,
    controller: true,
  }];

  await apply(deploys, {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata,
    spec: {
      replicas: site.spec.size,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { containers: [{ name, image }] },
      },
    },
  });
}
