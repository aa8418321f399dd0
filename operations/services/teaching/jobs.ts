// The server's jobs that learn, apply or roll back a profile. They are held in memory; profiles and records are stored.

import { randomUUID } from 'node:crypto';
import type { Learner, LearningRequest, OnProgress, Proposal } from '#learning/store/learner.ts';
import { rebuildAll } from '#learning/store/rebuild.ts';
import { NotFound } from '#operations/tasks/not-found.ts';
import { findProfile, replaceProfile, rollBackProfile } from '#pipeline/stages/profiles/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { faultOf } from '#pipeline/system/faults.ts';
import type { LearningJob, ReviewQueue } from '#schemas/learning/teaching.ts';
import type { ServiceContext } from '../resources.ts';
import { openLearnerProcess } from './learner-process.ts';
import { queueReader } from './queue.ts';

/** Older jobs are forgotten once they have finished. */
const maxJobs = 20;

const isRebuilding = ({ state }: LearningJob): boolean => state === 'applying' || state === 'rolling-back';

export class LearningJobs {
  private readonly jobs = new Map<string, LearningJob>();
  private readonly proposals = new WeakMap<LearningJob, Proposal>();
  private readonly context: ServiceContext;
  private readonly learner: Learner;
  private readonly readQueue: ReturnType<typeof queueReader>;

  constructor(context: ServiceContext) {
    this.context = context;
    this.learner = openLearnerProcess(context.store.place, context.closing);
    this.readQueue = queueReader(this.learner);
  }

  /** The templates and documents that are most worth reviewing, and the job that is updating records. */
  async queue(limit: number): Promise<ReviewQueue> {
    return { ...(await this.readQueue(limit)), job: this.jobs.values().find(isRebuilding)?.id ?? null };
  }

  get(id: string): LearningJob {
    const job = this.jobs.get(id);
    if (job === undefined) throw new NotFound('This job has expired. Learn again.');
    return job;
  }

  learn(request: LearningRequest): LearningJob {
    const job = this.add('learning');
    return this.run(job, 'ready', async (onProgress) => {
      const proposal = await this.learner.propose(request, onProgress);
      this.proposals.set(job, proposal);
      job.preview = proposal.preview;
    });
  }

  async apply(id: string): Promise<LearningJob> {
    const job = this.get(id);
    const proposal = this.proposals.get(job);
    if (job.state !== 'ready' || !proposal)
      throw new MinutebookError('conflict', `This job is ${job.state}, so it cannot be applied.`);
    await replaceProfile(this.context.store, proposal.profile, proposal.preview.replaces);
    job.state = 'applying';
    return this.rebuild(job, 'applied', proposal.profile.name);
  }

  async rollBack(hash: string): Promise<LearningJob> {
    const { store } = this.context;
    const profile = await findProfile(store, hash);
    await rollBackProfile(store, profile);
    return this.rebuild(this.add('rolling-back'), 'rolled-back', profile.name);
  }

  private add(state: LearningJob['state']): LearningJob {
    const oldest = this.jobs.values().find((job) => job.state !== 'learning' && !isRebuilding(job));
    if (oldest && this.jobs.size >= maxJobs) this.jobs.delete(oldest.id);
    const job = { id: randomUUID(), state, progress: null, preview: null, failures: [], error: null };
    this.jobs.set(job.id, job);
    return job;
  }

  /** One document at a time, so that a correction never waits behind more than one. */
  private rebuild(job: LearningJob, end: LearningJob['state'], name: string): LearningJob {
    const { rebuilder, closing: signal } = this.context;
    return this.run(job, end, async (onProgress) => {
      job.failures = await rebuildAll(rebuilder, await this.learner.affected(name), { jobs: 1, signal, onProgress });
    });
  }

  private run(
    job: LearningJob,
    end: LearningJob['state'],
    work: (onProgress: OnProgress) => Promise<void>,
  ): LearningJob {
    const update = (fields: Partial<LearningJob>): LearningJob => Object.assign(job, fields);
    work((progress) => update({ progress })).then(
      () => update({ state: end }),
      (error: unknown) => update({ state: 'failed', error: faultOf(error, 'learn').message }),
    );
    return update({ progress: null });
  }
}
