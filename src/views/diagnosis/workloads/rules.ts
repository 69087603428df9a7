/** The rules for Pods, workloads, their configuration and their storage. */
import type { Rules } from '../examination.ts';

export const workloadRules: Rules = {};
