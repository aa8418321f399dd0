// Entry point of the learner process.

import { serve } from '../../../pipeline/processes/child.ts';
import type { CallContext } from '../../../pipeline/processes/protocol.ts';
import { openStore } from '../../../pipeline/store/address.ts';
import type { Progress } from '../../../schemas/teaching.ts';
import { type LearningRequest, openLearner } from '../../../teaching/store/learner.ts';

const learner = openLearner(await openStore(process.argv[2] ?? '', { create: false }));

const methods = {
  queue: (limit: number, { emit }: CallContext<Progress>) => learner.queue(limit, emit),
  propose: (request: LearningRequest, { emit }: CallContext<Progress>) => learner.propose(request, emit),
  affected: (name: string) => learner.affected(name),
};
export type LearnerMethods = typeof methods;

serve(methods);
