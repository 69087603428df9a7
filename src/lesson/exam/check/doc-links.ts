/** Checks that a task links only to documentation that the real exam allows. */
import type { ExamName } from '../../exams-data.ts';
import type { Task } from '../exam.ts';

const commonSites = ['kubernetes.io/docs/', 'kubernetes.io/blog/', 'helm.sh/docs/'];
const ckaSites = [...commonSites, 'gateway-api.sigs.k8s.io/'];

/** Returns a sentence for each link to another site. The CKA allows the most. */
export function forbiddenLinks({ id, docs }: Task, exam: ExamName = 'CKA'): string[] {
  const sites = exam === 'CKA' ? ckaSites : commonSites;
  return docs
    .filter(({ url }) => !sites.some((site) => url.en.startsWith(`https://${site}`)))
    .map(({ url }) => `"${id}" links to ${url.en}, but the exam allows only ${sites.join(', ')}`);
}
