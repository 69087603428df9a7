export { releaseOf } from '../../host/processes/kubernetes-release.ts';
