// The names of the enumerated values in a record.
import {
  attendanceLabels,
  ballotLabels,
  decisionKindLabels,
  kindLabels,
  outcomeLabels,
  resultLabels,
  roleLabels,
  topicLabels,
} from '#exports/labels.ts';
import { defineMessages } from '../frame/language.tsx';

export const terms = defineMessages({
  en: {
    grade: { excellent: 'Excellent', good: 'Good', fair: 'Fair', poor: 'Poor' },
    outcome: { ...outcomeLabels.en, unknown: 'Outcome unknown' },
    attendance: attendanceLabels.en,
    kind: kindLabels.en,
    decisionKind: decisionKindLabels.en,
    topic: topicLabels.en,
    topicChoice: { ...topicLabels.en, none: 'No topic' },
    role: roleLabels.en,
    ballot: ballotLabels.en,
    result: resultLabels.en,
  },
  da: {
    grade: { excellent: 'Fremragende', good: 'God', fair: 'Middel', poor: 'Ringe' },
    outcome: { ...outcomeLabels.da, unknown: 'Ukendt udfald' },
    attendance: attendanceLabels.da,
    kind: kindLabels.da,
    decisionKind: decisionKindLabels.da,
    topic: topicLabels.da,
    topicChoice: { ...topicLabels.da, none: 'Uden emne' },
    role: roleLabels.da,
    ballot: { ...ballotLabels.da, abstain: 'Undlod' },
    result: resultLabels.da,
  },
});
