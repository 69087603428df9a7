export { releaseOf } from '../../host/kubernetes-release.ts';
