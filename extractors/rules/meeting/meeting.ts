// Finds the fields of the meeting's header: who met, when and where.

import type { FieldAnnotation, MeetingField } from '#extractors/annotations/annotation.ts';
import { meetingFields } from '#extractors/annotations/annotation.ts';
import type { Annotated, LocatedValue, RuleReading } from '#extractors/assemble/draft.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { FactContext } from '#extractors/parse/context.ts';
import { isTextField } from '#extractors/parse/meeting/field-values.ts';
import { headZoneOf } from '#extractors/parse/meeting/head-zone.ts';
import { ruled } from '../ruled.ts';
import type { Claim, ClaimedValue } from './claims.ts';
import { meetingOfExtract } from './extract-meeting.ts';
import { headFieldsOf } from './head-fields.ts';
import { meetingDateOf, yearInferred } from './meeting-date.ts';
import { classificationOf, numberOf, titleOf } from './meeting-kind.ts';
import { meetingNamesOf } from './meeting-names.ts';
import { meetingPlaceOf } from './meeting-place.ts';
import { meetingTimesOf } from './meeting-times.ts';
import { neighbouringMeetingsOf } from './neighbouring-meetings.ts';
import { passagesOf } from './passages.ts';

interface Header {
  readonly annotations: readonly FieldAnnotation[];
  readonly fields: RuleReading['fields'];
  readonly context: Pick<FactContext, 'meetingDate' | 'bodies'>;
}

/** Of several meetings in one document, the first is taken. */
export function headerOf(segmented: Segmented): Header {
  const zone = headZoneOf(segmented);
  const fields = headFieldsOf(segmented, zone);
  const passages = passagesOf(segmented);
  const { date, names } = segmented.extract
    ? meetingOfExtract(segmented, zone, fields)
    : {
        date: meetingDateOf(segmented, zone, fields, passages),
        names: meetingNamesOf(segmented, zone, fields, passages),
      };
  const second = segmented.furtherHeads[0]?.start ?? null;
  const times = meetingTimesOf(segmented, zone, fields, second === null ? passages : passagesOf(segmented, second));
  const neighbours = neighbouringMeetingsOf(segmented, date.verdict?.value ?? null, fields);
  const found: Partial<Record<MeetingField, ClaimedValue<string> | null>> = {
    ...names,
    date: date.verdict,
    startTime: times.start,
    endTime: times.end,
  };
  const annotations = meetingFields.flatMap((role): FieldAnnotation[] => {
    const field = located(found[role] ?? null);
    if (!field) return [];
    const { value, passages, rule, confidence } = field;
    const settled = {
      value,
      isAmbiguous: role === 'date' && date.rival !== null,
      isYearInferred: rule.endsWith(yearInferred),
    };
    return [{ ...ruled(passages, rule, confidence, segmented), role, ...(!isTextField(role) && { settled }) }];
  });
  return {
    annotations,
    fields: {
      classification: located(verdict(classificationOf(segmented, zone, passages))),
      title: located(verdict(titleOf(segmented, zone))),
      previousMeeting: located(verdict(neighbours.previous)),
      nextMeeting: located(verdict(neighbours.next)),
    },
    context: {
      meetingDate: date.verdict?.value ?? null,
      bodies: [names.body, names.organization].flatMap((name) => name?.value ?? []),
    },
  };
}

/** For reading without the tagger, which finds these two fields as well by itself. */
export function withPlaceAndNumber(rules: Annotated): Annotated {
  const { segmented } = rules;
  const zone = headZoneOf(segmented);
  const fields = headFieldsOf(segmented, zone);
  const found = { number: verdict(numberOf(segmented, zone, fields)), location: meetingPlaceOf(segmented, fields) };
  const added = (['number', 'location'] as const).flatMap((role): FieldAnnotation[] => {
    const field = located(found[role]);
    return field ? [{ ...ruled(field.passages, field.rule, field.confidence, segmented), role }] : [];
  });
  return { ...rules, annotations: [...rules.annotations, ...added] };
}

function verdict<T>(claim: Claim<T> | null): ClaimedValue<T> | null {
  return claim ? { value: claim.value, confidence: claim.strength, claims: [claim] } : null;
}

/** Where the strongest claim is printed: reading it again gives the value. */
function located<T>(found: ClaimedValue<T> | null): LocatedValue<T> | null {
  const [first] = found?.claims ?? [];
  if (!found || !first) return null;
  return {
    value: found.value,
    passages: first.spans,
    rule: first.rule,
    confidence: Math.round(found.confidence * 1000) / 1000,
  };
}
