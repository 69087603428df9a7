/** The rule for PersistentVolumeClaims. */
import { formatLabels, formatLabelSelector } from '../../../api/selectors.ts';
import { diskDriver, storageClassOf } from '../../../api/storage.ts';
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
} from '../../../api/types.gen.ts';
import {
  findMatchingVolume,
  volumeMismatch,
  waitsForConsumer,
} from '../../../k8s/client/volume-match.ts';
import { claimsOf } from '../../../k8s/controllers/persistent-volume/protection.ts';
import type { Cause } from '../diagnosis.ts';
import type { Examination, Findings } from '../examination.ts';
import { followFirst, listOf } from '../findings.ts';
import { activePods, isMinikube, nameOf, sourcesWithImage } from '../objects.ts';
import { described, placementView, quote, unknownCause } from './objects.ts';

/** The images of the provisioners that can run in the simulation. */
const provisionerImages: ReadonlyMap<string, RegExp> = new Map([
  ['rancher.io/local-path', /local-path-provisioner/],
  ['k8s.io/minikube-hostpath', /\/storage-provisioner/],
  ['docker.io/hostpath', /desktop-storage-provisioner/],
]);

const localPathUrl =
  'https://raw.githubusercontent.com/rancher/local-path-provisioner/master/deploy/local-path-storage.yaml';
const defaultClassAnnotation = 'storageclass.kubernetes.io/is-default-class';

const isDefaultClass = ({ metadata }: StorageClass): boolean =>
  metadata.annotations?.[defaultClassAnnotation] === 'true';

const usedClaims = (examination: Examination): ReadonlySet<string> =>
  new Set(examination.once(activePods).flatMap(claimsOf));

export async function examineClaim(
  claim: PersistentVolumeClaim,
  examination: Examination,
): Promise<Findings> {
  const { metadata, spec, status } = claim;
  if (status?.phase === 'Bound') return [];
  if (status?.phase === 'Lost')
    return unknownCause(claim, examination.eventsOf(claim).at(-1)?.message);
  const view = examination.once(placementView);
  const volumes = view
    .of('PersistentVolume')
    .list()
    .filter((one) => !spec.volumeName || nameOf(one) === spec.volumeName);
  // A volume without a claimRef is about to become Available.
  const settled = volumes.map((one): PersistentVolume =>
    one.spec.claimRef ? one : { ...one, status: { phase: 'Available' } },
  );
  if (findMatchingVolume(claim, settled)) return [];
  const classes = view.of('StorageClass').list();
  const wanted = storageClassOf(claim);
  const storageClass = view.get('StorageClass', wanted);
  if (!spec.volumeName) {
    if (spec.storageClassName === undefined && classes.some(isDefaultClass)) return [];
    if (
      waitsForConsumer(storageClass) &&
      !examination.once(usedClaims).has(`${metadata.namespace}/${metadata.name}`)
    )
      return [];
    if (storageClass && storageClass.provisioner !== 'kubernetes.io/no-provisioner')
      return checkProvisioner(claim, storageClass, examination);
  }
  const nearest = nearestVolumeCause(claim, volumes);
  if (
    nearest ||
    storageClass ||
    spec.volumeName ||
    volumes.some((one) => storageClassOf(one) === wanted)
  )
    return [
      {
        cause: nearest ?? { is: 'claimWithoutVolume', wanted: spec.volumeName ?? '' },
        command: 'kubectl get persistentvolumes',
      },
    ];
  const found = listOf(classes.map(nameOf));
  if (wanted) return described(claim, { is: 'claimClassUnknown', wanted, found });
  // A claim with an empty class name refuses the default class.
  const workaround =
    spec.storageClassName === undefined ? defaultClassCommand(classes, examination) : undefined;
  return described(claim, { is: 'claimWithoutClass', found }).map((one) => ({
    ...one,
    workaround,
  }));
}

