// The summary of a meeting, and the latest business of the archive.
import { meetingQuery } from '../../../catalogue/browse/meeting.ts';
import { latestBusinessOf, latestQuery, summaryOf } from '../../../catalogue/browse/summary.ts';
import { defineQuery } from '../task.ts';

export const meetingSummary = defineQuery(meetingQuery, summaryOf);

export const latestBusiness = defineQuery(latestQuery, latestBusinessOf);
