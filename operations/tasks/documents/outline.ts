// Describes the meeting of a document, with its extracts in order.
import { meetingOf, meetingQuery } from '../../../catalogue/browse/meeting.ts';
import { defineQuery } from '../task.ts';

export const meetingOfDocument = defineQuery(meetingQuery, meetingOf);
