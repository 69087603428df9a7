/** The transcripts outside the sample, in Node. CI plays them in tests/workers/chromium.test.ts. */
import { sampleTranscripts, testTranscripts } from './cases.ts';
import { allTranscripts } from './files.ts';

testTranscripts(allTranscripts.filter((name) => !sampleTranscripts.includes(name)));
