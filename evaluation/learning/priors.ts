// The weights that each model starts from, in log-odds. They reproduce the rules, so only examples cause a change.
import { meetingFields, voteParts } from '../../extractors/annotations/annotation.ts';
import { attachmentScopes } from '../../extractors/sources/profile/annotators/attachments.ts';
import { levels } from '../../extractors/sources/profile/annotators/headings.ts';
import { voteResults } from '../../extractors/sources/profile/annotators/votes.ts';
import { chainOutputs } from '../../extractors/sources/profile/models/chain.ts';
import { attendanceRole, attendanceStatus, outcome } from '../../schemas/record.ts';
import type { Prior } from './fit.ts';

type Weights<Output extends string> = Record<string, Partial<Record<Output, number>>>;

function prior<Output extends string>(outputs: readonly Output[], deviation: number, weights: Weights<Output>): Prior {
  const rows = Object.entries(weights).map(([name, row]) => [name, outputs.map((output) => row[output] ?? 0)]);
  return { outputs: [...outputs], deviation, weights: Object.fromEntries(rows) };
}

function scoring(deviation: number, weights: Record<string, number>): Prior {
  const rows = Object.entries(weights).map(([name, score]) => [name, { score }]);
  return prior(['score'], deviation, Object.fromEntries(rows));
}

/** The label that the rules give gets the weight `trust`. */
function labelling(labels: readonly string[], deviation: number, trust: number, more: Weights<string> = {}): Prior {
  const rows = labels.map((label) => [`rule=${label}`, { [label]: trust }]);
  return prior(labels, deviation, { ...Object.fromEntries(rows), ...more });
}

const followRules: Weights<(typeof chainOutputs)[number]> = {
  bias: { first: -4.5, join: -1 },
  'rule first': { first: 4, join: -1 },
  'rule join': { first: 1, join: 2 },
  'rule last': { last: 1.5 },
  'boundary=block': { join: -0.5 },
};

const withinItems: typeof followRules = {
  ...followRules,
  'item first': { join: -12 },
  'item heading': { inside: -0.5 },
  'zone=head': { inside: -4 },
  'zone=tail': { inside: -2 },
  introduces: { last: -1 },
};

const edge = scoring(1.4, { 'unit edge': 5, 'rule edge': 6, 'marker edge': 0.5 });
const votePart = scoring(3, { 'rule value': 5, 'no value': 3 });
const field = scoring(1.4, {
  'rule value': 3,
  'no value': 2,
  'known name': 1.8,
  'known zone=head': 1,
  'contains rule': 1.5,
  'other value': -2,
});

export const priors: Readonly<Record<string, Prior>> = {
  heading: prior(chainOutputs, 1.2, {
    ...followRules,
    'rule first': { first: 3.5, join: -3 },
    'alike=2': { first: 1 },
    'alike=3': { first: 1.5 },
    'boundary=block': { join: -2 },
    'rule join': { join: 4 },
    'boundary=sentence': { first: -1 },
    announced: { first: -2 },
  }),
  'heading.start': edge,
  'heading.end': edge,
  'heading.level': labelling(levels, 0.6, 2),
  decision: prior(chainOutputs, 1.2, { ...withinItems, 'outcome words': { inside: 1 } }),
  'decision.start': edge,
  'decision.end': edge,
  // Examples rarely show a rejection, and must not teach that everything is adopted.
  'decision.outcome': labelling(outcome.options, 1.5, 6, {
    'rule=adopted': { adopted: 4 },
    'rule=rejected': { rejected: 12 },
    'overruled=unknown': { unknown: 7 },
    'overruled=no-decision': { 'no-decision': 6 },
    negated: { adopted: -4 },
    'rule=unknown': { unknown: 1, adopted: 2 },
  }),
  vote: prior(chainOutputs, 1.2, { ...withinItems, 'known=results': { inside: 2 }, 'known=majorities': { inside: 2 } }),
  ...Object.fromEntries(voteParts.map((part) => [`vote.${part}`, votePart])),
  'vote.result': labelling(voteResults, 1.2, 8, {
    'rule=pass': { pass: 4 },
    'decision=adopted': { pass: 1 },
    'decision=rejected': { fail: 3 },
  }),
  attendee: scoring(1.3, { bias: -4, 'rule fact': 6, roster: 2.5, repeated: -1, 'partial run': -1 }),
  'attendee.status': labelling(attendanceStatus.options, 0.5, 6, {
    'rule=undefined': { present: 5, absent: 2, excused: 2 },
  }),
  'attendee.role': labelling(attendanceRole.options, 0.5, 5),
  attachment: scoring(1.6, {
    bias: -4.5,
    'rule fact': 6,
    'known name': 2.5,
    'file name': 1.5,
    'numbered mention': 2.5,
  }),
  'attachment.scope': prior(attachmentScopes, 0.5, { bias: { item: 2 } }),
  ...Object.fromEntries(meetingFields.map((name) => [`meeting.${name}`, field])),
};