/** Returns a command that gives the cluster a default StorageClass, which many guides assume. */
function defaultClassCommand(
  classes: readonly StorageClass[],
  examination: Examination,
): string | undefined {
  const makeDefault = (name: string): string =>
    `kubectl annotate storageclass ${name} ${defaultClassAnnotation}=true --overwrite`;
  const usable = classes.find(({ provisioner }) => provisionerImages.has(provisioner));
  if (usable) return makeDefault(nameOf(usable));
  return isMinikube(examination)
    ? undefined
    : `kubectl apply -f ${localPathUrl} && ${makeDefault('local-path')}`;
}

async function checkProvisioner(
  claim: PersistentVolumeClaim,
  storageClass: StorageClass,
  examination: Examination,
): Promise<Findings> {
  const { provisioner } = storageClass;
  const image = provisionerImages.get(provisioner);
  // The NFS provisioner gets its name from a variable.
  const sources = sourcesWithImage(examination, image ?? /nfs-(subdir|client)/).filter(
    ({ pod }) =>
      image !== undefined ||
      pod.spec.containers.some(({ env }) => env?.some(({ value }) => value === provisioner)),
  );
  const event = examination
    .eventsOf(claim)
    .findLast(({ reason }) => reason?.startsWith('Provisioning'));
  if (event?.reason === 'ProvisioningFailed' && !event.message?.includes('not found'))
    return described(claim, {
      is: 'provisioningFails',
      message: quote(event.message?.replace(/^failed to provision[^:]*: /, '')),
    });
  const isProviders =
    provisioner === diskDriver &&
    examination.world.definition.machines.some(({ isManaged }) => isManaged);
  if (sources.length > 0 || isProviders || event?.type === 'Normal')
    return followFirst(
      sources.map(({ owner }) => owner),
      examination,
    );
  return described(claim, {
    is: 'claimWithoutProvisioner',
    storageClass: nameOf(storageClass),
    provisioner,
  });
}

/** Says what is wrong with the volume that the claim was probably meant for. */
function nearestVolumeCause(
  claim: PersistentVolumeClaim,
  volumes: readonly PersistentVolume[],
): Cause | undefined {
  const fitting = volumes.filter((one) => !volumeMismatch(one, claim));
  const released = fitting.find(({ status }) => status?.phase === 'Released');
  if (released) return { is: 'claimVolumeReleased', volume: nameOf(released) };
  const free = volumes.filter(
    ({ spec, metadata }) => !spec.claimRef && !metadata.deletionTimestamp,
  );
  const nearest =
    free.find((one) => storageClassOf(one) === storageClassOf(claim)) ??
    (fitting.length === 0 ? free[0] : undefined);
  if (nearest) {
    const [field, wanted = '', found = ''] = difference(claim, nearest);
    return {
      is: 'claimDiffersFromVolume',
      volume: nameOf(nearest),
      field,
      wanted: wanted || '""',
      found: found || '""',
    };
  }
  const [taken] = fitting;
  return (
    taken && {
      is: 'claimVolumeTaken',
      volume: nameOf(taken),
      claim: taken.spec.claimRef?.name ?? '',
    }
  );
}

function difference(
  claim: PersistentVolumeClaim,
  volume: PersistentVolume,
): [field: string, wanted: string | undefined, found: string | undefined] {
  const mismatch = volumeMismatch(volume, claim) ?? '';
  const [wanted, found] = [claim.spec, volume.spec];
  if (mismatch.includes('small'))
    return ['storage', wanted.resources?.requests?.['storage'], found.capacity?.['storage']];
  if (mismatch.includes('storageClassName'))
    return ['storageClassName', storageClassOf(claim), storageClassOf(volume)];
  if (mismatch.includes('volumeMode')) return ['volumeMode', wanted.volumeMode, found.volumeMode];
  if (mismatch.includes('accessMode'))
    return ['accessModes', wanted.accessModes?.join(', '), found.accessModes?.join(', ')];
  return ['selector', formatLabelSelector(wanted.selector), formatLabels(volume.metadata.labels)];
}
