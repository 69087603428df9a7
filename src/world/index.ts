/** The public interface of worlds, including kubectl, for importers without a size limit. */
import './kubectl.ts';

export * from './without-kubectl.ts';
