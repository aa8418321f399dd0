// Lists the catalogue tables and views in documentation order.
import type { Table } from './column.ts';
import { amounts, ballots, decisions, dissent, elections, itemAmounts, votes } from './decisions.ts';
import { disputes, documents, failures, issues } from './documents.ts';
import { actions, cases, history, referrals } from './handling.ts';
import { attachments, items, passages, sections } from './items.ts';
import { meetingViews } from './meeting-views.ts';
import { attendance, attendanceChanges, bodies, meetingBodies, meetings, people } from './meetings.ts';
import { paperLinks } from './papers.ts';
import { impliedAttendance, officeTerms, roster } from './terms.ts';
import { factViews, type View } from './views.ts';

/** Tables derived from a single record. Their rows are added and deleted with the document. */
export const recordTables = [
  documents,
  meetings,
  attendance,
  attendanceChanges,
  items,
  sections,
  passages,
  decisions,
  amounts,
  itemAmounts,
  dissent,
  elections,
  votes,
  ballots,
  attachments,
  history,
  referrals,
  actions,
  issues,
  disputes,
  failures,
] as const;

/** The tables whose rows are found by comparing documents. */
export const linkTables = [
  bodies,
  meetingBodies,
  people,
  roster,
  impliedAttendance,
  officeTerms,
  cases,
  paperLinks,
] as const;

export const tables: readonly Table[] = [...recordTables, ...linkTables];

export const views: readonly View[] = [...factViews, ...meetingViews];
