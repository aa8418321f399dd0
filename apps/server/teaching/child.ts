// Entry point of the learner process. It answers one call at a time, and exits with the server.

import { faultOf } from '../../../pipeline/run/result.ts';
import { openStore } from '../../../pipeline/store/address.ts';
import { type OnProgress, openLearner } from '../../../teaching/store/learner.ts';
import type { Call, Reply } from './learner-process.ts';

const learner = openLearner(await openStore(process.argv[2] ?? '', { create: false }));

// A failed send means that the server has gone, which `disconnect` handles.
const send = (reply: Reply<unknown>): void => void process.send?.(reply, () => undefined);
const onProgress: OnProgress = (progress) => send({ progress });

function run({ method, input }: Call): Promise<unknown> {
  if (method === 'queue') return learner.queue(input, onProgress);
  return method === 'propose' ? learner.propose(input, onProgress) : learner.affected(input);
}

process.on('message', (call: Call) => {
  run(call).then(
    (result) => send({ result }),
    (error: unknown) => send({ fault: faultOf(error, 'learn') }),
  );
});
process.on('disconnect', () => process.exit());
